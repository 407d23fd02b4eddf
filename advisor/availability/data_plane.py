"""The inputs of the workload downtime estimate: workers, demand, ingress and egress."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum

from advisor.availability.failover_time import MOVE_TRAFFIC, FailoverStep
from advisor.availability.peak_capacity import (
    CpuAndMemory,
    NodeScaling,
    WorkerGroup,
    list_untainted_group_indexes,
)


class Nat(StrEnum):
    """How private nodes reach the internet."""

    NONE = "none"
    SINGLE = "single"
    PER_ZONE = "per_zone"
    REGIONAL = "regional"


@dataclass(frozen=True, slots=True)
class ApplicationReplicas:
    """The replicas of one critical application.

    ``pool``: the only node group that they can run in. ``spread``: they are spread across all AZs.
    ``budget``: a PodDisruptionBudget prevents a drain from evicting all of them at once.
    ``zonal_volume``: each is bound to one AZ. ``quorum``: how many of them must run.
    """

    name: str = "an application"
    count: int = 2
    spread: bool = True
    pool: str | None = None
    budget: bool = True
    zonal_volume: bool = False
    quorum: int = 1


@dataclass(frozen=True, slots=True)
class Demand:
    """Peak resource demand and the critical applications.

    ``normal_share``: demand outside the peak, as a share of the peak. ``staged`` has no effect,
    because progressive delivery guards application releases and the estimate covers the platform.
    """

    peak: CpuAndMemory
    applications: tuple[ApplicationReplicas, ...] = (ApplicationReplicas(),)
    staged: bool = False
    normal_share: float = 1.0


@dataclass(frozen=True, slots=True)
class NetworkPaths:
    """The ingress and egress paths of a cluster.

    ``nat_zone``: the AZ of a single NAT gateway (default: the first worker AZ). ``needs_egress``:
    pods need outbound access to serve requests. ``load_balancer_zones`` is empty without a load
    balancer. With ``cross_zone=False``, each load balancer node routes only within its AZ.
    ``elsewhere``: a cluster in another Region can take over, by the steps of ``failover``.
    """

    nat: Nat = Nat.PER_ZONE
    nat_zone: str | None = None
    needs_egress: bool = True
    load_balancer_zones: tuple[str, ...] = ()
    cross_zone: bool = True
    elsewhere: bool = False
    failover: tuple[FailoverStep, ...] = (MOVE_TRAFFIC,)

    @property
    def felt(self) -> NetworkPaths:
        """A canonical form that is equal for all paths with the same behavior in AZ outages."""
        alone = self.nat is Nat.SINGLE and self.needs_egress
        balanced = bool(self.load_balancer_zones)
        return NetworkPaths(
            Nat.SINGLE if alone else Nat.NONE,
            self.nat_zone if alone else None,
            alone,
            tuple(sorted(set(self.load_balancer_zones))),
            self.cross_zone or not balanced,
        )


@dataclass(frozen=True, slots=True)
class DataPlane:
    """The data plane of a design.

    ``groups_span_zones``: an Auto Scaling group spans several AZs and replaces a failed AZ's nodes
    in the others. ``rolls_per_year`` overrides the parameter ``planned_roll.per_year``. No node
    launches while one of ``launch_zones`` is down, because the autoscaler or its route is there.
    """

    workers: tuple[WorkerGroup, ...]
    demand: Demand
    ways: NetworkPaths = NetworkPaths()
    node_scaling: NodeScaling = NodeScaling.NONE
    groups_span_zones: bool = False
    rolls_per_year: float | None = None
    launch_zones: tuple[str, ...] = ()

    def home(self, application: ApplicationReplicas) -> frozenset[int]:
        """Return the indexes in ``workers`` of the groups that ``application`` can run in."""
        own = [i for i, group in enumerate(self.workers) if group.pool == application.pool]
        return frozenset(own or list_untainted_group_indexes(self.workers))
