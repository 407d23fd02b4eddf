"""What every report on several clusters shares: their names, their table and their gaps."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

from advisor.actions.check.cluster import CheckResult
from advisor.actions.loading.cluster import Cluster, UnreadableCluster
from advisor.cost.views import Period
from advisor.inputs import STDIN, ResolvedInput, split_clusters
from advisor.inputs.clusters import match_labels
from advisor.model.design import Design
from advisor.model.gaps import Gap
from advisor.model.imported.assumed_fields import is_assumed, is_stand_in
from advisor.model.text import printable
from advisor.report.layout.lists import format_list
from advisor.report.layout.screen import Cell, Row, Screen, Style
from advisor.report.summary.cluster_heading import get_known_name
from advisor.report.summary.cost import format_cost
from advisor.report.wording.gaps import (
    GapSummary,
    describe_gaps,
    describe_minor_gaps,
    is_major_gap,
    summarize_gaps,
)
from advisor.text import join_first
from advisor.upgrade.deadlines import find_support_dates
from advisor.versions import minor_version

CHECK_COLUMNS: Final = ("Cluster", "Version", "End of support", "Per month", "Errors")
NUMBER_COLUMNS: Final = (3, 4)
_MAX_NAMED_CLUSTERS: Final = 4
_SOON_DAYS: Final = 90


def label_input(resolved: ResolvedInput) -> str:
    """Return what tells a cluster from the others of its input, without reading it."""
    return printable(resolved.short_label or resolved.reference, 200)


def choose_cluster_names(clusters: Sequence[Cluster]) -> dict[Cluster, str]:
    """Name each cluster as its files do, with its deployment where that says more."""
    counts = Counter(map(get_known_name, clusters))
    chosen = {cluster: _choose_name(cluster, counts) for cluster in clusters}
    counts = Counter(chosen.values())
    return {c: name if counts[name] == 1 else label_input(c.input) for c, name in chosen.items()}


def _choose_name(cluster: Cluster, counts: Mapping[str, int]) -> str:
    name, deployment = get_known_name(cluster), label_input(replace(cluster.input, cluster=""))
    if not name:
        return label_input(cluster.input)
    if cluster.address:
        return name if counts[name] == 1 else f"{name} ({deployment})"
    return f"{name} ({deployment})" if counts[name] == 1 and name not in deployment else deployment


def name_input(resolved: ResolvedInput) -> str:
    """Return what a headline calls the folder or file that has several clusters."""
    shared = resolved.repository.common_path if resolved.repository and resolved.parts else ""
    place = str(Path(resolved.reference, shared)) if resolved.is_folder else resolved.name
    return "this folder" if place == "." else printable(place, 300)


def name_clusters(names: Sequence[str], total: int) -> str:
    """Return ``all 3 clusters``, or the first few names."""
    if len(names) == total > 1:
        return "both clusters" if total == 2 else f"all {total} clusters"
    return join_first(names, _MAX_NAMED_CLUSTERS)


def build_check_row(result: CheckResult, name: str) -> Row:
    """Return a cluster's name, Kubernetes version, end of support, cost and number of errors."""
    cluster, errors = result.cluster, len(result.errors)
    design = cluster.design
    is_known = not is_assumed(design.origin.assumed, "kubernetes.version")
    return (
        name,
        printable(minor_version(design.kubernetes.version)) if is_known else "unknown",
        _describe_support(cluster) if is_known else "unknown",
        format_cost([cluster.evaluation.bill], Period.MONTH),
        Cell(str(errors), Style.BAD if errors else Style.PLAIN),
    )


def build_failure_row(name: str) -> Row:
    """Return the row of a cluster that cannot be read."""
    return (name, "", Cell("cannot be read", Style.BAD), "", "")


def describe_possible_duplicates(names: Mapping[Cluster, str]) -> list[str]:
    """Name the files of different tools that may describe one cluster."""
    by_name: dict[str, list[Cluster]] = {}
    for cluster in names:
        if cluster.imported and not is_stand_in(cluster.design, "name"):
            by_name.setdefault(cluster.design.name, []).append(cluster)
    return [
        f'{" and ".join(names[cluster] for cluster in group)} share the name "{name}", so they '
        "may be one cluster. Each is counted."
        for name, group in by_name.items()
        if _may_be_one_cluster([cluster.design for cluster in group])
    ]


