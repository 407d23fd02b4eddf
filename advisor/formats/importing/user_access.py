"""Collect who may use a cluster, and name the access that a design cannot hold."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import reduce
from operator import getitem
from typing import Any, Final

from pydantic import ValidationError

from advisor.formats.import_result import Place
from advisor.formats.reader_context import DesignRecorder, get_nested_list
from advisor.formats.yaml.documents import Tree
from advisor.model.derived_fields import update_origin
from advisor.model.design import MOST_OTHER_ACCESS, Design, Identity
from advisor.model.sections.company import (
    CLUSTER_ADMIN_POLICY,
    GROUP_PREFIX,
    MOST_ROLES,
    OIDC_PREFIX,
    POLICY_NAMES,
    Oidc,
    RoleAccess,
    require_distinct_roles,
    sort_roles,
)
from advisor.model.text import printable
from advisor.model.vocabulary import Permissions

ROLES: Final = "identity.roles"

_PERMISSIONS: Final = {name: permissions for permissions, name in POLICY_NAMES.items()}
_LONGEST_DESCRIPTION: Final = 400
_ACCESS_KEYS: Final = re.compile(
    r"accessEntries|iamIdentityMappings|identityProviders|identityMappings|oidc[A-Z]\w+"
)


class AccessCollector:
    """Call ``finish`` last."""

    def __init__(self, record: DesignRecorder) -> None:
        self._record = record
        self._roles: list[RoleAccess] = []
        self._exported_groups: list[tuple[str, str]] = []
        self._place: Place | None = None
        self._unknown_reason = ""

    def add_role(self, arn: str, permissions: str, namespaces: Sequence[str], place: Place) -> bool:
        """Add a role's permissions, and return whether a design can hold them."""
        try:
            role = RoleAccess.model_validate(
                {"arn": arn, "permissions": permissions, "namespaces": namespaces}
            )
            require_distinct_roles((*self._roles, role))
        except ValueError:
            return False
        if len(self._roles) == MOST_ROLES:
            return False
        self._roles.append(role)
        self._place = self._place or place
        return True

    def add_policy(
        self, arn: str, policy: str, scope: str | None, namespaces: Sequence[str], place: Place
    ) -> bool:
        """Add an EKS access policy, and return whether a design can hold it."""
        name = policy.partition(":cluster-access-policy/")[2]
        permissions = _find_permissions(name, scope, namespaces)
        if permissions and self.add_role(arn, permissions, namespaces, place):
            return True
        where = f" in {', '.join(namespaces)}" if namespaces else ""
        self.add_other(f"{name or policy}{where} for {arn}")
        return False

    def add_other(self, description: str) -> None:
        """Name access that only the files have."""
        names = self._record.tree.setdefault("origin", {}).setdefault("other_access", [])
        text = printable(description, _LONGEST_DESCRIPTION)
        if text not in names and len(names) < MOST_OTHER_ACCESS:
            names.append(text)

    def mark_unknown(self, reason: str, place: Place) -> None:
        """Record that the roles which were read may not be all."""
        self._unknown_reason = self._unknown_reason or reason
        self._place = self._place or place

    def add_oidc(self, name: str, value: str, place: Place) -> bool:
        """Set a field of ``identity.oidc``, and return whether a design can hold its value."""
        try:
            Oidc.model_validate({name: value})
        except ValidationError:
            self.mark_oidc_unknown(name, f"a design cannot hold {value}", place)
            return False
        self._record.read(f"identity.oidc.{name}", value, place)
        return True

    def mark_oidc_unknown(self, name: str, reason: str, place: Place) -> None:
        """Record that a field of ``identity.oidc`` is set, but not to what."""
        self._record.assume(f"identity.oidc.{name}", None, reason, place)
        self.add_other(f"the OIDC {name.replace('_', ' ')} ({reason})")

    def check_oidc_prefixes(self, prefixes: Mapping[str, str | None]) -> None:
        """Name the prefixes, by kind, that an export would change under the RBAC bindings."""
        for kind, prefix in prefixes.items():
            if prefix != OIDC_PREFIX:
                stated = f'the prefix "{prefix}"' if prefix else "the default prefix"
                self.add_other(f'OIDC {kind} with {stated}, where an export has "{OIDC_PREFIX}"')

    def add_groups(self, arn: str, groups: Iterable[str]) -> None:
        """Name Kubernetes groups, whose RBAC bindings are not in the files."""
        for group in groups:
            if group.startswith(GROUP_PREFIX):  # the policy that it belongs to may follow
                self._exported_groups.append((arn, group))
            else:
                self._add_group(arn, group)

    def _add_group(self, arn: str, group: str) -> None:
        self.add_other(f"the Kubernetes group {group} for {arn}")

    def is_group_of_role(self, arn: str, group: str) -> bool:
        """Return whether an EKS export gives a group to a role that was added."""
        return any(
            role.arn == arn and group in role.list_groups(is_eks=True) for role in self._roles
        )

    def finish(self) -> None:
        """Record the roles. Without any they stay unknown: access can be given elsewhere."""
        for arn, group in self._exported_groups:
            if not self.is_group_of_role(arn, group):
                self._add_group(arn, group)
        roles = [role.model_dump(mode="json") for role in sort_roles(self._roles)]
        if self._unknown_reason:
            self._record.assume(ROLES, roles, self._unknown_reason, self._place)
        elif self._place is not None:
            self._record.read(ROLES, roles, self._place)


def _find_permissions(
    policy: str, scope: str | None, namespaces: Sequence[str]
) -> Permissions | None:
    """Each of the two admin policies stands for admin permissions at only one scope."""
    if scope != ("namespace" if namespaces else "cluster"):
        return None
    if policy == CLUSTER_ADMIN_POLICY:
        return None if namespaces else Permissions.ADMIN
    permissions = _PERMISSIONS.get(policy)
    return None if permissions is Permissions.ADMIN and not namespaces else permissions


def remove_stand_ins(
    design: Design,
    written: Sequence[Tree],
    rendered: Sequence[Tree],
    places: Iterable[Place],
    read_tree: Callable[[Sequence[Tree]], Tree],
) -> Design:
    """Read the access again with its placeholders, which are at ``places``.

    An export would otherwise grant access to a stand-in, which may be the name of a real role.
    """
    from advisor.formats.yaml.merge import DocumentEdit, EditOperation, apply_edits

    edits = []
    for place in places:
        keys = (n for n, key in enumerate(place, 1) if _ACCESS_KEYS.fullmatch(str(key)))
        if length := next(keys, 0):
            value: Any = reduce(getitem, place[:length], written)
            edits.append(DocumentEdit(EditOperation.SET, place[:length], value))
    if not edits:
        return design
    tree = read_tree(apply_edits(rendered, edits))
    found = Identity.model_validate(
        {key: value for key, value in tree["identity"].items() if key in ("roles", "oidc")}
    )
    identity = design.identity.model_copy(update={"roles": found.roles, "oidc": found.oidc})
    others = tuple(get_nested_list(tree, "origin", "other_access"))
    return update_origin(design.model_copy(update={"identity": identity}), other_access=others)
