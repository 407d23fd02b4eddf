"""``upgrade``: the plan on paper, one step made, all steps written, deadlines of a fleet."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml

from tests.cli.conftest import DESIGN, Run
from tests.support.running_clusters import EKS_1_31, KOPS_1_30
from tests.support.step_scripts import find_scripts, read_scripts
from tests.unit.formats.kube_aws.test_import import CLUSTER as KUBE_AWS


@pytest.fixture
def files(tmp_path: Path) -> Path:
    (tmp_path / "kops.yaml").write_text(KOPS_1_30)
    (tmp_path / "eks.yaml").write_text(EKS_1_31)
    return tmp_path


@pytest.mark.slow
def test_the_plan_of_a_kops_cluster(run: Run, files: Path) -> None:
    done = run("upgrade", "-v", "kops.yaml")
    assert done.code == 0, done.err
    flat = " ".join(done.out.split())
    for said in (
        (
            "7 steps and 1 intermediate stop (no version change), "
            "using 2 kops releases (1.33.2, 1.37.0)"
        ),
        "Kubernetes 1.30 has had no upstream patches since 2025-07-15 (17 months)",
        "44 hours of work, against 40 for a new cluster",
        "clusterAutoscaler.image",
        "kops rolling-update cluster --yes",
        "this rolling update installs 3.5.35.",
        "At one step per week, the upgrade finishes on 2027-02-05.",
    ):
        assert said in flat, said
    script = find_scripts(done.out)[0].read_text()
    assert "kops rolling-update cluster --name web.example.com" in script
    assert "kops reconcile" not in flat + script


@pytest.mark.long
def test_the_plan_of_an_eks_cluster_that_aws_moves(run: Run, files: Path) -> None:
    done = run("upgrade", "-v", "eks.yaml", "--to", "1.37")
    flat = " ".join(done.out.split())
    assert "START NOW. Extended support for 1.31 ended on 2026-11-26, 22 days ago." in flat
    assert "adds $365/month" in flat
    assert "eksctl create nodegroup --include system-al2023" in flat
    scripts = read_scripts(done.out)
    assert "eksctl create nodegroup -f eks.yaml --include system-al2023" in scripts
    assert "--name system-al2023 --kubernetes-version 1.35" in scripts


@pytest.mark.slow
def test_a_cluster_without_extended_support_is_not_told_of_its_fee(run: Run) -> None:
    text = EKS_1_31.replace("1.31", "1.34") + "upgradePolicy: {supportType: STANDARD}\n"
    Path("standard.yaml").write_text(text)
    flat = " ".join(run("upgrade", "standard.yaml").out.split())
    assert "START NOW. Standard support for 1.34 ended on 2026-12-02, 16 days ago." in flat
    assert "$365" not in flat


def test_an_unset_version_is_not_explained_by_itself(run: Run) -> None:
    Path("unset.yaml").write_text(
        "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\n"
        "metadata: {name: shop, region: eu-west-1}\n"
    )
    assert "does not state the Kubernetes version.\n" in run("upgrade", "unset.yaml").err


@pytest.mark.long
def test_a_cluster_of_2018_gets_the_move_and_on_demand_the_steps(run: Run) -> None:
    done = run("upgrade", "-v", "2018-kops", "--to", "1.36")
    assert done.code == 1
    assert "DO NOT UPGRADE IN PLACE." in done.out
    assert "aws ec2 create-snapshot" in done.out
    assert "Step 26" in run("upgrade", "-v", "2018-kops", "--to", "1.36", "--walk").out


@pytest.mark.long
def test_one_step_is_made_in_place_and_the_next_plan_begins_there(run: Run, files: Path) -> None:
    done = run("upgrade", "kops.yaml", "--step", "1", "--in-place")
    assert done.code == 0, done.err
    assert "Changes: Kubernetes 1.30 to 1.31\nEffects: all nodes are replaced" in done.err
    first = next(yaml.safe_load_all((files / "kops.yaml").read_text()))["spec"]
    assert first["kubernetesVersion"] == "1.31.14"
    assert first["networking"] == {"cilium": {}}
    again = json.loads(run("upgrade", "kops.yaml", "--format", "json").out)
    assert again["from"] == "1.31.14"
    assert not [each for each in again["before"] if each["made_in_step"]]
    refused = run("upgrade", "kops.yaml", "--step", "3", "--in-place")
    assert refused.code == 2
    assert "the earlier steps have not been applied" in refused.err


@pytest.mark.slow
def test_all_steps_go_into_a_folder_with_a_readme(run: Run, files: Path) -> None:
    assert run("upgrade", "kops.yaml", "-o", "way").code == 0
    names = sorted(each.name for each in (files / "way").iterdir())
    assert names[:4] == [".gitignore", ".k8s-advisor-files", "01-1.31.sh", "01-1.31.yaml"]
    assert "04-stop-1.33.yaml" in names
    readme = (files / "way" / "README.md").read_text()
    assert all(
        f"kops replace -f {n}" in readme for n in names if n.endswith(".yaml") and "stop" not in n
    )


@pytest.mark.slow
def test_manifests_are_searched_and_one_that_is_no_yaml_stops_nothing(
    run: Run, files: Path
) -> None:
    folder = files / "manifests"
    folder.mkdir()
    old = "apiVersion: batch/v1beta1\nkind: CronJob\nmetadata: {name: nightly}\n"
    (folder / "job.yaml").write_text(old)
    (folder / "chart.yaml").write_text("{{ if .Values.a }}: [\n")
    (folder / "latin.yaml").write_bytes(b"a: \xe4\n")
    done = run("upgrade", "kops.yaml", "--manifests", "manifests", "--format", "json")
    answer = json.loads(done.out)
    [found] = answer["manifests"]
    assert (found["line"], found["use"], found["removed_in"]) == (1, "batch/v1 CronJob", "1.25")
    assert len(answer["unreadable"]) == 2


def test_deadlines_of_a_folder_as_a_calendar(run: Run, files: Path) -> None:
    done = run("upgrade", "--calendar", ".", "--format", "icalendar")
    assert done.out.startswith("BEGIN:VCALENDAR\r\n")
    assert done.out.count("BEGIN:VEVENT") == 3
    assert all(len(line.encode()) <= 75 for line in done.out.split("\r\n"))
    table = run("upgrade", "--calendar", "kops.yaml", "eks.yaml").out
    assert "2025-11-26  passed  eks.yaml" in table
    assert "$365/month" in table


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "why"),
    [
        (["kops.yaml", "--in-place"], "--step"),
        (["kops.yaml", "eks.yaml"], "one FILE"),
        (["kops.yaml", "--to", "1.20"], "Cannot downgrade from Kubernetes 1.30.4 to 1.20"),
        (["kops.yaml", "--format", "icalendar"], "--calendar"),
        (["kops.yaml", "--step", "99"], "the last step is 8"),
    ],
)
def test_what_cannot_be_done_is_said(run: Run, files: Path, words: list[str], why: str) -> None:
    done = run("upgrade", *words)
    assert done.code == 2
    assert why in done.err


@pytest.mark.slow
def test_a_template_gets_a_new_group_where_the_old_one_cannot_change(
    run: Run, tmp_path: Path
) -> None:
    (tmp_path / "web.yaml").write_text(
        "AWSTemplateFormatVersion: '2010-09-09'\n"
        "Parameters: {Subnets: {Type: 'List<AWS::EC2::Subnet::Id>'}}\n"
        "Resources:\n  Cluster:\n    Type: AWS::EKS::Cluster\n    Properties:\n      Name: web\n"
        '      Version: "1.33"\n      RoleArn: arn:aws:iam::123456789012:role/eks\n'
        "      ResourcesVpcConfig: {SubnetIds: !Ref Subnets}\n"
        "  Nodes:\n    Type: AWS::EKS::Nodegroup\n    Properties:\n"
        "      ClusterName: !Ref Cluster\n      NodegroupName: web\n"
        "      NodeRole: arn:aws:iam::123456789012:role/nodes\n      AmiType: AL2_x86_64\n"
        "      ScalingConfig: {MinSize: 2, MaxSize: 4, DesiredSize: 2}\n"
        "      Subnets: !Ref Subnets\n"
    )
    done = run("upgrade", "web.yaml", "--step", "1")
    assert '+      Version: "1.34"' in done.out
    assert "+      NodegroupName: web-al2023" in done.out


def test_the_way_off_a_retired_tool_is_advice(run: Run, tmp_path: Path) -> None:
    (tmp_path / "old.yaml").write_text(KUBE_AWS)
    done = run("upgrade", "old.yaml")
    assert done.code == 2
    assert "k8s-advisor fix old.yaml" in done.err


@pytest.mark.slow
def test_a_design_overrides_the_hours_of_a_step(run: Run, tmp_path: Path) -> None:
    design = yaml.safe_load(DESIGN) | {
        "kubernetes": {"version": "1.35"},
        "assumptions": {"cost": {"upgrade.hours_per_step": 17}},
    }
    (tmp_path / "design.yaml").write_text(yaml.safe_dump(design))
    done = run("upgrade", "design.yaml", "--to", "1.36")
    assert "17 hours of work" in " ".join(done.out.split())
