"""Map Terraform's resource types and arguments to those of CloudFormation."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache
from typing import Final


@dataclass(frozen=True, slots=True)
class ResourceTypeMapping:
    """A resource's CloudFormation type, and the arguments whose property names are irregular."""

    name: str
    arguments: Mapping[str, str] = field(default_factory=dict)
    inside: str = ""
    """The property that wraps all others, if any."""


RESOURCE_TYPES: Final[Mapping[str, ResourceTypeMapping]] = {
    "aws_eks_cluster": ResourceTypeMapping(
        "AWS::EKS::Cluster",
        {
            "vpc_config": "ResourcesVpcConfig",
            "enabled_cluster_log_types": "EnabledClusterLoggingTypes",
        },
    ),
    "aws_eks_node_group": ResourceTypeMapping(
        "AWS::EKS::Nodegroup",
        {
            "node_group_name": "NodegroupName",
            "subnet_ids": "Subnets",
            "node_role_arn": "NodeRole",
            "taint": "Taints",
            "max_unavailable_percentage": "MaxUnavailablePercentage",
            "force_update_version": "ForceUpdateEnabled",
            "source_security_group_ids": "SourceSecurityGroups",
        },
    ),
    "aws_eks_fargate_profile": ResourceTypeMapping(
        "AWS::EKS::FargateProfile", {"subnet_ids": "Subnets", "selector": "Selectors"}
    ),
    "aws_eks_capability": ResourceTypeMapping("AWS::EKS::Capability"),
    "aws_eks_addon": ResourceTypeMapping(
        "AWS::EKS::Addon", {"pod_identity_association": "PodIdentityAssociations"}
    ),
    "aws_eks_pod_identity_association": ResourceTypeMapping("AWS::EKS::PodIdentityAssociation"),
    "aws_eks_access_entry": ResourceTypeMapping("AWS::EKS::AccessEntry"),
    "aws_eks_identity_provider_config": ResourceTypeMapping("AWS::EKS::IdentityProviderConfig"),
    "aws_vpc": ResourceTypeMapping("AWS::EC2::VPC"),
    "aws_vpc_ipv4_cidr_block_association": ResourceTypeMapping("AWS::EC2::VPCCidrBlock"),
    "aws_subnet": ResourceTypeMapping("AWS::EC2::Subnet"),
    "aws_route_table": ResourceTypeMapping("AWS::EC2::RouteTable"),
    "aws_route_table_association": ResourceTypeMapping("AWS::EC2::SubnetRouteTableAssociation"),
    "aws_route": ResourceTypeMapping("AWS::EC2::Route"),
    "aws_internet_gateway": ResourceTypeMapping("AWS::EC2::InternetGateway"),
    "aws_egress_only_internet_gateway": ResourceTypeMapping("AWS::EC2::EgressOnlyInternetGateway"),
    "aws_nat_gateway": ResourceTypeMapping("AWS::EC2::NatGateway"),
    "aws_eip": ResourceTypeMapping("AWS::EC2::EIP"),
    "aws_vpc_endpoint": ResourceTypeMapping("AWS::EC2::VPCEndpoint"),
    "aws_flow_log": ResourceTypeMapping("AWS::EC2::FlowLog"),
    "aws_launch_template": ResourceTypeMapping(
        "AWS::EC2::LaunchTemplate",
        {"vpc_security_group_ids": "SecurityGroupIds", "security_groups": "Groups"},
        inside="LaunchTemplateData",
    ),
    "aws_autoscaling_group": ResourceTypeMapping(
        "AWS::AutoScaling::AutoScalingGroup",
        {
            "vpc_zone_identifier": "VPCZoneIdentifier",
            "tag": "Tags",
            "override": "Overrides",
            "launch_configuration": "LaunchConfigurationName",
            "name": "AutoScalingGroupName",
            "on_demand_percentage_above_base_capacity": "OnDemandPercentageAboveBaseCapacity",
        },
    ),
    "aws_launch_configuration": ResourceTypeMapping("AWS::AutoScaling::LaunchConfiguration"),
    "aws_iam_role": ResourceTypeMapping(
        "AWS::IAM::Role", {"assume_role_policy": "AssumeRolePolicyDocument"}
    ),
    "aws_iam_role_policy": ResourceTypeMapping(
        "AWS::IAM::RolePolicy", {"policy": "PolicyDocument"}
    ),
    "aws_iam_policy": ResourceTypeMapping("AWS::IAM::ManagedPolicy", {"policy": "PolicyDocument"}),
    "aws_iam_instance_profile": ResourceTypeMapping(
        "AWS::IAM::InstanceProfile", {"name": "InstanceProfileName", "role": "Roles"}
    ),
    "aws_iam_openid_connect_provider": ResourceTypeMapping("AWS::IAM::OIDCProvider"),
    "aws_vpc_security_group_ingress_rule": ResourceTypeMapping(
        "AWS::EC2::SecurityGroupIngress",
        {"cidr_ipv4": "CidrIp", "cidr_ipv6": "CidrIpv6", "security_group_id": "GroupId"},
    ),
    "aws_security_group_rule": ResourceTypeMapping(
        "AWS::EC2::SecurityGroupIngress", {"protocol": "IpProtocol", "security_group_id": "GroupId"}
    ),
    "aws_kms_key": ResourceTypeMapping("AWS::KMS::Key", {"policy": "KeyPolicy"}),
    "aws_kms_alias": ResourceTypeMapping("AWS::KMS::Alias"),
    "aws_cloudwatch_log_group": ResourceTypeMapping(
        "AWS::Logs::LogGroup", {"name": "LogGroupName"}
    ),
    "aws_sqs_queue": ResourceTypeMapping("AWS::SQS::Queue"),
    "aws_sqs_queue_policy": ResourceTypeMapping(
        "AWS::SQS::QueueInlinePolicy", {"policy": "PolicyDocument", "queue_url": "Queue"}
    ),
    "aws_cloudwatch_event_rule": ResourceTypeMapping("AWS::Events::Rule"),
}
"""The resource types that describe a cluster. All other types in a plan are ignored."""

EXISTING_ENTRIES: Final = ("terraform_data", "existing_access_entries")
"""The resource in which an export remembers the roles that have an access entry already."""
OTHER_GROUPS_VARIABLE: Final = "other_kubernetes_groups"
"""The variable in which an export's change script passes on the groups that an entry has in AWS."""


def to_terraform_argument(name: str) -> str:
    """Return the Terraform argument for a CloudFormation property; "" for a wrapper property."""
    return _arguments_by_property().get(name, re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", name).lower())


@cache
def _arguments_by_property() -> dict[str, str]:
    """Map irregular CloudFormation property names to Terraform arguments."""
    found = {
        ours: name for kind in RESOURCE_TYPES.values() for name, ours in kind.arguments.items()
    }
    found["Tags"] = "tags"  # only Auto Scaling groups use "tag" blocks
    return found | {kind.inside: "" for kind in RESOURCE_TYPES.values() if kind.inside}
