"""Classify how changes are applied to a running cluster, and filter out unsupported ones."""

from __future__ import annotations

import re
from collections.abc import Mapping
from enum import StrEnum
from typing import Any, Final

from advisor.catalog.support import next_minor_version, parse_major_minor
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.vocabulary import Cni, EksAuthMode, PoolKind, Tool

MULTIPLE_UPGRADES_REASON: Final = "consecutive minor version upgrades"
"""Marks the reason for skipping a fix that needs more than one Kubernetes upgrade."""
AUTH_MODE: Final = "identity.eks_auth_mode"
AUTH_MODE_MIGRATION_REASON: Final = (
    "the authentication mode must change to API_AND_CONFIG_MAP first; apply that change, create an "
    "access entry for each entry of the aws-auth ConfigMap, and then switch to API"
)

_NODE_GROUP_FIELD_PATH: Final = re.compile(r"nodes\.pools\[([^\]]+)\]\.?(\w*)")
_IN_PLACE_NODE_GROUP_FIELDS: Final = frozenset(
    {"min", "desired", "max", "labels", "taints", "rollout", "az_rebalance", "warm_pool",
     "auto_repair", "purchase", "placeholder_pods"}
)  # fmt: skip
_ROLLING_UPDATE_SECTIONS: Final = (
    "kubernetes.", "control_plane.", "etcd.", "identity.", "security.", "network.", "nodes.",
)  # fmt: skip
"""Sections that kops writes to the instances, so a change requires a rolling update."""
_ETCD_VOLUME_PREFIX: Final = "etcd.volume."
_IN_PLACE_FIELDS: Final = frozenset({"network.flow_logs", "security.secrets_delivery"})
"""VPC and in-cluster settings that do not affect instances."""


_CIDR_FIELDS: Final = frozenset(
    {"network.vpc_cidr", "network.pod_cidr", "network.service_cidr", "network.non_masquerade_cidr"}
)
"""The CIDRs of pods, Services and nodes, which cannot change without losing their addresses."""


class UpdateBehavior(StrEnum):
    """How a tool applies a change to a running cluster."""

    IN_PLACE = "in place"
    ROLLS = "rolls the machines"
    NEW_GROUP = "needs a new group of machines beside the old one"
    NEW_CLUSTER = "needs a new cluster"


def get_update_behavior(design: Design, path: str) -> UpdateBehavior:
    """Return how the design's tool applies a change of the field at ``path``."""
    from advisor import decisions  # slow to import, and `check` needs only the restrictions

    if path == "network.cni" and design.network.cni == Cni.KUBENET:
        return UpdateBehavior.ROLLS  # the only CNI that supports migration to another
    if path.startswith(_ETCD_VOLUME_PREFIX) and design.provisioner.tool == Tool.CAPA:
        return (
            UpdateBehavior.ROLLS
        )  # each new instance gets a new volume, and etcd replicates to it
    decision = decisions.find_decision_by_path(path)
    if path in _CIDR_FIELDS or (decision is not None and decision.one_way):
        return UpdateBehavior.NEW_CLUSTER
    if found := _NODE_GROUP_FIELD_PATH.match(path):
        return _get_node_group_update_behavior(design, found[1], found[2])
    if design.control_plane.managed or path in _IN_PLACE_FIELDS:
        return UpdateBehavior.IN_PLACE
    return (
        UpdateBehavior.ROLLS
        if path.startswith(_ROLLING_UPDATE_SECTIONS)
        else UpdateBehavior.IN_PLACE
    )


def get_fix_behavior(design: Design, path: str, new: Any) -> UpdateBehavior:
    """Return how a change to ``new`` is applied. EKS applies some settings in one direction."""
    is_forward = (path == "security.secrets_encryption" and new is True) or (
        path == AUTH_MODE
        and new != EksAuthMode.CONFIG_MAP
        and design.identity.eks_auth_mode != EksAuthMode.API
    )
    if is_forward and design.control_plane.managed:
        return UpdateBehavior.IN_PLACE
    return get_update_behavior(design, path)


def skips_auth_mode_migration(design: Design, changes: Mapping[str, Any]) -> bool:
    """Return whether ``changes`` would end aws-auth access before access entries can exist."""
    is_config_map = design.identity.eks_auth_mode == EksAuthMode.CONFIG_MAP
    return is_config_map and changes.get(AUTH_MODE) == EksAuthMode.API


def _get_node_group_update_behavior(design: Design, name: str, field: str) -> UpdateBehavior:
    if field in _IN_PLACE_NODE_GROUP_FIELDS:
        return UpdateBehavior.IN_PLACE
    pool = next((each for each in design.nodes.pools if each.name == name), None)
    tool = design.provisioner.tool
    managed = pool is not None and pool.kind == PoolKind.MANAGED_NODE_GROUP
    if tool == Tool.EKSCTL or managed:
        return UpdateBehavior.NEW_GROUP
    return UpdateBehavior.ROLLS


def restrict_changes_for_running_cluster(
    design: Design, changes: Mapping[str, Any]
) -> tuple[dict[str, Any], str]:
    """Return the ``changes`` that a running cluster supports, and why others were left out.

    CIDRs cannot change. The Kubernetes version and the authentication mode advance one step at a
    time. A node group with a custom AMI keeps its AMI family, because changing that field does not
    change the AMI.
    """
    found = {path: value for path, value in changes.items() if path not in _CIDR_FIELDS}
    reasons = []
    if len(found) < len(changes):
        reasons.append("the CIDRs of a running cluster cannot be changed")
    if skips_auth_mode_migration(design, changes):
        found[AUTH_MODE] = EksAuthMode.API_AND_CONFIG_MAP.value
        reasons.append(AUTH_MODE_MIGRATION_REASON)
    wanted, now = found.get("kubernetes.version"), design.kubernetes.version
    if wanted is not None and parse_major_minor(wanted) > parse_major_minor(
        next_minor_version(now)
    ):
        found["kubernetes.version"] = next_minor_version(now)
        steps = parse_major_minor(wanted)[1] - parse_major_minor(now)[1]
        reasons.append(
            f"Kubernetes {wanted} requires {steps} {MULTIPLE_UPGRADES_REASON}; plan them with "
            f"k8s-advisor upgrade"
        )
    for path, family in changes.items():
        place = _NODE_GROUP_FIELD_PATH.match(path)
        if place is None or place[2] != "image_family":
            continue
        image = paths.get(design, f"nodes.pools[{place[1]}].custom_image")
        if image and f"nodes.pools[{place[1]}].custom_image" not in changes:
            pool = f"nodes.pools[{place[1]}]."
            found = {each: value for each, value in found.items() if not each.startswith(pool)}
            reasons.append(
                f"the file pins the AMI {image}; replace it with an AMI based on {family}"
            )
    return found, "; ".join(dict.fromkeys(reasons))
