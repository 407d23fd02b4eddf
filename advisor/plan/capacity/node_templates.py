"""Describes the nodes of each node group as kube-scheduler sees them.

A node template stands for any one node of a group. It has the node's labels, taints and AZs, and
the resources that are free once the DaemonSets run.
"""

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
from advisor.plan.capacity.instance_ranges import list_larger_types, list_launchable_types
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
"""The approximate size of an R-family 48xlarge, which Auto Mode's built-in NodePool may launch."""


def build_node_templates(
    design: Design, catalog: Catalog, pods: ClusterPods | None = None
) -> tuple[NodeTemplate, ...] | None:
    """Return a template for each EC2 node group, or None if an instance type is unknown."""
    pods = pods or collect_cluster_pods(design, catalog)
    templates = [
        build_node_template(pool, design, catalog, pods)
        for pool in design.nodes.pools
        if pool.kind != PoolKind.FARGATE
    ]
    known_templates = tuple(template for template in templates if template is not None)
    return known_templates if len(known_templates) == len(templates) else None


def build_node_template(
    pool: NodePool, design: Design, catalog: Catalog, pods: ClusterPods | None = None
) -> NodeTemplate | None:
    """Return the template of a node group, or None if one of its instance types is unknown.

    An Auto Scaling group may launch any of its types, so the least of each resource counts.
    Karpenter and Auto Mode choose a type that fits, so the one that suits the most pods counts.
    """
    pods = pods or collect_cluster_pods(design, catalog)
    types_by_name = find_instance_types(pool, catalog)
    if types_by_name is None:
        return None
    instance_types = list(types_by_name.values())
    configured_max_pods = choose_max_pods(pool, instance_types, design)
    allocatable = {}
    for instance in instance_types:
        max_pods = configured_max_pods or max_pods_of_type(pool, instance, design)
        allocatable[instance.name] = _compute_allocatable(pool, instance, max_pods, design, catalog)
    build_template = _make_template_builder(pool, instance_types, design, pods)
    if pool.kind not in NODE_POOL_KINDS:
        amounts_by_resource = zip(*allocatable.values(), strict=True)
        guaranteed = Resources(*map(min, amounts_by_resource))
        return _choose_template((build_template(instance_types[0].name, guaranteed),), pods)
    if len(instance_types) > 1 and pods.selects_hardware:
        # Give each type only its own labels, so that no pod matches another type's GPUs or disks.
        exact_templates = []
        for instance in instance_types:
            build_exact_template = _make_template_builder(pool, [instance], design, pods)
            exact_templates.append(build_exact_template(instance.name, allocatable[instance.name]))
        if template := _find_type_for_all_pods(tuple(exact_templates), pods):
            return template
    templates = tuple(build_template(name, resources) for name, resources in allocatable.items())
    return _choose_template(templates, pods)


def find_instance_types(pool: NodePool, catalog: Catalog) -> dict[str, InstanceType] | None:
    """Return the instance types of a node group by name, or None if one is not in the catalog."""
    types_by_name = {}
    for name in pool.instance_types:
        instance = catalog.instance_type(name)
        if instance is None:
            return None
        types_by_name[name] = instance
    return types_by_name


def _make_template_builder(
    pool: NodePool, instance_types: Sequence[InstanceType], design: Design, pods: ClusterPods
) -> Callable[[str, Resources], NodeTemplate]:
    """Return a function that builds a template from a type name and allocatable resources.

    All its templates share the labels and devices of ``instance_types``.
    """
    values_by_key = {
        key: find_label_values(key, pool, instance_types, design) for key in pods.label_keys
    }
    labels = {key: values for key, values in values_by_key.items() if values is not None}
    zones = pool_zones(pool, design)
    gpu_memory_mib = min(map(attrgetter("gpu_memory_mib"), instance_types))
    local_disk_gib = _measure_local_volume_gib(pool, instance_types, design)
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


def _measure_local_volume_gib(
    pool: NodePool, instance_types: Sequence[InstanceType], design: Design
) -> int:
    """Return the largest local volume that every node can offer; unlimited if it is unknown."""
    if count_local_disks(pool, instance_types[0]):
        return min(map(measure_local_disk_gib, instance_types))
    return MAX_REQUEST if has_unknown_local_disks(pool, design) else 0


def has_unknown_local_disks(pool: NodePool, design: Design) -> bool:
    """Return whether the nodes may have local volumes that the design does not show.

    An import does not read boot scripts, which can mount any disk as a local volume, even EBS.
    """
    return is_imported(design) and pool.instance_store is not InstanceStore.VOLUMES


def list_full_size_types(pool: NodePool, design: Design, catalog: Catalog) -> tuple[str, ...]:
    """Return the instance types of ``pool`` that are at least as large as that of its template."""
    template = build_node_template(pool, design, catalog)
    template_type = catalog.instance_type(template.instance_type) if template else None
    if template_type is None:
        return pool.instance_types[:1]
    instance_types = filter(None, map(catalog.instance_type, dict.fromkeys(pool.instance_types)))
    return tuple(
        instance.name
        for instance in instance_types
        if instance.vcpus >= template_type.vcpus
        and instance.memory_gib >= template_type.memory_gib
        and instance.accelerator_count >= template_type.accelerator_count
    )


