"""Compares a cluster before and after a change, and the way from one to the other."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cached_property
from typing import Final

from advisor.catalog import Catalog
from advisor.changes.amounts import SavedAmount, compute_saved_amount
from advisor.changes.change import Change
from advisor.changes.edit_facts import EditFacts, EditInspector
from advisor.changes.guards import build_transition, run_guards
from advisor.changes.losses import Loss
from advisor.changes.scheduling_check import SchedulingCheck
from advisor.changes.transition import Transition
from advisor.changes.update_behavior import UpdateBehavior
from advisor.evaluate import Evaluation
from advisor.model.changes import Changes, apply_changes
from advisor.model.design import Design, is_imported
from advisor.rules import Finding, Severity
from advisor.scenarios import ScenarioChange, list_regressions

FollowEdit = Callable[[Changes], Design]
"""Returns a design with some changes, and with the nodes that it then needs."""

_FIELDS_WITHOUT_SCENARIO: Final = frozenset(
    {"observability.log_retention_days", "control_plane.logs", "control_plane.purchase",
     "kubernetes.version", "kubernetes_version", "purchase", "root.type", "root.iops",
     "root.throughput_mibps", "control_plane.root.type", "control_plane.root.iops",
     "control_plane.root.throughput_mibps"}
)  # fmt: skip
"""No failure scenario and no pod placement depends on these fields of a design or node group."""


@dataclass(frozen=True)
class Assessment:
    """What a change costs, breaks and loses. Each part is computed on first use."""

    before: Evaluation
    after: Evaluation
    transition: Transition
    _check: SchedulingCheck

    @cached_property
    def losses(self) -> tuple[Loss, ...]:
        """What the guards find, most serious first."""
        return run_guards(self.transition)

    @property
    def update_behavior(self) -> UpdateBehavior:
        """The most disruptive way in which a part of the change reaches a running cluster."""
        return self.transition.behavior

    @property
    def added_usd(self) -> Decimal:
        """How much the monthly total rises."""
        return self.after.bill.total - self.before.bill.total

    @cached_property
    def saved(self) -> SavedAmount | None:
        """How much less the cluster costs; None if the two totals lack different items."""
        return compute_saved_amount(self.before, self.after)

    @cached_property
    def added_findings(self) -> tuple[Finding, ...]:
        """The errors and warnings of rules that did not fire before."""
        return _list_new_problems(self.before.findings.fired, self.after.findings.fired)

    @property
    def added_errors(self) -> tuple[Finding, ...]:
        """The errors among ``added_findings``."""
        return tuple(f for f in self.added_findings if f.severity is Severity.ERROR)

    @cached_property
    def undecided_findings(self) -> tuple[Finding, ...]:
        """The errors and warnings that the change may add, depending on a value that is unknown."""
        known = (*self.before.findings.fired, *self.before.findings.not_evaluated)
        return _list_new_problems(known, self.after.findings.not_evaluated)

    @cached_property
    def leaves_pods_pending(self) -> bool:
        """Whether a workload has more Pending pods than before."""
        is_simulated = self.after.scenarios is not self.before.scenarios
        return is_simulated and not self._check.accepts(self.after.design)

    @cached_property
    def worse_scenarios(self) -> tuple[ScenarioChange, ...]:
        """The failure scenarios whose outcome gets worse."""
        if self.after.scenarios is self.before.scenarios:
            return ()
        return list_regressions(self.before.scenarios, self.after.scenarios)

    @property
    def adds_work(self) -> bool:
        """Whether the team must operate more components."""
        return len(self.after.own_work) > len(self.before.own_work)

    @property
    def is_blocked(self) -> bool:
        """Whether the change breaks the cluster: it adds an error or leaves pods Pending."""
        return bool(self.added_errors) or self.leaves_pods_pending

    @property
    def breaks_goal(self) -> bool:
        """Whether the design misses a need, a control or a required scenario that it met before."""
        from advisor.plan.needs import list_needs

        before, after, catalog = self.before, self.after, self.before.scenarios.catalog
        if after.loses_control(before):
            return True
        met = {need.id for need in list_needs(before.design, catalog) if need.met}
        if any(need.met is False and need.id in met for need in list_needs(after.design, catalog)):
            return True
        if is_imported(before.design):  # its files do not say what it must survive
            return False
        survived = {result.scenario.id for result in before.scenarios.required if result.met}
        return any(change.scenario.id in survived for change in self.worse_scenarios)

    @property
    def is_safe(self) -> bool:
        """Whether nothing was found, and a running cluster takes the change in place.

        No guard can show that replacing nodes is harmless: that depends on what runs on them.
        """
        transition = self.transition
        is_in_place = transition.behavior is UpdateBehavior.IN_PLACE
        return (is_in_place or not transition.is_running) and not self.has_drawbacks

    @property
    def has_drawbacks(self) -> bool:
        """Whether anything was found, apart from how the change is applied."""
        return bool(
            self.losses
            or self.added_findings
            or self.undecided_findings
            or self.adds_work
            or self.leaves_pods_pending
            or self.worse_scenarios
        )

    def with_edit(self, edit: EditFacts) -> Assessment:
        """Return the assessment of the same change, made by an edit with these facts."""
        if edit == self.transition.edit:
            return self
        return replace(self, transition=replace(self.transition, edit=edit))


def assess(
    before: Evaluation,
    after: Evaluation,
    catalog: Catalog,
    edit: EditFacts | None = None,
    *,
    running: bool = False,
) -> Assessment:
    """Assess the change between two evaluations. The arguments are as for ``list_losses``."""
    transition = build_transition(before.design, after.design, catalog, edit, running=running)
    return Assessment(before, after, transition, SchedulingCheck(before.design, catalog))


class Assessor:
    """Assesses many changes to one design, and shares the slow simulations between them."""

    def __init__(
        self,
        now: Evaluation,
        catalog: Catalog,
        evaluate: Callable[[Design], Evaluation],
        inspector: EditInspector | None = None,
        follow: FollowEdit | None = None,
    ) -> None:
        """``evaluate`` must use the inputs that produced ``now``.

        Without ``follow``, a change alters only its own fields.
        """
        self._inspector, self.follow = inspector, follow
        self.now, self.catalog, self._evaluate = now, catalog, evaluate
        self._check = SchedulingCheck(now.design, catalog)
        self._assessments: dict[str, Assessment] = {}

    def assess(self, change: Change) -> Assessment:
        """Return the cached assessment. Raises ``AdvisorError`` if the new design is invalid."""
        key = repr(change.values)
        if key not in self._assessments:
            if self.follow is None:
                design = apply_changes(self.now.design, change.values)
            else:
                design = self.follow(change.answers)
            self._assessments[key] = self._assess_result(self._evaluate(design))
        return self._assessments[key]

    def assess_edit(self, change: Change) -> Assessment:
        """Like ``assess``, with what an edit of the cluster's files adds, if there are files."""
        assessment, inspector = self.assess(change), self._inspector
        if inspector is None:
            return assessment
        facts = inspector.inspect(change.values)
        assessment = assessment.with_edit(facts)
        if not assessment.has_drawbacks and (
            others := inspector.find_other_clusters(change.values)
        ):
            return assessment.with_edit(facts._replace(other_clusters=others))
        return assessment

    def _assess_result(self, after: Evaluation) -> Assessment:
        before = self.now
        transition = build_transition(
            before.design, after.design, self.catalog, None, running=False
        )
        if self._keeps_scenarios(transition):
            after = replace(after, scenarios=before.scenarios)
        return Assessment(before, after, transition, self._check)

    def _keeps_scenarios(self, transition: Transition) -> bool:
        before, after = transition.before, transition.after
        if (before.workload, before.goals) != (after.workload, after.goals):
            return False
        fields = transition.fields.union(*(group.fields for group in transition.groups))
        names = [[pool.name for pool in design.nodes.pools] for design in (before, after)]
        if fields <= _FIELDS_WITHOUT_SCENARIO and names[0] == names[1]:
            return True
        return (
            bool(before.workload.shapes)
            and _list_purchase_mix(before) == _list_purchase_mix(after)
            and self._check.has_equivalent_nodes(after)
        )


def _list_purchase_mix(design: Design) -> list[tuple[object, ...]]:
    return [
        (pool.kind, pool.spot_percent, pool.on_demand_base, len(pool.instance_types))
        for pool in design.nodes.pools
    ]


def _list_new_problems(
    known: tuple[Finding, ...], findings: tuple[Finding, ...]
) -> tuple[Finding, ...]:
    rules = {finding.rule for finding in known}
    return tuple(f for f in findings if f.severity is not Severity.ADVICE and f.rule not in rules)
