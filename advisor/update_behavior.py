"""Classify how changes are applied to a running cluster, and filter out unsupported ones."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from enum import StrEnum
from typing import Any, Final, NamedTuple

from advisor.catalog.kops_settings import find_missing_kops_setting
from advisor.model import paths
from advisor.model.design import Design, is_imported
from advisor.model.vocabulary import EksAuthMode, PoolKind, Tool
from advisor.plan.layout import etcd_zones, subnets
from advisor.versions import minor_version, parse_major_minor

AUTH_MODE: Final = "identity.eks_auth_mode"
AUTH_MODE_MIGRATION_REASON: Final = (
    "the authentication mode must change to API_AND_CONFIG_MAP first; apply that change, create an "
    "access entry for each entry of the aws-auth ConfigMap, and then switch to API"
)

_NODE_GROUP_FIELD_PATH: Final = re.compile(r"nodes\.pools\[([^\]]+)\]\.?(\w*)")
_IN_PLACE_NODE_GROUP_FIELDS: Final = frozenset(
    {"min", "desired", "max", "labels", "taints", "rollout", "az_rebalance", "warm_pool",
     "auto_repair", "purchase", "placeholder_pods", "always_on", "hosts_zonal_volumes",
     "pods_need_imds", "expected_root_gib", "volumes_per_node"}
)  # fmt: skip
_ROLLING_UPDATE_SECTIONS: Final = (
    "kubernetes.", "control_plane.", "etcd.", "identity.", "security.", "network.", "nodes.",
)  # fmt: skip
"""Sections that kops writes to the instances, so a change requires a rolling update."""
_TOOLS_THAT_REPLACE_MEMBERS: Final = frozenset({Tool.CAPA, Tool.KUBEADM})
"""With these, a new control plane instance joins with an empty volume and etcd replicates to it."""
_AUTH_MODE_ORDER: Final = (EksAuthMode.CONFIG_MAP, EksAuthMode.API_AND_CONFIG_MAP, EksAuthMode.API)
_IN_PLACE_FIELDS: Final = frozenset(
    {"control_plane.purchase", "network.endpoints", "network.flow_logs", "network.nat.mode",
     "network.api_client_cidrs", "network.endpoints_exist", "security.secrets_delivery"}
)  # fmt: skip
"""Billing, VPC and in-cluster settings that do not affect instances."""
_OBSERVED_SUBNET_FIELD_PATH: Final = re.compile(r"network\.\w*subnets\[\d+\]\.(route|free_ips)")
POD_SUBNET_FIELDS: Final = (
    "network.pod_vpc_cidr",
    "network.pod_subnets",
    "network.custom_networking",
)
"""A node keeps the pod subnet and the pod limit that it started with."""

_CIDR_FIELDS: Final = frozenset(
    {"network.vpc_cidr", "network.pod_cidr", "network.service_cidr", "network.non_masquerade_cidr"}
)
"""The CIDRs of pods, Services and nodes, which cannot change without losing their addresses."""


class UpdateBehavior(StrEnum):
    """How a tool applies a change to a running cluster, least disruptive first."""

    IN_PLACE = "in place"
    ROLLS = "rolls the machines"
    NEW_GROUP = "needs a new group of machines beside the old one"
    UNKNOWN = "unknown"
    MANUAL = "manual"
    """The cluster can take the change, but no command of the tool makes it."""
    NEW_CLUSTER = "needs a new cluster"

    @property
    def replaces_nodes(self) -> bool:
        """Whether applying the change is known to terminate running instances."""
        return self in (UpdateBehavior.ROLLS, UpdateBehavior.NEW_GROUP, UpdateBehavior.NEW_CLUSTER)

    @property
    def is_never_applied(self) -> bool:
        """Whether the running cluster is known to stay as it is after the tool's commands."""
        return self in (UpdateBehavior.MANUAL, UpdateBehavior.NEW_CLUSTER)


class FieldUpdate(NamedTuple):
    """How one changed field reaches a running cluster."""

    path: str
    behavior: UpdateBehavior
    instruction: str = ""
    """What the change takes if the tool never applies it, in full sentences."""


def get_update_behavior(before: Design, after: Design, path: str) -> UpdateBehavior:
    """Return how the tool of ``before`` changes the field at ``path`` to its value in ``after``."""
    if classify := IRREVERSIBLE_FIELDS.get(path):
        return classify(before, after)
    if path == "network.subnet_layout":
        is_same = subnets(before) == subnets(after)
        return UpdateBehavior.IN_PLACE if is_same else UpdateBehavior.NEW_CLUSTER
    if _OBSERVED_SUBNET_FIELD_PATH.match(path):
        return UpdateBehavior.IN_PLACE
    if path.startswith(POD_SUBNET_FIELDS):
        return _classify_node_replacement(before)
    if match := _NODE_GROUP_FIELD_PATH.match(path):
        return _get_node_group_update_behavior(before, match[1], match[2])
    if before.control_plane.managed or path in _IN_PLACE_FIELDS:
        return UpdateBehavior.IN_PLACE
    return (
        UpdateBehavior.ROLLS
        if path.startswith(_ROLLING_UPDATE_SECTIONS)
        else UpdateBehavior.IN_PLACE
    )


