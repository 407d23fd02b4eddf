"""Keeps the screen of an opened cluster in step with its files, without delaying a key."""

from __future__ import annotations

from asyncio import Handle
from typing import TYPE_CHECKING, Final

from advisor.tui.threads.background import BackgroundSearch, Finished
from advisor.tui.threads.timers import call_after

if TYPE_CHECKING:
    from textual.message import Message
    from textual.screen import Screen

    from advisor.actions.opened.cluster import OpenedCluster
    from advisor.tui.editing.open_design import OpenDesign

_POLL_SECONDS: Final = 1.0
_REST_SECONDS: Final = 0.15
"""Editing and reading the files takes too long to do for each of several quick answers."""


class FileWatch:
    """Reads the files again when they change, and previews pending edits in the background."""

    def __init__(self, screen: Screen[None], work: OpenDesign, cluster: OpenedCluster) -> None:
        self._screen, self._work, self._cluster = screen, work, cluster
        self._timer: Handle | None = None
        self._faults: list[str] = []
        screen.set_interval(_POLL_SECONDS, self._poll)
        self._report_faults()

    def _poll(self) -> None:
        """What a dialog asks about must not change behind it. Writing checks the files itself."""
        cluster = self._cluster
        if self._screen.app.screen is not self._screen or not cluster.is_stale:
            return
        if self._work.refresh_files():
            self._screen.notify(f"{cluster.name} has changed, and was read again.", markup=False)
        self._report_faults()

    def _report_faults(self) -> None:
        cluster = self._cluster
        faults = [cluster.baseline.fault.message] if cluster.baseline.fault else []
        if cluster.fault is not None:
            faults.append(f"{cluster.fault.message} The screen shows the files as last read.")
        if conflicts := cluster.describe_conflicts():
            faults.append(f"{conflicts} Press w to choose.")
        for fault in faults:
            if fault not in self._faults:
                self._screen.notify(fault, severity="warning", timeout=10, markup=False)
        self._faults = faults

    def request_preview(self) -> None:
        """Notify the views once the files with the pending edits have been evaluated."""
        if self._timer is not None:
            self._timer.cancel()
        if not self._cluster.has_preview:
            self._timer = call_after(self._screen, _REST_SECONDS, self._start_preview)

    def _start_preview(self) -> None:
        reading, design = self._cluster.reading, self._work.design

        def finish() -> None:
            if design is self._work.design:
                _ = self._cluster.preview  # an error in the thread is raised again here
                self._work.changed.publish(self._work)

        def post(message: Message) -> None:
            if isinstance(message, Finished):
                self._screen.call_later(finish)

        BackgroundSearch(post, lambda: [reading.preview(design)])
