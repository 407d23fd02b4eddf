"""The resource types and add-on names that several modules refer to."""

from __future__ import annotations

from typing import Final

EKS_CLUSTER: Final = "AWS::EKS::Cluster"
NODEGROUP: Final = "AWS::EKS::Nodegroup"
ADDON: Final = "AWS::EKS::Addon"
ACCESS_ENTRY: Final = "AWS::EKS::AccessEntry"
ACCESS_POLICY: Final = "AWS::EKS::AccessPolicyAssociation"
"""Not a CloudFormation type: a policy for an entry that is not among the resources."""
IDENTITY_PROVIDER: Final = "AWS::EKS::IdentityProviderConfig"
FARGATE_PROFILE: Final = "AWS::EKS::FargateProfile"
POD_IDENTITY_ASSOCIATION: Final = "AWS::EKS::PodIdentityAssociation"
AUTO_SCALING_GROUP: Final = "AWS::AutoScaling::AutoScalingGroup"
LAUNCH_CONFIGURATION: Final = "AWS::AutoScaling::LaunchConfiguration"
LAUNCH_TEMPLATE: Final = "AWS::EC2::LaunchTemplate"
INSTANCE: Final = "AWS::EC2::Instance"
VPC: Final = "AWS::EC2::VPC"
VPC_CIDR_BLOCK: Final = "AWS::EC2::VPCCidrBlock"
SUBNET: Final = "AWS::EC2::Subnet"
ROUTE: Final = "AWS::EC2::Route"
ROUTE_TABLE: Final = "AWS::EC2::RouteTable"
ROUTE_TABLE_ASSOCIATION: Final = "AWS::EC2::SubnetRouteTableAssociation"
NAT_GATEWAY: Final = "AWS::EC2::NatGateway"
VPC_ENDPOINT: Final = "AWS::EC2::VPCEndpoint"
INGRESS_RULE: Final = "AWS::EC2::SecurityGroupIngress"
LOAD_BALANCER: Final = "AWS::ElasticLoadBalancingV2::LoadBalancer"
CLASSIC_LOAD_BALANCER: Final = "AWS::ElasticLoadBalancing::LoadBalancer"
WEB_ACL_ASSOCIATION: Final = "AWS::WAFv2::WebACLAssociation"
LOG_GROUP: Final = "AWS::Logs::LogGroup"
ROLE: Final = "AWS::IAM::Role"
INSTANCE_PROFILE: Final = "AWS::IAM::InstanceProfile"
KMS_KEY: Final = "AWS::KMS::Key"
OIDC_PROVIDER: Final = "AWS::IAM::OIDCProvider"
POLICIES: Final = ("AWS::IAM::Policy", "AWS::IAM::ManagedPolicy", "AWS::IAM::RolePolicy")
HELM_RELEASES: Final = ("AWSQS::Kubernetes::Helm", "Custom::AWSCDK-EKS-HelmChart")

SOFTWARE: Final = (ADDON, POD_IDENTITY_ASSOCIATION, *HELM_RELEASES)
"""The types that install a controller or give it credentials."""
NODES: Final = (NODEGROUP, AUTO_SCALING_GROUP, FARGATE_PROFILE, INSTANCE)
"""The types that provide compute capacity."""


NODE_MONITORING: Final = "eks-node-monitoring-agent"
"""The add-on that detects unhealthy nodes for EKS node auto repair."""
