"""The verdict of a comparison, and its rows for failure scenarios and operational overhead."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

from advisor.compare import find_scenario_differences
from advisor.evaluate import Evaluation
from advisor.model.text import printable
from advisor.recommend import Verdict
from advisor.report.layout.screen import Cell, Style
from advisor.report.layout.text import lowercase_first
from advisor.report.summary.trade_offs import describe_outcome
from advisor.report.wording.scenarios import describe_impact, name_failure
from advisor.rules import Severity
from advisor.scenarios import Outcome, ScenarioResult

MAX_VALUE_LENGTH: Final = 300
_MAX_REASON_LENGTH: Final = 1_000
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


def split_verdict(verdict: Verdict, names: Sequence[str]) -> tuple[str, str]:
    """Return a sentence that names the design to choose, or says that there is none, and why."""
    if verdict.winner is None:
        return "No winner.", printable(verdict.reason, _MAX_REASON_LENGTH)
    name = printable(names[verdict.winner], MAX_VALUE_LENGTH)
    return f"Choose {name}.", printable(verdict.follow_up, _MAX_REASON_LENGTH)


def describe_verdict(verdict: Verdict, names: Sequence[str]) -> str:
    """Return the verdict and its reason as one paragraph."""
    return " ".join(split_verdict(verdict, names))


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


def build_scenario_rows(evaluations: Sequence[Evaluation]) -> list[TableRow]:
    """Return a row per failure scenario whose outcome differs."""
    required = {result.scenario.id for e in evaluations for result in e.scenarios.required}
    return [
        build_scenario_row(results, is_required=results[0].scenario.id in required)
        for results in find_scenario_differences(evaluations)
    ]


def build_scenario_row(results: Sequence[ScenarioResult], *, is_required: bool) -> TableRow:
    """Return the row of one scenario, with its causes as details."""
    title = name_failure(results[0].scenario)
    return TableRow(
        f"{title} (required)" if is_required else title,
        tuple(
            Cell(describe_outcome(result), _OUTCOME_STYLES[result.outcome]) for result in results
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
