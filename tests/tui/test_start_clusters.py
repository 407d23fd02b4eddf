"""The start screen offers the clusters of the working directory."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

import pytest
from textual.widgets import OptionList

from advisor import api
from advisor.inputs import InputOptions
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.early_start import is_near_exported_folder
from tests.support.existing_clusters import EKSCTL
from tests.support.root_module import write_module
from tools.wizard_screen import wait_for_screen, wait_until_idle


def prepare(tmp_path, monkeypatch):
    write_module(tmp_path / "top/eks", {"prod.tfvars": "size = 40\n", "qa.tfvars": "size = 2\n"})
    monkeypatch.chdir(tmp_path / "top")
    return prepare_wizard(api.Context.create(home=tmp_path / "home"), None, InputOptions())


@pytest.mark.long
async def test_an_environment_is_listed_and_opens_with_its_values(tmp_path, monkeypatch):
    app = AdvisorApp(prepare(tmp_path, monkeypatch))
    async with app.run_test(size=(120, 40)) as pilot:
        await wait_for_screen(pilot)
        await app.workers.wait_for_complete()
        await wait_for_screen(pilot, lambda text: "Clusters in this folder" in text)
        listed = app.screen.query_one(OptionList)
        assert [option.id for option in listed.options if option.id][1:3] == [
            "cluster:prod",
            "cluster:qa",
        ]
        assert listed.highlighted_option.id.startswith("propose:"), "the cursor does not jump"
        await pilot.press("down", "enter")
        assert "used for?" in await wait_for_screen(pilot, lambda text: "used for?" in text)
        assert app.work.session.design.nodes.pools[0].desired == 40


def test_the_home_directory_is_not_searched(tmp_path, monkeypatch):
    wizard = prepare(tmp_path, monkeypatch)
    monkeypatch.setattr(Path, "home", Path.cwd)
    assert wizard.find_clusters(lambda step: None) == []


def test_a_browser_session_searches_nothing(tmp_path, monkeypatch):
    monkeypatch.setenv("TEXTUAL_DRIVER", "textual.drivers.web_driver:WebDriver")
    assert prepare(tmp_path, monkeypatch).find_clusters is None


@pytest.mark.long
async def test_five_clusters_are_listed_by_name_and_fixtures_are_folded(tmp_path, monkeypatch):
    files = {f"{9 - n}.yaml": f"team-{n}" for n in range(7)} | {"tests/a.yaml": "a-fixture"}
    (tmp_path / "top/tests").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "top")
    for file, name in files.items():
        Path(file).write_text(EKSCTL.replace("name: shop", f"name: {name}"))
    opening = prepare_wizard(api.Context.create(home=tmp_path / "home"), None, InputOptions())
    app = AdvisorApp(opening)
    async with app.run_test(size=(120, 40)) as pilot:
        await wait_for_screen(pilot)
        await app.workers.wait_for_complete()
        await wait_for_screen(pilot, lambda text: "Clusters in this folder" in text)
        text = await wait_until_idle(pilot)
        assert re.findall(r"team-(\d)", text) == [*"01234"]
        assert "Show 2 more clusters" in text
        assert "a-fixture" not in text
        await pilot.press(*["down"] * 6, "enter")
        assert re.findall(r"team-(\d)", await wait_until_idle(pilot)) == [*"0123456"]


@pytest.mark.parametrize(
    ("file", "is_near"),
    [
        ("cluster.design.yaml", True),
        ("shop/cluster.design.yaml", True),
        ("infra/shop/cluster.design.yaml", True),
        ("a/b/c/cluster.design.yaml", False),
        (".cache/cluster.design.yaml", False),
        ("shop/README.md", False),
    ],
)
def test_an_export_nearby_is_seen_before_the_first_paint(tmp_path, monkeypatch, file, is_near):
    (tmp_path / "top" / file).parent.mkdir(parents=True)
    (tmp_path / "top" / file).touch()
    monkeypatch.chdir(tmp_path / "top")
    assert is_near_exported_folder() is is_near
    with monkeypatch.context() as browser:
        browser.setenv("TEXTUAL_DRIVER", "textual.drivers.web_driver:WebDriver")
        assert not is_near_exported_folder()
    monkeypatch.setattr(Path, "home", Path.cwd)
    assert not is_near_exported_folder()


@pytest.mark.long
async def test_an_export_says_that_its_design_file_was_read(tmp_path, monkeypatch):
    (tmp_path / "top").mkdir()
    monkeypatch.chdir(tmp_path / "top")
    export = ["-m", "advisor", "export", "eksctl", "eks-standard", "-o", "infra"]
    subprocess.run([sys.executable, *export], check=True, capture_output=True)
    opening = prepare_wizard(api.Context.create(home=tmp_path / "home"), None, InputOptions())
    app = AdvisorApp(opening)
    async with app.run_test(size=(120, 40)) as pilot:
        await wait_for_screen(pilot)
        await app.workers.wait_for_complete()
        await wait_for_screen(pilot, lambda text: "Clusters in this folder" in text)
        assert "Read from infra/cluster.design.yaml" in await wait_until_idle(pilot)
