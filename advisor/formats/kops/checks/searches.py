"""The ``find`` functions of the checks in ``data/checks/kops``, for logic beyond CEL.

Each function yields locations, with the values that conditions and messages can use there.
"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import Any, Final

from advisor.formats.importing.file_checks import CheckMatch, format_value
from advisor.formats.kops.checks.decoding import (
    API_SERVER,
    CONTROL_PLANE,
    NODE,
    DecodedKopsCluster,
    DecodedKopsSubnet,
)
from advisor.formats.kops.checks.parsers import (
    ARCHITECTURE,
    format_minor_version,
    is_ip_address,
    parse_cidr,
    parse_tolerant_semver,
    resolve_int_or_percent,
)
from advisor.model.values.cidrs import networks_overlap

_DNS_OFFSET: Final = 10  # the tenth address of the service range is cluster DNS
_UTILITY_PREFIX_BITS: Final = 3  # extra prefix bits: kops splits one block into 8 utility subnets


def find_unsupported_kubernetes_version(cluster: DecodedKopsCluster) -> Iterator[CheckMatch]:
    """Report a Kubernetes version outside the range that this kops release supports.

    kops compares against its own version with the minor number raised by one and the patch number
    kept, so it accepts the first patches of the next Kubernetes minor version.
    """
    found, catalog = cluster.version, cluster.catalog
    if found is None:
        return
    place = cluster.spec.location_of("kubernetesVersion")
    known = catalog.kops_window(cluster.release)
    if known is None:
        newest = [*catalog.limits.by_version("kops.kubernetes_max")][-1]
        yield (
            place,
            {
                "is": "unknown",
                "minor": format_minor_version(found),
                "newest": newest,
                "release": cluster.release,
                "as_of": str(catalog.as_of),
            },
        )
        return
    patch = catalog.limits.find("kops.reviewed_patch", known.kops)
    oldest = parse_tolerant_semver(known.minimum)
    own = parse_tolerant_semver(patch.text if patch else known.kops)
    assert oldest is not None
    assert own is not None
    refused = (own[0], own[1] + 1, own[2])
    if found < oldest or found[:2] > own[:2]:
        if found < oldest:
            verdict = "old"
        elif found >= refused:
            verdict = "refused"
        else:
            verdict = "new"
        yield (
            place,
            {
                "is": verdict,
                "minor": format_minor_version(found),
                "version": _format_version(found),
                "first": _format_version(refused),
                "kops": known.kops,
                "patch": _format_version(own),
                "from": known.minimum,
                "to": known.maximum,
            },
        )


def _format_version(version: tuple[int, ...]) -> str:
    return ".".join(map(str, version))


def find_zone_egress_problems(cluster: DecodedKopsCluster) -> Iterator[CheckMatch]:
    """Yield AZs that lack exactly one subnet for NAT, or whose subnets differ in egress."""
    for zone, behind in _group_nat_subnets_by_zone(cluster).items():
        private = any(each.kind in ("Private", "DualStack") for each in behind)
        kind = "Utility" if private else "Public"
        carriers = [each for each in cluster.subnets if (each.zone, each.kind) == (zone, kind)]
        first = behind[0]
        said = {"zone": zone, "kind": kind, "name": first.name, "count": len(carriers)}
        if not carriers:
            yield first.part.place, said | {"is": "missing"}
        elif len(carriers) > 1:
            yield carriers[1].part.place, said | {"is": "several"}
        for other in behind[1:]:
            for key in ("egress", "publicIP"):
                if other.part.text(key) != first.part.text(key):
                    yield (
                        other.part.location_of(key),
                        said | {"is": "two", "key": key, "other": other.name},
                    )


def _group_nat_subnets_by_zone(cluster: DecodedKopsCluster) -> dict[str, list[DecodedKopsSubnet]]:
    """Group the subnets that use NAT by AZ. Existing subnets keep their routes and are skipped."""
    found: dict[str, list[DecodedKopsSubnet]] = {}
    for subnet in cluster.subnets:
        own = subnet.part.text("id") or subnet.part.text("egress") == "External"
        if (
            subnet.zone
            and not own
            and subnet_type_supports_egress(subnet.kind, subnet.part.text("ipv6CIDR"))
        ):
            found.setdefault(subnet.zone, []).append(subnet)
    return found


def subnet_type_supports_egress(kind: str, ipv6: str) -> bool:
    """Return whether a subnet of this type uses the ``egress`` setting."""
    return kind in ("Private", "DualStack") or (kind == "Public" and bool(ipv6))


def find_subnet_allocation_failure(cluster: DecodedKopsCluster) -> Iterator[CheckMatch]:
    """Report when kops cannot allocate CIDRs for the subnets that do not set one."""
    found = cluster.subnets
    bare = [
        each
        for each in found
        if not each.cidr and not (each.kind == "Private" and each.part.text("ipv6CIDR"))
    ]
    whole = parse_cidr(cluster.network_cidr)
    if not bare or cluster.spec.text("networkID") or whole is None or whole.version == 6:
        return
    mine = [
        each for each in found if not each.cidr or networks_overlap(parse_cidr(each.cidr), whole)
    ]
    large = [each for each in mine if each.kind != "Utility"]
    small = [each for each in mine if each.kind == "Utility"]
    count = len(large) + bool(small)
    extra = next((bits for bits in (0, 1, 2) if count <= 2**bits), 3)  # added prefix bits
    deepest = extra + (_UTILITY_PREFIX_BITS if any(each in small for each in bare) else 0)
    place, said = bare[0].part.place, {"range": cluster.network_cidr, "parts": 2**extra}
    if whole.prefixlen + deepest > whole.max_prefixlen:
        yield place, said | {"free": -1}
        return
    reserved = [parse_cidr(each.cidr) for each in mine if each.cidr]
    cut = [
        each
        for each in whole.subnets(extra)
        if not any(networks_overlap(each, r) for r in reserved)
    ]
    wanted = sum(each in bare for each in large) + bool(small)
    if len(cut) < max(wanted, 1) or sum(each in bare for each in small) > 2**_UTILITY_PREFIX_BITS:
        yield place, said | {"free": len(cut)}


def find_kubelet_dns_mismatches(cluster: DecodedKopsCluster) -> Iterator[CheckMatch]:
    """Yield kubelets whose ``clusterDNS`` is not the address of a DNS server.

    kops checks this after applying defaults, and also before if both serverIP and nodeLocalDNS are
    set.
    """
    spec, dns = cluster.spec, cluster.spec.part("kubeDNS")
    services, stated = cluster.service_cidr, dns.text("serverIP")
    default = str(services.network_address + _DNS_OFFSET) if services else ""
    server, local = stated or default, _get_node_local_dns_address(cluster)
    on, address = dns.is_true("nodeLocalDNS", "enabled"), dns.text("nodeLocalDNS", "localIP")
    for kubelet in ("kubelet", "masterKubelet"):
        own, place = spec.text(kubelet, "clusterDNS"), spec.location_of(kubelet, "clusterDNS")
        if (
            stated
            and dns.has("nodeLocalDNS")
            and spec.has(kubelet)
            and own not in (stated, address)
        ):
            wrong = own or "not set"
        else:
            filled = own or (local if on else default)
            wrong = "" if filled in (server, local) else filled
        if wrong and not (stated and not is_ip_address(stated)):
            yield (
                place,
                {
                    "is": "unknown",
                    "kubelet": kubelet,
                    "own": wrong,
                    "take": local or server,
                    "known": f"{server} and {local}" if local else server,
                    "leave": "serverIP and clusterDNS",
                },
            )
    past = spec.text("kubeProxy", "proxyMode") == "ipvs" or spec.has("networking", "cilium")
    if not (on and past):
        return
    for kubelet in ("kubelet", "masterKubelet"):
        own = spec.text(kubelet, "clusterDNS")
        if own and own != (address if stated else local):
            yield (
                spec.location_of(kubelet, "clusterDNS"),
                {
                    "is": "past",
                    "kubelet": kubelet,
                    "own": own,
                    "take": local,
                    "known": local,
                    "leave": "clusterDNS",
                },
            )


def _get_node_local_dns_address(cluster: DecodedKopsCluster) -> str:
    """Return the effective NodeLocal DNSCache address, or "" if it is disabled and has none."""
    local = cluster.spec.part("kubeDNS", "nodeLocalDNS")
    if not local.is_true("enabled") or local.text("localIP"):
        return local.text("localIP")
    key = "kops.node_local_dns.ipv6" if cluster.ipv6 else "kops.node_local_dns"
    return cluster.catalog.limit(key).text


def find_etcd_volume_performance(cluster: DecodedKopsCluster) -> Iterator[CheckMatch]:
    """Yield each etcd volume's IOPS and throughput, after kops raises them to the minimum."""
    limit = cluster.catalog.limit
    for etcd in cluster.etcd:
        for member in etcd.parts("etcdMembers"):
            kind = member.text("volumeType") or limit("kops.default_etcd_volume_type").text
            size = member.number("volumeSize") or limit("kops.default_etcd_volume_gib").integer
            if kind not in ("io1", "io2", "gp3") or size <= 0:
                continue
            stated = member.number("volumeIops") or 0
            least = limit("gp3.base_iops" if kind == "gp3" else "kops.etcd_least_iops").integer
            per_gib = limit(
                "kops.etcd_io2.iops_per_gib" if kind == "io2" else f"{kind}.iops_per_gib"
            ).integer
            iops, share = max(stated, least), limit("gp3.throughput_per_iops").number
            base = limit("gp3.base_throughput_mibps").integer
            throughput = max(member.number("volumeThroughput") or 0, base)
            name, cluster_name = format_value(member.text("name")), format_value(etcd.text("name"))
            yield (
                member.place,
                {
                    "what": f"Member {name} of etcd cluster {cluster_name}",
                    "kind": kind,
                    "size": size,
                    "stated": stated,
                    "least": least,
                    "iops": iops,
                    "per_gib": per_gib,
                    "most": per_gib * size,
                    "share": str(share),
                    "throughput": throughput,
                    "most_throughput": int(share * iops),
                    "too_fast": Decimal(throughput) > share * iops,
                },
            )


