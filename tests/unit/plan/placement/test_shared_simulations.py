"""Designs that differ only in what no pod asks for share one simulation."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from advisor.plan.placement import simulation
from advisor.plan.placement.simulation import (
    MAX_SIMULATED_NODES,
    Method,
    SchedulingModel,
    simulate_model,
)
from tests.unit.scheduling.clusters import pods, template

ON_DEMAND = template(labels={"capacity": ("on-demand",)})
SPOT = replace(
    ON_DEMAND,
    instance_type="m7i.xlarge",
    labels={"capacity": ("spot",)},
    free=ON_DEMAND.free._replace(ephemeral=0),
)
SIZES = (("workers", 3),)
WANTS_ON_DEMAND = [{"key": "capacity", "values": ["on-demand"]}]


def test_variant_is_not_simulated_again(monkeypatch: pytest.MonkeyPatch) -> None:
    model = SchedulingModel((), (pods("web", 3),), (ON_DEMAND,), ())
    simulate_model(model, SIZES, True, 4)
    monkeypatch.delattr(simulation, "Placement")
    variant = model._replace(templates=(SPOT,), unmodeled=("pod affinity",))
    verdict = simulate_model(variant, SIZES, True, 4)
    assert (verdict.fits, verdict.random_orders) == (True, 4)
    assert (verdict.templates, verdict.unmodeled) == ((SPOT,), ("pod affinity",))


@pytest.mark.parametrize(
    "fields",
    [
        {"node_selector": WANTS_ON_DEMAND},
        {"node_affinity": [{"requirements": WANTS_ON_DEMAND}]},
        {"ephemeral_mib": 1},
    ],
)
@pytest.mark.parametrize("role", ["addons", "workloads"])
def test_detail_that_a_pod_asks_for_decides(role: str, fields: dict[str, Any]) -> None:
    model = SchedulingModel((), (), (ON_DEMAND,), ())._replace(**{role: (pods("a", 3, **fields),)})
    assert simulate_model(model, SIZES, False).fits
    assert not simulate_model(model._replace(templates=(SPOT,)), SIZES, False).fits


def test_failure_in_a_random_order_is_reported() -> None:
    """Each node holds one pod of each size, but only if the large ones arrive in time."""
    small, large = pods("small", 3, cpu=1900, kind="Job"), pods("large", 3, cpu=2000, kind="Job")
    model = SchedulingModel((), (small, large), (ON_DEMAND,), ())
    assert simulate_model(model, SIZES, False).fits
    verdict = simulate_model(model, SIZES, False, 30)
    assert ([each.name for each in verdict.pending], verdict.templates) == (["large"], (ON_DEMAND,))


def test_too_many_nodes_keep_their_reason() -> None:
    model = SchedulingModel((), (pods("web", 3),), (ON_DEMAND,), ("pod affinity",))
    verdict = simulate_model(model, (("workers", MAX_SIMULATED_NODES + 1),), False)
    assert verdict.method == Method.NOT_EVALUATED
    assert verdict.unmodeled == ("the cluster has more than 20,000 nodes",)
