"""The form that waives a finding."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import ClassVar, Final

from pydantic import ValidationError
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Horizontal, Vertical, VerticalScroll
from textual.content import Content
from textual.screen import ModalScreen
from textual.widgets import Input, Static

from advisor.model.design import Waiver
from advisor.model.validation_errors import explain_validation_error
from advisor.rules import Finding
from advisor.tui.theme import MUTED
from advisor.tui.widgets.key_hints import KeyHints

_FIELDS: Final = {
    "reason": ("Reason", "why this finding is acceptable"),
    "who": ("Owner", "a person, team or ticket"),
    "until": ("Until", "last valid day, such as 2027-06-30"),
}


class WaiveDialog(ModalScreen[Waiver | None]):
    """A form that returns a waiver for one finding, or None if cancelled."""

    CSS_PATH = "dialogs.tcss"
    ALLOW_SELECT = False
    AUTO_FOCUS = "#waive-reason"
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("escape", "dismiss_none", "Cancel", id="waive.cancel"),
        Binding("down", "app.focus_next", show=False, id="waive.next"),
        Binding("up", "app.focus_previous", show=False, id="waive.previous"),
    ]

    def __init__(self, finding: Finding, usual: Mapping[str, str], today: date) -> None:
        """Create the dialog. ``usual`` contains the initial value of each field."""
        super().__init__()
        self._finding, self._usual, self._today = finding, usual, today

    def compose(self) -> ComposeResult:
        """Create the title, explanation, fields and key hints."""
        with VerticalScroll(classes="dialog waive", can_focus=False):
            title = f"Waive {self._finding.rule}: {self._finding.title}"
            yield Static(Content.styled(title, "bold"), classes="dialog-title")
            yield Static(
                Content.styled(self._describe_waiver_effect(), MUTED), classes="dialog-text"
            )
            for name, (label, hint) in _FIELDS.items():
                with Vertical(classes="waive-field"):
                    with Horizontal(classes="waive-line"):
                        yield Static(label, classes="waive-label")
                        yield Input(
                            self._usual[name], placeholder=hint, compact=True, id=f"waive-{name}"
                        )
                    yield Static("", classes="waive-problem", id=f"waive-{name}-problem")
            yield KeyHints("Enter: waive   Tab: next   Esc: cancel")

    def _describe_waiver_effect(self) -> str:
        text = "The finding is suppressed until the waiver expires."
        tools = ", ".join(dict.fromkeys(refusal.tool for refusal in self._finding.refused_by))
        return f"{text} The export will still be rejected by {tools}." if tools else text

    def on_resize(self) -> None:
        """Keep the focused field visible on small terminals."""
        if self.focused is not None:
            self.call_after_refresh(self.focused.scroll_visible, animate=False)

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Return the waiver if it is valid, or show an error below each invalid field."""
        event.stop()
        values = {name: self._input(name).value.strip() for name in _FIELDS}
        waiver, problems = parse_waiver_form(self._finding.rule, values, self._today)
        if waiver is not None:
            self.dismiss(waiver)
            return
        for name in _FIELDS:
            said = self.query_one(f"#waive-{name}-problem", Static)
            text = f"✖ {problems[name]}" if name in problems else ""
            said.update(Content.styled(text, "$text-error"))
            said.display = bool(text)
        first = next((name for name in _FIELDS if name in problems), "reason")
        self._input(first).focus()

    def _input(self, name: str) -> Input:
        return self.query_one(f"#waive-{name}", Input)

    def action_dismiss_none(self) -> None:
        """Cancel the dialog."""
        self.dismiss(None)


def parse_waiver_form(
    rule: str, values: Mapping[str, str], today: date
) -> tuple[Waiver | None, dict[str, str]]:
    """Validate the form and return the waiver, or None and the errors by field."""
    empty = {name: "this field is required" for name, value in values.items() if not value}
    tree = {"rule": rule, **values}
    try:
        waiver = Waiver.model_validate(tree)
    except ValidationError as error:
        found = explain_validation_error(error, Waiver, tree, lambda _: None)
        problems = {each.path: each.text().removeprefix(f"{each.path}: ") for each in found}
        return None, problems | empty
    if waiver.until < today.isoformat():
        return None, {"until": f"the date is in the past; expected {today.isoformat()} or later"}
    return waiver, {}
