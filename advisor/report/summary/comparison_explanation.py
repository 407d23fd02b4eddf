"""The explanation of a comparison in words: a sentence for each design, and its long form."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final, NamedTuple

from advisor.compare.explanation import Explanation, explain_differences
from advisor.compare.risks import Risks, find_risks
from advisor.cost_causes.part_causes import ExplainedPart
from advisor.cost_causes.wording import describe_cause_as_clause, describe_causes
from advisor.evaluate import Evaluation
from advisor.model.text import printable
from advisor.recommend import Verdict
from advisor.recommend.ranking.price_split import describe_eks_extras, describe_split_between
from advisor.report.summary.comparison_rows import MAX_VALUE_LENGTH
from advisor.report.summary.trade_offs import describe_cost_change
from advisor.report.wording.outages import name_event
from advisor.report.wording.scenario_outcomes import (
    explain_change_with_cause,
    explain_changes,
    name_times,
)
from advisor.scenarios import Outcome, ScenarioChange, ScenarioResult
from advisor.text import (
    capitalize_first,
    format_count,
    format_dollar_change,
    join_words,
    lower_first_word,
)

_MAX_COMPONENTS: Final = 3
_MAX_REASON_LENGTH: Final = 1_000
_MAJORITY: Final = 0.5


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
    evaluations: Sequence[Evaluation],
    names: Sequence[str],
    verdict: Verdict,
    *,
    has_amount: bool = False,
) -> list[ExplanationText]:
    """Say for each design after the first why its cost differs, and what the cheaper one risks.

    With ``has_amount``, the reader has already seen each difference in cost.
    """
    names = [printable(name, MAX_VALUE_LENGTH) for name in names]
    # The verdict on two designs ends with their difference in cost.
    is_in_verdict = verdict.winner is not None and len(names) == 2
    texts = []
    for each in explain_differences(evaluations):
        first, name = names[0], names[each.position]
        if (has_amount or is_in_verdict) and each.usd and each.parts:
            reasons = "The main reasons" if each.parts[1:] else "The main reason"
            lead = f"{reasons} why {name} costs {'more' if each.usd > 0 else 'less'} than {first}:"
        elif has_amount:
            lead = f"Where the costs of {name} and {first} differ:"
        else:
            change = describe_cost_change(evaluations[0], evaluations[each.position])
            lead = f"Compared with {first}, {name} {change}."
        causes = tuple(_describe_part(part, name, first) for part in each.parts)
        risks = _describe_risks(each, evaluations, names)
        texts.append(ExplanationText(each, lead, causes, risks))
    return texts


def summarize_design(
    design: Evaluation, name: str, baseline: Evaluation, baseline_name: str
) -> str:
    """Say what ``design`` costs against ``baseline``, and its main gain or risk."""
    sentences = [_describe_cost_and_effect(design, name, baseline, baseline_name)]
    if split := describe_split_between(baseline, design):
        sentences.append(f"The difference is {split}.")
    if extras := describe_eks_extras(baseline, design):
        sentences.append(f"{capitalize_first(extras)}.")
    return " ".join(sentences)


def _describe_cost_and_effect(
    design: Evaluation, name: str, baseline: Evaluation, baseline_name: str
) -> str:
    cost = f"{name} {describe_cost_change(baseline, design)}"
    explanations = explain_differences([baseline, design])
    if not explanations:  # siblings are no alternatives
        return f"{cost}."
    (explanation,) = explanations
    if explanation.cheaper != 0:
        if risk := _name_main_risk(explanation.risks[1], baseline, baseline_name):
            return f"{cost}, {'but' if explanation.cheaper else 'and'} {risk}"
    elif explanation.costlier_outages:
        return f"{cost}, and {_describe_effect(explanation.costlier_outages[0], baseline)}"
    for result in _rank_failures(find_risks(baseline, design), design):
        gain = design.scenarios[result.scenario.id]
        change = ScenarioChange(result, gain)
        if change.differs and change.better:
            return f"{cost}, and {_describe_effect(gain, baseline)}"
    if not (explanation.usd and explanation.parts):
        return f"{cost}."
    part = explanation.parts[0]
    cause = describe_cause_as_clause(part.causes[0], name, baseline_name)
    if part.usd / explanation.usd > _MAJORITY:
        return f"{cost}: {cause}."
    return f"{cost}, in part because {cause}."


def _name_main_risk(risks: Risks, rival: Evaluation, rival_name: str) -> str:
    """Return the end of a sentence; empty if there is no risk."""
    if risks.worse:
        return _describe_effect(_rank_failures(risks, rival)[0], rival)
    if risks.undecided:
        return f"it may do worse {_name_or_count(risks.undecided, 'failure scenario')}."
    return lower_first_word(next(_iter_other_risks(risks, "It", rival_name), ""))


def _describe_effect(result: ScenarioResult, rival: Evaluation) -> str:
    (text,) = explain_changes([ScenarioChange(rival.scenarios[result.scenario.id], result)], "its")
    return text


def list_reasons(
    evaluations: Sequence[Evaluation], names: Sequence[str], verdict: Verdict
) -> list[str]:
    """Explain each design against the verdict's baseline, whose own risks are named once."""
    order = sorted(range(len(names)), key=lambda position: position != verdict.baseline)
    evaluations, names = [evaluations[at] for at in order], [names[at] for at in order]
    paragraphs = [] if verdict.winner is None else [printable(verdict.reason, _MAX_REASON_LENGTH)]
    has_baseline_risks = False
    for text in describe_explanations(evaluations, names, verdict, has_amount=True):
        explanation = text.explanation
        if has_baseline_risks:
            own = {at: risks for at, risks in explanation.risks.items() if at != 0}
            explanation = explanation._replace(risks=own)
        has_baseline_risks |= 0 in explanation.risks
        if text.causes:
            paragraphs.append(" ".join((text.lead, *map(str, text.causes))))
        if risks := _describe_risks(explanation, evaluations, names):
            paragraphs.append(risks)
    return paragraphs


