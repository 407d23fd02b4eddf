"""Describe whether a role's trust policy admits the service or the pods that use the role."""

from __future__ import annotations

import re
from typing import Final

from advisor.formats.aws.declarations.recorder import SERVICE_ACCOUNTS, Fields
from advisor.formats.aws.policies import read_trust_policy, to_policy_data
from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import ResourceImport
from advisor.formats.aws.resource_types import OIDC_PROVIDER, ROLE
from advisor.formats.aws.resources import AwsResource
from advisor.formats.aws.view_values import SET_BY_TOOL
from advisor.formats.iam_policy import (
    TOKEN_AUDIENCE,
    UNKNOWN_PART,
    WEB_IDENTITY_ACTION,
    Policy,
    Principal,
    Request,
    all_true,
    any_true,
    expect_service,
    expect_value,
    get_service_name,
    has_placeholder,
    is_allowed,
    is_foreign_issuer,
    list_one_or_many,
    match_text,
)
from advisor.model.sections.declarations import RolePurpose

_SERVICES: Final = {
    RolePurpose.CLUSTER: "eks",
    RolePurpose.NODE: "ec2",
    RolePurpose.AUTO_MODE_NODE: "ec2",
    RolePurpose.FARGATE: "eks-fargate-pods",
    RolePurpose.POD_IDENTITY: "pods.eks",
}
_SUBJECT: Final = re.compile(r"system:serviceaccount:[a-z0-9-]+:([\w.-]+)")
"""A token subject without wildcards or unknown parts."""
_ASSUME_ROLE: Final = "sts:AssumeRole"


def is_created_by_tool(role: PropertyValue) -> bool:
    """Return whether a role's ARN is left to the tool or module, which creates a suitable role."""
    return not role or role.value == SET_BY_TOOL


def describe_service_trust(policy: Policy, purpose: RolePurpose) -> Fields:
    """Describe the services that may assume a role, unless that of its purpose is undecided."""

    def allows(service: str, action: str) -> bool | None:
        return is_allowed(policy, Request(action, expect_service(service)))

    if allows(_SERVICES[purpose], _ASSUME_ROLE) is None:
        return {}
    named = dict.fromkeys(
        get_service_name(principal.name)
        for statement in policy
        for principal in statement.principals
        if principal.kind == "Service" and not has_placeholder(get_service_name(principal.name))
    )
    return {
        "trusted_services": [service for service in named if allows(service, _ASSUME_ROLE)],
        "allows_tag_session": allows(_SERVICES[purpose], "sts:TagSession"),
    }


def accepts_pod_identity(context: ResourceImport, association: AwsResource) -> bool | None:
    """Return whether the conditions of an association's role admit its service account."""
    arn = association.get("RoleArn")
    if is_created_by_tool(arn):
        return True
    policy = read_trust_policy(context.resources.find_referenced(arn, ROLE))
    request = Request(_ASSUME_ROLE, expect_service(_SERVICES[RolePurpose.POD_IDENTITY]))
    if is_allowed(policy, request) is False:
        return True  # the fault is the missing principal, not a condition
    tags = {"namespace": "Namespace", "service-account": "ServiceAccount"}
    tests = {
        f"aws:requesttag/kubernetes-{tag}": expect_value(
            association.get(key).placeholder_text() or UNKNOWN_PART
        )
        for tag, key in tags.items()
    }
    return is_allowed(policy, request._replace(context=tests))


def describe_irsa_trust(context: ResourceImport, addon: AwsResource) -> Fields:
    """Describe whether the IRSA role of an EKS add-on accepts the token of its pods."""
    arn = addon.get("ServiceAccountRoleArn")
    if is_created_by_tool(arn):
        return {"role_trusts_account": True, "role_trusts_cluster": True}
    policy = read_trust_policy(context.resources.find_referenced(arn, ROLE))
    fields: Fields = {"trusted_service_accounts": _list_trusted_accounts(policy)}
    account = SERVICE_ACCOUNTS.get(addon.get("AddonName").text() or "", UNKNOWN_PART)
    custom = addon.get("NamespaceConfig", "Namespace").placeholder_text()
    subject = expect_value(f"system:serviceaccount:{custom or 'kube-system'}:{account}")
    request = Request(WEB_IDENTITY_ACTION, lambda _: True, {"sub": subject})
    fields["role_trusts_account"] = is_allowed(policy, request)
    request = Request(
        WEB_IDENTITY_ACTION,
        lambda principal: _is_cluster_provider(context, principal),
        {"aud": expect_value(TOKEN_AUDIENCE)},
    )
    return fields | {"role_trusts_cluster": is_allowed(policy, request)}


def _list_trusted_accounts(policy: Policy) -> list[str] | None:
    """Return the only service accounts that may assume a role, or None if there may be others."""
    accounts: list[str] = []
    for statement in policy:
        # All conditions must hold, so the first one is enough to limit the subjects.
        subjects = next(
            (
                each.values
                for each in statement.conditions
                if each.operator in ("StringEquals", "StringLike")
                and each.key.rpartition(":")[2] == "sub"
            ),
            (),
        )
        matches = [_SUBJECT.fullmatch(subject) for subject in subjects]
        if statement.effect != "Allow" or not matches or not all(matches):
            return None
        accounts += [match[1] for match in matches if match]
    return accounts


def _is_cluster_provider(context: ResourceImport, principal: Principal) -> bool | None:
    """Return whether a principal is an OIDC provider that accepts the cluster's tokens."""
    if principal.name == "*" or has_placeholder(principal.kind):
        return None
    region = context.layout.region if context.layout.is_region_known else ""
    if principal.kind != "Federated" or is_foreign_issuer(principal.name, region):
        return False
    for provider in context.resources.find_by_type(OIDC_PROVIDER):
        url = provider.get("Url").placeholder_text()
        has_url = principal.name.endswith(f"/{url.removeprefix('https://')}")
        if not has_url and not _refers_to(principal.name, provider.name):
            continue
        if is_foreign_issuer(url, region):
            return False
        clients = list_one_or_many(to_policy_data(provider.get("ClientIdList")))
        has_audience = any_true(_match_audience(str(each)) for each in clients)
        is_own = _refers_to_cluster(context, url) or not has_placeholder(url)
        return all_true([has_audience, is_own or None])
    return _refers_to_cluster(context, principal.name) or None


def _match_audience(client: str) -> bool | None:
    # Modules write sts.${dns_suffix}, which is the audience wherever they work.
    return client.startswith("sts.$") or match_text(client, TOKEN_AUDIENCE, has_wildcards=False)


def _refers_to(text: str, name: str) -> bool:
    return f"${{{name}}}" in text or f"${{{name}." in text


def _refers_to_cluster(context: ResourceImport, text: str) -> bool:
    """Return whether text is built from an attribute of the cluster, or an output of its module."""
    name = context.cluster.name
    return _refers_to(text, name) or _refers_to(text, name.partition(".aws_eks_cluster.")[0])
