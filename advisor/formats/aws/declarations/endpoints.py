"""Declare the VPC endpoints that exist, but do not serve the nodes."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

from advisor.formats.aws.declarations.endpoint_ingress import admits_https
from advisor.formats.aws.declarations.recorder import DeclarationRecorder
from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import ImportedSubnet, ResourceImport, list_subnet_keys
from advisor.formats.aws.reading.network import parse_endpoint_service
from advisor.formats.aws.reading.routes import SubnetRoutes
from advisor.formats.aws.reading.worker_subnets import find_worker_subnets
from advisor.formats.aws.resource_types import ROUTE, ROUTE_TABLE, SUBNET, VPC, VPC_ENDPOINT
from advisor.formats.aws.resources import AwsResource, AwsResources
from advisor.formats.import_result import Place
from advisor.model.sections.declarations import EndpointSharing, EndpointState
from advisor.model.vocabulary import SubnetRole
from advisor.plan.network.endpoints import NODE_JOIN_ENDPOINTS
from advisor.plan.network.vpc_resources import GATEWAY_ENDPOINTS

_CALLED_BY_ENDPOINT_NAME: Final = ("execute-api",)
"""Private DNS would hide every public API of API Gateway, so it is often off on purpose."""
_DNS_ASSOCIATIONS: Final = (
    "AWS::Route53Resolver::ResolverRuleAssociation",
    "AWS::Route53Profiles::ProfileAssociation",
)


class _Connection(NamedTuple):
    state: EndpointState
    place: Place = ()
    subnets: Sequence[str] = ()
    """The node subnets that are left out, if only those are the problem."""


_CONNECTED: Final = _Connection(EndpointState.CONNECTED)
_UNKNOWN: Final = _Connection(EndpointState.UNKNOWN)


def declare_endpoints(context: ResourceImport, declared: DeclarationRecorder) -> None:
    """Record each service of which no endpoint is known to serve all nodes."""
    if sharing := _find_endpoint_sharing(context):
        declared.set("endpoint_sharing", sharing.value)
    endpoints = context.resources.find_by_type(VPC_ENDPOINT)
    if not endpoints:
        return
    tracer = _EndpointTracer(context)
    by_service: dict[str, list[_Connection]] = {}
    for endpoint in endpoints:
        service = parse_endpoint_service(endpoint.get("ServiceName"))
        if service and service not in _CALLED_BY_ENDPOINT_NAME:
            by_service.setdefault(service, []).append(tracer.trace(endpoint, service))
    combined = {service: _combine(connections) for service, connections in by_service.items()}
    unknown = [service for service, connection in combined.items() if connection == _UNKNOWN]
    declared.set("unverified_endpoints", unknown)
    broken = [pair for pair in combined.items() if pair[1] not in (_CONNECTED, _UNKNOWN)]
    # A finding points to the first one, so those that can stop the nodes come first.
    broken.sort(
        key=lambda pair: (
            pair[0] not in NODE_JOIN_ENDPOINTS,
            pair[1].state is not EndpointState.HTTPS_BLOCKED,
        )
    )
    if broken:
        described = [
            {"service": service, "state": connection.state.value, "subnets": connection.subnets}
            for service, connection in broken
        ]
        declared.set("disconnected_endpoints", described, broken[0][1].place)


def _find_endpoint_sharing(context: ResourceImport) -> EndpointSharing | None:
    resources = context.resources
    subnets = find_worker_subnets(context).subnets or context.layout.subnets
    has_route = bool(SubnetRoutes(resources).list_connected_networks(s.key for s in subnets))
    may_have_route = has_route or not resources.evidence.is_complete(ROUTE)
    if may_have_route and _has_custom_dns(resources):
        return EndpointSharing.DNS
    return EndpointSharing.ROUTE if has_route else None


def _has_custom_dns(resources: AwsResources) -> bool:
    """Whether a private hosted zone or a Resolver rule may stand in for private DNS."""
    zones = resources.find_by_type("AWS::Route53::HostedZone")
    return (
        resources.evidence.is_running  # Route 53 is not read
        or resources.evidence.has_custom_dns
        or any(zone.properties.has("VPCs") for zone in zones)
        or bool(resources.find_by_type(*_DNS_ASSOCIATIONS))
    )


def _combine(connections: Sequence[_Connection]) -> _Connection:
    """Return the best connection of one service. Gateway endpoints can share the route tables."""
    for best in (_CONNECTED, _UNKNOWN):
        if best in connections:
            return best
    partial = [each for each in connections if each.state is EndpointState.OTHER_ROUTE_TABLES]
    if not partial:
        return connections[0]
    left = [name for name in partial[0].subnets if all(name in each.subnets for each in partial)]
    return partial[0]._replace(subnets=left) if left else _CONNECTED


class _EndpointTracer:
    """Follows the route tables, DNS and security groups between the nodes and an endpoint."""

    def __init__(self, context: ResourceImport) -> None:
        self._context = context
        self._resources = context.resources
        self._routes = SubnetRoutes(context.resources)
        workers = find_worker_subnets(context)
        self._subnets = workers.subnets
        self._knows_subnets = workers.is_complete and bool(workers.subnets)
        self._defined = {subnet.key: subnet for subnet in context.resources.find_by_type(SUBNET)}
        # What can hide a route, such as an unread module, can hide an association or a rule too.
        self._is_complete = context.resources.evidence.is_complete(ROUTE)
        self._has_custom_dns = _has_custom_dns(context.resources)

    def trace(self, endpoint: AwsResource, service: str) -> _Connection:
        kind = endpoint.get("VpcEndpointType")
        if kind.is_unresolved or endpoint.is_created is None:
            return _UNKNOWN
        if self._is_in_node_vpc(endpoint) is False:
            place = endpoint.get("VpcId").stated
            return _UNKNOWN if self._has_custom_dns else _Connection(EndpointState.OTHER_VPC, place)
        if (kind.nonempty_text() or "Gateway").lower() != "gateway":
            return self._trace_interface(endpoint)
        if service not in GATEWAY_ENDPOINTS:
            return _Connection(EndpointState.WRONG_TYPE, kind.stated)
        return self._trace_gateway(endpoint)

    def _is_in_node_vpc(self, endpoint: AwsResource) -> bool | None:
        vpc = endpoint.get("VpcId")
        subnets = (self._defined[s.key] for s in self._subnets if s.key in self._defined)
        own = next((subnet.get("VpcId") for subnet in subnets), PropertyValue.absent())
        first, second = (self._resources.find_referenced(each, VPC) for each in (vpc, own))
        if first and second:
            return first is second
        if vpc.nonempty_text() and own.nonempty_text():
            return vpc.text() == own.text()
        if second and second.physical_id and vpc.nonempty_text():
            return vpc.text() == second.physical_id
        shared = self._context.layout.find_subnets(list_subnet_keys(endpoint.get("SubnetIds")))
        return True if shared else None

    def _trace_gateway(self, endpoint: AwsResource) -> _Connection:
        # Nodes in public subnets reach the service for free either way.
        private = [subnet for subnet in self._subnets if subnet.role is not SubnetRole.PUBLIC]
        if self._knows_subnets and not private:
            return _CONNECTED
        listed = endpoint.get("RouteTableIds")
        if _is_empty(listed):
            return self._report_absence(EndpointState.NO_ROUTE_TABLE, listed.stated)
        if not self._resources.evidence.has_exact_references:
            return _UNKNOWN
        tables = {self._identify_table(table) for table in listed.items()} or {None}
        used = {self._name(s): self._identify_table(self._routes.get_table(s.key)) for s in private}
        missing = [name for name, table in used.items() if table and table not in tables]
        if missing and None not in tables:
            return self._report_absence(EndpointState.OTHER_ROUTE_TABLES, listed.stated, missing)
        is_known = self._knows_subnets and not missing and all(used.values())
        return _CONNECTED if is_known else _UNKNOWN

    def _identify_table(self, value: PropertyValue) -> str | None:
        table = self._resources.find_referenced(value, ROUTE_TABLE)
        return (table.physical_id or table.key) if table else value.nonempty_text()

    def _trace_interface(self, endpoint: AwsResource) -> _Connection:
        subnets, dns = endpoint.get("SubnetIds"), endpoint.get("PrivateDnsEnabled")
        if _is_empty(subnets):
            return self._report_absence(EndpointState.NO_SUBNET, subnets.stated)
        if not dns or dns.flag() is False:
            if self._has_custom_dns:
                return _UNKNOWN
            return self._report_absence(EndpointState.NO_PRIVATE_DNS, dns.stated)
        if dns.is_unresolved or not self._is_in_node_vpc(endpoint):
            return _UNKNOWN
        if vpc := self._resources.find_referenced(endpoint.get("VpcId"), VPC):
            names, support = vpc.get("EnableDnsHostnames"), vpc.get("EnableDnsSupport")
            if not names or names.flag() is False:
                return _Connection(EndpointState.NO_VPC_DNS, names.stated)
            if support.flag() is False:
                return _Connection(EndpointState.NO_VPC_DNS, support.stated)
            if names.is_unresolved or support.is_unresolved:
                return _UNKNOWN
        return self._trace_security_groups(endpoint.get("SecurityGroupIds"))

    def _trace_security_groups(self, groups: PropertyValue) -> _Connection:
        admitted = {
            self._name(subnet): admits_https(self._resources, groups, subnet.cidr)
            for subnet in self._subnets
        }
        if blocked := [name for name, is_admitted in admitted.items() if is_admitted is False]:
            return self._report_absence(EndpointState.HTTPS_BLOCKED, groups.stated, blocked)
        return _CONNECTED if self._knows_subnets and all(admitted.values()) else _UNKNOWN

    def _report_absence(
        self, state: EndpointState, place: Place, subnets: Sequence[str] = ()
    ) -> _Connection:
        return _Connection(state, place, subnets) if self._is_complete else _UNKNOWN

    def _name(self, subnet: ImportedSubnet) -> str:
        resource = self._defined.get(subnet.key)
        return (resource.physical_id or resource.name) if resource else subnet.key


def _is_empty(listed: PropertyValue) -> bool:
    return not listed or (isinstance(listed.value, list) and not any(listed.items()))
