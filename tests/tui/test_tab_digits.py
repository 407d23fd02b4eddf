"""A digit that is meant for a tab never lands in an input, and a typed value is not lost."""

from contextlib import asynccontextmanager
from math import inf

import pytest

from advisor.tui.widgets import tab_digits
from advisor.tui.widgets.tab_digits import MAX_PAUSE_SECONDS, TabDigits, list_leaving_digits
from tests.tui.test_route_screens import Walker
from tools.wizard_screen import wait_for_screen, wait_until_idle


@pytest.mark.parametrize(
    ("keys", "expected"),
    [
        pytest.param("4", "", id="a tab"),
        pytest.param("2341", "", id="several tabs"),
        pytest.param("30", "30", id="a number"),
        pytest.param("34.", "34.", id="a CIDR"),
        pytest.param("2j0", "", id="another key in between"),
        pytest.param("j0", "", id="another key has left the input"),
        pytest.param("305", "", id="the input takes the rest"),
    ],
)
def test_digits_after_leaving_an_input(keys, expected):
    digits = TabDigits()
    texts = [digits.add_key(keys[0], 100)]
    digits.record_leaving_input()
    texts += [digits.add_key(key, 101 + at) for at, key in enumerate(keys[1:])]
    assert texts[-1] == expected


@pytest.mark.parametrize(
    ("pause", "text"), [(MAX_PAUSE_SECONDS, "30"), (MAX_PAUSE_SECONDS + 1, "")]
)
def test_a_pause_ends_the_value(pause, text):
    digits = TabDigits()
    digits.add_key("3", 100)
    digits.record_leaving_input()
    assert digits.add_key("0", 100 + pause) == text


def test_digits_that_left_no_input_are_no_value():
    digits = TabDigits()
    assert [digits.add_key(key, 0) for key in ("3", "0", None)] == [""] * 3


def test_custom_keys_decide_which_digits_open_tabs():
    assert list_leaving_digits({}) == ["2", "3", "4"]
    assert list_leaving_digits({"view.export": "f4", "view.bill": "f3,9"}) == ["2", "9"]


@pytest.fixture
def answer_pods(wizard, monkeypatch):
    """Answer the number of pods, which leads to the input of the CPU requests."""
    monkeypatch.setattr(tab_digits, "MAX_PAUSE_SECONDS", inf)  # the pilot is slow on a busy machine

    @asynccontextmanager
    async def run():
        app = wizard("eks-standard")
        async with app.run_test(size=(120, 40)) as pilot:
            user = Walker(pilot)
            await wait_for_screen(pilot)
            await user.open("pods")
            await user.press("2 4 0 enter")
            await user.read()
            assert (user.design.workload.pods, user.pane.current.key) == (240, "cpu-requests")
            yield user

    return run


@pytest.mark.long
async def test_tab_keys_work_after_an_answer_and_after_a_return(answer_pods):
    async with answer_pods() as user:
        before, screen = user.design, await wait_until_idle(user.pilot)
        assert "2 Problems" in screen
        assert "Space Edit" in screen
        await user.press("4", then="─ Export ─")
        await user.press("1", then="Space Edit")
        await user.press("3", without="Space Edit")
        assert (user.app.screen.look.view, user.design) == ("bill", before)


@pytest.mark.long
@pytest.mark.parametrize(
    ("keys", "vcpus"),
    [
        ("1 2 4", 124),
        ("6 4", 64),
        ("3 0 4", 304),
        ("2 4 . 5", 24.5),
        ("space 2 4", 24),
        ("tab shift+tab 4 2", 42),
    ],
)
async def test_a_value_can_be_typed_after_an_answer(answer_pods, keys, vcpus):
    async with answer_pods() as user:
        await user.press(f"{keys} enter".replace(".", "full_stop"))
        await user.read()
        assert user.design.workload.cpu_requests_vcpus == vcpus
        assert (user.app.screen.look.view, user.pane.current.key) == ("decide", "memory-requests")


@pytest.mark.long
@pytest.mark.parametrize(
    ("title", "text", "following"),
    [("Size in pods", "600", "cpu-requests"), ("Tags", "team=shop", "permissions-boundary")],
)
async def test_a_tab_key_works_after_a_question_that_find_opened(wizard, title, text, following):
    async with wizard("eks-standard").run_test(size=(120, 40)) as pilot:
        user = Walker(pilot)
        await user.press("slash")
        await user.type(title)
        await wait_until_idle(pilot)
        await user.press("enter", then=f"{title} ─╯")
        await user.enter(text)
        answered = user.design
        assert user.pane.current.key == following
        await user.press("4")
        assert (user.app.screen.look.view, user.design) == ("export", answered)


@pytest.mark.long
async def test_left_leads_to_the_answers_until_the_user_edits(answer_pods):
    async with answer_pods() as user:
        await user.press("left")
        assert user.app.focused.id == "answers"
        await user.press("enter left 1 enter")
        await user.read()
        assert user.design.workload.cpu_requests_vcpus == 148


@pytest.mark.long
async def test_enter_keeps_the_answer_and_goes_on(answer_pods):
    async with answer_pods() as user:
        before = user.design
        await user.press("enter")
        assert (user.pane.current.key, user.design) == ("region", before)
