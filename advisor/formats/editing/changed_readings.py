"""What earlier releases read differently from the same file, for designs without a baseline.

Such a design holds the old readings and the user's edits, and nothing tells them apart but this
table. Later imports record ``origin.baseline``. A change to a reader still needs a row here, for
the designs that are already stored; ``tests/released/test_imports.py`` names the missing row.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from enum import IntEnum
from typing import Any, Final

from advisor.formats.import_result import ValueOrigin
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import ImageFamily, PoolKind
from advisor.plan import layout
from advisor.plan.network.pod_subnets import list_pod_subnets


class Release(IntEnum):
    """The kinds of stored imports that can be told apart, oldest first."""

    WITHOUT_ASSUMPTIONS = 1
    """Commit 401813a."""
    WITHOUT_DECLARATIONS = 2
    """Commit 059634ab."""
    WITHOUT_BASELINE = 3
    """Commits 35d4b4a6 and 8dc822d8."""


def detect_release(design: Design) -> Release:
    """Return the release that imported ``design``, or an earlier one if edits removed the sign."""
    origin = design.origin
    if "workload.node_fee_usd" in origin.assumed or origin.declared.imported:
        return Release.WITHOUT_BASELINE
    return Release.WITHOUT_DECLARATIONS if origin.assumed else Release.WITHOUT_ASSUMPTIONS


@dataclass(frozen=True, slots=True)
class Difference:
    """A field in which a stored design differs from today's reading of its original file."""

    path: str
    stored: Any
    current: Any
    how: ValueOrigin | None
    """How today's reader got ``current``; None if it left the field at the design's default."""
    stored_design: Design
    current_design: Design
    text: str
    """The original file."""


ANY: Final = object()
"""Matches every value."""


@dataclass(frozen=True, slots=True)
class ChangedReading:
    """A field that ``until`` and earlier releases read as ``old``, and that is now ``new``.

    Make a row as narrow as the change, because an edit that matches it is not applied. ``how``
    and ``when`` restrict it further, and empty ``formats`` stands for all of them. A ``path`` that
    ends in ``.*`` matches every field below it.
    """

    until: Release
    path: str
    old: Any
    new: Any = ANY
    formats: tuple[str, ...] = ()
    how: ValueOrigin | None = None
    when: Callable[[Difference], bool] | None = None

    def matches(self, difference: Difference, source: str, release: Release) -> bool:
        """Return whether this change of the reader for ``source`` explains ``difference``."""
        return (
            release <= self.until
            and (not self.formats or source in self.formats)
            and _matches_path(self.path, generalize_path(difference.path))
            and self.old in (ANY, difference.stored)
            and self.new in (ANY, difference.current)
            and self.how in (None, difference.how)
            and (self.when is None or self.when(difference))
        )


def generalize_path(path: str) -> str:
    """Turn ``nodes.pools[web].min`` into ``nodes.pools[].min``."""
    return re.sub(r"\[[^\]]*\]", "[]", path)


def _matches_path(pattern: str, path: str) -> bool:
    return path.startswith(pattern[:-1]) if pattern.endswith(".*") else path == pattern


def _get_node_group(design: Design, path: str) -> NodePool:
    pool: NodePool = paths.get(design, path[: path.index("]") + 1])
    return pool


def _mentions(word: str) -> Callable[[Difference], bool]:
    return lambda difference: word in difference.text


def _is_auto_mode_pool(difference: Difference) -> bool:
    return _get_node_group(difference.current_design, difference.path).kind is PoolKind.AUTO_MODE


def _follows_default_ami(difference: Difference) -> bool:
    designs = difference.stored_design, difference.current_design
    families = [_get_node_group(design, difference.path).image_family for design in designs]
    return families == [ImageFamily.AL2023, ImageFamily.AL2]


def _is_setting_of_other_device(difference: Difference) -> bool:
    value = re.escape(str(difference.stored).lower())
    is_in_file = re.search(rf"volume\w+\W+{value}\b", difference.text.lower())
    return "volumeName" in difference.text and bool(is_in_file)


def _has_variable(difference: Difference) -> bool:
    return "$" in str(difference.stored) and str(difference.stored) in difference.text


