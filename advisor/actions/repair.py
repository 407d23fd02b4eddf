"""Apply the automatic fixes for a design's findings in sequence, recording each one's effect."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Any, Final, NamedTuple

from advisor.actions.finding_fix import (
    explain_missing_consent,
    explain_unapplied,
    explain_unapplied_fix,
    explain_worse_scenarios,
    find_fix,
    select_losses_of_error_fix,
    select_rollout_losses,
)
from advisor.actions.partial_fixes import (
    NODE_GROUP_PATH,
    find_groups_that_need_consent,
    remove_node_groups,
    resolves_other_groups,
    select_other_groups,
)
from advisor.changes import Assessment, Loss, assess, list_losses
from advisor.changes.edit_facts import InspectEdit
from advisor.changes.transition import Transition
from advisor.cost.estimate import Bill
from advisor.cost.scaling_range import estimate_bill_at_maximum
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation, check_design_transition
from advisor.model import paths
from advisor.model.assumed_fields import Certainty, is_assumed, knowledge
from advisor.model.design import Design, is_imported
from advisor.rules import BROKEN_RULE, Finding, RuleBook, Severity
from advisor.session import ChangeEffect, Changes, Session, apply_changes, compute_effect
from advisor.update_behavior import (
    AUTH_MODE,
    AUTH_MODE_MIGRATION_REASON,
    FieldUpdate,
    UpdateBehavior,
    classify_field,
    skips_auth_mode_migration,
)


class FixFieldChange(NamedTuple):
    """The old and new value of one field, as plain Python values.

    ``how`` is the update behavior on a running cluster, or ``None`` if the cluster is not deployed.
    """

    path: str
    old: Any
    new: Any
    how: UpdateBehavior | None = None


@dataclass(frozen=True, slots=True)
class Repair:
    """A fix, with the finding it resolves, its field changes and their effect."""

    finding: Finding
    changes: tuple[FixFieldChange, ...]
    effect: ChangeEffect
    losses: tuple[Loss, ...] = ()
    """What is lost while the changes are applied to a running cluster."""
    skipped_groups: frozenset[str] = frozenset()
    """The node groups that cannot take the fix, and so keep the finding."""
    unapplied: tuple[FieldUpdate, ...] = ()
    """The changes that the tool never makes to a running cluster, where the problem then stays."""

    @property
    def edits(self) -> Changes:
        """The field changes in the form that ``Session.apply`` accepts."""
        return {change.path: change.new for change in self.changes}

    @property
    def is_first_step(self) -> bool:
        """Whether the finding remains: in the skipped groups, or until a migration continues."""
        is_partial = bool(self.skipped_groups) or AUTH_MODE in self.edits
        return is_partial and self.finding.rule not in self.effect.clears

    def skip_groups(self, names: Collection[str]) -> Repair | None:
        """Return the fix for the other node groups, with a stale effect; None if there is none."""
        kept = select_other_groups(self.edits, names)
        changes = tuple(change for change in self.changes if change.path in kept)
        skipped = self.skipped_groups.union(names)
        return replace(self, changes=changes, skipped_groups=skipped) if changes else None

    def classify(self, transition: Transition) -> Repair:
        """Return the fix with how ``transition``, which includes it, applies it."""
        if not transition.is_running:
            return self
        updates = [_classify_change(change, transition) for change in self.changes]
        changes = (c._replace(how=u.behavior) for c, u in zip(self.changes, updates, strict=True))
        unapplied = (update for update in updates if update.behavior.is_never_applied)
        return replace(self, changes=tuple(changes), unapplied=tuple(unapplied))


def _classify_change(change: FixFieldChange, transition: Transition) -> FieldUpdate:
    """A rule's fix can also set fields that have its value already, or that deploy nothing."""
    is_unchanged = change.old == change.new and transition.is_known(change.path)
    update = None if is_unchanged else transition.classify(change.path)
    return update or FieldUpdate(change.path, UpdateBehavior.IN_PLACE)


class UnfixedFinding(NamedTuple):
    """A finding that was not fixed, and the reason."""

    finding: Finding
    reason: str
    manual_fix: Repair | None = None
    """The fix for the design, if the user has to make it in the files."""


