"""Read and edit the literals that pin versions in a Terraform configuration."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from advisor.formats.import_result import Place
from advisor.formats.importing.terraform_detection import is_downloaded_file
from advisor.formats.input_files import InputFile, Role
from advisor.formats.terraform.editing.hcl_edits import HclSource, NotEditableError, TextEdit
from advisor.formats.terraform.hcl.values import SourceRange
from advisor.formats.terraform.reading.plan_json import list_instances
from advisor.formats.terraform.reading.static_plan import build_static_plan
from advisor.formats.terraform.references import TerraformResourceInstance, UnknownArgument
from advisor.formats.terraform.unit_addresses import UnitLocation

_LITERAL: Final = re.compile(r'"[^"$%\\]*"|\d+\.\d+')
_IGNORE_CHANGES: Final = re.compile(
    r"^\s*ignore_changes\s*=\s*(all|\[(?:[^][]|\[[^][]*\])*\])", re.MULTILINE
)


@dataclass(frozen=True, slots=True)
class Pin:
    """An argument that names a version. ``place`` is a resource or module address, then keys.

    ``text`` is None if the value is known only to Terraform; it then ``depends_on`` something.
    """

    place: Place
    text: str | None
    depends_on: tuple[str, ...] = ()


class Configuration:
    """The evaluated files of a root module."""

    def __init__(self, files: Sequence[InputFile]) -> None:
        # A saved plan would hide the effect of an edit.
        self.files = {each.name: each for each in files if each.role is not Role.PLAN}
        tree, self._lines = build_static_plan(list(self.files.values()))
        self.instances: Mapping[str, TerraformResourceInstance] = list_instances(tree)
        self.calls: Mapping[str, Mapping[str, Any]] = tree["module_calls"]
        """The ``source``, ``version`` and argument ``values`` of each module call, by address."""
        self.unread_modules: Sequence[str] = tree["unread_modules"]
        self.units: Sequence[UnitLocation] = tree["units"]
        """The Terragrunt units, starting with the one that creates the cluster."""

    def get_value(self, *place: str | int) -> Any:
        """Return the value of an argument, or None if it is not set."""
        address = str(place[0])
        value: Any = (
            self.calls[address]["values"]
            if address in self.calls
            else self.instances[address].values
        )
        for key in place[1:]:
            if isinstance(key, int):
                value = value[key]
            else:
                value = value.get(key) if isinstance(value, dict) else None
        return value

    def find_pin(self, *place: str | int) -> Pin | None:
        """Return an argument as a pin, or None if it is not set."""
        value = self.get_value(*place)
        if isinstance(value, UnknownArgument):
            return Pin(place, None, value.depends_on)
        return None if value in (None, "") else Pin(place, str(value))

    def walk(self, *place: str | int) -> Iterator[tuple[Place, Any]]:
        """Yield the place and value of everything inside a resource or argument."""
        value = self.get_value(*place)
        if not isinstance(value, dict | list):
            yield place, value
            return
        keys = value if isinstance(value, dict) else range(len(value))
        for key in keys:
            yield from self.walk(*place, key)

    def ignores_changes(self, pin: Pin) -> bool:
        """Return whether the resource's ``lifecycle`` keeps Terraform from applying a new value."""
        ignored = _IGNORE_CHANGES.search(self.read(self._lines.get(pin.place[:1])))
        names = re.findall(r"[\w.]+", re.sub(r"\[\d+\]", "", ignored[1])) if ignored else ()
        argument = "".join(f"{key}." for key in pin.place[1:] if isinstance(key, str))
        return any(name == "all" or argument.startswith(f"{name}.") for name in names)

    def is_editable(self, pin: Pin) -> bool:
        """Return whether a pin is a literal whose new value Terraform would apply."""
        return self.replace_literal(pin, "") is not None and not self.ignores_changes(pin)

    def replace_literal(self, pin: Pin, text: str | None) -> TextEdit | None:
        """Return the edit of the literal that supplies a pin, or None if there is none."""
        spot = self._lines.get(pin.place)
        if spot is None or pin.text is None or not self.is_in_own_file(spot):
            return None
        if spot.file.endswith(".json"):  # its values have no positions
            data, old = self.files[spot.file].data, json.dumps(pin.text).encode()
            # A diff shows whole lines, so the line must not hold other values, which may be secret.
            own_line = rb'(?m)^\s*"[\w-]+"\s*:\s*%s,?\s*$' % re.escape(old)
            if data.count(old) != 1 or not re.search(own_line, data):
                return None
            spot = SourceRange(spot.file, 1, 1, data.index(old), data.index(old) + len(old))
        source = self.read(spot)
        is_literal = _LITERAL.fullmatch(source) and source.strip('"') == pin.text
        if not is_literal or self._is_in_conditional(spot):
            return None
        return TextEdit(spot, json.dumps(text))

    def _is_in_conditional(self, spot: SourceRange) -> bool:
        """Other environments take the other branch, and other arguments can follow the choice."""
        data = self.files[spot.file].data
        if spot.file.endswith(".json") or b"?" not in data:
            return False
        try:
            return HclSource.at(spot, data).find_conditional() is not None
        except NotEditableError:
            return True

    def find_argument_line(
        self, address: str, name: str
    ) -> tuple[SourceRange, re.Match[str]] | None:
        """Find a one-line argument in a block. The groups are indentation, name and expression."""
        spot = self._lines.get((address,))
        if spot is None or not self.is_in_own_file(spot):
            return None
        source = self.read(spot)
        # The block of a resource in a downloaded module is replaced by that of the module call.
        if source.startswith("module") != (address in self.calls):
            return None
        expression = r"[^\r\n]*[^\s(\[{?:]"  # its last character shows that it does not continue
        found = re.search(
            rf"(?m)^([ \t]*)({name}[ \t]*)=[ \t]*({expression})[ \t]*(?=\r?$)", source
        )
        return found and (spot, found)

    def add_argument(self, address: str, after: str, name: str, expression: str) -> TextEdit | None:
        """Return the edit that adds an argument below the argument ``after``, aligned with it."""
        found = self.find_argument_line(address, after)
        if found is None:
            return None
        spot, line = found
        text = f"\n{line[1]}{f'{name} ':<{len(line[2])}}= {expression}"
        return _edit_block(spot, line.string, (line.end(), line.end()), text)

    def replace_expression(self, address: str, name: str, expression: str) -> TextEdit | None:
        """Return the edit that replaces the expression of a one-line argument."""
        found = self.find_argument_line(address, name)
        return found and _edit_block(found[0], found[1].string, found[1].span(3), expression)

    def create_before_destroy(self, address: str) -> list[TextEdit | None]:
        """Return the edits that turn this setting on. One is None if that is not possible."""
        spot = self._lines.get((address,))
        source = self.read(spot)
        if re.search(r"(?m)^\s*create_before_destroy\s*=\s*true\b", source):
            return []
        if (
            spot is None
            or not self.is_in_own_file(spot)
            or not re.fullmatch(r"(?s)resource.*\n[ \t]*\}", source)
            or re.search("create_before_destroy|prevent_destroy|lifecycle.*\\}", source)
        ):
            return [None]
        if found := re.search(r"(?m)^([ \t]*)lifecycle[ \t]*\{", source):
            text = f"\n{found[1] * 2}create_before_destroy = true"
            return [_edit_block(spot, source, (found.end(), found.end()), text)]
        end = source.rindex("\n") + 1
        text = "\n  lifecycle {\n    create_before_destroy = true\n  }\n"
        return [_edit_block(spot, source, (end, end), text)]

    def apply(self, edits: Iterable[TextEdit | None]) -> Configuration:
        """Return the configuration after the edits. Of two edits of one literal, the last wins."""
        files = dict(self.files)
        unique = {(each.spot.file, each.spot.start): each for each in edits if each is not None}
        for _, edit in sorted(unique.items(), reverse=True):
            file, spot = files[edit.spot.file], edit.spot
            text = edit.text.encode("utf-8", "surrogateescape")
            data = file.data[: spot.start] + text + file.data[spot.end :]
            files[file.name] = replace(file, data=data)
        return self if files == self.files else Configuration(list(files.values()))

    def locate(self, *place: str | int) -> SourceRange | None:
        """Return the position of a block, or of the expression that supplies an argument."""
        return self._lines.get(place)

    def is_in_own_file(self, spot: SourceRange) -> bool:
        """Return whether a position is in one of the user's own files."""
        file = self.files.get(spot.file)
        return file is not None and file.editable and not is_downloaded_file(file.name)

    def read(self, spot: SourceRange | None) -> str:
        """Return the text at a position; "" if there is none."""
        if spot is None or spot.file not in self.files:
            return ""
        return self.files[spot.file].data[spot.start : spot.end].decode("utf-8", "surrogateescape")


def _edit_block(block: SourceRange, source: str, span: tuple[int, int], text: str) -> TextEdit:
    """Return the edit of a range of characters in a block, with the block's line endings."""
    start, end = (block.start + len(source[:i].encode("utf-8", "surrogateescape")) for i in span)
    text = text.replace("\n", "\r\n") if "\r\n" in source else text
    return TextEdit(SourceRange(block.file, block.line, block.column, start, end), text)
