"""Computes the plan facts that rules read: counts, capacities and CIDRs, with defaults applied.

An unknown fact, such as the size of an unknown instance type, is ``None``. Rules that read it are
*not evaluated* instead of passing. Fact names are declared in ``advisor.rules.schema``.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from typing import Any, Final

from advisor.addons.capacity import list_pools_blocking_karpenter
from advisor.addons.pins import list_pinned_versions
from advisor.catalog import Catalog, eni_max_pods
from advisor.catalog.limits import InstanceType
from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import Network, NodePool
from advisor.model.values.labels import is_reserved_label, is_valid_label_key, is_valid_label_value
from advisor.model.vocabulary import (
    Cni,
    IpFamily,
    OperatingSystem,
    PoolKind,
    Tool,
)
from advisor.plan.addresses.address_facts import (
    build_address_facts,
    build_cidr_facts,
    build_subnet_facts,
)
from advisor.plan.addresses.cluster_cidrs import POD_ADDRESSES_FROM_VPC
from advisor.plan.addresses.kubelet_max_pods import (
    compute_default_max_pods,
    has_unread_user_data,
    may_overcount_enis,
)
from advisor.plan.addresses.reserved_enis import (
    count_cilium_eni_pods,
    count_reserved_enis,
    has_trunk_eni,
)
from advisor.plan.etcd_size import (
    compute_needed_quota_gib,
    find_instance_type_for_quota,
    get_etcd_instance_type,
)
from advisor.plan.layout import (
    control_plane_zones,
    etcd_zones,
    pool_zones,
    zones_in_use,
)
from advisor.plan.network.api_server_ports import list_blocked_ports
from advisor.plan.network.endpoints import endpoint_facts
from advisor.plan.network.pod_subnets import has_separate_pod_addresses
from advisor.plan.node_facts import (
    build_max_size_facts,
    build_node_memory_facts,
    build_scaling_group_facts,
    find_partially_offered_instance_types,
    runs_workload_on_fargate,
    unknown_instance_types,
)
from advisor.plan.nodes.device_plugins import build_device_plugin_facts
from advisor.plan.nodes.node_groups import spot_rounds_to_zero
from advisor.plan.nodes.volumes import resolve_volume
from advisor.plan.pods.pod_sets import compute_peak_requests
from advisor.plan.provisioning import requires_etcd_manager
from advisor.plan.resources import Meter, ResourceKind, ResourceRole, Resources
from advisor.plan.traffic.data_transfer import worker_zones
from advisor.plan.traffic.replication import replicates_etcd_bucket
from advisor.plan.unread_facts import is_kops_release_assumed
from advisor.versions import minor_version

Facts = dict[str, Any]

_KUBELET_MAX_PODS: Final = 110
_MACHINELESS = (PoolKind.FARGATE,)


def detect_platform(design: Design) -> str:
    """Return ``eks``, ``kops``, or ``capa`` for any other self-managed control plane."""
    if design.control_plane.managed:
        return "eks"
    return "kops" if design.provisioner.tool == Tool.KOPS else "capa"


def _build_version_facts(design: Design, catalog: Catalog) -> Facts:
    return {
        "platform": detect_platform(design),
        "provisioner_version": provisioner_version(design, catalog),
        "newest_kops_version": newest_kops_version(catalog),
        "work_on_fargate": runs_workload_on_fargate(design),
    }


def _build_pin_facts(design: Design, catalog: Catalog) -> Facts:
    versions = list_pinned_versions(design)
    releases = [
        {
            "component": name,
            "title": f"{name.capitalize()} {version} (end of life on {end})",
            "end_of_life": end,
        }
        for name, version in versions.items()
        if (end := catalog.calendar.upstream_eol(version, name))
    ]
    return {
        "pinned_releases": releases,
        "pinned_istio_version": versions.get("istio"),
        "pinned_karpenter_version": versions.get("karpenter"),
        "pinned_kops_version": _get_pinned_kops_version(design, catalog),
    }


def _get_pinned_kops_version(design: Design, catalog: Catalog) -> str | None:
    if design.provisioner.version or is_imported(design):
        return None
    return provisioner_version(design, catalog)


def _build_instance_offering_facts(design: Design, catalog: Catalog) -> Facts:
    return {
        "unknown_instance_types": unknown_instance_types(design, catalog),
        "scarce_instance_types": find_partially_offered_instance_types(design, catalog),
    }


def _build_node_pool_facts(design: Design, catalog: Catalog) -> Facts:
    types = _look_up_instance_types(design, catalog)
    pools = [_build_single_pool_facts(pool, design, types, catalog) for pool in design.nodes.pools]
    return {
        "pools": pools,
        "pools_over_zones": [each["name"] for each in pools if each["spans_zones"]],
        "pod_slots_max": _count_max_pod_slots(design, pools),
    }


def _build_spot_share_facts(design: Design, _: Catalog) -> Facts:
    unused = [pool.name for pool in design.nodes.pools if spot_rounds_to_zero(pool, design)]
    return {"pools_with_unused_spot_share": unused}


def _build_karpenter_facts(design: Design, _: Catalog) -> Facts:
    blocking = list_pools_blocking_karpenter(design)
    return {"pools_blocking_karpenter": [pool.name for pool in blocking]}


def _build_port_facts(design: Design, _: Catalog) -> Facts:
    return {
        "blocked_ports": [port._asdict() for port in list_blocked_ports(design.origin.declared)]
    }


def _build_egress_facts(design: Design, _: Catalog) -> Facts:
    return endpoint_facts(design)


def provisioner_version(design: Design, catalog: Catalog) -> str | None:
    """Return the tool version from the design, defaulting for kops to the export's release."""
    if design.provisioner.version or design.provisioner.tool != Tool.KOPS:
        return design.provisioner.version
    return catalog.limit("kops.default_release").text


