"""The form for one IAM role."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any, ClassVar, Final

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.content import Content
from textual.widgets import Input, Static

from advisor.decisions.company_notation import parse_namespaces, parse_role_arn, quote_role_arn
from advisor.errors import AdvisorError
from advisor.model.sections.company import RoleAccess
from advisor.model.vocabulary import Permissions
from advisor.tui.questions.answers import describe_rejection
from advisor.tui.rendering.theme import ERROR, MUTED, WARNING
from advisor.tui.screens.dialogs import CANCEL_BINDING, Dialog
from advisor.tui.widgets.form import ChoiceField, FormRow, TextField

_NOTES: Final = {
    "arn": "The role's ARN with its path, as `aws iam get-role --role-name NAME` prints it.",
    "permissions": "Edit cannot change RBAC. View cannot read Secrets.",
    "namespaces": "Separate namespaces with commas, or leave this empty for the whole cluster.",
}
_DEFAULT_NOTES: Final = {
    Permissions.ADMIN: "The default is admin, because there is no admin yet.",
    Permissions.VIEW: "The default is view, because there is already an admin.",
}


class RoleForm(Dialog[None]):
    """Passes the role, as plain values, to ``apply``, which may reject it."""

    AUTO_FOCUS = "Input"
    DEFAULT_CSS = """
    RoleForm FormRow { height: 1; }
    RoleForm .form-label { width: 12; }
    RoleForm FormRow:focus-within .form-label { color: $text-primary; text-style: bold; }
    RoleForm ChoiceField { layout: horizontal; width: auto; background: transparent; }
    RoleForm ChoiceField > RadioButton { width: auto; margin: 0 1 0 0; }
    RoleForm .default-note { padding-left: 12; }
    RoleForm .dialog-note { min-height: 3; margin: 1 0 0 0; }
    """
    BINDINGS: ClassVar[list[BindingType]] = [
        CANCEL_BINDING,
        Binding("enter", "apply", show=False),
        Binding("down", "app.focus_next", show=False),
        Binding("up", "app.focus_previous", show=False),
    ]

    def __init__(
        self,
        role: RoleAccess | None,
        permissions: Permissions,
        apply: Callable[[dict[str, Any]], Awaitable[None]],
    ) -> None:
        """``role`` is None for a new one. The form starts with ``permissions``."""
        keys = {"Enter": "apply", "↑↓": "move", "←→": "choose", "Esc": "cancel"}
        super().__init__("Edit the role" if role else "Add a role", keys=keys)
        self._apply = apply
        self._default_note = "" if role else _DEFAULT_NOTES[permissions]
        arn = quote_role_arn(role.arn) if role else ""
        scope = ", ".join(role.namespaces) if role else ""
        self._arn = TextField("arn", parse_role_arn, arn, "arn:aws:iam::111122223333:role/NAME")
        self._permissions = ChoiceField(
            "permissions", {each.value: each for each in Permissions}, permissions
        )
        self._namespaces = TextField("namespaces", parse_namespaces, scope, "all")

    def compose_body(self) -> ComposeResult:
        """Create the rows."""
        yield FormRow("ARN", "", self._arn)
        yield FormRow("Access", "", self._permissions)
        if self._default_note:
            yield Static(Content.styled(self._default_note, WARNING), classes="default-note")
        yield FormRow("Namespaces", "", self._namespaces)

    def on_descendant_focus(self, event: events.DescendantFocus) -> None:
        """Explain the row that has the focus."""
        self.show_note(_NOTES.get(event.widget.name or "", ""), MUTED)

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Apply the form."""
        event.stop()
        self.action_apply()

    def action_apply(self) -> None:
        """Apply all rows and close, or say what is wrong and keep them."""
        fields = (self._arn, self._permissions, self._namespaces)
        self.submit(lambda: self._apply({str(field.name): field.read() for field in fields}))

    def show_problem(self, problem: AdvisorError) -> None:
        """Say why the answers were rejected."""
        self.show_note(f"✖ {describe_rejection(problem)}", ERROR)
