"""Reads the IAM and authentication settings of kops manifests."""

from __future__ import annotations

from advisor.formats.kops.import_context import KopsImportContext
from advisor.formats.kops.reading.user_access import read_user_access
from advisor.formats.reader_context import get_nested
from advisor.model.vocabulary import Authorization, UserAuthentication

# Import


def read_access(case: KopsImportContext) -> None:
    """Import the design's ``identity`` fields, audit logging and Secrets encryption."""
    read_user_access(case)
    _read_authentication(case)
    _read_authorization(case)
    _read_irsa(case)
    server = case.spec.get("kubeAPIServer")
    path = server.get("auditLogPath")
    if path.word():
        case.record.read("security.audit_log", True, path.place)
    else:
        reason = "the API server writes no audit log unless auditLogPath is set"
        case.record.default("security.audit_log", False, reason, server.place)
    case.flag(
        "security.secrets_encryption",
        case.spec.get("encryptionConfig"),
        False,
        "Secrets are not encrypted in etcd by default",
    )


def _read_authentication(case: KopsImportContext) -> None:
    aws = case.spec.get("authentication", "aws")
    issuer = case.spec.get("kubeAPIServer", "oidcIssuerURL")
    own = case.spec.get("authentication", "oidc", "issuerURL")
    path = "identity.authentication"
    for key in ("backendMode", "clusterID"):
        aws.get(key)
    # With OIDC, an export has the authenticator only for its roles.
    has_roles = get_nested(case.record.tree, "identity", "roles")
    if aws and not (has_roles and issuer.word()):
        case.record.read(path, UserAuthentication.IAM.value, aws.place)
    elif issuer.word() or own.word():
        place = issuer.place if issuer.word() else own.place
        case.record.read(path, UserAuthentication.OIDC.value, place)
    else:
        reason = "users authenticate with client certificates by default"
        place = case.spec.get("authentication").place
        case.record.default(path, UserAuthentication.CERTIFICATES.value, reason, place)


def _read_authorization(case: KopsImportContext) -> None:
    authorization = case.spec.get("authorization")
    always, rbac = authorization.get("alwaysAllow"), authorization.get("rbac")
    path = "identity.authorization"
    if always and not rbac:
        case.record.read(path, Authorization.ALWAYS_ALLOW.value, always.place)
    else:
        stated = Authorization.RBAC.value if rbac else None
        case.choose(
            path, rbac, stated, Authorization.RBAC.value, "kops defaults to RBAC", authorization
        )


def _read_irsa(case: KopsImportContext) -> None:
    discovery = case.spec.get("serviceAccountIssuerDiscovery")
    store, provider = discovery.get("discoveryStore"), discovery.get("enableAWSOIDCProvider")
    used = case.spec.get("iam", "useServiceAccountExternalPermissions")
    case.spec.get("iam", "allowContainerRegistry")
    case.spec.get("iam", "legacy")
    if provider.flag():
        case.record.read("identity.irsa", True, provider.place)
    else:
        reason = "IRSA is off unless enableAWSOIDCProvider is true"
        place = used.place if used else discovery.place
        case.record.default("identity.irsa", False, reason, place)
    stated = store.word()
    if stated is not None:
        short = stated.removesuffix(f"/{case.manifest.name}")
        case.record.read("identity.discovery_store", short, store.place)
