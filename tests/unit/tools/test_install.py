"""The Makefile installs the same packages, from the same index, with uv or with pip."""

import subprocess
import sys
import venv
import zipfile

import pytest

from tests.support.programs import require_program
from tools import install


def write_program(file, exit_code):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(f'#!/bin/sh\necho {file.name} "$@"\nexit {exit_code}\n')
    file.chmod(0o755)


@pytest.mark.parametrize(
    ("uv_exit_code", "installers"), [(0, ["uv"]), (1, ["uv", "python"]), (None, ["python"])]
)
def test_pip_installs_only_where_uv_does_not(
    tmp_path, monkeypatch, capfd, uv_exit_code, installers
):
    write_program(tmp_path / "venv/bin/python", 0)
    if uv_exit_code is not None:
        write_program(tmp_path / "uv", uv_exit_code)
    monkeypatch.setattr(sys, "executable", str(tmp_path / "venv/bin/python"))
    monkeypatch.setenv("PATH", str(tmp_path))
    assert install.install_packages(["-e", "."]) == 0
    calls = [line for line in capfd.readouterr().out.splitlines() if line.endswith("-e .")]
    assert [call.split()[0] for call in calls] == installers


@pytest.mark.parametrize(
    ("place", "installer"), [("variable", "uv"), ("file", "uv"), (None, "pip")]
)
def test_an_index_that_the_user_gave_uv_comes_first(tmp_path, monkeypatch, capfd, place, installer):
    for name in ("uv", "pip"):
        write_program(tmp_path / "bin" / name, 0)
    for name in install.UV_INDEX_VARIABLES:
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("PATH", str(tmp_path / "bin"))
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path))
    monkeypatch.setattr(install, "find_pip", lambda: (["pip"], {"prefer-binary": "1"}))
    (tmp_path / "uv").mkdir()
    (tmp_path / "uv/uv.toml").write_text('index-url = "file:///a"' if place == "file" else "")
    if place == "variable":
        monkeypatch.setenv("UV_DEFAULT_INDEX", "file:///a")
    install.install_packages(["."])
    assert capfd.readouterr().out.split()[0] == installer


def test_without_pip_and_uv_the_error_names_the_package(tmp_path, monkeypatch, capfd):
    write_program(tmp_path / "python", 1)
    monkeypatch.setattr(sys, "executable", str(tmp_path / "python"))
    monkeypatch.setenv("PATH", str(tmp_path))
    assert install.install_packages(["."]) == 2
    assert "apt install python3-venv" in capfd.readouterr().err


@pytest.mark.parametrize(
    ("settings", "variables"),
    [
        ({"timeout": "60"}, {}),
        ({"index-url": "file:///a"}, {"UV_INDEX_URL": "file:///a"}),
        ({"find-links": "\n/a\n/b", "cert": "c"}, {"UV_FIND_LINKS": "/a,/b", "SSL_CERT_FILE": "c"}),
        ({"extra-index-url": "file:///a"}, None),
        ({"find-links": "/a", "no-index": "true"}, None),
        ({"proxy": "http://127.0.0.1:1"}, None),
    ],
)
def test_uv_gets_each_setting_or_is_not_used(settings, variables):
    assert install.translate_settings(settings) == variables


def test_the_environment_overrides_the_sections_of_the_file():
    listing = """
:env:.cert='env'
download.no-index='true'
global.cert='global'
global.index-url='global'
global.proxy=''
install.cert='install'
install.index-url='install=1'
"""
    settings = install.read_settings(["/bin/sh", "-c", f'echo "{listing}"'])
    assert settings == {"cert": "env", "index-url": "install=1"}


def publish_wheel(index, name):
    """Write an index with one empty module."""
    (index / name).mkdir(parents=True)
    file, metadata = f"{name}-1-py3-none-any.whl", f"{name}-1.dist-info"
    (index / name / "index.html").write_text(f'<!DOCTYPE html><a href="{file}">{file}</a>')
    with zipfile.ZipFile(index / name / file, "w") as wheel:
        wheel.writestr(f"{name}.py", "")
        wheel.writestr(f"{metadata}/METADATA", f"Metadata-Version: 2.1\nName: {name}\nVersion: 1\n")
        wheel.writestr(f"{metadata}/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\n")
        wheel.writestr(f"{metadata}/RECORD", "")


@pytest.mark.long
@pytest.mark.parametrize("installer", [pytest.param("uv", marks=pytest.mark.needs("uv")), "pip"])
def test_the_index_in_pips_configuration_is_used(tmp_path, installer):
    publish_wheel(tmp_path / "index", "internal")
    config = tmp_path / "pip.conf"
    config.write_text(f"[global]\nquiet = 1\nindex-url = {(tmp_path / 'index').as_uri()}\n")
    venv.create(tmp_path / "venv", symlinks=True)
    if installer == "uv":  # the index lacks it
        (tmp_path / "venv/bin/uv").symlink_to(require_program("uv"))
    variables = {"PIP_CONFIG_FILE": config, "HOME": tmp_path, "PATH": tmp_path, "UV_OFFLINE": "1"}
    command = [tmp_path / "venv/bin/python", install.__file__, "internal"]
    subprocess.run(command, env=variables, check=True)
    (record,) = tmp_path.glob("venv/lib/*/site-packages/internal-1.dist-info/INSTALLER")
    assert record.read_text().strip() == installer
