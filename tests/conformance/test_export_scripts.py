"""The scripts of a folder export pass shellcheck and behave correctly against fake tools."""

from __future__ import annotations

import re
import shlex
import subprocess
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import yaml

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.steps.blocks import list_definitions
from advisor.formats.steps.step import Procedure
from advisor.formats.writing import export
from advisor.upgrade.eks_commands import EksCommands
from tests.conformance.test_eks_readmes import MIRROR, VPN
from tests.support.exported_folders import (
    PRESET_TARGETS,
    ExportedFolder,
    answer_preset,
    list_text,
    read_values,
)
from tests.support.fake_tools.call import Call, ToolError
from tests.support.oracles import cfn_lint
from tests.support.pasting import join_block, read_blocks
from tests.support.programs import require_program
from tests.support.versions import KOPS_RELEASE, KUBERNETES, NEXT_KUBERNETES

pytestmark = pytest.mark.conformance

INSTALL = "addons/install.sh"
ONE_OF_EACH_KIND = (
    ("ha-kops", "kops"),
    ("ha-kops", "kubeadm"),
    ("ha-kops", "capa"),
    ("dev", "cloudformation"),
    ("eks-auto", "cloudformation"),
    ("eks-standard", "terraform"),
    ("spot-saver", "eksctl"),
    ("spot-saver", "capa"),
)
CASES = [
    pytest.param(*case, marks=() if case in ONE_OF_EACH_KIND else pytest.mark.long)
    for case in dict.fromkeys((*ONE_OF_EACH_KIND, *PRESET_TARGETS))
]
FURTHER_ANSWERS = {"eks-private": MIRROR | VPN}
EVERYTHING = {
    "storage.efs": True,
    "observability.metrics": "managed-prometheus",
    "identity.pod_identity": False,
    "identity.irsa": True,
}
CILIUM = {"network.cni": "cilium", "network.kube_proxy": "off"}
VERSION_CHECKS = [
    "kops version --short",
    "kubectl version --client",
    "helm version --short",
    "aws --version",
]
READS = re.compile(r"\S+ (--)?version|kubectl config |aws \S+ (describe|get|list|head)-")


@pytest.fixture
def folder(tmp_path: Path) -> ExportedFolder:
    return ExportedFolder(tmp_path, "kops", answer_preset("ha-kops"))


@pytest.mark.long(except_first=True)
@pytest.mark.needs("shellcheck")
@pytest.mark.parametrize(("name", "target"), CASES)
def test_shellcheck_finds_nothing(tmp_path: Path, name: str, target: str) -> None:
    path = ExportedFolder(tmp_path, target, answer_preset(name)).path
    command = [require_program("shellcheck"), "--external-sources", *path.rglob("*.sh")]
    done = subprocess.run(command, cwd=path, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout) == (0, "")


@pytest.mark.parametrize(("name", "target"), CASES)
def test_scripts_run_in_the_order_of_the_readme(tmp_path: Path, name: str, target: str) -> None:
    folder = ExportedFolder(tmp_path, target, answer_preset(name, FURTHER_ANSWERS.get(name)))
    readme = (folder.path / "README.md").read_text()
    scripts = re.findall(r"(?:^|&& )\./(\S+\.sh)", "\n".join(read_blocks(readme)), re.MULTILINE)
    install = ["preflight.sh", "prepare.sh", INSTALL, "smoke.sh"]
    if target in ("capa", "kubeadm"):
        assert scripts == [*install, "change.sh", "teardown.sh"]
    else:
        assert [*dict.fromkeys(scripts)] == ["apply.sh", "teardown.sh"]
    listed = folder.run("change.sh", "--list").output
    assert re.search(r"prepare the account\n.* the add-ons.* Test the cluster\n", listed, re.DOTALL)
    for script in (*install, "teardown.sh"):
        run = folder.run(script, typed=f"{name}\n")
        assert run.code == 0, (script, run.output)
        assert not re.search(r"\$\{[A-Z_]+\}|YOUR-", run.input + "\n".join(run.calls)), script
        for call in run.calls:
            assert not call.startswith(("helm up", "helm pull")) or " --version " in call
            if call.startswith(("kubectl", "helm up")):
                assert "context" in call or call == "kubectl version --client"


