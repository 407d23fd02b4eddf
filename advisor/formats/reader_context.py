"""Building blocks shared by all format readers.

``DocumentView`` reads the documents, ``DesignRecorder`` collects design fields and their sources,
and ``ImportContext`` combines the two. Helpers derive valid names and CIDRs from the file.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from ipaddress import IPv4Network, ip_network
from itertools import islice, pairwise
from typing import TYPE_CHECKING, Any, ClassVar, Final, Generic, Protocol, TypeVar

from pydantic import ValidationError

from advisor.errors import DocumentError
from advisor.formats.import_result import ImportedField, Place, ValueOrigin
from advisor.formats.yaml.documents import Tree, get_scalar_source_text, parse_documents
from advisor.model.design import Design
from advisor.model.gaps import Gap
from advisor.model.paths import parse
from advisor.model.vocabulary import VolumeType
from advisor.plan import layout

if TYPE_CHECKING:
    from advisor.catalog import Catalog


# Document access. A value of the wrong type is treated as absent: the checks report it, and a
# reader must not crash on any input.


class DocumentView:
    """A value in a document that records which keys were read. Falsy if unset or ``null``.

    The ``place`` of an absent value is that of its nearest existing parent.
    """

    __slots__ = ("_seen", "place", "value")

    def __init__(self, value: Any, place: Place, seen: set[Place]) -> None:
        self.value = value
        self.place = place
        self._seen = seen

    def __bool__(self) -> bool:
        return self.value is not None

    def get(self, *keys: str) -> DocumentView:
        """Return the value at a path of nested keys."""
        found = self
        for key in keys:
            found = found._child(key)
        return found

    def _child(self, key: str) -> DocumentView:
        if not isinstance(self.value, dict) or key not in self.value:
            return DocumentView(None, self.place, self._seen)
        place = (*self.place, key)
        self._seen.add(place)
        return DocumentView(self.value[key], place, self._seen)

    def items(self) -> Iterator[DocumentView]:
        """Yield the elements of a list."""
        if not isinstance(self.value, list):
            return
        for position, value in enumerate(self.value):
            place = (*self.place, position)
            self._seen.add(place)
            yield DocumentView(value, place, self._seen)

    def named(self, name: str) -> DocumentView:
        """Return the last list element whose ``name`` key matches."""
        elements = self.value if isinstance(self.value, list) else ()
        for position, value in reversed([*enumerate(elements)]):
            if isinstance(value, dict) and value.get("name") == name:
                place = (*self.place, position)
                self._seen |= {place, (*place, "name")}
                return DocumentView(value, place, self._seen)
        return DocumentView(None, self.place, self._seen)

    def non_null_keys(self) -> tuple[str, ...]:
        """Return the keys with non-null values, in file order."""
        found = self.value if isinstance(self.value, dict) else {}
        return tuple(key for key, value in found.items() if value is not None)

    def has(self, *keys: str) -> bool:
        """Return whether a value exists at the key path, without marking it as read."""
        found = self.value
        for key in keys:
            if not isinstance(found, dict):
                return False
            found = found.get(key)
        return found is not None

    def mapping(self) -> bool:
        """Return whether the value is a mapping, even an empty one."""
        return isinstance(self.value, dict)

    def text(self) -> str | None:
        """Return a string, or an unquoted number as written. Return None for other types."""
        if isinstance(self.value, str):
            return self.value
        if isinstance(self.value, int | float) and not isinstance(self.value, bool):
            return get_scalar_source_text(self.value)
        return None

    def word(self) -> str | None:
        """Return a non-empty string, or None."""
        return self.text() or None

    def whole(self) -> int | None:
        """Return an integer, or None for other types."""
        if isinstance(self.value, int) and not isinstance(self.value, bool):
            return int(self.value)
        return None

    def flag(self) -> bool | None:
        """Return a boolean, or None for other types."""
        return self.value if isinstance(self.value, bool) else None

    def texts(self) -> list[str]:
        """Return the non-empty strings of a list."""
        return [text for each in self.items() if (text := each.word()) is not None]

    def text_entries(self) -> dict[str, str]:
        """Return the entries of a mapping whose values are strings."""
        found = {key: self.get(key).text() for key in self.non_null_keys()}
        return {key: text for key, text in found.items() if text is not None}

    def mark_all_read(self) -> None:
        """Mark this value and all nested values as read."""
        _mark_read_recursively(self.value, self.place, self._seen)


def find_unread_values(value: Any, place: Place, seen: set[Place]) -> Iterator[tuple[Place, Any]]:
    """Yield the outermost values below ``place`` that the reader did not read."""
    for key, inner in _children(value):
        at = (*place, key)
        if at not in seen:
            yield at, inner
        else:
            yield from find_unread_values(inner, at, seen)


def _mark_read_recursively(value: Any, place: Place, seen: set[Place]) -> None:
    seen.add(place)
    for key, inner in _children(value):
        _mark_read_recursively(inner, (*place, key), seen)


def _children(value: Any) -> Iterator[tuple[str | int, Any]]:
    if isinstance(value, dict):
        yield from value.items()
    elif isinstance(value, list):
        yield from enumerate(value)


# The design is collected as a plain tree and validated only at the end, so that it may be
# incomplete while the reader runs.

_VOLUME_TYPE_FIELDS: Final = (".root.type", "etcd.volume.type", "storage.volume_type")
_VOLUME_TYPES: Final = tuple(VolumeType)


@dataclass(frozen=True, slots=True)
class SourcedValue:
    """A value for a design field, with its source."""

    value: Any
    how: ValueOrigin
    place: Place | None
    reason: str = ""


class DesignRecorder:
    """Collects design fields by path, with the source of each.

    Using a new element name in a path, as in ``nodes.pools[workers].min``, creates the element.
    """

    def __init__(self) -> None:
        self.tree: dict[str, Any] = {}
        self.readings: list[ImportedField] = []
        self._elements: dict[int, dict[str, Any]] = {}
        """Each list's elements by name, keyed by the list's ``id``."""

    def read(self, path: str, value: Any, place: Place, reason: str = "") -> None:
        """Record a value that the file sets at ``place``."""
        self._record_field(path, ValueOrigin.READ, value, place, reason)

    def infer(self, path: str, value: Any, place: Place | None, reason: str) -> None:
        """Record a value that follows from the setting at ``place``."""
        self._record_field(path, ValueOrigin.INFERRED, value, place, reason)

    def mark_nonuniform(self, path: str) -> None:
        """Record that the one design field or section at ``path`` stands for different values."""
        marked = self.tree.setdefault("origin", {}).setdefault("nonuniform", [])
        if path not in marked:
            marked.append(path)

    def suspect(self, path: str, value: str | int, place: Place | None, reason: str) -> None:
        """Record what the files only suggest, such as software for which they have a permission.

        Findings that depend on it say so and are not errors; see ``advisor.rules.inferences``.
        """
        self._assign(path, value)
        reading = ImportedField(path, ValueOrigin.INFERRED, value, place, reason, is_indirect=True)
        self.readings.append(reading)

    def default(self, path: str, value: Any, reason: str, place: Place | None = None) -> None:
        """Record the tool's default for an unset field.

        ``place`` is the section in which the field would be set.
        """
        self._record_field(path, ValueOrigin.DEFAULTED, value, place, reason)

    def assume(self, path: str, value: Any, reason: str, place: Place | None = None) -> None:
        """Record a placeholder for a value that the file cannot determine. Rules ignore it.

        ``place`` is the unreadable setting, if there is one.
        """
        self._record_field(path, ValueOrigin.ASSUMED, value, place, reason)

    def assume_all(self, path: str, reason: str, place: Place | None = None) -> None:
        """Mark a list field (``network.subnets[].cidr``) or a whole element as assumed."""
        self.readings.append(ImportedField(path, ValueOrigin.ASSUMED, None, place, reason))

    def assume_zone_names(self, zones: Iterable[str]) -> None:
        """Record that the names of these AZs are chosen only at deployment."""
        if names := {*zones, *(get_nested(self.tree, "origin", "assumed_zones") or ())}:
            self._assign("origin.assumed_zones", sorted(names))

    def put(self, path: str, found: SourcedValue, section: Place = (0,)) -> None:
        """Record ``found`` with its source.

        ``section`` is the fallback location for a value that was read but has no location.
        """
        place = found.place or section if found.how is ValueOrigin.READ else found.place
        self._record_field(path, found.how, found.value, place, found.reason)

    def forget(self, path: str) -> None:
        """Remove a field or section outside any list, with its readings, for a better source."""
        *sections, name = path.split(".")
        (get_nested(self.tree, *sections) or {}).pop(name, None)
        self.readings = [
            reading
            for reading in self.readings
            if not f"{reading.path}.".startswith((f"{path}.", f"{path}["))
        ]

    def record_unsupported(self, place: Place, value: Any, reason: str) -> None:
        """Record a setting that has no design field."""
        self.readings.append(ImportedField("", ValueOrigin.NOT_UNDERSTOOD, value, place, reason))

    def add_gap(self, gap: Gap, place: Place | None = None) -> None:
        """Record something that could not be read. ``place`` supplies its file and line."""
        self.readings.append(
            ImportedField("", ValueOrigin.UNREADABLE, gap.subject, place, gap.reason, gap=gap)
        )

    def _record_field(
        self, path: str, how: ValueOrigin, value: Any, place: Place | None, reason: str
    ) -> None:
        if path.endswith(_VOLUME_TYPE_FIELDS) and value not in _VOLUME_TYPES:
            self._note_unknown_volume_type(path, str(value), place)
            return
        self._assign(path, value)
        self.readings.append(ImportedField(path, how, value, place, reason))

    def _note_unknown_volume_type(self, path: str, name: str, place: Place | None) -> None:
        """Keep the name, so that the volume is reported as unpriced rather than as another type."""
        section, _, field = path.rpartition(".")
        reason = "unknown EBS volume type, so the volume is not priced"
        self.infer(f"{section}.unknown_{field}", name[:_LONGEST], place, reason)
        self.assume(path, VolumeType.GP3.value, "placeholder for an unknown volume type", place)

    def _assign(self, path: str, value: Any) -> None:
        steps = parse(path)
        node: Any = self.tree
        for step, following in pairwise(steps):
            if isinstance(node, list):
                node = self._element(node, step)
            else:
                inner: Any = [] if _is_list_element_step(path, following) else {}
                node = node.setdefault(step, inner)
        node[int(steps[-1]) if isinstance(node, list) else steps[-1]] = value

    def _element(self, elements: list[Any], step: str | int) -> Any:
        """Return the element with that index or name, creating it if the name is new."""
        if isinstance(step, int):
            return elements[step]
        named = self._elements.setdefault(id(elements), {})
        if step not in named:
            if len(named) < len(elements):  # the list was assigned with existing elements
                for each in reversed(elements):
                    named[each.get("name")] = each
            if step not in named:
                named[step] = {"name": step}
                elements.append(named[step])
        return named[step]


def _is_list_element_step(path: str, step: str | int) -> bool:
    return isinstance(step, int) or f"[{step}]" in path


# Optional values


class OptionalFileValue(Protocol):
    """A file value that may be absent."""

    place: Place

    def flag(self) -> bool | None:
        """Return a boolean, or None for other types."""
        ...

    def text(self) -> str | None:
        """Return a string, or None for other types."""
        ...


At = TypeVar("At", bound=OptionalFileValue)


class ImportContext(Generic[At]):
    """The state of one import. Each reader subclasses this to add its own documents."""

    __slots__ = ()

    catalog: Catalog
    record: DesignRecorder
    facts: ClassVar[str] = ""
    """The catalog key prefix of the tool's defaults."""

    def fact(self, key: str) -> Any:
        """Return one of the tool's defaults from the catalog."""
        found = self.catalog.limit(f"{self.facts}.{key}")
        return found.integer if isinstance(found.value, int) else found.text

    def choose(
        self,
        path: str,
        at: At,
        value: Any,
        absent: Any,
        reason: str,
        section: At | None = None,
    ) -> None:
        """Record ``value`` as read from ``at``, or the tool's default ``absent`` if it is None.

        The default is reported at ``section`` if given, otherwise at ``at``.
        """
        if value is not None:
            self.record.read(path, value, at.place)
        else:
            self.record.default(path, absent, reason, (section or at).place)

    def flag(self, path: str, at: At, absent: bool, reason: str) -> bool:
        """Record and return a boolean setting, falling back to the tool's default ``absent``."""
        stated = at.flag()
        self.choose(path, at, stated, absent, reason)
        return absent if stated is None else stated


