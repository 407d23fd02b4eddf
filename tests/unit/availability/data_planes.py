"""Data planes for tests, from the few values a test is about."""

from __future__ import annotations

from typing import Any

from advisor.availability import (
    ApplicationReplicas,
    CpuAndMemory,
    DataPlane,
    Demand,
    NetworkPaths,
    Parameters,
    WorkerGroup,
)

NODE_VCPU = 4.0
ROUND_RATES = Parameters.bundled().with_overrides(
    {"zone.rate_per_year": (0.01, 0.02, 0.1), "zone.mttr_hours": (3, 4, 6)}
)
"""An AZ is down for 4.8 min per year, so that expected values can be worked out on paper."""
_WAYS = {
    "nat", "nat_zone", "needs_egress", "load_balancer_zones", "cross_zone", "elsewhere",
}  # fmt: skip


def workers(
    zones: str, nodes: int = 2, *, max_nodes: int | None = None, spot_share: float = 0.0
) -> tuple[WorkerGroup, ...]:
    """``nodes`` of four vCPUs in each of ``zones``, a letter each."""
    return tuple(
        WorkerGroup(zone, nodes, CpuAndMemory(NODE_VCPU), max_nodes, spot_share=spot_share)
        for zone in zones
    )


def plane(
    groups: tuple[WorkerGroup, ...],
    peak_vcpu: float,
    *,
    replicas: int = 2,
    zone_spread: bool = True,
    budget: bool = True,
    **rest: Any,
) -> DataPlane:
    """A data plane of ``groups`` with one application that must not be away."""
    ways = NetworkPaths(**{name: rest.pop(name) for name in _WAYS & rest.keys()})
    application = ApplicationReplicas("web", replicas, zone_spread, budget=budget)
    return DataPlane(groups, Demand(CpuAndMemory(peak_vcpu), (application,)), ways, **rest)
