"""Describes the nodes of each node group as kube-scheduler sees them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import lru_cache
from operator import attrgetter
from typing import Final

from advisor.catalog import Catalog
from advisor.catalog.limits import InstanceType
from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.shapes import MAX_REQUEST
from advisor.model.vocabulary import NODE_POOL_KINDS, InstanceStore, PoolKind, Tool
from advisor.plan.capacity.allocatable import compute_allocatable_storage_mib, compute_node_capacity
from advisor.plan.capacity.instance_ranges import list_larger_types, list_unlisted_types
from advisor.plan.capacity.node_labels import find_label_values
from advisor.plan.facts import choose_max_pods, max_pods_of_type
from advisor.plan.layout import pool_zones
from advisor.plan.nodes.instance_store import (
    count_local_disks,
    measure_ephemeral_volume_gib,
    measure_local_disk_gib,
)
from advisor.plan.nodes.type_labels import follows_from_type
from advisor.plan.pods.pod_sets import ClusterPods, collect_cluster_pods
from advisor.scheduling import NodeTemplate, PodSet, Resources, count_pods_per_node, is_eligible
from advisor.scheduling.bounds import count_fitting
from advisor.scheduling.eligibility import iter_label_requirements

_LARGEST_AUTO_MODE_NODE: Final = Resources(
    cpu=190_000, memory=1_400 * 1024, pods=110, ephemeral=70 * 1024, volumes=100
)
"""Roughly what a 48xlarge of the R family, which the built-in NodePool may launch, offers."""


def build_node_templates(
    design: Design, catalog: Catalog, pods: ClusterPods | None = None
) -> tuple[NodeTemplate, ...] | None:
    """Return a template for each EC2 node group, or None if an instance type is unknown."""
    pods = pods or collect_cluster_pods(design, catalog)
    found = [
        build_node_template(pool, design, catalog, pods)
        for pool in design.nodes.pools
        if pool.kind != PoolKind.FARGATE
    ]
    known = tuple(template for template in found if template is not None)
    return known if len(known) == len(found) else None


def build_node_template(
    pool: NodePool, design: Design, catalog: Catalog, pods: ClusterPods | None = None
) -> NodeTemplate | None:
    """Return the template of a node group, or None if one of its instance types is unknown.

    An Auto Scaling group may launch any of its types, so the least of each resource counts.
    Karpenter and Auto Mode choose a type that fits, so the first that holds the most shapes counts.
    """
    pods = pods or collect_cluster_pods(design, catalog)
    types = {name: kind for name in pool.instance_types if (kind := catalog.instance_type(name))}
    if len(types) < len(set(pool.instance_types)):
        return None
    kinds = list(types.values())
    configured = choose_max_pods(pool, kinds, design)
    offers = {
        kind: _compute_allocatable(
            pool, kind, configured or max_pods_of_type(pool, kind, design), design, catalog
        )
        for kind in kinds
    }
    shared = _describe_nodes(pool, kinds, design, pods)
    if pool.kind not in NODE_POOL_KINDS:
        least = Resources(*map(min, zip(*offers.values(), strict=True)))
        return _choose_template((shared(kinds[0].name, least),), pods)
    mixed = tuple(shared(kind.name, allocatable) for kind, allocatable in offers.items())
    if len(kinds) > 1 and pods.selects_hardware:
        # One type's labels must not vouch for another type's GPUs or disks.
        exact = tuple(
            _describe_nodes(pool, [kind], design, pods)(kind.name, allocatable)
            for kind, allocatable in offers.items()
        )
        if template := _find_type_for_all_pods(exact, pods):
            return template
    return _choose_template(mixed, pods)


def _describe_nodes(
    pool: NodePool, kinds: Sequence[InstanceType], design: Design, pods: ClusterPods
) -> Callable[[str, Resources], NodeTemplate]:
    """Return a function that builds a template with the labels and devices of ``kinds``."""
    found = {key: find_label_values(key, pool, kinds, design) for key in pods.label_keys}
    labels = {key: values for key, values in found.items() if values is not None}
    zones = pool_zones(pool, design)
    gpu_memory_mib = min(map(attrgetter("gpu_memory_mib"), kinds))
    local_disk_gib = _measure_local_volume_gib(pool, kinds, design)
    return lambda name, allocatable: NodeTemplate(
        group=pool.name,
        instance_type=name,
        allocatable=allocatable,
        free=allocatable,
        zones=zones,
        labels=labels,
        taints=pool.taints,
        gpu_memory_mib=gpu_memory_mib,
        local_disk_gib=local_disk_gib,
        hosts_local_volumes=pool.instance_store is InstanceStore.VOLUMES,
    )


def _measure_local_volume_gib(pool: NodePool, kinds: Sequence[InstanceType], design: Design) -> int:
    if count_local_disks(pool, kinds[0]):
        return min(map(measure_local_disk_gib, kinds))
    return MAX_REQUEST if has_unknown_local_disks(pool, design) else 0


def has_unknown_local_disks(pool: NodePool, design: Design) -> bool:
    """Return whether scripts that are not read may mount any disk, also EBS, as a local volume."""
    return is_imported(design) and pool.instance_store is not InstanceStore.VOLUMES


def list_full_size_types(pool: NodePool, design: Design, catalog: Catalog) -> tuple[str, ...]:
    """Return the instance types of ``pool`` that are at least as large as that of its template."""
    template = build_node_template(pool, design, catalog)
    own = catalog.instance_type(template.instance_type) if template else None
    if own is None:
        return pool.instance_types[:1]
    kinds = filter(None, map(catalog.instance_type, dict.fromkeys(pool.instance_types)))
    return tuple(
        kind.name
        for kind in kinds
        if kind.vcpus >= own.vcpus
        and kind.memory_gib >= own.memory_gib
        and kind.accelerator_count >= own.accelerator_count
    )


def fits_auto_mode_default(pods: PodSet, templates: Sequence[NodeTemplate], design: Design) -> bool:
    """Return whether Auto Mode's built-in NodePool can launch a larger node for the pods."""
    auto_mode = {pool.name for pool in design.nodes.pools if pool.kind == PoolKind.AUTO_MODE}
    return count_fitting(pods.requests, _LARGEST_AUTO_MODE_NODE) > 0 and any(
        is_eligible(pods.shape, template)
        for template in templates
        if template.group in auto_mode and not template.taints
    )


