"""Applying the diff of a row lowers the cost by the stated amount and adds no error."""

from pathlib import Path

import pytest
import yaml

from advisor import presets
from advisor.actions.loading.load import load
from advisor.actions.savings import advise_savings, list_savings
from advisor.errors import AdvisorError
from advisor.formats.writing import export
from advisor.rules import Severity
from tests.corpus import cases
from tests.unit.savings.clusters import PRODUCTION, PRODUCTION_PODS, select_rows_without_trade_off

_MANIFESTS = sorted((Path(cases.__file__).parent / "manifests").glob("*.yaml"))
_TARGETS = ("kops", "eksctl", "cloudformation", "capa", "terraform")
_SAMPLE = ("eksctl-2018-eks", "cloudformation-by-hand")


def pytest_generate_tests(metafunc):
    if "source" in metafunc.fixturenames:
        sources = [file.stem for file in _MANIFESTS]
        sources += [f"{name}:{target}" for name in presets.names() for target in _TARGETS]
        sources += [f"{n}:{_TARGETS[n % len(_TARGETS)]}" for n in range(cases.DESIGNS)]
        metafunc.parametrize("source", sources if metafunc.config.option.exhaustive else _SAMPLE)


def list_errors(cluster):
    fired = cluster.evaluation.findings.fired
    return {finding.rule for finding in fired if finding.severity is Severity.ERROR}


def load_design(name, context):
    if not name.isdecimal():
        return presets.load(name)
    Path("design.yaml").write_text(yaml.safe_dump(cases.design(int(name))))
    return load(Path("design.yaml"), context).design


def check_diff(cluster, selector, reload):
    """Write the diff to disk, and compare a fresh reading with what the row states."""
    result = advise_savings(cluster, [selector])
    assert result.total is not None, result.manual
    for edit in result.advice.edits:
        Path(edit.file.name).write_text(edit.text)
    edited = reload()
    for edit in result.advice.edits:
        Path(edit.file.name).write_text(edit.file.text)
    saved = cluster.evaluation.bill.total - edited.evaluation.bill.total
    assert saved == result.total.monthly_usd + result.total.uncounted_usd, selector
    assert list_errors(edited) <= list_errors(cluster), selector
    return result.total


@pytest.mark.long
def test_several_rows_together_save_the_stated_total(open_cluster):
    cluster = open_cluster(PRODUCTION.replace("1.32", "1.34"), PRODUCTION_PODS)
    path = Path(cluster.reference)
    selector = select_rows_without_trade_off(cluster)
    total = check_diff(cluster, selector, lambda: open_cluster(path.read_text(), PRODUCTION_PODS))
    assert {path.rpartition(".")[2] for path in total.candidate.values} == {"instance_types"}


@pytest.mark.long
def test_every_row_of_a_corpus_file(source, context, tmp_path, monkeypatch, record_property):
    monkeypatch.chdir(tmp_path)
    name, _, target = source.partition(":")
    path = Path("main.tf" if target == "terraform" else "cluster.yaml")
    try:
        if not target:
            path.write_text((_MANIFESTS[0].parent / f"{name}.yaml").read_text())
        else:
            path.write_text(export(target, load_design(name, context), context.catalog).text)
        cluster = load(path, context)
    except AdvisorError as error:
        pytest.skip(error.message)  # the format cannot express this design
    savings = list_savings(cluster)
    rows = [row for row in savings.ranked.rows if savings.sources[row.id].has_diff]
    for row in rows:
        assert (
            check_diff(cluster, row.id, lambda: load(path, context)).monthly_usd == row.monthly_usd
        )
    record_property("rows", (len(rows), len(savings.ranked.rows)))
    assert rows or source not in _SAMPLE
