"""The form of the Export tab: the cluster's name, the folder, and the values to fill in."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, ClassVar, Final

from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Grid, Horizontal, Vertical
from textual.content import Content
from textual.message import Message
from textual.widget import Widget
from textual.widgets import Input, Static

from advisor import decisions
from advisor.errors import AdvisorError
from advisor.model.design import cluster_exists
from advisor.session import apply_changes
from advisor.tui.questions.answers import (
    build_answer_changes,
    describe_rejection,
)
from advisor.tui.questions.question import WizardQuestion, build_question
from advisor.tui.rendering.theme import ERROR, WARNING
from advisor.tui.screens.files.export_writing import (
    check_output_path,
    describe_output,
    suggest_output,
)

if TYPE_CHECKING:
    from advisor.formats.writing import Export
    from advisor.tui.editing.open_design import OpenDesign
    from advisor.tui.editing.placeholders import Placeholder

NAME: Final = "name"
FOLDER: Final = "folder"
"""The one key of a field that is no path in the design."""


class _PathInput(Input):
    def check_consume_key(self, key: str, character: str | None) -> bool:
        """Keep Find out of the footer, because Textual 8 passes no character for the slash."""
        return key == "slash" or super().check_consume_key(key, character)


class ExportField(Horizontal):
    """A label and its input."""

    def __init__(self, key: str, title: str) -> None:
        self.key, self.title, self.about = key, title, ""
        self.label, self.input = Static(), _PathInput(compact=True)
        self.is_example = False
        self._accepted = ""
        super().__init__(self.label, self.input)

    @property
    def new_text(self) -> str:
        """What the user has typed in place of the accepted value; empty if nothing."""
        text = self.input.value.strip()
        return "" if text == self._accepted else text

    def show(self, text: str, *, is_example: bool) -> None:
        """Show the accepted value. Typed text stays unless that value has changed."""
        self.is_example = is_example
        self.label.update(Content.assemble(("✎ " if is_example else "  ", WARNING), self.title))
        if text != self._accepted:
            self._accepted = text
            self.reset()

    def reset(self) -> None:
        """Drop the typed text."""
        self.input.value = self._accepted


class ExportForm(Vertical):
    """Each value is applied when its input is left. An empty input keeps the earlier value."""

    SCOPED_CSS = False
    DEFAULT_CSS = """
    ExportForm { display: none; dock: top; height: auto; }
    ExportForm Grid { height: auto; grid-size: 1; grid-rows: 1; grid-gutter: 0 2; }
    .-roomy ExportForm Grid, .-vast ExportForm Grid { grid-size: 2; }
    ExportField { height: 1; }
    ExportField Input { width: 1fr; max-width: 64; background: $panel; }
    ExportForm .form-status { margin-top: 1; }
    """
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("tab,down", "move(1)", show=False),
        Binding("shift+tab,up", "move(-1)", show=False),
        Binding("escape", "cancel", "Leave the form", key_display="Esc", id="export.leave_form"),
    ]
    enter_label = "Next"

    class Left(Message):
        """The user has gone past the first or the last input, or pressed Escape."""

    class FolderChanged(Message):
        """The next write goes to another path."""

    def __init__(self, work: OpenDesign) -> None:
        super().__init__(classes="pane")
        self.fields: list[ExportField] = []
        self._work = work
        self._grid, self._status_line = Grid(), Static(classes="form-status")
        self._export: Export | None = None
        self._suggested_output = ""
        self._examples: dict[str, str] = {}
        """Why each value must be replaced, by path."""
        self._filled: set[str] = set()
        self._typed_output = ""
        self._status, self._error = Content(), Content()

    def compose(self) -> ComposeResult:
        """Create the grid of inputs and the lines below it."""
        yield self._grid
        yield self._status_line

    @property
    def output(self) -> str:
        """The folder or the file to write."""
        return self._typed_output or self._suggested_output

    @property
    def focused_field(self) -> ExportField | None:
        """The field that takes the keys, if any."""
        return next((field for field in self.fields if field.input is self.screen.focused), None)

    def show(self, export: Export | None, placeholders: Sequence[Placeholder]) -> None:
        """List the fields for ``export``. One that was filled in here stays, for corrections."""
        self._export = export
        self._suggested_output = suggest_output(self._work, export) if export else ""
        self._examples = {each.path: each.reason for each in placeholders if each.fits_a_line}
        earlier = {field.key: field for field in self.fields}
        self.fields = [
            earlier.pop(key) if key in earlier else self._add_field(key)
            for key in self._list_keys()
        ]
        self._grid.remove_children(earlier.values())
        order: list[Widget] = [*self.fields, *self._grid.children]  # removing takes a moment
        self._grid.sort_children(key=order.index)
        width = max((len(field.title) for field in self.fields), default=0)
        for field in self.fields:
            field.label.styles.width = width + 4  # with the mark and a gap
        self._draw_fields()

    def _list_keys(self) -> list[str]:
        design = self._work.design
        keys = [] if cluster_exists(design) else [NAME]
        if self._export is not None and not self.app.is_web:
            keys.append(FOLDER)
        for decision in decisions.registry():
            is_filled = decision.path in self._filled and decision.applies(design)
            if decision.path != NAME and (is_filled or decision.path in self._examples):
                keys.append(decision.path)
        return keys

    def _add_field(self, key: str) -> ExportField:
        title = {NAME: "Cluster name", FOLDER: "Folder"}.get(key) or self._build_question(key).title
        field = ExportField(key, title)
        self._grid.mount(field)
        return field

    def _build_question(self, path: str) -> WizardQuestion:
        decision = decisions.find_decision_by_path(path)
        assert decision is not None, path
        return build_question(decision, self._work.design, self._work.session.catalog, None, None)

    def _draw_fields(self) -> None:
        for field in self.fields:
            if field.key == FOLDER:
                assert self._export is not None, "only an export has a folder"
                field.about = describe_output(self._export)
                field.show(self.output, is_example=False)
                continue
            question = self._build_question(field.key)
            reason = self._examples.get(field.key, "")
            field.about = f"{question.why}\n{reason}".strip()
            if reason:
                field.input.placeholder = question.text or "not set"
                field.show("", is_example=True)
            else:
                field.show(question.text, is_example=field.key == NAME and self._work.needs_name)

    def show_status(self, status: Content) -> None:
        """Show ``status`` below the inputs, while no value is rejected."""
        self._status = status
        self._draw_status()

    def _draw_status(self) -> None:
        if not any(field.new_text for field in self.fields):
            self._error = Content()
        self._status_line.update(self._error or self._status)

    def focus_field(self, field: ExportField) -> None:
        """Give ``field`` the next key."""
        self.screen.set_focus(field.input)

    def apply_fields(self) -> bool:
        """Apply all typed text. If a value is rejected, go to it and return False."""
        for field in self.fields:
            if not self._apply(field):
                self.focus_field(field)
                return False
        return True

    def _apply(self, field: ExportField) -> bool:
        try:
            if field.key == FOLDER:
                self._set_output(field.new_text or self.output)
            elif field.new_text:
                self._answer(field.key, field.new_text)
        except AdvisorError as problem:
            reason = describe_rejection(problem).removeprefix(f"{field.key}: ")
            self._error = Content.styled(f"✖ {field.title}: {reason}", ERROR)
            self._status_line.update(self._error)
            return False
        self._draw_fields()
        field.reset()
        self._draw_status()
        return True

    def _set_output(self, text: str) -> None:
        check_output_path(text)
        if text != self.output:
            self._typed_output = text
            self.post_message(self.FolderChanged())

    def _answer(self, path: str, text: str) -> None:
        design, question = self._work.design, self._build_question(path)
        changes = build_answer_changes(
            question, question.parse(text, design, self._work.session.catalog), design
        )
        self._work.session.evaluate(apply_changes(design, changes))
        self._work.apply(changes, question.title)
        self._filled.add(path)
        self._examples.pop(path, None)

    def action_move(self, direction: int) -> None:
        """Apply the focused input, and go to the next or the previous one."""
        field = self.focused_field
        if field is None or not self._apply(field):
            return
        position = self.fields.index(field) + direction
        if 0 <= position < len(self.fields):
            self.focus_field(self.fields[position])
        else:
            self.post_message(self.Left())

    def action_cancel(self) -> None:
        """Drop the text of the focused input, and leave the form."""
        if field := self.focused_field:
            field.reset()
        self._draw_status()
        self.post_message(self.Left())

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Go on, as Tab does."""
        event.stop()
        self.action_move(1)

    def on_input_blurred(self, event: Input.Blurred) -> None:
        """Apply a value that a click leaves. The terminal's loss of focus leaves none."""
        event.stop()
        for field in self.fields:
            if field.input is event.input and field.new_text and self.app.app_focus:
                self._apply(field)
