"""Derives the instances that a NodePool with instance categories may launch."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from typing import NamedTuple

from advisor.catalog import Catalog, InstanceType
from advisor.catalog.instance_types import LARGEST_VCPUS, instance_series, list_priced_types
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import Architecture, ImageFamily, InstanceStore, PoolKind
from advisor.plan.facts import choose_max_pods, max_pods_of_type, uses_prefix_delegation
from advisor.plan.nodes.node_groups import uses_node_pools


class InstanceRange(NamedTuple):
    """What a NodePool chooses from. Larger sizes are only for pods that fit on no other."""

    categories: tuple[str, ...]
    min_generation: int
    min_vcpus: int
    max_vcpus: int
    max_memory_mib: int
    excluded_families: tuple[str, ...]
    """Flex families are often the cheapest, but do not guarantee their full CPU."""
    pods_per_core: int | None = None
    """The kubelet's podsPerCore, which lowers maxPods on the sizes with too few IP addresses."""
    excludes_instance_store: bool = False
    """Whether the pods that select NVMe disks must go to another NodePool, which formats them."""


def uses_instance_categories(pool: NodePool, design: Design) -> bool:
    """Return whether ``pool`` has categories, and its first instance type belongs to them."""
    if not pool.instance_categories or not uses_node_pools(pool, design):
        return False
    first = pool.instance_types[0]
    return first[0] in pool.instance_categories and first[1].isdigit() and "flex" not in first


def find_instance_range(pool: NodePool, design: Design, catalog: Catalog) -> InstanceRange | None:
    """Return the range of ``pool``, or None if it launches only the types that it lists."""
    if not uses_instance_categories(pool, design):
        return None
    first = catalog.instance_type(pool.instance_types[0])
    if first is None:
        return None
    allowed = _list_allowed_types(first, pool.instance_categories, design.placement.region, catalog)
    # One maxPods applies to every size, and a smaller instance would run out of IP addresses.
    max_pods = choose_max_pods(pool, [first], design)
    pods_per_core, needs_full_size = None, False
    if max_pods is not None and not uses_prefix_delegation(design.network):
        pods_per_core = _choose_pods_per_core(pool, max_pods, first, allowed, design)
        needs_full_size = pods_per_core is None
    return InstanceRange(
        categories=pool.instance_categories,
        min_generation=first.generation,
        min_vcpus=first.vcpus if needs_full_size else min(2, first.vcpus),
        max_vcpus=first.vcpus,
        max_memory_mib=int(first.memory_gib * 1024),
        excluded_families=tuple(sorted({k.family for k in allowed if "flex" in k.family})),
        pods_per_core=pods_per_core,
        excludes_instance_store=pool.kind == PoolKind.KARPENTER
        and pool.instance_store is not InstanceStore.RAID0
        and any(other.instance_store is InstanceStore.RAID0 for other in design.nodes.pools),
    )


def _choose_pods_per_core(
    pool: NodePool,
    max_pods: int,
    first: InstanceType,
    allowed: Sequence[InstanceType],
    design: Design,
) -> int | None:
    """Return a podsPerCore that every size has addresses for and that keeps ``max_pods``."""
    # Karpenter ignores podsPerCore for Bottlerocket, and Auto Mode has no such setting.
    if pool.kind != PoolKind.KARPENTER or pool.image_family != ImageFamily.AL2023:
        return None
    unlimited = pool.model_copy(update={"max_pods": None})
    limits = [
        addresses // kind.vcpus
        for kind in allowed
        if kind.vcpus > 1 and (addresses := max_pods_of_type(unlimited, kind, design)) < max_pods
    ]
    return min(limits) if limits and min(limits) * first.vcpus >= max_pods else None


def list_larger_types(pool: NodePool, design: Design, catalog: Catalog) -> tuple[str, ...]:
    """Return the cheapest type of each larger size that ``pool`` may launch, cheapest first."""
    if not uses_instance_categories(pool, design):
        return ()
    first = catalog.instance_type(pool.instance_types[0])
    if first is None:
        return ()
    sizes: dict[object, str] = {}
    region = design.placement.region
    for kind in _list_allowed_types(first, pool.instance_categories, region, catalog):
        is_larger = kind.vcpus > first.vcpus or kind.memory_gib > first.memory_gib
        if is_larger and first.vcpus <= kind.vcpus <= LARGEST_VCPUS and "flex" not in kind.family:
            sizes.setdefault((kind.vcpus, kind.memory_gib), kind.name)
    return tuple(sizes.values())


def list_unlisted_types(pool: NodePool, design: Design, catalog: Catalog) -> list[str]:
    """Return every type that ``pool`` or a built-in NodePool beside it may launch."""
    sizes = find_instance_range(pool, design, catalog)
    kinds: list[InstanceType] = []
    if sizes is not None:
        first = catalog.require_instance_type(pool.instance_types[0])
        kinds += (
            kind
            for kind in _list_allowed_types(
                first, sizes.categories, design.placement.region, catalog
            )
            if kind.family not in sizes.excluded_families
            and kind.vcpus >= sizes.min_vcpus
            and not (sizes.excludes_instance_store and kind.nvme_gb)
        )
    if pool.kind == PoolKind.AUTO_MODE and not (pool.taints or pool.labels):
        categories = catalog.limit("eks.auto_mode_built_in_categories").text.split()
        oldest = catalog.limit("eks.auto_mode_built_in_min_generation").integer
        kinds += (
            kind
            for kind in list_priced_types(design.placement.region, catalog)
            if instance_series(kind) in categories
            and kind.generation >= oldest
            and kind.architecture is Architecture.AMD64
        )
    return [kind.name for kind in kinds]


@lru_cache(maxsize=64)
def _list_allowed_types(
    first: InstanceType, categories: tuple[str, ...], region: str, catalog: Catalog
) -> tuple[InstanceType, ...]:
    """Return the Region's types of these categories that are as new as ``first``, by price."""
    book = catalog.book(region)
    priced = []
    for name in book.priced_instance_types():
        kind, price = catalog.instance_type(name), book.on_demand(name)
        if kind is None or price is None or kind.bare_metal or kind.arch != first.arch:
            continue
        if instance_series(kind) in categories and kind.generation >= first.generation:
            priced.append((price.usd, name))
    return tuple(catalog.require_instance_type(name) for _, name in sorted(priced))
