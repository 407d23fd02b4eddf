"""What the wizard computes in threads never shows up for another design, or touches the session."""

import asyncio
import threading
from functools import partial
from queue import Queue
from types import SimpleNamespace

import pytest

from advisor import presets
from advisor.actions.export.tool_choice import ToolOption, describe_target
from advisor.errors import AdvisorError
from advisor.recommend.answers.applying import get_question
from advisor.session import Session
from advisor.tui.decision.state import Previews
from advisor.tui.screens.export.comparisons import Comparisons, DesignComparer
from advisor.tui.threads import previews
from advisor.tui.threads.preview_thread import PreviewThread, ThreadSession
from tests.tui.test_export_page import load_named
from tests.tui.test_new_design import User
from tools.wizard_screen import wait_for_screen

NAT = get_question("nat")
PARTIAL, COMPLETE = Previews(), Previews(is_complete=True)


@pytest.fixture
def session(judge):
    return Session(presets.load("eks-standard"), judge)


def test_a_copy_keeps_the_answers_and_shares_no_history(session):
    session.answer(NAT, "single", fix=True)
    recommender, other = session.recommender, session.copy()
    assert other.is_fixed(NAT)
    assert other.recommender is not recommender
    other.undo()
    assert (session.design.network.nat.mode, session.undo_label) == ("single", NAT.title)
    assert session.recommender is recommender


class Owner:
    """Stands for the widget, whose messages the test delivers when it wants to."""

    def __init__(self):
        self.calls, self.notes = Queue(), []
        self.app = SimpleNamespace(notify=lambda text, **_: self.notes.append(text))

    def call_later(self, callback, *arguments):
        self.calls.put(partial(callback, *arguments))

    def receive(self, count):
        return [self.calls.get(timeout=60) for _ in range(count)]


def run_thread(thread, owner, key="nat", meanwhile=lambda: None):
    shown = []
    thread.start(key, lambda _: iter((PARTIAL, COMPLETE)), shown.append)
    calls = [] if shown else owner.receive(3)
    meanwhile()
    for call in calls:
        call()
    return shown


def test_previews_are_remembered_for_their_question(session):
    thread = PreviewThread(owner := Owner(), ThreadSession(session))
    assert run_thread(thread, owner) == [PARTIAL, COMPLETE]
    assert run_thread(thread, owner, "cni") == [PARTIAL, COMPLETE]
    assert run_thread(thread, owner) == [COMPLETE]
    assert owner.notes == []


@pytest.mark.parametrize("change", ["edit", "prices"])
def test_previews_are_forgotten_after_a_change(session, judge, change):
    thread = PreviewThread(owner := Owner(), ThreadSession(session))
    run_thread(thread, owner)
    if change == "edit":
        session.apply({"name": "other"})
    else:
        session.set_evaluator(judge)
    assert run_thread(thread, owner) == [PARTIAL, COMPLETE]


@pytest.mark.parametrize("change", ["edit", "stop"])
def test_previews_that_were_on_their_way_are_dropped(session, change):
    thread = PreviewThread(owner := Owner(), ThreadSession(session))
    meanwhile = thread.stop if change == "stop" else lambda: session.apply({"name": "other"})
    assert run_thread(thread, owner, meanwhile=meanwhile) == []


@pytest.mark.parametrize(("error", "notes"), [(AdvisorError("No such group."), 0), (KeyError(), 1)])
def test_only_a_defect_in_the_previews_is_reported(session, error, notes):
    def fail(_):
        raise error

    PreviewThread(owner := Owner(), ThreadSession(session)).start("nat", fail, pytest.fail)
    owner.receive(1)[0]()
    assert len(owner.notes) == notes


@pytest.mark.long
async def test_options_of_a_design_with_manifests_leave_the_keys_free(wizard, monkeypatch):
    threads, iter_previews = {}, previews.iter_previews

    def record(session, question, *positions):
        threads.setdefault(question.key, []).append(threading.current_thread())
        return iter_previews(session, question, *positions)

    monkeypatch.setattr(previews, "iter_previews", record)
    shapes = [{"name": "shop/web", "replicas": 6, "cpu_millicores": 500, "memory_mib": 512}]
    app = wizard(source=load_named("eks-standard", {"workload.shapes": shapes}))
    async with app.run_test(size=(120, 40)) as pilot:
        await wait_for_screen(pilot)
        app.screen.open_question("nat")
        await wait_for_screen(pilot, lambda _: "cni" in threads)
        assert app.screen.query_one("#questions").state.previews.rows
    assert threading.main_thread() not in threads["nat"] + threads["cni"]


@pytest.fixture
def comparisons(monkeypatch):
    """Hold each search for comparisons until the test puts a result or an error into its queue."""
    queues = []

    def wait(*_):
        queues.append(queue := Queue())
        result = queue.get(timeout=120)
        if isinstance(result, Exception):
            raise result
        return result

    monkeypatch.setattr(DesignComparer, "compare", wait)
    yield queues
    for queue in queues:
        queue.put(Comparisons())


def recommend(target):
    tool = ToolOption(target, describe_target(target))
    return Comparisons({target: tool}, SimpleNamespace(target=target, reason="It fits."))


async def wait_for_search(comparisons, count):
    async with asyncio.timeout(60):
        while len(comparisons) < count:
            await asyncio.sleep(0.01)
    return comparisons[count - 1]


@pytest.mark.long
async def test_export_shows_no_comparison_of_an_earlier_design(wizard, comparisons):
    app = wizard(source=load_named("eks-standard"))
    async with app.run_test(size=(120, 50)) as pilot:
        user = User(pilot)
        await user.press("4", then="Cluster name")
        first = await wait_for_search(comparisons, 1)
        first.put(recommend("eksctl"))
        user.export.reviewer._search.join()  # its result is queued, and the page has not seen it
        app.work.apply({"name": "renamed"}, "Name")
        user.export.show()
        second = await wait_for_search(comparisons, 2)
        assert "★ eksctl" not in await wait_for_screen(pilot)
        second.put(recommend("eksctl"))
        await user.wait_for("★ eksctl")
        await user.move_to("files", "file:renamed.yaml")


@pytest.mark.long
async def test_export_compares_again_after_a_return_and_reports_a_failure(wizard, comparisons):
    app = wizard(source=load_named("eks-standard"))
    async with app.run_test(size=(120, 50)) as pilot:
        user = User(pilot)
        await user.press("4", then="Cluster name")
        await wait_for_search(comparisons, 1)
        await user.press("3", without="Cluster name")
        await user.press("4", then="Cluster name")
        (await wait_for_search(comparisons, 2)).put(AdvisorError("No price."))
        await user.wait_for("No price.")
