"""The egress of existing subnets, which no setting of a design can change."""

from __future__ import annotations

from collections.abc import Sequence

from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import Subnet, SubnetRoute
from advisor.model.vocabulary import NatMode, NodeSubnets, SubnetEgress, SubnetRole


def list_fixed_subnets(design: Design) -> tuple[Subnet, ...]:
    """Return the subnets of the nodes if all of them exist, so that they keep their routes.

    Empty for an import, whose NAT mode can be changed to see the effect.
    """
    listed = design.network.subnets
    if not listed or is_imported(design):
        return ()
    roles = list_node_subnet_roles(design)
    subnets = tuple(subnet for subnet in listed if subnet.role in roles)
    return subnets if all(subnet.id for subnet in subnets) else ()


def list_node_subnet_roles(design: Design) -> tuple[SubnetRole, ...]:
    """Return the roles of the subnets in which nodes launch."""
    network = design.network
    if network.node_subnets == NodeSubnets.PUBLIC:
        return (SubnetRole.PUBLIC,)
    dedicated = {subnet.zone for subnet in network.subnets if subnet.role == SubnetRole.NODE}
    if dedicated and dedicated.issuperset(design.placement.zones):
        return (SubnetRole.NODE,)
    return SubnetRole.NODE, SubnetRole.PRIVATE


def resolve_nat_mode(design: Design) -> NatMode:
    """Return the NAT mode that the routes of existing subnets show, or else that of the design."""
    mode, subnets = design.network.nat.mode, list_fixed_subnets(design)
    routes = [subnet.route for subnet in subnets if subnet.route]
    if not routes or len(routes) < len(subnets):
        return mode
    return summarize_routes(routes, mode)


def summarize_routes(routes: Sequence[SubnetRoute], mode: NatMode = NatMode.PER_ZONE) -> NatMode:
    """Return the NAT mode of node subnets with ``routes``. ``mode`` fills in what they omit."""
    gateways = {route.target for route in routes if route.egress == SubnetEgress.NAT_GATEWAY}
    if not gateways:
        is_external = any(route.egress == SubnetEgress.EXTERNAL for route in routes)
        return NatMode.EXTERNAL if is_external else NatMode.NONE
    if mode == NatMode.REGIONAL:  # a route does not show that its gateway is regional
        return mode
    if None in gateways:
        return NatMode.SINGLE if mode == NatMode.SINGLE else NatMode.PER_ZONE
    return NatMode.SINGLE if len(gateways) == 1 else NatMode.PER_ZONE


def list_tables_without_gateway_endpoint(design: Design) -> list[str]:
    """Return the route tables of existing node subnets that are known to have no such endpoint."""
    routes = filter(None, (subnet.route for subnet in list_fixed_subnets(design)))
    return sorted({r.table_id for r in routes if r.table_id and r.has_gateway_endpoint is False})
