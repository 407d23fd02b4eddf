"""Edits are derived in a thread, and the input that arrives meanwhile acts on their result."""

import asyncio
import re
import threading
from contextlib import asynccontextmanager
from dataclasses import replace

import pytest
from textual import events

from advisor.errors import AdvisorError, ExitCode
from advisor.model.changes import apply_changes
from advisor.recommend.answers.applying import get_question
from advisor.session import Session
from advisor.tui.threads.background import run_in_thread
from tests.tui.test_export_page import load_named
from tests.tui.test_new_design import User
from tests.unit.recommend.sessions import get_context
from tools.wizard_screen import screen_text, wait_until_idle

SIZE = (120, 40)


def type_ahead(app, keys):
    for key in keys.split():
        app.post_message(events.Key(key, key if len(key) == 1 else None).set_sender(app))


async def wait_for_text(app, text):
    async with asyncio.timeout(60):
        while text not in screen_text(app):
            await asyncio.sleep(0.05)


@asynccontextmanager
async def open_new_design(wizard, budget=""):
    context = get_context()
    app = wizard(None, rules=context.rules, evaluator=context.evaluate)
    async with app.run_test(size=SIZE) as pilot:
        user = User(pilot)
        await user.wait_for("What do you need?")
        for text in ("60", budget):
            await user.press("enter")
            await user.type(text)
        await user.press("enter enter enter", without="Searching")
        await user.press("enter", then="Availability Zones")
        await wait_until_idle(pilot)
        yield user


async def test_a_thread_returns_its_result_or_raises_its_error():
    def reject():
        raise AdvisorError("No such AZ.")

    assert await run_in_thread(threading.current_thread) is not threading.main_thread()
    with pytest.raises(AdvisorError, match="No such AZ"):
        await run_in_thread(reject)
    with pytest.raises(ZeroDivisionError):
        await run_in_thread(lambda: 1 / 0)


@pytest.mark.long
async def test_the_interface_thread_derives_nothing(wizard, derivations):
    async with open_new_design(wizard, "2500") as user:
        app, work = user.app, user.app.work
        screen = app.screen

        async def edit(keys, label):
            before = work.design
            type_ahead(app, keys)
            await wait_until_idle(user.pilot)
            assert work.design != before
            assert work.session.undo_label.startswith(label)

        zones = get_question("zone-count").title
        await edit("up space", zones)
        await edit("y", zones)
        screen.open_question("pods")
        await edit("9 0 enter", get_question("pods").title)
        screen.action_add_group()
        await user.press("s", then="Minimum nodes")
        await edit("enter", "Add a node group")
        screen.take_focus()
        await edit("x", "Remove")
        screen.open_question("nat")
        await edit("down space", get_question("nat").title)
        await user.press("2")
        await wait_until_idle(user.pilot)
        await edit("enter", "Fix")
        await user.press("u 3 4")
        await user.wait_for_export()
        user.export.action_accept_all()
        await user.wait_for("Accept all recommendations?")
        await edit("enter", "Accept all")
        await user.press("c", then="one answer changed")
        await user.press("enter", then="2-AZ")
    assert derivations
    assert threading.main_thread() not in derivations


@pytest.mark.long
async def test_the_previewed_edit_is_committed(wizard, monkeypatch):
    async with open_new_design(wizard) as user:
        await user.press("up")
        state = user.app.screen.query_one("#questions").state
        monkeypatch.setattr(user.app.work, "compute", None)
        await user.press("enter")
        edit = state.previews.rows[state.cursor].edit
        assert user.app.work.design == user.app.work.drop_inherited_description(edit.design)


@pytest.mark.long
async def test_a_fix_gives_the_nodes_of_its_answer_and_leaves_them_free(wizard):
    async with open_new_design(wizard) as user:
        work, zones = user.app.work, get_question("zone-count")
        await work.answer(zones, 1)
        in_one_zone = work.design
        await user.press("2")
        await wait_until_idle(user.pilot)
        await user.press("enter")
        fixed = work.design
        assert len(fixed.placement.zones) > 1
        await work.answer(zones, 1)
        assert work.design.nodes == in_one_zone.nodes
        await work.answer(zones, len(fixed.placement.zones))
        assert work.design.nodes == fixed.nodes


