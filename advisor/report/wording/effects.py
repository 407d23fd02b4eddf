"""One-line descriptions of what a change to a design would do."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from advisor.report.wording.downtime import API_LABEL, SMALLEST_SHOWN, format_change
from advisor.report.wording.scenarios import describe_change
from advisor.report.wording.setup import describe_setup
from advisor.rules import Finding, Severity
from advisor.scenarios import ScenarioChange, ScenarioId
from advisor.session import ChangeEffect, compute_effect
from advisor.text import format_count, format_dollar_change

if TYPE_CHECKING:
    from advisor.recommend import OptionRow

_MOST_NAMED: Final = 2


def describe_effect(effect: ChangeEffect, *, name_problems: bool = False) -> str:
    """Describe an effect in one line: ``-$81/month · AZ down: unaffected -> degraded``.

    New findings are counted by severity, and never netted against resolved ones. With
    ``name_problems``, new errors and warnings appear by title.
    """
    if effect.refused:
        return f"not possible: {effect.refused.splitlines()[0]}"
    if effect.unchanged:
        return "current answer"
    return " · ".join(list_effect_phrases(effect, name_problems=name_problems)) or "no change"


def list_effect_phrases(effect: ChangeEffect, *, name_problems: bool = False) -> list[str]:
    """List what a change does to the cost, the resilience and the findings."""
    return [
        *_describe_cost(effect),
        *_describe_resilience(effect),
        *_describe_new_findings(effect.new_findings, name_problems=name_problems),
        *_count_findings(effect.resolved_findings, "resolved"),
    ]


def describe_option(row: OptionRow, *, name_problems: bool = False) -> str:
    """Describe the effect of an option in one line, with its price and its own findings."""
    needs = row.option.needs and f"needs {row.option.needs}"
    if row.evaluation is None:
        return describe_effect(ChangeEffect(refused=needs or row.refused))
    if row.is_current:
        current = describe_effect(ChangeEffect(unchanged=True))
        return " · ".join(filter(None, (current, describe_setup(row), _describe_tolerance(row))))
    effect = replace(compute_effect(row.baseline, row.evaluation), price=row.cost_change)
    parts = [
        "needs a new cluster" if row.replaces_cluster else "",
        describe_setup(row),
        *_describe_cost(effect),
        row.price_note,
        _describe_tolerance(row),
        "" if row.option.switches_to or row.with_prerequisite else needs,
        *_describe_resilience(effect),
        *_describe_new_findings(row.caused_problems, name_problems=name_problems),
        *_count_findings(row.solved_problems, "resolved"),
    ]
    return " · ".join(filter(None, parts)) or "no change"


def _describe_tolerance(row: OptionRow) -> str:
    return f"may fail: {row.tolerance}" if row.tolerance else ""


def _describe_resilience(effect: ChangeEffect) -> Iterator[str]:
    yield from _describe_scenarios(effect.scenario_changes)
    if abs(effect.api_minutes) >= SMALLEST_SHOWN:
        yield format_change(effect.api_minutes, API_LABEL)


def _describe_cost(effect: ChangeEffect) -> Iterator[str]:
    if effect.unpriced > 0:
        # A line that loses its price would otherwise read as a saving.
        yield format_count(effect.unpriced, "more unpriced item")
        return
    if not effect.usd_known:
        yield "cost change unknown"
        return
    cost = effect.cost_change
    if text := cost.describe("/month"):
        yield f"{text} for {cost.added[0]}" if cost.added else text
    dollars = round(effect.usd_at_maximum)
    depends_on_size = abs(effect.usd_at_maximum - effect.usd) >= 1
    if dollars and depends_on_size and not cost.added:
        yield f"{format_dollar_change(dollars)}/month at maximum size"


def _rank_change(change: ScenarioChange) -> tuple[bool, bool, int]:
    """Losses come first, the worst leading. Other gains often follow from that in an AZ outage."""
    is_zone_gain = not change.worse and change.scenario.id is ScenarioId.ZONE
    return not change.worse, not is_zone_gain, -change.after.outcome.rank


def _describe_scenarios(changes: Sequence[ScenarioChange]) -> Iterator[str]:
    ranked = sorted(changes, key=_rank_change)
    yield from map(describe_change, ranked[:_MOST_NAMED])
    if ranked[_MOST_NAMED:]:
        yield format_count(len(ranked) - _MOST_NAMED, "more scenario change")


def _describe_new_findings(findings: Sequence[Finding], *, name_problems: bool) -> Iterator[str]:
    problems = [finding for finding in findings if finding.severity is not Severity.ADVICE]
    named = problems[:_MOST_NAMED] if name_problems else []
    yield from (f"new {finding.severity}: {finding.title}" for finding in named)
    yield from _count_findings([finding for finding in findings if finding not in named], "new")


def _count_findings(findings: Sequence[Finding], adjective: str) -> Iterator[str]:
    for severity in Severity:
        count = sum(finding.severity is severity for finding in findings)
        if count:
            noun = "advice item" if severity is Severity.ADVICE else severity.value
            yield format_count(count, f"{adjective} {noun}")
