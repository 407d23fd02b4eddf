"""Describes what an option gives up or gains, as short phrases with a symbol and a color."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import TYPE_CHECKING, Final

from textual.content import Content

from advisor.rules import Severity
from advisor.scenarios import ScenarioChange, ScenarioId
from advisor.tui.outcomes import OUTCOME_SYMBOLS, describe_outcome, name_failure
from advisor.tui.theme import ERROR, MUTED, SEVERITY_SYMBOLS, SUCCESS, WARNING

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.recommend import OptionRow

_GAP: Final = Content("  ")


def list_consequences(row: OptionRow, skipped: Collection[ScenarioId] = ()) -> list[Content]:
    """List the consequences of an option, worst first, except for the ``skipped`` scenarios."""
    if row.refused:
        return [Content.styled(f"✖ {row.refused}", ERROR)]
    problems = [
        (finding.severity, Content.styled(f"{symbol} {finding.title}", style))
        for finding in row.new_problems
        for symbol, style in [SEVERITY_SYMBOLS[finding.severity]]
    ]
    phrases = [
        *(Content.styled(f"▲ Removes {capability}", WARNING) for capability in row.removes),
        *_describe_scenario_changes(row, skipped, worse=True),
        *(text for severity, text in problems if severity is not Severity.ADVICE),
        *([Content.styled(f"▲ Needs {row.needs}", WARNING)] if row.needs else []),
        *(Content.styled(f"+ Not priced: {charge}", WARNING) for charge in row.unpriced),
        *(text for severity, text in problems if severity is Severity.ADVICE),
        *_describe_scenario_changes(row, skipped, worse=False),
        *(Content.styled(f"✓ Fixes: {finding.title}", SUCCESS) for finding in row.solved_problems),
    ]
    return list({phrase.plain: phrase for phrase in phrases}.values())


def summarize_option(row: OptionRow) -> str:
    """Return the cost of an option and its worst consequence, for a single line of text."""
    if row.is_current:
        return f"{row.cost_text}/month, current answer"
    change = f" ({row.change_text})" if row.change_text else ""
    cost = [] if row.refused else [f"{row.cost_text}/month{change}"]
    return " · ".join([*cost, *(phrase.plain for phrase in list_consequences(row)[:1])])


def _describe_scenario_changes(
    row: OptionRow, skipped: Collection[ScenarioId], *, worse: bool
) -> Iterator[Content]:
    for change in sort_scenario_changes(row.scenario_changes, row.baseline):
        if change.worse is worse and change.scenario.id not in skipped:
            symbol, style = OUTCOME_SYMBOLS[change.after.outcome]
            text = f"{symbol} {name_failure(change.scenario)}: {describe_outcome(change.after)}"
            yield Content.styled(text, style)


def sort_scenario_changes(
    changes: Iterable[ScenarioChange], baseline: Evaluation
) -> list[ScenarioChange]:
    """Put the required scenarios first, and then those in which the outcome is an outage."""
    required = {result.scenario.id for result in baseline.scenarios.required}
    return sorted(
        changes,
        key=lambda change: (
            change.scenario.id not in required,
            -max(change.before.outcome.rank, change.after.outcome.rank),
            change.scenario.id is not ScenarioId.ZONE,
        ),
    )


def fit_phrases(phrases: Sequence[Content], width: int, height: int) -> list[Content]:
    """Pack ``phrases`` into at most ``height`` lines. The last line counts those left out."""
    lines: list[Content] = []
    for position, phrase in enumerate(phrases):
        left = len(phrases) - position - 1
        reserved = len(f" +{left}") if left and len(lines) == height else 0
        if lines and lines[-1].cell_length + len(_GAP) + phrase.cell_length + reserved <= width:
            lines[-1] += _GAP + phrase
        elif len(lines) < height:
            lines += wrap_text(phrase, width, height - len(lines), indent=_get_indent(phrase))
        else:
            count = Content.styled(f" +{left + 1}", MUTED)
            lines[-1] = lines[-1].truncate(width - len(count), ellipsis=True) + count
            break
    return lines


def _get_indent(phrase: Content) -> int:
    """Return the indent that aligns wrapped lines with the text after a symbol."""
    return 0 if phrase.plain[:1].isalnum() else 2


def wrap_text(text: Content, width: int, height: int, *, indent: int = 0) -> list[Content]:
    """Wrap ``text`` at spaces into at most ``height`` lines, ending with an ellipsis if cut."""
    lines: list[Content] = []
    while text.cell_length > width and len(lines) < height - 1:
        space = text.plain.rfind(" ", indent + 1, width + 1)
        end, start = (space, space + 1) if space > 0 else (width, width)
        lines.append(text[:end])
        text = text[start:].pad_left(indent)
    return [*lines, text.truncate(width, ellipsis=True)] if height > 0 else []
