"""The load balancers follow from the network and the traffic."""

import pytest

from advisor.model import paths
from advisor.model.derived_fields import list_given_fields, record_given_fields
from advisor.model.queries.ingress_traffic import list_load_balancer_groups, list_unserved_classes
from advisor.recommend.answers.applying import get_question
from advisor.session import Session
from tests.unit.recommend.sessions import get_context, open_session
from tests.unit.recommend.start_answers import propose

pytestmark = pytest.mark.slow

PRIVATE_SUBNETS = [
    {"zone": f"eu-west-1{az}", "role": "private", "cidr": f"10.0.{n}.0/24"}
    for n, az in enumerate("abc")
]


@pytest.fixture(scope="module")
def design():
    return propose({"pods": 20, "region": "eu-west-1"}).recommended


def answer(design, *answers):
    context = get_context()
    wizard = Session(design, context.evaluate, rules=context.rules, keeps_answers=True)
    for question, value in answers:
        wizard.answer(get_question(question), value)
    return wizard.design


@pytest.mark.parametrize("given", [("subnets", PRIVATE_SUBNETS), ("network-access", "private")])
def test_a_private_network_gets_an_internal_gateway(design, given):
    balancing = answer(design, given).load_balancing
    assert (balancing.scheme, balancing.gateways[0].name) == ("internal", "internal")


def test_a_stored_internal_gateway_keeps_its_name(design):
    private = answer(design, ("network-access", "private"))
    stored = paths.replace(private, {"load_balancing.gateways": [{"name": "public"}]})
    stored = record_given_fields(stored, list_given_fields(private))
    assert answer(stored, ("pods", 30)).load_balancing == stored.load_balancing


@pytest.mark.parametrize(
    ("answers", "balancers", "clients"),
    [
        ([("clients", "both")], "alb public, alb internal", "both"),
        (
            [("clients", "both"), ("network-access", "private-api")],
            "alb public, alb internal",
            "both",
        ),
        ([("clients", "internal")], "alb internal", "internal"),
        ([("protocols", ["grpc", "tcp"])], "alb public, nlb public", None),
        ([("protocols", ["udp"])], "nlb public", None),
        ([("clients", "both"), ("network-access", "private")], "alb internal", None),
        ([("clients", "both"), ("load-balancer-scheme", "internal")], "alb internal", None),
        ([("clients", "internal"), ("load-balancer-scheme", "public")], "alb public", None),
        ([("load-balancer-scheme", "internal"), ("clients", "internet")], "alb public", "internet"),
    ],
)
def test_load_balancers_follow_the_latest_answer(design, answers, balancers, clients):
    result = answer(design, *answers)
    groups = list_load_balancer_groups(result)
    assert ", ".join(f"{group.kind} {group.scheme}" for group in groups) == balancers
    assert result.workload.clients == clients


@pytest.mark.parametrize(
    ("name", "ingress", "unserved"),
    [("traefik", "traefik", []), ("", "alb", [""]), ("nginx", "gateway-api-alb", ["nginx"])],
)
def test_an_ingress_class_is_served_or_named(design, name, ingress, unserved):
    result = answer(paths.replace(design, {"workload.ingress_classes": [name]}), ("pods", 30))
    assert (result.load_balancing.ingress, list_unserved_classes(result)) == (ingress, unserved)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("question", "value", "ingress"),
    [("protocols", ["tcp"], "none"), ("tls", "cert-manager", "gateway-api-envoy")],
)
def test_a_preset_leaves_an_alb_that_cannot_serve_the_answer(question, value, ingress):
    session = open_session("eks-standard", is_preset=True)
    session.answer(get_question(question), value, fix=True)
    balancing = session.find_best_design().design.load_balancing
    assert (balancing.kind, balancing.ingress) == ("nlb", ingress)
