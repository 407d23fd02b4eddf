"""The kubeadm configuration inside Cluster API objects gets the kubeadm checks."""

from __future__ import annotations

import re

import pytest

from advisor.catalog import bundled
from advisor.formats import importer
from tests.support.capa_shapes import KUBEADM_CLUSTER, SHAPES

VALID = KUBEADM_CLUSTER % {"version": "v1.35.2", "provider": "external"}
WORKER_FLAGS = "kubeletExtraArgs: {cloud-provider: external}}  # workers"


def _replace_components(line: str) -> str:
    return re.sub(r"apiServer: .*\n *controllerManager: .*", line, VALID)


def _find_kubeadm_problems(text: str) -> list[tuple[str, str]]:
    """Return the ID of each kubeadm finding, with the line that it points to."""
    imported = importer.import_file(text.encode(), "cluster.yaml", catalog=bundled())
    return [
        (problem.finding.rule, text.splitlines()[problem.mark.line - 1].strip())
        for problem in imported.findings
        if problem.finding.rule.startswith("KUBEADM")
    ]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("line", "check"),
    [
        ("controlerManager: {}", "KUBEADM-002"),
        ("controllerManager: {extraArgs: [{name: v, value: '4'}]}", "KUBEADM-005"),
        ("controllerManager: {extraArgs: {profiling: false}}", "KUBEADM-006"),
        ("controllerManager: {extraArgs: {profiling: ${PROFILING:=false}}}", "KUBEADM-006"),
        ("etcd: {local: {}, external: {}}", "KUBEADM-007"),
        ("controllerManager: {extraArgs: {cloud-provider: aws}}", "KUBEADM-009"),
        ("apiServer: {extraArgs: {logging-format: xml}}", "KUBEADM-011"),
        ("apiServer: {extraArgs: {audit-policy-file: /etc/audit.yaml}}", "KUBEADM-012"),
    ],
)
def test_fault_in_the_control_plane(line: str, check: str) -> None:
    assert _find_kubeadm_problems(_replace_components(line)) == [(check, line)]


def test_v1beta2_needs_flag_lists() -> None:
    text = VALID.replace("bootstrap.cluster.x-k8s.io/v1beta1", "bootstrap.cluster.x-k8s.io/v1beta2")
    assert [check for check, _ in _find_kubeadm_problems(text)] == ["KUBEADM-005"]


@pytest.mark.parametrize(("version", "checks"), [("v1.27.1", ["KUBEADM-009"]), ("v1.26.9", [])])
def test_workers_are_checked_against_their_own_version(version: str, checks: list[str]) -> None:
    text = VALID.replace(WORKER_FLAGS, WORKER_FLAGS.replace("external", "aws"))
    text = text.replace("      version: v1.35.2", f"      version: {version}")
    assert [check for check, _ in _find_kubeadm_problems(text)] == checks


@pytest.mark.parametrize(
    "line",
    [
        "certificateValidityPeriodDays: 730",
        "controllerManager: {extraArgs: {profiling: '${PROFILING:=false}'}}",
        "apiServer: {extraArgs: {logging-format: '${FORMAT}'}}",
        "apiServer: {extraArgs: {audit-policy-file: /etc/kubernetes/pki/audit.yaml}}",
        "apiServer: {extraArgs: {audit-policy-file: /a/b}, extraVolumes: [{mountPath: /a}]}",
    ],
)
def test_valid_setting(line: str) -> None:
    assert _find_kubeadm_problems(_replace_components(line)) == []


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", SHAPES)
def test_valid_manifests(name: str) -> None:
    assert _find_kubeadm_problems(SHAPES[name]) == []
