"""Decide whether the file that an export is to replace is one that the design was imported from."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.design_source import (
    DesignSource,
    find_design_source,
)
from advisor.actions.editing.file_edits import save_file_edits
from advisor.actions.editing.saving import save_write_back
from advisor.actions.editing.updated_design import update_design
from advisor.actions.editing.write_back import WriteBack, plan_write_back
from advisor.actions.loading.load import Cluster
from advisor.errors import AdvisorError
from advisor.formats.aws.network_stack_names import NETWORK_STACK_FILE
from advisor.formats.registry import get_reader
from advisor.formats.yaml.documents import parse_documents
from advisor.model import paths
from advisor.model.baseline import record_baseline
from advisor.model.design import is_imported
from advisor.model.text import MAX_FOREIGN_BYTES, printable
from advisor.model.vocabulary import Tool
from advisor.store.boundary import read_inside
from advisor.store.designs import DesignStore, SavedDesignFile


def plan_export_write_back(
    cluster: Cluster, target: str, path: Path, *, tool_version: str = "", overwrite: bool = False
) -> WriteBack | None:
    """Return the edits if ``path`` is one of the cluster's own files; None if it is another file.

    Raises:
        AdvisorError: It is one of them, but the changes cannot be written to it.
    """
    if not path.is_file():
        return None
    if cluster.imported is not None:
        return _keep_loaded_files(cluster, target, path)
    design, saved = cluster.without_manifests.design, cluster.input.saved
    source = find_design_source(
        design, cluster.original_text().text, saved.path if saved else None, cluster.context.store
    )
    if source is None and is_imported(design) and target == Tool.EKSCTL and not overwrite:
        _reject_config_with_network_stack(path)
    if source is None or source.format != target:
        return None
    if (located := _read_own_files(cluster, source, path)) is None:
        return None
    if tool_version:
        design = paths.replace(design, {"provisioner.version": tool_version})
    return plan_write_back(design, *located, overwrite=overwrite, as_export=True)


def _reject_config_with_network_stack(path: Path) -> None:
    """An import of both files keeps no copy of them, so it cannot tell what to edit."""
    if (path.parent / NETWORK_STACK_FILE).is_file():
        raise AdvisorError(
            f"Cannot edit {printable(str(path), 300)} together with {NETWORK_STACK_FILE}.",
            hint="Import that config alone to edit it, or replace it with --overwrite.",
        )


def _keep_loaded_files(cluster: Cluster, target: str, path: Path) -> WriteBack | None:
    """Files that were only just read have no changes, and must not be replaced by an export."""
    files = ClusterFiles.from_cluster(cluster)
    if files.imported is None or files.imported.source != target or not _has_file(files, path):
        return None
    return plan_write_back(record_baseline(files.design), DesignSource(target), files)


def _read_own_files(
    cluster: Cluster, source: DesignSource, path: Path
) -> tuple[DesignSource, ClusterFiles] | None:
    reader = get_reader(source.format)
    if source.location is not None and source.is_located:
        location = Path(source.location.path).resolve()
        if location in (path.resolve(), path.resolve().parent):
            return _read_files_that_include(cluster, source, path)
        is_elsewhere = reader.merges_exports and not path.resolve().is_relative_to(location)
        candidates = [] if is_elsewhere else [source]
    else:
        # The design does not know where its files are, so any that define its cluster are its own.
        is_split = reader.edits_folders and _lacks_documents(path, source.text or "")
        candidates = [source.at(path.parent)] if is_split or not reader.merges_exports else []
        candidates += [source.at(path)] if reader.merges_exports else []
    for candidate in candidates:
        with suppress(AdvisorError):
            if located := _read_files_that_include(cluster, candidate, path):
                return located
    return None


def _read_files_that_include(
    cluster: Cluster, source: DesignSource, path: Path
) -> tuple[DesignSource, ClusterFiles] | None:
    context = cluster.context
    files = source.read_files(
        cluster.design, context.catalog, context.evaluate, cluster.options.environment
    )
    return (source, files) if _has_file(files, path) else None


def _lacks_documents(path: Path, imported_text: str) -> bool:
    """Return whether the file has fewer documents than were imported, as one of a folder does."""
    with suppress(AdvisorError):
        own = parse_documents(read_inside(path, None, MAX_FOREIGN_BYTES), name=str(path))
        return len(own.documents) < len(parse_documents(imported_text, name="the import").documents)
    return False


def _has_file(files: ClusterFiles, path: Path) -> bool:
    return any(Path(file.name).resolve() == path.resolve() for file in files.input.files)


def save_export_write_back(
    cluster: Cluster, write_back: WriteBack, store: DesignStore
) -> list[SavedDesignFile]:
    """Save the edits, and the design with its new base."""
    if cluster.imported is not None:
        return save_file_edits(write_back.edits, store)
    return save_write_back(write_back, update_design(write_back), cluster.input.saved, store).files
