"""Build the access entries and the OIDC provider of a config."""

from __future__ import annotations

from typing import Any

from advisor.formats.aws.writing.access_entries import AccessEntry, list_access_entries
from advisor.formats.exporting.draft import ExportDraft, drop_none_values
from advisor.formats.exporting.user_access import OIDC_COMMENT, get_oidc_login
from advisor.model.design import Design
from advisor.model.sections.company import OIDC_PREFIX


def build_access_entries(design: Design) -> list[dict[str, Any]]:
    """Build ``accessConfig.accessEntries``."""
    return [_build_entry(entry) for entry in list_access_entries(design)]


def _build_entry(entry: AccessEntry) -> dict[str, Any]:
    policies = [
        {
            "policyARN": policy.arn,
            "accessScope": drop_none_values(
                {"type": policy.scope, "namespaces": list(policy.namespaces) or None}
            ),
        }
        for policy in entry.policies
    ]
    groups = {"kubernetesGroups": list(entry.groups)} if entry.groups else {}
    return {"principalARN": entry.arn, **groups, "accessPolicies": policies}


def build_identity_providers(draft: ExportDraft) -> Any:
    """Build ``identityProviders``, or return None if users do not log in with OIDC."""
    if (login := get_oidc_login(draft.design)) is None:
        return None
    provider = {
        "name": login.name,
        "type": "oidc",
        "issuerURL": login.issuer_url,
        "clientID": login.client_id,
        "usernameClaim": login.username_claim,
        "usernamePrefix": OIDC_PREFIX,
        "groupsClaim": login.groups_claim,
        "groupsPrefix": login.groups_prefix,
    }
    return draft.with_comment([drop_none_values(provider)], "identity.authentication", OIDC_COMMENT)
