"""Lays out the IAM roles as a table, with the ARN of the highlighted one."""

from __future__ import annotations

from typing import Final

from textual.content import Content

from advisor.model.sections.company import RoleAccess
from advisor.model.values.arns import parse_iam_arn
from advisor.tui.decision.scrolling import find_visible_rows
from advisor.tui.decision.state import DecisionState
from advisor.tui.decision.table import TableLine
from advisor.tui.questions.question import WizardQuestion
from advisor.tui.rendering.theme import CURSOR, CURSOR_LINE, ERROR, KEY, MUTED
from advisor.tui.rendering.wrapping import wrap_text

_HEADINGS: Final = ("Role", "Account", "Access", "Namespaces")
_GAP: Final = "  "
_NARROWEST_SCOPE: Final = 13
_DETAIL_LINES: Final = 3


class RolesLayout:
    """The table at one size. It scrolls with the cursor."""

    def __init__(
        self, question: WizardQuestion, state: DecisionState, width: int, height: int
    ) -> None:
        self._roles: list[RoleAccess] = [choice.value for choice in question.choices]
        self._width = width
        problem = Content.styled(f"✖ {state.problem}", ERROR)
        self._lead = wrap_text(problem, width, 2, indent=2) if state.problem else []
        self._table_height = max(1, height - len(self._lead) - 1 - _DETAIL_LINES)

    def draw(self, state: DecisionState) -> list[TableLine]:
        """Draw the pane for the cursor in ``state``."""
        if not self._roles:
            offer = Content.styled(
                "Optional. Add the roles that people or pipelines log in with.", MUTED
            )
            return [TableLine(line) for line in (*self._lead, *wrap_text(offer, self._width, 2))]
        heading, *rows = self._render_rows()
        shown = find_visible_rows(range(len(rows)), state.cursor, self._table_height, state.visible)
        if len(shown) < len(rows):
            place = Content(f" {state.cursor + 1}/{len(rows)}")
            heading = heading.truncate(self._width - len(place) - len(_GAP), pad=True) + place
        lines = [*map(TableLine, self._lead), TableLine(Content(_GAP) + heading.stylize(MUTED))]
        for position in shown:
            row = Content(_GAP) + rows[position]
            if position == state.cursor:
                row = Content.assemble((f"{CURSOR} ", KEY), rows[position]).stylize(CURSOR_LINE)
            lines.append(TableLine(row, position))
        return [*lines, *map(TableLine, self._render_details(self._roles[state.cursor]))]

    def _render_details(self, role: RoleAccess) -> list[Content]:
        """The table shows only the name, and can cut the namespaces."""
        scope = f" in {', '.join(role.namespaces)}" if role.namespaces else ""
        text = Content.styled(role.arn + scope, MUTED)
        return [Content(), *wrap_text(text, self._width, _DETAIL_LINES - 1)]

    def _render_rows(self) -> list[Content]:
        table = [_HEADINGS, *map(_list_cells, self._roles)]
        name, account, access, _ = (max(map(len, column)) for column in zip(*table, strict=True))
        room = self._width - len(_GAP) * len(_HEADINGS) - account - access
        name = max(1, min(name, room - _NARROWEST_SCOPE))
        widths = (name, account, access, max(1, room - name))
        return [
            Content(_GAP).join(
                Content(cell).truncate(width, ellipsis=True, pad=True)
                for cell, width in zip(cells, widths, strict=True)
            )
            for cells in table
        ]


def _list_cells(role: RoleAccess) -> tuple[str, str, str, str]:
    arn = parse_iam_arn(role.arn)
    assert arn is not None, "the design has validated it"
    return arn.name, arn.account, role.permissions.value, ", ".join(role.namespaces) or "all"
