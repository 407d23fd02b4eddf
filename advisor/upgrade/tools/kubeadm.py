"""Upgrade with kubeadm (1.36: cmd/kubeadm/app/cmd/upgrade, and "Upgrading kubeadm clusters")."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import cached_property
from pathlib import PurePath
from typing import Any, Final

from advisor.changes import Loss
from advisor.formats.exporting.node_replacement import DRAIN_OPTIONS, NODE
from advisor.formats.kubeadm.changes import UPLOAD_PHASES, upload_config
from advisor.formats.kubeadm.nodes import PATCHES
from advisor.formats.yaml.merge import DocumentEdit
from advisor.model.shell import quote_shell_word
from advisor.model.vocabulary import EtcdTopology
from advisor.upgrade.commands import CHECK_NODES, Host, UpgradeCommand
from advisor.upgrade.evidence import Documents, find_path_in_documents
from advisor.upgrade.inventory import Component, ComponentKind
from advisor.upgrade.planning import Step
from advisor.upgrade.tools.base import StepChange, ToolUpgrade, set_value
from advisor.versions import parse_major_minor

_DRAIN: Final = f"kubectl drain {NODE} {DRAIN_OPTIONS}"
_ADMIN: Final = "sudo {} --kubeconfig /etc/kubernetes/admin.conf"
_APT_SOURCES: Final = "/etc/apt/sources.list.d/*"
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
        self, documents: Documents, step: Step, *, al2023: bool
    ) -> Iterator[DocumentEdit]:
        for place, _ in find_path_in_documents(documents, "ClusterConfiguration.kubernetesVersion"):
            yield set_value(place, f"v{step.version}")

    def build_commands(self, change: StepChange) -> Iterator[UpgradeCommand]:
        yield from self.build_control_plane_commands(change)
        commands = [
            *_build_kubeadm_install_commands(change.step),
            *self._build_worker_upgrade_commands(),
            *_build_kubelet_commands(change.step.version, "{}"),
        ]
        yield from (replace(command, where=Host.WORKER_NODES) for command in commands)
        yield CHECK_NODES

    def build_control_plane_commands(self, change: StepChange) -> Iterator[UpgradeCommand]:
        """Yield the commands that upgrade the control plane nodes in place."""
        version = change.step.version
        install_kubeadm = [*_build_kubeadm_install_commands(change.step)]
        stages = {
            Host.FIRST_CONTROL_PLANE_NODE: [
                *install_kubeadm,
                *_build_upload_commands(change),
                UpgradeCommand(f"sudo kubeadm upgrade plan v{version}"),
                UpgradeCommand(f"sudo kubeadm upgrade apply v{version}"),
            ],
            Host.OTHER_CONTROL_PLANE_NODES: [
                *install_kubeadm,
                UpgradeCommand("sudo kubeadm upgrade node"),
            ],
            Host.CONTROL_PLANE_NODES: [*_build_kubelet_commands(version, _ADMIN)],
        }
        for where, commands in stages.items():
            yield from (replace(command, where=where) for command in commands)

    def _build_worker_upgrade_commands(self) -> Iterator[UpgradeCommand]:
        if all(pool.max_pods is None for pool in self.deployment.design.nodes.pools):
            yield UpgradeCommand("sudo kubeadm upgrade node")
            return
        yield UpgradeCommand(f"sudo mkdir -p {PATCHES}")
        yield UpgradeCommand(
            f"sudo kubeadm upgrade node --patches {PATCHES}", "keeps the node group's maxPods"
        )


def _build_kubeadm_install_commands(step: Step) -> Iterator[UpgradeCommand]:
    yield UpgradeCommand(
        f"sudo sed -i -E 's|:/v1\\.[0-9]+/deb|:/v{step.rung.end}/deb|' {_APT_SOURCES}",
        "each minor version has its own repository",
    )
    yield UpgradeCommand("sudo apt-get update")
    yield from _build_install_commands(step.version, "kubeadm")


def _build_kubelet_commands(version: str, kubectl_format: str) -> Iterator[UpgradeCommand]:
    yield UpgradeCommand(kubectl_format.format(_DRAIN))
    yield from _build_install_commands(version, "kubelet", "kubectl")
    yield UpgradeCommand("sudo systemctl daemon-reload")
    yield UpgradeCommand("sudo systemctl restart kubelet")
    yield UpgradeCommand(kubectl_format.format(f"kubectl uncordon {NODE}"))


def _build_install_commands(version: str, *packages: str) -> Iterator[UpgradeCommand]:
    pinned = " ".join(f"'{name}={version}-*'" for name in packages)
    yield UpgradeCommand(f"sudo apt-get install -y --allow-change-held-packages {pinned}")
    yield UpgradeCommand(f"sudo apt-mark hold {' '.join(packages)}")


def _build_upload_commands(change: StepChange) -> Iterator[UpgradeCommand]:
    """Yield the commands that upload the settings which the step changes besides the version."""
    for kind, phase in UPLOAD_PHASES.items():
        if _get_settings(change.before, kind) == _get_settings(change.after, kind):
            continue
        file = next(name for name, text in change.files.items() if kind in text)
        yield UpgradeCommand(
            f"sudo {upload_config(phase, quote_shell_word(PurePath(file).name))}",
            "copy the edited file to the node first",
        )


def _get_settings(documents: Documents, kind: str) -> list[Mapping[str, Any]]:
    return [{**each, "kubernetesVersion": ""} for each in documents if each.get("kind") == kind]