@pytest.mark.parametrize("target", ["terraform", "eksctl", "capa"])
def test_irsa_roles_and_optional_services_are_looked_up(tmp_path: Path, target: str) -> None:
    folder = ExportedFolder(tmp_path, target, answer_preset("eks-standard", EVERYTHING))
    assert folder.run("prepare.sh").code == 0
    run = folder.run(INSTALL)
    assert run.code == 0, run.output
    assert re.search(r"eks.amazonaws.com/role-arn: \"?looked-up", run.input)
    assert not re.search(r"\$\{[A-Z_]+\}", run.input)


@pytest.mark.parametrize(("name", "target"), CASES)
def test_another_clusters_context_is_refused(tmp_path: Path, name: str, target: str) -> None:
    folder = ExportedFolder(tmp_path, target, answer_preset(name, FURTHER_ANSWERS.get(name)))
    for script in ((INSTALL,), ("smoke.sh",), ("teardown.sh", "--yes")):
        run = folder.run(*script, FAKE_CLUSTER="other", FAKE_SERVER="https://other.test")
        assert run.code == 1
        assert "Nothing was changed" in run.output
        assert all(READS.match(call) for call in run.calls), run.calls


@pytest.mark.parametrize(
    ("name", "target", "changes"),
    [("ha-kops", "kops", {}), ("dev", "kubeadm", {}), ("spot-saver", "capa", EVERYTHING)],
)
def test_cfn_lint_accepts_the_shared_stacks(name: str, target: str, changes: dict) -> None:
    files = list_text(export(target, answer_preset(name, changes), bundled()))
    stacks = {file: cfn_lint(text) for file, text in files.items() if file.startswith("aws/")}
    assert stacks
    assert stacks == {file: [] for file in stacks}


def test_the_subnet_check_feeds_the_metric_of_its_alarm(monkeypatch: pytest.MonkeyPatch) -> None:
    import boto3
    import moto

    files = list_text(export("kops", answer_preset("ha-kops"), bundled()))
    resources = yaml.safe_load(files["aws/addons.yaml"])["Resources"]
    function, alarm = (resources[name]["Properties"] for name in ("SubnetCheck", "SubnetAlarm"))
    for key in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"):
        monkeypatch.setenv(key, "test")
    monkeypatch.setenv("AWS_DEFAULT_REGION", "eu-central-1")
    with moto.mock_aws():
        ec2 = boto3.client("ec2")
        vpc = ec2.create_vpc(CidrBlock="10.0.0.0/16")["Vpc"]["VpcId"]
        ec2.create_subnet(VpcId=vpc, CidrBlock="10.0.1.0/24")
        small = ec2.create_subnet(VpcId=vpc, CidrBlock="10.0.2.0/28")["Subnet"]["SubnetId"]
        for host in range(4, 14):  # 10 of the 11 usable addresses
            ec2.create_network_interface(SubnetId=small, PrivateIpAddress=f"10.0.2.{host}")
        for name, value in function["Environment"]["Variables"].items():
            monkeypatch.setenv(name, vpc if value == {"Ref": "VpcId"} else value)
        module: dict = {}
        exec(function["Code"]["ZipFile"], module)
        module["handler"]({}, None)
        now = datetime.now(UTC)
        (point,) = boto3.client("cloudwatch").get_metric_statistics(
            **{key: alarm[key] for key in ("Namespace", "MetricName", "Dimensions", "Period")},
            Statistics=[alarm["Statistic"]],
            StartTime=now - timedelta(minutes=2),
            EndTime=now + timedelta(minutes=2),
        )["Datapoints"]
    assert point["Minimum"] == pytest.approx(100 / 11)
    assert point["Minimum"] < alarm["Threshold"]