def _adds_china_endpoints(difference: Difference) -> bool:
    added = set(difference.stored) < set(difference.current)
    return added and "cn.com.amazonaws" in difference.text


def _appends_name(difference: Difference) -> bool:
    return bool(difference.stored == f"{difference.current}/{difference.current_design.name}")


def _is_reordered(difference: Difference) -> bool:
    return sorted(difference.stored) == sorted(difference.current)


def _adds_only_vpc_cidrs(difference: Difference) -> bool:
    network = difference.current_design.network
    stored, current = set(difference.stored), set(difference.current)
    return current < stored <= {*current, network.vpc_cidr, *network.additional_vpc_cidrs}


def _counts_one_zone(difference: Difference) -> bool:
    zones = len(difference.current_design.placement.zones)
    return bool(difference.stored < difference.current <= difference.stored * zones)


def _lists_subnets_of_file(difference: Difference) -> bool:
    return all(subnet["cidr"] and subnet["cidr"] in difference.text for subnet in difference.stored)


def _has_ten_pods_per_node(difference: Difference) -> bool:
    nodes, rest = divmod(difference.stored_design.workload.pods, 10)
    designs = difference.stored_design, difference.current_design
    return not rest and nodes <= max(sum(p.desired for p in one.nodes.pools) for one in designs)


def _lists_pod_subnets(difference: Difference) -> bool:
    design = difference.current_design
    pods = {subnet.cidr for subnet in list_pod_subnets(design)}
    others = {subnet.cidr for subnet in layout.subnets(design)}
    return bool(pods) and {subnet["cidr"] for subnet in difference.stored} == pods | others


def _lists_pod_cidr(difference: Difference) -> bool:
    pod_cidr = difference.current_design.network.pod_vpc_cidr
    return set(difference.stored) == {*difference.current, pod_cidr}


def _has_existing_vpc(difference: Difference) -> bool:
    return re.search(r"AWS::EC2::VPC(?![\w:])", difference.text) is None


def _adds_routed_cidrs(difference: Difference) -> bool:
    destinations = re.findall(r"DestinationCidrBlock\W+([\w./]+)", difference.text)
    is_routed = any(destination != "0.0.0.0/0" for destination in destinations)
    return is_routed and set(difference.stored) < set(difference.current)


def _has_unedited_peers(difference: Difference) -> bool:
    stored, current = difference.stored_design.network, difference.current_design.network
    return set(stored.peer_cidrs) < set(current.peer_cidrs)


def _routes_to_wan(difference: Difference) -> bool:
    return re.search("CoreNetworkArn|LocalGatewayId|VPNGateway|vgw-", difference.text) is not None


_FIRST, _SECOND, _THIRD = Release
_EKSCTL: Final = ("eksctl",)
_STACK: Final = ("cloudformation",)
_HAS_BALANCER: Final = _mentions("::LoadBalancer")
_READ, _INFERRED = ValueOrigin.READ, ValueOrigin.INFERRED
_DEFAULTED, _ASSUMED = ValueOrigin.DEFAULTED, ValueOrigin.ASSUMED

NEW_FIELDS: Final = (
    ChangedReading(_FIRST, "identity.creator_admin", True),
    ChangedReading(_FIRST, "network.flow_logs", False),
    ChangedReading(_FIRST, "nodes.pools[].auto_repair", False),
    ChangedReading(_FIRST, "placement.outpost", None),
    ChangedReading(_FIRST, "security.image_mirror", False),
    ChangedReading(_FIRST, "security.runtime_monitoring", False),
    ChangedReading(_SECOND, "addons.eks_capabilities", []),
    ChangedReading(_SECOND, "control_plane.root.unknown_type", None),
    ChangedReading(_SECOND, "etcd.volume.unknown_type", None),
    ChangedReading(_SECOND, "load_balancing.domain", None),
    ChangedReading(_SECOND, "network.nat.imported_gateways", 0),
    ChangedReading(_SECOND, "nodes.pools[].root.unknown_type", None),
    ChangedReading(_SECOND, "security.image_registry", None),
    ChangedReading(_SECOND, "storage.unknown_volume_type", None),
    ChangedReading(_THIRD, "account.id", None),
    ChangedReading(_THIRD, "account.permissions_boundary", None),
    ChangedReading(_THIRD, "control_plane.subnet_zones", []),
    ChangedReading(_THIRD, "load_balancing.access_logs", False),
    ChangedReading(_THIRD, "load_balancing.deletion_protection", False),
    ChangedReading(_THIRD, "load_balancing.waf", "none"),
    ChangedReading(_THIRD, "observability.log_encryption", False),
    ChangedReading(_THIRD, "nodes.pools[].consolidation_policy", "WhenEmptyOrUnderutilized"),
    ChangedReading(_THIRD, "nodes.pools[].termination_grace_period", None),
)
"""Fields that the release did not have, so that its designs hold the default."""

