"""The small, medium and large workload profiles. All their values are assumptions."""

from __future__ import annotations

from typing import Final

from advisor.catalog import Catalog
from advisor.model import paths
from advisor.model.design import Design

SIZES: Final = ("small", "medium", "large")
"""Names of the profiles in ``data/assumptions.json``."""


def apply_workload_profile(design: Design, size: str, catalog: Catalog) -> Design:
    """Return ``design`` with a workload profile applied. Other fields are unchanged."""
    prefix = f"workload.{size}."
    figures = {
        f"workload.{key.removeprefix(prefix)}": catalog.limit(key).integer
        for key in sorted(catalog.limits.keys())
        if key.startswith(prefix)
    }
    return paths.replace(design, figures)


def get_default_pod_requests(catalog: Catalog) -> tuple[float, float]:
    """Return the default vCPU and GiB requests per pod, from the medium workload profile."""
    pods, vcpus, memory = (
        float(catalog.limit(f"workload.medium.{name}").number)
        for name in ("pods", "cpu_requests_vcpus", "memory_requests_gib")
    )
    return vcpus / pods, memory / pods
