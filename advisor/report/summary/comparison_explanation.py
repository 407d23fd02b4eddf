"""The explanation of each design in a comparison: the causes of its price, its gains and risks."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final, NamedTuple

from advisor.compare.explanation import Explanation, explain_differences
from advisor.cost_causes.wording import describe_causes
from advisor.evaluate import Evaluation
from advisor.model.text import printable
from advisor.recommend.difference import Difference
from advisor.report.layout.screen import Cell, Style
from advisor.report.summary.comparison_problems import name_rule
from advisor.report.summary.comparison_risks import (
    count_other_failures,
    describe_gains,
    describe_risks,
)
from advisor.report.summary.comparison_rows import MAX_VALUE_LENGTH
from advisor.report.wording.trade_offs import describe_cost_change
from advisor.rules import Finding, Severity
from advisor.rules.rule import PLACEHOLDER_RULES
from advisor.text import format_count, format_dollar_change, join_words

GAIN: Final = Cell("Gain:", Style.GOOD)
RISK: Final = Cell("Risk:", Style.WARNING)
FIX: Final = Cell("Fix:")
_ERROR: Final = Cell("Error:", Style.BAD)
_WARNING: Final = Cell("Warning:", Style.WARNING)
_MAX_MAIN_REMARKS: Final = 2
"""Of the gains, of the risks, and of the causes of one part."""
_MAX_WARNINGS: Final = 3


class Remark(NamedTuple):
    """A line of an explanation. Its label is an amount, or a word such as ``Risk:``."""

    label: Cell
    text: str
    is_minor: bool = False
    """Whether the default view leaves it out."""

    def __str__(self) -> str:
        return f"{self.label.text} {self.text}"


class DesignSummary(NamedTuple):
    """A sentence about a design, and the remarks below it."""

    lead: str
    remarks: tuple[Remark, ...]

    @property
    def label_width(self) -> int:
        """The length of the longest label."""
        return max((len(remark.label.text) for remark in self.remarks), default=0)

    def list_paragraphs(self) -> list[str]:
        """Return the lead and each remark."""
        return [self.lead, *map(str, self.remarks)]


def summarize_design(explanation: Explanation, name: str, baseline: str) -> DesignSummary:
    """Say why a design costs more or less than the baseline, and what that gains or risks."""
    difference = explanation.difference
    lead = f"{name} {describe_cost_change(difference.before, difference.after, than=baseline)}."
    remarks = (
        *_iter_price_remarks(difference, name, baseline),
        *_iter_trade_offs(explanation, name, baseline),
        *iter_problem_remarks(difference.new_problems),
    )
    return DesignSummary(lead, remarks)


def _iter_price_remarks(difference: Difference, name: str, baseline: str) -> Iterator[Remark]:
    change = difference.cost_change
    parts = [part for part in difference.price_parts if not part.is_minor]
    fees = [
        f"{format_dollar_change(part.dollars)} for {part.label}"
        for part in difference.price_parts
        if part.is_minor
    ]
    for part in parts:
        amount = Cell(format_dollar_change(part.dollars))
        main, minor = part.causes[:_MAX_MAIN_REMARKS], part.causes[_MAX_MAIN_REMARKS:]
        yield Remark(amount, f"{part.label}: {describe_causes(main, name, baseline, name)}")
        if minor:
            text = f"{part.label}: {describe_causes(minor, name, baseline)}"
            yield Remark(Cell("Also:"), text, is_minor=True)
    rest = change.whole_dollars - sum(part.dollars for part in parts)
    if parts and (rest or fees):
        text = f"Everything else, including {join_words(fees)}." if fees else "Everything else."
        yield Remark(Cell(format_dollar_change(rest)), text)
    if difference.before.bill.omits_same_items(difference.after.bill):
        for label, charges in (("+usage", change.added), ("-usage", change.removed)):
            if charges:
                yield Remark(Cell(label), f"Not priced: {join_words(charges)}.")


def _iter_trade_offs(explanation: Explanation, name: str, baseline: str) -> Iterator[Remark]:
    """Lead with the risks, unless the gains weigh more."""
    difference, dollars = explanation.difference, explanation.dollars
    gains = describe_gains(explanation, name, baseline)
    risks = describe_risks(explanation, baseline)
    if avoided := _list_real_rules(Difference(difference.after, difference.before)):
        gains.append(f"It avoids {format_count(len(avoided), 'problem')} of {baseline}.")
    doubt = ", as far as their outcomes are known" if explanation.risks.unknown else ""
    if dollars > 0 and not (gains or explanation.gains.undecided):
        gains = [f"None in the failure scenarios{doubt}."]
    is_alike = not (dollars or gains or explanation.gains.undecided)
    if (dollars < 0 or is_alike) and not (risks or _list_real_rules(difference)):
        risks = [f"None in the failure scenarios{doubt}."]
    sides = [(RISK, risks), (GAIN, gains)]
    is_gain_first = explanation.gains.weight > explanation.risks.weight
    for label, texts in reversed(sides) if is_gain_first else sides:
        for position, text in enumerate(texts):
            yield Remark(label, text, is_minor=position >= _MAX_MAIN_REMARKS)
    others = zip((RISK, GAIN), count_other_failures(explanation), strict=True)
    yield from (Remark(label, text, is_minor=True) for label, text in others if text)


def _list_real_rules(difference: Difference) -> list[str]:
    """A placeholder says nothing about the architecture."""
    return sorted({each.rule for each in difference.new_problems} - PLACEHOLDER_RULES)


def iter_problem_remarks(problems: Sequence[Finding]) -> Iterator[Remark]:
    """Name every error and the first warnings, and count the other warnings."""
    errors = [each for each in problems if each.severity is Severity.ERROR]
    warnings = [each for each in problems if each not in errors]
    warnings.sort(key=lambda finding: finding.rule in PLACEHOLDER_RULES)
    named = [name_rule(each) for each in warnings[: 1 if errors else _MAX_WARNINGS]]
    if rest := len(warnings) - len(named):
        named[-1] += f", and {format_count(rest, 'more warning')}"
    yield from (Remark(_ERROR, f"{name_rule(each)}.") for each in errors)
    yield from (Remark(_WARNING, f"{text}.") for text in named)


def summarize_baseline(problems: Sequence[Finding], name: str, others: str) -> DesignSummary:
    """Name the ``problems`` of the baseline that other designs avoid."""
    lead = f"{name} has findings that {others} does not have."
    return DesignSummary(lead, tuple(iter_problem_remarks(problems)))


def serialize_explanations(
    evaluations: Sequence[Evaluation], names: Sequence[str]
) -> list[dict[str, Any]]:
    """Explain each design against the first, for JSON. Amounts are strings to keep them exact."""
    names = [printable(name, MAX_VALUE_LENGTH) for name in names]
    return [
        _serialize_explanation(each, names[each.position], names[0])
        for each in explain_differences(evaluations)
    ]


def _serialize_explanation(explanation: Explanation, name: str, first: str) -> dict[str, Any]:
    position, difference, risks, gains = explanation
    reverse = Difference(difference.after, difference.before)
    cheaper = None if not explanation.dollars else position if explanation.dollars < 0 else 0
    text = summarize_design(explanation, name, first).list_paragraphs()
    if reverse.new_problems:
        text += summarize_baseline(reverse.new_problems, first, name).list_paragraphs()
    return {
        "from": 0,
        "to": position,
        "monthly_usd": None if explanation.usd is None else str(explanation.usd),
        "cheaper": cheaper,
        "parts": [
            {
                "part": part.label,
                "monthly_usd": str(part.usd),
                "causes": [cause.kind for cause in part.causes],
            }
            for part in difference.price_parts
        ],
        "risks": [
            {
                "design": at,
                "worse_scenarios": [each.scenario.id.value for each in own.worse],
                "unknown_scenarios": [
                    result.scenario.id.value for result in (*own.undecided, *own.unknown)
                ],
                "problems": _list_real_rules(change),
            }
            for at, own, change in ((position, risks, difference), (0, gains, reverse))
            if cheaper in (at, None)
        ],
        "text": text,
    }
