"""Finds the design field whose answer resolves a finding, for its mark and for jumps to it."""

from __future__ import annotations

import re
from typing import Final

from advisor import decisions
from advisor.decisions.patches.placeholders import list_example_bucket_paths
from advisor.model.design import Design
from advisor.rules import Finding, State

_FIELD_PATH: Final = re.compile(r"[a-z_]+(\[[^\]]*\]|\.[a-z_]+)*")
_ZONES_FOR_QUORUM: Final = 3
SET_ALONG_WITH: Final = {
    "addons.snapshot_controller": "storage.snapshots",
    "control_plane.api_load_balancer": "control_plane.dns",
    "control_plane.private_path": "control_plane.endpoint.public",
    "etcd.instance_type": "control_plane.instance_type",
    "etcd.members": "control_plane.count",
    "etcd.zones": "control_plane.zones",
    "load_balancing.readiness_gates": "load_balancing.target_type",
    "network.nat.mode": "network.node_subnets",
    "nodes.pools[].public_ip": "network.node_subnets",
}
"""Fields that another field's question determines whenever they have no question themselves."""


def find_finding_field(finding: Finding, design: Design) -> str:
    """Return the path of the field that resolves ``finding``, or "" if there is no single one."""
    if finding.state is State.NOT_EVALUATED and _is_design_field(finding.missing):
        return finding.missing
    if finding.rule == "STO-016":  # one rule reports both buckets
        return next(iter(list_example_bucket_paths(design)), finding.path)
    if finding.rule == "NET-008" and design.network.subnets:
        return "network.subnets"  # listed subnets keep their size in a larger VPC CIDR
    if finding.rule == "AZ-005" and len(design.placement.zones) < _ZONES_FOR_QUORUM:
        return "placement.zones"  # no placement of the members in fewer AZs keeps the quorum
    decision = decisions.find_decision_by_path(finding.path) if finding.path else None
    if decision is not None and not decisions.is_offered(decision, design):
        return SET_ALONG_WITH.get(finding.path, finding.place)
    return finding.place


def _is_design_field(path: str) -> bool:
    return bool(_FIELD_PATH.fullmatch(path)) and path.partition(".")[0] in Design.model_fields
