"""Fold separate Terraform resources into the CloudFormation resource that they configure.

Terraform attaches policies with separate resources, whereas CloudFormation lists them on the
role or access entry. A policy that may belong to any of them makes their lists unknown.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final

from advisor.formats.aws.resource_types import ACCESS_POLICY
from advisor.formats.aws.values import ResourceReference, UnknownValue
from advisor.formats.terraform.reading.folded_keys import KEY_ACCESS_TYPES, fold_key_access
from advisor.formats.terraform.reading.folded_traffic import TRAFFIC_TYPES, fold_traffic
from advisor.formats.terraform.references import (
    ReferenceResolver,
    TerraformResourceInstance,
    Tree,
    split_address,
    strip_instance_key,
)
from advisor.model.values.lists import wrap_in_list

_ATTACHMENT: Final = "aws_iam_role_policy_attachment"
_OPAQUE_ATTACHMENTS: Final = frozenset(
    {"aws_iam_policy_attachment", "aws_iam_role_policy_attachments_exclusive"}
)
"""Resources that also attach policies. If there is one, every role may have more."""
ATTACHMENT_TYPES: Final = frozenset(
    {_ATTACHMENT, *_OPAQUE_ATTACHMENTS, *KEY_ACCESS_TYPES, *TRAFFIC_TYPES}
)
_ORDERED_TYPES: Final = (
    "aws_cloudwatch_log_group",
    "aws_eks_addon",
    "aws_eks_cluster",
    "aws_eks_node_group",
    "aws_eks_pod_identity_association",
    "helm_release",
)
_UNKNOWN: Final = UnknownValue("known after apply")

Instances = Mapping[str, TerraformResourceInstance]


def fold_resources(resources: Tree, instances: Instances, references: ReferenceResolver) -> None:
    """Add role policies, access policies and explicit dependencies to converted ``resources``."""
    _fold_role_policies(resources, instances, references)
    fold_key_access(resources, instances, references)
    _fold_access_policies(resources, instances)
    _fold_subnet_tags(resources, instances, references)
    _fold_dependencies(resources, instances, references)
    fold_traffic(resources, instances)


def _list_managed(instances: Instances, *kinds: str) -> Iterator[TerraformResourceInstance]:
    return (each for each in instances.values() if each.managed and each.kind in kinds)


def _fold_role_policies(
    resources: Tree, instances: Instances, references: ReferenceResolver
) -> None:
    may_have_more = any(_list_managed(instances, *_OPAQUE_ATTACHMENTS))
    arns: dict[str, list[Any]] = {}
    for each in _list_managed(instances, _ATTACHMENT, "aws_iam_role_policy"):
        roles = _find_roles(each, references)
        may_have_more |= not roles and not isinstance(each.values.get("role"), str)
        is_inline = each.kind != _ATTACHMENT
        policy = ResourceReference(0, each.address) if is_inline else each.values.get("policy_arn")
        for address in roles:
            arns.setdefault(address, []).append(policy or _UNKNOWN)
    for role in _list_managed(instances, "aws_iam_role"):
        if role.address not in resources:
            continue
        listed = role.values.get("managed_policy_arns") or []
        listed_arns = wrap_in_list(listed)
        attached = [
            *arns.get(role.address, ()),
            *listed_arns,
        ]
        if attached or may_have_more:
            # A role without attachments in these files may get them elsewhere.
            is_partial = (
                may_have_more or role.values.get("inline_policy") or role.address not in arns
            )
            properties = resources[role.address]["Properties"]
            properties["ManagedPolicyArns"] = [*attached, _UNKNOWN] if is_partial else attached


def _find_roles(policy: TerraformResourceInstance, references: ReferenceResolver) -> list[str]:
    """Return the addresses of the roles that a policy may be attached to."""
    role = policy.values.get("role")
    if isinstance(role, ResourceReference):
        return [role.resource]
    if address := references.find_by_id(role, "aws_iam_role"):
        return [address]
    referenced = references.find_referenced_resources(policy.address, "role")
    return [each for each in referenced if split_address(each)[1].startswith("aws_iam_role.")]


def _fold_access_policies(resources: Tree, instances: Instances) -> None:
    entries = [
        each
        for each in _list_managed(instances, "aws_eks_access_entry")
        if each.address in resources
    ]
    all_matched = True
    has_one_cluster = len(list(_list_managed(instances, "aws_eks_cluster"))) == 1
    for association in _list_managed(instances, "aws_eks_access_policy_association"):
        principal = _identify_principal(association)
        matching = [
            each
            for each in entries
            if principal
            and _identify_principal(each) == principal
            and not _names_other_cluster(association, each)
        ]
        all_matched &= bool(matching)
        if not matching and has_one_cluster:
            resources[association.address] = _convert_lone_association(association)
        for each in matching:
            properties = resources[each.address]["Properties"]
            properties.setdefault("AccessPolicies", []).append(_convert_association(association))
    for each in entries:
        if not all_matched:
            resources[each.address]["Properties"].setdefault("AccessPolicies", _UNKNOWN)


def _names_other_cluster(one: TerraformResourceInstance, other: TerraformResourceInstance) -> bool:
    first, second = (each.values.get("cluster_name") for each in (one, other))
    if isinstance(first, ResourceReference) and isinstance(second, ResourceReference):
        return first.resource != second.resource
    return isinstance(first, str) and isinstance(second, str) and first != second


def _convert_lone_association(association: TerraformResourceInstance) -> Tree:
    """Its entry is the creator's, is defined elsewhere, or cannot be identified."""
    properties = {
        "ClusterName": association.values.get("cluster_name"),
        "PrincipalArn": association.values.get("principal_arn") or _UNKNOWN,
        "AccessPolicies": [_convert_association(association)],
    }
    return {"Type": ACCESS_POLICY, "Properties": properties}


