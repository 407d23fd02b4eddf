"""Turns the needs that describe single pods into pod shapes, and tests the hardware among them.

Sizing and the scenarios look for pods only among the workload's shapes.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Final

from pydantic import ValidationError

from advisor.decisions.decision import DependentFieldsBuilder, Value
from advisor.decisions.needs.need import Outcome, PlanFacts
from advisor.decisions.patches.dependent_changes import Patch
from advisor.model.design import Design, Goals
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.shapes import (
    DISK_PODS,
    GPU_PODS,
    STATED_PODS,
    LabelRequirement,
    PodShape,
    Toleration,
    build_largest_pod_shape,
)
from advisor.model.vocabulary import InstanceStore, PoolKind

MOST_PODS: Final = 5_000
_ON_INSTANCE_STORE: Final = LabelRequirement(key="instance-store", values=("nvme",))
"""Without a selector, a small request would also fit on the root volume of any node."""
_GOALS: Final = (
    "largest_pod_vcpus", "largest_pod_gib", "gpus", "gpu_memory_gib", "local_disk_gib",
    "local_disk_pods", "gpus_per_pod",
)  # fmt: skip
STATED_POD_FIELDS: Final = tuple(f"goals.{name}" for name in _GOALS)


def follow(goal: str) -> DependentFieldsBuilder:
    """Return the function that makes the pod shapes follow an answer to one of the goals."""

    def build_patch(design: Design, value: Value, _: NodePool | None) -> Patch:
        goals = design.goals
        with suppress(ValidationError):  # the design reports an invalid answer
            goals = Goals.model_validate({**dict(goals), goal: value})
        loaded = (shape for shape in design.workload.shapes if shape.name not in STATED_PODS)
        return {"workload.shapes": [*loaded, *_iter_stated_shapes(goals)]}

    return build_patch


def _iter_stated_shapes(goals: Goals) -> Iterator[PodShape]:
    if goals.largest_pod_vcpus or goals.largest_pod_gib:
        yield build_largest_pod_shape(goals.largest_pod_vcpus or 0, goals.largest_pod_gib or 0)
    if goals.gpus or goals.gpu_memory_gib or goals.gpus_per_pod:
        each = goals.gpus_per_pod or 1
        pods = math.ceil((goals.gpus or 1) / each)
        yield _build_gpu_shape(pods, goals.gpu_memory_gib or 0, each)
    if goals.local_disk_gib:
        shape = _build_disk_shape(goals.local_disk_pods or 1, goals.local_disk_gib)
        yield shape.model_copy(update={"node_selector": (_ON_INSTANCE_STORE,)})


def _build_gpu_shape(count: int, memory_gib: float, gpus: int = 1) -> PodShape:
    return PodShape(
        name=GPU_PODS,
        replicas=count,
        gpus=gpus,
        gpu_memory_mib=int(memory_gib * 1024),  # as EC2 rounds, so that 24G selects a 24 GB GPU
        # NVIDIA's device plugin suggests this taint, and an added GPU node group has it.
        tolerations=(Toleration(key="nvidia.com/gpu"),),
    )


def _build_disk_shape(count: int, gib: float) -> PodShape:
    return PodShape(
        name=DISK_PODS,
        replicas=count,
        peak_replicas=count,
        ephemeral_mib=math.ceil(gib * 1024),
        scratch_disk=True,
    )


def check_gpus(_: int, __: Design, facts: PlanFacts) -> Outcome:
    """Check that a node group has NVIDIA GPUs. The rules on capacity count them."""
    hosts = facts.list_hosts(_build_gpu_shape(1, 0))
    return _build_outcome("GPUs", hosts, "no usable node has an NVIDIA GPU")


def check_gpu_memory(gib: float, _: Design, facts: PlanFacts) -> Outcome:
    """Check that a node group has GPUs with enough memory."""
    hosts = facts.list_hosts(_build_gpu_shape(1, gib))
    return _build_outcome("GPU memory", hosts, f"no usable node has a GPU with {gib:g} GiB")


def check_gpus_per_pod(gpus: int, _: Design, facts: PlanFacts) -> Outcome:
    """Check that one node has that many GPUs."""
    hosts = facts.list_hosts(_build_gpu_shape(1, 0, gpus))
    return _build_outcome("GPUs per pod", hosts, f"no usable node has {gpus} GPUs")


def check_local_disk(gib: float, _: Design, facts: PlanFacts) -> Outcome:
    """Check that a node group offers that much ephemeral storage on instance store."""
    hosts = facts.list_hosts(_build_disk_shape(1, gib))
    if hosts is not None:
        hosts = [pool for pool in hosts if _has_scratch_disks(pool, facts)]
    return _build_outcome("Local disk", hosts, f"no usable node has {gib:g} GiB of NVMe as RAID0")


def _has_scratch_disks(pool: NodePool, facts: PlanFacts) -> bool:
    is_raid0 = pool.instance_store is InstanceStore.RAID0 or pool.kind == PoolKind.AUTO_MODE
    kinds = map(facts.catalog.require_instance_type, pool.instance_types)
    return is_raid0 and all(kind.nvme_gb for kind in kinds)


def _build_outcome(title: str, hosts: Sequence[NodePool] | None, cause: str) -> Outcome:
    if hosts is None:
        return Outcome(title, None)
    return Outcome(title, True) if hosts else Outcome(title, False, cause)
