"""Finds the workloads that stay Pending after nodes fail and their pods are rescheduled."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import NamedTuple

from advisor.model.sections.shapes import JOB_KINDS
from advisor.model.values.quorum import quorum
from advisor.plan.placement.autoscaling import SettledCluster, launch_nodes
from advisor.plan.placement.pending_reasons import explain_pending
from advisor.plan.placement.simulation import Method
from advisor.plan.pods.addon_pods import is_karpenter_controller
from advisor.scheduling import Node, NodeTemplate, PendingCause, PendingPods, Placement, PodSet
from advisor.scheduling.eligibility import list_eligible_zones
from advisor.scheduling.zone_aliases import ZoneAliases


class NodeLoss(NamedTuple):
    """The AZs that fail, and the single nodes, named as in the failure graph."""

    zones: frozenset[str]
    nodes: frozenset[str]

    def apply(self, placement: Placement) -> Placement:
        """Return the placement after the loss. Unreachable nodes are not deleted at once."""
        lost = [i for i, name in enumerate(_name_nodes(placement.nodes)) if name in self.nodes]
        return placement.lose_nodes(lost, zones=self.zones, keep_nodes=True)

    def rename_zones(self, aliases: ZoneAliases) -> NodeLoss:
        """Return the loss with the alias of each AZ."""
        parts = (name.rsplit("/", 2) for name in self.nodes)
        nodes = (f"{group}/{aliases.get_alias(zone)}/{number}" for group, zone, number in parts)
        return NodeLoss(frozenset(map(aliases.get_alias, self.zones)), frozenset(nodes))


class StrandedWorkload(NamedTuple):
    """A workload with pods that stay Pending."""

    pods: PendingPods
    until_new_nodes: bool
    """Whether the autoscaler can add nodes for the pods."""
    has_nodes: bool = True
    """False if the only nodes that remain are ones that the pods cannot use."""

    def explain(self, templates: Sequence[NodeTemplate]) -> str:
        """Return the constraint that keeps the pods Pending, as a clause."""
        if self.pods.cause.needs_nodes and not self.has_nodes:
            return "no node that the pods select and tolerate remains"
        return explain_pending(self.pods.pods, self.pods.cause, templates)

    @property
    def available(self) -> bool:
        """Whether enough pods run: one, or a majority of three or more with volumes."""
        pod_set, running = self.pods.pods, self.pods.running
        needs_majority = pod_set.shape.volumes and pod_set.replicas > 2
        return running >= (quorum(pod_set.replicas) if needs_majority else 1)

    @property
    def by_design(self) -> bool:
        """Whether the Pending replicas belong to the failed AZ and the others cover for them."""
        bound = (PendingCause.VOLUME, PendingCause.ZONE_ANTI_AFFINITY)
        return self.available and self.pods.cause in bound


class Rescheduling(NamedTuple):
    """The state of the workloads after a failure."""

    method: Method
    stranded: tuple[StrandedWorkload, ...] = ()
    single_replicas: tuple[str, ...] = ()
    """The workloads that are down until their only pod is rescheduled, if its node failed."""
    unmodeled: tuple[str, ...] = ()
    """The constraints that were ignored, or why nothing was simulated."""
    cluster: SettledCluster | None = None
    loss: NodeLoss | None = None
    at_peak: bool = True
    """False if normal load was simulated, because the peak needs or may use new nodes."""

    @property
    def templates(self) -> tuple[NodeTemplate, ...]:
        """The node groups of the simulated cluster."""
        return self.cluster.model.templates if self.cluster else ()

    def list_waiting_for_nodes(self) -> list[PendingPods]:
        """Return the Pending pods that more nodes would let run."""
        return [each.pods for each in self.stranded if each.pods.cause.needs_nodes]

    def count_waiting_for_nodes(self) -> int:
        """Return the number of those pods."""
        return sum(each.pending for each in self.list_waiting_for_nodes())

    def list_left_waiting(self) -> list[PendingPods]:
        """Return those pods for which no new node can be counted on."""
        waiting = (each for each in self.stranded if each.pods.cause.needs_nodes)
        return [each.pods for each in waiting if not each.until_new_nodes]


def reschedule(
    cluster: SettledCluster, loss: NodeLoss, launch_limits: Mapping[str, int]
) -> Rescheduling:
    """Simulate ``loss`` from the least favorable placement.

    ``launch_limits`` has the number of nodes that the autoscaler can add to each node group.
    """
    key, aliases = _ClusterKey(cluster.placements, cluster.model.workloads), cluster.aliases
    found = _reschedule(key, loss.rename_zones(aliases), tuple(launch_limits.items()))
    stranded = tuple(
        each._replace(pods=aliases.restore_names(each.pods)) for each in found.stranded
    )
    unmodeled = cluster.model.unmodeled
    return found._replace(stranded=stranded, unmodeled=unmodeled, cluster=cluster, loss=loss)


@dataclass(frozen=True)
class _ClusterKey:
    """Identifies a cluster by its placements, which designs with the same pods and nodes share."""

    placements: tuple[Placement, ...]
    workloads: tuple[PodSet, ...] = field(compare=False)


# Many failures lose the same nodes or none, and most design changes leave the nodes alone.
@lru_cache(maxsize=64)
def _reschedule(
    key: _ClusterKey, loss: NodeLoss, limits: tuple[tuple[str, int], ...]
) -> Rescheduling:
    before, after = find_worst_outcome(key.placements, loss)
    pending = [*_iter_pending(before, after, loss.zones)]
    with_nodes = {each.name for each in pending if after.has_usable_node(each.pods)}
    pending = [p for p in pending if not (is_karpenter_controller(p.name) and p.name in with_nodes)]
    launch_nodes(after, after.templates, dict(limits))
    still_pending = {(each.name, each.cause.needs_nodes) for each in after.pending}
    stranded = tuple(
        StrandedWorkload(
            each,
            until_new_nodes=each.cause.needs_nodes and (each.name, True) not in still_pending,
            has_nodes=each.name in with_nodes,
        )
        for each in sorted(pending, key=lambda each: (each.running / each.pods.replicas, each.name))
    )
    names = {each.name for each in pending}
    single = (
        each.shape.name
        for each in key.workloads
        if each.replicas == 1 and each.shape.kind not in JOB_KINDS and not each.shape.data_on_node
    )
    restarted = tuple(name for name in single if name not in names and any(loss))
    return Rescheduling(Method.SIMULATED, stranded, restarted)


def find_worst_outcome(
    placements: Sequence[Placement], loss: NodeLoss
) -> tuple[Placement, Placement]:
    """Return the placement that leaves the most pods without a node, before and after ``loss``."""
    outcomes = ((each, loss.apply(each)) for each in placements)
    return max(outcomes, key=lambda pair: count_waiting_for_nodes(pair[1]))


def count_waiting_for_nodes(placement: Placement) -> int:
    """Return the number of Pending pods that more nodes would let run."""
    return sum(each.pending for each in placement.pending if each.cause.needs_nodes)


def _iter_pending(
    before: Placement, after: Placement, zones: Collection[str]
) -> Iterator[PendingPods]:
    """Yield the Pending pods. Volumes count as if the failed AZs held the most of them.

    Manifests do not say in which AZ a volume is.
    """
    pending = after.pending
    by_zone: dict[str, list[int]] = {}
    for index, node in enumerate(before.nodes):
        by_zone.setdefault(node.zone, []).append(index)
    templates = {node.template for node in before.nodes}
    replaced = set()
    for index, pods in enumerate(before.pod_sets):
        if not pods.shape.volumes or not zones:
            continue
        usable = {zone for each in templates for zone in list_eligible_zones(pods.shape, each)}
        counts = {zone: before.count_running(index, by_zone.get(zone, ())) for zone in usable}
        lost = usable.intersection(zones)
        worst = sum(sorted(counts.values(), reverse=True)[: len(lost)])
        if worst > sum(counts[zone] for zone in lost):
            replaced.add(pods.shape.name)
            yield PendingPods(pods, before.count_running(index) - worst, worst, PendingCause.VOLUME)
    yield from (e for e in pending if e.name not in replaced or e.cause != PendingCause.VOLUME)


def _name_nodes(nodes: Sequence[Node]) -> Iterator[str]:
    seen: Counter[tuple[str, str]] = Counter()
    for template, zone in nodes:
        seen[template.group, zone] += 1
        yield f"node:{template.group}/{zone}/{seen[template.group, zone]}"