def test_install_stops_at_the_first_failure_and_resumes(tmp_path: Path) -> None:
    design = answer_preset("dev", {"network.encryption": "ipsec"})
    folder = ExportedFolder(tmp_path, "kubeadm", design)
    folder.run("prepare.sh")
    failed = folder.run(INSTALL, FAKE_FAILURE="--install metrics-server")
    assert failed.code == 1
    assert 'Stopped at "Metrics Server"' in failed.output
    assert failed.find("--install metrics-server") == [len(failed.calls) - 1]
    assert re.search(r"rfc4106\(gcm\(aes\)\) [0-9a-f]{40} 128", failed.input)

    again = folder.run(INSTALL)
    assert again.code == 0
    assert again.find("--install aws-load-balancer-controller")
    assert not again.find("create secret"), "a new IPsec key would cut the running nodes off"


def test_install_does_not_wait_again_after_a_timeout(folder: ExportedFolder) -> None:
    run = folder.run(INSTALL, FAKE_FAILURE="status deployment/coredns")
    assert run.code == 1
    assert run.find("status deployment/coredns") == [len(run.calls) - 1]


def test_install_runs_only_the_named_steps(folder: ExportedFolder) -> None:
    run = folder.run(INSTALL, "argo-cd")
    assert (run.code, len(run.find("helm upgrade")), run.find("velero")) == (0, 1, [])
    unknown = folder.run(INSTALL, "argo")
    assert (unknown.code, unknown.calls) == (1, [])


@pytest.mark.parametrize(
    ("target", "family", "alias"),
    [("terraform", "al2023", "al2023@v20260101"), ("capa", "bottlerocket", "bottlerocket@v1.55.0")],
)
def test_karpenter_gets_a_pinned_ami(tmp_path: Path, target: str, family: str, alias: str) -> None:
    design = answer_preset("spot-saver", {"nodes.pools[workers].image_family": family})
    run = ExportedFolder(tmp_path, target, design).run(INSTALL, "karpenter")
    assert run.code == 0, run.output
    assert re.findall(r"alias: \W?([\w@.]+)", run.input) == [alias]


def test_cilium_takes_over_the_pods_that_started_with_the_vpc_cni(tmp_path: Path) -> None:
    folder = ExportedFolder(tmp_path, "eksctl", answer_preset("spot-saver", CILIUM))
    pods = (
        "kube-system   ebs-csi-node-a   node-1    <none>   DaemonSet",
        "karpenter     karpenter-a      node-1    <none>   ReplicaSet",
        "kube-system   coredns-a        node-1    <none>   ReplicaSet",
        "kube-system   cilium-a         node-1    true     DaemonSet",
        "shop          web-a            fargate   <none>   ReplicaSet",
        "shop          debug            node-1    <none>   <none>",
    )
    run = folder.run(
        INSTALL,
        "cilium",
        FAKE_PODS="\n".join(pods),
        FAKE_CILIUM_NODES="node-1",
        FAKE_CILIUM_ENDPOINTS="kube-system   coredns-a",
    )
    assert run.code == 0, run.output
    assert re.findall(r"delete pod (\S+)", "\n".join(run.calls)) == [
        "ebs-csi-node-a",
        "karpenter-a",
    ]
    assert "Pod shop/debug is not on Cilium's network" in run.output
    steps = ("patch daemonset/aws-node", "helm upgrade", "status daemonset/cilium", "delete pod")
    positions = [run.find(step)[0] for step in steps]
    assert positions == sorted(positions)


def test_cilium_is_installed_if_cluster_api_removed_the_vpc_cni(tmp_path: Path) -> None:
    folder = ExportedFolder(tmp_path, "capa", answer_preset("eks-standard", CILIUM))
    run = folder.run(INSTALL, "cilium", FAKE_DAEMONSET="", FAKE_FAILURE="patch daemonset/")
    assert run.code == 0, run.output
    assert run.find("helm upgrade --install cilium")


def test_install_stops_if_a_lookup_finds_nothing(folder: ExportedFolder) -> None:
    run = folder.run(INSTALL)
    assert run.code == 1
    assert "Cannot look up CERTIFICATE_ARN" in run.output


