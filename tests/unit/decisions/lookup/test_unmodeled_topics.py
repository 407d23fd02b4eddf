"""A need that no question models says so, in place of a similar name."""

from __future__ import annotations

import pytest

from advisor import api, decisions
from advisor.cli.creating.propose import propose
from advisor.decisions.lookup.unmodeled_topics import UNMODELED_TOPICS, find_unmodeled_topic
from advisor.errors import AdvisorError
from advisor.tui.search_items import build_search_index, put_actionable_first
from tests.unit.evaluations import judged
from tests.unit.recommend.sessions import get_context

PROXY = "Egress through a proxy or firewall"


@pytest.mark.parametrize(
    ("name", "title"),
    [
        ("proxy", PROXY),
        ("HTTP_PROXY", PROXY),
        ("--proxy", PROXY),
        ("network.httpProxy", PROXY),
        ("soc2", "A framework other than PCI DSS, HIPAA or NIST 800-53"),
        ("compliance", None),
        ("waf", None),
        ("tenants", "Isolation of tenants"),
        ("cdn", "A content delivery network (CDN)"),
        ("hybrid-nodes", "Capacity outside a Region's AZs"),
        ("kube_proxy", None),
        ("proxy-protocol", None),
        ("", None),
    ],
)
def test_a_topic_is_found_by_its_whole_name(name, title):
    topic = find_unmodeled_topic(name)
    assert (topic and topic.title) == title


def test_topics_lead_to_questions_and_are_none_themselves():
    ids = {decision.id for decision in decisions.registry()}
    assert {each for topic in UNMODELED_TOPICS for each in topic.related} <= ids
    assert [each for each in ids if find_unmodeled_topic(each)] == []


@pytest.mark.parametrize(
    ("key", "said", "not_said"),
    [
        ("proxy", f"{PROXY} is not modeled", "kube-proxy"),
        ("network.proxy", f"{PROXY} is not modeled", "kube"),
        ("fedramp", "is not modeled", "closest"),
        ("kubeproxi", "closest questions are:\n  kube-proxy ", "not modeled"),
    ],
)
def test_an_answer_says_that_it_is_not_modeled(key, said, not_said):
    with pytest.raises(AdvisorError) as raised:
        api.recommend(api.load("eks-standard", get_context()), answers={key: "x"})
    assert said in str(raised.value)
    assert not_said not in str(raised.value)


def test_an_option_of_propose_says_so_too():
    with pytest.raises(AdvisorError, match="Isolation of tenants is not modeled"):
        propose.main(["--tenants", "3"], standalone_mode=False)


@pytest.mark.slow
@pytest.mark.parametrize("query", ["proxy", "fedramp", "tenants", "cdn", "hybrid nodes"])
def test_the_search_of_the_wizard_says_so_among_its_first_results(query):
    index = build_search_index(judged("eks-standard"), get_context().catalog, None, ())
    first = put_actionable_first(index.search(query))[:3]
    assert "Not modeled" in [item.section for item in first]
