"""Read the properties of a resource, and record which of them were read."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Final, Protocol

from advisor.formats.aws.values import (
    NO_VALUE,
    AccountAzList,
    AzIndex,
    ResolvedValue,
    ResourceReference,
    UnknownValue,
    render_with_placeholders,
)
from advisor.formats.import_result import Place
from advisor.formats.yaml.documents import get_scalar_source_text


class ValueResolver(Protocol):
    """Evaluates the expressions of a source whose properties are not yet plain values."""

    def resolve(self, value: Any, place: Place) -> ResolvedValue:
        """Evaluate ``value``, which is located at ``place``."""
        ...


class _LiteralResolver:
    def resolve(self, value: Any, place: Place) -> ResolvedValue:
        return ResolvedValue(value, place)


LITERALS: Final[ValueResolver] = _LiteralResolver()


class PropertyValue:
    """A resolved property value; falsy if the property is missing or ``AWS::NoValue``.

    Like CloudFormation, the accessors accept ``"2"`` as a number and ``"true"`` as a boolean.
    ``place`` is the location to edit to change the value, often a parameter default.
    """

    __slots__ = ("_literal", "_resolver", "_seen", "note", "place", "stated", "value")

    def __init__(
        self, resolved: ResolvedValue, stated: Place, resolver: ValueResolver, seen: set[Place]
    ) -> None:
        self.value = None if resolved.value is NO_VALUE else resolved.value
        self.place = resolved.place
        self.stated = stated
        """The location of the property itself, which findings point to."""
        self.note = resolved.note
        """Where the value came from, if it is not a literal."""
        self._literal = resolved.literal
        self._resolver = resolver
        self._seen = seen

    def __bool__(self) -> bool:
        return self.value is not None

    @classmethod
    def absent(cls, place: Place = ()) -> PropertyValue:
        """Create a node for a missing value at ``place``."""
        return cls(ResolvedValue(None, place), place, LITERALS, set())

    def get(self, *keys: str) -> PropertyValue:
        """Return the nested value at the path ``keys``."""
        value = self
        for key in keys:
            value = value._child(key)
        return value

    def _child(self, key: str) -> PropertyValue:
        if (
            not isinstance(self.value, dict)
            or (key := _match_key_casing(key, self.value)) not in self.value
        ):
            return PropertyValue(
                ResolvedValue(None, self.place), self.stated, self._resolver, self._seen
            )
        return self._resolve_child(key, self.value[key])

    def _resolve_child(self, part: str | int, value: Any) -> PropertyValue:
        at = (*self.place, part) if self._literal else self.place
        if not self._literal:
            return PropertyValue(
                ResolvedValue(*_locate_at_parent(self._resolver.resolve(value, at), self)),
                self.stated,
                self._resolver,
                self._seen,
            )
        self._seen.add(at)
        resolved = self._resolver.resolve(value, at)
        if resolved.place != at or not resolved.literal:
            mark_as_read(value, at, self._seen)
        note = resolved.note or self.note
        return PropertyValue(
            ResolvedValue(resolved.value, resolved.place, note, resolved.literal),
            at,
            self._resolver,
            self._seen,
        )

    def items(self) -> Iterator[PropertyValue]:
        """Yield the elements of a list, skipping ``AWS::NoValue``."""
        if not isinstance(self.value, list):
            return
        for position, value in enumerate(self.value):
            element = self._resolve_child(position, value)
            if element.value is not None:
                if isinstance(element.value, list) and not isinstance(value, list):
                    yield from element.items()  # flatten a list parameter
                else:
                    yield element

    def entries(self) -> Iterator[tuple[str, PropertyValue]]:
        """Yield the keys and values of a mapping, skipping missing values."""
        if not isinstance(self.value, dict):
            return
        for key in self.value:
            child = self._child(key)
            if child:
                yield key, child

    def has(self, *keys: str) -> bool:
        """Whether the path ``keys`` has a value, without marking it as read."""
        value: Any = self.value
        for key in keys:
            if not isinstance(value, dict):
                return False
            value = value.get(_match_key_casing(key, value))
        return value is not None

    def mapping(self) -> bool:
        """Whether the value is a mapping."""
        return isinstance(self.value, dict)

    @property
    def unknown(self) -> UnknownValue | None:
        """The ``UnknownValue`` with its reason, or None for any other value."""
        return self.value if isinstance(self.value, UnknownValue) else None

    @property
    def is_unresolved(self) -> bool:
        """Whether the value is set but unknown until deployment."""
        return isinstance(self.value, UnknownValue | ResourceReference | AzIndex | AccountAzList)

    @property
    def is_set(self) -> bool:
        """Whether there is certainly a value. An unknown value may turn out to be null."""
        return bool(self) and self.unknown is None

    def is_unknown_at(self, *keys: str) -> bool:
        """Whether the value at the path ``keys``, or a section around it, is unknown."""
        return any(self.get(*keys[:length]).is_unresolved for length in range(len(keys) + 1))

    @property
    def reference(self) -> ResourceReference | None:
        """The reference to a resource, or None for any other value."""
        return self.value if isinstance(self.value, ResourceReference) else None

    def text(self) -> str | None:
        """Return a string, number or boolean as it is written, or None for any other value."""
        if isinstance(self.value, str):
            return self.value
        if isinstance(self.value, bool | int | float):
            return get_scalar_source_text(self.value)
        return None

    def nonempty_text(self) -> str | None:
        """Return the value as a non-empty string, or None."""
        return self.text() or None

    def placeholder_text(self) -> str:
        """Return the value as a string, with ``${...}`` for unknown parts."""
        return render_with_placeholders(self.value) or ""

    def integer(self) -> int | None:
        """Return the value as an integer, parsing a string if necessary."""
        if isinstance(self.value, bool):
            return None
        if isinstance(self.value, int):
            return int(self.value)
        text = self.value if isinstance(self.value, str) else ""
        plain = text.strip()
        return int(plain) if plain.lstrip("-").isdecimal() and len(plain) < 10 else None

    def flag(self) -> bool | None:
        """Return the value as a boolean, parsing a string if necessary."""
        if isinstance(self.value, str):
            return {"true": True, "false": False}.get(self.value.lower())
        return self.value if isinstance(self.value, bool) else None

    def texts(self) -> list[str]:
        """Return the strings in a list. A single string counts as a list of one."""
        if isinstance(self.value, str):
            return [self.value] if self.value else []
        return [text for element in self.items() if (text := element.nonempty_text()) is not None]

    def known_texts(self) -> list[str] | None:
        """Return the strings in a list, or None if the list or any element is unknown."""
        return (
            None
            if self.is_unresolved or any(element.is_unresolved for element in self.items())
            else self.texts()
        )

    def references(self) -> list[ResourceReference]:
        """Return the resource references in a list. A single one counts as a list of one."""
        if self.reference is not None:
            return [self.reference]
        return [element.reference for element in self.items() if element.reference is not None]

    def mark_all_read(self) -> None:
        """Mark this value and everything in it as read."""
        mark_as_read(self.value, self.place, self._seen)
        self._seen.add(self.stated)


def _match_key_casing(key: str, mapping: dict[str, Any]) -> str:
    """Return ``key`` as ``mapping`` spells it. Custom resources use camelCase (``subnetIds``)."""
    return key if key in mapping else key[:1].lower() + key[1:]


def _locate_at_parent(
    resolved: ResolvedValue, parent: PropertyValue
) -> tuple[Any, Place, str, bool]:
    """Return the ``ResolvedValue`` fields for part of a computed value, located at its parent."""
    return resolved.value, parent.place, resolved.note or parent.note, False


def mark_as_read(value: Any, place: Place, seen: set[Place]) -> None:
    """Mark ``value`` at ``place`` and everything in it as read."""
    seen.add(place)
    if isinstance(value, dict):
        for key, inner in value.items():
            mark_as_read(inner, (*place, key), seen)
    elif isinstance(value, list):
        for i, inner in enumerate(value):
            mark_as_read(inner, (*place, i), seen)
