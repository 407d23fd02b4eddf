"""Derives the labels that the nodes of a node group have."""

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
    key: str, pool: NodePool, kinds: Sequence[InstanceType], design: Design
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
        return UNKNOWN if is_imported(design) and any(kind.gpu for kind in kinds) else None
    if pool.kind == find_label_owner(key):
        return _find_instance_label(key, kinds)
    if found := _find_standard_label(key, pool, kinds, design):
        return found
    is_custom = not key.rpartition("/")[0].endswith(WELL_KNOWN_DOMAINS)
    where = f"nodes.pools[{pool.name}].labels"
    return UNKNOWN if is_custom and is_assumed(design.origin.assumed, where) else None


def _find_instance_label(key: str, kinds: Sequence[InstanceType]) -> LabelValues | None:
    found = [values for kind in kinds if (values := find_type_label(key, kind)) is not None]
    if UNKNOWN in found:
        return UNKNOWN
    return tuple(dict.fromkeys(value for (value,) in found)) or None


def _find_standard_label(
    key: str, pool: NodePool, kinds: Sequence[InstanceType], design: Design
) -> LabelValues:
    windows = pool.os == OperatingSystem.WINDOWS or pool.image_family == ImageFamily.WINDOWS
    types = tuple(kind.name for kind in kinds)
    labels = {
        "kubernetes.io/os": ("windows" if windows else "linux",),
        "kubernetes.io/arch": tuple({"arm64" if k.arch == "arm64" else "amd64": 0 for k in kinds}),
        "node.kubernetes.io/instance-type": types,
        "kubernetes.io/instance-type": types,
        "topology.kubernetes.io/region": (design.placement.region,),
        "kubernetes.io/region": (design.placement.region,),
    }
    # Deprecated labels such as beta.kubernetes.io/os have the same values.
    found = labels.get(key.removeprefix("failure-domain.").removeprefix("beta."))
    return found or _find_provider_label(key, pool, design)


def _find_provider_label(key: str, pool: NodePool, design: Design) -> LabelValues:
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
    if not pool.spot_percent:
        return (on_demand,)
    return (spot,) if pool.spot_percent == 100 and not pool.on_demand_base else (on_demand, spot)
