"""Checks ServiceAccounts against the IAM roles that they name and the trust policies of those."""

from __future__ import annotations

import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from typing import Final

from advisor.errors import find_similar_names
from advisor.formats.iam_policy import TOKEN_AUDIENCE, is_foreign_issuer, match_text
from advisor.formats.objects.chart_values import mask_reference
from advisor.formats.objects.fields import UNKNOWN, as_mapping, as_text, is_unknown
from advisor.formats.objects.inventory import IamRole, KubernetesObject, TrustedSubject
from advisor.formats.objects.kept_fields import WORKLOAD_KINDS
from advisor.in_cluster.cluster import JoinedCluster, shares_namespace
from advisor.in_cluster.problems import Problem, annotation_path, quote, report
from advisor.in_cluster.software import get_pod_spec

ROLE_ANNOTATION: Final = "eks.amazonaws.com/role-arn"
_ROLE_ARN: Final = re.compile(r"arn:[\w-]+:iam::[^:]*:role/(?:.*/)?([^/\s]+)")
_SUBJECT_PREFIX: Final = "system:serviceaccount:"
_AUDIENCE_ANNOTATION: Final = "eks.amazonaws.com/audience"


def check_service_accounts(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the reasons for which pods do not get the credentials of their IAM role."""
    accounts = [e for e in cluster.list_all("ServiceAccount") if e.is_exact or e.chart]
    for account in accounts:
        yield from _check_annotation(cluster, account)
        if role := find_role(cluster, as_text(account.annotations.get(ROLE_ANNOTATION))):
            yield from _check_trust(account, role)
            yield from _check_token(cluster, account, role)
        yield from _check_association(cluster, account)
    for role in cluster.inventory.roles:
        yield from _check_conditions(role)
    for workload in cluster.list_exact(*WORKLOAD_KINDS):
        yield from _check_workload(cluster, workload)


def find_role(cluster: JoinedCluster, value: str) -> IamRole | None:
    """Return the role that an ARN, a name or a Terraform reference stands for."""
    arn = _ROLE_ARN.fullmatch(value)
    name = arn[1] if arn else value
    roles = [
        role
        for role in cluster.inventory.roles
        if name
        in (
            role.name or None,
            f"$({mask_reference(role.output)})" if role.output else None,
            *(f"$({mask_reference(role.address)}.{e})" for e in ("arn", "name", "id")),
        )
    ]
    return roles[0] if len(roles) == 1 else None


def _check_annotation(cluster: JoinedCluster, account: KubernetesObject) -> Iterator[Problem]:
    field, arn = annotation_path(ROLE_ANNOTATION), as_text(account.annotations.get(ROLE_ANNOTATION))
    if not arn:
        for key in account.annotations:
            if (
                key != ROLE_ANNOTATION
                and "role" in key.lower()
                and find_similar_names(key, [ROLE_ANNOTATION])
            ):
                fault = f"has the annotation {quote(key)}, which EKS does not read."
                yield report(
                    "K8S-062",
                    account,
                    annotation_path(key),
                    fault,
                    f"Rename it to `{ROLE_ANNOTATION}`.",
                    is_proven=False,
                )
    elif not is_unknown(arn) and not arn.isupper() and not _ROLE_ARN.fullmatch(arn):
        fault = f"names the role {quote(arn)}, which is not the ARN of an IAM role."
        remedy = "Use `arn:aws:iam::ACCOUNT:role/NAME`."
        yield report(
            "K8S-062", account, field, fault, remedy, is_proven=":" in arn and account.is_applied
        )
    elif cluster.is_eks and cluster.get_known("identity.irsa") is False and cluster.seems_complete:
        has_association = any(each.name == account.name for each in cluster.declared.pod_identities)
        if not has_association and not account.chart:  # IAM-034 reports a Helm release
            fault = "names an IAM role, but the input creates no IAM OIDC provider for the cluster."
            remedy = (
                "Create the provider (eksctl: `iam.withOIDC: true`), or use an EKS Pod "
                "Identity association."
            )
            yield report("K8S-063", account, field, fault, remedy)


def _check_trust(account: KubernetesObject, role: IamRole) -> Iterator[Problem]:
    field, name = annotation_path(ROLE_ANNOTATION), quote(role.name or role.address)
    if role.trusts_web_identity is False:
        fault = (
            f"names the role {name}, whose trust policy does not allow "
            "sts:AssumeRoleWithWebIdentity."
        )
        remedy = "Allow that action for the cluster's OIDC provider as a `Federated` principal."
        yield report("K8S-060", account, field, fault, remedy, is_proven=account.is_applied)
        return
    namespace = "" if is_unknown(account.namespace) else account.namespace
    own = "" if is_unknown(account.name) else account.name
    subjects = role.subjects or ()
    known = [each for each in subjects if not is_unknown(each.pattern)]
    if any(_may_accept(each, namespace, own) for each in known):
        return
    if role.trusts_web_identity is None or len(known) < len(subjects):
        unread = f"names the role {name}, whose trust policy could not be read."
        yield report("K8S-060", account, field, unread, "")._replace(is_evaluated=False)
        return
    if not subjects:
        return
    if not any(map(_describe_subject_fault, subjects)):  # those are reported at the role
        trusted = ", ".join(
            quote(each.pattern.removeprefix(_SUBJECT_PREFIX)) for each in subjects[:3]
        )
        yield report(
            "K8S-060",
            account,
            field,
            f"names the role {name}, whose trust policy accepts only {trusted}.",
            f"Add `{_SUBJECT_PREFIX}{namespace or 'NAMESPACE'}:{own or 'NAME'}` to the `sub` "
            "condition, or use the namespace and name that it lists.",
            is_proven=account.is_applied and account.is_exact,
        )


def _check_token(
    cluster: JoinedCluster, account: KubernetesObject, role: IamRole
) -> Iterator[Problem]:
    """Find a role that accepts only the tokens of another issuer, or for another audience."""
    if not cluster.is_eks:
        return
    region = cluster.get_known("placement.region") or ""
    audience = as_text(account.annotations.get(_AUDIENCE_ANNOTATION)) or TOKEN_AUDIENCE
    audiences = role.audiences or ("*",)
    if role.providers and all(
        not is_unknown(each.rpartition(":oidc-provider/")[2]) and is_foreign_issuer(each, region)
        for each in role.providers
    ):
        accepted = f"the OIDC provider {quote(role.providers[0].rpartition(':oidc-provider/')[2])}"
        remedy = "Name the cluster's OIDC provider as the `Federated` principal."
    elif not any(_may_be_audience(each, audience) for each in audiences):
        accepted = f"the audience {quote(audiences[0])}"
        remedy = f"Set the `aud` condition to `{audience}`."
    else:
        return
    name = quote(role.name or role.address)
    fault = f"names the role {name}, whose trust policy accepts only {accepted}."
    field, is_proven = annotation_path(ROLE_ANNOTATION), account.is_applied and account.is_exact
    yield report("K8S-060", account, field, fault, remedy, is_proven=is_proven)


def _may_be_audience(accepted: str, audience: str) -> bool:
    if accepted.startswith(_SUBJECT_PREFIX):
        return True  # this mistake is reported at the role
    return is_unknown(accepted) or match_text(accepted, audience) is not False


def _may_accept(subject: TrustedSubject, namespace: str, name: str) -> bool:
    """An empty namespace or name is unknown, and matches whatever the subject has in its place."""
    parts = subject.pattern.split(":")
    if not (namespace and name) and len(parts) != 4:
        return True
    own = f"{_SUBJECT_PREFIX}{namespace or parts[2]}:{name or parts[3]}"
    return fnmatchcase(own, subject.pattern) if subject.allows_wildcards else own == subject.pattern


def _describe_subject_fault(subject: TrustedSubject) -> tuple[str, str] | None:
    pattern = subject.pattern
    if "*" in pattern and not subject.allows_wildcards:
        return (
            f"compares {quote(pattern)} with StringEquals, which has no wildcards",
            "Use `StringLike`.",
        )
    is_valid = re.fullmatch(rf"{_SUBJECT_PREFIX}[^:/]+:[^:/]+", pattern) or "*" in pattern
    if (
        not is_valid
        and not is_unknown(pattern)
        and "serviceaccount" in pattern.lower().replace("-", "")
    ):
        return (
            f"accepts {quote(pattern)}, which no token has as its subject",
            f"Write `{_SUBJECT_PREFIX}NAMESPACE:NAME`.",
        )
    return None


def _check_conditions(role: IamRole) -> Iterator[Problem]:
    subjects = role.subjects or ()
    keys = [key for key in role.condition_keys if "oidc.eks." in key]
    if not keys and not any("serviceaccount" in each.pattern.lower() for each in subjects):
        return
    faults = list(filter(None, map(_describe_subject_fault, subjects)))
    is_proven = len(faults) == len(subjects) > 0
    if any(key.startswith(("https://", "arn:")) for key in role.condition_keys):
        faults.append(
            (
                "has a condition key that starts with a URL scheme or an ARN",
                "Start the key with `oidc.eks.`.",
            )
        )
    if role.audiences and all(each.startswith(_SUBJECT_PREFIX) for each in role.audiences):
        faults.append(
            (
                "compares the audience with a service account",
                f"Use `:sub` for it, and `{TOKEN_AUDIENCE}` for `:aud`.",
            )
        )
    for fault, remedy in faults[:1]:
        message = f"The trust policy of role {quote(role.name or role.address)} {fault}."
        yield Problem("K8S-061", role.position, role.address, message, remedy, is_proven)


def _check_association(cluster: JoinedCluster, account: KubernetesObject) -> Iterator[Problem]:
    namespaces = [e.namespace for e in cluster.declared.pod_identities if e.name == account.name]
    if account.chart or ROLE_ANNOTATION in account.annotations or not namespaces:
        return
    own = [each.namespace for each in cluster.list_named("ServiceAccount", account.name)]
    if all(each and not is_unknown(each) for each in (*namespaces, *own)) and set(own).isdisjoint(
        namespaces
    ):
        yield report(
            "K8S-064",
            account,
            ("metadata", "namespace"),
            (
                f"is not in namespace {quote(namespaces[0])}, for which its Pod Identity "
                "association is."
            ),
            "Use the same namespace for the ServiceAccount and the association.",
        )


def _check_account_namespace(
    cluster: JoinedCluster, workload: KubernetesObject, name: str
) -> Iterator[Problem]:
    """Find pods whose account has its role in another namespace, and is not in the inventory."""
    own = workload.namespace
    if not name or not own or is_unknown(own) or cluster.list_named("ServiceAccount", name):
        return
    subjects = (each.pattern for role in cluster.inventory.roles for each in role.subjects or ())
    namespaces = [
        *(each.split(":")[-2] for each in subjects if each.endswith(f":{name}")),
        *(
            each.namespace or UNKNOWN
            for each in cluster.declared.pod_identities
            if each.name == name
        ),
    ]
    if namespaces and not any(is_unknown(each) or fnmatchcase(own, each) for each in namespaces):
        fault = (
            f"uses the ServiceAccount {quote(name)}, which has its IAM role only in namespace "
            f"{quote(namespaces[0])}."
        )
        remedy = "Use the same namespace for the pods, the ServiceAccount and the role."
        yield report(
            "K8S-064", workload, ("spec", "template", "spec", "serviceAccountName"), fault, remedy
        )


def _check_workload(cluster: JoinedCluster, workload: KubernetesObject) -> Iterator[Problem]:
    template = ("spec", "template", "metadata", "annotations")
    name = as_text(get_pod_spec(workload).get("serviceAccountName"))
    for field in (("metadata", "annotations"), template):
        if ROLE_ANNOTATION in as_mapping(workload.get(*field)):
            accounts = cluster.list_named("ServiceAccount", name or "default")
            if not name or (
                accounts and not any(ROLE_ANNOTATION in e.annotations for e in accounts)
            ):
                fault = (
                    f"has the annotation {ROLE_ANNOTATION}, which is read only on a ServiceAccount."
                )
                remedy = "Annotate a ServiceAccount, and name it in `serviceAccountName`."
                yield report(
                    "K8S-062", workload, (*field, ROLE_ANNOTATION), fault, remedy, is_proven=False
                )
            return
    yield from _check_account_namespace(cluster, workload, name)
    account = None if name else cluster.find("ServiceAccount", workload.name, workload)
    if account and ROLE_ANNOTATION in account.annotations:
        others = (e for e in cluster.list_all(*WORKLOAD_KINDS) if shares_namespace(e, account))
        if not any(get_pod_spec(each).get("serviceAccountName") == account.name for each in others):
            fault = (
                "sets no serviceAccountName, so its pods do not get the IAM role of "
                f"{account.label}."
            )
            remedy = f"Set `serviceAccountName: {account.name}` in the pod template."
            yield report("K8S-064", workload, ("spec", "template", "spec"), fault, remedy)
