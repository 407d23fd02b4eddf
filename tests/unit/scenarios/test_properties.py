"""What holds for every design: redundancy never hurts, and all users of the evaluator agree."""

from __future__ import annotations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from advisor.availability import inputs, zone_losses
from advisor.catalog import bundled
from advisor.scenarios import Outcome, ScenarioId, evaluate_scenarios, list_regressions
from advisor.topology import failure_graph
from tests.unit.random_designs import designs as any_designs
from tests.unit.scenarios.designs import ZONES, A, change, evaluate, sized

pytestmark = pytest.mark.slow

MANY = settings(max_examples=2 * settings.default.max_examples)

_applications = st.lists(
    st.fixed_dictionaries(
        {
            "replicas": st.integers(1, 5),
            "volume": st.sampled_from(["none", "ebs"]),
            **dict.fromkeys(
                ("critical", "replicated", "zone_spread", "autoscaled", "uses_aws_api"),
                st.booleans(),
            ),
        }
    ),
    max_size=2,
).map(lambda rows: [row | {"name": f"app-{number}"} for number, row in enumerate(rows)])
_presets = st.sampled_from(["eks-standard", "ha-kops"])
_settings = st.fixed_dictionaries(
    {
        "workload.applications": _applications,
        "workload.cpu_requests_vcpus": st.sampled_from([2, 20, 45]),
        "workload.peak_factor": st.sampled_from([1, 1.5, 3]),
        "workload.outbound_gb_month": st.sampled_from([0, 100]),
        "autoscaling.engine": st.sampled_from(["none", "cluster-autoscaler"]),
        "network.nat.mode": st.sampled_from(["single", "per-zone"]),
        "control_plane.zonal_shift": st.booleans(),
        "load_balancing.cross_zone": st.booleans(),
        "load_balancing.target_type": st.sampled_from(["ip", "instance"]),
        "nodes.pools[0].group_per_zone": st.booleans(),
        "nodes.pools[0].spot_percent": st.sampled_from([0, 0, 50, 100]),
        "nodes.pools[0].instance_types": st.sampled_from(
            [["m6i.2xlarge"], ["m6i.2xlarge", "m6a.2xlarge"]]
        ),
    }
)
_zones = st.integers(1, 3).map(lambda count: {"placement.zones": ZONES[:count]})
_sizes = st.tuples(st.integers(1, 12), st.integers(0, 12))


def members(count):
    return {"control_plane.count": count, "etcd.members": count}


def assert_no_worse(preset, before, after):
    changes = list_regressions(evaluate(preset, before), evaluate(preset, after))
    assert [(c.scenario.id, c.before.cause, c.after.cause) for c in changes if c.differs] == []


@pytest.mark.long
@MANY
@given(_presets, _settings, _zones, _sizes, st.integers(1, 9))
def test_more_spare_capacity_never_worsens_a_result(preset, changes, zones, sizes, more):
    least, headroom = sizes
    before = changes | zones | sized(least, least + headroom)
    assert_no_worse(preset, before, before | sized(least + more, least + more + headroom))


def mixes_spot_with_volumes(changes):
    has_volumes = any(app["volume"] == "ebs" for app in changes["workload.applications"])
    return has_volumes and 0 < changes["nodes.pools[0].spot_percent"] < 100


@pytest.mark.xfail(
    raises=AssertionError,
    strict=True,
    reason="the AZ of a volume can be left without an On-Demand node",
)
def test_three_azs_are_never_worse_than_one_with_volumes_on_mixed_spot_nodes():
    changes = {
        "workload.applications": [{"name": "db", "replicas": 1, "volume": "ebs", "critical": True}],
        "workload.cpu_requests_vcpus": 2,
        "autoscaling.engine": "none",
        "nodes.pools[0].group_per_zone": False,
        "nodes.pools[0].spot_percent": 50,
    }
    one = changes | {"placement.zones": [A]} | sized(1, 1)
    assert_no_worse("eks-standard", one, changes | sized(3, 3))


@pytest.mark.long
@MANY
@given(_presets, _settings.filter(lambda changes: not mixes_spot_with_volumes(changes)), _sizes)
def test_three_azs_are_never_worse_than_one(preset, changes, sizes):
    least, headroom = sizes
    one = changes | {"placement.zones": [A]} | sized(least, least + headroom)
    assert_no_worse(preset, one, changes | sized(3 * least, 3 * (least + headroom)))


@MANY
@given(_settings, _zones, _sizes, st.sampled_from(["stacked", "dedicated"]))
def test_three_members_are_never_worse_than_one(changes, zones, sizes, topology):
    changes |= zones | sized(sizes[0], sum(sizes)) | {"etcd.topology": topology}
    assert_no_worse("ha-kops", changes | members(1), changes | members(3))


def stays_down(impact):
    return impact.outcome is Outcome.DOWN and impact.failover_seconds is None


@pytest.mark.long
@MANY
@given(_presets, _settings, _zones, _sizes, st.sampled_from([1, 3]))
def test_dependency_graph_agrees_with_the_verdicts(preset, changes, zones, sizes, count):
    design = change(preset, changes | zones | sized(sizes[0], sum(sizes)) | members(count))
    graph, results = failure_graph(design, bundled()), evaluate_scenarios(design, bundled())
    for name in graph.list_dependencies(["api", "serving"]):
        taken, verdict = graph.taken_by([name]), results.assess([name])
        assert ("api" in taken) == (verdict.api.outcome is Outcome.DOWN), name
        if "serving" in taken:
            assert verdict.workloads.outcome in (Outcome.DEGRADED, Outcome.DOWN), name
        elif "api" not in taken:
            assert not stays_down(verdict.workloads), name


@MANY
@given(_presets, _settings, _sizes)
def test_estimate_counts_an_az_outage_wherever_it_takes_the_workloads_down(preset, changes, sizes):
    changes |= sized(max(3, sizes[0]), 3 + sum(sizes))
    design = change(preset, changes)
    losses = zone_losses(inputs.build_data_plane_model(design, bundled()))
    is_stranded = any(row.effect.stranded for row in losses.with_nat if row.lost == 1)
    result = evaluate_scenarios(design, bundled())[ScenarioId.ZONE]
    assert is_stranded == stays_down(result.workloads)


@pytest.mark.long
@MANY
@given(any_designs())
def test_every_design_gets_a_result_with_a_cause(design):
    graph = failure_graph(design, bundled())
    for result in evaluate_scenarios(design, bundled()):
        assert result.cause
        assert result.met or not result.survived
        assert not result.component or result.component in graph.parts
        assert result.outcome is not Outcome.UNKNOWN or result.impact.missing_field


_shapes = st.lists(
    st.fixed_dictionaries(
        {
            "name": st.just("shop/web"),
            "replicas": st.integers(1, 12),
            "cpu_millicores": st.sampled_from([500, 3000, 5000]),
        }
    ),
    max_size=1,
)


@pytest.mark.long
@MANY
@given(_presets, _settings, _zones, _sizes, _shapes)
def test_changing_only_the_goal_changes_no_outcome(preset, base, zones, sizes, shapes):
    cluster = base | zones | sized(sizes[0], sum(sizes)) | {"workload.shapes": shapes}

    def list_impacts(level, is_required):
        goals = {"goals.capacity_after_zone_loss": level, "goals.survive_zone_loss": is_required}
        return [(r.workloads, r.protectable, r.api) for r in evaluate(preset, cluster | goals)]

    without_goal = list_impacts(None, False)
    for level in ("wait", "normal", "peak"):
        assert list_impacts(level, True) == without_goal