@pytest.fixture
def may_answer(monkeypatch):
    """Holds up the preview of 77 pods."""
    event, preview = threading.Event(), Session.preview

    def wait(session, decision, value, *arguments):
        assert (decision.id, value) != ("pods", 77) or event.wait(120)
        return preview(session, decision, value, *arguments)

    monkeypatch.setattr(Session, "preview", wait)
    yield event
    event.set()


async def start_slow_answer(pilot):
    await wait_until_idle(pilot)
    pilot.app.screen.open_question("pods")
    type_ahead(pilot.app, "7 7 enter")
    await wait_for_text(pilot.app, "working…")


@pytest.mark.long
async def test_keys_and_a_paste_follow_a_slow_answer_in_order(wizard, may_answer):
    app = wizard()
    async with app.run_test(size=SIZE) as pilot:
        await start_slow_answer(pilot)
        type_ahead(app, "shift+tab")
        app.post_message(events.Paste("88"))
        type_ahead(app, "enter")
        await asyncio.sleep(1.2)  # past the time after which a key counts as handled
        assert not app.work.session.undo_label
        may_answer.set()
        assert "working…" not in await wait_until_idle(pilot)
        assert app.work.design.workload.pods == 88
        app.work.undo()
        assert app.work.design.workload.pods == 77


@pytest.mark.long
async def test_a_slow_answer_keeps_a_change_that_overtook_it(wizard, may_answer):
    app = wizard()
    async with app.run_test(size=SIZE) as pilot:
        await start_slow_answer(pilot)
        app.work.apply({"name": "renamed"}, "Name")
        may_answer.set()
        await wait_until_idle(pilot)
        assert (app.work.design.name, app.work.design.workload.pods) == ("renamed", 77)


@pytest.mark.slow
async def test_ctrl_c_does_not_wait_for_an_answer(wizard, may_answer):
    app = wizard()
    async with app.run_test(size=SIZE) as pilot:
        await start_slow_answer(pilot)
        await pilot.press("ctrl+c")
    assert (app.return_value.exit_code, app.crash) == (ExitCode.INTERRUPTED, None)


@pytest.mark.long
async def test_f_fits_a_missed_budget_again(wizard):
    async with open_new_design(wizard, "1100") as user:
        work = user.app.work
        assert "f Fit budget" not in screen_text(user.app)
        await work.answer(get_question("pods"), 100)
        missed = work.design
        await user.wait_for("f Fit budget")
        await user.press("f", without="f Fit budget")
        assert work.evaluation.bill.total <= 1100
        assert work.design.workload.pods == 100
        await user.press("u", then="f Fit budget")
        assert work.design == missed


@pytest.mark.long
@pytest.mark.parametrize("keys", ["s 4 w", "4 w"])
async def test_saving_and_writing_confirm_the_nodes_once(wizard, monkeypatch, tmp_path, keys):
    threads, notes, confirm = [], [], Session.prepare_confirmation

    def add_node(session):
        threads.append(threading.current_thread())
        design = apply_changes(session.design, {"nodes.pools[workers].max": 47})
        return replace(confirm(session), design=design, notes=("Added.",))

    monkeypatch.setattr(Session, "prepare_confirmation", add_node)
    monkeypatch.chdir(tmp_path)
    app = wizard(source=load_named("eks-standard", {"platform.backup_bucket": "shop"}))
    app.notify = lambda text, **_: notes.append(text)
    async with app.run_test(size=SIZE) as pilot:
        user = User(pilot)
        await wait_until_idle(pilot)
        type_ahead(app, keys)
        await user.wait_for("Files written")
    assert (len(threads), notes.count("Added.")) == (1, 1)
    assert threading.main_thread() not in threads
    sizes = re.findall(
        r"MaxSize: (\d+)", (tmp_path / "shop-cloudformation" / "shop.yaml").read_text()
    )
    assert sum(map(int, sizes)) == 47