# Names

_NOT_IN_A_NAME: Final = re.compile(r"-*[^a-z0-9-][^a-z0-9]*")
_LONGEST: Final = 63
_LONGEST_NUMBERED: Final = 58
"""The longest name prefix that leaves space for a numeric suffix."""


def list_nested_mappings(section: Any, key: str) -> list[Mapping[str, Any]]:
    """Return the mappings in the list under ``key``, or nothing if there is no such list."""
    items = get_nested(section, key)
    return [each for each in items if isinstance(each, Mapping)] if isinstance(items, list) else []


def slugify_name(text: str) -> str:
    """Convert ``text`` to a valid design name, which is empty if no character is usable."""
    return _NOT_IN_A_NAME.sub("-", text.lower()).strip("-")[:_LONGEST].strip("-")


def reserve_unique_name(wanted: str, taken: set[str]) -> str:
    """Return a unique name based on ``wanted`` and add it to ``taken``.

    A numeric name gets a prefix, because a path would treat it as a list index.
    """
    wanted = f"pool-{wanted}" if wanted.isdecimal() else wanted
    name, number = wanted, 1
    while name in taken:
        number += 1
        name = f"{wanted[:_LONGEST_NUMBERED]}-{number}"
    taken.add(name)
    return name


# CIDRs

