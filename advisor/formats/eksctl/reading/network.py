"""Reads the network of an eksctl config."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from ipaddress import ip_network
from itertools import cycle
from typing import Any, Final

from advisor.formats.eksctl.draft import EksctlImportContext
from advisor.formats.reader_context import (
    DocumentView,
    allocate_placeholder_cidrs,
    find_enclosing_vpc_cidr,
    parse_cidr,
)
from advisor.model.values.zone_names import list_zone_names
from advisor.model.vocabulary import IpFamily, NatMode, SubnetRole
from advisor.plan.network.eksctl_network import (
    REQUIRED_ENDPOINTS,
)
from advisor.plan.provisioning import (
    list_eksctl_endpoints,
)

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
_ZONE_COUNT: Final = 3
_ZONE_COUNT_BY_REGION: Final = {"us-east-1": 2}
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
    assumed = cycle(list_zone_names(region, _ZONE_COUNT))
    for key, view, zone in named:
        stated = zone[:-1] == region
        where = zone if stated else next(assumed)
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
        zones = list_zone_names(region, _ZONE_COUNT_BY_REGION.get(region, _ZONE_COUNT))
        reason = f"eksctl picks {len(zones)} AZs at random; these are assumed"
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
        case.record.infer(
            "control_plane.subnet_zones", own, control.place, "from the AZs of these subnets"
        )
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
            zones = case.record.tree.get("placement", {}).get("zones", range(_ZONE_COUNT))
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
