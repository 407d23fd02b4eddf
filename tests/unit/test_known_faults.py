"""A test of a known fault says how it fails, so that a crash cannot pass for that fault."""

import ast
from pathlib import Path

import pytest

TESTS = Path(__file__).parents[1]


def count_xfails_without_exception(source):
    nodes = list(ast.walk(ast.parse(source)))
    marks = {node for node in nodes if isinstance(node, ast.Attribute) and node.attr == "xfail"}
    calls = (node for node in nodes if isinstance(node, ast.Call))
    complete = {call.func for call in calls if "raises" in (word.arg for word in call.keywords)}
    return len(marks - complete)


def test_every_xfail_names_its_exception():
    sources = {file: file.read_text("utf-8") for file in TESTS.rglob("*.py")}
    marked = {file: source for file, source in sources.items() if "xfail" in source}
    assert [file for file, source in marked.items() if count_xfails_without_exception(source)] == []


@pytest.mark.parametrize(
    ("source", "count"),
    [
        ("pytest.mark.xfail", 1),
        ("pytest.mark.xfail(reason='wrong')", 1),
        ("pytest.mark.xfail(reason='wrong', raises=AssertionError)", 0),
    ],
)
def test_an_xfail_without_an_exception_is_recognized(source, count):
    assert count_xfails_without_exception(source) == count
