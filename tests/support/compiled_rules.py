"""The bundled rules, compiled and loaded once a process instead of once for each command."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from pathlib import Path
from types import SimpleNamespace

from advisor.catalog import Catalog, bundled
from advisor.cel import runtime
from advisor.resources import find_bundled_directory
from advisor.rules import engine

_FOLDER = find_bundled_directory("rules")  # a test may put another in its place
_from_disk = engine.load_or_compile_rules
_compile_once = cache(runtime.compile_to_bytecode)
_build_environment = engine.build_rule_environment
_build_executable = engine.ExecutableRule
_executables: dict[int, engine.ExecutableRule | None] = {}
"""By the ``id`` of each bundled rule, in the environment of the bundled catalog."""
_bundled: list[engine.CompiledRuleBundle] = []


def share_compiled_rules() -> None:
    """From now on every rule book of this process takes the bundled rules from memory."""
    engine.load_or_compile_rules = _shared
    # Each test has an empty home, so the bytecode cache on disk would be rebuilt every time.
    engine.ConditionBytecode = lambda *_: SimpleNamespace(find=lambda _source: None)
    runtime.compile_to_bytecode = _compile_once
    engine.build_rule_environment = _share_environment
    engine.ExecutableRule = _share_executable


@cache
def _build_bundled_environment() -> engine.RuleEnvironment:
    return _build_environment(bundled())


def _share_environment(catalog: Catalog) -> engine.RuleEnvironment:
    return _build_bundled_environment() if catalog is bundled() else _build_environment(catalog)


def _share_executable(
    rule: engine.CompiledRule, environment: engine.RuleEnvironment
) -> engine.ExecutableRule:
    if id(rule) not in _executables or environment is not _build_bundled_environment():
        return _build_executable(rule, environment)
    if _executables[id(rule)] is None:
        _executables[id(rule)] = _build_executable(rule, environment)
    return _executables[id(rule)]


def _shared(
    pack: engine.RulePack, file: Path | None, build: Callable[[], engine.CompiledRuleBundle]
) -> engine.CompiledRuleBundle:
    if pack.path != _FOLDER:
        return _from_disk(pack, file, build)
    if not _bundled:
        _bundled.append(build())
        _executables.update(dict.fromkeys(map(id, _bundled[0].rules)))
    return _bundled[0]
