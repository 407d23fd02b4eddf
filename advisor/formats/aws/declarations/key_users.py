"""Declare the services that need a KMS key, and whether its policy or a grant admits them.

Sources, read on 2026-12-29: Amazon EC2 Auto Scaling User Guide, "Required AWS KMS key policy for
use with encrypted volumes"; hashicorp/terraform-provider-aws#8042 and #29282 for CloudWatch Logs.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final

from advisor.formats.aws.declarations.access import get_short_name
from advisor.formats.aws.declarations.recorder import DeclarationRecorder
from advisor.formats.aws.policies import read_policy, to_policy_data
from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import ResourceImport
from advisor.formats.aws.reading.launch_settings import find_launch_data
from advisor.formats.aws.resource_types import KMS_KEY, LOG_GROUP, POLICIES, ROLE
from advisor.formats.aws.resources import AwsResource, AwsResources
from advisor.formats.iam_policy import (
    PLACEHOLDER,
    UNKNOWN_PART,
    UNREAD_POLICY,
    Policy,
    Principal,
    Request,
    Statement,
    ValueTest,
    all_true,
    any_true,
    expect_service,
    get_service_name,
    has_placeholder,
    is_allowed,
    list_one_or_many,
    match_text,
)
from advisor.formats.importing.node_groups import ImportedNodeGroup
from advisor.model.sections.declarations import KeyUser
from advisor.model.vocabulary import Tool

_ACCOUNT_ROOT: Final = Principal("AWS", "arn:${partition}:iam::${account_id}:root")
_DEFAULT_KEY_POLICY: Final = (Statement("Allow", ("kms:*",), (_ACCOUNT_ROOT,)),)
"""It lets IAM policies grant access. Those of a service-linked role cannot be changed."""
VOLUME_ACTIONS: Final = ("kms:CreateGrant", "kms:GenerateDataKeyWithoutPlaintext")
_LOG_ACTIONS: Final = ("kms:Encrypt", "kms:Decrypt", "kms:GenerateDataKey")
_AUTO_SCALING_ROLE: Final = re.compile(
    r"ServiceRoleForAutoScaling|aws_iam_service_linked_role\.[\w-]*(?:auto_?scaling|asg)"
)
_AUTO_SCALING_PATH: Final = "role/aws-service-role/autoscaling.amazonaws.com/"
_ACCOUNT_OR_CALLER: Final = re.compile(
    r"AWS::AccountId|account_id|aws_caller_identity\.|aws_iam_session_context\."
)


def declare_key_users(
    context: ResourceImport,
    declared: DeclarationRecorder,
    groups: Sequence[tuple[ImportedNodeGroup, AwsResource]],
) -> None:
    """Record the node groups and log groups that a customer managed key encrypts."""
    resources = context.resources
    for group, resource in groups:
        mappings = find_launch_data(resources, resource).get("BlockDeviceMappings").items()
        keys = [each.get("Ebs", "KmsKeyId") for each in mappings]
        if keys := [key for key in keys if _is_customer_managed(key)]:
            policies = (read_key_access(_find_key(resources, key)) for key in keys)
            admits = all_true(_admits_auto_scaling(resources, policy) for policy in policies)
            fields = {"user": KeyUser.AUTO_SCALING, "is_allowed": admits}
            declared.add("key_uses", group.name, keys[0].stated, fields)
    for log_group in resources.find_by_type(LOG_GROUP):
        key = log_group.get("KmsKeyId")
        if _is_customer_managed(key):
            admits = _admits_logs(context, read_key_access(_find_key(resources, key)), log_group)
            # A module that was not read can replace the key policy.
            is_certain = log_group.is_created and resources.evidence.is_complete(*POLICIES)
            if not admits and not is_certain:
                admits = None
            fields = {"user": KeyUser.LOGS, "is_allowed": admits}
            declared.add("key_uses", get_short_name(log_group), key.stated, fields)


def _is_customer_managed(key: PropertyValue) -> bool:
    text = key.placeholder_text()
    return bool(text) and "alias/aws/" not in text


def _find_key(resources: AwsResources, reference: PropertyValue) -> AwsResource | None:
    if alias := resources.find_referenced(reference, "AWS::KMS::Alias"):
        reference = alias.get("TargetKeyId")
    return resources.find_referenced(reference, KMS_KEY)


def read_key_access(key: AwsResource | None) -> Policy:
    """Return the statements of a key's policy, and one for each of its grants."""
    if key is None:
        return UNREAD_POLICY
    document = key.get("KeyPolicy")
    policy = read_policy(document) if document else _DEFAULT_KEY_POLICY
    return (*policy, *map(_convert_grant, key.get("Grants").items()))


