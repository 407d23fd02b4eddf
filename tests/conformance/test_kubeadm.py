"""kubeadm's files, checked by the code of Kubernetes 1.36 itself.

Needs Go and the module proxy. The oracle is built once a session
(five minutes the first time, seconds from Go's cache). It runs what ``kubeadm config validate``
runs on every stream, asks API server, controller manager and kubelet whether they know the flags
they are given, renders etcd's static pods, and validates kubelet, kube-proxy, audit policy and
encryption. ``RANDOM_DESIGNS`` sets how many random designs go through it.
"""

from __future__ import annotations

import json
import subprocess
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
from hypothesis import HealthCheck, Phase, given, settings

from advisor import presets
from advisor.catalog import bundled
from advisor.formats import writing as exporters
from advisor.formats.writing import ExportFile
from advisor.model import paths
from advisor.model.design import Design
from tests.support.go_oracles import build_oracle
from tests.support.oracles import use_installable_version
from tests.support.programs import require_program
from tests.support.sample_sizes import sample_size
from tests.unit.random_designs import designs as any_designs

CATALOG = bundled()
RANDOM = sample_size("RANDOM_DESIGNS", default=30, full=200)

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("go"),
]

Verdicts = dict[str, dict[str, Any]]

_WORKERS = "nodes.pools[workers]"

DESIGNS: dict[str, tuple[str, Mapping[str, Any]]] = {
    **{
        name: (name, {}) for name in presets.names() if not presets.load(name).control_plane.managed
    },
    "dedicated-etcd": ("ha-kops", {"etcd.topology": "dedicated", "etcd.members": 5}),
    "audit-encryption-oidc": (
        "ha-kops",
        {
            "security.audit_log": True,
            "security.secrets_encryption": True,
            "identity.authentication": "oidc",
            "identity.irsa": True,
            "identity.discovery_store": "s3://keys",
        },
    ),
    "tuned-etcd": (
        "ha-kops",
        {"etcd.quota_gib": 8, "etcd.election_timeout_ms": 5000, "etcd.version": "3.6.8"},
    ),
    "ipvs": ("ha-kops", {"network.kube_proxy": "ipvs", "network.cni": "calico"}),
    "nftables": ("ha-kops", {"network.kube_proxy": "nftables", "network.cni": "calico"}),
    "vpc-addresses": ("ha-kops", {"network.cni": "amazonvpc", "network.kube_proxy": "iptables"}),
    "both-families": ("ha-kops", {"network.ip_family": "ipv6"}),
    "small-blocks": ("ha-kops", {"network.node_mask": 28}),
    "one-block": ("ha-kops", {"network.pod_cidr": "10.9.0.0/26"}),
    "wide-services": ("ha-kops", {"network.service_cidr": "10.0.0.0/8"}),
    "labels-and-taints": (
        "ha-kops",
        {
            f"{_WORKERS}.labels": {
                "team": "no",
                "cost-center": "0123",
                "node.kubernetes.io/x": "y",
                "kubernetes.io/odd": "x",
                "a b": "c",
                "evil": "a,b=c",
                "UPPER/x": "y",
                "example.com/deep.name_1": "",
                "kubernetes.io/os": "linux",
            },
            f"{_WORKERS}.taints": [{"key": "dedicated", "value": "y"}, {"key": "1e3"}],
            f"{_WORKERS}.max_pods": 60,
        },
    ),
    "named": (
        "ha-kops",
        {"control_plane.dns": "private", "control_plane.dns_zone": "example.com"},
    ),
}


def files(design: Design) -> list[ExportFile]:
    """The files as the commands of the header leave them: with what a machine puts in."""
    found = exporters.export("kubeadm", design, CATALOG)
    streams = [ExportFile(found.file, found.text), *found.files]
    return [
        ExportFile(each.name, filled_in(each.text))
        for each in streams
        if each.name.endswith(".yaml")
    ]


def filled_in(text: str) -> str:
    """``text`` with what is only known on a machine, read by the kubeadm of the oracle."""
    secrets = {
        "TOKEN": "abcdef.0123456789abcdef",
        "CA_CERT_HASH": f"sha256:{'0' * 64}",
        "CERTIFICATE_KEY": "0" * 64,
        "ENCRYPTION_KEY": "A" * 43 + "=",
        "ADDRESS": "10.0.0.10",
    }
    for name, value in secrets.items():
        text = text.replace(f"${{{name}}}", value)
    return use_installable_version(text)


