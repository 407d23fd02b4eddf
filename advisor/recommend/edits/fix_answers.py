"""Reads the field changes of a fix or a saving as the answers that a user would give."""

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
    """Return the answer that makes ``changes``, with the rest of them; else ``changes`` alone.

    Raises ``DesignError`` if the changes are invalid.
    """
    changed = apply_changes(design, changes)
    changes = name_groups(design, changes)
    count, zones = count_node_zones(changed), list(changed.placement.zones)
    if count != count_node_zones(design) and zones == choose_zones(design, count):
        return [Answer(decisions.ZONE_COUNT, count), changes]
    for answer in _iter_candidates(design, changes):
        with suppress(AdvisorError):  # it needs another of the changes
            patch = decisions.build_answer_patch(answer.decision, answer.value, design, answer.pool)
            unmade = list_open_changes(apply_changes(design, patch), changes)
            if all(map(is_count, unmade)):
                return [answer, changes]
    return [changes]


def _iter_candidates(design: Design, changes: Changes) -> Iterator[Answer]:
    for path, value in changes.items():
        question = decisions.find_decision_by_path(path)
        if question is None or is_count(path) or not (question.pool or is_field(path)):
            continue
        answer = Answer(question, value, str(paths.parse(path)[2]) if question.pool else None)
        is_asked = decisions.applies_to(question, design, answer.pool)
        if is_asked and not answer.holds_in(design) and is_option_possible(question, value, design):
            yield answer


def name_groups(design: Design, changes: Changes) -> Changes:
    """Return ``changes`` with each node group by name, because an answer can reorder them."""
    return {_name_group(design, path): value for path, value in changes.items()}


def _name_group(design: Design, path: str) -> str:
    """A path reads a numeric name as a position."""
    for index, pool in enumerate(design.nodes.pools):
        prefix = f"{NODE_GROUPS}[{index}]."
        if path.startswith(prefix) and not pool.name.isdecimal():
            return f"{NODE_GROUPS}[{pool.name}].{path.removeprefix(prefix)}"
    return path


def list_open_changes(design: Design, changes: Changes) -> Changes:
    """Return the changes that an answer has left to make. Counts follow it, unless they are set."""
    left = {}
    for path, value in changes.items():
        with suppress(NotFoundError):  # the answer has replaced that node group
            follows = is_count(path) and not _has_given_count(design, path)
            if not follows and paths.get_plain(design, path) != value:
                left[path] = value
    return left


def _has_given_count(design: Design, path: str) -> bool:
    group = path.rpartition("].")[0]
    return any(group + suffix in design.origin.given for suffix in _COUNT_SUFFIXES)


def is_count(path: str) -> bool:
    """Return whether ``path`` is the minimum, desired or maximum size of a node group."""
    return path.startswith(NODE_GROUPS) and path.endswith(_COUNT_SUFFIXES)


def sets_only_counts(changes: Changes) -> bool:
    """Return whether ``changes`` do nothing but resize node groups."""
    return bool(changes) and all(map(is_count, changes))


def has_counts(design: Design, counts: Changes, before: Design) -> bool:
    """Return whether ``design`` has gone at least as far from ``before`` as ``counts`` ask."""
    if _list_types(design) != _list_types(before):
        return True  # the design was out of date, and the counts are those of other nodes
    for path, wanted in counts.items():
        old, new = paths.get(before, path), paths.get(design, path)
        if (wanted > old and new < wanted) or (wanted < old and new > wanted):
            return False
    return True


def _list_types(design: Design) -> list[tuple[str, str]]:
    return [(pool.name, pool.instance_types[0]) for pool in design.nodes.pools]
