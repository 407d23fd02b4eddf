"""The formula against failures that are drawn one by one, for presets and unusual layouts."""

from __future__ import annotations

from typing import Any

import pytest

from advisor import presets
from advisor.availability import Parameters, estimate_workload_downtime, inputs
from advisor.catalog import bundled
from advisor.model import paths
from tests.unit.availability.simulation import simulate

# Rare events often enough to be counted in a few decades, and still hardly ever together.
# AZ outages are short: the formula counts their overlaps, which a few decades sample too rarely.
OFTEN = Parameters.bundled().with_overrides(
    {
        "zone.rate_per_year": 2,
        "zone.mttr_hours": 1,
        "instance.rate_per_year": 2,
        "spot.reclaim_per_year": 2,
    }
)
DRAWN = ("zone_loss", "node_loss", "load_balancer", "nat", "spot_interruptions", "spot_reclaim")
YEARS = 60

A, B = "eu-central-1a", "eu-central-1b"
ONE_GROUP = {"nodes.pools[0].group_per_zone": False}
WEB = {"name": "web", "critical": True}


def fleet(nodes: int, most: int | None = None, **pool: Any) -> dict[str, Any]:
    sizes = {"min": nodes, "desired": nodes, "max": most or nodes} | pool
    return {f"nodes.pools[0].{name}": value for name, value in sizes.items()}


STATIC = {"autoscaling.engine": "none"}
LAYOUTS: dict[str, dict[str, Any]] = {
    "two zones": {"placement.zones": [A, B]},
    "one zone": {"placement.zones": [A]},
    "workers in one zone": fleet(6, zones=[A]),
    "no headroom": fleet(4, 12),
    "no headroom, nothing grows": fleet(4) | STATIC,
    "three nodes": fleet(3) | STATIC,
    "one group over all zones": fleet(5, 12) | ONE_GROUP,
    "half spot": fleet(6, 12, spot_percent=50),
    "all spot": fleet(6, 12, spot_percent=100),
    "spot above two on-demand nodes": fleet(5, 12, spot_percent=100, on_demand_base=2),
    "lone pods": {"workload.applications": [WEB | {"replicas": 1}]},
    "two pods that nothing spreads": {"workload.applications": [WEB | {"replicas": 2}]},
    "a lone volume": {"workload.applications": [WEB | {"replicas": 1, "volume": "ebs"}]},
    "memory is scarce": {"workload.memory_requests_gib": 100},
    "karpenter": fleet(4, 12, kind="karpenter") | {"autoscaling.engine": "karpenter"},
    "one NAT gateway": {"network.nat.mode": "single"},
}


@pytest.mark.slow
@pytest.mark.parametrize("name", [*presets.names(), *LAYOUTS])
def test_formula_and_simulation_agree(name: str) -> None:
    design = (
        paths.replace(presets.load("eks-standard"), LAYOUTS[name])
        if name in LAYOUTS
        else presets.load(name)
    )
    serving = inputs.build_data_plane_model(design, bundled())
    assert serving is not None
    answer = estimate_workload_downtime(serving, OFTEN)
    formula = sum(term.minutes.base for term in answer.terms if term.name in DRAWN)
    assert simulate(serving, OFTEN.base, YEARS) == pytest.approx(formula, rel=0.04, abs=0.5)
