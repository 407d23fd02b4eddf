"""Build the VPC, subnets, gateways, routes and endpoints of a template.

CIDRs and AZs come from the plan, so the template always matches the cost estimate. In an existing
VPC, only the resources that have no ID in the design are created.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Final

from advisor.errors import ExportError
from advisor.formats.aws.writing.network.flow_logs import build_flow_log_resources
from advisor.formats.aws.writing.network.vpc import (
    PRIVATE_SUBNET_ROLES,
    creates_vpc,
    list_created_endpoints,
)
from advisor.formats.aws.writing.nodes.auto_mode_tags import has_auto_mode_tags
from advisor.formats.aws.writing.nodes.karpenter import DISCOVERY_TAG
from advisor.formats.aws.writing.pod_networking import (
    POD_CIDR_COMMENT,
    build_pod_subnet_tags,
    find_node_subnet,
    list_endpoint_client_cidrs,
    validate_pod_subnets,
)
from advisor.formats.aws.writing.stacks.intrinsics import (
    Value,
    build_cfn_resource,
    get_att,
    join,
    ref,
    select,
    sub,
    to_logical_id,
)
from advisor.formats.aws.writing.stacks.template import (
    reserve_logical_id,
    to_stack_name,
    to_tag_list,
)
from advisor.formats.exporting.draft import ExportDraft
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import PodSubnet
from advisor.model.vocabulary import (
    IpFamily,
    NatMode,
    NodeSubnets,
    SubnetRole,
    Tool,
)
from advisor.plan.layout import PlannedSubnet, deduplicate, subnets, zones_in_use
from advisor.plan.network.eks_subnets import rank_added_zone
from advisor.plan.network.pod_subnets import (
    get_added_pod_cidr,
    list_new_pod_subnets,
    uses_pod_node_class,
)
from advisor.plan.network.vpc_resources import GATEWAY_ENDPOINTS
from advisor.plan.provisioning import nat_zones, omits_internet_gateway, with_provisioner

VPC: Final = "Vpc"
GATEWAY_PARAMETER: Final = "InternetGatewayId"
VPC_PARAMETER: Final = "VpcId"
POD_CIDR: Final = "PodCidr"


@dataclass(frozen=True, slots=True)
class TemplateSubnet:
    """A subnet with its AZ, role and reference in the template."""

    zone: str
    role: SubnetRole
    id: Value
    """A ``Ref`` to a new subnet, or the ID of an existing one."""
    name: str | None = None
    """The logical ID, or ``None`` for an existing subnet."""
    cidr: str = ""


def map_az_suffixes(design: Design) -> dict[str, str]:
    """Map each AZ to its suffix in logical IDs: its letter, or its full name if ambiguous."""
    zones = zones_in_use(design)
    letters = [zone[-1] for zone in zones]
    return {
        zone: letter.upper() if letters.count(letter) == 1 else to_logical_id(zone)
        for zone, letter in zip(zones, letters, strict=True)
    }


def name_pod_subnets(design: Design) -> dict[PodSubnet, str]:
    """Return the logical ID of each new pod subnet."""
    suffixes, taken = map_az_suffixes(design), set[str]()
    return {
        subnet: reserve_logical_id(
            to_logical_id("pod-subnet", suffixes.get(subnet.zone, subnet.zone)), taken
        )
        for subnet in list_new_pod_subnets(design)
    }


def name_subnets(design: Design) -> Iterator[tuple[PlannedSubnet, str | None]]:
    """Yield each of the other subnets with its logical ID, or with None if it exists."""
    suffixes, taken = map_az_suffixes(design), set[str]()
    for subnet in subnets(design):
        name = to_logical_id(subnet.role, "subnet", suffixes.get(subnet.zone, subnet.zone))
        yield subnet, None if subnet.id else reserve_logical_id(name, taken)


def get_network_stack_name(design: Design) -> str:
    """Return the name of the stack that is deployed before the cluster, if there is one."""
    return to_stack_name(f"{design.name}-network")


def get_export_name(design: Design, output: str) -> str:
    """Return the name under which that stack exports an output."""
    return f"{get_network_stack_name(design)}:{output}"


def refer_to_pod_subnet(design: Design, name: str) -> Value:
    """Return the ID of a new pod subnet, for the template of the cluster."""
    return ref(name) if creates_vpc(design) else {"Fn::ImportValue": get_export_name(design, name)}


def build_pod_subnets(
    draft: ExportDraft, vpc: Value, zones: Mapping[str, Value], cidr_blocks: list[str]
) -> dict[str, Value]:
    """Build the secondary CIDR and the new pod subnets, which wait for it and ``cidr_blocks``."""
    design, resources = draft.design, dict[str, Value]()
    if cidr := get_added_pod_cidr(design):
        block = build_cfn_resource("AWS::EC2::VPCCidrBlock", {"VpcId": vpc, "CidrBlock": cidr})
        resources[POD_CIDR] = draft.with_comment(block, "network.pod_vpc_cidr", POD_CIDR_COMMENT)
        cidr_blocks = [*cidr_blocks, POD_CIDR]
    for subnet, name in name_pod_subnets(design).items():
        tags = {"Name": f"{design.name}-pods-{subnet.zone}", **build_pod_subnet_tags(design)}
        properties = {
            "VpcId": vpc,
            "AvailabilityZone": zones.get(subnet.zone, subnet.zone),
            "CidrBlock": subnet.cidr,
            "Tags": to_tag_list(tags),
        }
        resources[name] = build_cfn_resource("AWS::EC2::Subnet", properties, depends_on=cidr_blocks)
    return resources


class VpcBuilder:
    """Single-use builder for the VPC and its subnets."""

    def __init__(self, draft: ExportDraft) -> None:
        self.draft, self.design = draft, draft.design
        self.resources: dict[str, Value] = {}
        self.parameters: dict[str, Value] = {}
        self.planned = _require_planned_subnets(self.design)
        self.words = map_az_suffixes(self.design) | {
            s.zone: to_logical_id(s.zone)
            for s in self.planned
            if s.zone not in zones_in_use(self.design)
        }
        self.zones = {zone: self._add_az_parameter(zone) for zone in self.words}
        self.new_vpc = creates_vpc(self.design)
        self.six = self.design.network.ip_family == IpFamily.IPV6
        self.vpc: Value = self._resolve_vpc_id()
        self.routes: dict[str, str] = {}
        self.public_route: str | None = None

    def _add_az_parameter(self, zone: str) -> Value:
        name = f"Zone{self.words[zone]}"
        found = {
            "Type": "AWS::EC2::AvailabilityZone::Name",
            "Default": zone,
            "Description": (
                "Availability Zone for subnets. AZ names can map to different AZ IDs in each "
                "account"
            ),
        }
        self.parameters[name] = self.draft.with_comment(found, "placement.zones", "")
        return ref(name)

    # --- the VPC ---------------------------------------------------------------------------------

    def _resolve_vpc_id(self) -> Value:
        stated = self.design.network.vpc_id
        if self.new_vpc:
            return ref(VPC)
        if stated:
            return self.draft.with_comment(stated, "network.vpc_id", "Existing VPC.")
        self.parameters[VPC_PARAMETER] = {
            "Type": "AWS::EC2::VPC::Id",
            "Description": "ID of the VPC that contains the existing subnets",
        }
        return ref(VPC_PARAMETER)

    def _build_name_tags(self, what: str, zone: str = "", **more: Value) -> list[dict[str, Value]]:
        name = f"{self.design.name}-{what}"
        return to_tag_list(
            {"Name": sub(f"{name}-${{Zone{self.words[zone]}}}") if zone else name, **more}
        )

    def _add_vpc(self) -> None:
        wanted = self.design.network
        self.resources[VPC] = self.draft.with_comment(
            build_cfn_resource(
                "AWS::EC2::VPC",
                {
                    "CidrBlock": wanted.vpc_cidr,
                    "EnableDnsHostnames": wanted.vpc_dns_hostnames,
                    "EnableDnsSupport": wanted.vpc_dns_resolution,
                    "Tags": self._build_name_tags("vpc"),
                },
            ),
            "network.vpc_cidr",
            "Dedicated VPC for the cluster.",
        )
        if not omits_internet_gateway(self.design):
            self._add_internet_gateway()
        for number, cidr in enumerate(wanted.additional_vpc_cidrs, 2):
            properties = {"VpcId": self.vpc, "CidrBlock": cidr}
            self.resources[f"VpcRange{number}"] = build_cfn_resource(
                "AWS::EC2::VPCCidrBlock", properties
            )
        if self.six:
            self._add_ipv6_resources()

    def _add_internet_gateway(self) -> None:
        self.resources["InternetGateway"] = build_cfn_resource(
            "AWS::EC2::InternetGateway", {"Tags": self._build_name_tags("igw")}
        )
        self.resources["InternetGatewayAttachment"] = build_cfn_resource(
            "AWS::EC2::VPCGatewayAttachment",
            {"VpcId": self.vpc, "InternetGatewayId": ref("InternetGateway")},
        )

    def _add_ipv6_resources(self) -> None:
        properties = {"VpcId": self.vpc, "AmazonProvidedIpv6CidrBlock": True}
        self.resources["VpcIpv6Range"] = self.draft.with_comment(
            build_cfn_resource("AWS::EC2::VPCCidrBlock", properties),
            "network.ip_family",
            "IPv6 addresses for pods and Services. AWS assigns the /56.",
        )
        self.resources["EgressOnlyGateway"] = build_cfn_resource(
            "AWS::EC2::EgressOnlyInternetGateway", {"VpcId": self.vpc}
        )

    # --- subnets ---------------------------------------------------------------------------------

    def _list_subnets(self) -> Iterator[TemplateSubnet]:
        for subnet, name in name_subnets(self.design):
            if name is None:
                found = self.draft.with_comment(
                    subnet.id, "network.subnets", f"Existing subnet in {subnet.zone}."
                )
                yield TemplateSubnet(subnet.zone, subnet.role, found, None, subnet.cidr)
                continue
            yield TemplateSubnet(subnet.zone, subnet.role, ref(name), name, subnet.cidr)

    def _build_subnet(self, number: int, place: TemplateSubnet) -> Value:
        if self.six and not self.new_vpc:
            raise ExportError(
                "Cannot create IPv6 subnets in an existing VPC (network.subnets): the VPC's free "
                "IPv6 CIDRs are unknown.",
                hint=(
                    "Create the subnets separately and set their IDs in network.subnets, or "
                    "remove network.vpc_id."
                ),
            )
        public = place.role == SubnetRole.PUBLIC
        nodes_here = public and self.design.network.node_subnets == NodeSubnets.PUBLIC
        original = sum(not rank_added_zone(self.design, each.zone) for each in self.planned)
        count = max(original, number + 1)
        ranges = {"Fn::Cidr": [select(0, get_att(VPC, "Ipv6CidrBlocks")), count, 64]}
        return build_cfn_resource(
            "AWS::EC2::Subnet",
            {
                "VpcId": self.vpc,
                "AvailabilityZone": self.zones[place.zone],
                "CidrBlock": place.cidr,
                "Ipv6CidrBlock": select(number, ranges) if self.six else None,
                "AssignIpv6AddressOnCreation": True if self.six else None,
                "MapPublicIpOnLaunch": True if nodes_here else None,
                "Tags": self._build_name_tags(
                    str(place.role), place.zone, **self._build_discovery_tags(place)
                ),
            },
            depends_on=self._list_cidr_block_resources(),
        )

    def _list_cidr_block_resources(self) -> list[str]:
        names = ("VpcIpv6Range", *(name for name in self.resources if name.startswith("VpcRange")))
        return [name for name in names if name in self.resources]

    def _build_discovery_tags(self, place: TemplateSubnet) -> dict[str, Value]:
        """Build the tags that load balancer controllers and Karpenter use to discover subnets."""
        found: dict[str, Value] = {f"kubernetes.io/cluster/{self.design.name}": "owned"}
        if place.role == SubnetRole.PUBLIC:
            found["kubernetes.io/role/elb"] = "1"
        elif place.role == SubnetRole.PRIVATE:
            found["kubernetes.io/role/internal-elb"] = "1"
        with_karpenter = uses_karpenter(self.design)
        has_node_class = uses_pod_node_class(self.design) or has_auto_mode_tags(self.design)
        if (with_karpenter or has_node_class) and self._holds_nodes(place):
            found[DISCOVERY_TAG] = self.design.name
        return found

    def _holds_nodes(self, place: TemplateSubnet) -> bool:
        if self.design.network.node_subnets == NodeSubnets.PUBLIC:
            return place.role == SubnetRole.PUBLIC
        return place.role in (SubnetRole.PRIVATE, SubnetRole.NODE)

    def _get_gateway_dependency(self) -> list[str]:
        return ["InternetGatewayAttachment"] if self.new_vpc else []


def _require_planned_subnets(design: Design) -> tuple[PlannedSubnet, ...]:
    """Return the planned subnets, or raise ``ExportError`` if the VPC CIDR is too small."""
    planned = subnets(design)
    if not planned:
        raise ExportError(
            f"Cannot split {design.network.vpc_cidr} (network.vpc_cidr) into subnets for the "
            f"design's Availability Zones ({len(zones_in_use(design))} in use).",
            hint="Use a larger IPv4 CIDR, such as a /16, or list the subnets in network.subnets.",
        )
    return planned


_ANYWHERE: Final = "0.0.0.0/0"
_ANYWHERE_6: Final = "::/0"


class EgressBuilder(VpcBuilder):
    """Extends the VPC builder with gateways and routes."""

    # --- egress ---

    def _add_nat_gateways(self, places: tuple[TemplateSubnet, ...]) -> dict[str | None, Value]:
        """Build the NAT gateways for new private subnets, keyed by AZ (``None`` for all AZs)."""
        wanted = self.design.network.nat
        inside = [p.zone for p in places if p.role in PRIVATE_SUBNET_ROLES and p.name]
        if not inside:
            return {}
        if wanted.gateway_id:
            reason = "All AZs use this existing NAT gateway."
            return {
                None: self.draft.with_comment(wanted.gateway_id, "network.nat.gateway_id", reason)
            }
        zones = nat_zones(with_provisioner(Tool.CLOUDFORMATION, self.design))
        if zones == (None,):
            return {None: self._add_regional_nat_gateway()}
        found: dict[str | None, Value] = {}
        for i, zone in enumerate(zones):
            if zone in inside or wanted.mode == NatMode.SINGLE:
                gateway = self._add_zonal_nat_gateway(str(zone), places, first=i == 0)
                found[None if wanted.mode == NatMode.SINGLE else zone] = gateway
        return found

    def _add_zonal_nat_gateway(
        self, zone: str, places: tuple[TemplateSubnet, ...], *, first: bool
    ) -> Value:
        where = next((p for p in places if p.zone == zone and p.role == SubnetRole.PUBLIC), None)
        if where is None:
            raise ExportError(
                f"A NAT gateway (network.nat.mode) needs a public subnet in {zone}, and "
                "network.subnets lists none.",
                hint="Add a subnet with role: public, or set network.nat.mode to none.",
            )
        name = f"Nat{self.words[zone]}"
        self._add_elastic_ip(f"{name}Address", zone)
        properties = {
            "SubnetId": where.id,
            "AllocationId": get_att(f"{name}Address", "AllocationId"),
            "Tags": self._build_name_tags("nat", zone),
        }
        made = build_cfn_resource(
            "AWS::EC2::NatGateway", properties, depends_on=self._get_gateway_dependency()
        )
        single = self.design.network.nat.mode == NatMode.SINGLE
        reason = (
            "Single NAT gateway: if its AZ fails, all AZs lose internet egress."
            if single
            else "One NAT gateway per AZ, so egress does not depend on another AZ."
        )
        self.resources[name] = (
            self.draft.with_comment(made, "network.nat.mode", reason) if first else made
        )
        return ref(name)

    def _add_regional_nat_gateway(self) -> Value:
        addresses = []
        for zone in zones_in_use(self.design):
            name = f"Nat{self.words[zone]}Address"
            self._add_elastic_ip(name, zone)
            addresses.append(
                {
                    "AvailabilityZone": self.zones[zone],
                    "AllocationIds": [get_att(name, "AllocationId")],
                }
            )
        properties = {
            "VpcId": self.vpc,
            "AvailabilityMode": "regional",
            "AvailabilityZoneAddresses": addresses,
            "Tags": self._build_name_tags("nat"),
        }
        self.resources["NatRegional"] = self.draft.with_comment(
            build_cfn_resource(
                "AWS::EC2::NatGateway", properties, depends_on=self._get_gateway_dependency()
            ),
            "network.nat.mode",
            "Regional NAT gateway with an Elastic IP in each AZ.",
        )
        return ref("NatRegional")

    def _add_elastic_ip(self, name: str, zone: str) -> None:
        self.resources[name] = build_cfn_resource(
            "AWS::EC2::EIP",
            {"Domain": "vpc", "Tags": self._build_name_tags("nat", zone)},
            depends_on=self._get_gateway_dependency(),
        )

    # --- routes ----------------------------------------------------------------------------------

    def _add_public_routes(self, places: tuple[TemplateSubnet, ...]) -> Iterator[str]:
        made = [p for p in places if p.role == SubnetRole.PUBLIC and p.name]
        if not made:
            return
        table = "PublicRouteTable"
        self._add_route_table(table, "public")
        self.public_route = "PublicDefaultRoute"
        self._add_route(
            self.public_route, table, _ANYWHERE, GatewayId=self._resolve_internet_gateway()
        )
        if self.six:
            gateway = self._resolve_internet_gateway()
            self._add_route("PublicDefaultRouteIpv6", table, _ANYWHERE_6, GatewayId=gateway)
        for place in made:
            self._associate_route_table(place, table)
        yield table

    def _resolve_internet_gateway(self) -> Value:
        if self.new_vpc:
            return ref("InternetGateway")
        self.parameters[GATEWAY_PARAMETER] = {
            "Type": "String",
            "AllowedPattern": "igw-[0-9a-f]+",
            "Description": "ID of the existing VPC's internet gateway",
        }
        return ref(GATEWAY_PARAMETER)

    def _add_private_routes(
        self, places: tuple[TemplateSubnet, ...], gateways: dict[str | None, Value]
    ) -> Iterator[str]:
        made = [p for p in places if p.role in PRIVATE_SUBNET_ROLES and p.name]
        for zone in deduplicate([p.zone for p in made]):
            table = f"PrivateRouteTable{self.words[zone]}"
            self._add_route_table(table, "private", zone)
            gateway = gateways.get(zone) or gateways.get(None)
            if gateway is not None:
                name = f"PrivateDefaultRoute{self.words[zone]}"
                self._add_route(name, table, _ANYWHERE, NatGatewayId=gateway)
                self.routes[zone] = name
            if self.six:
                name = f"PrivateDefaultRoute{self.words[zone]}Ipv6"
                gateway = ref("EgressOnlyGateway")
                self._add_route(name, table, _ANYWHERE_6, EgressOnlyInternetGatewayId=gateway)
                self.routes.setdefault(zone, name)
            for place in made:
                if place.zone == zone:
                    self._associate_route_table(place, table)
            yield table

    def _add_route_table(self, name: str, what: str, zone: str = "") -> None:
        properties = {"VpcId": self.vpc, "Tags": self._build_name_tags(what, zone)}
        self.resources[name] = build_cfn_resource("AWS::EC2::RouteTable", properties)

    def _add_route(self, name: str, table: str, destination: str, **target: Value) -> None:
        six = destination == _ANYWHERE_6
        key = "DestinationIpv6CidrBlock" if six else "DestinationCidrBlock"
        properties = {"RouteTableId": ref(table), key: destination, **target}
        attached = self._get_gateway_dependency() if "GatewayId" in target else []
        self.resources[name] = build_cfn_resource(
            "AWS::EC2::Route", properties, depends_on=attached
        )

    def _associate_route_table(self, place: TemplateSubnet, table: str) -> None:
        properties = {"SubnetId": place.id, "RouteTableId": ref(table)}
        self.resources[f"{place.name}Routes"] = build_cfn_resource(
            "AWS::EC2::SubnetRouteTableAssociation", properties
        )


@dataclass(frozen=True, slots=True)
class TemplateNetwork:
    """The template's network resources, and the references that other resources need."""

    vpc: Value
    places: tuple[TemplateSubnet, ...]
    resources: dict[str, Value]
    parameters: dict[str, Value]
    outputs: dict[str, Value]
    routes: dict[str, str]
    """Logical ID of each AZ's private default route, which nodes depend on."""
    public_route: str | None
    """Logical ID of the public default route."""
    endpoints: tuple[str, ...]
    """Logical IDs of the VPC endpoints, which nodes depend on if there is no NAT gateway."""
    zones: dict[str, Value]
    """The parameter reference for each AZ. AZ names map differently in each account."""
    pod_routes: tuple[str, ...]
    """Logical IDs of the route table associations of the pod subnets."""

    def select_subnets(self, *roles: SubnetRole, zones: tuple[str, ...] = ()) -> list[Value]:
        """Return the subnets with one of ``roles``, optionally limited to ``zones``."""
        return [p.id for p in self.places if p.role in roles and (not zones or p.zone in zones)]

    def list_egress_dependencies(self, zones: tuple[str, ...], *, private: bool) -> list[str]:
        """Return the resources that an instance in ``zones`` needs to reach AWS APIs."""
        roles = PRIVATE_SUBNET_ROLES if private else (SubnetRole.PUBLIC,)
        here = [p for p in self.places if p.name and p.role in roles and p.zone in zones]
        if private:
            found = [self.routes[zone] for zone in zones if zone in self.routes]
        else:
            found = [self.public_route] if self.public_route else []
        associations = [*(f"{p.name}Routes" for p in here), *self.pod_routes]
        return [*dict.fromkeys(found or self.endpoints), *associations]


