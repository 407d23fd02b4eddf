"""Terragrunt itself confirms the values that the unit tests expect. All sources are local."""

from __future__ import annotations

import json
import os
import subprocess

import pytest

from advisor.formats.terraform.terragrunt.sources import parse_source_url
from tests.support.programs import require_program
from tests.support.terragrunt_cases import CASES, MODULE, UNIT, UNIT_FOLDER, write_files

pytestmark = [pytest.mark.conformance, pytest.mark.long]

DIFFERENCES = {
    "a numeric feature flag": pytest.mark.xfail(
        reason="Terragrunt 1.0.6 turns the default into a string, and the reader keeps the number.",
        raises=AssertionError,
    ),
}


@pytest.fixture
def run_terragrunt(tmp_path):
    program, tofu = require_program("terragrunt"), require_program("tofu")
    subprocess.run([require_program("git"), "init", "-q", tmp_path], check=True)

    def run(folder, *arguments, environment=()):
        done = subprocess.run(
            [program, "run", "--non-interactive", "--working-dir", folder, "--", *arguments],
            cwd=tmp_path,
            env={"PATH": os.environ["PATH"], "HOME": str(tmp_path), "TG_TF_PATH": tofu}
            | dict(environment),
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, done.stderr
        return done.stdout

    return run


@pytest.mark.parametrize(
    "case",
    [pytest.param(case, id=name, marks=DIFFERENCES.get(name, ())) for name, case in CASES.items()],
)
def test_terragrunt_passes_the_expected_value(case, tmp_path, run_terragrunt):
    case.write(tmp_path)
    if (tmp_path / "live/prod/network").exists():
        run_terragrunt("live/prod/network", "apply", "-auto-approve")
    run_terragrunt(UNIT_FOLDER, "apply", "-auto-approve", environment=case.environment)
    output = run_terragrunt(UNIT_FOLDER, "output", "-json", environment=case.environment)
    # OpenTofu omits an output that is null.
    assert json.loads(output).get("x", {}).get("value") == case.expect_at(tmp_path)


def test_download_is_marked_with_the_expected_version(tmp_path, run_terragrunt):
    write_files(tmp_path, {"modules/app/main.tf": MODULE})
    git = ["git", "-C", tmp_path, "-c", "user.name=test", "-c", "user.email=test@example.com"]
    for command in (["add", "."], ["commit", "-qm", "Add"], ["tag", "app/v1"]):
        subprocess.run([*git, *command], check=True)
    source = f"git::file://{tmp_path}//modules/app?ref=app/v1"
    write_files(tmp_path, {UNIT: f'terraform {{ source = "{source}" }}\n'})
    run_terragrunt(UNIT_FOLDER, "init")
    [marker] = (tmp_path / UNIT_FOLDER).glob(".terragrunt-cache/*/*/.terragrunt-source-version")
    remote = parse_source_url(source, UNIT_FOLDER)
    assert marker.read_text() == remote.download_version
    assert (marker.parent / remote.subfolder / "main.tf").is_file()
