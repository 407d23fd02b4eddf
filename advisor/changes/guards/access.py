"""Guards against the loss of access to the Kubernetes API."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.changes.losses import Loss, LossKind
from advisor.changes.transition import Transition
from advisor.errors import LastAdminError
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.sections.company import RoleAccess
from advisor.model.text import printable
from advisor.model.vocabulary import EksAuthMode, UserAuthentication

_CREATOR = "identity.creator_admin"


def find_removed_last_admin(transition: Transition) -> Iterator[Loss]:
    """No front end makes this change; see ``require_remaining_admin``."""
    if removed := _describe_last_admins(transition.before, transition.after):
        yield Loss(LossKind.LAST_ADMIN, "removes the last admin", f"{removed} loses its access")


def require_remaining_admin(before: Design, after: Design) -> None:
    """Raise ``LastAdminError`` if a running cluster would have no admin after a change."""
    if removed := _describe_last_admins(before, after):
        hint = "List a role with admin access to the cluster in identity.roles."
        if after.control_plane.managed and is_assumed(after.origin.assumed, _CREATOR):
            hint += f" If the cluster's creator still has an admin entry, set {_CREATOR} to true."
        raise LastAdminError(
            f"Cannot remove the last cluster admin, {printable(removed, 300)}.",
            hint=f"Nothing was written. {hint}",
        )


def _describe_last_admins(before: Design, after: Design) -> str:
    if before.control_plane.managed != after.control_plane.managed:
        return ""  # that is another cluster
    if _list_admins(after) or (_has_creator_entry(after) and before.identity.creator_admin):
        return ""
    if admins := _list_admins(before):
        return admins[-1]
    # Without roles, a design leaves its admins to a manual step.
    loses_creator = _has_creator_entry(before) and not after.identity.creator_admin
    return "the cluster's creator" if loses_creator and after.identity.roles else ""


def _list_admins(design: Design) -> list[str]:
    if _has_only_aws_auth(design):
        return []
    return [role.arn for role in design.identity.roles if role.is_cluster_admin]


def _has_only_aws_auth(design: Design) -> bool:
    return design.control_plane.managed and design.identity.eks_auth_mode == EksAuthMode.CONFIG_MAP


def _has_creator_entry(design: Design) -> bool:
    """A file cannot show that the entry is still there, and kops gives its creator none."""
    return (
        design.control_plane.managed
        and design.identity.creator_admin
        and not is_assumed(design.origin.assumed, _CREATOR)
    )


def find_lost_user_access(transition: Transition) -> Iterator[Loss]:
    """People and pipelines may depend on a role or on the OIDC provider."""
    before, after = transition.before.identity, transition.after.identity
    lost = [
        role.arn.rpartition("/")[2]
        for role in before.roles
        if not _is_still_granted(role, after.roles)
    ]
    if lost:
        yield Loss(
            LossKind.ACCESS,
            "removes access",
            f"access is removed or reduced for {', '.join(dict.fromkeys(lost))}",
            "No person or pipeline still needs it.",
        )
    had_provider = before.authentication == UserAuthentication.OIDC and before.oidc.issuer_url
    if had_provider and (before.authentication, before.oidc) != (after.authentication, after.oidc):
        yield Loss(
            LossKind.ACCESS,
            "ends OIDC logins",
            "OIDC users cannot log in with the old provider settings",
            "An admin can log in without OIDC.",
        )


def _is_still_granted(role: RoleAccess, roles: tuple[RoleAccess, ...]) -> bool:
    order = list(type(role.permissions))
    stronger = [
        each
        for each in roles
        if each.arn == role.arn and order.index(each.permissions) <= order.index(role.permissions)
    ]
    if any(not each.namespaces for each in stronger):
        return True
    namespaces = {namespace for each in stronger for namespace in each.namespaces}
    return bool(role.namespaces) and namespaces.issuperset(role.namespaces)


def find_roles_before_access_entries(transition: Transition) -> Iterator[Loss]:
    """EKS gives the creator an entry during the switch, which no earlier lookup can find."""
    before, after = transition.before, transition.after
    if _has_only_aws_auth(before) and not _has_only_aws_auth(after) and after.identity.roles:
        yield Loss(
            LossKind.PREREQUISITE,
            "needs access entries",
            "the roles can be added only after the authentication mode has changed",
            "The cluster's authentication mode is API_AND_CONFIG_MAP already.",
        )
