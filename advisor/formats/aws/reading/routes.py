"""Follow the default routes of subnets."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from ipaddress import IPv4Network
from typing import Any, Final

from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.resource_types import (
    NAT_GATEWAY,
    ROUTE,
    ROUTE_TABLE,
    ROUTE_TABLE_ASSOCIATION,
    SUBNET,
    VPC,
)
from advisor.formats.aws.resources import AwsResource, AwsResources
from advisor.model.sections.declarations import RouteState
from advisor.model.sections.infrastructure import SubnetRoute
from advisor.model.vocabulary import SubnetEgress

ANYWHERE: Final = ("0.0.0.0/0", "::/0")
_GATEWAYS: Final = ("AWS::EC2::InternetGateway",)
_ROUTING_RESOURCE_TYPES: Final = (
    "AWS::EC2::RouteTable", "AWS::EC2::InternetGateway", "AWS::EC2::EIP",
    "AWS::EC2::VPCGatewayAttachment", "AWS::EC2::EgressOnlyInternetGateway",
)  # fmt: skip
"""Routing resources that do not determine any design field."""
_TARGETS: Final = (
    "NatGatewayId", "GatewayId", "TransitGatewayId", "CoreNetworkArn", "VpcEndpointId",
    "InstanceId", "NetworkInterfaceId", "VpcPeeringConnectionId", "LocalGatewayId",
    "CarrierGatewayId", "OdbNetworkArn", "IpAddress",
)  # fmt: skip
"""The properties that name an IPv4 route's target, in the EC2 API and in CloudFormation."""
_GATEWAY_EGRESS: Final = {
    "igw": SubnetEgress.INTERNET_GATEWAY,
    "nat": SubnetEgress.NAT_GATEWAY,
    "local": SubnetEgress.NONE,
}
"""By the prefix of ``GatewayId``, which also holds VPN gateways and firewall endpoints."""
_DEFAULT_DESTINATIONS: Final = ("0.0.0.0/1", "0.0.0.0/0")
"""In order of precedence. Two /1 routes are a common way to override the default route."""
_WIDEST_NETWORK: Final = 8
_TABLE_ID: Final = re.compile(r"rtb-[0-9a-f]+")
_MAX_TARGET_LENGTH: Final = 2048


def get_route_target(route: Mapping[str, Any]) -> str | None:
    """Return the ID or ARN that a route leads to."""
    return next((str(route[name]) for name in _TARGETS if route.get(name)), None)


def classify_route(route: Mapping[str, Any]) -> SubnetEgress:
    """Return where a route leads, given its properties as the EC2 API returns them."""
    target = get_route_target(route)
    if target is None or route.get("State") == "blackhole":
        return SubnetEgress.NONE
    if route.get("NatGatewayId"):
        return SubnetEgress.NAT_GATEWAY
    if route.get("GatewayId"):
        return _GATEWAY_EGRESS.get(target.partition("-")[0], SubnetEgress.EXTERNAL)
    return SubnetEgress.EXTERNAL


def read_default_route(
    routes: Sequence[Mapping[str, Any]], table_id: str | None = None
) -> SubnetRoute:
    """Return the IPv4 default route among all ``routes`` of one route table."""
    for destination in _DEFAULT_DESTINATIONS:
        for route in routes:
            if route.get("DestinationCidrBlock") == destination:
                egress, target = classify_route(route), get_route_target(route)
                return SubnetRoute(egress=egress, target=target, table_id=table_id)
    return SubnetRoute(egress=SubnetEgress.NONE, table_id=table_id)


