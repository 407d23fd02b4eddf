"""Evaluate intrinsic functions and conditions using the parameter defaults.

Values that depend on the deployment, such as the account ID or a parameter without a default, are
never guessed. They stay unknown and carry the reason.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Sequence
from ipaddress import ip_network
from itertools import islice
from typing import TYPE_CHECKING, Any, Final, Protocol

from advisor.formats.aws.values import (
    NO_VALUE,
    AccountAzList,
    AzIndex,
    ResolvedValue,
    UnknownValue,
    is_known_value,
    render_with_placeholders,
)
from advisor.formats.cloudformation.reading.references import MAX_STRING_LENGTH, ReferenceResolver
from advisor.formats.import_result import Place
from advisor.formats.reader_context import get_nested
from advisor.formats.yaml.documents import Tree

if TYPE_CHECKING:
    from advisor.formats.yaml.merge import DocumentEdit


class _ValueResolver(Protocol):
    def resolve(self, value: Any, place: Place) -> ResolvedValue: ...

    def section(self, place: Place, name: str) -> Tree: ...


class ConditionEvaluator:
    """Evaluates template conditions using the parameter defaults."""

    def __init__(self, values: _ValueResolver) -> None:
        self._values = values
        self._open: set[tuple[int, str]] = set()
        self._known: dict[tuple[int, str], bool | None] = {}

    def holds(self, name: str, document: int) -> bool | None:
        """Evaluate the condition ``name``; return None if it is unknown until deployment."""
        if (document, name) in self._known:
            return self._known[document, name]
        place: Place = (document, "Conditions", name)
        stated = self._values.section(place, "Conditions").get(name)
        if stated is None or (document, name) in self._open:
            return None
        self._open.add((document, name))
        try:
            found = self._evaluate_expression(stated, place)
        finally:
            self._open.discard((document, name))
        self._known[document, name] = found
        return found

    def _evaluate_expression(self, value: Any, place: Place) -> bool | None:
        if not isinstance(value, dict) or len(value) != 1:
            return None
        name, argument = next(iter(value.items()))
        at = (*place, name)
        if name in ("Condition", "Fn::Condition"):
            return self.holds(str(argument), int(place[0]))
        if not isinstance(argument, list):
            return None
        if name == "Fn::Equals" and len(argument) == 2:
            return self._evaluate_equals(argument, at)
        inner = [self._evaluate_expression(each, (*at, i)) for i, each in enumerate(argument)]
        if name == "Fn::Not" and len(inner) == 1:
            return None if inner[0] is None else not inner[0]
        if name == "Fn::And":
            return _three_valued_and(inner)
        if name == "Fn::Or":
            some = _three_valued_and([None if each is None else not each for each in inner])
            return None if some is None else not some
        return None

    def _evaluate_equals(self, pair: Sequence[Any], place: Place) -> bool | None:
        found = [self._values.resolve(each, (*place, i)).value for i, each in enumerate(pair)]
        if not all(is_known_value(each) for each in found):
            return None
        texts = [render_with_placeholders(each) for each in found]
        if None in texts:
            return bool(found[0] == found[1])
        return texts[0] == texts[1]


def _three_valued_and(values: Sequence[bool | None]) -> bool | None:
    """Three-valued AND: False if any value is False, otherwise None if any is unknown."""
    if False in values:
        return False
    return None if None in values else True


_MAX_DEPTH: Final = 60
_MAX_CIDRS: Final = 256
_IN_SUB: Final = re.compile(r"\$\{(!?)\s*([^${}]*?)\s*\}")
_DYNAMIC: Final = "{{resolve:"


class IntrinsicEvaluator(ReferenceResolver):
    """Evaluates intrinsic functions in the templates of one import."""

    def __init__(self, documents: Sequence[Tree]) -> None:
        super().__init__(documents)
        self.conditions = ConditionEvaluator(self)
        self._depth = 0
        self._known: dict[Place, tuple[Any, ResolvedValue]] = {}
        self._functions: dict[str, Callable[[Any, Place], ResolvedValue]] = {
            "Ref": self.ref,
            "Fn::GetAtt": self.att,
            "Fn::Sub": self._evaluate_sub,
            "Fn::Join": self._evaluate_join,
            "Fn::Select": self._evaluate_select,
            "Fn::Split": self._evaluate_split,
            "Fn::FindInMap": self._evaluate_find_in_map,
            "Fn::If": self._evaluate_if,
            "Fn::Base64": self._evaluate_base64,
            "Fn::GetAZs": self._evaluate_get_azs,
            "Fn::ImportValue": self.imported,
            "Fn::Cidr": self._evaluate_cidr,
            "Fn::Length": self._evaluate_length,
            "Fn::ToJsonString": self._evaluate_to_json_string,
        }

    def resolve(self, value: Any, place: Place) -> ResolvedValue:
        """Evaluate ``value``, located at ``place``, if it is an intrinsic function call."""
        if isinstance(value, str) and _DYNAMIC in value:
            return ResolvedValue(
                UnknownValue("dynamic references are resolved at deployment", value), place
            )
        name = get_intrinsic_name(value)
        if name is None:
            return ResolvedValue(value, place)
        if name not in self._functions:
            return ResolvedValue(UnknownValue(f"k8s-advisor does not evaluate {name}"), place)
        before = self._known.get(place)
        if before is None or before[0] is not value:
            # Cache results: a chain of values that each use the next twice is exponential.
            before = self._known[place] = value, self._call_function(name, value[name], place)
        return before[1]

    def _call_function(self, name: str, argument: Any, place: Place) -> ResolvedValue:
        self._depth += 1
        try:
            if self._depth > _MAX_DEPTH:
                return ResolvedValue(
                    UnknownValue("intrinsic functions are nested too deeply"), place
                )
            found = self._functions[name](argument, (*place, name))
        finally:
            self._depth -= 1
        if isinstance(found.value, str) and len(found.value) > MAX_STRING_LENGTH:
            return ResolvedValue(UnknownValue("the value exceeds the template size limit"), place)
        return found

    def set_region(self, region: str) -> None:
        """Use ``region`` as the value of ``AWS::Region`` from now on."""
        self.region = region
        self._known.clear()
        self.conditions = ConditionEvaluator(self)

    # String functions

    def _evaluate_sub(self, argument: Any, place: Place) -> ResolvedValue:
        text, values = argument, {}
        if isinstance(argument, list) and len(argument) == 2 and isinstance(argument[1], dict):
            text, values = argument
        if not isinstance(text, str):
            return ResolvedValue(UnknownValue("Fn::Sub has invalid arguments"), place)
        reasons: list[str] = []

        def put_in(match: re.Match[str]) -> str:
            name = match[2]
            if match[1]:
                return f"${{{name}}}"
            if name in values:
                found = self.resolve_value(values[name], (*place, 1, name))
            elif "." in name:
                found = self.att(name, place).value
            else:
                found = self.ref(name, place).value
            if not is_known_value(found):
                reasons.append(getattr(found, "reason", f"{name} is unknown until deployment"))
            return render_with_placeholders(found) or ""

        whole = _IN_SUB.sub(put_in, text)
        return self._wrap_string_result(whole, reasons, place)

    def _evaluate_join(self, argument: Any, place: Place) -> ResolvedValue:
        if not isinstance(argument, list) or len(argument) != 2:
            return ResolvedValue(UnknownValue("Fn::Join has invalid arguments"), place)
        parts = self._resolve_list(argument[1], (*place, 1))
        if parts is None:
            return ResolvedValue(UnknownValue("the list is unknown until deployment"), place)
        reasons = [
            getattr(each, "reason", "part of the value is unknown until deployment")
            for each in parts
            if not is_known_value(each)
        ]
        if sum(len(render_with_placeholders(each) or "") for each in parts) > MAX_STRING_LENGTH:
            return ResolvedValue(UnknownValue("the value exceeds the template size limit"), place)
        whole = str(argument[0]).join(render_with_placeholders(each) or "" for each in parts)
        return self._wrap_string_result(whole, reasons, place)

    def _wrap_string_result(self, text: str, reasons: list[str], place: Place) -> ResolvedValue:
        if len(text) > MAX_STRING_LENGTH:
            return ResolvedValue(UnknownValue("the value exceeds the template size limit"), place)
        if _DYNAMIC in text:
            reasons = [*reasons, "dynamic references are resolved at deployment"]
        value: Any = UnknownValue(reasons[0], text) if reasons else text
        return ResolvedValue(value, place, literal=False)

    def _evaluate_base64(self, argument: Any, place: Place) -> ResolvedValue:
        return self.resolve(argument, place)

    def _evaluate_to_json_string(self, argument: Any, place: Place) -> ResolvedValue:
        try:
            text = json.dumps(self._resolve_recursively(argument, place), separators=(",", ":"))
        except (TypeError, ValueError):
            return ResolvedValue(
                UnknownValue("part of the value is unknown until deployment"), place
            )
        return ResolvedValue(text, place, literal=False)

    def _resolve_recursively(self, value: Any, place: Place) -> Any:
        found = self.resolve(value, place)
        if isinstance(found.value, dict):
            return {
                k: self._resolve_recursively(v, (*found.place, k)) for k, v in found.value.items()
            }
        if isinstance(found.value, list):
            return [
                self._resolve_recursively(v, (*found.place, i)) for i, v in enumerate(found.value)
            ]
        return found.value

    # Lists and mappings

    def _resolve_list(self, value: Any, place: Place) -> list[Any] | None:
        """Return the evaluated elements of a list, or None if the list is unknown."""
        found = self.resolve(value, place)
        if not isinstance(found.value, list):
            return None
        inner = (self.resolve_value(each, (*found.place, i)) for i, each in enumerate(found.value))
        return [each for each in inner if each is not NO_VALUE]

    def _evaluate_select(self, argument: Any, place: Place) -> ResolvedValue:
        if not isinstance(argument, list) or len(argument) != 2:
            return ResolvedValue(UnknownValue("Fn::Select has invalid arguments"), place)
        number = _parse_integer(self.resolve_value(argument[0], (*place, 0)))
        found = self.resolve(argument[1], (*place, 1))
        if number is None:
            return ResolvedValue(
                UnknownValue("the Fn::Select index is unknown until deployment"), place
            )
        if isinstance(found.value, AccountAzList):
            return ResolvedValue(AzIndex(number), place, literal=False)
        if not isinstance(found.value, list):
            text = render_with_placeholders(found.value) or ""
            reason = getattr(found.value, "reason", "the list is unknown until deployment")
            return ResolvedValue(UnknownValue(reason, f"{text}[{number}]"), found.place)
        if not 0 <= number < len(found.value):
            return ResolvedValue(UnknownValue(f"the list has no element at index {number}"), place)
        at = (*found.place, number) if found.literal else found.place
        inner = self.resolve(found.value[number], at)
        return ResolvedValue(inner.value, inner.place, inner.note or found.note, literal=False)

    def _evaluate_split(self, argument: Any, place: Place) -> ResolvedValue:
        if not isinstance(argument, list) or len(argument) != 2:
            return ResolvedValue(UnknownValue("Fn::Split has invalid arguments"), place)
        return self.cut(argument[0], argument[1], (*place, 1))

    def cut(self, separator: Any, value: Any, place: Place) -> ResolvedValue:
        """Split a string. A matching ``Fn::Join`` is undone, so that its references are kept."""
        value, at = self._follow_import_value(value, place)
        if get_intrinsic_name(value) == "Fn::Join" and isinstance(value["Fn::Join"], list):
            joined_by, *parts = value["Fn::Join"]
            if joined_by == separator and len(parts) == 1:
                return self.resolve(parts[0], (*at, "Fn::Join", 1))
        found = self.resolve(value, at)
        if isinstance(found.value, list):
            return found
        if not isinstance(found.value, str) or not separator:
            return ResolvedValue(
                UnknownValue("the string to split is unknown until deployment"), place
            )
        parts = [each.strip() for each in found.value.split(str(separator))]
        return ResolvedValue(parts, found.place, found.note, literal=False)

    def _follow_import_value(self, value: Any, place: Place) -> tuple[Any, Place]:
        """Follow an ``Fn::ImportValue`` to the exporting template's expression, if there is one."""
        if get_intrinsic_name(value) == "Fn::ImportValue":
            name = render_with_placeholders(
                self.resolve_value(value["Fn::ImportValue"], (*place, "Fn::ImportValue"))
            )
            return self.exported(name or "") or (value, place)
        return value, place

    def _evaluate_find_in_map(self, argument: Any, place: Place) -> ResolvedValue:
        parts = argument if isinstance(argument, list) else []
        keys = [
            render_with_placeholders(self.resolve_value(each, (*place, i)))
            for i, each in enumerate(parts[:3])
        ]
        at: Place = (place[0], "Mappings", *(str(key) for key in keys))
        value = get_nested(self.section(place, "Mappings"), *(str(key) for key in keys))
        if len(keys) == 3 and value is not None:
            note = f"from key {keys[2]} of mapping {keys[0]}"
            return ResolvedValue(value, at, note, literal=not isinstance(value, list))
        if len(parts) == 4 and isinstance(parts[3], dict) and "DefaultValue" in parts[3]:
            return self.resolve(parts[3]["DefaultValue"], (*place, 3, "DefaultValue"))
        where = ", ".join(str(key) for key in keys)
        return ResolvedValue(UnknownValue(f"Fn::FindInMap found no entry for {where}"), place)

    def _evaluate_if(self, argument: Any, place: Place) -> ResolvedValue:
        if not isinstance(argument, list) or len(argument) != 3:
            return ResolvedValue(UnknownValue("Fn::If has invalid arguments"), place)
        name = argument[0]
        holds = self.conditions.holds(str(name), int(place[0]))
        if holds is None:
            reason = f"condition {name} is unknown until deployment"
            return ResolvedValue(UnknownValue(reason), place)
        branch = 1 if holds else 2
        found = self.resolve(argument[branch], (*place, branch))
        note = found.note or f"condition {name} is {str(holds).lower()} with the parameter defaults"
        return ResolvedValue(found.value, found.place, note, found.literal)

    def _evaluate_get_azs(self, argument: Any, place: Place) -> ResolvedValue:
        del argument
        return ResolvedValue(AccountAzList(), place, literal=False)

    def _evaluate_length(self, argument: Any, place: Place) -> ResolvedValue:
        found = self._resolve_list(argument, place)
        if found is None:
            return ResolvedValue(UnknownValue("the list is unknown until deployment"), place)
        return ResolvedValue(len(found), place, literal=False)

    def _evaluate_cidr(self, argument: Any, place: Place) -> ResolvedValue:
        """Evaluate ``Fn::Cidr``, whose arguments are ``[CIDR, count, host bits]``."""
        parts = argument if isinstance(argument, list) else []
        found = [self.resolve_value(each, (*place, i)) for i, each in enumerate(parts)]
        count, bits = (_parse_integer(each) for each in (*found[1:3], *[8] * 3)[:2])
        if not found or not isinstance(found[0], str) or count is None or bits is None:
            return ResolvedValue(UnknownValue("the CIDR is unknown until deployment"), place)
        try:
            whole = ip_network(found[0], strict=False)
            length = whole.max_prefixlen - bits
            wanted = min(max(count, 0), _MAX_CIDRS)
            ranges = [str(each) for each in islice(whole.subnets(new_prefix=length), wanted)]
        except ValueError:
            return ResolvedValue(UnknownValue("Fn::Cidr cannot split the CIDR as requested"), place)
        return ResolvedValue(ranges, place, literal=False)


