"""Who an IAM role is to the API server, according to the exported cluster file."""

from __future__ import annotations

from typing import Any, Final, NamedTuple

_RBAC: Final = "rbac.authorization.k8s.io"
_POLICY_RULES: Final = {
    "AmazonEKSViewPolicy": ("view",),
    "AmazonEKSEditPolicy": ("view", "edit"),
    "AmazonEKSAdminPolicy": ("view", "edit", "admin"),
}
"""An access policy is a fixed list of rules for built-in resources, so that nothing aggregates into
it (EKS user guide, "Review access policy permissions", read 2026-12-31). The ClusterRoles
system:aggregate-to-NAME are such lists."""


class User(NamedTuple):
    name: str
    groups: list[str]
    policy_bindings: list[dict[str, Any]]
    """RBAC bindings that grant what the user's EKS access policies do."""

    @property
    def flags(self) -> list[str]:
        """The flags with which kubectl impersonates the user."""
        return [f"--as={self.name}", *(f"--as-group={group}" for group in self.groups)]


def read_user(cluster: dict[str, Any], role: str) -> User:
    """Return the user that a kops or eksctl file makes of an IAM role without a path."""
    if cluster["kind"] == "Cluster":
        mappings = cluster["spec"]["authentication"]["aws"]["identityMappings"]
        (mapping,) = (each for each in mappings if each["arn"] == role)
        return User(role, mapping["groups"], [])
    (entry,) = (e for e in cluster["accessConfig"]["accessEntries"] if e["principalARN"] == role)
    bindings = [
        _bind(role, f"system:aggregate-to-{rules}", namespace)
        for policy in entry["accessPolicies"]
        for rules in _POLICY_RULES[policy["policyARN"].rpartition("/")[2]]
        for namespace in policy["accessScope"].get("namespaces", [None])
    ]
    return User(role, entry.get("kubernetesGroups", []), bindings)


def _bind(user: str, cluster_role: str, namespace: str | None) -> dict[str, Any]:
    return {
        "apiVersion": f"{_RBAC}/v1",
        "kind": "RoleBinding" if namespace else "ClusterRoleBinding",
        "metadata": {"name": f"{user.rpartition('/')[2]}:{cluster_role}", "namespace": namespace},
        "roleRef": {"apiGroup": _RBAC, "kind": "ClusterRole", "name": cluster_role},
        "subjects": [{"apiGroup": _RBAC, "kind": "User", "name": user}],
    }
