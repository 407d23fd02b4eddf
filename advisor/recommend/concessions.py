"""What a derivation may change: the repairs for a missed goal, and the concessions for a budget."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from advisor.decisions.decision import Value
from advisor.decisions.monitoring import fits_self_managed_prometheus
from advisor.model.design import Design
from advisor.model.node_platforms import NODE_PLATFORM_NAMES
from advisor.model.vocabulary import Environment, Metrics, NatMode, NetworkAccess, NodeAutoscaler
from advisor.model.workload_kinds import is_harmed_by_spot
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.recommend.given import TOOL

SOME_SPOT: Final = 0.01
"""A share that selects the planned layout with the least Spot."""
MOST_SPOT: Final = 1.0

_MAX_PODS_FOR_SMALL_CONTROL_PLANE: Final = 100
_HEAVY_EGRESS_GB: Final = 1_000
"""Below this, cross-AZ traffic costs well under one NAT gateway, so no prices are compared."""
_SMALL_INSTANCES: Final = {
    "control_plane.instance_type": "t3.medium",  # what kops creates if it is not told otherwise
    "control_plane.root.size_gib": 32,
    "nodes.pools[0].root.size_gib": 32,
    "nodes.pools[0].expected_root_gib": 20,
}


@dataclass(frozen=True, slots=True)
class Adjustment:
    """A departure from what the stages would choose."""

    answers: Mapping[str, Value] = field(default_factory=dict)
    """By question ID."""
    spot_share: float | None = None
    settings: Mapping[str, Value] = field(default_factory=dict)
    """By field path."""
    accepted_rules: frozenset[str] = frozenset()
    """The warnings that it brings on purpose, which no automatic fix may undo."""
    summary: str = ""
    """For a concession: what the design does, as in "uses Spot Instances"."""
    takes_cheapest_type: bool = False


Concessions = tuple[Adjustment, ...]

REPAIRS: Final = (
    Adjustment({"zonal-shift": True}),
    Adjustment({"karpenter-zonal-shift": True}),
    Adjustment({"cross-zone": True}),
    Adjustment({"nat": "per-zone"}),
    Adjustment({"zone-count": 3}),
    Adjustment({"zone-count": 3, "nat": "per-zone", "control-plane-count": 3}),
    Adjustment({"autoscaler": "cluster-autoscaler"}),
    Adjustment({"autoscaler": "karpenter"}),
    Adjustment({"region-mode": "warm-standby"}),
)
"""Tried while a goal is missed or an error remains, from the least to the most intrusive."""

_CHEAPEST_TYPE: Final = Adjustment(
    takes_cheapest_type=True, summary="takes the instance type that is cheapest at this size"
)
_SOME_SPOT: Final = Adjustment(spot_share=SOME_SPOT, summary="uses Spot Instances")
_MOST_SPOT: Final = Adjustment(spot_share=MOST_SPOT, summary="uses Spot Instances")
_NO_SPOT: Final = Adjustment(spot_share=0, summary="uses On-Demand nodes")
_OWN_PROMETHEUS: Final = Adjustment(
    {"metrics": "prometheus"}, summary="stores metrics in self-managed Prometheus"
)
_TWO_ZONES: Final = Adjustment({"zone-count": 2}, summary="has 2 AZs instead of 3")
_ONE_GATEWAY: Final = Adjustment(
    {"nat": "single"}, accepted_rules=frozenset({"NET-021"}), summary="shares one NAT gateway"
)
_PUBLIC_NODES: Final = Adjustment(
    {"node-subnets": "public"},
    accepted_rules=frozenset({"SEC-004"}),
    summary="avoids NAT charges with public nodes",
)
_SELF_MANAGED: Final = Adjustment(
    {"control-plane": False}, summary="runs a self-managed control plane"
)
_SMALL_CONTROL_PLANE: Final = Adjustment(
    {"control-plane": False},
    settings=_SMALL_INSTANCES,
    accepted_rules=frozenset({"CP-005"}),
    summary="runs one small self-managed control plane node",
)


def join_concessions(summaries: Sequence[str]) -> str:
    """Return the summaries as one predicate, as in "uses Spot and shares one NAT gateway"."""
    *others, last = summaries
    return f"{', '.join(others)} and {last}" if others else last


def prefers_spot(design: Design) -> bool:
    """Return whether the design takes Spot Instances for any saving, even without a budget."""
    is_part_time = design.workload.hours_per_week < HOURS_PER_WEEK
    is_production = design.goals.environment is Environment.PRODUCTION
    is_wanted = design.goals.allow_spot and (is_part_time or not is_production)
    return is_wanted and not is_harmed_by_spot(design.workload)


def has_heavy_egress(design: Design) -> bool:
    """Return whether the traffic to a single NAT gateway may cost more than further gateways."""
    traffic_gb = design.workload.outbound_gb_month + design.workload.image_pull_gb_month
    return design.network.nat.mode is NatMode.SINGLE and traffic_gb >= _HEAVY_EGRESS_GB


def list_architecture_concessions(design: Design) -> list[Adjustment]:
    """Return what a budget may give up besides the nodes, starting with what matters least."""
    concessions = []
    if _may_store_own_metrics(design):
        concessions.append(_OWN_PROMETHEUS)
    if len(set(design.placement.zones)) > 2:
        concessions.append(_TWO_ZONES)
    if design.control_plane.managed:  # kops can share only a gateway that already exists
        concessions.append(_ONE_GATEWAY)
    is_development = design.goals.environment is Environment.DEVELOPMENT
    may_be_public = (
        design.goals.network_access is NetworkAccess.PUBLIC and not design.goals.compliance
    )
    if is_development and may_be_public:
        concessions.append(_PUBLIC_NODES)
    if is_development and design.workload.pods <= _MAX_PODS_FOR_SMALL_CONTROL_PLANE:
        concessions.append(_SMALL_CONTROL_PLANE)
    elif design.control_plane.managed and TOOL not in design.origin.given:
        concessions.append(_SELF_MANAGED)
    return concessions


def iter_node_concessions(design: Design) -> Iterator[Concessions]:
    """Yield each way to run the nodes of an architecture, from the best to the worst.

    In production, every other platform, instance type and metrics store comes before Spot.
    """
    engine = design.autoscaling.engine
    groups = _switch_platform(engine, NodeAutoscaler.CLUSTER_AUTOSCALER)
    karpenter = _switch_platform(engine, NodeAutoscaler.KARPENTER)
    auto_mode = _switch_platform(engine, NodeAutoscaler.AUTO_MODE)
    options = [(), groups, (*groups, _CHEAPEST_TYPE)]
    if design.control_plane.managed:
        options += [karpenter, (*karpenter, _CHEAPEST_TYPE), auto_mode]
    if prefers_spot(design):
        yield ()
        yield from ((*option, _MOST_SPOT) for option in options)
        yield from ((*option, _NO_SPOT) for option in options)  # a few nodes can cost less
        return
    yield from ((), (_CHEAPEST_TYPE,))  # another type is a smaller step than another platform
    yield from options[1:]
    if _may_store_own_metrics(design):
        yield from ((*option, _OWN_PROMETHEUS) for option in options)
    if design.goals.allow_spot:
        yield from ((*option, _SOME_SPOT) for option in (groups, (*groups, _CHEAPEST_TYPE)))
        yield from ((*option, _MOST_SPOT) for option in (*options[1:], ()))


def _may_store_own_metrics(design: Design) -> bool:
    is_managed = design.observability.metrics is Metrics.MANAGED_PROMETHEUS
    is_given = "observability.metrics" in design.origin.given
    return is_managed and not is_given and fits_self_managed_prometheus(design)


def _switch_platform(old: NodeAutoscaler, new: NodeAutoscaler) -> tuple[Adjustment, ...]:
    if new is old:
        return ()
    summary = f"switches to {NODE_PLATFORM_NAMES[new]}"
    if old in NODE_PLATFORM_NAMES:
        summary = f"replaces {NODE_PLATFORM_NAMES[old]} with {NODE_PLATFORM_NAMES[new]}"
    return (Adjustment({"autoscaler": new.value}, summary=summary),)
