"""A Textual app base class that serializes key presses and records crashes.

Textual sends all pending keys to the focused widget at once and resolves bindings only after they
bubble back up. Under load, a digit typed after Tab would answer the previous question, so this
class processes one key at a time. That includes what a key defers until the next frame, such as
moving the focus into a new tab.

An unexpected exception exits the app and is made available to the caller of ``run``.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from functools import partial
from types import MappingProxyType
from typing import Final, TypeVar

from textual import events
from textual.app import App
from textual.css.query import NoMatches
from textual.dom import DOMNode, NoScreen
from textual.message import Message
from textual.reactive import var
from textual.timer import Timer
from textual.widget import MountError
from textual.worker import WorkerFailed

R = TypeVar("R")

_INTERRUPT: Final = "ctrl+c"

_ROUNDS: Final = 3
"""Message hops per key: the key reaches an input, which notifies its card, which answers."""

_FRAMES: Final = 4
"""The most frames that a key waits for, because other work can keep asking for the next one."""

_KEY_TIMEOUT_SECONDS: Final = 1.0
"""Timeout after which a key counts as handled even if its ``Follower`` was lost."""

_BUSY_SECONDS: Final = 0.2
"""A shorter wait is not shown, because the notice would only flicker."""
_MOUSE_INPUT: Final = (
    events.MouseDown, events.MouseUp, events.MouseScrollDown, events.MouseScrollUp
)  # fmt: skip


class Follower(Message):
    """A marker that is queued behind a key, to detect when the key's effects are processed."""

    def __init__(self, key: events.Event, rounds: int, frames: int) -> None:
        super().__init__()
        self.key = key
        self.rounds = rounds
        self.frames = frames


