"""Resolve parameters, attributes and exports before deployment.

A nested stack is matched to its template by parameter names, because its ``TemplateURL`` does not
identify a local file.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterator, Sequence
from typing import Any, Final

from advisor.formats.aws.partitions import get_aws_partition
from advisor.formats.aws.values import (
    NO_VALUE,
    ResolvedValue,
    ResourceReference,
    UnknownValue,
    render_with_placeholders,
)
from advisor.formats.import_result import Place
from advisor.formats.reader_context import get_nested
from advisor.formats.yaml.documents import Tree

MAX_STRING_LENGTH: Final = 1_000_000
"""The size limit of a template in S3, and so of any value (CloudFormation quotas)."""


STACK: Final = "AWS::CloudFormation::Stack"
_OUTPUTS: Final = "Outputs."


class NestedStacks:
    """Matches the nested stacks of one import to their templates."""

    def __init__(self, documents: Sequence[Tree]) -> None:
        self._documents = documents
        self._inner: dict[tuple[int, str], int] = {}
        """Index of each nested template, keyed by parent template index and logical ID."""
        self._around: dict[int, tuple[int, str]] = {}
        if len(documents) <= 1:
            return
        for outer, name, tree in _find_nested_stacks(documents):
            inner = self._match_template(outer, tree)
            if inner is not None:
                self._inner[outer, name] = inner
                self._around.setdefault(inner, (outer, name))

    def _match_template(self, outer: int, stack: Tree) -> int | None:
        """Find the unique template that accepts the stack's parameters with the fewest missing."""
        given = _get_section(get_nested(stack, "Properties"), "Parameters").keys()
        lacking = {
            number: len(_list_required_parameters(document) - given)
            for number, document in enumerate(self._documents)
            if number != outer and given and given <= _get_section(document, "Parameters").keys()
        }
        fewest = [number for number, n in lacking.items() if n == min(lacking.values())]
        return fewest[0] if len(fewest) == 1 else None

    def has_template(self, document: int, name: str) -> bool:
        """Whether the template of this nested stack is part of the import."""
        return (document, name) in self._inner

    def get_passed_parameter(self, document: int, parameter: str) -> tuple[Any, Place] | None:
        """Return the value that the parent stack passes to a parameter, and its location."""
        if document not in self._around:
            return None
        outer, name = self._around[document]
        given = _get_section(self._documents[outer]["Resources"][name]["Properties"], "Parameters")
        if parameter not in given:
            return None
        place = (outer, "Resources", name, "Properties", "Parameters", parameter)
        return given[parameter], place

    def output(self, document: int, name: str, attribute: str) -> tuple[Any, Place] | None:
        """Return the value of a nested stack's output, and its location."""
        inner = self._inner.get((document, name))
        if inner is None or not attribute.startswith(_OUTPUTS):
            return None
        key = attribute.removeprefix(_OUTPUTS)
        value = get_nested(self._documents[inner].get("Outputs"), key, "Value")
        return None if value is None else (value, (inner, "Outputs", key, "Value"))


def _find_nested_stacks(documents: Sequence[Tree]) -> Iterator[tuple[int, str, Tree]]:
    for number, document in enumerate(documents):
        for name, tree in _get_section(document, "Resources").items():
            if isinstance(tree, dict) and tree.get("Type") == STACK:
                yield number, name, tree


def _get_section(tree: Any, name: str) -> Tree:
    found = get_nested(tree, name)
    return found if isinstance(found, dict) else {}


def _list_required_parameters(document: Tree) -> set[str]:
    """Return the parameters that have no default."""
    parameters = _get_section(document, "Parameters").items()
    return {name for name, each in parameters if get_nested(each, "Default") is None}


_PSEUDO: Final = {"AWS::Partition": "aws", "AWS::URLSuffix": "amazonaws.com"}
_UNKNOWN_PSEUDO: Final = frozenset(
    {"AWS::AccountId", "AWS::NotificationARNs", "AWS::StackId", "AWS::StackName", "AWS::Region"}
)
PSEUDO_PARAMETERS: Final = frozenset({*_PSEUDO, *_UNKNOWN_PSEUDO, "AWS::NoValue"})
"""CloudFormation's pseudo parameters."""


