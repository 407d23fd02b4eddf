"""Istio's ambient mesh: when the export installs it, with what, and what stays as it was."""

from __future__ import annotations

from typing import Any

import pytest

from advisor import presets
from advisor.addons.addon import Installation
from advisor.addons.footprint import list_addon_pods
from advisor.addons.mesh import explain_manual_istio, installs_ambient_mesh
from advisor.addons.resolution import resolve
from advisor.addons.target import infer_target
from advisor.catalog import bundled
from advisor.formats.answer_setup import assess_setup
from advisor.formats.writing import export
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.setup import Setup
from advisor.recommend.answers.applying import get_question
from advisor.recommend.answers.given import read_given
from advisor.recommend.answers.patches import build_patch
from advisor.recommend.derivation.starting_design import build_starting_design

CATALOG = bundled()
EKS, KOPS = "eks-standard", "ha-kops"
AMBIENT = {"mesh.kind": "istio", "mesh.mode": "ambient", "mesh.install": True}
STORED = {"mesh.install": False, "load_balancing.ingress": "istio"}
POD_GROUPS = {"network.security_groups_for_pods": True}
STRICT = {"network.security_group_mode": "strict"}
CHARTS = ["istio-base", "istiod", "istio-cni", "ztunnel"]


def build_design(preset: str, changes: dict[str, Any] | None = None) -> Design:
    return paths.replace(presets.load(preset), AMBIENT | (changes or {}))


def install(preset: str, changes: dict[str, Any] | None = None) -> Installation:
    design = build_design(preset, changes)
    return resolve(design, CATALOG, infer_target(design))


@pytest.mark.parametrize(
    ("preset", "changes", "obstacle"),
    [
        (EKS, {}, ""),
        ("eks-auto", {}, ""),
        (EKS, {"mesh.install": False}, "mesh.install"),
        (EKS, {"mesh.mode": "sidecar"}, "only ambient mode"),
        (EKS, {"nodes.pools": [{"name": "pods", "kind": "fargate"}]}, "Fargate"),
        (EKS, {"network.cni": "cilium"}, "overlay"),
        (EKS, {"network.cni": "calico"}, "overlay"),
        (EKS, POD_GROUPS, ""),
        (EKS, STRICT, ""),
        (EKS, POD_GROUPS | STRICT, "health probes"),
        (KOPS, {"network.cni": "cilium", "network.calico_bpf": True}, ""),
        (KOPS, {"network.cni": "calico"}, ""),
        (KOPS, {"network.cni": "calico", "network.calico_bpf": True}, "eBPF"),
        (KOPS, {"network.cni": "kubenet"}, "CNI kubenet"),
    ],
)
def test_where_the_mesh_is_installed(preset: str, changes: dict[str, Any], obstacle: str) -> None:
    design = build_design(preset, changes)
    assert obstacle in explain_manual_istio(design)
    assert installs_ambient_mesh(design) == (not obstacle)


def test_another_mesh_is_not_installed() -> None:
    assert not installs_ambient_mesh(build_design(EKS, {"mesh.kind": "linkerd"}))


def test_the_charts_share_one_release_and_a_privileged_namespace() -> None:
    addons = [each for each in install(EKS).addons if each.name in CHARTS]
    assert [each.name for each in addons] == CHARTS
    assert len({(a.chart.repository, a.chart.version) for a in addons if a.chart}) == 1
    labels = [each.before[0]["metadata"]["labels"] for each in addons]
    assert labels == [{"pod-security.kubernetes.io/enforce": "privileged"}] * len(CHARTS)
    assert [each.values.get("profile") for each in addons] == [None, "ambient", "ambient", None]
    assert all("fargate" in str(each.values["affinity"]) for each in addons[2:])


@pytest.mark.parametrize(("environment", "replicas"), [("production", 2), ("development", 1)])
def test_the_plan_counts_the_pods_of_the_mesh(environment: str, replicas: int) -> None:
    changes = {"goals.environment": environment}
    pods = {each.name: each for each in list_addon_pods(build_design(EKS, changes))}
    agents = [pods["istio-cni-node"], pods["ztunnel"]]
    assert all(each.daemonset for each in agents)
    assert sum(each.cpu_millicores for each in agents) == 300
    assert sum(each.memory_mib for each in agents) == 612
    istiod = install(EKS, changes).get("istiod")
    assert istiod is not None
    assert pods["istiod"].replicas == istiod.values.get("autoscaleMin", 1) == replicas


