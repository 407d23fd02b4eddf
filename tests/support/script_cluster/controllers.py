"""Stand-ins for the kubelet, the EBS CSI driver, the ingress controllers and Argo CD."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any, Final

from tests.support.control_plane import ControlPlane

_GATEWAY_CONTROLLERS: Final = {
    "alb": "kube-system/deployments/aws-load-balancer-controller",
    "envoy": "ingress/deployments/envoy-gateway",
}
_ARGO_CD: Final = "argocd/statefulsets/argocd-application-controller"
_GONE_OR_CHANGED: Final = (404, 409)
_ADDRESS: Final = "balancer.test"
_LONG_AGO: Final = "2026-01-01T00:00:00Z"
READY: Final = {"type": "Ready", "status": "True", "lastTransitionTime": _LONG_AGO}


class Controllers:
    """Each controller acts only while its workload exists, and only on the objects of its class."""

    def __init__(self, api: ControlPlane, sync: Callable[[dict[str, Any]], None]) -> None:
        self._api, self._sync = api, sync
        self._synced: dict[str, str] = {}
        self.load_balancers: set[str] = set()
        """The class and name of each Gateway or Ingress whose load balancer exists in AWS."""

    def reconcile(self) -> None:
        """Bring every object one step closer to what it asks for."""
        self._run_pods()
        self._provision_volumes()
        self._program_gateways()
        self._program_ingresses()
        self._sync_applications()

    def is_running(self, workload: str) -> bool:
        """Return whether ``NAMESPACE/RESOURCE/NAME`` exists and is not scaled to zero."""
        answer = self._api.request("GET", f"/apis/apps/v1/namespaces/{workload}", allow=[404])
        return answer["kind"] != "Status" and answer["spec"].get("replicas") != 0

    def _list(self, api: str, resource: str, query: str = "") -> list[tuple[str, dict[str, Any]]]:
        text = self._api.request_text("GET", f"{api}/{resource}{query}", allow=[404, 429, 503])
        items = json.loads(text).get("items", ()) if text.startswith("{") else ()
        path = f"{api}/namespaces/{{namespace}}/{resource}/{{name}}"
        return [(path.format(**item["metadata"]), item) for item in items]

    def _patch(self, path: str, patch: dict[str, Any]) -> None:
        self._api.request("PATCH", path, patch, allow=_GONE_OR_CHANGED)

    def _run_pods(self) -> None:
        for path, pod in self._list("/api/v1", "pods", "?fieldSelector=spec.nodeName!="):
            if "deletionTimestamp" in pod["metadata"]:
                self._api.request("DELETE", path, {"gracePeriodSeconds": 0}, allow=[404])
            else:
                self._run_pod(path, pod)

    def _run_pod(self, path: str, pod: dict[str, Any]) -> None:
        if pod["status"]["phase"] == "Pending":
            self._patch(f"{path}/status", {"status": {"phase": "Running", "conditions": [READY]}})

    def _provision_volumes(self) -> None:
        for _, claim in self._list("/api/v1", "persistentvolumeclaims"):
            metadata, spec = claim["metadata"], claim["spec"]
            is_scheduled = "volume.kubernetes.io/selected-node" in metadata.get("annotations", {})
            if is_scheduled and "volumeName" not in spec:
                volume = {
                    "accessModes": spec["accessModes"],
                    "capacity": spec["resources"]["requests"],
                    "claimRef": {key: metadata[key] for key in ("namespace", "name", "uid")},
                    "csi": {"driver": "ebs.csi.aws.com", "volumeHandle": "vol-0"},
                    "storageClassName": spec["storageClassName"],
                }
                body = {"metadata": {"name": f"pvc-{metadata['uid']}"}, "spec": volume}
                self._api.request("POST", "/api/v1/persistentvolumes", body, allow=[409])

    def _program_gateways(self) -> None:
        holds = {"status": "True", "message": "", "lastTransitionTime": _LONG_AGO}
        conditions = [
            {"type": name, "reason": name, **holds} for name in ("Accepted", "Programmed")
        ]
        for path, gateway in self._list("/apis/gateway.networking.k8s.io/v1", "gateways"):
            gateway_class = gateway["spec"]["gatewayClassName"]
            if self.is_running(_GATEWAY_CONTROLLERS[gateway_class]):
                status = {
                    "conditions": conditions,
                    "addresses": [{"type": "Hostname", "value": _ADDRESS}],
                }
                self._manage_load_balancer(path, gateway, gateway_class, status)

    def _program_ingresses(self) -> None:
        for path, ingress in self._list("/apis/networking.k8s.io/v1", "ingresses"):
            status = {"loadBalancer": {"ingress": [{"hostname": _ADDRESS}]}}
            self._manage_load_balancer(path, ingress, ingress["spec"]["ingressClassName"], status)

    def _manage_load_balancer(
        self, path: str, owner: dict[str, Any], owner_class: str, status: dict[str, Any]
    ) -> None:
        metadata, finalizer = owner["metadata"], f"stand-in.test/{owner_class}"
        finalizers, name = metadata.get("finalizers", []), f"{owner_class}/{metadata['name']}"
        if "deletionTimestamp" in metadata:
            self.load_balancers.discard(name)
            others = [other for other in finalizers if other != finalizer]
            self._patch(path, {"metadata": {"finalizers": others}})
        elif finalizer not in finalizers:
            self.load_balancers.add(name)
            self._patch(path, {"metadata": {"finalizers": [*finalizers, finalizer]}})
            self._patch(f"{path}/status", {"status": status})

    def _sync_applications(self) -> None:
        for path, application in self._list("/apis/argoproj.io/v1alpha1", "applications"):
            spec = json.dumps(application["spec"])
            is_new_chart = (
                "chart" in application["spec"]["source"] and self._synced.get(path) != spec
            )
            if is_new_chart and self.is_running(_ARGO_CD):
                self._synced[path] = spec
                self._sync(application)
                state = {"phase": "Succeeded", "startedAt": _LONG_AGO, "operation": {}}
                self._patch(path, {"status": {"operationState": state}})