_MAX_COST_INCREASE_RATIO: Final = Decimal("0.1")
"""The maximum total cost increase from fixes that were not requested by rule ID."""

_FREE_FIELDS: Final = (".imds.tokens", ".imds.hops", ".az_rebalance", ".root.encrypted", ".ssh")
"""These cost nothing at any size of their node group, which saves two evaluations."""

_ZONE_CAPACITY_RULE: Final = "AZ-006"
_MAX_COMBINED_FIXES: Final = 3
"""The maximum number of fixes to combine when each one alone would cause an error."""

_MAX_SEPARATE_TRIALS: Final = 9
"""Each trial evaluates the design. A larger fix is minimized for all node groups at once."""

FixProposer = Callable[[Session, Finding], Repair | UnfixedFinding]
"""``propose_fix`` with its rules already bound."""


class RepairOutcome(NamedTuple):
    """The applied fixes and the unfixed findings of one design."""

    made: tuple[Repair, ...]
    left: tuple[UnfixedFinding, ...]
    first_steps: tuple[Repair, ...] = ()
    """Changes that were made, but whose finding remains and is listed in ``left``."""

    @classmethod
    def from_fixes(cls, applied: Iterable[Repair], left: Iterable[UnfixedFinding]) -> RepairOutcome:
        """Separate the fixes that resolve their finding from those that only begin to."""
        fixes = tuple(applied)
        made = tuple(fix for fix in fixes if not fix.is_first_step)
        return cls(made, tuple(left), tuple(fix for fix in fixes if fix.is_first_step))

    @property
    def applied(self) -> tuple[Repair, ...]:
        """Every change that was made."""
        return (*self.made, *self.first_steps)


def answer_named_rules(design: Design, rules: RuleBook, named: Iterable[str]) -> Design:
    """Return ``design`` without the assumptions that keep the ``named`` rules from being fixed.

    A rule about an unset field asks a question instead of firing. Naming the rule answers it, if
    the fix overwrites that field anyway. A field that is set to an unknown value stays unknown.
    """
    fields = [
        path
        for rule in map(rules.rule, named)
        for path in (rule.question.when if rule.question else ())
        if path in rule.fix
    ]
    origin = design.origin
    assumed = {
        path: value
        for path, value in origin.assumed.items()
        if value is None
        or not is_assumed(fields, path)
        or knowledge(design, path).certainty is Certainty.UNKNOWN
    }
    if len(assumed) == len(origin.assumed):
        return design
    return design.model_copy(update={"origin": origin.model_copy(update={"assumed": assumed})})


def apply_automatic_fixes(
    session: Session,
    rules: RuleBook,
    wanted: Collection[str] = (),
    *,
    running: bool = False,
    doors: bool = True,
    limits_cost: bool = False,
    warnings: bool = True,
) -> RepairOutcome:
    """Apply automatic fixes to the design in ``session``, highest severity first.

    ``wanted`` lists rule IDs and defaults to all errors and, if ``warnings``, all warnings. A fix
    must be listed there if its finding is only advice, if it is irreversible or loses data on a
    running cluster, or if it would take the total cost increase above 10%. So must the fix of a
    warning that worsens a failure scenario of a running cluster.

    A fix that would cause a new error or reintroduce a resolved finding is skipped, which
    guarantees that the loop ends. ``running`` allows only changes that a running cluster supports.
    If the user did not name the rules in ``wanted``, ``doors=False`` skips the fixes that are
    irreversible or lose data, and ``limits_cost`` those above the cost limit.
    """
    budget = session.evaluation.bill.total * _MAX_COST_INCREASE_RATIO
    start, made = session.design, list[Repair]()
    running = running or is_imported(start)
    is_unnamed = limits_cost or not wanted or not doors
    while True:
        left: list[UnfixedFinding] = []
        for finding in _select_findings_to_fix(session.evaluation, wanted, warnings=warnings):
            cleared = {each.finding.rule for each in made}
            attempt = propose_fix(session, rules, finding, cleared, running=running)
            if isinstance(attempt, Repair) and is_unnamed:
                attempt = _skip_groups_that_need_consent(session, attempt, cleared)
            changes = attempt.edits if isinstance(attempt, Repair) else {}
            if running and skips_auth_mode_migration(start, changes):
                attempt = UnfixedFinding(finding, AUTH_MODE_MIGRATION_REASON)
            if isinstance(attempt, Repair) and is_unnamed:
                spent = sum((each.effect.usd for each in made), Decimal(0))
                limit = budget - spent if limits_cost or not wanted else None
                attempt = _require_name(session, rules, attempt, limit, running=running)
            if isinstance(attempt, UnfixedFinding):
                left.append(attempt)
                continue
            session.apply(attempt.edits, finding.rule)
            made.append(attempt)
            break
        else:
            return RepairOutcome.from_fixes(made, left)


