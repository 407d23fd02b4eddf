"""Pods keep serving: headroom, entry and way out, nodes, spot, and what makes them worse."""

from __future__ import annotations

from dataclasses import replace

import pytest

from advisor import presets
from advisor.availability import (
    CpuAndMemory,
    DataPlane,
    Demand,
    Nat,
    NodeScaling,
    Parameters,
    WorkerGroup,
    inputs,
)
from advisor.availability.peak_capacity import scale_workers_to_peak
from advisor.availability.serving import estimate_workload_downtime
from advisor.availability.zone_losses import probability_all_chosen_lost, zone_losses
from advisor.catalog import bundled
from advisor.errors import AdvisorError
from advisor.model import paths
from tests.unit.availability.data_planes import NODE_VCPU, ROUND_RATES, plane, workers


def term(serving: DataPlane, name: str, parameters: Parameters = ROUND_RATES) -> float:
    found = estimate_workload_downtime(serving, parameters).term(name)
    assert found is not None, name
    return found.minutes.base


def total(serving: DataPlane) -> float:
    return estimate_workload_downtime(serving, ROUND_RATES).estimate.base


def explanation(serving: DataPlane, name: str) -> str:
    found = estimate_workload_downtime(serving, ROUND_RATES).term(name)
    assert found is not None, name
    return found.explanation


# --- zones and headroom ------------------------------------------------------------------------


def test_one_zone_is_down_as_long_as_its_zone() -> None:
    # 0.02 losses a year x 4 h
    assert term(plane(workers("a"), 8), "zone_loss") == pytest.approx(4.8)


def test_without_headroom_every_zone_counts_by_its_share() -> None:
    serving = plane(workers("abc"), peak_vcpu=24)
    assert term(serving, "zone_loss") == pytest.approx(3 * 4.8 / 3, rel=1e-3)
    assert "33% of peak demand unserved until the AZ recovers" in explanation(serving, "zone_loss")


def test_half_more_capacity_in_three_zones_survives_any_zone() -> None:
    serving = plane(workers("abc"), peak_vcpu=16)
    assert zone_losses(serving).survives_any_zone
    assert term(serving, "zone_loss") < 0.1


def test_two_zones_need_twice_the_peak() -> None:
    assert zone_losses(plane(workers("ab", 4), peak_vcpu=16)).survives_any_zone
    assert not zone_losses(plane(workers("ab", 4), peak_vcpu=16.1)).survives_any_zone


def test_uneven_zones_survive_only_the_small_one() -> None:
    uneven = (
        WorkerGroup("a", 4, CpuAndMemory(NODE_VCPU)),
        WorkerGroup("b", 1, CpuAndMemory(NODE_VCPU)),
    )
    losses = zone_losses(plane(uneven, peak_vcpu=16))
    assert (losses.short_of_one, losses.survives_any_zone) == (1, False)


def test_groups_of_one_zone_add_up() -> None:
    split = (*workers("abc", 1), *workers("abc", 1))
    together = plane(workers("abc", 2), peak_vcpu=16)
    apart = estimate_workload_downtime(plane(split, peak_vcpu=16), ROUND_RATES)
    assert apart.estimate == estimate_workload_downtime(together, ROUND_RATES).estimate


def test_launches_during_a_zone_event_help_unless_they_fail() -> None:
    grows = plane(workers("abc"), 24, node_scaling=NodeScaling.KARPENTER)
    never = ROUND_RATES.with_overrides({"launch.failure_probability": 1})
    always = ROUND_RATES.with_overrides({"launch.failure_probability": 0})
    static = term(plane(workers("abc"), 24), "zone_loss")
    assert term(grows, "zone_loss", never) == pytest.approx(static)
    assert term(grows, "zone_loss", always) < term(grows, "zone_loss") < static


def test_full_groups_cannot_grow_in_the_zones_that_remain() -> None:
    full = plane(workers("abc", max_nodes=2), 24, node_scaling=NodeScaling.KARPENTER)
    roomy = plane(workers("abc", max_nodes=3), 24, node_scaling=NodeScaling.KARPENTER)
    assert term(full, "zone_loss") > term(roomy, "zone_loss")


def test_a_group_over_several_zones_refills_itself() -> None:
    spanning = plane(workers("abc"), 24, groups_span_zones=True)
    assert term(spanning, "zone_loss") < term(plane(workers("abc"), 24), "zone_loss")


def test_getting_over_a_loss_costs_the_same_however_long_the_zone_is_away() -> None:
    lone = plane(workers("abc"), 8, replicas=1)
    longer = ROUND_RATES.with_overrides({"zone.mttr_hours": 8})
    short_event, long_event = term(lone, "zone_loss"), term(lone, "zone_loss", longer)
    assert short_event <= long_event == pytest.approx(short_event, rel=1e-3)


