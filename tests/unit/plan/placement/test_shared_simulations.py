"""Designs that differ only in what no pod asks for share one simulation."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from advisor.catalog import bundled
from advisor.model import paths
from advisor.plan.placement import simulation
from advisor.plan.placement.autoscaling import settle_cluster
from advisor.plan.placement.simulation import (
    MAX_SIMULATED_NODES,
    Method,
    SchedulingModel,
    simulate_model,
)
from advisor.scenarios.rescheduling import NodeLoss, reschedule
from advisor.scheduling import PodSet
from tests.unit.plan.placement.test_simulation import build, shape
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


def in_region(region: str, letters: str, *workloads: PodSet) -> SchedulingModel:
    zones = tuple(region + letter for letter in letters)
    return SchedulingModel((), workloads, (replace(ON_DEMAND, zones=zones),), ())


def test_another_region_shares_the_simulation_and_keeps_its_names(monkeypatch) -> None:
    web = pods("web", 3, cpu=3000)
    simulate_model(in_region("eu-west-1", "abc", web), SIZES, True)
    monkeypatch.delattr(simulation, "Placement")
    verdict = simulate_model(in_region("ca-central-1", "abd", web), SIZES, True)
    assert verdict.zone == "ca-central-1a"
    assert [each.zones for each in verdict.pending] == [{"ca-central-1b", "ca-central-1d"}]


def test_a_pod_that_selects_an_az_sees_the_real_names() -> None:
    selector = [{"key": "topology.kubernetes.io/zone", "values": ["eu-west-1b"]}]
    web = pods("web", 1, node_selector=selector)
    assert simulate_model(in_region("eu-west-1", "abc", web), SIZES, False).fits
    assert not simulate_model(in_region("eu-west-2", "abc", web), SIZES, False).fits


@pytest.mark.parametrize("by_node", [False, True])
def test_regions_share_a_failure_and_keep_their_names(by_node: bool) -> None:
    results = []
    for region in ("eu-west-1", "eu-west-2"):
        zones = [region + letter for letter in "abc"]
        design = build(shape("web", 3, one_per_node=True), min=3, desired=3, max=3)
        design = paths.replace(design, {"placement.region": region, "placement.zones": zones})
        cluster = settle_cluster(design, bundled(), peak=False)
        node = f"node:{design.nodes.pools[0].name}/{zones[1]}/1"
        lost = ((), {node}) if by_node else ({zones[1]}, ())
        loss = NodeLoss(*map(frozenset, lost))
        found = reschedule(cluster, loss, {})
        (web,) = (each.pods for each in found.stranded if each.pods.name == "web")
        assert (web.pending, web.zones) == (1, set(zones) - loss.zones)
        assert (found.loss, found.templates[0].zones) == (loss, tuple(zones))
        results.append(cluster.placements)
    assert results[0] is results[1]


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
