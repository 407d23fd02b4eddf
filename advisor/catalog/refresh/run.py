"""Run a price refresh: query AWS in parallel, save progress and publish each region.

A region's file is replaced atomically after all its queries finish. Until then, results are saved
in ``unfinished/`` so that an interrupted refresh can resume, and existing prices remain in use.
"""

from __future__ import annotations

import contextlib
import json
import queue
import threading
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime
from pathlib import Path
from typing import Any, Final, Protocol

from advisor.catalog.prices import (
    FORMAT,
    GLOBAL_REGION,
    CorruptPriceFileError,
    load_price_document,
    refreshed_prices_path,
)
from advisor.catalog.refresh.client import PriceRequestError, RefreshCancelled
from advisor.catalog.refresh.items import EKS_ADDONS, EKS_VERSIONS, QUERIES, SAVINGS_PLANS, SPOT
from advisor.catalog.refresh.products import PriceListQuery, PriceQueryResult

Writer = Callable[[Path, str], None]
"""Replaces a file's content atomically."""

_KEPT_DAYS: Final = 1


class PriceCache:
    """A folder of refreshed prices. One process at a time may write."""

    def __init__(self, folder: Path, write: Writer) -> None:
        self.folder = folder
        self._unfinished = folder / "unfinished"
        self._write = write

    def load_published(self, region: str) -> dict[str, PriceQueryResult]:
        """Return a region's published parts by query name; empty if the file is corrupt."""
        return _parse_valid_parts(
            _load_document_or_empty(refreshed_prices_path(self.folder, region))
        )

    def unfinished(self, region: str, today: date) -> dict[str, PriceQueryResult]:
        """Return partial results saved today or yesterday. An empty one is asked for again."""
        parts = _parse_valid_parts(
            _load_document_or_empty(refreshed_prices_path(self._unfinished, region))
        )
        return {name: part for name, part in parts.items() if len(part) and _is_recent(part, today)}

    def save_partial(self, region: str, parts: Mapping[str, PriceQueryResult]) -> None:
        """Save partial results. Writer errors propagate."""
        path = refreshed_prices_path(self._unfinished, region)
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        self._write(path, _serialize_region_prices(region, parts))

    def publish(
        self, region: str, parts: Mapping[str, PriceQueryResult], known: Collection[str]
    ) -> None:
        """Merge new results into a region's published prices.

        Empty results replace nothing. Parts not in ``known`` are dropped because no query would
        refresh them again.
        """
        merged = {
            **self.load_published(region),
            **{name: part for name, part in parts.items() if len(part)},
        }
        kept = {name: part for name, part in merged.items() if name in known}
        if kept:
            self.folder.mkdir(mode=0o700, parents=True, exist_ok=True)
            self._write(
                refreshed_prices_path(self.folder, region), _serialize_region_prices(region, kept)
            )

    def delete_partial(self, region: str) -> None:
        """Delete a region's partial results."""
        with contextlib.suppress(OSError):  # a leftover file is harmless and expires
            refreshed_prices_path(self._unfinished, region).unlink(missing_ok=True)


def _load_document_or_empty(path: Path) -> dict[str, Any]:
    try:
        return load_price_document(path) or {}
    except CorruptPriceFileError:
        return {}


def _parse_valid_parts(document: Mapping[str, Any]) -> dict[str, PriceQueryResult]:
    found = {name: PriceQueryResult.of(part) for name, part in document.get("parts", {}).items()}
    return {name: part for name, part in found.items() if part is not None}


def _is_recent(part: PriceQueryResult, today: date) -> bool:
    return 0 <= (today - date.fromisoformat(part.as_of)).days <= _KEPT_DAYS


def _serialize_region_prices(region: str, parts: Mapping[str, PriceQueryResult]) -> str:
    document = {
        "format": FORMAT,
        "region": region,
        "parts": {name: part.document() for name, part in sorted(parts.items())},
    }
    return json.dumps(document, separators=(",", ":"), ensure_ascii=False) + "\n"


_THREADS: Final = 4
_POLL_SECONDS: Final = 0.1
_KNOWN: Final = frozenset(
    {SPOT, SAVINGS_PLANS, EKS_VERSIONS, EKS_ADDONS, *(query.name for query in QUERIES)}
)


class PriceListSource(Protocol):
    """A place to read the price list from."""

    @property
    def needs_location(self) -> bool:
        """Whether data transfer queries require the region's AWS location name."""

    def jobs(self, queries: Sequence[PriceListQuery]) -> list[tuple[PriceListQuery, ...]]:
        """Group queries into jobs that are fetched together."""

    def ask(
        self,
        queries: tuple[PriceListQuery, ...],
        region: str,
        location: str,
        as_of: str,
        stop: threading.Event,
    ) -> dict[str, PriceQueryResult]:
        """Return results by query name.

        Raises PriceRequestError, PricesUnavailable or RefreshCancelled.
        """


