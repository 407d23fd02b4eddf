"""Join the replies of EC2 into VPCs, with the route and the likely use of each subnet."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from ipaddress import IPv4Network
from typing import Final

from advisor.errors import AdvisorError
from advisor.formats.aws.reading.routes import classify_route, list_routed_cidrs, read_default_route
from advisor.formats.aws.reading.subnets import EXTERNAL, INTERNAL
from advisor.formats.vpc.replies import (
    COMMANDS,
    ROUTE_TABLES,
    VPCS,
    RouteTableReply,
    SubnetReply,
    VpcReplies,
    VpcReply,
)
from advisor.model.sections.infrastructure import SubnetRoute
from advisor.model.text import printable
from advisor.model.vocabulary import SubnetEgress

_REGION: Final = re.compile(r"\D+\d")
_WORD: Final = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")
_POD_NETWORKS: Final = (IPv4Network("100.64.0.0/10"), IPv4Network("198.19.0.0/16"))
"""The networks that companies rarely route, and so use for pods."""
_POD_TAG: Final = "kubernetes.io/role/cni"
_DEFAULT_VPC: Final = IPv4Network("172.31.0.0/16")
_LARGEST_VPC: Final = 16
_RESERVED_IPS: Final = 5
_BLOCKS_BOTH_WAYS: Final = "block-bidirectional"
_BLOCK_MODES: Final = (_BLOCKS_BOTH_WAYS, "block-ingress")
"""EC2 API Reference, BlockPublicAccessStates. With block-ingress, only NAT gateways and
egress-only internet gateways reach the internet."""


class SubnetPurpose(StrEnum):
    """What a cluster would use a subnet for."""

    PRIVATE = "private"
    PUBLIC = "public"
    POD = "pod"


@dataclass(frozen=True, slots=True)
class ExistingSubnet:
    """A subnet, with what its route table, tags and name say about it."""

    reply: SubnetReply
    purpose: SubnetPurpose
    route: SubnetRoute | None
    """None if its route table was not read."""
    words: frozenset[str]
    """The words of its name, without those that all subnets of the VPC share."""
    has_blocked_nat: bool = False
    """Whether Block Public Access cuts off the NAT gateway that its default route leads to."""

    @property
    def id(self) -> str:
        """The subnet ID."""
        return self.reply.subnet_id

    @property
    def zone(self) -> str:
        """The name of its AZ, Local Zone or Wavelength Zone."""
        return self.reply.availability_zone

    @property
    def region(self) -> str:
        """The Region that its zone belongs to."""
        return str(_REGION.findall(self.zone)[0])

    @property
    def block_mode(self) -> str:
        """The mode of VPC Block Public Access; empty if it is off or was not read."""
        mode = self.reply.block_public_access_states.internet_gateway_block_mode
        return mode if mode in _BLOCK_MODES else ""

    @property
    def is_blocked(self) -> bool:
        """Whether it would be public, but Block Public Access keeps the internet out."""
        return self.purpose is SubnetPurpose.PUBLIC and bool(self.block_mode)

    @property
    def blackhole(self) -> str:
        """The unavailable target of its default route; empty if the route has none."""
        route = self.route
        if route is None or route.egress is not SubnetEgress.NONE or self.has_blocked_nat:
            return ""
        return printable(route.target or "")

    @property
    def usable_ips(self) -> int:
        """Its IPv4 addresses, without those that AWS reserves."""
        cidr = self.reply.cidr_block
        return cidr.num_addresses - _RESERVED_IPS if cidr else 0

    @property
    def free_ips(self) -> int | None:
        """Its free addresses; None if the reply has no count, or more than the CIDR holds."""
        free = self.reply.available_ip_address_count
        return free if free is not None and free <= self.usable_ips else None

    @property
    def most_free_ips(self) -> int:
        """Its free addresses, or all usable ones if the reply does not count them."""
        return self.usable_ips if self.free_ips is None else self.free_ips


@dataclass(frozen=True, slots=True)
class ExistingVpc:
    """A VPC with at least one subnet."""

    id: str
    name: str
    cidrs: tuple[IPv4Network, ...]
    """The primary CIDR comes first."""
    subnets: tuple[ExistingSubnet, ...]
    routed_cidrs: tuple[str, ...]
    """The other networks in any of its route tables."""
    notes: tuple[str, ...]
    """What was not read, and what is assumed instead."""
    has_public_subnets: bool | None = None
    """Whether a subnet can hold an internet-facing load balancer; None if some were not read."""

    @property
    def owner(self) -> str:
        """The ID of the account that owns it; empty if the replies do not say."""
        return next((subnet.reply.owner for subnet in self.subnets if subnet.reply.owner), "")

    @property
    def region(self) -> str:
        """The Region of its subnets."""
        return self.subnets[0].region

    def require_region(self, region: str | None) -> None:
        """Raise ``AdvisorError`` if a Region is requested and the VPC is in another one."""
        if region and region != self.region:
            raise AdvisorError(
                f"Cannot use {self.id} in {printable(region)}: its subnets are in {self.region}.",
                hint=f"Set the Region to {self.region}, or use another VPC.",
            )


def list_vpcs(replies: VpcReplies) -> tuple[ExistingVpc, ...]:
    """Return the VPCs that have subnets in ``replies``, ordered by name and ID."""
    subnets, tables = defaultdict(list), defaultdict(list)
    for subnet in replies.subnets.values():
        subnets[subnet.vpc_id].append(subnet)
    for table in replies.route_tables.values():
        tables[table.vpc_id].append(table)
    vpcs = (_read_vpc(vpc_id, own, tables[vpc_id], replies) for vpc_id, own in subnets.items())
    return tuple(sorted(vpcs, key=lambda vpc: (not vpc.name, vpc.name, vpc.id)))


def _read_vpc(
    vpc_id: str,
    subnets: Sequence[SubnetReply],
    tables: Sequence[RouteTableReply],
    replies: VpcReplies,
) -> ExistingVpc:
    vpc = replies.vpcs.get(vpc_id)
    cidrs, assumption = _read_cidrs(vpc, subnets, tables)
    routes = _map_routes(tables)
    if ROUTE_TABLES in replies.truncated:
        routes.pop(None, None)  # a subnet's own table may be on a missing page
    routed = map(IPv4Network, list_routed_cidrs(r for table in tables for r in table.routes))
    # A route to a part of the VPC itself leads through a firewall, not to another network.
    peers = sorted(network for network in routed if not _is_inside(network, cidrs))
    notes = (*_describe_missing_replies(replies), assumption, _describe_prefix_lists(tables))
    read = _cut_off_blocked_nat_gateways(_read_subnets(subnets, routes))
    is_complete = not replies.truncated and _are_all_subnets_read(read, tables)
    return ExistingVpc(
        id=vpc_id,
        name=vpc.name if vpc else "",
        cidrs=cidrs,
        subnets=read,
        routed_cidrs=tuple(map(str, peers)),
        notes=tuple(filter(None, notes)),
        has_public_subnets=_has_public_subnets(read, is_complete=is_complete),
    )


def _are_all_subnets_read(
    subnets: Sequence[ExistingSubnet], tables: Sequence[RouteTableReply]
) -> bool:
    """A filtered reply shows itself in the route tables, which name the other subnets."""
    associated = {a.subnet_id for table in tables for a in table.associations if a.subnet_id}
    has_routes = all(subnet.route for subnet in subnets)
    return has_routes and associated <= {subnet.id for subnet in subnets}


def _has_public_subnets(subnets: Sequence[ExistingSubnet], *, is_complete: bool) -> bool | None:
    if any(s.purpose is SubnetPurpose.PUBLIC and s.route and not s.is_blocked for s in subnets):
        return True
    return False if is_complete else None


def _cut_off_blocked_nat_gateways(
    subnets: tuple[ExistingSubnet, ...],
) -> tuple[ExistingSubnet, ...]:
    """The replies do not place a NAT gateway, so it is cut off only if every public subnet is."""
    modes = {subnet.block_mode for subnet in subnets if subnet.purpose is SubnetPurpose.PUBLIC}
    return tuple(map(_cut_off_nat_gateway, subnets)) if modes == {_BLOCKS_BOTH_WAYS} else subnets


def _cut_off_nat_gateway(subnet: ExistingSubnet) -> ExistingSubnet:
    route = subnet.route
    if route is None or route.egress is not SubnetEgress.NAT_GATEWAY:
        return subnet
    if subnet.block_mode != _BLOCKS_BOTH_WAYS:  # it has an exclusion
        return subnet
    blocked = route.model_copy(update={"egress": SubnetEgress.NONE})
    return replace(subnet, route=blocked, has_blocked_nat=True)


def _read_cidrs(
    vpc: VpcReply | None, subnets: Sequence[SubnetReply], tables: Sequence[RouteTableReply]
) -> tuple[tuple[IPv4Network, ...], str]:
    """Return the VPC's CIDRs, and a sentence if any of that is assumed."""
    known = _list_associated_cidrs(vpc) if vpc else _list_local_cidrs(tables)
    if not known and any(
        s.default_for_az and _is_inside(s.cidr_block, [_DEFAULT_VPC]) for s in subnets
    ):
        known = [_DEFAULT_VPC]
    blocks = (subnet.cidr_block for subnet in subnets if subnet.cidr_block)
    assumed = _enclose(block for block in blocks if not _is_inside(block, known))
    cidrs = (*known, *assumed)
    remedy = f"Add the output of `{COMMANDS[VPCS]}`."
    if assumed:
        listed = " and ".join(map(str, assumed))
        return cidrs, f"Assumed the VPC CIDR from its subnets: {listed}. It may be larger. {remedy}"
    if vpc is None and len(cidrs) > 1:
        return cidrs, f"Assumed that {cidrs[0]} is the primary CIDR. {remedy}"
    return cidrs, ""


