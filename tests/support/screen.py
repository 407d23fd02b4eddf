"""The screen of a running wizard as plain text, and waiting for it without guessing times.

The only place in the tests that touches private parts of Textual (8.x).
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterator
from typing import Any

from rich.style import Style
from textual.app import App
from textual.pilot import Pilot

_STEP_SECONDS = 0.04
"""Longer than the pause after which a change is drawn."""
_MOST_STEPS = 100
_SEARCH_SECONDS = 120
_PENDING = ("Comparing the options", "· checking…")


def screen_text(app: App[Any]) -> str:
    """What a person sees now, one line for each row of the terminal, without colours."""
    strips = app.screen._compositor.render_strips()
    return "\n".join(strip.text.rstrip() for strip in strips) + "\n"


def screen_segments(app: App[Any]) -> Iterator[tuple[int, str, Style]]:
    """Row, text and style of every piece of the screen."""
    for row, strip in enumerate(app.screen._compositor.render_strips()):
        for text, style, _ in strip:
            if style is not None:
                yield row, text, style


async def settled(pilot: Pilot[Any]) -> str:
    """The screen as soon as it stays the same for two steps: layouts may follow a repaint."""
    before, same = "", 0
    for _ in range(_MOST_STEPS):
        await pilot.pause(_STEP_SECONDS)
        text = screen_text(pilot.app)
        same = same + 1 if text == before and not any(sign in text for sign in _PENDING) else 0
        if same == 2:
            break
        before = text
    return before


async def until(pilot: Pilot[Any], condition: Callable[[str], bool]) -> str:
    """The screen as soon as it fulfils ``condition``. Fails if it never does."""
    text = ""
    for _ in range(_MOST_STEPS):
        await pilot.pause(_STEP_SECONDS)
        text = screen_text(pilot.app)
        if condition(text):
            return text
    raise AssertionError(f"The screen never fulfilled the condition:\n{text}")


async def wait_for_problems(pilot: Pilot[Any]) -> str:
    """The screen as soon as the Problems view has all its rows and its preview."""
    await pilot.pause(_STEP_SECONDS)
    async with asyncio.timeout(_SEARCH_SECONDS):
        while pilot.app.screen.views.problems.is_busy:
            await pilot.pause(_STEP_SECONDS)
    return await settled(pilot)
