"""Print the progress and the summary of a price refresh."""

from __future__ import annotations

import sys
from collections.abc import Callable, Collection, Iterable, Sequence

import click

from advisor.catalog import bundled
from advisor.catalog.prices import GLOBAL_REGION
from advisor.catalog.refresh.run import RegionRefreshResult
from advisor.catalog.regions import NOTABLE_PERCENT, diff_region_prices
from advisor.cli.output import (
    print_status,
)
from advisor.report.layout.remaining_time import RemainingTimeEstimator
from advisor.store.prices import load_price_catalog
from advisor.text import format_count, join_first, shorten_list

_MAX_LISTED = 8


class ProgressPrinter:
    """Prints a progress bar on a terminal, and one line per finished region, to stderr."""

    def __init__(self) -> None:
        self._moving = sys.stderr.isatty()
        self._time = RemainingTimeEstimator()

    def asked(self, done: int, total: int, region: str, question: str) -> None:
        """Redraw the progress bar."""
        if self._moving:
            width = 20
            bar = "#" * (width * done // max(total, 1))
            left = self._time.format_remaining(done, total)
            line = (
                f"[{bar:<{width}}] {done}/{total} {f'{left}, ' if left else ''}{region}: {question}"
            )
            click.echo(f"\r{line[:78]:<78}", err=True, nl=False)

    def finished(self, result: RegionRefreshResult) -> None:
        """Print what was read, ignored and missing in a region."""
        self.clear()
        place = "Global" if result.region == GLOBAL_REGION else result.region
        kept = (
            f"; reused {format_count(result.resumed, 'response')} from an earlier run"
            if result.resumed
            else ""
        )
        read = (
            [format_count(result.prices, "price")] if result.prices or not result.releases else []
        )
        if result.releases:
            read.append(
                format_count(result.releases, "EKS version or add-on", "EKS versions and add-ons")
            )
        print_status(f"{place}: read {', '.join(read)}{kept}.")
        _print_list("! ", result.notes, print_status)
        _print_list(
            "! request failed: ",
            [f"{name}: {why}" for name, why in result.failed.items()],
            print_status,
        )
        if result.missing:
            print_status(
                f"  {format_count(len(result.missing), 'price')} not listed by AWS and left "
                f"unchanged: "
                f"{format_names(result.missing)}."
            )

    def clear(self) -> None:
        """Erase the progress bar."""
        if self._moving:
            click.echo(f"\r{'':<78}\r", err=True, nl=False)


def _print_list(mark: str, lines: Sequence[str], tell: Callable[[str], None]) -> None:
    for line in shorten_list(lines, _MAX_LISTED):
        tell(f"  {mark}{line}")


def format_names(names: Collection[str]) -> str:
    """Join names with commas, shortening a long list."""
    return join_first(list(names), _MAX_LISTED)


def print_price_changes(regions: Iterable[str]) -> None:
    """Print how many refreshed prices differ from the bundled ones."""
    catalog = load_price_catalog()
    moves = [
        move
        for region in regions
        for move in diff_region_prices(bundled().book(region), catalog.book(region)).moves
    ]
    notable = sum(move.notable for move in moves)
    if moves:
        print_status(
            f"{format_count(len(moves), 'price')} changed compared with the bundled prices "
            f"({notable or 'none'} by more than {NOTABLE_PERCENT}%). For details, run: "
            f"k8s-advisor prices diff"
        )
