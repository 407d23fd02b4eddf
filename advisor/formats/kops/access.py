"""Exports authentication, authorization, IAM, audit logs and Secrets encryption."""

from __future__ import annotations

from typing import Any

from advisor.formats.exporting.draft import uses_irsa
from advisor.formats.exporting.user_access import OIDC_COMMENT, get_oidc_login
from advisor.formats.kops.draft import KopsExportContext, drop_none_values
from advisor.formats.kops.role_mappings import build_identity_mappings
from advisor.model.sections.company import OIDC_PREFIX
from advisor.model.vocabulary import Authorization, UserAuthentication

_AUDIT_FOLDER = "/etc/kubernetes/audit"
_AUDIT_LOG = "/var/log/kube-apiserver-audit.log"
_AUDIT_POLICY = """\
apiVersion: audit.k8s.io/v1
kind: Policy
# One event a request, when it is answered.
omitStages:
  - RequestReceived
rules:
  # Health checks come every second and tell nothing.
  - level: None
    nonResourceURLs: ["/healthz*", "/livez*", "/readyz*", "/version"]
  # Who did what to which object; bodies would put Secrets into the log.
  - level: Metadata
"""


def build_authentication(draft: KopsExportContext) -> Any:
    """Build ``authentication`` for IAM, or return None to use client certificates."""
    settings = {"backendMode": "CRD", "clusterID": draft.cluster}
    if mappings := build_identity_mappings(draft.design):
        return draft.with_comment(
            {"aws": {**settings, "identityMappings": mappings}},
            "identity.roles",
            "IAM roles and their groups. A role's ARN matches only without its path.",
        )
    if draft.design.identity.authentication != UserAuthentication.IAM:
        return None
    return draft.with_comment(
        {"aws": settings},
        "identity.authentication",
        "Users authenticate with IAM. Map roles with IAMIdentityMapping objects.",
    )


def build_authorization(draft: KopsExportContext) -> Any:
    """Build ``authorization``: RBAC or AlwaysAllow."""
    if draft.design.identity.authorization == Authorization.RBAC:
        return draft.with_comment(
            {"rbac": {}}, "identity.authorization", "Role-based access control (RBAC)."
        )
    return draft.with_comment(
        {"alwaysAllow": {}},
        "identity.authorization",
        "No authorization: every authenticated client has full access.",
    )


def build_iam(draft: KopsExportContext) -> dict[str, Any]:
    """Build ``iam``: ECR pull access for nodes, and service account roles if IRSA is on."""
    found: dict[str, Any] = {"allowContainerRegistry": True}
    if uses_irsa(draft.design):
        found["useServiceAccountExternalPermissions"] = draft.with_comment(
            True, "identity.irsa", "IRSA: pods use dedicated IAM roles instead of the node role."
        )
    return found


def build_issuer_discovery(draft: KopsExportContext) -> Any:
    """Build ``serviceAccountIssuerDiscovery``, where AWS finds the token signing keys."""
    if not uses_irsa(draft.design):
        return None
    store = get_discovery_store_url(draft)
    return {
        "discoveryStore": draft.with_comment(
            store,
            "identity.discovery_store",
            "AWS reads the OIDC public keys from this bucket, which must be publicly readable.",
        ),
        "enableAWSOIDCProvider": True,
    }


def get_discovery_store_url(draft: KopsExportContext) -> str:
    """Return the discovery store URL. Like kops, append the cluster name to a bare bucket."""
    store = str(draft.design.identity.discovery_store).rstrip("/")
    bucket = store.removeprefix("s3://")
    return store if "/" in bucket else f"{store}/{draft.cluster}"


def build_api_server(draft: KopsExportContext) -> Any:
    """Build ``kubeAPIServer``, or return None if it needs no settings."""
    audit = _build_audit_log_flags(draft)
    if (login := get_oidc_login(draft.design)) is None:
        return audit
    flags = {
        "oidcIssuerURL": draft.with_comment(
            login.issuer_url, "identity.authentication", OIDC_COMMENT
        ),
        "oidcClientID": login.client_id,
        "oidcUsernameClaim": login.username_claim,
        "oidcUsernamePrefix": OIDC_PREFIX,
        "oidcGroupsClaim": login.groups_claim,
        "oidcGroupsPrefix": login.groups_prefix,
    }
    flags = drop_none_values(flags)
    return draft.with_comment(audit.value | flags, audit.path, audit.why) if audit else flags


def _build_audit_log_flags(draft: KopsExportContext) -> Any:
    """Build the ``kubeAPIServer`` audit flags. The policy file must exist as a file asset."""
    if not draft.design.security.audit_log:
        return None
    return draft.with_comment(
        {
            "auditLogPath": _AUDIT_LOG,
            "auditLogMaxAge": 10,
            "auditLogMaxBackups": 3,
            "auditLogMaxSize": 100,
            "auditPolicyFile": f"{_AUDIT_FOLDER}/policy.yaml",
        },
        "security.audit_log",
        "Audit log, using the policy in fileAssets. Logs stay on the nodes unless you ship them.",
    )


def build_audit_policy_files(draft: KopsExportContext) -> list[dict[str, Any]]:
    """Build the file asset that writes the audit policy to every API server node."""
    if not draft.design.security.audit_log:
        return []
    return [
        {
            "name": "audit-policy",
            "path": f"{_AUDIT_FOLDER}/policy.yaml",
            "roles": list_api_server_roles(draft),
            "content": _AUDIT_POLICY,
        }
    ]


def list_api_server_roles(draft: KopsExportContext) -> list[str]:
    """Return the instance group roles that run an API server."""
    from advisor.formats.kops.capabilities import count_dedicated_api_servers

    return (
        ["ControlPlane", "APIServer"]
        if count_dedicated_api_servers(draft.design)
        else ["ControlPlane"]
    )


def build_encryption_config(draft: KopsExportContext) -> Any:
    """Build ``encryptionConfig``, or return None to leave Secrets unencrypted in etcd."""
    if not draft.design.security.secrets_encryption:
        return None
    return draft.with_comment(
        True,
        "security.secrets_encryption",
        "Encrypts Secrets in etcd. Create the encryptionconfig secret before `kops update "
        "cluster`.",
    )


def build_kubelet_settings() -> dict[str, Any]:
    """Build the cluster-wide kubelet settings, which disable anonymous requests."""
    return drop_none_values({"anonymousAuth": False})