_LEAST_BITS: Final = 3
"""Split a VPC into at least eight subnets: public and private in three AZs, plus spares."""
_TRIES: Final = 8
"""How many times to halve the subnets until enough of them avoid the existing CIDRs."""
_LARGEST_VPC: Final = 16
"""The prefix length of the largest VPC CIDR that AWS allows."""


def parse_cidr(at: OptionalFileValue) -> str | None:
    """Parse a CIDR and clear its host bits, as Go does. Return None if it is invalid."""
    text = at.text() or ""
    try:
        return str(ip_network(text, strict=False)) if "/" in text else None
    except ValueError:
        return None


def allocate_placeholder_cidrs(
    record: DesignRecorder, count: int, stated: Sequence[str] = ()
) -> Iterator[str]:
    """Return up to ``count`` equal-sized placeholder CIDRs in the VPC that avoid ``stated``."""
    vpc = ip_network(record.tree["network"]["vpc_cidr"])
    taken = [each for each in map(ip_network, stated) if each.version == vpc.version]
    bits = max(_LEAST_BITS, (max(count, 1) - 1).bit_length())
    free: list[str] = []
    for longer in range(bits, min(bits + _TRIES, vpc.max_prefixlen - vpc.prefixlen + 1)):
        parts = vpc.subnets(prefixlen_diff=longer)
        apart = (str(part) for part in parts if not any(map(part.overlaps, taken)))
        free = list(islice(apart, count))
        if len(free) >= count:
            break
    return iter(free)


