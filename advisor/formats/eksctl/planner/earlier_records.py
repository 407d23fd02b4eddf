"""Read the node groups in the record of a release that replaced them for any new setting.

Its digests include the settings that now change in place, and omit the pod network. Without this
translation, the next export would rename every group.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from advisor.catalog import Catalog
from advisor.errors import ExportError
from advisor.formats.eksctl.cluster import build_cluster_config
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.extra_files import build_auto_mode_node_group_config
from advisor.formats.eksctl.planner.configured_groups import SIZE_KEYS, ConfiguredGroup
from advisor.formats.eksctl.planner.node_group_updates import SIZES
from advisor.formats.eksctl.planner.node_groups import NodeGroupPlanner
from advisor.formats.eksctl.planner.node_platforms import POD_NETWORK
from advisor.formats.eksctl.planner.running_cluster import ConfigFile, RunningCluster
from advisor.formats.eksctl.planner.state import ClusterState
from advisor.formats.exporting.comments import strip_comments
from advisor.formats.exporting.history import NODE_GROUP, History, HistoryEntry, build_name_pattern
from advisor.model.design import Design

_SIZE_KINDS: Final = ("node count", "node limit")


def translate_record(history: History, state: ClusterState) -> None:
    """Bring ``history`` to today's form, if such a release wrote it. ``state`` is the new one."""
    if history.previous is None or history.was_exported(*POD_NETWORK):
        return
    try:
        earlier = _rebuild_state(history.previous, state)
        # An imported config can have CNI settings that its design lacks.
        if earlier.pod_network == _rebuild_state(state.draft.design, state).pod_network:
            earlier = earlier._replace(pod_network=state.pod_network)
    except ExportError:  # that release accepted a design that this one rejects
        earlier = state
    translated = History()
    translated.track(*POD_NETWORK, earlier.pod_network)
    history.replace_earlier(translated.entries)
    unchanged = state._replace(pod_network=earlier.pod_network)
    candidates = [*earlier.groups, *unchanged.groups]
    _translate_node_groups(history, state.cluster, candidates, state.draft.catalog)


def _rebuild_state(design: Design, state: ClusterState) -> ClusterState:
    draft = EksctlExportContext(design, state.draft.catalog, state.draft.eksctl)
    configs = (build_cluster_config(draft), *build_auto_mode_node_group_config(draft))
    return ClusterState.from_export(draft, [ConfigFile("", strip_comments(c)) for c in configs])


def _translate_node_groups(
    history: History,
    cluster: RunningCluster,
    candidates: Iterable[ConfiguredGroup],
    catalog: Catalog,
) -> None:
    """Give each recorded group the entries of the first candidate that has its digest."""
    remaining = history.list_latest(NODE_GROUP)
    for group in candidates:
        if entry := next((each for each in remaining if _is_recorded(group, each, history)), None):
            remaining.remove(entry)
            deployed, translated = replace(group, name=entry.name), History()
            NodeGroupPlanner(cluster, [deployed], translated, catalog)
            pending = {NODE_GROUP: entry.has_changed, SIZES: _was_resized(deployed, history)}
            history.replace_earlier(
                each._replace(has_changed=pending.get(each.kind, False))
                for each in translated.entries
            )


def _is_recorded(group: ConfiguredGroup, entry: HistoryEntry, history: History) -> bool:
    settings = {k: v for k, v in group.settings.items() if k not in ("name", *SIZE_KEYS)}
    has_digest = history.is_as_latest(NODE_GROUP, entry.name, [group.key, settings])
    return has_digest and bool(re.fullmatch(build_name_pattern(group.name), entry.name))


def _was_resized(group: ConfiguredGroup, history: History) -> bool:
    """Return whether the running group may have other sizes than ``group``."""
    least, desired, most = map(group.settings.get, SIZE_KEYS)
    return any(
        not history.is_as_latest(kind, group.name, sizes)
        or any(each.has_changed for each in history.list_latest(kind) if each.name == group.name)
        for kind, sizes in zip(_SIZE_KINDS, ([least, desired], most), strict=True)
    )
