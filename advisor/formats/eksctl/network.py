"""Export and import of the VPC: AZs, subnets, egress and API endpoint access."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from ipaddress import ip_network
from itertools import cycle
from typing import Any, Final

from advisor.errors import ExportError
from advisor.formats.aws.network_stack_names import (
    NETWORK_STACK_FILE,
    RENDER_SCRIPT,
    VPC_CIDR_PLACEHOLDER,
)
from advisor.formats.aws.writing.api_access import list_api_clients
from advisor.formats.aws.writing.cluster_subnets import SUBNET_ZONES, limit_cluster_zones
from advisor.formats.aws.writing.features import allows_hybrid_nodes
from advisor.formats.aws.writing.pod_networking import validate_pod_subnets
from advisor.formats.aws.writing.stack_network import name_subnets
from advisor.formats.eksctl.capabilities import uses_private_subnets
from advisor.formats.eksctl.draft import EksctlExportContext, EksctlImportContext
from advisor.formats.eksctl.network_stack import (
    format_output_placeholder,
)
from advisor.formats.exporting.draft import drop_none_values, has_private_nodes, uses_ipv6
from advisor.formats.reader_context import (
    DocumentView,
    allocate_placeholder_cidrs,
    find_enclosing_vpc_cidr,
    parse_cidr,
)
from advisor.model.api_clients import get_api_client_field
from advisor.model.design import Design
from advisor.model.infrastructure import Subnet
from advisor.model.vocabulary import IpFamily, NatMode, SubnetRole
from advisor.plan.eksctl_network import (
    OPTIONAL_ENDPOINTS,
    REQUIRED_ENDPOINTS,
    has_vpc_in_network_stack,
    is_fully_private,
    is_vpc_provided,
    needs_network_stack,
)
from advisor.plan.layout import pool_zones, zones_in_use
from advisor.plan.provisioning import (
    has_public_endpoint,
    keeps_nat_beside_public_nodes,
    list_eksctl_endpoints,
    uses_existing_endpoints,
    vpc_exists,
)

VPC_PREFIX_RANGE: Final = (16, 24)
"""The VPC prefix lengths that eksctl accepts (validateVPCCIDR). AWS allows smaller VPCs."""

_GATEWAYS: Final = {
    NatMode.NONE: "Disable",
    NatMode.EXTERNAL: "Disable",
    NatMode.SINGLE: "Single",
    NatMode.PER_ZONE: "HighlyAvailable",
    NatMode.REGIONAL: "HighlyAvailable",
}
_NAT_REASONS: Final = {
    NatMode.NONE: "No internet egress.",
    NatMode.EXTERNAL: "External egress: add the route before you create the first node.",
    NatMode.SINGLE: "One NAT gateway for all AZs. If its AZ fails, all nodes lose egress.",
    NatMode.PER_ZONE: "One NAT gateway per AZ. The eksctl default is one for all AZs.",
    NatMode.REGIONAL: "One NAT gateway per AZ; eksctl does not support regional NAT gateways.",
}


def validate_vpc(design: Design) -> None:
    """Raise ``ExportError`` if eksctl can neither create nor use the design's VPC."""
    validate_pod_subnets(design)
    if is_vpc_provided(design):
        _validate_existing_subnets(design)
        return
    prefix = ip_network(design.network.vpc_cidr).prefixlen
    if not VPC_PREFIX_RANGE[0] <= prefix <= VPC_PREFIX_RANGE[1]:
        raise ExportError(
            f"Cannot export to eksctl: network.vpc_cidr {design.network.vpc_cidr} is a /{prefix}, "
            f"but eksctl requires /{VPC_PREFIX_RANGE[0]} to /{VPC_PREFIX_RANGE[1]}.",
            hint=(
                "Change network.vpc_cidr, or list existing subnets with their IDs under "
                "network.subnets."
            ),
        )


