"""Generate the IAM roles and policies for the cluster, its nodes and its controllers."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from advisor.formats.aws.partitions import get_aws_partition
from advisor.formats.aws.writing.addons import identities
from advisor.formats.aws.writing.addons.identities import (
    ControllerIdentity,
    CredentialSource,
    choose_credential_source,
)
from advisor.formats.aws.writing.addons.node_role_policies import select_managed_policies
from advisor.formats.aws.writing.addons.selection import list_workload_identities
from advisor.formats.aws.writing.features import ComputeForm, list_node_group_pools
from advisor.formats.aws.writing.iam_policies import build_policy_document
from advisor.formats.aws.writing.nodes.node_class import (
    AUTO_MODE_ACCESS_POLICY,
    AUTO_MODE_NODE_POLICIES,
)
from advisor.formats.aws.writing.resource_selection import filter_pools_by_form, uses_access_entries
from advisor.formats.aws.writing.stacks.logical_ids import CLUSTER, KARPENTER_NODE_ROLE, OIDC, QUEUE
from advisor.formats.exporting.draft import ExportDraft, is_windows_pool
from advisor.formats.terraform.hcl.writer import (
    HclExpression,
    HclFunctionCall,
    NestedBlock,
    TopLevelBlock,
    interpolated_string,
    resource_block,
    to_identifier,
)
from advisor.formats.terraform.writing.naming import has_marked_name, shorten_name
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.plan.network.pod_subnets import uses_pod_node_class

_LONGEST_PREFIX: Final = 38
"""IAM role names have at most 64 characters, and Terraform appends a 26-character suffix."""
_IN_TEXT: Final = re.compile(r"\$\{([A-Za-z0-9:.]+)\}")
ADDRESSES: Final[Mapping[str, str]] = {
    f"{CLUSTER}.Arn": "aws_eks_cluster.this.arn",
    f"{CLUSTER}.Endpoint": "aws_eks_cluster.this.endpoint",
    f"{CLUSTER}.CertificateAuthorityData": "aws_eks_cluster.this.certificate_authority[0].data",
    f"{CLUSTER}.KubernetesNetworkConfig.ServiceIpv6Cidr": "aws_eks_cluster.this.kubernetes_network_config[0].service_ipv6_cidr",  # noqa: E501
    f"{QUEUE}.Arn": "aws_sqs_queue.interruptions.arn",
    f"{KARPENTER_NODE_ROLE}.Arn": "aws_iam_role.karpenter_node.arn",
    "AWS::AccountId": 'split(":", aws_eks_cluster.this.arn)[4]',
    OIDC: "aws_iam_openid_connect_provider.this.arn",
}
"""The Terraform address of each CloudFormation reference in shared policies and scripts."""


@dataclass(frozen=True, slots=True)
class StaticIamPolicy:
    """An IAM policy without resource references, which a folder export writes as a JSON file."""

    name: str
    document: Any


def convert_intrinsic_functions(value: Any, region: str) -> Any:
    """Convert the CloudFormation functions in ``value`` to Terraform expressions."""
    if isinstance(value, Mapping):
        if len(value) == 1:
            ((name, argument),) = value.items()
            if name == "Fn::Sub":
                return convert_sub_string(argument, region)
            if name == "Fn::GetAtt":
                return HclExpression(ADDRESSES[".".join(argument)])
            if name == "Ref":
                return HclExpression(ADDRESSES[argument])
        return {key: convert_intrinsic_functions(each, region) for key, each in value.items()}
    if isinstance(value, list | tuple):
        return [convert_intrinsic_functions(each, region) for each in value]
    return value


def convert_sub_string(text: str, region: str) -> str:
    """Convert an ``Fn::Sub`` string to a literal, or to a template if it refers to resources."""
    known = {"AWS::Region": region, "AWS::Partition": get_aws_partition(region)}
    parts = _IN_TEXT.split(text)
    found = [
        known.get(part) or HclExpression(ADDRESSES[part]) if i % 2 else part
        for i, part in enumerate(parts)
    ]
    if any(isinstance(each, HclExpression) for each in found):
        return interpolated_string(*found)
    return "".join(found)


def contains_expression(value: Any) -> bool:
    """Return whether ``value`` contains a Terraform expression, or the cluster name."""
    if isinstance(value, Mapping):
        return any(contains_expression(each) for each in (*value, *value.values()))
    if isinstance(value, list):
        return any(contains_expression(each) for each in value)
    return isinstance(value, HclExpression) or has_marked_name(str(value))


def build_service_trust_policy(service: str, *more: str) -> HclFunctionCall:
    """Build a trust policy that lets an AWS service assume a role."""
    actions = ["sts:AssumeRole", *more]
    return HclFunctionCall(
        "jsonencode",
        build_policy_document(
            [
                {
                    "Effect": "Allow",
                    "Principal": {"Service": service},
                    "Action": actions if more else actions[0],
                }
            ]
        ),
    )


def build_role(design: Design, name: str, trusted: Any, why: Any = "") -> TopLevelBlock:
    """Build an IAM role. Its name starts with the cluster's, because IAM names are global."""
    suffix = f"-{name.replace('_', '-')}"
    prefix = shorten_name(design, suffix, _LONGEST_PREFIX - 1, trim="-", end="-")
    body = {"name_prefix": prefix, "assume_role_policy": trusted}
    return resource_block("aws_iam_role", name, body, why)


