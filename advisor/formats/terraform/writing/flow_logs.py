"""Generate the VPC Flow Logs resources in ``network.tf``."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.formats.aws.writing.features import round_up_log_retention
from advisor.formats.aws.writing.network.vpc import (
    FLOW_LOG_COMMENT,
    FLOW_LOG_SERVICE,
    build_flow_log_statements,
    get_flow_log_group_name,
)
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.terraform.hcl.writer import HclExpression, TopLevelBlock, resource_block
from advisor.formats.terraform.writing.iam import (
    build_inline_policy,
    build_role,
    build_service_trust_policy,
)
from advisor.formats.terraform.writing.log_key import get_log_key_arn
from advisor.formats.terraform.writing.vpc import TerraformNetwork


def build_flow_log_blocks(draft: ExportDraft, net: TerraformNetwork) -> Iterator[TopLevelBlock]:
    """Yield the flow log, its log group and its IAM role, if the design enables flow logs."""
    design = draft.design
    if not design.network.flow_logs:
        return
    group = HclExpression("aws_cloudwatch_log_group.flows.arn")
    # The provider removes the ":*" that makes the ARN match the group's log streams.
    streams = HclExpression(f'"${{{group}}}:*"')
    kept = {
        "name": get_flow_log_group_name(design),
        "retention_in_days": round_up_log_retention(design),
        "kms_key_id": get_log_key_arn(design),
    }
    yield resource_block("aws_cloudwatch_log_group", "flows", kept)
    yield build_role(design, "flow_logs", build_service_trust_policy(FLOW_LOG_SERVICE))
    yield build_inline_policy(design, "flow_logs", "write", build_flow_log_statements(streams))
    body = {
        "vpc_id": net.vpc,
        "traffic_type": "ALL",
        "log_destination": group,
        "iam_role_arn": HclExpression("aws_iam_role.flow_logs.arn"),
    }
    yield resource_block(
        "aws_flow_log", "this", body, draft.with_comment("", "network.flow_logs", FLOW_LOG_COMMENT)
    )