def test_placeholders_stop_the_scripts_until_they_are_replaced(tmp_path: Path) -> None:
    design = presets.load("ha-kops")
    folder = ExportedFolder(tmp_path, "kops", design)
    placeholders = export("kops", design, bundled()).placeholders
    assert len(placeholders) == 6
    for script in ("preflight.sh", "prepare.sh", INSTALL):
        run = folder.run(script)
        assert run.code == 1
        version_checks = VERSION_CHECKS if script == "preflight.sh" else []
        assert run.calls == version_checks
        assert all(f"{each.title}:" in run.output for each in placeholders)
    for file in (each for each in folder.path.rglob("*") if each.is_file()):
        text = file.read_text()
        for number, each in enumerate(placeholders):
            text = text.replace(each.text, f"mine{number}.test")
        file.write_text(text)
    assert folder.run("preflight.sh").code == 0


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"FAKE_FOREIGN_BUCKET": "acme-state"}, "provisioner.state_store: bucket acme-state"),
        ({"EXPECTED_ACCOUNT_ID": "444455556666"}, "uses account 111122223333"),
        ({"FAKE_FAILURE": "aws sts"}, "no valid credentials"),
    ],
)
def test_preflight_reports_the_account(folder: ExportedFolder, variables, message: str) -> None:
    run = folder.run("preflight.sh", **variables)
    assert run.code == 1
    assert message in run.output
    assert all(READS.match(call) for call in run.calls)


@pytest.mark.parametrize(
    ("variable", "version", "message"),
    [
        (
            "FAKE_KOPS_VERSION",
            "1.35.1",
            f"kops is version 1.35. Install version {KOPS_RELEASE} or later.",
        ),
        ("FAKE_HELM_VERSION", "v3.7.2+g663a896", "helm is version 3.7. Install version 3.8"),
        ("FAKE_KUBECTL_VERSION", "v1.9.0", "kubectl is version 1.9."),
        ("FAKE_AWS_VERSION", "1.45.11", "aws is version 1.45."),
    ],
)
def test_preflight_rejects_an_old_tool(folder: ExportedFolder, variable, version, message) -> None:
    run = folder.run("preflight.sh", **{variable: version})
    assert run.code == 1
    assert f"FAILED   {message}" in run.output


def test_preflight_warns_about_a_version_that_it_cannot_read(folder: ExportedFolder) -> None:
    run = folder.run("preflight.sh", FAKE_HELM_VERSION="canary")
    assert run.code == 0
    assert "Cannot read the version of helm" in run.output


@pytest.mark.parametrize(
    ("version", "warns"), [("v1.34.3", True), (f"v{NEXT_KUBERNETES}.0", False)]
)
def test_preflight_warns_about_kubectl_skew(folder: ExportedFolder, version, warns) -> None:
    run = folder.run("preflight.sh", FAKE_KUBECTL_VERSION=version)
    warning = f"is not supported with Kubernetes {KUBERNETES}"
    assert (run.code, warning in run.output) == (0, warns)


def test_the_karpenter_upgrade_applies_only_crds(folder: ExportedFolder, tmp_path: Path) -> None:
    step = EksCommands("shop", ("--region", "eu-west-1")).upgrade_karpenter(
        "1.9.0", with_chart=True
    )
    commands = [*list_definitions(Procedure(), step.calls), *(c.format() for c in step.calls)]
    run = folder.run_shell(join_block(commands), TMPDIR=str(tmp_path))
    assert run.code == 0, run.output
    assert [crd["kind"] for crd in folder.toolbox.kubectl.objects] == ["CustomResourceDefinition"]


def test_preflight_reports_a_version_without_known_charts(tmp_path: Path) -> None:
    design = answer_preset("dev", {"kubernetes.version": "1.24"})
    run = ExportedFolder(tmp_path, "kops", design).run("preflight.sh")
    assert run.code == 1
    assert re.search(r"kubernetes.version: No release of .* Kubernetes 1\.24", run.output)


