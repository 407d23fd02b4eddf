"""Chooses the number of Regions and AZs from the goals."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain
from typing import Final

from advisor.decisions.patches.region_changes import describe_zone_limit
from advisor.decisions.questions.zone_count import has_third_zone
from advisor.model.design import Design
from advisor.model.queries.protections import wants_waf
from advisor.model.queries.workload_kinds import has_databases
from advisor.model.sections.shapes import PodShape
from advisor.model.vocabulary import Environment, RegionMode, ScenarioId
from advisor.plan.regions.failover import has_volumes
from advisor.recommend.ranking.ordering import Criterion
from advisor.recommend.ranking.preferences import get_threshold
from advisor.recommend.stages.choice import (
    Choice,
    is_production,
    must_survive,
    must_survive_zone,
    prefer,
)
from advisor.recommend.stages.control_plane import needs_redundant_control_plane
from advisor.scheduling.cluster import ZONE_LABELS

_NO_THIRD_ZONE: Final = "Your requirements do not need a third AZ."


def choose_region_mode(design: Design) -> Iterator[Choice]:
    """Add a standby cluster if a goal needs a second Region. Otherwise the user decides."""
    if design.regions.additional:
        return
    target = design.goals.availability_percent
    if must_survive(design, ScenarioId.REGION):
        reason = "Surviving a Region outage, as you require, takes a cluster in a second Region."
    elif target >= get_threshold("second_region_from_percent"):
        reason = f"The {target:g}% target is out of reach in one Region at assumed failure rates."
    else:
        return
    if has_volumes(design):
        reason += " With volumes, a failover takes an operator and a restore."
    yield Choice(RegionMode.WARM_STANDBY.value, reason)


def choose_zone_count(design: Design) -> Iterator[Choice]:
    """Choose three AZs to survive an outage, and otherwise the fewest that the platform takes."""
    for choice in _choose_zone_count_for_goals(design):
        if choice.value == 3 and not has_third_zone(design):
            yield Choice(2, describe_zone_limit(design.placement.region))
        else:
            yield choice


def _choose_zone_count_for_goals(design: Design) -> Iterator[Choice]:
    is_self_managed = not design.control_plane.managed
    if must_survive_zone(design) and (is_self_managed or has_databases(design.workload)):
        subject = "etcd" if is_self_managed else "A replicated database"
        reason = f"{_describe_zone_goal(design)} {subject} needs 3 AZs to keep quorum if one fails."
        yield prefer(3, "three-zones-for-quorum", reason, rival=2)
    elif must_survive_zone(design):
        reason = f"{_describe_zone_goal(design)} Losing 1 of 3 AZs leaves two thirds of the nodes."
        yield prefer(3, "three-zones-for-an-outage", reason, rival=2)
    elif any(map(_depends_on_zones, design.workload.shapes)):
        yield Choice(3, "Some pods select or spread over AZs, and could stay Pending in fewer.")
    elif is_self_managed and needs_redundant_control_plane(design):
        reason = "The 3 etcd members belong in separate AZs."
        yield prefer(3, "three-zones-for-quorum", reason, rival=2)
    elif is_production(design):
        reason = f"Production nodes belong in at least 2 AZs. {_NO_THIRD_ZONE}"
        yield prefer(2, "several-zones-in-production", reason, rival=3)
    elif is_self_managed and wants_waf(design):
        yield Choice(2, "AWS WAF needs an ALB, which needs 2 AZs.", rival=1)
    elif is_self_managed:
        reason = "The cluster need not survive an AZ outage. One AZ has no cross-AZ charges."
        yield Choice(1, reason, Criterion.COST, rival=3)
        reason = f"An ALB needs 2 AZs. {_NO_THIRD_ZONE}"
        yield Choice(2, reason, Criterion.COST, rival=3, presumed_cause="load_balancing.kind")
    else:
        reason = f"EKS needs subnets in 2 AZs even if nodes use only one. {_NO_THIRD_ZONE}"
        yield Choice(2, reason, Criterion.COST, rival=3)


def _describe_zone_goal(design: Design) -> str:
    """In staging, the goal is only the default of a new design. An opened file does not get it."""
    if design.goals.environment is Environment.STAGING:
        return "This staging cluster is set to survive an AZ outage, like production."
    return "The cluster must survive an AZ outage."


def _depends_on_zones(shape: PodShape) -> bool:
    selectors = chain(shape.node_selector, *(term.requirements for term in shape.node_affinity))
    selects_zone = any(selector.key in ZONE_LABELS for selector in selectors)
    return selects_zone or shape.one_per_zone or shape.zone_min_domains > 2