def list_routed_cidrs(routes: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the IPv4 networks that ``routes`` reach through peering, a VPN or a similar target.

    A summary route such as 10.0.0.0/8 is included, although it can contain the VPC itself.
    """
    cidrs = []
    for route in routes:
        try:
            network = IPv4Network(str(route.get("DestinationCidrBlock")), strict=False)
        except ValueError:
            continue
        if network.prefixlen >= _WIDEST_NETWORK and classify_route(route) is SubnetEgress.EXTERNAL:
            cidrs.append(str(network))
    return list(dict.fromkeys(cidrs))


class SubnetRoutes:
    """The default routes of the subnets that the source creates."""

    def __init__(self, resources: AwsResources) -> None:
        self._resources = resources
        self._table_values = dict(self._associations())
        self._tables = {key: _get_resource_key(table) for key, table in self._table_values.items()}
        self._routes: dict[str, list[AwsResource]] = {}
        for route in resources.find_by_type(ROUTE):
            self._routes.setdefault(_get_resource_key(route.get("RouteTableId")), []).append(route)
            resources.mark_resource_read(route)
        for resource in resources.find_by_type(*_ROUTING_RESOURCE_TYPES):
            resources.mark_resource_read(resource)

    def _associations(self) -> Iterator[tuple[str, PropertyValue]]:
        for association in self._resources.find_by_type(ROUTE_TABLE_ASSOCIATION):
            yield _get_resource_key(association.get("SubnetId")), association.get("RouteTableId")
            self._resources.mark_resource_read(association)

    def get_table(self, subnet_key: str) -> PropertyValue:
        """Return the route table that a subnet is associated with; absent if none is known."""
        return self._table_values.get(subnet_key, PropertyValue.absent())

    @staticmethod
    def _destination(route: AwsResource) -> str | None:
        for name in ("DestinationCidrBlock", "DestinationIpv6CidrBlock"):
            if cidr := route.get(name).nonempty_text():
                return cidr
        return None

    def get_default_routes(self, subnet: AwsResource) -> list[AwsResource]:
        """Return the default routes of a subnet."""
        defaults = (*ANYWHERE, *_DEFAULT_DESTINATIONS)
        return [
            route for route in self._list_routes(subnet) if self._destination(route) in defaults
        ]

    def _list_routes(self, subnet: AwsResource) -> list[AwsResource]:
        return self._routes.get(self._tables.get(subnet.key, ""), [])

    def is_public(self, subnet: AwsResource) -> bool | None:
        """Whether a subnet routes to an internet gateway, or None if its routes are unknown."""
        if subnet.key not in self._tables:
            if not self._resources.evidence.is_complete(ROUTE_TABLE_ASSOCIATION):
                return None
            is_new_vpc = self._resources.find_referenced(subnet.get("VpcId"), VPC) is not None
            return (
                False if is_new_vpc else None
            )  # a new VPC's main route table has no default route
        return any(
            self._is_internet_gateway(route.get("GatewayId"))
            for route in self.get_default_routes(subnet)
        )

    def _is_internet_gateway(self, gateway: PropertyValue) -> bool:
        resource = self._resources.find_by_reference(gateway.reference)
        if resource is not None:
            return resource.kind in _GATEWAYS
        text = gateway.placeholder_text()
        return text.startswith("igw-") or (
            gateway.unknown is not None and not re.search("vpn|vgw|transit|tgw", text.lower())
        )

    def list_nat_gateways(self, subnet: AwsResource) -> list[PropertyValue]:
        """Return the NAT gateways that a subnet routes to."""
        targets = (
            route.get("NatGatewayId") or self._get_nat_in_gateway_id(route)
            for route in self.get_default_routes(subnet)
        )
        return [target for target in targets if target]

    def _get_nat_in_gateway_id(self, route: AwsResource) -> PropertyValue | None:
        """Return a NAT gateway that is given as ``GatewayId``, which EC2 accepts."""
        target = route.get("GatewayId")
        named = self._resources.find_referenced(
            target, NAT_GATEWAY
        ) or target.placeholder_text().startswith("nat-")
        return target if named else None

    def find_non_nat_egress(self, subnet: AwsResource) -> PropertyValue | None:
        """Return a default route target other than a NAT gateway, such as a transit gateway."""
        for route in self.get_default_routes(subnet):
            if classify_route(self._describe(route)) is SubnetEgress.EXTERNAL:
                return _find_target(route)
        return None

    def _describe(self, route: AwsResource) -> dict[str, str | None]:
        """Return a route as the EC2 API would. A reference gets the prefix of its gateway's ID."""
        names = ("DestinationCidrBlock", *_TARGETS)
        described: dict[str, str | None] = {n: route.get(n).placeholder_text() for n in names}
        if self._get_nat_in_gateway_id(route):
            described["GatewayId"] = "nat"
        elif self._is_internet_gateway(route.get("GatewayId")):
            described["GatewayId"] = "igw"
        return described

    def read_route(self, subnet: AwsResource) -> SubnetRoute | None:
        """Return the IPv4 default route of a subnet, or None if the source does not show it."""
        table = self._defined_tables.get(self._tables.get(subnet.key, ""))
        physical_id = table.physical_id if table else None
        table_id = physical_id if _TABLE_ID.fullmatch(physical_id or "") else None
        for destination in _DEFAULT_DESTINATIONS:
            routes = [r for r in self._list_routes(subnet) if self._destination(r) == destination]
            if not routes:
                continue
            target = _find_target(routes[0])
            if target is None or len(routes) > 1 or not routes[0].is_created:
                return None
            egress = classify_route(self._describe(routes[0]))
            if target.unknown and egress is SubnetEgress.NAT_GATEWAY:
                return None  # one expression can stand for several gateways
            name = target.reference.resource if target.reference else target.placeholder_text()
            return SubnetRoute(egress=egress, target=name[:_MAX_TARGET_LENGTH], table_id=table_id)
        is_known = self._shows_all_routes(subnet)
        return SubnetRoute(egress=SubnetEgress.NONE, table_id=table_id) if is_known else None

    def check_route(self, subnet: AwsResource, route: SubnetRoute) -> RouteState:
        """Return whether the default route of a subnet leads out of the VPC, or why not."""
        if route.egress is SubnetEgress.NONE:
            is_associated = subnet.key in self._tables
            return RouteState.NO_DEFAULT_ROUTE if is_associated else RouteState.UNASSOCIATED
        home = self.find_nat_subnet(subnet)
        onward = self.read_route(home) if home else None
        if onward and (onward.egress is SubnetEgress.NONE or onward.target == route.target):
            return RouteState.GATEWAY_NOT_PUBLIC
        return RouteState.ROUTED

    def find_nat_subnet(self, subnet: AwsResource) -> AwsResource | None:
        """Return the subnet of the NAT gateway that ``subnet`` routes to, if that is known."""
        resources = self._resources
        for target in self.list_nat_gateways(subnet):
            gateway = resources.find_referenced(target, NAT_GATEWAY)
            if gateway and resources.evidence.has_exact_references:
                return resources.find_referenced(gateway.get("SubnetId"), SUBNET)
        return None

    def list_connected_networks(self, subnet_keys: Iterable[str]) -> dict[str, AwsResource]:
        """Return each network that these subnets route to outside the VPC, with one such route."""
        tables = dict.fromkeys(self._tables[key] for key in subnet_keys if key in self._tables)
        routes = (route for table in tables for route in self._routes.get(table, ()))
        return {
            cidr: route
            for route in routes
            if route.is_created
            for cidr in list_routed_cidrs([self._describe(route)])
        }

    @cached_property
    def may_have_private_egress(self) -> bool:
        """Whether there is a NAT gateway, or a route to anything but an internet gateway."""
        return bool(self._resources.find_by_type(NAT_GATEWAY)) or not all(
            self._resources.find_referenced(route.get("GatewayId"), *_GATEWAYS)
            for route in self._resources.find_by_type(ROUTE)
        )

    def _shows_all_routes(self, subnet: AwsResource) -> bool:
        resources = self._resources
        if not self._is_resolved or not resources.find_referenced(subnet.get("VpcId"), VPC):
            return False
        if subnet.key not in self._tables:
            return subnet.physical_id is None
        return (
            self._tables[subnet.key] in self._defined_tables
            and all(map(self._destination, self._list_routes(subnet)))
            and (resources.evidence.has_exact_references or not self.may_have_private_egress)
        )

    @cached_property
    def _defined_tables(self) -> dict[str, AwsResource]:
        return {table.key: table for table in self._resources.find_by_type(ROUTE_TABLE)}

    @cached_property
    def _is_resolved(self) -> bool:
        """Whether each association is resolved, and no route is in a VPC's main route table."""
        resources = self._resources
        subnets = {subnet.key for subnet in resources.find_by_type(SUBNET)}
        return (
            resources.evidence.is_complete(ROUTE)
            and len(self._tables) == len(resources.find_by_type(ROUTE_TABLE_ASSOCIATION))
            and self._tables.keys() <= subnets
            and self._routes.keys() <= self._defined_tables.keys()
        )


def _find_target(route: AwsResource) -> PropertyValue | None:
    return next((route.get(name) for name in _TARGETS if route.get(name).placeholder_text()), None)


def _get_resource_key(node: PropertyValue) -> str:
    if node.reference is not None:
        return f"{node.reference.document}/{node.reference.resource}"
    return node.placeholder_text()
