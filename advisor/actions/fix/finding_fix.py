"""Decide what the fix of a finding is.

``find_fix`` evaluates nothing, so that ``check`` can ask it about every finding. The mark and the
counts of ``check``, the MCP server, the wizard, ``fix`` and ``advise`` all start from its answer.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any, Final, NamedTuple

from advisor.actions.editing.rollout_risks import (
    NEEDS_UPGRADE_PLAN,
    VERSION_FIELD,
    changes_minor_version,
)
from advisor.actions.fix.partial_fixes import get_node_group
from advisor.changes import Loss, LossKind, describe_losses
from advisor.changes.guards.network import list_disabled_vpc_dns
from advisor.changes.transition import Transition
from advisor.changes.update_behavior import (
    AUTH_MODE_MIGRATION_REASON,
    FOUNDATION_FIELDS,
    FieldUpdate,
    UpdateBehavior,
    restrict_changes_for_running_cluster,
)
from advisor.errors import NotFoundError
from advisor.evaluate import Evaluation, compute_fix_changes
from advisor.model.design import is_imported
from advisor.rules import BROKEN_RULE, RuleBook
from advisor.scenarios import ScenarioChange
from advisor.text import pluralize
from advisor.versions import parse_major_minor

NEEDS_MANUAL_DECISION: Final = "this finding requires a manual decision"
_NO_DOWNGRADE: Final = (
    "a running cluster cannot go back to an older Kubernetes version; set the version that it runs"
)


class Fix(NamedTuple):
    """The new values that fix a finding, by design path. Without any, ``reason`` says why."""

    values: dict[str, Any]
    reason: str = ""
    """Why there are no values, or why some of the rule's values were left out."""
    skipped_groups: frozenset[str] = frozenset()
    """The node groups whose values were left out."""

    @property
    def needs_upgrade(self) -> bool:
        """Whether the fix is an upgrade, which only the upgrade planner makes."""
        return self.reason == NEEDS_UPGRADE_PLAN

    @property
    def is_first_step(self) -> bool:
        """Whether the values only begin a migration, which leaves the finding in place."""
        return self.reason == AUTH_MODE_MIGRATION_REASON


def find_fix(
    evaluation: Evaluation, rules: RuleBook, rule_id: str, *, running: bool = False
) -> Fix:
    """Return the fix for the finding of ``rule_id``. An import always counts as ``running``."""
    if rule_id == BROKEN_RULE:
        return Fix({}, "a rule file is invalid and must be corrected manually")
    try:
        rule = rules.rule(rule_id)
    except NotFoundError:
        return Fix({}, "the problem is in the input file; run k8s-advisor fix to see the edit")
    if not rule.fix:
        return Fix({}, NEEDS_MANUAL_DECISION)
    values, design = compute_fix_changes(evaluation, rules, rule_id), evaluation.design
    if not values:
        return Fix({}, "the fix has no effect on this design or needs a value that is not set")
    if values.get("control_plane.endpoint.private"):
        values |= dict.fromkeys(list_disabled_vpc_dns(design), True)
    if not (running or is_imported(design)):
        return Fix(values)
    if changes_minor_version(design, values):
        old, new = map(parse_major_minor, (design.kubernetes.version, values[VERSION_FIELD]))
        return Fix({}, NEEDS_UPGRADE_PLAN if new > old else _NO_DOWNGRADE)
    supported, reason = restrict_changes_for_running_cluster(design, values)
    skipped = {get_node_group(path) for path in values.keys() - supported.keys()} - {""}
    return Fix(supported, reason, frozenset(skipped))


def select_losses_of_error_fix(losses: Iterable[Loss], transition: Transition) -> list[Loss]:
    """Return the ``losses`` that can keep even the fix of an error from being made.

    A cluster with an error may never have been created. So a setting that applies only at creation
    is still corrected, unless it is one of the irreversible decisions.
    """
    is_decision = any(path in FOUNDATION_FIELDS for path in transition.irreversible_fields)
    return [loss for loss in losses if is_decision or loss.kind is not LossKind.NEW_CLUSTER]


def explain_missing_consent(losses: Iterable[Loss], rule_id: str) -> str:
    """Return why a fix with these losses is made only when it is named; else an empty text."""
    serious = describe_losses(loss for loss in losses if loss.needs_consent)
    return serious and f"{serious}; apply it with --rule {rule_id}"


def explain_unapplied(updates: Sequence[FieldUpdate]) -> str:
    """Say why changes that the tool never applies are no fix, and what they take instead."""
    if any(update.behavior is UpdateBehavior.NEW_CLUSTER for update in updates):
        verdict = "the change needs a new cluster"
    else:
        verdict = "an edit alone does not change the running cluster"
    instructions = dict.fromkeys(update.instruction.rstrip(".") for update in updates)
    return ". ".join((verdict, *filter(None, instructions)))


def explain_unapplied_fix(updates: Sequence[FieldUpdate], rule_id: str) -> str:
    """Return ``explain_unapplied`` with the option that makes the edit all the same."""
    return f"{explain_unapplied(updates)}. To make the edit anyway, use --rule {rule_id}"


def explain_worse_scenarios(worse: Sequence[ScenarioChange], rule_id: str) -> str:
    """Return why the fix of a warning is made only when it is named; empty if nothing is worse."""
    titles = ", ".join(f'"{change.scenario.short_title}"' for change in worse)
    subject = f"failure {pluralize('scenario', len(worse))} {titles}"
    return titles and f"the fix worsens the {subject}; apply it with --rule {rule_id}"