def test_fleet_scaled_from_zero_follows_the_peak() -> None:
    from_zero = plane(workers("abc", 0), 24, node_scaling=NodeScaling.AUTO)
    at_peak = plane(workers("abc", 2), 24, node_scaling=NodeScaling.AUTO)
    assert total(from_zero) == pytest.approx(total(at_peak))


# --- load balancer and NAT ---------------------------------------------------------------------


def test_load_balancer_in_one_zone_undoes_three_zones_of_workers() -> None:
    serving = plane(workers("abc"), 16, load_balancer_zones=("a",))
    assert term(serving, "load_balancer") == pytest.approx(4.8, rel=0.01)


def test_load_balancer_in_every_zone_adds_nothing() -> None:
    assert term(plane(workers("abc"), 16, load_balancer_zones=tuple("abc")), "load_balancer") == 0


def test_load_balancer_zone_without_workers_still_provides_ingress() -> None:
    serving = plane(workers("ab", 4), 16, load_balancer_zones=tuple("abc"))
    assert term(serving, "load_balancer") == 0


def test_without_cross_zone_idle_workers_are_no_headroom() -> None:
    crossing = plane(workers("abc"), 16, load_balancer_zones=("a", "b"))
    zonal = plane(workers("abc"), 16, load_balancer_zones=("a", "b"), cross_zone=False)
    assert term(crossing, "load_balancer") < 0.1
    assert term(zonal, "load_balancer") > 4


@pytest.mark.parametrize("nat", [Nat.NONE, Nat.PER_ZONE, Nat.REGIONAL])
def test_nat_in_every_zone_adds_nothing(nat: Nat) -> None:
    assert term(plane(workers("abc"), 16, nat=nat), "nat") == 0


def test_single_nat_takes_every_zone_with_its_own() -> None:
    serving = plane(workers("abc"), 16, nat=Nat.SINGLE, nat_zone="a")
    assert term(serving, "nat") == pytest.approx(4.8, rel=0.01)
    assert not zone_losses(serving).survives_any_zone


def test_single_nat_does_not_matter_to_pods_that_never_call_out() -> None:
    serving = plane(workers("abc"), 16, nat=Nat.SINGLE, nat_zone="a", needs_egress=False)
    assert term(serving, "nat") == 0


# --- nodes and spot ----------------------------------------------------------------------------


def test_one_node_of_two_without_spare_is_missed() -> None:
    # 2 nodes x 0.5 a year x half the peak x (50 s + 300 s + 30 s): the scaling group has replaced
    # the node while its pods still waited for their eviction.
    serving = plane(workers("a", 2), peak_vcpu=8)
    assert term(serving, "node_loss") == pytest.approx(2 * 0.5 * 0.5 * 380 / 60)


def test_spare_node_leaves_only_the_switch() -> None:
    # 3 nodes x 0.5 a year x a third of the requests x 30 s
    assert term(plane(workers("a", 3), 8), "node_loss") == pytest.approx(0.25)


def test_lone_pod_waits_for_detection_and_eviction() -> None:
    lone = plane(workers("abc"), 8, replicas=1)
    assert term(lone, "node_loss") == pytest.approx(0.5 * 380 / 60)
    assert term(lone, "planned") == pytest.approx(12 * 0.5)


def test_cluster_autoscaler_is_slower_than_karpenter() -> None:
    groupless = tuple(group._replace(refilled=False) for group in workers("abc"))
    slow = plane(groupless, 24, node_scaling=NodeScaling.CLUSTER_AUTOSCALER)
    fast = plane(groupless, 24, node_scaling=NodeScaling.KARPENTER)
    assert term(slow, "node_loss") > term(fast, "node_loss")


def test_spot_terms_appear_only_with_spot() -> None:
    assert (
        estimate_workload_downtime(plane(workers("abc"), 16), ROUND_RATES).term("spot_reclaim")
        is None
    )


def test_on_demand_share_that_carries_the_peak_absorbs_a_reclaim() -> None:
    half = plane(workers("abc", 4, spot_share=0.5), peak_vcpu=24)
    all_spot = plane(workers("abc", 4, spot_share=1.0), peak_vcpu=24)
    assert term(half, "spot_reclaim") == 0
    assert term(all_spot, "spot_reclaim") == pytest.approx(60)


def test_spot_notice_covers_a_fast_launch() -> None:
    spot = workers("abc", spot_share=1.0)
    fast = plane(spot, 24, node_scaling=NodeScaling.KARPENTER)
    slow = plane(spot, 24, node_scaling=NodeScaling.CLUSTER_AUTOSCALER)
    assert term(fast, "spot_interruptions") == 0
    assert term(slow, "spot_interruptions") > 0
    assert "which is enough time" in explanation(fast, "spot_interruptions")


