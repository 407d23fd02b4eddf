"""Carry the difference between two readings of a file over to the user's copy of its design."""

from __future__ import annotations

from typing import Any, Final

from pydantic import ValidationError

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed, iter_matching_fields, split_field_path

_ABSENT: Final = object()


def merge_designs(base: Design, edited: Design, own: Design) -> Design:
    """Return ``own`` with every value in which ``edited`` differs from ``base``.

    ``own`` thereby keeps what no file states, such as goals, waivers and answered questions.
    If the two sets of changes contradict each other, the edit wins.
    """
    if own == base:
        return edited
    trees = [design.model_dump(mode="json") for design in (base, edited, own)]
    _revert_replaced_placeholders(*trees)
    try:
        return Design.model_validate(_merge_values(*trees))
    except ValidationError:
        return edited


def _revert_replaced_placeholders(base: Any, edited: Any, own: Any) -> None:
    """An import derives its assumed workload from the nodes. That must not replace loaded pods."""
    old, new, still_assumed = (tree["origin"]["assumed"] for tree in (base, edited, own))
    for path in old.keys() & new.keys():
        if old[path] != new[path] and not is_assumed(still_assumed, path):
            new[path] = old[path]
            fields = (iter_matching_fields(tree, split_field_path(path)) for tree in (base, edited))
            for (source, key), (target, _) in zip(*fields, strict=False):
                target[key] = source[key]


def _merge_values(base: Any, edited: Any, own: Any) -> Any:
    if edited == base:
        return own
    if all(isinstance(value, dict) for value in (base, edited, own)):
        merged = {
            key: _merge_values(*(tree.get(key, _ABSENT) for tree in (base, edited, own)))
            for key in {**edited, **own}
        }
        return {key: value for key, value in merged.items() if value is not _ABSENT}
    if own != base and all(map(_is_named_list, (base, edited, own))):
        return _merge_named_items(base, edited, own)
    return edited


def _is_named_list(value: Any) -> bool:
    return isinstance(value, list) and all(
        isinstance(item, dict) and "name" in item for item in value
    )


def _merge_named_items(base: list[Any], edited: list[Any], own: list[Any]) -> list[Any]:
    base_items, own_items = ({item["name"]: item for item in items} for items in (base, own))
    edited_names = {item["name"] for item in edited}
    merged = []
    for position, item in enumerate(edited):
        name = item["name"]
        if name not in base_items and len(base) == len(edited):
            former = base[position]["name"]  # a replaced node group is renamed where it stands
            name = name if former in edited_names else former
        is_shared = name in base_items and name in own_items
        merged.append(_merge_values(base_items[name], item, own_items[name]) if is_shared else item)
    known = edited_names | set(base_items)
    return merged + [item for item in own if item["name"] not in known]