def newest_kops_version(catalog: Catalog) -> str | None:
    """Return the newest kops release in the calendar, excluding betas."""
    calendar = catalog.calendar
    released = [
        v
        for v in calendar.versions("kops")
        if (r := calendar.release("kops", v)) is not None and r.released
    ]
    return released[-1] if released else None


def etcd_version(design: Design, catalog: Catalog) -> str | None:
    """Return the etcd version from the design, or the kops default for the Kubernetes version."""
    if design.etcd.version or detect_platform(design) != "kops":
        return design.etcd.version
    default = catalog.limits.find("kops.etcd_version", design.kubernetes.version)
    if default is None:
        return None
    # Kubernetes decides the minor version, and the kops release the patch.
    return minor_version(default.text) if is_kops_release_assumed(design) else default.text


def _look_up_instance_types(design: Design, catalog: Catalog) -> dict[str, InstanceType]:
    """Return the specifications of the design's instance types that the catalog knows."""
    names = {name for pool in design.nodes.pools for name in pool.instance_types}
    names |= {design.control_plane.instance_type, design.etcd.instance_type}
    known = ((name, catalog.instance_type(name)) for name in names)
    return {name: facts for name, facts in known if facts is not None}


def _build_zone_facts(design: Design, _: Catalog) -> Facts:
    zones = zones_in_use(design)
    return {
        "zones": zones,
        "zone_count": len(set(design.placement.zones)),
        "worker_zones": worker_zones(design),
        "control_plane_zones": control_plane_zones(design),
        "etcd_zones": etcd_zones(design),
    }


def _build_etcd_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    if design.control_plane.managed:
        return {}
    size = resolve_volume(design.etcd.volume, catalog)
    quota = compute_needed_quota_gib(design, catalog)
    needed_type = find_instance_type_for_quota(design, quota, catalog) if quota else None
    return {
        "etcd_instance_type": get_etcd_instance_type(design),
        "etcd_needed_quota_gib": quota,
        "etcd_needed_instance_type": needed_type,
        "etcd_always_backed_up": requires_etcd_manager(design),
        "etcd_bucket_replicated": replicates_etcd_bucket(design),
        "etcd_version": etcd_version(design, catalog),
        "etcd_iops": size.iops,
        "etcd_throughput_mibps": size.throughput_mibps,
    }


