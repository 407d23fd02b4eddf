"""Walks a new design's route, then Problems, Cost and a comparison: ``HOME MANIFESTS [BUDGET]``.

Prints the CPU seconds after the first screen, and the most that passed while no key could be
handled. ``budgets.py`` runs this file on two revisions, so it uses only what both have.
"""

from __future__ import annotations

import asyncio
import gc
import sys
import threading
import time
from pathlib import Path

from textual import events

from advisor import api
from advisor.inputs import InputOptions
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.threads.background import BackgroundSearch

_BEAT_SECONDS = 0.01
_QUIET_BEATS = 30
_IDLE_SECONDS_PER_BEAT = 0.003
_PATIENCE_SECONDS = 1800


class Walker:
    """Presses each key once the wizard has finished all work for the one before."""

    def __init__(self, app: AdvisorApp) -> None:
        self._app = app
        self.longest_pause = 0.0

    async def press(self, *keys: str) -> None:
        for key in keys:
            event = events.Key(key, key if len(key) == 1 else None)
            self._app.post_message(event.set_sender(self._app))
            await self.wait_until_idle()

    async def wait_until_idle(self) -> None:
        quiet = 0
        while quiet < _QUIET_BEATS:
            assert self._app.crash is None, self._app.crash
            before = time.process_time()
            await asyncio.sleep(_BEAT_SECONDS)
            while getattr(self._app, "is_computing", False):  # keys that are queued also wait
                await asyncio.sleep(_BEAT_SECONDS)
            pause = time.process_time() - before
            self.longest_pause = max(self.longest_pause, pause)
            is_searching = any(isinstance(each, BackgroundSearch) for each in threading.enumerate())
            quiet = 0 if is_searching or pause > _IDLE_SECONDS_PER_BEAT else quiet + 1


async def time_route(home: str, manifests: str, budget: str = "") -> tuple[float, float]:
    app = AdvisorApp(prepare_wizard(api.Context.create(home=Path(home)), None, InputOptions()))
    async with asyncio.timeout(_PATIENCE_SECONDS), app.run_test(size=(120, 40)):
        walker = Walker(app)
        await walker.wait_until_idle()
        gc.freeze()  # as on a terminal
        gc.set_threshold(10_000, 10, 10)
        await walker.press("enter", "tab")
        app.focused.value = manifests
        await walker.press("enter")
        app.focused.value = budget
        await walker.press("enter", "enter", "enter")
        walker, start = Walker(app), time.process_time()
        await walker.press("enter")
        assert app.work.design.workload.shapes
        assert app.work.design.goals.monthly_budget_usd == (int(budget) if budget else None)
        while app.screen.look.view != "export":
            await walker.press("enter")
        await walker.press("2", "3", "c", "enter")
        assert type(app.screen).__name__ == "CompareScreen"
        return time.process_time() - start, walker.longest_pause


if __name__ == "__main__":
    print(*asyncio.run(time_route(*sys.argv[1:])))
