"""The rolling updates that the main one would omit, or would run without a pause."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.changes.transition import Transition
from advisor.formats.exporting.cluster_steps.guards import ask_around_erasing
from advisor.formats.exporting.history import History
from advisor.formats.exporting.node_replacement import (
    KEEPS_POD_ADDRESSES,
    changes_pod_addresses,
    mark_pod_addresses,
    track_pod_addresses,
)
from advisor.formats.exporting.shell import format_command
from advisor.formats.kops.planner.commands import KopsCluster
from advisor.formats.kops.planner.state import ClusterState
from advisor.formats.steps.step import Consent, Mode, Once, Prose, Step
from advisor.model.paths import get_plain

_ETCD_MANIFEST_FIELDS: Final = (
    "etcd.version", "etcd.quota_gib", "etcd.election_timeout_ms", "etcd.backup.interval_minutes",
    "etcd.backup.retention_days",
)  # fmt: skip
"""A node's config has only the path of these manifests (1.37: nodemodel/nodeupconfigbuilder.go)."""
_OF_EARLIER_EXPORT: Final = Prose(
    "This change needs no rolling update with --force. Skip it if you ran it for an earlier "
    "export.",
    Consent.PERSON,
)
_WHY_WORKERS: Final = Prose(
    f"{KEEPS_POD_ADDRESSES} If any worker node is older than that change, replace them all:",
    Consent.REVIEW,
)
_WHY_CONTROL_PLANE: Final = Prose(
    "etcd keeps the settings that its node started with. If any control plane node is older than "
    "their change, have kops replace them one at a time:",
    Consent.REVIEW,
)


def roll_one_at_a_time(cluster: KopsCluster, groups: Sequence[str]) -> Iterator[Step]:
    """Yield a step for each group with local volumes.

    They have no receipt, because a new AMI or kops release outdates nodes without any edit.
    """
    for name in groups:
        yield Step(
            f"Replace the nodes of {name}",
            ask_around_erasing(name, [cluster.roll(name)]),
            format_command("kops", "rolling-update", "cluster", "--instance-group", name, "--yes"),
            check=cluster.call_function("has_current_nodes", name),
        )


def force_rolls(state: ClusterState, history: History) -> Iterator[Step]:
    """Yield the steps for the settings in which kops does not see that a node is outdated."""
    design, cluster = state.draft.design, state.cluster
    latest = Transition(history.previous or design, design, state.draft.catalog, is_running=True)
    if track_pod_addresses(design, history):
        why = [] if changes_pod_addresses(latest) else [_OF_EARLIER_EXPORT]
        once = mark_pod_addresses(design)
        yield _force_roll(cluster, "node", "Replace all worker nodes", [*why, _WHY_WORKERS], once)
    if changed := [path for path in _ETCD_MANIFEST_FIELDS if history.track_field(design, path)]:
        why = [_OF_EARLIER_EXPORT] if latest.fields.isdisjoint(changed) else []
        once = Once("etcd", [get_plain(design, path) for path in _ETCD_MANIFEST_FIELDS])
        title = "Replace the control plane nodes"
        # Unlike "control-plane", every release accepts this name of the role.
        yield _force_roll(cluster, "master", title, [*why, _WHY_CONTROL_PLANE], once)


def _force_roll(cluster: KopsCluster, role: str, title: str, why: list[Prose], once: Once) -> Step:
    options = ("--instance-group-roles", role, "--force", "--yes")
    return Step(
        title,
        [*why, cluster.call("rolling-update cluster", *options)],
        format_command("kops", "rolling-update", "cluster", *options),
        mode=Mode.OPTIONAL,
        once=once,
    )
