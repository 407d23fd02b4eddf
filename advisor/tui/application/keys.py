"""Lists the wizard's key bindings and applies the user's overrides.

Each binding has an ID, such as ``design.undo``, that the settings file can map to other keys.
"""

from __future__ import annotations

import importlib
import pkgutil
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from difflib import get_close_matches
from typing import Any, Final

from textual.app import App
from textual.binding import Binding
from textual.dom import DOMNode
from textual.keys import KEY_TO_UNICODE_NAME, Keys
from textual.screen import ModalScreen, Screen

import advisor.tui
from advisor.errors import AdvisorError
from advisor.tui.unbound import UNBOUND, has_key

_MODIFIERS: Final = frozenset({"alt", "ctrl", "hyper", "meta", "shift", "super"})
_NAMED: Final = frozenset(key.value for key in Keys) | frozenset(KEY_TO_UNICODE_NAME)
_OTHER_NAMES: Final = {"esc": "escape", "return": "enter", "pgup": "pageup", "pgdn": "pagedown"}

_SUCCESSORS: Final = {
    "app.commands": "design.find",
    "design.variants": "view.problems",
    "finding.fix": "problem.fix",
    "topology.fix": "problem.fix",
    "topology.zone": "question.fail_zone",
    "variants.take": "problem.fix",
    "view.availability": "design.scenarios",
    "view.findings": "view.problems",
    "view.review": "view.export",
    "view.topology": "view.problems",
    "review.fill": "export.fill",
    "review.toggle": "question.switch",
    **{
        f"{name}.cancel": "dialog.cancel" for name in ("file", "find", "picker", "subnets", "waive")
    },
    "placeholders.close": "dialog.cancel",
    "export.answers": "view.decide",
    "export.on": "list.on",
    "export.back": "list.back",
}
"""The actions that get the keys which a settings file gives to a removed action."""
_REMOVED_GROUPS: Final = {
    "review": "Export now has the review",
    "topology": "Problems lists the failures, and `k8s-advisor whatif` simulates any other",
    "variants": "Problems lists the savings, and `k8s-advisor explore` lists other designs",
}
_NEW_DEFAULT_KEYS: Final = frozenset({"1", "2", "3", "4", "a", "b", "d", "f", "m", "w", "x", "z"})
"""Earlier releases accepted these for other actions, so a setting wins over their default."""
_EXPORT_DETAILS: Final = frozenset(
    f"export.{name}" for name in ("more", "irreversible", "files", "addons", "report", "print")
)
"""On Export, these keys would hide those that the settings give to the screen around it."""
_NEWLY_BOUND: Final = _EXPORT_DETAILS | frozenset(
    {
        "compare.pictures",
        "group.types",
        "start.rename",
        "start.undo",
        "propose.read_vpc",
        "question.read_vpc",
        "vpc.role",
    }
)
"""Earlier releases had no key or another key for these actions, so a setting wins here too."""
_FORMER_KEYS: Final = {
    **dict.fromkeys(("group.types", "propose.read_vpc", "question.read_vpc"), "o"),
    **dict.fromkeys(("group.remove", "role.remove", "start.discard"), "delete"),
    "question.save_defaults": "d",
}
"""Former defaults that another action had too. A setting can bring them back."""


@dataclass(frozen=True, slots=True)
class KeyCommand:
    """A configurable action and its default keys."""

    id: str
    keys: tuple[str, ...]
    """Key names in Textual's notation, such as ``slash`` for /."""
    what: str
    owner: type[DOMNode]
    """The screen or widget that declares the binding."""


def list_key_commands() -> tuple[KeyCommand, ...]:
    """Return all configurable actions. This imports the whole wizard."""
    found: dict[tuple[type[DOMNode], str], KeyCommand] = {}
    for owner in _iter_widget_classes():
        for binding in Binding.make_bindings(vars(owner).get("BINDINGS", ())):
            if binding.id and binding.description:
                keys = found[owner, binding.id].keys if (owner, binding.id) in found else ()
                keys += (binding.key,) if has_key(binding) else ()
                found[owner, binding.id] = KeyCommand(binding.id, keys, binding.description, owner)
    return tuple(found.values())


def _iter_widget_classes() -> Iterator[type[DOMNode]]:
    for module in pkgutil.walk_packages(advisor.tui.__path__, f"{advisor.tui.__name__}."):
        for each in vars(importlib.import_module(module.name)).values():
            ours = isinstance(each, type) and each.__module__ == module.name
            if ours and issubclass(each, DOMNode):
                yield each


