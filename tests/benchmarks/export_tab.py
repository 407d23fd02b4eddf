"""Prints the CPU seconds from opening the Export tab of a saved design until it is complete.

``against_release.py`` runs this file on two revisions, so it uses only what both have.
"""

from __future__ import annotations

import asyncio
import gc
import sys
import time
from pathlib import Path

from advisor import api
from advisor.inputs import InputOptions
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard

_POLL_SECONDS = 0.1
_IDLE_SHARE = 0.1
_PATIENCE_SECONDS = 600


async def wait_until_idle() -> None:
    """Wait until the wizard has evaluated the first question and the one after it."""
    while True:
        before = time.process_time()
        await asyncio.sleep(5 * _POLL_SECONDS)
        if time.process_time() - before < 5 * _POLL_SECONDS * _IDLE_SHARE:
            return


async def time_export_tab(home: Path, design: str) -> float:
    app = AdvisorApp(prepare_wizard(api.Context.create(home=home), design, InputOptions()))
    async with asyncio.timeout(_PATIENCE_SECONDS), app.run_test(size=(120, 40)):
        await wait_until_idle()
        gc.freeze()  # as on a terminal
        gc.set_threshold(10_000, 10, 10)
        start = time.process_time()
        await app.screen.run_action("view('export')")
        # Unlike sleeping, the pilot's pause takes CPU time.
        while not any(
            page.reviewer.review.comparisons.tools for page in app.screen.query("#export")
        ):
            assert app.crash is None, app.crash
            await asyncio.sleep(_POLL_SECONDS)
        return time.process_time() - start


if __name__ == "__main__":
    print(asyncio.run(time_export_tab(Path(sys.argv[1]), sys.argv[2])))
