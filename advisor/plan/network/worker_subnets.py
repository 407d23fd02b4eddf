"""The subnets that run pods, each with its egress path, load balancer subnet and volumes.

Routes that were read, from files or from AWS, take precedence over the NAT mode. Rules and failure
scenarios read this view instead of the design's network settings.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.imported.unseen_resources import is_load_balancer_unseen
from advisor.model.queries.existing_egress import list_fixed_subnets, resolve_nat_mode
from advisor.model.sections.declarations import RouteState
from advisor.model.vocabulary import (
    LoadBalancerKind,
    NatMode,
    NodeSubnets,
    Scheme,
    SubnetEgress,
    SubnetRole,
)
from advisor.plan.layout import cache_per_design, deduplicate, pool_zones
from advisor.plan.network.endpoints import can_join_without_nat
from advisor.plan.provisioning import (
    get_effective_nat_mode,
    has_unmanaged_routes,
    nat_zones,
    uses_existing_nat_gateway,
    uses_single_nat_gateway,
    vpc_exists,
)
from advisor.plan.traffic.data_transfer import worker_zones

_CAUSES: Final = {
    RouteState.UNASSOCIATED: "no route table association",
    RouteState.NO_DEFAULT_ROUTE: "no working default route",
    RouteState.GATEWAY_NOT_PUBLIC: "the NAT gateway is not in a public subnet",
}


class NatGateway(NamedTuple):
    """A NAT gateway, or the part of a regional one that serves an AZ."""

    name: str
    """Its ID or resource name; empty if it has neither."""
    zone: str
    """Empty if it is not known."""


class WorkerSubnet(NamedTuple):
    """A subnet that runs nodes or Fargate pods."""

    name: str
    """Its ID or resource name, or its AZ if its route was not read."""
    zone: str
    egress: SubnetEgress
    state: RouteState | None
    """None if the subnet has routes that were not read."""
    gateway: NatGateway | None = None


@cache_per_design
def list_worker_subnets(design: Design) -> tuple[WorkerSubnet, ...]:
    """Return the subnets that run pods, at least one for each AZ with worker nodes."""
    zones = worker_zones(design)
    read = _list_declared_subnets(design) or _list_existing_subnets(design)
    if not {subnet.zone for subnet in read}.issuperset(zones):
        return tuple(_plan_subnets(design, zones))
    return tuple(_locate_gateways(design, [subnet for subnet in read if subnet.zone in zones]))


def _list_declared_subnets(design: Design) -> list[WorkerSubnet]:
    """Return the subnets that an import read, unless their egress has been changed since."""
    declared, network = design.origin.declared, design.network
    if not declared.worker_subnets or declared.nat_mode != network.nat.mode:
        return []
    egress = {subnet.egress for subnet in declared.worker_subnets}
    if (egress == {SubnetEgress.INTERNET_GATEWAY}) != (network.node_subnets == NodeSubnets.PUBLIC):
        return []
    return [
        WorkerSubnet(
            subnet.resource,
            subnet.zone,
            subnet.egress,
            subnet.state,
            NatGateway(subnet.gateway, subnet.gateway_zone or "") if subnet.gateway else None,
        )
        for subnet in declared.worker_subnets
    ]


def _list_existing_subnets(design: Design) -> list[WorkerSubnet]:
    subnets = []
    for subnet in list_fixed_subnets(design):
        route = subnet.route
        uses_nat = route is not None and route.egress == SubnetEgress.NAT_GATEWAY
        if route is None or (uses_nat and route.target is None):
            return []
        is_routed = route.egress != SubnetEgress.NONE
        state = RouteState.ROUTED if is_routed else RouteState.NO_DEFAULT_ROUTE
        gateway = NatGateway(str(route.target), "") if uses_nat else None
        subnets.append(WorkerSubnet(str(subnet.id), subnet.zone, route.egress, state, gateway))
    return subnets


def _locate_gateways(design: Design, subnets: Sequence[WorkerSubnet]) -> list[WorkerSubnet]:
    """Place each NAT gateway whose AZ is unknown in the AZ that it serves, if that is only one."""
    served = group_zones_by_gateway(subnets)
    is_regional = resolve_nat_mode(design) == NatMode.REGIONAL
    created = nat_zones(design)
    located = []
    for subnet in subnets:
        gateway = subnet.gateway
        if gateway and not gateway.zone:
            if is_regional or len(served[gateway]) == 1:
                gateway = gateway._replace(zone=subnet.zone)
            elif len(created) == 1:
                gateway = gateway._replace(zone=created[0] or "")
        located.append(subnet._replace(gateway=gateway))
    return located


def _plan_subnets(design: Design, zones: Sequence[str]) -> list[WorkerSubnet]:
    """Return a subnet for each AZ, with the egress that the NAT mode gives it."""
    network = design.network
    exists = any(subnet.id for subnet in network.subnets)
    state = None if exists or design.origin.declared.unread_routes else RouteState.PLANNED
    if network.node_subnets == NodeSubnets.PUBLIC:
        return [WorkerSubnet(zone, zone, SubnetEgress.INTERNET_GATEWAY, state) for zone in zones]
    created = nat_zones(design)
    if not created and not uses_existing_nat_gateway(design):
        is_external = get_effective_nat_mode(design) == NatMode.EXTERNAL
        egress = SubnetEgress.EXTERNAL if is_external else SubnetEgress.NONE
        return [WorkerSubnet(zone, zone, egress, state) for zone in zones]
    shared = None
    if uses_single_nat_gateway(design):
        shared = NatGateway(network.nat.gateway_id or "", next(iter(created), None) or "")
    return [
        WorkerSubnet(zone, zone, SubnetEgress.NAT_GATEWAY, state, shared or NatGateway("", zone))
        for zone in zones
    ]


def group_zones_by_gateway(subnets: Sequence[WorkerSubnet]) -> dict[NatGateway, set[str]]:
    """Return the AZs that each NAT gateway serves."""
    served: dict[NatGateway, set[str]] = {}
    for subnet in subnets:
        if subnet.gateway:
            served.setdefault(subnet.gateway, set()).add(subnet.zone)
    return served


def list_cut_off_subnets(design: Design) -> list[WorkerSubnet]:
    """Return the subnets without egress, unless the whole cluster is meant to have none."""
    subnets = list_worker_subnets(design)
    broken = [subnet for subnet in subnets if subnet.state in _CAUSES]
    if len(broken) < len(subnets):
        return broken
    is_intended = resolve_nat_mode(design) == NatMode.NONE or can_join_without_nat(design)
    return [] if is_intended else broken


def is_existing_nat_assumed(design: Design) -> bool:
    """Return whether an import has existing subnets, but names neither their routes nor a NAT."""
    is_unnamed = bool(design.origin.assumed) and not design.network.nat.gateway_id
    return is_unnamed and all(subnet.state is None for subnet in list_worker_subnets(design))


def find_unknown_egress_field(design: Design) -> str:
    """Return the assumed field that makes the egress paths a guess, or "" if they are known."""
    assumed = design.origin.assumed
    if not assumed:
        return ""
    if is_assumed(assumed, "network.node_subnets") and not _list_declared_subnets(design):
        return "network.node_subnets"
    return "network.nat.mode" if is_assumed(assumed, "network.nat.mode") else ""


def list_unreached_zones(design: Design) -> tuple[str, ...] | None:
    """Return the worker AZs in which an internet-facing load balancer has no subnet.

    None if that is unknown. A VPC without any public subnet has no such load balancer.
    """
    public = {subnet.zone for subnet in design.network.subnets if subnet.role == SubnetRole.PUBLIC}
    missing = tuple(zone for zone in worker_zones(design) if zone not in public) if public else ()
    if not missing:
        return ()
    balancing, assumed = design.load_balancing, design.origin.assumed
    if is_load_balancer_unseen(design):
        return None
    exists = balancing.kind != LoadBalancerKind.NONE and balancing.count > 0
    # The missing subnet is a fact. Only a scheme that is known to be internal makes it harmless.
    is_known = not is_assumed(assumed, "load_balancing.scheme")
    if not exists or (is_known and balancing.scheme == Scheme.INTERNAL):
        return ()
    # Files list only some subnets of an existing VPC. AWS shows those of the load balancers.
    is_partial = is_imported(design) and vpc_exists(design) and not design.origin.running
    return None if is_partial or is_assumed(assumed, "network.subnets[].zone") else missing


def list_load_balancer_zones(design: Design) -> tuple[str, ...]:
    """Return the worker AZs that the load balancer for applications has a subnet in."""
    zones, unreached = worker_zones(design), list_unreached_zones(design) or ()
    return tuple(zone for zone in zones if zone not in unreached) or zones


def list_volume_zones(design: Design) -> tuple[str, ...]:
    """Return the AZs whose nodes are known to run pods with EBS volumes."""
    pools = [pool for pool in design.nodes.pools if pool.hosts_zonal_volumes]
    return deduplicate([zone for pool in pools for zone in pool_zones(pool, design)])


def _are_nodes_known_private(design: Design) -> bool:
    """Return whether the input shows that no node's subnet routes to an internet gateway."""
    path, origin = "network.node_subnets", design.origin
    # Without its node groups, an input does not show which of its subnets they use.
    addresses = (f"nodes.pools[{pool.name}].public_ip" for pool in design.nodes.pools)
    if any(is_assumed(origin.assumed, each) for each in (path, *addresses)):
        return False
    if path in origin.nonuniform:
        return False
    routes = (subnet.egress for subnet in origin.declared.worker_subnets)
    is_private = design.network.node_subnets == NodeSubnets.PRIVATE
    return is_private and SubnetEgress.INTERNET_GATEWAY not in routes


