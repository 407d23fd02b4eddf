"""Run an export's scripts, and a user's manifests, against the real load balancer controller."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any, Final, NamedTuple

import yaml

from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.model import paths
from advisor.model.design import Design
from tests.support.control_plane import ControlPlane, run_control_plane
from tests.support.controller_cluster.account import Account, AccountCli, run_account
from tests.support.controller_cluster.kops_addon import render_kops_addon
from tests.support.controller_cluster.kubelet import ControllerProcess, Kubelet
from tests.support.controller_cluster.load_balancers import (
    LoadBalancer,
    Targets,
    describe_load_balancers,
    describe_targets,
)
from tests.support.controller_cluster.users import read_user
from tests.support.exported_folders import ANSWERS, read_install_script, write_export_directory
from tests.support.go_oracles import build_oracle
from tests.support.network_namespace import enter_in_network_namespace
from tests.support.programs import require_user_namespaces
from tests.support.script_cluster.cluster import KUBERNETES_CONTROLLERS, ScriptCluster, build_node
from tests.support.script_cluster.stand_ins import join_documents
from tests.support.script_cluster.upstream import GATEWAY_API_URL, Upstream

PROGRAMS: Final = (
    "etcd", "go", "helm", "ip", "kube-apiserver", "kube-controller-manager", "kube-scheduler",
    "kubectl", "unshare",
)  # fmt: skip
_CONTROLLERS: Final = (*KUBERNETES_CONTROLLERS, "clusterrole-aggregation", "endpointslice")
_WAIT_SECONDS: Final = 180


class _Downloads(NamedTuple):
    """What is downloaded and compiled beforehand, because the namespace has no network."""

    binary: Path
    upstream: Upstream
    kops_addon: list[dict[str, Any]]


class ControllerCluster(ScriptCluster):
    """A ``ScriptCluster`` with RBAC, admission webhooks and the real controller."""

    def __init__(
        self, root: Path, design: Design, api: ControlPlane, account: Account, ready: _Downloads
    ) -> None:
        self._account, self._kops_addon = account, ready.kops_addon
        self._controller = ControllerProcess(ready.binary, root, api, account.url)
        super().__init__(root, design.provisioner.tool.value, design, api, ready.upstream)
        self._cluster_file = self.folder.path / f"{design.name}.yaml"
        cli = AccountCli(account)
        cli.stacks = self.folder.toolbox.aws.stacks
        self.folder.toolbox.aws = cli
        self.export(design)

    def export(self, design: Design) -> None:
        """Export as the command does, with the design file that `cost` and `check` read."""
        exported = replace(export(self._target, design, bundled()), holds_design=True)
        write_export_directory(exported, self.folder.path)

    def locate_folder(self) -> Path:
        """Return the exported folder."""
        return self.folder.path

    def install(self) -> None:
        """Run the scripts that come before and after the creation of the cluster."""
        for script in ("prepare.sh", "addons/install.sh"):
            run = self.run(script)
            assert run.code == 0, f"{run.output}\n{self.read_controller_errors()}"

    def apply_as(self, role: str, manifest: Path) -> None:
        """Apply a file with only the permissions that the export gives to an IAM role."""
        user = read_user(self._read_cluster_file(), role)
        if user.policy_bindings:
            self.run_tool("kubectl", ["apply", "-f", "-"], join_documents(user.policy_bindings))
        self.run_tool("kubectl", [*user.flags, "apply", "-f", str(manifest)])

    def wait_for_targets(self, *services: str) -> None:
        """Wait until all pods are Ready, and these Services (NAMESPACE/NAME) have their targets."""
        deadline = time.monotonic() + _WAIT_SECONDS
        while not (self._are_pods_ready() and self._list_served_services() >= set(services)):
            assert time.monotonic() < deadline, (
                f"Of {services}, only {self._list_served_services()} have their targets.\n"
                f"{self.read_controller_errors()}\n"
                f"{self.run_tool('kubectl', ['get', 'deployments', '--all-namespaces'])}"
            )
            self._reconcile()
            time.sleep(0.5)

    def describe_load_balancers(self) -> dict[str, LoadBalancer]:
        """Return what the controller has built so far."""
        return describe_load_balancers(self._account)

    def list_load_balancer_arns(self) -> set[str]:
        """Return the ARNs, which change when a load balancer is replaced."""
        balancers = self._account.elb.describe_load_balancers()["LoadBalancers"]
        return {each["LoadBalancerArn"] for each in balancers}

    def find_targets(self, service: str, target_type: str) -> Targets:
        """Return the pods of a Service, or for instance targets the nodes."""
        if target_type == "instance":
            return Targets(target_type, frozenset(self._account.instances))
        namespace, name = service.split("/")
        path = f"/api/v1/namespaces/{namespace}"
        labels = self.api.request("GET", f"{path}/services/{name}")["spec"]["selector"]
        selector = ",".join(f"{key}={value}" for key, value in labels.items())
        pods = self.api.request("GET", f"{path}/pods?labelSelector={selector}")["items"]
        return Targets(target_type, frozenset(pod["status"].get("podIP", "") for pod in pods))

    def read_controller_errors(self) -> str:
        """Return the errors in the controller's log."""
        return self._controller.read_errors()

    def close(self) -> None:
        """Stop the controller."""
        self._controller.stop()

    def _read_cluster_file(self) -> dict[str, Any]:
        return next(yaml.safe_load_all(self._cluster_file.read_text()))

    def _are_pods_ready(self) -> bool:
        deployments = self.api.request("GET", "/apis/apps/v1/deployments")["items"]
        return all(e["status"].get("readyReplicas") == e["spec"]["replicas"] for e in deployments)

    def _list_served_services(self) -> set[str]:
        """The controller creates a binding last, after the listeners and rules that use it."""
        served, incomplete = set(), set()
        path = "/apis/elbv2.k8s.aws/v1beta1/targetgroupbindings"
        for binding in self.api.request("GET", path)["items"]:
            spec = binding["spec"]
            service = f"{binding['metadata']['namespace']}/{spec['serviceRef']['name']}"
            registered = describe_targets(self._account.elb, spec["targetGroupARN"])
            is_complete = registered == self.find_targets(service, spec["targetType"])
            (served if is_complete else incomplete).add(service)
        return served - incomplete

    def _create_controllers(self) -> Kubelet:
        return Kubelet(self.api, self._account, self._controller)

    def _list_nodes(self, design: Design) -> Iterator[dict[str, Any]]:
        pool = design.nodes.pools[0]
        for instance in self._account.instances.values():
            node = build_node(instance.id, instance.zone, pool.instance_types[0])
            node["spec"] = {"providerID": f"aws:///{instance.zone}/{instance.id}"}
            node["status"]["addresses"] = [{"type": "InternalIP", "address": instance.address}]
            yield node

    def _list_kops_controller_objects(self) -> list[dict[str, Any]]:
        return self._kops_addon


