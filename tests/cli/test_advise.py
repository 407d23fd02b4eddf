"""``advise``: the smallest change of a file that clears its errors, as a diff."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml

from advisor.errors import ExitCode
from advisor.formats.editing.diff import unified_diff
from advisor.model import paths
from advisor.store.designs import DesignStore
from tests.cli.conftest import Run
from tests.cli.test_import import CLUSTER
from tests.support.eksctl_shapes import shape
from tests.support.old_manifests import old_manifests
from tests.support.step_scripts import read_scripts
from tests.unit.formats.kube_aws.test_import import CLUSTER as KUBE_AWS


@pytest.fixture
def weave(tmp_path: Path) -> Path:
    path = tmp_path / "weave.yaml"
    text = CLUSTER.replace("    cilium:\n      enableNodePort: true\n", "    weave: {}  # 2017\n")
    path.write_text(text)
    return path


def changed(diff: str) -> list[str]:
    return [
        line for line in diff.splitlines() if line[:1] in "+-" and line[:3] not in ("+++", "---")
    ]


@pytest.mark.long
def test_a_diff_of_the_own_file(run: Run, weave: Path) -> None:
    before = weave.read_text()
    done = run("advise", "weave.yaml", "--rule", "NET-016")
    assert done.code == 0
    assert done.out.startswith("--- a/weave.yaml\n+++ b/weave.yaml\n@@ ")
    assert changed(done.out) == [
        "-    weave: {}  # 2017",
        "+    cilium:",
        "+      enableNodePort: true",
    ]
    assert "NET-016  CNI is no longer supported by kops" in done.err
    assert "network.cni" not in done.err
    assert (
        "CNI plugin: weave -> cilium" in run("advise", "weave.yaml", "--rule", "NET-016", "-v").err
    )
    assert "No fixes; 1 edit that a running cluster does not get." in done.err
    assert weave.read_text() == before


def test_a_diff_has_the_lines_that_patch_sees() -> None:
    before = "a: 1  # one\u2028two\rthree\nb: 2\nc: 3"
    lines = unified_diff("shop.yaml", before, before.replace("b: 2", "b: 4")).split("\n")
    assert lines[3:] == [
        " a: 1  # one\u2028two\rthree",
        "-b: 2",
        "+b: 4",
        " c: 3",
        "\\ No newline at end of file",
        "",
    ]


UNENCRYPTED = shape("self-managed").replace(
    "    privateNetworking: true\n", "    privateNetworking: true\n    volumeEncrypted: false\n"
)
EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata:
  name: shop
  region: eu-central-1
  version: "1.36"
managedNodeGroups:
  - name: workers
    instanceType: m5.large  # ours
    minSize: 3
    maxSize: 6
    privateNetworking: true
"""


@pytest.mark.long
def test_a_version_is_raised_only_when_its_rule_is_named(run: Run, tmp_path: Path) -> None:
    (tmp_path / "old.yaml").write_text(EKSCTL.replace("1.36", "1.31"))
    assert run("advise", "old.yaml").out == ""
    done = run("advise", "old.yaml", "--rule", "UPG-001")
    assert changed(done.out) == ['-  version: "1.31"', '+  version: "1.32"']


@pytest.mark.slow
def test_a_misspelt_key_is_written_as_it_was_meant(run: Run, tmp_path: Path) -> None:
    (tmp_path / "typo.yaml").write_text(EKSCTL.replace("instanceType:", "instanceTyp:"))
    done = run("advise", "typo.yaml")
    assert done.code == 0
    assert changed(done.out) == [
        "-    instanceTyp: m5.large  # ours",
        "+    instanceType: m5.large  # ours",
    ]
    assert 'EKSCTL-003: Renamed the key "instanceTyp" on line 9 to "instanceType".' in done.err
    told = json.loads(run("advise", "typo.yaml", "--format", "json").out)
    assert told["renamed_keys"] == [
        {"rule": "EKSCTL-003", "line": 9, "old": "instanceTyp", "new": "instanceType"}
    ]


