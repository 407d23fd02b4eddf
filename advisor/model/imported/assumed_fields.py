"""What is known of each field of an imported design. ``knowledge`` gives the answer.

``Origin.assumed`` lists fields and whole sections. Setting a field removes only that field: after
``goals.environment`` is set, the rest of ``goals`` is still assumed. A path into a list
(``nodes.pools[].min``) is resolved for all items once it is set for any one of them.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from enum import StrEnum
from functools import lru_cache
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from advisor.model.sections.ingress_defaults import NEW_INGRESS_DEFAULTS

if TYPE_CHECKING:
    from advisor.model.design import Design, Origin

Steps = tuple[str, ...]

ANY_LIST_ITEM: Final = "[]"
"""The path step that matches every list item."""
_NODE_GROUPS: Final = "nodes.pools"

_FIELDS_MISSING_FROM_OLD_IMPORTS: Final = (
    "identity.creator_admin", "network.flow_logs", "nodes.pools[].auto_repair",
    "nodes.pools[].purchase", "security.runtime_monitoring", "workload.graceful_pods",
    "workload.unprivileged_pods",
)  # fmt: skip
"""Assumed fields that are missing from designs imported by version 0.1.0."""
_OLD_IMPORT_MARKER_FIELD: Final = "workload.graceful_pods"
"""A field that is always saved once set. If it is absent, the design predates these fields."""
_PROTECTION_FIELDS: Final = (
    "load_balancing.access_logs", "load_balancing.deletion_protection", "load_balancing.waf",
    "observability.log_encryption",
)  # fmt: skip
_PROTECTION_MARKER_FIELD: Final = "workload.million_requests_month"
"""No reader sets it, and it came with the protections."""


def add_fields_missing_from_old_imports(
    assumed: Mapping[str, Any], tree: Mapping[str, Any]
) -> Mapping[str, Any]:
    """Return ``assumed`` plus the fields that older imports did not record as assumed."""

    def is_unrecorded(path: str) -> bool:
        is_saved = any(_iter_values_under_path(split_field_path(path), tree))
        return not (is_assumed(assumed, path) or is_saved)

    missing: list[str] = []
    if assumed and is_unrecorded(_OLD_IMPORT_MARKER_FIELD):
        missing += _FIELDS_MISSING_FROM_OLD_IMPORTS
    if assumed and is_unrecorded(_PROTECTION_MARKER_FIELD):
        missing += filter(is_unrecorded, (*_PROTECTION_FIELDS, _PROTECTION_MARKER_FIELD))
    if assumed and not is_assumed(assumed, "load_balancing"):
        missing += filter(is_unrecorded, NEW_INGRESS_DEFAULTS)
    return {**assumed, **dict.fromkeys(missing)} if missing else assumed


@lru_cache(maxsize=10_000)
def split_field_path(path: str) -> Steps:
    """Split ``nodes.pools[web].min`` into ``nodes``, ``pools``, ``[web]`` and ``min``."""
    return tuple(path.replace("[", ".[").split("."))


def join_field_path(steps: Iterable[str]) -> str:
    """Join path steps into a field path."""
    return ".".join(steps).replace(".[", "[")


def is_path_prefix(above: Steps, path: Steps) -> bool:
    """Return whether ``path`` equals ``above`` or is nested in it; ``[]`` matches any item."""
    if len(above) > len(path):
        return False
    # A plain loop is several times faster than all(), and a large cluster has thousands of paths.
    for i, one in enumerate(above):
        other = path[i]
        if one != other and not (ANY_LIST_ITEM in (one, other) and one[0] == other[0]):
            return False
    return bool(above) or not path


class Certainty(StrEnum):
    """How far the value of a field can be trusted, from most to least."""

    KNOWN = "known"
    """The input or the user sets it, or it is the tool's fixed default."""
    NONUNIFORM = "nonuniform"
    """It holds for the first of several resources, and the others differ."""
    INFERRED = "inferred"
    """The input suggests it. A finding that depends on it is at most a warning."""
    ASSUMED = "assumed"
    """The input is silent about it. Rules that need it are not evaluated."""
    UNKNOWN = "unknown"
    """As ``ASSUMED``, but a gap names it, and costs that depend on it are not priced."""


