"""The fields that a running cluster keeps, and the fixes that it cannot take."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final

from advisor.catalog import bundled
from advisor.catalog.kops_settings import find_missing_kops_setting, get_gossip_migration_release
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.vocabulary import ApiDns, EksAuthMode, PoolKind, Tool
from advisor.versions import minor_version, parse_major_minor

AUTH_MODE: Final = "identity.eks_auth_mode"
AUTH_MODE_MIGRATION_REASON: Final = (
    "the authentication mode must change to API_AND_CONFIG_MAP first; apply that change, create an "
    "access entry for each entry of the aws-auth ConfigMap, and then switch to API"
)

_NODE_GROUP_FIELD_PATH: Final = re.compile(r"nodes\.pools\[([^\]]+)\]\.?(\w*)")
_CIDR_FIELDS: Final = frozenset(
    {"network.vpc_cidr", "network.pod_cidr", "network.service_cidr", "network.non_masquerade_cidr"}
)
"""The CIDRs of pods, Services and nodes, which cannot change without losing their addresses."""


FOUNDATION_FIELDS: Final = (
    *sorted(_CIDR_FIELDS), "placement.region", "control_plane.managed", "etcd.topology",
    "network.vpc_id", "network.ip_family", "kubernetes.version", "placement.zones",
    "control_plane.zones", "etcd.zones", "etcd.volume.encrypted", "network.node_subnets",
    "network.cni", AUTH_MODE, "security.secrets_encryption", "security.kms_key",
)  # fmt: skip
"""What a cluster is built on. No derivation or automatic fix changes it in a running one."""


def skips_auth_mode_migration(design: Design, changes: Mapping[str, Any]) -> bool:
    """Return whether ``changes`` would end aws-auth access before access entries can exist."""
    is_config_map = design.identity.eks_auth_mode == EksAuthMode.CONFIG_MAP
    return is_config_map and changes.get(AUTH_MODE) == EksAuthMode.API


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
    if reason := _explain_early_gossip_migration(design, changes):
        return reason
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


def _explain_early_gossip_migration(design: Design, changes: Mapping[str, Any]) -> str:
    if (design.control_plane.dns, changes.get("control_plane.dns")) != (ApiDns.GOSSIP, ApiDns.NONE):
        return ""
    kops, version = get_gossip_migration_release(), minor_version(design.kubernetes.version)
    window = bundled().kops_window(kops)
    assert window is not None, "the catalog has each release that it names"
    if parse_major_minor(version) >= parse_major_minor(window.minimum):
        return ""
    return (
        f"leaving gossip DNS needs kops {kops}, which cannot manage Kubernetes {version}; plan the "
        "upgrade with k8s-advisor upgrade"
    )
