"""Find every deployment in and below a folder, and name what could not be read."""

from __future__ import annotations

import os
import posixpath
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import islice
from pathlib import Path
from typing import Final

from advisor.errors import AdvisorError
from advisor.formats import registry
from advisor.formats.deployments import Deployment, FolderTree, SearchScope, describe_unreadable
from advisor.formats.importing.terraform_detection import SUFFIXES, TERRAGRUNT_FILE
from advisor.formats.input_files import FileSet
from advisor.formats.terraform.discovery.root_modules import find_outside_values, find_root_modules
from advisor.formats.unsupported_tools import find_unsupported_projects
from advisor.inputs.access import DiskAccess
from advisor.inputs.cluster_files import find_cluster_files
from advisor.inputs.discovery import MANIFEST_SUFFIXES
from advisor.inputs.exported_folder import list_dropped_files
from advisor.inputs.git.submodules import find_empty_submodules
from advisor.inputs.options import InputOptions
from advisor.inputs.walk import walk_folder
from advisor.model.gaps import Gap, GapKind
from advisor.model.shell import quote_shell_word
from advisor.store.boundary import is_inside
from advisor.store.output_folder import RECORD
from advisor.text import format_remainder

DeploymentSource = Callable[[SearchScope], Iterable[Deployment | Gap]]


@dataclass(frozen=True, eq=False)
class Repository:
    """What the search of a folder found."""

    tree: FolderTree
    deployments: tuple[Deployment, ...]
    """The deployments that define a cluster, in path order."""
    other_roots: tuple[Deployment, ...]
    """The root modules without a cluster, such as those for the network or for Helm releases."""
    gaps: tuple[Gap, ...]
    """What may define a cluster but was not read."""
    fragments: tuple[Deployment, ...] = ()
    """The searched folder's own files of the tools that define no cluster in it."""
    dropped_files: tuple[Path, ...] = ()
    """What earlier exports have left behind. The search skips it, unless a cluster is named."""

    @cached_property
    def common_path(self) -> str:
        """The start that the names of all deployments share: a folder, or their one root module."""
        paths = {d.name.removesuffix(d.environment).removesuffix("@") for d in self.deployments}
        if len(paths) == 1 and all(deployment.environment for deployment in self.deployments):
            return paths.pop()
        return posixpath.commonpath([posixpath.dirname(path) for path in paths]) if paths else ""


def search_repository(folder: Path, access: DiskAccess, options: InputOptions) -> Repository:
    """Search ``folder``. A project that cannot be read becomes a gap and hides no other."""
    report = options.progress or (lambda _: None)
    tree = walk_folder(folder, access, progress=report)
    dropped = () if options.cluster_names else tuple(_find_dropped_files(tree, access))
    repository = _search_tree(_create_scope(_omit_files(tree, dropped), access, options))
    # Links out of the repository are followed only as the files of the folder that the user named.
    is_project = all(deployment.folder == tree.top for deployment in repository.deployments)
    if is_project and (links := _list_skipped_links(tree, access)):
        names = tuple(sorted((*tree.top_files, *(link.name for link in links))))
        tree = replace(tree, folders={**tree.folders, tree.top: names})
        repository = _search_tree(_create_scope(_omit_files(tree, dropped), access, options, links))
    report("")
    return replace(repository, dropped_files=dropped)


def _find_dropped_files(tree: FolderTree, access: DiskAccess) -> Iterator[Path]:
    """Yield the files of exported folders that their last export no longer has."""
    for folder in tree.list_folders_with(RECORD):
        for path in list_dropped_files(folder, access):
            if path.name in tree.folders.get(path.parent, ()):
                yield path


def _omit_files(tree: FolderTree, paths: Sequence[Path]) -> FolderTree:
    """Return ``tree`` without ``paths``. A Terraform file takes its whole root module with it."""
    folders = dict(tree.folders)
    for path in paths:
        names = [name for name in folders[path.parent] if name != path.name]
        if path.suffix in SUFFIXES:
            names = [name for name in names if not name.endswith(SUFFIXES)]
        folders[path.parent] = tuple(names)
    return replace(tree, folders=folders)


def _list_skipped_links(tree: FolderTree, access: DiskAccess) -> list[Path]:
    if tree.top not in tree.folders:
        return []
    listed = set(tree.top_files)
    paths = (path for path in access.list_files(tree.top) if path.name not in listed)
    return [path for path in paths if path.suffix.lower() in (*MANIFEST_SUFFIXES, *SUFFIXES)]


