"""Generate ``network.tf``: a new or existing VPC with its subnets, routes and endpoints.

Per-AZ resources are keyed by AZ, so that removing one AZ does not affect the others.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

from advisor.errors import ExportError
from advisor.formats.aws.network_record import (
    RECORD_ADDRESS,
    RECORD_COMMENT,
    build_network_record,
)
from advisor.formats.aws.writing.network.cluster_subnets import limit_cluster_zones
from advisor.formats.aws.writing.network.vpc import (
    PRIVATE_SUBNET_ROLES,
    creates_vpc,
    list_created_endpoints,
)
from advisor.formats.aws.writing.nodes.auto_mode_tags import has_auto_mode_tags
from advisor.formats.aws.writing.nodes.karpenter import DISCOVERY_TAG
from advisor.formats.aws.writing.pod_networking import (
    list_endpoint_client_cidrs,
    validate_pod_subnets,
)
from advisor.formats.exporting.draft import ExportDraft, has_private_nodes, uses_ipv6
from advisor.formats.terraform.hcl.writer import (
    HclExpression,
    NestedBlock,
    TopLevelBlock,
    interpolated_string,
    quote_string,
    resource_block,
)
from advisor.formats.terraform.writing.pod_subnets import build_pod_subnet_blocks
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.vocabulary import NatMode, SubnetRole
from advisor.plan.layout import PlannedSubnet, deduplicate, subnets, zones_in_use
from advisor.plan.network.eks_subnets import list_node_only_zones, rank_added_zone
from advisor.plan.network.pod_subnets import uses_pod_node_class
from advisor.plan.network.vpc_resources import GATEWAY_ENDPOINTS
from advisor.plan.provisioning import omits_internet_gateway

_ANYWHERE: Final = "0.0.0.0/0"
_ANYWHERE_6: Final = "::/0"
_EACH: Final = HclExpression("each.key")
_GATEWAY: Final = HclExpression("aws_internet_gateway.this")


@dataclass(frozen=True, slots=True)
class SubnetTier:
    """The subnets of one role: ``made`` holds the new ones and ``found`` the existing ones."""

    role: SubnetRole
    made: dict[str, PlannedSubnet]
    found: dict[str, PlannedSubnet]

    @property
    def resource(self) -> str:
        """The resource address of the new subnets."""
        return f"aws_subnet.{self.role}"

    @property
    def zones(self) -> tuple[str, ...]:
        return deduplicate([each.zone for each in (*self.made.values(), *self.found.values())])

    @property
    def is_keyed_by_zone(self) -> bool:
        """Whether all subnets are new and there is one per AZ, so that they are keyed by AZ."""
        return not self.found and all(key == each.zone for key, each in self.made.items())

    def ids(self, zones: Sequence[str] = ()) -> HclExpression | list[Any]:
        """Return the IDs of the subnets in ``zones``, or of all subnets."""
        here = [key for key, each in self.made.items() if not zones or each.zone in zones]
        known = [each.id for each in self.found.values() if not zones or each.zone in zones]
        if not zones and len(here) > 1 and not known:
            return HclExpression(f"[for subnet in {self.resource} : subnet.id]")
        return [
            *(HclExpression(f"{self.resource}[{quote_string(key)}].id") for key in here),
            *known,
        ]

    def ids_for_each_zone(self, zones: Sequence[str]) -> Any:
        """Return an expression for the subnet IDs in the AZ ``each.key``."""
        if self.is_keyed_by_zone:
            return [HclExpression(f"{self.resource}[each.key].id")]
        by_zone = {zone: self.ids((zone,)) for zone in zones}
        return HclExpression(f"{_render_subnets_by_zone(by_zone)}[each.key]")


def _render_subnets_by_zone(by_zone: dict[str, Any]) -> str:
    parts = (
        f"{quote_string(zone)} = "
        f"[{', '.join(e if isinstance(e, HclExpression) else quote_string(e) for e in ids)}]"
        for zone, ids in by_zone.items()
    )
    return f"{{ {', '.join(parts)} }}"


@dataclass(slots=True)
class TerraformNetwork:
    """The generated network blocks, and the expressions by which other files refer to them."""

    draft: ExportDraft
    blocks: list[TopLevelBlock] = field(default_factory=list)
    sides: dict[SubnetRole, SubnetTier] = field(default_factory=dict)
    vpc: Any = field(default_factory=lambda: HclExpression("aws_vpc.this.id"))
    vpc_exists: bool = False
    asked: dict[str, str] = field(default_factory=dict)
    """Required input variables and their descriptions."""
    endpoints: list[str] = field(default_factory=list)
    """The addresses of the VPC endpoints. Nodes depend on these if they have no other egress."""

    @property
    def design(self) -> Design:
        return self.draft.design

    def first_tier(self, *roles: SubnetRole) -> SubnetTier | None:
        """Return the subnets of the first of ``roles`` that has any."""
        return next((self.sides[role] for role in roles if role in self.sides), None)

    def node_subnet_tier(self, zones: Sequence[str]) -> SubnetTier:
        """Return the subnets for nodes in ``zones``.

        Raises:
            ExportError: one of the AZs has no suitable subnet.
        """
        inside = has_private_nodes(self.design)
        roles = (SubnetRole.NODE, SubnetRole.PRIVATE) if inside else (SubnetRole.PUBLIC,)
        for role in roles:
            side = self.sides.get(role)
            if side is not None and set(zones) <= set(side.zones):
                return side
        known = {zone for role in roles if role in self.sides for zone in self.sides[role].zones}
        missing = next((zone for zone in zones if zone not in known), zones[0])
        kind = "private" if inside else "public"
        raise ExportError(
            f"Cannot export: nodes run in {missing}, but network.subnets has no {kind} subnet "
            f"there.",
            hint=(
                f"Add a {kind} subnet in {missing}, or remove network.subnets to generate the "
                f"subnets automatically."
            ),
        )

    def cluster_subnet_ids(self) -> HclExpression | list[Any]:
        """Return the subnet IDs for the EKS network interfaces, preferring dedicated subnets."""
        order = (SubnetRole.CLUSTER, SubnetRole.PRIVATE, SubnetRole.PUBLIC, SubnetRole.NODE)
        side = self.first_tier(*order)
        assert side is not None  # a network without subnets was rejected earlier
        return side.ids(limit_cluster_zones(self.design))

    def egress_dependencies(self) -> list[HclExpression]:
        """Return the routes or endpoints that must exist before a node can reach AWS."""
        inside = has_private_nodes(self.design)
        node_roles = PRIVATE_SUBNET_ROLES if inside else (SubnetRole.PUBLIC,)
        roles = {str(role) for role in node_roles}
        made = [each.labels for each in self.blocks if each.kind == "resource"]
        start = "private" if inside else "public"
        routes = [name for kind, name in made if kind == "aws_route" and name.startswith(start)]
        found = [f"aws_route.{name}" for name in routes] or self.endpoints
        found += [
            f"{kind}.{name}"
            for kind, name in made
            if kind == "aws_route_table_association" and name in (*roles, "pods")
        ]
        return [HclExpression(each) for each in found]


def build_network(draft: ExportDraft) -> TerraformNetwork:
    """Generate the network of the design.

    Raises:
        ExportError: the VPC CIDR cannot be split, or an AZ lacks a required subnet.
    """
    found = TerraformNetwork(draft)
    design = draft.design
    planned = subnets(design)
    if not planned:
        raise ExportError(
            f"Cannot export: the VPC CIDR {design.network.vpc_cidr} (network.vpc_cidr) cannot be "
            f"split into subnets for the design's AZs ({len(zones_in_use(design))}).",
            hint="Use a larger IPv4 CIDR, such as a /16, or define the subnets in network.subnets.",
        )
    found.vpc_exists = not creates_vpc(design)
    found.sides = _group_subnets_by_role(planned)
    made = any(side.made for side in found.sides.values())
    if uses_ipv6(design) and found.vpc_exists and made:
        raise ExportError(
            "Cannot export: the design creates IPv6 subnets (network.subnets) in an existing "
            "VPC, but the VPC's free IPv6 CIDRs are unknown.",
            hint=(
                "Create the subnets separately and set their IDs in network.subnets, or remove "
                "network.vpc_id."
            ),
        )
    validate_pod_subnets(design)
    _add_vpc_blocks(found)
    found.blocks += _build_subnet_blocks(found)
    found.blocks += _build_public_routing(found)
    found.blocks += _build_private_routing(found)
    found.blocks += build_pod_subnet_blocks(draft, found.vpc)
    found.blocks += _build_vpc_endpoints(found)
    return found


def _group_subnets_by_role(planned: Sequence[PlannedSubnet]) -> dict[SubnetRole, SubnetTier]:
    sides: dict[SubnetRole, SubnetTier] = {}
    for subnet in planned:
        side = sides.setdefault(subnet.role, SubnetTier(subnet.role, {}, {}))
        kept = side.found if subnet.id else side.made
        key, number = subnet.zone, 1
        while key in kept:
            number += 1
            key = f"{subnet.zone}-{number}"
        kept[key] = subnet
    return sides


# The VPC and its subnets


def _add_vpc_blocks(found: TerraformNetwork) -> None:
    design = found.design
    wanted, name = design.network, {"Name": design.name}
    if found.vpc_exists:
        if record := build_network_record(design):
            kind, label = RECORD_ADDRESS.split(".")
            found.blocks.append(resource_block(kind, label, {"input": record}, RECORD_COMMENT))
        if wanted.vpc_id:
            found.vpc = found.draft.with_comment(wanted.vpc_id, "network.vpc_id", "")
        else:
            found.asked["vpc_id"] = "ID of the VPC that contains the existing subnets"
            found.vpc = HclExpression("var.vpc_id")
        return
    both = "The private API endpoint requires both DNS hostnames and DNS support."
    body = {
        "cidr_block": wanted.vpc_cidr,
        "assign_generated_ipv6_cidr_block": found.draft.with_comment(
            True, "network.ip_family", "IPv6 addresses for pods and Services. AWS assigns the /56."
        )
        if uses_ipv6(design)
        else None,
        "enable_dns_hostnames": found.draft.with_comment(
            wanted.vpc_dns_hostnames, "network.vpc_dns_hostnames", both
        ),
        "enable_dns_support": wanted.vpc_dns_resolution,
        "tags": name,
    }
    why = found.draft.with_comment("", "network.vpc_cidr", "")
    found.blocks.append(resource_block("aws_vpc", "this", body, why))
    if wanted.additional_vpc_cidrs:
        body = {
            "for_each": HclExpression(f"toset({_render_string_list(wanted.additional_vpc_cidrs)})"),
            "vpc_id": HclExpression("aws_vpc.this.id"),
            "cidr_block": _EACH,
        }
        found.blocks.append(resource_block("aws_vpc_ipv4_cidr_block_association", "more", body))
    body = {"vpc_id": found.vpc, "tags": name}
    if not omits_internet_gateway(design):
        found.blocks.append(resource_block("aws_internet_gateway", "this", body))
    if uses_ipv6(design):
        found.blocks.append(resource_block("aws_egress_only_internet_gateway", "this", body))


def _render_string_list(values: Sequence[str]) -> str:
    return f"[{', '.join(map(quote_string, values))}]"


def _build_subnet_blocks(found: TerraformNetwork) -> Iterator[TopLevelBlock]:
    """Yield the locals that map AZs to CIDRs, and the subnet resources that use them."""
    made = [side for side in found.sides.values() if side.made]
    if made:
        ranges: dict[str, Any] = {
            f"{side.role}_subnets": _subnet_cidrs_by_key(side) for side in made
        }
        letters = (
            "AZ names can map to different AZ IDs in each account. Compare AZ IDs to align "
            "accounts."
        )
        first = next(iter(ranges))
        ranges[first] = found.draft.with_comment(ranges[first], "placement.zones", letters)
        yield TopLevelBlock("locals", (), ranges)
    total = 0
    for side in made:
        yield _build_subnet_resource(found, side, total)
        total += len(side.made)


def _subnet_cidrs_by_key(side: SubnetTier) -> dict[str, Any]:
    if all(key == each.zone for key, each in side.made.items()):
        return {key: each.cidr for key, each in side.made.items()}
    return {key: {"zone": each.zone, "cidr": each.cidr} for key, each in side.made.items()}


def _build_subnet_resource(found: TerraformNetwork, side: SubnetTier, before: int) -> TopLevelBlock:
    design, name = found.design, f"{side.role}_subnets"
    plain = all(key == each.zone for key, each in side.made.items())
    open_nodes = side.role == SubnetRole.PUBLIC and not has_private_nodes(design)
    six = None
    if uses_ipv6(design):
        place = f"index(keys(local.{name}), each.key)"
        number = f"{before} + {place}" if before else place
        if list_node_only_zones(design):
            number = f"{_render_ipv6_numbers(found, side)}[each.key]"
        six = HclExpression(f"cidrsubnet(aws_vpc.this.ipv6_cidr_block, 8, {number})")
    body = {
        "for_each": HclExpression(f"local.{name}"),
        "vpc_id": found.vpc,
        "availability_zone": _EACH if plain else HclExpression("each.value.zone"),
        "cidr_block": HclExpression("each.value" if plain else "each.value.cidr"),
        "ipv6_cidr_block": six,
        "assign_ipv6_address_on_creation": True if six else None,
        "map_public_ip_on_launch": found.draft.with_comment(
            True, "network.node_subnets", "Nodes run in these public subnets."
        )
        if open_nodes
        else None,
        "tags": _build_subnet_tags(found, side.role),
        "depends_on": [HclExpression("aws_vpc_ipv4_cidr_block_association.more")]
        if design.network.additional_vpc_cidrs and not found.vpc_exists
        else None,
    }
    return resource_block("aws_subnet", str(side.role), body)


def _render_ipv6_numbers(found: TerraformNetwork, side: SubnetTier) -> str:
    """Return a map of each subnet's number. Those that were there before an AZ keep theirs."""
    made = [(tier, key) for tier in found.sides.values() for key in sorted(tier.made)]
    made.sort(key=lambda each: rank_added_zone(found.design, each[0].made[each[1]].zone))
    pairs = (f"{quote_string(key)} = {n}" for n, (tier, key) in enumerate(made) if tier is side)
    return f"{{ {', '.join(pairs)} }}"


