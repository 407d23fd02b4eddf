"""What people met on EKS and reported in public: each is said before the cluster is made."""

from __future__ import annotations

import pytest
import yaml

from advisor.catalog import bundled
from advisor.evaluate import evaluate
from advisor.formats import importer
from advisor.formats.import_result import with_file_findings
from advisor.rules import Finding, RuleBook, Severity
from tests.support.dates import TODAY

CATALOG = bundled()
RULES = RuleBook.bundled(CATALOG)

GROUP = {"name": "web", "instanceType": "m6i.large", "minSize": 3, "privateNetworking": True}


def _judged(**parts: object) -> dict[str, Finding]:
    """What is said of an eksctl config with one group and ``parts`` of its own."""
    config = {
        "apiVersion": "eksctl.io/v1alpha5",
        "kind": "ClusterConfig",
        "metadata": {"name": "shop", "region": "eu-west-1", "version": "1.36"},
        "managedNodeGroups": [GROUP],
    }
    text = yaml.safe_dump(config | parts, sort_keys=False)
    imported = importer.import_file(text.encode(), "cluster.yaml", catalog=CATALOG)
    evaluation = evaluate(imported.design, CATALOG, RULES, TODAY)
    fired = with_file_findings(evaluation, imported).findings.fired
    return {each.rule: each for each in fired}


def _errors(found: dict[str, Finding]) -> set[str]:
    return {rule for rule, each in found.items() if each.severity is Severity.ERROR}


def test_eksctl_puts_a_group_with_efa_into_one_subnet() -> None:
    found = _judged(managedNodeGroups=[GROUP | {"efaEnabled": True}])
    assert "EKSCTL-408" in found
    assert "NODE-036" not in found


def test_ipv6_pods_are_not_limited_by_the_addresses_of_interfaces() -> None:
    addons = [{"name": name} for name in ("vpc-cni", "coredns", "kube-proxy")]
    found = _judged(
        kubernetesNetworkConfig={"ipFamily": "IPv6"},
        iam={"withOIDC": True},
        addons=addons,
        managedNodeGroups=[GROUP | {"maxPodsPerNode": 110}],
    )
    assert _errors(found) == set()


def test_a_local_cluster_stands_in_the_one_zone_of_its_outpost() -> None:
    subnet = {"id": "subnet-0a1", "az": "eu-west-1a"}
    found = _judged(
        outpost={"controlPlaneOutpostARN": "arn:aws:outposts:eu-west-1:111122223333:outpost/op-1"},
        vpc={"id": "vpc-0a1", "subnets": {"private": {"rack": subnet}}},
    )
    assert "AZ-001" not in found


def test_a_private_endpoint_alone_leaves_eksctl_outside_of_a_new_vpc() -> None:
    endpoints = {"publicAccess": False, "privateAccess": True}
    assert "publicAccessCIDRs" in _judged(vpc={"clusterEndpoints": endpoints})["EKSCTL-156"].remedy


@pytest.mark.slow
def test_claims_stay_pending_where_nothing_attaches_volumes() -> None:
    assert "PersistentVolumeClaim" in _judged()["STO-020"].message
    assert "STO-020" not in _judged(addons=[{"name": "aws-ebs-csi-driver"}])


def test_a_controller_with_a_role_still_asks_the_metadata_service() -> None:
    account = {
        "metadata": {"name": "controller", "namespace": "kube-system"},
        "wellKnownPolicies": {"awsLoadBalancerController": True},
    }
    found = _judged(
        iam={"withOIDC": True, "serviceAccounts": [account]},
        managedNodeGroups=[GROUP | {"disablePodIMDS": True}],
    )
    assert "vpcId" in found["EKSCTL-409"].remedy


def test_prefix_delegation_wants_whole_blocks() -> None:
    ranges = {f"eu-west-1{zone}": f"10.20.{i}.0/24" for i, zone in enumerate("abc")}
    subnets = {zone: {"id": f"subnet-{i}", "cidr": c} for i, (zone, c) in enumerate(ranges.items())}
    found = _judged(
        vpc={"id": "vpc-0a1", "cidr": "10.20.0.0/16", "subnets": {"private": subnets}},
        addons=[
            {
                "name": "vpc-cni",
                "configurationValues": '{"env": {"ENABLE_PREFIX_DELEGATION": "true"}}',
            }
        ],
        managedNodeGroups=[GROUP | {"maxSize": 30}],
    )
    assert "free /28 blocks" in found["NET-066"].message


@pytest.mark.long
def test_hundreds_of_groups_are_evaluated_like_a_few() -> None:
    groups = [
        GROUP | {"name": f"web-{i}-x", "minSize": i % 7 + 1, "volumeEncrypted": False}
        for i in range(250)
    ]
    found = _judged(managedNodeGroups=groups, iam={"withOIDC": True})
    assert "ADV-000" not in found
    assert "STO-009" in found


def test_a_public_group_beside_a_private_one_stands_where_it_says() -> None:
    edge = {"name": "edge", "instanceType": "m6i.large", "privateNetworking": False}
    found = _judged(managedNodeGroups=[GROUP, edge])
    assert "NET-032" not in found
    assert "SEC-004" in found
