"""An error stops an export if the exported cluster could not come up with it."""

from __future__ import annotations

import pytest

from advisor import presets
from advisor.actions.export.design import export_and_check_design
from advisor.model import paths
from tests.support.tables import named_cases
from tests.unit.recommend.sessions import get_context

PRIVATE = [
    {"zone": f"eu-central-1{letter}", "role": "private", "cidr": f"10.0.{32 * n}.0/19"}
    for n, letter in enumerate("abc")
]
NEW_VPC = {"network.subnets": PRIVATE, "network.nat.mode": "none"}
EXISTING_VPC = {
    "network.vpc_id": "vpc-0a",
    "network.subnets": [subnet | {"id": f"subnet-0{n}"} for n, subnet in enumerate(PRIVATE)],
    "network.nat.mode": "external",
}
READ_VPC = EXISTING_VPC | {"network.vpc_has_public_subnets": False}
KARPENTER = {"autoscaling.engine": "karpenter", "nodes.pools[0].kind": "karpenter"}
MIXED_GATEWAY = {
    "load_balancing.ingress": "gateway-api-alb",
    "load_balancing.gateways": [{"name": "public", "l4_routes": True}],
}


def export(target, design):
    context = get_context()
    return export_and_check_design(target, design, context.catalog, context.evaluate)


def list_refused(result):
    return {finding.rule for finding in result.refused}


@named_cases(
    ("changes", "rule", "is_refused"),
    {
        "all subnets were read": (READ_VPC, "NET-046", True),
        "a new VPC": (NEW_VPC, "NET-046", True),
        "a pod subnet outside the VPC": (
            {"network.pod_subnets": [{"zone": "eu-central-1a", "cidr": "100.64.0.0/18"}]},
            "NET-112",
            True,
        ),
        "no nodes for Karpenter": (KARPENTER, "NODE-055", True),
        "no nodes": ({"nodes.pools": []}, "NODE-051", True),
        "other subnets are unknown": (EXISTING_VPC, "NET-046", False),
        "a public subnet is not listed": (
            EXISTING_VPC | {"network.vpc_has_public_subnets": True},
            "NET-046",
            False,
        ),
        "no load balancer is created": (READ_VPC | {"load_balancing.count": 0}, "NET-046", False),
        "no controller": (READ_VPC | {"load_balancing.controller": "none"}, "NET-046", False),
        "another error of the controller": (EXISTING_VPC | MIXED_GATEWAY, "LB-007", True),
        "an application's volume": (
            {"workload.applications[database].access_mode": "ReadWriteMany"},
            "STO-003",
            False,
        ),
    },
)
def test_errors_of_an_exported_component(changes, rule, is_refused):
    design = paths.replace(presets.load("eks-standard"), changes)
    assert rule in {finding.rule for finding in get_context().evaluate(design).findings.fired}
    assert (rule in list_refused(export("cloudformation", design))) is is_refused


def test_a_waiver_does_not_allow_the_export():
    waiver = {
        "waivers": [{"rule": "NET-046", "reason": "later", "who": "ops", "until": "2099-01-01"}]
    }
    result = export("terraform", paths.replace(presets.load("eks-standard"), READ_VPC | waiver))
    assert list_refused(result) == {"NET-046"}
    assert result.refusal == "The AWS Load Balancer Controller cannot build this design"


@pytest.mark.parametrize("origin", [{}, {"origin.tool": "kops"}], ids=["designed", "imported"])
@pytest.mark.parametrize("target", ["cloudformation", "kubeadm", "capa", "kops"])
def test_karpenter_needs_a_node_pool(target, origin):
    design = paths.replace(presets.load("ha-kops"), KARPENTER | origin)
    assert ("NODE-140" in list_refused(export(target, design))) is (target != "kops")


def test_an_error_that_stops_nothing_is_named():
    design = presets.load("eks-standard")
    assert export("terraform", design).other_errors == ()  # it has only placeholders
    result = export("terraform", paths.replace(design, {"network.peer_cidrs": ["172.20.0.0/16"]}))
    assert ([finding.rule for finding in result.other_errors], result.refused) == (["NET-029"], ())


def test_a_control_plane_on_your_own_instances_needs_no_workers():
    design = paths.replace(presets.load("ha-kops"), {"nodes.pools": []})
    assert "NODE-051" not in list_refused(export("kubeadm", design))
