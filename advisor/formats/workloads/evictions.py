"""Reads what the eviction of a workload's pod does to its work."""

from __future__ import annotations

from advisor.formats.objects.fields import Object, as_text, get_mapping, get_mappings
from advisor.model.queries.workload_kinds import DO_NOT_DISRUPT, SAFE_TO_EVICT
from advisor.model.sections.shapes import JOB_KINDS
from advisor.model.vocabulary import EvictionEffect


def list_eviction_annotations(template: Object) -> tuple[str, ...]:
    """Return the annotations with which a pod template forbids eviction."""
    found = {
        # Karpenter also accepts a duration for which the pod is protected.
        DO_NOT_DISRUPT: _read_annotation(template, DO_NOT_DISRUPT) not in ("", "false"),
        SAFE_TO_EVICT: _read_annotation(template, SAFE_TO_EVICT) == "false",
    }
    return tuple(name for name, protects in found.items() if protects)


def _read_annotation(template: Object, name: str) -> str:
    return as_text(get_mapping(template, "metadata", "annotations").get(name)).lower()


def read_eviction_effect(kind: str, template: Object, job: Object) -> EvictionEffect:
    """Return the effect for a pod template. ``job`` is the spec of its Job, or empty."""
    if list_eviction_annotations(template):
        return EvictionEffect.FAILS
    if kind not in JOB_KINDS or _read_annotation(template, SAFE_TO_EVICT) == "true":
        return EvictionEffect.NONE
    return EvictionEffect.RESTARTS if _is_retried(job) else EvictionEffect.FAILS


def _is_retried(job: Object) -> bool:
    if job.get("backoffLimitPerIndex", job.get("backoffLimit")) != 0:
        return True
    return any(
        rule.get("action") == "Ignore" and condition.get("type") == "DisruptionTarget"
        for rule in get_mappings(get_mapping(job, "podFailurePolicy"), "rules")
        for condition in get_mappings(rule, "onPodConditions")
    )
