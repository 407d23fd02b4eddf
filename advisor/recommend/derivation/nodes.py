"""Gives a design its nodes once its architecture is chosen.

``advisor.sizing`` does the planning. This module tells it what is held, and checks two things: that
the subnets have enough IP addresses, and that the pods fit in whichever order they arrive.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.catalog.instance_types import find_cheaper_type
from advisor.decisions.questions.zone_count import pin_node_groups
from advisor.model import paths
from advisor.model.derived_fields import (
    HELD_TYPES,
)
from advisor.model.design import Design
from advisor.model.queries.node_zones import count_zones, find_only_node_zone
from advisor.model.vocabulary import EtcdTopology
from advisor.plan.addresses.address_plan import count_missing_addresses
from advisor.plan.network.pod_subnets import list_pod_subnets
from advisor.recommend.answers.given import Given
from advisor.recommend.derivation.arrival_orders import add_nodes_for_all_arrival_orders
from advisor.recommend.layouts import (
    compute_spot_share,
)
from advisor.recommend.stages.choice import apply_choices
from advisor.recommend.stages.subnets import choose_subnets
from advisor.sizing.counts import (
    price_node_groups,
    resize_node_groups,
    set_minimum_sizes,
    with_node_groups,
)

if TYPE_CHECKING:
    from advisor.sizing.group_layout import NodeTypes

_LARGER_VCPUS: Final = (4, 8, 16, 32, 48, 64)
"""The node sizes to try, in order, while the subnets have too few addresses."""


class PlannedNodes(NamedTuple):
    """A design with newly planned node groups."""

    design: Design
    usual_type: str
    """The type that suits similar numbers of pods, if the workers got another one that is much
    cheaper for exactly these pods. Otherwise empty."""


class NodeRequest(NamedTuple):
    """The cost options for planning node groups."""

    spot_share: float = 0
    """The share of the worker vCPUs to run on Spot Instances, as nearly as possible."""
    takes_cheapest_type: bool = False
    """Whether to take the cheapest type for exactly these pods, even if it scales badly."""
    spot_only_if_cheaper: bool = False
    """Whether the nodes stay On-Demand unless Spot costs less."""


def size_nodes(design: Design, given: Given, request: NodeRequest, catalog: Catalog) -> Design:
    """Plan the node groups or, if they are held, only count their nodes.

    If the network has too few addresses for the planned nodes, it gets larger ones that fit.

    Raises:
        UnschedulableWorkloadError: The design's node platform cannot run one of the workloads.
    """
    if given.holds_groups:
        return count_nodes_again(design, given, catalog)
    planned = plan_nodes(design, given, request, catalog).design
    if given.holds_types or _has_enough_addresses(planned, given, catalog):
        return planned
    for vcpus in _LARGER_VCPUS:
        larger = plan_nodes(design, given, request, catalog, vcpus).design
        if _has_enough_addresses(larger, given, catalog):
            return larger
    return planned  # a rule reports the shortage


def count_nodes_again(design: Design, given: Given, catalog: Catalog) -> Design:
    """Return ``design`` with the node counts that it needs. Given counts stay as they are."""
    resized = resize_node_groups(design, catalog, keep=given.sized_groups)
    if design.origin.needs_all_orders:
        return add_nodes_for_all_arrival_orders(resized, catalog, given.sized_groups)
    return resized


def size_nodes_again(
    design: Design, earlier: Design, given: Given, request: NodeRequest, catalog: Catalog
) -> Design:
    """Size the nodes after a network change. Keep the types of ``earlier`` if they cost less."""
    planned = size_nodes(design, given, request, catalog)
    if given.holds_groups or given.holds_types:
        return planned
    if _read_node_types(planned) == _read_node_types(earlier):
        return planned
    holding_earlier_types = replace(given, design=earlier, held=given.held | {HELD_TYPES})
    on_earlier_types = size_nodes(design, holding_earlier_types, request, catalog)
    is_cheaper = price_node_groups(on_earlier_types, catalog) < price_node_groups(planned, catalog)
    if is_cheaper and _has_enough_addresses(on_earlier_types, given, catalog):
        return on_earlier_types
    return planned


def _has_enough_addresses(design: Design, given: Given, catalog: Catalog) -> bool:
    """Return whether the nodes have enough IP addresses, if need be with other subnets."""
    if not count_missing_addresses(design, catalog):
        return True
    with_new_subnets = apply_choices(design, choose_subnets(design, given.values, catalog))
    return not count_missing_addresses(with_new_subnets, catalog)


def plan_nodes(
    design: Design, given: Given, request: NodeRequest, catalog: Catalog, min_vcpus: int = 0
) -> PlannedNodes:
    """Plan the node groups, with workers of at least ``min_vcpus``."""
    only_zone = find_only_node_zone(design) if design.control_plane.managed else None
    if not only_zone:
        return _plan_nodes_in_all_zones(design, given, request, catalog, min_vcpus)
    # EKS needs subnets in a second AZ. Hide that AZ while planning, so that it gets no nodes.
    single_zone = paths.replace(design, {"placement.zones": [only_zone]})
    planned = _plan_nodes_in_all_zones(single_zone, given, request, catalog, min_vcpus)
    pinned_groups = pin_node_groups(planned.design, [only_zone])
    changes = {"placement.zones": list(design.placement.zones)} | pinned_groups
    return planned._replace(design=paths.replace(planned.design, changes))


def _plan_nodes_in_all_zones(
    design: Design, given: Given, request: NodeRequest, catalog: Catalog, min_vcpus: int
) -> PlannedNodes:
    """Plan node groups across the design's AZs, with about the requested share of Spot."""
    from advisor.sizing.fleets import TypeRule, plan_fleets  # not needed for held node groups

    held_fields = list(given.values)
    pod_subnets = list_pod_subnets(design) or design.network.subnets
    if any(subnet.id for subnet in pod_subnets):  # an existing subnet may have no free /28 left
        held_fields.append("network.prefix_delegation")
    held_types = _read_node_types(given.design) if given.holds_types else None
    rule = TypeRule(bool(request.spot_share), request.takes_cheapest_type, held_types, min_vcpus)
    options = plan_fleets(design, catalog, keep=held_fields, rule=rule)
    planned = options.design
    if request.spot_share:
        spot_designs = [with_node_groups(planned, pools) for pools in options.with_spot]
        if not spot_designs or (request.spot_only_if_cheaper and not options.saves_with_spot):
            # Plan again, because Spot prices must not decide the type of On-Demand nodes.
            on_demand = request._replace(spot_share=0)
            return _plan_nodes_in_all_zones(design, given, on_demand, catalog, min_vcpus)

        def measure_share_difference(spot_design: Design) -> float:
            return abs(compute_spot_share(spot_design, catalog) - request.spot_share)

        planned = min(spot_designs, key=measure_share_difference)
    if design.origin.needs_all_orders:
        planned = add_nodes_for_all_arrival_orders(planned, catalog)
    return PlannedNodes(set_minimum_sizes(planned, catalog), options.usual_type)


def _read_node_types(design: Design) -> NodeTypes:
    """Return each group's first instance type, and whether the nodes use prefix delegation."""
    from advisor.sizing.group_layout import NodeTypes

    by_group = tuple((pool.name, pool.instance_types[0]) for pool in design.nodes.pools)
    return NodeTypes(by_group, adds_prefixes=design.network.prefix_delegation)


def choose_control_plane_instances(design: Design, given: Given, catalog: Catalog) -> Design:
    """Use the cheapest equivalent instance types for a self-managed control plane and etcd."""
    if design.control_plane.managed:
        return design
    fields = ["control_plane.instance_type"]
    if design.etcd.topology is EtcdTopology.DEDICATED:
        fields.append("etcd.instance_type")
    region = design.placement.region
    zone_count = count_zones(design)
    changes = {}
    for path in fields:
        current = catalog.instance_type(paths.get(design, path))
        if current is None or path in given.values:
            continue
        if cheaper := find_cheaper_type(current, current.arch, region, zone_count, catalog):
            changes[path] = cheaper
    return paths.replace(design, changes) if changes else design
