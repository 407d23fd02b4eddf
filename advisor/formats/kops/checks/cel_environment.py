"""The variables and functions available to the CEL checks in ``data/checks/kops``."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from ipaddress import IPv4Network
from posixpath import dirname
from typing import Any, Final

from advisor.durations import parse_duration_seconds
from advisor.formats.import_result import Diagnostic, Place
from advisor.formats.importing.file_checks import (
    STATED,
    FileCheckRunner,
    Tree,
    ZeroValueFiller,
    format_value,
)
from advisor.formats.kops.checks import parsers
from advisor.formats.kops.checks.catalogue import ENTRIES
from advisor.formats.kops.checks.decoding import (
    API_SERVER,
    BASTION,
    CONTROL_PLANE,
    METADATA,
    NODE,
    DecodedInstanceGroup,
    DecodedKopsCluster,
)
from advisor.formats.kops.checks.parsers import (
    Network,
    parse_cidr,
    parse_kubernetes_version,
    parse_semver,
    parse_tolerant_semver,
)
from advisor.formats.kops.checks.searches import SEARCHES, subnet_type_supports_egress
from advisor.formats.kops.releases import BASELINE_RELEASE, load_field_types
from advisor.model.values.cidrs import networks_overlap
from advisor.model.values.labels import (
    is_dns_subdomain,
    is_reserved_label,
    is_valid_label_key,
    is_valid_label_value,
)

_ROLES: Final = {
    "master": CONTROL_PLANE, "control-plane": CONTROL_PLANE, "apiserver": API_SERVER, "node": NODE,
    "bastion": BASTION,
}  # fmt: skip
"""The keys of ``additionalPolicies``, mapped to instance group roles."""


def _parse_cidr_or_raise(text: str) -> Network:
    """Parse a CIDR. Raising ValueError makes the calling condition not match."""
    found = parse_cidr(text)
    if found is None:
        raise ValueError
    return found


def _parse_seconds_or_raise(text: str) -> float:
    found = parse_duration_seconds(text)
    if found is None:
        raise ValueError
    return float(found)


_FUNCTIONS: Final[Mapping[str, Callable[..., Any]]] = {
    # Kubernetes and kops string formats
    "is_domain": is_dns_subdomain,
    "is_image": parsers.is_karpenter_ami_reference,
    "is_key": is_valid_label_key,
    "is_own_tag": parsers.is_reserved_kops_tag,
    "is_reserved": lambda key: is_reserved_label(key, "kops.k8s.io"),
    "is_taint": parsers.is_taint_accepted_by_kubelet,
    "is_value": is_valid_label_value,
    "keeps_machines": parsers.is_static_capacity_enabled,
    "quoted": format_value,
    # Versions and durations
    "has_nri": lambda text: (parse_semver(text) or (0,)) >= (1, 7, 0),
    "has_patch": parsers.is_patch_release_listed,
    "is_before": lambda text, other: (
        (parse_kubernetes_version(text) or (9,)) < (parse_kubernetes_version(other) or ())
    ),
    "is_containerd": lambda text, least: (
        (parse_tolerant_semver(text) or ()) >= (parse_tolerant_semver(least) or ())
    ),
    "is_etcd": lambda text: (parse_semver(text.removeprefix("v")) or (0,))[0] == 3,
    "is_release": lambda text: parse_semver(text.removeprefix("v")) is not None,
    "is_version": lambda text: parse_kubernetes_version(text) is not None,
    "runs_etcd": parsers.is_etcd_version_supported,
    "seconds": _parse_seconds_or_raise,
    # Addresses
    "addresses": lambda text: _parse_cidr_or_raise(text).num_addresses,
    "goes_out": subnet_type_supports_egress,
    "has_host_bits": parsers.has_host_bits,
    "is_address": parsers.is_ip_address,
    "is_counted": parsers.is_indexed_ipv6_cidr,
    "is_detection": parsers.is_calico_autodetection_method,
    "is_in": parsers.is_address_in_cidr,
    "is_ipv4": lambda text: isinstance(parse_cidr(text), IPv4Network),
    "is_ipv4_address": lambda text: parsers.is_ip_address(text, 4),
    "is_ipv6": lambda text: (
        _parse_cidr_or_raise(text).version == 6 and not parsers.has_host_bits(text)
    ),
    "is_ports": parsers.is_port_range,
    "is_prefix": parsers.is_netip_prefix,
    "is_range": lambda text: parse_cidr(text) is not None,
    "is_within": lambda text, other: parsers.is_subnet_of(
        _parse_cidr_or_raise(text), _parse_cidr_or_raise(other)
    ),
    "meant": parsers.suggest_cidr_fix,
    "overlap": lambda text, other: networks_overlap(parse_cidr(text), parse_cidr(other)),
    "prefix": lambda text: _parse_cidr_or_raise(text).prefixlen,
    "range": lambda text: str(parse_cidr(text)),
    # Files, URLs and policies
    "effects": parsers.list_statement_effects,
    "folder": dirname,
    "is_hash": parsers.is_file_hash,
    "is_policy": lambda text: parsers.parse_policy_statements(text) is not None,
    "is_reference": parsers.is_url,
    "is_url": lambda text: all(parsers.get_url_scheme_and_host(text)),
    "resource": lambda text: parsers.get_arn_resource(text) or "",
    "role_of": lambda name: _ROLES.get(name, ""),
    "scheme": lambda text: (
        parsers.get_url_scheme_and_host(text)[0]
        if all(parsers.get_url_scheme_and_host(text))
        else ""
    ),
    "wrong_store": parsers.describe_invalid_store,
}

_WITH_ZERO_VALUES: Final = ZeroValueFiller(
    lambda kind: METADATA if kind == "metadata" else load_field_types().get(kind)
)

DECLARED_CHECKS: Final = FileCheckRunner(
    ENTRIES,
    facts=(
        "spec",
        "groups",
        "by_name",
        "subnet_names",
        "dns",
        "gossip",
        "ipv6",
        "release",
        "ranges",
        "region",
        "limit",
        "balanced",
        "newest_etcd",
    ),
    elements={
        "groups": "group",
        "subnets": "subnet",
        "etcdClusters": "etcd",
        "etcdMembers": "member",
        "serviceAccountExternalPermissions": "account",
    },
    functions=_FUNCTIONS,
    searches=SEARCHES,
)


def run_declared_checks(cluster: DecodedKopsCluster) -> Iterator[Diagnostic]:
    """Run the checks in ``data/checks/kops`` against a cluster and its instance groups."""
    tree = _WITH_ZERO_VALUES(cluster.spec.tree, "ClusterSpec")
    tree |= {
        "metadata": _WITH_ZERO_VALUES(cluster.metadata.tree, "metadata"),
        "groups": [_build_instance_group_variables(cluster, group) for group in cluster.groups],
        STATED: [*tree[STATED], "metadata", "groups"],
    }
    for check, place, message, remedy in DECLARED_CHECKS.run_checks(
        cluster, tree, _build_check_variables(cluster, tree)
    ):
        yield check.diagnostic(
            _to_document_location(cluster, place), message, remedy, BASELINE_RELEASE
        )


def _to_document_location(cluster: DecodedKopsCluster, place: Place) -> Place:
    """Map a path in the merged tree to its document. ``find`` results are already mapped."""
    match place:
        case [int(), *_]:
            return place
        case ["groups", int(i), "metadata", *rest]:
            return cluster.groups[i].metadata.location_of(*rest)
        case ["groups", int(i), *rest]:
            return cluster.groups[i].spec.location_of(*rest)
        case ["metadata", *rest]:
            return cluster.metadata.location_of(*rest)
    return cluster.spec.location_of(*place)


def _build_check_variables(cluster: DecodedKopsCluster, tree: Tree) -> Tree:
    limit = cluster.catalog.limit
    runc = cluster.catalog.limits.find("kops.runc_checksums", cluster.release)
    zones = [each.zone for each in cluster.subnets if len(each.zone) > 2]
    return {
        "spec": tree,
        "groups": tree["groups"],
        "by_name": {each["name"]: each for each in tree["groups"]},
        "dns": cluster.dns,
        "gossip": cluster.gossip,
        "ipv6": cluster.ipv6,
        "release": cluster.release,
        "ranges": {
            "all": str(parse_cidr(cluster.non_masquerade_cidr) or ""),
            "pods": str(cluster.pod_cidr or ""),
            "services": str(cluster.service_cidr or ""),
            "vpc": [str(each) for each in cluster.vpc_cidrs],
        },
        "region": zones[0][:-1] if zones else "",
        "limit": {
            "cilium": limit("kops.cilium", BASELINE_RELEASE).text,
            "containerd": limit("kops.containerd_min").text,
            "etcd": cluster.etcd_default,
            "runc": runc.text.split() if runc else [],
            "size": limit("kops.default_group_size").integer,
        },
        "subnet_names": list(dict.fromkeys(each.name for each in cluster.subnets)),
        "balanced": cluster.has_api_load_balancer,
        "newest_etcd": cluster.newest_etcd,
    }


def _build_instance_group_variables(
    cluster: DecodedKopsCluster, group: DecodedInstanceGroup
) -> Tree:
    subnets, spec = cluster.subnets_of(group), group.spec
    size = None if group.role == NODE else 1
    if group.role == NODE and not group.karpenter:
        size = cluster.catalog.limit("kops.default_group_size").integer
    low, high = spec.number("minSize"), spec.number("maxSize")
    known = [
        cluster.catalog.instance_type(each) for each in (*group.types, *group.mixed_instance_types)
    ]
    tree = _WITH_ZERO_VALUES(spec.tree, "InstanceGroupSpec")
    return {
        **tree,
        STATED: [*tree[STATED], "metadata"],
        "metadata": _WITH_ZERO_VALUES(group.metadata.tree, "metadata"),
        "label": group.label,
        "name": group.name,
        "role": group.role,
        "smallest": size if low is None else low,
        "largest": size if high is None else high,
        "in_zones": list({each.zone for each in subnets} | set(spec.items("zones"))),
        "in_types": list(dict.fromkeys(each.kind for each in subnets)),
        "gpus": list({each.gpu for each in known if each}),
    }
