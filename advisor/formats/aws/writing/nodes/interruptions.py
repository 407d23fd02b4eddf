"""Build the SQS queue and EventBridge rules for EC2 interruption events."""

from __future__ import annotations

from typing import Any, Final

from advisor.formats.aws.writing.iam_policies import build_policy_document
from advisor.formats.aws.writing.resource_selection import needs_interruption_queue
from advisor.formats.aws.writing.stacks.intrinsics import Value, build_cfn_resource, get_att, ref
from advisor.formats.aws.writing.stacks.logical_ids import QUEUE
from advisor.formats.exporting.draft import ExportDraft
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.vocabulary import Interruption

_RETENTION_SECONDS: Final = 300
_STATE: Final = ("State", "aws.ec2", "EC2 Instance State-change Notification")


_COMMON: Final = (
    ("Spot", "aws.ec2", "EC2 Spot Instance Interruption Warning"),
    _STATE,
    ("Health", "aws.health", "AWS Health Event"),
)
_KARPENTER_EVENT: Final = ("Rebalance", "aws.ec2", "EC2 Instance Rebalance Recommendation")


_TERMINATION_HANDLER_EVENT: Final = (
    "Lifecycle",
    "aws.autoscaling",
    "EC2 Instance-terminate Lifecycle Action",
)


def build_interruption_queue(draft: ExportDraft) -> dict[str, Value]:
    """Build the interruption queue, its policy, and the four EventBridge rules that feed it."""
    design = draft.design
    if not needs_interruption_queue(design):
        return {}
    by_karpenter = design.autoscaling.interruption == Interruption.KARPENTER and uses_karpenter(
        design
    )
    properties = {
        "QueueName": design.name,
        "MessageRetentionPeriod": _RETENTION_SECONDS,
        "SqsManagedSseEnabled": True,
    }
    reason = (
        "Receives EC2 interruption events so nodes can be drained (2 minutes' notice for Spot)."
    )
    found = {
        QUEUE: draft.with_comment(
            build_cfn_resource("AWS::SQS::Queue", properties), "autoscaling.interruption", reason
        ),
        f"{QUEUE}Policy": build_cfn_resource(
            "AWS::SQS::QueuePolicy",
            {"Queues": [ref(QUEUE)], "PolicyDocument": _build_queue_policy()},
        ),
    }
    events = (*_COMMON, _KARPENTER_EVENT if by_karpenter else _TERMINATION_HANDLER_EVENT)
    return found | {
        f"{name}Events": _build_event_rule(source, detail) for name, source, detail in events
    }


def _build_event_rule(source: str, detail: str) -> dict[str, Any]:
    properties = {
        "EventPattern": {"source": [source], "detail-type": [detail]},
        "Targets": [{"Id": "queue", "Arn": get_att(QUEUE, "Arn")}],
    }
    return build_cfn_resource("AWS::Events::Rule", properties)


def _build_queue_policy() -> dict[str, Any]:
    arn = get_att(QUEUE, "Arn")
    return build_policy_document(
        [
            {
                "Effect": "Allow",
                "Principal": {"Service": ["events.amazonaws.com", "sqs.amazonaws.com"]},
                "Action": "sqs:SendMessage",
                "Resource": arn,
            },
            {
                "Effect": "Deny",
                "Principal": "*",
                "Action": "sqs:*",
                "Resource": arn,
                "Condition": {"Bool": {"aws:SecureTransport": "false"}},
            },
        ]
    )
