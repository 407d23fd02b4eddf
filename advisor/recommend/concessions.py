"""What a budget may give up, in order, and the condition under which each concession lasts.

A design records the IDs in ``origin.conceded``. A derivation makes those whose condition holds, so
a concession ends with its condition, and returns with it.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from advisor.decisions.decision import Value
from advisor.decisions.needs.monitoring import choose_metrics_backend, fits_self_managed_prometheus
from advisor.decisions.patches.autoscaler_switch import can_export_karpenter
from advisor.model import paths
from advisor.model.derived_fields import HELD_TYPES, SPOT_SHARE
from advisor.model.design import Design
from advisor.model.queries.workload_kinds import (
    has_databases,
    has_jobs_open_to_spot,
    is_harmed_by_spot,
)
from advisor.model.queries.zone_goals import CAPACITY_FIELD, has_zone_outage_goal
from advisor.model.vocabulary import Environment, Metrics, NetworkAccess, ScenarioId
from advisor.recommend.answers.applying import Answer, get_question
from advisor.recommend.layouts import uses_spot
from advisor.recommend.stages.placement import choose_zone_count
from advisor.text import join_words

SOME_SPOT: Final = 0.01
"""A share that selects the planned layout with the least Spot."""
MOST_SPOT: Final = 1.0
NO_SPARE_NODES: Final = "no-spare-nodes"
NODE_GROUPS_ONLY: Final = "node-groups"
TWO_ZONES: Final = "two-azs"
SMALL_CONTROL_PLANE: Final = "small-control-plane"
_MAX_PODS_FOR_SMALL_CONTROL_PLANE: Final = 100
_SMALL_INSTANCES: Final = {
    "control_plane.instance_type": "t3.medium",  # what kops creates if it is not told otherwise
    "control_plane.root.size_gib": 32,
    "nodes.pools[0].root.size_gib": 32,
    "nodes.pools[0].expected_root_gib": 20,
}


@dataclass(frozen=True, slots=True)
class Adjustment:
    """A departure from what the stages would choose."""

    answers: Mapping[str, Value] = field(default_factory=dict)
    """By question ID."""
    spot_share: float | None = None
    settings: Mapping[str, Value] = field(default_factory=dict)
    """By field path."""
    accepted_rules: frozenset[str] = frozenset()
    """The warnings that it brings on purpose, which no automatic fix may undo."""
    takes_cheapest_type: bool = False


class Concession(NamedTuple):
    """One row of the budget's list."""

    id: str
    summary: str
    """What the design then does, as in "uses Spot Instances"."""
    adjustment: Adjustment
    is_allowed: Callable[[Design], bool] = lambda _: True
    companion: str = ""
    """The ID of an earlier row that may save only together with this one."""

    @property
    def path(self) -> str:
        """The field that it decides. A later concession replaces an earlier one for that field."""
        if self.adjustment.takes_cheapest_type:
            return HELD_TYPES
        questions = (get_question(question).path for question in self.adjustment.answers)
        return next(iter((*questions, *self.adjustment.settings)), SPOT_SHARE)

    def shows_in(self, design: Design) -> bool:
        """Return whether ``design`` has what the concession asks for, whoever chose it."""
        if self.path == SPOT_SHARE:
            return uses_spot(design)
        if self.path == HELD_TYPES:  # the type alone does not show how it was chosen
            return self.id in design.origin.conceded
        if self.id == SMALL_CONTROL_PLANE:  # the instance type gives way to a cheaper equivalent
            size_gib = _SMALL_INSTANCES["control_plane.root.size_gib"]
            return (
                not design.control_plane.managed and design.control_plane.root.size_gib == size_gib
            )
        for question, value in self.adjustment.answers.items():
            if not Answer(get_question(question), value).is_set_in(design):
                return False
        return all(paths.get(design, p) == value for p, value in self.adjustment.settings.items())


def tolerates_spot(design: Design) -> bool:
    """Return whether a budget may take Spot Instances."""
    is_harmed = is_harmed_by_spot(design.workload) or has_jobs_open_to_spot(design.workload)
    return design.goals.allow_spot and not is_harmed


def _may_store_own_metrics(design: Design) -> bool:
    is_managed = choose_metrics_backend(design).value == Metrics.MANAGED_PROMETHEUS
    return design.goals.needs_monitoring and is_managed and fits_self_managed_prometheus(design)


def _assumes_spare_nodes(design: Design) -> bool:
    return design.goals.environment is Environment.PRODUCTION and has_zone_outage_goal(design)


def _may_drop_third_zone(design: Design) -> bool:
    needs_quorum = has_databases(design.workload) or not design.control_plane.managed
    if needs_quorum and has_zone_outage_goal(design):
        return False
    return bool(next(choose_zone_count(design)).value == 3)


