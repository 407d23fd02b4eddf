"""Moves the VPC, pod and Service CIDRs that the user did not give away from all other networks."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from math import ceil
from typing import Final

from advisor.catalog import Catalog
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.queries.api_clients import list_api_client_cidrs
from advisor.model.values.cidrs import (
    PRIVATE_BLOCKS,
    SHARED_BLOCK,
    contains_cidr,
    find_free_cidr,
    find_overlap,
    fit_prefix_length,
    get_prefix_length,
)
from advisor.model.vocabulary import IpFamily
from advisor.plan.addresses.cluster_cidrs import (
    EKS_SERVICE_CIDRS,
    list_summary_routes,
    resolve_pod_cidr,
    resolve_service_cidr,
)
from advisor.plan.layout import LARGEST_VPC, control_plane_zones
from advisor.plan.network.pod_subnets import list_vpc_cidrs
from advisor.plan.provisioning import is_kops_cluster, vpc_exists
from advisor.recommend.stages.choice import Choice, apply_choices

VPC_CIDR: Final = "network.vpc_cidr"
_POD_CIDR: Final = "network.pod_cidr"
_SERVICE_CIDR: Final = "network.service_cidr"
_NON_MASQUERADE_CIDR: Final = "network.non_masquerade_cidr"
CIDR_FIELDS: Final = (VPC_CIDR, _POD_CIDR, _SERVICE_CIDR, _NON_MASQUERADE_CIDR)

_AVOIDED: Final = ("172.17.0.0/16", "172.31.0.0/16")
"""Docker's bridge network, which some AWS services use too, and the default VPC."""
_RARELY_ROUTED: Final = ("172.24.0.0/13", "10.224.0.0/11", *PRIVATE_BLOCKS)
"""Companies allocate from the start of a block, so its end stays free the longest."""
_VPC_LENGTHS: Final = range(LARGEST_VPC, 25)
_SERVICE_LENGTHS: Final = range(16, 25)
_USUAL_POD_LENGTH: Final = 14


def choose_cidrs(design: Design, given: Collection[str], catalog: Catalog) -> dict[str, Choice]:
    """Return a free CIDR, by field, for each that is not ``given`` and cannot stay.

    A CIDR for which nothing is free stays too, and a rule reports it.
    """
    choices = _choose_vpc_cidr(design, given)
    if design.network.ip_family == IpFamily.IPV4:
        for choose in (_choose_pod_cidr, _choose_service_cidr, _choose_non_masquerade_cidr):
            choices = choose(apply_choices(design, choices), given, catalog) | choices
    return {path: choices[path] for path in CIDR_FIELDS if path in choices}


def list_connected_cidrs(design: Design) -> list[str]:
    """Return the networks outside the VPC that the cluster must reach."""
    return [
        *design.network.peer_cidrs,
        *design.network.remote_networks,
        *list_api_client_cidrs(design),
    ]


def _list_given_cidrs(design: Design, given: Collection[str], *fields: str) -> list[str]:
    cidrs = (paths.get(design, path) for path in fields if path in given)
    return [cidr for cidr in cidrs if cidr]


def _choose_vpc_cidr(design: Design, given: Collection[str]) -> dict[str, Choice]:
    network = design.network
    if VPC_CIDR in given or vpc_exists(design) or network.subnets:
        return {}
    own, *secondary = list_vpc_cidrs(design)
    taken = list_connected_cidrs(design) + secondary
    taken += _list_given_cidrs(design, given, _POD_CIDR, _SERVICE_CIDR, _NON_MASQUERADE_CIDR)
    blocks = [block for block in PRIVATE_BLOCKS if find_overlap(block, secondary)]
    if find_overlap("10.0.0.0/16", secondary):
        taken.append("10.0.0.0/15")  # see can_associate_cidr
    if overlap := find_overlap(own, taken):
        reason = _explain_overlap(own, overlap)
    elif blocks and not find_overlap(own, blocks):
        reason = "AWS accepts a private secondary CIDR only from the block of the primary one."
    else:
        return {}
    taken += EKS_SERVICE_CIDRS
    cidr = _find_cidr(design, own, blocks or PRIVATE_BLOCKS, _VPC_LENGTHS, taken)
    return {VPC_CIDR: Choice(cidr, reason)} if cidr else {}


