"""The symbols of problems, which Problems, its tab and the list of answers share."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import TYPE_CHECKING, Final, NamedTuple

from textual.content import Content

from advisor.actions.problem_order import ProblemKind, RankedProblem, rank_problems
from advisor.rules import Severity
from advisor.scenarios import ScenarioId
from advisor.scenarios.outcomes import API, EGRESS, INGRESS
from advisor.tui.finding_fields import find_finding_field
from advisor.tui.rendering.theme import ERROR, MUTED, SEVERITY_SYMBOLS, SUCCESS, WAIVED

if TYPE_CHECKING:
    from advisor.actions.problems import Problem
    from advisor.evaluate import Evaluation

PROBLEM_SYMBOLS: Final = {
    ProblemKind.BLOCKER: ("✖", ERROR),
    ProblemKind.OUTAGE: ("!", ERROR),
    ProblemKind.ERROR: SEVERITY_SYMBOLS[Severity.ERROR],
    ProblemKind.WARNING: SEVERITY_SYMBOLS[Severity.WARNING],
    ProblemKind.ADVICE: SEVERITY_SYMBOLS[Severity.ADVICE],
    ProblemKind.ACCEPTED_OUTAGE: (WAIVED, MUTED),
    ProblemKind.SAVING: ("$", SUCCESS),
    ProblemKind.WAIVED: (WAIVED, MUTED),
}
_SYMBOL_MEANINGS: Final = {
    ProblemKind.OUTAGE: "outage risk",
    ProblemKind.ERROR: "error",
    ProblemKind.WARNING: "warning",
    ProblemKind.ADVICE: "advice",
}
_DECIDING_FIELDS: Final = {
    API: "control_plane.count",
    EGRESS: "network.nat.mode",
    INGRESS: "load_balancing.kind",
}
"""Where a function of the cluster is decided. The others depend on the nodes."""
_NEED_SECOND_ZONE: Final = (ScenarioId.ZONE, ScenarioId.NAT_GATEWAY, ScenarioId.LOAD_BALANCER_NODE)


class ProblemMark(NamedTuple):
    """How bad an open problem is, and the design field that decides it, if there is one."""

    kind: ProblemKind
    path: str


def list_problem_marks(evaluation: Evaluation) -> list[ProblemMark]:
    """Return a mark for each open problem, worst first."""
    return [
        ProblemMark(problem.kind, _find_field(problem, evaluation))
        for problem in rank_problems(evaluation, evaluation.findings)
        if problem.is_open
    ]


def _find_field(problem: RankedProblem, evaluation: Evaluation) -> str:
    for finding in problem.findings:
        if finding.path and not finding.about_file:
            return find_finding_field(finding, evaluation.design)
    if not problem.failures:
        return ""
    failure = problem.failures[0]
    if len(evaluation.design.placement.zones) == 1 and failure.scenario.id in _NEED_SECOND_ZONE:
        return "placement.zones"
    states = evaluation.scenarios.assess([failure.component]).states
    failed = next((state.name for state in states if state.impact.cause == failure.cause), "")
    return _DECIDING_FIELDS.get(failed, "nodes.pools")


def render_problem_counts(problems: Iterable[Problem | ProblemMark]) -> Content:
    """Render the number of problems by symbol, worst first, without savings and accepted risks.

    Only the Problems view finds every accepted outage, so counting them would change its tab.
    """
    counts = Counter(PROBLEM_SYMBOLS[p.kind] for p in problems if p.kind <= ProblemKind.ADVICE)
    parts = (Content.styled(f"{glyph}{count}", style) for (glyph, style), count in counts.items())
    return Content(" ").join(parts)


def render_legend(problems: Iterable[Problem]) -> Content:
    """Say what the symbols mean with which ``problems`` are counted."""
    used = {PROBLEM_SYMBOLS[problem.kind] for problem in problems}
    return Content("").join(
        Content.assemble("  ", PROBLEM_SYMBOLS[kind], (f" {meaning}", f"not bold {MUTED}"))
        for kind, meaning in _SYMBOL_MEANINGS.items()
        if PROBLEM_SYMBOLS[kind] in used
    )
