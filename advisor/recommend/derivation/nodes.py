"""Gives a design its nodes, once its architecture is chosen."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import TYPE_CHECKING, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.catalog.instance_types import find_cheaper_type
from advisor.decisions.questions.zone_count import pin_node_groups
from advisor.decisions.registry import find_node_group
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.derived_fields import (
    COUNT_FIELDS,
    HELD_TYPES,
    RULES_VERSION,
    format_group_path,
    has_derived_architecture,
    list_given_fields,
)
from advisor.model.design import Design
from advisor.model.queries.node_zones import count_zones, find_only_node_zone
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import EtcdTopology
from advisor.plan.addresses.address_plan import count_missing_addresses
from advisor.plan.network.pod_subnets import list_pod_subnets
from advisor.plan.placement.simulation import CONFIRMING_ORDERS, list_size_checks, simulate_design
from advisor.recommend.answers.given import Given
from advisor.recommend.layouts import (
    compute_spot_share,
    has_fixed_nodes,
    has_plain_node_groups,
    uses_spot,
)
from advisor.recommend.ranking.ordering import Criterion
from advisor.recommend.stages import Choice
from advisor.recommend.stages.choice import apply_choices
from advisor.recommend.stages.subnets import LAYOUT, POD_VPC_CIDR, choose_subnets
from advisor.sizing.allowances import SAMPLE_PODS
from advisor.sizing.counts import (
    price_node_groups,
    resize_node_groups,
    set_minimum_sizes,
    with_node_groups,
)
from advisor.sizing.group_roles import list_workers_first

if TYPE_CHECKING:
    from advisor.sizing.group_layout import NodeTypes

_LARGER_VCPUS: Final = (4, 8, 16, 32, 48, 64)
"""The node sizes to try, in order, while the subnets have too few addresses."""
_STEADY_TYPE: Final = (
    "This type runs your pods at a low cost, and stays a good fit as their number changes."
)


class _PlannedNodes(NamedTuple):
    design: Design
    usual_type: str
    """The ladder's type for the general workers, if they got one that fits much better."""


class _SteadyType(NamedTuple):
    name: str
    """The type that a node group gets without a budget or a shortage of IP addresses."""
    lacks_addresses: bool
    usual_type: str


class NodeRequest(NamedTuple):
    """What a derivation asks of the sizer."""

    spot_share: float = 0
    """The share of the worker vCPUs to run on Spot Instances, as nearly as possible."""
    takes_cheapest_type: bool = False
    spot_must_pay: bool = False
    """Whether the nodes stay On-Demand unless Spot costs less."""


def size_nodes(design: Design, given: Given, request: NodeRequest, catalog: Catalog) -> Design:
    """Plan the node groups or, if they are held, only count their nodes.

    If the network has too few addresses for the planned nodes, it gets larger ones that fit.

    Raises:
        UnschedulableWorkloadError: The design's node platform cannot run one of the workloads.
    """
    if given.holds_groups:
        return count_nodes_again(design, given, catalog)
    planned = _plan_nodes(design, given, request, catalog).design
    if given.holds_types or _can_fit_network(planned, given, catalog):
        return planned
    for vcpus in _LARGER_VCPUS:
        larger = _plan_nodes(design, given, request, catalog, vcpus).design
        if _can_fit_network(larger, given, catalog):
            return larger
    return planned  # a rule reports the shortage


def count_nodes_again(design: Design, given: Given, catalog: Catalog) -> Design:
    """Return ``design`` with the counts that its node groups need, apart from the user's own."""
    resized = resize_node_groups(design, catalog, keep=given.sized_groups)
    if design.origin.needs_all_orders:
        return add_nodes_for_unlucky_orders(resized, catalog, given.sized_groups)
    return resized


def size_nodes_again(
    design: Design, earlier: Design, given: Given, request: NodeRequest, catalog: Catalog
) -> Design:
    """Size the nodes for another network, on the types of ``earlier`` unless others cost less."""
    planned = size_nodes(design, given, request, catalog)
    if given.holds_groups or given.holds_types:
        return planned
    if _read_node_types(planned) == _read_node_types(earlier):
        return planned
    holding = replace(given, design=earlier, held=given.held | {HELD_TYPES})
    kept = size_nodes(design, holding, request, catalog)
    is_cheaper = price_node_groups(kept, catalog) < price_node_groups(planned, catalog)
    return kept if is_cheaper and _can_fit_network(kept, given, catalog) else planned