def _search_tree(scope: SearchScope) -> Repository:
    results = [result for source in _SOURCES for result in source(scope)]
    top = scope.tree.top
    if not any(isinstance(r, Deployment) and r.folder == top and r.clusters for r in results):
        results += islice(_find_plugin_files(scope), 1)
    gaps = [*scope.tree.gaps, *(result for result in results if isinstance(result, Gap))]
    candidates = [result for result in results if isinstance(result, Deployment)]
    # A module may be called through a link.
    folders = {module for candidate in candidates for module in candidate.module_folders}
    folders.difference_update(scope.tree.list_folders_with(TERRAGRUNT_FILE))  # dependencies
    modules = set(map(os.path.realpath, folders))
    gaps = [gap for gap in gaps if not gap.file or os.path.realpath(gap.file) not in modules]
    roots = sorted(
        (
            replace(candidate, name=_name_deployment(candidate, scope.tree.top))
            for candidate in candidates
            if not (candidate.format and os.path.realpath(candidate.path) in modules)
        ),
        key=lambda root: root.path.parts,
    )
    deployments = [root for root in roots if root.clusters]
    if deployed := [
        deployment for deployment in deployments if not scope.is_sample(deployment.path)
    ]:
        samples = [
            deployment.path for deployment in deployments if scope.is_sample(deployment.path)
        ]
        gaps = [gap for gap in gaps if not scope.is_sample(Path(gap.file))]
        gaps += _describe_samples(list(dict.fromkeys(samples)))
        deployments = deployed
    gaps += find_outside_values(deployments, scope)
    return Repository(
        scope.tree,
        tuple(deployments),
        tuple(root for root in roots if root.format and not root.clusters),
        tuple(dict.fromkeys(gaps)),
        tuple(root for root in roots if not root.format and not root.clusters),
    )


def _create_scope(
    tree: FolderTree, access: DiskAccess, options: InputOptions, links: Sequence[Path] = ()
) -> SearchScope:
    report = options.progress or (lambda _: None)
    top = access.find_repository_top(tree.top)
    is_project = any(name.endswith((*SUFFIXES, TERRAGRUNT_FILE)) for name in tree.top_files)
    # A project that the user did not name must not lead the search out of the repository.
    if top is not None and not is_project and is_inside(tree.top, top):
        access = access.confine_to(top, (*options.var_files, *map(str, links)))
    top = top or tree.top
    return SearchScope(
        tree,
        access,
        options.variables,
        top,
        lambda: walk_folder(top, access, without=tree.top, progress=report),
        lambda path: report(f"Reading {path}"),
    )


def _find_terragrunt_units(scope: SearchScope) -> Iterable[Deployment | Gap]:
    if not scope.tree.list_folders_with(TERRAGRUNT_FILE):
        return ()
    from advisor.formats.terragrunt_discovery.discovery import find_units  # slow to import

    return find_units(scope)


def _find_plugin_projects(scope: SearchScope) -> Iterator[Deployment | Gap]:
    top = scope.tree.top
    for reader in registry.plugin_readers():
        for path in filter(scope.access.allows, dict.fromkeys(reader.suggest_folders(top))):
            try:
                files = reader.collect_folder(path, scope.access, scope.variables)
                if files is not None:
                    clusters = tuple(reader.list_clusters(files.files)) or ("",)
                    yield Deployment(path, reader.name, files, clusters=clusters)
            except AdvisorError as error:
                yield describe_unreadable(path, error)


def _find_plugin_files(scope: SearchScope) -> Iterator[Deployment]:
    """Yield the searched folder as a project of each plug-in that recognizes it or its files."""
    top, readers = scope.tree.top, registry.plugin_readers()
    if not readers:
        return
    candidates = []
    for name in scope.tree.top_files:
        with suppress(AdvisorError):  # the search of cluster files has a gap for it
            if name.lower().endswith(MANIFEST_SUFFIXES):
                candidates.append(scope.access.read(top / name))
    for reader in readers:
        files = reader.collect_folder(top, scope.access, scope.variables)
        files = files or FileSet(tuple(filter(reader.detect, candidates)))
        if files.files:
            clusters = tuple(reader.list_clusters(files.files)) or ("",)
            yield Deployment(top, reader.name, files, clusters=clusters)


def _name_deployment(deployment: Deployment, top: Path) -> str:
    path = Path(os.path.relpath(deployment.path, top)).as_posix()
    if deployment.environment:
        return deployment.environment if path == "." else f"{path}@{deployment.environment}"
    return path


def _describe_samples(paths: Sequence[Path]) -> list[Gap]:
    if not paths:
        return []
    more = format_remainder(len(paths) - 1)
    remedy = f"To check one, run: k8s-advisor check {quote_shell_word(str(paths[0]))}"
    return [Gap(GapKind.FILE, f"{paths[0]}{more}", "examples and test data are skipped", remedy)]


_SOURCES: Final[tuple[DeploymentSource, ...]] = (
    _find_terragrunt_units,
    find_root_modules,
    find_cluster_files,
    find_unsupported_projects,
    _find_plugin_projects,
    find_empty_submodules,
)
