"""Load clusters from design files, saved designs, presets and the files of other tools."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from dataclasses import replace
from io import BytesIO
from pathlib import Path
from typing import TYPE_CHECKING

from advisor.actions.context import Context, StrPath, path_list
from advisor.actions.input_spec import spell_errors
from advisor.actions.loading.cluster import Cluster, UnreadableCluster
from advisor.actions.loading.design_input import read_design_input
from advisor.actions.loading.region import place_in_region
from advisor.errors import (
    AdvisorError,
    DocumentError,
    NotFoundError,
)
from advisor.inputs import STDIN, InputOptions, ResolvedInput, resolve, split_clusters
from advisor.inputs.clusters import match_clusters
from advisor.inputs.resolver import find_exported_folder
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.design_gaps import add_gaps
from advisor.model.shell import quote_shell_word
from advisor.model.text import printable
from advisor.store.files import is_path

if TYPE_CHECKING:
    from advisor.actions.loading.folder_design import FolderDesign
    from advisor.actions.loading.manifests import Manifests
    from advisor.formats.import_result import ImportResult
    from advisor.inputs.exported_folder import ExportedFolder


class MultipleClustersError(DocumentError):
    """The input defines several clusters, listed in ``clusters``, but one is required."""

    def __init__(self, name: str, clusters: Sequence[str]) -> None:
        labels = _shorten_labels(clusters)
        listed = printable(", ".join(labels), 2_000)
        super().__init__(
            f"{printable(name, 300)} defines {len(clusters)} clusters: {listed}.",
            hint=f"Select one with --cluster {quote_shell_word(labels[0])}",
        )
        self.clusters = tuple(clusters)


def _shorten_labels(labels: Sequence[str]) -> Sequence[str]:
    """Drop the EKS module's resource from each address, if the module alone selects the cluster."""
    short = [label.removesuffix(".aws_eks_cluster.this[0]") for label in labels]
    is_ambiguous = any(sum(label.startswith(f"{s}.") for label in labels) > 1 for s in short)
    return labels if is_ambiguous else short


def load(
    source: StrPath | Design,
    context: Context | None = None,
    *,
    var_files: Sequence[StrPath] = (),
    cluster: str | None = None,
    root: StrPath | None = None,
    workspace: str | None = None,
    manifests: Sequence[StrPath] = (),
    region: str | None = None,
) -> Cluster:
    """Load one cluster.

    Args:
        source: A file, a directory, a preset name or a ``Design``. If the context has a home
            directory, also the name of a saved design.
        context: Prices, rules and date (default: ``Context.create()``).
        var_files: Terraform variable files. Later files override earlier ones.
        cluster: The name or Terraform address of the cluster, if the source defines several.
        root: Resolve relative paths from this directory, and read no input outside it.
        workspace: The value of ``terraform.workspace``. By default, the selected workspace.
        manifests: Files or directories with the pods and other Kubernetes objects of the cluster.
        region: The AWS Region in which to price the cluster. By default, the one that it sets.

    Raises:
        MultipleClustersError: The source defines several clusters and none was selected.
        AdvisorError: The source does not exist or is invalid.
    """
    reference, options = _input_arguments(source, var_files, cluster, root, workspace, region)
    with spell_errors():
        loaded = load_reference(reference, context or Context.create(), options)
        return add_named_manifests([loaded], path_list(manifests))[0]


def load_all(
    source: StrPath | Design,
    context: Context | None = None,
    *,
    var_files: Sequence[StrPath] = (),
    root: StrPath | None = None,
    workspace: str | None = None,
    cluster: str | None = None,
    manifests: Sequence[StrPath] = (),
    region: str | None = None,
) -> list[Cluster]:
    """Load every cluster that ``source`` defines, or every one that matches ``cluster``.

    The arguments are those of ``load``.
    """
    reference, options = _input_arguments(source, var_files, cluster, root, workspace, region)
    with spell_errors():
        clusters = load_matching(reference, context or Context.create(), options)
        return add_named_manifests(clusters, path_list(manifests))


def load_matching(reference: str, context: Context, options: InputOptions) -> list[Cluster]:
    """Load the clusters of an input that match ``options.cluster``; all of them without one."""
    return read_clusters(_resolve_input(reference, context, options), context, options)


