"""The regulated baseline holds on every way to a design, and says what it costs."""

from functools import cache

import pytest

from advisor import api, presets
from advisor.changes.assessment import assess
from advisor.cost import Category
from advisor.decisions.needs.regulated_settings import build_regulated_patch
from advisor.model import paths
from advisor.model.derived_fields import list_given_fields, record_given_fields
from advisor.recommend.answers.applying import get_question
from advisor.recommend.answers.given import Given
from advisor.recommend.concessions import CONCESSIONS
from advisor.recommend.edits.regulated_baseline import (
    estimate_regulated_cost,
    list_unregulated_settings,
)
from advisor.recommend.proposals.lean import list_lean_answers
from advisor.recommend.stages.ingress import choose_load_balancer
from advisor.recommend.stages.placement import choose_zone_count
from advisor.session import Session

CONTEXT = api.Context.create()
PCI = ("compliance", ["pci"])
RETENTION = "observability.log_retention_days"
DEVELOPMENT = {"environment": "development"}


@cache
def propose(**needs):
    return api.propose(CONTEXT, pods=20, **needs).proposals


def recommend(**needs):
    proposals = propose(**needs)
    return (proposals.recommended or proposals.closest).evaluation


def answer(design, *answers, derives=False):
    """Give each answer in a run of its own, so that only the design remembers the earlier ones."""
    for question, value in answers:
        session = open_session(design, derives=derives)
        session.answer(get_question(question), value)
        design = session.design
    return design


def open_session(design, *, derives=False):
    arguments = {"catalog": CONTEXT.catalog, "rules": CONTEXT.rules, "keeps_answers": derives}
    return Session(design, CONTEXT.evaluate, stored=True, **arguments)


def list_missed(design):
    controls = CONTEXT.evaluate(design).controls
    assert controls
    return [result.control.id for result in controls if result.status == "missed"]


def change(preset, changes):
    return paths.replace(presets.load(preset), changes)


@pytest.mark.parametrize(
    ("changes", "field", "expected"),
    [
        ({RETENTION: 364}, RETENTION, 365),
        ({RETENTION: 365}, RETENTION, None),
        ({RETENTION: None}, RETENTION, None),
        ({}, "load_balancing.waf", "count"),
        ({"load_balancing.waf": "block"}, "load_balancing.waf", None),
        ({}, "network.flow_logs", True),
        ({"network.vpc_id": "vpc-0a1b2c3d"}, "network.flow_logs", None),
        ({}, "control_plane.private_path", "vpn"),
        ({}, "security.audit_log", None),
    ],
)
def test_the_settings_never_weaken_a_design(changes, field, expected):
    assert build_regulated_patch(change("eks-standard", changes)).get(field) == expected


@pytest.mark.long
@pytest.mark.parametrize(
    "needs",
    [{}, DEVELOPMENT, {"network": "isolated"}, {"tool": "kops"}, {"tool": "kops", **DEVELOPMENT}],
    ids=str,
)
def test_every_proposal_meets_the_controls_and_the_price_is_the_real_difference(needs):
    proposals = propose(compliance="pci", **needs)
    assert [list_missed(each.design) for each in proposals.fitting] == [[]] * len(proposals.fitting)
    regulated = proposals.recommended.evaluation
    # The price is that of the settings. Without a proxy to run, the pods may need a node less.
    with_it, without = (
        each.bill.total - each.bill.by_category()[Category.NODES]
        for each in (regulated, recommend(**needs))
    )
    difference = with_it - without
    assert difference > 0
    assert abs(estimate_regulated_cost(regulated) - difference) < 1


@pytest.mark.long
def test_a_budget_gives_up_no_control():
    needs = {"budget_usd": 200, **DEVELOPMENT}
    assert recommend(**needs).design.network.node_subnets == "public"
    assert list_missed(recommend(compliance="pci", **needs).design) == []


@pytest.mark.slow
@pytest.mark.parametrize("derives", [True, False])
@pytest.mark.parametrize(
    "earlier",
    [
        (),
        (("log-retention", 90), ("waf", "block")),
        (("log-retention", 731), ("cluster-exists", True)),
    ],
    ids=["nothing", "weaker", "stricter and running"],
)
def test_removing_it_resets_what_was_derived_and_keeps_the_answers(earlier, derives):
    plain = answer(recommend().design, *earlier, derives=derives)
    regulated = answer(plain, PCI, ("compliance", ["pci", "nist"]), derives=derives)
    assert list_missed(regulated) == []
    back = answer(regulated, ("compliance", []), derives=derives)
    assert [p for p, _, _ in paths.list_changed_fields(plain, back) if "origin" not in p] == []
    assert list_given_fields(back) == list_given_fields(plain) | {"goals.compliance"}
    assert back.origin.set_aside == {}


@pytest.mark.slow
def test_an_answer_that_was_given_again_is_not_replaced_by_the_earlier_one():
    answers = (("log-retention", 90), PCI, ("log-retention", 400), ("compliance", []))
    assert answer(recommend().design, *answers).observability.log_retention_days == 400


@pytest.mark.slow
@pytest.mark.parametrize(
    "other", [("load-balancer", "nlb"), ("mesh", "istio"), ("protocols", ["tcp"])], ids=str
)
def test_an_answer_that_rules_out_the_waf_stays_and_the_control_is_missed(other):
    design = answer(recommend().design, other, PCI, derives=True)
    assert (design.load_balancing.kind, list_missed(design)) == ("nlb", ["waf"])


