"""Moves a design into an existing VPC, whose values become given answers."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from advisor.decisions.decision import Value
from advisor.errors import DesignError
from advisor.model import paths
from advisor.model.changes import apply_changes
from advisor.model.derived_fields import (
    has_derived_architecture,
    list_given_fields,
    record_given_fields,
)
from advisor.model.design import Design, cluster_exists
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.api_clients import list_api_client_cidrs
from advisor.recommend.answers.needed_resources import ENDPOINTS, FLOW_LOGS
from advisor.recommend.answers.patches import apply_patch, build_patch
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.stored_nodes import hold_stored_nodes
from advisor.recommend.edits.edit import edit
from advisor.recommend.edits.set_aside import forget_vpc
from advisor.recommend.stages.choice import apply_choices
from advisor.recommend.stages.subnets import complete_pod_subnets

_PEERS: Final = "network.peer_cidrs"
_OF_THE_FORMER_VPC: Final[dict[str, Value]] = {
    "network.nat.gateway_id": None,
    "network.pod_subnets": [],
    "network.vpc_has_public_subnets": None,
}


def move_into_vpc(
    design: Design, answers: Mapping[str, Value], context: DerivationContext | None
) -> Design:
    """Return ``design`` with a VPC's answers. Raises ``DesignError`` if it cannot move there.

    Args:
        context: If set, a derived design is derived again.
    """
    _require_movable(design, answers)
    design, values = forget_vpc(design), dict(answers)
    if context is not None:
        design = hold_stored_nodes(design, context)
    if _PEERS in values:  # a default route hides networks that the user may have listed
        values[_PEERS] = list(dict.fromkeys((*design.network.peer_cidrs, *values[_PEERS])))
    values["network.api_client_cidrs"] = list(list_api_client_cidrs(design))
    cleared = dict(_OF_THE_FORMER_VPC)
    if "network.pod_subnets" in values:
        cleared["network.pod_vpc_cidr"] = None
    elif design.network.pod_subnets:
        cleared["network.custom_networking"] = False
    fields = _list_kept_fields(design)
    keep = {*values, *fields.intersection((FLOW_LOGS, ENDPOINTS))}
    moved = apply_changes(design, cleared)
    for path, value in values.items():
        if paths.get_plain(moved, path) != value:
            moved = apply_patch(moved, build_patch(moved, path, value), keep=keep)
    moved = apply_changes(moved, values)
    if not cluster_exists(design):
        moved = apply_choices(moved, complete_pod_subnets(moved, values))
    if not has_derived_architecture(design):
        return moved
    moved = record_given_fields(moved, fields.difference(cleared).union(values))
    return moved if context is None else edit(moved, (), context).design


def _list_kept_fields(design: Design) -> frozenset[str]:
    """A derivation leaves flow logs to the VPC's owner, but a running cluster keeps its own."""
    if not has_derived_architecture(design):
        return frozenset()
    fields = list_given_fields(design)
    return fields | {FLOW_LOGS} if cluster_exists(design) and design.network.flow_logs else fields


def _require_movable(design: Design, answers: Mapping[str, Value]) -> None:
    vpc_id, region, network = answers["network.vpc_id"], answers["placement.region"], design.network
    if network.vpc_id:
        is_same = network.vpc_id == vpc_id
    else:
        is_unknown = is_assumed(design.origin.assumed, "network.vpc_cidr")
        is_same = is_unknown or network.vpc_cidr == answers["network.vpc_cidr"]
    may_be_its_vpc = is_same and design.placement.region == region
    if cluster_exists(design) and not may_be_its_vpc:
        raise DesignError(
            f"Cannot move an existing cluster to {vpc_id} in {region}.",
            hint="Start a new design for that VPC.",
        )