def _skip_groups_that_need_consent(
    session: Session, attempt: Repair, cleared: Collection[str]
) -> Repair:
    """Return the part of ``attempt`` that needs no consent, or all of it if that is no fix."""
    part = attempt.skip_groups(find_groups_that_need_consent(attempt.losses))
    if part is None:
        return attempt
    assessment = assess_changes(session, part.edits, running=True)
    part = replace(
        build_repair(session, attempt.finding, part.edits, assessment),
        skipped_groups=part.skipped_groups,
    )
    return attempt if _explain_rejection(session, part, assessment, cleared) else part


def _require_name(
    session: Session, rules: RuleBook, attempt: Repair, budget: Decimal | None, *, running: bool
) -> Repair | UnfixedFinding:
    """Return ``attempt``, or reject it if it is made only when its rule is named."""
    reason = _explain_needed_name(session, rules, attempt, budget, running=running)
    if reason and attempt.unapplied:
        reason = explain_unapplied_fix(attempt.unapplied, attempt.finding.rule)
    return UnfixedFinding(attempt.finding, reason) if reason else attempt


def _explain_needed_name(
    session: Session, rules: RuleBook, attempt: Repair, budget: Decimal | None, *, running: bool
) -> str:
    rule = attempt.finding.rule
    if budget is not None and attempt.effect.usd > max(budget, Decimal(0)):
        return f"the fix adds ${attempt.effect.usd:,.0f}/month; apply it with --rule {rule}"
    assessment = assess_changes(session, attempt.edits, running=running)
    if doors := check_design_transition(session.design, assessment.after, rules).fired:
        named = ", ".join(sorted(door.rule for door in doors))
        return (
            f"the fix cannot be undone on a running cluster ({named}); apply it with --rule {rule}"
        )
    if not running or attempt.finding.severity is Severity.ERROR:
        return explain_missing_consent(
            select_losses_of_error_fix(attempt.losses, assessment.transition), rule
        )
    if reason := explain_missing_consent(attempt.losses, rule):
        return reason
    return explain_worse_scenarios(assessment.worse_scenarios, rule)


def _select_findings_to_fix(
    evaluation: Evaluation, wanted: Collection[str], *, warnings: bool
) -> list[Finding]:
    severities = (Severity.ERROR, Severity.WARNING) if warnings else (Severity.ERROR,)
    return [
        finding
        for finding in evaluation.findings.fired
        if finding.rule != BROKEN_RULE
        and (finding.rule in wanted if wanted else finding.severity in severities)
    ]


def propose_fix(
    session: Session,
    rules: RuleBook,
    finding: Finding,
    cleared: Collection[str] = (),
    *,
    running: bool = False,
) -> Repair | UnfixedFinding:
    """Return the fix for one finding, or the reason it has none, without changing ``session``.

    ``cleared`` lists the rules that the fix must not trigger again. An imported design is always
    treated as a running cluster.
    """
    before = session.evaluation
    running = running or is_imported(before.design)
    fix = find_fix(before, rules, finding.rule, running=running)
    if not fix.values:
        return UnfixedFinding(finding, fix.reason)
    try:
        values = fix.values
        if finding.rule == _ZONE_CAPACITY_RULE:
            from advisor.sizing.counts import raise_to_simulated_sizes  # few fixes need the sizer

            values = raise_to_simulated_sizes(before.design, values, session.catalog)
        changes, assessment = _add_dependent_fixes(session, rules, values, running=running)
    except AdvisorError as problem:
        return UnfixedFinding(
            finding, f"the fix is not valid for this design: {problem.message.splitlines()[0]}"
        )
    repair = build_repair(session, finding, changes, assessment)
    repair = replace(repair, skipped_groups=fix.skipped_groups)
    reason = _explain_rejection(session, repair, assessment, cleared)
    # The first step of the migration leaves the finding in place.
    if reason and not (fix.is_first_step and repair.is_first_step):
        return UnfixedFinding(finding, fix.reason or reason)
    return repair