@pytest.mark.slow
def test_a_key_that_is_dropped_in_silence_is_a_warning(run: Run, tmp_path: Path) -> None:
    (tmp_path / "typo.yaml").write_text(CLUSTER.replace("sshAccess", "sshAcces"))
    assert run("advise", "typo.yaml").out == ""
    done = run("advise", "typo.yaml", "--warnings")
    assert "KOPS-002" in done.err
    assert changed(done.out) == ["-  sshAcces: []", "+  sshAccess: []"]


@pytest.mark.slow
def test_a_dropped_key_is_mended_where_errors_go_with_it(run: Run, tmp_path: Path) -> None:
    (tmp_path / "typo.yaml").write_text(CLUSTER.replace("networkCIDR", "networkCIRD"))
    done = run("advise", "typo.yaml")
    assert done.code == 0
    line = CLUSTER.partition("networkCIDR")[0].count("\n") + 1
    assert f'"networkCIRD" on line {line} to "networkCIDR"' in done.err.replace("\n", " ")
    assert len(changed(done.out)) == 2


@pytest.mark.slow
def test_errors_of_the_file_that_stay_say_what_to_write(run: Run, tmp_path: Path) -> None:
    text = EKSCTL.replace("privateNetworking: true", 'privateNetworking: "yes"')
    (tmp_path / "wrong.yaml").write_text(text)
    done = run("advise", "wrong.yaml")
    assert done.code == ExitCode.FINDINGS
    assert "wrong.yaml:12" in done.err
    assert "Remediation: Change the value to true or false." in done.err


@pytest.mark.long
def test_warnings_of_the_file_that_stay_are_named_where_warnings_are_asked_for(
    run: Run, tmp_path: Path
) -> None:
    (tmp_path / "drawn.yaml").write_text(EKSCTL)
    assert "EKSCTL-101" not in run("advise", "drawn.yaml").err
    done = run("advise", "drawn.yaml", "--warnings")
    assert "EKSCTL-101" in done.err
    assert "Remediation: List the AZs to use in availabilityZones." in done.err
    assert "warning remaining in the file" in done.err.replace("warnings", "warning")


@pytest.mark.slow
def test_karpenter_stays_where_the_file_does_not_show_its_pools(run: Run, tmp_path: Path) -> None:
    (tmp_path / "karpenter.yaml").write_text(shape("karpenter"))
    done = run("advise", "karpenter.yaml", "--warnings")
    assert "NODE-045" not in done.err, "what it scales is not in the file"
    assert not any("karpenter" in line for line in changed(done.out))


@pytest.mark.long
def test_what_the_tool_would_refuse_beside_the_rest_of_the_file_is_not_done(
    run: Run, tmp_path: Path, home: Path
) -> None:
    (tmp_path / "rights.yaml").write_text(UNENCRYPTED + "iam: {withOIDC: true}\n")
    run("import", "rights.yaml")
    store = DesignStore(home)
    shop = store.load("shop").design
    answers = {f"nodes.pools[{pool.name}].pods_need_imds": False for pool in shop.nodes.pools}
    store.save("shop", paths.replace(shop, answers), overwrite=True)
    done = run("advise", "shop", "--rule", "NODE-014", "--rule", "STO-009")
    assert "eksctl would reject the edited file (EKSCTL-310)" in " ".join(done.err.split())
    assert "disablePodIMDS" not in done.out, "withAddonPolicies stands in the group"


@pytest.mark.slow
def test_a_disk_gets_the_size_that_eksctl_wants_beside_its_encryption(
    run: Run, tmp_path: Path
) -> None:
    (tmp_path / "open.yaml").write_text(UNENCRYPTED)
    done = run("advise", "open.yaml", "--rule", "STO-009")
    assert "+    volumeSize: 80" in changed(done.out)
    assert "EKSCTL-302" not in done.err


