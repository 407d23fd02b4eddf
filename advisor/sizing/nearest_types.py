"""Lists the instance types that are one step away from that of a node group."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import Final

from advisor.catalog import Catalog
from advisor.catalog.instance_types import (
    GENERAL_SERIES,
    OLDEST_GENERATION,
    InstanceFilter,
    instance_series,
    list_instance_types_by_size,
)
from advisor.catalog.limits import InstanceType
from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import NodePool
from advisor.plan.layout import pool_zones
from advisor.sizing.group_sizing import GroupSizer
from advisor.sizing.hardware_types import suits_settings
from advisor.sizing.pod_groups import NodeNeeds, PodGroup
from advisor.sizing.shortlist import is_sized_by_workload

_OTHER_ACCELERATORS: Final = 3


def list_nearest_types(design: Design, group: NodePool, catalog: Catalog) -> list[str]:
    """Return the adjacent sizes, the other memory ratios and the cheapest newer generation."""
    own = catalog.require_instance_type(group.instance_types[0])
    wanted = InstanceFilter(
        group.architecture,
        len(pool_zones(group, design)),
        burstable=own.burstable,
        accelerator=own.ami_accelerator,
        efa_interfaces=int(group.efa),
        specialized=True,
    )
    region = design.placement.region
    prices = {
        name: price.usd
        for names in list_instance_types_by_size(catalog, region, wanted)
        for name in names
        if (price := catalog.book(region).on_demand(name))
    }
    offered = [catalog.require_instance_type(n) for n in sorted(prices, key=prices.__getitem__)]
    if suits_settings(own, group):
        offered = [kind for kind in offered if suits_settings(kind, group)]
    return list(dict.fromkeys(kind.name for kind in _iter_neighbors(own, offered)))


def _iter_neighbors(own: InstanceType, by_price: list[InstanceType]) -> Iterator[InstanceType]:
    family = [kind for kind in by_price if kind.family == own.family]
    yield from [kind for kind in family if kind.memory_gib < own.memory_gib][-1:]
    yield from [kind for kind in family if kind.memory_gib > own.memory_gib][:1]
    others = [k for k in by_price if k.family != own.family and k.vcpus == own.vcpus]
    if own.accelerator_kind:
        yield from [kind for kind in others if kind.accelerator_kind][:_OTHER_ACCELERATORS]
        return
    others = [kind for kind in others if kind.instance_store_gb >= own.instance_store_gb]
    own_series = instance_series(own)
    for series in dict.fromkeys((own_series, *GENERAL_SERIES)):
        oldest = (
            own.generation + 1 if series == own_series else max(own.generation, OLDEST_GENERATION)
        )
        yield from [k for k in others if instance_series(k) == series and k.generation >= oldest][
            :1
        ]


def replace_instance_type(
    design: Design, group: NodePool, name: str, catalog: Catalog
) -> NodePool | None:
    """Return ``group`` with another type and its fallbacks; None if it lacks the IP addresses."""
    sizer = GroupSizer(design, catalog)
    typed = group.model_copy(update={"instance_types": (name,)})
    if has_planned_pod_limit(design, group, catalog):
        typed = sizer.choose_type(group.model_copy(update={"max_pods": None}), name)
    if not sizer.has_addresses(typed, name):
        return None
    if len(group.instance_types) == 1 and not group.spot_percent:
        return typed
    accelerator = catalog.require_instance_type(name).ami_accelerator
    needs = NodeNeeds(group.architecture, group.os, accelerator=accelerator, efa=group.efa)
    types = sizer.diversify(typed, PodGroup(group.name, needs, (), ()))
    # The base counts nodes, so another size would otherwise change the share of Spot.
    old, new = (catalog.require_instance_type(n).vcpus for n in (group.instance_types[0], name))
    is_resized = is_sized_by_workload(design, group, catalog) if group.on_demand_base else False
    base = math.ceil(group.on_demand_base * old / new) if is_resized else group.on_demand_base
    return typed.model_copy(update={"instance_types": types, "on_demand_base": base})


def has_planned_pod_limit(design: Design, group: NodePool, catalog: Catalog) -> bool:
    """Return whether the group's maxPods only follows from its instance type."""
    own = catalog.instance_type(group.instance_types[0])
    return own is not None and not is_imported(design) and group.max_pods in (None, own.pod_cap)
