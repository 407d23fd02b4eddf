"""Each screen has a short footer, a button for its main action, and panes that use their room."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest
from textual.widgets import Button

from advisor import api, presets
from advisor.inputs import InputOptions
from advisor.model.derived_fields import record_given_fields
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.rendering.diffs import name_changed_files, name_input
from advisor.tui.rendering.platform_line import name_platform
from advisor.tui.rendering.summary import render_summary
from tests.support.dates import TODAY
from tools.wizard_screen import wait_for_screen, wait_until_idle


async def check_frame(pilot) -> str:
    text, screen = await wait_until_idle(pilot), pilot.app.screen
    keys = re.split(r"\s{2,}", text.splitlines()[-1].strip())
    assert 2 <= len(keys) <= 11, text
    assert keys[-1] == screen.query_one("MainButton", Button).label.plain, text
    titles = [pane.border_title for pane in screen.query(".pane") if pane.region]
    assert len(titles) == len(set(titles)), text
    return text


@pytest.mark.long
@pytest.mark.parametrize("size", [(80, 24), (200, 55)])
async def test_every_screen_has_a_button_and_a_short_list_of_keys(tmp_path, size):
    opening = prepare_wizard(api.Context.create(at=TODAY, home=tmp_path), None, InputOptions())
    for name in ("one", "two"):
        opening.store.save(name, presets.load("eks-standard"))
    app = AdvisorApp(replace(opening, find_clusters=None))
    async with app.run_test(size=size) as pilot:
        for keys in (
            "x",
            "home down enter",
            "escape home",
            "c enter",
            "escape enter",
            "a",
            "escape",
        ):
            await pilot.press(*keys.split())
            await check_frame(pilot)
        for _ in range(60):
            await pilot.press("tab")
            await check_frame(pilot)
            if app.screen.look.view == "export":
                break
        assert app.screen.look.view == "export"
        for tab in "2341":
            await pilot.press(tab)
            text = await check_frame(pilot)
            if size == (200, 55) and tab != "4":
                assert "What happens if" in text
                assert not re.search(r"What happens if +\d+ more", text), text


@pytest.mark.long
async def test_the_button_runs_the_main_action_under_its_custom_key(wizard, store):
    store.save("shop", presets.load("dev"))
    app = wizard(None, keys={"start.open": "f5"})
    async with app.run_test(size=(120, 40)) as pilot:
        assert "f5 Open" in await wait_until_idle(pilot)
        await pilot.click("MainButton")
        assert "shop  saved" in await wait_for_screen(pilot, lambda text: "shop  saved" in text)


@pytest.mark.long
async def test_many_warnings_share_one_toast(opening):
    context = opening()
    warnings = tuple(f"Not read: module.m{number}." for number in range(9))
    app = AdvisorApp(replace(context, source=replace(context.source, warnings=warnings)))
    async with app.run_test(size=(120, 40), notifications=True) as pilot:
        assert (await wait_for_screen(pilot, lambda text: "Not read" in text)).count(
            "Not read"
        ) == 1
        await pilot.press("slash", *"notes on the input", "enter")
        assert "module.m8" in await wait_for_screen(pilot, lambda text: "module.m8" in text)


@pytest.mark.parametrize("preset", ["dev", "ha-kops", "eks-standard"])
def test_the_requirements_pane_cuts_no_row(judge, preset):
    evaluation = judge(presets.load(preset))
    for height in range(4, 30):
        lines = render_summary(evaluation, 38, height)
        assert len(lines) <= height
        assert [line for line in lines if "…" in line.plain or line.cell_length > 38] == []


def test_a_tool_is_named_only_once_it_is_chosen():
    design = presets.load("ha-kops")
    assert name_platform(record_given_fields(design, ())) == "self-managed"
    assert name_platform(record_given_fields(design, {"provisioner.tool"})) == "kops"


def test_changes_are_named_after_files_and_not_after_a_dot(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert name_input(".") == name_input("./") == f"{tmp_path.name}/"
    assert name_changed_files("--- a/eks/main.tf\n+++ b/eks/main.tf\n") == "main.tf"
    assert name_changed_files("+++ b/main.tf\n+++ b/vpc.tf\n") == "2 files"
