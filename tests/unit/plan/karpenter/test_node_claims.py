"""NodePools are priced node by node, with the instance type that Karpenter launches for each."""

from __future__ import annotations

from collections import Counter

import pytest

from advisor import api, presets
from advisor.model import paths
from advisor.model.sections.shapes import PodShape
from advisor.scheduling import NodeTemplate, PodSet, Resources
from advisor.scheduling.node_claims import ClaimSource, Offer, WaitingPods, pack_node_claims
from tests.support.node_pools import (
    CLUSTER,
    WORKLOADS,
    build_node_pool,
    list_priced_nodes,
    load_with_objects,
    require,
)

MIXED = WORKLOADS["one large pod beside small ones"]


@pytest.fixture(scope="module")
def context():
    return api.Context.create()


def offer(vcpus, group="pool"):
    free = Resources(cpu=vcpus * 1000, memory=vcpus * 4096, pods=110)
    return Offer(NodeTemplate(group, f"{vcpus} vCPUs", free, free, ("a", "b", "c")), (vcpus,))


def waiting(name, replicas, vcpus, **fields):
    shape = PodShape(name=name, replicas=replicas, cpu_millicores=int(vcpus * 1000), **fields)
    return WaitingPods(PodSet.of(shape))


SOURCE = ClaimSource("pool", (offer(2), offer(8), offer(32)))


def count_types(nodes):
    return Counter(node.template.instance_type for node in nodes)


@pytest.mark.parametrize(
    ("pods", "expected"),
    [
        ([waiting("web", 3, 0.5)], {"2 vCPUs": 1}),
        ([waiting("web", 70, 0.5)], {"32 vCPUs": 1, "8 vCPUs": 1}),
        (
            [waiting("web", 4, 0.5, one_per_node=True), waiting("big", 1, 24)],
            {"32 vCPUs": 1, "2 vCPUs": 3},
        ),
        ([waiting("web", 6, 1, zone_max_skew=1)], {"2 vCPUs": 3}),
        ([waiting("web", 6, 1, node_max_skew=2)], {"2 vCPUs": 3}),
        ([waiting("web", 5, 1, one_per_zone=True)], {"2 vCPUs": 3}),
        ([waiting("web", 1, 1, avoids=("db",)), waiting("db", 1, 1)], {"2 vCPUs": 2}),
        ([waiting("huge", 1, 64)], {}),
    ],
)
def test_each_claim_launches_the_cheapest_type_that_holds_its_pods(pods, expected):
    assert count_types(pack_node_claims(pods, [SOURCE])) == expected


def test_spread_counts_the_pods_that_already_run():
    pods = waiting("web", 2, 1, zone_max_skew=1)._replace(running=(("a", 1),))
    assert {node.zones for node in pack_node_claims([pods], [SOURCE])} == {
        frozenset("b"),
        frozenset("c"),
    }


def test_a_limit_counts_what_has_launched_and_not_what_might():
    pods = [waiting("web", 30, 1, one_per_node=True)]
    assert count_types(pack_node_claims(pods, [SOURCE._replace(limits=(40,))])) == {"2 vCPUs": 20}


def test_the_next_node_pool_takes_what_a_limit_excludes():
    first = ClaimSource("first", (offer(2, "first"),), limits=(4,))
    nodes = pack_node_claims([waiting("web", 3, 2)], [first, SOURCE])
    assert Counter(node.template.group for node in nodes) == {"first": 2, "pool": 1}


@pytest.mark.slow
def test_loaded_node_pool_does_not_price_small_pods_as_its_largest_type(context, tmp_path):
    pool = build_node_pool(
        require("node.kubernetes.io/instance-type", "In", "c6a.large", "c6a.8xlarge")
    )
    cluster = load_with_objects(CLUSTER, [pool, *MIXED], tmp_path, context)
    types = Counter(node.size.instance_type for node in list_priced_nodes(cluster.evaluation))
    assert types == {"c6a.8xlarge": 1, "c6a.large": 11}


def test_stored_node_pool_is_priced_like_a_loaded_one(context, tmp_path):
    changes = {
        "nodes.pools[system].taints": [{"key": "CriticalAddonsOnly", "effect": "NoSchedule"}],
        "nodes.pools[workers].instance_types": ["c6a.8xlarge", "c6i.large", "c6a.large"],
        "nodes.pools[workers].spot_percent": 0,
        "nodes.pools[workers].on_demand_base": 0,
    }
    design = paths.replace(presets.load("spot-saver"), changes)
    cluster = load_with_objects(design, MIXED, tmp_path, context)
    types = Counter(node.size.instance_type for node in list_priced_nodes(cluster.evaluation))
    assert types == {"c6a.8xlarge": 1, "c6a.large": 11}


@pytest.mark.slow
def test_nodes_of_different_sizes_keep_the_azs_that_their_pods_need(context, tmp_path):
    objects = [build_node_pool(), *WORKLOADS["large pods in every AZ"]]
    evaluation = load_with_objects(CLUSTER, objects, tmp_path, context).evaluation
    assert len({node.zone for node in list_priced_nodes(evaluation)}) == 3
