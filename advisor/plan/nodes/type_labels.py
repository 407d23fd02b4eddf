"""Evaluates the node labels that follow from the instance type."""

from __future__ import annotations

from functools import lru_cache
from typing import Final

from advisor.catalog.instance_labels import (
    AUTO_MODE_ATTRIBUTES,
    KARPENTER_ATTRIBUTES,
    describe_instance_type,
)
from advisor.catalog.limits import InstanceType
from advisor.model.sections.shapes import LabelRequirement
from advisor.model.vocabulary import PoolKind
from advisor.plan.nodes.gpu_labels import (
    DECLARABLE_GPU_LABELS,
    choose_gpu_label,
    describe_gpu,
)
from advisor.scheduling.eligibility import value_meets

LabelValues = tuple[str, ...]

UNKNOWN: Final[LabelValues] = ()
_PREFIXES: Final = {
    PoolKind.KARPENTER: "karpenter.k8s.aws/instance-",
    PoolKind.AUTO_MODE: "eks.amazonaws.com/instance-",
}
_TYPE_LABELS: Final = ("node.kubernetes.io/instance-type", "beta.kubernetes.io/instance-type")
ARCHITECTURE_LABELS: Final = ("kubernetes.io/arch", "beta.kubernetes.io/arch")


def find_label_owner(key: str) -> PoolKind | None:
    """Return the only kind of node group whose nodes have an ``instance-*`` label."""
    return next((kind for kind, prefix in _PREFIXES.items() if key.startswith(prefix)), None)


@lru_cache(maxsize=256)  # sizing asks about the same few labels for every instance type
def get_instance_attribute(key: str) -> str | None:
    """Return an ``instance-*`` label without its prefix, if the catalog has its values."""
    owner = find_label_owner(key)
    if owner is None:
        return None
    name = key.removeprefix(_PREFIXES[owner])
    known = KARPENTER_ATTRIBUTES if owner is PoolKind.KARPENTER else AUTO_MODE_ATTRIBUTES
    return name if name in known else None


def follows_from_type(key: str) -> bool:
    """Return whether the catalog tells a label's value for each instance type."""
    return key in _TYPE_LABELS or key in DECLARABLE_GPU_LABELS or bool(get_instance_attribute(key))


def find_type_label(key: str, kind: InstanceType) -> LabelValues | None:
    """Return the value of a label for one type: None if it lacks it, or ``UNKNOWN``."""
    if key in _TYPE_LABELS:
        return (kind.name,)
    if key in ARCHITECTURE_LABELS:
        return (kind.architecture.value,)
    if key in DECLARABLE_GPU_LABELS:
        value = describe_gpu(key, kind)
    elif (name := get_instance_attribute(key) or "") in (known := describe_instance_type(kind)):
        value = known[name]
    else:
        return UNKNOWN
    return None if value is None else (value,)


def type_meets(requirement: LabelRequirement, kind: InstanceType) -> bool | None:
    """Return whether an instance type has what a requirement asks for; None if that is unknown."""
    values = find_type_label(requirement.key, kind)
    if values is None:
        return requirement.operator in ("NotIn", "DoesNotExist")
    if requirement.key in DECLARABLE_GPU_LABELS:
        return choose_gpu_label(requirement, kind) is not None
    return value_meets(requirement, values[0]) if values else None
