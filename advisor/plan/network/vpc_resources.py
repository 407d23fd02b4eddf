"""The network a design creates: VPC, subnets, egress and endpoints."""

from __future__ import annotations

from typing import Final

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.vocabulary import ApiLoadBalancer, Cni, IpFamily, NatMode, SubnetRole
from advisor.plan.layout import PlannedSubnet, deduplicate, subnets, zones_in_use
from advisor.plan.provisioning import (
    count_imported_nat_gateways,
    is_isolated_vpc,
    is_kops_cluster,
    list_vpc_endpoints,
    nat_zones,
    omits_internet_gateway,
    uses_existing_endpoints,
    uses_existing_nat_gateway,
    vpc_exists,
)
from advisor.plan.resources import EndpointSize, Resource, ResourceKind, ResourceRole
from advisor.plan.traffic.data_transfer import endpoint_usage, nat_usage

GATEWAY_ENDPOINTS = frozenset({"s3", "dynamodb"})
"""Gateway endpoints, which are free routes for all AZs instead of network interfaces."""
REGIONAL_NAT: Final = "nat-regional"
"""The resource name of a regional NAT gateway."""

_FIXED_RULES = {ApiLoadBalancer.NLB: 18, ApiLoadBalancer.CLB: 16, ApiLoadBalancer.NONE: 10}
_CNIS_WITH_OWN_PROTOCOL = (Cni.CALICO, Cni.AMAZON_VPC, Cni.KUBE_ROUTER)


def _plan_vpc(design: Design, _: Catalog) -> list[Resource]:
    if vpc_exists(design):
        return []
    if is_isolated_vpc(design):
        return [Resource(ResourceKind.VPC, ResourceRole.NETWORK, "vpc")]
    gateway = Resource(
        ResourceKind.INTERNET_GATEWAY, ResourceRole.NETWORK, "igw", depends_on=("vpc",)
    )
    gateways = [] if omits_internet_gateway(design) else [gateway]
    if design.network.ip_family == IpFamily.IPV6:
        gateways.append(
            Resource(
                ResourceKind.EGRESS_ONLY_GATEWAY, ResourceRole.NETWORK, "eigw", depends_on=("vpc",)
            )
        )
    return [Resource(ResourceKind.VPC, ResourceRole.NETWORK, "vpc"), *gateways]


def _plan_subnets_and_route_tables(design: Design, _: Catalog) -> list[Resource]:
    made = [s for s in subnets(design) if s.id is None]
    inside = () if vpc_exists(design) else ("vpc",)
    found = [
        Resource(ResourceKind.SUBNET, ResourceRole.NETWORK, name, zone=s.zone, depends_on=inside)
        for name, s in zip(_subnet_names(made), made, strict=True)
    ]
    private = deduplicate([s.zone for s in made if s.role == SubnetRole.PRIVATE])
    if design.network.ip_family == IpFamily.IPV6 and is_kops_cluster(design):
        # kops adds a dual-stack subnet beside each private one, for load balancers and NAT64.
        found += [
            Resource(
                ResourceKind.SUBNET,
                ResourceRole.NETWORK,
                f"dualstack-{z}",
                zone=z,
                depends_on=inside,
            )
            for z in private
        ]
    if made and not omits_internet_gateway(design):
        found.append(Resource(ResourceKind.ROUTE_TABLE, ResourceRole.NETWORK, "routes-public"))
    found += [
        Resource(ResourceKind.ROUTE_TABLE, ResourceRole.NETWORK, f"routes-private-{z}", zone=z)
        for z in private
    ]
    return found


def _subnet_names(planned: list[PlannedSubnet]) -> list[str]:
    """Return names like ``private-eu-central-1a``, numbering repeats of a role in an AZ."""
    seen: dict[str, int] = {}
    names = []
    for subnet in planned:
        name = f"{subnet.role}-{subnet.zone}"
        seen[name] = seen.get(name, 0) + 1
        names.append(name if seen[name] == 1 else f"{name}/{seen[name]}")
    return names


