"""Lays out options that have written trade-offs, with one line and two phrases for each."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from textual.content import Content

from advisor.scenarios import Outcome
from advisor.tui.decision.consequences import (
    NEW_CLUSTER,
    NO_EXTERNAL_ETCD,
    describe_switch,
    gives_up_external_etcd,
    leads_to_stack,
)
from advisor.tui.decision.table import ASSUMED, GAP, MAX_ROW_HEIGHT, Column, OptionTable
from advisor.tui.questions.question import QuestionChoice
from advisor.tui.rendering.theme import ERROR, MUTED, WARNING, render_finding_counts
from advisor.tui.rendering.wrapping import cut_text

if TYPE_CHECKING:
    from advisor.recommend import OptionRow

_LABEL_WIDTH: Final = 27


class TradeOffTable(OptionTable):
    """The options with their price, what they are good for and their drawback.

    A column that does not fit whole is left to the details of the highlighted option.
    """

    @property
    def _label_width(self) -> int:
        return _LABEL_WIDTH

    @property
    def _notes_heading(self) -> str:
        return "Drawback"

    def _render_label(self, position: int, choice: QuestionChoice) -> Content:
        label = super()._render_label(position, choice)
        switch = "" if choice.needs else describe_switch(self._previews.rows.get(position))
        return label + Content.styled(f" ({switch})", MUTED) if switch else label

    def _add_columns(self, *, wrap_headings: bool) -> None:
        choices = self._question.choices
        merits = {at: Content(c.written.good_for) for at, c in enumerate(choices) if c.written}
        good_for = Column("Good for", merits)
        costs = [*self._list_costs(), *self._list_tolerances()]
        by_scenario = self._build_scenario_columns(wrap_headings=wrap_headings)
        scenarios = list(by_scenario.values())
        self._columns += self._list_setups()
        drawbacks = max(self._list_notes(at)[0].cell_length for at in merits)
        room = self._notes_width - drawbacks - sum(column.width + GAP for column in costs)
        shown = [*costs]

        def add_fitting(group: Sequence[Column]) -> None:
            """In a group, a column makes sense only beside the earlier ones."""
            nonlocal room
            for column in (each for each in group if each not in shown):
                if column.width + GAP > room:
                    return
                shown.append(column)
                room -= column.width + GAP

        add_fitting(scenarios[:1])
        add_fitting([good_for])
        nodes = self._list_node_columns(room)
        add_fitting(nodes)
        add_fitting(scenarios)
        self._columns += [c for c in (*nodes, *costs, *scenarios, good_for) if c in shown]
        self._scenarios_in_notes -= {name for name, c in by_scenario.items() if c in shown}

    def _build_notes(self, choice: QuestionChoice, row: OptionRow | None) -> list[Content]:
        if choice.written is None:  # a retired option that the design still has
            return super()._build_notes(choice, row)
        if choice.chosen and self._question.assumed:
            return [Content.styled(ASSUMED, WARNING)]
        if choice.needs:
            return [Content.styled(f"Needs {choice.needs}", WARNING)]
        if row is not None and row.refused:
            return [Content.styled("✖ Not possible in this design", ERROR)]
        if row is not None and row.replaces_cluster:
            return [Content.styled(NEW_CLUSTER, WARNING)]
        if row is not None and gives_up_external_etcd(row):
            return [Content.styled(NO_EXTERNAL_ETCD, WARNING)]
        misses_goal = row is not None and _misses_goal(row)
        drawback = Content.styled(choice.written.drawback, ERROR if misses_goal else "")
        if findings := self._list_standing_findings(choice) or (row and row.caused_problems):
            # The drawback need not be what the findings are about, so they are counted after it.
            worst = (each for each in findings if each.severity is findings[0].severity)
            return [Content.assemble(drawback, " ", render_finding_counts(worst))]
        if misses_goal:
            return [drawback + Content.styled(" ✖", ERROR)]
        if row is not None and (row.removes or leads_to_stack(row)):
            return [Content.styled(f"▲ {drawback.plain}", WARNING)]
        return [drawback]

    def _abbreviate(self, position: int) -> Content:
        """The summary of an option names its merit, which must not stand under "Drawback"."""
        if self._question.choices[position].written is None:
            return super()._abbreviate(position)
        return cut_text(self._list_notes(position)[0], max(1, self._notes_width))

    def _limit_row_height(self, position: int, usual: int) -> int:
        if self._question.choices[position].written is None:
            return usual
        return MAX_ROW_HEIGHT if self._fits_only_below(position) else 1


def _misses_goal(row: OptionRow) -> bool:
    """Return whether an option causes an outage in a scenario that the design must survive."""
    required = {result.scenario.id for result in row.baseline.scenarios.required}
    return any(
        change.worse and change.after.outcome is Outcome.DOWN and change.scenario.id in required
        for change in row.scenario_changes
    )