@pytest.mark.long
def test_a_named_rule_is_fixed_although_the_account_default_is_unknown(
    run: Run, tmp_path: Path
) -> None:
    (tmp_path / "unset.yaml").write_text(shape("self-managed"))
    done = run("advise", "unset.yaml", "--rule", "STO-009")
    assert "+    volumeEncrypted: true" in changed(done.out)
    assert "volumeEncrypted" not in run("advise", "unset.yaml", "--warnings").out


@pytest.mark.slow
def test_logs_that_are_kept_are_kept(run: Run, tmp_path: Path) -> None:
    types = "cloudWatch: {clusterLogging: {enableTypes: [audit, scheduler]}}\n"
    (tmp_path / "logs.yaml").write_text(EKSCTL + types)
    done = run("advise", "logs.yaml", "--rule", "OBS-001")
    assert "enableTypes: [audit, scheduler, api, authenticator]" in done.out


@pytest.mark.long
def test_json_stays_json(run: Run, tmp_path: Path) -> None:
    tree = yaml.safe_load(EKSCTL.replace("1.36", "1.31"))
    (tmp_path / "old.json").write_text(json.dumps(tree, indent=2))
    assert run("advise", "old.json", "--rule", "UPG-001", "--in-place").code == 0
    tree["metadata"]["version"] = "1.32"
    assert (tmp_path / "old.json").read_text() == json.dumps(tree, indent=2)


@pytest.mark.slow
def test_nothing_to_change(run: Run, tmp_path: Path) -> None:
    (tmp_path / "good.yaml").write_text(CLUSTER)
    done = run("advise", "good.yaml")
    assert (done.code, done.out) == (0, "")
    assert "The file needs no automatic changes." in done.err


@pytest.mark.long
def test_in_place_and_elsewhere(run: Run, weave: Path, tmp_path: Path) -> None:
    assert run("advise", "weave.yaml", "--rule", "NET-016", "-o", "better.yaml").code == 0
    better = (tmp_path / "better.yaml").read_text()
    assert better == CLUSTER
    done = run("advise", "weave.yaml", "--rule", "NET-016", "--in-place")
    assert "To undo, run: k8s-advisor designs restore weave.yaml" in done.err
    assert weave.read_text() == better
    assert run("check", "weave.yaml").code == 0


@pytest.mark.slow
def test_as_json(run: Run, weave: Path) -> None:
    del weave
    data = json.loads(run("advise", "weave.yaml", "--rule", "NET-016", "--format", "json").out)
    assert [each["rule"] for each in data["fixed"]] == ["NET-016"]
    assert data["diff"].startswith("--- a/weave.yaml")
    assert data["file_errors"] == []


@pytest.mark.slow
def test_a_finding_by_name(run: Run, weave: Path) -> None:
    del weave
    done = run("advise", "weave.yaml", "--rule", "CP-033")
    assert done.out == ""
    assert "Findings to fix manually" in done.err


@pytest.mark.slow
def test_errors_that_need_a_decision_are_left(run: Run, tmp_path: Path) -> None:
    text = CLUSTER.replace("    kops.k8s.io/cluster: ha-kops\n", "    team: a\n", 1)
    (tmp_path / "left.yaml").write_text(text)
    done = run("advise", "left.yaml")
    assert done.code == ExitCode.FINDINGS
    assert "1 error remaining in the file" in done.err


@pytest.mark.long
def test_an_imported_design(run: Run, home: Path, weave: Path) -> None:
    del home
    run("import", "weave.yaml", "--name", "shop")
    done = run("advise", "shop", "--rule", "NET-016")
    assert "-    weave: {}  # 2017" in done.out
    assert weave.read_text().count("weave") == 1
    assert "shop.yaml in place." in run("advise", "shop", "--in-place").err


@pytest.mark.parametrize(
    ("arguments", "says"),
    [
        (["advise", "ha-kops"], "k8s-advisor fix ha-kops"),
        (
            ["advise", "weave.yaml", "--in-place", "-o", "x.yaml"],
            "Cannot combine --in-place with --output",
        ),
        (["advise", "weave.yaml", "--rule", "XX-999"], "XX-999"),
    ],
)
def test_refusals(run: Run, weave: Path, arguments: list[str], says: str) -> None:
    del weave
    done = run(*arguments)
    assert done.code == ExitCode.USAGE
    assert says in done.err


