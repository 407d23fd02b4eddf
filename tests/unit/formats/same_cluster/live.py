"""Serves a ``Cluster`` from the loopback mock, as AWS describes it after it has been created."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from tests.support import live_clusters as aws
from tests.support.aws_services import AwsServices, Call
from tests.unit.formats.same_cluster.cluster import (
    PRIVATE_CIDRS,
    PUBLIC_CIDRS,
    ROLE,
    SSH_KEY,
    VPC_CIDR,
    ZONES,
    Cluster,
)
from tests.unit.formats.same_cluster.yaml_formats import build_batch_launch_data

Tree = dict[str, Any]

_LOG_TYPES = ("api", "audit", "authenticator", "controllerManager", "scheduler")
_SERVICE_ROLE = "aws-service-role/eks.amazonaws.com/AWSServiceRoleForAmazonEKS"


def serve_cluster(c: Cluster, server: AwsServices) -> None:
    """Make ``server`` answer for an account that has only this cluster."""
    world = aws.World(
        cluster=_describe_cluster(c),
        node_groups=[_describe_node_group(c)],
        addons=[
            aws.addon(addon.name, addon.version, clusterName=c.name)
            | ({"configurationValues": addon.configuration} if addon.configuration else {})
            for addon in c.addons
        ],
        entries=_describe_access_entries(c),
        associations=[_describe_association(c)] * c.has_pod_identity,
        subnets=_describe_subnets(),
        scaling_groups=[_describe_scaling_group(c, "web", c.min_size, c.desired_size, c.max_size)],
        templates=_describe_launch_templates(c),
        endpoints=[],
        retention=None,
        load_balancers=[],
        trusted=[],
    )
    if c.batch:
        world.scaling_groups.append(_describe_batch_group(c))
    del world.nat_gateways[c.nat_gateways :]
    for table, i in zip(world.route_tables[1:], range(len(ZONES)), strict=True):
        table["Routes"][1]["NatGatewayId"] = world.nat_gateways[i % c.nat_gateways]["NatGatewayId"]
    world.answer_at(server)
    block = {"CidrBlock": VPC_CIDR, "CidrBlockState": {"State": "associated"}}
    vpc = {"VpcId": aws.VPC, "CidrBlock": VPC_CIDR, "CidrBlockAssociationSet": [block]}
    server.answers["ec2", "DescribeVpcs"] = {"Vpcs": [vpc]}
    server.answers["eks", "ListAssociatedAccessPolicies"] = _list_access_policies
    if not c.logs:
        server.answers["logs", "DescribeLogGroups"] = {"logGroups": []}


def _describe_cluster(c: Cluster) -> Tree:
    cluster = aws.cluster(c.name)
    del cluster["encryptionConfig"], cluster["zonalShiftConfig"]
    cluster["resourcesVpcConfig"] |= {
        "subnetIds": aws.PRIVATE,
        "securityGroupIds": [],
        "endpointPublicAccess": c.public_endpoint,
        "endpointPrivateAccess": c.private_endpoint,
        "publicAccessCidrs": [c.allowlist],
    }
    disabled = [name for name in _LOG_TYPES if name not in c.log_types]
    logging = [{"types": c.log_types, "enabled": True}, {"types": disabled, "enabled": False}]
    return cluster | {
        "version": c.version,
        "roleArn": f"{ROLE}cluster",
        "tags": {},
        "logging": {"clusterLogging": [setup for setup in logging if setup["types"]]},
        "accessConfig": {"authenticationMode": c.authentication},
        "upgradePolicy": {"supportType": "EXTENDED"},
        "deletionProtection": False,
        "controlPlaneScalingConfig": {"tier": "standard"},
    }


def _describe_subnets() -> list[Tree]:
    return [
        {
            "SubnetId": subnet_id,
            "VpcId": aws.VPC,
            "AvailabilityZone": zone,
            "CidrBlock": cidr,
            "AvailableIpAddressCount": 8000,
            "MapPublicIpOnLaunch": False,
            "Tags": aws.tags(**{f"kubernetes.io/role/{role}": "1"}),
        }
        for ids, cidrs, role in (
            (aws.PRIVATE, PRIVATE_CIDRS, "internal-elb"),
            (aws.PUBLIC, PUBLIC_CIDRS, "elb"),
        )
        for subnet_id, cidr, zone in zip(ids, cidrs, ZONES, strict=True)
    ]


def _describe_node_group(c: Cluster) -> Tree:
    group = aws.node_group(
        "web",
        clusterName=c.name,
        version=c.version,
        releaseVersion=c.ami_release or f"{c.version}.2-{datetime.now(UTC):%Y%m%d}",
        capacityType=c.capacity_type,
        scalingConfig={"minSize": c.min_size, "maxSize": c.max_size, "desiredSize": c.desired_size},
        instanceTypes=c.instance_types,
        subnets=aws.PRIVATE[: c.node_zones],
        amiType=c.ami_type,
        nodeRole=f"{ROLE}node",
        labels={},
        taints=[],
        diskSize=c.volume_gib,
    )
    if c.ssh_from:
        sources = {"sourceSecurityGroups": c.ssh_sources} if c.ssh_sources else {}
        return group | {"remoteAccess": {"ec2SshKey": SSH_KEY, **sources}}
    del group["diskSize"]
    return group | {"launchTemplate": {"id": "lt-web", "name": "web", "version": "1"}}


def _describe_launch_templates(c: Cluster) -> dict[str, Tree]:
    """Describe the user's templates, and the copy that EKS makes for the managed group."""
    volume = {"VolumeSize": c.volume_gib, "VolumeType": c.volume_type, "Encrypted": c.encrypted}
    imds = {"HttpTokens": c.imds_tokens, "HttpPutResponseHopLimit": c.imds_hops}
    if c.ssh_from:
        volume = {"VolumeSize": c.volume_gib, "VolumeType": "gp3"}
        imds = {"HttpTokens": "required", "HttpPutResponseHopLimit": 1}
    own = {
        "BlockDeviceMappings": [{"DeviceName": c.volume_device or "/dev/xvda", "Ebs": volume}],
        "MetadataOptions": imds,
    }
    added_by_eks = {
        "ImageId": "ami-0123456789abcdef0",
        "UserData": aws.template()["UserData"],
        "IamInstanceProfile": {"Name": "eks-1234"},
        **({"KeyName": SSH_KEY} if c.ssh_from else {}),
    }
    return {
        "lt-web": own,
        "lt-eks-web-1234": own | added_by_eks,
        "lt-batch": build_batch_launch_data(c),
    }