CHANGED_VALUES: Final = (
    # Tainted nodes no longer count toward the assumed workload.
    ChangedReading(_FIRST, "workload.pods", ANY, when=_has_ten_pods_per_node),
    ChangedReading(_FIRST, "workload.cpu_requests_vcpus", ANY, when=_has_ten_pods_per_node),
    ChangedReading(_FIRST, "workload.memory_requests_gib", ANY, when=_has_ten_pods_per_node),
    # An existing VPC.
    ChangedReading(_FIRST, "network.nat.mode", "per-zone", "external", how=_ASSUMED),
    ChangedReading(_FIRST, "network.vpc_cidr", "10.0.0.0/16", ANY, _STACK, _ASSUMED),
    ChangedReading(_FIRST, "load_balancing.scheme", "public", "internal", _EKSCTL, _INFERRED),
    # A local cluster on Outposts has only a private endpoint.
    ChangedReading(_FIRST, "control_plane.endpoint.private", False, True, _EKSCTL, _INFERRED),
    ChangedReading(_FIRST, "control_plane.endpoint.public", True, False, _EKSCTL, _INFERRED),
    ChangedReading(_FIRST, "control_plane.private_path", "none", "vpn", _EKSCTL, _ASSUMED),
    # Subnets with `availabilityZone` instead of `zone` were read in part.
    ChangedReading(_FIRST, "network.subnets", ANY, [], ("kops",), when=_lists_subnets_of_file),
    ChangedReading(_FIRST, "load_balancing.scheme", "internal", "public", ("kops",)),
    ChangedReading(_FIRST, "identity.authentication", "iam", "certificates", _STACK, _DEFAULTED),
    ChangedReading(_FIRST, "identity.discovery_store", ANY, ANY, _STACK, when=_appends_name),
    ChangedReading(_FIRST, "kubernetes.version", "1.34", ANY, _EKSCTL, _ASSUMED),
    ChangedReading(_FIRST, "nodes.pools[].runtime_version", None, ANY, ("kops",), _READ),
    ChangedReading(_FIRST, "nodes.pools[].warm_pool", ANY, how=_INFERRED, when=_counts_one_zone),
    ChangedReading(_SECOND, "autoscaling.karpenter.zonal_shift", False, True, how=_INFERRED),
    ChangedReading(_SECOND, "network.dns.autoscale", True, False, how=_ASSUMED),
    ChangedReading(_SECOND, "network.endpoints", ANY, ANY, _EKSCTL, when=_is_reordered),
    ChangedReading(_SECOND, "nodes.pools[].imds.hops", 2, 1, (*_STACK, "capa"), _DEFAULTED),
    ChangedReading(_SECOND, "nodes.pools[].ssh", True, False, ("capa",), _DEFAULTED),
    ChangedReading(_SECOND, "network.peer_cidrs", ANY, ANY, _STACK, when=_adds_only_vpc_cidrs),
    ChangedReading(_THIRD, "network.peer_cidrs", ANY, ANY, _EKSCTL, when=_adds_only_vpc_cidrs),
    # Auto Mode starts without nodes.
    ChangedReading(_THIRD, "nodes.pools[].min", 2, 0, how=_ASSUMED, when=_is_auto_mode_pool),
    ChangedReading(_THIRD, "nodes.pools[].desired", 2, 0, how=_ASSUMED, when=_is_auto_mode_pool),
    # Before Kubernetes 1.30, a managed node group defaults to Amazon Linux 2.
    ChangedReading(_THIRD, "nodes.pools[].image_family", "al2023", "al2", _STACK, _DEFAULTED),
    ChangedReading(_THIRD, "nodes.pools[].imds.tokens", "required", "optional", _STACK,
                   when=_follows_default_ami),
    ChangedReading(_THIRD, "nodes.pools[].imds.hops", 1, 2, _STACK, when=_follows_default_ami),
    # The volume settings apply to a device that does not hold the pod data.
    ChangedReading(_THIRD, "nodes.pools[].root.*", ANY, ANY, _EKSCTL,
                   when=_is_setting_of_other_device),
    # Labels and taints in user data.
    ChangedReading(_THIRD, "nodes.pools[].labels.*", ANY, ANY, _STACK, when=_has_variable),
    ChangedReading(_THIRD, "nodes.pools[].taints[].value", ANY, "", _STACK, when=_has_variable),
    # The lifecycle rule of the hourly etcd snapshots was taken for that of the whole bucket.
    ChangedReading(_THIRD, "etcd.backup.retention_days", 2, ANY, _STACK, _READ,
                   when=_mentions("Prefix")),
    # Properties that were not read.
    ChangedReading(_THIRD, "nodes.pools[].spot_percent", 0, 100, _STACK,
                   when=_mentions("SpotPrice")),
    ChangedReading(_THIRD, "nodes.pools[].public_ip", ANY, ANY, _STACK, _READ,
                   when=_mentions("::LaunchConfiguration")),
    ChangedReading(_THIRD, "observability.log_retention_days", None, ANY, _STACK, _READ),
    ChangedReading(_THIRD, "network.nat.mode", "none", "external", _STACK,
                   when=_mentions("VpcPeeringConnectionId")),
    ChangedReading(_THIRD, "network.endpoints", ANY, ANY, _STACK, when=_adds_china_endpoints),
)  # fmt: skip
"""Fields for which a reader gives another value. A stored sample needs each of these rows."""

