"""Reads the network of kops manifests."""

from __future__ import annotations

import re
from collections.abc import Sequence
from ipaddress import ip_network
from typing import Final

from advisor.formats.kops.import_context import (
    KopsImportContext,
    KopsManifestSubnet,
    get_imported_zones,
    parse_mebibytes,
)
from advisor.formats.kops.reading.pod_network import read_pod_network
from advisor.formats.reader_context import DocumentView
from advisor.model.vocabulary import IpFamily, NatMode, NodeSubnets, SubnetRole
from advisor.plan.layout import deduplicate, plan_subnets

EGRESS_ANNOTATION: Final = "k8s-advisor/internet-egress"


# Import

_ALLOCATED_IPV6_CIDR: Final = re.compile(r"/64#[0-9a-f]+")
"""Matches an IPv6 CIDR that kops allocates from the VPC, as kops and exports write it."""


def read_network(case: KopsImportContext) -> None:
    """Import the design's ``network`` section."""
    _read_vpc(case)
    _read_pod_and_service_cidrs(case)
    private = _read_node_subnet_type(case)
    _read_subnets(case, private)
    _read_egress(case, private)
    read_pod_network(case)
    _read_cluster_dns(case)


def _read_vpc(case: KopsImportContext) -> None:
    vpc, cidr = case.spec.get("networkID"), case.spec.get("networkCIDR")
    if vpc.word():
        case.record.read("network.vpc_id", vpc.word(), vpc.place)
    usual = case.fact("kops.default_vpc_cidr")
    if vpc.word() and _read_normalized_cidr(cidr) is None:
        reason = f"the manifest does not include the CIDR of the existing VPC; {usual} is assumed"
        case.record.assume("network.vpc_cidr", usual, reason, vpc.place)
    else:
        reason = "the kops default CIDR for a new VPC"
        case.choose("network.vpc_cidr", cidr, _read_normalized_cidr(cidr), usual, reason, cidr)
    more = case.spec.get("additionalNetworkCIDRs")
    if more.texts():
        case.record.read("network.additional_vpc_cidrs", more.texts(), more.place)
    if vpc.word():
        case.record.assume(
            "network.endpoints", [], "the manifest does not list the endpoints of the existing VPC"
        )
    elif _is_marked_as_isolated(case):
        case.record.assume("network.endpoints", [], "the VPC endpoints are created outside kops")
    else:
        case.record.infer(
            "network.endpoints", [], case.spec.place, "kops does not create VPC endpoints"
        )


def _read_normalized_cidr(view: DocumentView) -> str | None:
    """Return the CIDR with host bits cleared, or the original text if it is invalid."""
    stated = view.word()
    if stated is None:
        return None
    try:
        return str(ip_network(stated, strict=False))
    except ValueError:
        return stated  # design validation reports the invalid CIDR and its location


def _read_pod_and_service_cidrs(case: KopsImportContext) -> None:
    view = case.spec.get("nonMasqueradeCIDR")
    usual = case.fact("kops.default_non_masquerade_cidr")
    if view.word() == "::/0":
        case.record.infer(
            "network.ip_family", IpFamily.IPV6.value, view.place, "pods and Services use IPv6"
        )
    else:
        case.record.infer(
            "network.ip_family",
            IpFamily.IPV4.value,
            view.place,
            "nonMasqueradeCIDR is not ::/0, so the cluster uses IPv4",
        )
        case.choose(
            "network.non_masquerade_cidr",
            view,
            _read_normalized_cidr(view),
            usual,
            "the kops default CIDR for pods and Services",
            view,
        )
    for key, path in (
        ("podCIDR", "network.pod_cidr"),
        ("serviceClusterIPRange", "network.service_cidr"),
    ):
        stated = case.spec.get(key)
        if stated.word():
            case.record.read(path, _read_normalized_cidr(stated), stated.place)
    mask = case.spec.get("kubeControllerManager", "nodeCIDRMaskSize")
    if mask.whole() is not None:
        case.record.read("network.node_mask", mask.whole(), mask.place)


# Subnets


