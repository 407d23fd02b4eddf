"""Lays out the options of a question as table rows."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import TYPE_CHECKING, Final, NamedTuple

from textual.content import Content

from advisor.scenarios import ScenarioId
from advisor.tui.decision.consequences import fit_phrases, list_consequences, sort_scenario_changes
from advisor.tui.decision.state import Previews
from advisor.tui.node_groups import PoolAction
from advisor.tui.outcomes import name_failure, render_outcome
from advisor.tui.questions import QuestionChoice, QuestionKind, WizardQuestion
from advisor.tui.theme import (
    CHOSEN,
    CURSOR,
    CURSOR_LINE,
    FAINT,
    MUTED,
    OPEN,
    RECOMMENDED,
    SUCCESS,
    TICKED,
    UNTICKED,
    WARNING,
)

if TYPE_CHECKING:
    from advisor.recommend import OptionRow

_GAP: Final = 2
_MAX_ROW_HEIGHT: Final = 3
_MIN_NOTES_WIDTH: Final = 32
_SWITCH: Final = " (switches to "


class TableLine(NamedTuple):
    """A line of the decision pane, and the position of the option that it belongs to."""

    text: Content
    option: int | None = None


class _Column(NamedTuple):
    heading: str
    cells: Mapping[int, Content]
    is_numeric: bool = False

    @property
    def width(self) -> int:
        return max(len(self.heading), *(cell.cell_length for cell in self.cells.values()), 0)

    def align(self, cell: Content) -> Content:
        padding = self.width - cell.cell_length
        return cell.pad_left(padding) if self.is_numeric else cell.pad_right(padding)


class OptionTable:
    """The options with their cost, the scenarios in which they differ and their consequences."""

    def __init__(self, question: WizardQuestion, previews: Previews, width: int) -> None:
        """Choose the columns that fit ``width``. A column without differences is left out."""
        self._question, self._previews, self._width = question, previews, width
        self._rows = {at: row for at, row in previews.rows.items() if row.evaluation is not None}
        labels = {at: self._render_label(at, choice) for at, choice in enumerate(question.choices)}
        self._columns = [_Column("", labels), *self._list_fact_columns(), *self._list_costs()]
        self.scenarios: list[ScenarioId] = []
        """The scenarios that have a column."""
        self._add_scenario_columns()
        self._notes: dict[int, list[Content]] = {}

    @property
    def _notes_width(self) -> int:
        return self._width - 2 - sum(column.width + _GAP for column in self._columns)

    def _render_label(self, position: int, choice: QuestionChoice) -> Content:
        star = f" {RECOMMENDED}" if position == self._previews.recommended else ""
        label = Content(choice.label.partition(_SWITCH)[0])
        room = max(20, self._width * 3 // 10)
        if label.cell_length > room:
            label = label.split(" (")[0].truncate(room + 4, ellipsis=True)
        return Content.assemble(
            (_get_symbol(self._question, choice), "bold $text-primary" if choice.chosen else FAINT),
            " ",
            label.stylize(f"bold {SUCCESS}" if star else "bold" if choice.chosen else ""),
            (star, f"bold {SUCCESS}"),
        )

    def _list_fact_columns(self) -> list[_Column]:
        facts: dict[str, dict[int, Content]] = {}
        for position, choice in enumerate(self._question.choices):
            for heading, text in choice.facts:
                facts.setdefault(heading, {})[position] = Content(text)
        counts = {at: Content(str(row.node_count)) for at, row in self._rows.items()}
        if facts or len({count.plain for count in counts.values()}) > 1:
            facts["Nodes"] = counts
        return [_Column(heading, cells, is_numeric=True) for heading, cells in facts.items()]

    def _list_costs(self) -> list[_Column]:
        if not self._rows:
            return []
        totals = {at: Content(row.cost_text.split(" + ")[0]) for at, row in self._rows.items()}
        changes = {at: _render_change(row) for at, row in self._rows.items()}
        columns = [_Column("Monthly", totals, is_numeric=True)]
        if any(change.plain for change in changes.values()):
            columns.append(_Column("Change", changes, is_numeric=True))
        return columns

    def _add_scenario_columns(self) -> None:
        changes = [change for row in self._rows.values() for change in row.scenario_changes]
        if not changes:
            return
        changes = sort_scenario_changes(changes, next(iter(self._rows.values())).baseline)
        for scenario in dict.fromkeys(change.scenario.id for change in changes):
            results = {
                at: row.evaluation.scenarios[scenario]
                for at, row in self._rows.items()
                if row.evaluation is not None
            }
            heading = name_failure(next(iter(results.values())).scenario)
            column = _Column(heading, {at: render_outcome(r) for at, r in results.items()})
            if self._notes_width - column.width - _GAP < max(_MIN_NOTES_WIDTH, self._width // 3):
                return
            self._columns.append(column)
            self.scenarios.append(scenario)

    def _list_notes(self, position: int) -> list[Content]:
        """List what the last column says: the consequences, or else the general trade-off."""
        if position not in self._notes:
            choice, row = self._question.choices[position], self._previews.rows.get(position)
            notes = list_consequences(row, self.scenarios) if row else []
            if not notes and choice.tradeoff and not choice.facts:
                notes = [Content.styled(choice.tradeoff, MUTED)]
            if tool := choice.label.partition(_SWITCH)[2].removesuffix(")"):
                notes.insert(0, Content(f"⇄ Switches to {tool}"))
            if choice.chosen and self._question.assumed:
                notes.insert(0, Content.styled("? Assumed, Enter to confirm", WARNING))
            self._notes[position] = notes
        return self._notes[position]

    def count_lines(self, row_height: int = _MAX_ROW_HEIGHT) -> int:
        """Return the height of the table if each row has up to ``row_height`` lines."""
        positions = range(len(self._question.choices))
        if self._question.kind is QuestionKind.LIST and len(positions) > _MIN_NOTES_WIDTH:
            return 1 + len(positions)
        return 1 + sum(self._measure_row(position, row_height) for position in positions)

    def _measure_row(self, position: int, limit: int) -> int:
        return max(1, len(self._fit_notes(position, limit)))

    def _fit_notes(self, position: int, height: int) -> list[Content]:
        if self._notes_width < _MIN_NOTES_WIDTH // 3:
            return []
        return fit_phrases(self._list_notes(position), self._notes_width, height)

    def draw(self, cursor: int | None, height: int) -> list[TableLine]:
        """Draw the table in ``height`` lines. A longer list scrolls to keep ``cursor`` visible."""
        count = len(self._question.choices)
        if count < height:
            heights = self._share_lines(height - 1 - count)
            shown, below = range(count), []
        else:
            size = max(1, height - 2)
            first = min(max(0, (cursor or 0) - size // 2), count - size)
            shown, heights = range(first, first + size), {}
            below = [TableLine(_render_scroll_hint(first, count - first - size))]
        lines = [TableLine(self._draw_heading())]
        for position in shown:
            lines += self._draw_row(position, heights.get(position, 1), position == cursor)
        return [*lines, *below]

    def _share_lines(self, spare: int) -> dict[int, int]:
        """Give spare lines to the cheapest option first, because a reader asks what it costs."""
        positions = sorted(range(len(self._question.choices)), key=self._get_cost)
        heights = dict.fromkeys(positions, 1)
        for position in (*positions[:1], *positions * (_MAX_ROW_HEIGHT - 1)):
            if spare > 0 and heights[position] < self._measure_row(position, _MAX_ROW_HEIGHT):
                heights[position] += 1
                spare -= 1
        return heights

    def _get_cost(self, position: int) -> Decimal:
        row = self._rows.get(position)
        return Decimal("Infinity") if row is None or row.monthly_usd is None else row.monthly_usd

    def _draw_heading(self) -> Content:
        headings = [column.align(Content(column.heading)) for column in self._columns]
        has_notes = self._rows and self._notes_width >= len("Trade-offs")
        line = _join([*headings, Content("Trade-offs" if has_notes else "")]).pad_left(2)
        return line.stylize(f"bold {MUTED}")

    def _draw_row(self, position: int, height: int, is_cursor: bool) -> list[TableLine]:
        cells = [column.align(column.cells.get(position, Content())) for column in self._columns]
        first, *others = self._fit_notes(position, height) or [Content()]
        marker = Content.styled(f"{CURSOR} " if is_cursor else "  ", "bold $text-primary")
        lines = [marker + _join([*cells, first])]
        lines += [line.pad_left(self._width - self._notes_width) for line in others]
        lines = [line.truncate(self._width, ellipsis=True, pad=is_cursor) for line in lines]
        return [
            TableLine(line.stylize(CURSOR_LINE) if is_cursor else line, position) for line in lines
        ]


def _join(cells: Sequence[Content]) -> Content:
    return Content(" " * _GAP).join(cells)


def _render_change(row: OptionRow) -> Content:
    """Render the change in cost. It is green only for a saving that gives up nothing."""
    if row.unpriced:
        return Content.styled(row.change_text, WARNING)
    is_saving = row.change_usd is not None and row.change_usd < 0
    has_drawback = row.new_problems or row.removes or row.needs
    is_worse = has_drawback or any(change.worse for change in row.scenario_changes)
    return Content.styled(row.change_text, SUCCESS if is_saving and not is_worse else "")


def _render_scroll_hint(above: int, below: int) -> Content:
    hints = [f"{arrow} {count} more" for arrow, count in (("↑", above), ("↓", below)) if count]
    return Content.styled(f"    {'   '.join(hints)}", FAINT)


def _get_symbol(question: WizardQuestion, choice: QuestionChoice) -> str:
    if question.kind is QuestionKind.ENTRY:
        return "-" if choice.value < float(question.text) else "+"
    if isinstance(choice.value, PoolAction):
        return "-" if choice.value is PoolAction.REMOVE else "+"
    if question.kind is QuestionKind.MANY:
        return TICKED if choice.chosen else UNTICKED
    return CHOSEN if choice.chosen else OPEN
