"""Read a config that only adds node groups together with the config of its cluster.

``eksctl create nodegroup -f`` takes a ClusterConfig that names an existing cluster. Alone, such a
file cannot be told from a minimal cluster, so it counts as a part only beside a fuller config.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import PurePath
from typing import Any, Final

from advisor.errors import AdvisorError
from advisor.formats.import_result import Place
from advisor.formats.input_files import InputFile
from advisor.formats.reader_context import get_nested, list_nested_mappings
from advisor.formats.yaml.documents import ParsedDocuments, Tree, parse_documents

GROUP_LISTS: Final = ("managedNodeGroups", "nodeGroups")
_KEYS_OF_A_PART: Final = frozenset({"apiVersion", "kind", "metadata", *GROUP_LISTS})


def find_node_group_files(files: Sequence[InputFile]) -> dict[str, list[InputFile]]:
    """Return the files that add node groups to another, by the name of that file."""
    configs = dict(_iter_configs(files))
    names = {file: _list_group_names(config) for file, config in configs.items()}
    parts: dict[str, list[InputFile]] = {}
    for file, config in configs.items():
        owners = [
            owner
            for owner, cluster in configs.items()
            if adds_node_groups(config, cluster)
            and PurePath(file.name).is_relative_to(PurePath(owner.name).parent)
        ]
        # A file that repeats a node group is another version of it, and no addition.
        if len(owners) == 1 and names[file].isdisjoint(names[owners[0]]):
            names[owners[0]] |= names[file]
            parts.setdefault(owners[0].name, []).append(file)
    return parts


def adds_node_groups(config: Mapping[str, Any], cluster: Mapping[str, Any]) -> bool:
    """Return whether ``config`` has only node groups, and ``cluster`` defines their cluster."""
    if not (config.keys() <= _KEYS_OF_A_PART and _list_group_names(config)):
        return False
    own, other = (
        [get_nested(each, "metadata", key) for key in ("name", "region", "version")]
        for each in (config, cluster)
    )
    is_same_cluster = all(own[:2]) and own[:2] == other[:2] and own[2] in (None, other[2])
    return is_same_cluster and not cluster.keys() <= _KEYS_OF_A_PART


@dataclass(frozen=True)
class JoinedConfig:
    """A cluster's config with the node groups of its other files appended."""

    config: Tree
    main: int
    """The number of the document that defines the cluster."""
    _group_places: dict[Place, Place]

    @classmethod
    def from_files(cls, parsed: ParsedDocuments) -> JoinedConfig | None:
        """Return None unless each document is a file, and all but one only add node groups."""
        documents = parsed.documents
        files = {parsed.where((number,)).file for number in range(len(documents))}
        full = [n for n, config in enumerate(documents) if not config.keys() <= _KEYS_OF_A_PART]
        if len(full) != 1 or not 1 < len(documents) == len(files):
            return None
        main, config, places = full[0], dict(documents[full[0]]), dict[Place, Place]()
        for number, part in enumerate(documents):
            if number == main:
                continue
            for key in GROUP_LISTS:
                for index, group in enumerate(_get_list(part, key)):
                    places[0, key, len(_get_list(config, key))] = (number, key, index)
                    config[key] = [*_get_list(config, key), group]
        return cls(config, main, places)

    def restore_place(self, place: Place) -> Place:
        """Return where a place of ``config`` is in the files."""
        if group := self._group_places.get(place[:3]):
            return (*group, *place[3:])
        return (self.main, *place[1:]) if place else place

    def is_added(self, place: Place) -> bool:
        """Return whether a place of ``config`` is in a node group of another file."""
        return place[:3] in self._group_places


def _iter_configs(files: Sequence[InputFile]) -> Iterator[tuple[InputFile, Tree]]:
    if len(files) <= 1:
        return
    for file in files:
        with suppress(AdvisorError):  # reading the file reports the error
            documents = parse_documents(file.data, name=file.name).documents
            if len(documents) == 1:
                yield file, documents[0]


def _get_list(config: Tree, key: str) -> list[Any]:
    value = config.get(key)
    return value if isinstance(value, list) else []


def _list_group_names(config: Mapping[str, Any]) -> set[str]:
    groups = (group for key in GROUP_LISTS for group in list_nested_mappings(config, key))
    return {str(group.get("name")) for group in groups}
