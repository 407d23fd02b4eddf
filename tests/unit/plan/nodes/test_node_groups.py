"""Node pools expand into the groups, and the Spot counts, that AWS deploys."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from advisor.availability import CpuAndMemory, inputs
from advisor.availability.peak_capacity import scale_workers_to_peak
from advisor.catalog import bundled
from advisor.plan.nodes.node_groups import NodeGroup, count_spot_instances
from tests.unit.evaluations import judged


def evaluate_pool(preset, **fields):
    return judged(preset, {f"nodes.pools[0].{name}": value for name, value in fields.items()})


@pytest.mark.parametrize(
    ("size", "base", "percent", "spot"),
    [(1, 0, 99, 0), (3, 0, 50, 1), (10, 10, 50, 0), (20, 10, 50, 5), (10, 12, 100, 0)],
)
def test_rounding_favours_on_demand(size, base, percent, spot):
    assert count_spot_instances(size, base, percent) == spot


@pytest.mark.parametrize(
    ("nodes", "percent", "per_zone", "spot"),
    [(3, 70, True, 0), (3, 70, False, 2), (9, 30, True, 0), (10, 30, True, 1), (9, 50, True, 3)],
)
def test_cost_and_availability_count_the_same_spot_nodes(nodes, percent, per_zone, spot):
    evaluation = evaluate_pool(
        "eks-standard",
        kind="self-managed",
        min=nodes,
        desired=nodes,
        spot_percent=percent,
        group_per_zone=per_zone,
    )
    instances = evaluation.plan.resources.of("instance")
    assert sum(each.quantity for each in instances if each.size.spot) == spot
    fleet = scale_workers_to_peak(
        inputs.build_worker_groups(evaluation.design, bundled()), CpuAndMemory(1)
    )
    assert sum(part.spot for part in fleet.parts) == pytest.approx(spot)
    assert evaluation.plan.facts["pools_with_unused_spot_share"] == ([] if spot else ["workers"])


@pytest.mark.slow
@given(
    sizes=st.lists(st.integers(0, 30), min_size=3, max_size=3).map(sorted),
    zones=st.integers(1, 4),
    base=st.integers(0, 5),
    percent=st.integers(0, 100),
)
def test_splitting_a_group_keeps_its_nodes_and_valid_limits(sizes, zones, base, percent):
    group = NodeGroup("workers", tuple("abcd"[:zones]), *sizes, base, percent)
    for parts in (group.split_by_capacity_type(), group.split_by_zone()):
        assert sum(part.desired for part in parts) == group.desired
        spot = sum(part.count_spot(part.desired) for part in parts)
        assert spot == group.count_spot(group.desired)
        assert all(0 <= part.min <= part.desired <= part.max for part in parts)


@pytest.mark.parametrize(
    ("instance_type", "pods"), [("m6a.large", 29), ("m6i.2xlarge", 58), ("m6i.4xlarge", 110)]
)
def test_auto_mode_nodes_hold_the_lower_of_110_pods_and_the_eni_limit(instance_type, pods):
    evaluation = evaluate_pool("eks-auto", instance_types=[instance_type])
    assert evaluation.plan.facts["pools"][0]["max_pods"] == pods
