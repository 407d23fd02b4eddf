"""Select the automatic fixes of a design. ``fix`` makes them, and ``check`` marks them.

It imports no session, question or exporter, so that ``check`` stays fast.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any, Final, NamedTuple

from advisor.actions.editing.rollout_risks import select_rollout_losses
from advisor.actions.fix.finding_fix import (
    explain_missing_consent,
    explain_unapplied_fix,
    explain_worse_scenarios,
    find_fix,
    select_losses_of_error_fix,
)
from advisor.actions.fix.partial_fixes import (
    find_groups_that_need_consent,
    resolves_other_groups,
    select_other_groups,
)
from advisor.catalog import Catalog
from advisor.changes import Assessment, Loss, assess
from advisor.changes.transition import Transition
from advisor.changes.update_behavior import (
    AUTH_MODE,
    AUTH_MODE_MIGRATION_REASON,
    FieldUpdate,
    UpdateBehavior,
    skips_auth_mode_migration,
)
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation, check_design_transition
from advisor.model import paths
from advisor.model.changes import Changes, apply_changes
from advisor.model.design import Design, is_imported
from advisor.rules import BROKEN_RULE, Finding, RuleBook, Severity
from advisor.text import format_whole_dollars

_MAX_COST_INCREASE_RATIO: Final = Decimal("0.1")
"""The maximum total cost increase from fixes that were not requested by rule ID."""

_ZONE_CAPACITY_RULE: Final = "AZ-006"
_MAX_COMBINED_FIXES: Final = 3
"""The maximum number of fixes to combine when each one alone would cause an error."""


class AssessedFix(NamedTuple):
    """The new values for a finding, and what they do to the design."""

    finding: Finding
    values: dict[str, Any]
    assessment: Assessment
    skipped_groups: frozenset[str]

    @property
    def cleared_rules(self) -> set[str]:
        """The rules that no longer report a finding."""
        return _list_fired_rules(self.assessment.before) - _list_fired_rules(self.assessment.after)

    @property
    def added_rules(self) -> set[str]:
        """The rules that start to report a finding."""
        return _list_fired_rules(self.assessment.after) - _list_fired_rules(self.assessment.before)

    @property
    def losses(self) -> tuple[Loss, ...]:
        """What is lost while the values are applied to a running cluster."""
        change = self.assessment
        return select_rollout_losses(change.losses, change.before.design, change.after.design)

    @property
    def unapplied(self) -> list[FieldUpdate]:
        """The changes that the tool never makes to a running cluster."""
        transition = self.assessment.transition
        updates = (
            classify_change(path, paths.get_plain(transition.before, path), new, transition)
            for path, new in self.values.items()
            if transition.is_running
        )
        return [update for update in updates if update.behavior.is_never_applied]


def classify_change(path: str, old: Any, new: Any, transition: Transition) -> FieldUpdate:
    """Return how a field reaches the cluster. It may have its value already, or deploy nothing."""
    is_unchanged = old == new and transition.is_known(path)
    update = None if is_unchanged else transition.classify(path)
    return update or FieldUpdate(path, UpdateBehavior.IN_PLACE)


def moves_pods(values: Changes) -> bool:
    """Return whether a fix with ``values`` must be checked for pods that it leaves Pending."""
    return any(path.startswith(("nodes.", "placement.")) for path in values)


@dataclass(slots=True)
class FixSelector:
    """Selects one fix after another. ``design`` and ``evaluation`` include those in ``made``."""

    design: Design
    evaluation: Evaluation
    evaluate: Callable[[Design], Evaluation]
    catalog: Catalog
    rules: RuleBook
    running: bool = False
    """Whether only the changes that a running cluster supports are allowed, as for any import."""
    made: list[AssessedFix] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.running = self.running or is_imported(self.design)

    def run_pass(
        self, is_wanted: Callable[[Finding], bool], *, named: bool, limits_cost: bool
    ) -> list[tuple[Finding, str]]:
        """Try each wanted finding, highest severity first. Return the declined ones, with why.

        A fix can make an earlier one possible. Errors are then tried again at once, so that no
        warning uses up their share of the cost limit. Warnings wait for the next pass.
        """
        declined: dict[str, tuple[Finding, str]] = {}
        while pending := [
            finding
            for finding in self.evaluation.findings.fired
            if finding.rule not in (BROKEN_RULE, *declined) and is_wanted(finding)
        ]:
            fix = self._select_fix(pending[0], named=named, limits_cost=limits_cost)
            if isinstance(fix, str):
                declined[pending[0].rule] = pending[0], fix
                continue
            self.made.append(fix)
            self.design = apply_changes(self.design, fix.values)
            self.evaluation = fix.assessment.after
            declined = {r: d for r, d in declined.items() if d[0].severity is not Severity.ERROR}
        return [*declined.values()]

    def propose(self, finding: Finding) -> AssessedFix | str:
        """Return the fix for one finding, or the reason it has none."""
        fix = find_fix(self.evaluation, self.rules, finding.rule, running=self.running)
        if not fix.values:
            return fix.reason
        try:
            values = fix.values
            if finding.rule == _ZONE_CAPACITY_RULE and self.design.workload.shapes:
                from advisor.sizing.counts import raise_to_simulated_sizes  # slow to import

                values = raise_to_simulated_sizes(self.evaluation.design, values, self.catalog)
            assessed = AssessedFix(finding, *self._add_dependent_fixes(values), fix.skipped_groups)
        except AdvisorError as problem:
            return f"the fix is not valid for this design: {problem.message.splitlines()[0]}"
        # The first step of the migration leaves the finding in place.
        if fix.is_first_step and AUTH_MODE in values and finding.rule not in assessed.cleared_rules:
            return assessed
        reason = self._explain_rejection(assessed)
        return (fix.reason or reason) if reason else assessed

    def _select_fix(self, finding: Finding, *, named: bool, limits_cost: bool) -> AssessedFix | str:
        fix = self.propose(finding)
        if isinstance(fix, str):
            return fix
        if not named:
            fix = self._skip_groups_that_need_consent(fix)
        start = self.made[0].assessment.before if self.made else self.evaluation
        if self.running and skips_auth_mode_migration(start.design, fix.values):
            return AUTH_MODE_MIGRATION_REASON
        limit = start.bill.total * (1 + _MAX_COST_INCREASE_RATIO) if limits_cost else None
        if named or not (reason := self._explain_needed_name(fix, limit)):
            return fix
        return explain_unapplied_fix(fix.unapplied, finding.rule) if fix.unapplied else reason

    def _skip_groups_that_need_consent(self, fix: AssessedFix) -> AssessedFix:
        """Return the part of ``fix`` that needs no consent, or all of it if that is no fix."""
        groups = find_groups_that_need_consent(fix.losses)
        values = {path: fix.values[path] for path in select_other_groups(fix.values, groups)}
        if not values:
            return fix
        part = AssessedFix(fix.finding, values, self._assess(values), fix.skipped_groups | groups)
        return fix if self._explain_rejection(part) else part

    def _explain_needed_name(self, fix: AssessedFix, limit_usd: Decimal | None) -> str:
        rule, change = fix.finding.rule, fix.assessment
        if limit_usd is not None and change.added_usd > 0 and change.after.bill.total > limit_usd:
            added = format_whole_dollars(change.added_usd)
            return f"the fix adds {added}/month; apply it with --rule {rule}"
        if doors := check_design_transition(self.design, change.after, self.rules).fired:
            named = ", ".join(sorted(door.rule for door in doors))
            return (
                f"the fix cannot be undone on a running cluster ({named}); "
                f"apply it with --rule {rule}"
            )
        if not self.running or fix.finding.severity is Severity.ERROR:
            losses = select_losses_of_error_fix(fix.losses, change.transition)
            return explain_missing_consent(losses, rule)
        if reason := explain_missing_consent(fix.losses, rule):
            return reason
        return explain_worse_scenarios(change.worse_scenarios, rule)

    def _explain_rejection(self, fix: AssessedFix) -> str:
        """Return why ``fix`` is no fix, or "". None undoes another, so every selection ends."""
        rule, skipped, change = fix.finding.rule, fix.skipped_groups, fix.assessment
        designs = change.before.design, change.after.design
        if rule not in fix.cleared_rules and not (
            skipped and resolves_other_groups(rule, designs, skipped, self.evaluate)
        ):
            return "the fix does not resolve the finding in this design"
        if back := fix.added_rules.intersection(each.finding.rule for each in self.made):
            return f"the fix would reintroduce {', '.join(sorted(back))}"
        if change.added_errors:
            first, *more = change.added_errors
            others = "".join(f", {rule}" for rule in sorted({e.rule for e in more} - {first.rule}))
            return (
                f"the fix would cause {first.rule} ({first.title}){others}. "
                f"Do this first: {first.remedy.rstrip('.')}"
            )
        if moves_pods(fix.values) and change.leaves_pods_pending:
            return "the fix would leave pods Pending"
        return ""

    def _add_dependent_fixes(self, values: dict[str, Any]) -> tuple[dict[str, Any], Assessment]:
        """Add fixes for the errors that ``values`` would cause, and assess the combined result.

        For example, private subnets need a NAT gateway that the tool can create.
        """
        change = self._assess(values)
        for _ in range(_MAX_COMBINED_FIXES - 1):
            brought = sorted(error.rule for error in change.added_errors)
            fixes = (find_fix(change.after, self.rules, r, running=self.running) for r in brought)
            more = next((fix.values for fix in fixes if fix.values), None)
            if more is None or more.keys() & values.keys():  # the fixes conflict
                break
            further = self._assess(values | more)
            if len(further.added_errors) >= len(brought):
                break
            values, change = values | more, further
        return values, change

    def _assess(self, values: Changes) -> Assessment:
        after = self.evaluate(apply_changes(self.design, values))
        return assess(self.evaluation, after, self.catalog, running=self.running)


def _list_fired_rules(evaluation: Evaluation) -> set[str]:
    return {finding.rule for finding in evaluation.findings.fired}
