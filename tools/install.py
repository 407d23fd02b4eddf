"""Install packages into the virtual environment that runs this script, with uv or else with pip.

    .venv/bin/python tools/install.py -c constraints.txt -e .

uv is several times as fast as pip, so pip installs only uv, unless that is on the PATH. uv does
not read pip's configuration. It gets the settings that mean the same to both programs, and any
other setting leaves the installation to pip, so that packages come from the user's own index.
"""

from __future__ import annotations

import ast
import os
import shutil
import subprocess
import sys
from pathlib import Path

CONSTRAINTS = Path(__file__).resolve().parents[1] / "constraints.txt"
UV_VARIABLES = {"index-url": "UV_INDEX_URL", "cert": "SSL_CERT_FILE"}
UV_INDEX_VARIABLES = ("UV_CONFIG_FILE", "UV_DEFAULT_INDEX", "UV_INDEX", "UV_INDEX_URL")
IGNORED_SETTINGS = frozenset({
    "break-system-packages", "cache-dir", "config-file", "default-timeout",
    "disable-pip-version-check", "no-cache-dir", "no-color", "no-input", "progress-bar", "quiet",
    "require-virtualenv", "retries", "root-user-action", "timeout", "verbose",
})  # fmt: skip
"""The settings of pip that change neither the packages nor where they come from."""
SECTIONS = ("global", "install", ":env:")
"""The sections that ``pip install`` reads. A later one overrides an earlier one."""
# Only a small part of the modules is ever imported, and Python compiles those on first use.
PIP_INSTALL = ("--disable-pip-version-check", "--quiet", "install", "--no-compile")


def run_quietly(*command: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, capture_output=True, text=True, check=False)


def find_pip() -> tuple[list[str], dict[str, str]]:
    """Return the command of pip for this environment, and its settings. Empty without pip."""
    own = [sys.executable, "-m", "pip"]
    # From version 22.3, the pip of the base interpreter saves the seconds that ensurepip takes.
    borrowed = [os.path.realpath(sys.executable), "-m", "pip", "--python", sys.executable]
    for pip in (own, borrowed):
        if (settings := read_settings(pip)) is not None:
            return pip, settings
    if run_quietly(sys.executable, "-m", "ensurepip", "--default-pip").returncode != 0:
        return [], {}
    if (settings := read_settings(own)) is None:
        sys.exit(f"Cannot read pip's configuration. To see why, run: {' '.join(own)} config list")
    return own, settings


def read_settings(pip: list[str]) -> dict[str, str] | None:
    """Return the settings of ``pip install``, or None if this pip does not run."""
    # A configured "quiet" would hide the list, so each of its three levels is cancelled.
    listing = run_quietly(*pip, "config", "list", "-vvv")
    if listing.returncode != 0:
        return None
    settings = {}
    for section in SECTIONS:
        for line in listing.stdout.splitlines():
            key, _, literal = line.partition("=")
            if key.startswith(f"{section}.") and (value := ast.literal_eval(literal)):
                settings[key.removeprefix(f"{section}.")] = value
    return settings


def translate_settings(settings: dict[str, str]) -> dict[str, str] | None:
    """Return uv's variables for pip's settings, or None if uv cannot follow one of them.

    An index URL can hold a password, so it must not be an argument that other users can list.
    """
    variables = {}
    for name, value in settings.items():
        if name in UV_VARIABLES:
            variables[UV_VARIABLES[name]] = value
        elif name == "find-links":
            variables["UV_FIND_LINKS"] = ",".join(value.split())
        elif name not in IGNORED_SETTINGS:
            return None
    return variables


def has_uv_index() -> bool:
    """Return whether the user has given uv an index, which pip's settings must not override."""
    if any(os.environ.get(name) for name in UV_INDEX_VARIABLES):
        return True
    user_folder = Path(os.environ.get("XDG_CONFIG_HOME") or Path.home() / ".config", "uv")
    files = [folder / "uv.toml" for folder in (Path.cwd(), user_folder, Path("/etc/uv"))]
    return any(file.is_file() and b"index" in file.read_bytes() for file in files)


def provide_uv(pip: list[str]) -> str | None:
    """Return the path of uv, after installing the pinned version if the user has none."""
    if users_uv := shutil.which("uv"):
        return users_uv
    folder = Path(sys.executable).parent
    if pip and not shutil.which("uv", path=folder):
        # Without a wheel for this platform, pip would try to compile uv.
        command = [*pip, *PIP_INSTALL, "--only-binary", "uv", "-c", str(CONSTRAINTS), "uv"]
        subprocess.run(command, check=False)
    return shutil.which("uv", path=folder)


def install_packages(arguments: list[str]) -> int:
    """Install with the arguments of ``pip install``, and return the exit code."""
    pip, settings = find_pip()
    variables = {} if has_uv_index() else translate_settings(settings)
    if variables is not None:
        if uv := provide_uv(pip):
            command = [uv, "pip", "install", "--quiet", "--python", sys.executable, *arguments]
            if subprocess.run(command, env=variables | os.environ, check=False).returncode == 0:
                return 0
        print("Cannot install the packages with uv. Trying pip.", file=sys.stderr)
    if not pip:
        hint = "Install uv, or on Debian run: apt install python3-venv"
        print(f"Cannot install pip. {hint}", file=sys.stderr)
        return 2
    return subprocess.run([*pip, *PIP_INSTALL, *arguments], check=False).returncode


if __name__ == "__main__":
    sys.exit(install_packages(sys.argv[1:]))
