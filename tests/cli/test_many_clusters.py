"""``check`` and ``cost`` on a folder with several clusters."""

from __future__ import annotations

import csv
import json
import shlex
import sys
from pathlib import Path
from xml.etree import ElementTree

import pytest

from advisor import api
from tests.cli.conftest import Run
from tests.support.root_module import write_module

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _in_repository(run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    values = {"prod": 'release = "1.35"\nsize = 40\n', "old": 'release = "1.29"\n'}
    write_module(tmp_path / "top/eks", {f"{name}.tfvars": text for name, text in values.items()})
    remote = 'module "eks" { source = "git::https://example.com/eks.git" }\n'
    write_module(tmp_path / "top/payments", {"main.tf": remote})
    monkeypatch.chdir(tmp_path / "top")


def test_the_table_comes_first_then_each_finding_once_then_what_was_not_read(run: Run) -> None:
    done = run("check", ".")
    assert done.code == 1
    rows = [line.split() for line in done.out.splitlines() if line.startswith(("old ", "prod "))]
    assert [(row[0], row[1], row[-1] != "0") for row in rows] == [
        ("old", "1.29", True),
        ("prod", "1.35", False),
    ]
    assert ("passed" in rows[0], "passed" in rows[1]) == (True, False)
    order = (
        "2 clusters in eks",
        "prod ",
        "ERROR UPG-001",
        "In old: ",
        "In both clusters: ",
        "Not read: payments",
    )
    positions = [done.out.index(text) for text in order]
    assert positions == sorted(positions)
    assert done.out.count("Not read: payments") == done.out.count("STO-020") == 1
    suggested = shlex.split(done.out.rpartition("k8s-advisor ")[2])
    assert run(*suggested).out.partition(":")[0].endswith("eks@old")
    assert run("check", ".").out == done.out, "the cached result"


def test_the_cost_table_adds_up_the_clusters_of_the_json_and_csv_output(run: Run) -> None:
    results = [json.loads(line) for line in run("cost", ".", "--format", "json").out.splitlines()]
    assert [result["deployment"]["var_files"] for result in results] == [
        ["eks/old.tfvars"],
        ["eks/prod.tfvars"],
    ]
    assert all("payments" in {gap["subject"] for gap in result["gaps"]} for result in results)
    total = sum(api.cost(cluster).bill.total for cluster in api.load_all("."))
    assert f"${total:,.0f}/month" in run("cost", ".").out.splitlines()[0]
    rows = csv.DictReader(run("cost", ".", "--format", "csv").out.splitlines())
    assert {row["design"] for row in rows} == {"eks@old", "eks@prod"}


def test_ci_reports_tell_environments_apart_and_repeat_nothing(run: Run) -> None:
    def report(output_format: str) -> str:
        return run("check", ".", "--format", output_format).out

    results = json.loads(report("sarif"))["runs"][0]["results"]
    shared = [result for result in results if result["ruleId"] == "STO-020"]
    assert [result["properties"]["deployment"] for result in shared] == ["eks@old", "eks@prod"]
    assert shared[0]["partialFingerprints"] != shared[1]["partialFingerprints"]
    suites = ElementTree.fromstring(report("junit"))
    assert [suite.get("name") for suite in suites] == ["eks@old", "eks@prod"]
    annotations, comment = report("github"), report("markdown")
    assert "::eks@old, eks@prod: " in annotations
    assert comment.startswith("| Cluster | Version | End of support | Per month | Errors |")
    for text in (annotations, comment):
        assert text.count("STO-020") == text.count("Not read: payments") == 1


def test_one_broken_cluster_hides_no_other(run: Run) -> None:
    Path("stack.yaml").write_text(
        "Resources:\n  A: {Type: AWS::EKS::Cluster}\n  B: {Type: AWS::EKS::Cluster}\n"
    )
    done = run("cost", ".")
    assert done.code == 2
    assert "3 clusters in this folder: at least $" in done.out
    assert "Not read: stack.yaml" in done.out
    done = run("check", ".", "--format", "json")
    assert (done.code, len(done.out.splitlines())) == (2, 2)
    assert "stack.yaml" in done.err
    assert all("stack.yaml" in [gap.subject for gap in c.gaps] for c in api.load_all("."))


def test_a_baseline_has_entries_for_each_environment(run: Run) -> None:
    assert run("check", ".", "--write-baseline", "known.json").code == 0
    assert run("check", ".", "--baseline", "known.json").code == 0
    Path("eks/prod.tfvars").write_text('release = "1.29"\n')
    assert run("check", ".", "--baseline", "known.json").code == 1
    # A baseline for the root module holds for all of its environments.
    Path("known.json").write_text(Path("known.json").read_text().replace("eks@old", "eks"))
    assert run("check", ".", "--baseline", "known.json").code == 0


def test_progress_is_shown_only_on_a_terminal(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    assert "Reading cluster" not in run("cost", ".", "--no-cache").err
    monkeypatch.setattr(sys.stderr, "isatty", lambda: True)
    assert "\rReading cluster 2 of 2: eks@prod" in run("cost", ".", "--no-cache").err


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("cluster.yaml", "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\nmetadata: [\n"),
        ("ml/cluster.yaml", "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\nmetadata: [\n"),
        ("terraform.tfvars.json", "{"),
    ],
)
def test_an_invalid_file_fails_the_command_after_the_other_results(
    run: Run, name: str, text: str
) -> None:
    write_module(Path(), {"main.tf": "", name: text})
    done = run("cost", ".")
    assert done.code == 2
    assert all(part in done.out for part in ("eks@prod", "cannot be read", name))


def test_verbose_cost_has_the_table_and_then_the_line_items_of_each_cluster(run: Run) -> None:
    table, verbose = run("cost", ".").out, run("cost", ".", "-v").out
    assert verbose.split("\n\n")[:2] == table.split("\n\n")[:2]
    assert "Not read: payments, because" in verbose
    details = verbose.partition("See one cluster")[2]
    assert details.index("eks@old") < details.index("old.tfvars") < details.index("eks@prod")
