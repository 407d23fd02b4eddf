"""Templates that hold a part of a cluster, or make it in a way of their own."""

from __future__ import annotations

import json
from typing import Any

import pytest

from advisor.catalog import bundled
from advisor.evaluate import evaluate
from advisor.formats import importer
from advisor.formats.import_result import ImportResult
from advisor.plan import build
from advisor.rules import RuleBook
from tests.support.dates import TODAY

CATALOG = bundled()
RULES = RuleBook.bundled(CATALOG)

NODES = {
    "Type": "AWS::EKS::Nodegroup",
    "Properties": {
        "ClusterName": {"Ref": "Cluster"},
        "NodeRole": "arn:aws:iam::111122223333:role/nodes",
        "InstanceTypes": ["m6i.large"],
        "ScalingConfig": {"MinSize": 2, "DesiredSize": 3, "MaxSize": 4},
        "Subnets": ["subnet-0a1", "subnet-0a2"],
    },
}
CONFIG = {
    "name": "shop", "version": "1.35", "roleArn": "arn:aws:iam::111122223333:role/plane",
    "resourcesVpcConfig": {"subnetIds": ["subnet-0a1", "subnet-0a2"],
                           "endpointPublicAccess": False, "endpointPrivateAccess": True},
    "logging": {"clusterLogging": [{"enabled": True, "types": ["audit"]}]},
}  # fmt: skip


def _read(*templates: dict[str, Any]) -> ImportResult:
    files = [
        importer.InputFile(f"{i}.json", json.dumps(each).encode())
        for i, each in enumerate(templates)
    ]
    return importer.import_files(files, "stacks", catalog=CATALOG)


def _template(resources: dict[str, Any], **sections: Any) -> dict[str, Any]:
    return {"AWSTemplateFormatVersion": "2010-09-09", "Resources": resources, **sections}


def _rules(found: ImportResult) -> set[str]:
    return {each.finding.rule for each in found.findings}


def test_node_groups_alone_are_read_without_their_cluster() -> None:
    found = _read(_template({"Nodes": NODES}, Parameters={"Cluster": {"Type": "String"}}))
    assert [(pool.name, pool.desired) for pool in found.design.nodes.pools] == [("nodes", 3)]


def test_machines_that_join_a_cluster_elsewhere_are_read() -> None:
    data = {"UserData": {"Fn::Base64": "/etc/eks/bootstrap.sh shop"}, "InstanceType": "m6i.large"}
    sizes = {"MinSize": 1, "MaxSize": 3, "DesiredCapacity": 2}
    group = {"LaunchTemplate": {"LaunchTemplateId": {"Ref": "Machines"}}, **sizes}
    found = _read(
        _template(
            {
                "Machines": {
                    "Type": "AWS::EC2::LaunchTemplate",
                    "Properties": {"LaunchTemplateData": data},
                },
                "Web": {"Type": "AWS::AutoScaling::AutoScalingGroup", "Properties": group},
            }
        )
    )
    assert [pool.desired for pool in found.design.nodes.pools] == [2]


def test_a_custom_resource_of_the_cdk_is_read_as_the_cluster_it_makes() -> None:
    custom = {"Type": "Custom::AWSCDK-EKS-Cluster", "Properties": {"Config": CONFIG}}
    found = _read(_template({"Cluster": custom, "Web0A1B2C3D": NODES}))
    design = found.design
    assert (design.name, design.kubernetes.version) == ("shop", "1.35")
    assert (design.control_plane.endpoint.public, design.control_plane.logs) == (False, ("audit",))
    assert [pool.name for pool in design.nodes.pools] == ["web"]
    assert not {"CFN-002", "CFN-004"} & _rules(found)


def test_a_nested_stack_has_the_parameters_and_outputs_that_it_is_handed() -> None:
    network = _template(
        {},
        Parameters={"Range": {"Type": "String", "Default": "10.0.0.0/16"}},
        Outputs={"Ids": {"Value": {"Fn::Join": [",", ["subnet-0a1", "subnet-0a2"]]}}},
    )
    sizes = {"MinSize": {"Ref": "Size"}, "DesiredSize": {"Ref": "Size"}, "MaxSize": 9}
    nodes = {**NODES["Properties"], "ScalingConfig": sizes, "Subnets": {"Ref": "Subnets"}}
    cluster = {
        "Name": "shop",
        "RoleArn": CONFIG["roleArn"],
        "ResourcesVpcConfig": {"SubnetIds": {"Ref": "Subnets"}},
    }
    inner = _template(
        {
            "Cluster": {"Type": "AWS::EKS::Cluster", "Properties": cluster},
            "Nodes": {**NODES, "Properties": nodes},
        },
        Parameters={
            "Size": {"Type": "Number", "Default": 1},
            "Subnets": {"Type": "List<AWS::EC2::Subnet::Id>"},
        },
    )
    handed = {"Size": 6, "Subnets": {"Fn::GetAtt": ["Net", "Outputs.Ids"]}}
    outer = _template(
        {
            "Net": {
                "Type": "AWS::CloudFormation::Stack",
                "Properties": {"TemplateURL": "a", "Parameters": {"Range": "10.1.0.0/16"}},
            },
            "Eks": {
                "Type": "AWS::CloudFormation::Stack",
                "Properties": {"TemplateURL": "b", "Parameters": handed},
            },
        }
    )
    found = _read(network, inner, outer)
    assert found.design.nodes.pools[0].desired == 6
    assert {each.id for each in found.design.network.subnets} == {"subnet-0a1", "subnet-0a2"}
    assert "CFN-040" not in _rules(found)


