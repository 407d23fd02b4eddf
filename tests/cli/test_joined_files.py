"""The files that form one cluster are read as one, and other files beside them are left out."""

import json
import re
from pathlib import Path

import pytest

from tests.support.existing_clusters import EKSCTL

METADATA = EKSCTL[: EKSCTL.index("  version:")]
JOBS = """\
  - name: jobs
    instanceType: c6i.xlarge
    amiFamily: AmazonLinux2023
    privateNetworking: true
    desiredCapacity: 2
    disableIMDSv1: false
"""
JOBS_CONFIG = f"{METADATA}managedNodeGroups:\n{JOBS}"
CLUSTER_STACK = """\
Resources:
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      Name: shop
      Version: "1.35"
      RoleArn: arn:aws:iam::111122223333:role/cluster
      ResourcesVpcConfig: {SubnetIds: [subnet-0a1b2c3d4e5f60001, subnet-0a1b2c3d4e5f60002]}
"""
NODE_STACK = """\
Resources:
  Nodes:
    Type: AWS::EKS::Nodegroup
    Properties:
      ClusterName: shop
      NodeRole: arn:aws:iam::111122223333:role/nodes
      InstanceTypes: [m6i.large]
      ScalingConfig: {MinSize: 2, MaxSize: 4, DesiredSize: 2}
      Subnets: [subnet-0a1b2c3d4e5f60001, subnet-0a1b2c3d4e5f60002]
"""
BROKEN_PIPELINE = """\
Resources:
  Artifacts:
    Type: AWS::S3::Bucket
    Properties: {BucketName: !Ref NoSuchParameter}
"""


def write(files):
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)


def list_totals(run, *arguments):
    done = run("cost", *arguments, "--format", "json")
    assert done.code == 0, done.err
    documents = done.out.splitlines() if done.out.startswith('{"') else [done.out]
    return [json.loads(text)["total"] for text in documents]


@pytest.mark.long
@pytest.mark.parametrize("part", ["eks/added.yaml", "eks/groups/jobs.yaml"])
def test_a_config_with_only_node_groups_adds_to_its_cluster(run, part):
    write({"whole.yaml": EKSCTL + JOBS, "eks/cluster.yaml": EKSCTL, part: JOBS_CONFIG})
    total = list_totals(run, "whole.yaml")
    assert list_totals(run, "eks") == list_totals(run, part, "eks/cluster.yaml") == total
    assert f"{part}:12" in run("check", "eks").out  # NODE-013, at disableIMDSv1
    plan = json.loads(run("upgrade", "eks", "--to", "1.35", "--format", "json").out)
    assert "jobs" in [step["name"] for step in plan["manual_steps"]]
    assert "+++ b/eks/cluster.yaml" in plan["steps"][0]["diff"]
    run("import", "eks", "-o", "design.yaml")
    assert list_totals(run, "design.yaml") == total
    assert "name: jobs" in run("export", "eksctl", "design.yaml").out


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    "other",
    [
        JOBS_CONFIG.replace("shop", "blog"),
        JOBS_CONFIG.replace("eu-west-1", "eu-west-2"),
        JOBS_CONFIG.replace("jobs", "web"),
        JOBS_CONFIG + "iam: {withOIDC: true}\n",
    ],
    ids=["name", "region", "same group", "cluster settings"],
)
def test_any_other_config_stays_a_cluster(run, other):
    write({"eks/cluster.yaml": EKSCTL, "eks/other.yaml": other})
    assert len(list_totals(run, "eks")) == 2


@pytest.mark.slow
def test_stacks_that_are_named_together_are_one_cluster(run):
    write({"eks/a.yaml": CLUSTER_STACK, "eks/b.yaml": NODE_STACK, "other.yaml": EKSCTL})
    (total,) = list_totals(run, "eks")
    assert list_totals(run, "eks/b.yaml", "other.yaml", "eks/a.yaml")[1:] == [total]
    report = json.loads(run("check", "eks/a.yaml", "eks/b.yaml", "--format", "sarif").out)
    folder = json.loads(run("check", "eks", "--format", "sarif").out)
    assert len(report["runs"][0]["results"]) == len(folder["runs"][0]["results"])


@pytest.mark.slow
def test_an_unrelated_template_is_named_and_fails_nothing(run):
    write({"eks/a.yaml": CLUSTER_STACK, "eks/b.yaml": NODE_STACK})
    write({"eks/pipeline.yaml": BROKEN_PIPELINE})
    done = run("check", "eks")
    assert done.code == 0
    assert "eks/pipeline.yaml is not read" in done.err
    assert run("check", "eks/pipeline.yaml").code != 0


@pytest.mark.slow
def test_joined_stacks_are_never_written_into_one_file(run):
    files = {"repo/eks/a.yaml": CLUSTER_STACK, "repo/eks/z.yaml": EKSCTL.replace("shop", "blog")}
    files["repo/nodes/b.yaml"] = NODE_STACK
    write(files)
    done = run("fix", "repo", "--cluster", "shop", "--rule", "OBS-001", "--in-place")
    assert "repo/nodes/b.yaml is not fixed" in done.err
    edited = Path("repo/eks/a.yaml").read_text()
    assert "Logging" in edited
    assert "Nodegroup" not in edited
    assert Path("repo/nodes/b.yaml").read_text() == NODE_STACK


@pytest.mark.slow
@pytest.mark.parametrize("name", ["cluster.yaml", "jobs.yaml"])
def test_cluster_option_selects_one_of_the_joined_files(run, name):
    write({"eks/cluster.yaml": EKSCTL, "eks/jobs.yaml": JOBS_CONFIG})
    assert list_totals(run, "eks", "--cluster", name) == list_totals(run, f"eks/{name}")
    done = run("advise", "eks", "--cluster", name, "--rule", "OBS-001")
    assert f"+++ b/eks/{name}" in done.out


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("key", ["eks/{}", "eks#{}"])
@pytest.mark.parametrize("inputs", [["eks"], ["./eks/cluster.yaml", "eks/jobs.yaml"]], ids=str)
def test_a_baseline_of_separate_files_holds_for_the_joined_cluster(run, key, inputs):
    without_zones = re.sub(r"availabilityZones:.*", "iam: {withOIDC: true}", EKSCTL)
    write({"eks/cluster.yaml": without_zones, "eks/jobs.yaml": JOBS_CONFIG})
    entries = [
        ("cluster.yaml", "EKSCTL-101", "availabilityZones"),
        ("jobs.yaml", "NODE-013", "nodes.pools[].imds.tokens"),
        ("jobs.yaml", "OBS-001", "control_plane.logs"),  # the finding is in the other file
    ]
    findings = [{"design": key.format(n), "rule": rule, "path": path} for n, rule, path in entries]
    baseline = {"format": "k8s-advisor baseline", "version": 1, "findings": findings}
    write({"known.json": json.dumps(baseline)})
    done = run("check", *inputs, "--baseline", "known.json", "--format", "json")
    assert {known["rule"] for known in json.loads(done.out)["known"]} == {"EKSCTL-101", "NODE-013"}
    assert "no longer occur" not in done.err


def test_the_baseline_of_joined_files_does_not_depend_on_their_spelling(run):
    write({"eks/cluster.yaml": EKSCTL, "eks/jobs.yaml": JOBS_CONFIG})
    run("check", "./eks/cluster.yaml", "./eks/jobs.yaml", "--write-baseline", "known.json")
    findings = json.loads(Path("known.json").read_text())["findings"]
    assert {entry["design"] for entry in findings} == {"eks/cluster.yaml"}