def build_egress_path_facts(design: Design, _: Catalog) -> dict[str, Any]:
    """Return the rule facts about the egress of the worker subnets."""
    facts: dict[str, Any] = {
        "egress_is_fixed": has_unmanaged_routes(design),
        "nodes_known_private": _are_nodes_known_private(design),
    }
    if find_unknown_egress_field(design):
        return facts
    subnets = list_worker_subnets(design)
    served = group_zones_by_gateway(subnets).items()
    return facts | {
        "worker_subnets": [
            {
                "name": name,
                "zone": zone,
                "egress": egress,
                "state": state,
                "crosses_zones": gateway is not None and gateway.zone not in ("", zone),
            }
            for name, zone, egress, state, gateway in subnets
        ],
        "shared_nat_gateways": [
            {**gateway._asdict(), "zone_count": len(zones)}
            for gateway, zones in served
            if len(zones) > 1
        ],
        "cut_off_subnets": _describe_cut_off_subnets(design, subnets),
    }


def _describe_cut_off_subnets(
    design: Design, subnets: Sequence[WorkerSubnet]
) -> list[dict[str, Any]] | None:
    if any(subnet.state is None for subnet in subnets):
        return None
    return [
        {
            "name": subnet.name,
            "state": subnet.state,
            "cause": _CAUSES[subnet.state],
            "has_volumes": subnet.zone in list_volume_zones(design),
        }
        for subnet in list_cut_off_subnets(design)
        if subnet.state
    ]


def build_load_balancer_subnet_facts(design: Design, _: Catalog) -> dict[str, Any]:
    """Return the rule fact about the worker AZs that the load balancer does not reach."""
    return {"unreached_zones": list_unreached_zones(design)}