def offer_fix(
    session: Session, rules: RuleBook, finding: Finding, inspect: InspectEdit | None = None
) -> Repair | UnfixedFinding:
    """Like ``propose_fix``, but one that never reaches the cluster becomes a ``manual_fix``."""
    fix = propose_fix(session, rules, finding)
    if isinstance(fix, Repair) and inspect is not None:
        assessment = assess_changes(session, fix.edits, running=False)
        fix = fix.classify(assessment.with_edit(inspect(fix.edits)).transition)
    if isinstance(fix, Repair) and fix.unapplied:
        return UnfixedFinding(finding, explain_unapplied(fix.unapplied), fix)
    return fix


def _only_commits(before: Bill, after: Bill) -> bool:
    """A commitment is bought for the steady nodes, so it saves no more at maximum size."""
    is_same_usage = abs(after.total_without_commitment - before.total_without_commitment) < 1
    return is_same_usage and before.total - after.total >= 1


def build_repair(
    session: Session, finding: Finding, changes: Changes, assessment: Assessment
) -> Repair:
    """Describe ``changes``, which were assessed from the design in ``session``, as a fix."""
    before, after = assessment.before.design, assessment.after.design
    effect = compute_effect(assessment.before, assessment.after)
    changes_nodes = any(
        path.startswith("nodes.pools") and not path.endswith(_FREE_FIELDS) for path in changes
    )
    if changes_nodes and _only_commits(assessment.before.bill, assessment.after.bill):
        effect = replace(effect, usd_at_maximum=effect.usd)
    elif changes_nodes:
        catalog, today = session.catalog, assessment.after.today
        old, new = (estimate_bill_at_maximum(design, catalog, today) for design in (before, after))
        effect = replace(effect, usd_at_maximum=new.total - old.total)
    listed = tuple(
        FixFieldChange(path, paths.get_plain(before, path), value)
        for path, value in changes.items()
    )
    losses = select_rollout_losses(assessment.losses, before, after)
    return Repair(finding, listed, effect, losses).classify(assessment.transition)


def assess_changes(session: Session, changes: Changes, *, running: bool) -> Assessment:
    """Assess ``changes`` to the design in ``session``. Raises ``AdvisorError`` if invalid."""
    after = session.evaluate(apply_changes(session.design, changes))
    return assess(session.evaluation, after, session.catalog, running=running)


def _explain_rejection(
    session: Session, repair: Repair, assessment: Assessment, cleared: Collection[str]
) -> str:
    """Return the reason to reject a fix, or an empty string."""
    rule, skipped = repair.finding.rule, repair.skipped_groups
    designs = assessment.before.design, assessment.after.design
    if rule not in repair.effect.clears and not (
        skipped and resolves_other_groups(rule, designs, skipped, session.evaluate)
    ):
        return "the fix does not resolve the finding in this design"
    if back := set(cleared).intersection(repair.effect.appears):
        return f"the fix would reintroduce {', '.join(sorted(back))}"
    if assessment.added_errors:
        first, *more = assessment.added_errors
        others = "".join(f", {rule}" for rule in sorted({e.rule for e in more} - {first.rule}))
        missing = first.remedy.rstrip(".")
        return f"the fix would cause {first.rule} ({first.title}){others}. Do this first: {missing}"
    moves_pods = any(path.startswith(("nodes.", "placement.")) for path in repair.edits)
    if moves_pods and assessment.leaves_pods_pending:
        return "the fix would leave pods Pending"
    return ""


