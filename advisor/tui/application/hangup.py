"""Detects that the terminal is gone."""

from __future__ import annotations

import asyncio
import contextlib
import os
import sys
import threading
import time
from collections.abc import Callable
from typing import Final

_POLL_SECONDS: Final = 0.5
_GRACE_SECONDS: Final = 2.0


def watch_for_hangup(end_process: Callable[[], object]) -> None:
    """Call ``end_process`` once the terminal is gone, which does not always send SIGHUP.

    Textual would read the end of the input in a busy loop forever.
    """
    loop, terminal = asyncio.get_running_loop(), sys.stdin.fileno()

    def watch() -> None:
        while os.isatty(terminal):  # a terminal that has hung up fails this with EIO
            time.sleep(_POLL_SECONDS)
        with contextlib.suppress(RuntimeError):  # the wizard has ended, and the loop is closed
            loop.call_soon_threadsafe(end_process)
            time.sleep(_GRACE_SECONDS)
            end_process()  # the loop is stuck writing to the terminal

    if os.isatty(terminal):
        threading.Thread(target=watch, name="hangup watcher", daemon=True).start()
