"""Describes the health of the API, ingress, egress, capacity and data during a failure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from math import isinf

from advisor.availability.scenario import Scenario
from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.infrastructure import NodePool
from advisor.model.vocabulary import ApplicationVolume
from advisor.plan.autoscaling import settle_cluster
from advisor.plan.capacity import compute_cluster_capacity
from advisor.plan.node_groups import expand_pool, uses_node_pools
from advisor.plan.provisioning import uses_auto_scaling_groups
from advisor.plan.simulation import Method
from advisor.scenarios.rescheduling import NodeLoss, Rescheduling, StrandedWorkload, reschedule
from advisor.topology import (
    FailureGraph,
)
from advisor.topology.build import INGRESS_BACKENDS, SHARED_NAT
from advisor.whatif.recovery import describe_eviction_blocker, list_node_states

STATE_LABELS = {"Way in": "Ingress", "Way out": "Egress", "Room": "Capacity"}  # stable value
"""Display labels that differ from the state name, which is a stable JSON value."""


@dataclass(frozen=True, slots=True)
class ServiceHealth:
    """The health of one cluster function during the failure, with an explanation."""

    name: str
    works: bool
    said: str
    degraded: bool = False
    """Whether a function that does not work fully is still available."""

    @property
    def status(self) -> str:
        """``OK``, ``LOW`` or ``DOWN``."""
        return "OK" if self.works else "LOW" if self.degraded or self.name == "Room" else "DOWN"

    @property
    def label(self) -> str:
        """The name to show to users."""
        return STATE_LABELS.get(self.name, self.name)


@dataclass(frozen=True, slots=True)
class FailureImpact:
    """A design during a failure. ``works`` has the state of each component in ``graph``."""

    design: Design
    catalog: Catalog
    graph: FailureGraph
    works: Mapping[str, int]
    scenario: Scenario

    def iter_states(self, pods: Rescheduling | None) -> Iterator[ServiceHealth]:
        """Yield the health of each cluster function and application."""
        yield ServiceHealth("API", bool(self.works["api"]), self._describe_api())
        yield ServiceHealth("Way in", bool(self.works["way-in"]), self._describe_ingress())
        yield ServiceHealth("Way out", *self._check_egress())  # stable value
        names = [name for name in self.graph.parts if name.startswith("app:")]
        if pods is not None and pods.method == Method.SIMULATED:
            yield self._check_simulated_capacity(pods)
            yield from (_describe_stranded(each, pods) for each in pods.stranded)
            # The simulation replaces the entries for single applications.
            listed = {f"app:{e.name}" for e in self.design.workload.applications if not e.critical}
            # The stand-in for unknown pods adds something only if it fails, such as without egress.
            if self.works.get(backends := f"app:{INGRESS_BACKENDS}"):
                listed.add(backends)
            names = [name for name in names if name not in listed]
        else:
            yield ServiceHealth("Room", bool(self.works["capacity"]), self._describe_capacity())
        yield from map(self._check_application, names)
        if self.graph.needs("data") != ("region",):
            yield ServiceHealth("Data", bool(self.works["data"]), self._describe_data())

    def reschedule_pods(self) -> Rescheduling | None:
        """Simulate rescheduling, or return None if the design has no pod shapes."""
        if not self.design.workload.shapes:
            return None
        cluster = settle_cluster(self.design, self.catalog, peak=True)
        if isinstance(cluster, str):
            return Rescheduling(Method.NOT_EVALUATED, unmodeled=(cluster,))
        failed = [part for name, part in self.graph.parts.items() if not self.works[name]]
        loss = NodeLoss(
            zones=frozenset(part.zone for part in failed if part.kind == "zone"),
            nodes=frozenset(part.name for part in failed if part.kind == "node"),
        )
        blocker = describe_eviction_blocker(self.graph, self.works)
        if loss.nodes and (blocker or not self.works["api"]):
            reason = f"it requires {blocker or 'the Kubernetes API'}"
            return Rescheduling(Method.NOT_EVALUATED, unmodeled=(reason,))
        limits = {
            pool.name: self._count_reachable_nodes(pool, rebalanced=True)
            - sum(list_node_states(pool.name, self.graph, self.works))
            for pool in self.design.nodes.pools
            if self.works.get("heal:nodes")
        }
        return reschedule(cluster, loss, limits)

    def _check_simulated_capacity(self, pods: Rescheduling) -> ServiceHealth:
        nodes = [name for name, part in self.graph.parts.items() if part.kind == "node"]
        healthy = f"{sum(self.works[name] for name in nodes)} of {len(nodes)} nodes healthy"
        waiting = pods.count_waiting_for_nodes()
        outcome = f"no space for {waiting} pod{'' if waiting == 1 else 's'}"
        said = f"{healthy}, with {outcome if waiting else 'enough space'} at peak (simulated)"
        return ServiceHealth("Room", not waiting, said)

    def _describe_api(self) -> str:
        there, members = self.graph.working("etcd", self.works)
        needed = self.graph.least("etcd")
        managed = self.design.control_plane.managed
        if self.works["api"]:
            if there == members:
                return (
                    f"all {members} etcd members are healthy"
                    if members > 1
                    else "the only etcd member is healthy"
                )
            spare = there - needed
            rest = (
                f"quorum tolerates {spare} more failure{'' if spare == 1 else 's'}"
                if spare
                else "one more failure breaks quorum"
            )
            back = "; AWS replaces failed members" if managed else ""
            return f"{there} of {members} etcd members are healthy; {rest}{back}"
        if there >= needed:
            return "etcd has quorum, but the API is unreachable, so deployments and scaling stop"
        said = (
            f"etcd lost quorum ({there} of {members} healthy, {needed} needed), so deployments "
            f"and scaling stop"
        )
        if managed:
            return f"{said}; wait for AWS to restore the API, or create a new cluster"
        backup = self.design.etcd.backup
        if not backup.enabled:
            return f"{said}; there is no backup to restore"
        if not any(self.works[f"zone:{zone}"] for zone in self.design.placement.zones):
            copies = self.design.regions.backup_regions
            where = (
                f"from the backups in {', '.join(copies)}"
                if copies
                else "after the Region recovers"
            )
            return f"{said}; rebuild the cluster {where}"
        return (
            f"{said}; a manual restore in a healthy AZ takes 15 to 60 min and loses up to "
            f"{backup.interval_minutes} min of changes"
        )

    def _describe_ingress(self) -> str:
        if "balancer" not in self.graph.parts:
            return "the design has no load balancer"
        if not self.works["aws:dns"] and "aws:dns" in self.graph.needs("way-in"):
            return "DNS lookups fail; clients with a cached address are served for about a minute"
        if not self.works["balancer"]:
            return "the load balancer is down, so clients cannot reach any pods"
        there, zones = self.graph.working("balancer-zones", self.works)
        said = f"the load balancer is healthy in {there} of {zones} AZ{'' if zones == 1 else 's'}"
        if blind := self._failed_node_fraction():
            seconds = self.scenario.load_balancer_switch_seconds
            said += (
                f"; {blind:.0%} of requests fail for {seconds:.0f} s until health checks detect "
                f"the failure"
            )
        if not self.works["aws:dns"]:
            said += "; the design does not say whether its DNS name depends on Route 53"
        return said

    def _list_peak_nodes(self) -> list[str]:
        """Return the nodes that run pods at peak demand."""
        first = self.graph.needs("capacity")[0]
        return [name for name in self.graph.needs(first) if self.graph.parts[name].can_be_lost]

    def _failed_node_fraction(self) -> float:
        """Return the fraction of nodes that failed, which is also the fraction of requests lost."""
        nodes = self._list_peak_nodes()
        return sum(not self.works[name] for name in nodes) / len(nodes) if nodes else 0.0

    def _check_egress(self) -> tuple[bool, str]:
        ways = [name for name in self.graph.parts if name.startswith("way-out:")]
        living = [name for name in ways if self.works[f"zone:{name.partition(':')[2]}"]]
        there = sum(self.works[name] for name in living)
        if living and there == len(living) and not self.works["aws:sts"]:
            return True, "AWS API calls start to fail when credentials expire, in about an hour"
        if living and there == len(living):
            return True, "outbound traffic works from every healthy AZ"
        if not living:
            return False, "no healthy AZ remains"
        if SHARED_NAT in self.works and len(living) < len(ways):
            return False, "outbound traffic stops if the shared NAT gateway is in a failed AZ"
        return (
            there > 0,
            (
                f"outbound traffic works from {there} of {len(living)} healthy "
                f"AZ{'' if len(living) == 1 else 's'}"
            ),
        )

    def _served_peak_fraction(self) -> float:
        """Return the fraction of peak demand that the healthy nodes can serve."""
        carried = min(self.graph.carried(g, self.works) for g in self.graph.needs("capacity"))
        # The graph caps demand at what the healthy cluster holds; the real peak may be larger.
        return (
            carried if isinf(carried) else min(carried, self._max_peak_fraction(rebalanced=False))
        )

    def count_spare_nodes(self) -> int | None:
        """Return how many more nodes can fail; None if peak demand is already unmet or zero."""
        left, carried = (
            sum(self.works[name] > 0 for name in self._list_peak_nodes()),
            self._served_peak_fraction(),
        )
        if carried < 1 or isinf(carried) or not left:
            return None
        return int((carried - 1) / (carried / left))

    def _describe_capacity(self) -> str:
        nodes = self._list_peak_nodes()
        if not nodes:
            return "the design has no EC2 worker nodes"
        left = [name for name in nodes if self.works[name]]
        carried = self._served_peak_fraction()
        healthy = f"{len(left)} of {len(nodes)} node{'' if len(nodes) == 1 else 's'} healthy"
        if isinf(carried):
            return f"{healthy}; the workload requests no resources"
        said = f"{healthy}, with capacity for {carried:.0%} of peak demand"
        spare = self.count_spare_nodes()
        if spare is not None:
            return f"{said} ({spare or 'no'} spare node{'' if spare == 1 else 's'})"
        usual = carried * self.design.workload.peak_factor
        said += f" ({usual:.0%} of normal demand)"
        if self.works["launches"] and self.works["api"]:
            reachable = self._max_peak_fraction(rebalanced=True)
            if round(reachable, 2) > round(carried, 2):
                said += f"; new nodes can raise this to {reachable:.0%} of peak"
        return said

    def _max_peak_fraction(self, *, rebalanced: bool) -> float:
        """Share of the peak with every pool at its limit in the AZs that are left.

        With ``rebalanced``, multi-AZ node groups and NodePools have moved their whole size there.
        """
        room = compute_cluster_capacity(self.design, self.catalog)
        if room is None:
            return 0.0
        load, vcpus, memory = room.peak, 0.0, 0.0
        pools = {pool.name: pool for pool in self.design.nodes.pools}
        for pool in [pool for pool in room.pools if not pool.tainted] or room.pools:
            nodes = self._count_reachable_nodes(pools[pool.name], rebalanced=rebalanced)
            vcpus += nodes * float(pool.node.left.vcpus)
            memory += nodes * float(pool.node.left.memory_gib)
        shares = ((vcpus, load.vcpus), (memory, load.memory_gib))
        return min((has / float(asked) for has, asked in shares if asked), default=1.0)

    def _count_reachable_nodes(self, pool: NodePool, *, rebalanced: bool) -> int:
        """The most nodes that the node groups of ``pool`` can run in the healthy AZs."""
        movable = rebalanced and (
            uses_node_pools(pool, self.design) or uses_auto_scaling_groups(pool, self.design)
        )
        nodes = 0
        for group in expand_pool(pool, self.design):
            limit = max(group.min, group.desired, group.max)
            healthy = [n for n in group.place_nodes(limit) if self.works[f"zone:{n.zone}"]]
            nodes += limit if healthy and movable else sum(n.on_demand + n.spot for n in healthy)
        return nodes

    def _check_application(self, name: str) -> ServiceHealth:
        there, replicas = self.graph.working(name, self.works)
        works, least = bool(self.works[name]), self.graph.least(name)
        own = next((e for e in self.design.workload.applications if f"app:{e.name}" == name), None)
        if own is not None and own.replicas == 1 and replicas > 1:  # its AZ is unknown
            if there in (0, replicas):
                return ServiceHealth(own.name, works, f"{min(there, 1)} of 1 pod available")
            if own.volume == ApplicationVolume.EBS:
                return ServiceHealth(own.name, works, "down if its volume is in a failed AZ")
            return ServiceHealth(own.name, works, "its only pod may be down until rescheduled")
        said = f"{there} of {replicas} pod{'' if replicas == 1 else 's'} available"
        if not works:
            said += f", {least} needed" if there else ""
        elif there < replicas and there == least:
            said += "; one more failure causes an outage"
        return ServiceHealth(name.partition(":")[2], works, said)

    def _describe_data(self) -> str:
        if self.works["data"]:
            return "all data has an available copy"
        return (
            "some data is unavailable until its AZ recovers, because EBS volumes cannot move "
            "between AZs"
        )


def _describe_stranded(workload: StrandedWorkload, found: Rescheduling) -> ServiceHealth:
    pending = workload.pods
    reason = workload.explain(found.templates)
    count = f"{pending.pending} of {pending.pods.replicas}"
    at_peak = " at peak" if pending.pods.replicas > pending.pods.shape.replicas else ""
    said = f"{count} Pending{at_peak}, because {reason}"
    if workload.until_new_nodes:
        said += "; the autoscaler can add nodes"
    return ServiceHealth(pending.name, workload.by_design, said, degraded=workload.available)
