"""Tells which node groups follow the workload, and the fewest nodes that each may have."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Final

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.values.labels import SYSTEM_LABEL
from advisor.model.vocabulary import ApplicationVolume, Environment, OperatingSystem, PoolKind
from advisor.plan.capacity.comparison import ClusterCapacity, PoolCapacity, compute_cluster_capacity
from advisor.plan.capacity.required_sizes import must_survive_zone_outage
from advisor.plan.karpenter.node_pools import list_node_pools
from advisor.plan.layout import pool_zones
from advisor.plan.nodes.node_groups import has_placeholder_pods, is_reserved_for_addons
from advisor.scheduling import PodSet, count_pods_per_node

FEWEST_NODES: Final = 2
"""With one node, every node replacement stops all pods."""
SYSTEM_GROUP_FROM_VCPUS: Final = 100
"""From this workload size, a system node group adds only a few percent to the cost."""


def rank_group_role(group: NodePool, design: Design, catalog: Catalog) -> int:
    """Return 0 for general workers, 1 for a group for particular pods, and 2 for a system group."""
    if is_reserved_for_addons(group, design):
        return 2
    kind = catalog.instance_type(group.instance_types[0])
    is_plain = group.kind != PoolKind.FARGATE and group.os == OperatingSystem.LINUX
    is_open = group.max > 0 and not group.taints and not (kind and kind.accelerator_kind)
    return 0 if is_plain and is_open else 1


def list_workers_first(design: Design, catalog: Catalog) -> list[NodePool]:
    """Return the node groups by role. The groups beside a NodePool mostly host its controller."""
    return sorted(
        design.nodes.pools,
        key=lambda group: (
            rank_group_role(group, design, catalog),
            group.kind != PoolKind.KARPENTER,
        ),
    )


def choose_smallest_sizes(
    design: Design, catalog: Catalog, keep: Collection[str] = ()
) -> dict[str, int]:
    """Return the node groups that follow the workload, each with the fewest nodes it may have.

    Tainted, accelerated and empty groups, and fixed-size groups beside a scaling one, serve a
    purpose that the workload totals do not show. So does a system group beside a NodePool. With
    pod shapes, a group also follows the pods that the general groups cannot run.
    """
    capacity = compute_cluster_capacity(design, catalog)
    if capacity is None:
        return {}
    dedicated = list_dedicated_groups(design, capacity)
    general = [p for p in _list_open_groups(design, capacity) if p.name not in dedicated]
    node_pools = {pool.name for pool in list_node_pools(design)}
    has_static_nodes = any(p.desired and p.name not in node_pools for p in capacity.pools)
    production = design.goals.environment == Environment.PRODUCTION
    floors = {}
    for pool in general:
        if pool.name in node_pools and has_static_nodes:
            floors[pool.name] = 1
        else:
            fewest = FEWEST_NODES if len(general) == 1 else 1
            floors[pool.name] = max(fewest, len(pool.zones) if production else 1)
    floors |= dict.fromkeys(dedicated, 1)
    floors |= _raise_to_zones_of_replicas(floors, design)
    if must_survive_zone_outage(design):
        for group in design.nodes.pools:
            # Some pods must keep running in another AZ, even if the others wait for new nodes.
            if group.name in node_pools:
                is_only_home = bool(design.workload.shapes) or not has_static_nodes
                runs_alone = is_only_home and has_placeholder_pods(group, design)
            else:
                runs_alone = not group.spot_percent
            if group.name in floors and runs_alone and len(pool_zones(group, design)) > 1:
                floors[group.name] = max(floors[group.name], FEWEST_NODES)
        floors |= _raise_to_quorum_zones(floors, capacity, dedicated)
    return {name: floor for name, floor in floors.items() if name not in keep}


def _raise_to_quorum_zones(
    floors: Mapping[str, int], capacity: ClusterCapacity, dedicated: Mapping[str, Sequence[PodSet]]
) -> dict[str, int]:
    """Give each group enough nodes to spread its quorum workloads over the AZs."""
    raised = dict(floors)
    if capacity.bounds is None:
        return raised
    for template in capacity.bounds.templates:
        if template.group in raised:
            pod_sets = dedicated.get(template.group) or capacity.bounds.pods.peak
            held = [pods for pods in pod_sets if count_pods_per_node(pods, template)]
            spread = count_zones_for_quorum(held, len(template.zones))
            raised[template.group] = max(raised[template.group], spread)
    return raised


def _raise_to_zones_of_replicas(floors: Mapping[str, int], design: Design) -> dict[str, int]:
    """A replica stays in the AZ of its volume, so a listed database needs a node in each AZ."""
    if len(floors) != 1 or design.workload.shapes or not must_survive_zone_outage(design):
        return {}
    replicas = [
        each.replicas
        for each in design.workload.applications
        if each.volume is ApplicationVolume.EBS and each.replicated and each.zone_spread
    ]
    (group,) = (pool for pool in design.nodes.pools if pool.name in floors)
    zones = min(max(replicas, default=0), len(pool_zones(group, design)))
    return {group.name: max(floors[group.name], zones)}


def list_dedicated_groups(design: Design, capacity: ClusterCapacity) -> dict[str, list[PodSet]]:
    """Return each group that can run workloads which the plainest group cannot, with their pods."""
    if capacity.bounds is None or len(capacity.pools) < 2:
        return {}
    pools = {pool.name: pool for pool in design.nodes.pools}

    def count_restrictions(group: PoolCapacity) -> tuple[bool, bool, int]:
        pool = pools[group.name]
        labels = pool.labels.keys() - SYSTEM_LABEL.keys()
        return pool.os != OperatingSystem.LINUX, bool(pool.zones), len(labels)

    pods, templates = capacity.bounds.pods, capacity.bounds.templates
    plainest = min(_list_open_groups(design, capacity), key=count_restrictions, default=None)
    plain = [each for each in templates if plainest and each.group == plainest.name]
    demanding = [
        each
        for each in pods.peak[pods.addon_count :]
        if each.replicas and not any(count_pods_per_node(each, template) for template in plain)
    ]
    return {
        template.group: held
        for template in templates
        if pools[template.group].max
        and (held := [each for each in demanding if count_pods_per_node(each, template)])
    }


def count_zones_for_quorum(pod_sets: Sequence[PodSet], zones: int) -> int:
    """Return the AZs that need a node: a replicated store keeps its quorum only if it uses all."""
    bound = (pods for pods in pod_sets if is_bound_to_zones(pods, zones))
    return max((min(zones, pods.replicas) for pods in bound), default=1)


def is_bound_to_zones(pods: PodSet, zones: int) -> bool:
    """Return whether the pods of a failed AZ cannot move to another one."""
    shape = pods.shape
    return bool(shape.volumes) or shape.one_per_zone or shape.zone_min_domains >= zones


def _list_open_groups(design: Design, capacity: ClusterCapacity) -> list[PoolCapacity]:
    groups = [pool for pool in capacity.general_pools if not pool.accelerated and pool.size_limit]
    node_pools = {pool.name for pool in list_node_pools(design)}
    groups = [pool for pool in groups if pool.name in node_pools] or groups
    groups = [pool for pool in groups if pool.desired] or groups
    scaling = [pool for pool in groups if pool.maximum > pool.minimum]
    # Workers of a fixed size must not make the system group follow the workload in their place.
    system = {p.name for p in design.nodes.pools if is_reserved_for_addons(p, design)}
    return scaling or [pool for pool in groups if pool.name not in system] or groups
