"""A stand-in for the kubelet and the CNI, which runs the real controller for its pods."""

from __future__ import annotations

import base64
import http.client
import json
import subprocess
from contextlib import closing
from pathlib import Path
from typing import Any

from tests.support.control_plane import ControlPlane
from tests.support.controller_cluster.account import Account
from tests.support.network_namespace import add_local_address
from tests.support.script_cluster.controllers import READY, Controllers
from tests.support.script_cluster.upstream import CONTROLLER


class ControllerProcess:
    """One process serves all pods of a revision, because they would share their ports."""

    def __init__(self, binary: Path, folder: Path, api: ControlPlane, aws_url: str) -> None:
        self._binary, self._folder, self._api, self._aws_url = binary, folder, api, aws_url
        self._process: subprocess.Popen[bytes] | None = None
        self._revisions: set[str] = set()
        self._log = folder / "controller.log"
        self._log.touch()

    def start(self, pod: dict[str, Any]) -> None:
        """Run the pod's arguments as its service account, if the pod is of a new revision."""
        revision = pod["metadata"]["labels"]["pod-template-hash"]
        if revision in self._revisions:
            return
        self._revisions.add(revision)
        self.stop()
        self._mount_certificate(pod)
        kubeconfig = self._write_kubeconfig(pod)
        arguments = pod["spec"]["containers"][0]["args"]
        variables = {
            "AWS_ACCESS_KEY_ID": "testing",
            "AWS_SECRET_ACCESS_KEY": "testing",
            "AWS_EC2_METADATA_DISABLED": "true",
            "AWS_ENDPOINT_URL": self._aws_url,
            "NODENAME": pod["spec"]["nodeName"],  # without IMDS or a flag, this finds the VPC
            "TMPDIR": str(self._folder),
        }
        command = [self._binary, *arguments, kubeconfig, "--enable-leader-election=false"]
        with self._log.open("ab") as log:
            self._process = subprocess.Popen(command, env=variables, stdout=log, stderr=log)

    def stop(self) -> None:
        if self._process:
            self._process.kill()
            self._process.wait()

    def is_ready(self, pod: dict[str, Any]) -> bool:
        """Run the pod's readiness probe."""
        assert self._process.poll() is None, f"The controller has ended:\n{self.read_errors()}"
        probe = pod["spec"]["containers"][0]["readinessProbe"]["httpGet"]
        with closing(http.client.HTTPConnection("127.0.0.1", probe["port"])) as connection:
            try:
                connection.request("GET", probe["path"])
            except ConnectionRefusedError:
                return False
            return connection.getresponse().status == http.HTTPStatus.OK

    def read_errors(self) -> str:
        """Return each error in the log once, and whatever else is not a JSON record."""
        lines = self._log.read_text().splitlines()
        errors = (json.loads(line).get("error") if line.startswith("{") else line for line in lines)
        return "\n".join(dict.fromkeys(filter(None, errors)))

    def _mount_certificate(self, pod: dict[str, Any]) -> None:
        (volume,) = (each for each in pod["spec"]["volumes"] if each["name"] == "cert")
        path = f"/api/v1/namespaces/kube-system/secrets/{volume['secret']['secretName']}"
        folder = self._folder / "k8s-webhook-server/serving-certs"  # the default, below TMPDIR
        folder.mkdir(parents=True, exist_ok=True)
        for name, content in self._api.request("GET", path)["data"].items():
            (folder / name).write_bytes(base64.b64decode(content))

    def _write_kubeconfig(self, pod: dict[str, Any]) -> str:
        """Return the flag that names it."""
        account = pod["spec"]["serviceAccountName"]
        path = f"/api/v1/namespaces/kube-system/serviceaccounts/{account}/token"
        token = self._api.request("POST", path, {"spec": {}})["status"]["token"]
        config = json.loads(self._api.kubeconfig.read_text())
        config["users"][0]["user"] = {"token": token}
        file = self._api.kubeconfig.with_name("controller.kubeconfig")
        file.write_text(json.dumps(config))
        return f"--kubeconfig={file}"


class Kubelet(Controllers):
    """Gives each pod an address, and makes it Ready once its readiness gates allow that."""

    def __init__(self, api: ControlPlane, account: Account, controller: ControllerProcess) -> None:
        super().__init__(api, sync=lambda _: None)
        self._account, self._controller = account, controller

    def reconcile(self) -> None:
        self._run_pods()

    def _run_pod(self, path: str, pod: dict[str, Any]) -> None:
        conditions = {each["type"]: each["status"] for each in pod["status"].get("conditions", ())}
        if conditions.get("Ready") == "True":
            return
        status = {} if "podIP" in pod["status"] else self._start(pod)
        passes_probe = not _is_controller(pod) or self._controller.is_ready(pod)
        gates = (conditions.get(gate["conditionType"]) for gate in _list_gates(pod))
        is_ready = passes_probe and all(gate == "True" for gate in gates)
        wanted = {"ContainersReady": str(passes_probe), "Ready": str(is_ready)}
        if status or not wanted.items() <= conditions.items():
            status["conditions"] = [READY | {"type": k, "status": v} for k, v in wanted.items()]
            self._api.merge_lists(f"{path}/status", {"status": status})

    def _start(self, pod: dict[str, Any]) -> dict[str, Any]:
        node = self._account.instances[pod["spec"]["nodeName"]]
        on_host = pod["spec"].get("hostNetwork")
        address = node.address if on_host else self._account.assign_pod_address(node.id)
        if _is_controller(pod):
            add_local_address(address)  # the API server calls the webhooks there
            self._controller.start(pod)
        return {"phase": "Running", "podIP": address, "hostIP": node.address}


def _is_controller(pod: dict[str, Any]) -> bool:
    return pod["metadata"].get("labels", {}).get("app.kubernetes.io/name") == CONTROLLER


def _list_gates(pod: dict[str, Any]) -> list[dict[str, str]]:
    return pod["spec"].get("readinessGates", [])
