"""Generate ``addons.tf`` and the interruption queue for node-draining controllers."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any, Final

from advisor.formats.aws.writing.addons import selection as shared
from advisor.formats.aws.writing.addons.identities import CredentialSource, choose_credential_source
from advisor.formats.aws.writing.addons.selection import SelectedAddon
from advisor.formats.aws.writing.iam_policies import build_policy_document
from advisor.formats.aws.writing.pod_networking import add_eni_configs
from advisor.formats.aws.writing.resource_selection import needs_interruption_queue
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.terraform.hcl.writer import (
    HclExpression,
    HclFunctionCall,
    NestedBlock,
    TopLevelBlock,
    interpolated_string,
    quote_string,
    resource_block,
    to_identifier,
)
from advisor.formats.terraform.writing.iam import (
    build_controller_role,
    controller_policy_addresses,
    controller_resource_name,
)
from advisor.formats.terraform.writing.naming import shorten_name
from advisor.formats.terraform.writing.pod_subnets import refer_to_pod_subnet
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.vocabulary import Interruption

_CLUSTER: Final = HclExpression("aws_eks_cluster.this.name")
_QUEUE: Final = HclExpression("aws_sqs_queue.interruptions.arn")


class TerraformAddonBuilder:
    """Generates a design's EKS add-ons: ``first`` are created before the nodes, ``last`` after."""

    def __init__(self, draft: ExportDraft) -> None:
        self.draft = draft
        self.first = shared.list_addons_before_nodes(draft)
        self.last = shared.list_addons_after_nodes(draft)

    def blocks(self, ready: Sequence[HclExpression]) -> Iterator[TopLevelBlock]:
        """Yield all add-on blocks. Add-ons that need nodes depend on the ``ready`` resources."""
        names = [each.name for each in (*self.first, *self.last)]
        if not names:
            return
        why = (
            "Looks up the default add-on versions for this Kubernetes version, so that the "
            "add-ons are upgraded with the cluster."
        )
        yield TopLevelBlock(
            "data",
            ("aws_eks_addon_version", "this"),
            {
                "for_each": HclFunctionCall("toset", names),
                "addon_name": HclExpression("each.key"),
                "kubernetes_version": HclExpression("var.kubernetes_version"),
            },
            why,
        )
        for each in self.first:
            yield from self._build_addon_blocks(each, [])
        for each in self.last:
            yield from self._build_addon_blocks(each, ready)

    def node_prerequisites(self) -> list[HclExpression]:
        """Return the addresses of the add-ons that must exist before nodes can join."""
        return [HclExpression(f"aws_eks_addon.{to_identifier(each.name)}") for each in self.first]

    def _build_addon_blocks(
        self, addon: SelectedAddon, after: Sequence[HclExpression]
    ) -> Iterator[TopLevelBlock]:
        identity = addon.identity
        if identity is not None:
            yield from build_controller_role(self.draft, identity)
        credentials = self._build_iam_arguments(addon)
        waits = list(after)
        if identity and credentials:
            waits += controller_policy_addresses(identity)
        design, values = self.draft.design, addon.values or {}
        if addon.name == "vpc-cni":
            values = add_eni_configs(values, design, partial(refer_to_pod_subnet, design))
        version = f"data.aws_eks_addon_version.this[{quote_string(addon.name)}].version"
        yield resource_block(
            "aws_eks_addon",
            to_identifier(addon.name),
            {
                "cluster_name": _CLUSTER,
                "addon_name": addon.name,
                "addon_version": HclExpression(version),
                "configuration_values": HclFunctionCall("jsonencode", values) if values else None,
                "resolve_conflicts_on_create": "OVERWRITE",
                "resolve_conflicts_on_update": "OVERWRITE",
                **credentials,
                "depends_on": waits or None,
            },
            self.draft.with_comment("", addon.path, addon.why),
        )

    def _build_iam_arguments(self, addon: SelectedAddon) -> dict[str, Any]:
        identity, design = addon.identity, self.draft.design
        if identity is None or choose_credential_source(identity, design) is CredentialSource.NODE:
            return {}
        arn = HclExpression(f"aws_iam_role.{controller_resource_name(identity)}.arn")
        if choose_credential_source(identity, design) is CredentialSource.OIDC:
            return {"service_account_role_arn": arn}
        tie = NestedBlock(service_account=identity.account, role_arn=arn)
        return {"pod_identity_association": tie}


_STATE: Final = "EC2 Instance State-change Notification"
_EVENTS: Final = {
    "spot": ("aws.ec2", "EC2 Spot Instance Interruption Warning"),
    "state": ("aws.ec2", _STATE),
    "health": ("aws.health", "AWS Health Event"),
}
_KARPENTER_EVENTS: Final = {"rebalance": ("aws.ec2", "EC2 Instance Rebalance Recommendation")}
_TERMINATION_HANDLER_EVENTS: Final = {
    "lifecycle": ("aws.autoscaling", "EC2 Instance-terminate Lifecycle Action"),
}


def _build_rule_name_prefix(design: Design) -> HclExpression:
    start = shorten_name(design, "", 27)
    return interpolated_string(start, "-", HclExpression("each.key"), "-")


def build_interruption_queue(draft: ExportDraft) -> Iterator[TopLevelBlock]:
    """Yield the SQS queue for EC2 interruption events, its policy and its EventBridge rules."""
    design = draft.design
    if not needs_interruption_queue(design):
        return
    by_karpenter = design.autoscaling.interruption == Interruption.KARPENTER and uses_karpenter(
        design
    )
    why = (
        "Receives EC2 interruption events so that nodes can be drained. Spot gives two minutes' "
        "notice."
    )
    yield resource_block(
        "aws_sqs_queue",
        "interruptions",
        {
            "name": design.name,
            "message_retention_seconds": 300,
            "sqs_managed_sse_enabled": True,
        },
        draft.with_comment("", "autoscaling.interruption", why),
    )
    services = ["events.amazonaws.com", "sqs.amazonaws.com"]
    yield resource_block(
        "aws_sqs_queue_policy",
        "interruptions",
        {
            "queue_url": HclExpression("aws_sqs_queue.interruptions.id"),
            "policy": HclFunctionCall(
                "jsonencode",
                build_policy_document(
                    [
                        {
                            "Effect": "Allow",
                            "Principal": {"Service": services},
                            "Action": "sqs:SendMessage",
                            "Resource": _QUEUE,
                        },
                        {
                            "Effect": "Deny",
                            "Principal": "*",
                            "Action": "sqs:*",
                            "Resource": _QUEUE,
                            "Condition": {"Bool": {"aws:SecureTransport": "false"}},
                        },
                    ]
                ),
            ),
        },
    )
    events = _EVENTS | (_KARPENTER_EVENTS if by_karpenter else _TERMINATION_HANDLER_EVENTS)
    yield resource_block(
        "aws_cloudwatch_event_rule",
        "interruptions",
        {
            "for_each": {
                name: {"source": source, "detail-type": detail}
                for name, (source, detail) in events.items()
            },
            "name_prefix": _build_rule_name_prefix(design),
            "event_pattern": HclExpression(
                "jsonencode({ for field, value in each.value : field => [value] })"
            ),
        },
    )
    yield resource_block(
        "aws_cloudwatch_event_target",
        "interruptions",
        {
            "for_each": HclExpression("aws_cloudwatch_event_rule.interruptions"),
            "rule": HclExpression("each.value.name"),
            "arn": _QUEUE,
        },
    )
