"""The architecture picture that follows the cursor of the option table."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from textual import events
from textual.content import Content
from textual.geometry import Size

from advisor.decisions import Step, find_decision_by_path
from advisor.report.architecture import Architecture, model
from advisor.report.architecture.zone_failure import mark_zone_failure
from advisor.report.wording.totals import format_exclusions
from advisor.scenarios import ScenarioId
from advisor.tui.messages import PartChosen
from advisor.tui.picture.targets import TARGET, highlight_target
from advisor.tui.rendering.theme import CURSOR_LINE, ERROR, MUTED
from advisor.tui.widgets.architecture import ArchitecturePicture, describe_for_pane
from advisor.tui.widgets.borders import set_border_subtitle, set_border_title

if TYPE_CHECKING:
    from advisor.plan.addresses.table import AddressTable
    from advisor.scenarios.outcomes import Impact
    from advisor.tui.displayed import Evaluation
    from advisor.tui.questions.field_lookup import QuestionLocation

_SUBJECTS: Final = {
    Step.CONTROL_PLANE: model.CONTROL_PLANE,
    Step.ETCD: model.ETCD,
    Step.NETWORK: model.NAT,
    Step.INGRESS: model.INGRESS_BALANCER,
}
_ADDRESS_QUESTIONS: Final = frozenset(
    {"vpc", "vpc-range", "subnets", "secondary-ranges", "peer-ranges", "ip-family", "pod-range",
     "pod-subnet-range", "service-range", "custom-networking", "prefix-delegation"}
)  # fmt: skip


class PreviewPicture(ArchitecturePicture):
    """Draws the design that an option leads to against the current one, with or without an AZ."""

    def __init__(self, evaluation: Evaluation, widget_id: str = "picture") -> None:
        super().__init__(id=widget_id, classes="pane")
        self._current = self._previewed = evaluation
        self._option = ""
        self._step = Step.WHERE
        self._baseline: Architecture | None = None
        self._failures = 0
        """How often the user has asked to fail an AZ since all were last up."""
        self._is_suggested = False
        self._wants_addresses = False
        self._addresses: AddressTable | None = None
        self._titles = [Content()]
        """The title, from its shortest form to its longest."""
        self._hovered = ""
        """The key of the part under the mouse pointer."""

    @property
    def has_failure(self) -> bool:
        """Whether an AZ is down."""
        return bool(self._failures)

    def preview(
        self,
        current: Evaluation,
        previewed: Evaluation,
        option: str,
        step: Step,
        question: str = "",
    ) -> None:
        """Draw ``previewed``, which results from selecting ``option`` in the current design."""
        wants_addresses = question in _ADDRESS_QUESTIONS
        if current is not self._current:
            self._baseline = None
        elif (
            self._baseline
            and previewed is self._previewed
            and (option, step, wants_addresses) == (self._option, self._step, self._wants_addresses)
        ):
            return
        self._current, self._previewed, self._option = current, previewed, option
        self._step, self._wants_addresses = step, wants_addresses
        self._draw()

    def suggest_failure(self, *, is_wanted: bool) -> None:
        """Fail the worst AZ or restore it, unless the user has chosen a failure."""
        if is_wanted != self.has_failure and (is_wanted or self._is_suggested):
            self._failures, self._is_suggested = int(is_wanted), is_wanted
            self._draw()

    def fail_next_zone(self) -> None:
        """Fail the AZ whose loss is worst, then each of the others, and then none."""
        self._is_suggested = False
        self._failures = (self._failures + 1) % (len(self._previewed.design.placement.zones) + 1)
        self._draw()

    def restore_zones(self) -> None:
        """End the failure."""
        self._failures = 0
        self._draw()

    def lay_out(self, size: Size) -> list[Content]:
        """Return the lines of the address plan or of the architecture."""
        if self._addresses is None:
            lines = super().lay_out(size)
            if self._locate_question(self._hovered) is None:
                return lines
            return [highlight_target(line, self._hovered, CURSOR_LINE) for line in lines]
        from advisor.tui.picture.addresses import render_address_plan

        return render_address_plan(self._addresses, size.width, size.height)

    def _draw(self) -> None:
        self._hover("")  # another part may now be under the pointer
        self.set_class(self.has_failure, "-failing")
        before, self._addresses = self._addresses, None
        if self._wants_addresses and not self._failures:
            self._draw_addresses()
        if self._addresses is None:
            self._draw_architecture()
        if self._addresses != before:
            self.redraw()

    def _draw_addresses(self) -> None:
        from advisor.plan.addresses.table import (  # not for the first paint
            TITLE,
            build_address_table,
        )
        from advisor.tui.picture.addresses import LEGEND

        previewed = self._previewed
        self._addresses = build_address_table(previewed.design, previewed.scenarios.catalog)
        is_current = previewed is self._current
        self.border_title = Content(TITLE if is_current else f"{TITLE}: {self._option}")
        self.border_subtitle = LEGEND

    def _draw_architecture(self) -> None:
        baseline = self._baseline = self._baseline or describe_for_pane(self._current)
        is_current = self._previewed is self._current
        architecture = baseline if is_current else describe_for_pane(self._previewed)
        self._titles = [Content("Architecture" if is_current else f"Preview: {self._option}")]
        if self._failures:
            scenarios = self._previewed.scenarios
            worst = scenarios[ScenarioId.ZONE].zone
            zones = sorted(self._previewed.design.placement.zones, key=lambda name: name != worst)
            zone = zones[min(self._failures, len(zones)) - 1]
            result = scenarios.fail_zone(zone)
            result = result._replace(workloads=_name_missing_answer(result.workloads))
            architecture = mark_zone_failure(architecture, zone, result)
            failure = Content.styled(f" · ✖ {architecture.failure}", ERROR)
            self._titles.append(self._titles[0] + failure)
        elif exclusions := format_exclusions(self._previewed.bill):
            note = Content.styled(f" · costs {exclusions}", f"not bold {MUTED}")
            self._titles.append(self._titles[0] + note)
        self._draw_border()
        subject = _SUBJECTS.get(self._step, "")
        self.show_architecture(architecture, baseline, subject)

    def _draw_border(self) -> None:
        if self._addresses is not None:
            return
        room = self.size.width - 2
        fitting = [title for title in self._titles if title.cell_length <= room]
        set_border_title(self, fitting[-1] if fitting else self._titles[0])
        found = self._locate_question(self._hovered)
        set_border_subtitle(self, Content(f"Click to open {found[1]}" if found else ""))

    def _locate_question(self, key: str) -> tuple[QuestionLocation, str] | None:
        if not key:
            return None
        from advisor.tui.picture.part_questions import locate_part_question  # only for the mouse

        return locate_part_question(key, self._current.design)

    def _hover(self, key: str) -> None:
        if key != self._hovered:
            self._hovered = key
            self.styles.pointer = "pointer" if self._locate_question(key) else "default"
            self._draw_border()
            self.redraw()

    def on_resize(self) -> None:
        """Show the title that fits."""
        self._draw_border()

    def on_mouse_move(self, event: events.MouseMove) -> None:
        """Highlight the part under the pointer, and name its question."""
        self._hover(event.style.meta.get(TARGET, ""))

    def on_leave(self) -> None:
        """Remove the highlight."""
        self._hover("")

    def on_click(self, event: events.Click) -> None:
        """Open the question of the clicked part."""
        if found := self._locate_question(event.style.meta.get(TARGET, "")):
            self.post_message(PartChosen(found[0]))


def _name_missing_answer(impact: Impact) -> Impact:
    """Name an unknown value as its question does, rather than by its field."""
    decision = find_decision_by_path(impact.missing_field) if impact.missing_field else None
    return impact._replace(cause=f'set "{decision.title}"') if decision else impact
