"""A set of failed components, and what it does to the worker nodes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Final, NamedTuple

from advisor.model.vocabulary import ZoneLossCapacity
from advisor.plan.nodes.zone_capacity import is_autoscaled
from advisor.scenarios.cluster import RunningCluster
from advisor.scenarios.workers import RunningGroup

REGION: Final = "region"
REGION_NETWORK: Final = "region-network"
LAUNCHES: Final = "launches"
SPOT: Final = "spot"
EC2_API: Final = "aws:ec2"
ELB_API: Final = "aws:elb"
NLB: Final = "aws:nlb"
ALB: Final = "aws:alb"
STS: Final = "aws:sts"
ROUTE_53: Final = "aws:dns"
VPC_DNS: Final = "vpc-dns"
REGISTRIES: Final = "registries"
PUBLIC_REGISTRIES: Final = "public-registries"

SERVICE_TITLES: Final = {
    EC2_API: "the EC2 API",
    ELB_API: "the Elastic Load Balancing API",
    STS: "AWS STS",
    ROUTE_53: "AWS DNS (Route 53)",
    LAUNCHES: "EC2 instance launches",
    NLB: "Network Load Balancer health checks",
    ALB: "ALBs that use AWS WAF or sticky sessions",
    VPC_DNS: "the VPC's DNS resolver",
    REGISTRIES: "all container registries",
    PUBLIC_REGISTRIES: "the container registries outside AWS",
    SPOT: "the Spot capacity of one instance type",
    REGION_NETWORK: "part of the Region's network",
}
"""The components that every design has, apart from the Region and its AZs."""


class Failure(NamedTuple):
    """Failed components, by the names that ``whatif --fail`` accepts."""

    names: frozenset[str]
    zones: frozenset[str]
    """The AZs that are down."""
    degraded_zones: frozenset[str]
    """The AZs that lose requests while their nodes stay Ready."""
    level: ZoneLossCapacity = ZoneLossCapacity.WAIT
    """The load that the nodes outside ``zones`` must hold without launches."""
    stopped_autoscaler: str = ""
    """Why the autoscaler does nothing, if the verdict takes that into account."""

    @classmethod
    def of(cls, names: Iterable[str], cluster: RunningCluster) -> Failure:
        """Return the failure of ``names`` and of the services that cannot work without them."""
        lost = set(names)
        zones = _list_qualifiers(lost, "zone:")
        if REGION in lost:
            lost |= {EC2_API, ELB_API, STS, ROUTE_53}
            zones = frozenset(cluster.zones)
        if EC2_API in lost:
            lost.add(LAUNCHES)
        return cls(frozenset(lost), zones, _list_qualifiers(lost, "degraded:") - zones)

    @property
    def needs_spare_for_normal_load(self) -> bool:
        """Return whether launches count only toward the load above normal."""
        return bool(self.zones) and self.level is ZoneLossCapacity.NORMAL

    def list_qualifiers(self, prefix: str) -> frozenset[str]:
        """Return what follows ``prefix`` in the failed components, such as their AZs."""
        return _list_qualifiers(self.names, prefix)


class GroupLoss(NamedTuple):
    """One node group during a failure."""

    group: RunningGroup
    left: Mapping[str, int]
    """The healthy nodes in each AZ."""
    lost: int
    reclaimed: bool
    """Whether EC2 took Spot nodes back."""
    can_launch: bool
    """Whether new nodes can be counted on."""

    @property
    def healthy(self) -> int:
        """The number of healthy nodes."""
        return sum(self.left.values())


def explain_stranded_volumes(
    cluster: RunningCluster, failure: Failure, losses: Iterable[GroupLoss]
) -> str:
    """Return what the volumes of lost nodes may wait for although their AZ works; "" if nothing."""
    exposed = cluster.groups_that_strand_volumes
    hit = [loss.group.pool.name for loss in losses if loss.lost and loss.group.pool.name in exposed]
    if failure.zones or not hit:
        return ""
    return f"a node in the AZ of the volume ({hit[0]} can start its new node in another)"


def apply_failure(
    cluster: RunningCluster, failure: Failure, *, nodes_can_join: bool
) -> tuple[GroupLoss, ...]:
    """Return what remains of each node group.

    An AZ outage often disrupts launches in the other AZs too, so the capacity level says
    whether they are counted on.
    """
    counts_on_launches = failure.level is not ZoneLossCapacity.PEAK
    no_launches = LAUNCHES in failure.names
    single_nodes = [name.rsplit("/", 2)[:2] for name in failure.list_qualifiers("node:")]
    hit = {pool for pool, _ in single_nodes}
    spares_others = not (failure.zones or no_launches or SPOT in failure.names)
    losses = []
    for group in cluster.workers.groups:
        if spares_others and group.pool.name not in hit:
            losses.append(GroupLoss(group, group.nodes, 0, False, nodes_can_join))
            continue
        left = {zone: 0 if zone in failure.zones else n for zone, n in group.nodes.items()}
        for pool, zone in single_nodes:
            if pool == group.pool.name:
                left[zone] = max(0, left[zone] - 1)
        # Spot nodes are interrupted at any time, and without launches nothing replaces them.
        reclaimed = group.uses_spot and (no_launches or SPOT in failure.names)
        if reclaimed:
            for zone, count in group.count_reclaimed().items():
                left[zone] = max(0, left[zone] - count)
        can_launch = (
            nodes_can_join
            and not no_launches
            and (
                not failure.zones
                or (counts_on_launches and is_autoscaled(group.pool, cluster.design))
            )
            and (group.is_diversified or not reclaimed)
        )
        lost = sum(group.nodes.values()) - sum(left.values())
        losses.append(GroupLoss(group, left, lost, reclaimed, can_launch))
    return tuple(losses)


def _list_qualifiers(names: Iterable[str], prefix: str) -> frozenset[str]:
    return frozenset(name.removeprefix(prefix) for name in names if name.startswith(prefix))
