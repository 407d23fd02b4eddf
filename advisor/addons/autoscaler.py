"""Derives the settings of Cluster Autoscaler, for every export and for the failure scenarios.

Sources, read 2027-01-03: processors/nodegroupset, clusterstate and simulator/drainability of
Cluster Autoscaler 1.36.0, and ClusterAutoscalerConfig of kops 1.36.2.
"""

from __future__ import annotations

import math
import re
from collections import Counter
from dataclasses import dataclass
from typing import Final

from advisor.addons.capacity import list_instance_pools
from advisor.addons.target import Distribution, Target
from advisor.model.design import Design, is_imported
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.queries.workload_kinds import may_keep_data_on_nodes
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    ImageFamily,
    InstanceStore,
    LocalStorageEviction,
    NodeAutoscaler,
    OperatingSystem,
    PoolKind,
)

DEFAULT_UNREADY_PERCENT: Final = 45
DEFAULT_PROVISION_MINUTES: Final = 15
ALLOWED_UNREADY_NODES: Final = 3
"""This many nodes may be unready, whatever their share."""

_UNREADY_PERCENT_RANGE: Final = (75, 95)
"""One of two AZs with an extra node in each group stays below the first. At 100, the groups of a
failed AZ would count as healthy."""
_SHORT_PROVISION_MINUTES: Final = 10
"""Twice the 5 minutes that a Linux node takes at most. A node that needs longer is terminated."""
_SLOW_TYPE: Final = re.compile(r"(p|g|gr|inf|trn|dl|vt|f)\d|.*\.metal")
_LABELS_OF_ONE_GROUP: Final = (
    "eks.amazonaws.com/sourceLaunchTemplateId",
    "eks.amazonaws.com/sourceLaunchTemplateVersion",
    "eks.amazonaws.com/nodegroup-image",
)


@dataclass(frozen=True, slots=True)
class AutoscalerSettings:
    """How Cluster Autoscaler is configured."""

    balances_by_label: bool
    """Whether ``GROUP_LABEL`` alone says which groups are similar. Otherwise, the resources and all
    labels of their nodes must match, apart from ``ignored_labels``."""
    ignored_labels: tuple[str, ...]
    max_unready_percent: int
    """The share of unready nodes above which it does nothing."""
    provision_minutes: int
    """How long it waits for a node before it tries another group."""
    evicts_local_storage: bool


def derive_autoscaler_settings(design: Design, target: Target) -> AutoscalerSettings:
    """Return the settings that an export gives the autoscaler. Those of the design prevail."""
    stated = design.autoscaling.cluster_autoscaler
    is_kops, is_eks = (target.distribution is d for d in (Distribution.KOPS, Distribution.EKS))
    # kops has no field for the labels or for the share of unready nodes.
    # An older cluster may have groups from outside the design, which a label would stop balancing.
    by_label = not is_kops and target.has_group_labels and stated.groups_without_labels == ()
    percent = stated.max_unready_percent or _choose_unready_percent(design)
    return AutoscalerSettings(
        balances_by_label=by_label,
        ignored_labels=_LABELS_OF_ONE_GROUP if is_eks and not by_label else (),
        max_unready_percent=DEFAULT_UNREADY_PERCENT if is_kops else percent,
        provision_minutes=stated.provision_minutes or _choose_provision_minutes(design, is_kops),
        evicts_local_storage=evicts_local_storage(design, on_kops=is_kops),
    )


def runs_cluster_autoscaler(design: Design) -> bool:
    """Return whether an export installs it. None does beside Auto Mode."""
    is_chosen = design.autoscaling.engine == NodeAutoscaler.CLUSTER_AUTOSCALER
    return is_chosen and not uses_auto_mode(design)


def list_scaled_pools(design: Design) -> list[NodePool]:
    """Return the node groups that have Auto Scaling groups."""
    pools = list_instance_pools(design)
    return [p for p in pools if not (p.kind == PoolKind.KARPENTER and uses_karpenter(design))]


def has_autoscaler_labels(pool: NodePool, design: Design, *, on_eks: bool = False) -> bool:
    """Return whether the nodes get the labels. An older group does only if that replaces none.

    A new group has them under any autoscaler, so that changing the autoscaler replaces no node.
    """
    older = design.autoscaling.cluster_autoscaler.groups_without_labels
    if all(each.name != pool.name for each in list_scaled_pools(design)):
        return False
    if older is not None and pool.name not in older:
        return True
    are_labels_in_user_data = (
        pool.kind == PoolKind.SELF_MANAGED
        or pool.custom_image
        or pool.image_family == ImageFamily.UBUNTU
    )
    is_installed = runs_cluster_autoscaler(design)
    return on_eks and is_installed and not are_labels_in_user_data and not is_imported(design)


def evicts_local_storage(design: Design, *, on_kops: bool) -> bool:
    """Return whether the autoscaler removes a node whose pods have emptyDir or hostPath volumes."""
    eviction = design.autoscaling.cluster_autoscaler.local_storage_eviction
    if not runs_cluster_autoscaler(design):
        return False
    if eviction is not LocalStorageEviction.IF_NEEDED:
        return eviction is LocalStorageEviction.ALWAYS
    # The Metrics Server of kops has an emptyDir, and takes no annotation and no placement.
    is_needed = on_kops and design.addons.metrics_server
    has_disks = any(pool.instance_store != InstanceStore.UNUSED for pool in design.nodes.pools)
    return is_needed and not has_disks and not may_keep_data_on_nodes(design.workload)


def _choose_unready_percent(design: Design) -> int:
    """Allow for the fullest AZ, which has more if node groups are pinned to it."""
    least, most = _UNREADY_PERCENT_RANGE
    shares = []
    for size in ("min", "desired", "max"):
        nodes = Counter[str]()
        for pool in list_scaled_pools(design):
            zones = pool.zones or design.placement.zones
            for position, zone in enumerate(zones):
                nodes[zone] += len(range(position, getattr(pool, size), len(zones)))
        if len(+nodes) > 1:
            shares.append(math.ceil(100 * max(nodes.values()) / nodes.total()))
    return min(most, max([least, *shares]))


def _choose_provision_minutes(design: Design, is_kops: bool) -> int:
    """Keep the default for nodes that start slowly, or whose AMI is unknown."""
    is_slow = any(
        pool.os != OperatingSystem.LINUX
        or pool.custom_image
        or any(map(_SLOW_TYPE.match, pool.instance_types))
        for pool in list_scaled_pools(design)
    )
    keeps_own = is_kops and is_imported(design)
    return DEFAULT_PROVISION_MINUTES if is_slow or keeps_own else _SHORT_PROVISION_MINUTES
