"""Laws that hold for every design: order, sums, and what can never make things better."""

from __future__ import annotations

import math
from collections.abc import Iterator
from dataclasses import dataclass, replace

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from advisor.availability import (
    ApplicationReplicas,
    Availability,
    ControlPlane,
    CpuAndMemory,
    DataPlane,
    Demand,
    DowntimeBreakdown,
    Nat,
    NetworkPaths,
    NodeScaling,
    Override,
    Parameters,
    VolumeClass,
    Volumes,
    WorkerGroup,
    assess,
    estimate_api_downtime,
    estimate_workload_downtime,
    quorum,
)
from advisor.plan.layout import count_per_zone
from advisor.plan.nodes.node_groups import NodeGroup

BUNDLED = Parameters.bundled()
NODE_VCPU = 4.0

zone_names = st.lists(st.sampled_from("abcdef"), min_size=1, max_size=9).map(tuple)


@st.composite
def control_planes(draw: st.DrawFn) -> ControlPlane:
    if draw(st.booleans()):
        return ControlPlane(managed=True)
    api = draw(zone_names)
    stacked = draw(st.booleans())
    etcd = api if stacked else draw(zone_names)
    return ControlPlane(
        api_zones=api, etcd_zones=etcd, stacked=stacked, warm_standby=draw(st.booleans())
    )


_groups = st.lists(
    st.builds(
        WorkerGroup,
        st.sampled_from("abcdef"),
        st.integers(0, 20),
        st.builds(CpuAndMemory, st.sampled_from([0.25, 2.0, 8.0]), st.sampled_from([0.5, 16.0])),
        st.none() | st.integers(0, 30),
        st.just(0.0),
        st.sampled_from([0.0, 0.5, 1.0]),
        pool=st.sampled_from(["", "other"]),
        spot_types=st.integers(1, 16),
        refilled=st.booleans(),
        dedicated=st.booleans(),
        drained_together=st.integers(1, 4),
        replaced_first=st.booleans(),
        node_group=st.sampled_from([None, NodeGroup("other", tuple("abcdef"), 0, 6, 30, 1, 70)]),
    ),
    min_size=1,
    max_size=6,
).map(tuple)
_applications = st.lists(
    st.builds(
        ApplicationReplicas,
        st.just("web"),
        st.integers(1, 4),
        st.booleans(),
        st.sampled_from([None, "other"]),
        st.booleans(),
        zonal_volume=st.booleans(),
    ),
    max_size=3,
).map(tuple)
_ways = st.builds(
    NetworkPaths,
    st.sampled_from(Nat),
    st.none() | st.sampled_from("abcdef"),
    st.booleans(),
    st.lists(st.sampled_from("abcdef"), max_size=4).map(tuple),
    st.booleans(),
    st.booleans(),
)


def data_planes() -> st.SearchStrategy[DataPlane]:
    peak = st.builds(CpuAndMemory, st.floats(0, 400), st.sampled_from([0.0, 100.0]))
    return st.builds(
        DataPlane,
        _groups,
        st.builds(Demand, peak, _applications, st.booleans()),
        _ways,
        st.sampled_from(NodeScaling),
        st.booleans(),
    )


volumes = st.builds(
    Volumes, st.integers(0, 50), st.sampled_from(VolumeClass), st.integers(1, 3), st.booleans()
)
designs = st.tuples(control_planes(), data_planes(), volumes)
Design = tuple[ControlPlane, DataPlane, Volumes]

RATES = [
    "instance.rate_per_year",
    "zone.rate_per_year",
    "region.rate_per_year",
    "common_cause.minutes",
    "planned_roll.per_year",
    "launch.failure_probability",
    "spot.interruption_fraction_per_month",
    "spot.reclaim_per_year",
    "instance.mttr_minutes",
    "zone.mttr_hours",
    "region.mttr_hours",
    "node.evict_seconds",
    "provision.karpenter_seconds",
    "load_balancer.switch_seconds",
    "pod.start_seconds",
    "volume.restore_minutes",
]


