"""Render price status, coverage and refresh changes as text and JSON."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any, Final

from advisor.catalog import Price, ProvenanceKind
from advisor.catalog.freshness import format_share, max_age_days
from advisor.catalog.regions import NOTABLE_PERCENT, PriceCoverage, RegionPriceDiff, UnitPriceChange
from advisor.report.layout.screen import DEFAULT_SCREEN, Screen, Style
from advisor.text import format_count

_MAX_SHOWN_CHANGES = 40


def label_price_kind(kind: ProvenanceKind) -> str:
    """Return the display label for a price kind. JSON and CSV use the enum value."""
    return "unverified" if kind is ProvenanceKind.RECALLED else kind.value


def status_text(
    regions: Sequence[PriceCoverage],
    bundled: date,
    damaged: Sequence[str],
    today: date,
    screen: Screen = DEFAULT_SCREEN,
) -> str:
    """Render price age and coverage by Region, and by service if there is only one Region."""
    refreshed = sum(bool(region.refreshed) for region in regions)
    lines = screen.wrap("Dates of the prices in use:", Style.BOLD)
    lines += screen.wrap_each(_describe_price_dates(regions))
    lines += ["", *screen.wrap(f"The bundled prices were packaged on {bundled.isoformat()}.")]
    lines += screen.wrap(f"Regions refreshed locally: {refreshed} of {len(regions)}.")
    problems = (f"! {problem.rstrip('.')}. Using bundled prices instead." for problem in damaged)
    lines += screen.wrap_each(problems, Style.WARNING)
    lines += ["", *_format_region_status_table(regions, today, screen), ""]
    if len(regions) == 1:
        lines += [*_format_service_coverage_table(regions[0], screen), ""]
    lines += screen.format_notes(_summarize_kinds_and_origins(regions))
    lines += _format_refresh_advice(regions, screen)
    return "\n".join(lines) + "\n"


def _describe_price_dates(regions: Sequence[PriceCoverage]) -> Iterator[str]:
    """Yield the most common and the oldest date of each group of prices."""
    groups: defaultdict[str, Counter[str]] = defaultdict(Counter)
    for region in regions:
        for group, counts in region.dates.items():
            groups[group].update(counts)
    for group, dates in groups.items():
        if dated := sorted(filter(None, dates)):
            common = max(dated, key=dates.__getitem__)
            oldest = f", the oldest from {dated[0]}" if dated[0] != common else ""
            share = format_share(Decimal(dates[common]) / dates.total())
            yield f"{group}: {share} from {common}{oldest}."


def status_data(
    regions: Sequence[PriceCoverage], bundled: date, damaged: Sequence[str], today: date
) -> dict[str, Any]:
    """Return price age and coverage for JSON."""
    return {
        "as_of": today.isoformat(),
        "bundled": bundled.isoformat(),
        "stale_after_days": max_age_days(ProvenanceKind.LIST),
        "stale_after_days_by_kind": {kind.value: max_age_days(kind) for kind in ProvenanceKind},
        "damaged": list(damaged),
        "regions": [
            {
                "region": region.region,
                "refreshed": region.refreshed.isoformat() if region.refreshed else None,
                "instance_types": region.instance_types,
                "families": {
                    family: {"known": known, "needed": needed}
                    for family, (known, needed) in region.families.items()
                },
                "kinds": {
                    kind.value: region.kinds.get(kind, 0)
                    for kind in (
                        ProvenanceKind.LIST,
                        ProvenanceKind.DERIVED,
                        ProvenanceKind.RECALLED,
                        *region.kinds,
                    )
                },
                "layers": {layer.value: number for layer, number in region.layers.items()},
                "stale": region.stale,
                "stale_spot": region.stale_spot,
                "undated": region.undated,
                "dates": [
                    {"prices": group, "as_of": as_of or None, "count": count}
                    for group, counts in region.dates.items()
                    for as_of, count in sorted(counts.items())
                ],
            }
            for region in regions
        ],
    }


def difference_text(differences: Sequence[RegionPriceDiff], screen: Screen) -> str:
    """Render the differences between bundled and refreshed prices, largest first."""
    lines: list[str] = []
    for found in differences:
        notable = sum(move.notable for move in found.moves)
        lines += screen.wrap(
            f"{found.region}: {format_count(found.compared, 'price')} compared, {len(found.moves)} "
            f"changed ({notable} by more than {NOTABLE_PERCENT}%), {len(found.new)} new.",
            Style.BOLD,
        )
        rows = [_format_price_change_row(move) for move in found.moves[:_MAX_SHOWN_CHANGES]]
        lines += screen.format_table((), rows, (0, 2, 3, 4))
        if len(found.moves) > _MAX_SHOWN_CHANGES:
            smaller = format_count(len(found.moves) - _MAX_SHOWN_CHANGES, "smaller change")
            lines.append(f"  and {smaller} (use --format json to list all)")
        lines.append("")
    if any(move.notable for found in differences for move in found.moves):
        lines += screen.wrap(
            "! AWS rarely changes a price this much. Verify it in the AWS console before you "
            "rely on it."
        )
    return "\n".join(lines).rstrip("\n") + "\n"


def difference_data(found: RegionPriceDiff) -> dict[str, Any]:
    """Return one Region's price differences for JSON."""
    return {
        "region": found.region,
        "compared": found.compared,
        "moved": [
            {
                "price": move.after.key,
                "unit": move.after.unit,
                "before": _serialize_price(move.before),
                "after": _serialize_price(move.after),
                "percent": f"{move.percent:.1f}" if move.percent is not None else None,
                "notable": move.notable,
            }
            for move in found.moves
        ],
        "new": [{"price": p.key, "unit": p.unit, **_serialize_price(p)} for p in found.new],
    }


