"""The RBAC objects that give the design's roles their permissions, on kops and on EKS.

Neither the built-in ClusterRoles nor the access policies of EKS cover custom resources, such as
routes. Both kinds of cluster therefore put a role into groups, which are bound to the built-in
ClusterRoles, and extend those by aggregation.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from typing import Final

from advisor.addons.addon import Manifest
from advisor.formats.exporting.conditional_commands import run_if_empty
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.exporting.steps import name_command
from advisor.formats.exporting.user_access import get_oidc_login
from advisor.model.assumed_fields import is_assumed
from advisor.model.company import RoleAccess, list_role_namespaces
from advisor.model.design import Design
from advisor.model.vocabulary import Permissions
from advisor.plan.namespaces import ENFORCE_LABEL, get_enforced_level

_RBAC: Final = "rbac.authorization.k8s.io"
_ROUTE_RESOURCES: Final = {
    "gateway.networking.k8s.io": (
        "grpcroutes",
        "httproutes",
        "tcproutes",
        "tlsroutes",
        "udproutes",
    ),
    "gateway.k8s.aws": ("targetgroupconfigurations",),
}
"""Gateways, their classes and LoadBalancerConfigurations decide what is exposed, and to whom. They
stay with the cluster's admins."""
_ROUTE_VERBS: Final = {
    Permissions.VIEW: ("get", "list", "watch"),
    Permissions.EDIT: ("create", "delete", "deletecollection", "patch", "update"),
}
"""Kubernetes aggregates view into edit, and edit into admin."""


def build_access_objects(design: Design, *, is_eks: bool) -> list[Manifest]:
    """Build the access manifest. It is empty if only cluster admins of EKS log in."""
    bindings = build_bindings(design.identity.roles, is_eks=is_eks)
    if not bindings and get_oidc_login(design) is None:
        return []
    return [*build_route_roles(), *bindings]


def build_route_roles() -> list[Manifest]:
    """Build the ClusterRoles that extend the built-in ones to routes."""
    return list(map(_build_route_role, _ROUTE_VERBS))


def _build_route_role(permissions: Permissions) -> Manifest:
    verbs = _ROUTE_VERBS[permissions]
    return {
        "apiVersion": f"{_RBAC}/v1",
        "kind": "ClusterRole",
        "metadata": {
            "name": f"k8s-advisor-{permissions}-routes",
            "labels": {f"{_RBAC}/aggregate-to-{permissions}": "true"},
        },
        "rules": [
            {"apiGroups": [group], "resources": list(resources), "verbs": list(verbs)}
            for group, resources in _ROUTE_RESOURCES.items()
        ],
    }


def build_bindings(roles: Sequence[RoleAccess], *, is_eks: bool) -> list[Manifest]:
    """Build one binding for each Kubernetes group of ``roles``."""
    bindings = {
        group: _build_binding(role, group, namespace)
        for role in roles
        for group, namespace in role.list_groups(is_eks=is_eks).items()
    }
    return list(bindings.values())


def _build_binding(role: RoleAccess, group: str, namespace: str) -> Manifest:
    metadata = {"name": f"k8s-advisor-{role.permissions}"}
    cluster_role = "cluster-admin" if role.is_cluster_admin else str(role.permissions)
    return {
        "apiVersion": f"{_RBAC}/v1",
        "kind": "RoleBinding" if namespace else "ClusterRoleBinding",
        "metadata": metadata | {"namespace": namespace} if namespace else metadata,
        "roleRef": {"apiGroup": _RBAC, "kind": "ClusterRole", "name": cluster_role},
        "subjects": [{"apiGroup": _RBAC, "kind": "Group", "name": group}],
    }


def plan_manifest_edit(
    before: Design, after: Design, kubectl: str, *, is_eks: bool
) -> Iterator[str]:
    """Yield the steps for the roles that an edit changes. The user's files have no install script.

    ``kubectl`` is the command that reaches the cluster.
    """
    changed = {role.arn for role in set(before.identity.roles) ^ set(after.identity.roles)}
    roles = [role for role in after.identity.roles if role.arn in changed]
    bindings = build_bindings(roles, is_eks=is_eks)
    if not bindings:
        return
    for name in list_role_namespaces(roles):
        lookup = f"{kubectl} get namespace {quote_shell_word(name)} --ignore-not-found"
        create = _pipe_manifest(_build_namespace(name, after), f"{kubectl} create -f -")
        command = run_if_empty(lookup, create)
        yield name_command("Create the missing namespaces", "kubectl create", command)
    for manifest in (*map(_build_route_role, _ROUTE_VERBS), *bindings):
        apply = _pipe_manifest(manifest, f"{kubectl} apply --server-side -f -")
        yield name_command("Give the roles their RBAC permissions", "kubectl apply", apply)


def _build_namespace(name: str, design: Design) -> Manifest:
    metadata: Manifest = {"name": name}
    level = get_enforced_level(design)
    # A guessed level could be lower than the one that the cluster enforces without a label.
    if level and not is_assumed(design.origin.assumed, "security.pod_security"):
        metadata["labels"] = {ENFORCE_LABEL: level}
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}


def _pipe_manifest(manifest: Manifest, command: str) -> str:
    return f"printf '%s\\n' {quote_shell_word(json.dumps(manifest))} | {command}"