def test_a_stored_mesh_keeps_only_its_gateway() -> None:
    installation = install(EKS, STORED)
    assert [each.name for each in installation.addons if each.name in CHARTS] == CHARTS[:2]
    istiod = installation.get("istiod")
    assert istiod is not None
    assert "profile" not in istiod.values
    assert "privileged" not in str(istiod.before)


@pytest.mark.parametrize("is_installed", [False, True])
def test_deriving_a_design_again_keeps_who_installs_the_mesh(is_installed: bool) -> None:
    given = read_given(build_design(EKS, {"mesh.install": is_installed}), ["mesh.kind"])
    assert build_starting_design(given, CATALOG).design.mesh.install is is_installed


def test_only_a_new_answer_installs_the_mesh() -> None:
    assert build_patch(presets.load(EKS), "mesh.kind", "istio").items() >= AMBIENT.items()
    assert "mesh.install" not in build_patch(build_design(EKS, STORED), "mesh.kind", "istio")
    assert build_patch(build_design(EKS), "mesh.kind", "none")["mesh.install"] is False


@pytest.mark.parametrize(
    ("changes", "applies"),
    [({}, True), ({"mesh.mode": "sidecar"}, False), ({"mesh.kind": "linkerd"}, False)],
)
def test_the_installation_is_asked_for_ambient_mode(changes: dict[str, Any], applies: bool) -> None:
    assert get_question("mesh-install").applies(build_design(EKS, changes)) is applies


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("changes", "path", "kind", "ending"),
    [
        ({}, "mesh.kind", Setup.PARTLY_MANUAL, "169.254.7.127."),
        ({}, "mesh.mode", Setup.INSTALLED, ""),
        (STORED, "mesh.kind", Setup.MANUAL, "serves only the gateway"),
        ({"mesh.install": False}, "mesh.install", Setup.MANUAL, "mesh.install is true"),
        ({"mesh.mode": "sidecar"}, "mesh.mode", Setup.MANUAL, "only ambient mode"),
        ({"mesh.kind": "linkerd"}, "mesh.kind", Setup.MANUAL, "cluster is created"),
        ({"mesh.kind": "linkerd"}, "mesh.mode", Setup.NOTHING_TO_INSTALL, ""),
        ({"mesh.kind": "vpc-lattice"}, "mesh.kind", Setup.MANUAL, "service network"),
        ({"mesh.kind": "none"}, "mesh.kind", Setup.NOTHING_TO_INSTALL, ""),
    ],
)
def test_the_verdict(changes: dict[str, Any], path: str, kind: Setup, ending: str) -> None:
    setup = assess_setup(build_design(EKS, changes), path, CATALOG)
    assert setup is not None
    assert setup.kind is kind
    assert setup.note.endswith(ending)


@pytest.mark.parametrize("is_installed", [True, False])
def test_cilium_leaves_room_for_istio_cni(is_installed: bool) -> None:
    changes = {"network.cni": "cilium", "mesh.install": is_installed}
    cilium = install(KOPS, changes | {"provisioner.tool": "kubeadm"}).get("cilium")
    assert cilium is not None
    assert (cilium.values.get("cni") == {"exclusive": False}) is is_installed
    assert (cilium.values.get("socketLB") == {"hostNamespaceOnly": True}) is is_installed
    manifest = export("kops", build_design(KOPS, changes), CATALOG).text
    settings = ("cniExclusive: false", "bpfLBSockHostNSOnly: true", "enableBPFMasquerade: false")
    assert [each in manifest for each in settings] == [is_installed] * 3
    assert ("bpfLBSock: true" in manifest) is is_installed


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("is_installed", [True, False])
def test_the_smoke_test_adds_a_pod_to_the_mesh(is_installed: bool) -> None:
    found = export("eksctl", build_design(EKS, {"mesh.install": is_installed}), CATALOG)
    files = {each.name: each.text for each in found.deployment_files}
    assert ("\ncheck_mesh\n" in files["smoke.sh"]) is is_installed
    objects = files["addons/examples/smoke-test.yaml"]
    assert ("istio.io/dataplane-mode: ambient" in objects) is is_installed
    assert any("istioctl x precheck" in line for line in found.header) is is_installed