def _build_subnet_tags(found: TerraformNetwork, role: SubnetRole) -> dict[str, Any]:
    """Return the subnet tags that load balancers and Karpenter use for discovery."""
    design, noted = found.design, found.draft.with_comment
    tags: dict[str, Any] = {
        "Name": interpolated_string(f"{design.name}-{role}-", _EACH),
        f"kubernetes.io/cluster/{design.name}": "owned",
    }
    if role == SubnetRole.PUBLIC:
        tags["kubernetes.io/role/elb"] = noted("1", "", "For internet-facing load balancers.")
    elif role == SubnetRole.PRIVATE:
        why = "For internal load balancers."
        tags["kubernetes.io/role/internal-elb"] = noted("1", "", why)
    nodes = PRIVATE_SUBNET_ROLES[:2] if has_private_nodes(design) else (SubnetRole.PUBLIC,)
    with_karpenter = uses_karpenter(design)
    has_node_class = uses_pod_node_class(design) or has_auto_mode_tags(design)
    if (with_karpenter or has_node_class) and role in nodes:
        tags[DISCOVERY_TAG] = noted(design.name, "", "Karpenter launches nodes in these subnets.")
    return tags


# Routing and egress


def _build_public_routing(found: TerraformNetwork) -> Iterator[TopLevelBlock]:
    side = found.sides.get(SubnetRole.PUBLIC)
    if side is None or not side.made:
        return
    gateway = HclExpression(f"{_GATEWAY}.id")
    if found.vpc_exists:
        found.asked["internet_gateway_id"] = "ID of the existing VPC's internet gateway"
        gateway = HclExpression("var.internet_gateway_id")
    table = HclExpression("aws_route_table.public.id")
    name = {"Name": f"{found.design.name}-public"}
    yield resource_block("aws_route_table", "public", {"vpc_id": found.vpc, "tags": name})
    yield resource_block(
        "aws_route",
        "public",
        {
            "route_table_id": table,
            "destination_cidr_block": _ANYWHERE,
            "gateway_id": gateway,
        },
    )
    if uses_ipv6(found.design):
        yield resource_block(
            "aws_route",
            "public_ipv6",
            {
                "route_table_id": table,
                "destination_ipv6_cidr_block": _ANYWHERE_6,
                "gateway_id": gateway,
            },
        )
    yield _build_route_table_association(side, table)