@pytest.mark.slow
def test_what_a_live_cluster_cannot_do_in_one_step_is_said(run: Run, tmp_path: Path) -> None:
    old = tmp_path / "old.yaml"
    old.write_text(
        "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\n"
        'metadata: {name: old, region: eu-west-1, version: "1.29"}\n'
        "managedNodeGroups:\n  - {name: workers, instanceType: m5.large, desiredCapacity: 3}\n",
        encoding="utf-8",
    )
    done = run("advise", str(old))
    assert (done.code, done.out) == (ExitCode.FINDINGS, "")
    assert "plan it with k8s-advisor upgrade" in " ".join(done.err.split())


def test_of_a_retired_tool_the_way_off_is_shown(run: Run, tmp_path: Path) -> None:
    (tmp_path / "old.yaml").write_text(KUBE_AWS)
    done = run("advise", "old.yaml")
    assert done.code == 0
    assert "Migration proposal" in done.out
    assert "Design changes for kops" in done.out
    assert "Design changes for eksctl" in done.out
    data = json.loads(run("advise", "old.yaml", "--format", "json", "--to", "kops").out)
    assert list(data["changes"]) == ["kops"]
    assert {"path": "etcd.topology", "old": "dedicated", "new": "stacked"} in data["changes"][
        "kops"
    ]


@pytest.mark.slow
def test_of_a_retired_tool_the_successor_is_written(run: Run, tmp_path: Path) -> None:
    (tmp_path / "old.yaml").write_text(KUBE_AWS)
    done = run("advise", "old.yaml", "--to", "eksctl", "-o", "new.yaml")
    assert (done.code, "Saved" in done.err) == (0, True)
    assert "tool: eksctl" in (tmp_path / "new.yaml").read_text()
    assert run("import", "old.yaml").code == 0
    assert "Migration proposal" in run("advise", "shop").out, "of the saved design, too"


@pytest.mark.parametrize("options", [("--in-place",), ("-o", "x.yaml"), ("--warnings",)])
def test_of_a_retired_tool_nothing_is_changed(
    run: Run, tmp_path: Path, options: tuple[str, ...]
) -> None:
    (tmp_path / "old.yaml").write_text(KUBE_AWS)
    done = run("advise", "old.yaml", *options)
    assert done.code == ExitCode.USAGE
    assert "--to" in done.err


def test_to_another_tool_is_for_a_retired_one(run: Run, weave: Path) -> None:
    assert run("advise", "weave.yaml", "--to", "kops").code == ExitCode.USAGE


TEMPLATE = """\
AWSTemplateFormatVersion: "2010-09-09"
Parameters:
  Subnets: {Type: "List<AWS::EC2::Subnet::Id>", Default: "subnet-1,subnet-2"}
Resources:
  Cluster:  # its nodes stand in another stack
    Type: AWS::EKS::Cluster
    Properties:
      Name: shop
      Version: "1.36"
      RoleArn: arn:aws:iam::123456789012:role/eks
      ResourcesVpcConfig: {SubnetIds: !Ref Subnets}
"""


OWN_NODES = """\
  Machines:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateData:
        ImageId: "{{resolve:ssm:/aws/service/eks/optimized-ami/1.36/amazon-linux-2/image_id}}"
        InstanceType: m6i.large
        UserData: {Fn::Base64: "/etc/eks/bootstrap.sh shop"}
  Nodes:
    Type: AWS::AutoScaling::AutoScalingGroup
    Properties:
      MinSize: "2"
      MaxSize: "2"
      VPCZoneIdentifier: !Ref Subnets
      LaunchTemplate: {LaunchTemplateId: !Ref Machines, Version: "1"}
      Tags: [{Key: kubernetes.io/cluster/shop, Value: owned, PropagateAtLaunch: true}]
"""