class Knowledge(NamedTuple):
    """What is known of a field."""

    certainty: Certainty
    causes: tuple[str, ...] = ()
    """What an unknown field depends on, or the evidence for an inferred one."""

    @property
    def is_stand_in(self) -> bool:
        """Whether the field's value only fills its place, and must not be shown as a fact."""
        return self.certainty in (Certainty.ASSUMED, Certainty.UNKNOWN)

    def qualify(self, text: str, unknown: str = "unknown") -> str:
        """Return ``text`` as every view shows it: plain, marked, or replaced by ``unknown``."""
        if self.certainty is Certainty.UNKNOWN:
            return unknown
        return mark_assumed(text) if self.is_stand_in else text


def mark_assumed(text: str) -> str:
    """Append ``(assumed)`` to ``text``, within its own parentheses if it ends with some."""
    return f"{text[:-1]}; assumed)" if text.endswith(")") else f"{text} (assumed)"


def knowledge(design: Design, path: str) -> Knowledge:
    """Return what is known of the field at ``path``, from all records of the design's origin."""
    origin = design.origin
    if is_assumed(origin.assumed, path):
        unknown = collect_unknown_fields(origin)
        if path != _NODE_GROUPS:  # there may be more node groups, but those listed are known
            unknown.pop(_NODE_GROUPS, None)
        if (section := find_covering_path(unknown, path)) is None:
            return Knowledge(Certainty.ASSUMED)
        return Knowledge(Certainty.UNKNOWN, unknown[section])
    if inference := origin.inferred.get(path):
        return Knowledge(Certainty.INFERRED, (inference.evidence,))
    is_nonuniform = find_covering_path(origin.nonuniform, path) is not None
    return Knowledge(Certainty.NONUNIFORM if is_nonuniform else Certainty.KNOWN)


def combine_knowledge(design: Design, *paths: str) -> Knowledge:
    """Return what is known of a value that rests on all ``paths``: as much as of the weakest."""
    order = list(Certainty)
    return max(
        (knowledge(design, path) for path in paths),
        key=lambda known: order.index(known.certainty),
        default=Knowledge(Certainty.KNOWN),
    )


def is_stand_in(design: Design, *paths: str) -> bool:
    """Return ``combine_knowledge(design, *paths).is_stand_in``, without looking for the causes."""
    assumed = design.origin.assumed
    return bool(assumed) and any(is_assumed(assumed, path) for path in paths)


def is_zone_name_assumed(design: Design, zone: str) -> bool:
    """Return whether the name of an AZ is a stand-in, even if the AZ itself is certain."""
    return zone in design.origin.assumed_zones or is_stand_in(
        design, "placement.region", "placement.zones"
    )


def is_assumed(assumed: Iterable[str], path: str) -> bool:
    """Return ``knowledge(design, path).is_stand_in``, given ``design.origin.assumed``."""
    return find_covering_path(assumed, path) is not None


def collect_unknown_fields(origin: Origin) -> dict[str, tuple[str, ...]]:
    """Return the unknown fields that the user has not set since the import, with their causes."""
    unread = {path: (f"{gap.subject} (not read)",) for gap in origin.gaps for path in gap.fields}
    unknown = unread | origin.unknown
    return {path: causes for path, causes in unknown.items() if path in origin.assumed}


def find_covering_path(paths: Iterable[str], path: str) -> str | None:
    """Return the first of ``paths`` that equals ``path`` or that it is nested in, or None."""
    return _index_paths(tuple(paths)).find(path)


class _PathIndex:
    """Paths as a tree of their steps, because a large import has thousands and is asked often."""

    def __init__(self, paths: Steps) -> None:
        self._paths = paths
        self._found: dict[str, str | None] = {}
        self._root: dict[str | None, Any] = {}
        """Maps a step to the next level, and None to the position of the path that ends here."""
        for position, path in enumerate(paths):
            level = self._root
            for step in split_field_path(path):
                level = level.setdefault(step, {})
            level.setdefault(None, position)

    def find(self, path: str) -> str | None:
        if path not in self._found:
            self._found[path] = self._search(path)
        return self._found[path]

    def _search(self, path: str) -> str | None:
        levels, positions = [self._root], list[int]()
        for step in split_field_path(path):
            if step == ANY_LIST_ITEM:
                levels = [v for level in levels for k, v in level.items() if k and k[0] == "["]
            else:
                keys = (step, ANY_LIST_ITEM) if step[:1] == "[" else (step,)
                levels = [level[key] for level in levels for key in keys if key in level]
            positions += (level[None] for level in levels if None in level)
        return self._paths[min(positions)] if positions else None


_index_paths: Final = lru_cache(maxsize=32)(_PathIndex)


