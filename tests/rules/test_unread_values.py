"""No rule passes on a value that was not read, whatever ``has()`` says about it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import pytest

from advisor import presets
from advisor.evaluate import get_rule_facts
from advisor.model import paths
from advisor.model.design import Design
from advisor.report.rule_explanation import RuleVerdict, explain
from advisor.rules import Facts
from advisor.rules.facts import remove_assumed_facts, to_cel_value
from advisor.rules.needs import NEEDS_BY_RULE
from tests.rules.rule_file import (
    FILE_NAMES,
    design_of,
    findings,
    judged,
    read,
    single_rule_book,
    whole_book,
)


def _iter_leaves(path: str, value: Any) -> Iterator[str]:
    """Yield the fields that an example sets, and the lists inside its resources."""
    if isinstance(value, dict):
        for key in value.keys() - {"name"}:
            yield f"{path}.{key}"
    elif isinstance(value, list) and value and isinstance(value[0], dict) and "name" in value[0]:
        for element in value:
            yield from _iter_leaves(f"{path}[]", element)
    else:
        yield path.replace("[0]", "[]").replace("[1]", "[]")


def _withhold(facts: Facts, path: str) -> Facts:
    copied = to_cel_value(facts.variables())
    removed = remove_assumed_facts(copied, [path])
    roots = {name: copied[name] for name in ("design", "plan", "bill", "availability")}
    return replace(facts, **roots, assumed={**facts.assumed, **removed})


@pytest.mark.long
def test_no_guard_turns_a_finding_into_a_pass() -> None:
    tried, passing = 0, set()
    for rule_file in map(read, FILE_NAMES):
        rule = rule_file.rule
        if "has(" not in rule.when or whole_book().about_change(rule.id):
            continue
        book = single_rule_book(rule)
        for example in (each for each in rule_file.examples if each.fires and not each.at):
            design = design_of(example)
            facts = get_rule_facts(judged(book, design))
            for field, value in example.changes.items():
                for path in _iter_leaves(field, value):
                    tried += 1
                    if book.evaluate(_withhold(facts, path), design.provisioner.tool).passed:
                        passing.add((rule.id, path))
    assert sorted(passing) == []
    assert tried > 300


def _import(preset: str, changes: dict[str, Any]) -> Design:
    return paths.replace(presets.load(preset), {"origin.tool": "terraform", **changes})


_OVERLAY = {"network.cni": "cilium", "network.pod_cidr": None}
_IPV6 = {"network.ip_family": "ipv6", "network.service_cidr": None}
_NO_VPC = {"network.service_cidr": None, "origin.assumed": {"network.vpc_cidr": None}}


@pytest.mark.parametrize(
    ("changes", "rule", "missing"),
    [
        pytest.param(_OVERLAY, "NET-036", "network.pod_cidr", id="overlay without a CIDR"),
        pytest.param({**_OVERLAY, "network.pod_cidr": "100.96.0.0/11"}, "NET-036", "", id="CIDR"),
        pytest.param({**_OVERLAY, **_IPV6}, "NET-036", "", id="IPv6 overlay"),
        pytest.param({}, "NET-036", "", id="pods use VPC addresses"),
        pytest.param(_NO_VPC, "NET-005", "network.service_cidr", id="default of an unknown VPC"),
        pytest.param({"network.service_cidr": None}, "NET-005", "", id="default of a known VPC"),
        pytest.param(_IPV6, "NET-005", "", id="IPv6 Services"),
    ],
)
def test_a_cidr_of_an_import_is_read_or_open(
    changes: dict[str, Any], rule: str, missing: str
) -> None:
    found = findings(single_rule_book(whole_book().rule(rule)), _import("eks-standard", changes))
    assert [each.missing for each in found.not_evaluated] == ([missing] if missing else [])
    assert found.passed == (() if missing else (rule,))


_STANDBY = {"regions.mode": "warm-standby", "regions.additional": ["eu-west-1"]}
_UNREAD_REGIONS = {"origin.assumed": {"regions": None}}


@pytest.mark.parametrize(
    ("changes", "rule_id", "verdict"),
    [
        (_UNREAD_REGIONS, "AZ-019", RuleVerdict.NOT_APPLICABLE),
        (_UNREAD_REGIONS, "AZ-021", RuleVerdict.NOT_APPLICABLE),
        (_UNREAD_REGIONS, "GOAL-010", RuleVerdict.NOT_APPLICABLE),
        ({}, "AZ-019", RuleVerdict.PASSES),
        (_STANDBY, "AZ-019", RuleVerdict.FIRES),
        ({}, "ETCD-021", RuleVerdict.NOT_APPLICABLE),
        ({"etcd.expected_db_gib": 1}, "ETCD-021", RuleVerdict.PASSES),
        ({"etcd.expected_db_gib": 9}, "ETCD-021", RuleVerdict.FIRES),
    ],
)
def test_a_rule_about_a_design_field_applies_only_if_that_is_set(
    changes: dict[str, Any], rule_id: str, verdict: RuleVerdict
) -> None:
    rule = whole_book().rule(rule_id)
    book = single_rule_book(rule)
    evaluation = judged(book, _import("eks-standard", changes))
    result = explain(book, rule, evaluation).on_design
    assert result is not None
    assert result.verdict is verdict
    assert evaluation.findings.not_evaluated == ()
    assert (rule_id in evaluation.findings.passed) is (verdict is RuleVerdict.PASSES)


def test_every_rule_that_starts_with_a_need_is_listed() -> None:
    gates = ("plan.regulated &&", "(plan.regulated || plan.wants_waf) &&")
    assert {r.id for r in whole_book().rules if r.when.startswith(gates)} == set(NEEDS_BY_RULE)


@pytest.mark.parametrize(
    ("changes", "rule_id", "verdict"),
    [
        ({}, "SEC-026", RuleVerdict.NOT_APPLICABLE),
        (
            {"goals.compliance": ["pci"], "load_balancing.waf": "block"},
            "SEC-026",
            RuleVerdict.PASSES,
        ),
        ({"load_balancing.waf": "block"}, "SEC-026", RuleVerdict.NOT_APPLICABLE),
        ({"load_balancing.waf": "block"}, "SEC-027", RuleVerdict.PASSES),
    ],
)
def test_a_rule_without_its_need_does_not_pass(
    changes: dict[str, Any], rule_id: str, verdict: RuleVerdict
) -> None:
    rule = whole_book().rule(rule_id)
    book = single_rule_book(rule)
    design = paths.replace(presets.load("eks-standard"), {"load_balancing.kind": "alb", **changes})
    evaluation = judged(book, design)
    result = explain(book, rule, evaluation).on_design
    assert result is not None
    assert result.verdict is verdict
    assert (rule_id in evaluation.findings.passed) is (verdict is RuleVerdict.PASSES)
    assert not evaluation.findings.not_evaluated
