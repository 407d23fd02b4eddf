"""Words the address plan once, for the wizard, the report and the README of an export."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.values.cidrs import count_addresses, find_overlap
from advisor.model.vocabulary import NODE_POOL_KINDS, IpFamily
from advisor.plan.addresses.address_plan import AddressPlan, SubnetUse, plan_addresses
from advisor.plan.addresses.cluster_cidrs import (
    list_summary_routes,
    resolve_pod_cidr,
    resolve_service_cidr,
)
from advisor.plan.addresses.demand import Consumer, keeps_warm_addresses
from advisor.plan.addresses.limits import (
    compute_address_capacity,
    count_smallest_vpc,
    fit_subnet_length,
    fit_vpc_length,
)
from advisor.plan.layout import LARGEST_VPC, subnets
from advisor.plan.network.pod_subnets import list_pod_subnets, list_vpc_cidrs, supports_pod_subnets
from advisor.plan.provisioning import vpc_exists
from advisor.text import join_first, pluralize

TITLE: Final = "Address plan"
RANGE_HEADINGS: Final = ("Purpose", "CIDR", "Routing")
SUBNET_HEADINGS: Final = ("AZ", "Subnet", "CIDR", "Used", "Maximum", "Free")
NUMBER_COLUMNS: Final = (3, 4, 5)
METHOD: Final = (
    "The counts include the control plane, load balancers, VPC endpoints and the addresses that "
    "nodes keep warm. Maximum and Free assume that every node group is at its maximum size during "
    "a rolling update."
)
_REQUIRED_FIELDS: Final = ("network.vpc_cidr", "network.cni", "placement.zones", "workload.pods")
_ESTIMATED_FIELDS: Final = ("workload.peak_factor", "load_balancing.kind", "load_balancing.count")
_MOST_LISTED: Final = 8
_KUBERNETES_NODE_LIMIT: Final = 5_000


class AddressRange(NamedTuple):
    """A CIDR, and what a network team must know about it."""

    purpose: str
    cidr: str
    routing: str


class AddressTable(NamedTuple):
    """An address plan for people to read."""

    ranges: tuple[AddressRange, ...]
    subnets: tuple[SubnetUse, ...]
    capacity: str
    shortage: str
    notes: tuple[str, ...]
    fits: bool = False
    """Whether the maximum size fits, so that a shortage concerns only the headroom."""
    has_warm_addresses: bool = False
    """Whether nodes take addresses from the VPC before they have pods for them."""

    @property
    def subnet_rows(self) -> tuple[tuple[str, ...], ...]:
        """The cells under ``SUBNET_HEADINGS``."""
        return tuple(map(_format_subnet, self.subnets))

    @property
    def paragraphs(self) -> tuple[str, ...]:
        """The text that follows the tables in a document."""
        return tuple(
            filter(None, (self.shortage, f"{self.capacity} {METHOD}".strip(), *self.notes))
        )


def _format_subnet(subnet: SubnetUse) -> tuple[str, ...]:
    left = subnet.available - subnet.used_at_max
    counts = (f"{count:,}" for count in (subnet.used, subnet.used_at_max, left))
    return (subnet.zone, f"{subnet.role}, {subnet.id or 'planned'}", subnet.cidr, *counts)


def build_address_table(design: Design, catalog: Catalog) -> AddressTable | None:
    """Return the table. None if it would rest on values that are unknown."""
    if not has_known_addresses(design):
        return None
    plan = plan_addresses(design, catalog)
    if plan is None and subnets(design):
        return None
    return AddressTable(
        ranges=tuple(_iter_ranges(design, catalog)),
        subnets=plan.subnets if plan else (),
        capacity=_describe_capacity(plan, design, catalog) if plan else "",
        shortage=describe_shortage(plan, design, catalog),
        notes=tuple(_iter_notes(design)),
        fits=plan is not None and not plan.missing,
        has_warm_addresses=plan is not None and keeps_warm_addresses(design),
    )


def has_known_addresses(design: Design) -> bool:
    """Return whether an import shows its subnets and its workload. Other designs always do."""
    assumed = design.origin.assumed
    if any(path.startswith("network.subnets") for path in assumed):
        return False
    return not any(is_assumed(assumed, path) for path in _REQUIRED_FIELDS)


def _iter_ranges(design: Design, catalog: Catalog) -> Iterator[AddressRange]:
    network = design.network
    routing = "New. Must be unique among connected networks"
    if vpc_exists(design):
        routing = (
            "Exists" if _has_routes(design) else "Exists, as given or assumed from its subnets"
        )
    for cidr in list_vpc_cidrs(design):
        if cidr == network.vpc_cidr:
            yield AddressRange("VPC", cidr, routing)
        elif cidr in network.additional_vpc_cidrs:
            yield AddressRange("VPC, secondary", cidr, routing)
        else:
            added = "Added to the VPC. Needs no route: pods leave it with their node's address"
            yield AddressRange("Pods", cidr, added)
    if network.ip_family == IpFamily.IPV6:
        return
    internal = "Only inside the cluster, which cannot reach another network in this CIDR"
    if pods := resolve_pod_cidr(design, catalog):
        yield AddressRange("Pods", pods, internal)
    if services := resolve_service_cidr(design, catalog):
        yield AddressRange("Services", services, internal)


def _describe_capacity(plan: AddressPlan, design: Design, catalog: Catalog) -> str:
    capacity = compute_address_capacity(plan, design, catalog)
    if capacity is None:
        return ""
    if capacity.nodes > _KUBERNETES_NODE_LIMIT:
        return f"The network has IP addresses for more than {_KUBERNETES_NODE_LIMIT:,} nodes."
    if capacity.limit is None:
        first = "The pod CIDR"
    else:
        role = "pod" if capacity.limit.consumer is Consumer.PODS else design.network.node_subnets
        first = f"The {role} subnet in {capacity.limit.zone}"
    most = sum(pool.max for pool in design.nodes.pools)
    nodes = _format_nodes(capacity.nodes)
    return (
        f"The network has IP addresses for {nodes} with their pods. {first} fills first. "
        f"The node groups scale to {_format_nodes(most)}."
    )


def _format_nodes(count: int) -> str:
    return f"{count:,} {pluralize('node', count)}"


def describe_shortage(plan: AddressPlan | None, design: Design, catalog: Catalog) -> str:
    """Say how many addresses are missing and what to ask for; empty if there are enough."""
    if not subnets(design):
        cidr = design.network.vpc_cidr
        missing = count_smallest_vpc(design) - count_addresses(cidr)
        if missing <= 0:
            return f"{cidr} cannot be divided into subnets."
        request = _request_vpc(design, catalog)
        return f"{cidr} is {missing:,} addresses short of the smallest subnets. {request}".strip()
    if plan is None or plan.has_reserve:
        return ""
    request = _describe_request(plan, design, catalog)
    if plan.missing:
        return f"At maximum size, the subnets lack {_format_addresses(plan.missing)}. {request}"
    missing = sum(max(0, plan.count_recommended(zone) - zone.free) for zone in plan.zones)
    lacking = _format_addresses(missing)
    if not design.goals.survive_zone_loss:
        fit = "The maximum size fits. Optional headroom for growth"
    elif plan.spare_ratio >= 1:
        fit = "The maximum size fits, also with an AZ down. Optional headroom for growth"
    else:
        fit = "The maximum size fits only with all AZs up. Headroom for an AZ outage and growth"
    return f"{fit} needs {lacking} more. {request}"


def _format_addresses(count: int) -> str:
    return f"{count:,} {pluralize('address', count, 'addresses')}"


def _describe_request(plan: AddressPlan, design: Design, catalog: Catalog) -> str:
    is_planned = not (vpc_exists(design) or design.network.subnets)
    if is_planned and (request := _request_vpc(design, catalog)):
        return request
    requests = []
    for consumer, role in ((Consumer.NODES, "node"), (Consumer.PODS, "pod")):
        zones = [zone for zone in plan.zones if zone.consumer is consumer]
        if any(plan.count_recommended(zone) > zone.free for zone in zones):
            length = fit_subnet_length(max(map(plan.count_recommended, zones)), catalog)
            if length < LARGEST_VPC:
                return "No subnet is large enough. Use several clusters, or IPv6."
            requests.append(f"a /{length} {role} subnet")
    sizes = " and ".join(requests)
    if any(subnet.id for subnet in design.network.subnets):
        return f"Ask for {sizes} in each AZ."
    return f"That takes a VPC with space for {sizes} in each AZ."


def _request_vpc(design: Design, catalog: Catalog) -> str:
    length = fit_vpc_length(design, catalog)
    return f"Enlarge the VPC CIDR to a /{length}." if length else ""


def _has_routes(design: Design) -> bool:
    existing = [subnet for subnet in design.network.subnets if subnet.id]
    return bool(existing) and all(subnet.route for subnet in existing)


def _iter_notes(design: Design) -> Iterator[str]:
    network = design.network
    if vpc_exists(design) and not _has_routes(design):
        yield "The CIDRs were not checked against the VPC's routes."
    if peers := network.peer_cidrs:
        yield f"Connected networks: {join_first(peers, _MOST_LISTED)}."
    else:
        yield "No connected networks are listed, so overlaps with them were not checked."
    if peers and supports_pod_subnets(design):
        yield (
            "Connected networks see a node's address instead of the pod's. To connect to pods "
            "directly, they need a route to them and AWS_VPC_K8S_CNI_EXCLUDE_SNAT_CIDRS."
        )
    summary = find_overlap(network.vpc_cidr, list_summary_routes(design))
    if summary and not vpc_exists(design):
        yield f"The VPC CIDR lies in {summary}, whose owner must reserve it."
    if any(is_assumed(design.origin.assumed, path) for path in _ESTIMATED_FIELDS):
        yield "The counts assume a peak or load balancers that the input does not show."
    if any(pool.kind in NODE_POOL_KINDS for pool in design.nodes.pools):
        yield "A NodePool can launch more and smaller nodes, which take more addresses."
    if network.custom_networking and not list_pod_subnets(design):
        yield "The design has no pod subnets for custom networking, so pods are not counted."
