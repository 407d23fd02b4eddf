"""Builds the design that the stages start from: the settings of a platform, and the given answers.

The result depends only on the answers, so the order in which they were given does not matter.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from typing import Any, Final, NamedTuple

from advisor import decisions, presets
from advisor.catalog import Catalog
from advisor.decisions.decision import Value
from advisor.decisions.needs.declarations import list_implied_settings
from advisor.decisions.offers import Provisioner
from advisor.decisions.patches.placeholders import EXAMPLE_DISCOVERY_STORE, is_example_bucket
from advisor.model import paths
from advisor.model.changes import apply_changes
from advisor.model.derived_fields import DESCRIPTIVE_FIELDS, has_derived_architecture
from advisor.model.design import Design
from advisor.model.queries.ingress_traffic import copy_ingress_defaults
from advisor.model.queries.node_zones import count_zones, find_only_node_zone
from advisor.model.queries.team_addons import TEAM, TEAM_ADDON_PURPOSES
from advisor.model.vocabulary import Environment, Tool
from advisor.plan.network.endpoints import add_required_endpoints
from advisor.recommend.answers.estimates import ESTIMATES, estimate_workload
from advisor.recommend.answers.given import MANAGED, TOOL, Given
from advisor.recommend.answers.patches import apply_patch, build_patch
from advisor.recommend.answers.provisioners import choose_provisioner
from advisor.sizing.counts import with_node_groups

_FOR_NEW_CLUSTERS: Final[dict[str, Any]] = {
    "title": "",
    "story": "",
    "sources": [],
    "goals.needs_control_plane_access": False,
    "workload.stateful_gib": 0,
    "workload.stateful_volumes": 0,
    "workload.applications": [],
    "etcd.backup.restore_drill_days": None,
    "security.runtime_monitoring": False,
    "network.endpoints": ["s3"],  # free, and it takes image pulls off the NAT gateways
    **dict.fromkeys(TEAM_ADDON_PURPOSES, TEAM),
}
_OUTSIDE_PRODUCTION: Final[dict[str, Any]] = {
    "regions.mode": "single",
    "regions.backup_regions": [],
    "goals.rpo_minutes": None,
    "goals.rto_minutes": None,
    "control_plane.deletion_protection": False,
}
_IN_DEVELOPMENT: Final[dict[str, Any]] = {
    "network.flow_logs": False,
    "storage.snapshots": False,
    "platform.backup_tool": False,
    "observability.log_retention_days": 7,
    "load_balancing.backend_replicas": 2,
}
_SELF_MANAGED_IN_DEVELOPMENT: Final[dict[str, Any]] = {
    "etcd.expected_db_gib": 0.1,
    "etcd.backup.retention_days": 7,
}
_ON_KOPS: Final[dict[str, Any]] = {
    "network.cni": "cilium-eni",
    "load_balancing.kind": "alb",
    "load_balancing.ingress": "gateway-api-alb",
    "load_balancing.target_type": "ip",
    "load_balancing.readiness_gates": True,
}
"""The stages take an overlay network or an NLB in a starting design for the user's answer."""
_REGION: Final = "placement.region"


class Start(NamedTuple):
    """A design with all given answers that can hold together."""

    design: Design
    excluded: dict[str, str]
    """Maps the field of each answer that does not hold to that of the answer which excludes it."""


def build_starting_design(given: Given, catalog: Catalog, first: str | None = None) -> Start:
    """Return the design before any choice. Its node groups are templates, unless they are held.

    Args:
        first: The field whose answer prevails if answers exclude each other.
    """
    from advisor.recommend.needs import list_default_goals  # not needed for an existing design

    provisioner, excluded = choose_provisioner(given.values, given.design, first)
    values = {path: value for path, value in given.values.items() if path not in excluded}
    environment = Environment(values.get("goals.environment", Environment.PRODUCTION))
    region = values.get(_REGION, given.design.placement.region)
    design = _keep_example_bucket(_adapt_preset(provisioner, environment, region), given.design)
    design = _keep_ingress_defaults(design, given.design)
    needs = {path: value for path, value in values.items() if _is_plain_need(path)}
    commitments = _list_commitments(given, managed=provisioner.managed)
    design = apply_changes(design, commitments | list_default_goals(values) | needs)
    answers = {p: v for p, v in values.items() if p not in needs and p not in (TOOL, MANAGED)}
    design, overridden = _apply_answers(design, answers, first)
    design = estimate_workload(design, [path for path in ESTIMATES if path not in values], catalog)
    if given.holds_groups:
        design = with_node_groups(design, given.design.nodes.pools)
    elif _asks_for_one_zone(given):
        patch = decisions.build_offered_answer_patch(decisions.ZONE_COUNT, 1, design)
        design = apply_changes(design, patch)
    own = {name: getattr(given.design, name) for name in (*DESCRIPTIVE_FIELDS, "origin")}
    return Start(design.model_copy(update=own), excluded | overridden)


