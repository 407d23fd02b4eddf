"""Support dates and breaking changes for Kubernetes and related tools.

``data/upgrade_breaks.json`` has one row per breaking change. ``seen`` describes how to detect it in
a file or design (see ``advisor.upgrade.evidence``), and ``fix`` describes the configuration change.
A row without ``seen`` is detectable only in a running cluster, with the command in ``ask``.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from enum import StrEnum
from typing import Any, Final, NamedTuple

from advisor.versions import is_minor_in_range, minor_version, parse_major_minor, parse_version

_MIN_DAYS_BETWEEN_RELEASES: Final = 90
"""Kubernetes 1.28 to 1.38 came 112 to 133 days apart. The margin allows for an early release."""


class SupportState(StrEnum):
    """The support status of a version on a given date."""

    STANDARD = "standard"
    EXTENDED = "extended"
    ENDED = "ended"
    UNKNOWN = "unknown"
    """Not in the calendar, without an end date, or not yet available on that day."""


class Release(NamedTuple):
    """A minor version in the support calendar. A date is None if unknown or not applicable.

    The ``*_until`` dates are the last day of support, except for ``eks``, where they are exclusive.
    The extended support fee starts at 00:00 UTC on ``standard_until``, and clusters cannot be
    created from ``extended_until`` (EKS user guide, release calendar and FAQ, read 2026-11-23). For
    ``gke``, the dates are the end of active support and end of life. Upstream components have no
    ``extended_until``.
    """

    component: str
    version: str
    released: date | None
    available_on_eks: date | None
    standard_until: date | None
    extended_until: date | None
    source: str

    def state(self, today: date) -> SupportState:
        """Return the support status on ``today``."""
        available = self.available_on_eks if self.component == "eks" else self.released
        if self.standard_until is None or (available and today < available):
            return SupportState.UNKNOWN
        if self._within(today, self.standard_until):
            return SupportState.STANDARD
        if self.extended_until and self._within(today, self.extended_until):
            return SupportState.EXTENDED
        return SupportState.ENDED

    def _within(self, today: date, end: date) -> bool:
        return today < end or (today == end and self.component != "eks")


class Calendar:
    """The support calendar.

    Components: kubernetes, eks, kops, eksctl, cluster-api, cluster-api-provider-aws, karpenter,
    etcd, containerd, cilium, calico, istio, knative, gke, aks, amazon-linux, aws-app-mesh.
    """

    def __init__(self, releases: Iterable[Release], karpenter_minimum: Mapping[str, str]) -> None:
        """``karpenter_minimum``: the oldest Karpenter per Kubernetes minor."""
        self._releases = {(each.component, each.version): each for each in releases}
        self._karpenter_minimum = karpenter_minimum
        self._versions: dict[str, tuple[str, ...]] = {}

    def release(self, component: str, version: str) -> Release | None:
        """Return the exact release, falling back to its minor version."""
        exact = self._releases.get((component, version.strip().removeprefix("v")))
        return exact or self._releases.get((component, minor_version(version)))

    def versions(self, component: str) -> tuple[str, ...]:
        """Versions of a component in the calendar, oldest first."""
        if component not in self._versions:
            known = (version for name, version in self._releases if name == component)
            self._versions[component] = tuple(sorted(known, key=parse_version))
        return self._versions[component]

    def eks_standard_end(self, version: str) -> date | None:
        """Return the date on which EKS standard support ends and the extended fee starts."""
        release = self.release("eks", version)
        return release.standard_until if release else None

    def eks_extended_end(self, version: str) -> date | None:
        """Return the date on which EKS extended support ends and AWS upgrades the cluster."""
        release = self.release("eks", version)
        return release.extended_until if release else None

    def upstream_eol(self, version: str, component: str = "kubernetes") -> date | None:
        """Last day of upstream support of a Kubernetes minor (or of another component's)."""
        release = self.release(component, version)
        return release.standard_until if release else None

    def older_than_known(self, version: str, component: str = "eks") -> bool:
        """Return whether a version is older than every version in the calendar."""
        known = self.versions(component)
        return bool(known) and parse_version(minor_version(version)) < parse_version(known[0])

    def newer_than_known(self, version: str, component: str = "eks") -> bool:
        """Return whether a version is newer than every version in the calendar."""
        known = self.versions(component)
        return bool(known) and parse_version(minor_version(version)) > parse_version(known[-1])

    def may_exist(self, version: str, today: date) -> bool:
        """Return whether a Kubernetes version can have been released by ``today``.

        Only a version beyond the calendar is ruled out, by the pace of upstream releases.
        """
        if not self.newer_than_known(version, "kubernetes") or self.release("eks", version):
            return True
        newest = self._releases["kubernetes", self.versions("kubernetes")[-1]]
        if newest.released is None:
            return True
        major, minor = parse_major_minor(newest.version)
        interval = timedelta(days=_MIN_DAYS_BETWEEN_RELEASES)
        return parse_major_minor(version) <= (major, minor + (today - newest.released) // interval)

    def karpenter_min(self, kubernetes_version: str) -> str | None:
        """The oldest Karpenter that works with a Kubernetes version; None when not known."""
        return self._karpenter_minimum.get(minor_version(kubernetes_version))

    def support_state(self, version: str, today: date, component: str = "eks") -> SupportState:
        """Return a version's support status on ``today``. See `Release` for date boundaries."""
        release = self.release(component, version)
        return release.state(today) if release else SupportState.UNKNOWN


def parse_releases(document: Mapping[str, Any]) -> list[Release]:
    """The rows of ``data/support_calendar.json``."""
    sources = {name: source["text"] for name, source in document["sources"].items()}
    return [_parse_release(row, sources) for row in document["releases"]]


def _parse_release(row: list[str], sources: Mapping[str, str]) -> Release:
    component, version, released, on_eks, standard_until, extended_until, source = row
    return Release(
        component,
        version,
        released=_parse_optional_date(released),
        available_on_eks=_parse_optional_date(on_eks),
        standard_until=_parse_optional_date(standard_until),
        extended_until=_parse_optional_date(extended_until),
        source=sources[source],
    )


def build_refreshed_eks_release(
    version: str, days: Sequence[str], source: str, known: Release | None
) -> Release:
    """Build a release from the EKS API's availability and end of support dates.

    Empty dates fall back to ``known``.
    """
    came, standard, extended = map(_parse_optional_date, days)
    return Release(
        "eks",
        version,
        released=known.released if known else None,
        available_on_eks=came or (known.available_on_eks if known else None),
        standard_until=standard or (known.standard_until if known else None),
        extended_until=extended or (known.extended_until if known else None),
        source=source,
    )


def _parse_optional_date(text: str) -> date | None:
    return date.fromisoformat(text) if text else None


@dataclass(frozen=True, slots=True)
class UpgradeConfigFix:
    """The configuration change that resolves a breaking change.

    Paths are fields of kops, and start with the document kind:
    ``Cluster.spec.etcdClusters[].version``.
    """

    remove: tuple[str, ...] = ()
    set: Mapping[str, Any] = field(default_factory=dict)
    image: bool = False
    """Whether to switch to the latest AMI that the step's tool release considers stable."""
    since: str = ""
    """The first tool release that supports this fix."""
    until: str = ""
    """The last tool release that can apply this fix, because later ones reject the old setting."""


@dataclass(frozen=True, slots=True, eq=False)
class UpgradeBreakingChange:
    """A breaking change in the upgrade to minor version ``to``, or in every upgrade if empty.

    ``effect`` is refused (the tool rejects it), stops (something stops running), changes or notice.
    ``order`` is when to act: before the step, during it, with the node upgrade, or afterward.
    """

    to: str
    id: str
    tools: str
    """eks, kops, kubeadm (which includes Cluster API without EKS), or both for every cluster."""
    effect: str
    order: str
    what: str
    do: str
    seen: tuple[str, ...]
    ask: str
    fix: UpgradeConfigFix | None
    by_release: bool
    """Whether ``to`` is a kops release instead of a Kubernetes version."""
    source: str

    def applies_to(self, *, managed: bool, kops: bool) -> bool:
        """Return whether the change applies to this kind of cluster."""
        if managed:
            return self.tools in ("both", "eks")
        return self.tools in ("both", "kops" if kops else "kubeadm")

    def drop_kops_fix(self) -> UpgradeBreakingChange:
        """Return the change for another tool, whose files must not get the fields of kops."""
        return replace(self, fix=None) if self.fix and (self.fix.set or self.fix.remove) else self


class KopsRelease(NamedTuple):
    """A kops minor release, with its supported Kubernetes versions and bundled components."""

    kops: str
    patch: str
    minimum: str
    maximum: str
    etcd: str
    """``3.6.11 for 1.34; 3.5.30 below``: by Kubernetes minor, the newest first."""
    cilium: str
    refuses: str
    """A CNI that this release rejects but earlier and later releases accept."""
    demands: str
    source: str

    def supports_kubernetes(self, version: str) -> bool:
        """Return whether this release supports a Kubernetes version."""
        return is_minor_in_range(version, self.minimum, self.maximum)

    def etcd_for(self, version: str) -> str:
        """The etcd release it installs with a Kubernetes minor; empty when not known."""
        for part in self.etcd.split("; "):
            release, _, since = part.partition(" ")
            word, _, minor = since.partition(" ")
            if (
                not since
                or word == "below"
                or parse_major_minor(minor) <= parse_major_minor(version)
            ):
                return release
        return ""


class KopsImage(NamedTuple):
    """An AMI that kops considers stable from release ``since``."""

    name: str
    architecture: str
    image: str
    since: str
    gone: str


class AddonVersion(NamedTuple):
    """The versions of an add-on for one Kubernetes minor; empty where none is published."""

    addon: str
    kubernetes: str
    minimum: str
    recommended: str
    note: str
    source: str


class RemovedApi(NamedTuple):
    """An API kind and version that Kubernetes removes, with its replacement in ``use``.

    The replacement is available from ``use_since``, if known. Both are valid until ``removed``.
    An add-on's API has its release in ``removed_by``, such as ``Karpenter 1.1``, and ``removed`` is
    the first Kubernetes version that no earlier release of the add-on supports.
    """

    version: str
    kind: str
    introduced: str
    removed: str
    use: str
    use_since: str
    mind: str
    source: str
    removed_by: str = ""


class UpgradeCatalog:
    """Upgrade reference data: breaking changes, kops releases, add-ons and removed APIs."""

    def __init__(self, read: Any) -> None:
        """Load the tables with ``read``, which returns a snapshot file by name."""
        self.breaks = tuple(
            _parse_breaking_change(row) for row in _read_table_rows(read, "upgrade_breaks")
        )
        self.kops = tuple(
            KopsRelease(
                row["kops"],
                row["patch"],
                row["kubernetes_min"],
                row["kubernetes_max"],
                row.get("etcd", ""),
                row.get("cilium", ""),
                row.get("refuses", ""),
                row.get("demands", ""),
                row["source"],
            )
            for row in _read_table_rows(read, "kops_releases")
        )
        self.images = tuple(
            KopsImage(
                row["name"], row["architecture"], row["image"], row["from"], row.get("gone", "")
            )
            for row in _read_table_rows(read, "kops_images")
        )
        self._addons = {
            (row["addon"], row["kubernetes"]): AddonVersion(
                row["addon"],
                row["kubernetes"],
                row.get("minimum", ""),
                row.get("recommended", ""),
                row.get("note", ""),
                row["source"],
            )
            for row in _read_table_rows(read, "addon_versions")
        }
        self.removed_apis = tuple(
            RemovedApi(
                row["version"],
                row["kinds"],
                row.get("introduced", ""),
                row["removed"],
                row.get("use", ""),
                row.get("use_since", ""),
                row.get("mind", ""),
                row["source"],
                row.get("removed_by", ""),
            )
            for row in _read_table_rows(read, "removed_apis")
        )
        self._old = {
            (row["version"], row["fact"]): row["value"]
            for row in _read_table_rows(read, "old_releases")
        }

    def addon(self, name: str, kubernetes: str) -> AddonVersion | None:
        """Return an add-on's versions for a Kubernetes minor version, if known."""
        return self._addons.get((name, minor_version(kubernetes)))

    def final_patch_version(self, version: str) -> str:
        """Return the final patch release of an end-of-life minor version, or an empty string."""
        return str(self._old.get((minor_version(version), "patch"), ""))

    def legacy_support_end(self, version: str, fact: str = "until") -> date | None:
        """Return the end of support date of a version that predates the calendar."""
        told = self._old.get((minor_version(version), fact))
        return date.fromisoformat(told) if told else None


def _read_table_rows(read: Any, name: str) -> Iterable[Mapping[str, Any]]:
    rows: Iterable[Mapping[str, Any]] = read(f"{name}.json")["rows"]
    return rows


def _parse_breaking_change(row: Mapping[str, Any]) -> UpgradeBreakingChange:
    fix = row.get("fix")
    return UpgradeBreakingChange(
        row["to"],
        row["id"],
        row["tools"],
        row["effect"],
        row["order"],
        row["what"],
        row["do"],
        tuple(row.get("seen", ())),
        row.get("ask", ""),
        fix and UpgradeConfigFix(**fix | {"remove": tuple(fix.get("remove", ()))}),
        row.get("by_release", False),
        row["source"],
    )