def _read_node_subnet_type(case: KopsImportContext) -> bool:
    """Import the nodes' subnet type and return whether it is private."""
    nodes = [s for group in case.manifest.groups_with_role("Node") for s in group.subnets]
    used = nodes or [s for group in case.manifest.groups for s in group.subnets]
    used = used or [s for s in case.manifest.subnets if s.kind != "Utility"]
    private = [s for s in used if s.kind in ("Private", "DualStack")]
    deciding = (private or used or [*case.manifest.subnets])[0]
    kind = NodeSubnets.PRIVATE if private else NodeSubnets.PUBLIC
    case.record.infer(
        "network.node_subnets",
        kind.value,
        deciding.view.get("type").place,
        f"the instance groups are in subnets of type {deciding.kind}",
    )
    if private and len(private) < len(nodes):
        case.record.mark_nonuniform("network.node_subnets")
    return bool(private)


def _read_subnets(case: KopsImportContext, private: bool) -> None:
    """Import the subnets, unless they match the default layout for the VPC CIDR."""
    region = case.record.tree["placement"]["region"]
    here = [s for s in case.manifest.subnets if s.zone[:-1] == region]
    for each in case.manifest.subnets:
        for key in ("name", "zone", "type", "region", "cidr", "id", "egress"):
            each.view.get(key)
        six = each.view.get("ipv6CIDR")
        if six.word() and not _ALLOCATED_IPV6_CIDR.fullmatch(six.word() or ""):
            case.record.record_unsupported(
                six.place, six.value, "a design does not support custom IPv6 subnet CIDRs"
            )
    listed = [s for s in here if s.view.get("cidr").word() is not None]
    view = case.spec.get("subnets")
    if _matches_default_layout(case, here, private):
        reason = "the subnets match the default layout for the VPC CIDR"
        case.record.infer("network.subnets", [], view.place, reason)
    elif len(listed) < len([s for s in here if not _is_ipv6_only_subnet(s)]):
        exist = any(s.view.get("id").word() for s in here)
        whose = (
            "the manifest omits the CIDRs of existing subnets"
            if exist
            else "kops assigns the subnet CIDRs that are not set"
        )
        reason = f"{whose}, so the default layout for the VPC CIDR is used"
        if exist:
            case.record.assume("network.subnets", [], reason, view.place)
        else:
            case.record.infer("network.subnets", [], view.place, reason)
        for each in listed:
            cidr = each.view.get("cidr")
            case.record.record_unsupported(
                cidr.place,
                cidr.value,
                "other subnets have no CIDR, so the default layout is used for all",
            )
    else:
        case.record.read(
            "network.subnets", [_to_design_subnet(s, private) for s in listed], view.place
        )


def _is_ipv6_only_subnet(subnet: KopsManifestSubnet) -> bool:
    return subnet.kind == "Private" and subnet.view.has("ipv6CIDR")


def _matches_default_layout(
    case: KopsImportContext, here: Sequence[KopsManifestSubnet], private: bool
) -> bool:
    vpc = case.record.tree["network"]["vpc_cidr"]
    zones = deduplicate([s.zone for s in here])
    try:
        planned = plan_subnets(vpc, zones, private)
    except ValueError:
        return False
    # In an existing VPC, the owner chose the subnet CIDRs, so always keep them.
    known = case.spec.get("networkID").word() or any(s.view.get("id") for s in here)
    if not planned or known:
        return False
    expected = {(s.zone, s.role.value, s.cidr) for s in planned}
    ranges = [s for s in here if not (_is_ipv6_only_subnet(s) and not s.view.get("cidr"))]
    found = [
        (s.zone, _get_subnet_role(s, private).value, s.view.get("cidr").word()) for s in ranges
    ]
    return len(found) == len(expected) and set(found) == expected


def _get_subnet_role(subnet: KopsManifestSubnet, private: bool) -> SubnetRole:
    public = subnet.kind == "Utility" or (subnet.kind == "Public")
    return SubnetRole.PUBLIC if public or not private else SubnetRole.PRIVATE


