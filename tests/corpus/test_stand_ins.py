"""Other stand-in values change nothing that is shown without a mark."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
import yaml

from advisor.actions.context import Context
from advisor.actions.import_ import import_files
from advisor.actions.loading.load import load
from advisor.errors import AdvisorError
from advisor.inputs import InputOptions
from advisor.model.design import Design
from tests.corpus import cases
from tests.corpus.program import DAY, exported
from tests.corpus.stand_ins import AMOUNT, list_other_stand_ins, list_statements, replace_stand_ins

MANIFESTS = {file.stem: file for file in sorted(Path(__file__).parent.glob("manifests/*.yaml"))}
SAMPLED_DESIGNS = (0, 1, 79, 170)
"""The imports of the last two have an assumed egress path and load balancer scheme."""
MARK = re.compile(r"(?i)assumed|unknown|not set|not read|~|≥|at least|unpriced|\?$")
SUM = re.compile(
    r"Total \||Monthly cost: |Findings: |Recommendations: |To load prices"
    r"|.*(By cost:|lower bound|total ranges)"
)
"""What only adds up other statements."""
SKIPPED_QUESTION = ("Other settings", "EBS CSI driver | Enabled")
"""With volumes, this question has one option left, so the report omits its row."""
FOOTNOTE = re.compile(r" \[\d+\]")

pytestmark = pytest.mark.long


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    is_exhaustive = metafunc.config.getoption("exhaustive")
    if "manifest" in metafunc.fixturenames:
        metafunc.parametrize("manifest", MANIFESTS)
    if "number" in metafunc.fixturenames:
        metafunc.parametrize("number", range(cases.DESIGNS) if is_exhaustive else SAMPLED_DESIGNS)


@cache
def get_context() -> Context:
    return Context.create(at=DAY)


def get_subject(text: str) -> str:
    return re.split(rf"{AMOUNT}| \(| \| ", text)[0]


def iter_unmarked_changes(design: Design, *, with_report: bool = False) -> Iterator[str]:
    other = replace_stand_ins(design, list_other_stand_ins(design))
    assert other != design
    before, after = (
        {
            (place, FOOTNOTE.sub("", text))
            for place, text in list_statements(each, get_context(), with_report=with_report)
        }
        for each in (design, other)
    )
    # A subtotal of facts gets its mark only when an assumed item joins it.
    marked = {
        (place, get_subject(text))
        for place, text in before ^ after
        if "partly assumed" in text or (AMOUNT in text and MARK.search(text))
    }
    for place, text in sorted((before - after - {SKIPPED_QUESTION}) | (after - before)):
        is_marked = place != "check" and MARK.search(text)
        if not (is_marked or SUM.match(text) or (place, get_subject(text)) in marked):
            yield f"{'+' if (place, text) in after else '-'} {place}: {text}"


def test_manifest_with_its_report(manifest):
    design = load(MANIFESTS[manifest], get_context()).design
    changes = list(iter_unmarked_changes(design, with_report=True))
    assert not changes, "\n".join(changes)


def test_mutants_of_a_manifest(manifest, tmp_path, request):
    text, file = MANIFESTS[manifest].read_text("utf-8"), tmp_path / "cluster.yaml"
    changes, seen = [], []
    for number in range(1, cases.MUTANTS if request.config.option.exhaustive else 5):
        file.write_text(cases.mutated(text, number), "utf-8")
        try:
            design = load(file, get_context()).design
        except AdvisorError:
            continue  # nothing is shown
        if design not in seen:
            seen.append(design)
            changes += (f"{number} {change}" for change in iter_unmarked_changes(design))
    assert not changes, "\n".join(changes)


def test_imports_of_an_exported_design(number, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("design.yaml").write_text(yaml.safe_dump(cases.design(number)), "utf-8")
    changes = [
        f"{target} {change}"
        for target in cases.TARGETS
        if "refused.txt" not in exported(target, "design.yaml")
        for change in iter_unmarked_changes(
            import_files(target, get_context(), InputOptions()).design
        )
    ]
    assert not changes, "\n".join(changes)
