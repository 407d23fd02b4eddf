"""The rules that choose the architecture, in the order in which they decide each other.

A rule reads the needs and the earlier answers, and never a price: the nodes are sized afterwards,
so their rounding cannot decide anything. It yields its choices from best to worst. The first that
the tool can build and that changes no given answer is taken.

Start with this file for their order, and then the module of the subject.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Final

from advisor.model.design import Design
from advisor.recommend.stages import (
    control_plane,
    ingress,
    monitoring,
    network,
    node_platform,
    placement,
)
from advisor.recommend.stages.choice import Choice

__all__ = ["AFTER_SIZING", "BEFORE_SIZING", "STAGED_QUESTIONS", "Choice"]

BEFORE_SIZING: Final[Mapping[str, Callable[[Design], Iterator[Choice]]]] = {
    "control-plane": control_plane.choose_type,
    "tool": control_plane.choose_tool,
    "region-mode": placement.choose_region_mode,
    "zone-count": placement.choose_zone_count,
    "control-plane-count": control_plane.choose_node_count,
    "node-subnets": network.choose_node_subnets,
    "nat": network.choose_nat,
    "api-scheme": network.choose_api_scheme,
    "ip-family": network.choose_ip_family,
    "cni": network.choose_cni,
    "load-balancer-scheme": ingress.choose_scheme,
    "load-balancer": ingress.choose_load_balancer,
    "ingress": ingress.choose_ingress_controller,
    "target-type": ingress.choose_target_type,
    "autoscaler": node_platform.choose_autoscaler,
    "metrics": monitoring.choose_metrics,
    "logging": monitoring.choose_logging,
}
AFTER_SIZING: Final[Mapping[str, Callable[[Design, int], Iterator[Choice]]]] = {
    "etcd-topology": control_plane.choose_etcd_topology,
    "etcd-members": control_plane.choose_etcd_members,
    "control-plane-count": control_plane.choose_node_count,
}
"""These also read the maximum number of nodes."""
STAGED_QUESTIONS: Final = frozenset({*BEFORE_SIZING, *AFTER_SIZING})