def get_most_disruptive_behavior(
    before: Design, others: Iterable[Design], path: str
) -> UpdateBehavior:
    """Return the most disruptive behavior among the changes from ``before`` to ``others``."""
    behaviors = (get_update_behavior(before, after, path) for after in others)
    return max(behaviors, key=list(UpdateBehavior).index)


def _classify_fixed_field(_before: Design, _after: Design) -> UpdateBehavior:
    return UpdateBehavior.NEW_CLUSTER


def _classify_version(before: Design, after: Design) -> UpdateBehavior:
    if parse_major_minor(after.kubernetes.version) < parse_major_minor(before.kubernetes.version):
        return UpdateBehavior.NEW_CLUSTER
    return UpdateBehavior.IN_PLACE if before.control_plane.managed else UpdateBehavior.ROLLS


def _classify_zones(before: Design, after: Design) -> UpdateBehavior:
    if not before.control_plane.managed:
        return _classify_member_zones(before, after)
    # The subnets of an EKS control plane stay in the AZs that it was created with.
    is_subset = set(after.placement.zones) <= set(before.placement.zones)
    return _classify_node_replacement(before) if is_subset else UpdateBehavior.NEW_CLUSTER


def _classify_member_zones(before: Design, after: Design) -> UpdateBehavior:
    """Members can be added. They move only if the tool gives each new instance a new volume."""
    keeps_members = Counter(etcd_zones(before)) <= Counter(etcd_zones(after))
    if keeps_members or before.provisioner.tool in _TOOLS_THAT_REPLACE_MEMBERS:
        return UpdateBehavior.ROLLS
    return UpdateBehavior.NEW_CLUSTER


def _classify_etcd_encryption(before: Design, _after: Design) -> UpdateBehavior:
    if before.provisioner.tool in _TOOLS_THAT_REPLACE_MEMBERS:
        return UpdateBehavior.ROLLS
    return UpdateBehavior.NEW_CLUSTER


def _classify_node_subnets(before: Design, _after: Design) -> UpdateBehavior:
    if before.provisioner.tool == Tool.KOPS:  # this is the topology of the whole cluster
        return UpdateBehavior.NEW_CLUSTER
    return _classify_node_replacement(before)


def _classify_node_replacement(design: Design) -> UpdateBehavior:
    behaviors = {
        _get_node_group_update_behavior(design, pool.name, "zones") for pool in design.nodes.pools
    }
    is_replaced = UpdateBehavior.NEW_GROUP in behaviors
    return UpdateBehavior.NEW_GROUP if is_replaced else UpdateBehavior.ROLLS


def _classify_cni(before: Design, _after: Design) -> UpdateBehavior:
    # The switch is possible by replacing every node. ONE-004 warns that it interrupts pod traffic.
    return _classify_node_replacement(before)


def _classify_auth_mode(before: Design, after: Design) -> UpdateBehavior:
    old, new = (_AUTH_MODE_ORDER.index(d.identity.eks_auth_mode) for d in (before, after))
    return UpdateBehavior.NEW_CLUSTER if new < old else UpdateBehavior.IN_PLACE


def _classify_secrets_encryption(before: Design, after: Design) -> UpdateBehavior:
    if not before.control_plane.managed:
        return UpdateBehavior.ROLLS  # the API servers restart with another provider list
    old, new = before.security, after.security
    is_removed = old.secrets_encryption and not new.secrets_encryption
    is_replaced = old.kms_key is not None and old.kms_key != new.kms_key
    return UpdateBehavior.NEW_CLUSTER if is_removed or is_replaced else UpdateBehavior.IN_PLACE


IRREVERSIBLE_FIELDS: Final[Mapping[str, Callable[[Design, Design], UpdateBehavior]]] = {
    **dict.fromkeys(_CIDR_FIELDS, _classify_fixed_field),
    "placement.region": _classify_fixed_field,
    "control_plane.managed": _classify_fixed_field,
    "etcd.topology": _classify_fixed_field,
    "network.vpc_id": _classify_fixed_field,
    "network.ip_family": _classify_fixed_field,
    "kubernetes.version": _classify_version,
    "placement.zones": _classify_zones,
    "control_plane.zones": _classify_member_zones,
    "etcd.zones": _classify_member_zones,
    "etcd.volume.encrypted": _classify_etcd_encryption,
    "network.node_subnets": _classify_node_subnets,
    "network.cni": _classify_cni,
    AUTH_MODE: _classify_auth_mode,
    "security.secrets_encryption": _classify_secrets_encryption,
    "security.kms_key": _classify_secrets_encryption,
}
"""The fields of the irreversible decisions. Most restrict only one direction or one platform."""