def _format_region_status_table(
    regions: Sequence[PriceCoverage], today: date, screen: Screen
) -> list[str]:
    head = ("Region", "Refreshed", "Instance types", "Other prices", "Outdated", "Undated")
    rows = [
        (
            region.region,
            _format_days_ago(region.refreshed, today),
            str(region.instance_types),
            f"{region.known}/{region.needed}",
            str(region.stale),
            str(region.undated),
        )
        for region in regions
    ]
    return screen.format_records(head, rows, (2, 3, 4, 5))


def _format_service_coverage_table(region: PriceCoverage, screen: Screen) -> list[str]:
    rows = [
        (family, f"{known}/{needed}", "" if known == needed else "some cost lines may be unpriced")
        for family, (known, needed) in region.families.items()
    ]
    return screen.format_records(("Service", "Prices", ""), rows, (1,))


def _summarize_kinds_and_origins(regions: Sequence[PriceCoverage]) -> list[str]:
    kinds: dict[str, int] = {}
    layers: dict[str, int] = {}
    for region in regions:
        for kind, number in region.kinds.items():
            label = label_price_kind(kind)
            kinds[label] = kinds.get(label, 0) + number
        for layer, number in region.layers.items():
            layers[layer.value] = layers.get(layer.value, 0) + number
    return [
        f"Prices by type: {_format_counts(kinds)}.",
        f"Prices by origin: {_format_counts(layers)}.",
    ]


def _format_counts(numbers: dict[str, int]) -> str:
    ordered = sorted(numbers.items(), key=lambda item: -item[1])
    return ", ".join(f"{number:,} {name}" for name, number in ordered)


def _format_refresh_advice(regions: Sequence[PriceCoverage], screen: Screen) -> list[str]:
    spot = sum(region.stale_spot for region in regions)
    listed = sum(region.stale for region in regions) - spot
    overdue = [
        f"{format_count(number, name)} older than {max_age_days(kind)} days"
        for number, name, kind in (
            (spot, "Spot price", ProvenanceKind.SPOT),
            (listed, "list price", ProvenanceKind.LIST),
        )
        if number
    ]
    if not overdue:
        return []
    selection = f" --region {regions[0].region}" if len(regions) == 1 else ""
    return [
        "",
        *screen.wrap(f"Out of date: {' and '.join(overdue)}.", Style.WARNING),
        f"To update them, run: k8s-advisor prices refresh{selection}",
    ]


def _format_days_ago(day: date | None, today: date) -> str:
    if day is None:
        return "-"
    days = (today - day).days
    return "today" if days <= 0 else f"{format_count(days, 'day')} ago"


