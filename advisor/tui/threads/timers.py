"""A timer for short delays of work that changes the screen."""

from __future__ import annotations

import asyncio
from collections.abc import Callable

from textual.message_pump import MessagePump


def call_after(
    owner: MessagePump, seconds: float, callback: Callable[[], object]
) -> asyncio.Handle:
    """Queue ``callback`` on ``owner`` after ``seconds``, unless the returned handle is cancelled.

    Textual's ``set_timer`` (8.x) never fires if the process stalls for longer than the delay while
    the timer starts, which happens on a busy machine if the delay is a few milliseconds.
    """
    return asyncio.get_running_loop().call_later(seconds, owner.call_later, callback)
