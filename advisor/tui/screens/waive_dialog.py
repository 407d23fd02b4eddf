"""The form that waives a finding."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Final

from pydantic import ValidationError
from textual.widgets import Input

from advisor.model.design import Waiver
from advisor.model.documents.validation_errors import explain_validation_error
from advisor.rules import Finding
from advisor.tui.rendering.theme import ERROR
from advisor.tui.screens.dialogs import FormDialog

_FIELDS: Final = {
    "reason": ("Reason", "why this finding is acceptable"),
    "who": ("Owner", "a person, team or ticket"),
    "until": ("Until", "last valid day, such as 2027-06-30"),
}


class WaiveDialog(FormDialog[Waiver]):
    """A form that returns a waiver for one finding, or None if cancelled."""

    def __init__(self, finding: Finding, usual: Mapping[str, str], today: date) -> None:
        """Create the dialog. ``usual`` contains the initial value of each field."""
        text = "The finding is suppressed until the waiver expires."
        if tools := ", ".join(dict.fromkeys(refusal.tool for refusal in finding.refused_by)):
            text += f" The export will still be rejected by {tools}."
        rows = {
            label: Input(usual[name], placeholder=hint, compact=True)
            for name, (label, hint) in _FIELDS.items()
        }
        keys = {"Enter": "waive", "Tab": "next", "Esc": "cancel"}
        super().__init__(f"Waive {finding.rule}: {finding.title}", text, rows, keys)
        self._rule, self._today = finding.rule, today

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Return the waiver if it is valid, or name each invalid field."""
        event.stop()
        inputs = dict(zip(_FIELDS, self.inputs, strict=True))
        values = {name: entry.value.strip() for name, entry in inputs.items()}
        waiver, problems = parse_waiver_form(self._rule, values, self._today)
        if waiver is not None:
            self.dismiss(waiver)
            return
        invalid = [name for name in _FIELDS if name in problems]
        self.show_note("\n".join(f"✖ {_FIELDS[n][0]}: {problems[n]}" for n in invalid), ERROR)
        inputs[next(iter(invalid), "reason")].focus()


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
