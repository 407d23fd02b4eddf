"""A planned NodePool chooses among instance categories instead of a list of types."""

from __future__ import annotations

import pytest

from advisor import api
from advisor.catalog import bundled
from advisor.model import paths
from advisor.plan.capacity.instance_ranges import find_instance_range
from advisor.plan.placement.shape_facts import build_placement_facts
from tests.support.node_pools import list_exported_objects, plan_node_pools

WORKERS = "nodes.pools[workers]"


def find_range(design):
    return find_instance_range(paths.get(design, WORKERS), design, bundled())


@pytest.mark.slow
def test_range_reaches_up_to_the_priced_type_and_omits_older_generations():
    found = find_range(plan_node_pools(100, 20, 40))
    assert found[:5] == (("c", "m", "r"), 6, 2, 4, 16_384)
    assert "m7i-flex" in found.excluded_families


@pytest.mark.slow
def test_graviton_gets_the_newer_generation_at_a_similar_price():
    design = plan_node_pools(100, 20, 40, {"goals.allow_graviton": True})
    assert {pool.instance_types[0][1:3] for pool in design.nodes.pools} == {"7g"}


def test_fixed_pod_limit_excludes_the_sizes_that_lack_addresses():
    design = paths.replace(plan_node_pools(100, 20, 40), {f"{WORKERS}.max_pods": 58})
    assert find_range(design).min_vcpus == 4


def test_another_kind_of_node_group_drops_the_categories():
    design = paths.replace(plan_node_pools(100, 20, 40), {f"{WORKERS}.kind": "managed-node-group"})
    assert paths.get(design, WORKERS).instance_categories == ()


def test_larger_pod_is_unplaceable_only_without_categories():
    shapes = [{"name": "default/reports", "cpu_millicores": 4_000, "memory_mib": 8_192}]
    design = paths.replace(plan_node_pools(100, 20, 40), {"workload.shapes": shapes})
    listed = paths.replace(design, {f"{WORKERS}.instance_categories": []})
    assert build_placement_facts(design, bundled())["unplaceable_workloads"] == []
    assert len(build_placement_facts(listed, bundled())["unplaceable_workloads"]) == 1


def test_pods_per_core_lets_a_large_type_keep_its_pod_limit_beside_small_ones():
    changes = {f"{WORKERS}.instance_types": ["m6a.4xlarge"], f"{WORKERS}.max_pods": 110}
    design = paths.replace(plan_node_pools(100, 20, 40), changes)
    found = find_range(design)
    # A 2xlarge has 8 vCPUs and IP addresses for 58 pods.
    assert (found.min_vcpus, found.max_vcpus, found.pods_per_core) == (2, 16, 7)
    ignoring = find_range(paths.replace(design, {f"{WORKERS}.image_family": "bottlerocket"}))
    assert (ignoring.min_vcpus, ignoring.pods_per_core) == (16, None)


@pytest.mark.long
def test_node_has_at_most_a_quarter_of_the_capacity_outside_production_too():
    design = api.propose(
        pods=40, vcpus=80, memory_gib=160, hours_per_week=30, environment="development"
    ).recommended
    assert paths.get(design, WORKERS).desired >= 4


@pytest.mark.slow
def test_auto_mode_gets_a_custom_node_pool_for_the_range():
    objects = list_exported_objects(api.propose(aws_operates_nodes=True).recommended)
    names = [each["metadata"]["name"] for each in objects if each.get("kind") == "NodePool"]
    assert names == ["general-purpose-custom", "general-purpose-large"]
