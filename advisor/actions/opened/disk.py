"""Notice that the files of a loaded cluster have changed, and read them again."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from advisor.actions.context import Context
from advisor.actions.editing.design_source import shorten_path
from advisor.actions.loading.cluster import Cluster
from advisor.actions.loading.load import load_reference, read_cluster
from advisor.errors import AdvisorError
from advisor.inputs import InputOptions, ResolvedInput, resolve, split_clusters
from advisor.model.gaps import GapKind
from advisor.model.sections.source_location import SourceLocation
from advisor.model.text import printable
from advisor.store.files import is_path

Stamps = tuple[object, ...]


def load_located(location: SourceLocation, context: Context, options: InputOptions) -> Cluster:
    """Load the cluster whose files a design records. Raises ``AdvisorError``."""
    path = shorten_path(location.path)
    options = replace(
        options,
        var_files=tuple(map(shorten_path, location.var_files)),
        workspace=location.workspace,
        cluster=location.cluster,
    )
    cluster = load_reference(path if is_path(path) else f"./{path}", context, options)
    if cluster.locate_source() is None:
        raise AdvisorError(f"Cannot edit {printable(path, 300)} any more.")
    return cluster


def read_again(cluster: Cluster) -> Cluster:
    """Load ``cluster`` as it was first asked for. If no file has changed, return it as it is.

    Raises:
        AdvisorError: The files are missing or invalid, or no longer define the cluster.
    """
    reference, options = _get_request(cluster)
    # A folder stands for other deployments when one cluster is asked for than when all are.
    for one_cluster in (True, False):
        for part in split_clusters(resolve(reference, options, one_cluster=one_cluster)):
            if part.foreign and _identify(part) == _identify(cluster.input):
                if _list_contents(part) == _list_contents(cluster.input):
                    return cluster
                return _require_whole(read_cluster(part, cluster.context, options), cluster)
    raise AdvisorError(
        f'Cannot find cluster "{cluster.name}" in {printable(cluster.input.name, 300)} any more.',
        hint="Restore its files, or open them again.",
    )


def _require_whole(cluster: Cluster, earlier: Cluster) -> Cluster:
    """A reader may skip a broken part of a file, whose settings would then seem to be removed."""
    known = {gap.file for gap in earlier.gaps if gap.kind is GapKind.FILE}
    own = {file.name for file in earlier.input.files} - known
    for gap in cluster.gaps:
        if gap.kind is GapKind.FILE and gap.file in own:
            place = printable(gap.file, 300) + (f", line {gap.line}" if gap.line else "")
            raise AdvisorError(f"Cannot read {place}: {gap.reason}.", hint=gap.remedy)
    return cluster


def list_check_arguments(cluster: Cluster) -> list[str]:
    """Return the arguments with which ``check`` reads the same files, and the same manifests."""
    reference, options = _get_request(cluster)
    words = [reference if not reference.startswith("-") else f"./{reference}"]
    for file in options.var_files:
        words += ["--var-file", file]
    if options.workspace:
        words += ["--workspace", options.workspace]
    if cluster.input.label not in ("", "."):
        words += ["--cluster", cluster.input.label]
    return words


def _get_request(cluster: Cluster) -> tuple[str, InputOptions]:
    searched = cluster.input.repository
    reference = str(searched.tree.top) if searched else cluster.reference
    return reference, replace(cluster.requested or cluster.options, progress=None)


def _identify(resolved: ResolvedInput) -> tuple[Path, str, str]:
    return Path(resolved.name), resolved.environment, resolved.cluster


def _list_contents(resolved: ResolvedInput) -> tuple[object, ...]:
    return resolved.files, resolved.unsplit_files, resolved.manifests and resolved.manifests.digest


def stamp_files(cluster: Cluster, *others: Path) -> Stamps:
    """Return a value that changes with the files. It is cheap enough to take every second."""
    paths = [Path(file["path"]) for file in cluster.files]
    folders = sorted({path.parent for path in paths}) if cluster.input.is_split else []
    return (*map(_stamp_file, (*paths, *others)), *map(_list_folder, folders))


def differs_from_disk(cluster: Cluster) -> bool:
    """Return whether one of the cluster's own files no longer has the bytes that were read."""
    files = cluster.input.unsplit_files or cluster.input.files
    try:
        return any(
            (path := Path(file.name)).stat().st_size != len(file.data)
            or path.read_bytes() != file.data
            for file in files
            if file.editable
        )
    except OSError:
        return True


def _stamp_file(path: Path) -> object:
    try:
        status = path.stat()
    except OSError:
        return None
    return status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns


def _list_folder(folder: Path) -> object:
    """The folder's own time would change with each swap file of an editor."""
    try:
        return {path.name for path in folder.iterdir() if not path.name.startswith(".")}
    except OSError:
        return None
