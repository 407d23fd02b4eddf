"""Predicts the labels of a node group's nodes, for matching node selectors and affinities."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.catalog.limits import InstanceType
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NODE_POOL_KINDS, ImageFamily, OperatingSystem, PoolKind
from advisor.plan.facts import detect_platform
from advisor.plan.nodes.gpu_labels import (
    GPU_LABEL_PREFIXES,
)
from advisor.plan.nodes.type_labels import UNKNOWN, LabelValues, find_label_owner, find_type_label

WELL_KNOWN_DOMAINS: Final = ("kubernetes.io", "k8s.io", "k8s.aws", "karpenter.sh", "amazonaws.com")
"""The domains of the labels that Kubernetes, AWS and Karpenter set."""
_RUN_TIME_LABELS: Final = (
    "kubernetes.io/hostname",
    "topology.k8s.aws/",
    "feature.node.kubernetes.io/",
    "node.kubernetes.io/windows-build",
    "alpha.eksctl.io/",
)
"""Prefixes of the labels whose values only a running node knows."""


def find_label_values(
    key: str, pool: NodePool, instance_types: Sequence[InstanceType], design: Design
) -> LabelValues | None:
    """Return the values that a label can have on the nodes of ``pool``.

    None means that the nodes do not have the label, and ``UNKNOWN`` that its value is unknown.
    """
    if key in pool.labels:
        return (pool.labels[key],)
    if key.startswith(_RUN_TIME_LABELS):
        return UNKNOWN
    if key.startswith(GPU_LABEL_PREFIXES):
        # A cluster file does not show whether GPU Feature Discovery runs.
        may_have_label = is_imported(design) and any(instance.gpu for instance in instance_types)
        return UNKNOWN if may_have_label else None
    if pool.kind == find_label_owner(key):
        return _find_instance_label(key, instance_types)
    if values := _find_standard_label(key, pool, instance_types, design):
        return values
    is_custom = not key.rpartition("/")[0].endswith(WELL_KNOWN_DOMAINS)
    labels_path = f"nodes.pools[{pool.name}].labels"
    return UNKNOWN if is_custom and is_assumed(design.origin.assumed, labels_path) else None


def _find_instance_label(key: str, instance_types: Sequence[InstanceType]) -> LabelValues | None:
    """Return the values of a label that Karpenter or Auto Mode sets from the instance type."""
    values: list[str] = []
    for instance in instance_types:
        type_values = find_type_label(key, instance)
        if type_values == UNKNOWN:
            return UNKNOWN
        if type_values is not None:
            values += type_values
    return tuple(dict.fromkeys(values)) or None


def _find_standard_label(
    key: str, pool: NodePool, instance_types: Sequence[InstanceType], design: Design
) -> LabelValues:
    """Return the values of a label that Kubernetes or the platform sets; empty for any other."""
    is_windows = pool.os == OperatingSystem.WINDOWS or pool.image_family == ImageFamily.WINDOWS
    type_names = tuple(instance.name for instance in instance_types)
    architectures = [
        "arm64" if instance.arch == "arm64" else "amd64" for instance in instance_types
    ]
    labels = {
        "kubernetes.io/os": ("windows" if is_windows else "linux",),
        "kubernetes.io/arch": tuple(dict.fromkeys(architectures)),
        "node.kubernetes.io/instance-type": type_names,
        "kubernetes.io/instance-type": type_names,
        "topology.kubernetes.io/region": (design.placement.region,),
        "kubernetes.io/region": (design.placement.region,),
    }
    # Deprecated labels such as beta.kubernetes.io/os have the same values.
    values = labels.get(key.removeprefix("failure-domain.").removeprefix("beta."))
    return values or _find_provider_label(key, pool, design)


def _find_provider_label(key: str, pool: NodePool, design: Design) -> LabelValues:
    """Return the values of a label that EKS, Karpenter or kops sets; empty for any other."""
    match key:
        case "eks.amazonaws.com/nodegroup" if pool.kind == PoolKind.MANAGED_NODE_GROUP:
            return (pool.name,)
        case "eks.amazonaws.com/capacityType" if pool.kind == PoolKind.MANAGED_NODE_GROUP:
            return _list_capacity_types(pool, "ON_DEMAND", "SPOT")
        case "karpenter.sh/nodepool" if pool.kind in NODE_POOL_KINDS:
            return (pool.name,)
        case "karpenter.sh/capacity-type" if pool.kind in NODE_POOL_KINDS:
            return _list_capacity_types(pool, "on-demand", "spot")
        case "eks.amazonaws.com/compute-type" if pool.kind == PoolKind.AUTO_MODE:
            return ("auto",)
        case "kops.k8s.io/instancegroup" if detect_platform(design) == "kops":
            return (pool.name,)
        case "node-role.kubernetes.io/node" if detect_platform(design) == "kops":
            return ("",)
    return ()


def _list_capacity_types(pool: NodePool, on_demand: str, spot: str) -> LabelValues:
    """Return which of the label values ``on_demand`` and ``spot`` the group's nodes can have."""
    if not pool.spot_percent:
        return (on_demand,)
    if pool.spot_percent == 100 and not pool.on_demand_base:
        return (spot,)
    return (on_demand, spot)
