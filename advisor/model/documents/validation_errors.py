"""Turns pydantic validation errors into messages with position, found and expected value."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from types import UnionType
from typing import Annotated, Any, Final, NamedTuple, Union, get_args, get_origin

from pydantic import BaseModel, ValidationError
from pydantic_core import ErrorDetails

from advisor.errors import DesignError
from advisor.model.base import PATTERN_DESCRIPTIONS
from advisor.model.parse import PathPart, SourcePosition
from advisor.model.text import printable
from advisor.text import pluralize

Path = tuple[PathPart, ...]

_ABSENT = object()


def resolve_error_path(loc: Path, model: type[BaseModel], tree: object) -> Path:
    """Convert the ``loc`` of a validation error to a path into ``tree``, a ``model`` document.

    The union member names that pydantic adds to ``loc`` are dropped. A step that is absent from
    ``tree`` is kept if the model defines it, as for a missing or defaulted field.
    """
    path: list[PathPart] = []
    kinds: list[Any] = [model]
    for part in loc:
        inner = [kind for outer in kinds for kind in _list_child_types(outer, part)]
        allowed = inner and (isinstance(part, int) or _is_model_field(kinds, part))
        entry = _get_tree_entry(tree, part)
        if entry is _ABSENT and not allowed:
            continue
        tree = entry
        path.append(part)
        kinds = inner
    return tuple(path)


def list_field_types(model: type[BaseModel], path: Sequence[PathPart]) -> list[Any]:
    """Return the types that the value at ``path`` in ``model`` can have."""
    kinds: list[Any] = [model]
    for part in path:
        kinds = [kind for outer in kinds for kind in _list_child_types(outer, part)]
    return kinds


def list_valid_keys(model: type[BaseModel], path: Sequence[PathPart]) -> set[str]:
    """Return the valid keys of the mapping at ``path`` in ``model``."""
    kinds = list_field_types(model, path)
    return {key for kind in kinds if (each := _as_model_class(kind)) for key in each.model_fields}


def find_field_path(model: type[BaseModel], key: str) -> Path:
    """Return the shallowest path in ``model`` of a field named ``key``, or () if there is none."""
    seen = {model}
    queue: list[tuple[Path, type[BaseModel]]] = [((), model)]
    for path, owner in queue:
        if key in owner.model_fields:
            return (*path, key)
        for name, info in owner.model_fields.items():
            for kind in _list_union_members(info.annotation):
                entry, inner = _find_nested_model(kind, (*path, name))
                if inner is not None and inner not in seen:
                    seen.add(inner)
                    queue.append((entry, inner))
    return ()


def _find_nested_model(kind: Any, path: Path) -> tuple[Path, type[BaseModel] | None]:
    """Return the path and model of a field of type ``kind``, looking inside lists."""
    if found := _as_model_class(kind):
        return path, found
    for entry in _list_child_types(kind, 0):
        if found := _as_model_class(entry):
            return (*path, 0), found
    return path, None


def _get_tree_entry(tree: object, part: PathPart) -> object:
    if isinstance(tree, dict):
        return tree.get(part, _ABSENT)
    if isinstance(tree, list) and isinstance(part, int) and part < len(tree):
        return tree[part]
    return _ABSENT


def _is_model_field(kinds: Sequence[Any], part: PathPart) -> bool:
    return any(part in each.model_fields for kind in kinds if (each := _as_model_class(kind)))


def _as_model_class(kind: Any) -> type[BaseModel] | None:
    return kind if isinstance(kind, type) and issubclass(kind, BaseModel) else None


def _list_child_types(kind: Any, part: PathPart) -> list[Any]:
    """Return the possible types of entry ``part`` in a value of type ``kind``."""
    if model := _as_model_class(kind):
        entry = model.model_fields.get(str(part))
        return _list_union_members(entry.annotation) if entry else []
    inner = get_args(kind)
    if inner and get_origin(kind) is dict:
        return _list_union_members(inner[1]) if isinstance(part, str) else []
    if inner and isinstance(part, int):
        return [member for each in inner if each is not ... for member in _list_union_members(each)]
    return []


def _list_union_members(kind: Any) -> list[Any]:
    """Strip ``Annotated`` from ``kind`` and expand a union into its members."""
    if get_origin(kind) is Annotated:
        return _list_union_members(get_args(kind)[0])
    if get_origin(kind) in (Union, UnionType):
        return [member for each in get_args(kind) for member in _list_union_members(each)]
    return [kind]


MAX_SHOWN: Final = 20

_QUOTED: Final = re.compile(r"'([^']*)'")

# The expected value for each pydantic error type, without its "_type" or "_parsing" suffix.
_EXPECTED: Final = {
    "string": "text",
    "int": "a whole number",
    "int_from_float": "a whole number",
    "float": "a number",
    "decimal": "a number",
    "finite_number": "a finite number",
    "bool": "true or false",
    "none_required": "null",
    "dict": "a mapping (`key: value` lines)",
    "mapping": "a mapping (`key: value` lines)",
    "model": "a mapping (`key: value` lines)",
    "model_attributes": "a mapping (`key: value` lines)",
    "list": "a list (lines that start with `- `)",
    "tuple": "a list (lines that start with `- `)",
    "set": "a list (lines that start with `- `)",
    "frozen_set": "a list (lines that start with `- `)",
    "greater_than_equal": "at least {ge}",
    "greater_than": "more than {gt}",
    "less_than_equal": "at most {le}",
    "less_than": "less than {lt}",
    "multiple_of": "a multiple of {multiple_of}",
    "string_too_short": "at least {min_length} characters",
    "string_too_long": "at most {max_length} characters",
    "string_pattern_mismatch": "text that matches {pattern}",
    "too_short": "at least {min_length} entries",
    "too_long": "at most {max_length} entries",
}


_MAPPING: Final = "a mapping"


class ValidationProblem(NamedTuple):
    """One validation problem in a document.

    ``found`` and ``expected`` use YAML terms. ``suggestions`` are likely corrections of a key or
    value. All text is safe to print.
    """

    path: str
    mark: SourcePosition | None
    what: str
    found: str = ""
    expected: str = ""
    suggestions: tuple[str, ...] = ()

    def text(self) -> str:
        """Return the problem as one line, without its position."""
        parts = [self.what] if self.what else []
        if self.found:
            parts.append(f"found {self.found}")
        if self.expected:
            parts.append(f"expected {self.expected}")
        line = ", ".join(parts)
        if self.suggestions:
            line += f"; did you mean {' or '.join(self.suggestions)}?"
        return f"{self.path}: {line}" if self.path else line


class InvalidDesign(DesignError):
    """A design failed validation. ``problems`` lists every problem in file order."""

    def __init__(self, name: str, problems: Sequence[ValidationProblem], *, hint: str = "") -> None:
        self.name = name
        self.problems = tuple(problems)
        super().__init__(
            format_problems(name, problems),
            hint=hint or "Run `k8s-advisor schema` to list all fields and their allowed values.",
        )


def format_problems(
    name: str, problems: Sequence[ValidationProblem], limit: int = MAX_SHOWN
) -> str:
    """Format the ``problems`` of the document ``name``, listing at most ``limit`` of them."""
    if len(problems) == 1:
        (only,) = problems
        place = f"{name}, line {only.mark.line}" if only.mark else name
        return f"{place}: {only.text()}"
    rows = [f"{name}: {len(problems)} problems"]
    for problem in problems[:limit]:
        place = f"line {problem.mark.line}: " if problem.mark else ""
        rows.append(f"  {place}{problem.text()}")
    if len(problems) > limit:
        rows.append(f"  ... and {len(problems) - limit} more")
    return "\n".join(rows)


def explain_validation_error(
    error: ValidationError,
    model: type[BaseModel],
    tree: object,
    where: Callable[[Sequence[PathPart]], SourcePosition | None],
) -> tuple[ValidationProblem, ...]:
    """Return every problem in ``error``, in file order.

    ``tree`` is the data that was validated against ``model``, and ``where`` maps a path to its
    position in the file.
    """
    problems: dict[tuple[PathPart, ...], ValidationProblem] = {}
    for details in _drop_follow_on_errors(error.errors(include_url=False)):
        path = resolve_error_path(details["loc"], model, tree)
        problem = _build_problem(details, path, model, where(path))
        problems[path] = (
            _merge_union_problems(problems[path], problem) if path in problems else problem
        )
    own = (
        found
        for path, found in problems.items()
        if not _is_caused_by_nested_problem(path, found, problems)
    )
    return tuple(sorted(own, key=_file_order_key))


def _is_caused_by_nested_problem(
    path: tuple[PathPart, ...], problem: ValidationProblem, others: Iterable[tuple[PathPart, ...]]
) -> bool:
    """Return whether a problem is only a side effect of a problem nested in the same mapping.

    This happens when a union member that does not accept mappings also rejects the value.
    """
    inside = len(path)
    return problem.found == _MAPPING and any(
        len(other) > inside and other[:inside] == path for other in others
    )


def _drop_follow_on_errors(errors: list[ErrorDetails]) -> Iterator[ErrorDetails]:
    """Yield ``errors``, except for lists that are too short only because an item is invalid."""
    for details in errors:
        inside = len(details["loc"])
        if details["type"] == "too_short" and any(
            len(other["loc"]) > inside and other["loc"][:inside] == details["loc"]
            for other in errors
        ):
            continue
        yield details


def format_path(path: Iterable[PathPart]) -> str:
    """Format a field path for display: ``network.subnets[2].cidr``."""
    text = ""
    for part in path:
        if isinstance(part, int):
            text += f"[{part}]"
        else:
            text += f".{printable(part)}" if text else printable(part)
    return text


def find_closest_match(word: str, candidates: Iterable[str]) -> str:
    """Return the candidate that ``word`` most likely misspells, or "" if none is close."""
    from difflib import get_close_matches  # only needed on errors

    known = {candidate.lower().replace("-", "_"): candidate for candidate in candidates}
    found = get_close_matches(word.lower().replace("-", "_"), known, n=1, cutoff=0.6)
    return known[found[0]] if found else ""


def _build_problem(
    details: ErrorDetails,
    path: tuple[PathPart, ...],
    model: type[BaseModel],
    mark: SourcePosition | None,
) -> ValidationProblem:
    shown, kind = format_path(path), details["type"]
    if kind == "missing":
        return ValidationProblem(shown, mark, "required field is missing")
    if kind == "extra_forbidden":
        return _build_unknown_key_problem(path, model, mark)
    if kind in ("enum", "literal_error"):
        return _build_invalid_choice_problem(details, shown, mark)
    context = details.get("ctx", {})
    words = _EXPECTED.get(kind) or _EXPECTED.get(kind.removesuffix("_type"))
    words = words or _EXPECTED.get(kind.removesuffix("_parsing"))
    if words is None:
        what = details["msg"].removeprefix("Value error, ").removeprefix("Assertion failed, ")
        return ValidationProblem(shown, mark, printable(what, 400))
    expected = PATTERN_DESCRIPTIONS.get(str(context.get("pattern"))) or words.format(**context)
    if kind == "string_type" and isinstance(details["input"], bool):
        expected += " (put it in quotes)"
    return ValidationProblem(
        shown, mark, "", found=_describe_found_value(details["input"]), expected=expected
    )


def _build_unknown_key_problem(
    path: tuple[PathPart, ...], model: type[BaseModel], mark: SourcePosition | None
) -> ValidationProblem:
    key, known = str(path[-1]), sorted(list_valid_keys(model, path[:-1]))
    return ValidationProblem(
        format_path(path),
        mark,
        "unknown key",
        expected=_format_choices(known) if 0 < len(known) <= 8 else "",
        suggestions=tuple(
            filter(None, (find_closest_match(key, known), format_path(find_field_path(model, key))))
        ),
    )


def _build_invalid_choice_problem(
    details: ErrorDetails, path: str, mark: SourcePosition | None
) -> ValidationProblem:
    given, listed = details["input"], str(details.get("ctx", {}).get("expected", ""))
    choices = _QUOTED.findall(listed)
    close = find_closest_match(given, choices) if isinstance(given, str) else ""
    return ValidationProblem(
        path,
        mark,
        "",
        found=_describe_found_value(given),
        expected=_format_choices(choices) if choices else listed,
        suggestions=(close,) if close else (),
    )


def _format_choices(choices: Sequence[str]) -> str:
    return choices[0] if len(choices) == 1 else f"one of {', '.join(choices)}"


def _describe_found_value(value: object) -> str:
    if isinstance(value, str):
        return f'"{printable(value)}"'
    if isinstance(value, dict):
        return _MAPPING
    if isinstance(value, list | tuple):
        return f"a list with {len(value)} {pluralize('entry', len(value), 'entries')}"
    return "null" if value is None else printable(str(value)).lower()


def _merge_union_problems(one: ValidationProblem, other: ValidationProblem) -> ValidationProblem:
    """Merge two problems that different members of a union reported for the same value."""
    if not one.expected or not other.expected or other.expected in one.expected:
        return one
    return ValidationProblem(
        one.path,
        one.mark,
        one.what,
        one.found,
        f"{one.expected} or {other.expected}",
        (*one.suggestions, *other.suggestions),
    )


def _file_order_key(problem: ValidationProblem) -> tuple[int, int, str]:
    mark = problem.mark or SourcePosition(0, 0)
    return mark.line, mark.column, problem.path