def _list_associated_cidrs(vpc: VpcReply) -> list[IPv4Network]:
    associations = vpc.cidr_block_association_set
    cidrs = {a.cidr_block for a in associations if a.cidr_block_state.state == "associated"}
    return [vpc.cidr_block, *sorted(cidrs - {vpc.cidr_block})]


def _list_local_cidrs(tables: Sequence[RouteTableReply]) -> list[IPv4Network]:
    """Every route table has a local route for each CIDR of the VPC."""
    cidrs = set()
    for route in (r for table in tables for r in table.routes if r.get("GatewayId") == "local"):
        try:
            cidrs.add(IPv4Network(route.get("DestinationCidrBlock")))
        except ValueError:  # an IPv6 route
            continue
    return _sort_primary_first(cidr for cidr in cidrs if not _is_inside(cidr, cidrs - {cidr}))


def _enclose(blocks: Iterable[IPv4Network]) -> list[IPv4Network]:
    """Return the smallest CIDR around the blocks of each /16."""
    enclosing: dict[IPv4Network, IPv4Network] = {}
    for block in blocks:
        largest = block.supernet(new_prefix=min(_LARGEST_VPC, block.prefixlen))
        cidr = enclosing.get(largest, block)
        while not block.subnet_of(cidr):
            cidr = cidr.supernet()
        enclosing[largest] = cidr
    return _sort_primary_first(enclosing.values())


