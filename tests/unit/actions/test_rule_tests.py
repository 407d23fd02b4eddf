"""Trials find what is wrong with a rule."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

import pytest

from advisor.actions.rules.examples import RuleTestRunner
from advisor.catalog import Catalog, bundled
from advisor.resources import find_bundled_directory
from advisor.rules import RuleBook, build_rule_environment
from advisor.rules.packs import RulePack
from tests.support.dates import TODAY
from tests.unit.rules.engine_fixtures import write_rule

ONE_NODE = "design.control_plane.count == 1"
GOOD: dict[str, Any] = {
    "when": ONE_NODE,
    "fires": [{"preset": "dev"}],
    "quiet": [{"preset": "ha-kops"}],
    "fix": {"control_plane.count": 3, "etcd.members": 3},
}


@cache
def catalog() -> Catalog:
    return bundled()


def problems(tmp_path: Path, **changes: Any) -> str:
    keys = GOOD | changes
    examples = {"fires": keys.pop("fires"), "quiet": keys.pop("quiet")}
    write_rule(tmp_path, keys.pop("when"), examples=examples, **keys)
    packs = [RulePack(find_bundled_directory("rules")), RulePack(tmp_path / "rules", "ours")]
    book = RuleBook.load(packs, build_rule_environment(catalog()))
    trials = RuleTestRunner(book, catalog(), TODAY)
    [trial] = trials.run_all([rule for rule in book.rules if rule.pack])
    return "\n".join(trial.problems)


def test_a_rule_that_keeps_its_promises(tmp_path: Path) -> None:
    assert problems(tmp_path) == ""


def test_an_example_is_evaluated_on_its_own_day(tmp_path: Path) -> None:
    dated = {
        "when": 'today == "2024-02-29"',
        "fires": [{"preset": "dev", "at": "2024-02-29"}],
        "quiet": [{"preset": "dev"}, {"preset": "dev", "at": "2024-03-01"}],
        "fix": {},
    }
    assert problems(tmp_path, **dated) == ""


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("changes", "said"),
    [
        (
            {"fires": [{"preset": "ha-kops"}], "quiet": [{"preset": "dev"}]},
            "expected that the rule fires, but it does not fire",
        ),
        ({"quiet": [{"preset": "dev"}]}, 'listed under both "fires" and "quiet"'),
        ({"fires": [{"preset": "nope"}]}, "nope"),
        ({"fires": [{"preset": "dev", "set": {"control_plane.cuont": 1}}]}, "cuont"),
        ({"fires": [{"preset": "dev", "set": {"etcd.members": "many"}}]}, "etcd.members"),
        ({"applies_to": ["kops"], "quiet": [{"preset": "eks-standard"}]}, 'under "quiet" fails'),
        ({"when": "1 / design.storage.iops_per_volume > 0", "fix": {}}, "it "),
        ({"when": "design.etcd.expected_db_gib > 5.0", "fix": {}}, "cannot be evaluated"),
        ({"fix": {"goals.environment": "production"}}, "does not clear the finding"),
        ({"fix": {"control_plane.count": 1}}, "changes nothing"),
        ({"fix": {"control_plane.count": 3, "provisioner.tool": "eksctl"}}, "fix: causes "),
        ({"fix": {"control_plane.count": -1}}, "fix: fails on dev"),
    ],
)
def test_what_is_wrong_is_said(tmp_path: Path, changes: dict[str, Any], said: str) -> None:
    assert said in problems(tmp_path, **changes)