def load_reference(
    reference: str, context: Context, options: InputOptions, *, for_writing: bool = False
) -> Cluster:
    """Load one cluster, with the input options that only front ends need, such as stdin.

    ``for_writing`` rejects a name that is both a path and a saved design.
    """
    resolved = _resolve_input(
        reference, context, options, for_writing=for_writing, one_cluster=True
    )
    parts = split_clusters(resolved)
    if len(parts) > 1:
        raise MultipleClustersError(resolved.name, [part.label for part in parts])
    return read_cluster(parts[0], context, options)


def load_design_or_files(
    reference: str, context: Context, options: InputOptions, *, for_writing: bool = False
) -> Cluster:
    """Like ``load_reference``, but an exported folder stands for its design."""
    store = context.store if options.root is None else None
    if not (options.var_files or options.workspace or options.format or options.cluster):
        # Its other files are not read, because a merge may have left them invalid.
        exported = find_exported_folder(reference, options, store)
        if cluster := _load_folder_design(exported, reference, context, options):
            return cluster
    return switch_to_folder_design(
        load_reference(reference, context, options, for_writing=for_writing)
    )


def switch_to_folder_design(cluster: Cluster) -> Cluster:
    """Return the design of the exported folder that ``cluster`` was found in, or else itself."""
    own, options = cluster.without_manifests, cluster.options
    if own.input.repository is None or options.var_files or options.workspace:
        return cluster
    design = _load_folder_design(own.input.exported, cluster.reference, cluster.context, options)
    return add_manifests(design, cluster.manifests) if design else cluster


def _load_folder_design(
    exported: ExportedFolder | None, reference: str, context: Context, options: InputOptions
) -> Cluster | None:
    if exported is None:
        return None
    from advisor.actions.loading.folder_design import read_folder_design  # only exports need it

    folder = read_folder_design(exported)
    return read_cluster(folder.as_input(reference), context, options) if folder else None


def load_for_comparison(
    references: Sequence[str], context: Context, options: InputOptions, selected: Sequence[str] = ()
) -> list[Cluster]:
    """Load the clusters of several inputs, in order.

    An input that defines several clusters contributes those ``selected`` by name or address, or
    all of them if nothing is selected. An input with one cluster always contributes it.
    """
    clusters: list[Cluster] = []
    unmatched = list(selected)
    for reference in references:
        parts = split_clusters(_resolve_input(reference, context, options))
        matches = {name: match_clusters(parts, name) for name in selected}
        unmatched = [name for name in unmatched if not matches[name]]
        chosen = [part for matching in matches.values() for part in matching]
        loaded = [read_cluster(part, context, options) for part in chosen or parts]
        if selected and not chosen and len(parts) > 1:
            raise _build_unknown_cluster_error(selected[0], loaded)
        clusters += loaded
    if unmatched:
        raise _build_unknown_cluster_error(unmatched[0], clusters)
    return clusters


def load_one_per_input(
    references: Sequence[str], context: Context, options: InputOptions, selected: Sequence[str] = ()
) -> list[Cluster]:
    """Load one cluster from each input, as ``load_reference`` does.

    An input with one cluster always contributes it. If an input matches several of the ``selected``
    names, they are assigned to the inputs in order.
    """
    clusters, unmatched = [], list(selected)
    options = replace(options, clusters=tuple(selected))
    for position, reference in enumerate(references):
        resolved = _resolve_input(reference, context, options, one_cluster=True)
        parts: Sequence[ResolvedInput] = split_clusters(resolved)
        matches = {name: matching for name in selected if (matching := match_clusters(parts, name))}
        unmatched = [name for name in unmatched if name not in matches]
        if len(selected) == len(references) and selected[position] in matches:
            parts = matches[selected[position]]
        elif matches:
            parts = [part for matching in matches.values() for part in matching]
        if len(parts) > 1:
            raise MultipleClustersError(resolved.name, [part.label for part in parts])
        clusters.append(read_cluster(parts[0], context, options))
    if unmatched:
        raise _build_unknown_cluster_error(unmatched[0], clusters)
    return clusters


