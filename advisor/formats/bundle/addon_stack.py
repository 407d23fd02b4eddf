"""Build the CloudFormation stack for the AWS resources that a target cannot create itself.

These are the IAM permissions of add-ons, Karpenter's interruption queue, alert topics, VPC Flow
Logs and EFS mount targets. The install script deploys the stack, because it refers to the running
cluster.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from typing import Any, Final, NamedTuple

from advisor.addons.addon import Addon
from advisor.addons.protections import LOG_KEY_ARN
from advisor.addons.target import Credentials, Distribution
from advisor.formats.aws.partitions import get_aws_partition
from advisor.formats.aws.writing.addons.statements import build_addon_statements
from advisor.formats.aws.writing.iam_policies import (
    MAX_MANAGED_POLICY_LENGTH,
    build_managed_policy_arn,
    build_policy_document,
    build_service_trust_policy,
)
from advisor.formats.aws.writing.log_key import encrypt_log_groups
from advisor.formats.aws.writing.network.flow_logs import build_flow_log_resources
from advisor.formats.aws.writing.nodes.auto_mode_tags import build_attached_tag_policy
from advisor.formats.aws.writing.nodes.interruptions import build_interruption_queue
from advisor.formats.aws.writing.nodes.node_class import build_node_class_access
from advisor.formats.aws.writing.stacks.intrinsics import (
    Value,
    build_cfn_resource,
    get_att,
    ref,
    sub,
    to_logical_id,
)
from advisor.formats.aws.writing.stacks.logical_ids import QUEUE
from advisor.formats.aws.writing.stacks.template import CloudFormationTemplate, to_stack_name
from advisor.formats.exporting.bundle_model.description import (
    CONTROL_PLANE_ROLES,
    WORKER_ROLES,
    Deployment,
)
from advisor.model.design import Design
from advisor.model.queries.vpc_cidrs import list_stated_vpc_cidrs
from advisor.model.vocabulary import Interruption
from advisor.plan.layout import zones_in_use

ADDON_STACK_FILE: Final = "aws/addons.yaml"


class Parameter(NamedTuple):
    """A template parameter, and the looked-up value that the install script passes for it."""

    lookup: str
    type: str
    description: str


_ROLE_PARAMETERS: Final = {
    "ControlPlaneRoles": Parameter(
        CONTROL_PLANE_ROLES, "CommaDelimitedList", "IAM roles of the control plane nodes"
    ),
    "WorkerRoles": Parameter(WORKER_ROLES, "CommaDelimitedList", "IAM roles of the worker nodes"),
}
_NFS_PORT: Final = 2049


def get_addon_stack_name(deployment: Deployment) -> str:
    """Return the name of the stack."""
    return to_stack_name(f"{deployment.design.name}-addons")


def list_parameters(design: Design) -> dict[str, Parameter]:
    """Return all parameters that the template can have, in the order of their lookups."""
    subnets = {
        f"Subnet{number}": Parameter(
            f"SUBNET_{number}", "AWS::EC2::Subnet::Id", f"Subnet in {zone}"
        )
        for number, zone in enumerate(zones_in_use(design), 1)
    }
    return {
        "VpcId": Parameter("VPC_ID", "AWS::EC2::VPC::Id", "VPC of the cluster"),
        "OidcIssuer": Parameter(
            "OIDC_ISSUER", "String", "Service account issuer, without https://"
        ),
        **_ROLE_PARAMETERS,
        "ClusterRole": Parameter("CLUSTER_ROLE", "String", "IAM role of the EKS cluster"),
        "FileSystemId": Parameter("EFS_ID", "String", "EFS file system"),
        **subnets,
        "LogKeyArn": Parameter(LOG_KEY_ARN, "String", "KMS key for logs"),
    }


def get_role_output(addon: Addon) -> str:
    """Return the name of the output that has the ARN of an add-on's IRSA role."""
    return to_logical_id(addon.name, "role-arn")


def list_ungranted_addons(deployment: Deployment) -> list[Addon]:
    """Return the add-ons that need IAM permissions which the target's own files do not grant."""
    return [
        each
        for each in deployment.addons
        if each.credentials and each.name not in deployment.granted
    ]


