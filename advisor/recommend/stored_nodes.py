"""Holds the nodes of a design that earlier rules derived, where today's would choose others.

Otherwise any answer, such as one about log retention, would replace them. The design also
keeps the resources that a new one would not get.
"""

from __future__ import annotations

from advisor.decisions.conditions import lacks_public_subnets, uses_kops
from advisor.decisions.geographies import suggest_second_region
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.derived_fields import (
    HELD_TAINTS,
    HELD_TRAFFIC_PATH,
    HELD_TYPES,
    RULES_VERSION,
    SPOT_SHARE,
    has_derived_architecture,
    is_derived,
    list_given_fields,
    record_given_fields,
    record_held_fields,
)
from advisor.model.design import Design
from advisor.model.labels import SYSTEM_TAINT
from advisor.model.vocabulary import Scheme
from advisor.plan.provisioning import vpc_exists
from advisor.recommend.context import DerivationContext
from advisor.recommend.derive import derive_design
from advisor.recommend.etcd_size import DATABASE_SIZE, SIZED_FOR_DATABASE, list_etcd_differences
from advisor.recommend.given import AUTOSCALER, MANAGED, read_given
from advisor.recommend.needed_resources import FLOW_LOGS, list_unused_addons
from advisor.sizing.cluster_services import SERVICE_SIZE_FIELDS

_CNI = "network.cni"
_NODE_FIELDS = (AUTOSCALER, HELD_TYPES)
_SYSTEM_FIELDS = (HELD_TAINTS, *SERVICE_SIZE_FIELDS)
_OTHER_REGIONS = ("regions.backup_regions", "regions.additional")
_CONCEDED_FIELDS = (MANAGED, "placement.zones", "network.nat.mode", "network.node_subnets")


def hold_stored_nodes(design: Design, context: DerivationContext) -> Design:
    """Return ``design`` with a record of what it holds against today's rules."""
    if not _has_earlier_rules(design):
        return design
    design, held = _keep_stored_resources(design), list(design.origin.held)
    if uses_kops(design) and is_derived(design, _CNI) and _CNI not in held:
        held.append(_CNI)  # any later answer could lead to an ALB, and so to Cilium's ENI mode
    # What is held can change what a budget gives up, so compare again until nothing differs.
    while differing := _list_differences(record_held_fields(design, held), context):
        if set(differing) <= set(held):
            break
        held += (path for path in differing if path not in held)
    return record_held_fields(design, held)


def release_stored_nodes(design: Design) -> Design:
    """Return ``design`` with nodes that follow today's rules. Its other resources stay."""
    if _has_earlier_rules(design):
        design = _keep_stored_resources(design)
    return record_held_fields(design, ())


def _has_earlier_rules(design: Design) -> bool:
    return has_derived_architecture(design) and design.origin.rules_version < RULES_VERSION


def _keep_stored_resources(design: Design) -> Design:
    """Record them as given. They may be in use by now, so only an answer may remove them."""
    kept = list_unused_addons(design)
    if vpc_exists(design) and design.network.flow_logs:
        kept.append(FLOW_LOGS)
    is_public = design.load_balancing.scheme is Scheme.PUBLIC
    if vpc_exists(design) and is_public and lacks_public_subnets(design):
        kept.append("load_balancing.scheme")  # it may have found subnets that are not listed
    suggested = (suggest_second_region(design.placement.region),)
    kept += [p for p in _OTHER_REGIONS if paths.get(design, p) not in (None, (), suggested)]
    return record_given_fields(design, list_given_fields(design).union(kept)) if kept else design


def _list_differences(design: Design, context: DerivationContext) -> list[str]:
    given = read_given(design, list_given_fields(design))
    try:
        derived = derive_design(given, context, confirms=False).design
    except AdvisorError:  # the edit reports it
        return []
    traffic = [p for p in HELD_TRAFFIC_PATH if paths.get(design, p) != paths.get(derived, p)]
    unheld = [path for path in traffic if path not in given.held]
    if unheld and design.control_plane.managed == derived.control_plane.managed:
        return unheld[:1]  # the others, and the nodes, may follow from it
    differing = list_etcd_differences(design, derived)
    if design.goals.monthly_budget_usd is not None:
        differing += [p for p in _CONCEDED_FIELDS if paths.get(design, p) != paths.get(derived, p)]
    if given.holds_groups:
        return differing
    differing += [p for p in SERVICE_SIZE_FIELDS if paths.get(design, p) != paths.get(derived, p)]
    if _has_system_taint(derived) and not _has_system_taint(design):
        differing.append(HELD_TAINTS)
    if any(path in _SYSTEM_FIELDS and path not in given.held for path in differing):
        return differing  # with these held, today's rules may give the same nodes
    if _describe_nodes(design) != _describe_nodes(derived):
        differing += _NODE_FIELDS
    if given.holds_types and _describe_spot(design) != _describe_spot(derived):
        differing.append(SPOT_SHARE)
    return differing


def _has_system_taint(design: Design) -> bool:
    return any(taint.key == SYSTEM_TAINT for pool in design.nodes.pools for taint in pool.taints)


def _describe_nodes(design: Design) -> object:
    types = {pool.name: pool.instance_types[0] for pool in design.nodes.pools}
    return design.autoscaling.engine, design.network.prefix_delegation, types


def _describe_spot(design: Design) -> object:
    return [(pool.name, pool.spot_percent, pool.on_demand_base) for pool in design.nodes.pools]


def release_for_answer(design: Design, path: str) -> Design:
    """Return ``design`` without the holds that an answer for ``path`` decides again."""
    held = design.origin.held
    if path == MANAGED:  # that is another cluster
        remaining = []
    elif path == AUTOSCALER:  # another platform replaces the nodes anyway
        remaining = [each for each in held if each in HELD_TRAFFIC_PATH]
    elif path.startswith("goals."):
        staying = (*_NODE_FIELDS, *_SYSTEM_FIELDS, *SIZED_FOR_DATABASE, *HELD_TRAFFIC_PATH)
        remaining = [each for each in held if each in staying]
    elif path == DATABASE_SIZE:
        remaining = [each for each in held if each not in SIZED_FOR_DATABASE]
    else:
        remaining = [each for each in held if each != path]
    return record_held_fields(design, remaining) if len(remaining) < len(held) else design
