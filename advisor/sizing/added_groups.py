"""Builds a node group for a purpose, to add to a design without changing its other groups."""

from __future__ import annotations

from enum import StrEnum
from itertools import count
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.catalog.instance_types import (
    InstanceFilter,
    add_spot_substitutes,
    list_instance_types_by_size,
)
from advisor.decisions.patches.dependent_changes import convert_node_group_kind
from advisor.errors import DesignError
from advisor.model.design import Design
from advisor.model.queries.node_zones import count_node_zones, find_only_node_zone
from advisor.model.sections.infrastructure import NodePool, Taint
from advisor.model.vocabulary import (
    NODE_POOL_KINDS,
    Architecture,
    InstanceStore,
    NodeAutoscaler,
    OperatingSystem,
    PoolKind,
    Purchase,
)
from advisor.sizing.group_sizing import GPU_ROOT_GIB, enlarge_root

_MAX_NODES_PER_ZONE: Final = 2
_MIN_GPU_NODE_GIB: Final = 16
"""Smaller GPU instance types have only a share of a GPU, or too little memory to load a model."""


class GroupPurpose(StrEnum):
    """What a new node group is for. The value is its name."""

    GENERAL = "general"
    SPOT = "spot"
    GPU = "gpu"


def build_node_group(purpose: GroupPurpose, design: Design, catalog: Catalog) -> NodePool:
    """Return a group that starts small, with the hardening of the design's main group.

    Spot and GPU groups are tainted, so the pods of the other groups stay where they are.

    Raises:
        DesignError: The Region has no GPU instance type with a price.
    """
    base, zones = _find_main_group(design), count_node_zones(design)
    only_zone = find_only_node_zone(design) if zones == 1 else None
    desired = 1 if purpose is GroupPurpose.GPU else zones
    scales = design.autoscaling.engine != NodeAutoscaler.NONE
    fields: dict[str, Any] = {
        "name": find_unused_group_name(purpose.value, design),
        "min": 0 if scales and purpose is not GroupPurpose.GENERAL else desired,
        "desired": desired,
        "max": zones * _MAX_NODES_PER_ZONE if scales else desired,
        "zones": (only_zone,) if only_zone else (),
        "labels": {},
        "taints": (),
        "purchase": Purchase.ON_DEMAND,
        "spot_percent": 0,
        "on_demand_base": 0,
        "warm_pool": 0,
        "always_on": False,
        "placeholder_pods": False,
        "instance_categories": (),
        "hosts_zonal_volumes": False,
        "instance_store": InstanceStore.UNUSED,
    }
    if purpose is GroupPurpose.SPOT:
        types = add_spot_substitutes(base.instance_types, design.placement.region, catalog)
        fields |= {"instance_types": tuple(types), "spot_percent": 100}
        fields["taints"] = (Taint(key="spot", value="true"),)
    elif purpose is GroupPurpose.GPU:
        if not (types := list_gpu_types(design, catalog)):
            raise DesignError(f"No GPU instance type has a price in {design.placement.region}.")
        fields |= {"instance_types": (types[0],), "architecture": Architecture.AMD64}
        fields |= {"custom_image": None, "max_pods": None, "expected_root_gib": None}
        fields["taints"] = (Taint(key="nvidia.com/gpu", value="true"),)
        base = enlarge_root(base, GPU_ROOT_GIB)
    group = base.model_copy(update=fields)
    platform = design.provisioner.tool, design.control_plane.managed, design.autoscaling.engine
    is_known = base.name in (pool.name for pool in design.nodes.pools)
    kind = base.kind if is_known else convert_node_group_kind(group, *platform)
    return group.model_copy(update={"kind": kind})


def _find_main_group(design: Design) -> NodePool:
    """Return the Linux EC2 group that runs ordinary pods, or a default one if there is none."""
    groups = [
        pool
        for pool in design.nodes.pools
        if pool.kind != PoolKind.FARGATE and pool.os == OperatingSystem.LINUX and not pool.efa
    ]
    return max(
        groups,
        key=lambda pool: (not pool.taints, pool.kind in NODE_POOL_KINDS, pool.max),
        default=NodePool(name=find_unused_group_name("workers", design)),
    )


def list_gpu_types(design: Design, catalog: Catalog) -> list[str]:
    """Return the cheapest NVIDIA instance type of each size in the Region, cheapest first."""
    region = design.placement.region
    book = catalog.book(region)
    for zone_count in (len(design.placement.zones), 1):
        wanted = InstanceFilter(Architecture.AMD64, zone_count, accelerator="gpu")
        prices = {
            name: price.usd
            for name, *_ in list_instance_types_by_size(catalog, region, wanted)
            if catalog.require_instance_type(name).memory_gib >= _MIN_GPU_NODE_GIB
            and (price := book.on_demand(name))
        }
        if prices:
            return sorted(prices, key=prices.__getitem__)
    return []


def find_unused_group_name(stem: str, design: Design) -> str:
    """Return ``stem``, with a number if a node group has that name."""
    taken = {pool.name for pool in design.nodes.pools}
    names = (f"{stem}-{number}" if number > 1 else stem for number in count(1))
    return next(name for name in names if name not in taken)
