"""The explanation of a comparison in words, which every front end shows unchanged."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final, NamedTuple

from advisor.compare.explanation import ExplainedPart, Explanation, explain_differences
from advisor.compare.risks import Risks
from advisor.cost.rounding import format_dollar_change
from advisor.evaluate import Evaluation
from advisor.model.text import printable
from advisor.model.vocabulary import ZoneLossCapacity
from advisor.recommend import Verdict
from advisor.report.layout.text import format_count, join_words
from advisor.report.summary.comparison_rows import MAX_VALUE_LENGTH
from advisor.report.summary.trade_offs import describe_cost_change, describe_outcome
from advisor.report.wording.cost_causes import describe_cause
from advisor.report.wording.outages import name_event
from advisor.report.wording.scenarios import name_failure
from advisor.scenarios import Outcome, ScenarioResult

_MAX_NAMED_SCENARIOS: Final = 3
_MAX_CAUSE_LENGTH: Final = 200
_LOWER_LEVELS: Final = {
    ZoneLossCapacity.NORMAL: "After an AZ outage, its nodes are sized for the normal load only.",
    ZoneLossCapacity.WAIT: "After an AZ outage, its pods may wait for new nodes.",
}


class CauseText(NamedTuple):
    """Why one part of the cost differs."""

    heading: str
    """The part and its difference, as in the table: ``Worker nodes (+$1,542)``."""
    reason: str

    def __str__(self) -> str:
        return f"{self.heading}: {self.reason}"


class ExplanationText(NamedTuple):
    """An explanation, and its sentences in reading order."""

    explanation: Explanation
    lead: str
    causes: tuple[CauseText, ...]
    risks: str
    """Empty if neither design is known to be cheaper, and no risks differ."""

    def list_paragraphs(self) -> list[str]:
        """Return the lead, each cause and the risks."""
        return [self.lead, *map(str, self.causes), *filter(None, [self.risks])]


def describe_explanations(
    evaluations: Sequence[Evaluation], names: Sequence[str], verdict: Verdict
) -> list[ExplanationText]:
    """Say for each design after the first why its cost differs, and what the cheaper one risks."""
    names = [printable(name, MAX_VALUE_LENGTH) for name in names]
    # The verdict on two designs ends with their difference in cost.
    has_amount = verdict.winner is not None and len(names) == 2
    texts = []
    for each in explain_differences(evaluations):
        first, name = names[0], names[each.position]
        if has_amount and each.usd and each.parts:
            lead = f"Why {name} costs {'more' if each.usd > 0 else 'less'} than {first}:"
        else:
            change = describe_cost_change(evaluations[0], evaluations[each.position])
            lead = f"Compared with {first}, {name} {change}."
        causes = tuple(_describe_part(part, first) for part in each.parts)
        texts.append(ExplanationText(each, lead, causes, _describe_risks(each, names)))
    return texts


def _describe_part(part: ExplainedPart, baseline: str) -> CauseText:
    reason = " ".join(describe_cause(cause, baseline) for cause in part.causes)
    return CauseText(f"{part.label} ({format_dollar_change(part.dollars)})", reason)


def _describe_risks(explanation: Explanation, names: Sequence[str]) -> str:
    paragraphs = []
    for position, risks in explanation.risks.items():
        name, rival = names[position], names[explanation.position if position == 0 else 0]
        sentences = " ".join(_iter_risks(risks, rival))
        if explanation.cheaper is None:
            paragraphs += [f"Risks of {name}: {sentences}"] if sentences else []
        elif sentences:
            paragraphs.append(f"Risks of the cheaper design, {name}: {sentences}")
        else:
            paragraphs.append(
                f"The cheaper design, {name}, risks nothing more in the modeled failures."
            )
            paragraphs += _iter_shared_unknowns(risks.unknown)
        if explanation.costlier_outages:
            outage = explanation.costlier_outages[0]
            paragraphs.append(
                f'Although it costs more, {rival} fails in "{name_failure(outage.scenario)}" '
                f"({_describe_outcome_and_cause(outage)})."
            )
    return " ".join(paragraphs)


def _describe_outcome_and_cause(result: ScenarioResult) -> str:
    return f"{describe_outcome(result)}: {printable(result.cause, _MAX_CAUSE_LENGTH)}"


def _iter_shared_unknowns(results: Sequence[ScenarioResult]) -> Iterator[str]:
    if len(results) == 1:
        (result,) = results
        subject = "API" if result.api.outcome is Outcome.UNKNOWN else "workloads"
        effect = f"the effect of {name_event(result.scenario.id)}"
        if result.api.outcome is not result.workloads.outcome:
            effect += f" on the {subject}"
        yield f"For both, {effect} is unknown."
    elif results:
        yield f"For both, the effects of {len(results)} of them are not fully known."


def _iter_risks(risks: Risks, rival: str) -> Iterator[str]:
    if risks.worse:
        outcome = "" if risks.worse[1:] else f" ({_describe_outcome_and_cause(risks.worse[0])})"
        yield f"It does worse in {_name_scenarios(risks.worse)}{outcome}."
    if risks.undecided:
        yield f"It may do worse in {_name_scenarios(risks.undecided)}."
    if risks.capacity_level:
        yield _LOWER_LEVELS[risks.capacity_level]
    if risks.has_more_spot:
        yield "EC2 can reclaim its Spot nodes with two minutes' notice."
    if risks.has_commitment:
        yield "Its commitment is charged for the whole term, even if it is not used."
    if risks.lost_capabilities:
        yield f"Unlike in {rival}, {join_words(risks.lost_capabilities)}."
    burdens = []
    if risks.problems:
        burdens.append(f"{format_count(len(risks.problems), 'problem')} that {rival} does not have")
    if risks.more_components:
        burdens.append(format_count(risks.more_components, "more self-managed component"))
    if burdens:
        yield f"It has {', and '.join(burdens)}."


def _name_scenarios(results: Sequence[ScenarioResult]) -> str:
    count = format_count(len(results), "failure scenario")
    worst = sorted(results, key=lambda result: -result.outcome.rank)[:_MAX_NAMED_SCENARIOS]
    titles = join_words([f'"{name_failure(result.scenario)}"' for result in worst])
    if len(results) == 1:
        return titles
    return f"{count}, including {titles}" if len(results) > len(worst) else f"{count}: {titles}"


def serialize_explanation(text: ExplanationText) -> dict[str, Any]:
    """Return an explanation for JSON. Amounts are strings to keep them exact."""
    explanation = text.explanation
    return {
        "from": 0,
        "to": explanation.position,
        "monthly_usd": None if explanation.usd is None else str(explanation.usd),
        "cheaper": explanation.cheaper,
        "parts": [
            {
                "part": part.label,
                "monthly_usd": str(part.usd),
                "causes": [cause.kind for cause in part.causes],
            }
            for part in explanation.parts
        ],
        "risks": [
            {
                "design": position,
                "worse_scenarios": [result.scenario.id.value for result in risks.worse],
                "unknown_scenarios": [
                    result.scenario.id.value for result in (*risks.undecided, *risks.unknown)
                ],
                "problems": list(risks.problems),
            }
            for position, risks in explanation.risks.items()
        ],
        "text": text.list_paragraphs(),
    }
