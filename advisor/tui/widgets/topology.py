"""The Topology view: the architecture in full, and the impact of simulated failures."""

from __future__ import annotations

from dataclasses import dataclass
from typing import ClassVar, Final

from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import VerticalScroll
from textual.content import Content

from advisor.report.architecture import Architecture, describe_architecture
from advisor.report.scenarios import name_failure
from advisor.scenarios import Outcome, ScenarioId
from advisor.tui.displayed import Evaluation
from advisor.tui.messages import LossFixWanted, LossWanted
from advisor.tui.outcomes import OUTCOME_SYMBOLS, render_outcome
from advisor.tui.theme import MUTED
from advisor.tui.widgets.architecture import ArchitecturePicture
from advisor.tui.widgets.detail_list import truncate_text
from advisor.tui.widgets.fluid import Fluid

_RESTORE: Final = "   Esc: reset"
_SCENARIO_KEYS: Final = {
    "z": ScenarioId.ZONE,
    "n": ScenarioId.NODE,
    "g": ScenarioId.NAT_GATEWAY,
}


@dataclass(frozen=True, slots=True)
class FailureImpactDisplay:
    """The impact of a simulated failure. Empty if no failure is simulated."""

    title: str = ""
    states: tuple[tuple[str, Outcome, str], ...] = ()
    """For each capability: its label, its outcome and an explanation."""
    help: str = ""
    """The most effective fix, with its cost."""
    architecture: Architecture | None = None
    """The architecture with what the failure takes down."""


def render_failure_impact(
    loss: FailureImpactDisplay, evaluation: Evaluation, width: int
) -> Content:
    """Render the simulated failure, its impact and the fix, or else the scenarios to simulate."""
    if not loss.title:
        lines = []
        for key, scenario in _SCENARIO_KEYS.items():
            result = evaluation.scenarios[scenario]
            name = f" {name_failure(result.scenario):<25}"
            verdict = render_outcome(result).truncate(18, pad=True)
            line = Content.assemble(
                (key, "bold $text-primary"), name, verdict, (result.cause, MUTED)
            )
            lines.append(line.truncate(width, ellipsis=True))
        keys = "Press a key to simulate the failure, again for the next one, or i for the API."
        return Content("\n").join([*lines, Content.styled(truncate_text(keys, width), MUTED)])
    title = f"{truncate_text(loss.title, width - len(_RESTORE))}"
    lines = [Content.assemble((title, "bold $text-warning"), (_RESTORE, MUTED))]
    for name, outcome, said in loss.states:
        if outcome is not Outcome.UNAFFECTED:
            symbol, style = OUTCOME_SYMBOLS[outcome]
            text = truncate_text(said, width - 15)
            lines.append(Content.assemble((f"{symbol} ", style), (f"{name:<12} ", "bold"), text))
    healthy = [name for name, outcome, _ in loss.states if outcome is Outcome.UNAFFECTED]
    serving = ", ".join(healthy)
    if serving:
        lines.append(
            Content.assemble(
                ("✓ ", "$text-success"), truncate_text(f"Healthy: {serving}", width - 2)
            )
        )
    if loss.help:
        fix = truncate_text(f"Fix (x): {loss.help}", width - 2)
        lines.append(Content.assemble(("+ ", "$text-primary"), fix))
    elif len(healthy) == len(loss.states):
        lines.append(Content.styled("  The design tolerates this failure.", MUTED))
    return Content("\n").join(lines)


class TopologyView(VerticalScroll, can_focus=True):
    """Shows the topology diagram and the impact of simulated failures."""

    ALLOW_SELECT = False

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("z", "lose('zone')", "Simulate AZ failure", show=False, id="topology.zone"),
        Binding("n", "lose('node')", "Simulate node failure", show=False, id="topology.node"),
        Binding(
            "g",
            "lose('gateway')",
            "Simulate NAT gateway failure",
            show=False,
            id="topology.gateway",
        ),
        Binding("i", "lose('api')", "Simulate API failure", show=False, id="topology.api"),
        Binding("x", "fix", "Apply fix", id="topology.fix"),
    ]

    def __init__(self, *, id: str) -> None:  # noqa: A002 - textual's name for it
        super().__init__(id=id)
        self._loss = FailureImpactDisplay()
        self._lines = Fluid(id="loss")
        self._picture = ArchitecturePicture(id="topology-picture")

    def compose(self) -> ComposeResult:
        """Create the failure summary and the diagram."""
        yield self._lines
        yield self._picture

    def show(self, evaluation: Evaluation, loss: FailureImpactDisplay) -> None:
        """Show the design's architecture with ``loss`` applied."""
        self._loss = loss
        self._lines.show(lambda width: render_failure_impact(loss, evaluation, width))
        self._picture.show_architecture(loss.architecture or describe_architecture(evaluation))
        self.refresh_bindings()

    def take_focus(self) -> None:
        """Take the focus so that the arrow keys scroll."""
        self.focus()

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Enable the fix action only if a fix is suggested."""
        return bool(self._loss.help) if action == "fix" else True

    def action_lose(self, kind: str) -> None:
        """Simulate the failure of the next component of this kind."""
        self.post_message(LossWanted(kind))

    def action_fix(self) -> None:
        """Request the suggested fix."""
        self.post_message(LossFixWanted())