def _describe_part(part: ExplainedPart, name: str, baseline: str) -> CauseText:
    reason = describe_causes(part.causes, name, baseline)
    return CauseText(f"{part.label} ({format_dollar_change(part.dollars)})", reason)


def _describe_risks(
    explanation: Explanation, evaluations: Sequence[Evaluation], names: Sequence[str]
) -> str:
    paragraphs = []
    # If each design does worse somewhere, the details are left to the table.
    is_brief = sum(bool(risks.worse) for risks in explanation.risks.values()) > 1
    for position, risks in explanation.risks.items():
        other = explanation.position if position == 0 else 0
        name, rival = names[position], names[other]
        if is_brief:
            failures = [f"It does worse {_name_or_count(risks.worse, 'failure scenario')}."]
            if risks.lost_backups or risks.lacks_backup_copies:
                failures.append("It keeps fewer backups.")
            brief = risks._replace(
                problems=(), own_components=(), lost_backups=(), lacks_backup_copies=False
            )
            others = _iter_other_risks(brief, name, rival)
        else:
            failures = list(_iter_failure_risks(risks, name, evaluations[other]))
            others = _iter_other_risks(risks, name, rival)
        sentences = " ".join((*failures, *others))
        if explanation.cheaper is None:
            paragraphs += [f"Risks of {name}: {sentences}"] if sentences else []
        elif sentences:
            paragraphs.append(f"Risks of the cheaper design, {name}: {sentences}")
        else:
            paragraphs.append(
                f"The cheaper design, {name}, survives every failure scenario that {rival} does."
            )
            paragraphs += _iter_shared_unknowns(risks.unknown)
        for outage in explanation.costlier_outages[:1]:
            change = ScenarioChange(evaluations[position].scenarios[outage.scenario.id], outage)
            paragraphs.append(
                explain_change_with_cause(change, f"Although {rival} costs more, its")
            )
    return " ".join(paragraphs)


def _iter_shared_unknowns(results: Sequence[ScenarioResult]) -> Iterator[str]:
    if len(results) == 1:
        (result,) = results
        subject = "API" if result.api.outcome is Outcome.UNKNOWN else "workloads"
        effect = "its effect"
        if result.api.outcome is not result.workloads.outcome:
            effect += f" on the {subject}"
        event = capitalize_first(name_event(result.scenario.id))
        yield f"{event} is not compared, because {effect} is unknown in both."
    elif results:
        yield f"{len(results)} scenarios are not compared, because their effect is unknown in both."


def _rank_failures(risks: Risks, rival: Evaluation) -> list[ScenarioResult]:
    required = {result.scenario.id for result in rival.scenarios.required}
    return sorted(risks.worse, key=lambda r: (-r.outcome.rank, r.scenario.id not in required))


def _iter_failure_risks(risks: Risks, name: str, rival: Evaluation) -> Iterator[str]:
    """Explain the worst failure, a required one first. The table has the others."""
    ranked = _rank_failures(risks, rival)
    for worst in ranked[:1]:
        change = ScenarioChange(rival.scenarios[worst.scenario.id], worst)
        yield explain_change_with_cause(change, "Its")
    if others := ranked[1:]:
        yield f"{name} also does worse {_name_or_count(others, 'other failure scenario')}."
    if risks.undecided:
        subject = name if ranked else "It"
        yield f"{subject} may do worse {_name_or_count(risks.undecided, 'failure scenario')}."


def _name_or_count(results: Sequence[ScenarioResult], noun: str) -> str:
    if results[1:]:
        return f"in {format_count(len(results), noun)}"
    return name_times([results[0].scenario])


def _iter_other_risks(risks: Risks, name: str, rival: str) -> Iterator[str]:
    if risks.has_more_spot:
        yield "Its Spot nodes can be reclaimed at 2 minutes' notice."
    if years := risks.commitment_years:
        yield f"Its {years}-year commitment is charged for the whole term, even if it is not used."
    if risks.lost_backups:
        copies = ", with copies in another Region" if risks.lacks_backup_copies else ""
        yield f"Only {rival} backs up its {join_words(risks.lost_backups)}{copies}."
    elif risks.lacks_backup_copies:
        yield f"Only {rival} copies its backups to another Region."
    if risks.lost_capabilities:
        yield f"Unlike in {rival}, {join_words(risks.lost_capabilities)}."
    if risks.problems:
        problems = format_count(len(risks.problems), "problem")
        yield f"{name} has {problems} that {rival} does not have."
    if components := list(risks.own_components):
        if components[_MAX_COMPONENTS:]:
            others = components[_MAX_COMPONENTS - 1 :]
            components[-len(others) :] = [format_count(len(others), "other component")]
        yield f"Your team must also manage its {join_words(components)}."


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
