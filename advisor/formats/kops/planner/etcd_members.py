"""Keep a running etcd member when its AZ gains a second one.

An export numbers the members of an AZ only if it has several. With a new name, kops would give the
first one an empty volume and another instance group.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from advisor.formats.exporting.history import NODE_GROUP, History
from advisor.formats.kops.specs import find_cluster_spec, index_instance_groups
from advisor.formats.reader_context import get_nested, list_nested_mappings
from advisor.formats.steps.step import Consent, Notice, Prose
from advisor.formats.yaml.merge import DocumentEdit, EditOperation

_FIRST: Final = "-1"


def keep_member_names(
    documents: Sequence[Mapping[str, Any]], history: History
) -> Iterator[DocumentEdit]:
    """Yield the edits that give members and their groups the names of the latest export."""
    latest = {entry.name for entry in history.list_latest(NODE_GROUP)}
    kept = {new: old for new, old in _map_first_members(documents).items() if old in latest}
    for number, document in enumerate(documents):
        if group := kept.get(get_nested(document, "metadata", "name")):
            yield DocumentEdit(EditOperation.SET, (number, "metadata", "name"), group)
        for place, member in _list_members(document.get("spec")):
            if group := kept.get(member.get("instanceGroup", "")):
                name = member["name"].removesuffix(_FIRST)
                yield DocumentEdit(EditOperation.SET, (number, *place, "name"), name)
                yield DocumentEdit(EditOperation.SET, (number, *place, "instanceGroup"), group)


def warn_of_renamed_members(
    documents: Sequence[Mapping[str, Any]], history: History
) -> Iterator[Notice]:
    """Earlier releases renamed them, and the cluster may not have that export yet."""
    names = _map_first_members(documents).values()
    if renamed := [name for name in names if history.was_exported(NODE_GROUP, name)]:
        text = (
            f"Stop if the cluster still has any of these instance groups: {', '.join(renamed)}. "
            "These steps replace their etcd members together, which can end the quorum. Restore "
            "the folder to the export that is deployed, and make the edit again."
        )
        yield Notice(Prose(text, Consent.PERSON))


def _map_first_members(documents: Sequence[Mapping[str, Any]]) -> dict[str, str]:
    """Return the unused name without a number, for the group of each first member of an AZ."""
    groups = index_instance_groups(documents)
    names = {}
    for _, member in _list_members(find_cluster_spec(documents)):
        group = str(member.get("instanceGroup"))
        if group.endswith(_FIRST) and group.removesuffix(_FIRST) not in groups:
            names[group] = group.removesuffix(_FIRST)
    return names


def _list_members(spec: Any) -> Iterator[tuple[tuple[str | int, ...], Mapping[str, Any]]]:
    for cluster_index, cluster in enumerate(list_nested_mappings(spec, "etcdClusters")):
        for index, member in enumerate(list_nested_mappings(cluster, "etcdMembers")):
            yield ("spec", "etcdClusters", cluster_index, "etcdMembers", index), member
