"""Finds what one design risks that another does not."""

from __future__ import annotations

from decimal import Decimal
from typing import Final, NamedTuple

from advisor.cost.charges import Category
from advisor.cost.rates import COMMITMENT_YEARS
from advisor.cost_causes.causes import Change
from advisor.cost_causes.instance_causes import PricedInstances
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.plan.provisioning import takes_etcd_backups
from advisor.plan.traffic.replication import backup_regions
from advisor.recommend.difference import sort_scenario_changes
from advisor.recommend.ranking.capabilities import describe_known_losses
from advisor.recommend.ranking.requirements import REGULATED, Requirement, list_requirements
from advisor.scenarios import Outcome, ScenarioChange, ScenarioId, ScenarioResult
from advisor.scenarios.failure_tolerance import measure_tolerance

_USUAL_FAILURES: Final = (ScenarioId.ZONE, ScenarioId.NODE, ScenarioId.CONTROL_PLANE_NODE)


class Risks(NamedTuple):
    """What a design accepts that its rival does not."""

    worse: tuple[ScenarioChange, ...]
    """The failure scenarios in which it does worse than the rival, the deciding ones first."""
    is_serious: bool
    """Whether the first of them is a goal, a usual failure or an outage of the workloads."""
    undecided: tuple[ScenarioResult, ...]
    """Its results in those in which it may, because the outcome of one design is unknown."""
    unknown: tuple[ScenarioResult, ...]
    """Its results in those whose outcome is unknown in both designs."""
    has_more_spot: bool
    commitment_years: int | None
    """Its longest Savings Plan or reservation, if it commits more money than the rival."""
    lost_backups: tuple[str, ...]
    """What only the rival backs up."""
    lacks_backup_copies: bool
    """Whether only the rival copies its backups to another Region."""
    lost_capabilities: tuple[str, ...]
    """Clauses that say what it lacks, or what it exposes to the internet."""
    missed_goals: tuple[Requirement, ...]
    """The goals, apart from failure scenarios, that only the rival meets."""
    tolerates_fewer_failures: bool
    """Whether fewer of its control plane nodes or etcd members may fail at once."""
    own_components: tuple[str, ...]
    """The self-managed components that only it has, if it has more of them."""

    @property
    def weight(self) -> int:
        """2 for a goal or a serious failure, 1 for other known losses, and otherwise 0."""
        if self.is_serious or self.missed_goals:
            return 2
        backups = self.lost_backups or self.lacks_backup_copies
        losses = (self.worse, backups, self.lost_capabilities, self.own_components)
        return int(any(losses) or self.has_more_spot)


def find_risks(design: Evaluation, rival: Evaluation) -> Risks:
    """Return the risks of choosing ``design`` instead of ``rival``."""
    pairs = list(map(ScenarioChange, rival.scenarios, design.scenarios))
    if design.design.workload.shapes != rival.design.workload.shapes:
        pairs = list(map(set_unprotected_aside, pairs))  # they would fail in the rival too
    changes = sort_scenario_changes(pairs, rival, design)
    open_changes = [change for change in changes if _may_be_worse(change) and not _is_worse(change)]
    worse = tuple(filter(_is_worse, changes))
    required = (*rival.scenarios.required, *design.scenarios.required)
    deciding = {*_USUAL_FAILURES, *(each.scenario.id for each in required)}
    return Risks(
        worse=worse,
        is_serious=any(
            c.scenario.id in deciding or c.after.workloads.outcome is Outcome.DOWN
            for c in worse[:1]
        ),
        undecided=tuple(change.after for change in open_changes if change.differs),
        unknown=tuple(change.after for change in open_changes if not change.differs),
        has_more_spot=_get_spot_percent(design) > _get_spot_percent(rival),
        commitment_years=_find_larger_commitment(design, rival),
        lost_backups=_list_lost_backups(design.design, rival.design),
        lacks_backup_copies=_lacks_backup_copies(design.design, rival.design),
        lost_capabilities=describe_known_losses(rival.design, design.design),
        missed_goals=_list_missed_goals(design, rival),
        tolerates_fewer_failures=_tolerates_fewer_failures(design, rival),
        own_components=_list_own_components(design, rival),
    )


def set_unprotected_aside(change: ScenarioChange) -> ScenarioChange:
    """Return the change without the workloads that no choice of nodes can protect."""
    return ScenarioChange(*(each._replace(workloads=each.protectable) for each in change))


