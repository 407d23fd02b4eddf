"""Karpenter and Auto Mode designs are priced by the nodes that they would launch."""

from __future__ import annotations

import pytest
from hypothesis import given

from advisor import api, presets
from advisor.catalog import bundled
from advisor.cost.scaling_range import estimate_scaling_cost_range
from advisor.model import paths
from advisor.model.sections.infrastructure import list_purchase_shares
from advisor.model.vocabulary import Purchase
from advisor.plan.karpenter.node_pools import apply_launched_counts, list_node_pools
from advisor.plan.nodes.node_groups import expand_pool
from tests.unit.random_designs import designs

CONTEXT = api.Context.create()
SIX_NODES = {"nodes.pools[-1].min": 6, "nodes.pools[-1].desired": 6}
PRESET_PODS = [{"name": "app", "replicas": 100, "cpu_millicores": 200, "memory_mib": 410}]


def change(preset, changes):
    design = presets.load(preset)
    last = f"[{len(design.nodes.pools) - 1}]"
    return paths.replace(design, {k.replace("[-1]", last): v for k, v in changes.items()})


def count_nodes(preset, changes):
    return apply_launched_counts(change(preset, changes), bundled()).nodes.pools[-1].desired


@pytest.mark.parametrize("preset", presets.names())
def test_presets_state_the_nodes_that_they_launch(preset):
    design = presets.load(preset)
    assert apply_launched_counts(design, bundled()) is design


@pytest.mark.parametrize("preset", presets.names())
def test_no_preset_commits_a_node_pool_to_one_instance_family(preset):
    flexible = {Purchase.ON_DEMAND, Purchase.COMPUTE_SAVINGS_PLAN_1Y}
    for pool in list_node_pools(presets.load(preset)):
        assert {purchase for purchase, _ in list_purchase_shares(pool.purchase)} <= flexible


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("preset", ["spot-saver", "eks-auto"])
def test_the_price_follows_the_workload_and_not_the_stated_counts(preset):
    def price(changes):
        return CONTEXT.evaluate(change(preset, changes)).bill.total

    assert price(SIX_NODES) == price({})
    assert price({"workload.shapes": PRESET_PODS}) == price({})
    assert price({"workload.cpu_requests_vcpus": 60}) > price({})
    assert price(SIX_NODES | {"nodes.pools[-1].placeholder_pods": True}) > price({})


def test_a_node_pool_stops_at_its_limit():
    assert count_nodes("eks-auto", {"workload.cpu_requests_vcpus": 600}) == 12


def test_topology_spread_needs_a_node_in_each_zone():
    tiny = {"workload.pods": 9, "workload.cpu_requests_vcpus": 1, "workload.memory_requests_gib": 2}
    assert count_nodes("eks-auto", tiny) == 3
    assert count_nodes("eks-auto", tiny | {"workload.applications": []}) == 1


def test_the_on_demand_limit_of_the_export_does_not_change():
    mixed = {"nodes.pools[-1].spot_percent": 50, "nodes.pools[-1].on_demand_base": 0}
    stated = change("spot-saver", SIX_NODES | mixed)
    limits = [
        expand_pool(design.nodes.pools[-1], design)[0].on_demand_base
        for design in (stated, apply_launched_counts(stated, bundled()))
    ]
    assert limits == [3, 3]


def test_the_minimum_cost_has_no_node_pool_nodes():
    design, catalog = presets.load("spot-saver"), bundled()
    book = catalog.book(design.placement.region)
    costs = estimate_scaling_cost_range(design, book, catalog, CONTEXT.today)
    assert costs.at_minimum < CONTEXT.evaluate(design).bill.total < costs.at_maximum


@pytest.mark.parametrize(
    ("origin", "nodes"),
    [
        ({"origin.tool": "eksctl"}, 6),
        ({"origin.running": {"cluster": "shop"}}, 6),
        ({"origin.assumed": {"workload.pods": 100}}, 6),
        ({"origin.assumed": {"nodes.pools[general-purpose].max": None}}, 3),
    ],
    ids=["saved import", "live cluster", "file read directly", "design with loaded NodePools"],
)
def test_only_an_import_keeps_its_counts(origin, nodes):
    assert count_nodes("eks-auto", SIX_NODES | origin) == nodes


@pytest.mark.slow
@given(designs())
def test_launched_counts_are_stable(design):
    once = apply_launched_counts(design, bundled())
    assert apply_launched_counts(once, bundled()) == once


@pytest.mark.parametrize("group_per_zone", [False, True])
def test_karpenter_on_kops_runs_the_nodes_that_the_pods_need(group_per_zone):
    karpenter = {
        "goals.capacity_after_zone_loss": "wait",
        "autoscaling.engine": "karpenter",
        "nodes.pools[-1].kind": "karpenter",
        "nodes.pools[-1].group_per_zone": group_per_zone,
        "nodes.pools[-1].spot_percent": 50,
        "nodes.pools[-1].min": 9,
        "nodes.pools[-1].desired": 9,
    }
    launched = count_nodes("ha-kops", karpenter)
    assert 0 < launched < 6
    assert count_nodes("ha-kops", karpenter | SIX_NODES) == launched
    assert count_nodes("ha-kops", karpenter | {"nodes.pools[-1].placeholder_pods": True}) == 9
