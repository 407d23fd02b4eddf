"""Describe the effects on a running cluster that the diff of an edited file does not show."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Any

from advisor.formats.base import ManifestFormat
from advisor.formats.editing.node_group_replacement import NodeGroupReplacement
from advisor.formats.reader_context import slugify_name
from advisor.formats.registry import bundled_formats
from advisor.formats.yaml.documents import Tree, parse_documents


def list_edit_risks(source: str, before: str, after: str) -> tuple[str, ...]:
    """Return what to know before applying the edited text ``after`` of a ``source`` file."""
    if before == after:
        return ()
    return tuple(describe_edit_risks(source, _parse(before), _parse(after)))


def describe_edit_risks(
    source: str,
    before: Sequence[Any],
    after: Sequence[Any],
    *,
    overrides_parameters: bool = False,
) -> Iterator[str]:
    """Yield the risks of edited documents.

    Set ``overrides_parameters`` if the printed commands pass the changed stack parameters.
    """
    if found := _find_format(source):
        yield from found.describe_edit_risks(
            before, after, overrides_parameters=overrides_parameters
        )


def list_cluster_replacement_causes(source: str, before: str, after: str) -> list[str]:
    """Return the edited properties for which the tool would delete and recreate the cluster."""
    found = _find_format(source)
    return found.list_cluster_replacement_causes(before, after) if found and before != after else []


def find_node_group_replacements(
    source: str, before: Sequence[Mapping[str, Any]], after: Sequence[Mapping[str, Any]]
) -> list[NodeGroupReplacement]:
    """Return the node groups whose changes from ``before`` to ``after`` require a replacement."""
    found = _find_format(source)
    old, new = list(map(dict, before)), list(map(dict, after))
    return found.find_node_group_replacements(old, new) if found else []


def list_groups_with_boot_commands(source: str, text: str) -> tuple[str, ...]:
    """Return the node groups that run the user's commands at boot, named as in a design."""
    found = _find_format(source)
    names = found.list_groups_with_boot_commands(_parse(text)) if found else []
    return tuple(map(slugify_name, names))


def _find_format(source: str) -> ManifestFormat | None:
    found = bundled_formats().get(source)
    return found if isinstance(found, ManifestFormat) else None


@lru_cache(maxsize=2)  # the text before and after one edit, which callers only read
def _parse(text: str) -> Sequence[Tree]:
    return parse_documents(text, name="the file").documents
