"""Add fixes and savings to the ranked problems, and merge those that one change removes.

The order comes from ``problem_order``, and the fixes from ``whatif``, ``propose_fix`` and
``savings``. A merged row keeps the place and the name of its first problem.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Final

from advisor.actions.editing.rollout_risks import NEEDS_UPGRADE_PLAN, changes_minor_version
from advisor.actions.fix.finding_fix import NEEDS_MANUAL_DECISION, explain_unapplied
from advisor.actions.fix.repair import FixProposer, Repair
from advisor.actions.problem_order import ProblemKind, RankedProblem, rank_problems
from advisor.changes import Loss, list_losses
from advisor.changes.edit_facts import InspectEdit
from advisor.changes.guards import build_transition
from advisor.changes.update_behavior import FieldUpdate
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.derived_fields import is_field, list_given_fields
from advisor.model.design import is_imported
from advisor.rules import Finding, Findings
from advisor.rules.architecture import ENVIRONMENT_PATH
from advisor.savings import Saving, SavingKind, SavingsList
from advisor.session import ChangeEffect, Changes, Session, apply_changes, compute_effect

if TYPE_CHECKING:
    from advisor.actions.outages import Outage
    from advisor.evaluate import Evaluation
    from advisor.model.design import Design
    from advisor.recommend.edit_result import Edit
    from advisor.scenarios import ScenarioResult

__all__ = ["Problem", "ProblemFix", "ProblemKind", "iter_problem_lists"]

_BUDGET_RULE: Final = "GOAL-001"
_COMMITMENT_RULE: Final = "GOAL-007"
_SHOWN_CONCESSIONS: Final = (
    "control_plane.managed", "autoscaling.engine", "placement.zones", "network.node_subnets",
    "network.nat.mode", "goals.capacity_after_zone_loss", "observability.metrics",
    "nodes.pools[0].purchase",
)  # fmt: skip
"""The derived fields to show beside the changed answers. The picture shows the nodes."""


@dataclass(frozen=True, slots=True)
class ProblemFix:
    """The design change that removes a problem, and its effect."""

    values: Changes
    effect: ChangeEffect
    losses: tuple[Loss, ...] = ()
    repair: Repair | None = None
    """Set if this is the fix of a rule, which the edited files can confirm."""
    unapplied: tuple[FieldUpdate, ...] = ()
    """For a ``manual_fix``, the changes that the tool never applies."""
    edit: Edit | None = None
    """The fix with the nodes that it then needs, if these follow edits."""
    title: str = ""
    """The name of a change that meets the budget."""

    @property
    def result(self) -> Design | None:
        """The design that ``edit`` leads to."""
        return self.edit.design if self.edit else None


@dataclass(frozen=True, slots=True)
class Problem:
    """One cause, with everything that reports it."""

    id: str
    kind: ProblemKind
    outages: tuple[Outage, ...] = ()
    findings: tuple[Finding, ...] = ()
    saving: Saving | None = None
    fix: ProblemFix | None = None
    no_fix_reason: str = ""
    """Why ``fix`` is None. It is empty while the fix has not been looked for."""
    failure: ScenarioResult | None = None
    """The scenario that names the problem, if it is ranked as an outage."""
    manual_fix: ProblemFix | None = None
    """In place of ``fix``, a change that the tool never makes to the running cluster."""

    @property
    def is_pending(self) -> bool:
        """Whether the search for the fix has not finished."""
        return self.fix is None and not self.no_fix_reason

    @property
    def needs_upgrade(self) -> bool:
        """Whether the fix is an upgrade of a running cluster, which the upgrade planner makes."""
        return self.no_fix_reason == NEEDS_UPGRADE_PLAN


def iter_problem_lists(
    session: Session,
    findings: Findings,
    propose_fix: FixProposer | None,
    find_savings: Callable[[], SavingsList],
    inspect: InspectEdit | None = None,
) -> Iterator[tuple[Problem, ...]]:
    """Yield the list three times: in its final order, with the findings' fixes, and with savings.

    A missed budget then gets the changes that meet it. ``findings`` are those of the design in
    ``session``, with any about its files and objects.
    """
    from advisor.actions.outages import find_outages  # it imports networkx

    follow = _FixFollower(session)

    def withhold(problem: Problem) -> Problem:
        return _withhold_unapplied_fix(session, inspect, follow(problem))

    ranked = rank_problems(session.evaluation, findings)
    problems = _merge_causes(session, _build_problems(session, ranked, list(find_outages(session))))
    if session.resizes_after_edits:  # the user set the budget, so it leads the problems of its kind
        problems = sorted(problems, key=lambda problem: problem.id != _BUDGET_RULE)
    yield _sort(map(withhold, problems))
    problems = _merge_same_fixes(_add_fix(p, session, propose_fix) for p in problems)
    # The savings replace the fix of a commitment, which must not be offered in the meantime.
    shown = (replace(p, fix=None) if p.id == _COMMITMENT_RULE else p for p in problems)
    yield _sort(map(withhold, shown))
    for saving in find_savings().listed:
        _add_saving(problems, saving)
    yield _sort(map(withhold, problems))

    if offered := _add_budget_offers(problems, session):
        yield _sort(map(withhold, offered))


class _FixFollower:
    """Counts and prices each fix as the session would an answer."""

    def __init__(self, session: Session) -> None:
        self._session = session
        self._edits: dict[str, Edit] = {}

    def __call__(self, problem: Problem) -> Problem:
        fix, session = problem.fix, self._session
        if fix is None or fix.result is not None or not session.resizes_after_edits:
            return problem
        is_saving = problem.saving is not None and problem.saving.candidate.values == fix.values
        values = problem.saving.candidate.answers if problem.saving and is_saving else fix.values
        try:
            if repr(values) not in self._edits:
                self._edits[repr(values)] = session.prepare_changes(values)
        except AdvisorError as error:
            reason = f"the fix failed: {error.message.splitlines()[0]}"
            return replace(problem, fix=None, no_fix_reason=reason)
        edit = self._edits[repr(values)]
        effect = compute_effect(session.evaluation, edit.evaluation)
        effect = replace(effect, usd_known=effect.usd_known and fix.effect.usd_known)
        return replace(problem, fix=replace(fix, values=values, effect=effect, edit=edit))


def _add_budget_offers(problems: Sequence[Problem], session: Session) -> list[Problem] | None:
    """Replace the missed budget by a row for each change that meets it; None if there is none."""
    missed = next((problem for problem in problems if problem.id == _BUDGET_RULE), None)
    if missed is None or missed.kind is ProblemKind.WAIVED or not session.resizes_after_edits:
        return None
    from advisor.recommend.concessions import describe_changed_concessions  # slow to import

    rows: list[Problem] = []
    for offer in session.list_budget_offers():
        edit = session.prepare_replacement(offer.derivation.design)
        effect = compute_effect(session.evaluation, edit.evaluation)
        values = _list_changed_answers(session.design, edit.design)
        edit = replace(edit, notes=describe_changed_concessions(edit.before, edit.design))
        losses = list_losses(edit.before, edit.design, session.catalog)
        fix = ProblemFix(values, effect, losses, edit=edit, title=offer.title)
        name = f"{_BUDGET_RULE}:{offer.wish.name.lower()}" if rows else _BUDGET_RULE
        rows.append(replace(missed, id=name, fix=fix, no_fix_reason=""))
    if not rows:
        return None
    return [*rows, *(problem for problem in problems if problem is not missed)]


def _list_changed_answers(before: Design, after: Design) -> Changes:
    answers = filter(is_field, sorted(list_given_fields(before) | list_given_fields(after)))
    values = {path: paths.get_plain(after, path) for path in (*answers, *_SHOWN_CONCESSIONS)}
    return {path: new for path, new in values.items() if new != paths.get_plain(before, path)}


def _sort(problems: Iterable[Problem]) -> tuple[Problem, ...]:
    return tuple(sorted(problems, key=lambda problem: problem.kind))


def _build_problems(
    session: Session, ranked: Iterable[RankedProblem], outages: Sequence[Outage]
) -> tuple[Problem, ...]:
    """Return a problem for each cause of outages, and one for each rule that reports none."""
    problems: dict[str, Problem] = {}
    unranked = {_identify_outage(outage): outage for outage in outages}
    for entry in ranked:
        if entry.failures:
            ids = [f"outage:{result.scenario.id}" for result in entry.failures]
            own = tuple(unranked.pop(name) for name in ids if name in unranked)
            problem = Problem(ids[0], entry.kind, own, entry.findings, failure=entry.failures[0])
            problems[problem.id] = _add_mitigation(session, problem)
        else:
            rule = entry.findings[0].rule
            known = problems.get(rule, Problem(rule, entry.kind))
            problems[rule] = replace(known, findings=known.findings + entry.findings)
    # Only the simulation of pods or the dependency graph finds these, and `check` runs neither.
    for name, outage in unranked.items():
        kind = ProblemKind.ACCEPTED_OUTAGE if outage.is_accepted else ProblemKind.WARNING
        for problem in problems.values():
            if problem.failure and problem.failure.cause == outage.failure.impact.cause:
                problems[problem.id] = replace(problem, outages=(*problem.outages, outage))
                break
        else:
            problems[name] = _add_mitigation(session, Problem(name, kind, (outage,)))
    return _sort(problems.values())


def _identify_outage(outage: Outage) -> str:
    failure = outage.failure
    return f"outage:{failure.scenario.scenario.id if failure.scenario else failure.lost[0].name}"


def _merge_causes(session: Session, problems: Iterable[Problem]) -> list[Problem]:
    """Add each finding to an earlier outage whose fix also resolves it."""
    merged: list[Problem] = []
    for problem in _merge_same_fixes(problems):
        is_open = problem.is_pending and not problem.outages and problem.kind < ProblemKind.WAIVED
        position = _find_cause(session, merged, problem.findings[0]) if is_open else None
        if position is None:
            merged.append(problem)
        else:
            cause = merged[position]
            merged[position] = replace(cause, findings=cause.findings + problem.findings)
    return merged


def _add_mitigation(session: Session, problem: Problem) -> Problem:
    """Use the first mitigation of the outages. Without one, the fix of a finding is looked for."""
    outages = tuple(sorted(problem.outages, key=lambda outage: outage.mitigation is None))
    problem = replace(problem, outages=outages)
    mitigation = outages[0].mitigation if outages else None
    if mitigation is None:
        reason = "" if problem.findings else "no change to the design helps"
        return replace(problem, no_fix_reason=reason)
    if not mitigation.changes:
        return replace(problem, no_fix_reason="the change belongs in your manifests")
    values = dict(mitigation.changes)
    effect = session.what_if(values)
    effect = replace(effect, usd_known=effect.usd_known and mitigation.usd_known)
    return replace(problem, fix=ProblemFix(values, effect, mitigation.losses))


def _find_cause(session: Session, causes: Sequence[Problem], finding: Finding) -> int | None:
    """Return the position of the outage with the smallest fix that also resolves ``finding``."""
    sizes = {
        position: len(cause.fix.values)
        for position, cause in enumerate(causes)
        if cause.fix and _resolves(session, cause.fix, finding)
    }
    return min(sizes, key=sizes.__getitem__, default=None)


def _resolves(session: Session, fix: ProblemFix, finding: Finding) -> bool:
    evaluations: Iterable[Evaluation] | None = fix.effect.evaluations
    if evaluations is None:
        return False
    if finding.assumes_production:
        evaluations = [session.evaluate(_assume_production(e.design)) for e in evaluations]
    before, after = (
        {reported.rule for reported in (*evaluation.findings.fired, *evaluation.findings.waived)}
        for evaluation in evaluations
    )
    return finding.shared_rule in before - after


def _assume_production(design: Design) -> Design:
    """The rule behind a risk "if this is production" fires, and can be fixed, only there."""
    return apply_changes(design, {ENVIRONMENT_PATH: "production"})


def _add_fix(problem: Problem, session: Session, propose_fix: FixProposer | None) -> Problem:
    if not problem.is_pending:
        return problem
    finding = problem.findings[0]
    if problem.kind is ProblemKind.WAIVED:
        return replace(problem, no_fix_reason="the finding is waived")
    if finding.about_file:
        # A check of the file can stand in for a rule that reports the same fault.
        fired = session.evaluation.findings.fired
        shared = next((other for other in fired if other.rule in finding.aliases), None)
        if shared is None:
            return replace(problem, no_fix_reason="the problem is in your files")
        finding = shared
    if propose_fix is None:
        return replace(problem, no_fix_reason=NEEDS_MANUAL_DECISION)
    trial = session
    if finding.assumes_production:
        trial = Session(
            _assume_production(session.design), session.evaluate, catalog=session.catalog
        )
    try:
        repair = propose_fix(trial, finding)
    except AdvisorError as error:
        return replace(problem, no_fix_reason=f"the fix failed: {error.message.splitlines()[0]}")
    if not isinstance(repair, Repair):
        return replace(problem, no_fix_reason=repair.reason)
    if trial is session:
        return replace(problem, fix=ProblemFix(repair.edits, repair.effect, repair.losses, repair))
    effect = session.what_if(repair.edits)
    return replace(problem, fix=ProblemFix(repair.edits, effect, repair.losses))


def _withhold_unapplied_fix(
    session: Session, inspect: InspectEdit | None, problem: Problem
) -> Problem:
    """Such a change would take the problem off the list, and leave it in the running cluster."""
    fix = problem.fix
    if fix is None or problem.kind is ProblemKind.SAVING or not is_imported(session.design):
        return problem
    after, facts = (
        apply_changes(session.design, fix.values),
        inspect(fix.values) if inspect else None,
    )
    transition = build_transition(session.design, after, session.catalog, facts, running=True)
    if not (unapplied := transition.unapplied):
        return problem
    manual_fix = replace(fix, unapplied=unapplied)
    return replace(
        problem, fix=None, no_fix_reason=explain_unapplied(unapplied), manual_fix=manual_fix
    )


def _merge_same_fixes(problems: Iterable[Problem]) -> list[Problem]:
    """Problems that one change removes have one cause."""
    merged: list[Problem] = []
    for problem in problems:
        position = _find_same_fix(merged, problem)
        if position is None:
            merged.append(problem)
            continue
        first = merged[position]
        merged[position] = replace(
            first,
            kind=min(first.kind, problem.kind),
            outages=first.outages + problem.outages,
            findings=first.findings + problem.findings,
        )
    return merged


def _find_same_fix(problems: Sequence[Problem], problem: Problem) -> int | None:
    for position, other in enumerate(problems):
        if other.needs_upgrade and problem.needs_upgrade:
            return position
        if other.fix and problem.fix and _list_results(other.fix) == _list_results(problem.fix):
            return position
    return None


def _list_results(fix: ProblemFix) -> object:
    """Two fixes can spell the same change differently, so compare the designs that they lead to."""
    return fix.effect.evaluations[1].design if fix.effect.evaluations else fix.values


def _add_saving(problems: list[Problem], saving: Saving) -> None:
    """Add ``saving`` to the problem with the same fix, or else as a problem."""
    assessment, values = saving.assessment, saving.candidate.values
    problem = Problem(f"saving:{saving.id}", ProblemKind.SAVING, saving=saving)
    if assessment.transition.is_running and changes_minor_version(assessment.before.design, values):
        problem = replace(problem, no_fix_reason=NEEDS_UPGRADE_PLAN)
    else:
        effect = compute_effect(assessment.before, assessment.after)
        problem = replace(problem, fix=ProblemFix(values, effect, saving.losses))
    if saving.candidate.kind is SavingKind.COMMITMENT:
        # The rule's fix covers a fixed share, but the saving covers the nodes that always run.
        for index, advice in enumerate(problems):
            if advice.id == _COMMITMENT_RULE and advice.kind is ProblemKind.ADVICE:
                problems[index] = replace(advice, saving=saving, fix=problem.fix, no_fix_reason="")
                return
    position = _find_same_fix(problems, problem)
    if position is None:
        problems.append(problem)
    else:
        problems[position] = replace(problems[position], saving=saving)
