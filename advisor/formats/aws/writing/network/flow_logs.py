"""Build the CloudFormation resources for VPC Flow Logs."""

from __future__ import annotations

from typing import Final

from advisor.formats.aws.writing.features import round_up_log_retention
from advisor.formats.aws.writing.iam_policies import (
    build_policy_document,
    build_service_trust_policy,
)
from advisor.formats.aws.writing.network.vpc import (
    FLOW_LOG_COMMENT,
    FLOW_LOG_SERVICE,
    build_flow_log_statements,
    get_flow_log_group_name,
)
from advisor.formats.aws.writing.stacks.intrinsics import (
    Value,
    build_cfn_resource,
    get_att,
)
from advisor.formats.exporting.draft import ExportDraft

FLOW_LOG_GROUP: Final = "FlowLogGroup"
FLOW_LOG_ROLE: Final = "FlowLogRole"


def build_flow_log_resources(draft: ExportDraft, vpc: Value) -> dict[str, Value]:
    """Build the flow log for ``vpc`` with its log group and IAM role."""
    if not draft.design.network.flow_logs:
        return {}
    group = {
        "LogGroupName": get_flow_log_group_name(draft.design),
        "RetentionInDays": round_up_log_retention(draft.design),
    }
    policy = {
        "PolicyName": "write",
        "PolicyDocument": build_policy_document(
            build_flow_log_statements(get_att(FLOW_LOG_GROUP, "Arn"))
        ),
    }
    role = {
        "AssumeRolePolicyDocument": build_service_trust_policy(FLOW_LOG_SERVICE),
        "Policies": [policy],
    }
    log = {
        "ResourceType": "VPC",
        "ResourceId": vpc,
        "TrafficType": "ALL",
        "LogDestinationType": "cloud-watch-logs",
        "LogDestination": get_att(FLOW_LOG_GROUP, "Arn"),
        "DeliverLogsPermissionArn": get_att(FLOW_LOG_ROLE, "Arn"),
    }
    return {
        FLOW_LOG_GROUP: build_cfn_resource("AWS::Logs::LogGroup", group),
        FLOW_LOG_ROLE: build_cfn_resource("AWS::IAM::Role", role),
        "FlowLog": draft.with_comment(
            build_cfn_resource("AWS::EC2::FlowLog", log), "network.flow_logs", FLOW_LOG_COMMENT
        ),
    }
