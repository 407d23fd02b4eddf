"""Describes the workload that a design is sized for."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from advisor.actions.loading.workload_gaps import list_workload_gaps
from advisor.formats.workloads import Application, WorkloadTotals
from advisor.report.wording.scheduling import loaded_workload_data
from advisor.text import format_count


def describe_workload(load: WorkloadTotals) -> list[str]:
    """Describe a workload that was read from manifests; empty if it was given as numbers."""
    return [*describe_applications(load), *describe_unused_parts(load)]


def describe_applications(load: WorkloadTotals) -> list[str]:
    """Count the applications of the manifests by what matters to their availability."""
    return list(_summarize_applications(load)) if load.applications else []


def describe_unused_parts(load: WorkloadTotals) -> list[str]:
    """Name what the manifests contain that the proposals leave out."""
    unused = [gap.describe() for gap in list_workload_gaps(load)]
    if load.has_node_pools:
        unused.append(
            "The proposals do not use the NodePools in the manifests. To price the nodes that they "
            "launch, run cost with the same --load options."
        )
    return unused


def workload_data(load: WorkloadTotals) -> dict[str, Any]:
    """Return the workload and its applications for JSON."""
    if not load.read:
        return {}
    return {
        **loaded_workload_data(load),
        "peak_factor": load.peak_factor,
        "not_used": describe_unused_parts(load),
        "applications": [
            {
                "name": each.name,
                "namespace": each.namespace,
                "kind": each.kind,
                "replicas": each.replicas,
                "autoscaled_to": each.most,
                "pdb_min_available": each.min_available,
                "pdb_max_unavailable": each.max_unavailable,
                "zone_spread": each.zone_spread,
                "one_a_node": each.one_a_node,
                "chooses_nodes": each.bound,
                "volumes": each.volume,
            }
            for each in load.applications
        ],
    }


def _summarize_applications(load: WorkloadTotals) -> Iterator[str]:
    said: dict[str, Callable[[Application], bool]] = {
        "with a PodDisruptionBudget": lambda a: (
            (a.min_available, a.max_unavailable) != (None, None)
        ),
        "spread across AZs": lambda a: a.zone_spread,
        "with volumes that pin pods to an AZ": lambda a: a.volume,
        "autoscaled": lambda a: a.most is not None,
    }
    numbers = {words: _count_applications(load, holds) for words, holds in said.items()}
    parts = [f"{number} {words}" for words, number in numbers.items() if number]
    whole = format_count(len(load.applications), "application")
    yield f"Found {whole}{': ' if parts else ''}{', '.join(parts)}."
    if load.peak_factor is not None:
        yield (
            f"With autoscalers at their maximum, the workload is {load.peak_factor:g} times its "
            f"current size."
        )


def _count_applications(load: WorkloadTotals, each: Callable[[Application], bool]) -> int:
    return sum(1 for application in load.applications if each(application))
