"""Reads the screen of a running wizard, and waits for it without guessing how long work takes.

Tests and pictures use this module, so that they need no private parts of Textual (8.x) or asyncio.
"""

from __future__ import annotations

import asyncio
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any, Final

from rich.style import Style
from textual.app import App
from textual.message_pump import MessagePump
from textual.pilot import Pilot

from advisor.tui.threads.background import BackgroundSearch

_POLL_SECONDS: Final = 0.01
_TIMEOUT_SECONDS: Final = 180


def screen_text(app: App[Any]) -> str:
    """Return the screen without colors, with one line for each row of the terminal."""
    strips = app.screen._compositor.render_strips()
    return "\n".join(strip.text.rstrip() for strip in strips) + "\n"


def screen_segments(app: App[Any]) -> Iterator[tuple[int, str, Style]]:
    """Yield the row, text and style of every piece of the screen."""
    for row, strip in enumerate(app.screen._compositor.render_strips()):
        for text, style, _ in strip:
            if style is not None:
                yield row, text, style


async def wait_until_idle(pilot: Pilot[Any]) -> str:
    """Return the screen once no search, message, delayed call or repaint is left."""
    return await _wait(pilot.app, _is_searching, lambda _: True)


async def wait_for_screen(pilot: Pilot[Any], condition: Callable[[str], bool] = bool) -> str:
    """Return the first fully drawn screen that meets ``condition``, even if a search is running.

    Use it while a test holds up a thread, and for what a poll or a worker brings about.
    """
    return await _wait(pilot.app, lambda: False, condition)


async def _wait(
    app: App[Any], is_blocked: Callable[[], bool], condition: Callable[[str], bool]
) -> str:
    deadline = time.monotonic() + _TIMEOUT_SECONDS
    while time.monotonic() < deadline:
        await asyncio.sleep(_POLL_SECONDS)
        if app._exception is not None:
            raise app._exception
        # Threads come first, because one that has just ended leaves its messages in the loop.
        if is_blocked() or _is_input_held(app):
            continue
        if _has_pending_callbacks() or _has_pending_paint(app):
            continue
        if condition(text := screen_text(app)):
            return text
        if app._exit:
            break
        await asyncio.sleep(5 * _POLL_SECONDS)  # rendering takes CPU time from the search
    raise TimeoutError(f"The wizard did not reach the expected state:\n{screen_text(app)}")


def _is_input_held(app: App[Any]) -> bool:
    """Return whether keys would wait for an edit, or for the rows of the Export page."""
    if app._exit:
        return False
    return getattr(app, "is_computing", False) or getattr(app.screen, "is_preparing", False)


def _is_searching() -> bool:
    return any(isinstance(thread, BackgroundSearch) for thread in threading.enumerate())


def _has_pending_callbacks() -> bool:
    """Return whether another task can run, or a timer of ``call_after`` has yet to fire."""
    loop: Any = asyncio.get_running_loop()
    delayed = (getattr(handle._callback, "__func__", None) for handle in loop._scheduled)
    return bool(loop._ready) or MessagePump.call_later in delayed


def _has_pending_paint(app: App[Any]) -> bool:
    """Return whether Textual waits for its next frame to lay out, scroll or paint something."""
    if app._exit:
        return False
    screen = app.screen
    return bool(
        app._batch_count
        or app._resize_timer
        or app.animator._animations
        or screen._layout_required
        or screen._scroll_required
        or screen._repaint_required
        or screen._dirty_widgets
        or screen._callbacks
    )