def _build_route_table_association(side: SubnetTier, table: HclExpression) -> TopLevelBlock:
    return resource_block(
        "aws_route_table_association",
        str(side.role),
        {
            "for_each": HclExpression(side.resource),
            "subnet_id": HclExpression("each.value.id"),
            "route_table_id": table,
        },
    )


def _build_private_routing(found: TerraformNetwork) -> Iterator[TopLevelBlock]:
    """Yield the NAT gateways, and one route table per AZ for all private subnets."""
    sides = [found.sides[role] for role in PRIVATE_SUBNET_ROLES if role in found.sides]
    sides = [side for side in sides if side.made]
    if not sides:
        return
    zones = deduplicate([each.zone for side in sides for each in side.made.values()])
    yield from _build_nat_gateways(found, zones)
    keyed = HclExpression(f"toset({_render_string_list(zones)})")
    name = {"Name": interpolated_string(f"{found.design.name}-private-", _EACH)}
    yield resource_block(
        "aws_route_table", "private", {"for_each": keyed, "vpc_id": found.vpc, "tags": name}
    )
    table = HclExpression("aws_route_table.private[each.key].id")
    if (gateway := _nat_gateway_id(found)) is not None:
        yield resource_block(
            "aws_route",
            "private",
            {
                "for_each": HclExpression("aws_route_table.private"),
                "route_table_id": HclExpression("each.value.id"),
                "destination_cidr_block": _ANYWHERE,
                "nat_gateway_id": gateway,
            },
        )
    if uses_ipv6(found.design):
        yield resource_block(
            "aws_route",
            "private_ipv6",
            {
                "for_each": HclExpression("aws_route_table.private"),
                "route_table_id": HclExpression("each.value.id"),
                "destination_ipv6_cidr_block": _ANYWHERE_6,
                "egress_only_gateway_id": HclExpression("aws_egress_only_internet_gateway.this.id"),
            },
        )
    for side in sides:
        plain = all(key == each.zone for key, each in side.made.items())
        of_zone = HclExpression("aws_route_table.private[each.value.availability_zone].id")
        yield _build_route_table_association(side, table if plain else of_zone)


