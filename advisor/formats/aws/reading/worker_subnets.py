"""Find the subnets in which node groups, Fargate, Auto Mode and Karpenter run pods."""

from __future__ import annotations

from ipaddress import ip_network
from typing import NamedTuple

from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import ImportedSubnet, ResourceImport, list_subnet_keys
from advisor.formats.aws.reading.controllers import KARPENTER_DISCOVERY_TAG
from advisor.formats.aws.reading.instances import find_node_pool_instances
from advisor.formats.aws.reading.node_groups import find_self_managed_groups
from advisor.formats.aws.resource_types import FARGATE_PROFILE, NODEGROUP, SUBNET
from advisor.model.vocabulary import SubnetRole


class WorkerSubnets(NamedTuple):
    """The subnets that are known to run pods."""

    subnets: list[ImportedSubnet]
    is_complete: bool
    """Whether every element of every list of subnets was resolved."""


def find_worker_subnets(context: ResourceImport) -> WorkerSubnets:
    """Return the subnets that run pods, in the order of the source."""
    keys = {subnet.key for subnet in _list_karpenter_subnets(context)}
    is_complete = True
    for setting in _list_settings(context):
        found = context.layout.find_subnets(list_subnet_keys(setting))
        keys.update(subnet.key for subnet in found)
        if not found or len(found) < len(list(setting.items())):
            is_complete = False
    subnets = [subnet for subnet in context.layout.subnets if subnet.key in keys]
    return WorkerSubnets(subnets, is_complete)


def _list_settings(context: ResourceImport) -> list[PropertyValue]:
    owners = context.find_cluster_resources(NODEGROUP, FARGATE_PROFILE)
    settings = [owner.get("Subnets") for owner in owners]
    settings += [group.get("VPCZoneIdentifier") for group in find_self_managed_groups(context)]
    settings += [instance.get("SubnetId") for instance in find_node_pool_instances(context)]
    compute = context.cluster.get("ComputeConfig")
    if compute.get("Enabled").flag() and compute.get("NodePools").texts():
        settings.append(context.cluster.get("ResourcesVpcConfig", "SubnetIds"))
    return settings


def _list_karpenter_subnets(context: ResourceImport) -> list[ImportedSubnet]:
    """Return the largest tagged private subnet of each AZ, which Karpenter prefers.

    The tag is often on every subnet of a VPC, and an EC2NodeClass can select by further tags.
    """
    tagged = [
        subnet.key
        for subnet in context.resources.find_by_type(SUBNET)
        if subnet.tag(KARPENTER_DISCOVERY_TAG)
    ]
    largest: dict[str, ImportedSubnet] = {}
    sized = [subnet for subnet in context.layout.find_subnets(tagged) if subnet.cidr]
    for subnet in sorted(sized, key=lambda subnet: ip_network(str(subnet.cidr)).prefixlen):
        if subnet.role in (SubnetRole.PRIVATE, SubnetRole.NODE):
            largest.setdefault(subnet.zone, subnet)
    return list(largest.values())
