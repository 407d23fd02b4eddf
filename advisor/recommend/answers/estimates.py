"""Estimates what the user did not state about the workload, from what they did."""

from __future__ import annotations

import math
from collections.abc import Collection
from typing import Final

from pydantic import ValidationError

from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.derived_fields import (
    REQUEST_FIELDS,
    has_addon_allowance,
    is_derived,
    record_estimates,
    record_requests,
)
from advisor.model.design import Design
from advisor.model.needs.first_needs import MOST_PODS
from advisor.model.sections.ingress_defaults import NEW_INGRESS_DEFAULTS
from advisor.model.sections.shapes import has_only_totals
from advisor.plan.pods.workloads import SIZES, get_default_pod_requests
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.plan.traffic.usage import USAGE_FIELDS, scale_default_usage
from advisor.recommend.answers.given import TOOL

CPU_REQUESTS: Final = "workload.cpu_requests_vcpus"
MEMORY_REQUESTS: Final = "workload.memory_requests_gib"
_SERVICES: Final = "workload.services"
ESTIMATES: Final = (
    CPU_REQUESTS,
    MEMORY_REQUESTS,
    _SERVICES,
    *(f"workload.{name}" for name in USAGE_FIELDS),
)


class WorkloadTooLargeError(AdvisorError):
    """An estimate exceeds the largest value that its field can hold."""


def estimate_workload(design: Design, fields: Collection[str], catalog: Catalog) -> Design:
    """Return ``design`` with an estimate in each of ``fields``.

    Requests and Services follow the pods. Traffic and logs follow the CPU requests and the hours.

    Raises ``WorkloadTooLargeError``.
    """
    workload, goals = design.workload, design.goals
    vcpus, memory_gib = get_default_pod_requests(catalog)
    profile = find_closest_workload_profile(workload.pods, catalog)
    values: dict[str, float] = {_SERVICES: catalog.limit(f"workload.{profile}.services").integer}
    if has_only_totals(workload.shapes):
        values[CPU_REQUESTS] = estimate_requests(workload.pods, vcpus, goals.largest_pod_vcpus)
        values[MEMORY_REQUESTS] = estimate_requests(
            workload.pods, memory_gib, goals.largest_pod_gib
        )
    total_vcpus = workload.cpu_requests_vcpus
    if CPU_REQUESTS in fields:
        total_vcpus = values.get(CPU_REQUESTS, total_vcpus)
    average_vcpus = total_vcpus * workload.hours_per_week / HOURS_PER_WEEK
    for name in USAGE_FIELDS:
        values[f"workload.{name}"] = scale_default_usage(name, average_vcpus)
    changes = {
        path: value
        for path, value in values.items()
        if path in fields and value != paths.get(design, path)
    }
    if not changes:
        return design
    try:
        estimated = paths.replace(design, changes)
    except ValidationError:
        raise WorkloadTooLargeError(
            f"Cannot estimate the traffic of {workload.pods:,} pods with {total_vcpus:,.0f} vCPUs, "
            "because it exceeds the limits of a design.",
            hint=f"Split the workload. Kubernetes supports up to {MOST_PODS:,} pods in a cluster.",
        ) from None
    # The nodes are counted before the answer is recorded, and depend on what is an estimate.
    stays_estimated = has_addon_allowance(design) and set(REQUEST_FIELDS) <= set(fields)
    return record_requests(estimated) if stays_estimated else estimated


def estimate_requests(pods: int, per_pod: float, largest: float | None) -> float:
    """Return the requests of ``pods`` pods, one of which may be the ``largest``."""
    if largest and pods:
        return round(min(per_pod, largest) * (pods - 1) + largest, 3)
    return round(per_pod * pods, 3)


def has_estimated_vcpus(design: Design, catalog: Catalog) -> bool:
    """Return whether the CPU requests follow from the pod count. A draft has no record of that."""
    workload = design.workload
    per_pod, _ = get_default_pod_requests(catalog)
    estimate = estimate_requests(workload.pods, per_pod, design.goals.largest_pod_vcpus)
    return has_only_totals(workload.shapes) and workload.cpu_requests_vcpus == estimate


def list_estimates(design: Design) -> list[str]:
    """Return the fields of ``design`` that hold an estimate."""
    return [path for path in ESTIMATES if is_derived(design, path)]


def mark_default_estimates(preset: Design, catalog: Catalog) -> Design:
    """Return a copy of a preset in which the requests, traffic and logs follow the pods."""
    if preset.origin.derived.keys() - {TOOL}:  # it is a copy already
        return preset
    estimated = estimate_workload(preset, ESTIMATES, catalog)
    same = [path for path in ESTIMATES if paths.get(preset, path) == paths.get(estimated, path)]
    # A preset with other figures stays as it is until an answer changes their basis.
    requests = [] if preset.workload.shapes else [CPU_REQUESTS, MEMORY_REQUESTS]
    # The record also lets an earlier folder tell the preset's ingress defaults from a fix.
    fields = [*requests, *same, *NEW_INGRESS_DEFAULTS, *preset.origin.derived]
    return record_estimates(preset, dict.fromkeys(fields))


def get_estimate_basis(design: Design) -> tuple[object, ...]:
    """Return the values that the estimates follow."""
    workload, goals = design.workload, design.goals
    largest = goals.largest_pod_vcpus, goals.largest_pod_gib
    return workload.pods, workload.cpu_requests_vcpus, workload.hours_per_week, largest


def find_closest_workload_profile(pods: int, catalog: Catalog) -> str:
    """Return the workload profile with the closest pod count."""

    def measure_distance(size: str) -> float:
        return abs(math.log(max(1, pods) / catalog.limit(f"workload.{size}.pods").integer))

    return min(SIZES, key=measure_distance)
