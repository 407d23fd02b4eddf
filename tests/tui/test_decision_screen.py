"""The decision screen as a user meets it: previews, the recommendation and typed answers."""

import itertools
import re
import subprocess
import sys
import time
from types import SimpleNamespace

import pytest
from textual import events

from advisor import presets
from advisor.inputs import InputKind, LoadedDesign, open_design
from advisor.model import paths
from advisor.session import Session
from advisor.tui.widgets.question_pane import QuestionPane
from tools.wizard_screen import wait_for_screen, wait_until_idle

pytestmark = pytest.mark.slow

USUAL, SMALL = (120, 40), (80, 24)
VPC = "vpc-0a1b2c3d4e5f60718"


def load_changed(preset, changes):
    return LoadedDesign(InputKind.PRESET, paths.replace(presets.load(preset), changes), None)


def get_question_key(app):
    return app.screen.query_one(QuestionPane).current.key


@pytest.mark.long
async def test_the_picture_and_the_requirements_follow_the_cursor(wizard):
    app = wizard(source=load_changed("ha-kops", {"goals.monthly_budget_usd": 2900}))
    async with app.run_test(size=USUAL) as pilot:
        app.screen.open_question("control-plane-count")
        text = await wait_until_idle(pilot)
        assert re.search(r"✖ Budget.*  ✓ AZ outage", text)
        await pilot.press("up")
        text = await wait_for_screen(pilot, lambda text: "Preview: 1 node" in text)
        assert re.search(r"Control plane.*■.*□ removed.*□ removed.* -\d+", text)
        assert re.search(r"Preview: \$2,\d+/month  ✖ AZ outage  ✓ Budget", text)
        await pilot.press("z")
        assert "✖ API  Down" in await wait_for_screen(pilot, lambda text: "is down ─" in text)
        await pilot.press("down")
        assert "✓ API  Unaffected" in await wait_for_screen(
            pilot, lambda text: "Preview" not in text
        )
        await pilot.press("escape")
        assert "is down ─" not in await wait_until_idle(pilot)
        assert app.work.is_saved


@pytest.mark.long
async def test_the_requirements_are_visible_in_every_view_of_a_small_terminal(wizard):
    app = wizard(source=load_changed("ha-kops", {"goals.monthly_budget_usd": 1500}))
    async with app.run_test(size=SMALL) as pilot:
        for key in "2341":
            await pilot.press(key)
            text = await wait_for_screen(pilot, lambda text: "Budget" in text)
            assert re.search(r"\$2,\d+/mo\w*  ✖ Budget", text.splitlines()[0])


@pytest.mark.long
async def test_one_key_takes_the_recommendation_and_the_old_answer_restores_the_design(wizard):
    app = wizard()
    async with app.run_test(size=SMALL) as pilot:
        app.screen.open_question("zone-count")
        await pilot.press("up", "up", "space")
        text = await wait_until_idle(pilot)
        assert "Recommended  3 AZs" in text
        assert "y Take ★" in text
        assert len(app.work.design.placement.zones) == 1
        await pilot.press("y")
        assert app.work.design.nodes == presets.load("ha-kops").nodes
        assert app.work.design.placement == presets.load("ha-kops").placement
        assert get_question_key(app) != "zone-count"


@pytest.mark.long
async def test_help_has_the_background_that_the_table_leaves_out(wizard):
    app = wizard()
    async with app.run_test(size=USUAL) as pilot:
        app.screen.open_question("nat")
        assert "How private nodes reach" not in await wait_until_idle(pilot)
        await pilot.press("question_mark")
        assert "How private nodes reach" in await wait_until_idle(pilot)


@pytest.mark.long
@pytest.mark.parametrize("how", ["type", "paste", "paste after Esc"])
async def test_a_text_question_takes_text_at_once(wizard, how):
    app = wizard("eks-private")
    async with app.run_test(size=SMALL) as pilot:
        app.screen.open_question("vpc")
        await pilot.press(*(["escape"] if how.endswith("Esc") else []))
        await wait_for_screen(pilot)
        for event in (
            [events.Key(key, key) for key in VPC] if how == "type" else [events.Paste(VPC)]
        ):
            app.post_message(event)
        assert VPC in await wait_for_screen(pilot, lambda text: VPC in text)
        await pilot.press("enter")
        assert app.work.design.network.vpc_id == VPC
        assert app.work.design.nodes == presets.load("eks-private").nodes