def _can_fit_network(design: Design, given: Given, catalog: Catalog) -> bool:
    """Other subnets cost nothing, so they come before other nodes."""
    if not count_missing_addresses(design, catalog):
        return True
    divided = apply_choices(design, choose_subnets(design, given.values, catalog))
    return not count_missing_addresses(divided, catalog)


def _plan_nodes(
    design: Design, given: Given, request: NodeRequest, catalog: Catalog, least_vcpus: int = 0
) -> _PlannedNodes:
    from advisor.sizing.fleets import TypeRule, plan_fleets  # not needed for held node groups

    if design.control_plane.managed and (zone := find_only_node_zone(design)):
        # The sizer fills every AZ, so it does not see the one that only has subnets for EKS.
        narrowed = paths.replace(design, {"placement.zones": [zone]})
        sized, usual_type = _plan_nodes(narrowed, given, request, catalog, least_vcpus)
        changes = {"placement.zones": list(design.placement.zones)} | pin_node_groups(sized, [zone])
        return _PlannedNodes(paths.replace(sized, changes), usual_type)
    keep = list(given.values)
    if any(subnet.id for subnet in list_pod_subnets(design) or design.network.subnets):
        keep.append("network.prefix_delegation")  # an existing subnet may have no free /28 left
    held = _read_node_types(given.design) if given.holds_types else None
    rule = TypeRule(bool(request.spot_share), request.takes_cheapest_type, held, least_vcpus)
    fleets = plan_fleets(design, catalog, keep=keep, rule=rule)
    planned = fleets.design
    if request.spot_share:
        layouts = [with_node_groups(planned, pools) for pools in fleets.with_spot]
        if not layouts or (request.spot_must_pay and not fleets.saves_with_spot):
            # Spot prices must not decide the type of On-Demand nodes.
            return _plan_nodes(design, given, request._replace(spot_share=0), catalog, least_vcpus)

        def measure_distance(layout: Design) -> float:
            return abs(compute_spot_share(layout, catalog) - request.spot_share)

        planned = min(layouts, key=measure_distance)
    if design.origin.needs_all_orders:
        planned = add_nodes_for_unlucky_orders(planned, catalog)
    return _PlannedNodes(set_minimum_sizes(planned, catalog), fleets.usual_type)


def _read_node_types(design: Design) -> NodeTypes:
    from advisor.sizing.group_layout import NodeTypes

    by_group = tuple((pool.name, pool.instance_types[0]) for pool in design.nodes.pools)
    return NodeTypes(by_group, adds_prefixes=design.network.prefix_delegation)


def needs_confirmation(design: Design) -> bool:
    """Return whether the arrival order of the pods can decide the number of nodes.

    Karpenter and Auto Mode launch a node for any Pending pod.
    """
    return bool(design.workload.shapes) and has_fixed_nodes(design)


def add_nodes_for_unlucky_orders(
    design: Design, catalog: Catalog, keep: Collection[str] = ()
) -> Design:
    """Return ``design`` with the nodes for the full number of arrival orders; itself if it has."""
    if not needs_confirmation(design):
        return design
    size, peak, lose_zone = list_size_checks(design)[0]
    orders = count_confirming_orders(design)
    verdict = simulate_design(
        design, catalog, size=size, peak=peak, lose_zone=lose_zone, orders=orders
    )
    if verdict.fits is not False:
        return design
    resized = resize_node_groups(design, catalog, keep=keep, orders=CONFIRMING_ORDERS)
    return max(design, resized, key=lambda each: sum(pool.desired for pool in each.nodes.pools))


def describe_missing_nodes(design: Design, catalog: Catalog) -> str:
    """Return a warning if a derived design fails the full number of arrival orders; else empty."""
    if not has_derived_architecture(design):
        return ""
    grown = add_nodes_for_unlucky_orders(design, catalog)
    answers = [
        f"--answer pool-{field}:{new.name}={getattr(new, field)}"
        for old, new in zip(design.nodes.pools, grown.nodes.pools, strict=True)
        for field in COUNT_FIELDS
        if getattr(new, field) > getattr(old, field)
    ]
    if not answers:
        return ""
    return (
        f"Pods stay Pending on the running nodes in some of {CONFIRMING_ORDERS} random arrival "
        f"orders. To add the missing nodes, run k8s-advisor ask with {' '.join(answers)}"
    )


def count_confirming_orders(design: Design) -> int:
    """Return how many random arrival orders of its pods a design must pass."""
    # A layout with Spot has the nodes of an On-Demand one, and a large cluster is slow to shuffle.
    return 0 if uses_spot(design) and design.workload.pods > SAMPLE_PODS else CONFIRMING_ORDERS