def _may_be_one_cluster(designs: Sequence[Design]) -> bool:
    regions = {d.placement.region for d in designs if not is_stand_in(d, "placement.region")}
    return len(regions) <= 1 and len({design.provisioner.tool for design in designs}) > 1


def summarize_unread(
    whole: ResolvedInput,
    names: Mapping[Cluster, str],
    failures: Sequence[UnreadableCluster],
    width: int,
) -> GapSummary:
    """Return the clusters that failed and the major gaps in full, and one line for all others."""
    major = list(map(_describe_failure, failures))
    # A folder that the search skipped may hold another cluster, and so change the total.
    skipped = [gap for gap in whole.gaps if gap.omits_cost or is_major_gap(gap)]
    major += describe_gaps(skipped)
    minor = [gap for gap in whole.gaps if gap not in skipped]
    for owners, gaps in _group_gaps(whole, names).items():
        paragraphs = describe_gaps(filter(is_major_gap, gaps))
        major += (attribute_note(text, owners, len(names)) for text in paragraphs)
        minor += (gap for gap in gaps if not is_major_gap(gap))
    return GapSummary(major, summarize_gaps(minor, width).minor)


def attribute_note(text: str, owners: Sequence[str], total: int) -> str:
    """Put the names of the clusters before a note, unless it concerns all of them."""
    return text if len(owners) == total else f"{name_clusters(owners, total)}: {text}"


def format_unread_details(
    whole: ResolvedInput, clusters: Sequence[Cluster], screen: Screen
) -> list[str]:
    """Explain the gaps of the search and of each cluster that a first screen only names."""
    lines = screen.wrap_each(describe_minor_gaps(whole.gaps), Style.WARNING)
    for owners, gaps in _group_gaps(whole, choose_cluster_names(clusters)).items():
        title = f"In {name_clusters(owners, len(clusters))}:"
        lines += format_list(title, describe_minor_gaps(gaps), screen)
    return lines


def _describe_failure(failure: UnreadableCluster) -> str:
    cause = f"{failure.error.message.rstrip('.')}. {failure.error.hint}"
    return printable(f"Not read: {label_input(failure.input)}. {cause}", 1_000)


def _group_gaps(
    whole: ResolvedInput, names: Mapping[Cluster, str]
) -> dict[tuple[str, ...], list[Gap]]:
    """Return the gaps of the clusters, by the names of the clusters that have them."""
    examples: dict[tuple[Gap, bool], Gap] = {}
    owners: dict[Gap, dict[str, None]] = {}
    for cluster, name in names.items():
        for gap in cluster.gaps:
            if gap not in whole.gaps:
                # Without its location and fields, the same gap of several clusters is listed once.
                unplaced = replace(gap, file="", line=None)
                key = (replace(unplaced, fields=()), is_major_gap(gap))
                owners.setdefault(examples.setdefault(key, unplaced), {})[name] = None
    groups: dict[tuple[str, ...], list[Gap]] = {}
    for gap, group in owners.items():
        groups.setdefault(tuple(group), []).append(gap)
    return groups


def build_selection(
    whole: ResolvedInput, cluster: Cluster, clusters: Sequence[Cluster]
) -> list[str]:
    """Return the shortest arguments that select one cluster; none if stdin was read."""
    if whole.reference == STDIN:  # a pasted command could not read the same input again
        return []
    parts, name = split_clusters(whole), get_known_name(cluster)
    is_unique = sum(other.name == name for other in clusters) == 1
    if not (cluster.address and is_unique) or match_labels(parts, name):
        name = cluster.input.short_label
        if len(match_labels(parts, name)) != 1:
            name = cluster.input.label
    return [whole.reference, "--cluster", name, *cluster.load_arguments]


def _describe_support(cluster: Cluster) -> Cell:
    standard, extended = find_support_dates(cluster.design, cluster.context.catalog)
    today = cluster.context.today
    if standard is None:
        return Cell("unknown")
    if today < standard:
        is_soon = (standard - today).days <= _SOON_DAYS
        return Cell(standard.isoformat(), Style.WARNING if is_soon else Style.PLAIN)
    if extended and today < extended:
        return Cell(f"{extended} extended", Style.WARNING)
    return Cell(f"{extended or standard} passed", Style.BAD)
