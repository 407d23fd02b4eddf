"""The kubeadm export context, and helpers for names, versions, CIDRs and members."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from ipaddress import IPv4Network, ip_network
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.errors import ExportError
from advisor.formats.exporting import draft as export_draft
from advisor.formats.exporting.draft import can_join_self_managed_cluster, drop_none_values
from advisor.formats.exporting.versions import resolve_kubernetes_patch_version
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool, Taint
from advisor.model.text import printable
from advisor.model.values.labels import is_reserved_label, is_valid_label_key, is_valid_label_value
from advisor.model.vocabulary import ApiDns, EtcdTopology, IpFamily, NodeSubnets, SubnetRole
from advisor.plan.addresses.cluster_cidrs import POD_ADDRESSES_FROM_VPC
from advisor.plan.layout import control_plane_zones, etcd_zones, subnets
from advisor.versions import parse_version

API_VERSION: Final = "kubeadm.k8s.io/v1beta4"
API_PORT: Final = 6443
_FIRST_KUBERNETES_WITH_V1BETA4: Final = (1, 31)
"""The first Kubernetes version whose kubeadm reads v1beta4 (kubeadm v1beta4 API docs)."""

_DNS_NAME: Final = re.compile(r"(?:[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z0-9-]*[a-z0-9]")


@dataclass(frozen=True, slots=True)
class KubeadmDraft(export_draft.ExportDraft):
    """The design and catalog being exported to kubeadm."""

    @property
    def kubernetes(self) -> str:
        """The full Kubernetes version, using the latest known patch if the design has none."""
        return resolve_kubernetes_patch_version(
            choose_supported_kubernetes_version(self.design, self.catalog), self.catalog
        )

    @property
    def minor(self) -> str:
        """The minor Kubernetes version, which names the package repository."""
        return ".".join(self.kubernetes.split(".")[:2])


def choose_supported_kubernetes_version(design: Design, catalog: Catalog) -> str:
    """Return the design's Kubernetes version, or the recommended one if it predates v1beta4."""
    stated = design.kubernetes.version
    if parse_version(stated)[:2] < _FIRST_KUBERNETES_WITH_V1BETA4:
        return catalog.limit("kubernetes.recommended").text
    return stated


def get_api_dns_name(design: Design) -> str:
    """Return the API's DNS name.

    The name is in the hosted zone if there is one. Otherwise it is a private name that the user
    must make resolvable.

    Raises:
        ExportError: the hosted zone is missing or is not a valid domain name.
    """
    plane = design.control_plane
    if plane.dns not in (ApiDns.PUBLIC, ApiDns.PRIVATE):
        return f"api.{design.name}.internal"
    name = f"api.{design.name}.{(plane.dns_zone or '').rstrip('.')}"
    if not plane.dns_zone or not _DNS_NAME.fullmatch(name):
        raise ExportError(
            f"Invalid control_plane.dns_zone {printable(plane.dns_zone or '')!r} in design "
            f"{design.name!r}: {plane.dns} DNS (control_plane.dns) requires a lowercase domain "
            f"name.",
            hint=(
                "Set control_plane.dns_zone to a domain such as example.com, or set "
                "control_plane.dns: none."
            ),
        )
    return name


def build_extra_args(found: Mapping[str, Any]) -> list[dict[str, Any]] | None:
    """Convert flags to the v1beta4 list form, omitting unset ones."""
    return [
        {"name": name, "value": value} for name, value in drop_none_values(found).items()
    ] or None


# The parts of a design that kubeadm supports.


def has_dedicated_etcd(design: Design) -> bool:
    """Return whether etcd runs on dedicated nodes."""
    return design.etcd.topology == EtcdTopology.DEDICATED


def is_dual_stack(design: Design) -> bool:
    """Return whether pods and Services get IPv6 addresses in addition to IPv4."""
    return design.network.ip_family == IpFamily.IPV6


