"""What ``advise`` and ``upgrade`` say about an edit holds for the edited files."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml

from advisor import api
from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.verified_edit import write_changes
from advisor.actions.fix.advise import explain_unwritable_fix
from advisor.formats.eksctl import patch as eksctl_patch
from advisor.formats.yaml.merge import DocumentEdit, EditOperation
from advisor.store.designs import DesignStore
from advisor.upgrade.tools.eksctl import EksctlUpgrade
from tests.cli.test_import import CLUSTER as KOPS
from tests.support.old_manifests import old_manifests

pytestmark = pytest.mark.slow

EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-west-1, version: "1.34"}
availabilityZones: [eu-west-1a, eu-west-1b, eu-west-1c]
managedNodeGroups:
  - name: general
    instanceType: m6i.large
    privateNetworking: true
    minSize: 3
    maxSize: 6
"""
OPEN_SSH = EKSCTL + "    ssh: {allow: true, publicKeyName: ops}\n"
TEMPLATE = """\
Parameters:
  Project: {Type: String}
Resources:
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      %s
      Version: "1.29"
      RoleArn: arn:aws:iam::111122223333:role/shop
      ResourcesVpcConfig: {SubnetIds: [subnet-0a1b2c3d4e5f60001, subnet-0a1b2c3d4e5f60002]}
"""
MODULE = """\
variable "name" {}

resource "aws_eks_cluster" "this" {
  name     = var.name
  version  = "1.35"
  role_arn = "arn:aws:iam::111122223333:role/cluster"
  vpc_config {
    subnet_ids = ["subnet-0a1b2c3d4e5f60001", "subnet-0a1b2c3d4e5f60002"]
  }
}

resource "aws_eks_node_group" "main" {
  cluster_name    = aws_eks_cluster.this.name
  node_group_name = "main"
  node_role_arn   = "arn:aws:iam::111122223333:role/nodes"
  subnet_ids      = ["subnet-0a1b2c3d4e5f60001", "subnet-0a1b2c3d4e5f60002"]
  instance_types  = ["m6i.large"]
  scaling_config {
    min_size     = 2
    desired_size = 2
    max_size     = 2
  }
  remote_access {
    ec2_ssh_key = "ops"
  }
}
"""
CALL = 'module "%s" {\n  source = "../modules/cluster"\n  name   = "%s"\n}\n'


def advise(run, text, *options):
    Path("cluster.yaml").write_text(text)
    return json.loads(run("advise", "cluster.yaml", *options, "--format", "json").out)


def list_rules(entries):
    return [entry["rule"] for entry in entries]


def read_first_group():
    return yaml.safe_load(Path("cluster.yaml").read_text())["managedNodeGroups"][0]


@pytest.mark.parametrize("ssh", ["{allow: true, publicKeyName: ops}", "{publicKeyPath: id.pub}"])
def test_ssh_is_disabled_although_a_key_remains(run, ssh):
    result = advise(run, f"{EKSCTL}    ssh: {ssh}\n", "--rule", "SEC-007", "--in-place")
    assert list_rules(result["fixed"]) == ["SEC-007"]
    assert read_first_group()["ssh"]["allow"] is False


@pytest.mark.parametrize("stated", [[], ["Launch"]])
def test_az_rebalance_is_suspended_in_an_eksctl_config(run, stated):
    text = EKSCTL + "    iam: {withAddonPolicies: {autoScaler: true}}\n"
    text += f"    asgSuspendProcesses: {stated}\n" if stated else ""
    result = advise(run, text, "--rule", "NODE-005", "--in-place")
    assert read_first_group()["asgSuspendProcesses"] == [*stated, "AZRebalance"]
    assert result["fixed"][0]["changes"][0]["how"] == "in place"


@pytest.mark.parametrize("section", ["nodeGroups", "managedNodeGroups"])
@pytest.mark.parametrize("name", ["{a: b}", "[a]"])
def test_node_group_whose_name_is_not_text_does_not_stop_other_fixes(run, section, name):
    text = OPEN_SSH.replace("managedNodeGroups", section).replace("general", name)
    assert list_rules(advise(run, text, "--rule", "OBS-001")["fixed"]) == ["OBS-001"]


@pytest.mark.long
def test_fix_that_the_patcher_omits_is_not_reported(run, monkeypatch):
    monkeypatch.setattr(eksctl_patch, "_disable_ssh_explicitly", lambda *_: None)
    result = advise(run, OPEN_SSH, "--rule", "SEC-007", "--rule", "OBS-001")
    assert (list_rules(result["fixed"]), list_rules(result["left"])) == (["OBS-001"], ["SEC-007"])
    assert "general-2" not in result["diff"], "nodes are not replaced for a fix that does not work"
    cluster = api.load("cluster.yaml", api.Context.create())
    assert explain_unwritable_fix(cluster, "SEC-007") == result["left"][0]["reason"]
    assert explain_unwritable_fix(cluster, "OBS-001") is None