def build_policy_attachments(design: Design, of: str, policies: Sequence[str]) -> TopLevelBlock:
    """Attach AWS managed policies to the role ``of``."""
    arn = f"arn:{get_aws_partition(design.placement.region)}:iam::aws:policy/"
    one = len(policies) == 1
    body = {
        "for_each": None if one else HclFunctionCall("toset", list(policies)),
        "role": HclExpression(f"aws_iam_role.{of}.name"),
        "policy_arn": f"{arn}{policies[0]}"
        if one
        else interpolated_string(arn, HclExpression("each.key")),
    }
    return resource_block("aws_iam_role_policy_attachment", of, body)


def build_inline_policy(
    design: Design, of: str, name: str, statements: Iterable[Any]
) -> TopLevelBlock:
    """Build an inline policy for the role ``of``."""
    body = {
        "name_prefix": f"{name}-",
        "role": HclExpression(f"aws_iam_role.{of}.name"),
        "policy": _build_policy_argument(design, name, statements),
    }
    return resource_block(
        "aws_iam_role_policy", to_identifier(f"{of}_{name}") if of in _SHARED else of, body
    )


def _build_policy_argument(design: Design, name: str, statements: Iterable[Any]) -> Any:
    found = convert_intrinsic_functions(
        build_policy_document(list(statements)), design.placement.region
    )
    if contains_expression(found):
        return HclFunctionCall("jsonencode", found)
    return StaticIamPolicy(name, found)


_SHARED: Final = frozenset({"node", "own_node", "karpenter_node"})
"""Roles that can have several inline policies."""


# Controllers and add-ons


