"""A key waits for the frames that the key before it asked for, and for no others."""

import pytest
from textual.events import Key

from advisor.tui.base_app import BaseApp, Follower
from tools.wizard_screen import wait_for_screen


@pytest.fixture(autouse=True)
def disable_key_timeout(monkeypatch):
    """The timeout would hide a key that is never released, or release one early on a busy host."""
    monkeypatch.setattr("advisor.tui.base_app._KEY_TIMEOUT_SECONDS", 600)


class DeferringApp(BaseApp):
    """A digit asks for that many frames, one after the other. Each key repaints the screen."""

    def __init__(self):
        super().__init__()
        self.history = []

    def on_key(self, key):
        self.history.append(key.key)
        self.ask_for_frames(int(key.key))

    def ask_for_frames(self, count):
        self.screen.refresh()
        if count:
            self.call_after_refresh(self.record_frame, count)

    def record_frame(self, count):
        self.history.append("frame")
        self.ask_for_frames(count - 1)


async def type_ahead(keys):
    app = DeferringApp()
    async with app.run_test() as pilot:
        await wait_for_screen(pilot)
        for key in keys:
            app.post_message(Key(key, key).set_sender(app))
        await wait_for_screen(pilot, lambda _: keys[-1] in app.history)
    return app.history


@pytest.mark.parametrize("count", [1, 4])
async def test_a_key_waits_for_each_frame_of_its_predecessor(count):
    assert await type_ahead(f"{count}0") == [str(count), *["frame"] * count, "0"]


async def test_work_that_keeps_asking_for_frames_does_not_block_the_keys(monkeypatch):
    def ask_until_next_key(app, count):
        app.ask_for_frames(int("0" not in app.history))

    monkeypatch.setattr(DeferringApp, "record_frame", ask_until_next_key)
    assert await type_ahead("10") == ["1", "0"]


async def test_a_key_that_defers_nothing_waits_for_no_frame(monkeypatch):
    requests = []
    app = DeferringApp()
    async with app.run_test() as pilot:
        await wait_for_screen(pilot)
        monkeypatch.setattr(app, "call_after_refresh", lambda *call: requests.append(call))
        await pilot.press("0", "0")
    assert (app.history, requests) == (["0", "0"], [])


@pytest.mark.parametrize("queued", ["", "1"], ids=["no key", "a later key"])
async def test_the_marker_of_a_discarded_key_releases_no_other(monkeypatch, queued):
    app = DeferringApp()
    async with app.run_test() as pilot:
        monkeypatch.setattr(app, "must_hold_key", lambda key: key.key == "1")
        await pilot.press(*queued, "0")
        app.post_message(Follower(Key("2", "2"), rounds=1, frames=1))
        await wait_for_screen(pilot)
    assert app.history == ([] if queued else ["0"])


async def test_queued_keys_are_dropped_once_the_app_has_crashed(monkeypatch):
    monkeypatch.setattr(
        DeferringApp, "record_frame", lambda app, _: setattr(app, "crash", OSError())
    )
    assert await type_ahead("101") == ["1"]