def _build_node_size_facts(design: Design, catalog: Catalog) -> Facts:
    types = _look_up_instance_types(design, catalog)
    pools = [p for p in design.nodes.pools if p.kind not in _MACHINELESS]
    found: dict[str, Any] = {
        "nodes_min": sum(p.min for p in pools),
        "nodes_desired": sum(p.desired for p in pools),
        "nodes_max": sum(p.max for p in pools),
        "peak_vcpus": compute_peak_requests(design)[0],
    }
    without_requests = sum(s.replicas for s in design.workload.shapes if s.lacks_requests)
    if without_requests * 10 <= design.workload.pods:
        found["requested_peak_vcpus"] = found["peak_vcpus"]
    if any(name not in types for p in pools for name in p.instance_types):
        return found
    # Use each node group's smallest type, because EC2 can launch any of them.
    vcpus = {p.name: min(types[t].vcpus for t in p.instance_types) for p in pools}
    memory = {p.name: min(types[t].memory_gib for t in p.instance_types) for p in pools}
    least = sum(p.min * vcpus[p.name] for p in pools)
    # Exclude GPU nodes: they are always large, and their pods cannot run elsewhere.
    ordinary = [p for p in pools if p.min and not all(types[t].gpu for t in p.instance_types)]
    return found | {
        "vcpus_min": least,
        "vcpus_desired": sum(p.desired * vcpus[p.name] for p in pools),
        "vcpus_max": sum(p.max * vcpus[p.name] for p in pools),
        "memory_gib_desired": sum((p.desired * memory[p.name] for p in pools), Decimal(0)),
        "largest_node_share": max((vcpus[p.name] for p in ordinary), default=0)
        / sum(p.min * vcpus[p.name] for p in ordinary or pools)
        if least
        else None,
    }


def _build_single_pool_facts(
    pool: NodePool, design: Design, types: Mapping[str, InstanceType], catalog: Catalog
) -> dict[str, Any]:
    zones = pool_zones(pool, design)
    size = resolve_volume(pool.root, catalog)
    most_pods = max_pods(pool, design, types)
    return {
        "name": pool.name,
        "kind": pool.kind,
        "zones": zones,
        "zone_ids": [design.placement.zone_ids.get(z, z) for z in zones],
        "zone_count": len(zones),
        **build_scaling_group_facts(pool, design),
        "instance_types": pool.instance_types,
        "min": pool.min,
        "max": pool.max,
        "max_pods": most_pods,
        "kubelet_max_pods": _find_kubelet_max_pods(pool, design, types, most_pods),
        **build_node_memory_facts(
            pool, most_pods, types, catalog, eks=design.control_plane.managed
        ),
        "max_pods_by_eni": max_pods_by_eni(pool, design, types),
        "kubernetes_version": pool.kubernetes_version or design.kubernetes.version,
        "root_iops": size.iops,
        "root_throughput_mibps": size.throughput_mibps,
        "malformed": [*iter_invalid_labels_and_taints(pool), *_list_reserved_labels(pool, design)],
    }


def max_pods_by_eni(
    pool: NodePool, design: Design, types: Mapping[str, InstanceType]
) -> int | None:
    """Return the VPC CNI pod limit that the ENIs of the node group's smallest type allow."""
    if any(name not in types for name in pool.instance_types):
        return None
    return min(_count_pod_addresses(pool, types[name], design) for name in pool.instance_types)


def _count_pod_addresses(pool: NodePool, kind: InstanceType, design: Design) -> int:
    if pool.kind == PoolKind.AUTO_MODE:
        # Auto Mode ignores the VPC CNI settings and applies its cap of 110 after the standard
        # calculation (Amazon EKS User Guide, "Create a Node Class"; aws/containers-roadmap#2506).
        is_separate = has_separate_pod_addresses(pool, design)
        return eni_max_pods(kind, prefix_delegation=False, custom_networking=is_separate)
    network = design.network
    if network.cni == Cni.CILIUM_ENI and not network.prefix_delegation:
        return count_cilium_eni_pods(kind, design)
    return eni_max_pods(
        kind,
        prefix_delegation=uses_prefix_delegation(network),
        custom_networking=network.custom_networking,
        windows=pool.os == OperatingSystem.WINDOWS,
        trunk=has_trunk_eni(design),
    )