def fits_auto_mode_default(pods: PodSet, templates: Sequence[NodeTemplate], design: Design) -> bool:
    """Return whether Auto Mode's built-in NodePool can launch a larger node for the pods."""
    auto_mode_groups = {pool.name for pool in design.nodes.pools if pool.kind == PoolKind.AUTO_MODE}
    if count_fitting(pods.requests, _LARGEST_AUTO_MODE_NODE) <= 0:
        return False
    return any(
        is_eligible(pods.shape, template)
        for template in templates
        if template.group in auto_mode_groups and not template.taints
    )


def fits_larger_instance(
    pods: PodSet, templates: Sequence[NodeTemplate], design: Design, catalog: Catalog
) -> bool:
    """Return whether a NodePool can launch a node for pods that fit none of its listed types."""
    requirements = iter_label_requirements(pods.shape)
    selects_types = any(follows_from_type(requirement.key) for requirement in requirements)
    if not selects_types and fits_auto_mode_default(pods, templates, design):
        return True
    for pool in design.nodes.pools:
        # Pods that select hardware can also need a smaller type, or one of another family.
        list_types = list_launchable_types if selects_types else list_larger_types
        for name in list_types(pool, design, catalog):
            trial_pool = pool.model_copy(update={"instance_types": (name,)})
            template = build_node_template(trial_pool, design, catalog)
            if template and count_pods_per_node(pods, template):
                return True
    return False


def _compute_allocatable(
    pool: NodePool, instance: InstanceType, max_pods: int, design: Design, catalog: Catalog
) -> Resources:
    """Return the allocatable resources of one node, in the scheduler's units.

    If the number of some device is unknown, the node gets one for each pod.
    """
    node = compute_node_capacity(pool, instance, max_pods, design, catalog).allocatable
    volume_gib = measure_ephemeral_volume_gib(pool, instance, catalog)
    local_disks = count_local_disks(pool, instance)
    if has_unknown_local_disks(pool, design):
        local_disks = max_pods
    return Resources(
        cpu=int(node.vcpus * 1000),
        memory=int(node.memory_gib * 1024),
        pods=max_pods,
        ephemeral=compute_allocatable_storage_mib(volume_gib, catalog),
        gpus=instance.nvidia_gpus,
        volumes=int(node.volumes),
        efa_interfaces=_count_efa_interfaces(pool, instance, design),
        neuron_devices=instance.accelerator_count if instance.accelerator_kind == "neuron" else 0,
        neuron_cores=instance.neuron_cores,
        local_disks=local_disks,
        # A cluster file does not show which device plugins the nodes run.
        others=max_pods if is_imported(design) else 0,
    )


def _count_efa_interfaces(pool: NodePool, instance: InstanceType, design: Design) -> int:
    """Return the number of EFA interfaces that pods can request on a node.

    A NodePool attaches them on request. A node group has them only if it enables EFA.
    """
    # The Terraform EKS module builds the interfaces from a data source, which is not read.
    may_be_enabled = design.origin.tool == Tool.TERRAFORM
    if pool.efa or may_be_enabled or pool.kind in NODE_POOL_KINDS:
        return instance.efa_interfaces
    return 0


@lru_cache(maxsize=256)
def _choose_template(templates: tuple[NodeTemplate, ...], pods: ClusterPods) -> NodeTemplate:
    """Return the first template that fits the most sets of pods, with its DaemonSets placed."""
    nodes = [_place_daemonsets(template, pods.daemonsets) for template in templates]
    if len(nodes) == 1:
        return nodes[0]

    def count_fitting_pod_sets(node: NodeTemplate) -> int:
        return sum(count_pods_per_node(pod_set, node) > 0 for pod_set in pods.peak)

    return max(nodes, key=count_fitting_pod_sets)


@lru_cache(maxsize=256)
def _find_type_for_all_pods(
    templates: tuple[NodeTemplate, ...], pods: ClusterPods
) -> NodeTemplate | None:
    """Return the first template that can run every pod that any of them can run, or None."""
    nodes = [_place_daemonsets(template, pods.daemonsets) for template in templates]

    def fits_any_node(pod_set: PodSet) -> bool:
        return any(count_pods_per_node(pod_set, node) for node in nodes)

    placeable = list(filter(fits_any_node, pods.peak))
    for node in nodes:
        if all(count_pods_per_node(pod_set, node) for pod_set in placeable):
            return node
    return None


def _place_daemonsets(template: NodeTemplate, daemonsets: Sequence[PodSet]) -> NodeTemplate:
    """Return ``template`` with the resources and host ports that its DaemonSets use up."""
    free, ports = template.allocatable, set[str]()
    for pods in daemonsets:
        if is_eligible(pods.shape, template):
            free = free.minus(pods.requests.times(pods.replicas))
            ports.update(pods.shape.host_ports)
    return replace(template, free=free, host_ports=frozenset(ports))
