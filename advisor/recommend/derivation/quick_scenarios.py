"""Evaluates the scenarios of the many candidates for a large workload, without placing pods."""

from __future__ import annotations

from dataclasses import replace
from functools import lru_cache
from typing import Final

from advisor.evaluate import Evaluation
from advisor.model.sections.shapes import PodShape
from advisor.plan.pods.applications import derive_application_name
from advisor.plan.pods.pod_sets import count_peak_replicas
from advisor.scenarios import ScenarioResults
from advisor.scheduling import PodSet
from advisor.scheduling.bounds import find_limit_per_node

_MAX_SIMULATED_PODS: Final = 500
"""Beyond this, only the proposals that are shown are simulated, in ``confirm_scheduling``."""
_REDUNDANT_REPLICAS: Final = 3


def simplify_scenarios(evaluation: Evaluation) -> Evaluation:
    """Return ``evaluation``, with scenarios from capacity bounds if it has many pods."""
    design, workload = evaluation.design, evaluation.design.workload
    if not workload.shapes or workload.pods <= _MAX_SIMULATED_PODS:
        return evaluation
    shapes, merged_names = _merge_stateless_shapes(workload.shapes, workload.peak_factor)
    applications = tuple(each for each in workload.applications if each.name not in merged_names)
    merged = workload.model_copy(update={"shapes": shapes, "applications": applications})
    scenarios = ScenarioResults(
        design.model_copy(update={"workload": merged}),
        evaluation.scenarios.catalog,
        evaluation.scenarios.parameters,
        simulate_pods=False,
    )
    return replace(evaluation, scenarios=scenarios)


@lru_cache(maxsize=4)
def _merge_stateless_shapes(
    shapes: tuple[PodShape, ...], peak_factor: float
) -> tuple[tuple[PodShape, ...], frozenset[str]]:
    """Merge the replicated, stateless workloads that differ only in name and size.

    Returns the remaining shapes, and the application names of those that were merged away.
    """
    by_key: dict[object, list[PodShape]] = {}
    for shape in shapes:
        constrained = shape.stateful or find_limit_per_node(PodSet.of(shape), nodes_failed=True)
        mergeable = not constrained and shape.replicas >= _REDUNDANT_REPLICAS
        anonymous = {"name": "", "replicas": 0, "peak_replicas": None}
        key = shape.model_copy(update=anonymous) if mergeable else shape.name
        by_key.setdefault(key, []).append(shape)
    merged = tuple(
        same[0].model_copy(
            update={
                "replicas": sum(shape.replicas for shape in same),
                "peak_replicas": sum(count_peak_replicas(shape, peak_factor) for shape in same),
            }
        )
        if same[1:]
        else same[0]
        for same in by_key.values()
    )
    others = (shape for same in by_key.values() for shape in same[1:])
    return merged, frozenset(derive_application_name(s.name.rpartition("/")[2]) for s in others)
