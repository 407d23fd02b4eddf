"""The form that starts a new design: five questions, and more settings behind one key."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from ipaddress import ip_network
from pathlib import Path
from typing import Any, ClassVar, Final

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Vertical, VerticalScroll
from textual.content import Content
from textual.message import Message
from textual.suggester import Suggester
from textual.widgets import Input, RadioSet, Select, Static

from advisor import decisions
from advisor.actions.new_design import DEFAULT_NAME, NewDesignAnswers
from advisor.errors import AdvisorError
from advisor.explore.requirements import NetworkAccess
from advisor.model.design import Design
from advisor.model.vocabulary import Environment, Purchase, ScenarioId, Tool
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.scenarios import load_scenarios
from advisor.session import apply_changes
from advisor.store.files import validate_design_name
from advisor.tui.screens.file_picker import complete_common_prefix, list_path_completions
from advisor.tui.widgets.form import ChoiceField, Field, FormRow, ListField, NumberField, TextField

_TOOLS: Final = (
    Tool.EKSCTL,
    Tool.CLOUDFORMATION,
    Tool.TERRAFORM,
    Tool.KOPS,
    Tool.CAPA,
    Tool.KUBEADM,
)
_MORE: Final = "-more"


def _build_question_rows(regions: Mapping[str, str], region: str) -> Iterator[FormRow]:
    yield FormRow(
        "Environment",
        "Production and staging must survive the loss of an Availability Zone (AZ). "
        "Production also keeps backups in another Region.",
        ChoiceField("environment", {value.capitalize(): value for value in Environment}),
    )
    manifests = TextField("manifests", _parse_manifest_path, placeholder="path to manifests")
    manifests.suggester = _PathSuggester(use_cache=False, case_sensitive=True)
    yield FormRow(
        "Size",
        "How many pods run at once? To use real requests instead, press Tab and enter a file or "
        "folder of manifests.",
        NumberField("pods", 1, 150_000, value="100", whole=True),
        "pods, or",
        manifests,
    )
    yield FormRow(
        "Budget",
        "The most that the cluster may cost, in US dollars at list price. Leave it empty for no "
        "limit.",
        NumberField("budget_usd", 1, 10**9, placeholder="no limit", whole=True),
        "USD per month",
    )
    yield FormRow(
        "Region",
        "Prices and instance types depend on the Region. Type its name or city to change it.",
        ListField("region", regions, region),
    )
    yield FormRow(
        "Network",
        "Public: the API and ingress face the internet. Private: both are internal. Isolated: "
        "also no internet egress.",
        ChoiceField("network", {value.capitalize(): value for value in NetworkAccess}),
    )


def _build_setting_rows() -> Iterator[FormRow]:
    tools = {decisions.label("provisioner.tool", tool): tool for tool in _TOOLS}
    commitments = {decisions.label("control_plane.purchase", value): value for value in Purchase}
    scenarios = {
        scenario.title: scenario.id
        for scenario in load_scenarios().values()
        if scenario.id is not ScenarioId.ZONE
    }
    yield FormRow(
        "Name",
        "The name of the design and of its cluster.",
        TextField("name", _parse_name, DEFAULT_NAME),
    )
    yield FormRow(
        "Tool",
        "Show only designs that this tool can create.",
        ListField("tool", {"Any": None, **tools}, None),
    )
    yield FormRow(
        "Requests",
        "The total CPU and memory requests of all pods. Manifests replace these totals.",
        NumberField("vcpus", 0.01, 10**6, placeholder="estimate"),
        "vCPUs",
        NumberField("memory_gib", 0.01, 10**7, placeholder="estimate"),
        "GiB",
    )
    yield FormRow(
        "Largest pod",
        "The requests of the largest pod, which must fit on one node.",
        NumberField("largest_pod_vcpus", 0.01, 100_000, placeholder="average"),
        "vCPUs",
        NumberField("largest_pod_gib", 0.01, 100_000, placeholder="average"),
        "GiB",
    )
    yield FormRow(
        "Peak",
        "The nodes are sized for the peak demand.",
        NumberField("peak_factor", 1, 100, value="1.5"),
        "times the requests",
    )
    yield FormRow(
        "Running time",
        "Worker nodes scale to zero for the rest of the week.",
        NumberField("hours_per_week", 1, HOURS_PER_WEEK, value=str(HOURS_PER_WEEK), whole=True),
        "hours per week",
    )
    yield FormRow(
        "AZ failure",
        "By default, a cluster must survive it unless it is for development or runs part-time.",
        ChoiceField("survive_zone", {"Default": None, "Survive": True, "Accept outage": False}),
    )
    yield FormRow(
        "Also survive",
        "Another failure that must leave the workloads and the API unaffected.",
        ListField("required_scenario", {"Nothing else": None, **scenarios}, None),
    )
    yield FormRow(
        "Availability",
        "The target is 99.9% by default, or 99% in development. It rules out designs that cannot "
        "reach it.",
        NumberField("availability_percent", 90, 99.9999, placeholder="default"),
        "%",
    )
    yield FormRow(
        "Spot",
        "Spot Instances cost less, but AWS can reclaim them with two minutes' notice.",
        ChoiceField("spot", {"Allowed": True, "Never": False}),
    )
    yield FormRow(
        "CPU",
        "Graviton instances cost less, but need container images built for arm64.",
        ChoiceField("graviton", {"amd64": False, "arm64 (Graviton)": True}),
    )
    yield FormRow(
        "Commitment",
        "How you pay for the instances that are not Spot.",
        ListField("commitment", commitments, Purchase.ON_DEMAND),
    )
    yield FormRow(
        "Agent fee",
        "License fees of monitoring or security agents, which favor fewer, larger nodes.",
        NumberField("node_fee_usd", 0, 100_000, placeholder="none"),
        "USD per node and month",
    )
    yield FormRow(
        "API allowlist",
        "The CIDRs that may reach a public API endpoint, separated by commas.",
        TextField("api_allowlist", _parse_cidrs, placeholder="office and CI CIDRs"),
    )
    yield FormRow(
        "Existing VPC",
        "The ID of a VPC to use. The Network step asks for its CIDR and subnets.",
        TextField("vpc_id", _parse_vpc_id, placeholder="create a new VPC"),
    )


def _parse_manifest_path(text: str) -> str:
    if not text:
        return ""
    try:
        path = Path(text).expanduser()
        path.stat()
    except (OSError, RuntimeError, ValueError):
        raise AdvisorError(f"Cannot find {text}. Enter a file or a folder.") from None
    return str(path)


def _parse_name(text: str) -> str:
    validate_design_name(text)
    return apply_changes(Design(name=DEFAULT_NAME), {"name": text}).name


def _parse_cidrs(text: str) -> tuple[str, ...]:
    try:
        cidrs = [str(ip_network(word, strict=False)) for word in re.split(r"[,\s]+", text) if word]
    except ValueError as problem:
        raise AdvisorError(f"{problem}.") from None
    if cidrs:
        apply_changes(Design(name=DEFAULT_NAME), {"control_plane.endpoint.public_cidrs": cidrs})
    return tuple(cidrs)


def _parse_vpc_id(text: str) -> str:
    if text:
        apply_changes(Design(name=DEFAULT_NAME), {"network.vpc_id": text})
    return text


class _PathSuggester(Suggester):
    """Completes a path as far as it is unambiguous."""

    async def get_suggestion(self, value: str) -> str | None:
        return complete_common_prefix(value, list_path_completions(value))


class RequirementsForm(Vertical):
    """The questions, with the explanation or the error of the current one below them."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("enter", "confirm", "Next question", show=False, id="form.confirm"),
        Binding("down", "move(1)", "Next field", show=False, id="propose.next"),
        Binding("up", "move(-1)", "Previous field", show=False, id="propose.previous"),
    ]

    @dataclass
    class Changed(Message):
        """An answer changed. ``answers`` is None while one of them is invalid."""

        answers: NewDesignAnswers | None

    class Completed(Message):
        """The user moved on from the last question."""

    def __init__(self, regions: Mapping[str, str], region: str) -> None:
        """``regions`` maps labels to Region names, and ``region`` is the initial one."""
        super().__init__(classes="pane")
        self.border_title = "What do you need?"
        self.border_subtitle = "Enter: next"
        self._questions = list(_build_question_rows(regions, region))
        self._settings = [row.add_class("form-setting") for row in _build_setting_rows()]
        self._note = Static(classes="form-note")
        self._row = self._questions[0]

    def compose(self) -> ComposeResult:
        """Create the rows and the line below them."""
        with VerticalScroll(can_focus=False):
            yield from self._questions
            yield from self._settings
        yield self._note

    def on_mount(self) -> None:
        """Report the default answers."""
        self._report_change()

    @property
    def _visible_rows(self) -> list[FormRow]:
        return [*self._questions, *(self._settings if self.has_class(_MORE) else ())]

    def take_focus(self) -> None:
        """Focus the row that the user last visited."""
        self._row.fields[0].focus()

    def toggle_settings(self) -> None:
        """Show or hide the settings beyond the five questions."""
        self.toggle_class(_MORE)
        self._row = self._settings[0] if self.has_class(_MORE) else self._questions[-1]
        self.screen.set_focus(self._row.fields[0])

    def focus_problem(self) -> None:
        """Focus the first invalid field, if there is one."""
        for row in (*self._questions, *self._settings):
            for field in row.fields:
                if _find_problem(field):
                    self.set_class(self.has_class(_MORE) or row in self._settings, _MORE)
                    self.screen.set_focus(field)
                    return

    def action_move(self, direction: int) -> None:
        """Focus the next or previous row, or leave the form after the last one."""
        rows = self._visible_rows
        position = rows.index(self._row) + direction
        if position == len(rows):
            self.post_message(self.Completed())
        elif position >= 0:
            self._row = rows[position]
            self.screen.set_focus(self._row.fields[0])

    def action_confirm(self) -> None:
        """Go on to the next row, unless this one is invalid."""
        self._update_note()
        if not any(map(_find_problem, self._row.fields)):
            self.action_move(1)

    def on_descendant_focus(self, event: events.DescendantFocus) -> None:
        """Explain the row that has the focus."""
        rows = [node for node in event.widget.ancestors if isinstance(node, FormRow)]
        if rows and event.widget.has_focus:
            self._row = rows[0]
            self._update_note()

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Treat Enter in a text field like Enter anywhere else."""
        event.stop()
        self.action_confirm()

    def on_input_changed(self, event: Input.Changed) -> None:
        """Report the change at once, except for a path: a part of it could be a huge folder."""
        event.stop()
        if event.input.name != "manifests":
            self._report_change()

    def on_input_blurred(self, event: Input.Blurred) -> None:
        """Report a path when the user has finished typing it."""
        event.stop()
        self._report_change()

    def on_radio_set_changed(self, event: RadioSet.Changed) -> None:
        """Report the change."""
        event.stop()
        self._report_change()

    def on_select_changed(self, event: Select.Changed) -> None:
        """Report the change."""
        event.stop()
        self._report_change()

    def _report_change(self) -> None:
        self._update_note()
        self.post_message(self.Changed(self._read_answers()))

    def _read_answers(self) -> NewDesignAnswers | None:
        fields = [field for row in (*self._questions, *self._settings) for field in row.fields]
        try:
            values: dict[str, Any] = {str(field.name): field.read() for field in fields}
        except AdvisorError:
            return None
        return NewDesignAnswers(**values)

    def _update_note(self) -> None:
        for row in (self._row, *self._questions, *self._settings):
            if problem := next(filter(None, map(_find_problem, row.fields)), ""):
                self._note.update(Content.styled(f"✖ {row.label}: {problem}", "$text-error"))
                return
        self._note.update(Content.styled(self._row.explanation, "$foreground-muted"))


def _find_problem(field: Field) -> str:
    try:
        field.read()
    except AdvisorError as problem:
        return f"{problem.message} {problem.hint}".rstrip()
    return ""
