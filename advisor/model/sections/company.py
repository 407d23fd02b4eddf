"""The sections of a design that a company decides: its account, its tags and who logs in."""

# No `from __future__ import annotations`: pydantic would have to evaluate each annotation string.
import re
from collections.abc import Iterable
from typing import Annotated, Final

from pydantic import BeforeValidator, Field, StringConstraints, field_validator

from advisor.model.base import (
    ACCOUNT_ID_PATTERN,
    ISSUER_URL_PATTERN,
    OIDC_NAME_PATTERN,
    NamespaceName,
    Section,
)
from advisor.model.values.arns import PolicyArn, RoleArn, parse_iam_arn
from advisor.model.values.tags import require_valid_tags
from advisor.model.vocabulary import Permissions

MOST_ROLES: Final = 100
CLUSTER_ADMIN_POLICY: Final = "AmazonEKSClusterAdminPolicy"
POLICY_NAMES: Final = {
    Permissions.ADMIN: "AmazonEKSAdminPolicy",
    Permissions.EDIT: "AmazonEKSEditPolicy",
    Permissions.VIEW: "AmazonEKSViewPolicy",
}
"""The EKS access policy for all permissions but those of a cluster admin."""
GROUP_PREFIX: Final = "k8s-advisor:"
"""Of the Kubernetes groups that an export binds."""
OIDC_PREFIX: Final = "oidc:"
"""Without a prefix, a token could name a built-in user or group, such as system:masters."""
COMPANY_FIELDS: Final = (
    "account.id",
    "account.permissions_boundary",
    "account.tags",
    "identity.roles",
    "identity.oidc.issuer_url",
    "identity.oidc.client_id",
    "identity.oidc.username_claim",
    "identity.oidc.groups_claim",
)
"""Only the user knows these. They are never derived, and nothing is derived from them."""


def _remove_digit_groups(value: object) -> object:
    """The AWS console shows an account ID as 1111-2222-3333."""
    if isinstance(value, str) and re.fullmatch(r"([0-9]{4}[- ]){2}[0-9]{4}", value):
        return re.sub("[- ]", "", value)
    return value


AccountId = Annotated[
    str, StringConstraints(pattern=ACCOUNT_ID_PATTERN), BeforeValidator(_remove_digit_groups)
]
IssuerUrl = Annotated[str, StringConstraints(pattern=ISSUER_URL_PATTERN, max_length=255)]
OidcName = Annotated[str, StringConstraints(pattern=OIDC_NAME_PATTERN)]


class Account(Section):
    """The AWS account of the cluster, and what that account demands of each resource."""

    id: AccountId | None = None
    """ID of the AWS account. An export refuses to deploy to another one."""
    permissions_boundary: PolicyArn | None = None
    """ARN of the IAM policy that is the permissions boundary of every role that is created."""
    tags: dict[str, str] = Field(default_factory=dict)
    """Tags for every resource that an export or its controllers create."""

    @field_validator("tags")
    @classmethod
    def _require_valid_tags(cls, tags: dict[str, str]) -> dict[str, str]:
        require_valid_tags(tags)
        return tags


class RoleAccess(Section):
    """An IAM role that people or pipelines use, and its permissions in the cluster."""

    arn: RoleArn
    """ARN of the IAM role, including its path."""
    permissions: Permissions
    """What the role may do. Edit cannot change RBAC, and view cannot read Secrets."""
    namespaces: tuple[NamespaceName, ...] = Field(default=(), max_length=100)
    """Namespaces that the permissions apply to. If empty, the whole cluster."""

    @field_validator("namespaces")
    @classmethod
    def _sort_namespaces(cls, namespaces: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(sorted(set(namespaces)))

    @property
    def is_cluster_admin(self) -> bool:
        """Whether the role may do everything, including giving others access."""
        return self.permissions == Permissions.ADMIN and not self.namespaces

    def list_groups(self, *, is_eks: bool) -> dict[str, str]:
        """Return the namespace of each Kubernetes group of the role; "" for the cluster.

        On EKS, a cluster admin has none, so that only its access policy makes it one.
        """
        if is_eks and self.is_cluster_admin:
            return {}
        group = f"{GROUP_PREFIX}{self.permissions}"
        return {f"{group}:{namespace}": namespace for namespace in self.namespaces} or {group: ""}

    def describe_permissions(self) -> str:
        """Return a phrase such as "edit access to namespace billing"."""
        if not self.namespaces:
            return f"{self.permissions} access to the cluster"
        noun = "namespaces" if self.namespaces[1:] else "namespace"
        return f"{self.permissions} access to {noun} {', '.join(self.namespaces)}"


def sort_roles(roles: Iterable[RoleAccess]) -> tuple[RoleAccess, ...]:
    """Return the roles in one order, admins first, because no tool keeps the user's."""
    return tuple(sorted(roles, key=lambda role: (role.permissions, role.arn)))


def list_role_namespaces(roles: Iterable[RoleAccess]) -> list[str]:
    """Return the namespaces that any of the roles is limited to."""
    return sorted({name for role in roles for name in role.namespaces})


def require_distinct_roles(roles: tuple[RoleAccess, ...]) -> None:
    """Raise ``ValueError`` if a role has the same permissions twice, or is spelled in two ways."""
    spellings: dict[str, str] = {}
    grants: set[tuple[str, Permissions]] = set()
    for role in roles:
        arn = parse_iam_arn(role.arn)
        assert arn is not None
        earlier = spellings.setdefault(arn.without_path.lower(), role.arn)
        if earlier != role.arn:
            raise ValueError(f"{earlier} and {role.arn} are one role; use one spelling")
        if (role.arn, role.permissions) in grants:
            raise ValueError(
                f"{arn.name} is listed twice as {role.permissions}; list its namespaces once"
            )
        grants.add((role.arn, role.permissions))


class Oidc(Section):
    """The OpenID Connect (OIDC) provider that users log in with."""

    issuer_url: IssuerUrl | None = None
    """URL of the provider, as in the iss claim of its tokens."""
    client_id: OidcName | None = None
    """Client ID that the tokens are issued for, as in their aud claim."""
    username_claim: OidcName | None = None
    """Claim that holds the user's name. If not set, sub."""
    groups_claim: OidcName | None = None
    """Claim that lists the user's groups. If not set, users have no groups."""