def _describe_scaling_group(c: Cluster, name: str, least: int, desired: int, most: int) -> Tree:
    is_managed = name == "web"
    zone_count = c.node_zones if is_managed else len(ZONES)
    group = aws.scaling_group(
        "eks-web-1234" if is_managed else name,
        name if is_managed else None,
        MinSize=least,
        DesiredCapacity=desired,
        MaxSize=most,
        AvailabilityZones=ZONES[:zone_count],
        VPCZoneIdentifier=",".join(aws.PRIVATE[:zone_count]),
    )
    group["Tags"][0]["Key"] = f"kubernetes.io/cluster/{c.name}"
    return group


def _describe_batch_group(c: Cluster) -> Tree:
    group = _describe_scaling_group(c, "batch", 4, 4, 4)
    if c.batch and c.batch.spot_strategy:
        group["MixedInstancesPolicy"] = {
            "LaunchTemplate": {"LaunchTemplateSpecification": group.pop("LaunchTemplate")},
            "InstancesDistribution": {
                "OnDemandBaseCapacity": 0,
                "OnDemandPercentageAboveBaseCapacity": 100,
                "SpotAllocationStrategy": c.batch.spot_strategy,
            },
        }
    return group


def _describe_access_entries(c: Cluster) -> dict[str, Tree]:
    """Describe the entries, including those that EKS creates, and its default usernames."""
    roles = {"node": ("EC2_LINUX", ["system:nodes"]), _SERVICE_ROLE: ("STANDARD", [])}
    if c.creator_is_admin:
        roles["creator"] = ("STANDARD", [])
    if c.operator_groups is not None:
        roles[c.operator_role] = ("STANDARD", list(c.operator_groups))
    return {
        ROLE + name: {
            "principalArn": ROLE + name,
            "type": kind,
            "kubernetesGroups": groups,
            "username": f"arn:aws:sts::111122223333:assumed-role/{name}/{{{{SessionName}}}}"
            if kind == "STANDARD"
            else "system:node:{{EC2PrivateDNSName}}",
        }
        for name, (kind, groups) in roles.items()
    }


def _list_access_policies(call: Call) -> Tree:
    policies = {
        "creator": ["AmazonEKSClusterAdminPolicy"],
        _SERVICE_ROLE: ["AmazonEKSClusterInsightsPolicy"],
    }
    return {
        "associatedAccessPolicies": [
            {
                "policyArn": f"arn:aws:eks::aws:cluster-access-policy/{name}",
                "accessScope": {"type": "cluster", "namespaces": []},
            }
            for name in policies.get(call.asked["principalArn"].removeprefix(ROLE), [])
        ]
    }


def _describe_association(c: Cluster) -> Tree:
    return {
        "namespace": "web",
        "serviceAccount": "web",
        "roleArn": f"{ROLE}web",
        "associationId": "a-1",
        "clusterName": c.name,
    }
