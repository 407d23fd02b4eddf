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

_PEER_CIDRS: Final = "network.peer_cidrs"
_FORMER_VPC_RESETS: Final[dict[str, Value]] = {
    "network.nat.gateway_id": None,
    "network.pod_subnets": [],
    "network.vpc_has_public_subnets": None,
}


def move_into_vpc(
    design: Design, answers: Mapping[str, Value], context: DerivationContext | None
) -> Design:
    """Return ``design`` in an existing VPC.

    Args:
        answers: The VPC's ID, Region, subnets and other values, by field.
        context: If set, a derived design is derived again.

    Raises:
        DesignError: The cluster already runs in another VPC.
    """
    _require_movable(design, answers)
    design = forget_vpc(design)
    if context is not None:
        design = hold_stored_nodes(design, context)
    vpc_values = _add_known_cidrs(design, answers)
    resets = _list_resets(design, vpc_values)
    given_fields = _list_fields_to_keep(design)
    moved = _apply_vpc_values(apply_changes(design, resets), vpc_values, given_fields)
    if not cluster_exists(design):
        moved = apply_choices(moved, complete_pod_subnets(moved, vpc_values))
    if not has_derived_architecture(design):
        return moved
    moved = record_given_fields(moved, given_fields.difference(resets).union(vpc_values))
    if context is None:
        return moved
    return edit(moved, answers=(), context=context).design


def _add_known_cidrs(design: Design, answers: Mapping[str, Value]) -> dict[str, Value]:
    """Return the VPC's values, with the peer and API client CIDRs that the design has already."""
    values = dict(answers)
    if _PEER_CIDRS in values:  # the VPC's routes do not show the networks behind a default route
        peer_cidrs = (*design.network.peer_cidrs, *values[_PEER_CIDRS])
        values[_PEER_CIDRS] = list(dict.fromkeys(peer_cidrs))
    values["network.api_client_cidrs"] = list(list_api_client_cidrs(design))
    return values


def _list_resets(design: Design, vpc_values: Mapping[str, Value]) -> dict[str, Value]:
    """Return the changes that remove the settings of the design's former VPC."""
    resets = dict(_FORMER_VPC_RESETS)
    if "network.pod_subnets" in vpc_values:
        resets["network.pod_vpc_cidr"] = None
    elif design.network.pod_subnets:
        resets["network.custom_networking"] = False
    return resets


def _apply_vpc_values(
    design: Design, vpc_values: Mapping[str, Value], given_fields: frozenset[str]
) -> Design:
    """Set each value with its dependent changes, but keep given flow logs and VPC endpoints."""
    protected_fields = {*vpc_values, *given_fields.intersection((FLOW_LOGS, ENDPOINTS))}
    for path, value in vpc_values.items():
        if paths.get_plain(design, path) != value:
            design = apply_patch(design, build_patch(design, path, value), keep=protected_fields)
    return apply_changes(design, vpc_values)


def _list_fields_to_keep(design: Design) -> frozenset[str]:
    """Return the given fields of a derived design, and the flow logs of a running cluster.

    Otherwise, a derivation would turn flow logs off, since it leaves them to the VPC's owner.
    """
    if not has_derived_architecture(design):
        return frozenset()
    fields = list_given_fields(design)
    if cluster_exists(design) and design.network.flow_logs:
        return fields | {FLOW_LOGS}
    return fields


def _require_movable(design: Design, answers: Mapping[str, Value]) -> None:
    """Raise ``DesignError`` if the cluster exists and is known to run in another VPC."""
    vpc_id = answers["network.vpc_id"]
    region = answers["placement.region"]
    network = design.network
    if network.vpc_id:
        may_be_same_vpc = network.vpc_id == vpc_id
    else:
        is_cidr_assumed = is_assumed(design.origin.assumed, "network.vpc_cidr")
        may_be_same_vpc = is_cidr_assumed or network.vpc_cidr == answers["network.vpc_cidr"]
    may_run_there = may_be_same_vpc and design.placement.region == region
    if cluster_exists(design) and not may_run_there:
        raise DesignError(
            f"Cannot move an existing cluster to {vpc_id} in {region}.",
            hint="Start a new design for that VPC.",
        )