def _sort_primary_first(cidrs: Iterable[IPv4Network]) -> list[IPv4Network]:
    return sorted(cidrs, key=lambda cidr: (_is_inside(cidr, _POD_NETWORKS), cidr))


def _is_inside(block: IPv4Network | None, networks: Iterable[IPv4Network]) -> bool:
    return block is not None and any(map(block.subnet_of, networks))


def _map_routes(tables: Sequence[RouteTableReply]) -> dict[str | None, SubnetRoute]:
    """Return the default routes by subnet ID, with that of the main route table under None."""
    routes = {}
    for table in tables:
        route = read_default_route(table.routes, table.route_table_id)
        has_endpoint = any(
            _leads_to_gateway_endpoint(each) and each.get("State") != "blackhole"
            for each in table.routes
        )
        route = route.model_copy(update={"has_gateway_endpoint": has_endpoint})
        for association in table.associations:
            is_active = association.association_state.state in ("associated", "associating")
            if is_active and (association.main or association.subnet_id):
                routes[association.subnet_id] = route
    return routes


def _leads_to_gateway_endpoint(route: Mapping[str, str | None]) -> bool:
    """A route to a firewall endpoint has a CIDR as its destination."""
    is_endpoint = (route.get("GatewayId") or "").startswith("vpce-")
    return is_endpoint and bool(route.get("DestinationPrefixListId"))


