"""Refreshes prices from AWS in the background, and reports the progress as messages."""

from __future__ import annotations

import threading
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import TYPE_CHECKING

from textual.message import Message

from advisor.errors import AdvisorError
from advisor.store.prices import open_price_cache

if TYPE_CHECKING:
    from advisor.catalog.refresh.run import PriceRefreshRun, RegionRefreshResult


@dataclass
class Asked(Message):
    """One price request has completed."""

    done: int
    total: int
    question: str


@dataclass
class RegionRead(Message):
    """All prices for a region have been loaded."""

    prices: int
    failed: dict[str, str]


@dataclass
class Ended(Message):
    """The refresh has ended. ``problem`` is set if it failed."""

    problem: AdvisorError | None = None
    cancelled: bool = False


class PriceRefresh:
    """Refreshes one region's prices in a daemon thread and posts progress messages."""

    def __init__(self, region: str, post: Callable[[Message], object]) -> None:
        self._region = region
        self._post = post
        self._run: PriceRefreshRun | None = None
        self._cancelled = False

    def start(self) -> None:
        """Start the refresh thread."""
        threading.Thread(target=self._run_refresh, daemon=True, name="prices of the wizard").start()

    def cancel(self) -> None:
        """Cancel the refresh. Existing prices stay in use, and the next refresh resumes it."""
        self._cancelled = True
        if self._run is not None:
            self._run.cancel()

    def asked(self, done: int, total: int, region: str, question: str) -> None:
        """Post a progress message. Called by the refresh after each request."""
        del region
        self._post(Asked(done, total, question))

    def finished(self, result: RegionRefreshResult) -> None:
        """Post a region's result. Called by the refresh when the region is complete."""
        self._post(RegionRead(result.prices, dict(result.failed)))

    def _run_refresh(self) -> None:
        from advisor.catalog.refresh.client import RefreshCancelled  # boto3 is slow to import

        try:
            with open_price_cache() as cache:
                self._run = self._new_refresh(cache)
                if self._cancelled:
                    raise RefreshCancelled
                self._run.run()
        except RefreshCancelled:
            self._post(Ended(cancelled=True))
        except AdvisorError as problem:
            self._post(Ended(problem))
        except Exception as defect:  # noqa: BLE001 - report any failure to the UI thread
            self._post(Ended(AdvisorError(f"Cannot load prices: {defect!r}.")))
        else:
            self._post(Ended())

    def _new_refresh(self, cache: object) -> PriceRefreshRun:
        from advisor.catalog.refresh.run import PriceCache, PriceRefreshRun
        from advisor.catalog.refresh.sources import choose_sources

        assert isinstance(cache, PriceCache)
        options = replace(choose_sources((self._region,)), eks=None)
        return PriceRefreshRun(options, cache, datetime.now(UTC), self)
