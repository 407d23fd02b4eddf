"""Our verdict on eksctl configs against that of eksctl itself.

The examples of every check, and mutants of configs people keep: 200 with a fixed seed;
``MUTANTS=2000`` takes more. Where eksctl refuses, so must we; where it takes a
config and cannot make its stacks, there must be an error of ours that names no refusal.
"""

from __future__ import annotations

import os
from typing import Any

import pytest
import yaml

from advisor.catalog import bundled
from advisor.formats import writing as exporters
from advisor.formats.eksctl import get_reader_for_release
from advisor.formats.eksctl.checks.schema import ENTRIES
from advisor.formats.importing.file_checks import CheckOutcome
from advisor.formats.yaml.documents import parse_documents
from advisor.rules import Severity
from tests.conformance.test_eksctl import DESIGNS, _design
from tests.support.eksctl_cases import CASES, edited
from tests.support.eksctl_mutants import mutants, text
from tests.support.eksctl_oracle import (
    Verdict,
    needs_newer_release,
    remove_unedited_newer_keys,
    run_eksctl,
    skip_if_newer_release_is_needed,
)
from tests.support.eksctl_shapes import SHAPES

CATALOG = bundled()
COUNT = int(os.environ.get("MUTANTS", "200"))
SEED = int(os.environ.get("MUTANTS_SEED", "1"))

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("go"),
]

BEFORE_AWS = ("load", "init", "create")
"""Stages of the oracle at which eksctl has asked AWS nothing yet."""
ASKED_OF_AWS = ("no such subnet",)
"""Refusals that come from what the oracle knows of AWS, not from the config."""


def _bases() -> dict[str, dict[str, Any]]:
    """Configs to make mutants of: the shapes, and our own exports."""
    found = {name: yaml.safe_load(shape) for name, shape in SHAPES.items()}
    for name, (preset, changes) in DESIGNS.items():
        export = exporters.export("eksctl", _design(preset, changes), CATALOG)
        found[f"export-{name}"] = yaml.safe_load(export.text)
    return {name: remove_unedited_newer_keys(base, base) for name, base in found.items()}


@pytest.fixture(scope="session")
def texts() -> dict[str, str]:
    """All configs that are checked, by name."""
    found = {f"shape-{name}": shape for name, shape in SHAPES.items()}
    for number, (name, wrong, right) in CASES.items():
        original = edited(name, {})
        found[f"wrong-{number}"] = text(remove_unedited_newer_keys(edited(name, wrong), original))
        found[f"right-{number}"] = text(remove_unedited_newer_keys(edited(name, right), original))
    for i, mutant in enumerate(mutants(_bases(), COUNT, SEED)):
        found[f"mutant-{i}"] = text(mutant)
    return found


@pytest.fixture(scope="session")
def verdicts(texts: dict[str, str], tmp_path_factory: pytest.TempPathFactory) -> dict[str, Verdict]:
    configs = {f"{name}.yaml": content for name, content in texts.items()}
    return run_eksctl(configs, tmp_path_factory.mktemp("eksctl-checks"))


def _refused(verdict: Verdict) -> bool:
    """Whether eksctl refuses the config, or crashes on it, before it asks AWS anything."""
    return verdict["verdict"] != "accept" and verdict["stage"] in BEFORE_AWS


def _fails_later(verdict: Verdict) -> bool:
    late = verdict["verdict"] == "reject" and verdict["stage"] not in BEFORE_AWS
    return late and not any(each in verdict["message"] for each in ASKED_OF_AWS)


def test_our_verdict_is_that_of_eksctl(texts: dict[str, str], verdicts: dict[str, Verdict]) -> None:
    differing = {}
    for name, content in texts.items():
        verdict = verdicts[name]
        if needs_newer_release(verdict):
            continue
        documents = parse_documents(content, name=name).documents
        found = list(get_reader_for_release("0.230").diagnostics(documents, CATALOG))
        refused = any(each.refused for each in found)
        broken = any(each.severity is Severity.ERROR for each in found)
        if refused != _refused(verdict) or (_fails_later(verdict) and not broken):
            differing[name] = (verdict, [each.message for each in found if each.refused], content)
    assert differing == {}


@pytest.mark.parametrize("number", CASES)
def test_a_refusal_in_the_catalogue_is_one(number: int, verdicts: dict[str, Verdict]) -> None:
    verdict = verdicts[f"wrong-{number}"]
    skip_if_newer_release_is_needed(verdict)
    assert _refused(verdict) == (ENTRIES.by_number[number].kind is CheckOutcome.REFUSED), verdict