def answers(availability: Availability) -> Iterator[DowntimeBreakdown]:
    yield from (availability.api, availability.serving, availability.state)


@pytest.mark.slow
@given(designs)
def test_figures_are_finite_ordered_and_sums_of_their_terms(design: Design) -> None:
    for answer in answers(assess(*design, BUNDLED)):
        total = answer.estimate
        assert 0 <= total.optimistic <= total.base <= total.pessimistic < math.inf
        assert total.base == pytest.approx(sum(term.minutes.base for term in answer.terms))
        for term in answer.terms:
            minutes = term.minutes
            assert 0 <= minutes.optimistic <= minutes.base <= minutes.pessimistic, term.name
            assert term.explanation
            assert term.parameters


@pytest.mark.slow
@given(designs, st.sampled_from(RATES), st.floats(1, 5))
def test_higher_rates_and_longer_repairs_never_give_fewer_minutes(
    design: Design, name: str, factor: float
) -> None:
    values = BUNDLED[name].values
    most = 1.0 if BUNDLED[name].unit in ("fraction", "probability") else math.inf
    higher: list[float] = [
        min(most, value * factor) for value in (values.optimistic, values.base, values.pessimistic)
    ]
    now = assess(*design, BUNDLED)
    then = assess(*design, BUNDLED.with_overrides({name: higher}))
    for before, after in zip(answers(now), answers(then), strict=True):
        slack = 1e-9 * (1 + before.estimate.pessimistic)
        assert after.estimate.optimistic >= before.estimate.optimistic - slack
        assert after.estimate.base >= before.estimate.base - slack
        assert after.estimate.pessimistic >= before.estimate.pessimistic - slack


@given(designs, st.sampled_from(sorted(BUNDLED.by_name)), st.floats(1e-6, 1e6))
def test_no_accepted_override_breaks_the_figures(design: Design, name: str, value: float) -> None:
    if BUNDLED[name].unit in ("fraction", "probability"):
        value /= 1e6
    override: dict[str, Override] = {name: value}
    for answer in answers(assess(*design, BUNDLED.with_overrides(override))):
        assert 0 <= answer.estimate.optimistic <= answer.estimate.pessimistic + 1e-9 < math.inf


# --- what can never hurt -----------------------------------------------------------------------


@dataclass(frozen=True)
class Layout:
    """A fleet as people decide it: nodes dealt over zones, the smallest fleet that runs."""

    zones: int = 3
    nodes: int = 4
    most: int = 4
    peak: float = 16.0
    memory_gib: float = 0.0
    spot_percent: int = 0
    scaling: NodeScaling = NodeScaling.NONE
    replicas: int = 2
    spread: bool = True
    nat: Nat = Nat.PER_ZONE
    replaced_first: bool = True

    def serving(self) -> DataPlane:
        zones = "abcdef"[: self.zones]
        now, most = (
            count_per_zone(self.nodes, zones),
            count_per_zone(max(self.nodes, self.most), zones),
        )
        groups = tuple(
            WorkerGroup(
                zone,
                now[zone],
                CpuAndMemory(NODE_VCPU, 16.0),
                most[zone],
                spot_share=self.spot_percent / 100,
                replaced_first=self.replaced_first,
            )
            for zone in zones
        )
        application = ApplicationReplicas("web", self.replicas, self.spread)
        return DataPlane(
            groups,
            Demand(CpuAndMemory(self.peak, self.memory_gib), (application,)),
            NetworkPaths(self.nat, "a", load_balancer_zones=tuple(zones)),
            self.scaling,
        )


layouts = st.builds(  # that carry their peak with all nodes they may have
    Layout,
    zones=st.integers(1, 5),
    nodes=st.integers(1, 12),
    most=st.integers(1, 24),
    peak=st.floats(1, 60),
    memory_gib=st.sampled_from([0.0, 50.0, 150.0]),
    spot_percent=st.sampled_from([0, 30, 70, 100]),
    scaling=st.sampled_from(NodeScaling),
    replicas=st.integers(1, 4),
    spread=st.booleans(),
    nat=st.sampled_from(Nat),
    replaced_first=st.booleans(),
).filter(
    lambda layout: (
        max(layout.nodes, layout.most) >= max(layout.peak / NODE_VCPU, layout.memory_gib / 16)
    )
)