def fill_in_placeholders(design: Design) -> Design:
    """Return the design with the answers that its scripts ask for."""
    needs_peers = not design.control_plane.endpoint.public and not design.network.peer_cidrs
    peers = {"network.peer_cidrs": ["172.31.0.0/16"]} if needs_peers else {}
    return paths.replace(design, ANSWERS | peers)


@contextmanager
def run_controller_cluster(root: Path, design: Design) -> Iterator[ControllerCluster]:
    """Export a kops or eksctl design, and start its cluster in a network namespace.

    Only the methods of the result can be used.
    """
    require_user_namespaces()  # before the build, which takes minutes
    target = design.provisioner.tool.value
    exported, upstream = export(target, design, bundled()), Upstream()
    upstream.read_controller_crds()
    for url in GATEWAY_API_URL.finditer(read_install_script(exported)):
        upstream.read_gateway_crds(url[0])
    kops_addon = render_kops_addon(exported, root / "kops") if target == "kops" else []
    ready = _Downloads(build_oracle("controller"), upstream, kops_addon)
    with enter_in_network_namespace(_start_cluster, root, design, ready) as cluster:
        yield cluster


@contextmanager
def _start_cluster(root: Path, design: Design, ready: _Downloads) -> Iterator[ControllerCluster]:
    with (
        run_account(design) as account,
        run_control_plane(
            scheduler=True, controllers=_CONTROLLERS, rbac=True, webhooks=True
        ) as api,
        closing(ControllerCluster(root, design, api, account, ready)) as cluster,
    ):
        yield cluster
