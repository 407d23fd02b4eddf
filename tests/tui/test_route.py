"""The one route of questions: walking it, adding a node group, and coming back to it."""

from dataclasses import replace

import pytest

from advisor import presets
from advisor.decisions import Step
from advisor.errors import NotFoundError
from advisor.inputs import open_design
from advisor.model import paths
from advisor.recommend.answers import get_question
from advisor.tui import previews
from advisor.tui.decision.frame import render_question_keys, render_question_marks
from advisor.tui.navigation import NavigationState
from advisor.tui.questions import AnswerStatus, build_question
from advisor.tui.route_screens import find_first_question
from advisor.tui.step_questions import QuestionFilter, build_step_questions
from advisor.tui.widgets.question_pane import QuestionPane
from tests.tui.typing_text import type_text
from tools.wizard_screen import wait_for_screen, wait_until_idle

WIDE = (120, 40)


def get_question_key(app):
    return app.screen.query_one(QuestionPane).current.key


@pytest.fixture
def reopen(wizard, store):
    store.save("shop", paths.replace(presets.load("eks-standard"), {"name": "shop"}))
    return lambda: wizard(source=open_design("shop", store), short_path=True)


@pytest.mark.slow
async def test_enter_alone_walks_a_saved_design_to_export_and_the_panes_stay(reopen):
    app, asked, regions = reopen(), [], set()
    async with app.run_test(size=WIDE) as pilot:
        await wait_for_screen(pilot)
        while app.screen.look.view == "decide":
            assert get_question_key(app) not in asked
            asked.append(get_question_key(app))
            regions.add(app.screen.query_one("#results").region)
            await pilot.press("enter")
            await wait_for_screen(pilot)
        assert app.work.is_saved
    assert 10 <= len(asked) <= 15
    assert "tool" not in asked
    assert len(regions) == 1


@pytest.mark.slow
async def test_enter_continues_after_a_text_that_ends_its_step(wizard):
    app = wizard("eks-standard", short_path=True)
    async with app.run_test(size=WIDE) as pilot:
        app.screen.jump("load_balancing.domain")
        await wait_for_screen(pilot)
        type_text(app, "apps.acme.test")
        await pilot.press("enter")
        await wait_until_idle(pilot)
        assert app.work.design.load_balancing.domain == "apps.acme.test"
        assert app.screen.look.step == "nodes"


@pytest.mark.slow
async def test_a_gpu_group_leaves_the_others_alone_and_is_open_the_next_day(reopen):
    app = reopen()
    async with app.run_test(size=WIDE) as pilot:
        before = app.work.design.nodes.pools
        app.screen.query_one("#decide").add_node_group()
        await wait_for_screen(pilot)
        await pilot.press("g")
        await wait_until_idle(pilot)
        await pilot.press("enter")
        await wait_until_idle(pilot)
        *others, gpu = app.work.design.nodes.pools
        assert (tuple(others), gpu.min, gpu.taints[0].key) == (before, 0, "nvidia.com/gpu")
        assert get_question_key(app) == "pools"
        await pilot.press("s")
        assert "shop  saved" in await wait_for_screen(pilot, lambda text: "shop  saved" in text)
        completed = app.screen.look.completed
    app = reopen()
    async with app.run_test(size=WIDE) as pilot:
        await wait_until_idle(pilot)
        assert (get_question_key(app), app.screen.look.sight.pool) == ("pools", "gpu")
        assert app.screen.look.completed == completed


@pytest.mark.slow
async def test_a_failed_prefetch_is_dropped(wizard, monkeypatch):
    iter_previews, failed = previews.iter_previews, []

    def fail_for_the_next_question(session, question, cursor):
        if question.key != "environment":
            failed.append(question.key)
            raise NotFoundError("nodes.pools[web]")
        yield from iter_previews(session, question, cursor)

    monkeypatch.setattr(previews, "iter_previews", fail_for_the_next_question)
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await wait_for_screen(pilot, lambda _: bool(failed))
        await pilot.press("down", "space")
        assert failed
        assert (app.crash, app.work.design.goals.environment) == (None, "staging")


def test_a_stored_position_follows_its_question_to_another_step():
    look = NavigationState()
    assert (
        look.restore_position({"step": "control-plane", "question": "api-ranges"}) == "api-ranges"
    )
    assert look.step == "network"


@pytest.mark.parametrize(
    ("step", "short_path", "expected"),
    [
        (Step.WHERE, True, "zone-count"),
        (Step.WHERE, False, "region"),
        (Step.NETWORK, True, "vpc-range"),
    ],
)
def test_the_question_at_which_a_step_opens(catalog, step, short_path, expected):
    sight = QuestionFilter(short_path=short_path)
    questions = build_step_questions(presets.load("ha-kops"), catalog, step, sight, {})
    assert questions[find_first_question(questions)].key == expected


@pytest.mark.parametrize(
    ("question", "screen", "typed", "width", "expected"),
    [
        pytest.param("nat", "Egress", "", 76, "? details · m 3 more", id="a choice"),
        pytest.param("nat", "Egress", "", 35, "? details · m 3 more", id="just enough room"),
        pytest.param("nat", "Egress", "", 34, "? details", id="a narrow border"),
        pytest.param("vpc", "Addresses", "v", 99, "m 3 more", id="m is still a command"),
        pytest.param("name", "", "m", 99, "? details", id="m would be typed"),
        pytest.param("name", "", "", 99, "m 3 more", id="after Esc"),
    ],
)
def test_the_border_leads_to_the_rest(catalog, question, screen, typed, width, expected):
    asked = build_question(get_question(question), presets.load("dev"), catalog, None, None)
    keys = render_question_keys(
        replace(asked, screen=screen),
        is_typing=bool(typed),
        is_offered=False,
        is_text=lambda key: key == typed,
        origin="",
        has_next_row=False,
        can_follow=False,
        more="3 more",
        width=width,
    )
    assert keys.plain.endswith(expected)


@pytest.mark.slow
async def test_the_advanced_questions_bring_their_list(wizard):
    async with wizard(short_path=True).run_test(size=WIDE) as pilot:
        route = await wait_until_idle(pilot)
        assert "Answers:" not in route
        assert "✓ Survive an AZ outage: met" in route
        await pilot.press("m")
        listed = await wait_until_idle(pilot)
        assert "Answers: Requirements" in listed
        assert "m fewer questions" in listed
        assert listed.count("Survive an AZ outage") == 1
        await pilot.press("m")
        assert await wait_until_idle(pilot) == route


@pytest.mark.parametrize(
    ("question", "status", "expected"),
    [
        ("nat", None, ""),
        ("nat", AnswerStatus.GIVEN, " · your answer"),
        ("cni", None, " · ⊘ irreversible"),
    ],
)
def test_the_marks_after_a_title(catalog, question, status, expected):
    asked = build_question(get_question(question), presets.load("ha-kops"), catalog, None, None)
    assert render_question_marks(replace(asked, status=status)).plain == expected
