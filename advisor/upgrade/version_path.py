"""Compute the upgrade path: one Kubernetes minor version per step, with few tool releases.

A stop is a rolling update without a version change. It installs a prerequisite of the next step.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from advisor.catalog.support import KopsRelease, UpgradeConfigFix
from advisor.errors import AdvisorError
from advisor.versions import minor_version, next_minor_version, parse_major_minor, parse_version

_ETCD_3_6: Final = (3, 6)
_SAFE_BEFORE_3_6: Final = (3, 5, 26)
"""Older versions can resurrect removed members (etcd.io/blog/2025/zombie_members_upgrade)."""


@dataclass(frozen=True, slots=True)
class UpgradeHop:
    """One rolling update: to the next minor version, or a stop whose reason is ``why``.

    ``release`` is None unless the tool release limits the Kubernetes version. ``nodes`` is whether
    the worker nodes are upgraded too.
    """

    start: str
    end: str
    release: KopsRelease | None = None
    why: str = ""
    nodes: bool = True

    @property
    def stop(self) -> bool:
        return self.start == self.end

    @property
    def catches_up(self) -> bool:
        """Whether it rolls only the node groups that are behind. A kops stop rolls every node."""
        return self.stop and self.nodes and self.release is None


@dataclass(frozen=True, slots=True)
class _ComponentVersions:
    """The component versions after a rolling update."""

    minor: str
    etcd: tuple[int, ...]
    cilium: tuple[int, ...] | None
    """None if the cluster uses another CNI."""
    release: KopsRelease | None = None


def plan_kops_hops(
    start: str,
    end: str,
    releases: Sequence[KopsRelease],
    *,
    etcd: str = "",
    network: str = "",
    installed: str = "",
    migrations: Sequence[UpgradeConfigFix] = (),
) -> tuple[UpgradeHop, ...]:
    """Return the rolling updates from ``start`` to ``end``, with the kops release for each.

    ``etcd`` is the pinned etcd version. ``network`` is the CNI; Cilium limits how far kops can
    jump. ``installed`` is the kops release in use, if known. ``migrations`` are the fixes that
    only a range of releases can apply, because later releases reject the old setting.

    Raises:
        AdvisorError: no known kops release can continue the upgrade.
    """
    cilium = network.startswith("cilium")
    oldest = parse_major_minor(installed or start)
    releases = [
        each
        for each in releases
        if each.refuses != network and parse_major_minor(each.kops) >= oldest
    ]
    same = next((each for each in releases if parse_major_minor(each.kops) == oldest), None)
    bundled_cilium = same.cilium if same else ""
    state = _ComponentVersions(
        minor_version(start),
        _parse_range_end(etcd or (same.etcd_for(start) if same else "")),
        _parse_range_end(bundled_cilium) if cilium else None,
    )
    rungs: list[UpgradeHop] = []
    while parse_major_minor(state.minor) < parse_major_minor(end):
        until = min((each.until for each in migrations), key=parse_major_minor, default="")
        release = _choose_kops_release(state, releases, until)
        due = [
            each
            for each in migrations
            if parse_major_minor(each.since) <= parse_major_minor(release.kops)
            and parse_major_minor(each.until) < parse_major_minor(end)
        ]
        migrations = [each for each in migrations if each not in due]
        rung = _plan_next_hop(state, release, until if due else "")
        rungs.append(rung)
        state = _ComponentVersions(
            rung.end,
            _parse_range_end(release.etcd_for(rung.end)) or state.etcd,
            _parse_range_end(release.cilium) or state.cilium if cilium else None,
            release,
        )
    return tuple(rungs)


def _plan_next_hop(state: _ComponentVersions, release: KopsRelease, until: str) -> UpgradeHop:
    """Return the upgrade to the next minor version, or the stop that must precede it.

    ``until`` is set if settings must be migrated now, because releases after it reject them.
    """
    above = next_minor_version(state.minor)
    stop = UpgradeHop(state.minor, state.minor, release)
    if until:
        why = (
            f"kops {next_minor_version(until)} rejects settings that only earlier releases can "
            "migrate. This rolling update changes them."
        )
        return replace(stop, why=why)
    if not release.supports_kubernetes(above):
        cilium = release.cilium
        return replace(
            stop,
            why=(
                f"Cilium must be upgraded one minor version at a time. This rolling update "
                f"installs Cilium {cilium}."
            ),
        )
    coming = _parse_range_end(release.etcd_for(above))
    if coming >= _ETCD_3_6 and state.etcd and state.etcd < _SAFE_BEFORE_3_6:
        has, brings = ".".join(map(str, state.etcd)), release.etcd_for(state.minor)
        why = (
            f"Kubernetes {above} uses etcd {coming[0]}.{coming[1]}, which requires every member "
            f"to run 3.5.26 or later first. This cluster runs etcd {has}; this rolling update "
            f"installs {brings}."
        )
        return replace(stop, why=why)
    return UpgradeHop(state.minor, above, release)


def _choose_kops_release(
    state: _ComponentVersions, releases: Sequence[KopsRelease], until: str
) -> KopsRelease:
    """Keep the current kops release if it supports the next version, else use the newest."""
    above = next_minor_version(state.minor)
    if state.release is not None and state.release.supports_kubernetes(above):
        return state.release
    order = sorted({_parse_range_end(each.cilium) for each in releases} - {()})
    here = order.index(state.cilium) if state.cilium in order else -1
    able = [
        each
        for each in releases
        if each.supports_kubernetes(state.minor)
        and (not until or parse_major_minor(each.kops) <= parse_major_minor(until))
        and (
            state.cilium is None or not each.cilium or _cilium_version_rank(each, order) <= here + 1
        )
        and (
            state.release is None
            or parse_major_minor(each.kops) > parse_major_minor(state.release.kops)
        )
    ]
    if not able:
        raise AdvisorError(
            f"Cannot plan the upgrade: no known kops release can upgrade this cluster from "
            f"Kubernetes {state.minor}.",
            hint="Migrate to a new cluster instead. Use --new-cluster to see the steps.",
        )
    return max(able, key=lambda each: parse_major_minor(each.kops))


def _cilium_version_rank(release: KopsRelease, order: Sequence[tuple[int, ...]]) -> int:
    return order.index(_parse_range_end(release.cilium))


def plan_minor_version_hops(start: str, end: str) -> tuple[UpgradeHop, ...]:
    """Return one step per minor version, for tools that support every version.

    Every step upgrades the nodes too. The EKS user guide requires managed and Fargate nodes to
    match the control plane before its next upgrade, and a file cannot record that nodes are behind.
    """
    rungs: list[UpgradeHop] = []
    minor = minor_version(start)
    while parse_major_minor(minor) < parse_major_minor(end):
        rungs.append(UpgradeHop(minor, next_minor_version(minor)))
        minor = rungs[-1].end
    return tuple(rungs)


def _parse_range_end(version: str) -> tuple[int, ...]:
    """Parse a version into numbers. For a range such as ``1.6 to 1.9``, use its end."""
    return parse_version(version.rpartition(" ")[2])
