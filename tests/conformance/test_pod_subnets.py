"""Small VPCs and pod subnets, checked by eksctl, kops, cfn-lint, OpenTofu and a mock of AWS."""

from __future__ import annotations

import json

import pytest

from advisor import api, presets
from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.model.paths import replace
from advisor.plan.network.pod_subnets import list_pod_subnets
from tests.support import oracles
from tests.support.company_vpc import REGION, VPC_CIDR, create_company_vpc
from tests.support.eksctl_oracle import remove_newer_keys, run_eksctl
from tests.support.exported_folders import write_export_directory
from tests.support.mock_aws import connect_to_mock
from tests.support.opentofu import run_opentofu
from tests.support.pod_subnet_designs import (
    CASES,
    TARGETS,
    ZONES,
    describe_addresses,
    export_case,
    list_texts,
)

pytestmark = [pytest.mark.conformance, pytest.mark.long]


def assert_accepted(verdicts):
    assert verdicts
    assert {name: v.message for name, v in verdicts.items() if not v.accepted} == {}


def lint_stacks(exported):
    texts = list_texts(exported).items()
    stacks = (
        text for name, text in texts if "AWSTemplateFormatVersion" in text and "backup" not in name
    )
    return [message for text in stacks for message in oracles.cfn_lint(text)]


@pytest.mark.needs("go")
def test_eksctl_accepts_the_configs_and_creates_no_network(tmp_path):
    verdicts = oracles.eksctl({case: export_case(case, "eksctl") for case in CASES}, tmp_path)
    assert_accepted(verdicts)
    created = {kind for verdict in verdicts.values() for kind in verdict.resources}
    assert "AWS::EKS::Cluster" in created
    assert not created & {"AWS::EC2::VPC", "AWS::EC2::Subnet", "AWS::EC2::VPCEndpoint"}


@pytest.mark.needs("go")
def test_eksctl_rejects_a_config_without_the_outputs_of_its_stack(tmp_path):
    bare = remove_newer_keys(export_case("additions", "eksctl").text)
    assert "VpcCidr" in run_eksctl({"bare.yaml": bare}, tmp_path)["bare"]["message"]


@pytest.mark.parametrize("case", CASES)
@pytest.mark.parametrize("target", ["eksctl", "cloudformation"])
def test_cfn_lint_accepts_the_stacks(case, target):
    assert lint_stacks(export_case(case, target)) == []


@pytest.mark.needs("tofu")
def test_opentofu_plans_the_root_modules(tmp_path):
    assert_accepted(
        oracles.terraform({case: export_case(case, "terraform") for case in CASES}, tmp_path)
    )


@pytest.mark.needs("go")
def test_kops_accepts_a_small_vpc_and_the_subnets_of_a_second_cidr(tmp_path):
    small = replace(presets.load("ha-kops"), {"network.vpc_cidr": VPC_CIDR})
    existing = replace(small, CASES["existing-vpc"][1] | {"control_plane.api_scheme": "internal"})
    subnets = [
        {"zone": zone, "role": "private", "cidr": f"10.21.{i}.0/24", "id": f"subnet-0d{i}"}
        for i, zone in enumerate(ZONES)
    ]
    second = replace(
        existing, {"network.additional_vpc_cidrs": ["10.21.0.0/16"], "network.subnets": subnets}
    )
    designs = {"small": small, "second-cidr": second, "existing": existing}
    assert_accepted(
        oracles.kops({n: export("kops", d, bundled()) for n, d in designs.items()}, tmp_path)
    )


def list_routed_subnets(vpc):
    """Return the CIDR of each subnet that uses the nodes' route table, by its ID."""
    with connect_to_mock("ec2", vpc.url, REGION) as ec2:
        (table,) = ec2.describe_route_tables(RouteTableIds=[vpc.route_table_id])["RouteTables"]
        subnets = ec2.describe_subnets(SubnetIds=[a["SubnetId"] for a in table["Associations"]])
    return {subnet["SubnetId"]: subnet["CidrBlock"] for subnet in subnets["Subnets"]}


@pytest.mark.needs("go", "tofu")
@pytest.mark.parametrize("has_routes", [True, False])
def test_300_pods_in_a_small_vpc_behind_a_transit_gateway(tmp_path, monkeypatch, has_routes):
    with run_opentofu() as tofu:
        vpc = create_company_vpc(tofu.aws_url, tmp_path)
        for name, value in vpc.environment.items():
            monkeypatch.setenv(name, value)
        selection = api.read_vpc(from_aws=True, region=REGION, vpc_id=vpc.id)
        assert selection == api.read_vpc(vpc.files)
        if not has_routes:
            selection = api.read_vpc(vpc.files[:2])
        design = next(iter(api.propose(pods=300, vpc=selection).designs.values()))
        pod_subnets = {subnet.zone: subnet.cidr for subnet in list_pod_subnets(design)}
        assert (design.network.vpc_cidr, tuple(pod_subnets)) == (VPC_CIDR, ZONES)

        exports = {target: api.export(api.load(design), target).export for target in TARGETS}
        for target, exported in exports.items():
            write_export_directory(exported, tmp_path / target)
            assert lint_stacks(exported) == []
            assert describe_addresses(api.load(tmp_path / target).design) == describe_addresses(
                design
            )
        assert_accepted(oracles.eksctl({"cluster": exports["eksctl"]}, tmp_path))

        tofu.apply(tmp_path / "terraform/network")
        routed = list_routed_subnets(vpc)
        assert set(routed.values()) >= set(pod_subnets.values())
        plan = tofu.plan(tmp_path / "terraform")
    planned = {change["address"]: change["change"]["after"] for change in plan["resource_changes"]}
    values = json.loads(planned["aws_eks_addon.vpc_cni"]["configuration_values"])
    assert {az: routed[s["id"]] for az, s in values["eniConfig"]["subnets"].items()} == pod_subnets
    (tmp_path / "plan.json").write_text(json.dumps(plan))
    assert describe_addresses(api.load(tmp_path / "plan.json").design) == describe_addresses(design)