def _validate_existing_subnets(design: Design) -> None:
    """Require a matching public or private subnet in each AZ of the cluster and its nodes."""
    sides = [(zone, has_private_nodes(design)) for zone in design.placement.zones]
    sides += [
        (zone, uses_private_subnets(pool, design))
        for pool in design.nodes.pools
        for zone in pool_zones(pool, design)
    ]
    for private, kind in ((True, "private"), (False, "public")):
        found = {subnet.zone for subnet in list_existing_subnets(design, private=private)}
        missing = [z for z, side in dict.fromkeys(sides) if side is private and z not in found]
        if missing and has_vpc_in_network_stack(design):
            raise ExportError(
                f"Cannot export to eksctl: the VPC has no {kind} subnet in {', '.join(missing)}.",
                hint="Use a larger network.vpc_cidr, or add the subnets to network.subnets.",
            )
        if missing:
            raise ExportError(
                f"Cannot export to eksctl: the design uses an existing VPC but lists no {kind} "
                f"subnet ID in {', '.join(missing)}.",
                hint=(
                    "Add the subnets to network.subnets with zone, role, cidr and id, or remove "
                    "network.vpc_id."
                ),
            )


def list_existing_subnets(design: Design, *, private: bool) -> tuple[Subnet, ...]:
    """Return the design's existing private or public subnets."""
    roles = (SubnetRole.PRIVATE, SubnetRole.NODE) if private else (SubnetRole.PUBLIC,)
    return tuple(s for s in _list_provided_subnets(design) if s.role in roles)


def _list_provided_subnets(design: Design) -> list[Subnet]:
    """Return the subnets that exist when eksctl runs. New ones have a placeholder as their ID."""
    if not has_vpc_in_network_stack(design):
        return [subnet for subnet in design.network.subnets if subnet.id]
    return [
        Subnet.model_construct(
            zone=s.zone, role=s.role, cidr=s.cidr, id=format_output_placeholder(name)
        )
        for s, name in name_subnets(design)
        if name
    ]


def build_availability_zones(draft: EksctlExportContext) -> Any:
    """Build ``availabilityZones``, or return None if existing subnets determine the AZs."""
    if is_vpc_provided(draft.design):
        return None
    reason = (
        "Pinned, because eksctl otherwise picks AZs at random. AZ names can map to different AZ "
        "IDs in each account."
    )
    return draft.with_comment(list(zones_in_use(draft.design)), "placement.zones", reason)


