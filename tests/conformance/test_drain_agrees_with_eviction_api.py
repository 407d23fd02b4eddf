"""A simulated drain names the same PodDisruptionBudgets as the real Eviction API.

The real controllers create the pods and calculate each PDB's status. Every case has its own
namespace, and is read twice: from its manifests, and from the API server's listing.
"""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Iterator
from typing import Any, Final
from urllib.parse import quote

import pytest

from advisor import presets
from advisor.actions.loading.workload import apply_workload
from advisor.catalog import bundled
from advisor.formats.workloads import calculate_workload_totals
from advisor.model.design import Design
from advisor.whatif.drains import simulate_drains
from tests.support.control_plane import ControlPlane, run_control_plane
from tests.support.manifests import Manifest, container, resource

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("etcd", "kube-apiserver", "kube-controller-manager"),
]

_CONTROLLERS: Final = ("daemonset", "deployment", "disruption", "job", "replicaset", "statefulset")
_TIMEOUT_SECONDS: Final = 120
_WEB: Final = {"matchLabels": {"app": "web"}}
_PHASE: Final = "test-phase"
"""The label with the phase that the test gives a pod in place of a kubelet."""


def workload(kind: str, name: str, count: int | None = 1, app: str = "web") -> Manifest:
    labels = {"app": app, "name": name}
    pod = {"containers": [container("10m", "10Mi", image="none")]}
    if kind == "Pod":
        return resource(kind, name, **pod) | {"metadata": {"name": name, "labels": labels}}
    template = {"metadata": {"labels": labels}, "spec": pod}
    if kind == "Job":
        pod["restartPolicy"] = "Never"
        return resource(kind, name, "batch", parallelism=count, template=template)
    spec: Manifest = {"selector": {"matchLabels": labels}, "template": template}
    if kind == "StatefulSet":
        spec["podManagementPolicy"] = "Parallel"
    return resource(
        kind, name, "apps", **spec, **{"replicas": count} if kind != "DaemonSet" else {}
    )


def web(count: int | None, kind: str = "Deployment") -> Manifest:
    return workload(kind, "web", count)


def finished_job() -> Manifest:
    job = workload("Job", "migrate")
    job["spec"]["template"]["metadata"]["labels"][_PHASE] = "Succeeded"
    return job


def pdb(name: str = "pdb", selector: Manifest | None = _WEB, **limits: Any) -> Manifest:
    return resource("PodDisruptionBudget", name, "policy", selector=selector, **limits)


def hpa(least: int, most: int) -> Manifest:
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    bounds = {"minReplicas": least, "maxReplicas": most}
    return resource(
        "HorizontalPodAutoscaler", "web", "autoscaling", scaleTargetRef=target, **bounds
    )


def where(operator: str, *values: str, key: str = "app") -> Manifest:
    return {"matchExpressions": [{"key": key, "operator": operator, "values": list(values)}]}