@pytest.mark.long
def test_advice_that_the_file_cannot_take_is_given_all_the_same(run: Run, tmp_path: Path) -> None:
    (tmp_path / "shop.yaml").write_text(TEMPLATE + OWN_NODES)
    done = run("advise", "shop.yaml")
    assert (done.code, done.out) == (ExitCode.FINDINGS, "")
    assert "NODE-015" in done.err
    assert "Cannot apply the changes to the file: Cannot update the CloudFormation" in done.err
    told = json.loads(run("advise", "shop.yaml", "--format", "json").out)
    assert told["unwritten"].startswith("Cannot update the CloudFormation template")
    assert told["fixed"] == []
    [unfixed] = [entry for entry in told["left"] if entry["rule"] == "NODE-015"]
    assert unfixed["manual_fix"]["changes"][0]["new"] == "al2023"


@pytest.mark.long
def test_what_the_file_can_take_is_in_the_diff_beside_what_it_cannot(
    run: Run, tmp_path: Path
) -> None:
    (tmp_path / "shop.yaml").write_text(TEMPLATE + OWN_NODES)
    done = run("advise", "shop.yaml", "--rule", "NODE-015", "--rule", "OBS-001")
    assert done.code == ExitCode.FINDINGS
    assert "+      Logging:" in done.out
    assert "Not fixed: Cannot update the CloudFormation template" in done.err


@pytest.mark.slow
def test_a_template_of_a_cluster_alone_may_have_its_nodes_elsewhere(
    run: Run, tmp_path: Path
) -> None:
    (tmp_path / "shop.yaml").write_text(TEMPLATE)
    findings = json.loads(run("check", "shop.yaml", "--format", "json").out)["findings"]
    errors = {each["rule"]: each["state"] for each in findings if each["severity"] == "error"}
    assert errors["NODE-051"] == "not-evaluated"
    assert "fires" not in errors.values()
    done = run("advise", "shop.yaml")
    assert (done.code, done.out) == (ExitCode.OK, "")
    assert "The file needs no automatic changes." in done.err


# Clusters that run


def _group(tmp_path: Path, group: str, version: str = "1.32") -> Path:
    path = tmp_path / "web.yaml"
    text = EKSCTL.partition("managedNodeGroups")[0].replace("1.36", version)
    path.write_text(text + group)
    return path


@pytest.mark.long
def test_a_group_that_runs_gets_another_one_beside_it(run: Run, tmp_path: Path) -> None:
    _group(
        tmp_path,
        "managedNodeGroups:\n- {name: web, amiFamily: AmazonLinux2, instanceType: m6i.large}\n",
    )
    done = run("advise", "web.yaml")
    assert "name: web-al2023, amiFamily: AmazonLinux2023" in done.out
    assert "eksctl create nodegroup -f web.yaml --include web-al2023" in read_scripts(done.err)
    assert "--name web" in done.err
    told = json.loads(run("advise", "web.yaml", "--format", "json").out)
    [change] = told["fixed"][0]["changes"]
    assert change["how"] == "needs a new group of machines beside the old one"


@pytest.mark.slow
def test_an_image_of_ones_own_stays_with_its_system(run: Run, tmp_path: Path) -> None:
    _group(
        tmp_path,
        "nodeGroups:\n- {name: hard, ami: ami-0a1b2c3d4e5f60718, amiFamily: AmazonLinux2,"
        " overrideBootstrapCommand: /etc/eks/bootstrap.sh shop}\n",
    )
    done = run("advise", "web.yaml")
    assert (done.code, done.out) == (ExitCode.FINDINGS, "")
    assert "the file pins the AMI ami-0a1b2c3d4e5f60718" in " ".join(done.err.split())


def _kops(tmp_path: Path, *changes: tuple[str, str]) -> None:
    text = CLUSTER
    for old, new in changes:
        assert old in text, old
        text = text.replace(old, new)
    (tmp_path / "web.yaml").write_text(text)


