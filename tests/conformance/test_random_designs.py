"""Random designs: no target refuses the export of a design that our rules let pass."""

from __future__ import annotations

import pytest

from advisor.formats.writing import targets
from tests.conformance.random_designs import Outcome, check_random_designs
from tests.support.sample_sizes import sample_size

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs("go")]


def design_count(target: str) -> int:
    # The AWS provider, cfn-lint and kops are the slowest oracles.
    default = 8 if target in ("terraform", "cloudformation", "kops") else 24
    return sample_size("DESIGNS", default=default, full=200)


@pytest.mark.parametrize("target", targets())
def test_a_design_without_errors_is_accepted(target: str) -> None:
    count = design_count(target)
    outcome = check_random_designs(target, count, seed=1, valid=True)
    assert outcome.exported > count // 2, outcome.inexpressible[:5]
    assert _told(outcome) == []


@pytest.mark.parametrize("target", targets())
def test_what_a_target_refuses_has_an_error_of_ours(target: str) -> None:
    count = design_count(target)
    outcome = check_random_designs(target, max(4, count // 4), seed=2, valid=False)
    assert outcome.exported > count // 16, outcome.inexpressible[:5]
    assert _told(outcome) == []


def _told(outcome: Outcome) -> list[str]:
    return [f"{each.design.name}: {each.message}" for each in outcome.refused]