def add_to_every_edit(monkeypatch, key, value):
    compute = eksctl_patch.compute_edits
    extra = DocumentEdit(EditOperation.SET, (0, "managedNodeGroups", 0, key), value)
    monkeypatch.setattr(eksctl_patch, "compute_edits", lambda *args: (*compute(*args), extra))


def test_edit_that_adds_an_error_is_no_fix(run, monkeypatch):
    add_to_every_edit(monkeypatch, "amiFamily", "AmazonLinux2")
    result = advise(run, EKSCTL, "--rule", "OBS-001")
    assert (result["fixed"], result["diff"]) == ([], "")
    assert "would" in result["left"][0]["reason"]


@pytest.mark.long
def test_finding_that_only_the_edited_file_has_is_named(run, monkeypatch):
    add_to_every_edit(monkeypatch, "ssh", {"allow": True})
    result = advise(run, EKSCTL, "--rule", "OBS-001")
    assert list_rules(result["fixed"]) == ["OBS-001"]
    assert "SEC-007" in list_rules(result["added_findings"])
    assert "SEC-007 (warning)" in run("advise", "cluster.yaml", "--rule", "OBS-001").err


def test_first_step_of_a_migration_is_no_fix(run):
    text = EKSCTL + "accessConfig: {authenticationMode: CONFIG_MAP}\n"
    result = advise(run, text, "--rule", "IAM-003")
    assert "API_AND_CONFIG_MAP" in result["diff"]
    rules = [list_rules(result[key]) for key in ("fixed", "first_steps", "left")]
    assert rules == [[], ["IAM-003"], ["IAM-003"]]


@pytest.mark.parametrize(
    ("text", "rule", "how"),
    [
        (EKSCTL, "UPG-002", "in place"),
        (KOPS.replace("  encryptionConfig: true\n", ""), "SEC-001", "rolls the machines"),
    ],
    ids=["eks-upgrade", "kops-encryption"],
)
def test_forward_change_needs_no_new_cluster(run, text, rule, how):
    [fix] = advise(run, text, "--rule", rule)["fixed"]
    assert [change["how"] for change in fix["changes"]] == [how]


def test_remaining_findings_are_those_of_check_and_listed_once(run):
    result = advise(run, EKSCTL, "--warnings", "--in-place")
    checked = json.loads(run("check", "cluster.yaml", "--format", "json").out)["findings"]
    warnings = [f for f in checked if f["state"] == "fires" and f["severity"] != "advice"]
    listed = list_rules([*result["left"], *result["file_errors"]])
    added = set(list_rules(result["added_findings"]))
    assert sorted(set(listed) | added & set(list_rules(warnings))) == sorted(list_rules(warnings))
    assert len(listed) == len(set(listed))


@pytest.mark.parametrize(
    ("name", "log_group"),
    [
        ("Name: Shop_Prod", "/aws/eks/Shop_Prod/cluster"),
        ("Name: {Ref: Project}", {"Fn::Sub": "/aws/eks/${Project}/cluster"}),
        ('Name: {"Fn::Sub": "${Project}-eks"}', {"Fn::Sub": "/aws/eks/${Project}-eks/cluster"}),
        ("Tags: []", None),
    ],
)
def test_old_cluster_gets_a_log_group_named_after_it(run, name, log_group):
    result = advise(run, TEMPLATE % name, "--warnings", "--in-place")
    # Without a log group, the fix would add a warning about the retention.
    assert "OBS-001" in list_rules(result["fixed" if log_group else "left"])
    resources = yaml.safe_load(Path("cluster.yaml").read_text())["Resources"]
    assert resources["Cluster"].get("DependsOn") == ("ClusterLogs" if log_group else None)
    assert resources.get("ClusterLogs", {}).get("Properties", {}).get("LogGroupName") == log_group


@pytest.mark.long
@pytest.mark.parametrize(("minor", "is_deferred"), [(17, True), (20, False)])
def test_old_kops_cluster_defers_only_settings_that_its_release_lacks(run, minor, is_deferred):
    old = next(old for old in old_manifests() if old.minor == minor and old.network == "calico")
    result = advise(run, old.text.replace("class: Network", "class: Classic"), "--warnings")
    named = advise(run, old.text, "--rule", "SEC-001")
    assert "SEC-001" in list_rules(named["fixed"]), "every release can encrypt Secrets"
    assert ("class: Network" not in result["diff"]) is is_deferred
    reasons = " ".join(entry["reason"] for entry in result["left"])
    assert ("(api.loadBalancer.class) needs kops 1.19 or later" in reasons) is is_deferred


@pytest.fixture
def repository(run):
    """Two root modules with one module. The first calls it twice."""
    files = {
        "modules/cluster": MODULE,
        "sandbox": CALL % ("blue", "blue") + CALL % ("green", "green"),
        "prod": CALL % ("eks", "prod"),
        "unrelated": MODULE,
    }
    for folder, text in files.items():
        Path(folder).mkdir(parents=True)
        Path(folder, "main.tf").write_text(text)


