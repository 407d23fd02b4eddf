"""Lists the candidate instance types and sizes of a node group that fit the workload."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import partial
from typing import Final

from advisor.catalog import Catalog, InstanceType, RegionPriceBook
from advisor.catalog.instance_losses import list_instance_losses
from advisor.catalog.instance_types import (
    TYPES_FOR_SPOT,
    InstanceFilter,
    list_instance_types_by_size,
    prefer_newest,
)
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import PoolKind
from advisor.plan.capacity.required_sizes import (
    PoolSize,
    is_workload_assumed,
    resize_pool,
)
from advisor.plan.layout import pool_zones
from advisor.plan.nodes.node_groups import follows_pods
from advisor.sizing.counts import MAX_CLUSTER_NODES, Effort, grow_from_sizes
from advisor.sizing.group_roles import FEWEST_NODES

_SIMULATED_PODS: Final = 10_000
"""The pods of the workload times the number of instance sizes that are simulated."""
_SIMULATED_SIZES: Final = (3, 12)
_MAX_POOL_COMBINATIONS: Final = 250
"""The limit on combinations across node groups, because most of the plan reads all groups."""


@dataclass(frozen=True, slots=True)
class PoolConfiguration:
    """A node group's instance types and its minimum, desired and maximum size."""

    types: tuple[str, ...]
    least: int
    desired: int
    most: int


def list_pool_configurations(
    design: Design, pool: NodePool, catalog: Catalog
) -> tuple[PoolConfiguration, ...]:
    """Return the candidate configurations of a node group, starting with the current one.

    Accelerated and Fargate groups have no alternatives, because the workload model does not capture
    their purpose. With several groups, the workload split is unknown, so each keeps its size and
    only the cheapest types that are at least as large are considered.
    """
    now = PoolConfiguration(pool.instance_types, pool.min, pool.desired, pool.max)
    kinds = [catalog.instance_type(name) for name in pool.instance_types]
    if pool.kind == PoolKind.FARGATE or any(k is None or k.accelerator_kind for k in kinds):
        return (now,)
    known = [kind for kind in kinds if kind]
    sizes = list_instance_types_by_size(
        catalog,
        design.placement.region,
        InstanceFilter(
            architecture=pool.architecture,
            zone_count=len(pool_zones(pool, design)),
            oldest_generation=min(kind.generation for kind in known),
            burstable=any(kind.burstable for kind in known),
        ),
    )
    book = catalog.book(design.placement.region)
    sizes = tuple(
        prefer_newest(kept, catalog, book)
        for names in sizes
        if (kept := [name for name in names if not _loses_anything(known[0], name, catalog)])
    )
    # Spot needs several types, because a single type can be reclaimed everywhere at once.
    choices = list(dict.fromkeys(t for each in sizes for t in (each[:1], each[:TYPES_FOR_SPOT])))
    pools = len(design.nodes.pools)
    if pools == 1 and not is_workload_assumed(design):
        found = _list_fitting_configurations(design, pool, choices, catalog)
        return tuple(dict.fromkeys([now, *found]))
    found = [
        replace(now, types=types)
        for types in choices
        if types != now.types and _is_at_least_as_large(types, pool, catalog)
    ]
    if pools == 1:
        return (now, *found)
    usd = partial(_price_configuration, book=book)
    # The Spot share of these groups does not vary, so it decides how many types they need.
    count = TYPES_FOR_SPOT if pool.spot_percent else 1
    cheaper = [each for each in found if len(each.types) == count and usd(each) < usd(now)]
    most = max(2, int(_MAX_POOL_COMBINATIONS ** (1 / pools)))
    return (now, *sorted(cheaper, key=usd)[: most - 1])


def _loses_anything(current: InstanceType, name: str, catalog: Catalog) -> bool:
    """A burstable type's baseline says little about what its pods need."""
    return not current.burstable and bool(
        list_instance_losses(current, catalog.require_instance_type(name))
    )


def _price_configuration(configuration: PoolConfiguration, book: RegionPriceBook) -> Decimal:
    price = book.on_demand(configuration.types[0])
    return price.usd * max(1, configuration.desired) if price else Decimal("Infinity")


def _is_at_least_as_large(types: tuple[str, ...], pool: NodePool, catalog: Catalog) -> bool:
    """Return whether every one of ``types`` is at least as large as the largest current type."""
    now = [catalog.require_instance_type(name) for name in pool.instance_types]
    new = [catalog.require_instance_type(name) for name in types]
    return min(kind.vcpus for kind in new) >= max(kind.vcpus for kind in now) and min(
        kind.memory_gib for kind in new
    ) >= max(kind.memory_gib for kind in now)


def _list_fitting_configurations(
    design: Design, pool: NodePool, choices: Sequence[tuple[str, ...]], catalog: Catalog
) -> list[PoolConfiguration]:
    """Return the sizes of each choice. With pod shapes, only the cheapest types are simulated."""

    def list_sizes(choices: Iterable[tuple[str, ...]], effort: Effort) -> list[PoolConfiguration]:
        return [
            configuration
            for types in choices
            for configuration in _iter_fitting_sizes(design, pool, types, catalog, effort)
        ]

    bounds = list_sizes(choices, Effort.BOUNDS)
    if not design.workload.shapes:
        return bounds
    usd = partial(_price_configuration, book=catalog.book(design.placement.region))
    fewest, most = _SIMULATED_SIZES
    count = max(fewest, min(most, _SIMULATED_PODS // max(1, design.workload.pods)))
    cheapest = list(dict.fromkeys(each.types[0] for each in sorted(bounds, key=usd)))[:count]
    return list_sizes((types for types in choices if types[0] in cheapest), Effort.RANDOM_ORDERS)


def _iter_fitting_sizes(
    design: Design, pool: NodePool, types: tuple[str, ...], catalog: Catalog, effort: Effort
) -> Iterator[PoolConfiguration]:
    """Yield the smallest size that fits the workload, and that size rounded up to balance AZs."""
    zones = len(pool_zones(pool, design))
    least = min(zones, FEWEST_NODES)
    retyped = resize_pool(design, pool.name, types, pool.min, pool.desired, pool.max)
    start = {pool.name: PoolSize(least, least, least)}
    grown = grow_from_sizes(retyped, catalog, start, effort=effort)
    if grown is None or (sized := grown.nodes.pools[0]).desired > MAX_CLUSTER_NODES:
        return
    yield PoolConfiguration(types, sized.min, sized.desired, sized.max)
    balanced = -(-sized.desired // zones) * zones
    if balanced != sized.desired and not follows_pods(pool, design):
        most = max(sized.max, 2 * balanced)
        yield PoolConfiguration(types, balanced if sized.min else 0, balanced, most)