def test_prepare_creates_everything_once(folder: ExportedFolder) -> None:
    creations = ("s3 mb", "put-bucket-policy", "put-bucket-replication", "request-certificate")
    first, second = folder.run("prepare.sh"), folder.run("prepare.sh")
    assert first.code == second.code == 0
    assert all(map(first.find, creations))
    assert not any(map(second.find, creations))


@pytest.mark.parametrize(("timeouts", "code"), [(7, 0), (8, 1)])
def test_prepare_outlasts_the_certificate_waiter(tmp_path: Path, timeouts: int, code: int) -> None:
    folder = ExportedFolder(tmp_path, "terraform", answer_preset("eks-standard"))
    aws, remaining = folder.toolbox.tools["aws"], iter(range(timeouts))

    def validate_slowly(call: Call) -> str:
        if "certificate-validated" in call.arguments and next(remaining, None) is not None:
            raise ToolError("Waiter CertificateValidated failed: Max attempts exceeded", 255)
        return aws(call)

    folder.toolbox.tools["aws"] = validate_slowly
    run = folder.run("prepare.sh")
    assert run.code == code, run.output
    assert ("Check that this record resolves" in run.output) == bool(code)


@pytest.mark.parametrize(("controller", "balances"), [("none", False), ("in-tree", True)])
def test_kubeadm_grants_the_cloud_controller_its_permissions(controller: str, balances) -> None:
    changes = {
        "load_balancing.controller": controller,
        "load_balancing.ingress": "none",
        "load_balancing.kind": "nlb" if balances else "none",
        "load_balancing.gateways": [],
    }
    files = list_text(export("kubeadm", answer_preset("ha-kops", changes), bundled()))
    policy = yaml.safe_load(files["aws/addons.yaml"])["Resources"]["ControlPlanePolicy1"]
    statements = policy["Properties"]["PolicyDocument"]["Statement"]
    actions = {action for statement in statements for action in statement["Action"]}
    assert {"ec2:DescribeInstances", "ec2:DescribeAvailabilityZones"} <= actions
    assert ("elasticloadbalancing:*" in actions) == balances


def test_the_cloud_controller_tolerates_a_node_without_a_cni() -> None:
    exported = export("kubeadm", answer_preset("ha-kops"), bundled())
    tolerations = read_values(exported, "aws-cloud-controller-manager")["tolerations"]
    assert {toleration["key"] for toleration in tolerations} == {
        "node-role.kubernetes.io/control-plane",
        "node.cloudprovider.kubernetes.io/uninitialized",
        "node.kubernetes.io/not-ready",
    }


def test_prepare_never_publishes_a_bucket_that_holds_data(folder: ExportedFolder) -> None:
    run = folder.run("prepare.sh", FAKE_OBJECT="secret.txt")
    assert run.code == 1
    assert "acme-oidc already holds data" in run.output
    assert not any(
        map(run.find, ("put-bucket-policy", "put-public-access", "put-bucket-lifecycle"))
    )


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"FAKE_HTTP_STATUS": "404"}, "does not answer through balancer.test"),
        ({"FAKE_NODES": "True m6i.2xlarge"}, "The design's minimum is 8"),
        ({"FAKE_NODES": "True c5.large\n" * 6}, "c5.large is not in the design"),
        ({"FAKE_FAILURE": "status deployment/volume"}, 'Stopped at "Volume"'),
    ],
)
def test_smoke_test_cleans_up_after_a_failure(folder: ExportedFolder, variables, message) -> None:
    run = folder.run("smoke.sh", **variables)
    assert run.code == 1
    assert message in run.output
    assert run.find("delete namespace k8s-advisor-smoke") == [len(run.calls) - 1]


def test_smoke_test_leaves_an_existing_namespace_alone(folder: ExportedFolder) -> None:
    run = folder.run("smoke.sh", FAKE_FAILURE="create -f -")
    assert (run.code, run.find("delete")) == (1, [])