def build_kubernetes_network_config(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``kubernetesNetworkConfig``: the IP family and the Service CIDR."""
    six = uses_ipv6(draft.design)
    service = draft.design.network.service_cidr
    reason = "Pods and Services use IPv6." if six else "Pods and Services use IPv4."
    return drop_none_values(
        {
            "ipFamily": draft.with_comment("IPv6" if six else "IPv4", "network.ip_family", reason),
            "serviceIPv4CIDR": None
            if six or service is None
            else draft.with_comment(
                service, "network.service_cidr", "Service CIDR; must not overlap the VPC."
            ),
        }
    )


def build_vpc(draft: EksctlExportContext) -> dict[str, Any]:
    """Build the ``vpc`` section."""
    return drop_none_values(
        {
            "id": _build_vpc_id(draft),
            "cidr": _build_vpc_cidr(draft),
            "subnets": _build_existing_subnets(draft) if is_vpc_provided(draft.design) else None,
            "controlPlaneSubnetIDs": _build_control_plane_subnet_ids(draft),
            "nat": _build_nat(draft),
            "extraCIDRs": _build_api_client_cidrs(draft, ipv6=False),
            "extraIPv6CIDRs": _build_api_client_cidrs(draft, ipv6=True)
            if uses_ipv6(draft.design)
            else None,
            **_build_api_endpoint_access(draft),
        }
    )


def _build_vpc_id(draft: EksctlExportContext) -> Any:
    if has_vpc_in_network_stack(draft.design):
        return format_output_placeholder("VpcId")
    vpc_id = draft.design.network.vpc_id
    return draft.with_comment(vpc_id, "network.vpc_id", "An existing VPC.") if vpc_id else None


def _build_vpc_cidr(draft: EksctlExportContext) -> Any:
    if needs_network_stack(draft.design):
        reason = f"{RENDER_SCRIPT} fills in the outputs of {NETWORK_STACK_FILE}."
        return draft.with_comment(VPC_CIDR_PLACEHOLDER, "", reason)
    if vpc_exists(draft.design):
        return None
    reason = "eksctl splits this CIDR into 8 equal blocks for subnets (16 with more than four AZs)."
    return draft.with_comment(draft.design.network.vpc_cidr, "network.vpc_cidr", reason)


def _build_api_client_cidrs(draft: EksctlExportContext, *, ipv6: bool) -> Any:
    """List the CIDRs of one IP family. eksctl admits the networks of hybrid nodes by itself."""
    cidrs = [
        cidr
        for clients in list_api_clients(draft.design, private_only=is_fully_private(draft.design))
        for cidr in clients.cidrs
        if clients.path != "network.remote_networks" and (":" in cidr) == ipv6
    ]
    reason = "CIDRs that can reach the private API endpoint."
    return draft.with_comment(cidrs, get_api_client_field(draft.design), reason) if cidrs else None


def _build_existing_subnets(draft: EksctlExportContext) -> Any:
    sides = {"private": True, "public": False}
    found = {
        side: {
            key: {"id": s.id, "az": s.zone} for key, s in _assign_subnet_keys(draft.design, private)
        }
        for side, private in sides.items()
        if private or not is_fully_private(draft.design)
    }
    reason = "Existing subnets. A fully private cluster accepts only private subnets."
    return draft.with_comment(
        {side: subnets for side, subnets in found.items() if subnets}, "network.subnets", reason
    )


def _assign_subnet_keys(design: Design, private: bool) -> list[tuple[str, Subnet]]:
    """Key existing subnets by AZ, with a number if an AZ has several.

    In that case no key is the bare AZ name, which eksctl would match to all of the AZ's subnets.
    """
    subnets = list_existing_subnets(design, private=private)
    count = Counter(subnet.zone for subnet in subnets)
    seen: Counter[str] = Counter()
    found = []
    for subnet in subnets:
        seen[subnet.zone] += 1
        alone = count[subnet.zone] == 1
        found.append((subnet.zone if alone else f"{subnet.zone}-{seen[subnet.zone]}", subnet))
    return found


def _build_control_plane_subnet_ids(draft: EksctlExportContext) -> Any:
    design, zones = draft.design, limit_cluster_zones(draft.design)
    chosen = [s for s in _list_provided_subnets(design) if s.role == SubnetRole.CLUSTER]
    if zones:
        if not chosen:  # eksctl's default is all of vpc.subnets
            chosen += list_existing_subnets(design, private=True)
            if not is_fully_private(design):
                chosen += list_existing_subnets(design, private=False)
        chosen = [subnet for subnet in chosen if subnet.zone in zones]
    if not (ids := [subnet.id for subnet in chosen]):
        return None
    return draft.with_comment(
        ids,
        "network.subnets",
        "EKS creates the control plane's network interfaces in these subnets.",
    )


def get_exported_nat_mode(design: Design) -> NatMode | None:
    """Return the NAT mode to export, or None if ``vpc.nat`` must be omitted."""
    if is_vpc_provided(design) or uses_ipv6(design):
        return None  # an existing VPC has its own egress; eksctl rejects vpc.nat with IPv6
    if not has_private_nodes(design) and not keeps_nat_beside_public_nodes(design):
        return NatMode.NONE  # public nodes need no NAT; Fargate counts as private
    return design.network.nat.mode


def _build_nat(draft: EksctlExportContext) -> dict[str, Any] | None:
    mode = get_exported_nat_mode(draft.design)
    if mode is None:
        return None
    unneeded = mode == NatMode.NONE and not has_private_nodes(draft.design)
    reason = "Nodes in public subnets do not need NAT." if unneeded else _NAT_REASONS[mode]
    return {"gateway": draft.with_comment(_GATEWAYS[mode], "network.nat.mode", reason)}


def _build_api_endpoint_access(draft: EksctlExportContext) -> dict[str, Any]:
    """Build the API endpoint fields, which a fully private cluster must not set."""
    if is_fully_private(draft.design):
        return {}
    endpoint = draft.design.control_plane.endpoint
    public = has_public_endpoint(draft.design)
    private = (
        "Nodes reach the API from inside the VPC."
        if endpoint.private
        else "Nodes reach the API through the public endpoint."
    )
    found: dict[str, Any] = {
        "clusterEndpoints": {
            "publicAccess": draft.with_comment(
                public,
                "control_plane.endpoint.public",
                "The API is reachable from the internet, subject to publicAccessCIDRs."
                if public
                else "No public endpoint. Run eksctl from a host that can reach the VPC.",
            ),
            "privateAccess": draft.with_comment(
                endpoint.private, "control_plane.endpoint.private", private
            ),
        }
    }
    if public and endpoint.public_cidrs:
        found["publicAccessCIDRs"] = draft.with_comment(
            list(endpoint.public_cidrs),
            "control_plane.endpoint.public_cidrs",
            "API allowlist. The default is 0.0.0.0/0.",
        )
    return found


def build_private_cluster(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``privateCluster``, which replaces internet egress with VPC endpoints."""
    if not is_fully_private(draft.design):
        return None
    if has_vpc_in_network_stack(draft.design):
        reason = f"No internet egress. {NETWORK_STACK_FILE} creates the VPC endpoints."
        enabled = draft.with_comment(True, "network.nat.mode", reason)
        return {"enabled": enabled, "skipEndpointCreation": True}
    if uses_existing_endpoints(draft.design):
        reason = "No internet egress. The VPC already has the endpoints."
        skip = draft.with_comment(True, "network.endpoints_exist", reason)
        return {"enabled": True, "skipEndpointCreation": skip}
    wanted = draft.design.network.endpoints
    more = [service for service in OPTIONAL_ENDPOINTS if service in wanted]
    return drop_none_values(
        {
            "enabled": draft.with_comment(
                True,
                "network.nat.mode",
                "No internet egress. eksctl creates VPC endpoints for EC2, ECR, S3 and STS, and "
                "disables the public API endpoint after creation.",
            ),
            "additionalEndpointServices": draft.with_comment(
                more, "network.endpoints", "Created in addition to the required VPC endpoints."
            )
            if more
            else None,
        }
    )


def build_remote_network_config(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``remoteNetworkConfig`` for hybrid nodes."""
    if not allows_hybrid_nodes(draft.design):
        return None
    networks = list(draft.design.network.remote_networks)
    return {
        "iam": {"provider": "ssm"},
        "remoteNodeNetworks": draft.with_comment(
            [{"cidrs": networks}],
            "network.remote_networks",
            "CIDRs of hybrid nodes outside AWS.",
        ),
    }


# Import

_NAT_MODES: Final = {
    "HighlyAvailable": NatMode.PER_ZONE.value,
    "Single": NatMode.SINGLE.value,
    "Disable": NatMode.NONE.value,
}
_VPC_ID: Final = re.compile(r"vpc-[0-9a-f]+")
_SUBNET_ID: Final = re.compile(r"subnet-[0-9a-f]+")
_OUTPOST: Final = re.compile(r"arn:aws[a-z-]*:outposts:\S+$")
_REGION: Final = re.compile(r"[a-z]{2,4}(?:-[a-z]+)+-[0-9]")
_ALL_ADDRESSES: Final = ["0.0.0.0/0"]
_ASSUMED_ZONE_LETTERS: Final = "abc"
_ASSUMED_ZONE_LETTERS_BY_REGION: Final = {"us-east-1": "ab"}
"""Regions in which eksctl picks two AZs instead of three (az.go)."""


@dataclass(frozen=True, slots=True)
class EksctlExistingSubnet:
    """An existing subnet listed under ``vpc.subnets``."""

    key: str
    zone: str
    private: bool
    view: DocumentView
    stated: bool = True
    """Whether the config sets the AZ. If not, ``zone`` is assumed."""

    @property
    def id(self) -> str:
        return self.view.get("id").word() or ""


def read_network(case: EksctlImportContext) -> None:
    """Import all network settings."""
    _read_availability_zones(case)
    _read_outpost(case)
    _read_vpc(case)
    _read_subnets(case)
    _read_ip_family_and_service_cidr(case)
    _read_nat(case)
    _read_api_endpoint_access(case)
    _read_vpc_endpoints(case)
    _read_remote_networks(case)


def list_configured_zones(case: EksctlImportContext) -> list[str]:
    """Return the cluster's AZs from ``availabilityZones`` or from the subnets."""
    stated = case.config.get("availabilityZones").texts()
    if stated:
        return list(dict.fromkeys(stated))
    usable = [each for each in list_configured_subnets(case) if each.stated or each.id]
    sides = [each for each in usable if each.private != _has_only_public_groups(case)]
    return list(dict.fromkeys(each.zone for each in sides or usable))


def _has_only_public_groups(case: EksctlImportContext) -> bool:
    """Return whether the config has node groups and none uses private networking."""
    flags = _list_private_networking_flags(case)
    return bool(flags) and True not in flags


def _list_private_networking_flags(case: EksctlImportContext) -> list[bool | None]:
    """Return each node group's ``privateNetworking`` value."""
    return [
        group.get("privateNetworking").flag()
        for kind in ("nodeGroups", "managedNodeGroups")
        for group in case.config.get(kind).items()
    ]


def list_configured_subnets(case: EksctlImportContext) -> list[EksctlExistingSubnet]:
    """Return all subnets under ``vpc.subnets``."""
    return [
        *_list_subnets_by_visibility(case, "private"),
        *_list_subnets_by_visibility(case, "public"),
    ]


def _list_subnets_by_visibility(
    case: EksctlImportContext, side: str
) -> Iterator[EksctlExistingSubnet]:
    """Yield the private or public subnets. If the config does not give an AZ, assume one."""
    listed = case.config.get("vpc", "subnets", side)
    region = case.config.get("metadata", "region").word() or ""
    views = [(key, listed.get(key)) for key in listed.non_null_keys()]
    named = [(key, view, view.get("az").word() or key) for key, view in views if view.mapping()]
    letters = cycle(_ASSUMED_ZONE_LETTERS)
    for key, view, zone in named:
        stated = zone[:-1] == region
        where = zone if stated else region + next(letters)
        yield EksctlExistingSubnet(key, where, side == "private", view, stated)


def _read_availability_zones(case: EksctlImportContext) -> None:
    region = case.config.get("metadata", "region").word() or ""
    path = "placement.zones"
    stated = [zone for zone in list_configured_zones(case) if zone[:-1] == region]
    listed = case.config.get("availabilityZones")
    if stated and listed.texts():
        case.record.read(path, stated, listed.place)
    elif stated:
        place = case.config.get("vpc", "subnets").place
        case.record.infer(path, stated, place, "from the AZs of the subnets")
    elif _REGION.fullmatch(region):
        letters = _ASSUMED_ZONE_LETTERS_BY_REGION.get(region, _ASSUMED_ZONE_LETTERS)
        reason = f"eksctl picks {len(letters)} AZs at random; these are assumed"
        zones = [region + letter for letter in letters]
        case.record.default(path, zones, reason, listed.place)
        case.record.assume_zone_names(zones)


def _read_outpost(case: EksctlImportContext) -> None:
    stated = case.config.get("outpost", "controlPlaneOutpostARN")
    if _OUTPOST.match(stated.word() or ""):
        case.record.read("placement.outpost", stated.word(), stated.place)


def _read_vpc(case: EksctlImportContext) -> None:
    vpc = case.config.get("vpc")
    identity = vpc.get("id")
    if _VPC_ID.fullmatch(identity.word() or ""):
        case.record.read("network.vpc_id", identity.word(), identity.place)
    elif identity:
        case.record.record_unsupported(identity.place, identity.value, "not a valid VPC ID")
    cidr = vpc.get("cidr")
    default = case.fact("default_vpc_cidr")
    reason = f"eksctl defaults to {default}"
    if case.existing_vpc:
        reason = "the config does not include the CIDR of the existing VPC; this value is assumed"
        default = (
            find_enclosing_vpc_cidr(_list_subnet_cidrs(list_configured_subnets(case))) or default
        )
    if case.existing_vpc and parse_cidr(cidr) is None:
        case.record.assume("network.vpc_cidr", default, reason, cidr.place)
    else:
        case.choose("network.vpc_cidr", cidr, parse_cidr(cidr), default, reason)
    extra = vpc.get("extraCIDRs")
    admitted = (*extra.items(), *vpc.get("extraIPv6CIDRs").items())
    # A rule for the VPC itself names no other network.
    own = ip_network(parse_cidr(cidr) or default, strict=False)
    cidrs = filter(None, map(parse_cidr, admitted))
    if peers := [text for text in cidrs if ip_network(text, strict=False) != own]:
        case.record.read("network.peer_cidrs", peers, extra.place)


def _list_subnet_cidrs(found: Sequence[EksctlExistingSubnet]) -> list[str]:
    return [text for each in found if (text := parse_cidr(each.view.get("cidr")))]


def _read_subnets(case: EksctlImportContext) -> None:
    found = list_configured_subnets(case)
    control = case.config.get("vpc", "controlPlaneSubnetIDs")
    ids = control.texts()
    if not found:
        if ids:
            case.record.record_unsupported(
                control.place, control.value, "these subnets are not listed under vpc.subnets"
            )
        return
    region = case.config.get("metadata", "region").word() or ""
    tree: list[dict[str, Any]] = []
    ranges = _list_subnet_cidrs(found)
    cut = allocate_placeholder_cidrs(case.record, len(found) + len(ids) - len(ranges), ranges)
    guessed = 0
    for each in found:
        if not _SUBNET_ID.fullmatch(each.id) or not _REGION.fullmatch(region):
            case.record.record_unsupported(
                each.view.place,
                each.view.value,
                "the subnet ID or the Region is missing or invalid",
            )
            continue
        stated = parse_cidr(each.view.get("cidr"))
        guessed += stated is None
        role = SubnetRole.PRIVATE if each.private else SubnetRole.PUBLIC
        tree.append(
            {"zone": each.zone, "role": role.value, "cidr": stated or next(cut, ""), "id": each.id}
        )
    tree += _read_control_plane_subnets(case, control, tree, cut)
    tree = [each for each in tree if each["cidr"]]
    place = case.config.get("vpc", "subnets").place
    reason = "subnet CIDRs that are not set are derived from the VPC CIDR" if guessed else ""
    if not all(each.stated for each in found):
        reason = f"{reason}; subnet AZs that are not set are assigned round-robin".removeprefix(
            "; "
        )
    if tree:
        case.record.read("network.subnets", tree, place, reason)
        if guessed:
            case.record.assume_all("network.subnets[].cidr", reason, place)


def _read_control_plane_subnets(
    case: EksctlImportContext, control: DocumentView, tree: list[dict[str, Any]], cut: Iterator[str]
) -> list[dict[str, Any]]:
    """Return the control plane subnets, unless nodes use all of them too."""
    listed = {each["id"] for each in tree}
    zones = list(dict.fromkeys(each["zone"] for each in tree))
    ids = control.texts()
    if not ids or not zones:
        return []
    own = list(dict.fromkeys(each["zone"] for each in tree if each["id"] in ids))
    if 1 < len(own) < len(zones) and set(ids) == {s["id"] for s in tree if s["zone"] in own}:
        case.record.infer(SUBNET_ZONES, own, control.place, "from the AZs of these subnets")
        return []
    if all(identity in listed for identity in ids):
        case.record.record_unsupported(
            control.place, control.value, "these subnets are also used by nodes"
        )
        return []
    return [
        {
            "zone": zones[i % len(zones)],
            "role": SubnetRole.CLUSTER.value,
            "cidr": next(cut, ""),
            "id": identity,
        }
        for i, identity in enumerate(ids)
        if _SUBNET_ID.fullmatch(identity)
    ]


def _read_ip_family_and_service_cidr(case: EksctlImportContext) -> None:
    stated = case.config.get("kubernetesNetworkConfig")
    family = stated.get("ipFamily")
    found = IpFamily.IPV6.value if case.ipv6 else IpFamily.IPV4.value
    case.choose(
        "network.ip_family",
        family,
        found if family.word() else None,
        IpFamily.IPV4.value,
        "eksctl defaults to IPv4",
    )
    service = stated.get("serviceIPv4CIDR")
    if found_range := parse_cidr(service):
        case.record.read("network.service_cidr", found_range, service.place)


def _read_nat(case: EksctlImportContext) -> None:
    view, path = case.config.get("vpc", "nat", "gateway"), "network.nat.mode"
    mode = _NAT_MODES.get(view.word() or "")
    if case.fully_private:
        reason = "a fully private cluster has no internet egress"
        place = case.config.get("privateCluster", "enabled").place
        case.record.infer(path, NatMode.NONE.value, place, reason)
    elif case.existing_vpc:
        reason = "the config does not describe the egress of the existing VPC"
        case.record.assume(path, NatMode.EXTERNAL.value, reason, case.config.get("vpc").place)
    elif case.ipv6:
        reason = "eksctl creates one NAT gateway for an IPv6 cluster"
        case.record.default(path, NatMode.SINGLE.value, reason, view.place)
    elif mode == NatMode.NONE.value and _has_private_workloads(case):
        reason = "NAT is disabled, so private nodes must use another egress path"
        case.record.infer(path, NatMode.EXTERNAL.value, view.place, reason)
    else:
        reason = "eksctl defaults to one NAT gateway for all AZs"
        case.choose(path, view, mode, NatMode.SINGLE.value, reason)
        if (
            mode != NatMode.NONE.value
            and not _has_private_workloads(case)
            and _has_only_public_groups(case)
        ):
            zones = case.record.tree.get("placement", {}).get("zones", _ASSUMED_ZONE_LETTERS)
            count = len(zones) if mode == NatMode.PER_ZONE.value else 1
            reason = "eksctl creates NAT gateways even when all node groups are public"
            case.record.infer("network.nat.imported_gateways", count, view.place, reason)


def _has_private_workloads(case: EksctlImportContext) -> bool:
    """Return whether any node group or Fargate profile runs in private subnets."""
    return True in _list_private_networking_flags(case) or bool(
        list(case.config.get("fargateProfiles").items())
    )


def _read_api_endpoint_access(case: EksctlImportContext) -> None:
    vpc = case.config.get("vpc")
    stated, path = vpc.get("clusterEndpoints"), "control_plane.endpoint"
    if case.fully_private:
        place = case.config.get("privateCluster", "enabled").place
        reason = "a fully private cluster has only a private endpoint"
        case.record.infer(f"{path}.public", False, place, reason)
        case.record.infer(f"{path}.private", True, place, reason)
    elif "outpost" in case.record.tree.get("placement", {}):
        place = case.config.get("outpost").place
        reason = "a cluster on Outposts has only a private endpoint"
        case.record.infer(f"{path}.public", False, place, reason)
        case.record.infer(f"{path}.private", True, place, reason)
    else:
        public = stated.get("publicAccess")
        case.flag(f"{path}.public", public, True, "public access is enabled by default")
        private = stated.get("privateAccess")
        case.flag(f"{path}.private", private, False, "private access is disabled by default")
    view = vpc.get("publicAccessCIDRs")
    found = [text for each in view.items() if (text := parse_cidr(each))]
    if view.value and not found:
        reason = "the CIDRs are invalid; assuming all addresses"
        case.record.assume(f"{path}.public_cidrs", _ALL_ADDRESSES, reason, view.place)
        return
    reason = "the public endpoint allows all addresses by default"
    case.choose(f"{path}.public_cidrs", view, found or None, _ALL_ADDRESSES, reason)


def _read_vpc_endpoints(case: EksctlImportContext) -> None:
    stated, path = case.config.get("privateCluster"), "network.endpoints"
    if case.existing_vpc and not case.fully_private:
        case.record.assume(path, [], "the config does not list the endpoints of the existing VPC")
        return
    if not case.fully_private:
        case.record.default(
            path, [], "eksctl creates VPC endpoints only for fully private clusters"
        )
        return
    if stated.get("skipEndpointCreation").flag() is True:
        skip = stated.get("skipEndpointCreation").place
        reason = (
            "skipEndpointCreation is set, so the required endpoints must already exist in the VPC"
        )
        case.record.infer(path, list(REQUIRED_ENDPOINTS), skip, reason)
        return
    more = stated.get("additionalEndpointServices")
    logs = case.config.get("cloudWatch", "clusterLogging", "enableTypes").texts()
    wanted = [*list_eksctl_endpoints(control_plane_logs=bool(logs)), *more.texts()]
    reason = "the endpoints required by a fully private cluster, plus additionalEndpointServices"
    case.record.infer(path, list(dict.fromkeys(wanted)), more.place, reason)


def _read_remote_networks(case: EksctlImportContext) -> None:
    stated = case.config.get("remoteNetworkConfig")
    if not stated:
        return
    listed = stated.get("remoteNodeNetworks")
    found = [
        text
        for each in listed.items()
        for cidr in each.get("cidrs").items()
        if (text := parse_cidr(cidr))
    ]
    if found:
        case.record.read("network.remote_networks", found, listed.place)
    if stated.get("iam", "provider").word() in (None, "ssm"):
        stated.get("iam")
