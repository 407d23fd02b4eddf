"""The report of CPU time counts every test once, with its subprocesses and on any worker."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

SUPPORT = Path(__file__).parents[1] / "support"
BUSY = """
import subprocess, sys

def test_it():
    code = "import time\\nwhile time.process_time() < 0.3: pass"
    subprocess.run([sys.executable, "-c", code], check=True)
"""


@pytest.mark.long
@pytest.mark.parametrize("workers", ["0", "1"])
def test_a_file_is_charged_for_its_subprocesses(tmp_path, workers):
    (tmp_path / "pytest.ini").write_text("[pytest]\n")
    (tmp_path / "test_a.py").write_text("def test_one(): pass\ndef test_two(): pass\n")
    (tmp_path / "test_b.py").write_text(BUSY)
    options = ["-p", "cpu_times", "-p", "xdist", "-n", workers, "--cpu-times=times.txt"]
    variables = {"PYTHONPATH": str(SUPPORT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    command = [sys.executable, "-m", "pytest", *options]
    subprocess.run(command, cwd=tmp_path, env=os.environ | variables, check=True)
    _, *rows = (line.split() for line in (tmp_path / "times.txt").read_text().splitlines())
    assert [row[1:3] for row in rows] == [["3", "all"], ["1", "test_b.py"], ["2", "test_a.py"]]
    assert float(rows[1][0]) >= 0.3