def read_each_cluster(
    parts: Sequence[ResolvedInput], context: Context, options: InputOptions
) -> Iterator[Cluster | UnreadableCluster]:
    """Parse each cluster, so that one that is invalid does not hide the others."""
    report = options.progress if options.progress and len(parts) > 1 else lambda _: None
    for number, part in enumerate(parts, 1):
        report(f"Reading cluster {number} of {len(parts)}: {part.label}")
        try:
            yield read_cluster(part, context, options)
        except AdvisorError as error:
            yield UnreadableCluster(part, error)
    report("")


def read_clusters(
    resolved: ResolvedInput, context: Context, options: InputOptions
) -> list[Cluster]:
    """Parse every cluster of an input. Those that are invalid become gaps of the others."""
    from advisor.formats.deployments import describe_unreadable

    outcomes = list(read_each_cluster(split_clusters(resolved), context, options))
    failures = [outcome for outcome in outcomes if isinstance(outcome, UnreadableCluster)]
    if len(failures) == len(outcomes):
        raise failures[0].error
    gaps = [describe_unreadable(failure.input.title, failure.error) for failure in failures]
    clusters = (outcome for outcome in outcomes if isinstance(outcome, Cluster))
    return [replace(cluster, design=add_gaps(cluster.design, gaps)) for cluster in clusters]


def read_cluster(resolved: ResolvedInput, context: Context, options: InputOptions) -> Cluster:
    """Parse a resolved input that defines one cluster, with the objects that belong to it."""
    version, imported = context.tool_version, None
    if resolved.foreign:
        imported = resolved.read(context.catalog, release=version or "")
        design = imported.design
        if version is not None:
            _supported_release(imported.source, version)
    else:
        design = read_design_input(resolved, context)
        if version is not None:
            release = _supported_release(design.provisioner.tool.value, version)
            design = paths.replace(design, {"provisioner.version": release})
    design, applied = add_gaps(design, resolved.gaps), resolved.apply_to(options)
    cluster = Cluster(design, context, resolved, applied, imported, requested=options)
    return _complete_cluster(cluster, None)


def replace_files(cluster: Cluster, edited: ResolvedInput, imported: ImportResult) -> Cluster:
    """Return ``cluster`` as it would be loaded from ``edited``, whose reading is ``imported``."""
    own = replace(
        cluster.without_manifests,
        design=add_gaps(imported.design, edited.gaps),
        context=cluster.context,
        input=edited,
        imported=imported,
    )
    return _complete_cluster(own, cluster.manifests)


def add_manifests(
    cluster: Cluster, manifests: Manifests | None, *, for_sizing: bool = False
) -> Cluster:
    """Return ``cluster`` with the workload of the manifests that a user named with ``--load``.

    Their NodePools replace those that were found with the cluster's files. ``for_sizing`` assumes
    requests for pods that have none.
    """
    if manifests is None:
        return cluster
    return _complete_cluster(cluster.without_manifests, manifests, for_sizing=for_sizing)


def add_named_manifests(
    clusters: Sequence[Cluster],
    names: Sequence[str],
    *,
    for_sizing: bool = False,
    needs_objects: bool = True,
) -> list[Cluster]:
    """Read manifests within the root of the clusters, and add them to each."""
    if not (names and clusters):
        return list(clusters)
    from advisor.actions.loading.manifests import read_manifests  # slow to import

    manifests = read_manifests(names, root=clusters[0].options.root, needs_objects=needs_objects)
    return [add_manifests(cluster, manifests, for_sizing=for_sizing) for cluster in clusters]


def _complete_cluster(
    own: Cluster, manifests: Manifests | None, *, for_sizing: bool = False
) -> Cluster:
    """Add what is not in the cluster's own files: a Region, objects, and a folder's design."""
    if folder := own.folder_design:
        return _complete_exported_cluster(own, folder, manifests, for_sizing=for_sizing)
    return _add_region_and_objects(own, manifests, for_sizing=for_sizing)