async def test_a_paste_waits_for_the_keys_before_it(wizard):
    app = wizard("eks-private")
    async with app.run_test(size=SMALL) as pilot:
        app.screen.open_question("vpc")
        await wait_for_screen(pilot)
        for event in (*(events.Key(key, key) for key in VPC[:5]), events.Paste(VPC[5:])):
            app.post_message(event)
        assert VPC in await wait_until_idle(pilot)


@pytest.mark.long
async def test_navigation_keys_work_until_a_text_is_typed(wizard):
    app = wizard()
    async with app.run_test(size=SMALL) as pilot:
        app.screen.open_question("vpc-range")
        await pilot.press(*"10.1.0.0/16", "right_square_bracket", "backspace", "down")
        assert app.work.design.network.vpc_cidr == "10.1.0.0/16"
        app.screen.open_question("vpc-range")
        await pilot.press("right_square_bracket")
        assert app.screen.look.step == "ingress"


@pytest.mark.long
async def test_a_stored_design_offers_to_resize_its_nodes(wizard, store):
    store.save("prod", presets.load("eks-standard"))
    app = wizard(source=open_design("prod", store))
    async with app.run_test(size=USUAL, notifications=True) as pilot:
        app.screen.open_question("cpu-requests")
        await pilot.press("8", "0", "enter")
        assert "Resize nodes" in await wait_for_screen(pilot, lambda text: "Resize nodes" in text)
        assert app.work.design.nodes.pools[0].min == 6
        await pilot.press("k")
        assert app.work.design.nodes.pools[0].min == 6
        await app.screen.run_action("resize")
        await wait_until_idle(pilot)
        assert app.work.design.nodes.pools[0].min > 6


@pytest.mark.long
async def test_previews_of_a_question_that_was_just_left_are_dropped(wizard):
    app = wizard()
    async with app.run_test(size=USUAL) as pilot:
        app.screen.open_question("region")  # its 34 options take several slices
        await pilot.press("slash")
        for key in [*"aws region", "ctrl+u", *"control plane node count", "enter"]:
            app.post_message(events.Key(key, key if len(key) == 1 else None))
        text = await wait_for_screen(pilot, lambda text: "Recommended  3 nodes" in text)
        assert "Recommended  3 nodes" in text


@pytest.mark.slow
async def test_the_region_question_prices_only_the_rows_in_view(wizard, monkeypatch):
    priced, seen, preview = set(), set(), Session.preview

    def record(session, decision, value, pool=None):
        if decision.id == "region":
            priced.add(value)
        return preview(session, decision, value, pool)

    async def check_rows():
        rows = dict(re.findall(r"[○●] (\w+-\w+-\d)(.*)", await wait_until_idle(pilot)))
        assert rows.keys() - seen
        seen.update(rows)
        assert all("$" in cells for name, cells in rows.items() if name != "eu-central-1")
        assert priced == seen

    monkeypatch.setattr(Session, "preview", record)
    # The next question must not displace a row that is still being priced.
    monkeypatch.setattr("advisor.tui.threads.previews.IDLE_SECONDS", 0)
    app = wizard()
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        app.screen.open_question("region")
        await check_rows()
        await pilot.press("pagedown")
        await check_rows()
        await pilot.resize_terminal(120, 50)
        await check_rows()


@pytest.mark.long
def test_the_first_paint_does_not_wait_for_networkx():
    code = (
        "import sys, advisor.tui.application.startup, advisor.tui.application.app\n"
        "import advisor.tui.screens.design\n"
        "print({'networkx', 'advisor.formats.eksctl'} & set(sys.modules))"
    )
    result = subprocess.run(
        [sys.executable, "-c", code], capture_output=True, text=True, check=True
    )
    assert result.stdout == "set()\n"


@pytest.mark.long
async def test_the_options_are_compared_even_if_the_process_stalls(wizard, monkeypatch):
    app = wizard()
    async with app.run_test(size=SMALL) as pilot:
        await wait_until_idle(pilot)
        with monkeypatch.context() as patch:
            # To Textual's timers, 10 ms pass between any two readings of the clock.
            readings = itertools.count(time.monotonic(), 0.01)
            patch.setattr("textual.timer._time", SimpleNamespace(get_time=lambda: next(readings)))
            app.screen.open_question("nat")
            assert "Recommended" in await wait_for_screen(pilot, lambda text: "Recommended" in text)
