"""Simulates the failures that the user selects in the Topology view."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final

from advisor.availability import describe_minutes
from advisor.errors import AdvisorError
from advisor.report.architecture import build_architecture
from advisor.report.text import capitalize_first
from advisor.tui.widgets.topology import FailureImpactDisplay

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.model.design import Design
    from advisor.session import Session
    from advisor.tui import WizardContext

_PARTS: Final = {"zone": "zone:", "node": "node:", "gateway": "nat:", "api": "api"}


class FailureSimulation:
    """The simulated failures: at most one AZ, one node, one NAT gateway and the API."""

    def __init__(self, session: Session, opening: WizardContext) -> None:
        self._session = session
        self._opening = opening
        self._lost: dict[str, str] = {}
        self._known: tuple[Design, tuple[str, ...], FailureImpactDisplay] | None = None
        self.fix: Mapping[str, Any] = {}
        """The changes of the first suggested fix. Empty if there is none."""

    def fail_next_component(self, kind: str) -> None:
        """Fail the next component of this kind instead of the current one, or none at the end."""
        from advisor.topology import failure_graph  # most views draw no graph

        graph = failure_graph(self._session.design, self._opening.catalog)
        parts = [name for name in graph.parts if name.startswith(_PARTS[kind])]
        if kind == "api":
            parts = ["api"]  # the API as a whole, regardless of cause
        if kind == "node":
            parts = [
                name for name in parts if name.endswith("/1")
            ]  # the other nodes are equivalent
        before = self._lost.pop(kind, "")
        following = parts[parts.index(before) + 1 :] if before in parts else parts
        if following:
            self._lost[kind] = following[0]

    def restore(self) -> bool:
        """Clear all simulated failures and return whether there were any."""
        lost, self._lost = bool(self._lost), {}
        return lost

    def report(self, evaluation: Evaluation) -> FailureImpactDisplay:
        """Return the impact of the simulated failures on the current design."""
        lost = tuple(self._lost.values())
        if self._known is None or self._known[:2] != (evaluation.design, lost):
            self.fix = {}
            found = self._compute_impact(evaluation, lost) if lost else FailureImpactDisplay()
            self._known = (evaluation.design, lost, found)
        return self._known[2]

    def _compute_impact(
        self, evaluation: Evaluation, lost: tuple[str, ...]
    ) -> FailureImpactDisplay:
        from advisor.report.whatif import format_mitigation
        from advisor.whatif import find_mitigations, simulate_failure

        catalog = self._opening.catalog
        try:
            found = simulate_failure(evaluation, lost)
        except AdvisorError:  # an edit removed the failed component
            self._lost.clear()
            return FailureImpactDisplay()
        lasting = f" for {describe_minutes(found.hours * 60)}" if found.hours else ""
        helping = find_mitigations(found, evaluation, catalog, self._session.evaluate)
        if helping:
            self.fix = helping[0].changes
        return FailureImpactDisplay(
            title=capitalize_first(
                f"{', '.join(part.title for part in found.lost)} down at peak load{lasting}"
            ),
            states=tuple((state.label, state.impact.outcome, state.said) for state in found.states),
            help=format_mitigation(helping[0]) if helping else "",
            architecture=replace(build_architecture(evaluation, found), outcomes=()),
        )