def _list_missed_goals(design: Evaluation, rival: Evaluation) -> tuple[Requirement, ...]:
    """Test the rival's needs on the design too. Controls are tested only where they are asked."""
    met = [
        goal for goal in list_requirements(rival) if goal.met and goal.id not in list(ScenarioId)
    ]
    own = {goal.id: goal.met for goal in list_requirements(design, rival.design.goals)}
    return tuple(goal for goal in met if own.get(goal.id, goal.id != REGULATED) is False)


def _tolerates_fewer_failures(design: Evaluation, rival: Evaluation) -> bool:
    own, other = (measure_tolerance(each.scenarios.cluster) for each in (design, rival))
    if own is None or other is None:
        return False
    return (own.nodes.failures, own.members.failures) < (
        other.nodes.failures,
        other.members.failures,
    )


def _list_own_components(design: Evaluation, rival: Evaluation) -> tuple[str, ...]:
    if len(design.own_work) <= len(rival.own_work):
        return ()
    is_same_platform = design.design.control_plane.managed == rival.design.control_plane.managed
    if is_same_platform and is_imported(rival.design) and not is_imported(design.design):
        return ()  # a cluster's files need not show its add-ons
    shared = {component.name for component in rival.own_work}
    return tuple(each.label for each in design.own_work if each.name not in shared)


def _list_outcomes(change: ScenarioChange) -> list[Change[Outcome]]:
    before, after = change.deciding
    return [
        Change(before.workloads.outcome, after.workloads.outcome),
        Change(before.protectable.outcome, after.protectable.outcome),
        Change(before.api.outcome, after.api.outcome),
    ]


def _is_worse(change: ScenarioChange) -> bool:
    if not change.differs:
        return change.worse  # it serves less of the load
    return any(
        each.after.rank > each.before.rank and Outcome.UNKNOWN not in (each.before, each.after)
        for each in _list_outcomes(change)
    )


def _may_be_worse(change: ScenarioChange) -> bool:
    return any(
        Outcome.UNKNOWN in (each.before, each.after)
        and each.before is not Outcome.DOWN
        and each.after is not Outcome.UNAFFECTED
        for each in _list_outcomes(change)
    )


def _find_larger_commitment(design: Evaluation, rival: Evaluation) -> int | None:
    if _sum_committed_usd(design) <= _sum_committed_usd(rival):
        return None
    return max(COMMITMENT_YEARS[purchase] for purchase in design.bill.commitments)


def _sum_committed_usd(evaluation: Evaluation) -> Decimal:
    """Return what the commitments cost over their whole terms."""
    usd = Decimal(0)
    for line in evaluation.bill.lines:
        if line.commitment and line.amount:
            usd += line.amount * 12 * COMMITMENT_YEARS[line.commitment]
    return usd


def _list_lost_backups(design: Design, rival: Design) -> tuple[str, ...]:
    """No failure scenario deletes data, so none of them shows that a backup is missing."""
    lost = []
    # A backup tool covers the volumes too.
    may_have_tool = design.platform.backup_tool or is_stand_in(design, "platform.backup_tool")
    needs_snapshots = bool(design.workload.stateful_gib) and not may_have_tool
    if needs_snapshots and _has_only_rival_enabled("storage.snapshots", design, rival):
        lost.append("volumes")
    if _has_only_rival_enabled("platform.backup_tool", design, rival):
        lost.append("Kubernetes objects")
    lacks_etcd_backups = not (design.control_plane.managed or takes_etcd_backups(design))
    is_known = not is_stand_in(design, "etcd.backup.enabled")
    if lacks_etcd_backups and is_known and takes_etcd_backups(rival):
        lost.append("etcd")
    return tuple(lost)


def _has_only_rival_enabled(path: str, design: Design, rival: Design) -> bool:
    if is_stand_in(design, path) or is_stand_in(rival, path):
        return False
    return bool(paths.get_plain(rival, path)) and not paths.get_plain(design, path)


def _lacks_backup_copies(design: Design, rival: Design) -> bool:
    if is_stand_in(design, "regions.mode"):
        return False
    return bool(backup_regions(rival)) and not backup_regions(design)


def _get_spot_percent(evaluation: Evaluation) -> int:
    lines = [line for line in evaluation.bill.lines if line.category is Category.NODES]
    return PricedInstances(evaluation, lines).purchase_mix.spot_percent