def _complete_exported_cluster(
    own: Cluster, folder: FolderDesign, manifests: Manifests | None, *, for_sizing: bool
) -> Cluster:
    from advisor.actions.loading.exported_files import (
        FilesReading,
        complete_from_design,
        join_with_design,
        omit_handled_findings,
        omit_reformatted_files,
    )

    def read_generated(path: Path) -> Design:
        return load_reference(str(path), own.context, InputOptions()).design

    cluster = _add_region_and_objects(own, manifests, for_sizing=for_sizing)
    folder = omit_reformatted_files(folder, own.context.catalog)
    edits = list(folder.describe_hand_edits())
    if own.imported is not None:
        try:
            read = _combine_with_manifests(own, None)
            objects = [file["path"] for file in read.objects.list_files()] if read.objects else []
            reading = FilesReading(read.design, own.input, objects, own.context.catalog)
            design, fields = complete_from_design(reading, folder, read_generated)
        except (AdvisorError, OSError):
            edits.append("The design in the folder is not used, because it cannot be exported.")
        else:
            edits = list(folder.describe_hand_edits(fields))
            bare = replace(own, design=design, imported=None)
            stated = _add_region_and_objects(bare, manifests, for_sizing=for_sizing)
            imported = omit_handled_findings(cluster.imported or own.imported, folder)
            before_pools = stated.objects.joined.design if stated.objects else stated.design
            attached = cluster.objects and join_with_design(cluster.objects, before_pools)
            cluster = replace(cluster, design=stated.design, imported=imported, objects=attached)
    pending = tuple(folder.describe_pending_changes())
    noted = replace(cluster.input, warnings=(*cluster.warnings, *edits, *pending))
    return replace(cluster, input=noted, original=own, pending_export=pending)


def _add_region_and_objects(
    own: Cluster, manifests: Manifests | None, *, for_sizing: bool
) -> Cluster:
    cluster = own
    design, notes = place_in_region(own.design, own.options, own.context.catalog)
    if design is not own.design:
        noted = replace(own.input, warnings=(*own.warnings, *notes))
        cluster = replace(own, design=design, input=noted)
    cluster = _combine_with_manifests(cluster, manifests, for_sizing=for_sizing)
    return own if cluster is own else replace(cluster, original=own)


def _combine_with_manifests(
    cluster: Cluster, manifests: Manifests | None, *, for_sizing: bool = False
) -> Cluster:
    has_found_objects = cluster.input.manifests or cluster.input.install_script
    if not (manifests or has_found_objects or (cluster.imported and cluster.imported.objects)):
        return cluster
    from advisor.actions.loading.manifests import ClusterFiles, attach_objects  # slow to import

    own = ClusterFiles(cluster.design, cluster.input, cluster.imported)
    attached = attach_objects(own, manifests, cluster.context.catalog, for_sizing=for_sizing)
    if attached is None:
        return cluster
    design, objects = attached
    pool_files = (file["path"] for file in objects.list_files() if file["role"] == "node-pools")
    return replace(
        cluster,
        design=design,
        imported=cluster.imported and objects.omit_answered_findings(cluster.imported),
        manifests=manifests,
        node_pool_files=tuple(pool_files),
        objects=objects,
    )


def _input_arguments(
    source: StrPath | Design,
    var_files: Sequence[StrPath],
    cluster: str | None,
    root: StrPath | None,
    workspace: str | None,
    region: str | None,
) -> tuple[str, InputOptions]:
    stream = None
    if isinstance(source, Design):
        from advisor.model.documents.document import write_design

        reference, stream = STDIN, BytesIO(write_design(source).encode())
    else:
        reference = os.fspath(source)
        if not isinstance(source, str) and not is_path(reference):
            reference = f"./{reference}"  # a Path never means a preset or a saved design
    return reference, InputOptions(
        var_files=path_list(var_files),
        cluster=cluster or "",
        root=None if root is None else Path(root),
        stdin=stream,
        workspace=workspace or "",
        region=region or "",
    )


def _resolve_input(
    reference: str,
    context: Context,
    options: InputOptions,
    *,
    for_writing: bool = False,
    one_cluster: bool = False,
) -> ResolvedInput:
    store = context.store if options.root is None else None  # saved designs are outside the root
    return resolve(
        reference, options, store=store, for_writing=for_writing, one_cluster=one_cluster
    )


def _build_unknown_cluster_error(name: str, clusters: Sequence[Cluster]) -> NotFoundError:
    known = printable(", ".join(each.input.label or each.name for each in clusters), 2_000)
    return NotFoundError(f'Cannot find cluster "{printable(name)}".', hint=f"Clusters: {known}.")


def _supported_release(tool: str, version: str) -> str:
    from advisor.actions.tool_versions import (
        resolve_supported_release,  # imports the tool's exporter
    )

    return resolve_supported_release(tool, version)
