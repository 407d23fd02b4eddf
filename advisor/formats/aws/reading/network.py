"""Read the VPC, its egress and endpoints, and SSH access."""

from __future__ import annotations

import re
from ipaddress import ip_network
from typing import Final

from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import (
    ImportedSubnet,
    ResourceImport,
    explain_unknown_value,
)
from advisor.formats.aws.reading.pod_subnets import is_added_for_pods
from advisor.formats.aws.reading.routes import SubnetRoutes
from advisor.formats.aws.reading.worker_subnets import find_worker_subnets
from advisor.formats.aws.resource_types import (
    LOG_GROUP,
    NAT_GATEWAY,
    SUBNET,
    VPC,
    VPC_CIDR_BLOCK,
    VPC_ENDPOINT,
)
from advisor.formats.aws.resources import AwsResource
from advisor.formats.reader_context import (
    find_enclosing_vpc_cidr,
    parse_cidr,
)
from advisor.model.sections.infrastructure import Network
from advisor.model.vocabulary import NatMode, SubnetRole

_VPC_ID: Final = re.compile(r"vpc-[0-9a-f]+")
_NAT_ID: Final = re.compile(r"nat-[0-9a-f]+")
_SERVICE: Final = re.compile(
    r"(?:cn\.)?com\.amazonaws\.(?:\$\{[^}]*\}|[a-z0-9-]+)\.([a-z0-9][a-z0-9.-]*)"
)


def read_network(context: ResourceImport, routes: SubnetRoutes) -> None:
    """Read the VPC, NAT gateways, VPC endpoints and flow logs."""
    _read_vpc(context)
    _read_secondary_cidrs(context)
    _read_nat_mode(context, routes)
    _record_running_nat_gateways(context)
    _read_vpc_endpoints(context)
    for log in context.resources.find_by_type("AWS::EC2::FlowLog"):
        context.record.read("network.flow_logs", True, log.place)
        context.resources.mark_resource_read(log)
        group = context.resources.find_referenced(log.get("LogDestination"), LOG_GROUP)
        if group is not None:
            context.resources.mark_resource_read(group)


# The VPC


def _read_vpc(context: ResourceImport) -> None:
    vpcs = context.resources.find_by_type(VPC)
    vpc = _find_cluster_vpc(context, vpcs)
    if vpc is None:
        _read_existing_vpc(context)
        return
    for other_vpc in vpcs:
        if other_vpc is not vpc:
            context.record.record_unsupported(
                other_vpc.place, other_vpc.name, "the cluster does not use this VPC"
            )
            context.resources.mark_resource_read(other_vpc)
    cidr, path = vpc.get("CidrBlock"), "network.vpc_cidr"
    stand_in = Network().vpc_cidr
    reason = "the CIDR is allocated from an IPAM pool"
    context.choose(path, cidr, parse_cidr(cidr), stand_in, f"{reason}; assuming {stand_in}")
    if vpc.physical_id:
        context.record.read("network.vpc_id", vpc.physical_id, vpc.place)
    vpc.get("Tags").mark_all_read()
    names = vpc.get("EnableDnsHostnames")
    context.flag(
        "network.vpc_dns_hostnames", names, False, "disabled by default in a nondefault VPC"
    )
    support = vpc.get("EnableDnsSupport")
    context.flag("network.vpc_dns_resolution", support, True, "enabled by default")


def _find_cluster_vpc(context: ResourceImport, vpcs: list[AwsResource]) -> AwsResource | None:
    """Find the VPC that contains the cluster's subnets, falling back to the first VPC."""
    keys = {imported.key for imported in context.layout.subnets}
    for subnet in context.resources.find_by_type(SUBNET):
        if subnet.key in keys:
            vpc = context.resources.find_referenced(subnet.get("VpcId"), VPC)
            if vpc is not None:
                return vpc
    return vpcs[0] if vpcs else None


def _read_existing_vpc(context: ResourceImport) -> None:
    subnet_cidrs = [subnet.cidr for subnet in context.layout.subnets if subnet.cidr is not None]
    cidr = find_enclosing_vpc_cidr(subnet_cidrs) or Network().vpc_cidr
    reason = f"the CIDR of the existing VPC is unknown; assuming {cidr}"
    context.record.assume("network.vpc_cidr", cidr, reason)
    named = [resource.get("VpcId") for resource in context.resources.all]
    named.insert(0, context.cluster.get("ResourcesVpcConfig", "VpcId"))  # only in Terraform states
    for identity in [*named, *(value for _, value in context.resources.outputs())]:
        if _VPC_ID.fullmatch(identity.nonempty_text() or ""):
            context.read("network.vpc_id", identity.nonempty_text(), identity)
            return
    context.record.infer(
        "network.vpc_dns_hostnames", True, None, "EKS requires DNS hostnames in the existing VPC"
    )