def controller_resource_name(identity: ControllerIdentity) -> str:
    """Return the Terraform resource name for a controller's IAM resources."""
    return to_identifier(re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", identity.name))


def build_controller_role(
    draft: ExportDraft, identity: ControllerIdentity
) -> Iterator[TopLevelBlock]:
    """Yield a controller's IAM role and policies, unless it uses the node role."""
    design, name = draft.design, controller_resource_name(identity)
    found = choose_credential_source(identity, design)
    if found is CredentialSource.NODE:
        return
    trusted = (
        HclExpression("local.pod_identity")
        if found is CredentialSource.POD_IDENTITY
        else _build_irsa_trust_policy(identity)
    )
    yield build_role(design, name, trusted, draft.with_comment("", identity.path, identity.why))
    if identity.policies:
        yield build_policy_attachments(design, name, identity.policies)
    if identity.statements:
        yield build_inline_policy(design, name, identity.account, identity.statements)


def controller_policy_addresses(identity: ControllerIdentity) -> list[HclExpression]:
    """Return the addresses of a controller's IAM policies, for ``depends_on``."""
    name = controller_resource_name(identity)
    found = ["aws_iam_role_policy_attachment"] if identity.policies else []
    found += ["aws_iam_role_policy"] if identity.statements else []
    return [HclExpression(f"{kind}.{name}") for kind in found]


def _build_irsa_trust_policy(identity: ControllerIdentity) -> HclFunctionCall:
    issuer = 'replace(aws_eks_cluster.this.identity[0].oidc[0].issuer, "https://", "")'
    subject = f"system:serviceaccount:{identity.namespace}:{identity.account}"
    return HclFunctionCall(
        "jsonencode",
        build_policy_document(
            [
                {
                    "Effect": "Allow",
                    "Principal": {"Federated": HclExpression(ADDRESSES[OIDC])},
                    "Action": "sts:AssumeRoleWithWebIdentity",
                    "Condition": {
                        "StringEquals": {
                            HclExpression(f'"${{{issuer}}}:aud"'): "sts.amazonaws.com",
                            HclExpression(f'"${{{issuer}}}:sub"'): subject,
                        }
                    },
                }
            ]
        ),
    )


def build_pod_identity_trust_local(design: Design) -> Iterator[TopLevelBlock]:
    """Yield a local value with the EKS Pod Identity trust policy, if Pod Identity is enabled."""
    if design.identity.pod_identity:
        trusted = build_service_trust_policy("pods.eks.amazonaws.com", "sts:TagSession")
        yield TopLevelBlock(
            "locals",
            (),
            {"pod_identity": trusted},
            "Trust policy for IAM roles used with EKS Pod Identity.",
        )


# Nodes

_EVERY_NODE: Final = ("AmazonEKSWorkerNodePolicy", "AmazonEC2ContainerRegistryPullOnly")
_SHELL: Final = "AmazonSSMManagedInstanceCore"


def build_node_role(
    draft: ExportDraft, name: str, programs: Iterable[ControllerIdentity]
) -> Iterator[TopLevelBlock]:
    """Yield a node IAM role, including the policies of controllers without a dedicated role."""
    design = draft.design
    shared = [
        each for each in programs if choose_credential_source(each, design) is CredentialSource.NODE
    ]
    names = [*_EVERY_NODE, _SHELL, *(p for each in shared for p in each.policies)]
    if uses_auto_mode(design) and not list_node_group_pools(design):
        names = list(AUTO_MODE_NODE_POLICIES)
        shared = []
    why = (
        "Controllers use the node role because they have no dedicated IAM role. Other pods on "
        "the node can use the same permissions."
    )
    reason = draft.with_comment("", "identity.pod_identity", why) if shared else ""
    yield build_role(design, name, build_service_trust_policy("ec2.amazonaws.com"), reason)
    yield build_policy_attachments(design, name, list(dict.fromkeys(names)))
    managed = select_managed_policies(draft)
    for each in shared:
        if each.name in managed:
            policy = controller_resource_name(each)
            attachment = {
                "role": HclExpression(f"aws_iam_role.{name}.name"),
                "policy_arn": HclExpression(f"aws_iam_policy.{policy}.arn"),
            }
            yield resource_block("aws_iam_role_policy_attachment", f"{name}_{policy}", attachment)
        elif each.statements:
            yield build_inline_policy(design, name, each.account, each.statements)


def build_node_access_entry(name: str, kind: str = "EC2_LINUX") -> TopLevelBlock:
    """Build the access entry for a node role that EKS does not register automatically."""
    return resource_block(
        "aws_eks_access_entry",
        name,
        {
            "cluster_name": HclExpression("aws_eks_cluster.this.name"),
            "principal_arn": HclExpression(f"aws_iam_role.{name}.arn"),
            "type": kind,
        },
    )


def build_node_class_iam(design: Design) -> Iterator[TopLevelBlock]:
    """Yield the IAM role and access entry for the nodes of a custom Auto Mode NodeClass."""
    if not uses_pod_node_class(design):
        return
    name, partition = "auto_node", get_aws_partition(design.placement.region)
    yield build_role(design, name, build_service_trust_policy("ec2.amazonaws.com"))
    yield build_policy_attachments(design, name, list(AUTO_MODE_NODE_POLICIES))
    yield build_node_access_entry(name, "EC2")
    association = {
        "cluster_name": HclExpression("aws_eks_cluster.this.name"),
        "principal_arn": HclExpression(f"aws_eks_access_entry.{name}.principal_arn"),
        "policy_arn": f"arn:{partition}:{AUTO_MODE_ACCESS_POLICY}",
        "access_scope": NestedBlock(type="cluster"),
    }
    yield resource_block("aws_eks_access_policy_association", name, association)


def build_karpenter_node_iam(draft: ExportDraft) -> Iterator[TopLevelBlock]:
    """Yield the IAM role, instance profile and access entry for Karpenter nodes."""
    design = draft.design
    if not uses_karpenter(design):
        return
    yield from build_node_role(draft, "karpenter_node", list_workload_identities(draft))
    named = draft.with_comment(
        identities.get_karpenter_instance_profile_name(design),
        "autoscaling.engine",
        "The Karpenter EC2NodeClasses refer to this name.",
    )
    yield resource_block(
        "aws_iam_instance_profile",
        "karpenter_node",
        {
            "name": named,
            "role": HclExpression("aws_iam_role.karpenter_node.name"),
        },
    )
    if uses_access_entries(design):
        machines = filter_pools_by_form(design, ComputeForm.KARPENTER)
        kind = "EC2_WINDOWS" if machines and all(map(is_windows_pool, machines)) else "EC2_LINUX"
        yield build_node_access_entry("karpenter_node", kind)


def build_controller_iam(draft: ExportDraft) -> Iterator[TopLevelBlock]:
    """Yield the IAM roles and Pod Identity associations of controllers installed with Helm."""
    managed = select_managed_policies(draft)
    for each in identities.list_controller_identities(draft):
        yield from build_controller_role(draft, each)
        if each.name in managed:
            policy = {
                "name_prefix": f"{draft.design.name}-{each.account}-",
                "policy": _build_policy_argument(draft.design, each.account, each.statements),
            }
            yield resource_block("aws_iam_policy", controller_resource_name(each), policy)
        if choose_credential_source(each, draft.design) is CredentialSource.POD_IDENTITY:
            yield resource_block(
                "aws_eks_pod_identity_association",
                controller_resource_name(each),
                {
                    "cluster_name": HclExpression("aws_eks_cluster.this.name"),
                    "namespace": each.namespace,
                    "service_account": each.account,
                    "role_arn": HclExpression(f"aws_iam_role.{controller_resource_name(each)}.arn"),
                },
            )