# What is not in the file is not judged


def _judged(found: ImportResult) -> tuple[set[str], set[str]]:
    """The rules that fire, and those that lack what they read."""
    findings = evaluate(found.design, CATALOG, RULES, TODAY).findings
    return {each.rule for each in findings.fired}, {each.rule for each in findings.not_evaluated}


def _cluster(**network: Any) -> dict[str, Any]:
    plane = {"RoleArn": CONFIG["roleArn"], "ResourcesVpcConfig": network}
    return {"Type": "AWS::EKS::Cluster", "Properties": plane}


def test_a_cluster_elsewhere_is_not_evaluated_by_its_groups() -> None:
    template = _template({"Nodes": NODES}, Parameters={"Cluster": {"Type": "String"}})
    fired, unknown = _judged(_read(template))
    assert {"CP-009", "OBS-001", "UPG-015"} <= unknown
    assert "STO-009" in unknown - fired, "the account may encrypt volumes by default"


def test_amazon_linux_2_has_ended_on_any_cluster() -> None:
    old = {**NODES, "Properties": {**NODES["Properties"], "AmiType": "AL2_x86_64"}}
    assert "NODE-076" in _judged(_read(_template({"Nodes": old})))[0]
    assert "NODE-076" not in _judged(_read(_template({"Nodes": NODES})))[0]


def test_a_cluster_alone_may_have_its_nodes_elsewhere() -> None:
    fired, unknown = _judged(_read(_template({"C": _cluster(SubnetIds=["subnet-0a1"])})))
    assert "NODE-051" in unknown
    assert "OBS-001" in fired


def test_a_range_that_is_a_parameter_is_not_the_whole_world() -> None:
    cluster = _cluster(SubnetIds=["subnet-0a1"], PublicAccessCidrs=[{"Ref": "Office"}])
    resources = {"Cluster": cluster, "Nodes": NODES}
    _, unknown = _judged(_read(_template(resources, Parameters={"Office": {"Type": "String"}})))
    assert "CP-009" in unknown


def test_subnets_in_a_vpc_that_exists_are_inside_of_it_and_have_egress() -> None:
    subnets = {
        f"Subnet{zone}": {
            "Type": "AWS::EC2::Subnet",
            "Properties": {
                "VpcId": {"Ref": "Vpc"},
                "CidrBlock": f"172.31.{16 * i}.0/20",
                "AvailabilityZone": f"eu-west-1{zone.lower()}",
            },
        }
        for i, zone in enumerate("AB")
    }
    names = [{"Ref": name} for name in subnets]
    nodes = {**NODES, "Properties": {**NODES["Properties"], "Subnets": names}}
    resources = {**subnets, "Cluster": _cluster(SubnetIds=names), "Nodes": nodes}
    found = _read(_template(resources, Parameters={"Vpc": {"Type": "AWS::EC2::VPC::Id"}}))
    assert "NET-002" not in _judged(found)[0]
    assert build(found.design, CATALOG).facts["nat_gateways"] == 0


@pytest.mark.slow
def test_claims_stay_pending_where_no_stack_has_a_driver_for_volumes() -> None:
    resources = {"Cluster": _cluster(SubnetIds=["subnet-0a1", "subnet-0a2"]), "Nodes": NODES}
    addon = {"ClusterName": {"Ref": "Cluster"}, "AddonName": "aws-ebs-csi-driver"}
    driver = {"Driver": {"Type": "AWS::EKS::Addon", "Properties": addon}}
    assert "STO-020" in _judged(_read(_template(resources)))[0]
    assert "STO-020" not in _judged(_read(_template(resources), _template(driver)))[0]


def test_missing_resource_is_not_evaluated_beside_an_unread_stack() -> None:
    resources = {"Cluster": _cluster(SubnetIds=["subnet-0a1", "subnet-0a2"]), "Nodes": NODES}
    nested = {"Type": "AWS::CloudFormation::Stack", "Properties": {"TemplateURL": "https://a/b"}}
    design = _read(_template(resources | {"More": nested})).design
    findings = evaluate(design, CATALOG, RULES, TODAY).findings
    missing = {finding.rule: finding.missing for finding in findings.not_evaluated}
    assert missing["STO-020"] == "resources that are not in the input"