def _keep_example_bucket(design: Design, stored: Design) -> Design:
    """A design that has another example name keeps it, so that its export stays the same."""
    bucket = stored.identity.discovery_store
    if design.identity.discovery_store is None or not is_example_bucket(bucket):
        return design
    return paths.replace(design, {"identity.discovery_store": bucket})


def _keep_ingress_defaults(design: Design, stored: Design) -> Design:
    """A design that is derived again keeps its defaults, unless it becomes another cluster."""
    is_same_cluster = design.control_plane.managed == stored.control_plane.managed
    if is_same_cluster and has_derived_architecture(stored):
        return copy_ingress_defaults(stored, design)
    return design


def _asks_for_one_zone(given: Given) -> bool:
    """On EKS, that answer has two AZs, so the node groups show it."""
    zones = given.values.get("placement.zones", ())
    has_gained_a_zone = len(zones) == 1 < count_zones(given.design)  # by a switch to EKS
    return has_gained_a_zone or (len(zones) == 2 and find_only_node_zone(given.design) == zones[0])


@cache
def _adapt_preset(provisioner: Provisioner, environment: Environment, region: str) -> Design:
    changes = {"name": "proposal", **_FOR_NEW_CLUSTERS}
    if environment is not Environment.PRODUCTION:
        changes |= _OUTSIDE_PRODUCTION
    if environment is Environment.DEVELOPMENT:
        changes |= _IN_DEVELOPMENT | ({} if provisioner.managed else _SELF_MANAGED_IN_DEVELOPMENT)
    if not provisioner.managed:
        changes["identity.discovery_store"] = EXAMPLE_DISCOVERY_STORE
    if provisioner.tool is Tool.KOPS:
        changes |= _ON_KOPS
    design = paths.replace(
        presets.load("eks-standard" if provisioner.managed else "ha-kops"), changes
    )
    design = apply_changes(design, build_patch(design, _REGION, region))
    if provisioner.tool is Tool(design.provisioner.tool):
        return design
    return apply_patch(design, build_patch(design, TOOL, provisioner.tool.value), keep=())


def _is_plain_need(path: str) -> bool:
    return path.startswith(("goals.", "workload.")) and path not in _list_fields_that_set_up()


@cache
def _list_fields_that_set_up() -> frozenset[str]:
    return frozenset(decision.path for decision in decisions.registry() if decision.sets_up)


def _list_commitments(given: Given, *, managed: bool) -> dict[str, Value]:
    """The commitment is a need, although it is stored with the instances that it covers."""
    pools = given.design.nodes.pools
    purchase = paths.get_plain(given.design, "nodes.pools[0].purchase") if pools else "on-demand"
    changes = {"nodes.pools[0].purchase": purchase}
    return changes if managed else changes | {"control_plane.purchase": purchase}


def _apply_answers(
    design: Design, answers: Mapping[str, Value], first: str | None
) -> tuple[Design, dict[str, str]]:
    """Apply each answer with its dependent changes. Also return those that others override."""
    position = {decision.path: index for index, decision in enumerate(decisions.registry())}
    implied = list_implied_settings(answers)  # their need would set them without dependent changes
    ordered = sorted(answers, key=lambda p: (p not in implied, position.get(p, len(position))))
    overridden: dict[str, str] = {}

    def apply(design: Design, path: str, *, again: bool = False) -> Design:
        if paths.get_plain(design, path) == answers[path] and not again:
            return design
        patch = build_patch(design, path, answers[path])
        overridden.pop(path, None)
        overridden.update({p: path for p in patch if p in answers and patch[p] != answers[p]})
        return apply_patch(design, patch, keep=answers)

    for path in ordered:
        design = apply(design, path)
    # A dependent change is often only a default, which the answer can replace again.
    for path in [path for path in ordered if path in overridden]:
        design = apply(design, path)
    # A need still holds as a value after an answer has undone what it set up.
    if first in answers and (first in overridden or first in _list_fields_that_set_up()):
        design = apply(design, first, again=True)
    still = {p: by for p, by in overridden.items() if paths.get_plain(design, p) != answers[p]}
    if "network.endpoints" not in answers:
        design = add_required_endpoints(design)
    return design, still
