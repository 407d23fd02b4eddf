"""Adds, edits and removes IAM roles, and saves the company's answers as defaults."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from advisor import decisions
from advisor.actions.company_defaults import save_defaults
from advisor.decisions.questions.company import ROLES
from advisor.errors import AdvisorError
from advisor.model.vocabulary import Permissions
from advisor.tui.screens.decide.role_form import RoleForm

if TYPE_CHECKING:
    from textual.widget import Widget

    from advisor.tui import WizardContext
    from advisor.tui.editing.open_design import OpenDesign
    from advisor.tui.widgets.question_pane import QuestionPane


def run_role_action(
    action: str, pane: QuestionPane, work: OpenDesign, redraw: Callable[[], None]
) -> None:
    """Add a role, or edit or remove the highlighted one."""
    roles, position = work.design.identity.roles, pane.cursor
    values = decisions.get_answer(ROLES, work.design)
    if action == "add":
        position = len(roles)
    elif position >= len(roles):  # a key was typed ahead of the removal of the last row
        return

    async def replace_role(*new: dict[str, Any]) -> None:
        await work.settle_folder()  # its design may have roles that this one lacks
        old = values[position : position + 1]
        kept = [role for role in decisions.get_answer(ROLES, work.design) if role not in old]
        await work.answer(ROLES, [*kept[:position], *new, *kept[position:]])
        redraw()
        # The design sorts its roles, so the new or edited one can be in any row.
        listed = work.design.identity.roles
        changed = (row for row, role in enumerate(listed) if role not in roles)
        pane.move_cursor(next(changed, max(0, min(position, len(listed) - 1))))

    async def remove_role() -> None:
        try:
            await replace_role()
        except AdvisorError as problem:
            pane.notify(problem.message, severity="warning", markup=False)

    if action == "remove":
        pane.run_worker(remove_role())
    elif action == "edit":
        pane.app.push_screen(RoleForm(roles[position], roles[position].permissions, replace_role))
    else:
        has_admin = any(role.is_cluster_admin for role in roles)
        pane.app.push_screen(
            RoleForm(None, Permissions.VIEW if has_admin else Permissions.ADMIN, replace_role)
        )


def save_as_defaults(screen: Widget, work: OpenDesign, opening: WizardContext) -> None:
    """Save the answers of the design for new designs, and say where."""
    if opening.read_only:
        screen.notify("Cannot save defaults in read-only mode.", severity="warning")
        return
    try:
        screen.notify(save_defaults(work.design, opening.store), timeout=10, markup=False)
    except AdvisorError as problem:
        text = f"{problem.message} {problem.hint}".rstrip()
        screen.notify(text, severity="error", timeout=15, markup=False)
