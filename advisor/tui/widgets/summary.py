"""The pane that keeps a design's cost and requirements in view."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from textual.content import Content
from textual.geometry import Size

from advisor.tui.rendering.summary import render_summary
from advisor.tui.widgets.lines import LinesWidget

if TYPE_CHECKING:
    from advisor.tui.displayed import Evaluation

_MAX_WIDTH: Final = 76
"""In a wider pane, a result is too far from its name."""


class SummaryPane(LinesWidget):
    """The cost, the requirements, the failure scenarios and the findings, as far as they fit."""

    def __init__(
        self, evaluation: Evaluation, *, with_findings: bool = True, with_exclusions: bool = True
    ) -> None:
        super().__init__(id="requirements", classes="pane")
        self._with_findings, self._with_exclusions = with_findings, with_exclusions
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
            with_exclusions=self._with_exclusions,
        )

    def on_click(self) -> None:
        """Open the table of all scenarios."""
        self.call_later(self.run_action, "screen.scenarios")
