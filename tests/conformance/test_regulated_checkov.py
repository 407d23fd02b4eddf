"""checkov on the Terraform and CloudFormation folders, with and without the regulated baseline."""

from __future__ import annotations

import json
import subprocess
from collections import defaultdict

import pytest

from advisor import api
from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.model import paths
from tests.support.exported_folders import ANSWERS, write_export_directory
from tests.support.programs import require_program
from tools.checkov_reference import CLOUDFORMATION, FAILING_CHECKS, TERRAFORM

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs("checkov")]

Results = dict[tuple[str, str, str], set[str]]
"""The IDs of the checks by design, export and outcome."""

PRIVATE_ENDPOINT, ALL_LOG_TYPES = "CKV_AWS_39", "CKV_AWS_37"
YEAR_OF_LOGS, LOG_KEY = "CKV_AWS_338", "CKV_AWS_158"
BASELINE_CHECKS = {
    TERRAFORM: {PRIVATE_ENDPOINT, ALL_LOG_TYPES, YEAR_OF_LOGS, LOG_KEY},
    CLOUDFORMATION: {LOG_KEY},  # checkov has the others only for Terraform
}


@pytest.fixture(scope="module")
def results(tmp_path_factory: pytest.TempPathFactory) -> Results:
    folder = tmp_path_factory.mktemp("checkov")
    for name, frameworks in (("regulated", ["pci"]), ("plain", [])):
        design = paths.replace(api.propose(pods=100, compliance=frameworks).recommended, ANSWERS)
        for title in BASELINE_CHECKS:
            (folder / name).mkdir(exist_ok=True)
            write_export_directory(export(title.lower(), design, bundled()), folder / name / title)
    options = ["--framework", "terraform", "cloudformation", "--skip-download", "--output", "json"]
    command = [require_program("checkov"), "--directory", str(folder), *options]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    found: Results = defaultdict(set)
    for report in json.loads(done.stdout):
        for outcome in ("passed", "failed"):
            for check in report["results"][f"{outcome}_checks"]:
                name, title = check["file_path"].split("/")[1:3]
                found[name, title, outcome].add(check["check_id"])
    return found


@pytest.mark.parametrize("title", BASELINE_CHECKS)
def test_the_checks_of_the_baseline_pass_only_with_it(results: Results, title: str) -> None:
    checks = BASELINE_CHECKS[title]
    assert checks <= results["regulated", title, "passed"] - results["regulated", title, "failed"]
    assert checks <= results["plain", title, "failed"]


@pytest.mark.parametrize("title", BASELINE_CHECKS)
def test_the_manual_lists_the_checks_that_fail(results: Results, title: str) -> None:
    listed = {check.id for check in FAILING_CHECKS if title in check.exports}
    assert results["regulated", title, "failed"] == listed
