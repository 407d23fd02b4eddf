"""Withdraws the changes of an answer from a design that may have been edited since."""

from __future__ import annotations

from typing import Any, NamedTuple

from pydantic import ValidationError

from advisor.model.design import Design

Tree = Any
"""A design, or a part of one, as plain JSON values."""


class Withdrawal(NamedTuple):
    """How to return to an earlier answer: every difference from ``after`` back to ``before``."""

    answer: Any
    before: Design
    after: Design

    def apply(self, design: Design, on_edit: Design | None = None) -> Design | None:
        """Return ``design`` without the answer's changes, or None if that is not a valid design.

        A field that was edited since keeps its value, or takes that of ``on_edit``.
        """
        if design == self.after:
            return self.before
        trees = (design, self.after, self.before, on_edit or design)
        try:
            return Design.model_validate(_merge(*(tree.model_dump(mode="json") for tree in trees)))
        except ValidationError:
            return None


def _merge(now: Tree, after: Tree, before: Tree, on_edit: Tree) -> Tree:
    """Merge three ways. None stands for a key or a named item that is absent."""
    if now == after:
        return before
    trees = (now, after, before, on_edit)
    if all(isinstance(tree, dict) for tree in trees):
        return _merge_mappings(*trees)
    if all(map(_is_named_list, trees)):
        by_name = ({item["name"]: item for item in tree} for tree in trees)
        return list(_merge_mappings(*by_name).values())
    return on_edit


def _merge_mappings(
    now: dict[str, Tree], after: dict[str, Tree], before: dict[str, Tree], on_edit: dict[str, Tree]
) -> dict[str, Tree]:
    merged = {}
    for key in {**before, **now}:
        value = _merge(now.get(key), after.get(key), before.get(key), on_edit.get(key))
        if value is not None or (key in before and key in now):
            merged[key] = value
    return merged


def _is_named_list(tree: Tree) -> bool:
    return isinstance(tree, list) and all(isinstance(i, dict) and "name" in i for i in tree)