def _count_zones_per_gateway(design: Design) -> int:
    """A regional gateway is billed, and holds an address, in each AZ that it serves."""
    return len(zones_in_use(design)) if nat_zones(design) == (None,) else 1


def count_nat_gateways(design: Design) -> int:
    """Return the number of billed NAT gateways, without reading what their traffic depends on."""
    created = len(nat_zones(design)) * _count_zones_per_gateway(design)
    return created + count_imported_nat_gateways(design)


def _plan_nat_gateways(design: Design, _: Catalog) -> list[Resource]:
    """Return the NAT gateways with their traffic and Elastic IP addresses."""
    zones = nat_zones(design)
    width = _count_zones_per_gateway(design)
    found = []
    for i, zone in enumerate(zones):
        name = f"nat-{zone}" if zone else REGIONAL_NAT
        usage = nat_usage(design) if i == 0 else ()
        found.append(
            Resource(
                ResourceKind.NAT_GATEWAY,
                ResourceRole.NETWORK,
                name,
                width,
                zone,
                usage=usage,
                depends_on=(f"{name}/eip",),
            )
        )
        found.append(
            Resource(ResourceKind.ELASTIC_IP, ResourceRole.NETWORK, f"{name}/eip", width, zone)
        )
    if imported := count_imported_nat_gateways(design):
        name = REGIONAL_NAT if design.network.nat.mode == NatMode.REGIONAL else "nat-imported"
        found.append(
            Resource(ResourceKind.NAT_GATEWAY, ResourceRole.NETWORK, name, quantity=imported)
        )
        found.append(
            Resource(
                ResourceKind.ELASTIC_IP, ResourceRole.NETWORK, f"{name}/eip", quantity=imported
            )
        )
    if uses_existing_nat_gateway(design):
        # An existing gateway still charges for the data that it processes for this cluster.
        usage = nat_usage(design)
        found.append(
            Resource(ResourceKind.DATA_TRANSFER, ResourceRole.NETWORK, "nat-existing", usage=usage)
        )
    return found


def _plan_vpc_endpoints(design: Design, _: Catalog) -> list[Resource]:
    if uses_existing_endpoints(design):
        return []
    zones = zones_in_use(design)
    found = []
    for service in list_vpc_endpoints(design):
        gateway = service in GATEWAY_ENDPOINTS
        size = EndpointSize(service, gateway)
        if gateway:
            found.append(
                Resource(
                    ResourceKind.VPC_ENDPOINT,
                    ResourceRole.NETWORK,
                    f"endpoint-{service}",
                    size=size,
                )
            )
            continue
        for i, zone in enumerate(zones):
            usage = endpoint_usage(service, design) if i == 0 else ()
            found.append(
                Resource(
                    ResourceKind.VPC_ENDPOINT,
                    ResourceRole.NETWORK,
                    f"endpoint-{service}-{zone}",
                    zone=zone,
                    size=size,
                    usage=usage,
                )
            )
    return found


def _plan_security_groups(design: Design, _: Catalog) -> list[Resource]:
    if not is_kops_cluster(design):
        return []
    # Counted from the Terraform output of kops 1.36.2: fixed rules per API load balancer type, two
    # per CIDR with API or SSH access, and one for a CNI that uses its own IP protocol.
    ranges = len(design.control_plane.endpoint.public_cidrs) + len(design.security.ssh_cidrs)
    rules = _FIXED_RULES[design.control_plane.api_load_balancer] + 2 * ranges
    rules += design.network.cni in _CNIS_WITH_OWN_PROTOCOL
    return [
        Resource(ResourceKind.SECURITY_GROUP, ResourceRole.NETWORK, "masters"),
        Resource(ResourceKind.SECURITY_GROUP, ResourceRole.NETWORK, "nodes"),
        Resource(ResourceKind.SECURITY_GROUP_RULE, ResourceRole.NETWORK, "rules", rules),
    ]


PARTS: Final = (
    _plan_vpc,
    _plan_subnets_and_route_tables,
    _plan_nat_gateways,
    _plan_vpc_endpoints,
    _plan_security_groups,
)
"""The builders of all network resources."""
