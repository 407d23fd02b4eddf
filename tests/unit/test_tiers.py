"""Its folder and its markers put each case in exactly one tier."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.tiers import LESS_CENTRAL, MAIN_JOB

ROOT = Path(__file__).parents[2]
MAIN_FILE, OTHER_FILE = "tests/unit/cost/test_main.py", "tests/unit/cost_causes/test_other.py"
LESS_CENTRAL_FILE = "tests/unit/formats/kops/test_import_sample.py"
SAMPLE = """
def test_fast(): pass

@pytest.mark.slow
def test_slow(): pass

@pytest.mark.long
def test_long(): pass

@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("case", ["a", "b", pytest.param("c", marks=pytest.mark.long)])
def test_contract(case): pass

@pytest.mark.slow
@pytest.mark.long(except_first=True)
@pytest.mark.parametrize("case", "abc")
def test_table(case): assert case != "c"
"""
SWEEP = """
@pytest.mark.slow(except_first=True)
@pytest.mark.long(except_for={})
@pytest.mark.parametrize("target", ["kops", "eksctl"])
@pytest.mark.parametrize("seed", range(2))
def test_sweep(seed, target): pass
"""


def run_pytest(folder, sources, *options):
    (folder / "pytest.ini").write_text("[pytest]\nmarkers =\n  slow\n  long\n")
    for name, source in sources.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(f"import pytest\n{source}")
    command = [sys.executable, "-m", "pytest", "-q", "-p", "tiers", *options]
    variables = {"PYTHONPATH": str(ROOT / "tests/support"), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    return subprocess.run(
        command, cwd=folder, env=os.environ | variables, capture_output=True, text=True, check=False
    )


def collect_tests(folder, sources, *options):
    done = run_pytest(folder, sources, "--collect-only", *options)
    assert done.returncode == 0, done.stdout
    return [line.partition("::test_")[2] for line in done.stdout.splitlines() if "::" in line]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("tier", "expected"),
    [
        ("main", ["fast", "contract[a]"]),
        ("ci", ["slow", "contract[b]", "table[a]", "new"]),
        ("long", ["long", "contract[c]", "table[b]", "table[c]"]),
    ],
)
def test_each_case_is_in_exactly_one_tier(tmp_path, tier, expected):
    sources = {MAIN_FILE: SAMPLE, OTHER_FILE: "def test_new(): pass"}
    assert collect_tests(tmp_path, sources, f"--tier={tier}") == expected


@pytest.mark.slow
def test_the_main_tier_imports_no_other_file(tmp_path):
    sources = {MAIN_FILE: SAMPLE, OTHER_FILE: "raise SystemError"}
    assert collect_tests(tmp_path, sources, "--tier=main") == ["fast", "contract[a]"]


@pytest.mark.slow
def test_a_less_central_file_of_the_main_job_runs_in_ci_instead(tmp_path):
    sources = {MAIN_FILE: "def test_fast(): pass", LESS_CENTRAL_FILE: "def test_import(): pass"}
    assert collect_tests(tmp_path, sources, "--tier=main") == ["fast"]
    assert collect_tests(tmp_path, sources, "--tier=ci") == ["import"]


@pytest.mark.slow
def test_a_failed_case_stays_long_when_it_runs_alone(tmp_path):
    assert run_pytest(tmp_path, {OTHER_FILE: SAMPLE}, "--tier=long").returncode == 1
    assert collect_tests(tmp_path, {}, "--tier=long", "--last-failed") == ["table[c]"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("options", "cases"),
    [
        (["--tier=ci"], ["1-kops", "1-eksctl"]),
        (["-m", "not slow"], ["1-kops"]),
        ([], ["0-kops", "0-eksctl", "1-kops", "1-eksctl"]),
    ],
)
def test_a_sample_keeps_its_seeds_for_every_target(tmp_path, options, cases):
    tests = collect_tests(tmp_path, {OTHER_FILE: SWEEP.format({"seed": [1]})}, *options)
    assert tests == [f"sweep[{case}]" for case in cases]


@pytest.mark.slow
@pytest.mark.parametrize("sample", [{"seed": [2]}, {"target": ["kops"]}])
def test_a_sample_that_loses_a_target_is_an_error(tmp_path, sample):
    done = run_pytest(tmp_path, {OTHER_FILE: SWEEP.format(sample)})
    assert done.returncode != 0
    assert "keeps no case of: test_sweep eksctl" in done.stdout


def test_the_paths_of_the_main_job_exist():
    assert [name for name in MAIN_JOB if not (ROOT / name).exists()] == []
    assert [prefix for prefix in LESS_CENTRAL if not any(ROOT.glob(f"{prefix}*"))] == []
