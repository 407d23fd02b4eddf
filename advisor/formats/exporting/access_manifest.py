"""The RBAC objects that give the design's roles their permissions, on kops and on EKS.

Neither the built-in ClusterRoles nor the access policies of EKS cover custom resources, such as
routes. Both kinds of cluster therefore put a role into groups, which are bound to the built-in
ClusterRoles, and extend those by aggregation.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.addons.addon import Manifest
from advisor.formats.exporting.user_access import get_oidc_login
from advisor.model.design import Design
from advisor.model.sections.company import RoleAccess
from advisor.model.vocabulary import Permissions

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
