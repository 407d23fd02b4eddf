"""Markdown comments and SARIF logs of `check`."""

import json
import re
import shlex
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest
from markdown_it import MarkdownIt

from advisor.formats.import_result import FilePosition
from advisor.report.check.ci_formats import (
    MAX_COMMENT_LENGTH,
    build_sarif_log,
    render_markdown_comment,
)
from advisor.report.check.ci_results import CheckedDesign, FindingStatus, ReportedFinding
from advisor.rules import Finding, Severity, State
from tests.support.dates import TODAY


def result(severity=Severity.WARNING, message="Something is wrong.", within=""):
    finding = Finding(
        rule="CP-001",
        state=State.FIRES,
        severity=severity,
        area="cp",
        title="Title",
        message=message,
        why="",
        remedy="Fix it.",
        path="name",
        refused_by=(),
        sources=(),
    )
    return ReportedFinding(
        finding, FilePosition(17, 1, "infra/eks.tf", within), file="infra/eks.tf"
    )


def design(*results):
    return CheckedDesign(
        name="orders",
        reference="infra",
        file="infra",
        today=TODAY,
        results=results,
        not_evaluated=(),
        passed=(),
    )


@pytest.mark.slow
def test_truncation_keeps_errors():
    noisy = [design(*[result(message="long " * 200)] * 3)] * 30
    comment = render_markdown_comment([*noisy, design(result(Severity.ERROR, "The only error."))])
    assert 0.95 * MAX_COMMENT_LENGTH < len(comment) <= MAX_COMMENT_LENGTH
    assert comment.index("The only error.") < comment.index("long")
    assert f"Omitted {91 - comment.count('**CP-001**')} findings" in comment


@pytest.mark.slow
def test_one_oversized_table_is_cut_between_rows():
    assert (
        render_markdown_comment([design(*[result(message="long " * 200)] * 90)]).count("CP-001")
        > 50
    )


def test_rows_of_a_folder_name_the_file():
    assert "`infra/eks.tf`, line 17" in render_markdown_comment([design(result())])


@pytest.mark.parametrize("text", ["a|b", "a`b", "`a|b`", "``` <img>`", r"a\|b"])
def test_addresses_stay_in_their_cell(text):
    comment = render_markdown_comment([design(result(message=text, within=text))])
    html = MarkdownIt().enable("table").render(comment)
    address, _, remedy = re.findall("<td>(.*)</td>", html)
    assert remedy == "Fix it."
    assert address.count("<code>") == 2
    assert "<img>" not in html


def test_sarif_result_without_a_line_is_not_located_at_a_directory():
    log = build_sarif_log([design(replace(result(), mark=None, file=""), result())], {})
    (location,) = log["runs"][0]["results"][0]["locations"]
    assert location["physicalLocation"]["artifactLocation"]["uri"] == "infra/eks.tf"


@pytest.mark.needs("jq")
def test_documented_workflow_uploads_only_new_findings():
    guide = (Path(__file__).parents[3] / "docs/ci.md").read_text("utf-8")
    command = shlex.split(re.search("run: (jq '.*')", guide)[1])
    results = [replace(result(message=each.value), standing=each) for each in FindingStatus]
    log = json.dumps(build_sarif_log([design(*results)], {}))
    (left,) = json.loads(subprocess.check_output(command, input=log, text=True))["runs"][0][
        "results"
    ]
    assert left["message"]["text"].startswith(FindingStatus.NEW.value)
