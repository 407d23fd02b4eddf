"""Adds the descriptions of the fields to the JSON Schema of a design."""

from __future__ import annotations

import ast
import inspect
from collections.abc import Mapping
from textwrap import dedent
from typing import Any

from advisor.decisions import (
    registry,
)
from advisor.model.base import Section
from advisor.model.design import Design
from advisor.model.documents.document import design_schema
from advisor.model.gaps import Gap

Schema = Mapping[str, Any]


def build_schema_with_descriptions() -> dict[str, Any]:
    """Return the design JSON Schema with a description for each field.

    The description is the field's docstring, or else its decision label. A section that is used at
    several paths gets only docstrings, because a label belongs to one path.
    """
    schema = design_schema()
    places: dict[str, list[str]] = {}
    _collect_section_paths(schema, schema, "", places)
    titles = {decision.path: decision.title for decision in registry()}
    _add_field_descriptions(schema, Design, titles, "")
    for model in (*Section.__subclasses__(), Gap):
        if section := schema["$defs"].get(model.__name__):
            [path, *others] = places.get(model.__name__, [""])  # a value of a mapping has no path
            _add_field_descriptions(section, model, {} if others else titles, path)
    return schema


def _collect_section_paths(
    schema: Schema, section: Schema, path: str, places: dict[str, list[str]]
) -> None:
    """Record in ``places`` the design paths of each section nested in ``section``."""
    for field, entry in section["properties"].items():
        if inner := get_nested_section_name(schema, entry):
            place = f"{path}{field}{get_array_suffix(entry)}."
            places.setdefault(inner, []).append(place)
            _collect_section_paths(schema, schema["$defs"][inner], place, places)


def _add_field_descriptions(
    section: Schema, model: type, titles: Mapping[str, str], path: str
) -> None:
    texts = read_attribute_docstrings(model)
    for field, entry in section["properties"].items():
        if meaning := texts.get(field) or titles.get(f"{path}{field}"):
            entry["description"] = meaning


def read_attribute_docstrings(model: type) -> dict[str, str]:
    """Read the attribute docstrings from the source of ``model``."""
    [definition] = ast.parse(dedent(inspect.getsource(model))).body
    assert isinstance(definition, ast.ClassDef)
    found = {}
    for field, below in zip(definition.body, definition.body[1:], strict=False):
        match field, below:
            case ast.AnnAssign(target=ast.Name(name)), ast.Expr(ast.Constant(str(text))):
                found[name] = " ".join(text.split())
    return found


def get_nested_section_name(schema: Schema, field: Schema) -> str:
    """Return the name of the section that a field holds, directly or in a list; empty if none."""
    options = (field, *field.get("anyOf", ()))
    for part in (*options, *(each.get("items", {}) for each in options)):
        name = str(part.get("$ref", "")).rpartition("/")[2]
        if "properties" in schema["$defs"].get(name, {}):
            return name
    return ""


def get_array_suffix(field: Schema) -> str:
    """Return ``[]`` for a field that holds a list, and otherwise nothing."""
    options = (field, *field.get("anyOf", ()))
    return "[]" if any(each.get("type") == "array" for each in options) else ""
