"""What ``propose`` recommends for typical requests."""

from __future__ import annotations

from functools import cache
from typing import Any

import pytest

from advisor import api
from advisor.errors import AdvisorError
from advisor.model.sections.infrastructure import NodePool
from advisor.model.values.labels import SYSTEM_LABEL
from advisor.model.vocabulary import Environment, NatMode, PoolKind, Purchase
from advisor.recommend.proposals.proposing import Proposal
from advisor.report.search.proposal_notes import list_assumptions

REQUESTS: dict[str, dict[str, Any]] = {
    "development": {"pods": 10, "vcpus": 1, "availability_percent": 95, "survive_zone": False},
    "startup": {"pods": 60, "vcpus": 15, "memory_gib": 45},
    "unknown requests": {"pods": 200},
    "memory": {"pods": 150, "vcpus": 60, "memory_gib": 900},
    "four nines": {"pods": 800, "availability_percent": 99.99},
    "kops": {"pods": 300, "tool": "kops"},
    "large": {"pods": 5_000},
    "batch": {"pods": 500, "vcpus": 2_000, "memory_gib": 8_000, "hours_per_week": 40},
    "small pods": {"pods": 3_000, "vcpus": 60, "memory_gib": 300},
    "very large": {"pods": 50_000},
}


@cache
def get_context() -> api.Context:
    return api.Context.create()


@cache
def answer(request: str) -> api.ProposalResult:
    return api.propose(get_context(), **REQUESTS[request])


def get_cheapest(request: str) -> Proposal:
    return answer(request).proposals.fitting[0]


def get_groups(request: str) -> dict[str, NodePool]:
    return {pool.name: pool for pool in get_cheapest(request).design.nodes.pools}


def get_recommended_groups(request: str) -> dict[str, NodePool]:
    return {pool.name: pool for pool in answer(request).recommended.nodes.pools}


def get_assumptions(request: str) -> dict[str, str]:
    result = answer(request)
    return {a.option: a.text for a in list_assumptions(result.requirements, result.proposals)}


@pytest.mark.long
@pytest.mark.parametrize("request_name", REQUESTS)
def test_no_commitment_no_self_managed_nodes_and_no_spot_in_the_safest(request_name: str) -> None:
    designs = answer(request_name).designs
    proposals = answer(request_name).proposals
    assert sum(bool(each.reason) for each in proposals.fitting) == 1
    assert all(each.evaluation.scenarios.missed == () for each in proposals.fitting)
    lowest = min(each.evaluation.bill.total for each in proposals.by_platform)
    assert get_cheapest(request_name).evaluation.bill.total == lowest
    assert not any(pool.spot_percent for pool in designs["safest"].nodes.pools)
    for design in designs.values():
        assert {pool.purchase for pool in design.nodes.pools} == {Purchase.ON_DEMAND}
        assert all(pool.kind != PoolKind.SELF_MANAGED for pool in design.nodes.pools)
        assert any(p.spot_percent < 100 or p.on_demand_base for p in design.nodes.pools)


def test_a_small_development_cluster_gets_one_nat_gateway() -> None:
    for design in answer("development").designs.values():
        assert design.goals.environment == Environment.DEVELOPMENT
        assert design.network.nat.mode == NatMode.SINGLE
    evaluation = get_cheapest("development").evaluation
    assert "NET-021" not in {finding.rule for finding in evaluation.findings.fired}
    assert evaluation.bill.total < 300


@pytest.mark.long
def test_a_startup_gets_on_demand_nodes_and_sees_the_graviton_saving() -> None:
    groups = get_recommended_groups("startup").values()
    assert {(pool.architecture, pool.spot_percent) for pool in groups} == {("amd64", 0)}
    on_arm = api.propose(get_context(), **REQUESTS["startup"], graviton=True)
    assert {pool.architecture for pool in on_arm.recommended.nodes.pools} == {"arm64"}
    saving = answer("startup").proposals.graviton_saving_usd
    totals = [r.proposals.recommended.evaluation.bill.total for r in (answer("startup"), on_arm)]
    assert float(totals[0] - saving) == pytest.approx(float(totals[1]), rel=0.05)
    assert f"Graviton would save ${saving:,.0f}/month" in get_assumptions("startup")["--graviton"]


