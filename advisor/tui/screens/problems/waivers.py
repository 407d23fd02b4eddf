"""Adds and removes waivers."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta
from typing import TYPE_CHECKING, Any, Final

from pydantic import ValidationError
from textual.widgets import Input

from advisor.actions.check.baseline import can_baseline_finding
from advisor.errors import AdvisorError
from advisor.model.design import Waiver
from advisor.model.documents.validation_errors import explain_validation_error
from advisor.rules import BROKEN_RULE, Finding, State
from advisor.tui.rendering.command_steps import copy_block
from advisor.tui.rendering.theme import ERROR
from advisor.tui.screens.dialogs import CANCEL, Ask, DialogChoice, FormDialog

if TYPE_CHECKING:
    from textual.app import App

    from advisor.actions.opened.cluster import OpenedCluster
    from advisor.tui import WizardContext
    from advisor.tui.editing.open_design import OpenDesign
    from advisor.tui.problems.rows import ProblemRow

_DEFAULT_WAIVER_DAYS: Final = 90
"""One quarter, so that waivers are reviewed regularly."""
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


async def toggle_waiver(
    app: App[Any], work: OpenDesign, opening: WizardContext, row: ProblemRow
) -> str:
    """Ask for a waiver of ``row``, or remove its waiver. Return what was done, or "".

    Raises:
        AdvisorError: The rule cannot be waived, or the user has cancelled the edit.
    """
    findings, rule = work.evaluation.findings, row.waiver_rule
    finding = next((f for f in (*findings.fired, *findings.waived) if f.rule == rule), None)
    if work.cluster and finding and finding.waiver is None and rule != BROKEN_RULE:
        if not (opening.read_only or app.is_web):
            return await _toggle_baseline(app, work, work.cluster, row)
        if finding in findings.waived:
            raise AdvisorError(f"Cannot change {work.cluster.baseline.path} from this session.")
    await work.settle_folder()
    ids = finding.ids if finding else (rule,)
    others = [w.model_dump(mode="json") for w in work.design.waivers if w.rule not in ids]
    if finding is None or finding in findings.waived:
        work.apply({"waivers": others}, f"Remove the waiver for {rule}")
        return f"Removed the waiver for {rule}"
    if rule == BROKEN_RULE:
        raise AdvisorError("Cannot waive a rule that failed to run.")
    ended = finding.waiver
    if ended:
        reason, who = ended.reason, ended.who
    else:
        reason, who = "", opening.who() if opening.who else ""
    defaults = {
        "reason": reason,
        "who": who,
        "until": (opening.today + timedelta(days=_DEFAULT_WAIVER_DAYS)).isoformat(),
    }
    waiver = await app.push_screen_wait(WaiveDialog(finding, defaults, opening.today))
    if waiver is None:
        return ""
    work.apply({"waivers": [*others, waiver.model_dump(mode="json")]}, f"Waive {rule}")
    return f"{rule} is waived until {waiver.until} by {waiver.who}"


async def _toggle_baseline(
    app: App[Any], work: OpenDesign, cluster: OpenedCluster, row: ProblemRow
) -> str:
    findings, path = list(filter(can_baseline_finding, row.findings)), cluster.baseline.path
    if not findings:
        raise AdvisorError("Cannot waive advice that assumes production. Set the environment.")
    rules = ", ".join(dict.fromkeys(finding.rule for finding in findings))
    is_waived = all(finding.state is State.WAIVED for finding in findings)
    if not is_waived:
        text = f"This adds {rules} to {path} now. Commit that file, and check the cluster with:"
        if tools := ", ".join(dict.fromkeys(r.tool for f in findings for r in f.refused_by)):
            text = f"The files will still be rejected by {tools}. {text}"
        answers = (
            DialogChoice("waive", "w", "Waive"),
            DialogChoice("copy", "y", "Waive, and copy the command"),
            CANCEL,
        )
        question = Ask(f"Waive {rules}?", f"{text}\n\n{cluster.check_command}", answers)
        if (answer := await app.push_screen_wait(question)) not in ("waive", "copy"):
            return ""
        if answer == "copy":
            copy_block(app, cluster.check_command, "the command")
    cluster.set_waived(findings, is_waived=not is_waived)
    work.changed.publish(work)
    if is_waived:
        return f"Removed {rules} from {path}."
    return f"Added {rules} to {path}. Press x on its row to remove it."
