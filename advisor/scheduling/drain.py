"""Simulates node drains through the Eviction API, which respects PodDisruptionBudgets (PDBs)."""

from __future__ import annotations

from enum import StrEnum
from typing import NamedTuple

from advisor.model.sections.shapes import JOB_KINDS, DisruptionBudget
from advisor.scheduling.cluster import PodSet
from advisor.scheduling.placement import Placement


class EvictionCause(StrEnum):
    """Why the Eviction API keeps rejecting an eviction."""

    SEVERAL_BUDGETS = "several_pdbs"
    NO_DISRUPTION_ALLOWED = "no_disruption_allowed"
    USED_UP_BY_PENDING_PODS = "used_up_by_pending_pods"
    UNSCALABLE_PODS = "unscalable_pods"
    BARE_POD = "bare_pod"
    RUNNING_JOB = "running_job"


class BlockedEviction(NamedTuple):
    """A workload whose pods cannot be evicted."""

    pods: PodSet
    cause: EvictionCause

    @property
    def budgets(self) -> tuple[str, ...]:
        """The names of the PDBs that block the eviction."""
        return tuple(budget.name for budget in self.pods.shape.budgets)


def count_allowed_disruptions(budget: DisruptionBudget, replicas: int) -> int:
    """Return how many of ``replicas`` healthy pods a PDB lets go. Percentages are rounded up."""

    def count(value: int) -> int:
        return -(-value * replicas // 100) if budget.percent else value

    if budget.max_unavailable is not None:
        return count(budget.max_unavailable)
    return 0 if budget.min_available is None else max(0, replicas - count(budget.min_available))


def find_permanent_block(pods: PodSet) -> EvictionCause | None:
    """Return why the pods cannot be evicted even if all of them are healthy, or None."""
    budgets = pods.shape.budgets
    if not pods.replicas or not budgets:
        return None
    if len(budgets) > 1:
        return EvictionCause.SEVERAL_BUDGETS
    (budget,) = budgets
    if not budget.unscalable and count_allowed_disruptions(budget, pods.replicas):
        return None
    if pods.shape.kind in JOB_KINDS:
        return EvictionCause.RUNNING_JOB
    if pods.shape.kind == "Pod":
        return EvictionCause.BARE_POD
    if budget.unscalable:
        return EvictionCause.UNSCALABLE_PODS
    return EvictionCause.NO_DISRUPTION_ALLOWED


def drain_node(placement: Placement, node: int) -> tuple[BlockedEviction, ...]:
    """Cordon and drain a node of ``placement``, and return the workloads that block the drain."""
    placement.cordon(node)
    blocked: dict[int, BlockedEviction] = {}
    for index in placement.list_workloads_on(node):
        pods = placement.pod_sets[index]
        cause = find_permanent_block(pods)
        if cause is None and pods.shape.budgets:
            allowed = count_allowed_disruptions(pods.shape.budgets[0], pods.replicas)
            if pods.replicas - placement.count_running(index) >= allowed:
                placement.schedule()
            if pods.replicas - placement.count_running(index) >= allowed:
                cause = EvictionCause.USED_UP_BY_PENDING_PODS
        if cause is None:
            placement.evict(index, node)
        else:
            blocked[index] = BlockedEviction(pods, cause)
    placement.schedule()
    return tuple(blocked.values())


def roll_nodes(
    placement: Placement, *, surge: bool = True, limit: int | None = None
) -> tuple[BlockedEviction, ...]:
    """Replace every node in turn, and return the workloads that block the first stuck drain.

    With ``surge``, each replacement joins before the old node is drained. ``limit`` is the most
    nodes to replace.
    """
    rolling = placement.copy()
    for index, node in enumerate(placement.nodes[:limit]):
        rolling.cordon(index)
        rolling.add_nodes([node] if surge else [])
        if blocked := drain_node(rolling, index):
            return blocked
        rolling.delete(index)
        rolling.add_nodes([] if surge else [node])
    return ()
