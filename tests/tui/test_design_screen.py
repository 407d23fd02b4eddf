"""Answering questions: what a person does in the wizard, and what moves."""

from __future__ import annotations

import re
from collections.abc import Callable
from decimal import Decimal

import pytest
from textual import events
from textual.events import Key
from textual.pilot import Pilot
from textual.widgets import OptionList

from advisor import presets
from advisor.decisions import Step
from advisor.errors import ExitCode
from advisor.inputs import InputKind, LoadedDesign
from advisor.model import paths
from advisor.tui import WizardContext, WizardResult
from advisor.tui.application.app import AdvisorApp
from advisor.tui.base_app import Follower
from advisor.tui.screens.design import DesignScreen
from advisor.tui.widgets.question_pane import QuestionPane
from tests.tui.typing_text import type_text
from tools.wizard_screen import screen_text, wait_for_screen, wait_until_idle

pytestmark = pytest.mark.slow

Wizard = Callable[..., AdvisorApp]
WIDE = (120, 40)


def shown(app: AdvisorApp) -> DesignScreen:
    assert isinstance(app.screen, DesignScreen)
    return app.screen


def current(app: AdvisorApp) -> str:
    """Key of the question that is open."""
    question = shown(app).query_one(QuestionPane).current
    return question.key if question else ""


async def at(pilot: Pilot[WizardResult], app: AdvisorApp, step: Step, key: str) -> None:
    """Open one question."""
    shown(app).go_to(step, key)
    shown(app).query_one(QuestionPane).take_focus()  # as Find does
    await wait_for_screen(pilot)


@pytest.mark.long
async def test_an_answer_changes_design_bill_and_panel(wizard: Wizard) -> None:
    app = wizard("eks-standard")
    async with app.run_test(size=WIDE) as pilot:
        work = shown(app).work
        before = work.session.evaluation.bill.total
        await at(pilot, app, Step.NETWORK, "nat")
        await pilot.press("down", "enter")
        await wait_until_idle(pilot)
        after = work.session.evaluation.bill.total
        assert work.design.network.nat.mode == "single"
        assert after < before
        text = screen_text(app)
        assert "not saved" in text
        assert f"${after.quantize(Decimal(1)):,}/month" in text
        assert "Problems !1 ▲1" in text