# --- bad input ---------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "serving",
    [
        pytest.param(plane((), 8), id="no workers"),
        pytest.param(plane(workers("a", -1), 8), id="negative nodes"),
        pytest.param(plane((WorkerGroup("a", 1, CpuAndMemory(0.0)),), 8), id="nodes without vCPU"),
        pytest.param(plane(workers("a"), -8), id="negative demand"),
        pytest.param(
            DataPlane(workers("a"), Demand(CpuAndMemory(8, memory_gib=1))),
            id="nodes without memory",
        ),
        pytest.param(plane(workers("abcdefghijklm"), 8), id="too many zones"),
    ],
)
def test_impossible_data_planes_are_refused(serving: DataPlane) -> None:
    with pytest.raises(AdvisorError) as caught:
        estimate_workload_downtime(serving, ROUND_RATES)
    assert caught.value.hint


# --- replicas ----------------------------------------------------------------------------------


def test_chance_that_spread_replicas_are_all_in_lost_zones() -> None:
    assert [probability_all_chosen_lost(2, 3, lost) for lost in (1, 2, 3)] == [
        0,
        pytest.approx(1 / 3),
        1,
    ]
    assert [probability_all_chosen_lost(3, 3, lost) for lost in (2, 3)] == [0, 1]


def test_replicas_that_nothing_spreads_may_fall_into_one_zone() -> None:
    moving = 380 / 60  # detect, evict, start
    for replicas, together in ((1, 1), (2, 1 / 3), (3, 1 / 9)):
        loose = plane(workers("abc"), 8, replicas=replicas, zone_spread=False)
        # 0.02 losses a year of each zone; the other requests of the zone fail for 30 s
        least = 0.02 * together * moving
        assert least <= term(loose, "zone_loss") <= least + 0.02 * 0.5 + 1e-3


def test_a_cluster_in_another_region_leaves_the_time_until_it_takes_over() -> None:
    alone = plane(workers("abc"), 16)
    assert term(alone, "region") == pytest.approx(9)  # 0.05 a year x 3 h
    followed = plane(workers("abc"), 16, elsewhere=True)
    assert term(followed, "region") == pytest.approx(0.25)  # x 5 min
    assert term(followed, "common_cause") < term(alone, "common_cause")


def test_a_second_region_with_a_cluster_counts_one_with_backups_does_not() -> None:
    for mode, elsewhere in (("backup-copy", False), ("warm-standby", True), ("independent", True)):
        regions = {"mode": mode, "additional": ["eu-west-1"], "backup_regions": ["eu-west-1"]}
        design = paths.replace(presets.load("eks-standard"), {"regions": regions})
        found = inputs.build_data_plane_model(design, bundled())
        assert found is not None
        assert found.ways.elsewhere is elsewhere


def test_pools_that_begin_at_nothing_grow_and_serve() -> None:
    empty = {"nodes.pools[0].min": 0}
    found = inputs.build_data_plane_model(paths.replace(presets.load("eks-auto"), empty), bundled())
    assert found is not None
    assert estimate_workload_downtime(found, ROUND_RATES).estimate.base > 0
    never = empty | {"nodes.pools[0].desired": 0, "nodes.pools[0].max": 0}
    assert (
        inputs.build_data_plane_model(paths.replace(presets.load("eks-auto"), never), bundled())
        is None
    )


def test_a_fleet_grows_by_the_pools_that_have_room_with_their_spot_share() -> None:
    base = WorkerGroup("a", 2, CpuAndMemory(NODE_VCPU), max_nodes=2)
    burst = WorkerGroup("a", 0, CpuAndMemory(NODE_VCPU), max_nodes=10, spot_share=0.8)
    for peak, nodes, spot in ((8, 2, 0), (32, 8, 6 * 0.8)):
        fleet = scale_workers_to_peak((base, burst), CpuAndMemory(peak))
        assert fleet.nodes == pytest.approx(nodes)
        assert sum(part.spot for part in fleet.parts) == pytest.approx(spot)


def test_the_on_demand_base_of_a_pool_is_no_spot() -> None:
    three = {"nodes.pools[0].min": 3}  # one of them on demand
    found = inputs.build_data_plane_model(paths.replace(presets.load("dev"), three), bundled())
    assert found is not None
    fleet = scale_workers_to_peak(found.workers, CpuAndMemory(1))
    assert sum(part.spot for part in fleet.parts) == pytest.approx(2)


