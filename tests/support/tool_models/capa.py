"""A management cluster: the webhooks and controllers of Cluster API 1.13 and CAPA 2.13.

A control plane reaches its new version only while a command waits for it. Workers and add-ons
follow their spec at once, as a MachinePool does.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import yaml

from tests.support.tool_models.shell import CommandError, parse_flags, parse_minor, require

_CONTROL_PLANES = ("KubeadmControlPlane", "AWSManagedControlPlane")
_WORKERS = ("MachineDeployment", "MachinePool")
_MAX_SKEW = 3


def _load(file: str) -> dict[str, dict[str, Any]]:
    objects = yaml.load_all(Path(file).read_text("utf-8"), yaml.CSafeLoader)
    return {f"{each['kind'].lower()}s/{each['metadata']['name']}": each for each in objects}


def _merge(target: Any, patch: Any) -> Any:
    if not isinstance(patch, dict):
        return patch
    merged = {**(target or {}), **{k: _merge((target or {}).get(k), v) for k, v in patch.items()}}
    return {key: value for key, value in merged.items() if value is not None}


class ClusterApi:
    """The objects of one workload cluster, created from ``file``."""

    def __init__(self, file: str) -> None:
        self._objects = _load(file)
        self._drained: set[str] = set()
        (self._plane,) = (k for k, each in self._objects.items() if each["kind"] in _CONTROL_PLANES)
        self._minor = parse_minor(self._objects[self._plane]["spec"]["version"])

    def list_versions(self) -> dict[str, int]:
        versions = {"control plane": self._minor}
        for each in self._objects.values():
            if each["kind"] in _WORKERS:
                version = each["spec"]["template"]["spec"]["version"]
                versions[each["metadata"]["name"]] = parse_minor(version)
        for addon in self._objects[self._plane]["spec"].get("addons", ()):
            versions[addon["name"]] = parse_minor(addon["version"])
        return versions

    def check_skew(self, manual: set[str]) -> None:
        for name, minor in self.list_versions().items():
            require(name in manual or self._minor - minor <= _MAX_SKEW, f"{name} is too old")

    def execute(self, words: list[str]) -> str | None:
        match words:
            case ["kubectl", "--kubeconfig", _, *rest]:
                return self._answer_for_nodes(rest)
            case ["kubectl", "get", "machinepools", *_]:
                keys = (key.partition("/") for key in self._objects)
                return "\n".join(name for kind, _, name in keys if kind == "machinepools")
            case ["kubectl", "get", subject, *rest]:
                return f"node-of-{self._find_short(*subject.split('/'), rest).partition('/')[2]}"
            case ["kubectl", "apply", "-f", file]:
                for key, each in _load(file).items():
                    self._store(key, each)
            case ["kubectl", "patch", target, *rest]:
                flags = parse_flags(rest, "--namespace --type -p")
                require(flags["--type"] == "merge", "custom resources have no strategic merge")
                key = self._find(target, flags)
                self._store(key, _merge(self._objects[key], json.loads(flags["-p"])))
            case ["kubectl", "wait", target, *rest]:
                flags = parse_flags(rest, "--namespace --for --timeout")
                status = self._reconcile(self._find(target, flags))
                require(flags["--for"] == f"jsonpath={status}", f"timed out at {status}")
            case ["kubectl", "delete", kind, name, *rest]:
                require(f"node-of-{name}" in self._drained, "its pods would ignore their PDBs")
                del self._objects[self._find_short(kind, name, rest)]
            case ["clusterctl", "describe", "cluster", name, *rest]:
                require(f"clusters/{name}" in self._objects, f"no cluster {name}")
            case _:
                raise CommandError(f"unknown command: {words}")
        newer = [name for name, minor in self.list_versions().items() if minor > self._minor]
        require(not newer, f"{newer} are newer than the control plane")
        return None

    def _answer_for_nodes(self, words: list[str]) -> str | None:
        """Each MachinePool has one node."""
        match words:
            case ["drain", node, *_]:
                self._drained.add(node)
                return None
            case ["get", "nodes", node, "--output", "name", *_]:
                return node
            case ["get", "nodes", node, *rest]:
                return "1 1Gi" if "--output" in rest else f"{node} Ready"
        raise CommandError(f"unknown command: {words}")

    def _find_short(self, kind: str, name: str, options: list[str]) -> str:
        flags = parse_flags(options, "--namespace --output", "--ignore-not-found")
        group, version = self._objects[f"{kind}s/{name}"]["apiVersion"].split("/")
        return self._find(f"{kind}s.{version}.{group}/{name}", flags)

    def _find(self, target: str, flags: dict[str, str]) -> str:
        resource, _, name = target.partition("/")
        plural, version, group = resource.split(".", 2)
        found = self._objects.get(f"{plural}/{name}")
        require(found and found["apiVersion"] == f"{group}/{version}", f"no {target}")
        require(found["metadata"].get("namespace") == flags.get("--namespace"), "wrong namespace")
        return f"{plural}/{name}"

    def _store(self, key: str, new: dict[str, Any]) -> None:
        old, spec = self._objects.get(key, new)["spec"], new["spec"]
        if key == self._plane:
            step = parse_minor(spec["version"]) - parse_minor(old["version"])
            require(step in (0, 1), "the webhook allows one minor version at a time")
        require(old.get("amiType") == spec.get("amiType"), "amiType is immutable")
        self._objects[key] = new

    def _reconcile(self, key: str) -> str:
        """Finish the rollout of an object, and return its status as a JSONPath condition."""
        if key != self._plane:
            return "{.status.phase}=Running"
        plane = self._objects[key]
        version = plane["spec"]["version"]
        self._minor = parse_minor(version)
        if plane["kind"] == "AWSManagedControlPlane":  # CAPA drops the "v", and a patch number of 0
            version = version.removeprefix("v").removesuffix(".0")
        return f"{{.status.version}}={version}"
