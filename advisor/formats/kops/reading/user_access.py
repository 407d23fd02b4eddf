"""Read the identity mappings of aws-iam-authenticator, and the API server's OIDC settings."""

from __future__ import annotations

from typing import Final

from advisor.formats.importing.user_access import AccessCollector
from advisor.formats.kops.import_context import KopsImportContext
from advisor.formats.reader_context import DocumentView
from advisor.model.sections.company import GROUP_PREFIX
from advisor.model.values.arns import parse_iam_arn
from advisor.model.vocabulary import Permissions

MASTERS: Final = "system:masters"
SESSION_SUFFIX: Final = ":{{SessionName}}"

_OIDC_KEYS: Final = {
    "issuer_url": "oidcIssuerURL",
    "client_id": "oidcClientID",
    "username_claim": "oidcUsernameClaim",
    "groups_claim": "oidcGroupsClaim",
}


def read_user_access(case: KopsImportContext) -> None:
    """Read ``identity.roles`` and ``identity.oidc``."""
    access = AccessCollector(case.record)
    for mapping in case.spec.get("authentication", "aws", "identityMappings").items():
        _read_mapping(mapping, access)
    server = case.spec.get("kubeAPIServer")
    if server.has("oidcIssuerURL"):
        _read_oidc(server, access)
    access.finish()


def find_role(mapping: DocumentView) -> str | None:
    """Return the role of a mapping with its path; None if no session can match the mapping."""
    arn = mapping.get("arn").word() or ""
    parts = parse_iam_arn(arn)
    if parts is None or parts.kind != "role" or parts.without_path != arn:
        return None
    named = (mapping.get("username").word() or "").removesuffix(SESSION_SUFFIX)
    whole = parse_iam_arn(named)
    return named if whole and whole.without_path == arn else arn


def _read_mapping(mapping: DocumentView, access: AccessCollector) -> None:
    groups = mapping.get("groups").texts()
    if (role := find_role(mapping)) is None:
        access.add_other(f"the identity mapping for {mapping.get('arn').word()}")
        return
    by_permissions: dict[str, dict[str, str]] = {}
    for group in groups:
        if group == MASTERS or group.startswith(GROUP_PREFIX):
            name = Permissions.ADMIN if group == MASTERS else group.removeprefix(GROUP_PREFIX)
            permissions, _, namespace = name.partition(":")
            by_permissions.setdefault(permissions, {})[group] = namespace
        else:
            access.add_groups(role, [group])
    for permissions, scopes in by_permissions.items():
        namespaces = list(scopes.values()) if all(scopes.values()) else []
        if not access.add_role(role, permissions, namespaces, mapping.place):
            access.add_groups(role, scopes)


def _read_oidc(server: DocumentView, access: AccessCollector) -> None:
    for name, key in _OIDC_KEYS.items():
        if text := server.get(key).word():
            access.add_oidc(name, text, server.get(key).place)
    prefixes = {"usernames": server.get("oidcUsernamePrefix").word()}
    if server.has("oidcGroupsClaim"):
        prefixes["groups"] = server.get("oidcGroupsPrefix").word()
    access.check_oidc_prefixes(prefixes)
    for key in ("oidcRequiredClaim", "oidcCAFile"):
        if server.has(key):
            access.add_other(f"kubeAPIServer.{key}")