def _read_subnets(
    replies: Sequence[SubnetReply], routes: dict[str | None, SubnetRoute]
) -> tuple[ExistingSubnet, ...]:
    names = [frozenset(map(str.lower, _WORD.findall(reply.name))) for reply in replies]
    # In a VPC named "data-platform", the word "data" marks no database subnet.
    shared = frozenset.intersection(*names)
    subnets = []
    for reply, words in zip(replies, names, strict=True):
        route = routes.get(reply.subnet_id, routes.get(None))
        purpose = SubnetPurpose.PUBLIC if _is_public(reply, route, words) else SubnetPurpose.PRIVATE
        subnets.append(ExistingSubnet(reply, purpose, route, words - shared))
    private = [subnet for subnet in subnets if subnet.purpose is SubnetPurpose.PRIVATE]
    for_pods = {subnet.id for subnet in private if _is_for_pods(subnet)}
    if len(for_pods) < len(private):  # otherwise the nodes run in them too
        subnets = [
            replace(s, purpose=SubnetPurpose.POD) if s.id in for_pods else s for s in subnets
        ]
    order = list(SubnetPurpose)
    return tuple(
        sorted(subnets, key=lambda s: (order.index(s.purpose), s.zone, s.reply.name, s.id))
    )


def _is_public(subnet: SubnetReply, route: SubnetRoute | None, words: frozenset[str]) -> bool:
    is_called_public = subnet.get_tag(EXTERNAL) is not None or bool(words & {"public", "pub"})
    if route is None:
        is_called_private = subnet.get_tag(INTERNAL) is not None or "private" in words
        return is_called_public or (bool(subnet.map_public_ip_on_launch) and not is_called_private)
    # With AWS Network Firewall, a public subnet reaches the internet gateway through an endpoint.
    is_inspected = is_called_public and (route.target or "").startswith("vpce-")
    return route.egress is SubnetEgress.INTERNET_GATEWAY or is_inspected


def _is_for_pods(subnet: ExistingSubnet) -> bool:
    if subnet.words & {"node", "nodes", "worker", "workers"}:
        return False
    is_routable = not _is_inside(subnet.reply.cidr_block, _POD_NETWORKS)
    if is_routable and subnet.reply.get_tag(INTERNAL) is not None:
        return False  # node subnets can carry the discovery tag too
    is_marked = subnet.reply.get_tag(_POD_TAG) == "1" or subnet.words & {"pod", "pods", "cni"}
    return bool(is_marked) or not is_routable


def _describe_missing_replies(replies: VpcReplies) -> Iterator[str]:
    yield from replies.failures
    for kind, source in replies.truncated.items():
        yield (
            f"The reply in {source} is truncated: it has a NextToken. Run `{COMMANDS[kind]}` "
            "without --max-items or --no-paginate."
        )


def _describe_prefix_lists(tables: Sequence[RouteTableReply]) -> str:
    names = {
        printable(name)
        for table in tables
        for route in table.routes
        if (name := route.get("DestinationPrefixListId"))
        and classify_route(route) is SubnetEgress.EXTERNAL
        and not _leads_to_gateway_endpoint(route)
    }
    if not names:
        return ""
    return (
        f"Prefix lists were not read: {', '.join(sorted(names))}. Add their CIDRs to the connected "
        "networks (peer-ranges)."
    )
