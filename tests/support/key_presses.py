"""A pytest plug-in that makes every ``Pilot.press`` wait for the screen that its key leads to.

Textual takes 20 ms without CPU use for idleness, which is also how a wait for a frame looks.
"""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from textual.pilot import Pilot

from tools.wizard_screen import wait_for_screen


@pytest.fixture(scope="session", autouse=True)
def wait_after_each_key() -> Iterator[None]:
    press = Pilot.press

    async def press_and_wait(pilot: Pilot, *keys: str) -> None:
        for key in keys:
            await press(pilot, key)
            await wait_for_screen(pilot)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Pilot, "press", press_and_wait)
        yield
