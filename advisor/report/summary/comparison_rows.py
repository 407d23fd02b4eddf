"""The rows of a comparison, and those for failure scenarios and operational overhead."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Final, NamedTuple

from advisor.compare import find_scenario_differences
from advisor.evaluate import Evaluation
from advisor.report.layout.screen import Cell, Style
from advisor.report.wording.scenarios import describe_impact, name_failure
from advisor.report.wording.trade_offs import describe_outcome
from advisor.rules import Severity
from advisor.scenarios import Outcome, ScenarioId, ScenarioResult
from advisor.scenarios.failure_tolerance import Tolerance, measure_tolerance
from advisor.text import lowercase_first

MAX_VALUE_LENGTH: Final = 300
NOT_APPLICABLE: Final = "-"
_MARKS: Final = {Style.GOOD: "✓ ", Style.WARNING: "▲ ", Style.BAD: "✖ "}
_MIN_BAR_WIDTH: Final = 4
_MAX_BAR_WIDTH: Final = 20
_OUTCOME_STYLES: Final = {
    Outcome.UNAFFECTED: Style.GOOD,
    Outcome.UNKNOWN: Style.PLAIN,
    Outcome.DEGRADED: Style.WARNING,
    Outcome.DOWN: Style.BAD,
}


class TableRow(NamedTuple):
    """A label and one cell per design."""

    label: str
    cells: tuple[Cell, ...]
    details: tuple[str, ...] = ()
    """A longer text per design, if there is more to say than the cell."""
    irreversible: str = ""
    """Why the difference is irreversible on a running cluster."""
    path: str = ""
    """The design field of a decision."""
    is_total: bool = False
    shares: tuple[float | None, ...] = ()
    """The length of each design's bar, from 0 to 1. None for an amount that is not fully known."""


def mark_outcome(cell: Cell) -> str:
    """Return the text of a cell after the symbol of its outcome, which needs no color."""
    return _MARKS.get(cell.style, "") + cell.text


def draw_bars(row: TableRow, width: int, symbol: str) -> list[tuple[str, str]]:
    """Return the text and the bar of each cell. The bars align, and end within ``width``."""
    shares = row.shares or (None,) * len(row.cells)
    pairs = list(zip((cell.text for cell in row.cells), shares, strict=True))
    start = max((len(text) + 1 for text, share in pairs if share is not None), default=0)
    length = min(width - start, _MAX_BAR_WIDTH)
    cells = []
    for text, share in pairs:
        if share is None or length < _MIN_BAR_WIDTH:
            cells.append((text, ""))
        else:
            cells.append((text.ljust(start), symbol * max(1, round(share * length))))
    return cells


def build_finding_count_rows(evaluations: Sequence[Evaluation]) -> list[TableRow]:
    """Return a row with the number of errors and warnings, if it differs."""
    cells = tuple(
        Cell(f"{e.findings.count(Severity.ERROR)} / {e.findings.count(Severity.WARNING)}")
        for e in evaluations
    )
    return [TableRow("Errors / warnings", cells)] if len(set(cells)) > 1 else []


def build_overhead_rows(evaluations: Sequence[Evaluation]) -> list[TableRow]:
    """Return a row with the number of self-managed components, if it differs."""
    cells = tuple(Cell(str(len(e.own_work))) for e in evaluations)
    details = tuple(", ".join(part.label for part in e.own_work) or "none" for e in evaluations)
    return [TableRow("Self-managed components", cells, details)] if len(set(cells)) > 1 else []


def build_tolerance_rows(evaluations: Sequence[Evaluation]) -> list[TableRow]:
    """Return how many control plane nodes and etcd members may fail, where that differs."""
    tolerances = [measure_tolerance(each.scenarios.cluster) for each in evaluations]
    by_label = {
        "Control plane nodes that may fail": [each.nodes if each else None for each in tolerances],
        "etcd members that may fail": [each.members if each else None for each in tolerances],
    }
    return [
        TableRow(label, tuple(map(_describe_tolerance, values, evaluations)))
        for label, values in by_label.items()
        if len(set(filter(None, values))) > 1
    ]


def _describe_tolerance(tolerance: Tolerance | None, evaluation: Evaluation) -> Cell:
    if tolerance is None:
        return Cell("managed by AWS" if evaluation.design.control_plane.managed else "unknown")
    return Cell(str(tolerance))


def build_scenario_rows(
    evaluations: Sequence[Evaluation], omitted: Collection[ScenarioId] = ()
) -> list[TableRow]:
    """Return a row per failure scenario whose outcome differs, apart from the ``omitted`` ones."""
    required = {result.scenario.id for e in evaluations for result in e.scenarios.required}
    return [
        build_scenario_row(
            evaluations, results[0].scenario.id, is_required=results[0].scenario.id in required
        )
        for results in find_scenario_differences(evaluations)
        if results[0].scenario.id not in omitted
    ]


def build_scenario_row(
    evaluations: Sequence[Evaluation], scenario: ScenarioId, *, is_required: bool
) -> TableRow:
    """Return the row of one scenario, with its causes as details."""
    results = [each.scenarios[scenario] for each in evaluations]
    title = name_failure(results[0].scenario)
    return TableRow(
        f"{title} (required)" if is_required else title,
        tuple(
            Cell(describe_outcome(result, each.scenarios), _OUTCOME_STYLES[result.outcome])
            for result, each in zip(results, evaluations, strict=True)
        ),
        _describe_causes(results),
    )


def _describe_causes(results: Sequence[ScenarioResult]) -> tuple[str, ...]:
    """Describe each result, without the part that is the same in all designs."""
    parts = (
        [f"Workloads {lowercase_first(describe_impact(result.workloads))}." for result in results],
        [f"API {lowercase_first(describe_impact(result.api))}." for result in results],
    )
    differing = [texts for texts in parts if len(set(texts)) > 1]
    return tuple(map(" ".join, zip(*(differing or parts), strict=True)))
