"""The Auto Mode NodeClass for pod subnets or tags, and the access of its nodes.

EKS creates the access entry only for the role of its built-in NodePools (Amazon EKS User Guide,
"Create a Node Class"). The role is dedicated, because node groups need another type of entry.
"""

from __future__ import annotations

from typing import Any, Final

from advisor.formats.aws.writing.iam_policies import (
    build_managed_policy_arn,
    build_service_trust_policy,
)
from advisor.formats.aws.writing.nodes.karpenter import build_subnet_selector_terms
from advisor.formats.aws.writing.pod_networking import POD_SUBNET_TAG
from advisor.formats.aws.writing.stacks.intrinsics import Value, build_cfn_resource, get_att, sub
from advisor.formats.exporting.bundle_model.description import NODE_CLASS_ROLE
from advisor.formats.exporting.draft import ExportDraft, drop_none_values
from advisor.model.design import Design
from advisor.plan.network.pod_subnets import list_pod_subnets, uses_pod_node_class

NODE_CLASS_NAME: Final = "pod-subnets"
TAGGED_NODE_CLASS_NAME: Final = "tagged"
BUILT_IN_ROLE_LOOKUP: Final = "get_auto_mode_node_role"
NODE_CLASS_ROLE_ID: Final = "AutoModeNodeRole"
NODE_CLASS_ROLE_OUTPUT: Final = "AutoModeNodeRoleName"
AUTO_MODE_NODE_POLICIES: Final = (
    "AmazonEKSWorkerNodeMinimalPolicy",
    "AmazonEC2ContainerRegistryPullOnly",
)
AUTO_MODE_ACCESS_POLICY: Final = "eks::aws:cluster-access-policy/AmazonEKSAutoNodePolicy"


def build_node_class(draft: ExportDraft) -> dict[str, Any]:
    """Build the NodeClass. Pods share the cluster security group with their nodes."""
    design, pod_subnets = draft.design, list_pod_subnets(draft.design)
    terms: list[dict[str, Any]] = [{"id": subnet.id} for subnet in pod_subnets if subnet.id]
    if len(terms) < len(pod_subnets):
        terms.append({"tags": {POD_SUBNET_TAG: design.name}})
    zones = {subnet.zone for subnet in pod_subnets}
    groups = _select_cluster_security_group(design)
    spec = {
        "subnetSelectorTerms": build_subnet_selector_terms(design, zones),
        "securityGroupSelectorTerms": groups,
        "podSubnetSelectorTerms": draft.with_comment(
            terms, "network.pod_subnets", "Auto Mode requires both pod selectors together."
        ),
        "podSecurityGroupSelectorTerms": groups,
    }
    return _build_manifest(draft, NODE_CLASS_NAME, spec)


def build_tagged_node_class(draft: ExportDraft, subnets: list[dict[str, Any]]) -> dict[str, Any]:
    """Build the NodeClass that only adds the tags. It shares the role of the built-in NodePools."""
    spec = {
        "subnetSelectorTerms": subnets,
        "securityGroupSelectorTerms": _select_cluster_security_group(draft.design),
    }
    return _build_manifest(draft, TAGGED_NODE_CLASS_NAME, spec)


def _select_cluster_security_group(design: Design) -> list[dict[str, Any]]:
    return [{"tags": {"aws:eks:cluster-name": design.name}}]


def _build_manifest(draft: ExportDraft, name: str, selectors: dict[str, Any]) -> dict[str, Any]:
    role = draft.with_comment(f"${{{NODE_CLASS_ROLE}}}", "", "Set by addons/install.sh.")
    spec = drop_none_values({"role": role, **selectors, "tags": draft.design.account.tags or None})
    return {
        "apiVersion": "eks.amazonaws.com/v1",
        "kind": "NodeClass",
        "metadata": {"name": name},
        "spec": spec,
    }


def build_node_class_access(design: Design, cluster: Value) -> dict[str, Value]:
    """Build the CloudFormation resources with which the nodes join, if there is a NodeClass."""
    if not uses_pod_node_class(design):
        return {}
    role = {
        "AssumeRolePolicyDocument": build_service_trust_policy("ec2.amazonaws.com"),
        "ManagedPolicyArns": list(map(build_managed_policy_arn, AUTO_MODE_NODE_POLICIES)),
    }
    policy = {
        "PolicyArn": sub(f"arn:${{AWS::Partition}}:{AUTO_MODE_ACCESS_POLICY}"),
        "AccessScope": {"Type": "cluster"},
    }
    entry = {
        "ClusterName": cluster,
        "PrincipalArn": get_att(NODE_CLASS_ROLE_ID, "Arn"),
        "Type": "EC2",
        "AccessPolicies": [policy],
    }
    return {
        NODE_CLASS_ROLE_ID: build_cfn_resource("AWS::IAM::Role", role),
        "AutoModeNodeAccess": build_cfn_resource("AWS::EKS::AccessEntry", entry),
    }