def never_worse(better: DataPlane, worse: DataPlane) -> None:
    one = estimate_workload_downtime(better, BUNDLED).estimate
    other = estimate_workload_downtime(worse, BUNDLED).estimate
    for case in ("optimistic", "base", "pessimistic"):
        # Two losses that overlap are counted to the first order: a thousandth of a minute or so.
        assert getattr(one, case) <= getattr(other, case) * 1.0005 + 1e-6, case


@given(layouts)
def test_one_more_zone_never_hurts_the_pods(layout: Layout) -> None:
    """But with one way out for all: the zone of the gateway still takes everything with it."""
    assume(layout.nat is not Nat.SINGLE)
    never_worse(replace(layout, zones=layout.zones + 1).serving(), layout.serving())


@given(layouts)
def test_one_more_node_never_hurts_the_pods(layout: Layout) -> None:
    """But for a lone pod, which may land on the new one if that is a spot machine; and for one NAT
    gateway, whose zone is the best place for pods that go down with it anyway.
    """
    assume(layout.replicas > 1 or not layout.spot_percent)
    assume(layout.nat is not Nat.SINGLE)
    # Replicas without a spread constraint share an AZ more often if it has more nodes than another.
    nodes = layout.nodes + (1 if layout.spread else layout.zones)
    more = replace(layout, nodes=nodes, most=max(layout.most, nodes))
    never_worse(more.serving(), layout.serving())


@given(layouts, st.sampled_from(NodeScaling))
def test_an_autoscaler_never_hurts_the_pods(layout: Layout, scaling: NodeScaling) -> None:
    alone = replace(layout, scaling=NodeScaling.NONE)
    never_worse(replace(layout, scaling=scaling).serving(), alone.serving())


@given(layouts, st.sampled_from([0, 30, 70]))
def test_less_spot_never_hurts_the_pods(layout: Layout, percent: int) -> None:
    assume(percent < layout.spot_percent)
    never_worse(replace(layout, spot_percent=percent).serving(), layout.serving())


@given(layouts)
def test_less_demand_never_hurts_the_pods(layout: Layout) -> None:
    """The same nodes, that is: an autoscaler keeps fewer of them."""
    assume(layout.nodes >= max(layout.peak / NODE_VCPU, layout.memory_gib / 16))
    never_worse(replace(layout, peak=layout.peak / 2).serving(), layout.serving())


@given(layouts)
def test_a_replica_more_and_spread_never_hurt_the_pods(layout: Layout) -> None:
    serving = layout.serving()
    never_worse(replace(layout, replicas=layout.replicas + 1).serving(), serving)
    never_worse(replace(layout, spread=True).serving(), serving)


@pytest.mark.slow
@given(data_planes())
def test_single_nat_never_beats_one_per_zone(serving: DataPlane) -> None:
    single = replace(serving, ways=replace(serving.ways, nat=Nat.SINGLE))
    each = replace(serving, ways=replace(serving.ways, nat=Nat.PER_ZONE))
    assert minutes(each) <= minutes(single) + 1e-9


@given(st.sampled_from([3, 4, 5, 7]), st.integers(1, 5))
def test_one_more_zone_never_hurts_an_api_that_survives_any_one(members: int, zones: int) -> None:
    now, then = (
        tuple("abcdef"[place % count] for place in range(members)) for count in (zones, zones + 1)
    )
    assume(members - max(map(then.count, then)) >= quorum(members))
    before = estimate_api_downtime(ControlPlane(api_zones=now, etcd_zones=now), BUNDLED).estimate
    after = estimate_api_downtime(ControlPlane(api_zones=then, etcd_zones=then), BUNDLED).estimate
    assert after.base <= before.base + 1e-9
    assert after.pessimistic <= before.pessimistic + 1e-9


def minutes(serving: DataPlane) -> float:
    return estimate_workload_downtime(serving, BUNDLED).estimate.base
