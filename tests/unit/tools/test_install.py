"""The Makefile installs the same packages with uv or with pip."""

import subprocess
from pathlib import Path

import pytest

SCRIPT = Path(__file__).parents[3] / "tools/install.sh"


def write_program(file, exit_code):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(f'#!/bin/sh\necho {file.name} "$@"\nexit {exit_code}\n')
    file.chmod(0o755)


@pytest.mark.parametrize(
    ("uv_exit_code", "installers"), [(0, ["uv"]), (1, ["uv", "python"]), (None, ["python"])]
)
def test_pip_installs_only_where_uv_does_not(tmp_path, uv_exit_code, installers):
    write_program(tmp_path / "venv/bin/python", 0)
    if uv_exit_code is not None:
        write_program(tmp_path / "uv", uv_exit_code)
    command = ["/bin/sh", SCRIPT, "venv", "-c", "constraints.txt", "."]
    output = subprocess.check_output(command, cwd=tmp_path, env={"PATH": str(tmp_path)}, text=True)
    calls = [line for line in output.splitlines() if line.endswith("-c constraints.txt .")]
    assert [call.split()[0] for call in calls] == installers
