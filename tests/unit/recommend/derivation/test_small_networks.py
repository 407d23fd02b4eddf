"""A network with few addresses gets fewer, larger nodes."""

import pytest

from advisor.catalog import bundled
from advisor.recommend.derivation.type_advice import (
    choose_instance_types,
    find_type_without_addresses,
)
from tests.unit.recommend.start_answers import derive

SMALL_VPC = {"network.vpc_cidr": "10.0.0.0/24"}


def list_errors(derivation):
    return [f.rule for f in derivation.evaluation.findings.fired if f.severity == "error"]


def choose_workers(derivation):
    return choose_instance_types(derivation.design, "workers", bundled())


@pytest.mark.parametrize("tool", ["kops", "eksctl"])
def test_larger_nodes_are_taken_and_explained(tool):
    load = {"pods": 1_300, "cpu_requests_vcpus": 190, "memory_requests_gib": 380}
    answers = {f"workload.{field}": value for field, value in load.items()}
    if tool == "kops":
        answers["network.cni"] = "cilium"  # in ENI mode, the pod limit already needs larger nodes
    usual, tight = derive(tool, 190, answers), derive(tool, 190, answers | SMALL_VPC)
    assert list_errors(tight) == []
    assert choose_workers(usual).value[0] == "m6a.2xlarge"
    assert choose_workers(tight).value[0] == "m6a.4xlarge"
    assert "too few IP addresses for m6a.2xlarge" in choose_workers(tight).reason
    assert "addresses" not in choose_workers(usual).reason
    given_up = [find_type_without_addresses(each.design, bundled()) for each in (usual, tight)]
    assert given_up == ["", "m6a.2xlarge"]


@pytest.mark.slow(except_first=True)
@pytest.mark.long(except_first=True)
@pytest.mark.parametrize(("vcpus", "errors"), [(100, []), (200, []), (3000, ["NET-008"])])
def test_the_cheapest_nodes_stay_if_they_fit_or_none_do(vcpus, errors):
    tight = derive("kops", vcpus, SMALL_VPC)
    assert list_errors(tight) == errors
    assert choose_workers(tight) == choose_workers(derive("kops", vcpus))


@pytest.mark.long
@pytest.mark.parametrize("environment", ["production", "staging"])
@pytest.mark.parametrize("tool", ["kops", "eksctl"])
def test_every_smaller_workload_fits_too(tool, environment):
    for vcpus in range(130, 401, 30):
        tight = derive(tool, vcpus, SMALL_VPC | {"goals.environment": environment})
        assert list_errors(tight) == [], vcpus
