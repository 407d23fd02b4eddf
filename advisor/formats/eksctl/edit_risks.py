"""Describe what an edited eksctl config leaves to the user when it replaces a node group."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Final

from advisor.formats.reader_context import list_nested_mappings
from advisor.model.text import printable

_GROUP_LISTS: Final = ("managedNodeGroups", "nodeGroups")
_BOOTSTRAP_FIELDS: Final = ("preBootstrapCommands", "overrideBootstrapCommand")


def describe_config_risks(before: Any, after: Any) -> Iterator[str]:
    """Yield the risks of one edited ClusterConfig."""
    for key in _GROUP_LISTS:
        old_groups, new_groups = list_nested_mappings(before, key), list_nested_mappings(after, key)
        if len(old_groups) != len(new_groups):
            continue  # a renamed group is recognized by its position
        for old, new in zip(old_groups, new_groups, strict=True):
            name = printable(str(new.get("name")))
            scripts = " and ".join(each for each in _BOOTSTRAP_FIELDS if new.get(each))
            if scripts and old.get("amiFamily") != new.get("amiFamily"):
                yield f'Adapt {scripts} of node group "{name}" to the new AMI family.'


def find_groups_with_boot_commands(config: Any) -> Iterator[str]:
    """Yield the names of the node groups that have bootstrap commands."""
    for key in _GROUP_LISTS:
        for group in list_nested_mappings(config, key):
            if any(map(group.get, _BOOTSTRAP_FIELDS)):
                yield str(group.get("name"))
