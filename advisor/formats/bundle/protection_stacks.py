"""Build the CloudFormation stacks of the key for logs, the access log bucket and the web ACL.

Each has its own stack, because each ends at another time: the key and the bucket outlive the
cluster, and the web ACL can go only after its load balancers have let go of it.

Sources, as of 2026-12-29: "Enable access logs" in the user guides for Application Load Balancers
and Network Load Balancers, and the CloudFormation schema of AWS::WAFv2::WebACL.
"""

from __future__ import annotations

from typing import Any, Final

from advisor.addons.protections import ACCESS_LOG_BUCKET, LOG_KEY_ARN, WEB_ACL_ARN
from advisor.formats.aws.writing.iam_policies import build_policy_document
from advisor.formats.aws.writing.log_key import build_log_key_resources, get_log_key_alias
from advisor.formats.aws.writing.stacks.intrinsics import (
    Value,
    build_cfn_resource,
    drop_unset_properties,
    get_att,
    ref,
    sub,
)
from advisor.formats.aws.writing.stacks.template import CloudFormationTemplate, to_stack_name
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.shell import format_command
from advisor.model.design import Design
from advisor.model.queries.protections import WAF_RULE_GROUPS
from advisor.model.vocabulary import WafMode
from advisor.plan.components.control_plane import NONCURRENT_VERSION_DAYS

LOG_KEY_STACK_FILE: Final = "aws/log-key.yaml"
ACCESS_LOG_STACK_FILE: Final = "aws/access-logs.yaml"
WEB_ACL_STACK_FILE: Final = "aws/web-acl.yaml"
WEB_ACL_OUTPUT: Final = "WebAclArn"
_BUCKET_OUTPUT: Final = "BucketName"
_PUBLIC_ACCESS_SETTINGS: Final = (
    "BlockPublicAcls", "BlockPublicPolicy", "IgnorePublicAcls", "RestrictPublicBuckets",
)  # fmt: skip


def get_log_key_stack_name(design: Design) -> str:
    """Return the name of the stack with the key for logs."""
    return to_stack_name(f"{design.name}-log-key")


def get_access_log_stack_name(design: Design) -> str:
    """Return the name of the stack with the access log bucket."""
    return to_stack_name(f"{design.name}-access-logs")


def get_web_acl_stack_name(design: Design) -> str:
    """Return the name of the stack with the web ACL."""
    return to_stack_name(f"{design.name}-web-acl")


def list_protection_lookups(design: Design) -> dict[str, str]:
    """Return the shell command that prints each value that the add-ons refer to."""
    return {
        LOG_KEY_ARN: format_command("find_key_arn", get_log_key_alias(design)),
        ACCESS_LOG_BUCKET: format_command(
            "stack_output", get_access_log_stack_name(design), _BUCKET_OUTPUT
        ),
        WEB_ACL_ARN: format_command("stack_output", get_web_acl_stack_name(design), WEB_ACL_OUTPUT),
    }


def needs_log_key_stack(deployment: Deployment) -> bool:
    """Return whether the design has a key for logs that the target's own files cannot hold."""
    return deployment.installation.protections.log_key and not deployment.creates_log_key


def build_log_key_stack(deployment: Deployment) -> CloudFormationTemplate | None:
    """Build the template with the key for logs, if needed."""
    if not needs_log_key_stack(deployment):
        return None
    description = f"KMS key for the logs of {deployment.cluster}"
    return CloudFormationTemplate(description, build_log_key_resources(deployment.design))


def build_access_log_stack(deployment: Deployment) -> CloudFormationTemplate | None:
    """Build the template with the bucket, if needed. The bucket and its policy are retained."""
    if not deployment.installation.protections.access_logs:
        return None
    policy = {"Bucket": ref("Bucket"), "PolicyDocument": _build_bucket_policy()}
    resources = {
        "Bucket": build_cfn_resource(
            "AWS::S3::Bucket", _build_bucket(deployment.design), retain=True
        ),
        "BucketPolicy": build_cfn_resource("AWS::S3::BucketPolicy", policy, retain=True),
    }
    return CloudFormationTemplate(
        f"S3 bucket for the load balancer access logs of {deployment.cluster}",
        resources,
        outputs={_BUCKET_OUTPUT: {"Value": ref("Bucket")}},
    )


