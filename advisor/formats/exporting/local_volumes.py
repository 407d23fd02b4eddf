"""Keeps the steps of a change from erasing the local volumes of all replicas at once."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence
from typing import Final

from advisor.formats.exporting.history import History
from advisor.model.design import Design
from advisor.model.vocabulary import InstanceStore
from advisor.text import pluralize

WITH_VOLUMES: Final = "local volumes"
REPLACED: Final = "replaced local volumes"
SCALED_IN: Final = "scaled-in local volumes"
"""The kinds under which a history lists the design's node groups."""
ERASING_EDIT: Final = "erasing edit"
_SUFFIXES: Final = r"(-[a-z]{2}(-gov)?-[a-z]+-\d[a-z])?(-spot)?(-[0-9a-f]{5})?"
"""The AZ, capacity type and revision that an export adds to the name of a node group."""


def list_groups_with_volumes(design: Design) -> list[str]:
    """Return the node groups whose disks hold local PersistentVolumes."""
    pools = design.nodes.pools
    return [pool.name for pool in pools if pool.instance_store is InstanceStore.VOLUMES]


def select_exported_groups(exported: Iterable[str], groups: Collection[str]) -> list[str]:
    """Return those of a tool's node groups that stand for one of the design's ``groups``."""
    patterns = [re.compile(re.escape(group) + _SUFFIXES) for group in groups]
    return [name for name in exported if any(each.fullmatch(name) for each in patterns)]


def describe_erased_volumes(groups: Sequence[str]) -> list[str]:
    """Return the warning that goes with ERASE_LOCAL_VOLUMES; none without ``groups``."""
    if not groups:
        return []
    names = ", ".join(f'"{name}"' for name in groups)
    warning = (
        "Unless the cluster already has this change, it erases the local volumes of node "
        f"{pluralize('group', len(groups))} {names}. The steps do not wait for the pods to copy "
        "their data, so the data of all replicas can be lost. "
        "To keep it, first add a second node group "
        "and move one replica at a time. While a managed node group is updated in place, a "
        "PodDisruptionBudget that allows one eviction also works: delete the claim of each evicted "
        "pod, so that it copies its data before the next one is evicted."
    )
    return [warning]


def list_erasing_edits(groups: Collection[str], history: History) -> list[str]:
    """Return settings for a receipt, which grow with each edit that erases one of ``groups``."""
    edits = history.list_current(ERASING_EDIT)
    return sorted((*groups, *(edit for edit in edits if edit.rpartition(" ")[0] in groups)))
