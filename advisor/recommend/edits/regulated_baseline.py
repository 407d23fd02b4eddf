"""What a design would be without its regulated baseline, and so what that adds to its cost."""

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
"""What the defaults of the regulated settings depend on."""


def list_unregulated_settings(design: Design, catalog: Catalog) -> dict[str, Value]:
    """Return the settings that the design has only for its regulated baseline, at their defaults.

    A derived design keeps its given answers. Any other does not say why it has a setting.
    """
    if has_derived_architecture(design):
        given = read_given(design, list_given_fields(design) - {FRAMEWORKS_FIELD})
    else:
        # The presets for production have GuardDuty without a framework.
        own = {"security.runtime_monitoring": design.security.runtime_monitoring}
        given = Given(Design(name=design.name), frozenset()).add(own)
    given = given.add({path: paths.get_plain(design, path) for path in _DECIDING_FIELDS})
    plain = build_starting_design(given, catalog).design
    missed = _list_pending_fields(design)
    settings = {path: paths.get_plain(plain, path) for path in _list_pending_fields(plain) - missed}
    endpoints = design.network.endpoints
    if WAF_FIELD in settings and _WAF_ENDPOINT in set(endpoints) - set(plain.network.endpoints):
        settings["network.endpoints"] = [name for name in endpoints if name != _WAF_ENDPOINT]
    return settings


def _list_pending_fields(design: Design) -> set[str]:
    """Return the fields that the regulated baseline would change."""
    patch = build_regulated_patch(design)
    return {p for p, value in patch.items() if is_field(p) and paths.get_plain(design, p) != value}


def follow_frameworks(before: Design, after: Design, answer: Answer, catalog: Catalog) -> Design:
    """Complete an answer about the frameworks in a design that is not derived again.

    Adding the first sets aside the answers that it overrides. Removing the last brings them back,
    and resets what was derived from it.
    """
    if after.goals.compliance or not before.goals.compliance:
        return set_answers_aside(before, after, answer, catalog)
    given, entries = list_given_fields(after), dict(after.origin.set_aside)
    displaced = entries.pop(FRAMEWORKS_FIELD, SetAside()).values
    restored = {p: value for p, value in displaced.items() if is_field(p) and p not in given}
    plain = paths.replace(after, list_unregulated_settings(before, catalog))
    try:
        plain = apply_changes(plain, restored)
    except AdvisorError:  # the file was edited
        restored = {}
    return record_given_fields(update_origin(plain, set_aside=entries), given.union(restored))


def _remove_second_zone(design: Design) -> Design:
    """Return a design that had its ALB and second AZ only for the WAF, with an NLB in one AZ."""
    is_free = has_derived_architecture(design) and is_derived(design, "placement.zones")
    if not is_free or cluster_exists(design) or next(choose_zone_count(design)).value != 1:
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

    def price(priced: Design) -> Bill:
        resources = plan.build(priced, catalog).resources
        prices = catalog.book(design.placement.region)
        return bill(resources, prices, catalog, evaluation.today, design.kubernetes.version)

    regulated = price(design)
    unregulated = paths.replace(design, list_unregulated_settings(design, catalog))
    plain = price(_remove_second_zone(unregulated))
    return regulated.total - plain.total if regulated.omits_same_items(plain) else None
