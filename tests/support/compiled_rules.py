"""The bundled rules, compiled once a process: half a second that each rule book need not pay."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from pathlib import Path
from types import SimpleNamespace

from advisor.cel import runtime
from advisor.resources import find_bundled_directory
from advisor.rules import engine

_FOLDER = find_bundled_directory("rules")  # a test may put another in its place
_from_disk = engine.load_or_compile_rules
_compile_once = cache(runtime.compile_to_bytecode)
_bundled: list[engine.CompiledRuleBundle] = []


def share_compiled_rules() -> None:
    """From now on every rule book of this process takes the bundled rules from memory."""
    engine.load_or_compile_rules = _shared
    # Each test has an empty home, so the bytecode cache on disk would be rebuilt every time.
    engine.ConditionBytecode = lambda *_: SimpleNamespace(find=lambda _source: None)
    runtime.compile_to_bytecode = _compile_once


def _shared(
    pack: engine.RulePack, file: Path | None, build: Callable[[], engine.CompiledRuleBundle]
) -> engine.CompiledRuleBundle:
    if pack.path != _FOLDER:
        return _from_disk(pack, file, build)
    if not _bundled:
        _bundled.append(build())
    return _bundled[0]