@pytest.mark.slow
@pytest.mark.parametrize("request_name", ["unknown requests", "kops"])
def test_estimated_requests_get_general_purpose_instances(request_name: str) -> None:
    for design in answer(request_name).designs.values():
        workers = [pool for pool in design.nodes.pools if pool.name != "system"]
        assert {pool.instance_types[0][0] for pool in workers} == {"m"}
        assert sum(pool.desired for pool in design.nodes.pools) >= 6


@pytest.mark.long
def test_a_memory_heavy_workload_is_asked_about_its_largest_pod_and_state() -> None:
    assert get_groups("memory")["workers"].instance_types[0].startswith("r")
    assumptions = get_assumptions("memory")
    assert assumptions["--largest-pod"].startswith("No pod requests more than")
    assert "stateless" in assumptions["--no-spot"]
    assert assumptions["--peak-factor"] == "Peak: 1.5 times the requests"
    sized = api.propose(
        get_context(), **REQUESTS["memory"], largest_pod=(8, 200), spot=False, tool="capa"
    )
    assert sized.proposals.max_pod.memory_gib >= 200
    assert not any(p.spot_percent for d in sized.designs.values() for p in d.nodes.pools)


@pytest.mark.slow
def test_a_high_target_gets_a_system_group_and_a_second_region() -> None:
    groups = get_groups("four nines")
    assert (groups["system"].labels, groups["system"].spot_percent) == (SYSTEM_LABEL, 0)
    assert groups["workers"].min >= 3
    assert {design.regions.mode for design in answer("four nines").designs.values()} == {
        "warm-standby"
    }


@pytest.mark.slow
@pytest.mark.parametrize("request_name", ["large", "very large"])
def test_a_large_cluster_gets_karpenter_with_several_families(request_name: str) -> None:
    groups = get_recommended_groups(request_name)
    assert groups["system"].kind == PoolKind.MANAGED_NODE_GROUP
    assert groups["workers"].kind == PoolKind.KARPENTER
    assert len({name.partition(".")[0] for name in groups["workers"].instance_types}) > 3


@pytest.mark.slow
def test_a_batch_cluster_scales_to_zero_and_is_offered_spot() -> None:
    system, workers = get_recommended_groups("batch").values()
    assert (system.always_on, system.spot_percent) == (True, 0)
    assert (workers.min, workers.spot_percent) == (0, 0)
    *_, cheapest = get_groups("batch").values()
    assert (cheapest.min, cheapest.spot_percent, cheapest.on_demand_base) == (0, 100, 0)
    vcpus = get_context().catalog.require_instance_type(workers.instance_types[0]).vcpus
    assert workers.desired * (vcpus // 4 - 1) >= 500  # the kubelet takes one pod's share
    exported = api.export(api.load(answer("batch").recommended, get_context()), "terraform")
    assert "only when their pods are gone" in exported.unsupported["workload.hours_per_week"]


@pytest.mark.slow
def test_small_pods_get_prefix_delegation_on_larger_nodes() -> None:
    assert answer("small pods").recommended.network.prefix_delegation
    groups = get_recommended_groups("small pods").values()
    assert all(pool.max_pods >= 110 for pool in groups)
    assert not any(p.instance_types[0].endswith(".large") for p in groups if p.name != "system")
    assert sum(pool.desired for pool in groups) < 84


@pytest.mark.parametrize("largest_pod", [(0.1, 1), (20, 1)])
def test_the_largest_pod_must_agree_with_the_totals(largest_pod: tuple[float, float]) -> None:
    with pytest.raises(AdvisorError, match=r"between the average pod \(0.25\) and the total"):
        api.propose(get_context(), **REQUESTS["startup"], largest_pod=largest_pod)
