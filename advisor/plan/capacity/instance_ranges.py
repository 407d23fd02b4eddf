"""Works out which instance types a NodePool may launch if it has instance categories.

Such a NodePool of Karpenter or EKS Auto Mode allows whole categories, such as c, m and r. Its first
listed instance type is the base type, which sets the CPU architecture, the oldest generation and
the usual largest size.
"""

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
    """The requirements by which a NodePool chooses instance types.

    Sizes above the maximums are only for pods that fit on no smaller node.
    """

    categories: tuple[str, ...]
    min_generation: int
    min_vcpus: int
    max_vcpus: int
    max_memory_mib: int
    excluded_families: tuple[str, ...]
    """The flex families, which are often the cheapest but do not guarantee their full CPU."""
    pods_per_core: int | None = None
    """The kubelet's podsPerCore, which lowers maxPods on the sizes with too few IP addresses."""
    excludes_instance_store: bool = False
    """Whether the pods that select NVMe disks must go to another NodePool, which formats them."""


def uses_instance_categories(pool: NodePool, design: Design) -> bool:
    """Return whether ``pool`` has categories, and its first instance type belongs to them."""
    if not pool.instance_categories or not uses_node_pools(pool, design):
        return False
    base_type = pool.instance_types[0]
    category, generation = base_type[0], base_type[1:2]  # "m" and "6" in m6a.large
    return category in pool.instance_categories and generation.isdigit() and "flex" not in base_type


def find_instance_range(pool: NodePool, design: Design, catalog: Catalog) -> InstanceRange | None:
    """Return the range of ``pool``, or None if it launches only the types that it lists."""
    if not uses_instance_categories(pool, design):
        return None
    base_type = catalog.instance_type(pool.instance_types[0])
    if base_type is None:
        return None
    allowed_types = _list_allowed_types(
        base_type, pool.instance_categories, design.placement.region, catalog
    )
    # One maxPods applies to every size, and a smaller instance would run out of IP addresses.
    max_pods = choose_max_pods(pool, [base_type], design)
    pods_per_core, excludes_smaller_sizes = None, False
    if max_pods is not None and not uses_prefix_delegation(design.network):
        pods_per_core = _choose_pods_per_core(pool, max_pods, base_type, allowed_types, design)
        excludes_smaller_sizes = pods_per_core is None
    flex_families = {instance.family for instance in allowed_types if "flex" in instance.family}
    return InstanceRange(
        categories=pool.instance_categories,
        min_generation=base_type.generation,
        min_vcpus=base_type.vcpus if excludes_smaller_sizes else min(2, base_type.vcpus),
        max_vcpus=base_type.vcpus,
        max_memory_mib=int(base_type.memory_gib * 1024),
        excluded_families=tuple(sorted(flex_families)),
        pods_per_core=pods_per_core,
        excludes_instance_store=_must_exclude_instance_store(pool, design),
    )


def _must_exclude_instance_store(pool: NodePool, design: Design) -> bool:
    """Return whether another node group formats NVMe disks, and this NodePool does not."""
    if pool.kind != PoolKind.KARPENTER or pool.instance_store is InstanceStore.RAID0:
        return False
    return any(other.instance_store is InstanceStore.RAID0 for other in design.nodes.pools)


def _choose_pods_per_core(
    pool: NodePool,
    max_pods: int,
    base_type: InstanceType,
    allowed_types: Sequence[InstanceType],
    design: Design,
) -> int | None:
    """Return a podsPerCore that keeps the smaller sizes within their IP addresses.

    Return None if no size needs it, or if it would keep the base type from running ``max_pods``.
    """
    # Karpenter ignores podsPerCore for Bottlerocket, and Auto Mode has no such setting.
    if pool.kind != PoolKind.KARPENTER or pool.image_family != ImageFamily.AL2023:
        return None
    pool_without_max_pods = pool.model_copy(update={"max_pods": None})
    limits_per_core = []
    for instance in allowed_types:
        if instance.vcpus > 1:
            pod_addresses = max_pods_of_type(pool_without_max_pods, instance, design)
            if pod_addresses < max_pods:
                limits_per_core.append(pod_addresses // instance.vcpus)
    if not limits_per_core or min(limits_per_core) * base_type.vcpus < max_pods:
        return None
    return min(limits_per_core)


def list_larger_types(pool: NodePool, design: Design, catalog: Catalog) -> tuple[str, ...]:
    """Return the cheapest type of each larger size that ``pool`` may launch, cheapest first."""
    if not uses_instance_categories(pool, design):
        return ()
    base_type = catalog.instance_type(pool.instance_types[0])
    if base_type is None:
        return ()
    cheapest_by_size: dict[object, str] = {}
    region = design.placement.region
    for instance in _list_allowed_types(base_type, pool.instance_categories, region, catalog):
        is_larger = instance.vcpus > base_type.vcpus or instance.memory_gib > base_type.memory_gib
        if instance.vcpus < base_type.vcpus or instance.vcpus > LARGEST_VCPUS:
            continue
        if is_larger and "flex" not in instance.family:
            cheapest_by_size.setdefault((instance.vcpus, instance.memory_gib), instance.name)
    return tuple(cheapest_by_size.values())


def list_launchable_types(pool: NodePool, design: Design, catalog: Catalog) -> list[str]:
    """Return every type that ``pool``, or Auto Mode's built-in NodePool for it, may launch."""
    names = _list_category_types(pool, design, catalog)
    if pool.kind == PoolKind.AUTO_MODE and not (pool.taints or pool.labels):
        names += _list_auto_mode_types(design.placement.region, catalog)
    return names


def _list_category_types(pool: NodePool, design: Design, catalog: Catalog) -> list[str]:
    """Return the types that the categories of ``pool`` allow, including the larger sizes."""
    limits = find_instance_range(pool, design, catalog)
    if limits is None:
        return []
    base_type = catalog.require_instance_type(pool.instance_types[0])
    region = design.placement.region
    names = []
    for instance in _list_allowed_types(base_type, limits.categories, region, catalog):
        if limits.excludes_instance_store and instance.nvme_gb:
            continue
        if instance.family not in limits.excluded_families and instance.vcpus >= limits.min_vcpus:
            names.append(instance.name)
    return names


def _list_auto_mode_types(region: str, catalog: Catalog) -> list[str]:
    """Return the types that the built-in NodePool of EKS Auto Mode may launch."""
    categories = catalog.limit("eks.auto_mode_built_in_categories").text.split()
    min_generation = catalog.limit("eks.auto_mode_built_in_min_generation").integer
    return [
        instance.name
        for instance in list_priced_types(region, catalog)
        if instance_series(instance) in categories
        and instance.generation >= min_generation
        and instance.architecture is Architecture.AMD64
    ]


@lru_cache(maxsize=64)
def _list_allowed_types(
    base_type: InstanceType, categories: tuple[str, ...], region: str, catalog: Catalog
) -> tuple[InstanceType, ...]:
    """Return the Region's instance types of these categories, cheapest first.

    They have the CPU architecture of ``base_type``, and at least its generation.
    """
    prices = catalog.book(region)
    priced_names = []
    for name in prices.priced_instance_types():
        instance, price = catalog.instance_type(name), prices.on_demand(name)
        if instance is None or price is None:
            continue
        if instance.bare_metal or instance.arch != base_type.arch:
            continue
        if instance_series(instance) in categories and instance.generation >= base_type.generation:
            priced_names.append((price.usd, name))
    return tuple(catalog.require_instance_type(name) for _, name in sorted(priced_names))
