"""The one route of questions: walking it, adding a node group, and coming back to it."""

import pytest

from advisor import presets
from advisor.errors import NotFoundError
from advisor.inputs import open_design
from advisor.model import paths
from advisor.tui.questions.navigation import NavigationState
from advisor.tui.threads import previews
from advisor.tui.widgets.question_pane import QuestionPane
from tests.tui.typing_text import type_text
from tools.wizard_screen import wait_for_screen, wait_until_idle

WIDE = (120, 40)


def get_question_key(app):
    return app.screen.query_one(QuestionPane).current.key


@pytest.fixture
def reopen(wizard, store):
    store.save("shop", paths.replace(presets.load("eks-standard"), {"name": "shop"}))
    return lambda: wizard(source=open_design("shop", store))


@pytest.mark.long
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


@pytest.mark.long
async def test_enter_continues_after_a_text_that_ends_its_step(wizard):
    app = wizard("eks-standard")
    async with app.run_test(size=WIDE) as pilot:
        app.screen.jump("load_balancing.domain")
        await wait_for_screen(pilot)
        type_text(app, "apps.acme.test")
        await pilot.press("enter")
        await wait_until_idle(pilot)
        assert app.work.design.load_balancing.domain == "apps.acme.test"
        assert app.screen.look.step == "nodes"


@pytest.mark.long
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
        await wait_for_screen(pilot, lambda text: 'overwrites the saved design "shop"' in text)
        await pilot.press("s")
        assert "shop  saved" in await wait_for_screen(pilot, lambda text: "shop  saved" in text)
    app = reopen()
    async with app.run_test(size=WIDE) as pilot:
        await wait_until_idle(pilot)
        assert (get_question_key(app), app.screen.look.sight.pool) == ("pools", "gpu")


@pytest.mark.long
async def test_a_failed_prefetch_is_dropped(wizard, monkeypatch):
    iter_previews, failed = previews.iter_previews, []

    def fail_for_the_next_question(session, question, *positions):
        if question.key != "survive-zone-loss":
            failed.append(question.key)
            raise NotFoundError("nodes.pools[web]")
        yield from iter_previews(session, question, *positions)

    monkeypatch.setattr(previews, "iter_previews", fail_for_the_next_question)
    app = wizard()
    async with app.run_test(size=WIDE) as pilot:
        await wait_for_screen(pilot, lambda _: bool(failed))
        await pilot.press("down", "space")
        assert failed
        assert (app.crash, app.work.design.goals.survive_zone_loss) == (None, False)


def test_a_stored_position_follows_its_question_to_another_step():
    look = NavigationState()
    assert (
        look.restore_position({"step": "control-plane", "question": "api-ranges"}) == "api-ranges"
    )
    assert look.step == "network"


@pytest.mark.long
async def test_the_advanced_questions_join_the_list(wizard):
    async with wizard().run_test(size=WIDE) as pilot:
        route = await wait_until_idle(pilot)
        assert "Availability target" not in route
        await pilot.press("m")
        listed = await wait_until_idle(pilot)
        assert "Availability target" in listed
        assert "Must the cluster survive an AZ outage?" in listed
        await pilot.press("m")
        assert await wait_until_idle(pilot) == route
