"""What EKS Auto Mode needs to put the design's tags on nodes, volumes and load balancers.

Its default NodeClass takes no tags, and its managed policies allow only the tag keys of EKS (Amazon
EKS User Guide, "Custom AWS tags for EKS Auto resources").
"""

from __future__ import annotations

from typing import Any, Final

from advisor.formats.aws.writing.iam_policies import build_policy_document
from advisor.formats.aws.writing.stacks.intrinsics import Value, build_cfn_resource, sub
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode

TAG_POLICY_NAME: Final = "custom-tags"


def has_auto_mode_tags(design: Design) -> bool:
    """Return whether Auto Mode creates resources with the design's tags."""
    return bool(design.account.tags) and uses_auto_mode(design)


def list_tag_statements(design: Design) -> list[dict[str, Any]]:
    """Return what the cluster role needs: to create its usual resources with any further tags."""

    def allow(actions: list[str], resource: Value, *required_keys: str) -> dict[str, Any]:
        condition = {"StringEquals": {"aws:RequestTag/eks:eks-cluster-name": design.name}}
        if required_keys:
            condition["StringLike"] = {f"aws:RequestTag/eks:{key}": "*" for key in required_keys}
        return {"Effect": "Allow", "Action": actions, "Resource": resource, "Condition": condition}

    compute = ["ec2:CreateFleet", "ec2:RunInstances", "ec2:CreateLaunchTemplate"]
    storage = [sub(f"arn:${{AWS::Partition}}:ec2:*:*:{kind}/*") for kind in ("volume", "snapshot")]
    balancing = [
        f"elasticloadbalancing:Create{kind}"
        for kind in ("LoadBalancer", "TargetGroup", "Listener", "Rule")
    ]
    return [
        allow(compute, "*", "kubernetes-node-class-name", "kubernetes-node-pool-name"),
        allow(["ec2:CreateVolume", "ec2:CreateSnapshot"], storage),
        allow(["ec2:CreateNetworkInterface"], "*", "kubernetes-cni-node-name"),
        allow([*balancing, "ec2:CreateSecurityGroup"], "*"),
        allow(["shield:CreateProtection", "shield:TagResource"], "*"),
    ]


def build_tag_policy(design: Design) -> dict[str, Value]:
    """Build the inline policy of the cluster role."""
    document = build_policy_document(list_tag_statements(design))
    return {"PolicyName": TAG_POLICY_NAME, "PolicyDocument": document}


def build_attached_tag_policy(design: Design, role: Value) -> dict[str, Value]:
    """Build the resource that adds it to a cluster role from elsewhere, if it is needed."""
    if not has_auto_mode_tags(design):
        return {}
    # An imported export has the inline policy already, which this must not replace.
    name = f"addons-{TAG_POLICY_NAME}"
    properties = {**build_tag_policy(design), "PolicyName": name, "Roles": [role]}
    return {"AutoModeTagPolicy": build_cfn_resource("AWS::IAM::Policy", properties)}