def list_policy_attachments(deployment: Deployment) -> list[tuple[str, str]]:
    """Return the lookup of instance roles and the ARN of each AWS managed policy to attach to them.

    CloudFormation cannot attach an existing policy to a role that the stack does not own.
    """
    partition = get_aws_partition(deployment.design.placement.region)
    found = (
        (roles, f"arn:{partition}:iam::aws:policy/{policy}")
        for addon in list_ungranted_addons(deployment)
        if addon.credentials == Credentials.NODE
        for policy in addon.managed_policies
        for roles in list_instance_roles(deployment, addon)
    )
    return list(dict.fromkeys(found))


def list_instance_roles(deployment: Deployment, addon: Addon) -> tuple[str, ...]:
    """Return the lookups for the instance roles that an add-on with node credentials uses."""
    if deployment.distribution == Distribution.EKS:
        return (WORKER_ROLES,)
    if addon.runs_on_every_node and not all(pods.on_control_plane for pods in addon.pods):
        return CONTROL_PLANE_ROLES, WORKER_ROLES
    return (CONTROL_PLANE_ROLES,)


def build_addon_stack(deployment: Deployment) -> CloudFormationTemplate | None:
    """Build the template, or return None if the target's own files cover everything."""
    addons = list_ungranted_addons(deployment)
    resources: dict[str, Value] = {}
    for addon in deployment.addons:
        resources |= addon.aws_resources
    for addon in addons:
        if addon.credentials != Credentials.NODE:
            resources |= _build_service_account_role(deployment, addon)
    resources |= dict(_build_instance_policies(deployment, addons))
    queued = deployment.design.autoscaling.interruption == Interruption.KARPENTER
    if queued and not deployment.creates_karpenter_queue:
        resources |= build_interruption_queue(deployment.draft)
    resources |= _build_auto_mode_access(deployment)
    if not deployment.creates_flow_logs:
        resources |= build_flow_log_resources(deployment.draft, ref("VpcId"))
    if "EFS_ID" in deployment.installation.placeholders:
        resources |= _build_mount_targets(deployment.design)
    if deployment.installation.protections.log_key:
        resources = encrypt_log_groups(resources, deployment.design, ref("LogKeyArn"))
    if not resources:
        return None
    return CloudFormationTemplate(
        description=f"IAM permissions and other AWS resources for {deployment.cluster}",
        parameters={
            name: {"Type": each.type, "Description": each.description}
            for name, each in list_parameters(deployment.design).items()
        },
        resources=resources,
        outputs={
            get_role_output(each): {"Value": get_att(to_logical_id(each.name, "role"), "Arn")}
            for each in addons
            if each.credentials == Credentials.IRSA
        },
    )


def _build_auto_mode_access(deployment: Deployment) -> dict[str, Value]:
    resources: dict[str, Value] = {}
    if not deployment.creates_node_class_role:
        resources |= build_node_class_access(deployment.design, deployment.cluster)
    if not deployment.creates_tag_policy:
        resources |= build_attached_tag_policy(deployment.design, ref("ClusterRole"))
    return resources


def _build_mount_targets(design: Design) -> dict[str, Value]:
    cidrs = list_stated_vpc_cidrs(design)
    group = {
        "GroupDescription": "NFS from the VPC",
        "VpcId": ref("VpcId"),
        "SecurityGroupIngress": [
            {"IpProtocol": "tcp", "FromPort": _NFS_PORT, "ToPort": _NFS_PORT, "CidrIp": cidr}
            for cidr in cidrs
            if ":" not in cidr
        ],
    }
    found = {"FileSystemAccess": build_cfn_resource("AWS::EC2::SecurityGroup", group)}
    for number in range(1, len(zones_in_use(design)) + 1):
        target = {
            "FileSystemId": ref("FileSystemId"),
            "SubnetId": ref(f"Subnet{number}"),
            "SecurityGroups": [ref("FileSystemAccess")],
        }
        found[f"MountTarget{number}"] = build_cfn_resource("AWS::EFS::MountTarget", target)
    return found