@pytest.mark.long
def test_kubernetes_goes_one_minor_or_is_left_to_upgrade(run: Run, tmp_path: Path) -> None:
    _kops(tmp_path, ('kubernetesVersion: "1.36.8"', 'kubernetesVersion: "1.30.8"'))
    done = run("advise", "web.yaml", "--rule", "UPG-005")
    assert changed(done.out) == [
        '-  kubernetesVersion: "1.30.8"',
        '+  kubernetesVersion: "1.31.14"',
    ]
    _kops(tmp_path, ('kubernetesVersion: "1.36.8"', 'kubernetesVersion: "1.28.8"'))
    done = run("advise", "web.yaml")
    assert (done.code, done.out) == (ExitCode.FINDINGS, "")
    assert "plan it with k8s-advisor upgrade" in " ".join(done.err.split())


@pytest.mark.long
def test_what_docker_was_told_is_told_containerd(run: Run, tmp_path: Path) -> None:
    docker = (
        "  docker:\n    registryMirrors: [https://mirror.example.org]\n"
        "    logOpt: [max-size=10m, max-file=5]\n    insecureRegistry: 10.0.0.0/8\n"
    )
    _kops(tmp_path, ("  cloudProvider: aws\n", f"  cloudProvider: aws\n{docker}"))
    done = run("advise", "web.yaml", "--in-place")
    spec = next(yaml.safe_load_all((tmp_path / "web.yaml").read_text()))["spec"]
    assert "docker" not in spec
    assert spec["containerd"]["registryMirrors"] == {"docker.io": ["https://mirror.example.org"]}
    assert spec["kubelet"]["containerLogMaxSize"] == "10Mi"
    assert done.code == ExitCode.FINDINGS
    assert (
        "Manual step: review these settings, which have no containerd equivalent: "
        "docker.insecureRegistry" in " ".join(done.err.split())
    )


@pytest.mark.slow
def test_masters_on_a_bid_price_lose_it(run: Run, tmp_path: Path) -> None:
    _kops(tmp_path, ("  role: ControlPlane\n", '  role: ControlPlane\n  maxPrice: "0.05"\n'))
    done = run("advise", "web.yaml")
    assert changed(done.out) == ['-  maxPrice: "0.05"'] * 3


@pytest.mark.long
def test_a_template_gives_a_changed_group_another_name(run: Run, tmp_path: Path) -> None:
    group = (
        "  Nodes:\n    Type: AWS::EKS::Nodegroup\n    Properties:\n"
        "      ClusterName: !Ref Cluster\n"
        "      NodegroupName: web\n      NodeRole: arn:aws:iam::123456789012:role/nodes\n"
        "      AmiType: AL2_x86_64\n      InstanceTypes: [m6i.large]\n"
        "      ScalingConfig: {MinSize: 2, MaxSize: 4, DesiredSize: 2}\n"
        "      Subnets: !Ref Subnets\n"
    )
    (tmp_path / "shop.yaml").write_text(TEMPLATE + group)
    done = run("advise", "shop.yaml", "--rule", "NODE-015")  # it lowers the IMDS hop limit
    assert "+      NodegroupName: web-al2023" in changed(done.out)


@pytest.mark.long
@pytest.mark.parametrize("first", range(20))
def test_advice_on_an_old_manifest_is_for_the_cluster_that_is_there(
    run: Run, tmp_path: Path, first: int
) -> None:
    for old in list(old_manifests())[first::20]:
        (tmp_path / "old.yaml").write_text(old.text)
        done = run("advise", "old.yaml")
        lines = changed(done.out)
        if old.minor < 30:
            assert done.code == ExitCode.FINDINGS, old.name
            assert "k8s-advisor upgrade" in " ".join(done.err.split()), old.name
        # The first kops release with each of these settings.
        for key, since in (("class:", 19), ("instanceMetadata:", 19), ("enableNodePort:", 15)):
            assert old.minor >= since or key not in "".join(lines), old.name
        if old.minor < 22:  # without its version, etcd would move to another default below 3.5
            assert not any("version:" in line for line in lines), old.name
        assert not any("kubernetesVersion" in line for line in lines), old.name
        assert not any("CIDR" in line for line in lines), old.name
