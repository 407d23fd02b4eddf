"""The unchanged scripts of a proposal install, change and tear down on a real control plane."""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path

import pytest

from advisor import api
from advisor.catalog import bundled
from advisor.explore.platforms import apply_decision
from advisor.formats.writing import export
from advisor.model import paths
from advisor.model.design import Design
from tests.support.exported_folders import ANSWERS, write_export_directory
from tests.support.fake_tools.toolbox import ScriptRun
from tests.support.script_cluster.cluster import ScriptCluster, run_script_cluster

pytestmark = pytest.mark.conformance

INSTALL = "addons/install.sh"
PROGRAMS = (
    "etcd",
    "kube-apiserver",
    "kube-scheduler",
    "kube-controller-manager",
    "kubectl",
    "helm",
    "go",
)
FLUENT_BIT = "kube-system/daemonsets/fluent-bit"


@cache
def propose(tool: str | None) -> api.ProposalResult:
    return api.propose(pods=60, tool=tool)


@pytest.mark.parametrize(
    ("tool", "target"), [(None, "eksctl"), ("eksctl", "eksctl"), ("kops", "kops")]
)
def test_the_recommended_folder_is_small(tmp_path: Path, tool: str | None, target: str) -> None:
    exported = export(target, propose(tool).recommended, bundled())
    write_export_directory(exported, tmp_path)
    files = {path: path.read_text() for path in tmp_path.rglob("*") if path.is_file()}
    bash = "".join(text for path, text in files.items() if path.suffix == ".sh")
    assert len(files) <= 25
    short = {path.name for path, text in files.items() if text.count("\n") <= 10}
    # Without system nodes to select, this chart needs only seven values.
    assert short <= {
        "aws-load-balancer-controller.yaml",
        "change.sh",
        ".gitattributes",
        ".gitignore",
    }
    code = re.sub(r"(?m)^ *#.*", "", bash)
    functions = re.findall(r"(?m)^(\w+)\(\)", code)
    assert [name for name in functions if not re.search(rf"\b{name}\b(?!\(\))", code)] == []
    buckets = {"provisioner.state_store", "identity.discovery_store"} if target == "kops" else set()
    assert {placeholder.field for placeholder in exported.placeholders} == {
        "control_plane.endpoint.public_cidrs",
        "load_balancing.domain",
        *buckets,
    }
    assert files[tmp_path / "README.md"].count("Your team provides") == 1


@pytest.mark.long(except_first=True)  # no other case in CI uninstalls an add-on
@pytest.mark.needs(*PROGRAMS)
@pytest.mark.parametrize("tool", ["eksctl", "kops"])
def test_the_recommended_design_installs_changes_and_tears_down(tmp_path: Path, tool: str) -> None:
    walk_through(tmp_path, propose(tool).recommended)


@pytest.mark.long
@pytest.mark.needs(*PROGRAMS)
def test_every_offered_design_installs_changes_and_tears_down(tmp_path: Path) -> None:
    for number, proposal in enumerate(propose(None).proposals.fitting):
        (root := tmp_path / str(number)).mkdir()
        walk_through(root, proposal.design)


def walk_through(root: Path, proposed: Design) -> None:
    design = paths.replace(proposed, ANSWERS)
    with run_script_cluster(root, design.provisioner.tool.value, design) as cluster:
        for script in ("prepare.sh", INSTALL, "smoke.sh"):
            expect_success(cluster.run(script))
        assert len(cluster.controllers.load_balancers) == 1
        design = change_storage_and_ingress(cluster, design)
        if design.autoscaling.engine == "karpenter":
            update_ami(cluster)
        turn_addons_on_and_off(cluster, design)
        expect_success(cluster.run("teardown.sh", "--yes"))
        assert cluster.controllers.load_balancers == set()


def change_storage_and_ingress(cluster: ScriptCluster, design: Design) -> Design:
    had_gateway = design.load_balancing.ingress != "alb"  # Auto Mode starts with an Ingress
    design = apply_decision(design, "ingress", "gateway-api-envoy")
    design = paths.replace(design, {"storage.encrypted": False})
    cluster.export(design)
    earlier = set(cluster.controllers.load_balancers)
    unanswered = cluster.run(INSTALL)
    assert (unanswered.code, cluster.controllers.load_balancers) == (1, earlier)
    assert "Set REMOVE=yes" in unanswered.output
    if had_gateway:
        assert "The old Gateway cannot stay" in cluster.run(INSTALL, REMOVE="no").output

    run = cluster.run(INSTALL, typed="yes\n", FAKE_AMI_RELEASE="v20260202")
    expect_success(run)
    deletions = run.find(" delete gateway." if had_gateway else " delete ingress")
    assert run.find("status deployment/envoy-gateway")[-1] < deletions[0]
    assert cluster.controllers.load_balancers == {"envoy/public"}
    if design.control_plane.managed:  # kops applies its StorageClass itself
        storage_class = cluster.api.request("GET", "/apis/storage.k8s.io/v1/storageclasses/gp3")
        assert storage_class["parameters"]["encrypted"] == "false"
    return design


def update_ami(cluster: ScriptCluster) -> None:
    """The second installation has already seen a newer release, and must have ignored it."""
    get_aliases = ["get", "ec2nodeclasses", "--output=jsonpath={..alias}"]
    assert set(cluster.run_tool("kubectl", get_aliases).split()) == {"al2023@v20260101"}
    newer = {"UPDATE_AMI": "yes", "FAKE_AMI_RELEASE": "v20260202"}
    expect_success(cluster.run(INSTALL, "karpenter", **newer))
    assert set(cluster.run_tool("kubectl", get_aliases).split()) == {"al2023@v20260202"}


def turn_addons_on_and_off(cluster: ScriptCluster, design: Design) -> None:
    """Argo CD installs Fluent Bit, Helm takes it over with other values, and then it goes."""
    is_running = cluster.controllers.is_running
    with_logs = apply_decision(design, "logging", "cloudwatch")
    cluster.export(apply_decision(with_logs, "gitops", "argo-cd"))
    expect_success(cluster.run(INSTALL))
    assert is_running(FLUENT_BIT)

    overrides = cluster.folder.path / "addons/overrides/fluent-bit.yaml"
    overrides.parent.mkdir()
    overrides.write_text("cloudWatchLogs: {logRetentionDays: 90}\n")
    cluster.export(with_logs)
    expect_success(cluster.run(INSTALL, REMOVE="yes"))
    assert not is_running("argocd/statefulsets/argocd-application-controller")
    values = cluster.run_tool("helm", ["get", "values", "fluent-bit", "--namespace=kube-system"])
    assert "logRetentionDays: 90" in values
    assert "logGroupName" in values

    cluster.export(design)
    expect_success(cluster.run(INSTALL, "retired", REMOVE="yes"))
    assert not is_running(FLUENT_BIT)
    assert cluster.controllers.load_balancers == {"envoy/public"}


def expect_success(run: ScriptRun) -> None:
    assert run.code == 0, run.output
