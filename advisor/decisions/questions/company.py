"""Questions about what a company decides: who logs in, the tags and the AWS account."""

from __future__ import annotations

from typing import Final

from advisor.decisions.company_notation import format_roles, format_tags
from advisor.decisions.decision import Decision, Input, Step, Value
from advisor.model.design import Design
from advisor.model.vocabulary import UserAuthentication

_STEP: Final = Step.IDENTITY_AND_SECURITY
_OIDC_SOURCE: Final = "Kubernetes docs authentication"


def uses_oidc(design: Design) -> bool:
    """Return whether users log in through an OIDC provider."""
    return design.identity.authentication is UserAuthentication.OIDC


ROLES: Final = Decision(
    id="roles",
    path="identity.roles",
    step=_STEP,
    title="IAM roles with access",
    why=(
        "The IAM roles that people and pipelines log in with. Each can administer, edit or view "
        "the cluster or some namespaces. Example: admin ARN; edit ARN shop,billing."
    ),
    input=Input.ROLES,
    keywords=("access entries", "RBAC", "SSO", "Identity Center", "login", "developers"),
    source="EKS user guide access-entries; Kubernetes docs rbac",
)

TAGS: Final = Decision(
    id="tags",
    path="account.tags",
    step=_STEP,
    title="Tags",
    why=(
        "Added to the AWS resources that the export and its controllers create. Separate tags "
        "with commas. Example: team=payments, cost-center=4711."
    ),
    input=Input.TAGS,
    keywords=("cost allocation", "tag policy", "chargeback"),
    source="IAM user guide id_tags",
)

OIDC_PROVIDER: Final = (
    Decision(
        id="oidc-issuer",
        path="identity.oidc.issuer_url",
        step=_STEP,
        title="OIDC issuer URL",
        why=(
            "The URL of your identity provider, exactly as in the iss claim of its tokens. "
            "Example: https://login.example.com."
        ),
        input=Input.TEXT,
        applies=uses_oidc,
        optional=True,
        keywords=("Okta", "Entra", "Keycloak", "Dex"),
        source=_OIDC_SOURCE,
    ),
    Decision(
        id="oidc-client",
        path="identity.oidc.client_id",
        step=_STEP,
        title="OIDC client ID",
        why=(
            "The ID of the cluster's application at your identity provider. The API server "
            "accepts only tokens with this audience."
        ),
        input=Input.TEXT,
        applies=uses_oidc,
        optional=True,
        source=_OIDC_SOURCE,
    ),
)

DECISIONS: Final = (
    ROLES,
    *OIDC_PROVIDER,
    Decision(
        id="oidc-username-claim",
        path="identity.oidc.username_claim",
        step=_STEP,
        title="OIDC username claim",
        why="The claim that names the user, such as email. The default is sub.",
        input=Input.TEXT,
        applies=uses_oidc,
        optional=True,
        source=_OIDC_SOURCE,
    ),
    Decision(
        id="oidc-groups-claim",
        path="identity.oidc.groups_claim",
        step=_STEP,
        title="OIDC groups claim",
        why=(
            "The claim that lists the user's groups, such as groups. Without it, RBAC bindings "
            "must name each user."
        ),
        input=Input.TEXT,
        applies=uses_oidc,
        optional=True,
        source=_OIDC_SOURCE,
    ),
    TAGS,
    Decision(
        id="permissions-boundary",
        path="account.permissions_boundary",
        step=_STEP,
        title="Permissions boundary",
        why=(
            "The ARN of the IAM policy that your account requires on every new role. It must "
            "allow what the cluster, its nodes and its controllers do."
        ),
        input=Input.TEXT,
        optional=True,
        source="IAM user guide access_policies_boundaries",
    ),
    Decision(
        id="account-id",
        path="account.id",
        step=_STEP,
        title="AWS account ID",
        why=(
            "The 12 digits of the account that the cluster belongs in. The export's preflight "
            "check rejects credentials for another account."
        ),
        input=Input.TEXT,
        optional=True,
        one_way="A cluster cannot move to another AWS account.",
        source="AWS Account Management reference manage-acct-identifiers",
    ),
)


def list_missing_oidc_questions(design: Design) -> list[Decision]:
    """Return the unanswered questions without which no user can log in with OIDC."""
    oidc = design.identity.oidc
    answers = zip(OIDC_PROVIDER, (oidc.issuer_url, oidc.client_id), strict=True)
    return [question for question, value in answers if value is None and uses_oidc(design)]


def describe_changed_entries(path: str, old: Value, new: Value) -> str:
    """Name each role or tag that a change removes or adds. Empty for any other field."""
    if path == ROLES.path:
        before, after = ([format_roles([role]) for role in roles or ()] for roles in (old, new))
    elif path == TAGS.path:
        before, after = (
            [format_tags({key: value}) for key, value in (tags or {}).items()]
            for tags in (old, new)
        )
    else:
        return ""
    removed = [f"removed {entry}" for entry in before if entry not in after]
    return "; ".join([*removed, *(f"added {entry}" for entry in after if entry not in before)])