def _choose_pod_cidr(design: Design, given: Collection[str], catalog: Catalog) -> dict[str, Choice]:
    own = resolve_pod_cidr(design, catalog)
    if _POD_CIDR in given or own is None:
        return {}
    taken = [*list_connected_cidrs(design), *list_vpc_cidrs(design)]
    taken += _list_given_cidrs(design, given, _SERVICE_CIDR)
    nodes = sum(pool.max for pool in design.nodes.pools) + len(control_plane_zones(design))
    node_blocks = ceil(max(1, nodes) * catalog.limit("vpc.growth_factor").number)
    longest = design.network.node_mask - (node_blocks - 1).bit_length()
    if overlap := find_overlap(own, taken):
        reason = _explain_overlap(own, overlap)
    elif get_prefix_length(own) > longest:
        reason = f"{own} has too few blocks for {nodes:,} nodes and growth."
    else:
        return {}
    blocks: Sequence[str] = (SHARED_BLOCK, *_RARELY_ROUTED)
    if is_kops_cluster(design) and _NON_MASQUERADE_CIDR in given:
        blocks = (design.network.non_masquerade_cidr,)
    if services := resolve_service_cidr(design, catalog):
        taken.append(services)
    lengths = range(min(longest, _USUAL_POD_LENGTH), longest + 1)
    cidr = _find_cidr(design, own if overlap else None, blocks, lengths, taken)
    return {_POD_CIDR: Choice(cidr, reason)} if cidr else {}


def _choose_service_cidr(
    design: Design, given: Collection[str], catalog: Catalog
) -> dict[str, Choice]:
    own = resolve_service_cidr(design, catalog)
    if _SERVICE_CIDR in given or own is None:
        return {}
    taken = [*list_connected_cidrs(design), *list_vpc_cidrs(design)]
    if pods := resolve_pod_cidr(design, catalog):
        taken.append(pods)
    overlap = find_overlap(own, taken)
    if overlap is None:
        return {}
    # EKS accepts only private addresses.
    first = EKS_SERVICE_CIDRS if design.control_plane.managed else (SHARED_BLOCK,)
    longest = max(_SERVICE_LENGTHS[0], fit_prefix_length(2 * design.workload.services))
    lengths = [length for length in _SERVICE_LENGTHS if length <= longest]
    cidr = _find_cidr(design, own, (*first, *_RARELY_ROUTED), lengths, taken)
    return {_SERVICE_CIDR: Choice(cidr, _explain_overlap(own, overlap))} if cidr else {}


def _choose_non_masquerade_cidr(
    design: Design, given: Collection[str], catalog: Catalog
) -> dict[str, Choice]:
    pods, own = resolve_pod_cidr(design, catalog), design.network.non_masquerade_cidr
    if _NON_MASQUERADE_CIDR in given or pods is None or not is_kops_cluster(design):
        return {}
    taken = [*list_connected_cidrs(design), *list_vpc_cidrs(design)]
    if contains_cidr(own, pods) and not find_overlap(own, taken):
        return {}
    reason = "kops needs a non-masquerade CIDR that contains the pods and no other network."
    choices = {_NON_MASQUERADE_CIDR: Choice(pods, reason)}
    # Their defaults follow from the non-masquerade CIDR, so they would move with it.
    for path, cidr in ((_POD_CIDR, pods), (_SERVICE_CIDR, resolve_service_cidr(design, catalog))):
        if paths.get(design, path) is None:
            choices[path] = Choice(cidr, f"It stays where it was, although {reason}")
    return choices


def _find_cidr(
    design: Design,
    own: str | None,
    blocks: Sequence[str],
    lengths: Sequence[int],
    taken: Sequence[str],
) -> str | None:
    """Return a CIDR that is better than ``own``. Only as a last resort is it in a summary route."""
    if cidr := find_free_cidr(blocks, lengths, (*taken, *_AVOIDED)):
        return cidr
    certain = set(taken).difference(list_summary_routes(design))
    if own is not None and not find_overlap(own, certain):
        return None
    return find_free_cidr(blocks, lengths, (*certain, *_AVOIDED))


def _explain_overlap(own: str, other: str) -> str:
    if own == other:
        return f"You already use {own}."
    return f"{own} overlaps {other}, which you already use."
