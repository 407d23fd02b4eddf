"""Gives a design its nodes once its architecture is chosen, and explains their instance types.

``advisor.sizing`` does the planning. This module tells it what is held, and checks two things: that
the subnets have enough IP addresses, and that the pods fit in whichever order they arrive.
"""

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
_GOOD_FIT_REASON: Final = (
    "This type runs your pods at a low cost, and stays a good fit as their number changes."
)


class _PlannedNodes(NamedTuple):
    """A design with newly planned node groups."""

    design: Design
    runner_up_type: str
    """The workers' type at similar pod counts, if another is much cheaper here; else empty."""


class _PreferredType(NamedTuple):
    """The instance type that a node group gets without a budget or a shortage of IP addresses."""

    name: str
    lacks_addresses: bool
    """Whether the group has another type, and the subnets are too small for this one."""
    runner_up_type: str
    """As in ``_PlannedNodes``."""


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
    planned = _plan_nodes(design, given, request, catalog).design
    if given.holds_types or _has_enough_addresses(planned, given, catalog):
        return planned
    for vcpus in _LARGER_VCPUS:
        larger = _plan_nodes(design, given, request, catalog, vcpus).design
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


def _plan_nodes(
    design: Design, given: Given, request: NodeRequest, catalog: Catalog, min_vcpus: int = 0
) -> _PlannedNodes:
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
) -> _PlannedNodes:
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
    return _PlannedNodes(set_minimum_sizes(planned, catalog), options.usual_type)


def _read_node_types(design: Design) -> NodeTypes:
    """Return each group's first instance type, and whether the nodes use prefix delegation."""
    from advisor.sizing.group_layout import NodeTypes

    by_group = tuple((pool.name, pool.instance_types[0]) for pool in design.nodes.pools)
    return NodeTypes(by_group, adds_prefixes=design.network.prefix_delegation)


def depends_on_arrival_order(design: Design) -> bool:
    """Return whether the arrival order of the pods can decide the number of nodes.

    It cannot with Karpenter or Auto Mode, which launch a node for any Pending pod.
    """
    return bool(design.workload.shapes) and has_fixed_nodes(design)


def add_nodes_for_all_arrival_orders(
    design: Design, catalog: Catalog, keep: Collection[str] = ()
) -> Design:
    """Add nodes if pods stay Pending in any of the simulated random arrival orders.

    The node groups named in ``keep`` are not resized.
    """
    if not depends_on_arrival_order(design):
        return design
    size, peak, lose_zone = list_size_checks(design)[0]
    orders = count_confirming_orders(design)
    verdict = simulate_design(
        design, catalog, size=size, peak=peak, lose_zone=lose_zone, orders=orders
    )
    if verdict.fits is not False:
        return design
    resized = resize_node_groups(design, catalog, keep=keep, orders=CONFIRMING_ORDERS)
    return max(design, resized, key=_count_desired_nodes)


def _count_desired_nodes(design: Design) -> int:
    return sum(pool.desired for pool in design.nodes.pools)


def describe_missing_nodes(design: Design, catalog: Catalog) -> str:
    """Return a warning if a derived design lacks nodes for some arrival order; else empty."""
    if not has_derived_architecture(design):
        return ""
    grown = add_nodes_for_all_arrival_orders(design, catalog)
    answers = []
    for pool, grown_pool in zip(design.nodes.pools, grown.nodes.pools, strict=True):
        for field in COUNT_FIELDS:
            needed_count = getattr(grown_pool, field)
            if needed_count > getattr(pool, field):
                answers.append(f"--answer pool-{field}:{grown_pool.name}={needed_count}")
    if not answers:
        return ""
    return (
        f"Pods stay Pending on the running nodes in some of {CONFIRMING_ORDERS} random arrival "
        f"orders. To add the missing nodes, run k8s-advisor ask with {' '.join(answers)}"
    )


def count_confirming_orders(design: Design) -> int:
    """Return how many random arrival orders of its pods a design must pass."""
    if uses_spot(design) and design.workload.pods > SAMPLE_PODS:
        return 0  # it has the nodes of an On-Demand design, and so many pods are slow to simulate
    return CONFIRMING_ORDERS


