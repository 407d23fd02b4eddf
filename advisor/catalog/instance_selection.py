"""Lists the instance types of a Region that a search may choose from."""

from __future__ import annotations

from decimal import Decimal
from functools import lru_cache
from typing import Final, NamedTuple

from advisor.catalog import Catalog, InstanceType
from advisor.catalog.instance_substitutes import instance_series, is_offered
from advisor.model.vocabulary import Architecture

TYPES_FOR_SPOT: Final = 4
LARGEST_VCPUS: Final = 64

_ARCHITECTURES: Final = {Architecture.AMD64: "x86_64", Architecture.ARM64: "arm64"}
_SMALLEST_GPU_GIB: Final = 15
"""Below this, an instance has only a fraction of a GPU."""


class InstanceFilter(NamedTuple):
    """The instance types that suit a node group."""

    architecture: Architecture
    zone_count: int
    oldest_generation: int = 0
    """Older generations have slower vCPUs, so they only appear to be cheaper."""
    burstable: bool = False
    """Whether to include types that do not guarantee their full CPU."""
    gpus: bool = False
    """Whether to list types with NVIDIA GPUs instead of types without an accelerator."""
    specialized: bool = False
    """Whether to include every series, and sizes above `LARGEST_VCPUS`."""


@lru_cache(maxsize=64)
def list_instance_types_by_size(
    catalog: Catalog, region: str, wanted: InstanceFilter
) -> tuple[tuple[str, ...], ...]:
    """Return the priced types for each combination of vCPUs, memory and GPUs, cheapest first."""
    book = catalog.book(region)
    standard = set(catalog.limit("ec2.standard_quota_classes").text.split())
    sizes: dict[tuple[int, Decimal, int], list[tuple[Decimal, int, str]]] = {}
    for name in book.priced_instance_types():
        kind, price = catalog.instance_type(name), book.on_demand(name)
        if kind is None or price is None or not _matches_filter(kind, wanted, standard):
            continue
        if not catalog.is_previous(name) and is_offered(name, book, wanted.zone_count):
            size = (kind.vcpus, kind.memory_gib, kind.accelerator_count)
            sizes.setdefault(size, []).append((price.usd, -kind.generation, name))
    return tuple(tuple(name for *_, name in sorted(each)) for _, each in sorted(sizes.items()))


def _matches_filter(kind: InstanceType, wanted: InstanceFilter, standard: set[str]) -> bool:
    shared_cpu = kind.burstable or "flex" in kind.family
    if (
        kind.arch != _ARCHITECTURES[wanted.architecture]
        or (kind.generation < wanted.oldest_generation and not kind.burstable)
        or kind.bare_metal
        or not kind.nitro
        or kind.vcpus < 2
        or (shared_cpu and not wanted.burstable)
    ):
        return False
    if wanted.gpus:
        nvidia = kind.accelerator_name.startswith("NVIDIA")
        return nvidia and kind.accelerator_memory_gib >= _SMALLEST_GPU_GIB
    ordinary = instance_series(kind) in standard and kind.vcpus <= LARGEST_VCPUS
    return not kind.accelerator_kind and (ordinary or wanted.specialized)