def build_network(draft: ExportDraft) -> TemplateNetwork:
    """Build the network resources for the design.

    Raises:
        ExportError: the VPC CIDR is too small, an AZ has no subnet for its NAT gateway, or an IPv6
        subnet would have to be created in an existing VPC.
    """
    validate_pod_subnets(draft.design)
    return _NetworkBuilder(draft).build()


class _NetworkBuilder(EgressBuilder):
    """Adds VPC endpoints and outputs, and assembles the complete network."""

    def build(self) -> TemplateNetwork:
        if self.new_vpc:
            self._add_vpc()
        places = tuple(self._list_subnets())
        numbered = enumerate(sorted(places, key=lambda p: rank_added_zone(self.design, p.zone)))
        self.resources |= {p.name: self._build_subnet(i, p) for i, p in numbered if p.name}
        gateways = self._add_nat_gateways(places)
        tables = [*self._add_public_routes(places), *self._add_private_routes(places, gateways)]
        pod_routes = tuple(self._add_pod_subnets())
        endpoints = tuple(self._add_vpc_endpoints(places, tables))
        self.resources |= build_flow_log_resources(self.draft, self.vpc)
        return TemplateNetwork(
            self.vpc,
            places,
            self.resources,
            self.parameters,
            self._build_outputs(places),
            self.routes,
            self.public_route,
            endpoints,
            self.zones,
            pod_routes,
        )

    def _add_pod_subnets(self) -> Iterator[str]:
        """Add the pod subnets of a new VPC, and route those that share a new route table."""
        if self.new_vpc:
            blocks = self._list_cidr_block_resources()
            self.resources |= build_pod_subnets(self.draft, self.vpc, self.zones, blocks)
        for subnet, name in name_pod_subnets(self.design).items():
            nodes = find_node_subnet(self.design, subnet.zone)
            if nodes.id is None:
                private = f"PrivateRouteTable{self.words[subnet.zone]}"
                table = "PublicRouteTable" if nodes.role == SubnetRole.PUBLIC else private
                subnet_id = refer_to_pod_subnet(self.design, name)
                self._associate_route_table(
                    TemplateSubnet(subnet.zone, nodes.role, subnet_id, name), table
                )
                yield f"{name}Routes"

    # --- endpoints -------------------------------------------------------------------------------

    def _add_vpc_endpoints(
        self, places: tuple[TemplateSubnet, ...], tables: list[str]
    ) -> Iterator[str]:
        first = True
        for service in list_created_endpoints(self.design):
            gateway = service in GATEWAY_ENDPOINTS
            name = to_logical_id("endpoint", service)
            made = self._build_gateway_endpoint(service, tables) if gateway else None
            found = made or self._build_interface_endpoint(service, places)
            reason = (
                "Private access to AWS services. Gateway endpoints are free; interface endpoints "
                "are not."
            )
            self.resources[name] = (
                self.draft.with_comment(found, "network.endpoints", reason) if first else found
            )
            first = False
            yield name

    def _build_service_name(self, service: str) -> dict[str, Any]:
        return sub(f"com.amazonaws.${{AWS::Region}}.{service}")

    def _build_gateway_endpoint(self, service: str, tables: list[str]) -> dict[str, Any]:
        return build_cfn_resource(
            "AWS::EC2::VPCEndpoint",
            {
                "VpcEndpointType": "Gateway",
                "ServiceName": self._build_service_name(service),
                "VpcId": self.vpc,
                "RouteTableIds": [ref(table) for table in tables],
            },
        )

    def _build_interface_endpoint(
        self, service: str, places: tuple[TemplateSubnet, ...]
    ) -> dict[str, Any]:
        self._add_endpoint_security_group()
        return build_cfn_resource(
            "AWS::EC2::VPCEndpoint",
            {
                "VpcEndpointType": "Interface",
                "ServiceName": self._build_service_name(service),
                "VpcId": self.vpc,
                "PrivateDnsEnabled": True,
                "SubnetIds": [
                    _select_endpoint_subnet(z, places) for z in zones_in_use(self.design)
                ],
                "SecurityGroupIds": [get_att("EndpointSecurityGroup", "GroupId")],
            },
        )

    def _add_endpoint_security_group(self) -> None:
        self.resources["EndpointSecurityGroup"] = build_cfn_resource(
            "AWS::EC2::SecurityGroup",
            {
                "GroupDescription": f"Who reaches AWS by the endpoints of {self.design.name}",
                "VpcId": self.vpc,
                "SecurityGroupIngress": [
                    {
                        "IpProtocol": "tcp",
                        "FromPort": 443,
                        "ToPort": 443,
                        "CidrIp": cidr,
                        "Description": "HTTPS from inside the VPC",
                    }
                    for cidr in list_endpoint_client_cidrs(self.design)
                ],
                "Tags": self._build_name_tags("endpoints"),
            },
        )

    # --- outputs ---

    def _build_outputs(self, places: tuple[TemplateSubnet, ...]) -> dict[str, Value]:
        found: dict[str, Value] = {"VpcId": {"Value": self.vpc}}
        for role, name in ((SubnetRole.PRIVATE, "Private"), (SubnetRole.PUBLIC, "Public")):
            ids = [p.id for p in places if p.role == role]
            if ids:
                found[f"{name}SubnetIds"] = {"Value": join(",", ids)}
        return found


def _select_endpoint_subnet(zone: str, places: tuple[TemplateSubnet, ...]) -> Value:
    """Select the subnet for an interface endpoint in ``zone``, preferring a private one."""
    order = (SubnetRole.PRIVATE, SubnetRole.NODE, SubnetRole.CLUSTER, SubnetRole.PUBLIC)
    here = sorted((p for p in places if p.zone == zone), key=lambda p: order.index(p.role))
    if not here:
        raise ExportError(
            f"VPC endpoints need a subnet in every AZ, but network.subnets has none in {zone}.",
            hint=(
                f"Add a subnet in {zone}, or remove network.subnets to allocate subnets "
                f"automatically."
            ),
        )
    return here[0].id
