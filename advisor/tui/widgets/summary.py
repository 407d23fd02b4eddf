"""The widgets that keep a design's cost and requirements in view."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from textual.content import Content
from textual.geometry import Size
from textual.widget import Widget

from advisor.tui.messages import ViewChosen
from advisor.tui.summary import render_summary, render_summary_line
from advisor.tui.widgets.lines import LinesWidget
from advisor.tui.wrapping import cut_text

if TYPE_CHECKING:
    from advisor.tui.displayed import Evaluation

_MAX_WIDTH: Final = 76
"""In a wider pane, a result is too far from its name."""


class SummaryPane(LinesWidget):
    """The cost, the requirements, the failure scenarios and the findings, as far as they fit."""

    def __init__(self, evaluation: Evaluation, *, with_findings: bool = True) -> None:
        super().__init__(id="requirements", classes="pane")
        self._with_findings = with_findings
        self.border_title = "Requirements"
        self._evaluation = evaluation

    def show(self, evaluation: Evaluation) -> None:
        """Draw the figures of ``evaluation``."""
        if evaluation is not self._evaluation:
            self._evaluation = evaluation
            self.redraw()

    def lay_out(self, size: Size) -> list[Content]:
        """Return the figures that fit."""
        return render_summary(
            self._evaluation,
            min(size.width, _MAX_WIDTH),
            size.height,
            with_findings=self._with_findings,
        )

    def on_click(self) -> None:
        """Open the table of all scenarios."""
        self.call_later(self.run_action, "screen.scenarios")


class SummaryBar(Widget):
    """The cost and the requirements on one line, wherever the summary pane is not shown."""

    def __init__(self, evaluation: Evaluation) -> None:
        super().__init__(id="summary")
        self._evaluation = evaluation
        self._change: tuple[str, ...] = ()
        self._label = Content()

    def show(
        self, evaluation: Evaluation, change: tuple[str, ...] = (), *, is_preview: bool = False
    ) -> None:
        """Draw the figures of ``evaluation``. ``change`` is the effect of the last edit."""
        self._evaluation, self._change = evaluation, change
        self._label = Content.styled("Preview: " if is_preview else "", "$text-secondary")
        self.refresh()

    def render(self) -> Content:
        """Render the figures, followed by the effects of the last change that fit whole."""
        room = self.size.width - self._label.cell_length
        line = self._label + render_summary_line(self._evaluation, room)
        for position, phrase in enumerate(self._change):
            text = Content.styled(f"{' · ' if position else '   '}{phrase}", "$text-secondary")
            if line.cell_length + text.cell_length > self.size.width:
                break
            line += text
        return cut_text(line, self.size.width)

    def on_click(self) -> None:
        """Open the Problems view."""
        self.post_message(ViewChosen("problems"))