def remove_answered_fields(
    assumed: Mapping[str, Any], answers: Iterable[str], tree: Mapping[str, Any]
) -> dict[str, Any]:
    """Return what remains of ``assumed`` after the fields ``answers`` are set in ``tree``."""
    if not assumed:
        return {}
    left = dict(assumed)
    for answer in answers:
        given = _replace_indexes_with_names(split_field_path(answer), tree)
        for path in [each for each in left if each.startswith(given[0])]:
            steps = split_field_path(path)
            if is_path_prefix(given, steps):
                # Setting a whole list does not set each field of its items.
                if ANY_LIST_ITEM not in steps[len(given) :]:
                    del left[path]
            elif is_path_prefix(steps, given):
                del left[path]
                for each in _iter_sibling_paths(steps, given, tree):
                    left.setdefault(each, None)
    return left


def _replace_indexes_with_names(steps: Steps, tree: Any) -> Steps:
    """Return ``steps`` with list indexes replaced by item names."""
    found: list[str] = []
    for step in steps:
        if isinstance(tree, list) and step[1:-1].isdecimal() and int(step[1:-1]) < len(tree):
            tree = tree[int(step[1:-1])]
            step = f"[{_get_item_name(tree)}]"
        else:
            tree = tree.get(step) if isinstance(tree, Mapping) else None
        found.append(step)
    return tuple(found)


def _iter_sibling_paths(section: Steps, given: Steps, tree: Any) -> Iterator[str]:
    """Yield the fewest paths that cover every field of ``section`` except ``given``."""
    for step in section:
        tree = tree.get(step) if isinstance(tree, Mapping) else None
    while isinstance(tree, Mapping) and len(section) < len(given):
        own = given[len(section)]
        yield from (join_field_path((*section, each)) for each in tree if each != own)
        section, tree = (*section, own), tree.get(own)


def find_user_set_fields(assumed: Mapping[str, Any], tree: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the assumed fields that the user has since set in the document.

    k8s-advisor does not save defaults, so a saved value comes from the user unless it equals the
    import's placeholder.
    """
    found = (
        each
        for path, placeholder in assumed.items()
        if not _is_unchanged_list(path, placeholder, tree)
        for each in _iter_values_under_path(split_field_path(path), tree)
    )
    return tuple(path for path, value in found if _is_user_value(value, path, assumed.get(path)))


def _is_unchanged_list(path: str, placeholder: Any, tree: Any) -> bool:
    for step in split_field_path(path):
        tree = tree.get(step) if isinstance(tree, Mapping) else None
    return isinstance(tree, list) and tree == placeholder


def _is_user_value(value: Any, path: str, filled_in: Any) -> bool:
    if value is None or value == filled_in:
        return False
    return not (ANY_LIST_ITEM in path and isinstance(filled_in, list) and value in filled_in)


def _iter_values_under_path(
    steps: Steps, node: Any, walked: Steps = ()
) -> Iterator[tuple[str, Any]]:
    """Yield the path and value of each field of ``node`` at or below ``steps``."""
    if steps:
        step, *rest = steps
        if isinstance(node, list):
            inner = [each for each in node if step in (ANY_LIST_ITEM, f"[{_get_item_name(each)}]")]
        else:
            inner = [node[step]] if isinstance(node, Mapping) and step in node else []
        for each in inner:
            yield from _iter_values_under_path(tuple(rest), each, (*walked, step))
    elif isinstance(node, Mapping):
        for key, each in node.items():
            if key != "name" or walked[-1][0] != "[":  # the name only identifies the item
                yield from _iter_values_under_path((), each, (*walked, str(key)))
    else:
        yield join_field_path(walked), node


def iter_matching_fields(tree: Any, steps: Steps) -> Iterator[tuple[dict[str, Any], str]]:
    """Yield the parent mapping and key of each field in ``tree`` that ``steps`` matches.

    A path that ends at a list item matches all of its fields except ``name``.
    """
    if isinstance(tree, list):
        is_any, name = steps[0] == ANY_LIST_ITEM, steps[0][1:-1]
        if steps[0][:1] != "[":
            return
        for each in tree:
            if is_any or (type(each) is dict and each.get("name") == name):
                inner = [steps[1:]] if steps[1:] else [(key,) for key in each if key != "name"]
                for rest in inner:
                    yield from iter_matching_fields(each, rest)
    elif isinstance(tree, dict):
        if steps[1:]:
            yield from iter_matching_fields(tree.get(steps[0]), steps[1:])
        else:
            yield tree, steps[0]


def _get_item_name(element: Any) -> Any:
    return element.get("name") if isinstance(element, Mapping) else None
