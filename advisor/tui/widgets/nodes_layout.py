"""Fits the node groups, the bars of one node and the nearest instance types into the pane."""

from __future__ import annotations

from typing import Final

from textual.content import Content

from advisor.model.design import cluster_exists
from advisor.recommend.type_comparison import TypeOption
from advisor.sizing.node_split import PodBasis
from advisor.text import format_usd, format_whole_dollars
from advisor.tui.decision.scrolling import find_visible_rows
from advisor.tui.decision.state import DecisionState
from advisor.tui.decision.table import TableLine
from advisor.tui.nodes import wording
from advisor.tui.nodes.question import NodesQuestion, TypePreviews
from advisor.tui.questions.question import WizardQuestion
from advisor.tui.rendering.theme import CHOSEN, CURSOR, CURSOR_LINE, ERROR, MUTED, OPEN, RECOMMENDED
from advisor.tui.rendering.wrapping import count_fitting_texts, wrap_text
from advisor.tui.widgets.columns import align_columns
from advisor.tui.widgets.node_bars import render_bars

_BLANK: Final = TableLine(Content())
_WIDE: Final = 88
_FEWEST_ROWS: Final = 3
_NOTE_LINES: Final = 3
_MAX_NOTE_WORDS: Final = 35


class NodesLayout:
    """The Nodes screen at one size. The bars and the notes follow the cursor."""

    def __init__(
        self, question: WizardQuestion, state: DecisionState, width: int, height: int
    ) -> None:
        """Lay out the two tables, which do not depend on the cursor."""
        assert isinstance(question, NodesQuestion)
        self._question, self._width, self._height = question, width, height
        previews = state.previews
        self._previews = previews if isinstance(previews, TypePreviews) else TypePreviews()
        self._options = question.options
        self._shown = next(
            (at for at, g in enumerate(question.groups) if g.name == question.pool), 0
        )
        self._groups, self._types = self._render_groups(), self._render_types()

    def draw(self, state: DecisionState) -> list[TableLine]:
        """Draw the pane for the cursor in ``state``."""
        cursor, width = state.cursor, self._width
        group = cursor if cursor < len(self._groups) else self._shown
        if not self._options:
            shown = self._question.groups[self._shown] if self._question.groups else None
            text = wording.explain_missing_node(shown, self._question.evaluation.design)
            lines = wrap_text(Content(text), width, _NOTE_LINES)
            rows = self._draw_rows(self._groups, group, state, self._height - len(lines) - 1)
            return [*rows, _BLANK, *map(TableLine, lines)]
        current = next(at for at, option in self._options.items() if option.is_current)
        position = cursor if cursor in self._options else current
        node = self._options[position].node
        title = Content.styled(wording.describe_node(node, self._question.basis), "bold")
        bars = [*wrap_text(title, width, 1), *render_bars(node, width)]
        heading, *types = self._types
        room = self._height - len(bars) - 1 - (_NOTE_LINES - (width >= _WIDE))
        if room < _FEWEST_ROWS + 1:
            room, bars = room + len(bars) - 1, bars[:1]
        group_lines = max(min(_FEWEST_ROWS, room - _FEWEST_ROWS), room - len(types))
        groups = self._draw_rows(self._groups, group, state, group_lines)
        types = self._draw_rows(types, position - len(self._groups), state, room - len(groups))
        spare = room - len(groups) - len(types)
        lines_above = list(groups)
        if spare > 1:
            lines_above.append(_BLANK)
        lines_above += map(TableLine, bars)
        if spare > 0:
            lines_above.append(_BLANK)
        lines_above += [heading, *types]
        if spare > 2:
            lines_above.append(_BLANK)
        left = self._height - len(lines_above)
        notes = wrap_text(Content(" ").join(self._fit_notes(position, left)), width, left)
        return [*lines_above, *map(TableLine, notes), *[_BLANK] * (left - len(notes))]

    def _draw_rows(
        self, rows: list[TableLine], around: int, state: DecisionState, height: int
    ) -> list[TableLine]:
        """Return the rows near ``around``. An arrow in the margin says that there are more."""
        shown = find_visible_rows(
            [row.option for row in rows], around, max(1, height), state.visible
        )
        lines, cursor = [], state.cursor
        for index in shown:
            row, margin = rows[index], "↑" if index == shown.start > 0 else " "
            margin = "↓" if index + 1 == shown.stop < len(rows) else margin
            text = Content(CURSOR if row.option == cursor else margin) + row.text
            if row.option == cursor:
                text = text.truncate(self._width, pad=True).stylize_before(CURSOR_LINE)
            lines.append(TableLine(text, row.option))
        return lines

    def _render_groups(self) -> list[TableLine]:
        question, rows = self._question, []
        for position, group in enumerate(question.groups):
            mark, style = (CHOSEN, "bold") if position == self._shown else (OPEN, MUTED)
            cells = wording.list_group_cells(
                group, question.evaluation, is_wide=self._width >= _WIDE
            )
            rows.append([Content.styled(cell, style) for cell in (f"{mark} {group.name}", *cells)])
        if sum(max(map(len, column)) + 2 for column in zip(*rows, strict=True)) > self._width + 1:
            rows = [[name, nodes, *rest] for name, nodes, _limits, *rest in rows]
        lines = align_columns(rows, self._width - 1, right=(len(rows[0]) - 1,)) if rows else []
        lines.append(Content.styled(f"+ {question.choices[len(rows)].label}", MUTED))
        return [TableLine(line, position) for position, line in enumerate(lines)]

    def _render_types(self) -> list[TableLine]:
        rows = [self._list_type_cells(at, option) for at, option in self._options.items()]
        if not rows:
            return []
        names = list(rows[0])
        headings = [Content.styled(name, MUTED) for name in names]
        right = [at for at, name in enumerate(names) if at and name not in ("Limit", "GPU", "")]
        table = [headings, *([Content(cell) for cell in row.values()] for row in rows)]
        heading, *lines = align_columns(table, self._width - 1, right)
        return [TableLine(heading.pad_left(1)), *map(TableLine, lines, self._options)]

    def _list_type_cells(self, position: int, option: TypeOption) -> dict[str, str]:
        """Return the cells of a row by their headings."""
        node, kind, row = option.node, option.node.instance, self._previews.rows.get(position)
        star = f" {RECOMMENDED}" if option.is_recommended else ""
        cells = {"  Instance type": f"{CHOSEN if option.is_current else OPEN} {kind.name}{star}"}
        has_pods, is_wide = self._question.basis is PodBasis.WORKLOAD, self._width >= _WIDE
        if is_wide or not has_pods:
            cells |= {"vCPU": str(kind.vcpus), "GiB": f"{kind.memory_gib.normalize():f}"}
            if any(each.node.whole.gpus for each in self._options.values()):
                cells["GPU"] = (
                    f"{kind.accelerator_count} x {kind.accelerator_name.removeprefix('NVIDIA ')}"
                )
        per, change = ("Monthly per", "Monthly change") if is_wide else ("Per", "Change")
        if has_pods:
            cells["Pods"] = str(node.fill.requests.pods if node.fill else 0)
            cells["Limit"] = wording.name_limit(node)
            cells[f"{per} pod"] = "-" if node.usd_per_pod is None else format_usd(node.usd_per_pod)
        else:
            cells[f"{per} node"] = (
                "?" if node.monthly_usd is None else format_whole_dollars(node.monthly_usd)
            )
        cells |= {"Nodes": "", change: "", "": self._summarize_type(position)}
        if row and row.evaluation and not node.too_large:
            cells["Nodes"] = wording.format_node_count(option.group.name, row.evaluation.design)
            cells[change] = "current" if option.is_current else row.change_text or "same"
        return cells

    def _summarize_type(self, position: int) -> str:
        if (row := self._previews.rows.get(position)) and row.refused:
            return "Not possible"
        if drawback := self._previews.drawbacks.get(position):
            return drawback.summary
        own = next(each.node.instance for each in self._options.values() if each.is_current)
        kind = self._options[position].node.instance
        return "Newer" if kind.name[0] == own.name[0] and kind.generation > own.generation else ""

    def _fit_notes(self, position: int, height: int) -> list[Content]:
        """Return the notes for an instance type, as far as they fit. The help has the caveats."""
        notes = self._explain_type(position)
        option, design = self._options[position], self._question.evaluation.design
        caveats = wording.list_caveats(option.group, option.node, self._question.basis, design)
        notes += (Content.styled(text, MUTED) for text in caveats)
        del notes[count_fitting_texts([note.plain for note in notes], _MAX_NOTE_WORDS) :]
        while (
            notes[1:] and len(wrap_text(Content(" ").join(notes), self._width, height + 1)) > height
        ):
            notes.pop()
        return notes

    def _explain_type(self, position: int) -> list[Content]:
        option, row = self._options[position], self._previews.rows.get(position)
        drawbacks = self._previews.drawbacks
        if row is None:
            return []
        if row.refused:
            return [Content.styled(f"✖ {row.refused}", ERROR)]
        notes = [drawbacks[position].sentence] if position in drawbacks else []
        if not option.is_current:
            notes += (f"New problem: {finding.title}." for finding in row.new_problems[:1])
            if cluster_exists(self._question.evaluation.design):
                notes.append("Another instance type replaces the group's nodes.")
        elif not notes and (best := self._previews.recommended) and best != position:
            name = self._options[best].node.instance.name
            notes = [f"{RECOMMENDED} {name} costs the least in total among the suitable types."]
        elif not notes and self._question.basis is PodBasis.WORKLOAD:
            notes = self._explain_cheapest_per_pod(position)
        return [Content(note) for note in notes]

    def _explain_cheapest_per_pod(self, current: int) -> list[str]:
        prices = {at: usd for at, each in self._options.items() if (usd := each.node.usd_per_pod)}
        if current not in prices:
            return []
        cheapest = min(prices, key=prices.__getitem__)
        if prices[cheapest] == prices[current]:
            return ["None of these types costs less per pod."]
        name = self._options[cheapest].node.instance.name
        if drawback := self._previews.drawbacks.get(cheapest):
            return [f"Why not {name}, which costs less per pod? {drawback.sentence}"]
        return [f"{name} costs the least per pod."]
