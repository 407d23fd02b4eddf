"""The access entries of the design's roles, which all EKS exports share.

EKS gives the cluster's creator an entry, and rejects a second one for the same principal (EKS user
guide, "Create access entries", 2024-12). The flag that prevents the first one replaces a running
cluster. So each target leaves out the entries that exist already, which it then never deletes.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from advisor.formats.aws.partitions import get_aws_partition
from advisor.formats.aws.writing.resource_selection import uses_access_entries
from advisor.formats.coverage import CoverageTable
from advisor.formats.exporting.user_access import (
    build_manual_role_coverage,
    build_oidc_coverage,
    build_role_coverage,
)
from advisor.model.design import Design, is_imported
from advisor.model.sections.company import (
    CLUSTER_ADMIN_POLICY,
    GROUP_PREFIX,
    POLICY_NAMES,
    RoleAccess,
)

_Entry = Mapping[str, Any]


class AccessPolicy(NamedTuple):
    """An access policy, for some namespaces or for the cluster."""

    arn: str
    namespaces: tuple[str, ...] = ()

    @property
    def name(self) -> str:
        """The last part of the ARN."""
        return self.arn.rpartition("/")[2]

    @property
    def scope(self) -> str:
        """The type of the access scope."""
        return "namespace" if self.namespaces else "cluster"

    @property
    def is_cluster_admin(self) -> bool:
        """Whether it allows everything."""
        return self.name == CLUSTER_ADMIN_POLICY and not self.namespaces


class AccessEntry(NamedTuple):
    """The entry of one role."""

    arn: str
    policies: tuple[AccessPolicy, ...]
    groups: tuple[str, ...]
    """The Kubernetes groups that the access manifest binds."""

    @property
    def is_cluster_admin(self) -> bool:
        """Whether any policy allows everything."""
        return any(policy.is_cluster_admin for policy in self.policies)


def format_policy_arn(design: Design, name: str) -> str:
    """Return the ARN of an access policy in the design's partition."""
    return f"arn:{get_aws_partition(design.placement.region)}:eks::aws:cluster-access-policy/{name}"


def get_policy_name(role: RoleAccess) -> str:
    """Return the access policy that grants the permissions of ``role``."""
    return CLUSTER_ADMIN_POLICY if role.is_cluster_admin else POLICY_NAMES[role.permissions]


def list_access_entries(design: Design) -> list[AccessEntry]:
    """Return one entry for each role, or none if the authentication mode has no entries."""
    if not uses_access_entries(design):
        return []
    policies: dict[str, list[AccessPolicy]] = {}
    groups: dict[str, list[str]] = {}
    for role in design.identity.roles:
        arn = format_policy_arn(design, get_policy_name(role))
        policies.setdefault(role.arn, []).append(AccessPolicy(arn, role.namespaces))
        groups.setdefault(role.arn, []).extend(role.list_groups(is_eks=True))
    return [AccessEntry(arn, tuple(policies[arn]), tuple(groups[arn])) for arn in policies]


def align_groups(stated: _Entry, base: _Entry, wanted: _Entry, key: str) -> tuple[_Entry, _Entry]:
    """Return two exports of an entry, whose difference keeps the other groups of ``stated``.

    ``key`` names the groups in the format. An expression of the user's is left as it is.
    """
    if base.get(key, []) == wanted.get(key, []):
        return base, wanted
    own = stated.get(key) or []
    if not isinstance(own, list):
        return {**base, key: own}, {**wanted, key: own}
    others = [group for group in own if not str(group).startswith(GROUP_PREFIX)]
    return {**base, key: own}, {**wanted, key: [*others, *wanted.get(key, [])]}


def has_other_groups(groups: object) -> bool:
    """Return whether the groups of an entry in the user's file are more than an export's."""
    if not isinstance(groups, list):
        return bool(groups)
    return not all(str(group).startswith(GROUP_PREFIX) for group in groups)


def build_access_coverage(design: Design, entries: str, provider: str) -> CoverageTable:
    """Return coverage for the roles and the OIDC provider, given their places in the export."""
    if uses_access_entries(design):
        roles = build_role_coverage(entries)
    else:
        roles = build_manual_role_coverage(
            "in the aws-auth ConfigMap, or set identity.eks_auth_mode to API_AND_CONFIG_MAP to "
            "export its access entry",
            has_bindings=True,
        )
    return {**roles, **build_oidc_coverage(design, provider)}


def describe_creator_removal(entries: Iterable[AccessEntry]) -> str:
    """Return the manual step that ends the creator's admin access, and spares a listed role."""
    start = "the cluster creator needs admin access during setup. Afterwards, "
    listed = list(entries)
    if any(entry.is_cluster_admin for entry in listed):
        who = "use a listed admin role to "
    else:
        who = "create an access entry for your admin role and "
    if not listed:
        return f"{start}{who}remove the creator's entry (aws eks delete-access-entry)"
    return (
        f"{start}{who}remove the creator's entry (aws eks delete-access-entry). If the creator is "
        "a listed role, keep its entry. Unless it is listed as a cluster admin, remove only its "
        f"{CLUSTER_ADMIN_POLICY} (aws eks disassociate-access-policy)"
    )


def describe_listed_roles(design: Design) -> Iterator[str]:
    """Yield the operating note about the roles, if there are any."""
    entries = list_access_entries(design)
    if entries:
        yield (
            "Each role in identity.roles has an access entry. If one of them creates the cluster, "
            "it keeps the entry and the admin access that EKS gives it. Change the roles with "
            "change.sh, which allows for entries that exist already."
        )
    groups = [f"{', '.join(entry.groups)} for {entry.arn}" for entry in entries if entry.groups]
    if groups and is_imported(design):
        yield (
            "An access entry in your own files gains its Kubernetes groups only when you change "
            f"its role. To use routes, the entries need these groups: {'; '.join(groups)}."
        )
