"""Stand in for what runs on a kops cluster's instances, of which none boots."""

from __future__ import annotations

import base64
import re
import subprocess
import threading
from collections.abc import Mapping
from contextlib import ExitStack
from pathlib import Path
from typing import Any, Final

import yaml
from cryptography import x509
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from tests.support.control_plane import (
    Authority,
    ControlPlane,
    run_control_plane,
    write_certificate,
)
from tests.support.real_kops.account import Account, Instance
from tests.support.script_cluster.cluster import KUBERNETES_CONTROLLERS, build_node
from tests.support.script_cluster.controllers import Controllers

_LABEL_TAG: Final = "k8s.io/cluster-autoscaler/node-template/label/"
_CONTROL_PLANE_TAINT: Final = {
    "key": "node-role.kubernetes.io/control-plane",
    "effect": "NoSchedule",
}
_STATIC_PODS: Final = ("kube-apiserver", "kube-controller-manager", "kube-scheduler")
_METRICS_API: Final = "/apis/apiregistration.k8s.io/v1/apiservices/v1beta1.metrics.k8s.io"
_METRICS_SERVER: Final = "metrics-server.addons.k8s.io"
_CHANNEL_PASSES: Final = 10
"""kops-channels runs in a loop, because an add-on counts as applied only once it is healthy."""


class Nodes:
    """One real control plane serves for all control plane instances, from the first client on."""

    def __init__(self, folder: Path, account: Account, config_base: str, stack: ExitStack) -> None:
        self._folder, self._account, self._config_base = folder, account, config_base
        self._stack = stack
        self._lock = threading.Lock()  # the API connection serves one thread
        self._api: ControlPlane | None = None
        self._registered: set[str] = set()
        self._applied_channel = ""

    def start_api(self) -> int | None:
        """Return the port of the API; None if no control plane instance runs."""
        if not any(instance.is_control_plane for instance in self._account.list_instances()):
            return None
        with self._lock:
            self._api = self._api or self._start_control_plane()
            self._register_instances()
        return self._api.port

    def apply_addons(self, environment: Mapping[str, str]) -> None:
        """Run the code of kops-channels, which also marks the nodes that an add-on outdates."""
        url = f"{self._config_base}/addons/bootstrap-channel.yaml"
        channel = self._account.read_object(url)
        if channel == self._applied_channel or not self.start_api():
            return
        for _ in range(_CHANNEL_PASSES):
            done = subprocess.run(
                ["kops", "toolbox", "addons", "apply", url, "--yes"],
                env={**environment, "KUBECONFIG": str(self._api.kubeconfig)},
                capture_output=True,
                text=True,
                check=False,
            )
            # No container serves this API. It stays unhealthy, and no namespace could be deleted.
            with self._lock:
                self._api.request("DELETE", _METRICS_API, allow=[404])
            failed = re.findall(r'updating "(\S+)": error', done.stderr)
            if done.returncode == 0 or failed == [_METRICS_SERVER]:
                self._applied_channel = channel
                return
        raise AssertionError(done.stderr)

    def reconcile(self) -> None:
        """Give each instance a Node, and run the pods."""
        with self._lock:
            if self._api:
                self._register_instances()
                Controllers(self._api, sync=lambda _: None).reconcile()

    def _start_control_plane(self) -> ControlPlane:
        """Start an API server that uses the CA which kops has created."""
        keyset = self._account.read_object(
            f"{self._config_base}/pki/private/kubernetes-ca/keyset.yaml"
        )
        (pair,) = yaml.safe_load(keyset)["spec"]["keys"]
        certificate = base64.b64decode(pair["publicMaterial"])
        key = load_pem_private_key(base64.b64decode(pair["privateMaterial"]), password=None)
        authority = Authority(x509.load_pem_x509_certificate(certificate).subject, key)
        folder, cluster = self._folder, self._config_base.rpartition("/")[2]
        folder.mkdir()
        (folder / "ca.crt").write_bytes(certificate)
        write_certificate(folder, [x509.DNSName(f"api.internal.{cluster}")], authority)
        completed = self._account.read_object(f"{self._config_base}/cluster-completed.spec")
        service_cidr = yaml.safe_load(completed)["spec"]["serviceClusterIPRange"]
        flags = (
            f"--service-cluster-ip-range={service_cidr}",
            f"--client-ca-file={folder}/ca.crt",
            f"--tls-sni-cert-key={folder}/tls.crt,{folder}/tls.key",
        )
        controllers = (*KUBERNETES_CONTROLLERS, "disruption")
        return self._stack.enter_context(
            run_control_plane(scheduler=True, controllers=controllers, api_server_flags=flags)
        )

    def _register_instances(self) -> None:
        running = {instance.id: instance for instance in self._account.list_instances()}
        for name in self._registered - running.keys():
            self._delete_node(name)
        for name in running.keys() - self._registered:
            self._create_node(running[name])
        self._registered = set(running)

    def _create_node(self, instance: Instance) -> None:
        node = build_node(instance.id, instance.zone, instance.type)
        node["spec"] = {"providerID": f"aws:///{instance.zone}/{instance.id}"}
        node["status"]["nodeInfo"] = {"kubeletVersion": self._read_kubelet_version(instance)}
        labels = node["metadata"]["labels"]
        for key, value in instance.tags.items():
            if key.startswith(_LABEL_TAG):
                labels[key.removeprefix(_LABEL_TAG)] = value
        if instance.is_control_plane:
            node["spec"]["taints"] = [_CONTROL_PLANE_TAINT]
            for name in _STATIC_PODS:
                pod = _build_mirror_pod(name, instance.id)
                self._api.request("POST", "/api/v1/namespaces/kube-system/pods", pod)
        self._api.request("POST", "/api/v1/nodes", node)

    def _read_kubelet_version(self, instance: Instance) -> str:
        role = "control-plane" if instance.is_control_plane else "node"
        url = f"{self._config_base}/igconfig/{role}/{instance.group}/nodeupconfig.yaml"
        return "v" + yaml.safe_load(self._account.read_object(url))["KubernetesVersion"]

    def _delete_node(self, name: str) -> None:
        self._api.request("DELETE", f"/api/v1/nodes/{name}", allow=[404])
        pods = self._api.request("GET", f"/api/v1/pods?fieldSelector=spec.nodeName={name}")
        for pod in pods["items"]:
            path = "/api/v1/namespaces/{namespace}/pods/{name}".format(**pod["metadata"])
            self._api.request("DELETE", path, {"gracePeriodSeconds": 0}, allow=[404])


def _build_mirror_pod(name: str, node: str) -> dict[str, Any]:
    metadata = {
        "name": f"{name}-{node}",
        "labels": {"k8s-app": name},
        "annotations": {"kubernetes.io/config.mirror": name},
    }
    containers = [{"name": name, "image": "never-pulled.test/main"}]
    return {"metadata": metadata, "spec": {"nodeName": node, "containers": containers}}
