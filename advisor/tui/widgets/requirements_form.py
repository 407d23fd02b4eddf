"""The form that starts a new design: five questions, and more settings behind one key."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, ClassVar, Final, TypeVar

from textual import events, on
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Vertical, VerticalScroll
from textual.content import Content
from textual.message import Message
from textual.widgets import Checkbox, Input, RadioSet, Select, Static

from advisor.errors import AdvisorError
from advisor.model.needs import first_needs
from advisor.model.vocabulary import Framework, Tool
from advisor.tui.widgets.form import (
    CheckField,
    ChoiceField,
    Field,
    FormRow,
    ListField,
    NumberField,
    TextField,
)
from advisor.tui.widgets.requirement_rows import build_rows, name_box

if TYPE_CHECKING:
    from advisor.actions.new_design import NewDesignAnswers

_F = TypeVar("_F", bound=Field)

_STEADY_DEMAND: Final = first_needs.STEADY_DEMAND.name
"""This box sets and follows the peak and the running time."""
_MORE: Final = "-more"
_MOVING_KEYS: Final = ("up", "down", "enter", "tab", "shift+tab")
_EDITING_KEYS: Final = ("left", "right", "home", "end", "space", "backspace", "delete")


class _Rows(VerticalScroll, can_focus=False, inherit_bindings=False):
    """Scrolls with the focus, and leaves Up and Down to the form."""


class RequirementsForm(Vertical):
    """The questions, with the explanation or the error of the current one below them.

    They can be answered before the engine is loaded. The answers are reported from ``connect`` on.
    """

    enter_label = "Continue"

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("enter", "confirm", "Next question", show=False, id="form.confirm"),
        Binding("down", "move(1)", "Next field", show=False, id="propose.next"),
        Binding("up", "move(-1)", "Previous field", show=False, id="propose.previous"),
    ]

    @dataclass
    class Changed(Message):
        """An answer changed. ``answers`` is None while one of them is invalid."""

        answers: NewDesignAnswers | None
        is_typing: bool

    class Completed(Message):
        """The user moved on from the last question."""

    def __init__(self, *, offers_eks: bool = True) -> None:
        super().__init__(classes="pane")
        self.border_title = "What do you need?"
        self._regions: Mapping[str, str] = {}
        self._questions = build_rows(first_needs.QUESTIONS)
        for row in self._questions[1:]:
            row.add_class("form-next-question")
        optional = first_needs.OPTIONAL if offers_eks else first_needs.OPTIONAL_WITHOUT_EKS
        self._optional = build_rows(optional)
        self._optional[0].add_class("form-first-optional")
        self._settings: list[FormRow] = []
        self._note = Static(classes="form-note")
        self._row = self._questions[0]

    def compose(self) -> ComposeResult:
        """Create the rows and the line below them."""
        with _Rows():
            yield from self._rows
        yield self._note

    def on_mount(self) -> None:
        """Explain the first question."""
        self._update_note()

    def connect(self, regions: Mapping[str, str], region: str, tool: Tool | None) -> None:
        """Add what needs the engine, and report the answers.

        ``regions`` maps labels to Region names. ``region`` and ``tool`` are the initial answers,
        so a later call keeps the user's.
        """
        from advisor.tui.widgets.requirement_settings import build_setting_rows

        self._regions, region = regions, self.chosen_region or region
        field = self._get_field("region", ListField)
        # The settings can name a Region without prices. The search then says how to get them.
        unpriced = {} if region in regions.values() else {region: region}
        with self.prevent(Select.Changed):
            field.set_options({**unpriced, **regions}.items())
            field.value = region
        if not self._settings:
            self._settings = [row.add_class("form-setting") for row in build_setting_rows(tool)]
            self._follow_steady_demand_box()
        self._report_change()

    @property
    def _rows(self) -> list[FormRow]:
        return [*self._questions, *self._optional, *self._settings]

    def _get_field(self, name: str, kind: type[_F]) -> _F:
        """Unlike a query, this also finds the settings that are not mounted yet."""
        field = next(field for row in self._rows for field in row.fields if field.name == name)
        assert isinstance(field, kind)
        return field

    @property
    def shows_settings(self) -> bool:
        """Whether the settings beyond the five questions are in view."""
        return self.has_class(_MORE)

    @property
    def _visible_rows(self) -> list[FormRow]:
        return self._rows if self.has_class(_MORE) else [*self._questions, *self._optional]

    def is_answered_by(self, key: events.Key) -> bool:
        """Return whether ``key`` moves among the fields or edits one, other than the Region."""
        if (focused := self.screen.focused) is None:
            return False
        if key.key in _MOVING_KEYS:
            return True
        if isinstance(focused, ListField):
            return False
        return key.key in _EDITING_KEYS or focused.check_consume_key(key.key, key.character)

    def take_focus(self) -> None:
        """Focus the row that the user last visited."""
        self._row.fields[0].focus()

    @property
    def chosen_region(self) -> str:
        """The chosen Region."""
        return str(self._get_field("region", ListField).read())

    @property
    def vpc_text(self) -> str:
        """The VPC's ID and CIDR, as they were typed."""
        return self._get_field("vpc_id", TextField).value

    def set_vpc(self, text: str, region: str) -> None:
        """Fill in a VPC and its Region. Raises ``AdvisorError`` if the form lacks that Region."""
        if region not in self._regions.values():
            raise AdvisorError(
                f"There are no prices for {region}.",
                hint=f"Run `k8s-advisor prices refresh --region {region}`.",
            )
        self._get_field("region", ListField).value = region
        self._get_field("vpc_id", TextField).value = text
        self._report_change()

    def set_frameworks(self, frameworks: Collection[Framework]) -> None:
        """Tick these compliance frameworks, and no others."""
        for framework in Framework:
            box = self._get_field(name_box("compliance", framework), CheckField)
            box.value = framework in frameworks

    async def toggle_settings(self) -> None:
        """Show or hide the settings beyond the five questions."""
        # Even while they are hidden, they slow every move of the focus.
        if not self._settings[0].is_attached:
            await self.query_one(_Rows).mount_all(self._settings)
        self.toggle_class(_MORE)
        self._row = self._settings[0] if self.has_class(_MORE) else self._questions[-1]
        self.screen.set_focus(self._row.fields[0])

    def focus_problem(self) -> None:
        """Focus the first invalid field, if there is one."""
        for row in self._rows:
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
        """Go on to the next question or to the designs, unless this row is invalid."""
        self._update_note()
        if any(map(_find_problem, self._row.fields)):
            return
        if self._row in self._questions[:-1]:
            self.action_move(1)
        else:
            self.post_message(self.Completed())  # optional needs and settings are no question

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
        if event.input.name in ("peak_factor", "hours_per_week"):
            self._update_steady_demand_box()
        if event.input.name != "manifests":
            self._report_change(is_typing=True)

    def on_checkbox_changed(self, event: Checkbox.Changed) -> None:
        """Report a need. Steady demand is stated through the peak and the running time."""
        event.stop()
        if event.checkbox.name == _STEADY_DEMAND and self._settings:
            self._follow_steady_demand_box()
        self._follow_framework_boxes()
        self._report_change()

    def _follow_framework_boxes(self) -> None:
        """The regulated baseline has a private API, which overrules the first choice, Public."""
        names = (name_box(first_needs.COMPLIANCE.name, framework) for framework in Framework)
        is_regulated = any(self._get_field(name, CheckField).value for name in names)
        network = self._get_field(first_needs.NETWORK.name, ChoiceField)
        network.overrule_first(is_overruled=is_regulated)

    def _follow_steady_demand_box(self) -> None:
        from advisor.decisions.needs.declarations import DEFAULT_PEAK_FACTOR
        from advisor.plan.resources import HOURS_PER_WEEK

        is_steady = self._get_field(_STEADY_DEMAND, CheckField).value
        peak, hours = self._get_demand_fields()
        with self.prevent(Input.Changed):
            peak.value = "1" if is_steady else str(DEFAULT_PEAK_FACTOR)
            hours.value = str(HOURS_PER_WEEK)

    def _update_steady_demand_box(self) -> None:
        from advisor.plan.resources import HOURS_PER_WEEK

        peak, hours = self._get_demand_fields()
        is_valid = not (_find_problem(peak) or _find_problem(hours))
        box = self._get_field(_STEADY_DEMAND, CheckField)
        with self.prevent(Checkbox.Changed):
            box.value = is_valid and peak.read() == 1 and hours.read() == HOURS_PER_WEEK

    def _get_demand_fields(self) -> tuple[NumberField, NumberField]:
        return (
            self._get_field("peak_factor", NumberField),
            self._get_field("hours_per_week", NumberField),
        )

    @on(Input.Blurred)
    @on(RadioSet.Changed)
    @on(Select.Changed)
    def _follow_field(self) -> None:
        self._report_change()

    def _report_change(self, *, is_typing: bool = False) -> None:
        self._update_note()
        if not self._settings:
            return
        answers = self._read_answers()
        self.set_class(bool(answers and answers.manifests), "-manifests")
        vpc = (answers.vpc_id or answers.vpc_cidr) if answers else ""
        self.border_title = f"What do you need in {vpc}?" if vpc else "What do you need?"
        self.post_message(self.Changed(answers, is_typing))

    def _read_answers(self) -> NewDesignAnswers | None:
        from advisor.tui.widgets.requirement_settings import convert_to_answers

        fields = [field for row in self._rows for field in row.fields]
        try:
            return convert_to_answers({str(field.name): field.read() for field in fields})
        except AdvisorError:
            return None

    def _update_note(self) -> None:
        for row in (self._row, *self._rows):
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