@pytest.mark.long
def test_edit_of_a_shared_module_names_its_effect_on_the_other_users(run, repository):
    options = ("sandbox", "--cluster", "module.blue", "--rule", "SEC-007")
    shared = json.loads(run("advise", *options, "--format", "json").out)["shared_edits"]
    assert [entry["deployment"] for entry in shared] == [
        "module.green.aws_eks_cluster.this",
        "prod",
    ]
    [change] = shared[1]["changes"]
    assert (change["path"], change["new"]) == ("nodes.pools[main].ssh", False)
    assert "prod (reads modules/cluster/main.tf)" in run("advise", *options).err
    alone = run("advise", "unrelated", "--rule", "SEC-007", "--format", "json")
    assert json.loads(alone.out)["shared_edits"] == []


def test_upgrade_names_the_other_users_of_a_module(run, repository):
    done = run("upgrade", "prod", "--step", "1")
    assert done.code == 1
    assert "The edit also changes sandbox#module.blue" in " ".join(done.err.split())


@pytest.mark.long
def test_terraform_node_groups_from_one_block_are_fixed_together(run):
    text = run("export", "terraform", "eks-standard").out
    assert "for_each = aws_subnet.private" in text
    Path("main.tf").write_text(text.replace("AL2023_x86_64_STANDARD", "AL2_x86_64"))
    result = json.loads(run("advise", ".", "--in-place", "--format", "json").out)
    assert list_rules(result["fixed"]) == ["NODE-015"]
    assert Path("main.tf").read_text() == text


def test_any_design_change_can_be_written_and_verified(run):
    Path("cluster.yaml").write_text(OPEN_SSH)
    files = ClusterFiles.from_cluster(api.load("cluster.yaml", api.Context.create()))
    types, endpoints = "nodes.pools[general].instance_types", "network.endpoints"
    edit = write_changes(files, {types: ["m6a.large"], endpoints: ["s3"]})
    assert (edit.changes_field(types), edit.changes_field(endpoints)) == (True, False)
    assert edit.after.evaluation.bill.total < edit.before.evaluation.bill.total
    assert "instanceType: m6a.large" in edit.texts["cluster.yaml"]
    assert (edit.added_findings, edit.find_remaining("SEC-007").rule) == ((), "SEC-007")
    assert Path("cluster.yaml").read_text() == OPEN_SSH


def test_upgrade_names_a_new_finding_at_the_step_that_adds_it(run, monkeypatch):
    build = EksctlUpgrade.build_edits
    extra = DocumentEdit(EditOperation.SET, (0, "managedNodeGroups", 0, "ssh"), {"allow": True})
    monkeypatch.setattr(EksctlUpgrade, "build_edits", lambda *a, **k: [*build(*a, **k), extra])
    Path("cluster.yaml").write_text(EKSCTL)
    done = run("upgrade", "cluster.yaml", "--to", "1.36", "--format", "json")
    first, second = (list_rules(step["added_findings"]) for step in json.loads(done.out)["steps"])
    assert ("SEC-007" in first, "SEC-007" in second, done.code) == (True, False, 0)


def test_upgrade_does_not_offer_files_that_keep_the_old_version(run, monkeypatch):
    monkeypatch.setattr(EksctlUpgrade, "build_edits", lambda *_, **__: [])
    Path("cluster.yaml").write_text(EKSCTL)
    done = run("upgrade", "cluster.yaml", "--step", "1", "--in-place")
    assert (done.code, "it would still set 1.34" in " ".join(done.err.split())) == (2, True)


@pytest.mark.long
def test_upgrade_reports_a_breaking_change_that_its_edit_has_missed(run, monkeypatch):
    monkeypatch.setattr("advisor.actions.upgrade.files.build_fix_edits", lambda *_: [])
    old = next(old for old in old_manifests() if old.minor == 23 and old.network == "calico")
    Path("cluster.yaml").write_text(old.text)
    done = run("upgrade", "cluster.yaml", "--walk", "--format", "json")
    assert done.code == 1
    assert any(step["unfixed"] for step in json.loads(done.out)["steps"])


@pytest.mark.long
def test_new_cluster_starts_from_the_users_design_and_tool(run, home):
    Path("cluster.yaml").write_text(
        EKSCTL.replace("1.34", "1.31") + "    amiFamily: AmazonLinux2\n"
    )
    options = ("cluster.yaml", "--to", "1.36", "--new-cluster")
    plan = run("upgrade", "-v", *options).out
    assert f"k8s-advisor upgrade {' '.join(options)} --name next" in plan
    assert "k8s-advisor export eksctl next" in plan
    assert "--preset" not in plan
    assert run("upgrade", *options, "--name", "next").code == 0
    assert DesignStore(home).load("next").design.origin.tool is None
    config = yaml.safe_load(run("export", "eksctl", "next").out)
    assert (config["metadata"]["name"], config["metadata"]["version"]) == ("next", "1.36")
    [group] = config["managedNodeGroups"]
    assert (group["name"], group["amiFamily"]) == ("general", "AmazonLinux2023")
    assert run("upgrade", *options, "--save", "next").code == 2, "a design is not overwritten"
    assert run("upgrade", "cluster.yaml", "--save", "other").code == 2
