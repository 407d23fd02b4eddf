"""The markers alone decide which tests `make test` runs, and in which order CI runs the rest."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.selection import LONGEST_FILES

ROOT = Path(__file__).parents[2]
SAMPLE = """
def test_fast(): pass

@pytest.mark.slow
def test_slow(): pass

@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("case", "abc")
def test_contract(case): pass
"""
SWEEP = """
@pytest.mark.slow(except_first=True)
@pytest.mark.sample({})
@pytest.mark.parametrize("target", ["kops", "eksctl"])
@pytest.mark.parametrize("seed", range(2))
def test_sweep(seed, target): pass
"""
ONE_TEST = "def test_it(): pass\n"


def collect_tests(folder, sources, *options):
    (folder / "pytest.ini").write_text("[pytest]\n")
    for name, source in sources.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(f"import pytest\n{source}")
    command = [sys.executable, "-m", "pytest", "-q", "--collect-only", "-p", "selection", *options]
    variables = {"PYTHONPATH": str(ROOT / "tests/support"), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    done = subprocess.run(
        command, cwd=folder, env=os.environ | variables, capture_output=True, text=True, check=True
    )
    return [line.split("::") for line in done.stdout.splitlines() if "::" in line]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("markers", "expected"),
    [
        ("not slow", ["test_fast", "test_contract[a]"]),
        ("slow", ["test_slow", "test_contract[b]", "test_contract[c]"]),
    ],
)
def test_each_case_is_in_exactly_one_tier(tmp_path, markers, expected):
    tests = collect_tests(tmp_path, {"test_sample.py": SAMPLE}, "-m", markers)
    assert [name for _, name in tests] == expected


@pytest.mark.slow
def test_conformance_files_lead_and_the_others_run_longest_first(tmp_path):
    sources = {
        "test_z_oracle.py": f"pytestmark = pytest.mark.conformance\n{ONE_TEST}",
        "test_y_go.py": f"@pytest.mark.needs('go')\n@pytest.mark.conformance\n{ONE_TEST}",
        LONGEST_FILES[0]: ONE_TEST,
        "test_b_many.py": SAMPLE,
        "test_a_few.py": ONE_TEST,
    }
    tests = collect_tests(tmp_path, sources, "--longest-first")
    assert list(dict.fromkeys(file for file, _ in tests)) == list(sources)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("options", "cases"),
    [
        ([], ["1-kops", "1-eksctl"]),
        (["-m", "not slow"], ["1-kops"]),
        (["--exhaustive"], ["0-kops", "0-eksctl", "1-kops", "1-eksctl"]),
    ],
)
def test_a_sample_keeps_its_seeds_for_every_target(tmp_path, options, cases):
    tests = collect_tests(tmp_path, {"test_a.py": SWEEP.format("seed=[1]")}, *options)
    assert [name for _, name in tests] == [f"test_sweep[{case}]" for case in cases]


@pytest.mark.slow
@pytest.mark.parametrize("sample", ["seed=[2]", "target=['kops']"])
def test_a_sample_that_loses_a_target_is_an_error(tmp_path, sample):
    with pytest.raises(subprocess.CalledProcessError) as failure:
        collect_tests(tmp_path, {"test_a.py": SWEEP.format(sample)})
    assert "keeps no case of: test_a.py::test_sweep eksctl" in failure.value.stderr


def test_the_longest_files_exist():
    assert [file for file in LONGEST_FILES if not (ROOT / file).is_file()] == []
