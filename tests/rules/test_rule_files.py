"""Every rule file: its examples are its tests, its name and its fix keep their promise."""

from __future__ import annotations

import re
from collections import Counter
from datetime import timedelta
from functools import cache

import pytest

from advisor.actions.rules.examples import RuleTestRunner
from advisor.rules import Rule
from advisor.rules.rule import Platform
from tests.rules.rule_file import (
    FILE_NAMES,
    RULE_FILES,
    RuleFile,
    catalog,
    read,
    single_rule_book,
    whole_book,
)
from tests.support.dates import TODAY


@pytest.fixture(params=FILE_NAMES)
def rule_file(request: pytest.FixtureRequest) -> RuleFile:
    name: str = request.param
    return read(name)


def test_there_are_rules() -> None:
    assert len(RULE_FILES) >= 60


def test_examples_and_fix_hold(rule_file: RuleFile) -> None:
    # Examples hold, would not hold with the condition turned around, and the fix clears the
    # finding without a new error.
    assert {example.fires for example in rule_file.examples} == {True, False}
    assert trials().run_rule_tests(rule_file.rule, rule_file.examples).problems == ()


@cache
def trials() -> RuleTestRunner:
    return RuleTestRunner(whole_book(), catalog(), TODAY)


def test_messages_lack_no_number(rule_file: RuleFile) -> None:
    book = single_rule_book(rule_file.rule)
    for example in rule_file.examples:
        for finding in trials().evaluate_example(book, example).fired:
            assert not re.search(r"\bunknown\b", finding.message), finding.message
            # The title stands in only if the first sentence lacks a value.
            has_values = "{" in rule_file.rule.message
            assert not (has_values and finding.message.startswith(f"{finding.title}."))
            assert not re.search(r"\s[,.;:](\s|$)|[{}]", finding.message), finding.message


def test_messages_without_any_value_are_whole_sentences() -> None:
    for rule in whole_book()._entries:
        message = rule.build_fired_finding({}, "kops", Platform.KOPS, frozenset()).message
        assert not re.search(r"\bunknown\b|(?<!: )\bNone\b|\s[,.;:](\s|$)|\$/", message), message
        assert message.endswith((".", ".)", '."')), message


def rules() -> list[Rule]:
    return [read(name).rule for name in FILE_NAMES]


def test_each_file_is_where_its_id_says() -> None:
    def in_place(rule: Rule) -> bool:
        place = rf"(.*/)?{rule.area}/{rule.id}(-[a-z0-9]+)+\.yaml"
        return bool(re.fullmatch(place, rule.file)) and rule.id.startswith(f"{rule.area.upper()}-")

    assert [rule.file for rule in rules() if not in_place(rule)] == []


def test_each_rule_has_sources_and_none_was_read_in_the_future() -> None:
    # A rule can be newer than the data, which is updated when it is 90 days old.
    latest = (TODAY + timedelta(days=90)).isoformat()
    assert [rule.id for rule in rules() if not rule.sources] == []
    late = [rule.id for rule in rules() for source in rule.sources if source.seen > latest]
    assert late == []


def test_a_source_is_a_page_to_open() -> None:
    own = ("k8s-advisor workload profile", "its parameters and their sources")
    sources = [(rule.id, source) for rule in rules() for source in rule.sources]
    assert [(i, s.ref) for i, s in sources if not s.url and not s.ref.endswith(own)] == []


def test_a_title_names_the_problem_in_one_line() -> None:
    assert [rule.title for rule in rules() if rule.title.endswith(".")] == []


@pytest.mark.parametrize("field", ["id", "title"])
def test_no_two_rules_share_a_name(field: str) -> None:
    names = Counter(getattr(rule, field) for rule in rules())
    assert [name for name, count in names.items() if count > 1] == []


def test_files_are_named_after_their_titles() -> None:
    def build_name(rule: Rule) -> str:
        words = re.findall(r"[a-z0-9]+", rule.title.lower().replace("'", ""))
        return f"{rule.id}-{'-'.join(words)}.yaml"

    wanted = {build_name(rule) for rule in whole_book().rules}
    assert wanted - {name.rpartition("/")[2] for name in FILE_NAMES} == set()
