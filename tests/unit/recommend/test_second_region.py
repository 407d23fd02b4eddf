"""A new second cluster gets the failover settings, and a stored one keeps its own."""

import pytest

from advisor.model import paths
from advisor.model.derived_fields import list_given_fields, record_given_fields
from advisor.model.vocabulary import ScenarioId, Tool
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.derive import derive_design
from advisor.recommend.needs import DesignRequirements, convert_to_given
from advisor.session import Session
from tests.support.second_regions import STORED_STANDBY
from tests.unit.recommend.sessions import answer, get_context, open_session


def read_settings(session):
    regions = session.design.regions
    return regions.mode, regions.standby_percent, regions.dns_routing


@pytest.mark.parametrize(
    ("mode", "percent", "routing"),
    [
        ("warm-standby", 25, True),
        ("independent", None, True),
        ("kubefed", None, None),
        ("single", None, None),
    ],
)
def test_a_strategy_brings_its_settings(mode, percent, routing):
    before = "independent" if mode == "warm-standby" else "warm-standby"
    session = open_session("eks-standard")
    answer(session, "region-mode", before)
    answer(session, "region-mode", mode)
    assert read_settings(session) == (mode, percent, routing)


def test_the_same_answer_leaves_a_stored_standby():
    session = open_session("eks-standard", STORED_STANDBY)
    answer(session, "region-mode", "warm-standby")
    assert read_settings(session) == ("warm-standby", None, None)


def propose(**needs):
    requirements = DesignRequirements(30, 6, 12, "eu-central-1", **needs)
    context = get_context()
    derivation = DerivationContext(context.evaluate, context.catalog, context.rules)
    return derive_design(convert_to_given(requirements, context.catalog), derivation).design


def test_a_stored_standby_keeps_its_size_and_records_through_other_answers():
    derived = propose(availability_percent=99.99)
    old = paths.replace(derived, {"regions.standby_percent": None, "regions.dns_routing": None})
    session = Session(record_given_fields(old, list_given_fields(derived)), get_context().evaluate)
    answer(session, "log-retention", 60)
    assert read_settings(session) == ("warm-standby", None, None)
    answer(session, "region-routing", True)
    assert read_settings(session) == ("warm-standby", None, True)


def test_given_settings_hold_beside_a_recommended_standby():
    session = Session(propose(availability_percent=99.99), get_context().evaluate)
    assert read_settings(session) == ("warm-standby", 25, True)
    answer(session, "standby-size", 50)
    answer(session, "region-routing", False)
    assert read_settings(session) == ("warm-standby", 50, False)
    answer(session, "standby-size", None)
    assert read_settings(session) == ("warm-standby", None, False)


def test_kops_gets_the_external_dns_that_an_automatic_failover_needs():
    design = propose(tool=Tool.KOPS, required_scenarios=(ScenarioId.REGION,))
    assert (design.control_plane.dns, design.load_balancing.dns) == ("none", "external-dns")
    evaluation = get_context().evaluate(design)
    assert evaluation.scenarios[ScenarioId.REGION].met
    assert {"AZ-019", "LB-017"}.isdisjoint(finding.rule for finding in evaluation.findings.fired)


def test_an_answer_for_manual_records_holds_beside_a_standby():
    session = Session(propose(tool=Tool.KOPS, availability_percent=99.99), get_context().evaluate)
    answer(session, "service-dns", "manual")
    assert session.design.load_balancing.dns == "manual"
    assert read_settings(session) == ("warm-standby", 25, True)
