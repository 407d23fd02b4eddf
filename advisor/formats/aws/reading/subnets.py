"""Read the subnets, with their AZs and roles."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import (
    SUBNET_ID,
    ImportedNetworkLayout,
    ImportedSubnet,
    ResourceImport,
    list_subnet_keys,
)
from advisor.formats.aws.reading.pod_subnets import PodSubnetSelector, find_pod_subnets
from advisor.formats.aws.reading.routes import SubnetRoutes
from advisor.formats.aws.reading.zones import AzNameResolver, read_region
from advisor.formats.aws.resource_types import (
    SUBNET,
    VPC,
)
from advisor.formats.aws.resources import AwsResource
from advisor.formats.import_result import Place, ValueOrigin
from advisor.formats.reader_context import (
    allocate_placeholder_cidrs,
    matches_default_subnet_layout,
    parse_cidr,
)
from advisor.model.values.zone_names import list_zone_names
from advisor.model.vocabulary import SubnetRole

INTERNAL: Final = "kubernetes.io/role/internal-elb"
EXTERNAL: Final = "kubernetes.io/role/elb"
_ASSUMED_AZ_COUNT: Final = 3


class SubnetUse:
    """The keys of the subnets that the cluster and its nodes reference."""

    def __init__(
        self, cluster: Sequence[PropertyValue], nodes: Sequence[tuple[PropertyValue, str]]
    ) -> None:
        self.cluster = [key for node in cluster for key in list_subnet_keys(node)]
        self.nodes = [key for node, _ in nodes for key in list_subnet_keys(node)]
        self.places: dict[str, Place] = {}
        self.named_zone: dict[str, str] = {}
        self.public: list[str] = []
        """IDs of existing subnets that the outputs identify as public."""
        for node, name in [*((node, "") for node in cluster), *nodes]:
            for key in list_subnet_keys(node):
                self.places.setdefault(key, node.stated)
                if name:
                    self.named_zone.setdefault(key, name)


def read_network_layout(
    context: ResourceImport,
    use: SubnetUse,
    routes: SubnetRoutes,
    selector: PodSubnetSelector | None = None,
) -> None:
    """Read the region, AZs and subnets into ``context.layout``."""
    region = read_region(context)
    is_known = context.record.readings[-1].how is not ValueOrigin.ASSUMED
    context.resources.set_region(region)
    created = context.resources.find_by_type(SUBNET)
    names = AzNameResolver(region)
    names.reserve_explicit_names([resource.get("AvailabilityZone") for resource in created])
    marked = any(resource.tag(INTERNAL) is not None for resource in created)
    subnets = [
        _read_created_subnet(resource, names, use, routes, marked=marked) for resource in created
    ]
    private = {subnet.key for subnet in subnets if subnet.role is not SubnetRole.PUBLIC}
    unused = private - {*use.nodes, *use.cluster}
    for_pods = find_pod_subnets(context, selector, unused) if selector else {}
    pod_subnets = tuple(subnet for subnet in subnets if subnet.key in for_pods)
    subnets = [subnet for subnet in subnets if subnet.key not in for_pods]
    known = {subnet.key for subnet in subnets}
    _collect_public_subnet_outputs(context, use)
    ids = [key for key in dict.fromkeys([*use.cluster, *use.nodes]) if key not in known]
    aliases = _match_subnet_ids(ids, subnets, use)
    recorded = context.resources.evidence.network_record
    if not subnets and recorded and recorded.covers(ids):
        subnets += [
            ImportedSubnet(s.id, s.zone, s.role, s.cidr, use.places.get(s.id, recorded.place), s.id)
            for s in recorded.network.subnets
            if s.id
        ]
        known = {subnet.key for subnet in subnets}
    if not subnets:
        subnets += [
            _describe_existing_subnet(key, names, use, number) for number, key in enumerate(ids)
        ]
    public_ids = [subnet_id for subnet_id in use.public if subnet_id not in {*known, *ids}]
    subnets += [
        _describe_existing_subnet(key, names, use, number) for number, key in enumerate(public_ids)
    ]
    new_vpc = bool(context.resources.find_by_type(VPC))
    zones = _record_availability_zones(context, subnets, names, use)
    context.layout = ImportedNetworkLayout(
        region,
        zones,
        tuple(subnets),
        new_vpc,
        aliases,
        is_known,
        pod_subnets,
        next(iter(for_pods.values()), ""),
    )


def _read_created_subnet(
    resource: AwsResource,
    names: AzNameResolver,
    use: SubnetUse,
    routes: SubnetRoutes,
    *,
    marked: bool,
) -> ImportedSubnet:
    zone = names.resolve_name(resource.get("AvailabilityZone"), resource.name)
    key = resource.key
    cidr = resource.get("CidrBlock")
    for name in ("VpcId", "Tags", "MapPublicIpOnLaunch", "AssignIpv6AddressOnCreation"):
        resource.get(name).mark_all_read()
    resource.get("Ipv6CidrBlock")
    public = routes.is_public(resource)
    if public is None:
        public = _looks_public(resource)
    role = (
        SubnetRole.PUBLIC
        if public
        else _infer_private_subnet_role(resource, key, use, marked=marked)
    )
    mapped = resource.get("MapPublicIpOnLaunch")
    assigns = mapped.flag() if mapped else False
    is_named = zone == resource.get("AvailabilityZone").text()
    return ImportedSubnet(
        key,
        zone,
        role,
        parse_cidr(cidr),
        cidr.place,
        resource.physical_id,
        assigns,
        zone_id=resource.get("AvailabilityZoneId").nonempty_text() if is_named else None,
        free_ips=resource.get("AvailableIpAddressCount").integer(),
        route=routes.read_route(resource) if resource.physical_id else None,
    )


def _looks_public(resource: AwsResource) -> bool:
    """Guess from its tags and settings whether a subnet with unknown routes is public."""
    return resource.tag(EXTERNAL) is not None or bool(resource.get("MapPublicIpOnLaunch").flag())


def _infer_private_subnet_role(
    resource: AwsResource, key: str, use: SubnetUse, *, marked: bool
) -> SubnetRole:
    """Determine the role of a non-public subnet from its tags and from what uses it."""
    if resource.tag(INTERNAL) is not None or resource.tag(EXTERNAL) is not None:
        return SubnetRole.PRIVATE
    if key in use.nodes:
        return SubnetRole.NODE if marked else SubnetRole.PRIVATE
    if key in use.cluster and use.nodes and not set(use.nodes) & set(use.cluster):
        return SubnetRole.CLUSTER
    return SubnetRole.PRIVATE


def _describe_existing_subnet(
    key: str, names: AzNameResolver, use: SubnetUse, number: int
) -> ImportedSubnet:
    """Describe an existing subnet, taking its AZ from a node group name if possible."""
    named = use.named_zone.get(key, "")
    zone = named[-len(names.region) - 1 :]
    if zone[:-1] != names.region:
        absent = PropertyValue.absent()
        zone = names.resolve_name(absent, number % _ASSUMED_AZ_COUNT)
    apart = use.nodes and not set(use.nodes) & set(use.cluster)
    role = SubnetRole.CLUSTER if apart and key not in use.nodes else SubnetRole.PRIVATE
    role = SubnetRole.PUBLIC if key in use.public else role
    return ImportedSubnet(key, zone, role, None, use.places[key], key)


def _match_subnet_ids(
    ids: Sequence[str], subnets: Sequence[ImportedSubnet], use: SubnetUse
) -> dict[str, str]:
    """Match subnet IDs from another stack to new subnets, by the AZ in the node group name.

    The real IDs are unknown offline, so a private subnet is preferred over a public one.
    """
    order = sorted(subnets, key=lambda subnet: subnet.role is SubnetRole.PUBLIC)
    aliases = {}
    for key in ids:
        name = use.named_zone.get(key, "")
        match = next((subnet for subnet in order if name.endswith(subnet.zone)), None)
        if match is not None:
            aliases[key] = match.key
    return aliases


def _collect_public_subnet_outputs(context: ResourceImport, use: SubnetUse) -> None:
    """Collect the subnet IDs from outputs whose name contains "public"."""
    for name, value in context.resources.outputs():
        if "public" not in name.lower():
            continue
        for text in value.placeholder_text().split(","):
            if SUBNET_ID.fullmatch(text):
                use.public.append(text)
                use.places.setdefault(text, value.stated)


def _record_availability_zones(
    context: ResourceImport,
    subnets: Sequence[ImportedSubnet],
    names: AzNameResolver,
    use: SubnetUse,
) -> tuple[str, ...]:
    """Record the AZs of the subnets that the cluster and nodes use, or else of all subnets."""
    path, region = "placement.zones", names.region
    named = {*use.nodes, *use.cluster}
    used = [subnet for subnet in subnets if subnet.key in named] or list(subnets)
    order = list(dict.fromkeys(subnet.zone for subnet in subnets))
    used_zones = {subnet.zone for subnet in used if subnet.zone[:-1] == region}
    zones = [zone for zone in order if zone in used_zones]
    for subnet in subnets:
        if subnet.zone[:-1] != region:
            context.record.record_unsupported(
                subnet.place, subnet.zone, f"this AZ is outside {region}"
            )
    if not zones:
        zones = list_zone_names(region, _ASSUMED_AZ_COUNT)
        reason = f"no subnet specifies an AZ; assuming {len(zones)} AZs"
        listed = context.cluster.get("ResourcesVpcConfig", "SubnetIds")
        context.record.assume(path, zones, reason, listed.stated)
        return tuple(zones)
    place = used[0].place
    context.record.assume_zone_names(names.stood_in)
    guessed = [zone for zone in zones if zone in names.stood_in]
    # EKS needs two AZs. Further subnets that are known only by their IDs can be in the same two.
    unplaced = [subnet for subnet in used if subnet.id and subnet.zone in guessed]
    if len(zones) > 2 and unplaced:
        reason = f"subnet IDs do not show their AZs; assuming {', '.join(guessed)}"
        context.record.assume(path, zones, reason, place)
    elif guessed:
        reason = f"the AZ names are unknown until deployment; assuming {', '.join(guessed)}"
        context.record.infer(path, zones, place, reason)
    else:
        context.record.infer(path, zones, place, "from the subnets' AZs")
    if ids := {
        subnet.zone: subnet.zone_id for subnet in subnets if subnet.zone_id and subnet.zone in zones
    }:
        context.record.read("placement.zone_ids", ids, place)
    return tuple(zones)


def read_control_plane_zones(context: ResourceImport) -> None:
    """Record the AZs of the cluster's subnets, if it leaves out AZs that have such subnets."""
    listed = context.cluster.get("ResourcesVpcConfig", "SubnetIds")
    own = context.layout.find_subnets(list_subnet_keys(listed))
    is_resolved = isinstance(listed.value, list) and len(own) == len(listed.value)
    if not is_resolved or any(subnet.cidr is None for subnet in own):
        return  # an ID alone does not show the AZ of its subnet
    zones = list(dict.fromkeys(subnet.zone for subnet in own))
    roles = {subnet.role for subnet in own}
    eligible = {subnet.zone for subnet in context.layout.subnets if subnet.role in roles}
    if len(zones) > 1 and set(zones) < eligible.intersection(context.layout.zones):
        reason = "from the AZs of the cluster's subnets"
        context.record.infer("control_plane.subnet_zones", zones, listed.stated, reason)