class RegionalSource(Protocol):
    """A source of prices that are not in the price list: Spot or Savings Plans."""

    def ask(self, region: str, now: datetime, stop: threading.Event) -> PriceQueryResult:
        """Fetch a region's prices. Raises PriceRequestError, NoCredentials or RefreshCancelled."""


class EksSource(Protocol):
    """A source of EKS versions and add-ons, which are the same in every region."""

    def ask(
        self, question: str, region: str, now: datetime, stop: threading.Event
    ) -> PriceQueryResult:
        """Run one EKS query. Raises PriceRequestError, NoCredentials or RefreshCancelled."""


@dataclass(frozen=True, slots=True)
class RefreshOptions:
    """The regions, queries and sources for a refresh."""

    regions: tuple[str, ...]
    queries: tuple[PriceListQuery, ...] = QUERIES
    source: PriceListSource | None = None
    spot: RegionalSource | None = None
    eks: EksSource | None = None
    savings_plans: RegionalSource | None = None

    @property
    def regional_sources(self) -> dict[str, RegionalSource]:
        """The sources that are read once per region, by the name of their part."""
        sources = {SPOT: self.spot, SAVINGS_PLANS: self.savings_plans}
        return {name: source for name, source in sources.items() if source is not None}


@dataclass(slots=True)
class RegionRefreshResult:
    """The outcome for one region. ``failed`` maps query names to error messages."""

    region: str
    parts: dict[str, PriceQueryResult] = field(default_factory=dict)
    failed: dict[str, str] = field(default_factory=dict)
    resumed: int = 0
    """The number of results reused from an interrupted refresh."""

    @property
    def prices(self) -> int:
        """How many prices were read."""
        return sum(part.prices for part in self.parts.values())

    @property
    def releases(self) -> int:
        """How many versions and add-ons of EKS were read."""
        return sum(len(part) - part.prices for part in self.parts.values())

    @property
    def notes(self) -> list[str]:
        """Distinct warnings about data that was ignored."""
        return list(dict.fromkeys(note for part in self.parts.values() for note in part.notes))

    @property
    def missing(self) -> list[str]:
        """Requested price keys that AWS does not list for this region."""
        return [key for part in self.parts.values() for key in part.missing]


class RefreshProgressListener(Protocol):
    """Receives progress events in the thread that runs the refresh."""

    def asked(self, done: int, total: int, region: str, question: str) -> None:
        """Handle the completion or failure of a query."""

    def finished(self, result: RegionRefreshResult) -> None:
        """Handle the publication of a region's prices."""


@dataclass(frozen=True, slots=True)
class _FetchTask:
    region: str
    queries: tuple[PriceListQuery, ...]
    """Price list queries. If empty, ``other`` names a query to another API."""
    other: str = ""

    @property
    def names(self) -> tuple[str, ...]:
        return tuple(query.name for query in self.queries) or (self.other,)

    @property
    def waits_for_location(self) -> bool:
        return any(query.by_location for query in self.queries)


