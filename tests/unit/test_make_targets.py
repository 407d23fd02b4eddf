"""Every conformance test runs in `make conformance` or `make conformance-full`.

Both targets select the marker in one folder, and differ only in ``sample_sizes.FULL``.
"""

import ast
import re
from pathlib import Path

import pytest

TESTS = Path(__file__).parents[1]
CONFORMANCE_FILES = sorted((TESTS / "conformance").glob("*.py"))
MARKER = re.compile(r"(?m)^(pytestmark = \[?|    |@)pytest\.mark\.conformance")


def list_unreachable_conditions(source):
    """Return the code that skips tests, or sizes them, by something that neither target sets."""
    nodes = list(ast.walk(ast.parse(source)))
    skipped_unless_full = {
        child
        for node in nodes
        if isinstance(node, ast.If) and ast.unparse(node.test) == "not FULL"
        for statement in node.body
        for child in ast.walk(statement)
    }
    unreachable = []
    for node in nodes:
        if isinstance(node, ast.Call) and ast.unparse(node.func) == "pytest.mark.skipif":
            is_unreachable = ast.unparse(node.args[0]) != "not FULL"
        elif isinstance(node, ast.Call) and ast.unparse(node.func) == "pytest.skip":
            is_unreachable = node not in skipped_unless_full
        elif isinstance(node, ast.Attribute):
            is_marker = ast.unparse(node) in ("pytest.mark.skip", "pytest.mark.sample")
            is_unreachable = is_marker or node.attr == "exhaustive"
        else:
            is_unreachable = isinstance(node, ast.Constant) and node.value == "exhaustive"
        if is_unreachable:
            unreachable.append(ast.unparse(node))
    return unreachable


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
        ("if not FULL: pytest.skip()", True),
        ("pytest.mark.skipif(not FULL)", True),
        ("if not os.environ.get('SLOW'): pytest.skip()", False),
        ("pytest.mark.skipif('SLOW' not in os.environ)", False),
        ("pytestmark = pytest.mark.skip", False),
        ("pytest.mark.sample(seed=[0])", False),
        ("count = 9 if config.option.exhaustive else 0", False),
        ("count = 9 if config.getoption('exhaustive') else 0", False),
    ],
)
def test_conditions_are_recognized(source, is_reachable):
    assert (list_unreachable_conditions(source) == []) == is_reachable
