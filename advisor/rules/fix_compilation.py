"""Validate the fix in a rule file, and compile its expressions."""

from __future__ import annotations

import re
from collections.abc import Mapping

from advisor.cel.runtime import Code
from advisor.errors import RuleError
from advisor.rules.environment import RuleEnvironment
from advisor.rules.fixes import (
    ELEMENT,
    LIST_WILDCARD,
    NEWEST_VERSION,
    extract_expression,
    get_list_path,
)
from advisor.rules.rule import Rule
from advisor.rules.schema import FieldKind, FieldType, find_field_type

_POSITION = re.compile(r"\[[^\]]*\]")
_PYTHON_TYPES_BY_KIND: Mapping[FieldKind, tuple[type, ...]] = {
    FieldKind.BOOL: (bool,),
    FieldKind.INT: (int,),
    FieldKind.NUMBER: (int, float),
    FieldKind.STRING: (str,),
    FieldKind.LIST: (list,),
    FieldKind.MAP: (dict,),
    FieldKind.SECTION: (dict,),
}
_CEL_TYPES_BY_KIND: Mapping[FieldKind, tuple[str, ...]] = {
    FieldKind.BOOL: ("bool",),
    FieldKind.INT: ("int",),
    FieldKind.NUMBER: ("int", "double"),
    FieldKind.STRING: ("string",),
    FieldKind.LIST: ("list",),
    FieldKind.MAP: ("map",),
    FieldKind.SECTION: ("map",),
}


def compile_fix(rule: Rule, environment: RuleEnvironment) -> dict[str, Code]:
    """Return the code of each expression of a fix, by its source. Raises ``RuleError``."""
    _validate_fix(rule, environment)
    sources = [*map(extract_expression, rule.fix.values()), *rule.fix_where.values()]
    return {
        source: environment.translate(source, (ELEMENT, NEWEST_VERSION)).code
        for source in sources
        if source is not None
    }


def _validate_fix(rule: Rule, environment: RuleEnvironment) -> None:
    """Raise ``RuleError`` if a fix refers to an unknown field or assigns an invalid value."""
    for path, value in rule.fix.items():
        place = f"fix: {path}"
        field = find_field_type(environment.schema, f"design.{_POSITION.sub(LIST_WILDCARD, path)}")
        if field is None:
            raise RuleError(f"fix: unknown design field {path!r}")
        if path.count(LIST_WILDCARD) > 1:
            raise RuleError(f"{place}: a fix path can contain at most one []")
        expression = extract_expression(value)
        if expression is None:
            _validate_fix_value(
                value, field, f"design.{_POSITION.sub(LIST_WILDCARD, path)}", environment, place
            )
        else:
            _validate_fix_expression(expression, field, get_list_path(path), environment, place)
    for listing, condition in rule.fix_where.items():
        _validate_fix_where(rule, listing, condition, environment)


def _validate_fix_where(
    rule: Rule, listing: str, condition: str, environment: RuleEnvironment
) -> None:
    place = f"fix_where: {listing}"
    if not any(get_list_path(path) == listing for path in rule.fix):
        raise RuleError(f"{place}: no path in fix starts with {listing}{LIST_WILDCARD}")
    gives = _infer_expression_type(
        _build_map_expression(f"design.{listing}", condition), environment, place
    )
    if gives not in ("list<bool>", "list<dyn>"):
        raise RuleError(
            f"{place}: the condition must return a boolean, but returns "
            f"{_get_list_element_type(gives)}"
        )


def _validate_fix_expression(
    expression: str, field: FieldType, listing: str, environment: RuleEnvironment, place: str
) -> None:
    source = _build_map_expression(f"design.{listing}", expression) if listing else expression
    if NEWEST_VERSION in expression:
        source = f'[""].map({NEWEST_VERSION}, {source}\n)'
        gives = _get_list_element_type(_infer_expression_type(source, environment, place))
    else:
        gives = _infer_expression_type(source, environment, place)
    if listing:
        gives = _get_list_element_type(gives)
    kinds = _CEL_TYPES_BY_KIND.get(field.kind)
    if kinds and gives.partition("<")[0] not in (*kinds, "dyn"):
        raise RuleError(
            f"{place}: {{= ...}} returns {gives}, but the field requires {' or '.join(kinds)}"
        )


def _infer_expression_type(source: str, environment: RuleEnvironment, place: str) -> str:
    try:
        return environment.compile(source).gives
    except RuleError as error:
        raise RuleError(f"{place}: {error.message}", hint=error.hint) from error


def _validate_fix_value(
    value: object, field: FieldType, path: str, environment: RuleEnvironment, place: str
) -> None:
    if value is None and field.optional:
        return
    accepted = _PYTHON_TYPES_BY_KIND.get(field.kind)
    if accepted is None:
        return
    if not isinstance(value, accepted) or (isinstance(value, bool) and bool not in accepted):
        what = "null" if value is None else repr(value)
        raise RuleError(f"{place}: expected {field.kind.value}, found {what}")
    if field.values and value not in field.values:
        words = ", ".join(sorted(field.values))
        raise RuleError(f"{place}: invalid value {value!r}; expected one of {words}")
    if isinstance(value, list):
        inner = find_field_type(environment.schema, f"{path}{LIST_WILDCARD}")
        if not inner:
            return
        for each in value:
            _validate_fix_value(each, inner, f"{path}{LIST_WILDCARD}", environment, place)


def _build_map_expression(elements: str, expression: str) -> str:
    # map binds the element variable, which lets the type checker resolve its fields.
    return f"{elements}.map({ELEMENT}, {expression}\n)"


def _get_list_element_type(list_type: str) -> str:
    return list_type.removeprefix("list<").removesuffix(">")
