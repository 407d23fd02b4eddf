"""The log of a test run names each failure before the run ends."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

SAMPLE = """
def test_wrong(): assert False
def test_broken(missing_fixture): pass
def test_right(): pass
"""


@pytest.mark.long
@pytest.mark.parametrize("workers", ["0", "1"])
def test_each_failure_is_named_once_before_the_last_test_ends(tmp_path, workers):
    (tmp_path / "pytest.ini").write_text("[pytest]\n")
    (tmp_path / "test_a.py").write_text(SAMPLE)
    support = Path(__file__).parents[1] / "support"
    done = subprocess.run(
        [sys.executable, "-m", "pytest", "-p", "failure_names", "-p", "xdist", "-n", workers],
        cwd=tmp_path,
        env=os.environ | {"PYTHONPATH": str(support), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        capture_output=True,
        text=True,
        check=False,
    )
    progress = done.stdout[: done.stdout.index("[100%]")]
    assert [line for line in progress.splitlines() if "::" in line] == [
        "Failed in call: test_a.py::test_wrong",
        "Failed in setup: test_a.py::test_broken",
    ]