def _effective_nat_mode(found: TerraformNetwork) -> NatMode:
    wanted = found.design.network.nat
    inside = has_private_nodes(found.design)
    return wanted.mode if inside and not wanted.gateway_id else NatMode.NONE


def _nat_gateway_id(found: TerraformNetwork) -> Any:
    """Return the NAT gateway ID for a private default route, or None if there is no NAT."""
    stated = found.design.network.nat.gateway_id
    if stated:
        why = "All AZs use this existing NAT gateway."
        return found.draft.with_comment(stated, "network.nat.gateway_id", why)
    match _effective_nat_mode(found):
        case NatMode.PER_ZONE:
            return HclExpression("aws_nat_gateway.this[each.key].id")
        case NatMode.SINGLE | NatMode.REGIONAL:
            return HclExpression("aws_nat_gateway.this.id")
        case _:
            return None


def _build_nat_gateways(found: TerraformNetwork, zones: Sequence[str]) -> Iterator[TopLevelBlock]:
    design, mode = found.design, _effective_nat_mode(found)
    if mode not in (NatMode.PER_ZONE, NatMode.SINGLE, NatMode.REGIONAL):
        return
    if mode == NatMode.SINGLE:
        zones = zones_in_use(design)[:1]
    attached = None if found.vpc_exists else [_GATEWAY]
    public = found.sides.get(SubnetRole.PUBLIC)
    if mode != NatMode.REGIONAL:
        missing = [zone for zone in zones if public is None or zone not in public.zones]
        if missing:
            raise ExportError(
                f"Cannot export: the NAT gateway (network.nat.mode) needs a public subnet in "
                f"{missing[0]}, but network.subnets has none there.",
                hint="Add a subnet with role: public, or set network.nat.mode to none.",
            )
    single = mode == NatMode.SINGLE
    address = interpolated_string(f"{design.name}-nat-", _EACH)
    yield resource_block(
        "aws_eip",
        "nat",
        {
            "for_each": None if single else HclExpression(f"toset({_render_string_list(zones)})"),
            "domain": "vpc",
            "tags": {"Name": f"{design.name}-nat" if single else address},
            "depends_on": attached,
        },
    )
    if mode == NatMode.REGIONAL:
        yield _build_regional_nat_gateway(found, attached)
        return
    assert public is not None  # checked above
    subnet = public.ids(zones[:1]) if single else public.ids_for_each_zone(zones)
    first = subnet[0] if isinstance(subnet, list) else HclExpression(f"{subnet}[0]")
    why = (
        "One NAT gateway serves all AZs. If its AZ fails, all AZs lose egress."
        if single
        else "One NAT gateway per AZ, so no AZ depends on another for egress."
    )
    yield resource_block(
        "aws_nat_gateway",
        "this",
        {
            "for_each": None if single else HclExpression("aws_eip.nat"),
            "subnet_id": first,
            "allocation_id": HclExpression("aws_eip.nat.id" if single else "each.value.id"),
            "tags": {
                "Name": design.name if single else interpolated_string(f"{design.name}-", _EACH)
            },
            "depends_on": attached,
        },
        found.draft.with_comment("", "network.nat.mode", why),
    )


