"""Adds and removes waivers."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any, Final

from advisor.actions.check.baseline import can_baseline_finding
from advisor.errors import AdvisorError
from advisor.rules import BROKEN_RULE, State
from advisor.tui.rendering.command_steps import copy_block
from advisor.tui.screens.dialogs import CANCEL, Ask, DialogChoice
from advisor.tui.screens.waive_dialog import WaiveDialog

if TYPE_CHECKING:
    from textual.app import App

    from advisor.actions.opened.cluster import OpenedCluster
    from advisor.tui import WizardContext
    from advisor.tui.editing.open_design import OpenDesign
    from advisor.tui.problems.rows import ProblemRow

_DEFAULT_WAIVER_DAYS: Final = 90
"""One quarter, so that waivers are reviewed regularly."""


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
    defaults = {
        "reason": ended.reason if ended else "",
        "who": ended.who if ended else opening.who() if opening.who else "",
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
