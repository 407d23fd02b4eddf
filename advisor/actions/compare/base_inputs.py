"""Decide which variables files and manifests the base of a comparison gets."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from advisor.actions.loading.cluster import Cluster
from advisor.actions.loading.manifests import Manifests, read_manifests
from advisor.formats.input_files import InputFile, Role
from advisor.inputs import STDIN, InputOptions
from advisor.inputs.access import DiskAccess
from advisor.inputs.git.path_states import PathStates
from advisor.inputs.git.revision import make_absolute
from advisor.inputs.git.revision_folder import RevisionFolder
from advisor.inputs.manifest_files import list_manifest_paths
from advisor.inputs.walk import walk_folder
from advisor.text import join_first


class BaseManifests(NamedTuple):
    """The manifests of ``--load`` at the base."""

    manifests: Manifests | None
    compared: tuple[Path, ...] = ()
    """The files and folders of which each version has its own."""
    shared: tuple[str, ...] = ()
    """Those that both versions take from the work tree."""


def list_shared_variables(current: Sequence[Cluster], states: PathStates) -> set[Path]:
    """Return the untracked variables files, which hold local values rather than a change."""
    # The file of a new environment is an addition, even before `git add`.
    deployments = (c.input.deployment for c in current if c.input.environment)
    added = {make_absolute(name) for d in deployments if d for name in d.var_files}
    paths = (make_absolute(f.name) for f in _iter_disk_files(current) if f.role is Role.VARIABLES)
    return {path for path in paths if states.is_untracked(path) and path not in added}


def describe_shared_files(
    current: Sequence[Cluster], states: PathStates, shared: Collection[Path], others: Sequence[str]
) -> list[str]:
    """Return warnings that name the inputs without an earlier version, including ``others``."""
    files = list(_iter_disk_files(current))
    plans = {file.name for file in files if file.role is Role.PLAN}
    objects = (f["path"] for c in current if c.objects for f in c.objects.list_files())
    names, warnings = [], []
    for name in dict.fromkeys((*(file.name for file in files), *objects)):
        path = make_absolute(name)
        is_unversioned = path.is_file() and states.is_unversioned(path)
        if name in plans and path not in shared and (is_unversioned or states.is_untracked(path)):
            if len(files) > 1:
                warnings.append(
                    f"{name} is not in git, so only the current version uses this plan."
                )
        elif is_unversioned or path in shared:
            names.append(name)
    if names := list(dict.fromkeys((*others, *names))):
        warnings.append(f"Not in git, so used for both versions: {join_first(names, 3)}.")
    return warnings


def locate_var_file(name: str, target: Path, folder: RevisionFolder, options: InputOptions) -> str:
    """Return the path of the base's copy of a variables file; empty if the base has none."""
    if name in options.streams:
        return name
    module = target if folder.mirror(target).is_dir() else target.parent
    candidates = (make_absolute(name), make_absolute(str(module / name)))
    path = next(filter(folder.contains, candidates), None)
    return str(folder.mirror(path)) if path else ""


def read_base_manifests(current: Manifests | None, folder: RevisionFolder) -> BaseManifests:
    """Read the earlier version of the manifests that git tracks, with the others as they are."""
    if current is None:
        return BaseManifests(None)
    paths = {name: make_absolute(name) for name in current.names}
    if STDIN in paths or not all(path.is_file() or path.is_dir() for path in paths.values()):
        return BaseManifests(current, shared=current.names)  # A pipe can be read only once.
    known = (*folder.states.blobs, *folder.states.indexed)
    tracked = [path for path in paths.values() if any(p.is_relative_to(path) for p in known)]
    shared = tuple(name for name, path in paths.items() if path not in tracked)
    if not tracked:
        return BaseManifests(current, shared=shared)
    copies = [_extract_manifests(path, folder) for path in filter(folder.contains, tracked)]
    names = (*copies, *shared)
    # The change may be the one that corrects a syntax error.
    manifests = read_manifests(names, needs_objects=False, is_strict=False) if names else None
    return BaseManifests(manifests, tuple(tracked), shared)


def _extract_manifests(path: Path, folder: RevisionFolder) -> str:
    mirrored = folder.mirror(path)
    folder.extract(mirrored)
    if mirrored.is_dir():
        tree = walk_folder(mirrored, DiskAccess(folder.root, folder.extract), is_exhaustive=True)
        for file in list_manifest_paths(tree):
            folder.extract(file)
    return str(mirrored)


def _iter_disk_files(clusters: Sequence[Cluster]) -> Iterator[InputFile]:
    generated = (Role.ENVIRONMENT, Role.CONTEXT, Role.WORKSPACE)
    files = (file for cluster in clusters for file in cluster.input.files)
    return (file for file in files if not file.is_stream and file.role not in generated)