API: Final = workload("Deployment", "api", app="api")
BARE: Final = workload("Pod", "bare")
CASES: Final = {
    "min-below-replicas": [web(2), pdb(minAvailable=1)],
    "min-equals-replicas": [web(2), pdb(minAvailable=2)],
    "min-above-replicas": [web(1), pdb(minAvailable=2)],
    "min-zero": [web(1), pdb(minAvailable=0)],
    "min-66-percent-of-3": [web(3), pdb(minAvailable="66%")],
    "min-67-percent-of-3": [web(3), pdb(minAvailable="67%")],
    "min-1-percent-of-1": [web(1), pdb(minAvailable="1%")],
    "min-100-percent": [web(2), pdb(minAvailable="100%")],
    "max-zero": [web(2), pdb(maxUnavailable=0)],
    "max-zero-percent": [web(2), pdb(maxUnavailable="0%")],
    "max-one-of-1": [web(1), pdb(maxUnavailable=1)],
    "max-1-percent-of-2": [web(2), pdb(maxUnavailable="1%")],
    "no-limit": [web(2), pdb()],
    "default-replicas": [web(None), pdb(minAvailable=1)],
    "no-replicas": [web(0), API, pdb(maxUnavailable=0)],
    "hpa-raises-replicas": [web(None), hpa(2, 5), pdb(minAvailable=1)],
    "hpa-at-its-minimum": [web(None), hpa(2, 5), pdb(minAvailable=2)],
    "hpa-lowers-replicas": [web(3), hpa(1, 2), pdb(minAvailable=2)],
    "no-selector": [web(1), pdb(selector=None, maxUnavailable=0)],
    "empty-selector": [web(1), API, pdb(selector={}, minAvailable=2)],
    "empty-selector-with-slack": [web(1), API, pdb(selector={}, minAvailable="50%")],
    "other-selector": [API, pdb(maxUnavailable=0)],
    "in": [web(1), API, pdb(selector=where("In", "web", "api"), minAvailable=1)],
    "not-in": [web(1), API, pdb(selector=where("NotIn", "api"), minAvailable=1)],
    "not-in-without-label": [web(1), pdb(selector=where("NotIn", "a", key="b"), minAvailable=1)],
    "exists": [web(1), API, pdb(selector=where("Exists"), minAvailable=2)],
    "does-not-exist": [web(1), pdb(selector=where("DoesNotExist"), maxUnavailable=0)],
    "two-pdbs": [web(2), pdb(maxUnavailable=1), pdb("all", {}, maxUnavailable=1)],
    "stateful-set": [web(3, "StatefulSet"), pdb(maxUnavailable=1)],
    "stateful-set-quorum": [web(2, "StatefulSet"), pdb(minAvailable="51%")],
    "replica-set": [web(2, "ReplicaSet"), pdb(minAvailable="50%")],
    "bare-min-zero": [BARE, pdb(minAvailable=0)],
    "bare-min-one": [BARE, pdb(minAvailable=1)],
    "bare-max": [BARE, pdb(maxUnavailable=1)],
    "bare-pods-are-not-replaced": [BARE, workload("Pod", "other"), pdb(minAvailable=1)],
    "bare-beside-deployment": [web(1), BARE, pdb(maxUnavailable=1)],
    "bare-is-no-replica": [web(1), BARE, pdb(minAvailable=1)],
    "job-min-below-pods": [web(2, "Job"), pdb(minAvailable=1)],
    "job-min-equals-pods": [web(1, "Job"), pdb(minAvailable=1)],
    "job-max": [web(2, "Job"), pdb(maxUnavailable=1)],
    "finished-job-max": [web(2), finished_job(), pdb(maxUnavailable=1)],
    "finished-job-percent": [web(2), finished_job(), pdb(minAvailable="50%")],
    "finished-job-min": [web(2), finished_job(), pdb(minAvailable=1)],
    "finished-job-is-no-replica": [web(1), finished_job(), pdb(minAvailable=1)],
    "daemon-set-alone": [web(1, "DaemonSet"), API, pdb(maxUnavailable=0)],
    "daemon-set-max": [web(2), workload("DaemonSet", "agent"), pdb(maxUnavailable=1)],
    "daemon-set-min": [web(1), workload("DaemonSet", "agent"), pdb(minAvailable=1)],
}


def wait_for(what: str, is_done: Callable[[], bool]) -> None:
    deadline = time.monotonic() + _TIMEOUT_SECONDS
    while not is_done():
        assert time.monotonic() < deadline, f"timed out waiting for {what}"
        time.sleep(0.05)


