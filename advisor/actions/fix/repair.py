"""Apply the automatic fixes for a design's findings in sequence, recording each one's effect."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final, NamedTuple

from advisor.actions.editing.field_change import FixFieldChange
from advisor.actions.editing.rollout_risks import select_rollout_losses
from advisor.actions.fix.finding_fix import explain_unapplied
from advisor.actions.fix.fix_selection import AssessedFix, FixSelector, classify_change
from advisor.actions.fix.partial_fixes import (
    NODE_GROUP_PATH,
    remove_node_groups,
    select_other_groups,
)
from advisor.changes import Assessment, Loss, assess, list_losses
from advisor.changes.edit_facts import InspectEdit
from advisor.changes.transition import Transition
from advisor.changes.update_behavior import (
    AUTH_MODE,
    FieldUpdate,
    classify_field,
)
from advisor.cost.estimate import Bill
from advisor.cost.scaling_range import estimate_bill_at_maximum
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import Certainty, is_assumed, knowledge
from advisor.rules import Finding, RuleBook, Severity
from advisor.session import ChangeEffect, Changes, Session, apply_changes, compute_effect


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
        updates = [classify_change(c.path, c.old, c.new, transition) for c in self.changes]
        changes = (c._replace(how=u.behavior) for c, u in zip(self.changes, updates, strict=True))
        unapplied = (update for update in updates if update.behavior.is_never_applied)
        return replace(self, changes=tuple(changes), unapplied=tuple(unapplied))


class UnfixedFinding(NamedTuple):
    """A finding that was not fixed, and the reason."""

    finding: Finding
    reason: str
    manual_fix: Repair | None = None
    """The fix for the design, if the user has to make it in the files."""


_FREE_FIELDS: Final = (".imds.tokens", ".imds.hops", ".az_rebalance", ".root.encrypted", ".ssh")
"""These cost nothing at any size of their node group, which saves two evaluations."""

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
        if rule.question
        for path in rule.question.when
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
    selector = _open_selector(session, rules, running=running)
    severities = (Severity.ERROR, Severity.WARNING) if warnings else (Severity.ERROR,)
    limits_cost = limits_cost or not wanted

    def is_wanted(finding: Finding) -> bool:
        return finding.rule in wanted if wanted else finding.severity in severities

    while True:
        count = len(selector.made)
        left = selector.run_pass(
            is_wanted, named=doors and not limits_cost, limits_cost=limits_cost
        )
        if len(selector.made) == count:
            break
    for fix in selector.made:
        session.apply(fix.values, fix.finding.rule)
    made = (_describe_fix(session, fix) for fix in selector.made)
    return RepairOutcome.from_fixes(made, (UnfixedFinding(*each) for each in left))


def propose_fix(
    session: Session, rules: RuleBook, finding: Finding, *, running: bool = False
) -> Repair | UnfixedFinding:
    """Return the fix for one finding, or the reason it has none, without changing ``session``.

    An imported design is always treated as a running cluster.
    """
    fix = _open_selector(session, rules, running=running).propose(finding)
    return UnfixedFinding(finding, fix) if isinstance(fix, str) else _describe_fix(session, fix)


def _open_selector(session: Session, rules: RuleBook, *, running: bool) -> FixSelector:
    return FixSelector(
        session.design, session.evaluation, session.evaluate, session.catalog, rules, running
    )


def _describe_fix(session: Session, fix: AssessedFix) -> Repair:
    repair = build_repair(session, fix.finding, fix.values, fix.assessment)
    return replace(repair, skipped_groups=fix.skipped_groups)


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
    severities = {Severity.ERROR, Severity.WARNING} if warnings else {Severity.ERROR}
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
        batches = _group_changes_by_field(each.changes) if is_large else groups
        for alike in batches:
            if smaller := without(i, alike):
                kept = smaller
                continue
            if is_large or len(alike) <= 1:
                continue
            for change in alike:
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
