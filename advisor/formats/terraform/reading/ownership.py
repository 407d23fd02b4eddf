"""Select the resources of a root module that belong to one cluster."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Final

from advisor.formats.aws.values import ResourceReference
from advisor.formats.terraform.reading.to_resources import (
    LOAD_BALANCER_TYPES,
    REFERENCE_ARGUMENTS,
    RELEVANT_TYPES,
)
from advisor.formats.terraform.references import (
    ReferenceResolver,
    TerraformResourceInstance,
    split_address,
)
from advisor.model.values.lists import wrap_in_list

CLUSTER: Final = "aws_eks_cluster"
_IN_VPC: Final = frozenset(
    {"aws_subnet", "aws_route_table", "aws_internet_gateway", "aws_egress_only_internet_gateway",
     "aws_vpc_endpoint", "aws_vpc_ipv4_cidr_block_association"}
)  # fmt: skip
_IN_SUBNET: Final = frozenset({"aws_nat_gateway", "aws_route_table_association"})


def find_cluster_addresses(instances: Iterable[TerraformResourceInstance]) -> list[str]:
    """Return the addresses of the managed ``aws_eks_cluster`` resources."""
    return [each.address for each in instances if each.kind == CLUSTER and each.managed]


class _OwnershipResolver:
    """Resolves the cluster and VPC that a resource belongs to."""

    def __init__(
        self, instances: Mapping[str, TerraformResourceInstance], references: ReferenceResolver
    ) -> None:
        self._instances, self._references = instances, references
        self._vpcs: dict[str, set[str]] = {}

    def find_referenced(self, address: str, *path: str) -> set[str]:
        """Return the resources of the expected type that an argument refers to."""
        value: Any = self._instances[address].values
        for key in path:
            value = value[0] if isinstance(value, list) and value else value
            value = value.get(key) if isinstance(value, dict) else None
        kind = REFERENCE_ARGUMENTS[path[-1]]
        known = self._references
        references = wrap_in_list(value)
        found = {
            each.resource if isinstance(each, ResourceReference) else known.find_by_id(each, kind)
            for each in references
        } - {None}
        behind = found or self._references.find_referenced_resources(address, *path)
        targets = (self._instances.get(str(each)) for each in behind)
        return {each.address for each in targets if each and each.kind == kind}

    def find_vpcs(self, address: str) -> set[str]:
        """Return a resource's VPC, or several candidates if it is known only after apply."""
        if address not in self._vpcs:
            each = self._instances[address]
            self._vpcs[address] = found = {address} if each.kind == "aws_vpc" else set()
            if each.kind in _IN_SUBNET or each.kind in LOAD_BALANCER_TYPES:
                argument = "subnet_id" if each.kind in _IN_SUBNET else "subnets"
                found |= {
                    vpc
                    for subnet in self.find_referenced(address, argument)
                    for vpc in self.find_vpcs(subnet)
                }
            elif each.kind in _IN_VPC:
                near = self._references.find_only_in_module(
                    address, "aws_vpc"
                )  # modules refer to it through a local
                found |= self.find_referenced(address, "vpc_id") or ({near} if near else set())
        return self._vpcs[address]


def select_cluster_resources(
    instances: Mapping[str, TerraformResourceInstance], references: ReferenceResolver, cluster: str
) -> list[str]:
    """Return the relevant resources, excluding those of other clusters and other VPCs."""
    owners = _OwnershipResolver(instances, references)
    subnets = owners.find_referenced(cluster, "vpc_config", "subnet_ids")
    vpcs = {vpc for each in subnets for vpc in owners.find_vpcs(each)}
    others = {each for each in find_cluster_addresses(instances.values()) if each != cluster}
    modules = {each.removesuffix(split_address(each)[1]) for each in others}
    modules -= {"", cluster.removesuffix(split_address(cluster)[1])}
    kept = []
    for address, each in instances.items():
        if (
            each.kind not in RELEVANT_TYPES
            or address in others
            or address.startswith(tuple(modules))
        ):
            continue
        if others and each.kind.startswith("aws_eks_") and address != cluster:
            owner = owners.find_referenced(address, "cluster_name")
            if owner and cluster not in owner:
                continue
        if others and each.kind in LOAD_BALANCER_TYPES:
            continue  # it may serve any of the clusters
        if vpcs and (stands := owners.find_vpcs(address)) and vpcs.isdisjoint(stands):
            continue
        kept.append(address)
    return kept
