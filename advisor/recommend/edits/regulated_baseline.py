"""Removes the regulated baseline from a design, and estimates what the baseline costs.

The regulated baseline is the set of security settings, such as AWS WAF, that a design gets once it
names any compliance framework.
"""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from advisor import decisions, plan
from advisor.catalog import Catalog
from advisor.cost import Bill, bill
from advisor.cost.assumptions import apply_cost_assumptions
from advisor.decisions.decision import Value
from advisor.decisions.needs.regulated_settings import build_regulated_patch
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.changes import apply_changes
from advisor.model.derived_fields import (
    has_derived_architecture,
    is_derived,
    is_field,
    list_given_fields,
    record_given_fields,
    update_origin,
)
from advisor.model.design import Design, SetAside, cluster_exists
from advisor.model.needs.frameworks import FRAMEWORKS_FIELD
from advisor.model.queries.protections import WAF_FIELD
from advisor.model.vocabulary import LoadBalancerKind
from advisor.recommend.answers.applying import Answer
from advisor.recommend.answers.given import MANAGED, Given, read_given
from advisor.recommend.answers.patches import apply_patch, build_patch
from advisor.recommend.derivation.starting_design import build_starting_design
from advisor.recommend.edits.set_aside import set_answers_aside
from advisor.recommend.stages.placement import choose_zone_count

_LOAD_BALANCER: Final = "load_balancing.kind"
_WAF_ENDPOINT: Final = "wafv2"
"""Without internet egress, the controller needs this VPC endpoint to attach the web ACL."""
_DECIDING_FIELDS: Final = ("goals.environment", "goals.network_access", MANAGED)
"""The fields that the defaults of the baseline's settings depend on."""


def list_unregulated_settings(design: Design, catalog: Catalog) -> dict[str, Value]:
    """Return the changes that reset the baseline's settings to their defaults.

    A derived design keeps the settings that the user gave. Other designs do not record why they
    have a setting, so it is attributed to the baseline.
    """
    defaults = _build_unregulated_defaults(design, catalog)
    baseline_fields = _list_fields_below_baseline(defaults) - _list_fields_below_baseline(design)
    settings = {path: paths.get_plain(defaults, path) for path in baseline_fields}
    endpoints = design.network.endpoints
    added_endpoints = set(endpoints) - set(defaults.network.endpoints)
    if WAF_FIELD in settings and _WAF_ENDPOINT in added_endpoints:
        settings["network.endpoints"] = [name for name in endpoints if name != _WAF_ENDPOINT]
    return settings


def _build_unregulated_defaults(design: Design, catalog: Catalog) -> Design:
    """Return a design with the settings that ``design`` would start with without a framework."""
    if has_derived_architecture(design):
        given = read_given(design, list_given_fields(design) - {FRAMEWORKS_FIELD})
    else:
        # Leave GuardDuty as it is, because the production presets have it without a framework.
        guardduty = {"security.runtime_monitoring": design.security.runtime_monitoring}
        given = Given(Design(name=design.name), fields=frozenset()).add(guardduty)
    given = given.add({path: paths.get_plain(design, path) for path in _DECIDING_FIELDS})
    return build_starting_design(given, catalog).design


def _list_fields_below_baseline(design: Design) -> set[str]:
    """Return the fields that the regulated baseline would change."""
    patch = build_regulated_patch(design)
    return {
        path
        for path, value in patch.items()
        if is_field(path) and paths.get_plain(design, path) != value
    }


def update_baseline_answers(
    before: Design, after: Design, answer: Answer, catalog: Catalog
) -> Design:
    """Update the other answers after the compliance frameworks were changed in place.

    Adding the first framework sets aside the answers that the baseline overrides. Removing the last
    one resets the baseline's settings and restores those answers.
    """
    removes_last_framework = before.goals.compliance and not after.goals.compliance
    if not removes_last_framework:
        return set_answers_aside(before, after, answer, catalog)
    given_fields = list_given_fields(after)
    set_aside = dict(after.origin.set_aside)
    displaced = set_aside.pop(FRAMEWORKS_FIELD, SetAside()).values
    restored_answers = {
        path: value
        for path, value in displaced.items()
        if is_field(path) and path not in given_fields
    }
    unregulated = paths.replace(after, list_unregulated_settings(before, catalog))
    try:
        unregulated = apply_changes(unregulated, restored_answers)
    except AdvisorError:  # the old answers no longer suit the design
        restored_answers = {}
    unregulated = update_origin(unregulated, set_aside=set_aside)
    return record_given_fields(unregulated, given_fields.union(restored_answers))


def _remove_second_zone(design: Design) -> Design:
    """Move a design to one AZ and an NLB, if only AWS WAF made it use more.

    AWS WAF needs an ALB, and an ALB needs two AZs.
    """
    has_derived_zones = has_derived_architecture(design) and is_derived(design, "placement.zones")
    if not has_derived_zones or cluster_exists(design):
        return design
    recommended_zone_count = next(choose_zone_count(design)).value
    if recommended_zone_count != 1:
        return design
    if design.load_balancing.kind is LoadBalancerKind.ALB:
        if not is_derived(design, _LOAD_BALANCER):
            return design
        design = apply_patch(design, build_patch(design, _LOAD_BALANCER, "nlb"), keep=())
    return apply_changes(
        design, decisions.build_offered_answer_patch(decisions.ZONE_COUNT, 1, design)
    )


def estimate_regulated_cost(evaluation: Evaluation) -> Decimal | None:
    """Return what the regulated baseline adds per month, on the same nodes.

    It is None for a design without one, or if a price is missing.
    """
    design = evaluation.design
    if not design.goals.compliance:
        return None
    catalog = apply_cost_assumptions(evaluation.scenarios.catalog, design.assumptions.cost)

    def estimate_cost(variant: Design) -> Bill:
        resources = plan.build(variant, catalog).resources
        prices = catalog.book(design.placement.region)
        return bill(resources, prices, catalog, evaluation.today, design.kubernetes.version)

    with_baseline = estimate_cost(design)
    unregulated = paths.replace(design, list_unregulated_settings(design, catalog))
    without_baseline = estimate_cost(_remove_second_zone(unregulated))
    if not with_baseline.omits_same_items(without_baseline):
        return None
    return with_baseline.total - without_baseline.total