@pytest.mark.long
async def test_undo_and_redo(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await pilot.press("down", "enter", "u")
        await wait_until_idle(pilot)
        assert shown(app).work.design.goals.survive_zone_loss
        assert "not saved" not in screen_text(app)
        await pilot.press("r")
        assert not shown(app).work.design.goals.survive_zone_loss


@pytest.mark.long
async def test_taking_back_many_answers_does_not_bury_the_screen(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE, notifications=True) as pilot:
        await pilot.press("down", "space", "up", "space", "u", "u")
        await wait_until_idle(pilot)
        assert screen_text(app).count("Undone") == 1


@pytest.mark.long
async def test_enter_on_the_given_answer_goes_on(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        assert current(app) == "survive-zone-loss"
        await pilot.press("enter")
        assert current(app) == "pods"
        assert shown(app).work.is_saved


@pytest.mark.long
async def test_an_assumed_answer_is_marked_until_it_is_confirmed(
    opening: Callable[..., WizardContext],
) -> None:
    origin = {"tool": "kops", "assumed": {"goals.environment": "production"}}
    design = paths.replace(presets.load("ha-kops"), {"origin": origin})
    app = AdvisorApp(opening(None, source=LoadedDesign(InputKind.PRESET, design, None)))
    async with app.run_test(size=WIDE) as pilot:
        await at(pilot, app, Step.WHAT_FOR, "environment")
        mark = "Assumed until you choose"
        assert mark in screen_text(app)
        await pilot.press("down")
        assert "Enter to confirm" not in screen_text(app), "Enter takes the cursor's option"
        await pilot.press("up", "enter")
        assert mark not in await wait_for_screen(pilot, lambda text: mark not in text)
        assert not shown(app).work.design.origin.assumed


@pytest.mark.long
async def test_enter_alone_goes_on_from_lists_pools_numbers_and_texts(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        screen = shown(app)
        for step, key, keys in (
            (Step.WHERE, "region", ["enter"]),
            (Step.NODES, "pools", ["enter"]),
            (Step.WHAT_FOR, "pods", ["enter"]),
            (Step.NETWORK, "vpc", ["enter"]),
        ):
            await at(pilot, app, step, key)
            await pilot.press(*keys)
            await wait_for_screen(pilot)
            assert (screen.look.view, current(app)) != ("decide", key)
        assert screen.work.is_saved


@pytest.mark.long
async def test_a_finding_leads_to_the_question_that_settles_it(wizard: Wizard) -> None:
    app = wizard("ha-kops")
    async with app.run_test(size=WIDE) as pilot:
        shown(app).jump("etcd.members")
        await wait_for_screen(pilot)
        assert current(app) == "control-plane-count"


@pytest.mark.long
async def test_a_number_is_typed_and_taken_by_enter(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await at(pilot, app, Step.WHAT_FOR, "pods")
        await pilot.press("2", "5", "0", "enter")
        await wait_until_idle(pilot)
        assert shown(app).work.design.workload.pods == 250
        assert current(app) != "pods"


@pytest.mark.long
async def test_a_number_shows_what_it_would_change_while_it_is_typed(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await at(pilot, app, Step.NODES, "pool-min@workers")
        await pilot.press("9")
        text = await wait_for_screen(pilot, lambda text: "Preview: 9 nodes" in text)
        assert re.search(r"9 nodes: \$[\d,]+/month \(\+\$", text)
        assert shown(app).work.is_saved


@pytest.mark.long
async def test_a_wrong_number_keeps_the_design_and_says_why(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await at(pilot, app, Step.WHAT_FOR, "pods")
        before = shown(app).work.design
        await pilot.press("2", "x", "enter")
        text = screen_text(app)
        assert '"2x" is not a valid answer. Type a whole number' in text
        assert shown(app).work.design == before
        assert current(app) == "pods", "it waits for a better answer"
        await pilot.press("escape")
        assert "not a valid answer" not in screen_text(app)


@pytest.mark.long
async def test_a_wrong_number_left_behind_is_reported(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE, notifications=True) as pilot:
        await at(pilot, app, Step.WHAT_FOR, "pods")
        await pilot.press("9", "x", "down")
        text = await wait_for_screen(pilot, lambda text: "The value is still" in text)
        assert "The value is still 100 pods" in text
        assert shown(app).work.design.workload.pods == 100


@pytest.mark.long
async def test_what_the_model_refuses_is_said_in_place(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        shown(app).action_more()
        await at(pilot, app, Step.NETWORK, "vpc-range")
        type_text(app, "10.0.0.1/16")
        await pilot.press("enter")
        text = screen_text(app)
        assert "network.vpc_cidr" in text
        assert "host bits" in text
        assert shown(app).work.design.network.vpc_cidr == "10.0.0.0/16"


@pytest.mark.long
async def test_several_zones_are_switched_one_by_one(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        shown(app).open_question("zones")
        await pilot.press("space")
        await wait_until_idle(pilot)
        zones = shown(app).work.design.placement.zones
        assert zones == ("eu-central-1b", "eu-central-1c")
        assert "[ ] eu-central-1a" in screen_text(app)


@pytest.mark.long
async def test_a_long_list_is_filtered_and_chosen_from(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await at(pilot, app, Step.WHERE, "region")
        await pilot.press("right")
        type_text(app, "irel")
        text = await wait_until_idle(pilot)
        assert "eu-west-1 (Ireland)" in text
        assert len(app.screen.query_one(OptionList).options) == 1
        await pilot.press("enter")
        await wait_until_idle(pilot)
        assert shown(app).work.design.placement.region == "eu-west-1"


@pytest.mark.long
async def test_etcd_topology_is_visible_on_eks(wizard: Wizard) -> None:
    app = wizard("eks-standard")
    async with app.run_test(size=WIDE) as pilot:
        await at(pilot, app, Step.CONTROL_PLANE, "")
        await pilot.press("m", "right_square_bracket")
        text = await wait_until_idle(pilot)
        assert "● Managed by AWS" in text
        assert "○ Stacked (leaves EKS)" in text


@pytest.mark.long
async def test_walking_past_the_last_question_enters_the_next_step(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        shown(app).query_one(QuestionPane).action_edge(1)
        await pilot.press("tab")
        await wait_for_screen(pilot)
        assert shown(app).look.step is Step.WHERE
        await pilot.press("shift+tab")
        await wait_for_screen(pilot)
        assert shown(app).look.step is Step.WHAT_FOR
        assert current(app) == "memory-requests"


@pytest.mark.long
@pytest.mark.parametrize("size", [WIDE, (80, 24)])
async def test_the_keys_jump_to_an_answer(wizard: Wizard, size) -> None:
    app = wizard()
    async with app.run_test(size=size) as pilot:
        assert ("Autoscaler" in await wait_until_idle(pilot)) == (size == WIDE)
        await pilot.press("left")
        await wait_until_idle(pilot)
        await pilot.press("down", "down")
        assert "▸ Size" in await wait_until_idle(pilot)
        await pilot.press("end", "up", "up")
        assert "▸ Nodes" in await wait_until_idle(pilot)
        await pilot.press("home", "right")
        text = await wait_until_idle(pilot)
        assert isinstance(app.focused, QuestionPane)
        assert "Must the cluster survive an AZ outage?" in text
        assert ("Autoscaler" in text) == (size == WIDE)


@pytest.mark.long
async def test_node_pools_are_copied_asked_apart_and_removed(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await at(pilot, app, Step.NODES, "pools")
        await pilot.press("home", "down", "space")
        await wait_until_idle(pilot)
        await pilot.press("d")
        await wait_until_idle(pilot)
        await pilot.press("enter")
        await wait_until_idle(pilot)
        design = shown(app).work.design
        assert [pool.name for pool in design.nodes.pools] == ["workers", "workers-2"]
        await at(pilot, app, Step.NODES, "pool-min@workers-2")
        await pilot.press("4", "enter")
        await wait_until_idle(pilot)
        first, second = shown(app).work.design.nodes.pools
        assert (first.min, second.min) == (8, 4)
        await pilot.press("1")
        await shown(app).run_action("pool")
        assert shown(app).look.sight.pool == "workers"
        await at(pilot, app, Step.NODES, "pools")
        await pilot.press("x")
        await wait_until_idle(pilot)
        assert [pool.name for pool in shown(app).work.design.nodes.pools] == ["workers-2"]


@pytest.mark.long
async def test_the_mouse_opens_a_question_and_picks_an_option(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        lines = (await wait_until_idle(pilot)).splitlines()
        y = next(i for i, line in enumerate(lines) if "○ Not required" in line)
        await pilot.click(offset=(lines[y].index("Not required"), y))
        assert "▸ ● Not required" in (await wait_until_idle(pilot)).splitlines()[y]
        assert not shown(app).work.design.goals.survive_zone_loss
        for title, question in (("  VPC ", "vpc-range"), ("IP family", "ip-family")):
            lines = (await wait_until_idle(pilot)).splitlines()
            await pilot.click(offset=(4, next(i for i, x in enumerate(lines) if title in x[:40])))
            await wait_until_idle(pilot)
            assert current(app) == question
            assert shown(app).query_one(QuestionPane) in app.focused.ancestors_with_self
        await pilot.click(offset=(lines[0].index("Cost") + 2, 0))
        assert "Cost · $/month" in await wait_until_idle(pilot)


@pytest.mark.long
async def test_a_number_shows_what_its_neighbors_cost_and_moves_to_them(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await at(pilot, app, Step.NODES, "pool-min@workers")
        lines = (
            await wait_for_screen(pilot, lambda text: "+$" in text.partition("+ 9 nodes")[2])
        ).splitlines()
        more = next(line for line in lines if "+ 9 nodes" in line)
        assert "+$" in more
        await pilot.click(offset=(more.index("9 nodes"), lines.index(more)))
        await wait_until_idle(pilot)
        assert shown(app).work.design.nodes.pools[0].min == 9
        shown(app).query_one(QuestionPane).action_nudge(-1)
        await wait_until_idle(pilot)
        assert shown(app).work.design.nodes.pools[0].min < 9


@pytest.mark.long
async def test_keys_typed_ahead_meet_what_those_before_them_led_to(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await at(pilot, app, Step.WHAT_FOR, "survive-zone-loss")
        for key in ("tab", "down", *"250", "enter", *"30", "enter"):
            app.post_message(events.Key(key, key if len(key) == 1 else None))
        await wait_for_screen(pilot, lambda text: "30 vCPUs" in text)
        design = shown(app).work.design
        assert design.goals.survive_zone_loss, "the arrow is for the next question"
        assert design.workload.pods == 250
        assert design.workload.cpu_requests_vcpus == 30


@pytest.mark.long
async def test_enter_leads_from_the_last_question_to_export(wizard: Wizard) -> None:
    app = wizard("eks-standard")
    async with app.run_test(size=WIDE) as pilot:
        await at(pilot, app, Step.PLATFORM, "gitops")
        shown(app).query_one(QuestionPane).action_edge(1)
        await pilot.press("enter")
        await wait_for_screen(pilot, lambda text: "Irreversible answers" in text)
        assert shown(app).look.view == "export"
        await pilot.press("escape")
        assert shown(app).look.view == "decide"


@pytest.mark.long
async def test_an_answer_that_is_not_recommended_is_marked_until_it_is_undone(wizard) -> None:
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await at(pilot, app, Step.CONTROL_PLANE, "control-plane-count")
        await pilot.press("down", "space")
        assert "Control plane ≠ 5 nodes" in await wait_until_idle(pilot)
        await pilot.press("u")
        assert "≠" not in await wait_until_idle(pilot)


@pytest.mark.long
async def test_the_upgrade_plan_opens_and_closes(wizard: Wizard) -> None:
    app = wizard("2018-kops")
    async with app.run_test(size=(120, 40)) as pilot:
        await shown(app).run_action("upgrade")
        text = await wait_until_idle(pilot)
        assert "Kubernetes upgrade plan" in text
        assert "Create a new cluster and migrate the applications." in text
        await pilot.press("escape")
        assert isinstance(app.screen, DesignScreen)


@pytest.mark.long
@pytest.mark.parametrize(("field", "step"), [("max", 1), ("spot_percent", 10)])
async def test_each_plus_that_is_typed_ahead_counts(wizard: Wizard, field: str, step: int) -> None:
    app = wizard(keys={"question.more": "+"})
    async with app.run_test(size=WIDE) as pilot:
        before = getattr(app.work.design.nodes.pools[0], field)
        shown(app).jump(f"nodes.pools[0].{field}")
        await wait_until_idle(pilot)
        await pilot.press("escape")
        for _ in range(6):
            app.post_message(Key("plus", "+"))
        await wait_until_idle(pilot)
        assert getattr(app.work.design.nodes.pools[0], field) == before + 6 * step


async def test_q_in_a_text_answer_says_how_to_quit(wizard) -> None:
    app = wizard()
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        app.screen.open_question("name")
        await wait_until_idle(pilot)
        await pilot.press("q")
        assert "^q Quit" in await wait_until_idle(pilot)
        await pilot.press("escape")
        assert " q Quit" in await wait_until_idle(pilot)
        assert app.work.is_saved


@pytest.mark.long
async def test_a_key_that_is_typed_ahead_of_its_screen_waits_for_it(wizard) -> None:
    app = wizard()
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        app.push_screen(DesignScreen(app.work, app.opening))
        await app.run_action("view('bill')", app.screen)
        assert "Cost · $/month" in await wait_until_idle(pilot)


async def send_keys(app, keys, *, together):
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        for key in keys:
            app.post_message(Key(key, key if len(key) == 1 else None).set_sender(app))
            if not together:
                await wait_until_idle(pilot)
        return await wait_until_idle(pilot)


@pytest.mark.parametrize("keys", ["3 down down", "2 down"])
async def test_a_queued_key_waits_for_a_late_frame(wizard, monkeypatch, keys) -> None:
    expected = await send_keys(wizard(), keys.split(), together=False)
    monkeypatch.setattr("textual.screen.UPDATE_PERIOD", 0.25)
    monkeypatch.setattr("advisor.tui.base_app._KEY_TIMEOUT_SECONDS", 600)  # also on a busy host
    assert await send_keys(wizard(), keys.split(), together=True) == expected


async def test_a_timer_that_mounts_a_widget_after_quitting_is_no_crash(wizard) -> None:
    app = wizard(None)
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        screen = app.screen
        screen.call_next(app.action_interrupt)
        screen.call_next(screen.mount, OptionList())  # as the preview of the start screen does
        await wait_for_screen(pilot)
    assert (app.crash, app.return_value) == (None, WizardResult(ExitCode.INTERRUPTED))


@pytest.mark.long
async def test_a_key_that_follows_quitting_does_nothing(wizard) -> None:
    app = wizard()
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        screen = app.screen
        app.action_interrupt()
        assert not await app.run_action("write", screen)
        screen.action_view("export")  # as a message that is still queued would
    await app.on_follower(Follower(events.Key("w", "w"), 2, 0))  # no screen is left
    assert app.crash is None
