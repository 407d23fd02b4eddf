"""The access manifest, and the namespaces that the install script creates for it."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from advisor.formats.exporting.access_manifest import build_access_objects
from advisor.formats.exporting.cluster_steps.rbac import plan_manifest_edit
from advisor.model import paths
from tests.support.access_designs import AUDITORS, DEVELOPERS, OIDC, ROLES, build_design, grant
from tests.support.exported_folders import ExportedFolder

INSTALL = "addons/install.sh"
RESTRICTED = {"security.pod_security": "restricted"}
EDITOR = [grant(DEVELOPERS, "edit", "default", "shop")]


def list_bindings(objects: Any) -> list[tuple[str | None, str, str]]:
    return [
        (each["metadata"].get("namespace"), each["subjects"][0]["name"], each["roleRef"]["name"])
        for each in objects
        if "roleRef" in each
    ]


def test_each_group_is_bound_once_and_eks_binds_no_cluster_admin() -> None:
    design = build_design("kops", [*ROLES[:2], grant(AUDITORS, "admin", "sandbox"), ROLES[3]])
    shared = [("sandbox", "k8s-advisor:admin:sandbox", "admin"), (None, "k8s-advisor:view", "view")]
    kops, eks = (build_access_objects(design, is_eks=is_eks) for is_eks in (False, True))
    assert list_bindings(eks) == shared
    assert list_bindings(each for each in kops if each not in eks) == [
        (None, "k8s-advisor:admin", "cluster-admin")
    ]


def test_editors_write_routes_and_their_target_groups_and_viewers_read_them() -> None:
    allowed = {
        label.rpartition("-")[2]: {
            (verb, resource)
            for rule in each["rules"]
            for verb in rule["verbs"]
            for resource in rule["resources"]
        }
        for each in build_access_objects(build_design("eksctl"), is_eks=True)
        for label in each["metadata"].get("labels", ())
    }
    assert {verb for verb, _ in allowed["view"]} == {"get", "list", "watch"}
    for resource in ("httproutes", "grpcroutes", "targetgroupconfigurations"):
        assert ("list", resource) in allowed["view"]
        assert {("create", resource), ("patch", resource), ("delete", resource)} <= allowed["edit"]
    written = {resource for _, resource in allowed["edit"]}
    assert not written & {"*", "gateways", "gatewayclasses", "loadbalancerconfigurations"}


@pytest.mark.parametrize(
    ("roles", "changes", "count"), [([], {}, 0), (ROLES[:1], {}, 0), ([], OIDC, 2)]
)
def test_without_a_binding_only_oidc_users_need_the_manifest(
    roles: Any, changes: Any, count: int
) -> None:
    assert len(build_access_objects(build_design("eksctl", roles, changes), is_eks=True)) == count


def list_edited_objects(before: Any, after: Any, changes: Any) -> list[Any]:
    old = build_design("eksctl", before, changes)
    new = paths.replace(old, {"identity.roles": list(after)})
    words = [c.words[-1] for s in plan_manifest_edit(old, new, is_eks=True) for c in s.calls]
    return [json.loads(word) for word in words]


def test_an_edit_binds_all_groups_of_the_roles_that_it_changes() -> None:
    objects = list_edited_objects(ROLES[2:], ROLES[1:], {})
    assert [each[0] for each in list_bindings(objects)] == ["sandbox", "billing", "shop"]
    assert [each["kind"] for each in objects[:5]] == ["Namespace"] * 3 + ["ClusterRole"] * 2
    assert list_edited_objects(ROLES[1:], ROLES[:3], {}) == []


@pytest.mark.parametrize(
    ("changes", "labels"),
    [
        (RESTRICTED, {"pod-security.kubernetes.io/enforce": "restricted"}),
        ({"security.pod_security": "none"}, None),
        ({"origin.assumed": {"security.pod_security": None}}, None),
    ],
)
def test_an_edit_labels_a_new_namespace_only_with_a_known_level(changes: Any, labels: Any) -> None:
    namespace = list_edited_objects([], ROLES[1:2], changes)[0]
    assert namespace["metadata"].get("labels") == labels


@pytest.mark.slow
@pytest.mark.parametrize("target", ["kops", "eksctl", "cloudformation", "terraform", "capa"])
def test_the_access_step_creates_only_the_missing_namespaces(target: str, tmp_path: Path) -> None:
    folder = ExportedFolder(tmp_path, target, build_design(target, changes=RESTRICTED))
    kubectl = folder.toolbox.kubectl
    kubectl.namespaces.add("billing")
    run = folder.run(INSTALL, "access")
    assert run.code == 0, run.output
    assert kubectl.pod_security == {"sandbox": "restricted", "shop": "restricted"}
    assert run.find("label") == []
    assert ("shop", "k8s-advisor:edit:shop", "edit") in list_bindings(kubectl.objects)
    manifests = (folder.path / "addons/manifests.yaml").read_text()
    assert "name: billing" not in manifests
    assert "namespace/" not in manifests


@pytest.mark.slow
@pytest.mark.parametrize("level", ["baseline", "none"])
@pytest.mark.parametrize("step", ["namespaces", "access", "ingress-gateway-alb"])
def test_any_step_may_be_the_first_to_need_a_namespace(
    step: str, level: str, tmp_path: Path
) -> None:
    changes = {
        "workload.exposed_namespaces": ["shop"],
        "load_balancing.kind": "alb",
        "load_balancing.ingress": "gateway-api-alb",
        "load_balancing.tls": "none",
        "security.pod_security": level,
    }
    folder = ExportedFolder(tmp_path, "eksctl", build_design("eksctl", EDITOR, changes))
    run = folder.run(INSTALL, step)
    assert (run.code, "warning" in run.output) == (0, False), run.output
    assert "shop" in folder.toolbox.kubectl.namespaces
    assert folder.toolbox.kubectl.pod_security.get("shop", "none") == level


@pytest.mark.slow
def test_a_namespace_keeps_its_level_and_is_named_only_without_one(tmp_path: Path) -> None:
    levels = {"lower": "privileged", "same": "baseline", "higher": "restricted"}
    roles = [grant(DEVELOPERS, "edit", *levels, "unlabeled", "monitoring", "123")]
    design = build_design("eksctl", roles, {"observability.metrics": "prometheus"})
    folder = ExportedFolder(tmp_path, "eksctl", design)
    kubectl = folder.toolbox.kubectl
    kubectl.namespaces |= {*levels, "unlabeled"}
    kubectl.pod_security |= levels
    run = folder.run(INSTALL, "namespaces")
    assert run.code == 0, run.output
    assert kubectl.pod_security == levels | {"monitoring": "privileged", "123": "baseline"}
    warned = [line.split()[2] for line in run.output.splitlines() if line.startswith("warning")]
    assert warned == ["unlabeled"]
