"""Converts the field changes of a fix or a saving to the answer that a user would give.

A fix then leads to the same design as choosing that option in the wizard.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from advisor import decisions
from advisor.decisions.offers import is_option_possible
from advisor.decisions.questions.zone_count import choose_zones
from advisor.errors import AdvisorError, NotFoundError
from advisor.model import paths
from advisor.model.changes import Changes, apply_changes
from advisor.model.derived_fields import COUNT_FIELDS, NODE_GROUPS, is_field
from advisor.model.design import Design
from advisor.model.queries.node_zones import count_node_zones
from advisor.recommend.answers.applying import Answer

_COUNT_SUFFIXES: Final = tuple(f"].{field}" for field in COUNT_FIELDS)


def convert_to_answers(design: Design, changes: Changes) -> list[Answer | Changes]:
    """Return the steps of an edit that makes ``changes``.

    If one answer makes them, apart from node counts, it is the first step. ``changes`` are always
    the last step, which makes whatever is still missing.

    Raises:
        DesignError: The changes are invalid.
    """
    changed = apply_changes(design, changes)
    changes = name_groups(design, changes)
    zone_count = count_node_zones(changed)
    zones = list(changed.placement.zones)
    if zone_count != count_node_zones(design) and zones == choose_zones(design, zone_count):
        return [Answer(decisions.ZONE_COUNT, zone_count), changes]
    for answer in _iter_possible_answers(design, changes):
        with suppress(AdvisorError):  # the answer is invalid without the other changes
            patch = decisions.build_answer_patch(answer.decision, answer.value, design, answer.pool)
            remaining_changes = list_remaining_changes(apply_changes(design, patch), changes)
            if all(map(is_count, remaining_changes)):
                return [answer, changes]
    return [changes]


def _iter_possible_answers(design: Design, changes: Changes) -> Iterator[Answer]:
    """Yield each change that is a new, possible answer to a question, except node counts."""
    for path, value in changes.items():
        question = decisions.find_decision_by_path(path)
        if question is None or is_count(path) or not (question.pool or is_field(path)):
            continue
        group = None
        if question.pool:
            group = str(paths.parse(path)[2])  # the NAME in nodes.pools[NAME].field
        answer = Answer(question, value, group)
        is_asked = decisions.applies_to(question, design, answer.pool)
        if (
            is_asked
            and not answer.is_set_in(design)
            and is_option_possible(question, value, design)
        ):
            yield answer


def name_groups(design: Design, changes: Changes) -> Changes:
    """Return ``changes`` with names for node group indexes, which an answer can reorder."""
    return {_name_group(design, path): value for path, value in changes.items()}


def _name_group(design: Design, path: str) -> str:
    """Replace the node group's index in ``path`` with its name.

    A name of only digits is not used, because it would be read as an index.
    """
    for index, pool in enumerate(design.nodes.pools):
        prefix = f"{NODE_GROUPS}[{index}]."
        if path.startswith(prefix) and not pool.name.isdecimal():
            return f"{NODE_GROUPS}[{pool.name}].{path.removeprefix(prefix)}"
    return path


def list_remaining_changes(design: Design, changes: Changes) -> Changes:
    """Return those of ``changes`` that ``design`` still lacks after an answer.

    Node counts are left out, because the answer resizes the nodes, unless the user gave the counts.
    """
    remaining = {}
    for path, value in changes.items():
        with suppress(NotFoundError):  # the answer has replaced that node group
            is_derived_count = is_count(path) and not _has_given_count(design, path)
            if not is_derived_count and paths.get_plain(design, path) != value:
                remaining[path] = value
    return remaining


def _has_given_count(design: Design, path: str) -> bool:
    """Return whether the user gave any count of the node group that ``path`` belongs to."""
    group_prefix = path.rpartition("].")[0]
    return any(group_prefix + suffix in design.origin.given for suffix in _COUNT_SUFFIXES)


def is_count(path: str) -> bool:
    """Return whether ``path`` is the minimum, desired or maximum size of a node group."""
    return path.startswith(NODE_GROUPS) and path.endswith(_COUNT_SUFFIXES)


def sets_only_counts(changes: Changes) -> bool:
    """Return whether ``changes`` do nothing but resize node groups."""
    return bool(changes) and all(map(is_count, changes))


def has_counts(design: Design, counts: Changes, before: Design) -> bool:
    """Return whether the node groups grew or shrank from ``before`` as far as ``counts`` ask."""
    if _list_group_types(design) != _list_group_types(before):
        return True  # the counts were meant for other instance types, so they no longer apply
    for path, wanted in counts.items():
        old_count, new_count = paths.get(before, path), paths.get(design, path)
        grew_too_little = wanted > old_count and new_count < wanted
        shrank_too_little = wanted < old_count and new_count > wanted
        if grew_too_little or shrank_too_little:
            return False
    return True


def _list_group_types(design: Design) -> list[tuple[str, str]]:
    """Return the name and the first instance type of each node group."""
    return [(pool.name, pool.instance_types[0]) for pool in design.nodes.pools]