def uses_prefix_delegation(network: Network) -> bool:
    """Return whether nodes get address prefixes, which the VPC CNI always uses with IPv6."""
    return network.prefix_delegation or network.ip_family == IpFamily.IPV6


def max_pods(pool: NodePool, design: Design, types: Mapping[str, InstanceType]) -> int | None:
    """Return the pods per node of the node group's smallest type; None if that is unknown."""
    if pool.max_pods is not None:
        return pool.max_pods
    if not _is_limited_by_enis(pool, design):
        return _KUBELET_MAX_PODS
    if any(name not in types for name in pool.instance_types):
        return None
    kinds = [types[name] for name in pool.instance_types]
    configured = choose_max_pods(pool, kinds, design)
    return configured or min(max_pods_of_type(pool, kind, design) for kind in kinds)


def _find_kubelet_max_pods(
    pool: NodePool, design: Design, types: Mapping[str, InstanceType], most_pods: int | None
) -> int | None:
    """Return the pods that the scheduler puts on a node; None if that is unknown."""
    if most_pods is None or pool.max_pods is not None:
        return most_pods
    if has_unread_user_data(pool, design):
        return None
    kinds = [types[name] for name in pool.instance_types if name in types]
    if may_overcount_enis(pool, kinds, design):
        return compute_default_max_pods(pool, kinds, design)
    return most_pods


def choose_max_pods(pool: NodePool, kinds: Sequence[InstanceType], design: Design) -> int | None:
    """Return the maxPods that exports set for a node group, or None if its default is right.

    nodeadm and Karpenter use the plain ENI limit, without the recommended cap and regardless of
    prefix delegation or custom networking. A managed node group gets a limit only if reserved ENIs
    lower it. An imported node group stays as its files define it.
    """
    if _needs_cilium_limit(pool, design):
        limit = min(count_cilium_eni_pods(kind, design) for kind in kinds)
        return limit if limit < _KUBELET_MAX_PODS else None
    is_lowered = (
        pool.kind == PoolKind.MANAGED_NODE_GROUP
        and count_reserved_enis(design) > 0
        and not is_imported(design)
        and any(_count_pod_addresses(pool, kind, design) < kind.pod_cap for kind in kinds)
    )
    if (
        pool.max_pods is not None
        or design.origin.tool is not None
        or (pool.kind == PoolKind.KARPENTER and is_imported(design))
        or not (is_lowered or pool.kind in (PoolKind.SELF_MANAGED, PoolKind.KARPENTER))
        or pool.os == OperatingSystem.WINDOWS
        or detect_platform(design) != "eks"
        or not _is_limited_by_enis(pool, design)
    ):
        return pool.max_pods
    # One value applies to all instance types, so the smallest decides.
    limit = min(min(_count_pod_addresses(pool, kind, design), kind.pod_cap) for kind in kinds)
    default = min(eni_max_pods(k, prefix_delegation=False, custom_networking=False) for k in kinds)
    return None if limit == default else limit


def _needs_cilium_limit(pool: NodePool, design: Design) -> bool:
    """kops calculates maxPods as for the VPC CNI (nodeup/pkg/model/kubelet.go in 1.36)."""
    network = design.network
    if network.cni != Cni.CILIUM_ENI or network.prefix_delegation or pool.max_pods is not None:
        return False
    return detect_platform(design) == "kops" and not is_imported(design)


