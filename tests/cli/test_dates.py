"""Where the date comes from, and what an export says once its Kubernetes version has expired."""

import json
import subprocess
import sys
from datetime import UTC, datetime, timedelta

from advisor.actions.dates import TODAY_VARIABLE, read_today
from tests.support.dates import TODAY

LATER = (TODAY + timedelta(days=548)).isoformat()


def test_subprocesses_of_the_tests_have_the_date_of_the_data():
    code = "from advisor.actions.dates import read_today; print(read_today())"
    assert subprocess.check_output([sys.executable, "-c", code], text=True) == f"{TODAY}\n"


def test_the_option_overrules_the_variable_and_that_the_clock(run, monkeypatch):
    def read_date(*options):
        return json.loads(run("cost", "dev", "--format", "json", *options).out)["as_of"]

    assert (read_date(), read_date("--at", LATER)) == (TODAY.isoformat(), LATER)
    monkeypatch.setenv(TODAY_VARIABLE, "")
    assert abs(read_today() - datetime.now(UTC).date()) <= timedelta(days=1)


def test_an_invalid_variable_is_named(run, monkeypatch):
    monkeypatch.setenv(TODAY_VARIABLE, "tomorrow")
    done = run("check", "dev")
    assert done.code == 2
    assert f"'tomorrow' in {TODAY_VARIABLE}" in done.err


def test_a_later_export_adds_a_warning_and_keeps_the_pending_steps(run, tmp_path, monkeypatch):
    def export():
        done = run("export", "kops", "a", "-o", "out/")
        assert done.code == 0
        return " ".join(done.err.split())

    readme, script = tmp_path / "out/README.md", tmp_path / "out/apply/steps.sh"
    run("new", "a", "--preset", "ha-kops")
    export()
    run("ask", "a", "--answer", "control_plane.instance_type=m6i.xlarge", "--no-input")
    assert "past standard support" not in export() + readme.read_text()
    steps = script.read_text()
    assert "on a cluster that runs the previous export" in steps

    monkeypatch.setenv(TODAY_VARIABLE, LATER)
    warning = f"support calendar (dated {TODAY}) has run out"
    assert warning in export()
    assert warning in readme.read_text().splitlines()[2]
    assert "is up to date" in export()
    assert script.read_text() == steps
