"""Determine the arrows of a diagram, and the clients at which they start."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Final

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.vocabulary import IpFamily, SubnetRole
from advisor.plan import Plan
from advisor.plan.layout import zones_in_use
from advisor.plan.provisioning import uses_single_nat_gateway
from advisor.plan.resources import BalancerSize, ResourceKind, ResourceRole
from advisor.report.architecture import model
from advisor.report.architecture.model import Area, Connection, Flow, Part, Symbol, subnet_key
from advisor.report.architecture.network_parts import get_node_subnet_role, has_external_egress

_FROM_INTERNET: Final = (model.INTERNET, model.INTERNET_GATEWAY)
_CIDRS_SHOWN: Final = 2


def build_connections(design: Design, plan: Plan, parts: Sequence[Part]) -> list[Connection]:
    """Return the ingress, Kubernetes API, egress and cross-Region arrows between ``parts``."""
    by_key = {part.key: part for part in parts}
    found = [
        *_connect_ingress(design, plan, by_key),
        *_connect_api(design, plan, by_key),
        *_connect_egress(design, plan, by_key),
    ]
    found += [
        Connection(key, model.SERVICES, Flow.EGRESS)
        for key in (model.INTERFACE_ENDPOINTS, model.GATEWAY_ENDPOINTS)
        if key in by_key
    ]
    found += [
        Connection(model.REGION, model.region_key(part.region), Flow.CROSS_REGION)
        for part in parts
        if part.region
    ]
    return list(dict.fromkeys(found))


def _connect_ingress(design: Design, plan: Plan, parts: Mapping[str, Part]) -> Iterator[Connection]:
    if model.INGRESS_BALANCER not in parts:
        return
    clients = _list_hops_to_balancer(plan, ResourceRole.INGRESS)
    yield from _chain(Flow.INGRESS, *clients, model.INGRESS_BALANCER)
    balancers = [model.INGRESS_BALANCER]
    if model.INTERNAL_BALANCER in parts:
        balancers.append(model.INTERNAL_BALANCER)
        yield Connection(model.PRIVATE_NETWORK, model.INTERNAL_BALANCER, Flow.INGRESS)
    # As in the failure graph, applications run on the node groups without taints.
    pools = design.nodes.pools
    serving = {pool.name for pool in pools if not pool.taints} or {pool.name for pool in pools}
    for part in parts.values():
        if serving.intersection(part.node_groups):
            yield from (Connection(key, part.key, Flow.INGRESS) for key in balancers)


def _connect_api(design: Design, plan: Plan, parts: Mapping[str, Part]) -> Iterator[Connection]:
    api = next(key for key in (model.EKS, model.API_SERVERS, model.CONTROL_PLANE) if key in parts)
    if api == model.EKS:
        yield Connection(model.API_CLIENTS, api, Flow.API)
    elif model.API_BALANCER in parts:
        clients = _list_hops_to_balancer(plan, ResourceRole.API)
        yield from _chain(Flow.API, *clients, model.API_BALANCER, api)
    elif parts[api].members:
        public = get_node_subnet_role(design, plan) == SubnetRole.PUBLIC
        origin = _FROM_INTERNET if public else [model.PRIVATE_NETWORK]
        yield from _chain(Flow.API, *origin, api)
    yield from (Connection(part.key, api, Flow.API) for part in parts.values() if part.node_groups)


def _list_hops_to_balancer(plan: Plan, role: ResourceRole) -> tuple[str, ...]:
    balancers = plan.resources.of(ResourceKind.LOAD_BALANCER, role)
    public = any(isinstance(each.size, BalancerSize) and each.size.public for each in balancers)
    return _FROM_INTERNET if public else (model.PRIVATE_NETWORK,)


def _connect_egress(design: Design, plan: Plan, parts: Mapping[str, Part]) -> Iterator[Connection]:
    role, nat = get_node_subnet_role(design, plan), parts.get(model.NAT)
    ipv6 = nat is None and design.network.ip_family == IpFamily.IPV6
    for part in parts.values():
        if part.node_groups and (ipv6 or part.place is SubnetRole.PUBLIC):
            yield from _chain(Flow.EGRESS, part.key, *reversed(_FROM_INTERNET))
    if nat is None or role == SubnetRole.PUBLIC:
        return
    used = {zone for part in parts.values() if part.place is role for zone in part.zones}
    for zone in zones_in_use(design):
        gateway = nat.zones[0] if nat.zones and uses_single_nat_gateway(design) else zone
        if zone in used and (not nat.zones or gateway in nat.zones):
            target_zone = gateway if nat.zones else ""
            yield Connection(subnet_key(role), nat.key, Flow.EGRESS, zone, target_zone)
    if not has_external_egress(design):
        yield from _chain(Flow.EGRESS, nat.key, *reversed(_FROM_INTERNET))


def _chain(flow: Flow, *keys: str) -> Iterator[Connection]:
    return (Connection(source, target, flow) for source, target in pairwise(keys))


def build_clients(design: Design, connections: Collection[Connection]) -> Iterator[Part]:
    """Yield the clients and networks outside AWS that ``connections`` refer to."""
    ends = {(key, each.flow) for each in connections for key in (each.source, each.target)}
    keys = {key for key, _ in ends}
    if model.INTERNET in keys:
        detail = f"API {_describe_allowlist(design)}" if (model.INTERNET, Flow.API) in ends else ""
        yield Part(model.INTERNET, "Internet", detail, Symbol.INTERNET, Area.CLIENTS)
    if model.PRIVATE_NETWORK in keys:
        detail = "VPN, peering or VPC"
        yield Part(model.PRIVATE_NETWORK, "Private clients", detail, Symbol.CLIENT, Area.CLIENTS)
    if model.API_CLIENTS in keys:
        public = design.control_plane.endpoint.public
        detail = f"public endpoint, {_describe_allowlist(design)}" if public else "private endpoint"
        yield Part(model.API_CLIENTS, "kubectl and CI", detail, Symbol.CLIENT, Area.CLIENTS)


def _describe_allowlist(design: Design) -> str:
    if is_stand_in(design, "control_plane.endpoint.public_cidrs"):
        return "allowlist unknown"
    cidrs = design.control_plane.endpoint.public_cidrs
    if not cidrs:
        return "allowlist empty"
    return f"open to {', '.join(cidrs) if len(cidrs) <= _CIDRS_SHOWN else f'{len(cidrs)} CIDRs'}"
