"""Formats what an edit has changed: the settings, the price, the failures and the new problems."""

from __future__ import annotations

import shlex
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Final

from advisor.decisions.wording.changed_settings import ChangedSetting
from advisor.recommend.difference import Difference
from advisor.report.layout.columns import GAP
from advisor.report.layout.screen import Cell, Screen, Style
from advisor.report.wording.scenarios import describe_change
from advisor.report.wording.totals import explain_unknown_difference
from advisor.report.wording.trade_offs import describe_outcome
from advisor.rules import Finding, RuleBook, Severity
from advisor.scenarios import ScenarioChange
from advisor.text import (
    format_count,
    format_dollar_change,
    format_whole_dollars,
    join_sentences,
    join_words,
    shorten_list,
)

_MAX_MINOR_SETTINGS: Final = 6
_MAX_TITLE_WIDTH: Final = 40
_MAX_FAILURES: Final = 4
_MAX_WARNINGS: Final = 5
_INDENT: Final = "  "


def format_difference(
    difference: Difference,
    screen: Screen,
    answered: Collection[str] = (),
    reasons: Mapping[str, str] | None = None,
) -> list[str]:
    """Return the lines for an edit. There are none if it has changed nothing.

    Args:
        answered: The fields that the user has set, which come first.
        reasons: Why a field has changed, by its path.
    """
    answers, others = difference.settings
    own = [setting for setting in others if setting.concerns(answered)]
    unstated = set(answered).difference(*(setting.fields for setting in own))
    own = [*(answer for answer in answers if answer.concerns(unstated)), *own]
    # A main answer that only sums up the user's own settings would repeat them.
    repeats = [answer for answer in answers if answer.fields <= set(answered)]
    notes = _assign_reasons((*others, *answers), reasons or {})
    lines = []
    for setting in own:
        lines += screen.wrap(_add_reason(setting.describe(), notes.get(setting)), hanging=_INDENT)
    if rows := _list_setting_rows(difference, [*own, *repeats], notes):
        lines += ["This also changes:" if own else "This changes:"]
        titles = min(_MAX_TITLE_WIDTH, screen.width * 2 // 5, max(len(title) for title, _ in rows))
        widths = (titles, screen.width - titles - len(_INDENT) - len(GAP))
        lines += screen.format_table((), rows, indent=_INDENT, widths=widths)
    if (
        not lines
        and difference.before.design.origin.assumed != difference.after.design.origin.assumed
    ):
        lines = screen.wrap("No value changes, but your answers replace an assumption.")
    if not lines:
        return []
    return [
        *lines,
        *_format_price(difference, screen),
        *_format_failures(difference, screen),
        *_format_problems(difference, screen),
    ]


def _assign_reasons(
    settings: Sequence[ChangedSetting], reasons: Mapping[str, str]
) -> dict[ChangedSetting, str]:
    """Give each reason to the first setting that stands for its field."""
    notes: dict[ChangedSetting, str] = {}
    for field, reason in reasons.items():
        if setting := next((each for each in settings if field in each.fields), None):
            notes[setting] = join_sentences(notes.get(setting, ""), reason)
    return notes


def _add_reason(text: str, reason: str | None) -> str:
    return f"{text}. {reason}" if reason else text


def _list_setting_rows(
    difference: Difference, own: Sequence[ChangedSetting], notes: Mapping[ChangedSetting, str]
) -> list[tuple[str, str]]:
    answers, others = ([s for s in part if s not in own] for part in difference.settings)
    minor = [setting for setting in others if not (setting.is_vital or setting in notes)]
    counted = minor[_MAX_MINOR_SETTINGS:] if len(minor) > _MAX_MINOR_SETTINGS + 1 else []
    rows = [
        (setting.title, _add_reason(setting.describe_values(), notes.get(setting)))
        for setting in (*answers, *others)
        if setting not in counted
    ]
    return [*rows, (f"and {format_count(len(counted), 'more setting')}", "")] if counted else rows


def _format_price(difference: Difference, screen: Screen) -> list[str]:
    before, after, change = difference.before.bill, difference.after.bill, difference.cost_change
    if reason := explain_unknown_difference(before, after):
        return screen.wrap(f"The change of the cost is unknown ({reason}).")
    text = f"{format_whole_dollars(after.total)}/month"
    if change.whole_dollars:
        dollars = format_dollar_change(change.whole_dollars)
        text = f"{format_whole_dollars(before.total)} -> {text} ({dollars})"
    else:
        text += ", as before"
    if after.is_lower_bound:
        text += ", for what is priced"
    parts = [(part.label, part.dollars) for part in difference.price_parts]
    if parts and (rest := change.whole_dollars - sum(dollars for _, dollars in parts)):
        parts.append(("Everything else", rest))
    rows = [(label, format_dollar_change(dollars)) for label, dollars in parts]
    lines = screen.wrap(f"Cost: {text}", Style.BOLD)
    lines += screen.format_table((), rows, right=(1,), indent=_INDENT) if rows else []
    for lead, charges in (("New", change.added), ("Ended", change.removed)):
        if charges:
            lines += screen.wrap(f"{lead}, but not priced: {join_words(charges)}", indent=_INDENT)
    return lines


def _format_failures(difference: Difference, screen: Screen) -> list[str]:
    described = [_describe_failure(change, difference) for change in difference.scenario_changes]
    texts = shorten_list(described, _MAX_FAILURES)
    lines = [line for text in texts for line in screen.wrap(text, indent=_INDENT, hanging=_INDENT)]
    return ["Failure scenarios:", *lines] if lines else []


def _describe_failure(change: ScenarioChange, difference: Difference) -> str:
    """Say how many workloads fail, if some do so whatever the nodes are."""
    old = describe_outcome(change.before, difference.before.scenarios)
    new = describe_outcome(change.after, difference.after.scenarios)
    if old == new or not (change.before.unprotected or change.after.unprotected):
        return describe_change(change)
    return f"{change.scenario.short_title}: {old} -> {new}"


def _format_problems(difference: Difference, screen: Screen) -> list[str]:
    errors = [each for each in difference.new_problems if each.severity is Severity.ERROR]
    warnings = [each for each in difference.new_problems if each not in errors]
    rows = [
        (Cell(each.severity, Style.BAD if each in errors else Style.WARNING), each.rule, each.title)
        for each in (*errors, *warnings[:_MAX_WARNINGS])
    ]
    lines = ["New problems:", *screen.format_table((), rows, indent=_INDENT)] if rows else []
    if counted := len(warnings[_MAX_WARNINGS:]):
        lines.append(f"{_INDENT}and {format_count(counted, 'more warning')}")
    return lines


def format_fix_command(problems: Iterable[Finding], rules: RuleBook | None, reference: str) -> str:
    """Return the command for those of ``problems`` that have an automatic fix, or else ""."""
    fixable = {rule.id for rule in rules.rules if rule.fix} if rules else set()
    ids = dict.fromkeys(finding.rule for finding in problems if finding.rule in fixable)
    options = "".join(f" --rule {rule}" for rule in ids)
    return options and f"k8s-advisor fix {shlex.quote(reference)}{options}"
