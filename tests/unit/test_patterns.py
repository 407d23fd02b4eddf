"""A lazy pattern behaves as a compiled one, and an invalid one cannot wait for a user."""

import importlib
import re
from pathlib import Path

import pytest

import advisor
from advisor.patterns import LazyPattern


def test_the_methods_are_those_of_the_compiled_pattern():
    word = LazyPattern("[a-z]+", re.IGNORECASE)
    assert word.match("Ab 1")[0] == "Ab"
    assert word.match("1 Ab") is None
    assert word.fullmatch("Ab 1") is None
    assert word.search("1 Ab")[0] == "Ab"
    assert word.findall("a 1 B") == [each[0] for each in word.finditer("a 1 B")] == ["a", "B"]
    assert word.split("1a2") == ["1", "2"]
    assert word.sub("-", "1a2") == "1-2"


def test_nothing_is_compiled_before_the_first_use():
    invalid = LazyPattern("(")
    with pytest.raises(re.error):
        invalid.search("")


@pytest.mark.slow
def test_every_lazy_pattern_of_the_product_compiles():
    root = Path(advisor.__file__).parent
    patterns = []
    for file in root.rglob("*.py"):
        if "LazyPattern(" in file.read_text(encoding="utf-8"):
            name = ".".join(file.relative_to(root.parent).with_suffix("").parts)
            values = vars(importlib.import_module(name.removesuffix(".__init__"))).values()
            patterns += [value for value in values if isinstance(value, LazyPattern)]
    assert len(patterns) > 100
    assert all(callable(pattern.search) for pattern in patterns)
