"""Connect an exported folder to a real control plane. Only the AWS CLI and curl stay fake."""

from __future__ import annotations

import json
import re
import subprocess
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from itertools import cycle
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, Any, Final

from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from tests.support.control_plane import ControlPlane, run_control_plane
from tests.support.exported_folders import ExportedFolder, write_export_directory
from tests.support.fake_tools.call import Call, ToolError
from tests.support.fake_tools.toolbox import ScriptRun
from tests.support.programs import require_program
from tests.support.script_cluster import stand_ins
from tests.support.script_cluster.controllers import Controllers
from tests.support.script_cluster.upstream import CONTROLLER, Upstream

KUBERNETES_CONTROLLERS: Final = (
    "daemonset", "deployment", "garbagecollector", "namespace", "persistentvolume-binder",
    "replicaset", "statefulset",
)  # fmt: skip
_RECONCILE_SECONDS: Final = 0.5
_DNS_ADDON: Final = re.compile(r"(?m)^ +(AddonName|- name): external-dns$")
"""An EKS add-on in a CloudFormation template or an eksctl configuration."""


class ScriptCluster:
    """An export on disk, and the cluster that its target would have created."""

    def __init__(
        self,
        root: Path,
        target: str,
        design: Design,
        api: ControlPlane,
        upstream: Upstream | None = None,
    ) -> None:
        self.api, self.folder = api, ExportedFolder(root, target, design)
        self._root, self._target, self._upstream = root, target, upstream or Upstream()
        self.controllers = self._create_controllers()
        self._lock = threading.Lock()
        self._server = self._write_kubeconfig()
        toolbox = self.folder.toolbox
        toolbox.tools |= {
            "aws": lambda call: toolbox.aws(call).replace("https://API.test", self._server),
            "helm": self._run_helm,
            "kubectl": self._run_kubectl,
            "sleep": self._sleep,
        }
        kops, auto_mode = target == "kops", uses_auto_mode(design)
        objects = stand_ins.list_native_objects(kops=kops, auto_mode=auto_mode)
        text = stand_ins.join_documents([*self._list_nodes(design), *objects])
        self.run_tool("kubectl", ["create", "--validate=false", "-f", "-"], text)
        self._has_dns_addon = False
        self._sync_dns_addon(export(target, design, bundled()).text)
        if kops:
            self.run_tool("kubectl", ["create", "-f", "-"], self._upstream.read_controller_crds())
            self.run_tool("kubectl", ["wait", "--for=condition=Established", "crd", "--all"])
            text = stand_ins.join_documents(self._list_kops_controller_objects())
            self.run_tool("kubectl", ["create", "--namespace=kube-system", "-f", "-"], text)

    def _create_controllers(self) -> Controllers:
        return Controllers(self.api, self._sync_application)

    def _list_nodes(self, design: Design) -> Iterator[dict[str, Any]]:
        zones = cycle(design.placement.zones)
        for pool in design.nodes.pools:
            for number in range(max(pool.desired, 1)):
                yield build_node(f"{pool.name}-{number}", next(zones), pool.instance_types[0])

    def _list_kops_controller_objects(self) -> list[dict[str, Any]]:
        return [stand_ins.build_workload("Deployment", CONTROLLER)]

    def export(self, design: Design) -> None:
        """Export a changed design into the same folder."""
        exported = export(self._target, design, bundled())
        write_export_directory(exported, self.folder.path)
        self._sync_dns_addon(exported.text)

    def _sync_dns_addon(self, cluster_file: str) -> None:
        """Like EKS, run external-dns exactly while the cluster file declares its add-on."""
        is_declared = _DNS_ADDON.search(cluster_file) is not None
        name = "external-dns"
        if is_declared and not self._has_dns_addon:
            namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
            objects = [namespace, stand_ins.build_workload("Deployment", name)]
            text = stand_ins.join_documents(objects)
            self.run_tool("kubectl", ["apply", f"--namespace={name}", "-f", "-"], text)
        elif self._has_dns_addon and not is_declared:
            self.run_tool("kubectl", ["delete", f"--namespace={name}", "deployment", name])
        self._has_dns_addon = is_declared

    def run(self, script: str, *arguments: str, typed: str = "", **variables: str) -> ScriptRun:
        """Run a script of the folder."""
        variables = {"FAKE_SERVER": self._server, "TIMEOUT": "120s", **variables}
        return self.folder.run(script, *arguments, typed=typed, **variables)

    def run_tool(self, tool: str, arguments: Sequence[str], piped: str = "") -> str:
        """Run kubectl or Helm, and the stand-in controllers for as long as it waits."""
        # communicate() stops feeding a pipe after a timeout, so the input is a file.
        with TemporaryFile("w+") as stdin:
            stdin.write(piped)
            stdin.seek(0)
            return self._run_with_controllers(tool, arguments, stdin)

    def _run_with_controllers(self, tool: str, arguments: Sequence[str], stdin: IO[str]) -> str:
        with subprocess.Popen(
            [require_program(tool), *arguments],
            cwd=self.folder.path,
            env={"HOME": str(self._root), "KUBECONFIG": str(self._root / "config"), "GOGC": "400"},
            stdin=stdin,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
        ) as child:
            while True:
                try:
                    output, errors = child.communicate(timeout=_RECONCILE_SECONDS)
                    break
                except subprocess.TimeoutExpired:
                    if {"wait", "status", "delete", "uninstall", "upgrade"} & set(arguments):
                        self._reconcile()
        if child.returncode:
            raise ToolError(errors, child.returncode)
        return output

    def _write_kubeconfig(self) -> str:
        """Name the cluster as the target does, and return the address of its API."""
        config = json.loads(self.api.kubeconfig.read_text())
        (name,) = re.findall(r"(?m)^CLUSTER=(.*)", (self.folder.path / "common.sh").read_text())
        config["clusters"][0]["name"] = config["contexts"][0]["context"]["cluster"] = name
        cluster = config["clusters"][0]["cluster"]
        cluster["certificate-authority"] = str(self.api.kubeconfig.with_name("tls.crt"))
        (self._root / "config").write_text(json.dumps(config))
        return cluster["server"]

    def _reconcile(self) -> None:
        # The commands of a pipeline run in two threads, and the API connection serves only one.
        if self._lock.acquire(blocking=False):
            try:
                self.controllers.reconcile()
            finally:
                self._lock.release()

    def _sleep(self, _: Call) -> str:
        self._reconcile()
        time.sleep(_RECONCILE_SECONDS)
        return ""

    def _run_kubectl(self, call: Call) -> str:
        if "exec" in call.arguments:  # no container runs
            return ""
        *others, last = call.arguments
        if last.startswith("https://"):
            return self.run_tool("kubectl", [*others, "-"], self._upstream.read_gateway_crds(last))
        return self.run_tool("kubectl", call.arguments, call.input)

    def _run_helm(self, call: Call) -> str:
        """Replace a chart's repository and version by a local chart."""
        arguments = list(call.arguments)
        if "--version" in arguments:
            version = arguments[arguments.index("--version") + 1]
            for flag in {"--repo", "--version"}.intersection(arguments):
                del arguments[arguments.index(flag) : arguments.index(flag) + 2]
            position = 1 if arguments[0] == "pull" else 3
            name = arguments[position].rpartition("/")[2]
            arguments[position] = str(self._find_chart(name, version))
            if "--untardir" in arguments:
                Path(arguments[-1], name).symlink_to(arguments[position])
                return ""
            if arguments[0] == "pull":
                arguments[0] = "package"
        return self.run_tool("helm", arguments, call.input)

    def _find_chart(self, name: str, version: str) -> Path:
        if name == CONTROLLER:
            return self._upstream.locate_controller_chart(version)
        return stand_ins.find_chart(name, self._root)

    def _sync_application(self, application: dict[str, Any]) -> None:
        """Like Argo CD, apply the rendered chart and leave no Helm release."""
        source, destination = application["spec"]["source"], application["spec"]["destination"]
        chart, helm = self._find_chart(source["chart"], source["targetRevision"]), source["helm"]
        namespace = f"--namespace={destination['namespace']}"
        template = ["template", helm["releaseName"], str(chart), namespace, "--values=-"]
        text = self.run_tool("helm", template, json.dumps(helm.get("valuesObject", {})))
        apply = ["apply", "--server-side", "--force-conflicts", "--field-manager=argocd-controller"]
        self.run_tool("kubectl", [*apply, namespace, "-f", "-"], text)


@contextmanager
def run_script_cluster(root: Path, target: str, design: Design) -> Iterator[ScriptCluster]:
    """Export ``design``, and start a control plane with its nodes and native add-ons."""
    with run_control_plane(scheduler=True, controllers=KUBERNETES_CONTROLLERS) as api:
        yield ScriptCluster(root, target, design, api)


def build_node(name: str, zone: str, instance_type: str) -> dict[str, Any]:
    """Return a Ready node."""
    resources = {"cpu": "8", "memory": "32Gi", "pods": "110"}
    status = {"allocatable": resources, "conditions": [{"type": "Ready", "status": "True"}]}
    labels = {
        "kubernetes.io/hostname": name,
        "kubernetes.io/os": "linux",
        "topology.kubernetes.io/zone": zone,
        "node.kubernetes.io/instance-type": instance_type,
    }
    metadata = {"name": name, "labels": labels}
    return {"apiVersion": "v1", "kind": "Node", "metadata": metadata, "status": status}
