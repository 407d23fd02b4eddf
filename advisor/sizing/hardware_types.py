"""Lists the instance types that have the hardware that pods ask for, the most suitable first."""

from __future__ import annotations

from functools import lru_cache
from itertools import groupby
from typing import Final, NamedTuple

from advisor.catalog import Catalog, InstanceType
from advisor.catalog.instance_types import (
    GENERAL_SERIES,
    LARGEST_VCPUS,
    OLDEST_GENERATION,
    instance_series,
    is_offered,
    list_priced_types,
    shares_cpu,
)
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import Architecture, InstanceStore
from advisor.plan.nodes.gpu_labels import DECLARABLE_GPU_LABELS, is_true_of
from advisor.plan.nodes.type_labels import type_meets
from advisor.sizing.pod_groups import NodeNeeds

_STORAGE_SERIES: Final = ("i", "im", "is")
_OLDEST_STORAGE_GENERATION: Final = 4
"""Each series numbers its own generations: i4i has the processor of m6i."""


class _Drawbacks(NamedTuple):
    """What speaks against a type, worst first. Pods get it only if no better type runs them."""

    needs_other_images: bool
    has_other_accelerator: bool
    lacks_zones: bool
    is_legacy: bool
    shares_cpu: bool
    is_specialized: bool
    is_old: bool
    has_other_architecture: bool
    has_extreme_size: bool


@lru_cache(maxsize=256)
def rank_matching_types(
    needs: NodeNeeds, region: str, zone_count: int, catalog: Catalog
) -> tuple[tuple[InstanceType, ...], ...]:
    """Return the Region's types that meet ``needs``, in lists of equally suitable ones by price."""

    def list_drawbacks(kind: InstanceType) -> _Drawbacks:
        lacks_zones = not is_offered(kind.name, catalog.book(region), zone_count)
        return _list_drawbacks(kind, needs, lacks_zones=lacks_zones)

    matching = [kind for kind in list_priced_types(region, catalog) if has_hardware(kind, needs)]
    ranked = groupby(sorted(matching, key=list_drawbacks), list_drawbacks)
    return tuple(tuple(kinds) for _, kinds in ranked)


def has_hardware(kind: InstanceType, needs: NodeNeeds) -> bool:
    """Return whether a type is known to have all the hardware in ``needs``."""
    if needs.instance_store is InstanceStore.RAID0 and not kind.nvme_gb:
        return False
    if needs.instance_store is InstanceStore.VOLUMES and not kind.nvme_disks:
        return False
    return kind.gpu_memory_mib >= needs.gpu_memory_mib and all(
        type_meets(each, kind) for each in needs.instance_requirements
    )


def suits_settings(kind: InstanceType, pool: NodePool) -> bool:
    """Return whether a type has the disks that ``pool`` uses, and the GPUs that it declares."""
    declared = (key for key in pool.labels if key in DECLARABLE_GPU_LABELS)
    return has_hardware(
        kind, NodeNeeds(pool.architecture, instance_store=pool.instance_store)
    ) and all(is_true_of(key, pool.labels[key], kind) for key in declared)


def _list_drawbacks(kind: InstanceType, needs: NodeNeeds, *, lacks_zones: bool) -> _Drawbacks:
    series = instance_series(kind)
    has_other_architecture = kind.architecture != needs.architecture
    is_plain = not kind.accelerator_kind
    suits_disks = series in _STORAGE_SERIES and needs.instance_store is not InstanceStore.UNUSED
    oldest = _OLDEST_STORAGE_GENERATION if suits_disks else OLDEST_GENERATION
    # A fraction of a GPU counts as none, and models for the first Inferentia need an old compiler.
    is_usable = bool(kind.ami_accelerator and kind.accelerator_count) and kind.family != "inf1"
    is_wanted = kind.ami_accelerator == needs.accelerator and (is_plain or is_usable)
    return _Drawbacks(
        needs_other_images=has_other_architecture and kind.architecture is Architecture.ARM64,
        has_other_accelerator=not is_wanted,
        lacks_zones=lacks_zones,
        is_legacy=kind.bare_metal or not kind.nitro,
        shares_cpu=shares_cpu(kind),
        is_specialized=is_plain and not (suits_disks or series in GENERAL_SERIES),
        is_old=is_plain and kind.generation < oldest,
        has_other_architecture=has_other_architecture,
        has_extreme_size=is_plain and not 2 <= kind.vcpus <= LARGEST_VCPUS,
    )
