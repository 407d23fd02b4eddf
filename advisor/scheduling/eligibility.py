"""Decides which nodes a pod may use, from its node selector, node affinity and tolerations."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from advisor.model.sections.infrastructure import Taint
from advisor.model.sections.shapes import LabelRequirement, PodShape
from advisor.model.vocabulary import TaintEffect
from advisor.scheduling.cluster import ZONE_LABELS, NodeTemplate


def is_eligible(shape: PodShape, template: NodeTemplate) -> bool:
    """Return whether the pods may use a node group in any of its AZs, whatever their size."""
    return bool(list_eligible_zones(shape, template))


def list_eligible_zones(shape: PodShape, template: NodeTemplate) -> tuple[str, ...]:
    """Return the AZs in which the pods may use the nodes of a node group."""
    if template.taints and (not tolerates(shape, template.taints) or is_reserved(template, shape)):
        return ()
    if (shape.gpu_memory_mib or shape.local_volume_gib) and not has_large_devices(shape, template):
        return ()
    if not shape.node_affinity:
        # The usual case, which a search asks about thousands of times.
        for requirement in shape.node_selector:
            if requirement.key in ZONE_LABELS:
                break
            if not meets(requirement, template, ""):
                return ()
        else:
            return template.zones
    return tuple(zone for zone in template.zones if selects(shape, template, zone))


def is_reserved(template: NodeTemplate, shape: PodShape) -> bool:
    """Return whether a PreferNoSchedule taint keeps the nodes for pods with local volumes.

    Those pods can use no other node, so they are assumed to preempt any that take their space.
    """
    if not template.hosts_local_volumes or shape.local_volumes or shape.kind == "DaemonSet":
        return False
    return is_discouraged(shape, template)


def has_large_devices(shape: PodShape, template: NodeTemplate) -> bool:
    """Return whether each GPU and each local disk of a node is large enough for the pods."""
    return (
        shape.gpu_memory_mib <= template.gpu_memory_mib
        and shape.local_volume_gib <= template.local_disk_gib
    )


def tolerates(shape: PodShape, taints: Iterable[Taint]) -> bool:
    """Return whether the pods tolerate every taint that would keep them off a node."""
    return all(
        taint.effect == TaintEffect.PREFER_NO_SCHEDULE or _tolerates_taint(shape, taint)
        for taint in taints
    )


def is_discouraged(shape: PodShape, template: NodeTemplate) -> bool:
    """Return whether a PreferNoSchedule taint makes the pods prefer other nodes."""
    return any(
        taint.effect == TaintEffect.PREFER_NO_SCHEDULE and not _tolerates_taint(shape, taint)
        for taint in template.taints
    )


def _tolerates_taint(shape: PodShape, taint: Taint) -> bool:
    return any(
        each.key in (None, taint.key)
        and each.value in (None, taint.value)
        and each.effect in (None, taint.effect)
        for each in shape.tolerations
    )


def selects(shape: PodShape, template: NodeTemplate, zone: str) -> bool:
    """Return whether the pods' node selector and node affinity match a node."""
    if not shape.node_selector and not shape.node_affinity:
        return True
    return all(meets(each, template, zone) for each in shape.node_selector) and (
        not shape.node_affinity
        or any(
            all(meets(each, template, zone) for each in term.requirements)
            for term in shape.node_affinity
        )
    )


def meets(requirement: LabelRequirement, template: NodeTemplate, zone: str) -> bool:
    """Return whether a node can meet a requirement. A label of unknown value meets every one."""
    values = (zone,) if requirement.key in ZONE_LABELS else template.labels.get(requirement.key)
    if values is None:
        return requirement.operator in ("NotIn", "DoesNotExist")
    return not values or any(value_meets(requirement, value) for value in values)


def value_meets(requirement: LabelRequirement, value: str) -> bool:
    """Return whether a label that is set to ``value`` meets a requirement."""
    match requirement.operator:
        case "In":
            return value in requirement.values
        case "NotIn":
            return value not in requirement.values
        case "Gt" | "Lt":
            bound = "".join(requirement.values[:1])
            if not (value.isdecimal() and bound.isdecimal()):
                return False
            difference = int(value) - int(bound)
            return difference > 0 if requirement.operator == "Gt" else difference < 0
    return requirement.operator == "Exists"


def iter_label_requirements(shape: PodShape) -> Iterator[LabelRequirement]:
    """Yield every requirement of the pods' node selector and node affinity."""
    yield from shape.node_selector
    for term in shape.node_affinity:
        yield from term.requirements
