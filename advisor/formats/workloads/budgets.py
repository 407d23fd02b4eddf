"""Reads PodDisruptionBudgets (PDBs), and derives the limit that each selected workload gets.

A PDB counts all pods that it selects together. ``maxUnavailable`` and percentages refer to the
scale of the pods' controllers. Jobs and DaemonSets have none, so one of their pods, even a finished
one, makes such a PDB reject every eviction.
Source: pkg/controller/disruption/disruption.go in Kubernetes 1.36 (2026-12-26).
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any, Final, NamedTuple

from advisor.formats.objects.fields import (
    MAX_REPLICAS,
    InvalidFieldError,
    Object,
    as_mapping,
    as_text,
    get_count,
    get_mapping,
)
from advisor.formats.workloads.selectors import Selector, parse_selector
from advisor.model.sections.shapes import JOB_KINDS, DisruptionBudget
from advisor.scheduling.drain import count_allowed_disruptions

_PERCENTAGE: Final = re.compile(r"(100|[0-9]{1,2})%")
_LIMIT_FIELDS: Final = {"minAvailable": "min_available", "maxUnavailable": "max_unavailable"}
_HOOK_DELETIONS: Final = {
    "helm.sh/hook-delete-policy": "hook-succeeded",
    "argocd.argoproj.io/hook-delete-policy": "HookSucceeded",
}


class Budget(NamedTuple):
    """A PodDisruptionBudget with its selector."""

    namespace: str
    selector: Selector | None
    limits: DisruptionBudget


class SelectedPods(NamedTuple):
    """The pods of one workload that a PDB selects."""

    kind: str
    name: str
    replicas: int

    @property
    def bare(self) -> bool:
        """Whether this is a Pod that no controller replaces."""
        return self.kind == "Pod" and self.replicas == 1

    @property
    def scalable(self) -> bool:
        """Whether a controller keeps a set number of these pods running."""
        return not self.bare and self.kind != "DaemonSet" and self.kind not in JOB_KINDS


def read_budget(spec: Object, namespace: str, name: str) -> Budget:
    """Return the PDB with this ``spec``."""
    limits: dict[str, Any] = {"name": name}
    for key, field in _LIMIT_FIELDS.items():
        value = spec.get(key)
        if isinstance(value, str) and _PERCENTAGE.fullmatch(value):
            limits |= {field: int(value[:-1]), "percent": True}
        else:
            limits[field] = get_count(spec, key)
    if all(limits[field] is not None for field in _LIMIT_FIELDS.values()):
        raise InvalidFieldError(
            "minAvailable and maxUnavailable are both set", hint="Remove one of them."
        )
    return Budget(namespace, parse_selector(spec.get("selector")), DisruptionBudget(**limits))


def keeps_finished_pods(whole: Object, job_spec: Object) -> bool:
    """Return whether the pods of a Job or CronJob remain after they succeed."""
    annotations = get_mapping(whole, "metadata", "annotations")
    return (
        job_spec.get("ttlSecondsAfterFinished") is None
        and as_mapping(whole.get("spec")).get("successfulJobsHistoryLimit") != 0
        and not any(word in as_text(annotations.get(key)) for key, word in _HOOK_DELETIONS.items())
    )


def derive_limits(
    limits: DisruptionBudget, selected: Sequence[SelectedPods], finished: Sequence[SelectedPods]
) -> list[DisruptionBudget]:
    """Return a PDB as it applies to each of ``selected``. ``finished`` are the Jobs it selects.

    Only scalable pods count for the others, because a drain removes bare pods and Jobs end.
    """
    if limits.min_available is None and limits.max_unavailable is None:
        return [_allow(limits, 0)] * len(selected)
    needs_scale = limits.percent or limits.max_unavailable is not None
    daemonsets = [each for each in selected if each.kind == "DaemonSet"]
    if needs_scale and (permanent := [*daemonsets, *finished]):
        return [_break(limits, permanent[0])] * len(selected)
    if daemonsets:  # they add a pod for each node, and the nodes are not known here
        return [DisruptionBudget(name=limits.name, min_available=0)] * len(selected)
    scalable = [each for each in selected if each.scalable]
    total = sum(each.replicas for each in scalable)
    shared = limits
    if len(scalable) > 1:
        shared = _allow(limits, count_allowed_disruptions(limits, total))

    def derive(pods: SelectedPods) -> DisruptionBudget:
        if pods.scalable:
            return shared
        if not needs_scale:
            return _allow(limits, count_allowed_disruptions(limits, total + pods.replicas))
        # A bare pod is healthy without being expected, so it can always go.
        return _allow(limits, 1) if pods.bare and total else _break(limits, pods)

    return list(map(derive, selected))


def _allow(limits: DisruptionBudget, count: int) -> DisruptionBudget:
    return DisruptionBudget(name=limits.name, max_unavailable=min(MAX_REPLICAS, count))


def _break(limits: DisruptionBudget, cause: SelectedPods) -> DisruptionBudget:
    return limits.model_copy(update={"unscalable": as_text(f"{cause.kind} {cause.name}")})
