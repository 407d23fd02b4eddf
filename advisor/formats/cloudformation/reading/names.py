"""Find where a template uses logical IDs, conditions and mappings."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any, Final, NamedTuple

from advisor.formats.cloudformation.reading.references import PSEUDO_PARAMETERS
from advisor.formats.import_result import Place
from advisor.formats.yaml.documents import Tree
from advisor.model.values.lists import wrap_in_list

_IN_SUB: Final = re.compile(r"\$\{\s*([A-Za-z0-9:]+)(?:\.[A-Za-z0-9.:]+)?\s*\}")
_ESCAPED: Final = re.compile(r"\$\{![^}]*\}")


class NameUsage(NamedTuple):
    """One use of a logical ID, condition name or mapping name."""

    name: str
    kind: str
    """``any`` (a resource or parameter), ``resource``, ``condition`` or ``mapping``."""
    place: Place


def find_name_usages(document: Tree, number: int = 0) -> Iterator[NameUsage]:
    """Yield all uses of names in the template."""
    for section in ("Conditions", "Resources", "Outputs"):
        tree = document.get(section)
        if not isinstance(tree, dict):
            continue
        for name, inner in tree.items():
            at: Place = (number, section, name)
            yield from _find_usages_in_value(inner, at)
            if section != "Conditions" and isinstance(inner, dict):
                yield from _find_usages_in_attributes(inner, at)


def _find_usages_in_attributes(tree: Tree, place: Place) -> Iterator[NameUsage]:
    before = tree.get("DependsOn")
    old_items = wrap_in_list(before)
    for each in old_items:
        if isinstance(each, str):
            yield NameUsage(each, "resource", (*place, "DependsOn"))
    if isinstance(tree.get("Condition"), str):
        yield NameUsage(tree["Condition"], "condition", (*place, "Condition"))


def _find_usages_in_value(value: Any, place: Place) -> Iterator[NameUsage]:
    if isinstance(value, list):
        for i, inner in enumerate(value):
            yield from _find_usages_in_value(inner, (*place, i))
        return
    if not isinstance(value, dict):
        return
    for key, inner in value.items():
        at = (*place, key)
        if len(value) == 1:
            yield from _find_usages_in_intrinsic(key, inner, at)
        yield from _find_usages_in_value(inner, at)


def _find_usages_in_intrinsic(function: str, argument: Any, place: Place) -> Iterator[NameUsage]:
    first = argument[0] if isinstance(argument, list) and argument else argument
    match function:
        case "Ref" if isinstance(argument, str):
            yield NameUsage(argument, "any", place)
        case "Fn::GetAtt" if isinstance(first, str):
            yield NameUsage(first.partition(".")[0], "resource", place)
        case "Fn::Sub" if isinstance(first, str):
            given = argument[1] if isinstance(argument, list) and len(argument) > 1 else {}
            for name in _IN_SUB.findall(_ESCAPED.sub("", first)):
                if not isinstance(given, dict) or name not in given:
                    yield NameUsage(name, "any", place)
        case "Fn::If" if isinstance(first, str):
            yield NameUsage(first, "condition", place)
        case "Fn::FindInMap" if isinstance(first, str):
            yield NameUsage(first, "mapping", place)
        case "Condition" if isinstance(argument, str) and "Conditions" in place[:2]:
            yield NameUsage(argument, "condition", place)


def find_undefined_names(document: Tree, number: int = 0) -> Iterator[NameUsage]:
    """Yield the uses of names that the template does not define."""
    known = {
        kind: set(found) if isinstance(found := document.get(section), dict) else set()
        for kind, section in (
            ("resource", "Resources"),
            ("parameter", "Parameters"),
            ("condition", "Conditions"),
            ("mapping", "Mappings"),
        )
    }
    known["any"] = known["resource"] | known["parameter"] | set(PSEUDO_PARAMETERS)
    for each in find_name_usages(document, number):
        if each.name not in known[each.kind]:
            yield each