def _build_regional_nat_gateway(
    found: TerraformNetwork, attached: list[HclExpression] | None
) -> TopLevelBlock:
    why = "One regional NAT gateway spans all AZs, with an Elastic IP in each."
    zones = NestedBlock(
        for_each=HclExpression("aws_eip.nat"),
        content=NestedBlock(
            availability_zone=HclExpression("availability_zone_address.key"),
            allocation_ids=[HclExpression("availability_zone_address.value.id")],
        ),
    )
    body = {
        "vpc_id": found.vpc,
        "availability_mode": "regional",
        "tags": {"Name": found.design.name},
        'dynamic "availability_zone_address"': zones,
        "depends_on": attached,
    }
    return resource_block(
        "aws_nat_gateway", "this", body, found.draft.with_comment("", "network.nat.mode", why)
    )


# Endpoints


def _build_vpc_endpoints(found: TerraformNetwork) -> Iterator[TopLevelBlock]:
    design = found.design
    region = design.placement.region
    tables = [
        HclExpression(f"[for table in aws_route_table.{name} : table.id]")
        if name == "private"
        else HclExpression("[aws_route_table.public.id]")
        for kind, name in (each.labels for each in found.blocks if each.kind == "resource")
        if kind == "aws_route_table"
    ]
    wanted = list_created_endpoints(design)
    gateways = [name for name in wanted if name in GATEWAY_ENDPOINTS]
    others = [name for name in wanted if name not in GATEWAY_ENDPOINTS]
    if gateways:
        every = f"concat({', '.join(tables)})" if len(tables) > 1 else tables[0]
        why = "Gateway endpoints are free and keep container image downloads off the NAT gateways."
        found.endpoints.append("aws_vpc_endpoint.gateway")
        yield resource_block(
            "aws_vpc_endpoint",
            "gateway",
            {
                "for_each": HclExpression(f"toset({_render_string_list(gateways)})"),
                "vpc_id": found.vpc,
                "vpc_endpoint_type": "Gateway",
                "service_name": interpolated_string(f"com.amazonaws.{region}.", _EACH),
                "route_table_ids": HclExpression(every),
                "tags": {"Name": interpolated_string(f"{design.name}-", _EACH)},
            },
            found.draft.with_comment("", "network.endpoints", why),
        )
    if others:
        yield from _build_interface_endpoints(found, others)


