"""The make targets select their tiers, and no conformance test is left outside all of them."""

import ast
import os
import re
import subprocess
from pathlib import Path

import pytest

TESTS = Path(__file__).parents[1]
CONFORMANCE_FILES = sorted((TESTS / "conformance").glob("*.py"))
MARKER = re.compile(r"(?m)^(pytestmark = \[?|    |@)pytest\.mark\.conformance")


def list_unreachable_conditions(source):
    """Return the code that skips tests. Only a missing program may, through ``needs``."""
    nodes = ast.walk(ast.parse(source))
    names = [ast.unparse(node) for node in nodes if isinstance(node, ast.Attribute | ast.Call)]
    return [name for name in names if name.startswith(("pytest.skip(", "pytest.mark.skip"))]


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("test", ["--tier=main"]),
        ("test-ci", ["--tier=ci"]),
        ("test-long EXHAUSTIVE=0 FAILED=0", ["--tier=long"]),
        ("test-long TESTS=tests/tui", ["--tier=long", "tests/tui"]),
        ("test-long FAILED=1", ["--tier=long", "--tier=all", "--last-failed"]),
        ("test-long EXHAUSTIVE=1", ["--exhaustive"]),
        ("test-slow", ["--tier=ci", "--tier=long"]),
        ("test-rest", ["--tier=ci", "--tier=long"]),
        ("test-all", ["--exhaustive"]),
        ("conformance", ["--tier=all", "tests/conformance"]),
        ("conformance-full CONFORMANCE=tests/a.py", ["--exhaustive", "tests/a.py"]),
    ],
)
def test_a_target_selects_its_cases(arguments, expected):
    command = ["make", "--dry-run", *arguments.split()]
    environment = {"PATH": os.environ["PATH"]}  # without the variables of the make that runs this
    output = subprocess.check_output(command, cwd=TESTS.parent, env=environment, text=True)
    assert (
        re.findall(r" (--tier=\w+|--exhaustive|--last-failed(?= )|tests/\S+)", output) == expected
    )


@pytest.mark.slow
def test_exactly_the_files_in_the_conformance_folder_have_the_marker():
    marked = {file for file in TESTS.rglob("test_*.py") if MARKER.search(file.read_text("utf-8"))}
    assert marked == {file for file in CONFORMANCE_FILES if file.name.startswith("test_")}


@pytest.mark.slow
def test_no_conformance_test_depends_on_a_condition_that_no_target_meets():
    conditions = {
        file.name: list_unreachable_conditions(file.read_text("utf-8"))
        for file in CONFORMANCE_FILES
    }
    assert {name: code for name, code in conditions.items() if code} == {}


@pytest.mark.parametrize(
    ("source", "is_reachable"),
    [
        ("pytestmark = pytest.mark.long", True),
        ("pytest.mark.needs('go')", True),
        ("if not os.environ.get('SLOW'): pytest.skip()", False),
        ("pytest.mark.skipif('SLOW' not in os.environ)", False),
        ("pytestmark = pytest.mark.skip", False),
    ],
)
def test_conditions_are_recognized(source, is_reachable):
    assert (list_unreachable_conditions(source) == []) == is_reachable