def _add_dependent_fixes(
    session: Session, rules: RuleBook, changes: dict[str, Any], *, running: bool
) -> tuple[dict[str, Any], Assessment]:
    """Add fixes for the errors that ``changes`` would cause, and assess the combined result.

    Fixes can depend on each other. For example, private subnets need a NAT gateway that the tool
    can create.
    """
    assessment = assess_changes(session, changes, running=running)
    for _ in range(_MAX_COMBINED_FIXES - 1):
        brought = sorted(error.rule for error in assessment.added_errors)
        fixes = (find_fix(assessment.after, rules, rule, running=running) for rule in brought)
        more = next((fix.values for fix in fixes if fix.values), None)
        if more is None or more.keys() & changes.keys():  # the fixes conflict
            break
        further = assess_changes(session, changes | more, running=running)
        if len(further.added_errors) >= len(brought):
            break
        changes, assessment = changes | more, further
    return changes, assessment


DesignEvaluator = Callable[[Design], Evaluation]


def cache_evaluations(evaluator: DesignEvaluator) -> DesignEvaluator:
    """Cache the results of ``evaluator``, since minimizing fixes evaluates designs repeatedly."""
    known: list[Evaluation] = []

    def asked(design: Design) -> Evaluation:
        found = next((each for each in known if each.design == design), None)
        if found is None:
            found = evaluator(design)
            known.append(found)
        return found

    return asked


def select_rules_to_fix(
    evaluation: Evaluation, rules: RuleBook, *, named: Collection[str], warnings: bool
) -> set[str]:
    """Return the ``named`` rules, or else those of all errors and optionally all warnings."""
    if named:
        return {rules.rule(rule_id).id for rule_id in named}
    severities = (Severity.ERROR, *([Severity.WARNING] if warnings else []))
    return {finding.rule for finding in evaluation.findings.fired if finding.severity in severities}


def find_minimal_fixes(
    design: Design,
    rules: RuleBook,
    evaluator: DesignEvaluator,
    wanted: Collection[str],
    *,
    named: bool,
    limits_cost: bool = False,
) -> RepairOutcome:
    """Find the fewest changes that resolve the findings of ``wanted`` on a running cluster.

    ``named`` allows the fixes that cannot be undone or that lose data.
    """
    if not wanted:
        return RepairOutcome((), ())
    session = Session(design, evaluator)
    repairs = apply_automatic_fixes(
        session, rules, wanted, running=True, doors=named, limits_cost=limits_cost
    )
    needed = _drop_redundant_fixes(design, repairs.applied, wanted, evaluator)
    smallest = _drop_unneeded_field_changes(design, needed, wanted, evaluator)
    if smallest == repairs.applied:
        return repairs
    return RepairOutcome.from_fixes(reapply_fixes(design, smallest, evaluator), repairs.left)


def reapply_fixes(
    design: Design, fixes: Iterable[Repair], evaluator: DesignEvaluator
) -> Iterator[Repair]:
    """Apply a subset of the fixes to ``design``, and yield each with its effect recalculated."""
    session = Session(design, evaluator)
    for fix in fixes:
        before = session.evaluation
        session.apply(fix.edits, fix.finding.rule)
        designs = before.design, session.design
        losses = list_losses(*designs, session.catalog, running=True) if fix.losses else ()
        yield replace(
            fix,
            effect=compute_effect(before, session.evaluation),
            losses=select_rollout_losses(losses, *designs),
        )


def _drop_redundant_fixes(
    design: Design, made: Sequence[Repair], wanted: Collection[str], evaluator: DesignEvaluator
) -> tuple[Repair, ...]:
    """Drop the fixes whose finding is also resolved by another fix."""
    kept = list(made)
    firing = _find_requested_or_error_rules(apply_fix_changes(design, kept), wanted, evaluator)
    for each in made:
        others = [other for other in kept if other is not each]
        left = _find_requested_or_error_rules(apply_fix_changes(design, others), wanted, evaluator)
        if left <= firing and not each.is_first_step:
            kept, firing = others, left
    return tuple(kept)