def find_shared_control_plane_zones(cluster: DecodedKopsCluster) -> Iterator[CheckMatch]:
    """Yield AZs with several control plane groups, which compete for the AZ's etcd volumes."""
    by_zone: dict[str, list[Any]] = {}
    for group in cluster.groups_with_role(CONTROL_PLANE):
        zones = {each.zone for each in cluster.subnets_of(group)}
        if len(zones) == 1:
            by_zone.setdefault(zones.pop(), []).append(group)
    for zone, groups in by_zone.items():
        if zone and len(groups) > 1:
            names = ", ".join(format_value(group.name) for group in groups)
            yield groups[1].spec.location_of("subnets"), {"zone": zone, "names": names}


def find_empty_control_plane_groups(cluster: DecodedKopsCluster) -> Iterator[CheckMatch]:
    """Report control plane groups with minSize 0, and whether they prevent a quorum."""
    groups = list(cluster.groups_with_role(CONTROL_PLANE))
    empty = [group for group in groups if group.spec.number("minSize") == 0]
    if empty:
        names = ", ".join(format_value(group.name) for group in empty)
        yield (
            empty[0].spec.location_of("minSize"),
            {"names": names, "most": 2 * len(empty) >= len(groups)},
        )


def find_instance_type_architectures(cluster: DecodedKopsCluster) -> Iterator[CheckMatch]:
    """Yield each instance type with its architecture and the architecture of the AMI."""
    for group in cluster.groups:
        image = ARCHITECTURE.search(group.spec.text("image").lower())
        wanted = ""
        if image:
            wanted = "arm64" if image[1] in ("arm64", "aarch64") else "x86_64"
        for name in dict.fromkeys((*group.types, *group.mixed_instance_types)):
            place = group.spec.location_of("machineType")
            if name not in group.types:
                place = group.spec.location_of("mixedInstancesPolicy", "instances")
            facts = cluster.catalog.instance_type(name)
            yield (
                place,
                {
                    "group": {"label": group.label},
                    "type": name,
                    "image": wanted,
                    "arch": facts.arch if facts else "",
                },
            )


