"""Determines the VPC endpoints that a cluster without internet egress needs.

Sources: Amazon EKS User Guide, private clusters; Karpenter, getting started, private clusters.
"""

from __future__ import annotations

from collections.abc import Collection
from typing import Any, Final

from advisor.addons.cluster import lacks_internet_egress
from advisor.addons.footprint import list_addon_endpoints
from advisor.addons.target import infer_target
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_path_prefix, split_field_path
from advisor.model.imported.unknown_inputs import list_unknown_fields
from advisor.model.sections.declarations import EndpointSharing
from advisor.plan.provisioning import (
    count_idle_nat_gateways,
    is_isolated_vpc,
    list_serving_endpoints,
)

NODE_JOIN_ENDPOINTS: Final = ("s3", "ecr.api", "ecr.dkr", "ec2", "sts")
"""The endpoints that a node needs to join the cluster and become Ready."""


_EGRESS_FIELDS: Final = ("network.ip_family", "network.node_subnets", "network.nat")


def list_required_endpoints(design: Design) -> tuple[str, ...]:
    """Return the endpoints that nodes and controllers need, starting with those needed to join.

    Components that an import only assumed are ignored.
    """
    called = list_addon_endpoints(design, infer_target(design))
    needed = (service for service, field in called if _is_field_known(design, field))
    return tuple(dict.fromkeys((*NODE_JOIN_ENDPOINTS, *needed)))


def can_join_without_nat(design: Design) -> bool:
    """Return whether VPC endpoints let a new node join while no NAT gateway works."""
    return set(NODE_JOIN_ENDPOINTS) <= set(list_serving_endpoints(design))


def add_required_endpoints(design: Design, apart_from: Collection[str] = ()) -> Design:
    """Return ``design`` with the endpoints that it needs if it has no internet egress."""
    if not lacks_internet_egress(design) or not _is_field_known(design, "network.endpoints"):
        return design
    present = design.network.endpoints
    added = [
        name for name in list_required_endpoints(design) if name not in {*present, *apart_from}
    ]
    return paths.replace(design, {"network.endpoints": [*present, *added]}) if added else design


def endpoint_facts(design: Design) -> dict[str, Any]:
    """Return the rule facts about internet egress and the endpoints that are missing without it."""
    network = design.network
    if not all(_is_field_known(design, field) for field in _EGRESS_FIELDS):
        return {}
    if list_unknown_fields(design).keys() & {"network.nat.mode", "network.endpoints"}:
        return {}
    no_way_out = lacks_internet_egress(design)
    if no_way_out and not _is_field_known(design, "network.endpoints"):
        return {}
    called = list_required_endpoints(design) if no_way_out else ()
    missing = [each for each in called if each not in network.endpoints]
    may_be_shared = missing and design.origin.declared.endpoint_sharing is EndpointSharing.DNS
    return {
        "no_way_out": no_way_out,
        "isolated_vpc": is_isolated_vpc(design),
        "idle_nat_gateways": count_idle_nat_gateways(design),
        "missing_endpoints": None if may_be_shared else missing,
    }


def _is_field_known(design: Design, field: str) -> bool:
    return not any(
        is_path_prefix(split_field_path(path), split_field_path(field))
        for path in design.origin.assumed
    )
