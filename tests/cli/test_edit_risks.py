"""Edits of a running cluster's files name what they replace, and keep the user's settings."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
import yaml

from advisor.formats.edit_risks import list_edit_risks
from advisor.formats.yaml.merge import apply_edits, compute_three_way_edits
from tests.cli.conftest import Run
from tests.support.step_scripts import read_scripts

TEMPLATE = """\
Parameters:
  Size: {Type: String, Default: m6i.large}
Resources:
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      Name: shop
      Version: "1.32"
      RoleArn: arn:aws:iam::111122223333:role/cluster
      ResourcesVpcConfig: {SubnetIds: [subnet-0aaa1111, subnet-0bbb2222]}
  Nodes:
    Type: AWS::EKS::Nodegroup
    Properties:
      NodegroupName: !Sub ${AWS::StackName}-web
      ClusterName: !Ref Cluster
      NodeRole: arn:aws:iam::111122223333:role/nodes
      AmiType: AL2_x86_64
      InstanceTypes: [!Ref Size]
      Subnets: [subnet-0aaa1111, subnet-0bbb2222]
"""
CONFIG = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: Shop-EU, region: eu-west-1, version: "1.32"}
managedNodeGroups:
  - name: web
    amiFamily: AmazonLinux2
    instanceType: m6i.large
    desiredCapacity: 2
    maxSize: 20
    preBootstrapCommands: [amazon-linux-extras install -y epel]
"""
ADDON = """\
  Cni:
    Type: AWS::EKS::Addon
    Properties: {ClusterName: shop, AddonName: vpc-cni, ResolveConflicts: OVERWRITE}
"""
LOG_GROUP = """\
  Logs:
    Type: AWS::Logs::LogGroup
    Properties: {LogGroupName: /aws/eks/shop/cluster}
"""
KOPS = "kind: Cluster\nspec:\n  etcdClusters:\n    - name: main\n"
QUOTA = '      manager: {env: [{name: ETCD_QUOTA_BACKEND_BYTES, value: "%d"}]}\n'


def unwrap(text: str) -> str:
    return " ".join(text.split())


@pytest.mark.slow
def test_advise_does_not_replace_a_cloudformation_cluster(run: Run, tmp_path: Path) -> None:
    (tmp_path / "stack.yaml").write_text(TEMPLATE)
    done = run("advise", "stack.yaml", "--rule", "SEC-010", "--environment", "production")
    assert done.out == ""
    assert "Changing EncryptionConfig would replace the cluster" in unwrap(done.err)


@pytest.mark.slow
def test_export_says_that_it_replaces_the_cluster(run: Run, tmp_path: Path) -> None:
    (tmp_path / "stack.yaml").write_text(TEMPLATE)
    run("import", "stack.yaml", "-o", "design.yaml")
    design = yaml.safe_load((tmp_path / "design.yaml").read_text())
    design.setdefault("security", {})["secrets_encryption"] = True
    (tmp_path / "design.yaml").write_text(yaml.safe_dump(design))
    done = run("export", "cloudformation", "design.yaml", "--force")
    assert 'replaces AWS::EKS::Cluster "Cluster" to change EncryptionConfig' in unwrap(done.err)


@pytest.mark.slow
def test_an_upgrade_step_says_that_it_replaces_a_node_group(run: Run, tmp_path: Path) -> None:
    (tmp_path / "stack.yaml").write_text(TEMPLATE)
    plan = ("upgrade", "stack.yaml", "--to", "1.34", "--walk")
    first, second = json.loads(run(*plan, "--format", "json").out)["steps"]
    (risk,) = first["risks"]
    assert 'replaces AWS::EKS::Nodegroup "Nodes" to change AmiType' in risk
    assert "fails unless you also change NodegroupName" in risk
    assert second["risks"] == []
    assert risk in unwrap(run(*plan).out)
    assert risk in unwrap(run(*plan, "--step", "1").err)


