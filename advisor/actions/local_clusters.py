"""Find the clusters in the working directory, for a front end that was given no input."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from advisor.actions.context import Context
from advisor.actions.export_history.record import parse_record
from advisor.actions.loading.cluster import Cluster, UnreadableCluster
from advisor.actions.loading.load import read_each_cluster, switch_to_folder_design
from advisor.errors import AdvisorError
from advisor.formats.deployments import SAMPLE_FOLDERS
from advisor.inputs import InputOptions, LoadedDesign, ResolvedInput, resolve, split_clusters
from advisor.inputs.discovery import NoClusterFilesError
from advisor.model.imported.unknown_inputs import qualify_name

_MAX_CLUSTERS: Final = 50


class LocalCluster(NamedTuple):
    """A cluster that can be opened, or a name with the reason why it cannot."""

    name: str
    source: LoadedDesign | AdvisorError
    place: str = ""
    """What tells it from the others: its path or its environment."""
    is_sample: bool = False
    """Whether it lies in a folder of tests or examples."""
    exported_name: str = ""
    """The cluster name of the design that was exported to its folder, if any."""


def find_local_clusters(context: Context, options: InputOptions) -> list[LocalCluster]:
    """Return the clusters in and below the working directory, sorted by name.

    The home directory and those above it are not searched, because they are not a project.
    """
    try:
        if Path.home().is_relative_to(Path.cwd()):
            return []
        parts = split_clusters(resolve(".", options))
    except (NoClusterFilesError, OSError, RuntimeError):
        return []
    except AdvisorError as error:
        return [LocalCluster("This folder", error)]
    parts = tuple(sorted(parts, key=_is_sample))  # samples must not use up the limit
    clusters = []
    for outcome in read_each_cluster(parts[:_MAX_CLUSTERS], context, options):
        label = outcome.input.short_label if parts[1:] else outcome.input.label
        label = "" if outcome.input.label == "." else label
        is_sample = _is_sample(outcome.input)
        if not isinstance(outcome, UnreadableCluster):
            clusters.append(_describe_cluster(outcome, label, is_sample=is_sample))
        elif label or (outcome.input.repository and outcome.input.repository.deployments):
            clusters.append(LocalCluster(label or "This folder", outcome.error, label, is_sample))
    clusters.sort(key=lambda each: (isinstance(each.source, AdvisorError), each.name, each.place))
    if hidden := len(parts[_MAX_CLUSTERS:]):
        limit = AdvisorError(
            f"Only the first {_MAX_CLUSTERS} clusters are listed.",
            hint="Open another with: k8s-advisor open . --cluster NAME",
        )
        clusters.append(LocalCluster(f"{hidden} more", limit, "", _is_sample(parts[_MAX_CLUSTERS])))
    return clusters


def _describe_cluster(cluster: Cluster, label: str, *, is_sample: bool) -> LocalCluster:
    exported, exported_name = cluster.input.exported, ""
    name = qualify_name(cluster.design, label or cluster.name)
    with suppress(AdvisorError):  # the next export reports a damaged record
        if exported is not None:
            exported_name = parse_record(exported.record.export, exported.path).design.name
    try:
        source = switch_to_folder_design(cluster).as_source()
    except AdvisorError as error:
        return LocalCluster(name, error, label, is_sample, exported_name)
    return LocalCluster(name, source, label, is_sample, exported_name)


def _is_sample(part: ResolvedInput) -> bool:
    path = part.deployment.name.removesuffix(f"@{part.environment}") if part.deployment else ""
    return not SAMPLE_FOLDERS.isdisjoint(Path(path).parts)
