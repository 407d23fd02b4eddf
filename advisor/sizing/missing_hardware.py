"""Names the hardware that no instance type of a Region has, and the type that comes nearest."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from typing import Final, NamedTuple

from advisor.catalog import Catalog, InstanceType
from advisor.catalog.instance_types import list_priced_types
from advisor.model.sections.shapes import LabelRequirement, PodShape
from advisor.model.text import printable
from advisor.model.vocabulary import NODE_POOL_KINDS, InstanceStore, PoolKind
from advisor.plan.nodes.gpu_labels import GPU_MEMORY_LABEL, GPU_PRODUCT_LABELS
from advisor.plan.nodes.instance_store import measure_local_disk_gib
from advisor.plan.nodes.type_labels import (
    find_label_owner,
    find_type_label,
    get_instance_attribute,
    type_meets,
)
from advisor.plan.placement.pending_reasons import format_requirement
from advisor.sizing.pod_groups import NodeNeeds, is_positive
from advisor.sizing.unschedulable import MAX_REASON, UnschedulableWorkloadError

_OWNERS: Final = {PoolKind.KARPENTER: "Karpenter", PoolKind.AUTO_MODE: "EKS Auto Mode"}
_FAR: Final = 2.0
"""The distance of a type that lacks a label. That of a type with another value is at most 1."""


class _Condition(NamedTuple):
    """One thing that pods ask of their instance type."""

    text: str
    measure_distance: Callable[[InstanceType], float]
    """Returns 0 for a type that meets the condition."""
    describe: Callable[[InstanceType], str]


def explain_unsuitable_group(needs: NodeNeeds, kind: PoolKind) -> tuple[str, str] | None:
    """Return why this kind of node group cannot meet ``needs``, and a hint; None if it can."""
    has_volumes = needs.instance_store is InstanceStore.VOLUMES
    if has_volumes and needs.spot:
        reason = "it selects Spot Instances, and an interruption would erase its local volumes"
        return reason, "Remove the capacity type from its node selector."
    if has_volumes and kind in NODE_POOL_KINDS:
        reason = f"it needs local PersistentVolumes, which {_OWNERS[kind]} erases with each node"
        return reason, "Use managed node groups, with Cluster Autoscaler or Karpenter."
    for each in filter(is_positive, needs.instance_requirements):
        owner = find_label_owner(each.key)
        if owner is None or owner == kind:
            continue
        reason = f"it selects {each.key}, which only nodes of {_OWNERS[owner]} have"
        hint = "Select the nodes by node.kubernetes.io/instance-type"
        if has_volumes:
            return f"{reason}, but its local volumes need a node group", f"{hint}."
        return reason, f"{hint}, or use {_OWNERS[owner]}."
    return None


def explain_missing_hardware(
    shape: PodShape, needs: NodeNeeds, region: str, catalog: Catalog
) -> UnschedulableWorkloadError | None:
    """Return the error for pods whose hardware no type in the Region has; None if one has it."""
    conditions = list(_iter_conditions(shape, needs, catalog))

    def measure(kind: InstanceType) -> tuple[int, float]:
        distances = [each.measure_distance(kind) for each in conditions]
        return sum(map(bool, distances)), sum(distances)

    nearest = min(list_priced_types(region, catalog), key=measure, default=None)
    unmet = [each for each in conditions if nearest and each.measure_distance(nearest)]
    if nearest is None or not unmet:
        return None
    wanted = printable(" and ".join(each.text for each in conditions), MAX_REASON)
    found = printable(" and ".join(each.describe(nearest) for each in unmet), MAX_REASON)
    reason = f"no instance type in {region} has {wanted}; the nearest is {nearest.name}, with "
    hint = "Ask for other hardware, or choose another Region."
    if any(r.key == GPU_MEMORY_LABEL and r.operator == "In" for r in needs.instance_requirements):
        hint = (
            "A node selector matches only the exact size. For a minimum, use node affinity on "
            f"{GPU_MEMORY_LABEL} with operator Gt and a value in MiB."
        )
    return UnschedulableWorkloadError(shape, reason + found, hint)


def _iter_conditions(shape: PodShape, needs: NodeNeeds, catalog: Catalog) -> Iterator[_Condition]:
    for each in needs.instance_requirements:
        named_mib = _find_named_gpu_memory(each, catalog)
        measure = partial(_measure_label, each, gpu_memory_mib=named_mib)
        describe = partial(_describe_label, each.key)
        yield _Condition(format_requirement(each), measure, describe)
    if shape.gpu_memory_mib:
        yield _require_amount(
            "{:g} GiB of memory on each GPU",
            shape.gpu_memory_mib / 1024,
            lambda kind: kind.gpu_memory_mib / 1024,
        )
    if shape.gpus:
        yield _require_amount("{:g} x NVIDIA GPU", shape.gpus, lambda kind: kind.nvidia_gpus)
    if shape.local_volumes:
        yield _require_amount("{:g} x NVMe disk", shape.local_volumes, lambda k: k.nvme_disks)
    if shape.local_volume_gib:
        text = "{:g} GiB on each NVMe disk"
        yield _require_amount(text, shape.local_volume_gib, measure_local_disk_gib)


def _require_amount(text: str, least: float, get: Callable[[InstanceType], float]) -> _Condition:
    return _Condition(
        text.format(round(least, 1)),
        lambda kind: max(0, 1 - get(kind) / least),
        lambda kind: text.format(round(get(kind), 1)),
    )


def _find_named_gpu_memory(requirement: LabelRequirement, catalog: Catalog) -> int:
    """Return the least memory, in MiB, of the GPU models that a requirement names; 0 for none."""
    key = requirement.key
    if key not in GPU_PRODUCT_LABELS and get_instance_attribute(key) != "gpu-name":
        return 0
    kinds = map(catalog.require_instance_type, catalog.instance_type_names())
    named = (kind for kind in kinds if type_meets(requirement, kind))
    return min(filter(None, (kind.gpu_memory_mib for kind in named)), default=0)


def _measure_label(
    requirement: LabelRequirement, kind: InstanceType, gpu_memory_mib: int = 0
) -> float:
    if type_meets(requirement, kind):
        return 0
    own = find_type_label(requirement.key, kind)
    if not own:
        return _FAR
    if gpu_memory_mib:  # the name of a GPU says little about what can replace it
        distances = [_measure_substitute(kind.gpu_memory_mib, gpu_memory_mib)]
    else:
        distances = [
            _measure_difference(own[0], v, requirement.operator) for v in requirement.values
        ]
    # A value on an exclusive bound is as near as can be, but does not meet it.
    return max(1e-9, min(distances, default=1))


def _measure_difference(own: str, wanted: str, operator: str) -> float:
    if not (own.isdecimal() and wanted.isdecimal()):
        from difflib import SequenceMatcher  # needed only for errors

        return 1 - SequenceMatcher(None, own.lower(), wanted.lower()).ratio()
    measure = _measure_substitute if operator == "In" else _measure_gap
    return measure(int(own), int(wanted))


def _measure_substitute(own: int, wanted: int) -> float:
    """Any larger amount is nearer than a smaller one, which would not hold the pods."""
    return (_measure_gap(own, wanted) + (own < wanted)) / 2


def _measure_gap(own: int, wanted: int) -> float:
    return abs(own - wanted) / max(own, wanted, 1)


def _describe_label(key: str, kind: InstanceType) -> str:
    own = find_type_label(key, kind)
    return f"{key}={own[0]}" if own else f"no {key}"
