"""Speeds up the failure scenarios of drafts that have many pods.

A derivation evaluates many drafts, and scheduling every pod in each would be slow. So it compares
total capacity instead, and merges similar pod shapes. A shape is the requests, constraints and
replica count of one workload, such as a Deployment.
"""

from __future__ import annotations

from dataclasses import replace
from functools import lru_cache
from typing import Final, NamedTuple

from advisor.evaluate import Evaluation
from advisor.model.sections.shapes import PodShape
from advisor.plan.pods.applications import derive_application_name
from advisor.plan.pods.pod_sets import count_peak_replicas
from advisor.scenarios import ScenarioResults
from advisor.scheduling import PodSet
from advisor.scheduling.bounds import find_limit_per_node

_MAX_SIMULATED_PODS: Final = 500
"""With more pods, only the proposals that the user sees get a scheduling simulation."""
_REDUNDANT_REPLICAS: Final = 3


class _MergedShapes(NamedTuple):
    """The pod shapes after merging, and the applications that no longer have their own."""

    shapes: tuple[PodShape, ...]
    removed_applications: frozenset[str]


def simplify_scenarios(evaluation: Evaluation) -> Evaluation:
    """Return ``evaluation`` with scenarios that schedule no pods, if it has many of them."""
    design, workload = evaluation.design, evaluation.design.workload
    if not workload.shapes or workload.pods <= _MAX_SIMULATED_PODS:
        return evaluation
    merge = _merge_stateless_shapes(workload.shapes, workload.peak_factor)
    applications = tuple(
        app for app in workload.applications if app.name not in merge.removed_applications
    )
    merged_workload = workload.model_copy(
        update={"shapes": merge.shapes, "applications": applications}
    )
    scenarios = ScenarioResults(
        design.model_copy(update={"workload": merged_workload}),
        evaluation.scenarios.catalog,
        evaluation.scenarios.parameters,
        simulate_pods=False,
    )
    return replace(evaluation, scenarios=scenarios)


@lru_cache(maxsize=4)
def _merge_stateless_shapes(shapes: tuple[PodShape, ...], peak_factor: float) -> _MergedShapes:
    """Merge the replicated, stateless shapes that differ only in name and replica count."""
    shapes_by_key: dict[PodShape | str, list[PodShape]] = {}
    for shape in shapes:
        shapes_by_key.setdefault(_build_merge_key(shape), []).append(shape)
    merged_shapes = []
    removed_applications = set()
    for similar_shapes in shapes_by_key.values():
        merged_shapes.append(_combine_shapes(similar_shapes, peak_factor))
        for shape in similar_shapes[1:]:
            name_without_namespace = shape.name.rpartition("/")[2]
            removed_applications.add(derive_application_name(name_without_namespace))
    return _MergedShapes(tuple(merged_shapes), frozenset(removed_applications))


def _build_merge_key(shape: PodShape) -> PodShape | str:
    """Return a key that is equal for shapes that can be merged."""
    is_constrained = shape.stateful or find_limit_per_node(PodSet.of(shape), nodes_failed=True)
    if is_constrained or shape.replicas < _REDUNDANT_REPLICAS:
        return shape.name
    return shape.model_copy(update={"name": "", "replicas": 0, "peak_replicas": None})


def _combine_shapes(shapes: list[PodShape], peak_factor: float) -> PodShape:
    """Return the first shape with the replicas of all ``shapes``."""
    if len(shapes) == 1:
        return shapes[0]
    replicas = sum(shape.replicas for shape in shapes)
    peak_replicas = sum(count_peak_replicas(shape, peak_factor) for shape in shapes)
    return shapes[0].model_copy(update={"replicas": replicas, "peak_replicas": peak_replicas})