NETWORK_READINGS: Final = (
    ChangedReading(_THIRD, "network.pod_vpc_cidr", None),
    ChangedReading(_THIRD, "network.pod_subnets", []),
    ChangedReading(_THIRD, "network.subnets", ANY, ANY, _STACK, when=_lists_pod_subnets),
    ChangedReading(_THIRD, "network.additional_vpc_cidrs", ANY, ANY, _STACK, when=_lists_pod_cidr),
    ChangedReading(_THIRD, "network.additional_vpc_cidrs", [], ANY, _STACK, when=_has_existing_vpc),
    ChangedReading(_THIRD, "network.peer_cidrs", ANY, ANY, _STACK, when=_adds_routed_cidrs),
    ChangedReading(_THIRD, "network.api_client_cidrs", None, ANY, _STACK, when=_has_unedited_peers),
    ChangedReading(_THIRD, "network.nat.mode", "none", "external", _STACK, when=_routes_to_wan),
    ChangedReading(_THIRD, "load_balancing.kind", "nlb", ANY, _STACK, when=_HAS_BALANCER),
    ChangedReading(_THIRD, "load_balancing.kind", "none", ANY, _STACK, when=_HAS_BALANCER),
    ChangedReading(_THIRD, "load_balancing.count", 1, ANY, _STACK, when=_HAS_BALANCER),
    ChangedReading(_THIRD, "load_balancing.scheme", "public", ANY, _STACK, when=_HAS_BALANCER),
)
"""Pod subnets, routes and load balancers that were not read."""

OIDC_READINGS: Final = (
    ChangedReading(_THIRD, "identity.oidc.*", None),
    ChangedReading(_THIRD, "identity.authentication", "iam", "oidc", (*_STACK, "kops")),
)
"""OIDC providers that were not read."""

CHANGED_READINGS: Final = (*NEW_FIELDS, *CHANGED_VALUES, *NETWORK_READINGS, *OIDC_READINGS)
