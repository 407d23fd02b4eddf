"""Formats the figures that ``explore`` and ``propose`` show for each design."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Any, Final

from advisor.evaluate import Evaluation
from advisor.recommend.ranking.objectives import compute_objectives
from advisor.report.wording import downtime
from advisor.text import format_usd

TABLE_LEGEND: Final = (
    "Downtime (of the workloads) and API (downtime of the Kubernetes API) are in minutes per year, "
    "and rest on assumed failure rates. Self-managed counts the components that your team "
    "operates."
)


FIGURE_HEADER: Final = ("$/month", "Downtime", "API", "Self-managed")


def format_figures(evaluations: Sequence[Evaluation]) -> list[tuple[str, str, str, str]]:
    """Return the cells under `FIGURE_HEADER` for each design."""
    results = [evaluation.availability for evaluation in evaluations]
    workload = _format_distinctly([each.serving.estimate.base for each in results])
    api = _format_distinctly([each.api.estimate.base for each in results])
    rows = []
    for position, (evaluation, result) in enumerate(zip(evaluations, results, strict=True)):
        cents, _, components = compute_objectives(evaluation)
        percent = downtime.format_percent(result.serving.estimate.base)
        total = f"{workload[position]} ({percent})" if result.serving.applies else "n/a"
        rows.append((format_cents(cents).removeprefix("$"), total, api[position], str(components)))
    return rows


def _format_distinctly(minutes: Sequence[float]) -> list[str]:
    """Format a column of minutes, with one decimal if whole minutes would hide a difference."""
    rounded = [downtime.format_minutes(each) for each in minutes]
    precise = [f"{each:,.1f}" for each in minutes]
    return precise if len(set(precise)) > len(set(rounded)) else rounded


def format_cents(cents: int) -> str:
    """Format an amount in cents as dollars."""
    return format_usd(Decimal(cents) / 100)


def figures_data(figures: tuple[int, int, int]) -> dict[str, Any]:
    """Return monthly cost (an exact string), ranking downtime and component count for JSON."""
    cents, tenths, parts = figures
    return {
        "monthly_usd": str(Decimal(cents) / 100),
        "own_minutes_per_year": tenths / 10,
        "own_work": parts,
    }