@pytest.mark.long
def test_a_stored_design_gets_its_alb_with_the_recommendations():
    session = open_session(answer(presets.load("ha-kops"), PCI, ("flow-logs", False)))
    assert list_missed(session.design) == ["flow-logs", "waf"]
    changed = [departure.decision.id for departure in session.accept_recommendations()]
    assert list_missed(session.design) == []
    assert "compliance" in changed


@pytest.mark.parametrize(("preset", "is_eks"), [("eks-standard", False), ("ha-kops", True)])
def test_another_control_plane_gets_its_own_audit_logs(preset, is_eks):
    design = change(preset, {"goals.environment": "staging"})
    assert "audit-log" not in list_missed(answer(design, PCI, ("control-plane", is_eks)))


@pytest.mark.parametrize("frameworks", [[], ["hipaa"]])
def test_neither_the_lean_design_nor_a_concession_gives_up_a_control(frameworks):
    design = change(
        "eks-standard", {"goals.compliance": frameworks, "workload.cpu_requests_vcpus": 2}
    )
    lean = list_lean_answers(design, Given(design, frozenset()))
    assert "security.runtime_monitoring" not in lean
    assert ("network.flow_logs" in lean) == (not frameworks)
    development = paths.replace(design, {"goals.environment": "development"})
    summaries = [each.summary for each in CONCESSIONS if each.is_allowed(development)]
    assert ("avoids NAT charges with public nodes" in summaries) == (not frameworks)


def test_a_saving_that_shortens_the_retention_breaks_the_goal():
    design = answer(presets.load("eks-standard"), PCI)
    for days, breaks_goal in ((365, False), (30, True)):
        before, after = (
            CONTEXT.evaluate(paths.replace(design, {RETENTION: d})) for d in (731, days)
        )
        assert assess(before, after, CONTEXT.catalog).breaks_goal is breaks_goal


@pytest.mark.parametrize(
    ("changes", "kind", "reason"),
    [
        ({}, "alb", "AWS WAF needs an ALB. An ALB routes"),
        ({"mesh.kind": "istio"}, "nlb", "behind an NLB. AWS WAF cannot protect an NLB."),
        ({"load_balancing.waf": "none"}, "alb", ""),
        ({"load_balancing.kind": "none"}, "none", ""),
    ],
)
def test_the_choice_of_the_load_balancer_names_the_waf(changes, kind, reason):
    design = change("eks-standard", {"load_balancing.waf": "count", **changes})
    choice = next(choose_load_balancer(design))
    assert choice.value == kind
    assert reason in choice.reason
    assert ("WAF" in choice.reason) == bool(reason)


@pytest.mark.parametrize(("waf", "zones"), [("none", 1), ("count", 2)])
def test_a_waf_takes_a_second_az_for_its_alb(waf, zones):
    assert next(choose_zone_count(change("dev", {"load_balancing.waf": waf}))).value == zones


def test_the_cost_of_a_stored_design_counts_only_the_settings_that_it_has():
    plain = presets.load("eks-standard")
    assert estimate_regulated_cost(CONTEXT.evaluate(plain)) is None
    named = paths.replace(plain, {"goals.compliance": ["pci"], RETENTION: 7})
    assert estimate_regulated_cost(CONTEXT.evaluate(named)) == 0
    regulated = CONTEXT.evaluate(answer(plain, PCI))
    difference = regulated.bill.total - CONTEXT.evaluate(plain).bill.total
    assert estimate_regulated_cost(regulated) == difference


@pytest.mark.parametrize(("frameworks", "days"), [(["nist"], 365), ([], 30)])
def test_only_a_framework_brings_the_settings(frameworks, days):
    design = change("eks-standard", {"goals.compliance": ["pci"]})
    assert answer(design, ("compliance", frameworks)).observability.log_retention_days == days


@pytest.mark.parametrize(
    ("changes", "field", "default"),
    [
        ({}, RETENTION, 30),
        ({"goals.environment": "development"}, RETENTION, 7),
        ({}, "control_plane.endpoint.public", True),
        ({"goals.network_access": "private-api"}, "control_plane.endpoint.public", None),
    ],
)
def test_the_price_is_measured_from_the_defaults_of_the_other_needs(changes, field, default):
    design = answer(change("eks-standard", changes), PCI)
    assert list_unregulated_settings(design, CONTEXT.catalog).get(field) == default


@pytest.mark.parametrize(
    ("given", "exists", "counts_second_zone"),
    [
        ((), False, True),
        (("placement.zones",), False, False),
        (("load_balancing.kind",), False, False),
        ((), True, False),
    ],
)
def test_the_second_az_counts_only_if_the_waf_brought_it(given, exists, counts_second_zone):
    stored = answer(presets.load("dev"), PCI, ("zone-count", 2), ("load-balancer", "alb"))
    stored = paths.replace(stored, {"origin.exists": exists})
    needs = ("goals.compliance", "goals.environment", "control_plane.managed")
    derived = record_given_fields(stored, (*needs, *given))
    added, for_settings = (estimate_regulated_cost(CONTEXT.evaluate(d)) for d in (derived, stored))
    assert (added > for_settings) == counts_second_zone


@pytest.mark.parametrize("preset", ["eks-private", "eks-standard"])
def test_the_price_includes_the_vpc_endpoint_for_the_waf(preset):
    plain = answer(presets.load(preset), ("load-balancer", "alb"))
    regulated = answer(plain, PCI)
    assert ("wafv2" in regulated.network.endpoints) == (preset == "eks-private")
    endpoints = list_unregulated_settings(regulated, CONTEXT.catalog).get("network.endpoints")
    assert endpoints == (list(plain.network.endpoints) if preset == "eks-private" else None)
