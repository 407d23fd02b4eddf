"""Prices a design whose requests are a guess with a smaller and a larger ordinary pod."""

from __future__ import annotations

from decimal import Decimal
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.decisions.decision import Value
from advisor.model.derived_fields import is_derived
from advisor.model.design import Design
from advisor.model.sections.shapes import has_only_totals
from advisor.plan.pods.workloads import get_default_pod_requests
from advisor.recommend.answers.estimates import (
    CPU_REQUESTS,
    MEMORY_REQUESTS,
    WorkloadTooLargeError,
    estimate_requests,
)
from advisor.recommend.needs import PodRequests
from advisor.recommend.proposals.alternatives import Alternatives

_SIZES: Final = ("smaller", "larger")
"""The names below ``pod_size`` in ``data/assumptions.json``."""


class PodSizeTotal(NamedTuple):
    """The monthly cost if every request that was guessed is that of ``pod``."""

    pod: PodRequests
    usd: Decimal


def price_pod_sizes(alternatives: Alternatives, catalog: Catalog) -> tuple[PodSizeTotal, ...]:
    """Return the total for each other pod size; none unless a guess moves the total."""
    design, totals = alternatives.recommended.design, []
    for size in _SIZES:
        pod = PodRequests(
            vcpus=float(catalog.limit(f"pod_size.{size}.vcpus").number),
            memory_gib=float(catalog.limit(f"pod_size.{size}.memory_gib").number),
        )
        if has_only_totals(design.workload.shapes):
            answers = _replace_guessed_totals(design, pod)
        else:
            answers = _replace_guessed_shapes(design, pod, catalog)
        try:
            resized = alternatives.derive(answers) if answers else None
        except WorkloadTooLargeError:
            continue
        if resized and not resized.evaluation.bill.unpriced:
            totals.append(PodSizeTotal(pod, resized.total))
    matters = any(round(each.usd) != round(alternatives.recommended.total) for each in totals)
    return tuple(totals) if matters else ()


def _replace_guessed_totals(design: Design, pod: PodRequests) -> dict[str, Value]:
    pods, goals = design.workload.pods, design.goals
    totals = {
        CPU_REQUESTS: estimate_requests(pods, pod.vcpus, goals.largest_pod_vcpus),
        MEMORY_REQUESTS: estimate_requests(pods, pod.memory_gib, goals.largest_pod_gib),
    }
    return {path: total for path, total in totals.items() if is_derived(design, path)}


def _replace_guessed_shapes(design: Design, pod: PodRequests, catalog: Catalog) -> dict[str, Value]:
    """Resize the workloads whose manifests lack a request, and which got the default for it."""
    guess, workload = PodRequests(*get_default_pod_requests(catalog)), design.workload
    vcpus, memory_gib, shapes = workload.cpu_requests_vcpus, workload.memory_requests_gib, []
    for shape in workload.shapes:
        millicores, mib = shape.cpu_millicores, shape.memory_mib
        if shape.lacks_requests and millicores == guess.millicores:
            millicores = pod.millicores
        if shape.lacks_requests and mib == guess.memory_mib:
            mib = pod.memory_mib
        vcpus += shape.replicas * (millicores - shape.cpu_millicores) / 1000
        memory_gib += shape.replicas * (mib - shape.memory_mib) / 1024
        shapes.append(shape.model_copy(update={"cpu_millicores": millicores, "memory_mib": mib}))
    if tuple(shapes) == workload.shapes:
        return {}
    return {
        "workload.shapes": [shape.model_dump(mode="json") for shape in shapes],
        CPU_REQUESTS: round(vcpus, 3),
        MEMORY_REQUESTS: round(memory_gib, 3),
    }
