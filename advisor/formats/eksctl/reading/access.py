"""Read the access entries of people, and their OIDC provider."""

from __future__ import annotations

from typing import Final

from advisor.formats.eksctl.draft import EksctlImportContext
from advisor.formats.importing.user_access import AccessCollector
from advisor.formats.reader_context import DocumentView
from advisor.model.vocabulary import UserAuthentication

_OIDC_KEYS: Final = {
    "issuer_url": "issuerURL",
    "client_id": "clientID",
    "username_claim": "usernameClaim",
    "groups_claim": "groupsClaim",
}


def read_user_access(case: EksctlImportContext) -> None:
    """Read ``identity.roles`` and ``identity.oidc``."""
    config, access = case.config, AccessCollector(case.record)
    for entry in config.get("accessConfig", "accessEntries").items():
        if entry.get("type").word() in (None, "STANDARD"):
            _read_entry(entry, access)
    for mapping in _peek(config, "iamIdentityMappings").items():
        who = mapping.get("arn").word() or mapping.get("account").word() or "a service"
        access.add_other(f"the aws-auth mapping for {who}")
    providers = config.get("identityProviders")
    for number, provider in enumerate(each for each in providers.items() if each.mapping()):
        if number:
            access.add_other(f"the OIDC provider {provider.get('name').word()}")
            continue
        reason = "identityProviders configures an OIDC provider for users"
        case.record.infer(
            "identity.authentication", UserAuthentication.OIDC.value, providers.place, reason
        )
        _read_provider(provider, access)
    access.finish()


def _peek(section: DocumentView, key: str) -> DocumentView:
    """Return a value without marking it as read, so that the import lists it."""
    return DocumentView(section.value, section.place, set()).get(key)


def _read_entry(entry: DocumentView, access: AccessCollector) -> None:
    if (arn := entry.get("principalARN").word()) is None:
        return  # the checks report it
    for position, policy in enumerate(_peek(entry, "accessPolicies").items()):
        name, scope = policy.get("policyARN").word() or "a policy", policy.get("accessScope")
        namespaces = scope.get("namespaces").texts()
        if access.add_policy(arn, name, scope.get("type").word(), namespaces, entry.place):
            list(entry.get("accessPolicies").items())[position].mark_all_read()
    groups = _peek(entry, "kubernetesGroups").texts()
    access.add_groups(arn, groups)
    if groups and all(access.is_group_of_role(arn, group) for group in groups):
        entry.get("kubernetesGroups").mark_all_read()
    if username := _peek(entry, "kubernetesUsername").word():
        access.add_other(f"the Kubernetes username {username} for {arn}")


def _read_provider(provider: DocumentView, access: AccessCollector) -> None:
    for key in ("name", "type"):
        provider.get(key)
    for name, key in _OIDC_KEYS.items():
        if text := provider.get(key).word():
            access.add_oidc(name, text, provider.get(key).place)
    prefixes = {"usernames": provider.get("usernamePrefix").word()}
    if provider.has("groupsClaim"):
        prefixes["groups"] = provider.get("groupsPrefix").word()
    access.check_oidc_prefixes(prefixes)
    if provider.has("requiredClaims"):
        access.add_other("the required claims of the OIDC provider")