class BaseApp(App[R]):
    """An app that handles keys strictly in order and records unexpected exceptions."""

    crash: Exception | None = None
    """The exception that ended the app, or None after a normal exit."""
    own_keys: Mapping[str, str] = MappingProxyType({})
    """Custom keys by binding ID."""
    has_input = False
    """Whether the user has pressed a key or a mouse button."""
    is_busy = var(False)
    """Whether ``hold_input`` has lasted long enough to tell the user."""

    def __init__(self, *, ansi_color: bool | None = None) -> None:
        super().__init__(ansi_color=ansi_color)
        self._typed: deque[events.Event] = deque()
        """The key being handled, followed by the queued keys."""
        self._follower_at: DOMNode = self
        self._patience: Timer | None = None
        self._is_holding = False
        self._input_lock = asyncio.Lock()

    @property
    def is_computing(self) -> bool:
        """Whether input waits for a result from a thread."""
        return self._input_lock.locked()

    @asynccontextmanager
    async def hold_input(self) -> AsyncIterator[None]:
        """Queue all input except Ctrl+C, until the caller has acted on what it awaits here.

        Use it in a worker, because a message handler that waits stops its widget.
        """
        async with self._input_lock:
            if self._typed and not self._is_holding:
                self._typed.popleft()
            # This takes the place of the key being handled, whose markers return too early.
            self._typed.appendleft(stand_in := events.Event())
            self._is_holding = False
            timer = asyncio.get_running_loop().call_later(_BUSY_SECONDS, self._show_busy)
            try:
                yield
            finally:
                timer.cancel()
                self.is_busy = False
                self.call_later(self._follow_key, stand_in)

    def _show_busy(self) -> None:
        self.is_busy = True

    def _must_queue(self, event: events.Event) -> bool:
        """A click overtakes keys, but not a paste, an edit or the input that waits for one."""
        if isinstance(event, _MOUSE_INPUT):
            return not all(isinstance(each, events.Key) for each in self._typed)
        return isinstance(event, events.Key | events.Paste)

    @property
    def _is_exiting(self) -> bool:
        """The screens are about to close, so the keys that are still queued have no place to go."""
        return self.return_value is not None or self.crash is not None

    async def on_event(self, event: events.Event) -> None:
        """Queue the input that must wait, and pass all other events through immediately."""
        if isinstance(event, events.Key | events.MouseDown | events.Paste):
            self.has_input = True
        if isinstance(event, events.MouseDown) and self._is_holding:
            self._typed.clear()  # they were meant for the focus and the cursor before the click
        if event.is_forwarded or not self._must_queue(event):
            await super().on_event(event)
            return
        if self._is_exiting:
            return
        if isinstance(event, events.Key) and event.key == _INTERRUPT:
            self._typed.clear()  # like a terminal, Ctrl+C discards typed-ahead keys
            await super().on_event(event)
            return
        self._typed.append(event)
        if len(self._typed) == 1:
            await self._dispatch_next_key()
        elif not (self._is_holding or self.is_computing or self._follower_at.is_attached):
            await self._finish_key(self._typed[0])  # it closed a dialog

    async def _dispatch_next_key(self) -> None:
        key = self._typed[0]
        self._is_holding = isinstance(key, events.Key) and self.must_hold_key(key)
        if self._is_holding:
            return
        await super().on_event(key)
        self._follow_key(key)

    def _is_handling(self, key: events.Event) -> bool:
        return not self._is_exiting and bool(self._typed) and self._typed[0] is key

    def _follow_key(self, key: events.Event, frames: int = _FRAMES) -> None:
        if not self._is_handling(key):
            return
        if self._patience is not None:
            self._patience.stop()
        self._patience = self.set_timer(_KEY_TIMEOUT_SECONDS, partial(self._finish_key, key))
        self._post_key_marker(key, _ROUNDS, frames)

    def must_hold_key(self, key: events.Key) -> bool:
        """Return whether ``key``, and all keys after it, must wait for ``release_keys``."""
        return False

    def hold_key(self, key: str) -> None:
        """Hold ``key`` for a click that must wait, in place of all keys that are queued."""
        # With a widget or a screen as its sender, the key would not bubble up to the bindings.
        self._typed = deque([events.Key(key, None).set_sender(self)])
        self._is_holding = True

    async def release_keys(self) -> None:
        """Continue with the keys that were held."""
        if self._is_holding and self._typed:
            await self._dispatch_next_key()

    def _post_key_marker(self, key: events.Event, rounds: int, frames: int) -> None:
        if self.screen_stack and not self._is_exiting:
            self._follower_at = self.focused or self.screen
            self._follower_at.post_message(Follower(key, rounds, frames))

    async def on_follower(self, follower: Follower) -> None:
        """Send the marker for another round, or continue with the next key."""
        follower.stop()
        if follower.rounds > 1:
            self._post_key_marker(follower.key, follower.rounds - 1, follower.frames)
        else:
            # Deferred so that any focus change in the app's queue is processed first.
            self.call_later(self._finish_after_frame, follower.key, follower.frames)

    async def _finish_after_frame(self, key: events.Event, frames: int) -> None:
        """Finish ``key``, or follow it again after the next frame if any work waits for that."""
        if not (self._is_handling(key) and self.screen_stack):
            return
        # Textual has no public view of this work. A frame for every key would slow down typing.
        if frames and self.screen._callbacks:
            self._follower_at = self.screen
            self.call_after_refresh(self._follow_key, key, frames - 1)
        else:
            await self._finish_key(key)

    async def _finish_key(self, key: events.Event) -> None:
        if not self._is_handling(key):
            return
        if self._patience is not None:
            self._patience.stop()
        self._typed.popleft()
        if self._typed and self.screen_stack:
            await self._dispatch_next_key()

    # Exception handling. These are the only private Textual (8.x) methods that the wizard
    # overrides, because there is no public way to exit with an exception. A test fails if an
    # upgrade changes them.

    def _handle_exception(self, error: Exception) -> None:
        if self.return_value is not None and isinstance(error, MountError | NoMatches | NoScreen):
            return  # Textual mounts no widget while the app exits, but timers and screens go on
        if self.crash is None:
            self.crash = error.error if isinstance(error, WorkerFailed) else error  # type: ignore[assignment]
        super()._handle_exception(error)

    def _fatal_error(self) -> None:
        # The caller reports the error. Rendering the traceback with locals would take seconds.
        self._close_messages_no_wait()

    def _print_error_renderables(self) -> None:
        if self.crash is not None:
            self._exit_renderables.clear()
        super()._print_error_renderables()
