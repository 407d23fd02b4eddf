"""Writes folders of manifests with kustomizations, for the tests of the folder reader."""

from __future__ import annotations

import json
import random
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

from tests.support.manifests import Manifest, container, deployment, resource

Files = dict[str, Any]
"""The text of each file, or its one document."""


def write_files(folder: Path, files: Mapping[str, Any]) -> None:
    for name, content in files.items():
        dump = json.dumps if name.endswith(".json") else yaml.safe_dump
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(content if isinstance(content, str) else dump(content))


def patch(name: str, kind: str = "Deployment", **spec: Any) -> Manifest:
    return resource(kind, name, "apps" if kind == "Deployment" else "", **spec)


def patch_container(name: str, **fields: Any) -> Manifest:
    return patch(name, template={"spec": {"containers": [{"name": "main", **fields}]}})


def inline(document: Any, **target: str) -> dict[str, Any]:
    """Return the options of a kustomization with one inline patch."""
    entry = {"patch": yaml.safe_dump(document)}
    return {"patches": [entry | {"target": target} if target else entry]}


def in_namespace(namespace: str, manifest: Manifest) -> Manifest:
    return manifest | {"metadata": manifest["metadata"] | {"namespace": namespace}}


def autoscaler(target: str, least: int) -> Manifest:
    reference = {"apiVersion": "apps/v1", "kind": "Deployment", "name": target}
    bounds = {"minReplicas": least, "maxReplicas": 20}
    kind = "HorizontalPodAutoscaler"
    return resource(kind, target, "autoscaling", scaleTargetRef=reference, **bounds)


def limit_range() -> Manifest:
    limits = [{"type": "Container", "defaultRequest": {"cpu": "3", "memory": "1Gi"}}]
    return resource("LimitRange", "defaults", limits=limits)


def avoid(label: str, value: str) -> dict[str, Any]:
    """Return the affinity that keeps a pod away from the nodes of pods with a label."""
    selector = {"matchExpressions": [{"key": label, "operator": "In", "values": [value]}]}
    term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": selector}
    return {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}


def draw_kustomized_folder(seed: int) -> Files:
    """Return a kustomization of two applications, with edits that may or may not change pods."""
    draw = random.Random(seed)
    files = _draw_application(draw, "a") | _draw_application(draw, "b")
    included = draw.choice([["a", "b"]] * 7 + [["a"]])
    files["kustomization.yaml"] = {"resources": included} | _draw_options(draw, "a")
    return files


def _draw_application(draw: random.Random, folder: str) -> Files:
    name = draw.choice([folder, folder, folder, "a"])
    containers = [draw.choice([container(), {"name": "main"}]) | {"image": "app"}]
    affinity = draw.choice([{}, {}, avoid("tier", "web")])
    objects = {
        "pods.yaml": deployment(name, draw.randint(1, 2), containers=containers, affinity=affinity),
        "service.yaml": resource("Service", folder, ports=[{"port": 80}]),
    }
    if draw.random() < 0.3:
        objects["scaler.json"] = autoscaler(name, 5)
    if draw.random() < 0.2:
        objects["limits.yml"] = limit_range()
    files: Files = {
        f"{folder}/{file}": in_namespace("own", whole) if draw.random() < 0.15 else whole
        for file, whole in objects.items()
    }
    return files | {
        f"{folder}/kustomization.yaml": {"resources": [*objects]} | _draw_options(draw, name)
    }


def _draw_options(draw: random.Random, name: str) -> dict[str, Any]:
    target = {"kind": "Deployment", "name": name}
    add_image = {"op": "add", "path": "/spec/template/spec/containers/0/image", "value": "other"}
    usually_harmless = [
        {},
        {"images": [{"name": "app", "newTag": "2"}]},
        {"namespace": draw.choice(["shop", "own"])},
        {"namespace": "shop", "commonAnnotations": {"team": "shop"}},
        {"nameSuffix": "-x"},
        {"commonLabels": {"tier": "web"}},
        inline(patch_container(name, env=[{"name": "A", "value": "b"}]), **target),
        inline([add_image], **target),
    ]
    changes = [
        {"replicas": [{"name": name, "count": 7}]},
        inline(patch_container(name, resources={"requests": {"cpu": "4"}}), **target),
        inline(patch(name, template={"spec": {"containers": [{"name": "proxy"}]}}), **target),
        inline(patch(name, template={"spec": {"nodeSelector": {"team": "shop"}}}), **target),
        inline([{"op": "replace", "path": "/spec/replicas", "value": 9}], **target),
        inline(patch(name) | {"$patch": "delete"}, **target),
    ]
    return draw.choice(changes if draw.random() < 0.12 else usually_harmless)