def max_pods_of_type(pool: NodePool, kind: InstanceType, design: Design) -> int:
    """Return the pods that a node can run: its maxPods, or fewer if it runs out of IP addresses."""
    if pool.max_pods is not None:
        return pool.max_pods
    if not _is_limited_by_enis(pool, design):
        return _KUBELET_MAX_PODS
    by_eni = _count_pod_addresses(pool, kind, design)
    if (
        detect_platform(design) != "eks"
        or pool.kind in (PoolKind.AUTO_MODE, PoolKind.FARGATE)
        or pool.os == OperatingSystem.WINDOWS
    ):
        return min(by_eni, _KUBELET_MAX_PODS)
    if pool.kind in (PoolKind.SELF_MANAGED, PoolKind.KARPENTER):
        # nodeadm and Karpenter apply no cap and do not know about prefix delegation.
        return min(by_eni, eni_max_pods(kind, prefix_delegation=False, custom_networking=False))
    return min(by_eni, kind.pod_cap)


def is_limited_by_addresses(pool: NodePool, kind: InstanceType, pods: int, design: Design) -> bool:
    """Return whether a node has IP addresses for no more than ``pods``."""
    return _is_limited_by_enis(pool, design) and _count_pod_addresses(pool, kind, design) <= pods


def _is_limited_by_enis(pool: NodePool, design: Design) -> bool:
    return design.network.cni in POD_ADDRESSES_FROM_VPC or pool.kind == PoolKind.AUTO_MODE


def _count_max_pod_slots(design: Design, pools: list[dict[str, Any]]) -> int | None:
    slots = 0
    for stated, pool in zip(design.nodes.pools, pools, strict=True):
        if stated.kind in _MACHINELESS:
            slots += stated.max
        elif pool["max_pods"] is None:
            return None
        else:
            slots += stated.max * max(0, pool["max_pods"] - design.workload.daemonsets)
    return slots


def build_resource_count_facts(resources: Resources) -> Facts:
    """Return the rule facts that require the complete resource list."""
    instances = resources.of(ResourceKind.INSTANCE)
    plane = (ResourceRole.CONTROL_PLANE, ResourceRole.ETCD, ResourceRole.API)
    return {
        "nat_gb": sum(u.amount for r in resources for u in r.usage if u.meter is Meter.NAT_GB),
        "load_balancers": resources.count(ResourceKind.LOAD_BALANCER, ResourceRole.INGRESS),
        "public_ipv4_addresses": resources.count(ResourceKind.PUBLIC_IPV4)
        + resources.count(ResourceKind.ELASTIC_IP),
        "control_plane_machines": sum(r.quantity for r in instances if r.role in plane),
    }


FACT_BUILDERS: Final = (
    _build_version_facts,
    _build_pin_facts,
    _build_instance_offering_facts,
    _build_zone_facts,
    _build_etcd_facts,
    _build_node_size_facts,
    lambda design, catalog: build_max_size_facts(design, _look_up_instance_types(design, catalog)),
    _build_node_pool_facts,
    _build_spot_share_facts,
    _build_karpenter_facts,
    build_device_plugin_facts,
    _build_port_facts,
    build_cidr_facts,
    build_subnet_facts,
    build_address_facts,
    _build_egress_facts,
)
"""The fact builders, each of which reads few design fields."""


# Label and taint validation.


def _list_reserved_labels(pool: NodePool, design: Design) -> list[str]:
    """Return the labels of an imported managed node group that its kubelet may not set.

    Exports leave these labels out, so they do no harm in other designs.
    """
    if not design.origin.declared.imported or pool.kind != PoolKind.MANAGED_NODE_GROUP:
        return []
    return [f"{key} (reserved prefix)" for key in pool.labels if is_reserved_label(key)]


def iter_invalid_labels_and_taints(pool: NodePool) -> Iterator[str]:
    """Yield a description of each label and taint of ``pool`` that Kubernetes rejects."""
    for key, value in pool.labels.items():
        if not (is_valid_label_key(key) and is_valid_label_value(value)):
            yield f"label {key}={value}"
    for taint in pool.taints:
        if not (is_valid_label_key(taint.key) and is_valid_label_value(taint.value)):
            yield f"taint {taint.key}={taint.value}"