def _identify_principal(instance: TerraformResourceInstance) -> str | None:
    """Return the principal's ARN or the address of its role, or None if it is unknown."""
    principal = instance.values.get("principal_arn")
    if isinstance(principal, ResourceReference):
        return principal.resource
    return principal if isinstance(principal, str) else None


def _convert_association(association: TerraformResourceInstance) -> Tree:
    blocks = association.values.get("access_scope")
    scope = blocks[0] if isinstance(blocks, list) and blocks else blocks
    scope = scope if isinstance(scope, dict) else {}
    unknown = association.unknown if isinstance(association.unknown, dict) else {}
    namespaces = _UNKNOWN if unknown.get("access_scope") not in (None, [{}]) else None
    return {
        "PolicyArn": association.values.get("policy_arn") or _UNKNOWN,
        "AccessScope": {
            "Type": scope.get("type") or _UNKNOWN,
            "Namespaces": scope.get("namespaces") or namespaces,
        },
    }


def _fold_subnet_tags(resources: Tree, instances: Instances, references: ReferenceResolver) -> None:
    """Add ``aws_ec2_tag`` resources. One with an unknown target may tag any subnet."""
    subnets = {name: each for name, each in resources.items() if each["Type"] == "AWS::EC2::Subnet"}
    for tag in _list_managed(instances, "aws_ec2_tag"):
        key, target = tag.values.get("key"), tag.values.get("resource_id")
        if not isinstance(key, str) or not key.startswith(("kubernetes.io/", "karpenter.sh/")):
            continue
        if isinstance(target, ResourceReference | str):
            found = getattr(target, "resource", None) or references.find_by_id(target, "aws_subnet")
            targets, is_certain = [found], not tag.count_depends_on
        else:
            targets, is_certain = list(subnets), False
        for properties in (subnets[each]["Properties"] for each in targets if each in subnets):
            tags = properties.get("Tags", {})
            added = {key: tag.values.get("value") or _UNKNOWN}
            properties["Tags"] = tags | added if is_certain and isinstance(tags, dict) else _UNKNOWN


def _fold_dependencies(
    resources: Tree, instances: Instances, references: ReferenceResolver
) -> None:
    """Convert ``depends_on`` between the resources whose order can fail the apply."""
    ordered = [e for e in _list_managed(instances, *_ORDERED_TYPES) if e.address in resources]
    for each in ordered:
        module = each.address.removesuffix(split_address(each.address)[1])
        planned = references.get_resource_block(each.address).get("depends_on") or ()
        targets = {*each.depends_on, *(f"{module}{name}" for name in planned)}
        if each.kind == "aws_cloudwatch_log_group":  # its name can come from the cluster
            targets.update(references.find_referenced_resources(each.address, "name"))
        if not targets:
            continue
        modules = tuple(f"{name}{end}" for name in targets for end in ".[")
        found = [
            other.address
            for other in ordered
            if not targets.isdisjoint((other.address, strip_instance_key(other.address)))
            or other.address.startswith(modules)
        ]
        if found:
            resources[each.address].setdefault("DependsOn", []).extend(found)