def _build_interface_endpoints(
    found: TerraformNetwork, services: Sequence[str]
) -> Iterator[TopLevelBlock]:
    design = found.design
    ranges = list_endpoint_client_cidrs(design)
    yield resource_block(
        "aws_security_group",
        "endpoints",
        {
            "name_prefix": f"{design.name}-endpoints-",
            "description": f"Who reaches AWS by the endpoints of {design.name}",
            "vpc_id": found.vpc,
            "tags": {"Name": f"{design.name}-endpoints"},
            "lifecycle": NestedBlock(create_before_destroy=True),
        },
    )
    yield resource_block(
        "aws_vpc_security_group_ingress_rule",
        "endpoints",
        {
            "for_each": HclExpression(f"toset({_render_string_list(ranges)})"),
            "security_group_id": HclExpression("aws_security_group.endpoints.id"),
            "description": "HTTPS from inside the VPC",
            "ip_protocol": "tcp",
            "from_port": 443,
            "to_port": 443,
            "cidr_ipv4": _EACH,
        },
    )
    found.endpoints.append("aws_vpc_endpoint.interface")
    yield resource_block(
        "aws_vpc_endpoint",
        "interface",
        {
            "for_each": HclExpression(f"toset({_render_string_list(services)})"),
            "vpc_id": found.vpc,
            "vpc_endpoint_type": "Interface",
            "service_name": interpolated_string(f"com.amazonaws.{design.placement.region}.", _EACH),
            "subnet_ids": _endpoint_subnet_ids(found),
            "security_group_ids": [HclExpression("aws_security_group.endpoints.id")],
            "private_dns_enabled": True,
            "tags": {"Name": interpolated_string(f"{design.name}-", _EACH)},
        },
        found.draft.with_comment(
            "", "network.endpoints", "Interface endpoints are billed per hour in each AZ."
        ),
    )


def _endpoint_subnet_ids(found: TerraformNetwork) -> Any:
    """Return one subnet ID per AZ for the interface endpoints, preferring private subnets."""
    zones = zones_in_use(found.design)
    order = (SubnetRole.PRIVATE, SubnetRole.NODE, SubnetRole.CLUSTER, SubnetRole.PUBLIC)
    side = found.first_tier(*order)
    if side is not None and side.is_keyed_by_zone and set(side.zones) == set(zones):
        return side.ids()
    ids: list[Any] = []
    for zone in zones:
        here = [found.sides[role] for role in order if role in found.sides]
        first = next((each for each in here if zone in each.zones), None)
        if first is None:
            raise ExportError(
                f"Cannot export: VPC endpoints need a subnet in every AZ, but network.subnets has "
                f"none in {zone}.",
                hint=(
                    f"Add a subnet in {zone}, or remove network.subnets to generate the subnets "
                    f"automatically."
                ),
            )
        ids += list(first.ids((zone,)))[:1]
    return ids
