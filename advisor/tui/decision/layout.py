"""Fits the recommendation, the option table and the details of one option into the pane."""

from __future__ import annotations

from typing import Final

from textual.content import Content

from advisor.text import format_count
from advisor.tui.decision.consequences import list_standing_findings, render_finding
from advisor.tui.decision.details import (
    render_displaced_answers,
    render_option_details,
    render_typed_details,
)
from advisor.tui.decision.lead import render_lead
from advisor.tui.decision.state import DecisionState
from advisor.tui.decision.table import MAX_ROW_HEIGHT, OptionTable, TableLine
from advisor.tui.decision.trade_off_table import TradeOffTable
from advisor.tui.questions.question import QuestionKind, WizardQuestion
from advisor.tui.rendering.theme import ERROR, MUTED
from advisor.tui.rendering.wrapping import join_whole_names, wrap_text

_BLANK: Final = TableLine(Content())
_MIN_TABLE_HEIGHT: Final = 4
_LOW_PANE_HEIGHT: Final = 14
"""Up to this height, the recommendation and its reason share their lines."""
_MAX_SCROLLING_HEIGHT: Final = 20
_DETAIL_HEIGHTS: Final = (2, 4)
"""The lines for the details of an option: at least in a low pane, and at most."""


class DecisionLayout:
    """The parts of the pane at one size. The height does not depend on the cursor."""

    def __init__(
        self, question: WizardQuestion, state: DecisionState, width: int, height: int
    ) -> None:
        """Share ``height`` lines among the parts, most important first."""
        self._question, self._previews, self._width = question, state.previews, width
        problem = Content.styled(f"✖ {state.problem}", ERROR)
        self._lead = wrap_text(problem, width, 3, indent=2) if state.problem else []
        if question.findings and question.kind not in (QuestionKind.ONE, QuestionKind.LIST):
            self._lead += wrap_text(render_finding(question.findings[0]), width, 2, indent=2)
        room = height - len(self._lead) - (_MIN_TABLE_HEIGHT if question.choices else 0)
        is_low = height <= _LOW_PANE_HEIGHT
        self._lead += render_lead(question, state.previews, width, max(1, room), compact=is_low)
        has_room = height - len(self._lead) > _MIN_TABLE_HEIGHT
        self._unavailable = _render_unavailable(question, width) if has_room else []
        self._spare = height - len(self._lead) - len(self._unavailable)
        self._table_height = self._detail_height = self._gap = self._detail_gap = 0
        self._table = None
        if question.choices:
            table = TradeOffTable if self._has_written_trade_offs() else OptionTable
            self._table = table(question, state.previews, width, wrap_headings=not is_low)
            self._share_lines(self._table, is_low=is_low)
        elif question.number:
            self._detail_height = self._take(_DETAIL_HEIGHTS[0])

    def _share_lines(self, table: OptionTable, *, is_low: bool) -> None:
        fewest, most = _DETAIL_HEIGHTS
        is_entry = self._question.kind is QuestionKind.ENTRY
        if self._question.kind is QuestionKind.LIST and table.count_lines(1) > self._spare:
            self._table_height = self._take(_MAX_SCROLLING_HEIGHT)
            return
        self._table_height = self._take(table.count_lines(1))
        extra = table.count_extra_lines_of_cheapest(MAX_ROW_HEIGHT)
        self._table_height += self._take(extra + table.count_cut_rows())
        if self._spare > fewest + 1:
            self._table_height += self._take(
                table.count_extra_lines_of_cheapest(MAX_ROW_HEIGHT + 1) - extra
            )
        if is_entry or self._has_details():
            self._detail_height = self._take(fewest)
        # The upper line of a heading is nearly empty, and a low pane needs no second such line.
        has_gap = is_low and table.heading_height > 1
        self._gap = self._take(1) if self._lead and not has_gap else 0
        if self._detail_height and not is_entry:
            self._detail_height += self._take(most - fewest)
        self._table_height += self._take(table.count_lines(MAX_ROW_HEIGHT) - self._table_height)
        self._detail_gap = self._take(1) if self._detail_height else 0
        self._detail_height += self._take(self._spare) if self._detail_height else 0

    def _has_written_trade_offs(self) -> bool:
        return any(choice.written for choice in self._question.choices)

    def _has_details(self) -> bool:
        has_text = any(choice.tradeoff for choice in self._question.choices)
        rows = self._previews.rows.values()
        return has_text or any(row.caused_problems or row.solved_problems for row in rows)

    def _take(self, lines: int) -> int:
        taken = max(0, min(lines, self._spare))
        self._spare -= taken
        return taken

    def draw(self, state: DecisionState) -> list[TableLine]:
        """Draw the pane for the cursor and the typed value in ``state``."""
        is_entry = self._question.kind is QuestionKind.ENTRY
        rows = []
        if self._table is not None:
            rows = self._table.draw(state, self._table_height)
        row = state.typed if is_entry else self._previews.rows.get(state.cursor)
        lead, height = self._lead, self._detail_height
        displaced = render_displaced_answers(row, self._width, max(height, len(lead)))
        # The option's merit and its finding need a line each. In a low pane, the reason for the
        # recommendation yields its lines instead.
        own_lines = 2 if row and row.caused_problems else 1
        if len(displaced) + own_lines > height and 0 < len(displaced) <= len(lead):
            lead, displaced = [*displaced, *[Content()] * (len(lead) - len(displaced))], []
        details = [*self._render_details(state, rows, height - len(displaced)), *displaced]
        return [
            *map(TableLine, lead),
            *[_BLANK] * self._gap,
            *rows,
            *self._unavailable,
            *[_BLANK] * self._detail_gap,
            *map(TableLine, details),
            *[_BLANK] * (self._detail_height - len(details)),
        ]

    def _render_details(
        self, state: DecisionState, rows: list[TableLine], height: int
    ) -> list[Content]:
        if not height:
            return []
        if self._question.kind is QuestionKind.ENTRY:
            return render_typed_details(state.typed, self._width, height)
        choice = self._question.choices[state.cursor]
        is_answer = choice.chosen and self._question.kind is not QuestionKind.MANY
        return render_option_details(
            choice,
            self._previews.rows.get(state.cursor),
            " ".join(line.text.plain.strip() for line in rows if line.option == state.cursor),
            (self._width, height),
            list_standing_findings(self._question, self._previews) if is_answer else (),
        )


def _render_unavailable(question: WizardQuestion, width: int) -> list[TableLine]:
    """Name the options that cannot be chosen in one line. The help says what each needs."""
    if not question.unavailable:
        return []
    lead = "    Not available (see Help): "
    names = join_whole_names([choice.label for choice in question.unavailable], width - len(lead))
    return [
        TableLine(
            Content.styled(
                lead + (names or format_count(len(question.unavailable), "option")), MUTED
            )
        )
    ]