def test_teardown_deletes_load_balancers_before_their_permissions(tmp_path: Path) -> None:
    folder = ExportedFolder(tmp_path, "capa", answer_preset("spot-saver"))
    cancelled = folder.run("teardown.sh", typed="yes\n")
    assert (cancelled.code, cancelled.find("delete")) == (1, [])
    run = folder.run("teardown.sh", "--yes")
    steps = (
        "--replicas 0",
        "delete gateways",
        "delete service",
        "delete poddisruptionbudgets",
        "delete nodepools",
        "delete-stack",
    )
    positions = [run.find(step)[0] for step in steps]
    assert positions == sorted(positions)


@pytest.mark.parametrize(("target", "detaches"), [("cloudformation", True), ("capa", False)])
def test_teardown_detaches_policies_unless_other_clusters_share_the_role(
    tmp_path: Path, target: str, detaches: bool
) -> None:
    design = answer_preset("dev", {"observability.metrics": "managed-prometheus"})
    run = ExportedFolder(tmp_path, target, design).run("teardown.sh", "--yes")
    assert run.code == 0, run.output
    assert bool(run.find("detach-role-policy")) == detaches


def test_install_subscribes_an_address_to_the_alerts(folder: ExportedFolder) -> None:
    assert not folder.run(INSTALL, "aws").find("sns subscribe")
    run = folder.run(INSTALL, "aws", ALERT_EMAIL="on-call@acme.test")
    assert run.find("--protocol email --notification-endpoint on-call@acme.test")


def test_crds_are_applied_before_their_chart_is_upgraded(tmp_path: Path) -> None:
    folder = ExportedFolder(tmp_path, "eksctl", answer_preset("spot-saver"))
    charts = ("karpenter", "aws-load-balancer-controller")
    run = folder.run("addons/install.sh", *charts)
    assert run.code == 0, run.output
    for chart in charts:
        assert run.find(f"/{chart}/crds/examples") < run.find(f"upgrade --install {chart}")
        assert run.find(f"/{chart}/crds/examples")
    failed = folder.run("addons/install.sh", *charts, FAKE_FAILURE="/crds/")
    assert (failed.code, failed.find("helm upgrade")) == (1, [])


@pytest.mark.parametrize(("preset", "target"), PRESET_TARGETS[::3])
def test_only_a_single_argument_makes_a_long_line(preset: str, target: str) -> None:
    files = list_text(export(target, answer_preset(preset), bundled()))
    lines = (line for name in files if name.endswith(".sh") for line in files[name].splitlines())
    long = [line.removesuffix(" \\") for line in lines if len(line) > 100]
    assert [line for line in long if len(shlex.split(line)) > 1] == []


def test_install_enables_readiness_gates_in_the_namespaces_of_the_workload(tmp_path: Path) -> None:
    changes = {"workload.exposed_namespaces": ["default", "shop"], "load_balancing.tls": "none"}
    folder = ExportedFolder(tmp_path, "eksctl", answer_preset("eks-standard", changes))
    label = "--overwrite elbv2.k8s.aws/pod-readiness-gate-inject=enabled"
    for creations in (1, 0):
        run = folder.run(INSTALL)
        assert run.code == 0, run.output
        assert len(run.find("create -f -")) == creations
        assert len(run.find(f"label namespace shop {label}")) == 1
        assert len(run.find(f"label namespace default {label}")) == 1
    assert "preStop" in (folder.path / "README.md").read_text()


def test_the_smoke_test_fails_if_a_pod_does_not_join_the_mesh(tmp_path: Path) -> None:
    mesh = {"mesh.kind": "istio", "mesh.mode": "ambient", "mesh.install": True}
    folder = ExportedFolder(tmp_path, "eksctl", answer_preset("eks-standard", mesh))
    folder.run("prepare.sh")
    installed = folder.run(INSTALL)
    assert installed.code == 0, installed.output
    assert any("rollout status daemonset/ztunnel" in call for call in installed.calls)
    joined = folder.run("smoke.sh")
    assert (joined.code, "A pod joins the mesh" in joined.output) == (0, True)
    pending = folder.run("smoke.sh", FAKE_MESH_REDIRECTION="pending")
    assert (pending.code, "did not join the mesh" in pending.output) == (1, True)
