"""What only the editor of a cluster's files knows about a change."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from advisor.model.changes import Changes


class Timeout(NamedTuple):
    """An operation that takes longer than the tool waits for it."""

    subject: str
    """The node group or resource."""
    minutes: int
    limit_minutes: int


class EditFacts(NamedTuple):
    """Facts about an edit that two designs do not show. The guards turn them into losses."""

    ignored_fields: tuple[str, ...] = ()
    """The design paths whose new value the tool does not apply to a running cluster."""
    replaced_groups: tuple[str, ...] = ()
    """Node groups whose nodes are replaced for a reason that is no design field, such as an AMI."""
    deleted_first: tuple[str, ...] = ()
    """The node groups that the tool deletes before their replacements exist."""
    other_readers: tuple[str, ...] = ()
    """The other resources that change too, because they read an edited value."""
    other_clusters: tuple[str, ...] = ()
    """The other clusters that change too."""
    timeouts: tuple[Timeout, ...] = ()
    renamed_groups: tuple[str, ...] = ()
    """The node groups whose replacements get another name in AWS, but not in the design."""
    groups_with_boot_commands: tuple[str, ...] = ()
    """The node groups that run the user's commands at boot, which no edit adapts."""
    groups_with_default_hop_limit: tuple[str, ...] = ()
    """The managed node groups that leave the IMDS hop limit to EKS, which sets it by AMI type."""
    unwritten_fields: tuple[str, ...] = ()
    """The changed design paths for which the files have no setting."""
    instructions: tuple[tuple[str, str], ...] = ()
    """For some of ``ignored_fields``, the path and what its change takes, in full sentences."""


InspectEdit = Callable[[Changes], EditFacts]
"""Returns the facts of the edit that would write some values, without making it."""


class EditInspector(NamedTuple):
    """Describes the edit that would write some values to a cluster's files."""

    inspect: InspectEdit
    find_other_clusters: Callable[[Changes], tuple[str, ...]]
    """Slow, because it reads each deployment that shares a file before and after the edit."""


def record_ignored_field(path: str, instruction: str) -> EditFacts:
    """Return the facts of a change that the tool ignores or fails on."""
    return EditFacts(ignored_fields=(path,), instructions=((path, instruction),))


def merge_edit_facts(parts: Iterable[EditFacts | None]) -> EditFacts:
    """Return the facts of several edits that are made together."""
    columns: Iterable[tuple[tuple[Any, ...], ...]] = zip(*filter(None, parts), strict=True)
    return EditFacts(
        *(tuple(dict.fromkeys(fact for facts in column for fact in facts)) for column in columns)
    )
