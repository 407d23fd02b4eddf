"""The fleet that carries a load: the smallest one, and what runs out first."""

from __future__ import annotations

from decimal import Decimal
from typing import NamedTuple

from hypothesis import given
from hypothesis import strategies as st

from advisor.plan.capacity.sizing import (
    Demand,
    ResourceAmounts,
    ScalableGroup,
    SizingResult,
    size_groups_for_demands,
)


class Group(NamedTuple):
    name: str
    carries: ResourceAmounts
    size: int
    most: int | None = None
    zones: tuple[str, ...] = ("",)


def size_groups_for_workload(
    load: ResourceAmounts, groups: list[Group], *, zone_outage: bool = False
) -> SizingResult:
    provided = [dict(group.carries.list_amounts()) for group in groups]
    demands = tuple(
        Demand(name, int(amount * 1000), tuple(int(node[name] * 1000) for node in provided))
        for name, amount in load.list_amounts()
        if amount
    )
    scalable = tuple(ScalableGroup(g.name, g.size, g.most, g.zones) for g in groups)
    return size_groups_for_demands(demands, scalable, zone_outage)


ZONES = ("a", "b", "c")
_amounts = st.builds(ResourceAmounts, *[st.integers(0, 500).map(Decimal)] * 4)
_groups = st.lists(
    st.builds(
        Group,
        st.sampled_from(["x", "y", "z"]),
        st.builds(ResourceAmounts, *[st.integers(0, 20).map(Decimal)] * 4),
        st.integers(0, 5),
        st.none() | st.integers(0, 40),
        st.sampled_from([("a",), ("a", "b"), ZONES]),
    ),
    max_size=3,
    unique_by=lambda group: group.name,
)


def amounts(vcpus: int, memory: int = 0, pods: int = 0, volumes: int = 0) -> ResourceAmounts:
    return ResourceAmounts(*map(Decimal, (vcpus, memory, pods, volumes)))


def test_what_is_scarcest_decides() -> None:
    node = amounts(8, 32, 29, 24)
    for load, size, limit in (
        (amounts(60, 100, 50), 8, "CPU"),
        (amounts(8, 320, 50), 10, "memory"),
        (amounts(8, 32, 200), 7, "pods"),
        (amounts(8, 32, 29, 100), 5, "volumes"),
    ):
        fleet = size_groups_for_workload(load, [Group("workers", node, 0)])
        assert (fleet.sizes, fleet.limit) == ({"workers": size}, limit)


def test_a_full_group_leaves_the_rest_to_the_others() -> None:
    small, large = (
        Group("small", amounts(2), 2, 2),
        Group("large", amounts(16), 3, 12),
    )
    assert size_groups_for_workload(amounts(120), [small, large]).sizes == {"small": 2, "large": 8}


def test_what_may_not_grow_enough_says_so() -> None:
    fleet = size_groups_for_workload(amounts(100), [Group("workers", amounts(8), 3, 6)])
    assert (fleet.enough, fleet.sizes) == (False, {"workers": 6})
    assert not size_groups_for_workload(
        amounts(1, pods=1), [Group("workers", amounts(8), 3)]
    ).enough


def test_a_lost_zone_takes_its_machines() -> None:
    group = Group("workers", amounts(8), 0, zones=ZONES)
    assert size_groups_for_workload(amounts(32), [group]).node_count == 4
    assert size_groups_for_workload(amounts(32), [group], zone_outage=True).node_count == 6


@given(_amounts, _groups, st.booleans())
def test_it_is_enough_and_one_machine_less_of_everything_is_not(
    load: ResourceAmounts, groups: list[Group], zone_outage: bool
) -> None:
    fleet = size_groups_for_workload(load, groups, zone_outage=zone_outage)

    def carried(sizes: dict[str, int]) -> bool:
        fixed = [Group(g.name, g.carries, sizes[g.name], sizes[g.name], g.zones) for g in groups]
        return size_groups_for_workload(load, fixed, zone_outage=zone_outage).enough

    assert carried(dict(fleet.sizes)) == fleet.enough
    for group in groups:
        assert fleet.sizes[group.name] >= group.size
        assert group.most is None or fleet.sizes[group.name] <= max(group.size, group.most)
    if fleet.enough and any(fleet.sizes[group.name] > group.size for group in groups):
        assert not carried({g.name: max(g.size, fleet.sizes[g.name] - 1) for g in groups})