def build_keymap(wanted: Mapping[str, Any]) -> tuple[dict[str, str], tuple[str, ...]]:
    """Return the Textual keymap for ``wanted``, and a warning for each invalid entry.

    IDs can be nested mappings, which is how TOML parses ``design.undo = "U"``.
    """
    commands = list_key_commands()
    known = sorted({command.id for command in commands})
    chosen: dict[str, tuple[str, ...]] = {}
    inherited: dict[str, tuple[str, ...]] = {}
    problems: dict[str, str] = {}
    for name, value in _flatten_settings(wanted):
        try:
            if name in known:
                chosen[name] = _parse_keys(value)
            elif successor := _SUCCESSORS.get(name):
                inherited[successor] = (*inherited.get(successor, ()), *_parse_keys(value))
            elif instead := _REMOVED_GROUPS.get(name.partition(".")[0]):
                raise AdvisorError(f"this action was removed. {instead}.")
            else:
                raise AdvisorError(f"unknown action{_suggest_close_match(name, known)}")
        except AdvisorError as problem:
            problems[name] = problem.message
    defaults = {command.id: command.keys for command in commands}
    for name, keys in inherited.items():
        chosen[name] = tuple(dict.fromkeys((*keys, *chosen.get(name, defaults[name]))))
    notes = _resolve_conflicts(chosen, commands, problems)
    notes += (f"Ignoring keys.{name}: {why}" for name, why in problems.items())
    keymap = {name: ",".join(keys) or f"{UNBOUND}{name}" for name, keys in chosen.items()}
    return keymap, tuple(notes)


def _resolve_conflicts(
    chosen: dict[str, tuple[str, ...]], commands: Sequence[KeyCommand], problems: dict[str, str]
) -> list[str]:
    """Remove the conflicts from ``chosen``, and return a note for each default that gave way."""
    notes = []
    while clash := next(_find_key_conflicts(chosen, commands), None):
        name, other, key = clash
        if (key in _NEW_DEFAULT_KEYS or other.id in _NEWLY_BOUND) and key in other.keys:
            chosen[other.id] = tuple(k for k in chosen.get(other.id, other.keys) if k != key)
            notes.append(f"keys.{name} takes {key} from {other.id} ({other.what}).")
            continue
        del chosen[name]
        problems[name] = (
            f"{key} is already bound to {other.id} ({other.what}). Rebind that action first."
        )
    return notes


def _flatten_settings(wanted: Mapping[str, Any], above: str = "") -> Iterator[tuple[str, object]]:
    for name, value in wanted.items():
        if isinstance(value, Mapping):
            yield from _flatten_settings(value, f"{above}{name}.")
        else:
            yield f"{above}{name}", value


def _parse_keys(value: object) -> tuple[str, ...]:
    """Parse a setting into Textual key names. Raises ``AdvisorError``."""
    several = value.split(",") if isinstance(value, str) and value != "," else [value]
    if isinstance(value, list) and value:
        several = value
    return tuple(_parse_key(str(each).strip()) for each in several)


def _parse_key(text: str) -> str:
    *modifiers, name = text.split("+") if len(text) > 1 else [text]
    modifiers = [each.lower() for each in modifiers]
    if modifiers == ["shift"] and len(name) == 1:
        modifiers, name = [], name.upper()  # what a terminal sends
    elif modifiers or len(name) > 1:
        name = _OTHER_NAMES.get(name.lower(), name.lower())
    for part, parts in ((name, _NAMED), *((each, _MODIFIERS) for each in modifiers)):
        if part not in parts and not (part == name and len(name) == 1 and name.isprintable()):
            raise AdvisorError(f"unknown key {text!r}{_suggest_close_match(part, parts)}")
    (binding,) = Binding.make_bindings([Binding("+".join((*modifiers, name)), "")])
    return binding.key


def _suggest_close_match(word: str, words: Iterable[str]) -> str:
    near = get_close_matches(word, words, n=1)
    return f"; did you mean {near[0]}?" if near else "."


def _find_key_conflicts(
    chosen: Mapping[str, tuple[str, ...]], commands: Iterable[KeyCommand]
) -> Iterator[tuple[str, KeyCommand, str]]:
    """Yield the ID, conflicting command and key for each override that causes a conflict."""
    for mine in commands:
        if mine.id not in chosen:
            continue
        for other in commands:
            shared = set(chosen[mine.id]) & set(chosen.get(other.id, other.keys))
            shared -= _list_shareable_keys(mine) & _list_shareable_keys(other)
            hides = other.id in _EXPORT_DETAILS and mine.id.startswith(("design.", "view.", "app."))
            meets = (hides and shared <= set(other.keys)) or _can_be_active_together(
                mine.owner, other.owner
            )
            if other.id != mine.id and shared and meets:
                yield mine.id, other, min(shared)


def _list_shareable_keys(command: KeyCommand) -> set[str]:
    """Two actions can have the same key if it is or was the default of both."""
    return {*command.keys, _FORMER_KEYS.get(command.id, "")}


def _can_be_active_together(one: type[DOMNode], other: type[DOMNode]) -> bool:
    """Return whether the bindings of both classes can be active at the same time."""
    if issubclass(one, other) or issubclass(other, one):
        return True
    if issubclass(one, App) or issubclass(other, App):
        return not issubclass(one, ModalScreen) and not issubclass(other, ModalScreen)
    inner, outer = (one, other) if issubclass(other, Screen) else (other, one)
    if issubclass(inner, Screen) or not issubclass(outer, Screen):
        return False
    return inner.__module__ == outer.__module__ or (
        ".widgets." in inner.__module__ and not issubclass(outer, ModalScreen)
    )