def choose_instance_types(design: Design, group: str, catalog: Catalog) -> Choice | None:
    """Return the types that the sizer plans for a node group; None if the user set the group up."""
    own = find_node_group(design, group)
    if design.origin.exists:
        reason = "The cluster exists, and another instance type would replace its nodes."
        return Choice(list(own.instance_types), reason, Criterion.KEEP)
    is_derived = has_derived_architecture(design) and not any(
        path.startswith(format_group_path(own.name)) for path in list_given_fields(design)
    )
    is_stored = design.origin.rules_version < RULES_VERSION or HELD_TYPES in design.origin.held
    planned: NodePool | None = own
    if is_stored or not is_derived:
        planned = _plan_group_again(design, own.name, catalog, is_derived=is_derived)
    if planned is None:
        return None
    reason = _explain_instance_type(design, planned, catalog)
    return Choice(list(planned.instance_types), reason, Criterion.COST)


def _explain_instance_type(design: Design, group: NodePool, catalog: Catalog) -> str:
    is_first = group.name == list_workers_first(design, catalog)[0].name
    if group.spot_percent and not (is_first or group.taints):
        return _STEADY_TYPE  # it follows the On-Demand workers, so another size can cost less
    if group.taints or not is_first:
        return "Among current instance types, this one runs these pods at the lowest cost."
    own = group.instance_types[0]
    name, lacks_addresses, usual_type = _plan_steady_type(design, group, catalog)
    if lacks_addresses:
        return (
            f"The subnets have too few IP addresses for {name} nodes at maximum size. "
            "Fewer, larger nodes fit."
        )
    if name != own and design.goals.monthly_budget_usd is not None:
        return f"This type is the cheapest for exactly these pods. Without a budget, use {name}."
    if name == own and usual_type:
        return (
            f"At exactly this size, it costs over 10% less than {usual_type}, which is the better "
            "fit for slightly more or fewer pods."
        )
    return _STEADY_TYPE


def find_type_without_addresses(design: Design, catalog: Catalog) -> str:
    """Return the smaller type that the workers gave up for lack of IP addresses; empty if none."""
    groups = list_workers_first(design, catalog)
    if not groups:
        return ""
    steady = _plan_steady_type(design, groups[0], catalog)
    own, other = map(catalog.instance_type, (groups[0].instance_types[0], steady.name))
    is_smaller = own and other and other.vcpus < own.vcpus
    return steady.name if steady.lacks_addresses and is_smaller else ""


def _plan_steady_type(design: Design, group: NodePool, catalog: Catalog) -> _SteadyType:
    own = group.instance_types[0]
    request = NodeRequest(compute_spot_share(design, catalog))
    try:
        steady, usual_type = _plan_nodes(design, _hold_subnets(design), request, catalog)
    except AdvisorError:
        return _SteadyType(own, False, "")
    name = next((p.instance_types[0] for p in steady.nodes.pools if p.name == group.name), own)
    lacks_addresses = name != own and bool(count_missing_addresses(steady, catalog))
    return _SteadyType(name, lacks_addresses, usual_type)


def _hold_subnets(design: Design) -> Given:
    values = {path: paths.get_plain(design, path) for path in (LAYOUT, POD_VPC_CIDR)}
    return Given(design, frozenset(), values)


def _plan_group_again(
    design: Design, name: str, catalog: Catalog, *, is_derived: bool
) -> NodePool | None:
    """Return the group as the sizer plans it; None if it plans other groups than the design has."""
    if not (is_derived or has_plain_node_groups(design)):
        return None
    request = NodeRequest(compute_spot_share(design, catalog))
    try:
        pools = size_nodes(design, _hold_subnets(design), request, catalog).nodes.pools
    except AdvisorError:
        return None
    if not is_derived and [p.name for p in pools] != [p.name for p in design.nodes.pools]:
        return None
    return next((pool for pool in pools if pool.name == name), None)


def choose_control_plane_instances(design: Design, given: Given, catalog: Catalog) -> Design:
    """Use the cheapest equivalent instance types for a self-managed control plane and etcd."""
    if design.control_plane.managed:
        return design
    fields = ["control_plane.instance_type"]
    if design.etcd.topology is EtcdTopology.DEDICATED:
        fields.append("etcd.instance_type")
    region, zones, changes = design.placement.region, count_zones(design), {}
    for path in fields:
        current = catalog.instance_type(paths.get(design, path))
        if current is None or path in given.values:
            continue
        if cheaper := find_cheaper_type(current, current.arch, region, zones, catalog):
            changes[path] = cheaper
    return paths.replace(design, changes) if changes else design
