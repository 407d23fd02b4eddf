"""Build IAM policy documents. The permissions of add-ons are in the add-on catalog."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from advisor.formats.aws.writing.stacks.intrinsics import Value, sub

Statements = tuple[dict[str, Any], ...]

MAX_MANAGED_POLICY_LENGTH: Final = 6_144
"""The size limit of a managed policy, without white space (IAM quotas)."""


def build_managed_policy_arn(name: str) -> dict[str, Any]:
    """Build the partition-independent ARN of an AWS managed policy."""
    return sub(f"arn:${{AWS::Partition}}:iam::aws:policy/{name}")


def build_service_trust_policy(service: str, *more_actions: str) -> dict[str, Any]:
    """Build a trust policy that lets an AWS service assume a role."""
    actions = ["sts:AssumeRole", *more_actions]
    statement = {
        "Effect": "Allow",
        "Principal": {"Service": service},
        "Action": actions if more_actions else actions[0],
    }
    return build_policy_document([statement])


def build_policy_document(statements: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Build an IAM policy document from ``statements``."""
    return {"Version": "2012-10-17", "Statement": list(statements)}


def build_allow_statement(
    actions: Sequence[str], resource: Value = "*", **condition: Any
) -> dict[str, Any]:
    """Build an ``Allow`` statement; ``condition`` is keyed by condition operator."""
    found: dict[str, Any] = {"Effect": "Allow", "Action": list(actions), "Resource": resource}
    return {**found, "Condition": condition} if condition else found


def _build_wildcard_arns(service: str, *names: str) -> list[Value]:
    return [sub(f"arn:${{AWS::Partition}}:{service}:*:*:{name}") for name in names]


def _prefix_actions(service: str, *actions: str) -> list[str]:
    return [f"{service}:{action}" for action in actions]


def allow_elb_service_linked_role() -> dict[str, Any]:
    """Allow creating the service-linked role that an account's first load balancer needs."""
    service = {"iam:AWSServiceName": "elasticloadbalancing.amazonaws.com"}
    return build_allow_statement(["iam:CreateServiceLinkedRole"], StringEquals=service)


def build_ipv6_cni_policy() -> Statements:
    """Build the statements for the VPC CNI with IPv6. The AWS managed policy covers only IPv4."""
    interfaces = _build_wildcard_arns("ec2", "network-interface/*")
    return (
        build_allow_statement(
            _prefix_actions(
                "ec2",
                "DescribeInstances",
                "DescribeTags",
                "DescribeNetworkInterfaces",
                "DescribeInstanceTypes",
                "DescribeSubnets",
                "DescribeSecurityGroups",
            )
        ),
        build_allow_statement(
            _prefix_actions("ec2", "AssignIpv6Addresses", "CreateTags"), interfaces
        ),
    )


def set_partition(value: Any, partition: str) -> Any:
    """Return policy statements with literal ARNs, for a file that is not a template."""
    if isinstance(value, Mapping):
        if "Fn::Sub" in value:
            return value["Fn::Sub"].replace("${AWS::Partition}", partition)
        return {key: set_partition(item, partition) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [set_partition(item, partition) for item in value]
    return value
