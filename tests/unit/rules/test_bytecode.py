"""The bytecode of conditions is cached, and the exact forms are loaded only if many are used."""

from __future__ import annotations

import pytest

from advisor.cel.runtime import Code, compile_to_bytecode
from advisor.rules.bytecode import MAX_COMPILED_SINGLY, ConditionBytecode, load_or_compile_bytecode

CONDITIONS = [Code(f"lambda given: {n}", f"lambda given: -{n}") for n in range(50)]


@pytest.fixture
def cache(tmp_path):
    return tmp_path / "cache" / "rules"


def test_cached_bytecode_is_used_only_for_the_same_conditions(cache) -> None:
    sources = [each.quick for each in CONDITIONS]
    first = load_or_compile_bytecode("quick", sources, cache)
    (file,) = cache.parent.iterdir()
    written = file.stat().st_ino
    assert load_or_compile_bytecode("quick", sources, cache) == first
    assert file.stat().st_ino == written
    fewer = load_or_compile_bytecode("quick", sources[1:], cache)
    assert fewer == {source: compile_to_bytecode(source) for source in sources[1:]}


def test_the_quick_forms_are_ready_at_once(cache) -> None:
    bytecode = ConditionBytecode(CONDITIONS, cache)
    assert all(bytecode.find(c.quick) == compile_to_bytecode(c.quick) for c in CONDITIONS)


def test_the_exact_forms_are_loaded_once_many_are_used(cache) -> None:
    bytecode = ConditionBytecode(CONDITIONS, cache)
    few, others = CONDITIONS[:MAX_COMPILED_SINGLY], CONDITIONS[MAX_COMPILED_SINGLY:]
    assert not any(bytecode.find(each.exact) for each in few)
    assert [file.name for file in cache.parent.iterdir()] == ["rules-quick-bytecode"]
    assert all(bytecode.find(c.exact) == compile_to_bytecode(c.exact) for c in others)
    assert bytecode.find(few[0].exact) is bytecode.find(few[0].exact) is not None


def test_other_expressions_do_not_count_as_exact_forms(cache) -> None:
    bytecode = ConditionBytecode(CONDITIONS, cache)
    assert not any(bytecode.find(f"lambda given: '{n}'") for n in range(50))
    assert bytecode.find(CONDITIONS[0].exact) is None