class ReferenceResolver(ABC):
    """Resolves references, attributes and imports across the templates of one import."""

    def __init__(self, documents: Sequence[Tree]) -> None:
        self.documents = documents
        self.region: str | None = None
        """Set after the AZs have been read."""
        self.nested = NestedStacks(documents)

    @abstractmethod
    def resolve(self, value: Any, place: Place) -> ResolvedValue:
        """Evaluate ``value``, located at ``place``, if it is an intrinsic function call."""

    def section(self, place: Place, name: str) -> Tree:
        """Return a top-level section of the template that contains ``place``, or ``{}``."""
        found = self.documents[int(place[0])].get(name)
        return found if isinstance(found, dict) else {}

    def resolve_value(self, value: Any, place: Place) -> Any:
        """Evaluate ``value`` and return only the result."""
        return self.resolve(value, place).value

    def ref(self, name: Any, place: Place) -> ResolvedValue:
        """Evaluate ``Ref`` to a parameter value or a resource reference."""
        if not isinstance(name, str):
            return ResolvedValue(UnknownValue("Ref has an invalid argument"), place)
        if name == "AWS::NoValue":
            return ResolvedValue(NO_VALUE, place)
        if name in PSEUDO_PARAMETERS:
            return ResolvedValue(self._resolve_pseudo_parameter(name), place, literal=False)
        if name in self.section(place, "Parameters"):
            return self._resolve_parameter(name, place)
        if name in self.section(place, "Resources"):
            return ResolvedValue(ResourceReference(int(place[0]), name), place, literal=False)
        return ResolvedValue(UnknownValue(f"{name} is not defined", f"${{{name}}}"), place)

    def _resolve_pseudo_parameter(self, name: str) -> Any:
        if name == "AWS::Region" and self.region:
            return self.region
        if name == "AWS::Partition" and self.region:
            return get_aws_partition(self.region)
        if name in _PSEUDO:
            return _PSEUDO[name]
        return UnknownValue(f"{name} is unknown until deployment", f"${{{name}}}")

    def _resolve_parameter(self, name: str, place: Place) -> ResolvedValue:
        parameter = self.section(place, "Parameters")[name]
        at: Place = (place[0], "Parameters", name)
        kind = str(parameter.get("Type", "")) if isinstance(parameter, dict) else ""
        if (handed := self.nested.get_passed_parameter(int(place[0]), name)) is not None:
            return self._resolve_passed_parameter(*handed, kind)
        if not isinstance(parameter, dict) or parameter.get("Default") is None:
            reason = f"parameter {name} has no default"
            return ResolvedValue(UnknownValue(reason, f"${{{name}}}"), at, reason, literal=False)
        default = parameter["Default"]
        if kind.startswith("AWS::SSM::Parameter::Value"):
            reason = f"parameter {name} is resolved from SSM Parameter Store at deployment"
            return ResolvedValue(UnknownValue(reason, f"${{{name}}}"), at, reason, literal=False)
        value = _convert_default(default, kind)
        if value in ("", []) and kind not in ("String", ""):
            reason = f"parameter {name} has an empty default"
            return ResolvedValue(UnknownValue(reason, f"${{{name}}}"), at, reason, literal=False)
        note = f"default of parameter {name}"
        return ResolvedValue(value, (*at, "Default"), note, literal=not isinstance(value, list))

    def _resolve_passed_parameter(self, value: Any, at: Place, kind: str) -> ResolvedValue:
        """Evaluate a parameter value that the parent stack passes in."""
        if _is_list(kind):
            found = self.cut(",", value, at)
        else:
            found = self.resolve(value, at)
        note = found.note or f"passed to nested stack {at[2]}"
        return ResolvedValue(found.value, found.place, note, found.literal)

    @abstractmethod
    def cut(self, separator: Any, value: Any, place: Place) -> ResolvedValue:
        """Split the string ``value``, located at ``place``, on ``separator``."""

    def att(self, argument: Any, place: Place) -> ResolvedValue:
        """Evaluate ``Fn::GetAtt``. ``CidrBlock`` and nested stack outputs resolve to values."""
        parts = argument.split(".", 1) if isinstance(argument, str) else argument
        if not isinstance(parts, list) or len(parts) != 2 or not isinstance(parts[0], str):
            return ResolvedValue(UnknownValue("Fn::GetAtt has invalid arguments"), place)
        attribute = self.resolve_value(parts[1], (*place, 1))
        name = parts[0]
        resources = self.section(place, "Resources")
        if name not in resources:
            return ResolvedValue(
                UnknownValue(f"resource {name} is not defined", f"${{{name}}}"), place
            )
        if attribute == "CidrBlock" and isinstance(resources[name], dict):
            at: Place = (place[0], "Resources", name, "Properties")
            stated = get_nested(resources[name].get("Properties"), "CidrBlock")
            if stated is not None:
                return self.resolve(stated, (*at, "CidrBlock"))
        output = self.nested.output(int(place[0]), name, str(attribute))
        if output is not None:
            return self.resolve(*output)
        return ResolvedValue(
            ResourceReference(int(place[0]), name, str(attribute)), place, literal=False
        )

    def imported(self, argument: Any, place: Place) -> ResolvedValue:
        """Evaluate ``Fn::ImportValue`` against the exports of the imported templates."""
        wanted = render_with_placeholders(self.resolve_value(argument, place)) or ""
        found = self.exported(wanted)
        if found is not None:
            return self.resolve(*found)
        return ResolvedValue(
            UnknownValue(f"{wanted} is imported from another stack", f"${{{wanted}}}"), place
        )

    def exported(self, wanted: str) -> tuple[Any, Place] | None:
        """Find the output that is exported as ``wanted``, allowing for unknown stack names."""
        for number, document in enumerate(self.documents):
            outputs = document.get("Outputs")
            if not isinstance(outputs, dict):
                continue
            for name, output in outputs.items():
                at: Place = (number, "Outputs", name)
                exported = get_nested(output, "Export", "Name")
                text = render_with_placeholders(
                    self.resolve_value(exported, (*at, "Export", "Name"))
                )
                if text and wanted and _export_names_match(text, wanted):
                    return get_nested(output, "Value"), (*at, "Value")
        return None


def _export_names_match(exported: str, wanted: str) -> bool:
    """Whether two export names match, treating ``${...}`` as a wildcard."""
    if exported == wanted:
        return True
    if "${" in wanted and "${" in exported:
        return exported.rpartition("}")[2] == wanted.rpartition("}")[2] != ""
    pattern, text = (exported, wanted) if "${" in exported else (wanted, exported)
    if "${" not in pattern:
        return False
    head, tail = pattern.partition("${")[0], pattern.rpartition("}")[2]
    return bool(tail) and text.startswith(head) and text.endswith(tail)


def _convert_default(default: Any, kind: str) -> Any:
    """Convert a parameter default to its type, splitting comma-delimited lists."""
    if _is_list(kind):
        text = render_with_placeholders(default) or ""
        return [each.strip() for each in text.split(",")] if text.strip() else []
    return default


def _is_list(kind: str) -> bool:
    return kind == "CommaDelimitedList" or kind.startswith("List<")