def _read_secondary_cidrs(context: ResourceImport) -> None:
    cidrs, place = [], None
    for block in context.resources.find_by_type(VPC_CIDR_BLOCK):
        cidr = parse_cidr(block.get("CidrBlock"))
        is_first = "pod_vpc_cidr" not in context.record.tree["network"]
        if cidr is not None and is_first and is_added_for_pods(context, block, cidr):
            context.read("network.pod_vpc_cidr", cidr, block.get("CidrBlock"))
        elif cidr is not None:
            cidrs.append(cidr)
            place = place or block.get("CidrBlock").place
        context.resources.mark_resource_read(block)
    if place is not None:
        context.record.read("network.additional_vpc_cidrs", cidrs, place)


def read_connected_networks(context: ResourceImport, routes: SubnetRoutes) -> None:
    """Add the networks that the nodes have a route to, without admitting them to the API."""
    network = context.record.tree["network"]
    known = network.get("peer_cidrs", [])
    own = [network["vpc_cidr"], network.get("pod_vpc_cidr")]
    own += [*network.get("additional_vpc_cidrs", ()), *network.get("remote_networks", ())]
    excluded = [ip_network(cidr, strict=False) for cidr in own if cidr]
    used = (*find_worker_subnets(context).subnets, *context.layout.pod_subnets)
    routed = {
        cidr: route
        for cidr, route in routes.list_connected_networks(subnet.key for subnet in used).items()
        if cidr not in known and not any(map(ip_network(cidr).overlaps, excluded))
    }
    if routed:
        place = next(iter(routed.values())).get("DestinationCidrBlock").place
        reason = "the subnets have routes to these networks"
        context.record.infer("network.peer_cidrs", [*known, *routed], place, reason)
        reason = "a route to a network does not admit it to the API"
        context.record.infer("network.api_client_cidrs", list(known), place, reason)


# Egress


def _read_nat_mode(context: ResourceImport, routes: SubnetRoutes) -> None:
    path = "network.nat.mode"
    gateways = context.resources.find_by_type(NAT_GATEWAY)
    for gateway in gateways:
        context.resources.mark_resource_read(gateway)
    private = [subnet for subnet in context.layout.subnets if subnet.role is not SubnetRole.PUBLIC]
    if not context.layout.new_vpc and not gateways:
        if not _read_existing_nat_gateway(context, routes):
            reason = "the egress configuration of the existing VPC is unknown"
            context.record.assume(path, NatMode.EXTERNAL.value, reason)
        return
    regional = next(
        (nat for nat in gateways if nat.get("AvailabilityMode").nonempty_text() == "regional"), None
    )
    if regional is not None:
        context.read(path, NatMode.REGIONAL.value, regional.get("AvailabilityMode"))
        return
    if _read_existing_nat_gateway(context, routes):
        return
    if not gateways:
        _record_no_nat_gateway(context, routes)
        return
    zones = {subnet.zone for subnet in private}
    used = _count_used_nat_gateways(context, routes, private) or len(gateways)
    place = gateways[0].place
    if used == 1 and len(zones) > 1:
        reason = "all AZs share one NAT gateway"
        context.record.infer(path, NatMode.SINGLE.value, place, reason)
    else:
        reason = "each AZ has a NAT gateway"
        if used != len(zones):
            reason = (
                f"one NAT gateway per AZ is the closest match (gateways: {used}, AZs: {len(zones)})"
            )
        context.record.infer(path, NatMode.PER_ZONE.value, place, reason)


def _record_running_nat_gateways(context: ResourceImport) -> None:
    """Record the gateways of an existing VPC, whose cost the plan would otherwise leave out."""
    gateways = [
        gateway for gateway in context.resources.find_by_type(NAT_GATEWAY) if gateway.physical_id
    ]
    if not gateways:
        return
    record, place = context.record, gateways[0].place
    reason = "included in the cost estimate; set 0 if they are paid for elsewhere"
    record.infer("network.nat.imported_gateways", len(gateways), place, reason)
    if record.tree["network"]["nat"]["mode"] == NatMode.SINGLE:
        record.read("network.nat.gateway_id", gateways[0].physical_id, place)


