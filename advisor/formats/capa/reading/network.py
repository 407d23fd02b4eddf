"""Read the Region, AZs, VPC, subnets, egress and CIDRs."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import cycle
from typing import Any, Final

from advisor.formats.capa.reading.context import CapaImportContext, CapaPlacement
from advisor.formats.reader_context import (
    DocumentView,
    allocate_placeholder_cidrs,
    find_enclosing_vpc_cidr,
    matches_default_subnet_layout,
    parse_cidr,
)
from advisor.model.sections.infrastructure import Placement
from advisor.model.values.zone_names import list_zone_names
from advisor.model.vocabulary import IpFamily, NatMode, SubnetRole

_REGION: Final = re.compile(r"[a-z]{2,4}(?:-[a-z]+)+-\d")
_VPC_ID: Final = re.compile(r"vpc-[0-9a-f]+")
_SUBNET_ID: Final = re.compile(r"subnet-[0-9a-f]+")
_OWNED: Final = "owned"
_OWNER: Final = "sigs.k8s.io/cluster-api-provider-aws/cluster/"
"""Prefix of the tag that names the cluster a VPC was created for."""


@dataclass(frozen=True, slots=True)
class _ManifestSubnet:
    """One entry of ``network.subnets``."""

    view: DocumentView
    id: str
    zone: str
    public: bool
    cidr: str | None
    guessed: str = ""
    """Why the AZ is unknown; empty if the manifest sets it."""


def read_region_and_zones(case: CapaImportContext) -> None:
    """Read the Region and AZs. The other readers depend on them."""
    region = _read_region(case)
    found = [*_parse_subnets(case, region)]
    zones = [zone for each in found if (zone := each.zone)[:-1] == region]
    path, listed = "placement.zones", case.network.get("subnets")
    if zones and (why := next(filter(None, (each.guessed for each in found)), "")):
        case.record.assume(
            path, _deduplicate_zones(zones), f"{why}; assuming these AZs", listed.place
        )
    elif zones:
        case.record.infer(path, _deduplicate_zones(zones), listed.place, "the AZs of the subnets")
    else:
        zones = _record_default_zones(case, region)
    private = tuple(each.zone for each in found if not each.public)
    known = {each.id: each.zone for each in found if each.id}
    case.ground = CapaPlacement(
        region, tuple(_deduplicate_zones(zones)), known, private or tuple(zones)
    )


def _deduplicate_zones(zones: Sequence[str]) -> list[str]:
    return list(dict.fromkeys(zones))


def _read_region(case: CapaImportContext) -> str:
    view, path = case.places.get("region"), "placement.region"
    stated = view.word()
    if stated:
        case.record.read(path, stated, view.place)
        return stated if _REGION.fullmatch(stated) else str(Placement().region)
    region = str(Placement().region)
    reason = case.blanks.get(view.place) or "the manifests set no Region"
    case.record.assume(path, region, f"{reason}; assuming {region}", view.place)
    return region


def _record_default_zones(case: CapaImportContext, region: str) -> list[str]:
    """Record the AZs that CAPA selects when no subnets are listed."""
    limit = case.network.get("vpc", "availabilityZoneUsageLimit")
    count = limit.whole() or case.fact("default_zones")
    zones = list_zone_names(region, count)
    place = case.network.place
    if case.blanks.get(case.places.get("region").place) or not case.places.get("region").word():
        case.record.assume(
            "placement.zones", zones, "the Region is unknown; assuming these AZs", place
        )
    elif case.network.get("vpc", "availabilityZoneSelection").word() == "Random":
        reason = f"CAPA selects AZs at random (limit: {count}); assuming these AZs"
        case.record.assume("placement.zones", zones, reason, place)
    else:
        reason = f"no subnets are listed, so CAPA uses the first AZs of the Region (limit: {count})"
        case.record.default("placement.zones", zones, reason, place)
        case.record.assume_zone_names(zones)
    return zones


def _parse_subnets(case: CapaImportContext, region: str) -> Iterator[_ManifestSubnet]:
    assumed = cycle(list_zone_names(region, case.fact("default_zones")))
    open_zones: dict[str, str] = {}  # subnets with the same variable are in the same zone
    for each in case.network.get("subnets").items():
        stated = each.get("availabilityZone").word()
        identity = each.get("resourceID").word() or each.get("id").word() or ""
        each.get("id")
        blank = case.blanks.get(each.get("availabilityZone").place)
        key = blank or str(each.place)
        if stated is None and key not in open_zones:
            open_zones[key] = next(assumed)
        why = "" if stated else blank or "the manifests do not give the AZs of the subnets"
        yield _ManifestSubnet(
            each,
            identity,
            stated or open_zones[key],
            each.get("isPublic").flag() is True,
            parse_cidr(each.get("cidrBlock")),
            why,
        )


def uses_existing_vpc(case: CapaImportContext) -> bool:
    """Return whether the cluster uses an existing VPC that was not created for it."""
    vpc = case.network.get("vpc")
    tags = vpc.get("tags")
    made = any(
        key.startswith(_OWNER) and tags.get(key).text() == _OWNED for key in tags.non_null_keys()
    )
    return bool(vpc.get("id").word()) and not made


def read_network(case: CapaImportContext) -> None:
    """Read the VPC, subnets, egress and CIDRs. Call this after reading the node groups."""
    _read_vpc(case)
    _read_ip_family_and_cidrs(case)
    _read_egress(case)
    _record_subnets(case)
    for key in (
        "availabilityZoneUsageLimit",
        "availabilityZoneSelection",
        "ipv6",
        "emptyRoutesDefaultVPCSecurityGroup",
    ):
        case.network.get("vpc", key)


def _read_vpc(case: CapaImportContext) -> None:
    vpc = case.network.get("vpc")
    identity, cidr = vpc.get("id"), vpc.get("cidrBlock")
    default = case.fact("default_vpc_cidr")
    path = "network.vpc_cidr"
    if uses_existing_vpc(case):
        if _VPC_ID.fullmatch(identity.word() or ""):
            case.record.read("network.vpc_id", identity.word(), identity.place)
        stated = [each.cidr for each in _parse_subnets(case, case.ground.region) if each.cidr]
        stands_in = find_enclosing_vpc_cidr(stated) or default
        if parse_cidr(cidr) is None:
            reason = f"the manifests do not give the CIDR of the existing VPC; assuming {stands_in}"
            case.record.assume(path, stands_in, reason, vpc.place)
        else:
            case.record.read(path, parse_cidr(cidr), cidr.place)
    else:
        case.choose(path, cidr, parse_cidr(cidr), default, f"the CAPA default is {default}")
    further = vpc.get("secondaryCidrBlocks")
    found = [text for each in further.items() if (text := parse_cidr(each.get("ipv4CidrBlock")))]
    pods = case.places.get("secondaryCidrBlock")
    if (range_of_pods := parse_cidr(pods)) is not None:
        reason = "pods use a secondary CIDR"
        case.record.infer("network.custom_networking", True, pods.place, reason)
        found.append(range_of_pods)
    if found:
        place = (further or pods).place
        case.record.read("network.additional_vpc_cidrs", found, place)


def _read_ip_family_and_cidrs(case: CapaImportContext) -> None:
    ranges = case.objects.cluster.get("spec", "clusterNetwork")
    pods, services = (ranges.get(key, "cidrBlocks") for key in ("pods", "services"))
    six = case.network.get("vpc", "ipv6")
    first = next((text for each in pods.items() if (text := parse_cidr(each))), None)
    path = "network.ip_family"
    if six.mapping() and (case.managed or first is None or ":" in first):
        case.record.read(path, IpFamily.IPV6.value, six.place)
    else:
        reason = "the default is IPv4"
        case.record.default(path, IpFamily.IPV4.value, reason, case.network.place)
    if not case.managed:
        return  # the kubeadm reader handles the CIDRs
    if first is not None:
        reason = "on EKS, pods use VPC IP addresses regardless of this value"
        case.record.record_unsupported(pods.place, first, reason)
    found = next((text for each in services.items() if (text := parse_cidr(each))), None)
    if found is not None:
        case.record.read("network.service_cidr", found, services.place)


def _read_egress(case: CapaImportContext) -> None:
    path, listed = "network.nat.mode", case.network.get("subnets")
    if uses_existing_vpc(case):
        place = case.network.get("vpc").place
        reason = "the manifests do not show the egress route of the existing VPC"
        case.record.assume(path, NatMode.EXTERNAL.value, reason, place)
        case.record.assume(
            "network.endpoints",
            [],
            "the manifests do not show the endpoints of the existing VPC",
            place,
        )
        return
    inside = [each for each in _parse_subnets(case, case.ground.region) if not each.public]
    word = NatMode.PER_ZONE if inside or not listed else NatMode.NONE
    reason = "CAPA creates a NAT gateway in every AZ that has a private subnet"
    case.record.infer(path, word.value, listed.place, reason)
    case.record.default("network.endpoints", [], "CAPA creates no VPC endpoints", listed.place)


def _record_subnets(case: CapaImportContext) -> None:
    """Record the subnets, unless they match the default layout for the VPC CIDR."""
    region = case.ground.region
    here = [each for each in _parse_subnets(case, region) if each.zone[:-1] == region]
    for each in here:
        for key in ("isIpv6", "tags"):
            each.view.get(key).mark_all_read()
    if not here:
        return
    stated = [each.cidr for each in here if each.cidr]
    cut = allocate_placeholder_cidrs(case.record, len(here) - len(stated), stated)
    tree = [
        _build_subnet_entry(each, each.cidr or next(cut, ""), uses_existing_vpc(case))
        for each in here
    ]
    tree = [each for each in tree if each["cidr"]]
    path, place = "network.subnets", case.network.get("subnets").place
    why = next(filter(None, (each.guessed for each in here)), "")
    if why or len(stated) < len(here):
        case.record.infer(
            path, tree, place, "missing subnet details are filled in with assumed values"
        )
        _mark_assumed_subnet_fields(case, why, ranges=len(stated) < len(here))
    elif matches_default_subnet_layout(case.record, tree):
        case.record.infer(path, [], place, "the subnets match the default layout for this VPC CIDR")
    else:
        case.record.read(path, tree, place)
    # Cluster API finds the public subnets of an existing VPC by their routes.
    shows_roles = any(each.view.get("isPublic").flag() is not None for each in here)
    if uses_existing_vpc(case) and (why or not shows_roles):
        reason = "the manifests do not show which subnets are public"
        case.record.assume_all(f"{path}[].role", reason, place)


def _build_subnet_entry(subnet: _ManifestSubnet, cidr: str, kept: bool) -> dict[str, Any]:
    """Build a design's subnet entry. ``kept`` means that the subnet exists, so its ID is used."""
    role = SubnetRole.PUBLIC if subnet.public else SubnetRole.PRIVATE
    identity = {"id": subnet.id} if kept and _SUBNET_ID.fullmatch(subnet.id) else {}
    return {"zone": subnet.zone, "role": role.value, "cidr": cidr, **identity}