def _convert_grant(grant: PropertyValue) -> Statement:
    operations = list_one_or_many(to_policy_data(grant.get("Operations")))
    grantee = grant.get("GranteePrincipal").placeholder_text()
    kind = "Service" if grantee.endswith(".amazonaws.com") else "AWS"
    actions = tuple(f"kms:{operation}" for operation in operations)
    return Statement("Allow", actions, (Principal(kind, grantee),))


def is_through_ec2(service: str, _has_wildcards: bool) -> bool | None:
    """Test a value of the condition key ``kms:ViaService``."""
    return match_text(service.partition(".")[0], "ec2")


def _admits_auto_scaling(resources: AwsResources, policy: Policy) -> bool | None:
    def is_caller(principal: Principal) -> bool | None:
        if principal.kind in ("Service", "Federated"):
            return False
        return _is_auto_scaling_role(resources, principal.name)

    tests: dict[str, ValueTest] = {
        "kms:viaservice": is_through_ec2,
        "aws:principalarn": lambda arn, _: _is_auto_scaling_role(resources, arn),
    }
    requests = (Request(action, is_caller, tests) for action in VOLUME_ACTIONS)
    return all_true(is_allowed(policy, request) for request in requests)


def _is_auto_scaling_role(resources: AwsResources, arn: str) -> bool | None:
    if _AUTO_SCALING_ROLE.search(arn):
        return True
    if PLACEHOLDER.fullmatch(arn):
        roles = (f"${{{role.name}." for role in resources.find_by_type(ROLE))
        is_other = _ACCOUNT_OR_CALLER.search(arn) or arn.startswith(tuple(roles))
        return False if is_other else None
    resource = PLACEHOLDER.sub(UNKNOWN_PART, arn).rpartition(":")[2]
    return match_text(resource, f"{_AUTO_SCALING_PATH}AWSServiceRoleForAutoScaling")


def _admits_logs(context: ResourceImport, policy: Policy, group: AwsResource) -> bool | None:
    name = group.get("LogGroupName").placeholder_text() or UNKNOWN_PART
    region = context.layout.region if context.layout.is_region_known else ""

    def is_caller(principal: Principal) -> bool | None:
        service, _, written = get_service_name(principal.name).partition(".")
        if service != "logs":
            return expect_service("logs")(principal)
        if not written:
            return None  # AWS documents only the principal of a Region
        if has_placeholder(written) or region in ("", written):
            return True
        return False if _is_in_cluster_region(context, name) else None

    def is_group(arn: str, has_wildcards: bool) -> bool | None:
        _, separator, pattern = arn.partition(":log-group:")
        if not separator:
            return (has_wildcards and arn.endswith("*")) or None
        if pattern.endswith(":*"):
            return all_true([match_text(pattern.removesuffix(":*"), name, has_wildcards), None])
        return match_text(pattern, name, has_wildcards)

    tests = {"kms:encryptioncontext:aws:logs:arn": is_group}
    allowed = [is_allowed(policy, Request(action, is_caller, tests)) for action in _LOG_ACTIONS]
    # AWS does not document which of the actions the creation of a log group needs.
    return all_true(allowed) or (False if any_true(allowed) is False else None)


def _is_in_cluster_region(context: ResourceImport, log_group: str) -> bool:
    """Terraform can create any log group but the cluster's own with another Region's provider."""
    resources = context.resources
    if resources.evidence.tool is not Tool.TERRAFORM:
        return True
    groups = resources.find_by_type(LOG_GROUP)
    names = [group.get("LogGroupName").placeholder_text() for group in groups]
    own = f"/aws/eks/{context.cluster.get('Name').placeholder_text()}/cluster"
    return log_group == own and names.count(own) == 1