def test_a_group_over_all_zones_brings_its_nodes_where_there_are_zones() -> None:
    a_zone = {"nodes.pools[0].min": 3, "nodes.pools[0].desired": 4, "nodes.pools[0].max": 5}
    lost = []
    for spans in (False, True):
        design = paths.replace(
            presets.load("eks-standard"), a_zone | {"nodes.pools[0].group_per_zone": not spans}
        )
        found = inputs.build_data_plane_model(design, bundled())
        assert found is not None
        lost.append(term(found, "zone_loss"))
    # 30 vCPUs take four nodes. Groups of two, two and one have three left when a two is lost.
    assert lost[0] > 2 * 4.8 / 4
    assert lost[1] < lost[0] / 2


def test_fargate_starts_pods_again_in_the_zones_that_are_left() -> None:
    fargate = {"nodes.pools[0].kind": "fargate", "nodes.pools[0].max": 200}
    found = inputs.build_data_plane_model(
        paths.replace(presets.load("eks-standard"), fargate), bundled()
    )
    assert found is not None
    assert term(replace(found, node_scaling=NodeScaling.NONE), "zone_loss") < 5


# --- what is read of the workload --------------------------------------------------------------


def own_minutes(changes: dict[str, object], preset: str = "eks-standard") -> float:
    found = inputs.build_data_plane_model(paths.replace(presets.load(preset), changes), bundled())
    assert found is not None
    return estimate_workload_downtime(found, ROUND_RATES).own.base


def test_nodes_with_a_taint_carry_no_ordinary_pods() -> None:
    pool = {"name": "more", "kind": "managed-node-group", "min": 6, "desired": 6, "max": 12}
    pool["instance_types"] = ["m6i.2xlarge"]
    pools = [pool | {"name": "workers", "min": 3}]
    tainted = pool | {"taints": [{"key": "nvidia.com/gpu"}]}
    alone = own_minutes({"nodes.pools": pools})
    assert own_minutes({"nodes.pools": [*pools, pool]}) < alone / 2
    assert own_minutes({"nodes.pools": [*pools, tainted]}) == pytest.approx(alone)


def test_memory_runs_out_like_cpu() -> None:
    assert own_minutes({"workload.memory_requests_gib": 110}) > 2 * own_minutes({})


def test_an_application_that_may_run_in_one_zone_goes_with_it() -> None:
    pool = {"name": "data", "kind": "managed-node-group", "zones": ["eu-central-1a"]}
    pinned = {"nodes.pools": [*presets.load("eks-standard").nodes.pools, pool]}
    assert own_minutes(pinned) < 1
    there = pinned | {"workload.applications[web].runs_on": "data"}
    assert own_minutes(there) == pytest.approx(4.8, abs=0.5)


def test_nodes_that_leave_no_memory_to_pods_are_none() -> None:
    small = {"nodes.pools[0].instance_types": ["t3.nano"]}
    assert (
        inputs.build_data_plane_model(paths.replace(presets.load("ha-kops"), small), bundled())
        is None
    )


def test_one_replica_of_cluster_dns_is_missed() -> None:
    assert own_minutes({"network.dns.replicas": 1}) > own_minutes({}) + 5


def test_rolls_of_the_nodes_take_lone_pods_as_often_as_the_design_or_the_parameter_says() -> None:
    lone = plane(workers("abc"), 8, replicas=1)
    often = ROUND_RATES.with_overrides({"planned_roll.per_year": 52})
    assert term(lone, "planned", often) == pytest.approx(52 * 0.5)
    assert term(replace(lone, rolls_per_year=4), "planned", often) == pytest.approx(4 * 0.5)


def test_nodes_drained_together_take_replicas_that_no_budget_protects() -> None:
    together = tuple(group._replace(drained_together=3) for group in workers("abc"))
    # Two halves of six nodes; two replicas are in the same half twice in five.
    bare = plane(together, 8, budget=False)
    assert term(bare, "planned") == pytest.approx(12 * 0.5 * 2 * 3 / 15)
    assert term(plane(together, 8), "planned") == 0
    assert "no PodDisruptionBudget" in explanation(bare, "planned")


def test_nodes_drained_before_their_successors_are_missed_at_peak() -> None:
    bare = tuple(group._replace(replaced_first=False) for group in workers("abc"))
    # 12 rolls x 6 nodes x a sixth of the peak x (300 s + 30 s)
    assert term(plane(bare, 24), "planned") == pytest.approx(12 * 330 / 60)
    assert term(plane(bare, 16), "planned") == 0


def test_the_headline_tells_the_design_from_what_no_layout_changes() -> None:
    answer = estimate_workload_downtime(plane(workers("abc"), 16), ROUND_RATES)
    assert answer.beyond_layout.base == pytest.approx(9 + 30)
    assert answer.own.base == pytest.approx(answer.estimate.base - 39)
    zone = answer.term("zone_loss")
    assert zone is not None
    assert zone.events_per_year == pytest.approx(0.06)
    assert zone.minutes_each == pytest.approx(0.5, rel=0.01)  # a third of requests, for 30 s
