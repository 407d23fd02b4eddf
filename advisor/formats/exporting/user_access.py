"""What all targets share about the users of a cluster: their OIDC login, and its coverage."""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    Verdict,
    expressed,
    not_expressible,
    only_when,
    partly_manual,
)
from advisor.formats.steps.step import compute_digest
from advisor.model.design import Design
from advisor.model.sections.company import OIDC_PREFIX, Oidc, RoleAccess
from advisor.model.vocabulary import UserAuthentication

OIDC_COMMENT: Final = "Users log in with OIDC. The prefixes keep them apart from built-in names."

_NAME_DIGEST_LENGTH: Final = 8


class OidcLogin(NamedTuple):
    """The settings of an OIDC provider that can be exported."""

    issuer_url: str
    client_id: str
    username_claim: str | None
    groups_claim: str | None

    @property
    def name(self) -> str:
        """EKS cannot update a provider, so other settings get another name."""
        return f"oidc-{compute_digest(self)[:_NAME_DIGEST_LENGTH]}"

    @property
    def groups_prefix(self) -> str | None:
        """None if users have no groups."""
        return OIDC_PREFIX if self.groups_claim else None


def get_oidc_login(design: Design) -> OidcLogin | None:
    """Return the provider that users log in with, unless its issuer or client is missing."""
    oidc = design.identity.oidc
    if design.identity.authentication != UserAuthentication.OIDC:
        return None
    if oidc.issuer_url is None or oidc.client_id is None:
        return None
    return OidcLogin(oidc.issuer_url, oidc.client_id, oidc.username_claim, oidc.groups_claim)


def assess_oidc(design: Design, target: str) -> Verdict:
    """Return the verdict for OIDC authentication, whose provider is exported at ``target``."""
    if login := get_oidc_login(design):
        kind = "group" if login.groups_claim else "user"
        return partly_manual(
            target,
            f"OIDC users have no permissions until you create an RBAC binding for each {kind}, "
            f"such as: kubectl create clusterrolebinding oidc-view --clusterrole view --{kind} "
            f"{OIDC_PREFIX}{kind.upper()}",
        )
    oidc = design.identity.oidc
    required = {"issuer_url": oidc.issuer_url, "client_id": oidc.client_id}
    missing = [f"identity.oidc.{name}" for name, value in required.items() if value is None]
    return not_expressible(
        f"no OIDC provider is exported; set {' and '.join(missing)}, and export again"
    )


def build_oidc_coverage(design: Design, target: str) -> CoverageTable:
    """Return coverage for the fields of an OIDC provider that is exported at ``target``."""
    verdict = expressed(target) if get_oidc_login(design) else INFORMS
    table = {f"identity.oidc.{name}": only_when(bool, verdict) for name in Oidc.model_fields}
    if design.identity.authentication != UserAuthentication.OIDC:
        unused = not_expressible("to export this provider, set identity.authentication to oidc")
        table["identity.oidc.issuer_url"] = only_when(bool, unused)
    return table


def build_role_coverage(target: str) -> CoverageTable:
    """Return coverage for roles that are exported at ``target``."""
    return {
        "identity.roles": INFORMS,
        "identity.roles[].arn": expressed(target),
        "identity.roles[].permissions": expressed(target),
        "identity.roles[].namespaces": only_when(bool, expressed(target)),
    }


def build_manual_role_coverage(how: str, *, has_bindings: bool = False) -> CoverageTable:
    """Return one manual step for each role. ``how`` completes the sentence that names it.

    ``has_bindings`` is for an EKS cluster, in which the install script applies the access manifest.
    """

    def assess_role(field: Field) -> Verdict:
        role = field.owners[-1]
        assert isinstance(role, RoleAccess)
        step = f"give {role.arn} {role.describe_permissions()} {how}"
        if has_bindings and (groups := role.list_groups(is_eks=True)):
            step += f". Put it into the Kubernetes groups of that access: {', '.join(groups)}"
        return not_expressible(step)

    return {
        "identity.roles": INFORMS,
        "identity.roles[].arn": assess_role,
        "identity.roles[].permissions": INFORMS,
        "identity.roles[].namespaces": INFORMS,
    }


def _assess_other_access(field: Field) -> Verdict:
    if not field.value:
        return INFORMS
    return not_expressible(
        "a design cannot hold this access, so only the imported files have it: "
        + "; ".join(field.value)
    )


def build_manual_access_coverage() -> CoverageTable:
    """Return coverage for a target that exports neither roles nor the OIDC provider."""

    def assess_setting(field: Field) -> Verdict:
        if field.value is None:
            return INFORMS
        return not_expressible(f"set {field.value} in the API server's OIDC settings")

    how = "with an EKS access entry, or with aws-iam-authenticator and an RBAC binding"
    return {
        "origin.other_access": _assess_other_access,
        **build_manual_role_coverage(how),
        **{f"identity.oidc.{name}": assess_setting for name in Oidc.model_fields},
    }