def record_subnets(context: ResourceImport) -> None:
    """Record the subnets, unless they match the default layout for the VPC CIDR.

    Call this last, because the default layout depends on the node groups.
    """
    subnets = [
        subnet for subnet in context.layout.subnets if subnet.zone[:-1] == context.layout.region
    ]
    if not subnets:
        return
    known_cidrs = [subnet.cidr for subnet in subnets if subnet.cidr is not None]
    placeholders = allocate_placeholder_cidrs(
        context.record, len(subnets) - len(known_cidrs), known_cidrs
    )
    tree: list[dict[str, Any]] = []
    guessed = False
    for subnet in subnets:
        cidr = subnet.cidr or next(placeholders, None)
        guessed = guessed or subnet.cidr is None
        if cidr is None:
            continue
        entry = {"zone": subnet.zone, "role": subnet.role.value, "cidr": cidr}
        route = subnet.route and subnet.route.model_dump(mode="json", exclude_none=True)
        known = {"id": subnet.id, "free_ips": subnet.free_ips, "route": route}
        tree.append(entry | {key: value for key, value in known.items() if value is not None})
    place = subnets[0].place
    if not guessed and matches_default_subnet_layout(context.record, tree):
        reason = "the subnets match the layout that k8s-advisor derives from the VPC CIDR"
        context.record.infer("network.subnets", [], place, reason)
    elif guessed:
        reason = "unknown subnet CIDRs are allocated from the VPC CIDR"
        context.record.infer("network.subnets", tree, place, reason)
        context.record.assume_all("network.subnets[].cidr", reason, place)
    else:
        context.record.read("network.subnets", tree, place)
