"""Scales the workload of a design by a factor, as an overlay for another environment would."""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Any, Final

from advisor.model import paths
from advisor.model.design import Application, Design
from advisor.model.sections.shapes import STATED_PODS, DisruptionBudget, PodShape
from advisor.model.vocabulary import ApplicationVolume
from advisor.plan.traffic.usage import USAGE_FIELDS

_QUORUM_REPLICAS: Final = 3
"""A database that elects a leader tolerates no failure with fewer members."""
_PROPORTIONAL_FIELDS: Final = (
    *(f"workload.{name}" for name in USAGE_FIELDS),
    "workload.million_requests_month",
    "goals.gpus",
    "goals.local_disk_pods",
    "storage.efs_gib",
)
_MILLICORES: Final = 1000
_MIB: Final = 1024


def scale_workload(design: Design, factor: float) -> dict[str, Any]:
    """Return the plain values, by field, of ``factor`` times the workload.

    Pods keep their requests, and each workload keeps at least one pod.
    """
    workload = design.workload
    values: dict[str, Any] = {
        path: scale_count(value, factor)
        for path in _PROPORTIONAL_FIELDS
        if (value := paths.get(design, path)) is not None
    }
    shapes = [_scale_shape(shape, factor) for shape in workload.shapes]
    before, after = _sum_shapes(workload.shapes), _sum_shapes(shapes)
    for name in before:
        remainder = max(0, getattr(workload, name) - before[name])
        is_count = isinstance(getattr(workload, name), int)
        scaled = scale_count(remainder, factor) if is_count else remainder * factor
        values[f"workload.{name}"] = round(scaled + after[name], None if is_count else 3)
    for total, largest in (
        ("workload.cpu_requests_vcpus", design.goals.largest_pod_vcpus),
        ("workload.memory_requests_gib", design.goals.largest_pod_gib),
    ):
        values[total] = max(values[total], largest or 0)
    values["workload.shapes"] = [
        shape.model_dump(mode="json", exclude_defaults=True) for shape in shapes
    ]
    applications = [_scale_application(each, factor) for each in workload.applications]
    values["workload.applications"] = [each.model_dump(mode="json") for each in applications]
    mounted = sum(each.replicas for each in applications if each.volume is ApplicationVolume.EBS)
    least = min(mounted, workload.stateful_volumes)
    values["workload.stateful_volumes"] = max(values["workload.stateful_volumes"], least)
    return values


def scale_count(count: float, factor: float) -> int:
    """Return ``count`` times ``factor``, rounded up so that nothing disappears."""
    return math.ceil(round(count * factor, 6))  # 100 * 0.07 is slightly more than 7


def _scale_replicas(replicas: int, factor: float, *, needs_quorum: bool) -> int:
    least = min(replicas, _QUORUM_REPLICAS) if needs_quorum else 0
    return max(least, scale_count(replicas, factor))


def _scale_min_available(count: int | None, before: int, after: int) -> int | None:
    """Rounding down keeps a drain possible wherever the original budget allowed one."""
    return count * after // before if count and before else count


def _scale_shape(shape: PodShape, factor: float) -> PodShape:
    if not _follows_replicas(shape) and shape.name not in STATED_PODS:
        return shape
    replicas = _scale_replicas(shape.replicas, factor, needs_quorum=shape.stateful)
    changes: dict[str, Any] = {
        "replicas": replicas,
        "budgets": tuple(_scale_budget(each, shape.replicas, replicas) for each in shape.budgets),
    }
    if shape.peak_replicas is not None:
        changes["peak_replicas"] = max(replicas, scale_count(shape.peak_replicas, factor))
    if shape.volumes_gib and shape.replicas:
        changes["volumes_gib"] = scale_count(shape.volumes_gib, replicas / shape.replicas)
    return shape.model_copy(update=changes)


def _scale_budget(budget: DisruptionBudget, before: int, after: int) -> DisruptionBudget:
    if budget.percent:
        return budget
    minimum = _scale_min_available(budget.min_available, before, after)
    return budget.model_copy(update={"min_available": minimum})


def _scale_application(application: Application, factor: float) -> Application:
    before = application.replicas
    after = _scale_replicas(before, factor, needs_quorum=application.replicated)
    minimum = _scale_min_available(application.pdb_min_available, before, after)
    return application.model_copy(update={"replicas": after, "pdb_min_available": minimum})


def _follows_replicas(shape: PodShape) -> bool:
    """A DaemonSet follows the nodes, and the stated pods follow the goals."""
    return shape.kind != "DaemonSet" and shape.name not in STATED_PODS


def _sum_shapes(shapes: Iterable[PodShape]) -> dict[str, float]:
    """Return what the manifests contribute to each total of the workload, by its name."""
    listed = [shape for shape in shapes if _follows_replicas(shape)]
    return {
        "pods": sum(shape.replicas for shape in listed),
        "cpu_requests_vcpus": sum(s.replicas * s.cpu_millicores for s in listed) / _MILLICORES,
        "memory_requests_gib": sum(s.replicas * s.memory_mib for s in listed) / _MIB,
        "stateful_volumes": sum(shape.replicas * shape.ebs_volumes for shape in listed),
        "stateful_gib": sum(shape.volumes_gib or 0 for shape in listed),
    }
