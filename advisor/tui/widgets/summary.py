"""The widgets that keep a design's cost and requirements in view."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Final

from textual.content import Content
from textual.geometry import Size
from textual.reactive import reactive
from textual.widget import Widget

from advisor.tui.messages import ViewChosen
from advisor.tui.summary import render_summary, render_summary_line
from advisor.tui.unbound import has_key
from advisor.tui.widgets.lines import LinesWidget
from advisor.tui.wrapping import cut_text

if TYPE_CHECKING:
    from textual.screen import Screen

    from advisor.tui.displayed import Evaluation

_MAX_WIDTH: Final = 76
"""In a wider pane, a result is too far from its name."""


class _WithFitKey(Widget):
    """Knows the key that fits the budget again, while that key works."""

    fit_key = reactive("", init=False)

    def on_mount(self) -> None:
        self.screen.bindings_updated_signal.subscribe(self, self._update_fit_key)
        self._update_fit_key(self.screen)

    def _get_fit_key(self, evaluation: Evaluation) -> str:
        """The key acts on the open design, so a preview does not offer it."""
        return self.fit_key if evaluation is getattr(self.screen, "shown", None) else ""

    def _update_fit_key(self, screen: Screen[Any]) -> None:
        keys = []
        if getattr(screen, "can_fit_budget", False):  # listing the bindings is slow
            bindings = (each.binding for each in screen.active_bindings.values())
            keys = [each for each in bindings if each.id == "design.fit_budget" and has_key(each)]
        self.fit_key = self.app.get_key_display(keys[0]) if keys else ""


class SummaryPane(LinesWidget, _WithFitKey):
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

    def _watch_fit_key(self) -> None:
        self.redraw()

    def lay_out(self, size: Size) -> list[Content]:
        """Return the figures that fit."""
        return render_summary(
            self._evaluation,
            min(size.width, _MAX_WIDTH),
            size.height,
            with_findings=self._with_findings,
            fit_key=self._get_fit_key(self._evaluation),
        )

    def on_click(self) -> None:
        """Open the table of all scenarios."""
        self.call_later(self.run_action, "screen.scenarios")


class SummaryBar(_WithFitKey):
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
        line = self._label + render_summary_line(
            self._evaluation, room, fit_key=self._get_fit_key(self._evaluation)
        )
        for position, phrase in enumerate(self._change):
            text = Content.styled(f"{' · ' if position else '   '}{phrase}", "$text-secondary")
            if line.cell_length + text.cell_length > self.size.width:
                break
            line += text
        return cut_text(line, self.size.width)

    def on_click(self) -> None:
        """Open the Problems view."""
        self.post_message(ViewChosen("problems"))
