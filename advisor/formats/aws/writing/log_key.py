"""The customer managed KMS key of the CloudWatch log groups.

Source: Amazon CloudWatch Logs User Guide, "Encrypt log data in CloudWatch Logs using AWS Key
Management Service". Each log event stays encrypted with the key that its group had when it arrived,
so the key is never deleted with the cluster.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from copy import deepcopy
from typing import Any, Final

from advisor.formats.aws.resource_types import LOG_GROUP
from advisor.formats.aws.writing.features import (
    get_control_plane_log_group,
    round_up_log_retention,
)
from advisor.formats.aws.writing.iam_policies import build_policy_document
from advisor.formats.aws.writing.network.vpc import get_flow_log_group_name
from advisor.formats.aws.writing.stacks.intrinsics import (
    Value,
    build_cfn_resource,
    drop_unset_properties,
    ref,
    sub,
)
from advisor.model.design import Design

LOG_KEY: Final = "LogKey"
LOG_KEY_COMMENT: Final = "Encrypts the log groups. Their logs are unreadable once it is deleted."
_ACTIONS: Final = ("Encrypt", "Decrypt", "ReEncrypt*", "GenerateDataKey*", "Describe*")

ArnBuilder = Callable[[str, str, str], Value]
"""Takes a service, a Region and a resource, and returns their ARN in the cluster's account."""


def get_log_key_alias(design: Design) -> str:
    """Return the alias by which the scripts find the key."""
    return f"alias/{design.name}-logs"


def get_application_log_group(design: Design) -> str:
    """Return the log group that Fluent Bit writes to."""
    return f"/k8s/{design.name}/applications"


def get_container_insights_log_group(design: Design) -> str:
    """Return the log group that the CloudWatch agent writes its metrics to."""
    return f"/aws/containerinsights/{design.name}/performance"


def build_log_key_policy(
    design: Design, account_id: Value, build_arn: ArnBuilder
) -> dict[str, Any]:
    """Build the key policy. It names every possible group, so that old logs stay readable."""
    region = design.placement.region
    groups = (
        get_control_plane_log_group(design),
        get_flow_log_group_name(design),
        get_application_log_group(design),
        get_container_insights_log_group(design),
        f"*{design.name}-addons-*",  # CloudFormation names these after the add-on stack
    )
    arns = [build_arn("logs", region, f"log-group:{group}") for group in groups]
    account = {
        "Sid": "Account",
        "Effect": "Allow",
        "Principal": {"AWS": build_arn("iam", "", "root")},
        "Action": "kms:*",
        "Resource": "*",
    }
    service = f"logs.{region}.amazonaws.com"
    of_groups = {"ArnLike": {"kms:EncryptionContext:aws:logs:arn": arns}}
    logs = {
        "Sid": "Logs",
        "Effect": "Allow",
        "Principal": {"Service": service},
        "Action": [f"kms:{action}" for action in _ACTIONS],
        "Resource": "*",
        "Condition": of_groups,
    }
    # A role that writes or reads the logs needs the key too. The roles of flow logs and add-ons
    # have generated names and come after the key, so this takes the form of an AWS managed key.
    through_logs = {"kms:CallerAccount": account_id, "kms:ViaService": service}
    callers = logs | {
        "Sid": "AccountThroughLogs",
        "Principal": {"AWS": "*"},
        "Condition": {"StringEquals": through_logs, **of_groups},
    }
    return build_policy_document([account, logs, deepcopy(callers)])  # no YAML aliases


def build_log_key_resources(design: Design) -> dict[str, Value]:
    """Build the key and its alias for a CloudFormation template."""
    properties = {
        "Description": f"Logs of the cluster {design.name}",
        "EnableKeyRotation": True,
        "KeyPolicy": build_log_key_policy(design, ref("AWS::AccountId"), _build_template_arn),
    }
    key = build_cfn_resource("AWS::KMS::Key", properties, retain=True)
    key["DeletionPolicy"] = "RetainExceptOnCreate"  # a rolled-back key has encrypted nothing
    alias = {"AliasName": get_log_key_alias(design), "TargetKeyId": ref(LOG_KEY)}
    return {LOG_KEY: key, f"{LOG_KEY}Alias": build_cfn_resource("AWS::KMS::Alias", alias)}


def _build_template_arn(service: str, region: str, resource: str) -> Value:
    in_region = "${AWS::Region}" if region else ""
    return sub(f"arn:${{AWS::Partition}}:{service}:{in_region}:${{AWS::AccountId}}:{resource}")


def encrypt_log_groups(
    resources: Mapping[str, Value], design: Design, key_arn: Value
) -> dict[str, Value]:
    """Return ``resources`` with the key and the design's retention on each log group."""
    encrypted = dict(resources)
    for name, resource in resources.items():
        if isinstance(resource, dict) and resource["Type"] == LOG_GROUP:
            changes = {"RetentionInDays": round_up_log_retention(design), "KmsKeyId": key_arn}
            properties = drop_unset_properties(resource["Properties"] | changes)
            encrypted[name] = resource | {"Properties": properties}
    return encrypted
