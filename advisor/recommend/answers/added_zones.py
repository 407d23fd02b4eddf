"""Gives an imported cluster what an added AZ needs, and leaves what it has where it is.

A new design needs none of this, because its subnets and node counts are planned again.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import Final

from advisor.model import paths
from advisor.model.derived_fields import update_origin
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.sections.infrastructure import NodePool
from advisor.model.values.zone_names import rename_for_zone
from advisor.model.vocabulary import PoolKind
from advisor.plan.layout import control_plane_zones, pool_zones
from advisor.plan.network.added_subnets import list_added_zones, plan_added_subnets
from advisor.plan.nodes.node_groups import launches_for_pods, place_desired_nodes

_LONGEST_NAME: Final = 63


def equip_added_zones(before: Design, after: Design) -> Design:
    """Return ``after`` with subnets and a node in each AZ that it adds to an import."""
    if not is_imported(before) or is_assumed(before.origin.assumed, "placement.zones"):
        return after  # an answer that replaces a guess says which AZs the cluster already has
    after = _keep_control_plane_nodes(before, after)
    added = list_added_zones(before, after)
    if added and after.network.subnets and (new := plan_added_subnets(after, added)):
        listed = [each.model_dump(mode="json") for each in (*after.network.subnets, *new)]
        after = paths.replace(after, {"network.subnets": listed})
    return _add_nodes(before, after, added) if _list_names(before) == _list_names(after) else after


def _add_nodes(before: Design, after: Design, added: Sequence[str]) -> Design:
    """Fill the ``added`` AZs, and those that the node groups were kept out of until now."""
    old = {pool.name: pool_zones(pool, before) for pool in before.nodes.pools}
    groups = _list_known_groups(after)
    spread = {
        pool.name: pool
        for pool in groups
        if not pool.zones and set(old[pool.name]) < set(pool_zones(pool, after))
    }
    if not (spread or (added and groups)):
        return after
    count = len(after.placement.zones)
    grown = {name: _grow_zonal_groups(p, len(old[name]), count) for name, p in spread.items()}
    after = _replace_groups(after, [grown.get(pool.name, pool) for pool in after.nodes.pools])
    used = {zone for zones in old.values() for zone in zones}
    for zone in after.placement.zones:
        if zone in added or (spread and zone not in used):
            after = _add_node(after, zone)
    # A node of a small kops group could start in the new AZ, and miss its volumes there.
    pools = [
        pool.model_copy(update={"zones": old[pool.name]})
        if pool.name in spread and pool.kind == PoolKind.KOPS and pool.max < count
        else pool
        for pool in after.nodes.pools
    ]
    return _replace_groups(after, pools)


def _keep_control_plane_nodes(before: Design, after: Design) -> Design:
    """Keep each etcd member in its AZ when AZs or nodes are added. Its volume cannot leave."""
    old, new = control_plane_zones(before), control_plane_zones(after)
    if after.control_plane.zones or Counter(old) <= Counter(new):
        return after
    if len(new) == len(old) and list_added_zones(before, after):
        return paths.replace(after, {"control_plane.zones": list(before.placement.zones)})
    if len(new) > len(old):
        others = [zone for zone in after.placement.zones if zone not in old]
        return paths.replace(after, {"control_plane.zones": [*old, *others]})
    return after


def _list_known_groups(design: Design) -> list[NodePool]:
    """Return the node groups that have a size, and whose size the files state."""
    return [
        pool
        for pool in design.nodes.pools
        if pool.kind != PoolKind.FARGATE
        and not launches_for_pods(pool, design)
        and not is_assumed(design.origin.assumed, f"nodes.pools[{pool.name}].desired")
    ]


def _grow_zonal_groups(pool: NodePool, old_count: int, new_count: int) -> NodePool:
    """Give each added AZ a group as large as the smallest one, so that the others keep theirs."""
    if not pool.group_per_zone:
        return pool
    sizes = {name: getattr(pool, name) for name in ("min", "desired", "max", "on_demand_base")}
    added_count = new_count - old_count
    grown = {name: size + size // old_count * added_count for name, size in sizes.items()}
    return pool.model_copy(update=grown)


def _add_node(design: Design, zone: str) -> Design:
    """Return ``design`` with a node in ``zone``, from the group that runs most of the pods."""
    pools, groups = list(design.nodes.pools), _list_known_groups(design)
    placed = (nodes for pool in pools for nodes in place_desired_nodes(pool, design))
    if any(nodes.zone == zone and nodes.on_demand + nodes.spot for nodes in placed) or any(
        launches_for_pods(pool, design) and zone in pool_zones(pool, design) for pool in pools
    ):
        return design
    main = max(groups, key=lambda pool: (not pool.taints, not pool.zones, pool.desired))
    if len(main.zones) == 1:
        old = main.zones[0]
        name = f"{main.name}-{old}" if main.group_per_zone else main.name
        name = rename_for_zone(name, old, zone, _list_names(design))[-_LONGEST_NAME:].lstrip("-")
        copy = main.model_copy(update={"name": name, "zones": (zone,), "group_per_zone": False})
        # What the files leave open about the sibling is as open about its copy.
        own, assumed = f"nodes.pools[{main.name}]", design.origin.assumed
        copied = {p.replace(own, f"nodes.pools[{name}]"): v for p, v in assumed.items()}
        design = update_origin(design, assumed=assumed | copied)
        return _replace_groups(design, [*pools, _raise_size(copy, 1)])
    wider = main
    if main.zones:
        wider = _grow_zonal_groups(main, len(main.zones), len(main.zones) + 1)
        wider = wider.model_copy(update={"zones": (*main.zones, zone)})
    pools[pools.index(main)] = _raise_size(wider, len(pool_zones(wider, design)))
    return _replace_groups(design, pools)


def _raise_size(pool: NodePool, nodes: int) -> NodePool:
    desired = max(pool.desired, nodes)
    least = desired if pool.min == pool.desired else pool.min
    # A group that could grow must not end up at its maximum.
    most = pool.max if pool.max > desired else desired + pool.max - pool.desired
    return pool.model_copy(update={"min": least, "desired": desired, "max": most})


def _replace_groups(design: Design, pools: Sequence[NodePool]) -> Design:
    nodes = design.nodes.model_copy(update={"pools": tuple(pools)})
    return design.model_copy(update={"nodes": nodes})


def _list_names(design: Design) -> list[str]:
    return [pool.name for pool in design.nodes.pools]