def _build_bucket(design: Design) -> dict[str, Value]:
    expiry = {
        "Id": "expire",
        "Status": "Enabled",
        "ExpirationInDays": design.observability.log_retention_days,
        "NoncurrentVersionExpiration": {"NoncurrentDays": NONCURRENT_VERSION_DAYS},
    }
    # An ALB cannot write to a bucket that a KMS key encrypts.
    encryption = {"ServerSideEncryptionByDefault": {"SSEAlgorithm": "AES256"}}
    return {
        "BucketEncryption": {"ServerSideEncryptionConfiguration": [encryption]},
        "PublicAccessBlockConfiguration": dict.fromkeys(_PUBLIC_ACCESS_SETTINGS, True),
        "VersioningConfiguration": {"Status": "Enabled"},
        "LifecycleConfiguration": {"Rules": [drop_unset_properties(expiry)]},
    }


def _build_bucket_policy() -> dict[str, Any]:
    bucket, logs = get_att("Bucket", "Arn"), sub("${Bucket.Arn}/AWSLogs/${AWS::AccountId}/*")
    by_nlb = {"Effect": "Allow", "Principal": {"Service": "delivery.logs.amazonaws.com"}}
    own_account = {"StringEquals": {"aws:SourceAccount": ref("AWS::AccountId")}}
    return build_policy_document(
        [
            {
                "Sid": "AlbDelivery",
                "Effect": "Allow",
                "Principal": {"Service": "logdelivery.elasticloadbalancing.amazonaws.com"},
                "Action": "s3:PutObject",
                "Resource": logs,
            },
            {
                "Sid": "NlbDelivery",
                **by_nlb,
                "Action": "s3:PutObject",
                "Resource": logs,
                "Condition": own_account,
            },
            {
                "Sid": "NlbAclCheck",
                **by_nlb,
                "Action": "s3:GetBucketAcl",
                "Resource": bucket,
                "Condition": own_account,
            },
            {
                "Sid": "RequireTls",
                "Effect": "Deny",
                "Principal": "*",
                "Action": "s3:*",
                "Resource": [bucket, sub("${Bucket.Arn}/*")],
                "Condition": {"Bool": {"aws:SecureTransport": "false"}},
            },
        ]
    )


def build_web_acl_stack(deployment: Deployment) -> CloudFormationTemplate | None:
    """Build the template with the web ACL, if needed."""
    if not deployment.installation.protections.web_acl:
        return None
    # "None" leaves each rule of a group the action that AWS gave it, which is to block.
    action = "Count" if deployment.design.load_balancing.waf == WafMode.COUNT else "None"
    rules = [
        {
            "Name": group,
            "Priority": priority,
            "Statement": {"ManagedRuleGroupStatement": {"VendorName": "AWS", "Name": group}},
            "OverrideAction": {action: {}},
            "VisibilityConfig": _build_visibility(group),
        }
        for priority, group in enumerate(WAF_RULE_GROUPS)
    ]
    properties = {
        "Scope": "REGIONAL",
        "DefaultAction": {"Allow": {}},
        "VisibilityConfig": _build_visibility(get_web_acl_stack_name(deployment.design)),
        "Rules": rules,
    }
    return CloudFormationTemplate(
        f"AWS WAF web ACL for the ALBs of {deployment.cluster}",
        {"WebAcl": build_cfn_resource("AWS::WAFv2::WebACL", properties)},
        outputs={WEB_ACL_OUTPUT: {"Value": get_att("WebAcl", "Arn")}},
    )


def _build_visibility(metric: str) -> dict[str, Value]:
    return {"CloudWatchMetricsEnabled": True, "SampledRequestsEnabled": True, "MetricName": metric}