def _count_used_nat_gateways(
    context: ResourceImport, routes: SubnetRoutes, private: list[ImportedSubnet]
) -> int:
    keys = {imported.key for imported in private}
    gateways = set()
    for subnet in context.resources.find_by_type(SUBNET):
        if subnet.key in keys:
            gateways |= {
                gateway.reference or gateway.placeholder_text()
                for gateway in routes.list_nat_gateways(subnet)
            }
    return len(gateways)


def _read_existing_nat_gateway(context: ResourceImport, routes: SubnetRoutes) -> bool:
    """Record a route to an existing NAT gateway ID, and return whether one was found."""
    for subnet in context.resources.find_by_type(SUBNET):
        for gateway in routes.list_nat_gateways(subnet):
            if _NAT_ID.fullmatch(gateway.nonempty_text() or ""):
                context.read("network.nat.gateway_id", gateway.nonempty_text(), gateway)
                reason = "all AZs use an existing NAT gateway"
                context.record.infer(
                    "network.nat.mode", NatMode.SINGLE.value, gateway.place, reason
                )
                return True
    return False


def _record_no_nat_gateway(context: ResourceImport, routes: SubnetRoutes) -> None:
    other = next(
        (
            target
            for subnet in context.resources.find_by_type(SUBNET)
            if (target := routes.find_non_nat_egress(subnet))
        ),
        None,
    )
    if other is not None:
        context.record.record_unsupported(
            other.stated, other.placeholder_text(), "the design has no field for this egress route"
        )
        reason = f"egress uses {other.placeholder_text()} instead of a NAT gateway"
        context.record.infer("network.nat.mode", NatMode.EXTERNAL.value, other.stated, reason)
        return
    reason = "no NAT gateway is defined"
    context.record.default("network.nat.mode", NatMode.NONE.value, reason, context.cluster.place)


def parse_endpoint_service(name: PropertyValue) -> str | None:
    """Return the short name of an endpoint's AWS service, or None for any other service name."""
    match = _SERVICE.fullmatch(name.placeholder_text())
    return match[1] if match else None


def _read_vpc_endpoints(context: ResourceImport) -> None:
    services: list[str] = []
    first: PropertyValue | None = None
    for endpoint in context.resources.find_by_type(VPC_ENDPOINT):
        name = endpoint.get("ServiceName")
        service = parse_endpoint_service(name)
        if service is None:
            reason = (
                explain_unknown_value(name) if name.is_unresolved else "not an AWS service endpoint"
            )
            context.record.record_unsupported(name.stated, name.placeholder_text(), reason)
            continue
        services.append(service)
        first = first or name
        for key in (
            "VpcEndpointType",
            "VpcId",
            "RouteTableIds",
            "SubnetIds",
            "SecurityGroupIds",
            "PrivateDnsEnabled",
        ):
            endpoint.get(key).mark_all_read()
    path = "network.endpoints"
    if first is None:
        if context.layout.new_vpc:
            context.record.default(path, [], "no VPC endpoints are defined", context.cluster.place)
        else:
            context.record.assume(path, [], "the endpoints of the existing VPC are unknown")
    else:
        context.record.read(path, list(dict.fromkeys(services)), first.stated)


_SSH: Final = 22


def read_ssh_cidrs(context: ResourceImport) -> None:
    """Read the CIDRs that are allowed to use SSH."""
    cidrs: list[str] = []
    place = None
    for group in context.resources.find_by_type("AWS::EC2::SecurityGroup"):
        for rule in group.get("SecurityGroupIngress").items():
            cidr = _get_ssh_source_cidr(rule)
            if cidr:
                cidrs.append(cidr)
                place = place or rule.place
                rule.mark_all_read()
        if context.resources.mentions(group, "by SSH") or context.resources.mentions(
            group, "endpoints"
        ):
            context.resources.mark_resource_read(group)
    for ingress in context.resources.find_by_type("AWS::EC2::SecurityGroupIngress"):
        cidr = _get_ssh_source_cidr(ingress.properties)
        if cidr:
            cidrs.append(cidr)
            place = place or ingress.place
            context.resources.mark_resource_read(ingress)
    if place is not None:
        context.record.read("security.ssh_cidrs", list(dict.fromkeys(cidrs)), place)


def _get_ssh_source_cidr(rule: PropertyValue) -> str | None:
    """Return the source CIDR of an ingress rule for port 22, or None for any other rule."""
    if rule.get("FromPort").integer() != _SSH or rule.get("ToPort").integer() != _SSH:
        return None
    return parse_cidr(rule.get("CidrIp")) or parse_cidr(rule.get("CidrIpv6"))
