"""A change sets the size of an autoscaled node group only if the user has chosen that size."""

import pytest

from advisor.formats.exporting.live_counts import (
    SCALE_IN_WARNING,
    changes_count,
    changes_zones,
    may_scale_in,
)
from tests.contract.test_added_zone import A, B, C, build, export_all, in_existing_vpc
from tests.support.tables import named_cases


def size(zones, least, desired, /, **others):
    values = {"min": least, "desired": desired, "max": 24} | others
    changes = {f"nodes.pools[workers].{name}": value for name, value in values.items()}
    return build(zones, changes | in_existing_vpc(zones))


@named_cases(
    "after, is_chosen, has_new_zones, scales_in",
    {
        "nothing changes": (size([A, B], 6, 12), False, False, False),
        "a lower size": (size([A, B], 6, 8), True, False, True),
        "a higher size": (size([A, B], 6, 14), True, False, False),
        "the size follows its minimum": (size([A, B], 14, 14), False, False, False),
        "the size follows its maximum": (size([A, B], 6, 8, max=8), False, False, True),
        "a third AZ needs fewer nodes": (size([A, B, C], 6, 9), False, True, True),
        "a third AZ alone": (size([A, B, C], 6, 12), False, True, True),
        "the AZs in another order": (size([B, A], 6, 14), True, False, False),
        "the group keeps its AZs": (size([A, B, C], 6, 14, zones=[A, B]), True, False, False),
        "another group": (size([A, B, C], 6, 9, name="apps"), False, False, False),
    },
)
def test_what_a_new_size_means(after, is_chosen, has_new_zones, scales_in):
    before, pool = size([A, B], 6, 12), after.nodes.pools[0]
    assert changes_count(before, after, pool) == is_chosen
    assert changes_zones(before, after, pool) == has_new_zones
    assert may_scale_in(before, after) == scales_in


def test_a_first_export_changes_no_size():
    design = size([A, B], 6, 12)
    assert not changes_count(None, design, design.nodes.pools[0])
    assert not may_scale_in(None, design)


@pytest.mark.parametrize(
    ("target", "kept", "forced"),
    [
        ("terraform", "resize_node_group 2 8\n", "2 8 3 3"),
        ("cloudformation", "desiredSize", "GroupDesired=3"),
        ("eksctl", '--nodes-min 2 --nodes-max 8 --nodes "$count"', "--nodes 3"),
    ],
)
def test_a_third_zone_takes_no_nodes_from_the_others(target, kept, forced):
    _, second = export_all(target, size([A, B], 6, 12), size([A, B, C], 6, 9))
    steps = "\n".join(second.export.change_steps)
    assert kept in steps
    assert forced not in steps


def test_a_stack_update_that_lowers_a_size_warns_of_the_scale_in():
    _, second = export_all("cloudformation", size([A, B], 6, 12), size([A, B], 6, 8))
    assert SCALE_IN_WARNING in second.export.change_steps
