"""What it means for the nodes that a VPC endpoint of an import does not serve them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.sections.declarations import DisconnectedEndpoint, EndpointState
from advisor.model.vocabulary import IpFamily, SubnetEgress
from advisor.plan.network.endpoints import NODE_JOIN_ENDPOINTS
from advisor.plan.network.worker_subnets import find_unknown_egress_field, list_worker_subnets
from advisor.text import join_first, pluralize

_CAUSES: Final = {
    EndpointState.NO_ROUTE_TABLE: "no route table is associated",
    EndpointState.OTHER_ROUTE_TABLES: "not associated with the route table of",
    EndpointState.OTHER_VPC: "in another VPC",
    EndpointState.WRONG_TYPE: "the type is Gateway, but must be Interface",
    EndpointState.NO_SUBNET: "no subnet is associated",
    EndpointState.NO_PRIVATE_DNS: "private DNS is disabled",
    EndpointState.NO_VPC_DNS: "private DNS needs the VPC's DNS hostnames and DNS resolution",
    EndpointState.HTTPS_BLOCKED: "no security group rule allows port 443 from",
}
_CALLED_AT_BOOT: Final = ("ec2", "ecr.api", "ecr.dkr")
"""Private DNS sends these calls to the endpoint even if the nodes have internet egress."""
_MOST_SUBNETS: Final = 3


def build_endpoint_connection_facts(design: Design, _: Catalog) -> dict[str, Any]:
    """Return the rule facts about endpoints that do not serve the nodes. None means unknown."""
    declared, services = design.origin.declared, design.network.endpoints
    broken = [each for each in declared.disconnected_endpoints if each.service in services]
    unknown = [service for service in declared.unverified_endpoints if service in services]
    is_isolated = bool(broken or unknown) and _lacks_egress(design)
    needed = NODE_JOIN_ENDPOINTS if is_isolated else _CALLED_AT_BOOT
    stops_nodes = any(
        each.service in needed and (is_isolated or each.state is EndpointState.HTTPS_BLOCKED)
        for each in broken
    )
    may_stop_nodes = not stops_nodes and any(service in needed for service in unknown)
    return {
        "disconnected_endpoints": None if unknown and not broken else _describe(broken),
        "endpoints_stop_nodes": stops_nodes,
        "endpoints_admit_nodes": None if may_stop_nodes else not stops_nodes,
    }


def _lacks_egress(design: Design) -> bool:
    if design.network.ip_family != IpFamily.IPV4 or find_unknown_egress_field(design):
        return False
    subnets = list_worker_subnets(design)
    return all(subnet.state and subnet.egress == SubnetEgress.NONE for subnet in subnets)


def _describe(endpoints: Sequence[DisconnectedEndpoint]) -> str:
    """Name the services that share each cause, as in "endpoint for s3 (in another VPC)"."""
    by_cause: dict[str, list[str]] = {}
    for endpoint in endpoints:
        subnets = join_first(endpoint.subnets, _MOST_SUBNETS)
        cause = f"{_CAUSES.get(endpoint.state, endpoint.state)} {subnets}".rstrip()
        by_cause.setdefault(cause, []).append(endpoint.service)
    parts = [f"for {', '.join(services)} ({cause})" for cause, services in by_cause.items()]
    noun = pluralize("endpoint", len(endpoints))
    return f"{noun} {' and '.join(parts)}" if parts else ""