def _format_price_change_row(move: UnitPriceChange) -> tuple[str, str, str, str, str]:
    percent = f"{move.percent:+.1f}%" if move.percent is not None else "from 0"
    mark = "!" if move.notable else " "
    return (mark, move.after.key, f"${move.before.usd:f}", f"${move.after.usd:f}", percent)


def _serialize_price(price: Price) -> dict[str, str]:
    origin = price.provenance
    return {
        "usd": f"{price.usd:f}",
        "kind": origin.kind.value,
        "layer": origin.layer.value,
        "source": origin.source,
        "as_of": origin.as_of,
    }


_SHORT_HEADINGS: Final = {
    "CloudWatch": "Logs",
    "DataTransfer": "Data",
    "Fargate": "Farg",
    "Prometheus": "AMP",
}
"""Abbreviated column headings."""
_GLOBAL_SERVICES: Final = ("Route53", "WAF")
"""Every Region has their prices, so they need no column."""


@dataclass(frozen=True, slots=True)
class RegionPresetCoverage:
    """A Region's price coverage, and the unpriced line items of each preset there."""

    coverage: PriceCoverage
    unpriced: Mapping[str, tuple[str, ...]]

    @property
    def fully_priced_count(self) -> int:
        """The number of fully priced presets."""
        return sum(not lines for lines in self.unpriced.values())

    @property
    def missing_prices(self) -> frozenset[str]:
        """The line items that have no price in at least one preset."""
        return frozenset(line for lines in self.unpriced.values() for line in lines)


def coverage_text(regions: Sequence[RegionPresetCoverage], screen: Screen = DEFAULT_SCREEN) -> str:
    """Render coverage by Region and service. For a single Region, also list missing prices."""
    families = [name for name in regions[0].coverage.families if name not in _GLOBAL_SERVICES]
    head = ("Region", "Types", *(_SHORT_HEADINGS.get(name, name) for name in families), "Priced")
    rows = [_format_coverage_row(region, families) for region in regions]
    lines = screen.format_records(head, rows, range(1, len(head)), gap=" ")
    lines += ["", *screen.wrap(_summarize_coverage(regions))]
    if len(regions) == 1:
        lines += _format_unpriced_items(regions[0], screen)
    return "\n".join(lines) + "\n"


def _format_coverage_row(region: RegionPresetCoverage, families: Sequence[str]) -> tuple[str, ...]:
    found = region.coverage
    return (
        found.region,
        str(found.instance_types) if found.instance_types else "-",
        *(_format_coverage_cell(*found.families[name]) for name in families),
        f"{region.fully_priced_count}/{len(region.unpriced)}",
    )


def _format_coverage_cell(known: int, needed: int) -> str:
    if known == needed:
        return "all"
    return f"{known}/{needed}" if known else "-"


def _summarize_coverage(regions: Sequence[RegionPresetCoverage]) -> str:
    missing = Counter(line for region in regions for line in region.missing_prices)
    whole = sum(region.fully_priced_count == len(region.unpriced) for region in regions)
    said = f"Regions with complete prices for every preset: {whole} of {len(regions)}."
    if len(regions) == 1:
        said = (
            f"Presets with complete prices: {regions[0].fully_priced_count} of "
            f"{len(regions[0].unpriced)}."
        )
    if missing and len(regions) > 1:
        often = ", ".join(f"{line} ({number})" for line, number in missing.most_common(5))
        said += f" Most often missing (number of Regions): {often}."
    if missing:
        said += " To load missing prices, run: k8s-advisor prices refresh --region REGION"
    return said


def _format_unpriced_items(region: RegionPresetCoverage, screen: Screen) -> list[str]:
    lines = []
    for name, missing in region.unpriced.items():
        if missing:
            lines += screen.wrap(f"{name} has no price for {', '.join(missing)}.", hanging="  ")
    return ["", *lines] if lines else []


def coverage_data(regions: Sequence[RegionPresetCoverage], today: date) -> dict[str, Any]:
    """Return price coverage for JSON."""
    return {
        "as_of": today.isoformat(),
        "regions": [
            {
                "region": region.coverage.region,
                "instance_types": region.coverage.instance_types,
                "families": {
                    family: {"known": known, "needed": needed}
                    for family, (known, needed) in region.coverage.families.items()
                },
                "designs": {name: list(missing) for name, missing in region.unpriced.items()},
            }
            for region in regions
        ],
    }
