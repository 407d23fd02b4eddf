"""An installed copy gives hints that work, and states the terms of its data."""

import json
import re
import sys
import tomllib
from pathlib import Path

import click
import pytest

from advisor.cli import root
from advisor.cli.extras import EXTRA_REQUIREMENTS, format_install_command

ROOT = Path(__file__).resolve().parents[2]
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]


@pytest.mark.parametrize(
    ("marker", "installer"),
    [
        ("pipx_metadata.json", "pipx inject advisor-env"),
        ("uv-receipt.toml", "uv pip install --python '/my tools/python'"),
        ("pyvenv.cfg", "'/my tools/python' -m pip install"),
    ],
)
def test_an_extra_is_installed_into_the_running_environment(
    marker, installer, tmp_path, monkeypatch
):
    environment = tmp_path / "advisor-env"
    environment.mkdir()
    (environment / marker).touch()
    monkeypatch.setattr(sys, "prefix", str(environment))
    monkeypatch.setattr(sys, "executable", "/my tools/python")
    assert format_install_command("serve") == f"{installer} '{EXTRA_REQUIREMENTS['serve']}'"


def test_the_hints_name_the_requirements_of_the_extras():
    for extra, requirement in EXTRA_REQUIREMENTS.items():
        assert PROJECT["optional-dependencies"][extra] == [requirement]


@pytest.mark.long
def test_nothing_installs_the_unpublished_name():
    by_name = re.compile(r"""(?:(?:pipx?|tool) install|uvx|pipx run)(?: -\S+)* ['"]?k8s-advisor""")
    files = [*ROOT.glob("advisor/**/*.py"), *ROOT.glob("docs/*.md"), ROOT / "README.md"]
    assert [file.name for file in files if by_name.search(file.read_text("utf-8"))] == []


def collect_help(command, parent=None):
    context = click.Context(command, parent)
    yield command.get_help(context)
    if isinstance(command, click.Group):
        for name in command.list_commands(context):
            yield from collect_help(command.get_command(context, name), context)


def test_the_help_names_no_file_of_the_checkout():
    assert re.findall(r"\b(?:docs|tools|data)/\S+", "\n".join(collect_help(root))) == []


def test_the_notices_name_every_repository_that_supplies_prices():
    assert "THIRD_PARTY_NOTICES.md" in PROJECT["license-files"]
    notices = (ROOT / "THIRD_PARTY_NOTICES.md").read_text("utf-8")
    manifest = json.loads((ROOT / "data" / "MANIFEST.json").read_text("utf-8"))
    repository = re.compile(r"(?:^|github\.com/| in )([\w-]+/[\w.-]+)")
    repositories = {
        name
        for table, source, *_ in manifest["tables"]
        if table in ("on_demand", "spot", "commitments", "services")
        for name in repository.findall(source)
    }
    assert sorted(name for name in repositories if name not in notices) == []