class Namespace:
    """The objects of one case in the real cluster."""

    def __init__(self, control_plane: ControlPlane, name: str) -> None:
        self._api, self._name = control_plane, name
        self._pods = f"/api/v1/namespaces/{name}/pods"
        self._budgets = f"/apis/policy/v1/namespaces/{name}/poddisruptionbudgets"
        self._pod_count = 0

    def create_workloads(self) -> None:
        self._api.request("POST", "/api/v1/namespaces", {"metadata": {"name": self._name}})
        manifests = CASES[self._name]
        bounds = [each["spec"] for each in manifests if "scaleTargetRef" in each["spec"]]
        for each in manifests:
            kind, spec = each["kind"], dict(each["spec"])
            if kind in ("HorizontalPodAutoscaler", "PodDisruptionBudget"):
                continue
            count = spec.get("replicas", spec.get("parallelism"))
            count = 1 if count is None else count
            for limit in bounds:  # the HPA controller would first act after 15 seconds
                spec["replicas"] = count = min(
                    max(count, limit["minReplicas"]), limit["maxReplicas"]
                )
            self._pod_count += count
            root = "/api/v1" if kind == "Pod" else f"/apis/{each['apiVersion']}"
            path = f"{root}/namespaces/{self._name}/{kind.lower()}s"
            self._api.request("POST", path, each | {"spec": spec})

    def start_pods(self) -> None:
        wait_for(f"the pods of {self._name}", lambda: len(self._list_pods()) == self._pod_count)
        for pod in self._list_pods():
            phase = pod["metadata"]["labels"].get(_PHASE, "Running")
            ready = {"type": "Ready", "status": str(phase == "Running")}
            path = f"{self._pods}/{pod['metadata']['name']}/status"
            self._api.request("PATCH", path, {"status": {"phase": phase, "conditions": [ready]}})

    def create_budgets(self) -> None:
        for each in CASES[self._name]:
            if each["kind"] == "PodDisruptionBudget":
                self._api.request("POST", self._budgets, each)

    def list_objects(self) -> list[Manifest]:
        return [self._api.request("GET", path) for path in (self._pods, self._budgets)]

    def drain(self) -> set[str]:
        """Return the PDBs that reject an eviction. As kubectl does, skip DaemonSet pods."""
        blocking: set[str] = set()
        changed = True
        # A pod without an owner is gone for good. Any other is replaced, as if by a dry run.
        for pod in sorted(self._list_pods(), key=lambda pod: "ownerReferences" in pod["metadata"]):
            name, owners = pod["metadata"]["name"], pod["metadata"].get("ownerReferences", ())
            if any(each["kind"] == "DaemonSet" for each in owners):
                continue
            if changed:
                wait_for(f"the PDBs of {self._name}", self._are_budgets_current)
            changed = not owners
            eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
            path = f"{self._pods}/{name}/eviction{'?dryRun=All' if owners else ''}"
            answer = self._api.request("POST", path, eviction, allow=(429, 500))
            if answer["code"] == 429:
                (cause,) = answer["details"]["causes"]
                blocking.add(cause["message"].removeprefix("The disruption budget ").split()[0])
            elif answer["code"] == 500:
                assert "more than one PodDisruptionBudget" in answer["message"]
                blocking |= {
                    budget["metadata"]["name"]
                    for budget in self._list_budgets()
                    if any(each["metadata"]["name"] == name for each in self._select(budget))
                }
        return blocking

    def _are_budgets_current(self) -> bool:
        return all(map(self._is_current, self._list_budgets()))

    def _is_current(self, budget: Manifest) -> bool:
        """The controller's cache of pods can lag, so the generation alone is not enough."""
        status, selected = budget["status"], self._select(budget)
        if any("scale subresource" in each["message"] for each in status.get("conditions", ())):
            return True  # a failed calculation never sets observedGeneration
        has_unscalable_pods = any(
            owner["kind"] in ("DaemonSet", "Job")
            for pod in selected
            for owner in pod["metadata"].get("ownerReferences", ())
        )
        return (
            status.get("observedGeneration") == budget["metadata"]["generation"]
            and status["currentHealthy"] == sum(p["status"]["phase"] == "Running" for p in selected)
            and (not has_unscalable_pods or status["expectedPods"] == len(selected))
        )

    def _select(self, budget: Manifest) -> list[Manifest]:
        """Return the pods that the API server finds for the selector of a PDB."""
        selector = budget["spec"].get("selector")
        if selector is None:
            return []
        terms = [f"{key}={value}" for key, value in selector.get("matchLabels", {}).items()]
        for each in selector.get("matchExpressions", ()):
            form = {"Exists": "{}", "DoesNotExist": "!{}", "In": "{} in ({})"}
            values = ",".join(each.get("values", ()))
            terms.append(form.get(each["operator"], "{} notin ({})").format(each["key"], values))
        return self._list_pods(",".join(terms))

    def _list_pods(self, selector: str = "") -> list[Manifest]:
        return self._api.request("GET", f"{self._pods}?labelSelector={quote(selector)}")["items"]

    def _list_budgets(self) -> list[Manifest]:
        return self._api.request("GET", self._budgets)["items"]


@pytest.fixture(scope="module")
def namespaces() -> Iterator[dict[str, Namespace]]:
    with run_control_plane(controllers=_CONTROLLERS) as control_plane:
        control_plane.request("POST", "/api/v1/nodes", {"metadata": {"name": "for-daemon-sets"}})
        found = {name: Namespace(control_plane, name) for name in CASES}
        for step in (Namespace.create_workloads, Namespace.start_pods, Namespace.create_budgets):
            for namespace in found.values():
                step(namespace)
        yield found


@pytest.fixture(scope="module")
def design() -> Design:
    return presets.load("eks-standard")


def simulate_drain(design: Design, objects: list[Manifest]) -> set[str]:
    load = calculate_workload_totals([("all.yaml", "\n---\n".join(map(json.dumps, objects)))])
    design = apply_workload(design, load, bundled(), for_sizing=False)
    return {name for each in simulate_drains(design, bundled()).blocked for name in each.budgets}


@pytest.mark.parametrize("case", CASES)
def test_drain_names_the_budgets_that_reject_evictions(
    namespaces: dict[str, Namespace], design: Design, case: str
) -> None:
    inputs = CASES[case], namespaces[case].list_objects()
    simulated = tuple(simulate_drain(design, each) for each in inputs)
    real = namespaces[case].drain()
    assert simulated == (real, real)
