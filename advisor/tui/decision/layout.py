"""Fits the recommendation, the option table and the details of one option into the pane."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from textual.content import Content

from advisor.tui.decision.consequences import fit_phrases, list_consequences, wrap_text
from advisor.tui.decision.state import DecisionState
from advisor.tui.decision.table import OptionTable, TableLine
from advisor.tui.questions import QuestionKind, WizardQuestion
from advisor.tui.theme import ERROR, FRAME, MUTED, ONE_WAY, RECOMMENDED, SUCCESS, WARNING

if TYPE_CHECKING:
    from advisor.recommend import OptionRow

_BLANK: Final = TableLine(Content())
_LONG_LIST_HEIGHT: Final = 7
"""The lines that a scrolling list gets before anything optional is shown."""
_MAX_DETAIL_HEIGHT: Final = 5


class DecisionLayout:
    """The parts of the pane at one size. The height does not depend on the cursor."""

    def __init__(
        self, question: WizardQuestion, state: DecisionState, width: int, height: int
    ) -> None:
        """Share ``height`` lines: the recommendation and one line per option come first."""
        self._question, self._previews, self._width = question, state.previews, width
        self._table = OptionTable(question, state.previews, width) if question.choices else None
        self._lead = self._render_lead(max(1, height - min(len(question.choices) + 1, 4)))
        self._spare = height - len(self._lead) - len(self._render_problem(state))
        table, count = self._table, len(question.choices)
        self._table_height = (
            self._take(min(count + 1, max(_LONG_LIST_HEIGHT, self._spare))) if table else 0
        )
        is_scrolling = self._table_height <= count
        if table and not is_scrolling:
            self._table_height += self._take(min(2, table.count_lines() - self._table_height))
        runner_up = self._render_runner_up()
        if len(runner_up) <= self._spare:
            self._lead += runner_up[: self._take(len(runner_up))]
        wanted = self._measure_details()
        self._detail_height = self._take(min(3, wanted)) if self._spare > 1 else 0
        self._gap = self._take(1) if self._lead and table else 0
        if table and not is_scrolling:
            self._table_height += self._take(table.count_lines(2) - self._table_height)
        if self._detail_height:
            self._detail_height += self._take(wanted - self._detail_height)
        if table and not is_scrolling:
            self._table_height += self._take(table.count_lines() - self._table_height)

    def _take(self, lines: int) -> int:
        taken = max(0, min(lines, self._spare))
        self._spare -= taken
        return taken

    def draw(self, state: DecisionState) -> list[TableLine]:
        """Draw the pane for the cursor and the typed value in ``state``."""
        is_entry = self._question.kind is QuestionKind.ENTRY
        lines = [TableLine(line) for line in (*self._render_problem(state), *self._lead)]
        if self._table is not None:
            lines += [_BLANK] * self._gap
            lines += self._table.draw(None if is_entry else state.cursor, self._table_height)
        if self._detail_height:
            details = self._render_typed(state) if is_entry else self._render_details(state.cursor)
            lines += [TableLine(line) for line in details]
            lines += [_BLANK] * (self._detail_height - len(details))
        return lines

    def _render_problem(self, state: DecisionState) -> list[Content]:
        if not state.problem:
            return []
        return wrap_text(Content.styled(f"✖ {state.problem}", ERROR), self._width, 3, indent=2)

    def _render_lead(self, height: int) -> list[Content]:
        """Render the recommendation, or an explanation for a question that has none."""
        question, advice = self._question, self._previews.advice
        if advice is not None and (recommendation := advice.recommendation):
            text = Content.assemble(
                (f" {RECOMMENDED} Recommended ", f"bold reverse {SUCCESS}"),
                (f" {recommendation.label}", f"bold {SUCCESS}"),
                (" (your answer)" if recommendation.is_current else "", MUTED),
                (
                    f" {ONE_WAY} needs a new cluster" if recommendation.needs_new_cluster else "",
                    WARNING,
                ),
            )
            reason = wrap_text(Content(recommendation.reason), self._width, max(1, height - 1))
            return [text.truncate(self._width, ellipsis=True), *reason][:height]
        if question.kind is QuestionKind.SUBNETS:
            subnets = [Content(subnet) for subnet in question.text.split(", ") if subnet]
            lead = wrap_text(Content.styled(question.why, MUTED), self._width, 3)
            return [*lead, *fit_phrases(subnets, self._width, max(1, height - len(lead)))]
        if (
            question.decision is not None
            and question.choices
            and question.kind is not QuestionKind.ENTRY
        ):
            if not self._previews.is_complete and question.kind is not QuestionKind.LIST:
                return [Content.styled("Comparing the options…", MUTED), Content()][:height]
            if advice is not None and advice.note:
                return wrap_text(Content(advice.note), self._width, min(2, height))
        return wrap_text(Content.styled(question.why, MUTED), self._width, min(4, height))

    def _render_runner_up(self) -> list[Content]:
        advice = self._previews.advice
        if advice is None or advice.recommendation is None or not advice.recommendation.runner_up:
            return []
        return wrap_text(Content.styled(advice.recommendation.runner_up, MUTED), self._width, 3)

    def _measure_details(self) -> int:
        question = self._question
        if question.kind is QuestionKind.ENTRY:
            return 2 if question.number else 0
        if question.decision is None or not question.choices:
            return 0
        positions = self._previews.rows or range(min(len(question.choices), 16))
        return max(len(self._render_details(at, _MAX_DETAIL_HEIGHT)) for at in positions)

    def _render_details(self, position: int, height: int = 0) -> list[Content]:
        """Render what the table has no room for: the full trade-off and the dependent changes."""
        choice, row = self._question.choices[position], self._previews.rows.get(position)
        room = (height or self._detail_height) - 1
        also = self._render_dependent_changes(row) if row and room > 1 else []
        lines = (
            wrap_text(Content(choice.tradeoff), self._width, room - len(also))
            if choice.tradeoff
            else []
        )
        if row is not None:
            lines += (
                fit_phrases(list_consequences(row), self._width, room - len(also) - len(lines))
                if room > len(also) + len(lines)
                else []
            )
        return [self._render_rule(choice.label), *lines, *also]

    def _render_dependent_changes(self, row: OptionRow) -> list[Content]:
        if not row.dependent_changes:
            return []
        changes = [
            Content.assemble((f"{change.title}: ", MUTED), f"{change.before} → {change.after}")
            for change in row.dependent_changes
        ]
        label = Content.styled("Also changes  ", f"bold {MUTED}")
        return [label + line for line in fit_phrases(changes, self._width - len(label), 1)]

    def _render_typed(self, state: DecisionState) -> list[Content]:
        row = state.typed
        if row is None:
            return []
        phrases: Sequence[Content] = [
            *([] if row.refused else [Content(f"{row.cost_text}/month {row.change_text}".strip())]),
            *list_consequences(row),
        ]
        return [self._render_rule(row.option.label), *fit_phrases(phrases, self._width, 1)]

    def _render_rule(self, title: str) -> Content:
        rule = Content.assemble(("── ", FRAME), (title, "bold"), (f" {'─' * self._width}", FRAME))
        return rule.truncate(self._width)
