"""Describe the network in a diagram: subnets, gateways, load balancers and VPC endpoints."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Final

from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in, mark_assumed
from advisor.model.imported.unseen_resources import LOAD_BALANCER_FIELDS
from advisor.model.vocabulary import NatMode, NodeSubnets, SubnetRole
from advisor.plan import Plan
from advisor.plan.layout import PlannedSubnet, deduplicate, zones_in_use
from advisor.plan.network.pod_subnets import list_pod_subnets, list_vpc_cidrs
from advisor.plan.network.vpc_resources import REGIONAL_NAT
from advisor.plan.network.worker_subnets import is_existing_nat_assumed, list_worker_subnets
from advisor.plan.provisioning import uses_single_nat_gateway, vpc_exists
from advisor.plan.resources import BalancerSize, EndpointSize, ResourceKind
from advisor.report.architecture import model
from advisor.report.architecture.grouping import ResourceGroup
from advisor.report.architecture.model import NORMAL, Area, Member, Part, Status, SubnetRow, Symbol
from advisor.text import capitalize_first, format_count, pluralize

_BALANCERS: Final = (
    (model.INGRESS_BALANCER, "Ingress load balancer", LOAD_BALANCER_FIELDS),
    (model.INTERNAL_BALANCER, "Internal load balancer", LOAD_BALANCER_FIELDS),
    (
        model.API_BALANCER,
        "API load balancer",
        ("control_plane.api_load_balancer", "control_plane.api_scheme"),
    ),
)
_SHARED_NAT: Final = Status(critical=True, note="Single point of failure: egress")
"""For one existing gateway. Its AZ is unknown, so the failure graph does not contain it."""


def get_node_subnet_role(design: Design, plan: Plan) -> SubnetRole:
    """Return the role of the subnets in which the nodes run."""
    if design.network.node_subnets == NodeSubnets.PUBLIC:
        return SubnetRole.PUBLIC
    dedicated = any(subnet.role == SubnetRole.NODE for subnet in plan.subnets)
    return SubnetRole.NODE if dedicated else SubnetRole.PRIVATE


def _get_known_id(design: Design, path: str) -> str:
    return "" if is_stand_in(design, path) else str(paths.get(design, path) or "")


def describe_vpc(design: Design) -> str:
    """Return the title of the VPC: its ID if it exists, and its CIDRs if they are known."""
    vpc_id = _get_known_id(design, "network.vpc_id")
    name = f"Existing VPC {vpc_id}".strip() if vpc_exists(design) else "VPC"
    if is_stand_in(design, "network.vpc_cidr"):
        return f"{name} (CIDR unknown)"
    return f"{name} {', '.join(list_vpc_cidrs(design))}"


def build_subnet_rows(design: Design, plan: Plan, parts: list[Part]) -> Iterator[SubnetRow]:
    """Yield the rows of subnets: public ones first, then those of the nodes.

    A part needs a subnet in each of its AZs, even if the design does not list one.
    """
    nodes = get_node_subnet_role(design, plan)
    order = (SubnetRole.PUBLIC, nodes, *SubnetRole)
    for role in dict.fromkeys(order):
        found: dict[str, list[str]] = {}
        for index, subnet in enumerate(plan.subnets):
            if subnet.role == role:
                found.setdefault(subnet.zone, []).append(_describe_subnet(design, subnet, index))
        needed = {z: "not in the design" for p in parts if p.place is role for z in p.zones}
        addresses = needed | {zone: ", ".join(each) for zone, each in found.items()}
        if addresses:
            is_assumed = role is nodes and is_stand_in(design, "network.node_subnets")
            title = model.mark_if_assumed(f"{capitalize_first(role.value)} subnet", is_assumed)
            yield SubnetRow(role, title, addresses)
    by_zone: dict[str, list[str]] = {}
    for pods in list_pod_subnets(design):
        by_zone.setdefault(pods.zone, []).append(f"{pods.cidr} {pods.id or ''}".strip())
    cidrs = {zone: ", ".join(by_zone[zone]) for zone in zones_in_use(design) if zone in by_zone}
    if cidrs and not any(path.startswith("network.pod_subnets") for path in design.origin.assumed):
        yield SubnetRow(Area.POD, "Pod subnet", cidrs)


def _describe_subnet(design: Design, subnet: PlannedSubnet, index: int) -> str:
    field = f"network.subnets[{index}].cidr" if design.network.subnets else "network.vpc_cidr"
    # If an imported file lists no subnets, its tool chooses CIDRs that differ from the plan's.
    guessed = bool(design.origin.assumed) and not design.network.subnets
    cidr = "" if guessed or is_stand_in(design, field) else subnet.cidr
    subnet_id = "" if is_stand_in(design, f"network.subnets[{index}].id") else subnet.id
    return " ".join(filter(None, (cidr, subnet_id))) or "CIDR unknown"


def build_load_balancers(
    groups: Mapping[str, ResourceGroup], design: Design, plan: Plan
) -> Iterator[Part]:
    """Yield the load balancers for applications and for the Kubernetes API."""
    has_private = any(subnet.role == SubnetRole.PRIVATE for subnet in plan.subnets)
    inside = SubnetRole.PRIVATE if has_private else get_node_subnet_role(design, plan)
    for key, title, fields in _BALANCERS:
        group = groups.get(key, ResourceGroup())
        sizes = [(e.quantity, e.size) for e in group.resources if isinstance(e.size, BalancerSize)]
        if not sizes:
            continue
        first = sizes[0][1]
        listed = " + ".join(f"{count} x {_describe_balancer(size)}" for count, size in sizes)
        counts = Counter(size.kind.value.upper() for count, size in sizes for _ in range(count))
        kinds = " + ".join(f"{n} x {kind}" if n > 1 else kind for kind, n in counts.items())
        is_assumed = is_stand_in(design, *fields)
        listed = mark_assumed(listed) if is_assumed else listed
        yield Part(
            key=key,
            title=title,
            detail=f"{listed}, {format_count(len(first.zones), 'AZ')}",
            symbol=Symbol.BALANCER,
            place=SubnetRole.PUBLIC if first.public else inside,
            zones=first.zones,
            brief=model.mark_if_assumed(f"{kinds}, {_name_scheme(first)}", is_assumed),
            cost=group.cost,
        )


def _describe_balancer(size: BalancerSize) -> str:
    return f"{size.kind.value.upper()}, {_name_scheme(size)}"


def _name_scheme(size: BalancerSize) -> str:
    return "internet-facing" if size.public else "internal"


def build_nat(groups: Mapping[str, ResourceGroup], design: Design) -> Iterator[Part]:
    """Yield the NAT gateways, or the existing route that replaces them."""
    group = groups.get(model.NAT, ResourceGroup())
    gateways = group.select(ResourceKind.NAT_GATEWAY)
    zones = _locate_nat_gateways(design, [each.zone for each in gateways if each.zone])
    members = tuple(Member(zone, 1, "1 gateway") for zone in zones)
    count = group.count(ResourceKind.NAT_GATEWAY)
    is_assumed = False
    if members:
        title, detail = pluralize("NAT gateway", count), "egress to the internet"
    elif any(each.name == REGIONAL_NAT for each in gateways):
        title, detail = "Regional NAT gateway", format_count(count, "AZ")
    elif gateways:
        title, detail = format_count(count, "NAT gateway"), "AZs unknown"
    elif group.resources:
        title = f"Existing NAT {_get_known_id(design, 'network.nat.gateway_id')}"
        detail = "cost covers data processing only"
        is_assumed = is_existing_nat_assumed(design)
        title = mark_assumed(title.strip()) if is_assumed else title
    elif has_external_egress(design):
        title, detail = "Existing egress route", "not included in the cost estimate"
    else:
        return
    shared = uses_single_nat_gateway(design) and design.network.node_subnets == NodeSubnets.PRIVATE
    yield Part(
        key=model.NAT,
        title=title,
        detail=detail,
        symbol=Symbol.GATEWAY,
        place=SubnetRole.PUBLIC if members else Area.VPC_EGRESS,
        brief="" if members else title.strip(),
        zones=tuple(member.zone for member in members),
        members=members,
        cost=group.cost,
        status=_SHARED_NAT if shared and not members else NORMAL,
        is_assumed=is_assumed,
    )


def _locate_nat_gateways(design: Design, planned: list[str]) -> list[str]:
    """Return the AZs to which the routes lead, which in an import may not be the planned ones."""
    routed = {subnet.gateway.zone for subnet in list_worker_subnets(design) if subnet.gateway}
    drawn = {*zones_in_use(design), *(subnet.zone for subnet in design.network.subnets)}
    is_elsewhere = len(routed) == len(planned) and routed != set(planned)
    return sorted(routed) if is_elsewhere and routed <= drawn else planned


def has_external_egress(design: Design) -> bool:
    """Return whether private nodes use a transit gateway, firewall or proxy instead of NAT."""
    network = design.network
    return network.nat.mode == NatMode.EXTERNAL and network.node_subnets == NodeSubnets.PRIVATE


def build_endpoints(
    groups: Mapping[str, ResourceGroup], design: Design, nodes: SubnetRole
) -> Iterator[Part]:
    """Yield the interface endpoints, which are in subnets, and the gateway endpoints."""
    kinds: tuple[tuple[str, str, Area | SubnetRole], ...] = (
        (model.INTERFACE_ENDPOINTS, "Interface VPC endpoints", nodes),
        (model.GATEWAY_ENDPOINTS, "Gateway VPC endpoints", Area.VPC),
    )
    for key, title, place in kinds:
        if group := groups.get(key):
            services = [r.size.service for r in group.resources if isinstance(r.size, EndpointSize)]
            yield Part(
                key=key,
                title=title,
                detail=", ".join(deduplicate(services)),
                symbol=Symbol.GATEWAY,
                place=place,
                brief=format_count(len(set(services)), "endpoint"),
                zones=zones_in_use(design) if place is nodes else (),
                cost=group.cost,
            )


def build_internet_gateway(group: ResourceGroup | None, *, used: bool) -> Iterator[Part]:
    """Yield the internet gateway of the plan, or the existing one if traffic needs it."""
    if group is None and not used:
        return
    if group is None:
        detail = "existing"
    elif group.count(ResourceKind.EGRESS_ONLY_GATEWAY):
        detail = "and egress-only gateway"
    else:
        detail = "" if used else "no ingress or egress"
    yield Part(model.INTERNET_GATEWAY, "Internet gateway", detail, Symbol.GATEWAY, Area.VPC_EDGE)