def _to_design_subnet(subnet: KopsManifestSubnet, private: bool) -> dict[str, str]:
    found = {
        "zone": subnet.zone,
        "role": _get_subnet_role(subnet, private).value,
        "cidr": _read_normalized_cidr(subnet.view.get("cidr")) or "",
    }
    known = subnet.view.get("id").word()
    return found | {"id": known} if known else found


# Egress


def _is_marked_as_isolated(case: KopsImportContext) -> bool:
    annotation = case.manifest.cluster.get("metadata", "annotations", EGRESS_ANNOTATION)
    return annotation.word() == NatMode.NONE


def _read_egress(case: KopsImportContext, private: bool) -> None:
    """Import how nodes in private subnets reach the internet."""
    inner = [s for s in case.manifest.subnets if s.kind in ("Private", "DualStack")]
    stated = [s.view.get("egress") for s in inner if s.view.get("egress").word()]
    zones = get_imported_zones(case)
    if not private:
        reason = "nodes in public subnets reach the internet directly"
        case.record.infer("network.nat.mode", NatMode.NONE.value, None, reason)
        return
    if not stated:
        place = inner[0].view.place if inner else case.spec.place
        if inner and all(subnet.view.get("id").word() for subnet in inner):
            reason = "the subnets exist, and the manifest does not show their routes"
            case.record.assume("network.nat.mode", NatMode.PER_ZONE.value, reason, place)
        else:
            reason = "kops defaults to one NAT gateway per AZ"
            case.record.default("network.nat.mode", NatMode.PER_ZONE.value, reason, place)
        return
    words = [each.word() or "" for each in stated]
    first = stated[0]
    if all(word.startswith("nat-") for word in words) and len(stated) == len(inner):
        _read_existing_nat_gateways(case, stated, zones)
    elif all(word.startswith("eipalloc-") for word in words):
        reason = "one NAT gateway per AZ, each with an existing Elastic IP"
        case.record.infer("network.nat.mode", NatMode.PER_ZONE.value, first.place, reason)
        _report_unimported_egress(case, stated)
    elif all(word == "External" for word in words):
        mode = NatMode.NONE if _is_marked_as_isolated(case) else NatMode.EXTERNAL
        reason = "egress is External, so kops creates no NAT gateway"
        case.record.read("network.nat.mode", mode.value, first.place, reason)
    else:
        reason = f"egress is {words[0]}, so kops creates no NAT gateway"
        case.record.infer("network.nat.mode", NatMode.EXTERNAL.value, first.place, reason)
        _report_unimported_egress(case, stated)


def _read_existing_nat_gateways(
    case: KopsImportContext, stated: Sequence[DocumentView], zones: Sequence[str]
) -> None:
    ids = deduplicate([each.word() or "" for each in stated])
    if len(ids) == 1:
        reason = f"NAT gateway {ids[0]} serves all AZs"
        mode = NatMode.SINGLE if len(zones) > 1 else NatMode.PER_ZONE
        case.record.infer("network.nat.mode", mode.value, stated[0].place, reason)
        case.record.read("network.nat.gateway_id", ids[0], stated[0].place)
        return
    reason = f"the subnets use {len(ids)} existing NAT gateways"
    case.record.infer("network.nat.mode", NatMode.PER_ZONE.value, stated[0].place, reason)
    _report_unimported_egress(case, stated)


def _report_unimported_egress(case: KopsImportContext, views: Sequence[DocumentView]) -> None:
    for view in views:
        case.record.record_unsupported(
            view.place, view.value, "a design can reference only one shared NAT gateway"
        )


# Cluster DNS


def _read_cluster_dns(case: KopsImportContext) -> None:
    dns = case.spec.get("kubeDNS")
    memory = dns.get("memoryLimit")
    limit = parse_mebibytes(memory.text())
    if limit:
        case.record.read("network.dns.memory_mib", limit, memory.place)
    case.flag(
        "network.dns.node_local",
        dns.get("nodeLocalDNS", "enabled"),
        False,
        "kops does not install NodeLocal DNSCache by default",
    )