@pytest.fixture(scope="session")
def oracle() -> Path:
    return build_oracle("kubeadm")


def verdicts_of(oracle: Path, folder: Path, texts: Mapping[str, str]) -> Verdicts:
    inputs = folder / "files"
    inputs.mkdir()
    for name, text in texts.items():
        (inputs / name).write_text(text, encoding="utf-8")
    output = folder / "verdicts.jsonl"
    subprocess.run(
        [str(oracle), str(inputs), str(output)], check=True, timeout=500, capture_output=True
    )
    lines = (json.loads(line) for line in output.read_text().splitlines())
    return {line["file"]: line for line in lines}


@pytest.fixture(scope="session")
def verdicts(oracle: Path, tmp_path_factory: pytest.TempPathFactory) -> Verdicts:
    texts: dict[str, str] = {}
    for name, (preset, changes) in DESIGNS.items():
        design = paths.replace(presets.load(preset), dict(changes))
        texts |= {f"{name}--{file.name}": file.text for file in files(design)}
    return verdicts_of(oracle, tmp_path_factory.mktemp("designs"), texts)


@pytest.mark.parametrize("name", DESIGNS)
def test_kubernetes_accepts_every_file(name: str, verdicts: Verdicts) -> None:
    found = {file: line for file, line in verdicts.items() if file.startswith(f"{name}--")}
    assert found
    refused = {file: line for file, line in found.items() if line["verdict"] != "accept"}
    assert refused == {}


@pytest.mark.needs("kubeadm")
@pytest.mark.parametrize("name", ["ha-kops", "dedicated-etcd"])
def test_an_older_kubeadm_accepts_its_own_version_unchanged(name: str, tmp_path: Path) -> None:
    """The oracle is kubeadm 1.36, for which ``filled_in`` rewrites older versions."""
    preset, changes = DESIGNS[name]
    design = paths.replace(presets.load(preset), {**changes, "kubernetes.version": "1.34"})
    file = tmp_path / "kubeadm.yaml"
    file.write_text(exporters.export("kubeadm", design, CATALOG).text)
    command = [require_program("kubeadm"), "config", "images", "list", "--config", file]
    assert "/kube-apiserver:v1.34." in subprocess.check_output(command, text=True)


BAD = {
    "unknown-key": ("clusterName: ", "clusterNam: "),
    "unknown-flag": ("name: cloud-provider\n      value: external", "name: clod\n      value: x"),
    "bad-range": ("podSubnet: 100.96.0.0/11", "podSubnet: 100.96.0.0/7"),
    "old-api": ("kubeadm.k8s.io/v1beta4", "kubeadm.k8s.io/v1beta3"),
    "no-time-left": (
        "shutdownGracePeriodCriticalPods: 10s",
        "shutdownGracePeriodCriticalPods: 90s",
    ),
    "unknown-kubelet-key": ("cgroupDriver:", "cgroupDrivr:"),
}


def test_the_oracle_refuses_what_is_wrong(oracle: Path, tmp_path: Path) -> None:
    """Otherwise its verdicts would mean nothing."""
    good = files(presets.load("ha-kops"))[0].text
    texts = {f"{name}.yaml": good.replace(*change) for name, change in BAD.items()}
    assert all(text != good for text in texts.values())
    found = verdicts_of(oracle, tmp_path, {**texts, "good.yaml": good})
    accepted = [file for file, line in found.items() if line["verdict"] == "accept"]
    assert accepted == ["good.yaml"]


def random_designs(count: int) -> list[Design]:
    """The same self-run designs every time."""
    found: list[Design] = []

    @settings(
        max_examples=count,
        derandomize=True,
        database=None,
        deadline=None,
        phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )
    @given(any_designs())
    def collect(design: Design) -> None:
        changes: dict[str, Any] = {"control_plane.managed": False}
        if design.control_plane.dns in ("public", "private"):
            changes["control_plane.dns_zone"] = "example.com"
        found.append(paths.replace(design, changes))

    collect()
    return found


def test_kubernetes_accepts_random_designs(oracle: Path, tmp_path: Path) -> None:
    texts: dict[str, str] = {}
    for number, design in enumerate(random_designs(RANDOM)):
        texts |= {f"{number}--{file.name}": file.text for file in files(design)}
    found = verdicts_of(oracle, tmp_path, texts)
    assert len(found) == len(texts) > RANDOM
    assert {file: line for file, line in found.items() if line["verdict"] != "accept"} == {}
