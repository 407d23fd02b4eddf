"""Computes rule facts about worker nodes: Auto Scaling groups, memory and vCPU quota usage."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from advisor.catalog import Catalog, eni_max_pods
from advisor.catalog.limits import InstanceType
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import ImageFamily, KarpenterHost, NodeAutoscaler, PoolKind
from advisor.plan.layout import has_external_etcd, pool_zones
from advisor.plan.pods.pod_sets import compute_peak_requests

_RESERVES_BY_MAX_PODS = (ImageFamily.BOTTLEROCKET, ImageFamily.WINDOWS)


def build_scaling_group_facts(pool: NodePool, design: Design) -> dict[str, Any]:
    """Return a node group's Auto Scaling group count and whether one group spans several AZs."""
    zones = len(pool_zones(pool, design))
    return {
        "groups": zones if pool.group_per_zone else 1,
        "spans_zones": zones > 1 and not pool.group_per_zone,
    }


def build_node_memory_facts(
    pool: NodePool,
    max_pods: int | None,
    types: Mapping[str, InstanceType],
    catalog: Catalog,
    *,
    eks: bool,
) -> dict[str, Any]:
    """Return the memory of the node group's smallest type and the EKS reservation, in GiB.

    EKS AMIs reserve memory by the pod limit, not by running pods (nodeadm, internal/kubelet).
    """
    if pool.kind == PoolKind.FARGATE or any(name not in types for name in pool.instance_types):
        return {}
    found: dict[str, Any] = {"memory_gib": min(types[t].memory_gib for t in pool.instance_types)}
    if max_pods is not None:
        if eks:
            smallest = min((types[t] for t in pool.instance_types), key=lambda t: t.memory_gib)
            max_pods = count_pods_for_reservation(pool, smallest, max_pods)
        each = catalog.limit("kube_reserved.memory_per_pod_mib").number
        base = catalog.limit("kube_reserved.memory_base_mib").number
        found["reserved_memory_gib"] = (each * max_pods + base) / 1024
    return found


def count_pods_for_reservation(pool: NodePool, kind: InstanceType, max_pods: int) -> int:
    """Return the pod count from which an EKS AMI calculates its memory reservation.

    Amazon Linux uses the ENI limit of the instance type even if maxPods is set to something else
    (nodeadm, internal/kubelet). Bottlerocket and Windows use maxPods.
    """
    if pool.kind == PoolKind.AUTO_MODE or pool.image_family in _RESERVES_BY_MAX_PODS:
        return max_pods
    return eni_max_pods(kind, prefix_delegation=False, custom_networking=False)


def runs_workload_on_fargate(design: Design) -> bool:
    """Return whether Fargate runs workload pods and not just the Karpenter controller."""
    fargate = [pool.name for pool in design.nodes.pools if pool.kind == PoolKind.FARGATE]
    scaling = design.autoscaling
    for_karpenter = (
        uses_karpenter(design)
        and scaling.karpenter.runs_on == KarpenterHost.FARGATE
        and len(fargate) == 1 < len(design.nodes.pools)
    )
    named = any(each.runs_on in fargate for each in design.workload.applications)
    return bool(fargate) and (named or not for_karpenter)


def lacks_karpenter_node_pools(design: Design) -> bool:
    """Return whether an import found Karpenter but none of its NodePools."""
    return (
        bool(design.origin.assumed)
        and design.autoscaling.engine == NodeAutoscaler.KARPENTER  # also beside Auto Mode
        and not any(pool.kind == PoolKind.KARPENTER for pool in design.nodes.pools)
    )


def list_unknown_pool_fields(design: Design, field: str) -> list[str]:
    """Return the path of ``field`` in each EC2 node group where it is an import's placeholder."""
    assumed = design.origin.assumed
    found = []
    for pool in design.nodes.pools:
        path = f"nodes.pools[{pool.name}].{field}"
        # NodePools come from manifests, so they are known even if the list of node groups is not.
        unknown = path in assumed if pool.kind == PoolKind.KARPENTER else is_assumed(assumed, path)
        if unknown and pool.kind != PoolKind.FARGATE:
            found.append(path)
    return found


def unknown_instance_types(design: Design, catalog: Catalog) -> tuple[str, ...]:
    """Return the instance types in use that are misspelled or newer than the catalog."""
    return tuple(
        name for name in _list_instance_types_in_use(design) if catalog.instance_type(name) is None
    )


def find_partially_offered_instance_types(design: Design, catalog: Catalog) -> tuple[str, ...]:
    """Return the previous-generation types in use that some AZ of the Region does not offer.

    Node groups with a widely offered alternative are ignored. Empty if AZ IDs are set, because
    other rules then check the exact AZs.
    """
    region = catalog.book(design.placement.region)
    if design.placement.zone_ids:
        return ()

    def scarce(name: str) -> bool:
        sold_in = region.offered_in(name) if catalog.is_previous(name) else None
        return sold_in is not None and not sold_in.issuperset(region.zone_ids)

    own = () if design.control_plane.managed else (design.control_plane.instance_type,)
    groups = (own, *(pool.instance_types for pool in design.nodes.pools))
    depended_on = (group for group in groups if all(map(scarce, group)))
    return tuple(dict.fromkeys(name for group in depended_on for name in group))


def build_max_size_facts(design: Design, types: Mapping[str, InstanceType]) -> dict[str, Any]:
    """Return the rule facts for memory at peak and at maximum size."""
    found: dict[str, Any] = {"peak_memory_gib": compute_peak_requests(design)[1]}
    pools = [p for p in design.nodes.pools if p.kind != PoolKind.FARGATE]
    if any(name not in types for p in pools for name in p.instance_types):
        return found
    if not runs_workload_on_fargate(design):  # Fargate capacity is not limited by nodes
        found["memory_gib_max"] = sum(
            (p.max * min(types[t].memory_gib for t in p.instance_types) for p in pools), Decimal(0)
        )
    return found


def _list_instance_types_in_use(design: Design) -> tuple[str, ...]:
    names = [
        name
        for pool in design.nodes.pools
        if pool.kind != PoolKind.FARGATE
        for name in pool.instance_types
    ]
    if not design.control_plane.managed:
        names.append(design.control_plane.instance_type)
        if has_external_etcd(design):
            names.append(design.etcd.instance_type)
    return tuple(dict.fromkeys(names))