def fits_larger_instance(
    pods: PodSet, templates: Sequence[NodeTemplate], design: Design, catalog: Catalog
) -> bool:
    """Return whether a NodePool can launch a node for pods that no listed instance type holds."""
    selects_types = any(follows_from_type(each.key) for each in iter_label_requirements(pods.shape))
    if not selects_types and fits_auto_mode_default(pods, templates, design):
        return True
    for pool in design.nodes.pools:
        # Pods that select hardware can also need a smaller type, or one of another family.
        list_types = list_unlisted_types if selects_types else list_larger_types
        for name in list_types(pool, design, catalog):
            other = pool.model_copy(update={"instance_types": (name,)})
            template = build_node_template(other, design, catalog)
            if template and count_pods_per_node(pods, template):
                return True
    return False


def _compute_allocatable(
    pool: NodePool, kind: InstanceType, limit: int, design: Design, catalog: Catalog
) -> Resources:
    node = compute_node_capacity(pool, kind, limit, design, catalog).allocatable
    volume = measure_ephemeral_volume_gib(pool, kind, catalog)
    return Resources(
        cpu=int(node.vcpus * 1000),
        memory=int(node.memory_gib * 1024),
        pods=limit,
        ephemeral=compute_allocatable_storage_mib(volume, catalog),
        gpus=kind.nvidia_gpus,
        volumes=int(node.volumes),
        efa_interfaces=_count_efa_interfaces(pool, kind, design),
        neuron_devices=kind.accelerator_count if kind.accelerator_kind == "neuron" else 0,
        neuron_cores=kind.neuron_cores,
        local_disks=limit
        if has_unknown_local_disks(pool, design)
        else count_local_disks(pool, kind),
        # A cluster file does not show which device plugins the nodes run.
        others=limit if is_imported(design) else 0,
    )


def _count_efa_interfaces(pool: NodePool, kind: InstanceType, design: Design) -> int:
    """A NodePool attaches them for pods that request them, and a node group if it enables EFA."""
    # The Terraform EKS module builds the interfaces from a data source, which is not read.
    may_be_enabled = design.origin.tool == Tool.TERRAFORM
    return kind.efa_interfaces if pool.efa or may_be_enabled or pool.kind in NODE_POOL_KINDS else 0


@lru_cache(maxsize=256)
def _choose_template(templates: tuple[NodeTemplate, ...], pods: ClusterPods) -> NodeTemplate:
    ready = [_place_daemonsets(template, pods.daemonsets) for template in templates]
    if len(ready) == 1:
        return ready[0]
    return max(ready, key=lambda node: sum(count_pods_per_node(p, node) > 0 for p in pods.peak))


@lru_cache(maxsize=256)
def _find_type_for_all_pods(
    templates: tuple[NodeTemplate, ...], pods: ClusterPods
) -> NodeTemplate | None:
    """Return the first template that holds every pod that any of them holds."""
    ready = [_place_daemonsets(template, pods.daemonsets) for template in templates]
    held = [each for each in pods.peak if any(count_pods_per_node(each, node) for node in ready)]
    return next((node for node in ready if all(count_pods_per_node(p, node) for p in held)), None)


def _place_daemonsets(template: NodeTemplate, daemonsets: Sequence[PodSet]) -> NodeTemplate:
    free, ports = template.allocatable, set[str]()
    for pods in daemonsets:
        if is_eligible(pods.shape, template):
            free = free.minus(pods.requests.times(pods.replicas))
            ports.update(pods.shape.host_ports)
    return replace(template, free=free, host_ports=frozenset(ports))