def find_enclosing_vpc_cidr(stated: Sequence[str]) -> str | None:
    """Return the /16 that contains all IPv4 CIDRs in ``stated``, or None if there is none."""
    found = [each for each in map(ip_network, stated) if isinstance(each, IPv4Network)]
    if not found or found[0].prefixlen < _LARGEST_VPC:
        return None
    vpc = found[0].supernet(new_prefix=_LARGEST_VPC)
    return str(vpc) if all(each.subnet_of(vpc) for each in found) else None


def matches_default_subnet_layout(
    record: DesignRecorder, subnets: Sequence[dict[str, Any]]
) -> bool:
    """Return whether ``subnets`` equals the layout that an export would generate."""
    try:
        design = Design.model_validate(record.tree)
    except ValidationError:
        return False
    planned = layout.subnets(design)
    ours = [{"zone": e.zone, "role": e.role.value, "cidr": e.cidr} for e in planned]
    return ours == list(subnets)


# Plain trees, and the configuration values embedded in EKS add-ons


def parse_addon_configuration(text: str | None) -> Tree:
    """Parse an add-on's configuration values. Missing or invalid text gives an empty mapping."""
    if not text or not text.strip():
        return {}
    try:
        return parse_documents(text, name="configuration values").documents[0]
    except DocumentError:
        return {}


def get_nested(tree: Any, *keys: str) -> Any:
    """Return the value at a key path in a plain tree, or None."""
    for key in keys:
        tree = tree.get(key) if isinstance(tree, dict) else None
    return tree


def get_nested_list(tree: Any, *keys: str) -> list[Any]:
    """Return the list at a key path in a plain tree, or an empty list."""
    found = get_nested(tree, *keys)
    return found if isinstance(found, list) else []


def read_addon_configuration(addon: DocumentView | None) -> Mapping[str, Any]:
    """Return the parsed ``configurationValues`` of an EKS add-on, if any."""
    return parse_addon_configuration(addon.get("configurationValues").word() if addon else None)