def _may_share_gateway(design: Design) -> bool:
    """kops can share only a gateway that already exists."""
    goals = design.goals
    must_outlast = (
        has_zone_outage_goal(design) or ScenarioId.NAT_GATEWAY in goals.required_scenarios
    )
    has_egress = goals.network_access is not NetworkAccess.ISOLATED
    return design.control_plane.managed and has_egress and not must_outlast


def _is_development(design: Design) -> bool:
    return design.goals.environment is Environment.DEVELOPMENT


def _may_have_public_nodes(design: Design) -> bool:
    is_public = design.goals.network_access is NetworkAccess.PUBLIC
    return _is_development(design) and is_public and not design.goals.compliance


def _may_have_small_control_plane(design: Design) -> bool:
    return _is_development(design) and design.workload.pods <= _MAX_PODS_FOR_SMALL_CONTROL_PLANE


def _is_eks(design: Design) -> bool:
    return design.control_plane.managed


CONCESSIONS: Final = (
    Concession(
        NODE_GROUPS_ONLY,
        "replaces Karpenter with node groups",
        Adjustment({"autoscaler": "cluster-autoscaler"}),
    ),
    Concession(
        "prometheus",
        "stores metrics in self-managed Prometheus",
        Adjustment({"metrics": "prometheus"}),
        _may_store_own_metrics,
    ),
    Concession(
        NO_SPARE_NODES,
        "gives up the spare nodes for an AZ outage",
        Adjustment(settings={CAPACITY_FIELD: "wait"}),
        _assumes_spare_nodes,
    ),
    Concession(
        "some-spot", "uses Spot Instances", Adjustment(spot_share=SOME_SPOT), tolerates_spot
    ),
    Concession(
        "most-spot", "uses Spot Instances", Adjustment(spot_share=MOST_SPOT), tolerates_spot
    ),
    Concession(
        TWO_ZONES, "has 2 AZs instead of 3", Adjustment({"zone-count": 2}), _may_drop_third_zone
    ),
    Concession(
        "one-nat-gateway",
        "shares one NAT gateway",
        Adjustment({"nat": "single"}, accepted_rules=frozenset({"NET-021"})),
        _may_share_gateway,
    ),
    Concession(
        "public-nodes",
        "avoids NAT charges with public nodes",
        Adjustment({"node-subnets": "public"}, accepted_rules=frozenset({"SEC-004"})),
        _may_have_public_nodes,
    ),
    Concession(
        "self-managed",
        "runs a self-managed control plane",
        Adjustment({"control-plane": False}),
        _is_development,
    ),
    Concession(
        SMALL_CONTROL_PLANE,
        "runs a small self-managed control plane",
        Adjustment(
            {"control-plane": False},
            settings=_SMALL_INSTANCES,
            accepted_rules=frozenset({"CP-005"}),
        ),
        _may_have_small_control_plane,
    ),
    Concession(
        "cheapest-type",
        "takes the instance type that is cheapest at this size",
        Adjustment(takes_cheapest_type=True),
        companion=NODE_GROUPS_ONLY,
    ),
    # A NodePool can mix in Spot where node groups have too few nodes for it.
    Concession(
        "karpenter",
        "uses Karpenter",
        Adjustment({"autoscaler": "karpenter"}),
        can_export_karpenter,
        "most-spot",
    ),
    Concession(
        "auto-mode",
        "uses EKS Auto Mode",
        Adjustment({"autoscaler": "auto-mode"}),
        _is_eks,
        "most-spot",
    ),
)


def list_allowed_concessions(design: Design) -> list[Concession]:
    """Return the recorded concessions whose condition holds, with only the last for each field."""
    recorded = (each for each in CONCESSIONS if each.id in design.origin.conceded)
    return list({each.path: each for each in recorded if each.is_allowed(design)}.values())


def list_concessions(design: Design) -> list[Concession]:
    """Return what ``design`` gives up for its budget. An answer overrules a concession."""
    return [
        each
        for each in list_allowed_concessions(design)
        if each.shows_in(design)
        if each.path not in design.origin.given or each.id == SMALL_CONTROL_PLANE
    ]


def describe_changed_concessions(before: Design, after: Design) -> tuple[str, ...]:
    """Name the concessions that an edit made, and those that it ended without being asked to."""
    made = [each.summary for each in list_concessions(after) if not each.shows_in(before)]
    notes = [f"For the budget, the design {join_words(made)}."] if made else []
    earlier = {each.path: each for each in list_concessions(before)}
    if uses_spot(before) and before.origin.derived:  # earlier rules recorded no reason for it
        earlier[SPOT_SHARE] = next(each for each in CONCESSIONS if each.path == SPOT_SHARE)
    for path, each in earlier.items():
        if not each.shows_in(after) and path not in after.origin.given:
            notes.append(f"The design no longer {each.summary}.")
    return tuple(notes)
