"""Finds the GPU labels that a node group can declare in place of NVIDIA GPU Feature Discovery.

No export installs it, and no autoscaler would launch a node for a label that appears only after
the node has started. A node group therefore declares the label, if it is true of its GPUs.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final

from advisor.catalog.instance_labels import describe_instance_type
from advisor.catalog.limits import InstanceType
from advisor.model.sections.shapes import LabelRequirement
from advisor.model.values.labels import is_valid_label_value
from advisor.scheduling.eligibility import value_meets

GPU_LABEL_PREFIXES: Final = ("nvidia.com/", "k8s.amazonaws.com/accelerator")
GPU_PRODUCT_LABELS: Final = ("nvidia.com/gpu.product", "k8s.amazonaws.com/accelerator")
_PRESENCE_LABELS: Final = ("nvidia.com/gpu.present", "nvidia.com/gpu")
_COUNT_LABEL: Final = "nvidia.com/gpu.count"
GPU_MEMORY_LABEL: Final = "nvidia.com/gpu.memory"
DECLARABLE_GPU_LABELS: Final = (
    *GPU_PRODUCT_LABELS,
    *_PRESENCE_LABELS,
    _COUNT_LABEL,
    GPU_MEMORY_LABEL,
)

_OTHER_PRODUCTS: Final = frozenset({"mig", "shared", "pcie", "nvl"})
"""Words for a partitioned or time-sliced GPU, and for cards that EC2 does not have."""
_DRIVER_MEMORY_MIB: Final = {
    "NVIDIA T4": "15360",
    "NVIDIA A10G": "23028",
    "NVIDIA L4": "23034",
    "NVIDIA L40S": "46068",
    "NVIDIA H100": "81559",
    "NVIDIA H200": "143771",
}
"""What nvidia-smi reports where EC2 states another size (modal-labs/modal-client#2797, 2025-01,
and published nvidia-smi output for the H200)."""


def declare_gpu_labels(
    requirements: Sequence[LabelRequirement], kind: InstanceType
) -> dict[str, str]:
    """Return the GPU labels that nodes of ``kind`` must declare to meet the requirements."""
    return {
        each.key: value
        for each in requirements
        if each.key in DECLARABLE_GPU_LABELS and (value := choose_gpu_label(each, kind))
    }


def choose_gpu_label(requirement: LabelRequirement, kind: InstanceType) -> str | None:
    """Return a value that is true of ``kind`` and meets the requirement, or None."""
    key = requirement.key
    named = [value for value in requirement.values if is_true_of(key, value, kind)]
    if requirement.operator == "NotIn" and named:
        return None
    values = filter(None, (*named, describe_gpu(key, kind)))
    return next((value for value in values if value_meets(requirement, value)), None)


def is_true_of(key: str, value: str, kind: InstanceType) -> bool:
    """Return whether a GPU label describes the GPUs of ``kind``."""
    own = describe_gpu(key, kind)
    if own is None or not is_valid_label_value(value):
        return False
    if key in GPU_PRODUCT_LABELS:
        return _names_product(value, kind)
    if key == GPU_MEMORY_LABEL:
        return value in (own, _DRIVER_MEMORY_MIB.get(kind.accelerator_name))
    return value == own


def describe_gpu(key: str, kind: InstanceType) -> str | None:
    """Return the value of a GPU label as EC2 describes the type; None without a whole GPU."""
    if not kind.nvidia_gpus:
        return None
    values = {
        **dict.fromkeys(GPU_PRODUCT_LABELS, kind.accelerator_name.replace(" ", "-")),
        **dict.fromkeys(_PRESENCE_LABELS, "true"),
        _COUNT_LABEL: str(kind.nvidia_gpus),
        GPU_MEMORY_LABEL: str(kind.gpu_memory_mib) if kind.gpu_memory_mib else None,
    }
    return values.get(key)


def _names_product(product: str, kind: InstanceType) -> bool:
    """The driver's name, such as NVIDIA-A100-SXM4-80GB, has more words than that of EC2."""
    words = set(product.lower().split("-"))
    model = describe_instance_type(kind)["gpu-name"] or ""
    sizes_gib = {int(word[:-2]) for word in words if re.fullmatch("[0-9]+gb", word)}
    return (
        words.issuperset(model.split("-"))
        and words.isdisjoint(_OTHER_PRODUCTS)
        and sizes_gib <= {round(kind.gpu_memory_mib / 1024)}
    )