def choose_instance_types(design: Design, group: str, catalog: Catalog) -> Choice | None:
    """Return the recommended instance types of a node group, with the reason.

    Return None if the user set up the groups in a way that planning does not reproduce.
    """
    pool = find_node_group(design, group)
    if design.origin.exists:
        reason = "The cluster exists, and another instance type would replace its nodes."
        return Choice(list(pool.instance_types), reason, Criterion.KEEP)
    is_derived = has_derived_architecture(design) and not any(
        path.startswith(format_group_path(pool.name)) for path in list_given_fields(design)
    )
    has_earlier_types = (
        design.origin.rules_version < RULES_VERSION or HELD_TYPES in design.origin.held
    )
    planned: NodePool | None = pool
    if has_earlier_types or not is_derived:
        planned = _plan_group_again(design, pool.name, catalog, is_derived=is_derived)
    if planned is None:
        return None
    reason = _explain_instance_type(design, planned, catalog)
    return Choice(list(planned.instance_types), reason, Criterion.COST)


def _explain_instance_type(design: Design, group: NodePool, catalog: Catalog) -> str:
    """Return the sentence that tells the user why a node group gets its instance type."""
    is_main_group = group.name == list_workers_first(design, catalog)[0].name
    if group.spot_percent and not (is_main_group or group.taints):
        # A Spot group copies the size of the On-Demand workers, which may not be its cheapest.
        return _GOOD_FIT_REASON
    if group.taints or not is_main_group:
        return "Among current instance types, this one runs these pods at the lowest cost."
    chosen_type = group.instance_types[0]
    preferred = _find_preferred_type(design, group, catalog)
    if preferred.lacks_addresses:
        return (
            f"The subnets have too few IP addresses for {preferred.name} nodes at maximum size. "
            "Fewer, larger nodes fit."
        )
    if preferred.name != chosen_type and design.goals.monthly_budget_usd is not None:
        return (
            "This type is the cheapest for exactly these pods. "
            f"Without a budget, use {preferred.name}."
        )
    if preferred.name == chosen_type and preferred.runner_up_type:
        return (
            f"At exactly this size, it costs over 10% less than {preferred.runner_up_type}, "
            "which is the better fit for slightly more or fewer pods."
        )
    return _GOOD_FIT_REASON


def find_type_without_addresses(design: Design, catalog: Catalog) -> str:
    """Return the smaller type that the workers gave up for lack of IP addresses; empty if none."""
    groups = list_workers_first(design, catalog)
    if not groups:
        return ""
    preferred = _find_preferred_type(design, groups[0], catalog)
    current_type = catalog.instance_type(groups[0].instance_types[0])
    preferred_type = catalog.instance_type(preferred.name)
    is_smaller = current_type and preferred_type and preferred_type.vcpus < current_type.vcpus
    return preferred.name if preferred.lacks_addresses and is_smaller else ""


def _find_preferred_type(design: Design, group: NodePool, catalog: Catalog) -> _PreferredType:
    """Return the type that ``group`` gets if neither a budget nor IP addresses limit it."""
    current_type = group.instance_types[0]
    request = NodeRequest(compute_spot_share(design, catalog))
    try:
        planned = _plan_nodes(design, _hold_subnets(design), request, catalog)
    except AdvisorError:
        return _PreferredType(current_type, lacks_addresses=False, runner_up_type="")
    planned_group = _find_group(planned.design, group.name) or group
    name = planned_group.instance_types[0]
    lacks_addresses = name != current_type and count_missing_addresses(planned.design, catalog)
    return _PreferredType(name, bool(lacks_addresses), planned.runner_up_type)


def _find_group(design: Design, name: str) -> NodePool | None:
    return next((pool for pool in design.nodes.pools if pool.name == name), None)


def _hold_subnets(design: Design) -> Given:
    """Return an input for planning in which only the subnet layout and the pod CIDR are held."""
    values = {path: paths.get_plain(design, path) for path in (LAYOUT, POD_VPC_CIDR)}
    return Given(design, frozenset(), values)


def _plan_group_again(
    design: Design, name: str, catalog: Catalog, *, is_derived: bool
) -> NodePool | None:
    """Return the group as it would be planned now; None if planning gives different groups."""
    if not (is_derived or has_plain_node_groups(design)):
        return None
    request = NodeRequest(compute_spot_share(design, catalog))
    try:
        planned = size_nodes(design, _hold_subnets(design), request, catalog)
    except AdvisorError:
        return None
    planned_names = [pool.name for pool in planned.nodes.pools]
    if not is_derived and planned_names != [pool.name for pool in design.nodes.pools]:
        return None
    return _find_group(planned, name)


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