def find_rolling_update_limits(cluster: DecodedKopsCluster) -> Iterator[CheckMatch]:
    """Yield the rolling update limits of the cluster and of each instance group."""
    parts = [("The Cluster", False, cluster.spec)]
    parts += [(each.label, each.role == CONTROL_PLANE, each.spec) for each in cluster.groups]
    for what, control_plane, spec in parts:
        if spec.has("rollingUpdate"):
            part = spec.part("rollingUpdate")
            yield (
                part.place,
                {
                    **part.tree,
                    "stated": list(part.tree),
                    "what": what,
                    "control_plane": control_plane,
                    "away": resolve_int_or_percent(part.at("maxUnavailable"), 1, up=False),
                    "surge": resolve_int_or_percent(part.at("maxSurge"), 1000, up=True),
                },
            )


def find_warm_pools(cluster: DecodedKopsCluster) -> Iterator[CheckMatch]:
    """Yield each instance group's warm pool. Group settings override cluster settings."""
    default = cluster.spec.has("warmPool")
    for group in cluster.groups:
        takes = group.role in (NODE, API_SERVER)
        if not (group.spec.has("warmPool") or (default and takes)):
            continue
        own = group.spec.part("warmPool")
        base = cluster.spec.part("warmPool") if default and takes else own
        yield (
            group.spec.place,
            {
                "group": {
                    "label": group.label,
                    "role": group.role,
                    "stated": list(group.spec.tree),
                },
                "high": own.number("maxSize") if own.has("maxSize") else base.number("maxSize"),
                "low": own.number("minSize") or base.number("minSize") or 0,
            },
        )


SEARCHES: Final = {
    "idle": find_empty_control_plane_groups,
    "other_dns": find_kubelet_dns_mismatches,
    "room": find_subnet_allocation_failure,
    "shared_zones": find_shared_control_plane_zones,
    "types": find_instance_type_architectures,
    "updates": find_rolling_update_limits,
    "volumes": find_etcd_volume_performance,
    "warm_pools": find_warm_pools,
    "ways_out": find_zone_egress_problems,
    "window": find_unsupported_kubernetes_version,
}
