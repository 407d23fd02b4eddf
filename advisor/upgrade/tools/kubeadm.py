"""Upgrade with kubeadm (1.36: cmd/kubeadm/app/cmd/upgrade, and "Upgrading kubeadm clusters")."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from pathlib import PurePath
from typing import Any, Final

from advisor.changes import Loss
from advisor.formats.exporting.cluster_steps.older_nodes import DRAIN_OPTIONS, NODE
from advisor.formats.kubeadm.nodes import PATCHES
from advisor.formats.kubeadm.planner.steps import UPLOAD_PHASES, run_init_phase
from advisor.formats.steps.calls import (
    Call,
    Expansion,
    call_program,
)
from advisor.formats.steps.step import Mode, Prose, Step
from advisor.formats.yaml.merge import DocumentEdit
from advisor.model.vocabulary import EtcdTopology
from advisor.upgrade.evidence import Documents, find_path_in_documents
from advisor.upgrade.inventory import Component, ComponentKind
from advisor.upgrade.planning import Step as PlanStep
from advisor.upgrade.stages import (
    CHECK_NODES,
    Host,
    Stage,
    explain_call,
)
from advisor.upgrade.tools.base import StepChange, ToolUpgrade, set_value
from advisor.versions import parse_major_minor

_SUDO: Final = call_program("sudo")
_UPGRADE_NODE: Final = call_program("kubeadm", "upgrade", "node")
_APT_SOURCES: Final = Expansion("/etc/apt/sources.list.d/*")
"""The file name of the repository depends on who set up the node."""


class KubeadmUpgrade(ToolUpgrade):
    """Upgrades every node in place: all API servers first, then the kubelets."""

    @cached_property
    def disk_losses(self) -> Mapping[str, Loss]:
        return {}  # kubeadm upgrades a node without replacing it

    def list_components(self) -> Iterator[Component]:
        deployment = self.deployment
        design = deployment.design
        how = "Each step upgrades the Debian packages on each node. Adapt the commands for dnf."
        yield Component(ComponentKind.NODE_GROUP, "all nodes", how)
        yield from self.list_bundled_addons()
        if design.etcd.topology == EtcdTopology.STACKED:
            how = "kubeadm upgrades it with the control plane. Save a snapshot before each step."
            yield Component(ComponentKind.CONTROL_PLANE, "etcd", how)
        else:
            how = (
                "kubeadm does not upgrade external etcd. After each step, install the version that "
                "kubeadm config images list shows."
            )
            yield Component(ComponentKind.CONTROL_PLANE, "etcd", how, manual=True)
        for _, api in find_path_in_documents(
            deployment.documents, "ClusterConfiguration.apiVersion"
        ):
            name = str(api).rpartition("/")[2]
            last = deployment.catalog.limits.find("kubeadm.api_until", name)
            if last and parse_major_minor(last.text) < parse_major_minor(deployment.end):
                how = (
                    f"kubeadm releases after {last.text} cannot read it. Convert the file with "
                    "kubeadm config migrate, then plan again."
                )
                yield Component(ComponentKind.CONFIGURATION, str(api), how, manual=True)

    def list_bundled_addons(self) -> Iterator[Component]:
        """Yield the add-ons that ``kubeadm upgrade`` manages."""
        for name in ("coredns", "kube-proxy"):
            yield Component(ComponentKind.ADDON, name, "kubeadm upgrades it if it is installed.")

    def build_edits(
        self, documents: Documents, step: PlanStep, *, al2023: bool
    ) -> Iterator[DocumentEdit]:
        for place, _ in find_path_in_documents(documents, "ClusterConfiguration.kubernetesVersion"):
            yield set_value(place, f"v{step.version}")

    def build_steps(self, change: StepChange) -> Iterator[Step | Stage]:
        yield from self.upgrade_control_plane(change)
        parts = [
            *_install_kubeadm(change.step),
            *self._upgrade_worker_config(),
            *_upgrade_kubelet(change.step.version, call_program("kubectl")),
        ]
        yield _run_on(Host.WORKER_NODES, "Upgrade the worker nodes", parts, _UPGRADE_NODE.format())
        yield CHECK_NODES

    def upgrade_control_plane(self, change: StepChange) -> Iterator[Stage]:
        """Yield the stages that upgrade the control plane nodes in place."""
        version = change.step.version
        yield _run_on(
            Host.FIRST_CONTROL_PLANE_NODE,
            "Upgrade the first control plane node",
            [
                *_install_kubeadm(change.step),
                *_upload_settings(change),
                _SUDO.extend("kubeadm", "upgrade", "plan", f"v{version}"),
                _SUDO.extend("kubeadm", "upgrade", "apply", f"v{version}"),
            ],
            "kubeadm upgrade apply",
        )
        yield _run_on(
            Host.OTHER_CONTROL_PLANE_NODES,
            "Upgrade the other control plane nodes",
            [*_install_kubeadm(change.step), _SUDO.extend(*_UPGRADE_NODE.words)],
            _UPGRADE_NODE.format(),
        )
        as_admin = ("--kubeconfig", "/etc/kubernetes/admin.conf")
        yield _run_on(
            Host.CONTROL_PLANE_NODES,
            "Upgrade the kubelets of the control plane",
            _upgrade_kubelet(version, _SUDO.extend("kubectl"), *as_admin),
            "systemctl restart kubelet",
        )

    def _upgrade_worker_config(self) -> list[Call | Prose]:
        upgrade = _SUDO.extend(*_UPGRADE_NODE.words)
        if all(pool.max_pods is None for pool in self.deployment.design.nodes.pools):
            return [upgrade]
        patched = upgrade.extend("--patches", PATCHES)
        return [
            _SUDO.extend("mkdir", "-p", PATCHES),
            *explain_call(patched, _UPGRADE_NODE.format(), "keeps the node group's maxPods"),
        ]


def _run_on(nodes: Host, title: str, parts: Iterable[Call | Prose], command: str) -> Stage:
    return Stage([Step(title, list(parts), command, mode=Mode.MANUAL)], nodes)


def _install_kubeadm(step: PlanStep) -> Iterator[Call | Prose]:
    script = rf"s|:/v1\.[0-9]+/deb|:/v{step.rung.end}/deb|"
    switch = _SUDO.extend("sed", "-i", "-E", script, _APT_SOURCES)
    yield from explain_call(switch, "sed", "each minor version has its own repository")
    yield _SUDO.extend("apt-get", "update")
    yield from _install_packages(step.version, "kubeadm")


def _upgrade_kubelet(version: str, kubectl: Call, *options: str) -> Iterator[Call]:
    yield kubectl.extend("drain", NODE, *DRAIN_OPTIONS, *options)
    yield from _install_packages(version, "kubelet", "kubectl")
    yield _SUDO.extend("systemctl", "daemon-reload")
    yield _SUDO.extend("systemctl", "restart", "kubelet")
    yield kubectl.extend("uncordon", NODE, *options)


def _install_packages(version: str, *packages: str) -> Iterator[Call]:
    pinned = (f"{name}={version}-*" for name in packages)
    yield _SUDO.extend("apt-get", "install", "-y", "--allow-change-held-packages", *pinned)
    yield _SUDO.extend("apt-mark", "hold", *packages)


def _upload_settings(change: StepChange) -> Iterator[Call | Prose]:
    """Yield the calls that upload the settings which the step changes besides the version."""
    for kind, phase in UPLOAD_PHASES.items():
        if _get_settings(change.before, kind) == _get_settings(change.after, kind):
            continue
        file = next(name for name, text in change.files.items() if kind in text)
        upload = _SUDO.extend(*run_init_phase(PurePath(file).name, "upload-config", phase).words)
        yield from explain_call(
            upload, "kubeadm init phase", "copy the edited file to the node first"
        )


def _get_settings(documents: Documents, kind: str) -> list[Mapping[str, Any]]:
    return [{**each, "kubernetesVersion": ""} for each in documents if each.get("kind") == kind]
