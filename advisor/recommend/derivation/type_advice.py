"""Recommends the instance types of a node group, and explains them.

A design does not record why it has a type. To find the reason, the nodes are planned again without
the budget and the address limits, and the result is compared with the design.
"""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.decisions.registry import find_node_group
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.derived_fields import (
    HELD_TYPES,
    RULES_VERSION,
    format_group_path,
    has_derived_architecture,
    list_given_fields,
)
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.plan.addresses.address_plan import count_missing_addresses
from advisor.recommend.answers.given import Given
from advisor.recommend.derivation.nodes import NodeRequest, plan_nodes, size_nodes
from advisor.recommend.layouts import (
    compute_spot_share,
    has_plain_node_groups,
)
from advisor.recommend.ranking.ordering import Criterion
from advisor.recommend.stages import Choice
from advisor.recommend.stages.subnets import LAYOUT, POD_VPC_CIDR
from advisor.sizing.group_roles import list_workers_first

_GOOD_FIT_REASON: Final = (
    "This type runs your pods at a low cost, and stays a good fit as their number changes."
)


class _PreferredType(NamedTuple):
    """The instance type that a node group gets without a budget or a shortage of IP addresses."""

    name: str
    lacks_addresses: bool
    """Whether the group has another type, and the subnets are too small for this one."""
    usual_type: str
    """As in ``PlannedNodes``."""


def choose_instance_types(design: Design, group: str, catalog: Catalog) -> Choice | None:
    """Return the recommended instance types of a node group, with the reason.

    Return None if the user set up the groups in a way that planning does not reproduce.
    """
    pool = find_node_group(design, group)
    if design.origin.exists:
        reason = "The cluster exists, and another instance type would replace its nodes."
        return Choice(list(pool.instance_types), reason, Criterion.KEEP)
    is_group_derived = has_derived_architecture(design) and not any(
        path.startswith(format_group_path(pool.name)) for path in list_given_fields(design)
    )
    has_earlier_types = (
        design.origin.rules_version < RULES_VERSION or HELD_TYPES in design.origin.held
    )
    planned: NodePool | None = pool
    if has_earlier_types or not is_group_derived:
        planned = _plan_group_again(design, pool.name, catalog, is_group_derived=is_group_derived)
    if planned is None:
        return None
    reason = _explain_instance_type(design, planned, catalog)
    return Choice(list(planned.instance_types), reason, Criterion.COST)


def _explain_instance_type(design: Design, group: NodePool, catalog: Catalog) -> str:
    """Return the sentence that tells the user why a node group gets its instance type."""
    is_main_group = group.name == list_workers_first(design, catalog)[0].name
    is_spot_copy = group.spot_percent and not is_main_group and not group.taints
    if is_spot_copy:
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
    if preferred.name == chosen_type and preferred.usual_type:
        return (
            f"At exactly this size, it costs over 10% less than {preferred.usual_type}, "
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
        planned = plan_nodes(design, _hold_subnets(design), request, catalog)
    except AdvisorError:
        return _PreferredType(current_type, lacks_addresses=False, usual_type="")
    planned_group = _find_group(planned.design, group.name) or group
    name = planned_group.instance_types[0]
    lacks_addresses = name != current_type and count_missing_addresses(planned.design, catalog)
    return _PreferredType(name, bool(lacks_addresses), planned.usual_type)


def _find_group(design: Design, name: str) -> NodePool | None:
    return next((pool for pool in design.nodes.pools if pool.name == name), None)


def _hold_subnets(design: Design) -> Given:
    """Return an input for planning in which only the subnet layout and the pod CIDR are held."""
    values = {path: paths.get_plain(design, path) for path in (LAYOUT, POD_VPC_CIDR)}
    return Given(design, frozenset(), values)


def _plan_group_again(
    design: Design, name: str, catalog: Catalog, *, is_group_derived: bool
) -> NodePool | None:
    """Return the group as it would be planned now; None if planning gives different groups."""
    if not (is_group_derived or has_plain_node_groups(design)):
        return None
    request = NodeRequest(compute_spot_share(design, catalog))
    try:
        planned = size_nodes(design, _hold_subnets(design), request, catalog)
    except AdvisorError:
        return None
    planned_names = [pool.name for pool in planned.nodes.pools]
    if not is_group_derived and planned_names != [pool.name for pool in design.nodes.pools]:
        return None
    return _find_group(planned, name)
