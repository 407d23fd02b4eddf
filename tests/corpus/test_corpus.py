"""Totals, downtime, rule ids, exit codes and node groups match those in ``expected.txt``."""

from __future__ import annotations

import pytest

from tests.corpus import expected
from tests.corpus.cases import cases

_SAMPLED_DESIGNS = 10
_SAMPLED_MUTANTS = 10
"""Cases are numbered random draws, so the first ones are as good a sample as any."""
_FAST_CASES = ("preset eks-standard", "preset ha-kops", "design 000")


def is_sampled(case: str) -> bool:
    kind, _, number = case.partition(" ")
    limit = _SAMPLED_DESIGNS if kind == "design" else _SAMPLED_MUTANTS
    return not number.isdigit() or int(number) < limit


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    if "case" in metafunc.fixturenames:
        selected = [
            pytest.param(case, marks=() if case in _FAST_CASES else pytest.mark.slow)
            for case in cases()
            if metafunc.config.getoption("exhaustive") or is_sampled(case)
        ]
        metafunc.parametrize("case", selected)


@pytest.fixture(scope="module")
def stored() -> expected.ValuesByCase:
    return expected.read_values()


def test_results_match_the_expected_values(case: str, stored: expected.ValuesByCase) -> None:
    before, after = {case: stored.get(case, {})}, {case: expected.compute_values(case)}
    changes = list(expected.describe_changes(before, after))
    assert not changes, "\n".join([*changes, "If these changes are intended, run `make corpus`."])


def test_every_case_has_expected_values() -> None:
    assert list(expected.read_values()) == list(cases())


def test_no_expected_result_is_an_internal_error() -> None:
    crashes = [
        (case, name)
        for case, values in expected.read_values().items()
        for name, value in values.items()
        if f"{name} {value}".endswith("exit 70")
    ]
    assert not crashes


def test_changed_added_and_removed_values_are_all_reported() -> None:
    before = {"a": {"cost total": "1.00", "check error": "AZ-001", "check exit": "1"}}
    after = {"a": {"cost total": "2.00", "check warning": "AZ-002", "check exit": "1"}}
    assert list(expected.describe_changes(before, after)) == [
        "a | cost total | 1.00 => 2.00",
        "a | check error | AZ-001 => none",
        "a | check warning | none => AZ-002",
    ]