def get_intrinsic_name(value: Any) -> str | None:
    """Return the name of the intrinsic function that ``value`` calls, or None."""
    if not isinstance(value, dict) or len(value) != 1:
        return None
    name = next(iter(value))
    if not isinstance(name, str):
        return None
    return name if name == "Ref" or name.startswith("Fn::") else None


def _parse_integer(value: Any) -> int | None:
    if isinstance(value, bool):
        return None
    if isinstance(value, int):
        return value
    return int(value) if isinstance(value, str) and value.isdecimal() and len(value) < 6 else None


class EvaluatedResource:
    """A resource with its functions evaluated, which can map edits back to the template."""

    def __init__(self, functions: IntrinsicEvaluator, tree: Any, place: Place) -> None:
        self._functions = functions
        self._start = place
        self._places: dict[Place, Place] = {}
        self._computed: dict[Place, tuple[Place, bool]] = {}
        """For each computed value, the location to edit and whether that is a parameter default."""
        self.tree = self._evaluate_tree(tree, place, place)

    def _evaluate_tree(self, value: Any, place: Place, real: Place) -> Any:
        """Evaluate ``value``, which is at ``real`` in the template and at ``place`` in the tree."""
        if get_intrinsic_name(value) is not None:
            found = self._functions.resolve(value, real)
            if found.value is NO_VALUE or not is_known_value(found.value):
                return value
            if not found.literal:
                in_parameter = found.place[-1:] == ("Default",)
                self._computed[place] = found.place if in_parameter else real, in_parameter
                return found.value
            self._places[place] = real = found.place
            value = found.value
        if isinstance(value, dict):
            return {k: self._evaluate_tree(v, (*place, k), (*real, k)) for k, v in value.items()}
        if isinstance(value, list):
            return [self._evaluate_tree(v, (*place, i), (*real, i)) for i, v in enumerate(value)]
        return value

    def to_template_edit(self, edit: DocumentEdit) -> DocumentEdit:
        """Convert an edit of the evaluated tree into an edit of the template.

        Raises:
            ValueError: the edit targets part of a function's result.
        """
        from advisor.formats.yaml.merge import DocumentEdit, EditOperation  # only edits need it

        place = (*self._start, *edit.place)
        for length in range(len(place), len(self._start) - 1, -1):
            head, rest = place[:length], place[length:]
            if head in self._computed:
                if rest or edit.kind is not EditOperation.SET:
                    raise ValueError("cannot edit part of an intrinsic function's result")
                where, in_parameter = self._computed[head]
                value = edit.value
                if in_parameter and isinstance(value, list):
                    value = ",".join(str(each) for each in value)
                return DocumentEdit(EditOperation.SET, where, value)
            if head in self._places:
                return DocumentEdit(edit.kind, (*self._places[head], *rest), edit.value)
        return DocumentEdit(edit.kind, place, edit.value)