def pods_use_vpc_addresses(design: Design) -> bool:
    """Return whether pods get VPC IP addresses instead of overlay addresses."""
    return design.network.cni in POD_ADDRESSES_FROM_VPC


def list_joinable_node_groups(design: Design) -> tuple[NodePool, ...]:
    """Return the node groups that can join with kubeadm."""
    return tuple(pool for pool in design.nodes.pools if can_join_self_managed_cluster(pool))


def filter_kubelet_labels(pool: NodePool) -> dict[str, str]:
    """Return the labels that a kubelet may set. Any other label stops it from starting."""
    return {
        key: value for key, value in pool.labels.items() if is_allowed_kubelet_label(key, value)
    }


def is_allowed_kubelet_label(key: str, value: str) -> bool:
    """Return whether a kubelet may set the label on its node (ValidateKubeletFlags)."""
    return is_valid_label_key(key) and is_valid_label_value(value) and not is_reserved_label(key)


def filter_valid_taints(pool: NodePool) -> tuple[Taint, ...]:
    """Return the valid taints. For duplicates of a key and effect, the last one wins."""
    found = {(t.key, t.effect): t for t in pool.taints if is_valid_taint(t)}
    return tuple(found.values())


def is_valid_taint(taint: Taint) -> bool:
    """Return whether the API accepts the taint. An invalid taint blocks node registration."""
    return is_valid_label_key(taint.key) and is_valid_label_value(taint.value)


# Pod and Service CIDRs that pass kubeadm's ValidateNetworking.

_WIDEST_SERVICES: Final = 12
"""A Service CIDR has at most 20 host bits (constants.MaximumBitsForServiceSubnet)."""
_NARROWEST: Final = 28
"""A CIDR has at least ten addresses (constants.MinimumAddressesInServiceSubnet, ...PodSubnet)."""
_MAX_NODE_MASK_BITS: Final = 16
"""Maximum bits between the pod CIDR and the node mask (constants.PodSubnetNodeMaskMaxDiff)."""

_PODS_SIX: Final = "fd64:60::/56"
_SERVICES_SIX: Final = "fd64:40::/112"
"""Unique local addresses (RFC 4193). The CNI applies NAT to traffic leaving the cluster."""


@dataclass(frozen=True, slots=True)
class KubeadmCidrs:
    """The exported CIDRs. For dual-stack, the IPv6 CIDR follows after a comma.

    ``node_mask`` applies to IPv4. ``pods`` and ``node_mask`` are None if pods use VPC IP addresses.
    """

    pods: str | None
    services: str
    node_mask: int | None


def choose_cluster_cidrs(draft: KubeadmDraft) -> KubeadmCidrs:
    """Return the design's CIDRs, adjusted to what kubeadm accepts."""
    network = draft.design.network
    limits = draft.catalog
    services = _choose_service_cidr(
        network.service_cidr, limits.limit("kops.default_service_cidr").text
    )
    six = is_dual_stack(draft.design)
    if pods_use_vpc_addresses(draft.design):
        return KubeadmCidrs(None, _join_dual_stack_cidrs(services, _SERVICES_SIX, six), None)
    pods = _choose_pod_cidr(network.pod_cidr, limits.limit("kops.default_pod_cidr").text)
    mask = clamp_node_mask(pods, network.node_mask)
    return KubeadmCidrs(
        _join_dual_stack_cidrs(pods, _PODS_SIX, six),
        _join_dual_stack_cidrs(services, _SERVICES_SIX, six),
        mask,
    )


def clamp_node_mask(pods: str, asked: int) -> int:
    """Clamp the requested per-node prefix length to what kubeadm allows for the pod CIDR."""
    prefix = ip_network(pods).prefixlen
    return min(max(asked, prefix), prefix + _MAX_NODE_MASK_BITS)