def _build_statements(deployment: Deployment, addon: Addon) -> tuple[dict[str, Any], ...]:
    arns = {
        "QUEUE_ARN": get_att(QUEUE, "Arn"),
        "NODE_ROLE_ARN": sub(
            "arn:${AWS::Partition}:iam::${AWS::AccountId}:role/" + deployment.karpenter_node_role
        ),
        "CLUSTER_ARN": sub(
            "arn:${AWS::Partition}:eks:${AWS::Region}:${AWS::AccountId}:cluster/"
            + deployment.cluster
        ),
    }
    return build_addon_statements(addon, arns)


def _build_service_account_role(deployment: Deployment, addon: Addon) -> dict[str, Value]:
    statements = _build_statements(deployment, addon)
    by_pod_identity = addon.credentials == Credentials.POD_IDENTITY
    role = to_logical_id(addon.name, "role")
    properties = {
        "AssumeRolePolicyDocument": build_service_trust_policy(
            "pods.eks.amazonaws.com", "sts:TagSession"
        )
        if by_pod_identity
        else _build_irsa_trust_policy(addon),
        "ManagedPolicyArns": list(map(build_managed_policy_arn, addon.managed_policies)) or None,
        "Policies": [
            {"PolicyName": addon.name, "PolicyDocument": build_policy_document(statements)}
        ]
        if statements
        else None,
    }
    found = {role: build_cfn_resource("AWS::IAM::Role", properties)}
    if by_pod_identity:
        association = {
            "ClusterName": deployment.cluster,
            "Namespace": addon.namespace,
            "ServiceAccount": addon.service_account,
            "RoleArn": get_att(role, "Arn"),
        }
        found[to_logical_id(addon.name, "association")] = build_cfn_resource(
            "AWS::EKS::PodIdentityAssociation", association
        )
    return found


def _build_irsa_trust_policy(addon: Addon) -> Value:
    """Build the policy as a string, because intrinsic functions cannot be keys.

    The audience is left to the provider's client ID list, because kops uses a different one.
    """
    provider = "arn:${AWS::Partition}:iam::${AWS::AccountId}:oidc-provider/${OidcIssuer}"
    statement = {
        "Effect": "Allow",
        "Principal": {"Federated": provider},
        "Action": "sts:AssumeRoleWithWebIdentity",
        "Condition": {
            "StringEquals": {
                "${OidcIssuer}:sub": f"system:serviceaccount:{addon.namespace}:"
                f"{addon.service_account}"
            }
        },
    }
    return sub(json.dumps(build_policy_document([statement])))


def _build_instance_policies(
    deployment: Deployment, addons: Sequence[Addon]
) -> Iterator[tuple[str, Value]]:
    """Yield as few policies as fit the size limit, because a role can have only ten."""
    # kops detaches the managed policies that are not in its cluster spec.
    inline = deployment.distribution == Distribution.KOPS
    for parameter, (lookup, _, _) in _ROLE_PARAMETERS.items():
        statements = [
            statement
            for addon in addons
            if addon.credentials == Credentials.NODE
            and lookup in list_instance_roles(deployment, addon)
            for statement in _build_statements(deployment, addon)
        ]
        for number, part in enumerate(_split_by_length(statements), 1):
            properties = {
                "PolicyName": f"addons-{number}" if inline else None,
                "PolicyDocument": build_policy_document(part),
                "Roles": ref(parameter),
            }
            kind = "AWS::IAM::Policy" if inline else "AWS::IAM::ManagedPolicy"
            name = f"{parameter.removesuffix('Roles')}Policy{number}"
            yield name, build_cfn_resource(kind, properties)


def _split_by_length(statements: Sequence[dict[str, Any]]) -> list[list[dict[str, Any]]]:
    parts: list[list[dict[str, Any]]] = []
    for statement in statements:
        last = parts[-1] if parts else []
        longer = build_policy_document([*last, statement])
        if not parts or len(json.dumps(longer, separators=(",", ":"))) > MAX_MANAGED_POLICY_LENGTH:
            parts.append([])
        parts[-1].append(statement)
    return parts
