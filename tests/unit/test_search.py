"""Keyword search: whole words, synonyms and ranking."""

import pytest

from advisor import api
from advisor.decisions.lookup.question_names import find_question
from advisor.decisions.lookup.synonyms import QUESTION_SYNONYMS
from advisor.rules.search import search_rules
from advisor.search import SearchEntry, SearchIndex
from advisor.tui.search_items import build_search_index

INDEX = SearchIndex(
    [
        SearchEntry("slow", "Disks are slow", body="Amazon Linux boots in another AZ."),
        SearchEntry("slo", "Downtime exceeds the SLO"),
        SearchEntry("az", "Nodes run in one Availability Zone"),
        SearchEntry("encryption", "Volumes are not encrypted", keywords="storage.kms_key"),
    ]
)


@pytest.fixture(scope="module")
def context():
    return api.Context.create()


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("SLO", ["slo"]),
        ("AZ", ["az", "slow"]),
        ("encryption volume", ["encryption"]),
        ("kms_key", ["encryption"]),
        ("kmsKey", ["encryption"]),
        ("downt", ["slo"]),
        ("nodes banana", ["az"]),
        ("banana", []),
        ("(*", []),
        (" ", ["slow", "slo", "az", "encryption"]),
    ],
)
def test_matches_and_their_order(query, expected):
    assert INDEX.search(query) == expected


@pytest.mark.parametrize(("is_typing", "expected"), [(True, ["slo", "slow"]), (False, ["slo"])])
def test_the_word_being_typed_also_starts_a_word_of_a_title(is_typing, expected):
    assert INDEX.search("slo", is_typing=is_typing) == expected


def test_an_entry_that_the_query_names_comes_first():
    entries = [
        SearchEntry("title", "Masters"),
        SearchEntry("name", "", "masters", names=("master",)),
    ]
    assert SearchIndex(entries).search("masters") == ["name", "title"]


@pytest.mark.long
def test_the_wizard_finds_a_question_by_each_synonym(context):
    evaluation = context.evaluate(api.load("ha-kops", context=context).design)
    index = build_search_index(evaluation, context.catalog, context.rules, [])
    for synonym in {each for synonyms in QUESTION_SYNONYMS.values() for each in synonyms}:
        expected = find_question(synonym, evaluation.design).path
        assert index.search(synonym)[0].path == expected, synonym


@pytest.mark.slow
@pytest.mark.parametrize("query", ["etcd", "etcd top"])
def test_the_question_of_the_route_comes_first(context, query):
    evaluation = context.evaluate(api.load("ha-kops", context=context).design)
    index = build_search_index(evaluation, context.catalog, None, [])
    assert index.search(query, is_typing=True)[0].path == "etcd.topology"


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("query", "rule"),
    [
        ("IMDSv2", "NODE-013"),
        ("cross-AZ", "NET-025"),
        ("flow logs", "NET-071"),
        ("net-021", "NET-021"),
        ("max pods", "NET-010"),
        ("external etcd", "CP-003"),
    ],
)
def test_rules_rank_in_the_top_three(context, query, rule):
    assert rule in [each.id for each in search_rules(context.rules.rules, query)[:3]]


@pytest.mark.slow
def test_the_wizard_finds_hidden_questions_and_every_rule(context):
    evaluation = context.evaluate(api.load("eks-standard", context=context).design)
    index = build_search_index(evaluation, context.catalog, context.rules, [])
    assert index.search("external etcd")[0].path == "etcd.topology"
    listed = " ".join(item.draw(200).plain for item in index.search(""))
    assert [rule.id for rule in context.rules.rules if rule.id not in listed] == []