@pytest.mark.slow
def test_advise_deletes_the_node_group_in_the_cluster_of_the_file(run: Run, tmp_path: Path) -> None:
    (tmp_path / "shop.yaml").write_text(CONFIG)
    output = run("advise", "shop.yaml", "--rule", "NODE-076").err
    said = unwrap(output + read_scripts(output))
    assert "eksctl delete nodegroup --cluster Shop-EU " in said
    assert 'grow_node_group managed web-al2023 "$needed"' in said
    assert "Adapt preBootstrapCommands" in said


@pytest.mark.slow
def test_an_upgrade_warns_before_it_resets_self_managed_addons(run: Run, tmp_path: Path) -> None:
    (tmp_path / "shop.yaml").write_text(CONFIG)
    output = run("upgrade", "-v", "shop.yaml", "--to", "1.33", "--walk").out
    said = unwrap(output)
    assert "Upgrade the add-ons (asks you)" in said
    assert re.search(r"Corefile.*\n(  say .*\n)*  ask_person ", read_scripts(output))
    assert "update-coredns`: resets a self-managed CoreDNS; save its Corefile" in said
    assert "update-aws-node`: resets a self-managed aws-node; save its env variables" in said


@pytest.mark.parametrize(
    ("source", "before", "after", "expected"),
    [
        ("cloudformation", TEMPLATE, TEMPLATE.replace("m6i", "m7i"), "to change InstanceTypes"),
        ("cloudformation", TEMPLATE, TEMPLATE.replace("m6i", "m7i"), "--parameter-overrides"),
        ("cloudformation", TEMPLATE + ADDON, TEMPLATE, 'deletes AWS::EKS::Addon "Cni"'),
        ("cloudformation", TEMPLATE, TEMPLATE + ADDON, "resets the settings of the running vpc"),
        ("cloudformation", TEMPLATE, TEMPLATE + LOG_GROUP, "has already created log group"),
        ("cloudformation", TEMPLATE, TEMPLATE + "      LaunchTemplate: {Id: lt-1}\n", "cannot add"),
        ("eksctl", CONFIG, CONFIG.replace("m6i", "m7i"), '"web" cannot be updated in place'),
        ("kops", KOPS, KOPS + QUOTA % 2**30, "new quota of 1 GiB"),
    ],
    ids=lambda value: value if "\n" not in value else "",
)
def test_a_risk_is_named(source: str, before: str, after: str, expected: str) -> None:
    assert expected in " ".join(list_edit_risks(source, before, after))


def test_changes_in_place_have_no_risk() -> None:
    assert not list_edit_risks("cloudformation", TEMPLATE, TEMPLATE.replace("1.32", "1.33"))
    assert not list_edit_risks("eksctl", CONFIG, CONFIG.replace("maxSize: 20", "maxSize: 30"))
    assert not list_edit_risks("kops", KOPS, KOPS + QUOTA % 2**33)


@pytest.mark.parametrize("key", ["configurationValues", "ConfigurationValues"])
@pytest.mark.parametrize("own", ['{"env": {"WARM_IP_TARGET": "3"}}', 'env: {WARM_IP_TARGET: "3"}'])
def test_an_edit_keeps_the_other_settings_of_an_addon(key: str, own: str) -> None:
    exported = [{key: 'env:\n  ENABLE_PREFIX_DELEGATION: "true"\n'}]
    theirs = [{key: own}]
    added = apply_edits(theirs, compute_three_way_edits(theirs, [{}], exported))
    both = {"WARM_IP_TARGET": "3", "ENABLE_PREFIX_DELEGATION": "true"}
    assert yaml.safe_load(added[0][key]) == {"env": both}
    assert added[0][key].startswith("{") == own.startswith("{")
    removed = apply_edits(added, compute_three_way_edits(added, exported, [{}]))
    assert yaml.safe_load(removed[0][key]) == yaml.safe_load(own)
