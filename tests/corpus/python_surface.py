"""The public Python names with their parameters and attributes, as lines of ``surface.txt``."""

from __future__ import annotations

import inspect
import pkgutil
import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

_PREFIX = "python "
_API_PREFIX = "api "
"""These lines have another prefix, because a ``python`` line promises every member of its class."""
_API_GUIDE = Path(__file__).parents[2] / "docs" / "api.md"
_PLUGIN_INTERFACE = {
    "advisor.formats.base:Format": None,
    "advisor.formats.coverage:Coverage": "path state note",
    "advisor.formats.import_result:Diagnostic": None,
    "advisor.formats.input_files:InputFile": "name data text",
    "advisor.formats.reader_context:DesignRecorder": "tree readings read infer default assume",
    "advisor.formats.writing:Command": "__init__",
    "advisor.formats.writing:Detail": "__init__",
    "advisor.formats.writing:Export": "__init__ target text coverage files file header",
    "advisor.formats.yaml.documents:ParsedDocuments": "documents",
    "advisor.model.assumed_fields:knowledge": None,
    "advisor.model.imported.assumed_fields:knowledge": None,
}
_POSITIONAL = (inspect.Parameter.POSITIONAL_ONLY, inspect.Parameter.POSITIONAL_OR_KEYWORD)


def list_promised_names(lines: Iterable[str]) -> set[str]:
    """Return the ``module:name`` references that these lines of ``surface.txt`` describe."""
    return {line.split()[1] for line in lines if line.startswith(_PREFIX)}


def describe_public_api() -> Iterator[str]:
    """Yield the lines for ``advisor.api``. Of a result type, only the documented part is stable."""
    from advisor import api

    documented = _read_documented_attributes()
    documented["Context"].add("create")
    for name in api.__all__:
        yield from _describe_part(f"advisor.api:{name}", documented.get(name))


def describe_plugin_interface() -> Iterator[str]:
    """Yield the lines for what a format plug-in subclasses, calls and returns."""
    for reference, members in _PLUGIN_INTERFACE.items():
        yield from _describe_part(reference, members and set(members.split()))


def _read_documented_attributes() -> dict[str, set[str]]:
    table = _API_GUIDE.read_text(encoding="utf-8").partition("## Result types")[2]
    rows = re.findall(r"(?m)^\| `(\w+)` \|.*\|(.*)\|$", table)
    return {name: set(re.findall(r"`(\w+)", attributes)) for name, attributes in rows}


def _describe_part(reference: str, members: set[str] | None) -> Iterator[str]:
    """Describe a name, or only these ``members`` of a class. ``__init__`` is its constructor."""
    for line in describe_name(reference):
        detail = line.removeprefix(f"{_PREFIX}{reference}").strip()
        member = "__init__" if detail.startswith("(") else detail[1:].partition("(")[0]
        if members is None or not detail or member in members:
            yield _API_PREFIX + line.removeprefix(_PREFIX)


def describe_name(reference: str) -> Iterator[str]:
    """Yield one line for each thing that callers of ``module:name`` rely on; none if it is gone."""
    try:
        value = pkgutil.resolve_name(reference)
    except (ImportError, AttributeError):
        return
    yield f"{_PREFIX}{reference}"
    if inspect.isclass(value):
        details = _describe_class(value)
    else:
        details = _describe_parameters(value)
    yield from (f"{_PREFIX}{reference} {detail}" for detail in details)


def _describe_class(cls: type) -> Iterator[str]:
    own_classes = [base for base in cls.__mro__ if base.__module__.startswith("advisor")]
    is_model_or_enum = hasattr(cls, "model_fields") or hasattr(cls, "__members__")
    for base in own_classes:
        for name in {*vars(base), *inspect.get_annotations(base)}:
            if name in ("__init__", "__new__") and not is_model_or_enum:
                yield from _describe_parameters(getattr(cls, name))
            elif not name.startswith(("_", "model_")):
                yield f".{name}"
                parameters = _describe_parameters(getattr(cls, name, None))
                yield from (f".{name}{parameter}" for parameter in parameters)


def _describe_parameters(function: Any) -> Iterator[str]:
    """Yield the name and position of each parameter, and another line if it is optional."""
    if not inspect.isfunction(inspect.unwrap(getattr(function, "__func__", function))):
        return
    parameters = [
        parameter
        for parameter in inspect.signature(function).parameters.values()
        if parameter.name != "self" and not parameter.name.startswith("_")
    ]
    for position, parameter in enumerate(parameters, start=1):
        yield f"({position if parameter.kind in _POSITIONAL else '*'}: {parameter.name})"
        if parameter.default is not parameter.empty:
            yield f"({parameter.name} is optional)"
