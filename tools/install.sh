#!/bin/sh
# Installs packages into a virtual environment: install.sh FOLDER ARGUMENT...
set -eu

python=$1/bin/python
shift

if command -v uv >/dev/null; then
  uv pip install --quiet --python "$python" "$@" && exit
  # uv does not read pip's configuration, which may name the only reachable index.
  echo "uv failed, so pip installs the packages." >&2
fi

if ! "$python" -c 'import pip' 2>/dev/null && ! "$python" -m ensurepip --default-pip >/dev/null; then
  echo "Cannot install pip. Install uv, or on Debian run: apt install python3-venv" >&2
  exit 2
fi
# Only a small part of the modules is ever imported, and Python compiles those on first use.
exec "$python" -m pip --disable-pip-version-check --quiet install --no-compile "$@"