class PriceRefreshRun:
    """A price refresh that can resume after an interruption."""

    def __init__(
        self,
        options: RefreshOptions,
        cache: PriceCache,
        now: datetime,
        listener: RefreshProgressListener,
    ) -> None:
        self._options = options
        self._cache = cache
        self._now = now
        self._today = now.astimezone(UTC).date()
        self._listener = listener
        self._stop = threading.Event()
        self._tasks: queue.SimpleQueue[tuple[_FetchTask, str] | None] = queue.SimpleQueue()
        self._answers: queue.SimpleQueue[
            tuple[_FetchTask, dict[str, PriceQueryResult] | Exception]
        ] = queue.SimpleQueue()
        self._waiting: dict[str, list[_FetchTask]] = {}
        self._open: dict[str, int] = {}
        self._results: dict[str, RegionRefreshResult] = {}
        self._done = self._total = 0

    def cancel(self) -> None:
        """Request cancellation from any thread. Published prices and partial results are kept."""
        self._stop.set()

    def run(self) -> list[RegionRefreshResult]:
        """Run all queries and publish each region as it completes.

        Raises:
            PricesUnavailable: AWS is or becomes unavailable.
            RefreshCancelled: `cancel` was called.
            AdvisorError: a file could not be written.
        """
        for region in self._regions():
            self._queue_region_tasks(region)
        for _ in range(_THREADS):
            # Daemon threads let the process exit while an AWS request is still pending.
            threading.Thread(target=self._run_worker, daemon=True, name="prices").start()
        try:
            for region in list(self._open):
                self._advance_region(region)
            while self._open:
                self._process_next_response()
        finally:
            self._stop.set()
            for _ in range(_THREADS):
                self._tasks.put(None)
        return list(self._results.values())

    def _regions(self) -> list[str]:
        anywhere = any(query.everywhere for query in self._options.queries)
        alike = (anywhere and self._options.source) or self._options.eks
        regions = list(self._options.regions)
        if alike:
            regions.append(GLOBAL_REGION)
        return regions

    def _queue_region_tasks(self, region: str) -> None:
        """Queue a region's queries that have no saved result."""
        result = self._results[region] = RegionRefreshResult(
            region, self._cache.unfinished(region, self._today)
        )
        tasks = [
            task
            for task in self._tasks_of(region)
            if not all(name in result.parts for name in task.names)
        ]
        result.resumed = len(result.parts)
        self._open[region] = len(tasks)
        self._total += len(tasks)
        self._waiting[region] = [task for task in tasks if self._must_wait(task)]
        for task in tasks:
            if not self._must_wait(task):
                self._tasks.put((task, ""))

    def _tasks_of(self, region: str) -> list[_FetchTask]:
        source = self._options.source
        tasks = []
        if source is not None:
            here = [q for q in self._options.queries if q.everywhere == (region == GLOBAL_REGION)]
            if source.needs_location and here and all(query.by_location for query in here):
                here.insert(0, _LOCATION_NAME_QUERY)
            tasks = [_FetchTask(region, job) for job in source.jobs(here)]
        if region != GLOBAL_REGION:
            tasks += [_FetchTask(region, (), name) for name in self._options.regional_sources]
        if self._options.eks is not None and region == GLOBAL_REGION:
            tasks += [_FetchTask(region, (), each) for each in (EKS_VERSIONS, EKS_ADDONS)]
        return tasks

    def _must_wait(self, task: _FetchTask) -> bool:
        source = self._options.source
        return source is not None and source.needs_location and task.waits_for_location

    def _run_worker(self) -> None:
        while (item := self._tasks.get()) is not None and not self._stop.is_set():
            task, location = item
            try:
                self._answers.put((task, self._ask(task, location)))
            except Exception as error:  # noqa: BLE001 - re-raised in the calling thread
                self._answers.put((task, error))

    def _ask(self, task: _FetchTask, location: str) -> dict[str, PriceQueryResult]:
        if regional := self._options.regional_sources.get(task.other):
            return {task.other: regional.ask(task.region, self._now, self._stop)}
        if task.other:
            assert self._options.eks is not None, "there is such a task only with a source"
            there = self._options.regions[0]
            return {task.other: self._options.eks.ask(task.other, there, self._now, self._stop)}
        assert self._options.source is not None, "there is such a task only with a source"
        as_of = self._today.isoformat()
        return self._options.source.ask(task.queries, task.region, location, as_of, self._stop)

    def _process_next_response(self) -> None:
        """Process one response. Polls because Ctrl-C does not interrupt every blocking wait."""
        if self._stop.is_set():
            raise RefreshCancelled
        try:
            task, answer = self._answers.get(timeout=_POLL_SECONDS)
        except queue.Empty:
            return
        result = self._results[task.region]
        if isinstance(answer, PriceRequestError):
            result.failed |= dict.fromkeys(task.names, str(answer))
        elif isinstance(answer, Exception):
            raise answer
        else:
            result.parts |= answer
            self._cache.save_partial(task.region, result.parts)
        self._record_task_done(task)
        self._advance_region(task.region)

    def _record_task_done(self, task: _FetchTask) -> None:
        self._done += 1
        self._open[task.region] -= 1
        self._listener.asked(self._done, self._total, task.region, task.names[0])

    def _advance_region(self, region: str) -> None:
        """Queue tasks that needed the location name, and finish the region if none remain."""
        waiting = self._waiting[region]
        location = _find_location_name(self._results[region].parts)
        if waiting and (location or self._open[region] == len(waiting)):
            self._waiting[region] = []
            for task in waiting:
                if location:
                    self._tasks.put((task, location))
                else:
                    reason = (
                        "AWS returned no location name for this region; data transfer prices "
                        "require one"
                    )
                    self._results[region].failed |= dict.fromkeys(task.names, reason)
                    self._record_task_done(task)
        if not self._open[region]:
            del self._open[region]
            self._finish(self._results[region])

    def _finish(self, result: RegionRefreshResult) -> None:
        # A Region can lack one service, but not all that were asked for.
        listed = [query.name for query in self._options.queries if query.name in result.parts]
        if not any(len(result.parts[name]) for name in listed):
            result.failed |= dict.fromkeys(listed, "AWS returned no usable price")
        self._cache.publish(result.region, result.parts, _KNOWN)
        if not result.failed:
            self._cache.delete_partial(
                result.region
            )  # otherwise the next run retries only failures
        self._listener.finished(result)


_LOCATION_NAME_QUERY: Final = next(query for query in QUERIES if query.name == "NAT")


def _find_location_name(parts: Mapping[str, PriceQueryResult]) -> str:
    """Return the first AWS location name in the results, such as ``EU (Ireland)``."""
    return next((part.location for part in parts.values() if part.location), "")
