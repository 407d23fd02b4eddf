"""Decide which of the deployments in and below a folder its name stands for.

For a command that reports on many clusters, it stands for all of them. For a command that takes
one, it stands for those in the folder itself, if there are any, and a root module stands for the
values that Terraform loads by itself. ``--cluster`` can name any deployment in both cases.
"""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from advisor.formats import registry
from advisor.formats.deployments import Deployment
from advisor.formats.importing.terraform_detection import SUFFIXES, TERRAGRUNT_FILE
from advisor.formats.input_files import FileSet, Role
from advisor.inputs.access import DiskAccess
from advisor.inputs.clusters import match_clusters, split_clusters
from advisor.inputs.discovery import NoClusterFilesError
from advisor.inputs.manifest_files import read_repository_manifests
from advisor.inputs.options import InputOptions
from advisor.inputs.repository import Repository, search_repository
from advisor.inputs.resolved import InputKind, ResolvedInput
from advisor.model.gaps import Gap, GapKind
from advisor.model.shell import quote_shell_word
from advisor.model.text import detect_bom_encoding, printable
from advisor.store.designs import SavedDesignFile
from advisor.store.files import compute_digest


def read_folder(
    reference: str,
    path: Path,
    access: DiskAccess,
    options: InputOptions,
    *,
    one_cluster: bool,
    for_writing: bool,
) -> ResolvedInput:
    """Return the input for a folder.

    Raises:
        NoClusterFilesError: nothing in or below the folder defines a cluster that can be read.
        AdvisorError: its only deployment is invalid.
    """
    repository = search_repository(path, access, options)
    folder = _SearchedFolder(reference, path, access, options, repository)
    resolved = folder.select_one(for_writing=for_writing) if one_cluster else folder.select_all()
    manifests = read_repository_manifests(repository, access)
    parts = tuple(replace(part, manifests=manifests) for part in resolved.parts)
    warnings = (*resolved.warnings, *_describe_dropped_files(repository))
    return replace(resolved, manifests=manifests, parts=parts, warnings=warnings)


def _describe_dropped_files(repository: Repository) -> Iterator[str]:
    if names := ", ".join(map(str, repository.dropped_files)):
        yield (
            f"Not read, because the last export replaced it: {printable(names, 600)}. Delete it "
            "once its cluster is gone, or select it with --cluster."
        )