@lru_cache(maxsize=256)
def _choose_service_cidr(stated: str | None, usual: str) -> str:
    found = ip_network(stated or usual)
    if not isinstance(found, IPv4Network) or found.prefixlen > _NARROWEST:
        return usual
    if found.prefixlen < _WIDEST_SERVICES:
        return str(next(found.subnets(new_prefix=_WIDEST_SERVICES)))
    return str(found)


@lru_cache(maxsize=256)
def _choose_pod_cidr(stated: str | None, usual: str) -> str:
    found = ip_network(stated or usual)
    fits = isinstance(found, IPv4Network) and found.prefixlen <= _NARROWEST
    return str(found) if fits else usual


def _join_dual_stack_cidrs(four: str, six: str, wanted: bool) -> str:
    return f"{four},{six}" if wanted else four


# Stable names, AZs and addresses of control plane and dedicated etcd nodes.

_FIRST_HOST_OFFSET: Final = 10
"""The offset of the first member address. AWS reserves a subnet's first four addresses."""
_FIRST_IN_SMALL: Final = 4
_SMALL: Final = 64


@dataclass(frozen=True, slots=True)
class StaticNode:
    """A control plane or etcd node that keeps its name and address when it is replaced."""

    name: str
    zone: str
    address: str | None
    """An address in the AZ's subnet, or None if the design has no subnet there."""
    host: str
    """The address, or else a private name that the user must make resolvable."""


def list_control_plane_nodes(design: Design) -> tuple[StaticNode, ...]:
    """Return the control plane nodes. kubeadm initializes the first and joins the others."""
    return tuple(
        each for each in _allocate_static_nodes(design) if not each.name.startswith("etcd-")
    )


def list_etcd_nodes(design: Design) -> tuple[StaticNode, ...]:
    """Return the dedicated etcd nodes; empty for stacked etcd."""
    return tuple(each for each in _allocate_static_nodes(design) if each.name.startswith("etcd-"))


def name_nodes_by_zone(zones: Sequence[str], prefix: str) -> list[str]:
    """Name each member after its AZ, with a number if the AZ has several members."""
    seen: dict[str, int] = {}
    names = []
    for zone in zones:
        seen[zone] = seen.get(zone, 0) + 1
        suffix = f"-{seen[zone]}" if zones.count(zone) > 1 else ""
        names.append(f"{prefix}-{zone}{suffix}")
    return names


def find_static_node_subnet(design: Design, zone: str) -> str | None:
    """Return the CIDR of the subnet that holds an AZ's members."""
    private = design.network.node_subnets == NodeSubnets.PRIVATE
    wanted = (SubnetRole.PRIVATE, SubnetRole.NODE) if private else (SubnetRole.PUBLIC,)
    found = (s.cidr for s in subnets(design) if s.zone == zone and s.role in wanted)
    return next(found, None)


def _allocate_static_nodes(design: Design) -> tuple[StaticNode, ...]:
    planes = control_plane_zones(design)
    stores = etcd_zones(design) if has_dedicated_etcd(design) else ()
    names = [*name_nodes_by_zone(planes, "control-plane"), *name_nodes_by_zone(stores, "etcd")]
    taken: dict[str, int] = {}
    found = []
    for name, zone in zip(names, (*planes, *stores), strict=True):
        address = _allocate_next_address(find_static_node_subnet(design, zone), taken)
        host = address or f"{name}.{design.name}.internal"
        found.append(StaticNode(name, zone, address, host))
    return tuple(found)


def _allocate_next_address(cidr: str | None, taken: dict[str, int]) -> str | None:
    """Allocate the subnet's next free address, or return None if it is full."""
    if cidr is None:
        return None
    network = ip_network(cidr)
    if network.version != 4:
        return None
    first = _FIRST_HOST_OFFSET if network.num_addresses >= _SMALL else _FIRST_IN_SMALL
    number = taken.get(cidr, first)
    taken[cidr] = number + 1
    return str(network[number]) if number < network.num_addresses - 1 else None
