"""The dialog that refreshes prices from AWS and shows the progress."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime
from typing import TYPE_CHECKING, ClassVar, Final

from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.content import Content
from textual.widgets import Static

from advisor.report.layout.remaining_time import RemainingTimeEstimator
from advisor.store.prices import open_price_cache
from advisor.tui.rendering.theme import MUTED
from advisor.tui.screens.dialogs import Dialog
from advisor.tui.threads.background import BackgroundSearch, Finished, Result
from advisor.tui.widgets.key_hints import KeyHints

if TYPE_CHECKING:
    from advisor.catalog.refresh.run import PriceRefreshRun, RegionRefreshResult

_BAR: Final = 40
_ABOUT: Final = (
    "Downloads current list prices from AWS using your local AWS credentials. The cost estimate "
    "uses the existing prices until the download finishes."
)


class RefreshDialog(Dialog[bool]):
    """Refreshes a region's prices. It asks first, so that a mistyped key never calls AWS."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("enter", "go", "Refresh", id="refresh.go"),
        Binding("escape,q", "leave", "Cancel", id="refresh.leave"),
    ]

    def __init__(self, region: str) -> None:
        super().__init__(
            f"Refresh AWS prices for {region}", _ABOUT, {"Enter": "refresh", "Esc": "cancel"}
        )
        self._region = region
        self._bar = Static(_render_progress_bar(0, 1))
        self._run: PriceRefreshRun | None = None
        self._prices = 0
        self._failed: list[str] = []
        self._has_begun = self._is_over = self._is_cancelled = False
        self._time = RemainingTimeEstimator()

    def compose_body(self) -> ComposeResult:
        """Create the progress bar."""
        yield self._bar

    def action_go(self) -> None:
        """Start the refresh, or close the dialog if it has ended."""
        if self._is_over:
            self.action_leave()
        elif not self._has_begun:
            self._has_begun = True
            self.show_note("Contacting AWS...")
            self.query_one(KeyHints).show({"Esc": "stop"})
            BackgroundSearch(self.post_message, self._refresh_prices)

    def action_leave(self) -> None:
        """Cancel a running refresh, which the next one resumes. Or else, close the dialog."""
        if self._is_over or not self._has_begun:
            self.dismiss(bool(self._prices))
            return
        self._is_cancelled = True
        self.show_note("Stopping. The existing prices remain in use.")
        if self._run is not None:
            self._run.cancel()

    def _refresh_prices(self) -> tuple[()]:
        from advisor.catalog.refresh.client import RefreshCancelled  # boto3 is slow to import
        from advisor.catalog.refresh.run import PriceRefreshRun
        from advisor.catalog.refresh.sources import choose_sources

        with suppress(RefreshCancelled), open_price_cache() as cache:
            options = replace(choose_sources((self._region,)), eks=None)
            self._run = PriceRefreshRun(options, cache, datetime.now(UTC), self)
            if not self._is_cancelled:
                self._run.run()
        return ()

    def asked(self, done: int, total: int, region: str, question: str) -> None:
        """Report a completed request. The refresh calls this in its thread."""
        self.post_message(Result((done, total, question)))

    def finished(self, result: RegionRefreshResult) -> None:
        """Record a Region's prices and failures. The refresh calls this in its thread."""
        self._prices += result.prices
        self._failed += result.failed

    def on_result(self, event: Result) -> None:
        """Show the progress."""
        event.stop()
        done, total, question = event.value
        self._bar.update(_render_progress_bar(done, total))
        left = self._time.format_remaining(done, total)
        self.show_note(f"{done} of {total} requests: {question}\n{left}")

    def on_finished(self, event: Finished) -> None:
        """Show the result of the refresh."""
        event.stop()
        self._is_over = True
        self.query_one(KeyHints).show({"Enter": "close"})
        if event.problem is not None:
            self.show_problem(event.problem)
        elif self._is_cancelled:
            self.action_leave()
        else:
            self._bar.update(_render_progress_bar(1, 1))
            failed = ", ".join(list(dict.fromkeys(self._failed))[:5])
            retry = f" Could not load {failed}. Refresh again to retry." if failed else ""
            self.show_note(
                f"Prices loaded: {self._prices:,}. The cost estimate now uses them.{retry}"
            )


def _render_progress_bar(done: int, total: int) -> Content:
    """Render a progress bar that is readable without color."""
    full = _BAR * done // max(total, 1)
    percent = 100 * done // max(total, 1)
    return Content.assemble(
        ("█" * full, "$text-primary"), ("░" * (_BAR - full), MUTED), f" {percent:3}%"
    )