@dataclass(frozen=True)
class _SearchedFolder:
    """A folder that the user named, and what the search found in it."""

    reference: str
    path: Path
    access: DiskAccess
    options: InputOptions
    repository: Repository

    def select_all(self) -> ResolvedInput:
        deployments = self._filter_format(self.repository.deployments)
        if not deployments:
            return self._describe_without_cluster()
        return self._describe_deployments(self._find_named_file(deployments) or deployments)

    def select_one(self, *, for_writing: bool) -> ResolvedInput:
        deployments = self._filter_format(self.repository.deployments)
        if not deployments or self._names_deployment(deployments):
            return self.select_all()
        if self._find_named_file(deployments):
            return self.select_all()
        narrowed = self._narrow(deployments, for_writing=for_writing)
        if narrowed is None:
            return self.select_all()
        names, clusters = self.options.cluster_names, split_clusters(narrowed)
        if names and not any(match_clusters(clusters, name) for name in names):
            whole = self.select_all()
            if any(match_clusters(split_clusters(whole), name) for name in names):
                return whole
        return narrowed

    def _narrow(
        self, deployments: Sequence[Deployment], *, for_writing: bool
    ) -> ResolvedInput | None:
        """Return what the folder stands for as one cluster; None if that is all of them."""
        top = self.repository.tree.top
        local = [deployment for deployment in deployments if deployment.folder == top]
        local = [deployment for deployment in local if deployment.format] or local
        if any(deployment.environment for deployment in local):
            return self._describe_defaults(top)
        if local:
            return self._describe_deployments(local) if len(local) < len(deployments) else None
        if self._is_called_module():
            module = self._describe_defaults(top)
            return module if module and _has_cluster(module) else None
        roots = {deployment.path for deployment in deployments}
        # An edit must not reach environments in a folder that the user did not name.
        if len(roots) == 1 and len(deployments) > 1 and not for_writing:
            return self._describe_defaults(roots.pop())
        return None

    def _filter_format(self, deployments: Sequence[Deployment]) -> list[Deployment]:
        if not self.options.format:
            return list(deployments)
        reader = registry.get_reader(self.options.format)
        return [
            deployment
            for deployment in deployments
            if deployment.format == reader.name
            or (not deployment.format and reader.detect(deployment.files.files[0]))
        ]

    def _names_deployment(self, deployments: Sequence[Deployment]) -> bool:
        names = [name.partition("#")[0] for name in self.options.cluster_names]
        return any(deployment.is_named(name) for deployment in deployments for name in names)

    def _find_named_file(self, deployments: Sequence[Deployment]) -> list[Deployment]:
        """Return the file that ``--cluster`` names, if it is one of several of a deployment."""
        if not self.options.cluster or self._names_deployment(deployments):
            return []
        top = self.repository.tree.top
        alone = (
            replace(
                deployment,
                path=Path(file.name),
                files=FileSet((file,)),
                is_folder=False,
                name=Path(os.path.relpath(file.name, top)).as_posix(),
            )
            for deployment in deployments
            if not deployment.format
            for file in deployment.files.files
            if Path(file.name).name == Path(self.options.cluster).name
        )
        return [deployment for deployment in alone if deployment.is_named(self.options.cluster)]

    def _is_called_module(self) -> bool:
        """Whether the folder is no root module only because its examples call it."""
        top, names = self.repository.tree.top, self.repository.tree.top_files
        return (
            any(name.endswith(SUFFIXES) for name in names)
            and TERRAGRUNT_FILE not in names
            and all(root.path != top for root in self.repository.other_roots)
        )

    def _describe_deployments(self, deployments: Sequence[Deployment]) -> ResolvedInput:
        if len(deployments) == 1 and deployments[0].error:
            raise deployments[0].error
        if not self._names_deployment(deployments) and (own := self._join_own(deployments)):
            return own
        parts = [self._describe_deployment(deployment) for deployment in deployments]
        gaps = self.repository.gaps
        if not self.options.cluster:
            # Every result then names what the search skipped, whichever front end shows it.
            parts = [replace(part, gaps=(*part.gaps, *gaps)) for part in parts]
        if len(parts) == 1:
            return parts[0]
        files = FileSet(
            tuple(dict.fromkeys(file for part in parts for file in part.files)),
            tuple(dict.fromkeys(warning for part in parts for warning in part.warnings)),
        )
        return replace(self._describe_files(files), parts=tuple(parts), gaps=gaps)

    def _join_own(self, deployments: Sequence[Deployment]) -> ResolvedInput | None:
        """Return the folder as one input, if the deployments are one tool's files in it."""
        top, first = self.repository.tree.top, deployments[0]
        if any(d.folder != top or d.environment or d.workspace or d.error for d in deployments):
            return None
        if any(deployment.format for deployment in deployments):
            return None if deployments[1:] else self._describe_files(first.files, first.format)
        files = tuple(file for deployment in deployments for file in deployment.files.files)
        warnings = tuple(
            f"{file.name} is not read: no file of its tool in the folder defines a cluster."
            for fragment in self.repository.fragments
            for file in fragment.files.files
        )
        warnings += tuple(text for deployment in deployments for text in deployment.files.warnings)
        gaps = tuple(gap for deployment in deployments for gap in deployment.files.gaps)
        own = self._describe_files(FileSet(files, warnings, gaps))
        return (
            own if len(deployments) == 1 or len(split_clusters(own)) >= len(deployments) else None
        )

    def _describe_without_cluster(self) -> ResolvedInput:
        """Return the folder's own files: node groups, or files whose error says what is missing."""
        own = None if self._is_above_units() else self._describe_defaults(self.repository.tree.top)
        # The search may know a better reason than that a root module has no cluster.
        if own and (not self._list_other_gaps(FileSet(own.files)) or _has_cluster(own)):
            return own
        if fragments := self._filter_format(self.repository.fragments):
            return self._describe_files(fragments[0].files)
        raise NoClusterFilesError(self.path, self.repository.gaps)

    def _is_above_units(self) -> bool:
        """Whether the folder's ``terragrunt.hcl`` is written for units, and invalid by itself."""
        units = self.repository.tree.list_folders_with(TERRAGRUNT_FILE)
        return self.repository.tree.top in units and len(units) > 1

    def _describe_defaults(self, folder: Path) -> ResolvedInput | None:
        """Return a root module or unit without an environment, and name those that it has."""
        if self.options.format not in ("", "terraform"):
            return None
        reader = registry.get_reader("terraform")
        files = reader.collect_folder(folder, self.access, self.options.variables)
        if files is None:
            return None
        environments = [d for d in self.repository.deployments if d.folder == folder]
        gaps = dict.fromkeys((*files.gaps, *_describe_unused(environments, files)))
        own = self._describe_files(files._replace(gaps=tuple(gaps)), reader.name)
        if folder == self.repository.tree.top:
            return own
        typed = f"{self._spell_path(folder)}/"
        return replace(own, reference=typed, name=str(folder) if self.options.root else typed)

    def _describe_files(self, files: FileSet, format_name: str = "") -> ResolvedInput:
        return ResolvedInput(
            InputKind.FILE,
            self.reference,
            self.reference if self.options.root is None else str(self.path),
            files.files,
            is_folder=True,
            format=format_name,
            warnings=files.warnings,
            repository=self.repository,
            gaps=(*files.gaps, *self._list_other_gaps(files)),
        )

    def _list_other_gaps(self, files: FileSet) -> list[Gap]:
        """Return the gaps of the search, except those that reading ``files`` reports itself."""
        names = {str(self.repository.tree.top), *(os.path.normpath(f.name) for f in files.files)}
        return [gap for gap in self.repository.gaps if gap.file not in names]

    def _spell_path(self, path: Path) -> str:
        return str(Path(self.reference) / os.path.relpath(path, self.repository.tree.top))

    def _describe_deployment(self, deployment: Deployment) -> ResolvedInput:
        typed, saved, encoding = self._spell_path(deployment.path), None, ""
        if deployment.is_folder:
            # The trailing slash keeps a folder from being taken for a saved design or a preset.
            typed = self.reference if deployment.path == self.repository.tree.top else f"{typed}/"
        elif len(deployment.files.files) == 1:
            data = self.access.read_bytes(deployment.path)
            saved = SavedDesignFile(typed, deployment.path, compute_digest(data))
            encoding = detect_bom_encoding(data)
        return ResolvedInput(
            InputKind.FILE,
            typed,
            typed if self.options.root is None else str(deployment.path),
            deployment.files.files,
            saved,
            is_folder=deployment.is_folder,
            encoding=encoding,
            format=deployment.format,
            warnings=deployment.files.warnings,
            deployment=deployment,
            repository=self.repository,
            gaps=deployment.files.gaps,
        )


def _has_cluster(root_module: ResolvedInput) -> bool:
    return bool(registry.get_reader(root_module.format).list_clusters(root_module.files))


def _describe_unused(deployments: Sequence[Deployment], defaults: FileSet) -> list[Gap]:
    """Name the variables files and workspaces that a root module's defaults leave out."""
    environments = [deployment for deployment in deployments if deployment.environment]
    used = {os.path.normpath(file.name) for file in defaults.files if file.role is Role.VARIABLES}
    unused = [name for d in environments for name in d.var_files if name not in used]
    workspaces = [d.workspace for d in environments if d.workspace and not d.var_files]
    names = ", ".join(quote_shell_word(deployment.environment) for deployment in environments)
    cause = ("no environment was selected", f"Add --cluster with one of: {names}.")
    return [
        *(Gap(GapKind.FILE, name, *cause, file=name) for name in unused),
        *(Gap(GapKind.FILE, f"workspace {name}", *cause) for name in workspaces),
        *(gap for deployment in deployments for gap in deployment.files.gaps),
    ]