def _mark_assumed_subnet_fields(case: CapaImportContext, why: str, *, ranges: bool) -> None:
    """Mark the subnet fields that hold assumed values."""
    path, place = "network.subnets[]", case.network.get("subnets").place
    if why:
        case.record.assume_all(f"{path}.zone", why, place)
    if ranges:
        reason = "missing subnet CIDRs are allocated from the VPC CIDR"
        case.record.assume_all(f"{path}.cidr", reason, place)


def read_bastion(case: CapaImportContext) -> None:
    """Read the bastion host and its allowed CIDRs."""
    stated = case.places.get("bastion")
    case.places.get("sshKeyName")
    stated.get("instanceType")
    case.flag("security.bastion", stated.get("enabled"), False, "disabled by default")
    if stated.get("enabled").flag() is not True:
        return
    ranges = stated.get("allowedCIDRBlocks")
    found = [text for each in ranges.items() if (text := parse_cidr(each))]
    closed = stated.get("disableIngressRules").flag() is True
    reason = (
        "disableIngressRules blocks all SSH access"
        if closed
        else "without allowedCIDRBlocks, any IP address is allowed"
    )
    everyone = [] if closed else ["0.0.0.0/0"]
    case.choose("security.ssh_cidrs", ranges, found or None, everyone, reason)
