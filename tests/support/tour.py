"""Walks through the wizard, and records each screen for a snapshot."""

import asyncio
import threading

from advisor.tui.background import BackgroundSearch
from advisor.tui.screens.export import ExportView
from advisor.tui.screens.problems import ProblemsView
from advisor.tui.widgets.recommendations import Recommendations
from tests.support.screen import screen_text

_STEP_SECONDS = 0.04
_QUIET_STEPS = 3
_SEARCH_SECONDS = 120


class Tour:
    """``text`` has the keys of each step, the screen after them, and the notifications."""

    def __init__(self, pilot):
        self.pilot, self.app = pilot, pilot.app
        self._pages, self.notifications = [], []
        self.app.notify = lambda message, **_: self.notifications.append(str(message))

    @property
    def text(self):
        return "\n".join(self._pages)

    async def press(self, keys, *, records=True):
        await self.pilot.press(*keys.split())
        return await (self.record(keys) if records else self.wait())

    async def resize(self, width, height):
        await self.pilot.resize_terminal(width, height)
        return await self.record(f"{width}x{height}")

    async def record(self, title):
        screen = await self.wait()
        notes = "".join(f"Notification: {text}\n" for text in self.notifications)
        self._pages.append(f"=== {title}\n{screen}{notes}")
        self.notifications.clear()
        return screen

    async def wait(self):
        """Return the screen once no work is left that could change it."""
        text, quiet = "", 0
        async with asyncio.timeout(_SEARCH_SECONDS):
            while quiet < _QUIET_STEPS:
                was_busy = self._is_busy
                await self.pilot.pause(_STEP_SECONDS)
                before, text = text, screen_text(self.app)
                quiet = 0 if was_busy or self._is_busy or text != before else quiet + 1
        return text

    @property
    def _is_busy(self):
        if any(isinstance(thread, BackgroundSearch) for thread in threading.enumerate()):
            return True
        if any(map(_is_delayed_work, asyncio.get_running_loop()._scheduled)):
            return True
        screen = self.app.screen
        return (
            any(view.is_searching for view in screen.query(Recommendations))
            or any(view.is_busy for view in screen.query(ProblemsView))
            or any(view.display and not view.is_complete for view in screen.query(ExportView))
        )


def _is_delayed_work(handle):
    """Return whether ``advisor.tui.timers.call_after`` has made this pending timer."""
    return not handle.cancelled() and getattr(handle._callback, "__name__", "") == "call_later"
