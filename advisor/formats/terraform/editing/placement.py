"""Find the text that holds a setting, or the block or object that it can be added to."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any, Final

from advisor.formats.terraform.editing.arguments import Keys, Setting
from advisor.formats.terraform.editing.hcl_edits import (
    Conditional,
    HclSource,
    NotEditableError,
    TextEdit,
    append_variable,
)
from advisor.formats.terraform.editing.variables import (
    VARIABLE,
    UnsetArgument,
    UnsetValue,
    VariableLiteral,
    locate_variable,
)
from advisor.formats.terraform.editing.version_pins import Configuration
from advisor.formats.terraform.hcl.values import SourceRange
from advisor.formats.terraform.hcl.writer import HclExpression

_DYNAMIC: Final = re.compile(r"dynamic\s")
_ORDERED_LISTS: Final = frozenset({"instance_types"})
"""EKS launches On-Demand Instances of the first type that is available."""


@dataclass(frozen=True, slots=True)
class Addition:
    """An argument to add below ``container``, which may be several levels of nesting away."""

    container: HclSource
    keys: tuple[str, ...]
    value: Any
    as_blocks: bool


@dataclass(slots=True)
class Placement:
    """The edits and additions that write one or more settings."""

    edits: list[TextEdit] = field(default_factory=list)
    additions: list[Addition] = field(default_factory=list)

    @property
    def spot(self) -> SourceRange:
        """The position of the first change."""
        return self.edits[0].spot if self.edits else self.additions[0].container.spot

    def extend(self, other: Placement) -> None:
        """Add the changes of another placement."""
        self.edits += other.edits
        self.additions += other.additions


def open_source(configuration: Configuration, spot: SourceRange | None) -> HclSource:
    """Return the expression or block at ``spot``, if it may be edited.

    One branch of a conditional may not, because other arguments can follow the same condition.
    """
    source = _open_any_source(configuration, spot)
    if conditional := source.find_conditional():
        raise _reject_branch(conditional)
    return source


def _open_any_source(configuration: Configuration, spot: SourceRange | None) -> HclSource:
    if spot is None or spot.file.endswith(".json"):  # JSON values have no positions
        raise NotEditableError("the value is not a literal in a .tf or .tfvars file")
    if not configuration.is_in_own_file(spot):
        raise NotEditableError("the value is not set in an editable file")
    return HclSource.at(spot, configuration.files[spot.file].data)


def place_setting(configuration: Configuration, setting: Setting) -> Placement:
    """Return the changes of the text that write a setting.

    Raises:
        NotEditableError: the value, or the one that it would be added to, is computed.
    """
    place, missing = _find_deepest_value(configuration, setting)
    if not missing and setting.value is not None:
        return _replace_value(configuration, place, setting.value)
    if not missing:
        place, missing = place[:-1], place[-1:]
    container = open_source(configuration, configuration.locate(*place)).find_container()
    is_call = setting.address in configuration.calls
    # The inputs of a Terragrunt unit are an object, which stands for the module call.
    is_call_text = container.text.startswith("module") or not container.is_block
    if len(place) == 1 and is_call_text != is_call:
        raise NotEditableError("the resource belongs to a module whose inputs are not known")
    if len(place) > 1 and container.text.startswith(("module", "resource")):
        raise NotEditableError("the value is a default of a downloaded module")
    if setting.value is None:
        return Placement(container.remove(str(missing[0])))
    depth = len(setting.keys) - len(missing)
    # A companion is needed only if it is inside the block or object that is being added.
    values = {
        _list_names(keys[depth:]): each
        for keys, each in {**setting.companions, setting.keys: setting.value}.items()
        if keys == setting.keys
        or (len(missing) > 1 and keys[: depth + 1] == setting.keys[: depth + 1])
    }
    as_blocks = container.is_block and not is_call
    if (stated := container.get(str(missing[0]))) is None:
        return Placement([], [Addition(container, *each, as_blocks) for each in values.items()])
    if _DYNAMIC.match(stated.text):
        raise NotEditableError("a dynamic block decides the value")
    return _replace_null(configuration, place, stated, _nest(values.items())[missing[0]])


def ignore_changes(resource: HclSource, argument: str) -> Placement:
    """Return the changes that add an argument to the ``ignore_changes`` of a resource block."""
    lifecycle, value = resource.get("lifecycle"), [HclExpression(argument)]
    if lifecycle is None:
        keys = ("lifecycle", "ignore_changes")
        return Placement([], [Addition(resource, keys, value, as_blocks=True)])
    if (listed := lifecycle.get("ignore_changes")) is None:
        return Placement([], [Addition(lifecycle, ("ignore_changes",), value, as_blocks=True)])
    is_ignored = listed.text == "all" or argument in listed.text
    return Placement([] if is_ignored else [listed.prepend(argument)])


def _find_deepest_value(configuration: Configuration, setting: Setting) -> tuple[Keys, Keys]:
    """Return the place of the innermost value that exists, and the keys that remain."""
    place: Keys = (setting.address,)
    value = configuration.get_value(*place)
    for depth, key in enumerate(setting.keys):
        if isinstance(key, str) and isinstance(value, list) and len(value) == 1:
            place, value = (*place, 0), value[0]  # a nested block
        if isinstance(key, int) and isinstance(value, list):
            value = value[key]
        elif isinstance(key, str) and isinstance(value, dict):
            value = value.get(key)
        else:
            raise NotEditableError("the enclosing value is not a literal")
        if value is None:
            return place, setting.keys[depth:]
        place = (*place, key)
    return place, ()


def _replace_value(configuration: Configuration, place: Keys, new: Any) -> Placement:
    spot, old = configuration.locate(*place), configuration.get_value(*place)
    if spot and spot.file.endswith(".json") and isinstance(new, str):
        pin = configuration.find_pin(*place)
        if edit := pin and configuration.replace_literal(pin, new):
            return Placement([edit])
    try:
        return _replace_literal(configuration, place, VariableLiteral(spot, old), new)
    except NotEditableError:
        if not (isinstance(old, list) and isinstance(new, list) and len(old) == len(new)):
            raise
    # The elements of a list such as [var.instance_type] are defined elsewhere.
    placement = Placement()
    for i, each in enumerate(new):
        if each != old[i]:
            placement.extend(_replace_value(configuration, (*place, i), each))
    return placement


def _replace_literal(
    configuration: Configuration, place: Keys, literal: VariableLiteral, new: Any
) -> Placement:
    """Replace a literal, or set the variable for which it is the fallback."""
    source = _open_any_source(configuration, literal.spot)
    conditional = source.find_conditional()
    if conditional is None:
        is_ordered = place[-1] in _ORDERED_LISTS
        return Placement([source.replace(literal.value, new, is_ordered=is_ordered)])
    if source.spot not in (conditional.then.spot, conditional.otherwise.spot):
        raise _reject_branch(conditional)
    return _set_variable(configuration, place, _find_tested_variable(conditional), new)


def _replace_null(
    configuration: Configuration, place: Keys, stated: HclSource, new: Any
) -> Placement:
    """Give a value to an argument that is written, but evaluates to null."""
    if stated.is_null:
        return Placement([stated.replace(None, new)])
    if conditional := stated.split_conditional():
        stated = _find_tested_variable(conditional)
    if not VARIABLE.fullmatch(stated.text):
        raise NotEditableError("the value is not a literal")
    return _set_variable(configuration, place, stated, new)


def _find_tested_variable(conditional: Conditional) -> HclSource:
    """Return the branch ``var.x`` of a conditional such as ``var.x == null ? [] : var.x``."""
    tested = set(VARIABLE.findall(conditional.condition.text))
    for branch in (conditional.then, conditional.otherwise):
        if (variable := VARIABLE.fullmatch(branch.text)) and tested == {variable[1]}:
            return branch
    raise _reject_branch(conditional)


def _reject_branch(conditional: Conditional) -> NotEditableError:
    condition = conditional.condition
    # The condition itself can hold a secret.
    names = " and ".join(dict.fromkeys(f"var.{n}" for n in VARIABLE.findall(condition.text)))
    subject = f"a condition on {names}" if names else "a condition"
    return NotEditableError(f"{subject} chooses the value (line {condition.spot.line})")


def _set_variable(
    configuration: Configuration, place: Keys, reference: HclSource, new: Any
) -> Placement:
    name = reference.text.removeprefix("var.")
    match locate_variable(configuration, str(place[0]), reference.spot, name):
        case UnsetArgument(call, argument):
            block = open_source(configuration, call)
            return Placement([], [Addition(block, (argument,), new, as_blocks=False)])
        case UnsetValue(file, variable):
            return Placement([append_variable(file, configuration.files[file].data, variable, new)])
        case VariableLiteral(spot, old):
            return Placement([open_source(configuration, spot).replace(old, new)])


def _list_names(keys: Keys) -> tuple[str, ...]:
    return tuple(key for key in keys if isinstance(key, str))


def _nest(values: Iterable[tuple[tuple[str, ...], Any]]) -> dict[Any, Any]:
    tree: dict[str, Any] = {}
    for keys, value in values:
        inner = tree
        for key in keys[:-1]:
            inner = inner.setdefault(key, {})
        inner[keys[-1]] = value
    return tree


def list_text_edits(placements: Iterable[Placement]) -> Iterator[TextEdit]:
    """Yield the edits of several placements, with one for everything that a container gains."""
    by_container: dict[SourceRange, list[Addition]] = {}
    inserted: dict[SourceRange, dict[str, None]] = {}
    for placement in placements:
        for edit in placement.edits:
            if edit.spot.start == edit.spot.end:
                inserted.setdefault(edit.spot, {})[edit.text] = None
            else:
                yield edit
        for each in placement.additions:
            by_container.setdefault(each.container.spot, []).append(each)
    yield from (TextEdit(spot, "".join(texts)) for spot, texts in inserted.items())
    for first, *others in by_container.values():
        entries = _nest((each.keys, each.value) for each in (first, *others))
        yield first.container.add(entries, blocks=first.as_blocks)
