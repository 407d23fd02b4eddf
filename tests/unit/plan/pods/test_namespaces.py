"""Which namespaces an export creates or labels, and with which Pod Security level."""

from __future__ import annotations

from typing import Any

import pytest

from advisor.addons.resolution import resolve
from advisor.addons.target import infer_target
from advisor.catalog import bundled
from advisor.model.design import Design
from advisor.plan.pods.namespaces import list_application_namespaces, list_namespace_levels
from tests.support.access_designs import DEVELOPERS, build_design, grant


def build(namespaces: list[str], changes: dict[str, Any]) -> Design:
    return build_design("eksctl", [grant(DEVELOPERS, "edit", *namespaces)], changes)


def with_pods(*names: str) -> dict[str, Any]:
    return {"workload.shapes": [{"name": name} for name in names]}


def test_roles_and_manifests_name_the_namespaces_that_kubernetes_does_not_create() -> None:
    pods = with_pods("jobs/report", "kube-system/agent", "default/web", "gpu-pods", "$(id)/web")
    design = build(["shop", "default"], pods | {"workload.exposed_namespaces": ["edge", "shop"]})
    assert list_application_namespaces(design) == ["edge", "jobs", "shop"]


def test_the_pods_of_an_imported_cluster_add_no_namespace() -> None:
    design = build(["shop"], with_pods("calico-system/typha") | {"origin.tool": "eksctl"})
    assert list_application_namespaces(design) == ["shop"]


@pytest.mark.parametrize(
    ("level", "version", "expected"),
    [
        ("restricted", "1.30", {"shop": "restricted", "default": "restricted"}),
        ("baseline", "1.29", {"shop": "baseline"}),
        ("none", "1.30", {"shop": None}),
    ],
)
def test_the_level_is_that_of_the_design(level: str, version: str, expected: Any) -> None:
    design = build(["shop"], {"security.pod_security": level, "kubernetes.version": version})
    assert list_namespace_levels(design) == expected


@pytest.mark.parametrize(("level", "expected"), [("restricted", "privileged"), ("none", None)])
def test_the_namespace_of_an_addon_has_its_own_level(level: str, expected: str | None) -> None:
    changes = {"security.pod_security": level, "observability.metrics": "prometheus"}
    design = build(["monitoring"], changes)
    addons = resolve(design, bundled(), infer_target(design)).addons
    levels = list_namespace_levels(design, addons)
    assert levels["monitoring"] == expected
    assert "ingress" in levels