def is_irreversible(design: Design, path: str) -> bool:
    """Return whether the platform of ``design`` restricts later changes of a field."""
    tool = design.provisioner.tool
    if path in ("security.secrets_encryption", "security.kms_key"):
        return design.control_plane.managed
    if path == "network.node_subnets":
        return tool == Tool.KOPS
    if path in ("placement.zones", "control_plane.zones", "etcd.zones", "etcd.volume.encrypted"):
        return design.control_plane.managed or tool not in _TOOLS_THAT_REPLACE_MEMBERS
    return path in IRREVERSIBLE_FIELDS


def skips_auth_mode_migration(design: Design, changes: Mapping[str, Any]) -> bool:
    """Return whether ``changes`` would end aws-auth access before access entries can exist."""
    is_config_map = design.identity.eks_auth_mode == EksAuthMode.CONFIG_MAP
    return is_config_map and changes.get(AUTH_MODE) == EksAuthMode.API


def _get_node_group_update_behavior(design: Design, name: str, field: str) -> UpdateBehavior:
    pool = next((pool for pool in design.nodes.pools if pool.name == name), None)
    tool = design.provisioner.tool
    managed = pool is not None and pool.kind == PoolKind.MANAGED_NODE_GROUP
    # eksctl never updates an Auto Scaling group, except for its size.
    fixed = ["warm_pool", *(() if managed else ("labels", "taints"))]
    if not is_imported(design):  # the edit of an imported file comes with an AWS CLI command
        fixed.append("az_rebalance")
    if field in _IN_PLACE_NODE_GROUP_FIELDS and not (tool == Tool.EKSCTL and field in fixed):
        return UpdateBehavior.IN_PLACE
    if tool == Tool.EKSCTL or managed:
        return UpdateBehavior.NEW_GROUP
    return UpdateBehavior.ROLLS


def restrict_changes_for_running_cluster(
    design: Design, changes: Mapping[str, Any]
) -> tuple[dict[str, Any], str]:
    """Return the ``changes`` that a running cluster supports, and why others were left out.

    CIDRs cannot change. The authentication mode advances one step at a time.
    A node group with a custom AMI keeps its AMI family, because changing that field does not
    change the AMI. An old kops cluster gets no change that its release has no setting for.
    """
    if too_new := explain_missing_kops_setting(design, changes):
        return {}, too_new
    found = {path: value for path, value in changes.items() if path not in _CIDR_FIELDS}
    reasons = []
    if len(found) < len(changes):
        reasons.append("the CIDRs of a running cluster cannot be changed")
    if skips_auth_mode_migration(design, changes):
        found[AUTH_MODE] = EksAuthMode.API_AND_CONFIG_MAP.value
        reasons.append(AUTH_MODE_MIGRATION_REASON)
    for path, family in changes.items():
        place = _NODE_GROUP_FIELD_PATH.match(path)
        if place and place[2] == "az_rebalance" and _eks_hides_auto_scaling_group(design, place[1]):
            found.pop(path, None)
            reasons.append(f"EKS manages the Auto Scaling group of {place[1]}")
        if place is None or place[2] != "image_family":
            continue
        image = paths.get(design, f"nodes.pools[{place[1]}].custom_image")
        if image and f"nodes.pools[{place[1]}].custom_image" not in changes:
            pool = f"nodes.pools[{place[1]}]."
            found = {each: value for each, value in found.items() if not each.startswith(pool)}
            reasons.append(
                f"the file pins the AMI {image} for {place[1]}; replace it with an AMI based on "
                f"{family}"
            )
    return found, "; ".join(dict.fromkeys(reasons))


def _eks_hides_auto_scaling_group(design: Design, name: str) -> bool:
    """Only eksctl has a setting for the Auto Scaling group of a managed node group."""
    is_managed: bool = paths.get(design, f"nodes.pools[{name}].kind") == PoolKind.MANAGED_NODE_GROUP
    return is_managed and design.provisioner.tool != Tool.EKSCTL


def explain_missing_kops_setting(design: Design, changes: Mapping[str, Any]) -> str:
    """Return why the cluster's kops release cannot make ``changes``; empty if it can.

    The release is assumed to match the Kubernetes version, since they upgrade together.
    """
    if design.provisioner.tool != Tool.KOPS:
        return ""
    release = minor_version(design.kubernetes.version)
    for path, value in changes.items():
        group = _NODE_GROUP_FIELD_PATH.match(path)
        uses_spot = group is not None and bool(
            paths.get(design, f"nodes.pools[{group[1]}].spot_percent")
        )
        if missing := find_missing_kops_setting(release, path, value, uses_spot=uses_spot):
            return (
                f"{missing.setting} needs kops {missing.since} or later, and this cluster runs "
                f"Kubernetes {release}; plan the upgrade with k8s-advisor upgrade"
            )
    return ""
