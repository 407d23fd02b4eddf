"""Decides the status of each control from the findings of its rules.

Only a rule makes a control missed. The requirement "Regulated baseline", the guards of savings and
budgets, and every table read these results.
"""

from __future__ import annotations

from collections.abc import Iterable
from enum import StrEnum
from typing import NamedTuple

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import Certainty, knowledge
from advisor.rules.control_limits import explain_out_of_scope, explain_remaining_work
from advisor.rules.controls import Control, load_controls
from advisor.rules.rule import Findings


class ControlStatus(StrEnum):
    """The status of a control. Counts are listed in this order."""

    MET = "met"
    MISSED = "missed"
    MANUAL = "manual"
    """Its rules pass, but it needs work that no design or file shows."""
    OUT_OF_SCOPE = "out-of-scope"
    """The cluster does not have what it protects."""
    NOT_EVALUATED = "not-evaluated"


class ControlResult(NamedTuple):
    """The status of one control for one cluster."""

    control: Control
    status: ControlStatus
    detail: str = ""
    """Why it is not met, in whole sentences."""
    rules: tuple[str, ...] = ()
    """If missed: the rules or file checks that report it."""


def assess_controls(
    design: Design, findings: Findings, *, has_unread_nodes: bool = False
) -> tuple[ControlResult, ...]:
    """Return the status of every control. The rules must have seen a regulated design."""
    return tuple(
        _assess_control(control, design, findings, has_unread_nodes) for control in load_controls()
    )


def _assess_control(
    control: Control, design: Design, findings: Findings, has_unread_nodes: bool
) -> ControlResult:
    rules = control.list_rules(is_eks=design.control_plane.managed)
    if not rules:
        return ControlResult(control, ControlStatus.OUT_OF_SCOPE, "It applies only to EKS.")
    # A waiver accepts a risk, and does not put the control in place.
    reported = [f for f in (*findings.fired, *findings.waived) if not set(rules).isdisjoint(f.ids)]
    if reported:
        waived = " The finding is waived." if reported[0] in findings.waived else ""
        ids = tuple(dict.fromkeys(finding.rule for finding in reported))
        return ControlResult(control, ControlStatus.MISSED, reported[0].message + waived, ids)
    if reason := explain_out_of_scope(control.id, design):
        return ControlResult(control, ControlStatus.OUT_OF_SCOPE, reason)
    reason = _explain_open_rule(rules, findings) or _explain_unread_field(control, design)
    is_about_nodes = any(path.startswith("nodes.") for path in control.fields)
    if not reason and is_about_nodes and has_unread_nodes:
        reason = "The input may not show all nodes."
    if reason:
        return ControlResult(control, ControlStatus.NOT_EVALUATED, reason)
    if work := control.manual or explain_remaining_work(control.id, design):
        return ControlResult(control, ControlStatus.MANUAL, work)
    return ControlResult(control, ControlStatus.MET)


def _explain_open_rule(rules: Iterable[str], findings: Findings) -> str:
    for rule in rules:
        if rule in findings.left_out:
            return f"The rule profile or your settings exclude {rule}."
        if rule not in findings.passed:
            return f"The input does not show what {rule} checks."
    return ""


def _explain_unread_field(control: Control, design: Design) -> str:
    for path in control.fields:
        if knowledge(design, path).certainty is not Certainty.KNOWN:
            return f"The input does not state {path} for all resources."
    return ""


def list_missed_controls(results: Iterable[ControlResult]) -> list[ControlResult]:
    """Return the results with the status missed."""
    return [result for result in results if result.status is ControlStatus.MISSED]


def loses_control(before: Iterable[ControlResult], after: Iterable[ControlResult]) -> bool:
    """Return whether a change misses a control that was not missed before."""
    missed_before = {result.control.id for result in list_missed_controls(before)}
    return any(result.control.id not in missed_before for result in list_missed_controls(after))
