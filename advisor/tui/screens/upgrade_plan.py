"""The dialog with the Kubernetes upgrade plan."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from textual.app import ComposeResult
from textual.containers import VerticalScroll
from textual.content import Content
from textual.geometry import Size
from textual.widget import Widget
from textual.widgets import Static

from advisor.actions.upgrade.plan import UpgradeResult, plan_design_upgrade, plan_upgrade
from advisor.availability import Parameters
from advisor.errors import AdvisorError
from advisor.report.layout.screen import Screen
from advisor.report.upgrade import upgrade_text
from advisor.tui.rendering.theme import WARNING
from advisor.tui.screens.dialogs import Reading

if TYPE_CHECKING:
    from advisor.tui import WizardContext
    from advisor.tui.editing.open_design import OpenDesign

_OMITS_CHANGES: Final = (
    "▲ This plan leaves out your pending changes, including new node group names. Write and "
    "apply those changes before you upgrade."
)


class _PlanText(Widget):
    """The report wraps its lines, so it is rendered again for each width."""

    DEFAULT_CSS = "_PlanText { height: auto; padding: 0 1 0 0; }"

    def __init__(self, result: UpgradeResult) -> None:
        super().__init__()
        self._result = result
        self._texts: dict[int, Content] = {}

    def _wrap_plan(self, width: int) -> Content:
        if width not in self._texts:
            screen = Screen(width, has_details=True)
            lead = screen.wrap(f"On the command line: {self._result.upgrade_command()}")
            self._texts[width] = Content("\n".join((*lead, "", upgrade_text(self._result, screen))))
        return self._texts[width]

    def get_content_height(self, container: Size, viewport: Size, width: int) -> int:
        return self._wrap_plan(width).get_height({}, width)

    def render(self) -> Content:
        return self._wrap_plan(self.size.width)


class UpgradePlanDialog(Reading):
    """The plan of ``k8s-advisor upgrade``, with its details."""

    def __init__(self, result: UpgradeResult, *, omits_changes: bool) -> None:
        super().__init__("Kubernetes upgrade plan", Content())
        self._result, self._omits_changes = result, omits_changes

    def compose_body(self) -> ComposeResult:
        """Create the plan."""
        if self._omits_changes:
            yield Static(Content.styled(_OMITS_CHANGES, WARNING))
        yield VerticalScroll(_PlanText(self._result))


def build_upgrade_plan_dialog(
    work: OpenDesign, opening: WizardContext, target: str | None
) -> Reading:
    """Build a dialog with the plan up to version ``target``, or the reason there is none."""
    try:
        if work.cluster:
            cluster = work.cluster.reading.cluster
            result = plan_upgrade(cluster, to=target, root=cluster.options.root)
        else:
            parameters = opening.parameters or Parameters.bundled()
            evaluation = work.session.evaluation
            result = plan_design_upgrade(evaluation, opening.catalog, parameters, target)
    except AdvisorError as problem:
        return Reading(
            "Cannot plan a Kubernetes upgrade", Content(f"{problem.message}\n{problem.hint}")
        )
    return UpgradePlanDialog(result, omits_changes=bool(work.cluster) and not work.is_saved)