def _drop_unneeded_field_changes(
    design: Design, made: Sequence[Repair], wanted: Collection[str], evaluator: DesignEvaluator
) -> tuple[Repair, ...]:
    """Drop the individual field changes that this design does not need.

    A rule's fix is written for every design that can trigger the rule. Changes that prevent an
    error or a new warning are kept.
    """
    kept, fixed = tuple(made), apply_fix_changes(design, made)
    serious_rules = _find_requested_error_or_warning_rules(fixed, wanted, evaluator)
    to_resolve = _find_requested_or_error_rules(design, wanted, evaluator)
    serious_rules |= _find_requested_error_or_warning_rules(design, wanted, evaluator) - to_resolve

    def deploys(changes: Sequence[FixFieldChange]) -> bool:
        return any(classify_field(design, fixed, change.path) for change in changes)

    def without(i: int, changes: Sequence[FixFieldChange]) -> tuple[Repair, ...] | None:
        left = tuple(each for each in kept[i].changes if each not in changes)
        smaller = (*kept[:i], replace(kept[i], changes=left), *kept[i + 1 :])
        enough = (
            left
            # A field that only describes the cluster can clear a finding, but changes nothing.
            and (deploys(left) or not deploys(changes))
            and _find_requested_error_or_warning_rules(
                apply_fix_changes(design, smaller), wanted, evaluator
            )
            <= serious_rules
        )
        return smaller if enough else None

    for i, each in enumerate(made):
        if each.skipped_groups:
            kept = (*kept[:i], _minimize_partial_fix(design, each, evaluator), *kept[i + 1 :])
            continue
        groups = _group_identical_node_group_changes(each.changes, design)
        is_large = len(groups) > _MAX_SEPARATE_TRIALS
        for alike in _group_changes_by_field(each.changes) if is_large else groups:
            if smaller := without(i, alike):
                kept = smaller
                continue
            for change in alike if len(alike) > 1 and not is_large else ():
                smaller = without(i, [change])
                if smaller is None:
                    break  # identical node groups need the same change
                kept = smaller
    return kept


def _minimize_partial_fix(design: Design, fix: Repair, evaluator: DesignEvaluator) -> Repair:
    """The skipped groups keep the finding, which would make every change look unneeded."""
    others = remove_node_groups(design, fix.skipped_groups)
    whole = replace(fix, skipped_groups=frozenset())
    (smallest,) = _drop_unneeded_field_changes(others, [whole], {fix.finding.rule}, evaluator)
    return replace(fix, changes=smallest.changes)


def _group_changes_by_field(changes: Iterable[FixFieldChange]) -> list[list[FixFieldChange]]:
    """Group the changes of the same field in different node groups."""
    groups: dict[str, list[FixFieldChange]] = {}
    for change in changes:
        groups.setdefault(NODE_GROUP_PATH.sub("", change.path), []).append(change)
    return list(groups.values())


def _group_identical_node_group_changes(
    changes: Iterable[FixFieldChange], design: Design
) -> list[list[FixFieldChange]]:
    """Group identical changes to node groups that differ only in name."""
    found: list[tuple[Any, list[FixFieldChange]]] = []
    pools = {pool.name: pool.model_copy(update={"name": ""}) for pool in design.nodes.pools}
    for change in changes:
        pool = NODE_GROUP_PATH.match(change.path)
        where = pools.get(pool[1]) if pool else None
        what = (where, change.path[pool.end() :] if pool else change.path, change.new)
        group = next((group for known, group in found if known == what), None)
        if group is None:
            found.append((what, [change]))
        else:
            group.append(change)
    return [group for _, group in found]


def _find_requested_error_or_warning_rules(
    design: Design, wanted: Collection[str], evaluator: DesignEvaluator
) -> set[str]:
    """A requested rule that can no longer be evaluated counts too, because it has not passed."""
    findings = evaluator(design).findings
    serious = {f.rule for f in findings.fired if f.severity is not Severity.ADVICE}
    return serious | {
        f.rule for f in (*findings.fired, *findings.not_evaluated) if f.rule in wanted
    }


def apply_fix_changes(design: Design, repairs: Sequence[Repair]) -> Design:
    """Return ``design`` with the changes of all ``repairs`` applied."""
    return apply_changes(design, {c.path: c.new for each in repairs for c in each.changes})


def _find_requested_or_error_rules(
    design: Design, wanted: Collection[str], evaluator: DesignEvaluator
) -> set[str]:
    fired = evaluator(design).findings.fired
    return {f.rule for f in fired if f.rule in wanted or f.severity is Severity.ERROR}
