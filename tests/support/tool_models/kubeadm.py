"""kubeadm on Debian packages: cmd/kubeadm/app/phases/upgrade/policy.go and the upgrade guide."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

import yaml

from tests.support.tool_models.shell import CommandError, parse_flags, parse_minor, require

_MAX_KUBELET_SKEW = 3
_CLOUD_PROVIDER_FLAG_REMOVED = 33


@dataclass
class Node:
    """The minor version of each thing on a node. ``api_server`` is None on a worker."""

    repository: int
    index: int
    kubeadm: int
    kubelet_package: int
    kubelet_config: int
    kubelet: int
    api_server: int | None
    held: bool = True
    drained: bool = False


class Kubeadm:
    """A cluster created from ``file``. Commands run on the node named ``host``."""

    def __init__(self, file: str, control_plane_nodes: int = 3) -> None:
        self._upload(file)
        minor = parse_minor(self._config_map["kubernetesVersion"])
        self.control_plane = [f"cp-{i}" for i in range(control_plane_nodes)]
        self.workers = ["worker-0", "worker-1"]
        self._nodes = {name: Node(*[minor] * 7) for name in self.control_plane}
        self._nodes |= {name: Node(*[minor] * 6, None) for name in self.workers}
        self._applied, self.host = minor, self.control_plane[0]

    def _upload(self, file: str) -> None:
        self._config_map = next(yaml.load_all(Path(file).read_text("utf-8"), yaml.CSafeLoader))

    def list_versions(self) -> dict[str, int]:
        return {
            name: min(node.kubelet, node.api_server or node.kubelet)
            for name, node in self._nodes.items()
        }

    def _list_api_servers(self) -> list[int]:
        return [node.api_server for node in self._nodes.values() if node.api_server]

    def check_skew(self, manual: set[str]) -> None:
        require(len(set(self._list_api_servers())) == 1, "the API servers differ")
        for name, node in self._nodes.items():
            require(self._applied - node.kubelet <= _MAX_KUBELET_SKEW, f"{name} is too old")
            require(not node.drained, f"{name} is still cordoned")

    def execute(self, words: list[str]) -> None:
        node = self._nodes[self.host]
        match words[words[0] == "sudo" :]:
            case ["sed", "-i", "-E", script, "/etc/apt/sources.list.d/*"]:
                node.repository = parse_minor(script)
            case ["apt-get", "update"]:
                node.index = node.repository
            case ["apt-get", "install", *rest]:
                flags = parse_flags(rest, "", "-y --allow-change-held-packages")
                require(not node.held or "--allow-change-held-packages" in flags, "held packages")
                self._install(node, flags[""].split())
            case ["apt-mark", "hold", *_] | ["systemctl", "daemon-reload"] | ["kubectl", "get", *_]:
                pass
            case ["mkdir", "-p", _]:
                pass
            case ["kubeadm", *rest]:
                self._run_kubeadm(node, rest)
            case ["systemctl", "restart", "kubelet"]:
                require(node.drained, "a minor kubelet upgrade requires a drained node")
                require(node.kubelet_package <= min(self._list_api_servers()), "kubelet is newer")
                require(node.kubelet_config == node.kubelet_package, "run kubeadm upgrade first")
                node.kubelet = node.kubelet_package
            case ["kubectl", "drain" | "uncordon" as verb, name, *_]:
                self._nodes[name].drained = verb == "drain"
            case _:
                raise CommandError(f"unknown command: {words}")

    def _run_kubeadm(self, node: Node, words: list[str]) -> None:
        match words:
            case ["init", "phase", "upload-config", "kubeadm", "--config", file]:
                self._upload(file)
            case ["upgrade", "plan", *_]:
                require(node.api_server, "not a control plane node")
            case ["upgrade", "apply", version]:
                require(parse_minor(version) - self._applied <= 1, "one minor version at a time")
                self._applied = parse_minor(version)
                self._upgrade_node(node)
            case ["upgrade", "node"] | ["upgrade", "node", "--patches", _]:
                self._upgrade_node(node)
            case _:
                raise CommandError(f"unknown command: {words}")

    def _install(self, node: Node, packages: list[str]) -> None:
        for package in packages:
            require(parse_minor(package) == node.index, f"{package} is not in the repository")
            if package.startswith("kubeadm="):
                node.kubeadm = node.index
            elif package.startswith("kubelet="):
                node.kubelet_package = node.index

    def _upgrade_node(self, node: Node) -> None:
        require(node.kubeadm == self._applied, "upgrade kubeadm first")
        node.kubelet_config = self._applied
        if node.api_server:
            # The manifest is generated from the ConfigMap, not from the user's file.
            arguments = str(self._config_map.get("apiServer", {}).get("extraArgs"))
            removed = self._applied >= _CLOUD_PROVIDER_FLAG_REMOVED
            require(not (removed and "cloud-provider" in arguments), "the API server exits")
            node.api_server = self._applied
