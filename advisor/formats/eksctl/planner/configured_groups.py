"""The node groups of an eksctl config, as the planner of a change compares them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.formats.editing.node_group_replacement import (
    EKSCTL_GROUP_LISTS,
    select_fixed_eksctl_settings,
)
from advisor.formats.eksctl.planner.running_cluster import ConfigFile
from advisor.formats.reader_context import get_nested_list, list_nested_mappings

SIZE_KEYS: Final = ("minSize", "desiredCapacity", "maxSize")
_REVISION: Final = re.compile(r"-[0-9a-f]{5}$")
_ZONE_AND_CAPACITY_TYPE: Final = re.compile(r"(-[a-z]{2}(-gov)?-[a-z]+-\d[a-z])?(-spot)?$")


class Sizes(NamedTuple):
    """The node counts of a group."""

    min: int
    desired: int
    max: int

    def clamp(self, count: int) -> int:
        """Return the count within these bounds that is nearest to ``count``."""
        return max(self.min, min(self.max, count))


@dataclass(frozen=True)
class ConfiguredGroup:
    """One item of ``managedNodeGroups`` or ``nodeGroups``."""

    name: str
    file: ConfigFile
    key: str
    index: int
    settings: Mapping[str, Any]
    sizes: Sizes
    pod_network: Mapping[str, Any]
    """The settings of the cluster that a node reads only when it starts."""
    cluster_tags: Mapping[str, str] = field(default_factory=dict)
    """The design's tags in an export. eksctl gives them to a group only when it creates it."""

    @property
    def is_managed(self) -> bool:
        return self.key == "managedNodeGroups"

    @property
    def fixed_settings(self) -> list[Any]:
        """What only a new node group can change."""
        own = select_fixed_eksctl_settings(self.key, self.settings)
        fixed = [self.key, own, self.pod_network]
        return [*fixed, self.cluster_tags] if self.cluster_tags else fixed

    @property
    def instance_types(self) -> list[str]:
        """Empty if a launch template or an instance selector chooses them."""
        found = (
            self.settings.get("instanceType"),
            *get_nested_list(self.settings, "instanceTypes"),
            *get_nested_list(self.settings, "instancesDistribution", "instanceTypes"),
        )
        return [str(name) for name in found if name]

    def read_mapping(self, key: str) -> dict[str, str]:
        """Return the labels or tags, as the strings that eksctl makes of them."""
        found = self.settings.get(key)
        items = found.items() if isinstance(found, Mapping) else ()
        return {str(name): format_scalar(value) for name, value in items}


def list_configured_groups(
    files: Iterable[ConfigFile], pod_network: Mapping[str, Any], catalog: Catalog
) -> list[ConfiguredGroup]:
    """Return the groups that have a name. eksctl gives the others a random one."""
    return [
        ConfiguredGroup(
            str(group["name"]), file, key, index, group, _read_sizes(group, catalog), pod_network
        )
        for file in files
        for key in EKSCTL_GROUP_LISTS
        for index, group in enumerate(list_nested_mappings(file.config, key))
        if group.get("name")
    ]


def format_scalar(value: Any) -> str:
    """Return a YAML value as the string that eksctl reads."""
    if isinstance(value, bool):
        return str(value).lower()
    return "" if value is None else str(value)


def strip_revision(name: str) -> str:
    """Return the name that a group had before an export replaced it."""
    return _REVISION.sub("", name)


def get_family_name(name: str) -> str:
    """Return the name that the groups of all AZs and capacity types share."""
    return _ZONE_AND_CAPACITY_TYPE.sub("", strip_revision(name))


def _read_sizes(group: Mapping[str, Any], catalog: Catalog) -> Sizes:
    """eksctl derives the missing sizes from the others."""
    given = {key: group[key] for key in SIZE_KEYS if isinstance(group.get(key), int)}
    default = catalog.limit("eksctl.default_group_size").integer
    least = given.get("minSize", given.get("desiredCapacity", default))
    desired = given.get("desiredCapacity", least)
    return Sizes(least, desired, given.get("maxSize", max(desired, 1)))
