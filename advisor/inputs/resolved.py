"""A resolved input: its files and their roles, read once and not yet parsed."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from enum import StrEnum
from pathlib import Path
from typing import TYPE_CHECKING, Final

from advisor import presets
from advisor.errors import DocumentError
from advisor.formats.input_files import InputFile, Role
from advisor.model.gaps import Gap
from advisor.model.text import printable
from advisor.store.designs import SavedDesignFile
from advisor.text import join_first

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.evaluate import Evaluation
    from advisor.formats.deployments import Deployment
    from advisor.formats.import_result import ImportResult
    from advisor.inputs.exported_folder import ExportedFolder
    from advisor.inputs.install_script import InstallScript
    from advisor.inputs.manifest_files import FolderManifests
    from advisor.inputs.options import InputOptions
    from advisor.inputs.repository import Repository
    from advisor.model.design import Design
    from advisor.model.sections.source_location import SourceLocation

STDIN: Final = "-"
"""The reference that stands for standard input."""

_MAX_NAMES_PER_ROLE: Final = 5
_MAX_LINE_LENGTH: Final = 120


class InputKind(StrEnum):
    """Where an input comes from."""

    FILE = "file"
    SAVED = "saved"
    PRESET = "preset"


@dataclass(frozen=True, slots=True)
class LoadedDesign:
    """A loaded design and where it came from."""

    kind: InputKind
    design: Design
    saved: SavedDesignFile | None
    """None if a design cannot be saved over it: a preset, standard input or another tool's file."""
    imported: ImportResult | None = None
    name: str = ""
    text: str = ""
    """The text of another tool's file, if its format allows keeping a copy."""
    warnings: tuple[str, ...] = ()
    """The warnings of the input that the design was read from."""
    complete_findings: Callable[[Evaluation], Evaluation] | None = None
    """Adds the findings about its Kubernetes objects, and the advice on its architecture."""
    input: ResolvedInput | None = None
    """The other tool's files, as they were read."""
    location: SourceLocation | None = None
    """Where they are, if changes can be written back to them."""


@dataclass(frozen=True, slots=True)
class ResolvedInput:
    """The files that a reference stands for."""

    kind: InputKind
    reference: str
    """What the user typed, or the full name of the proposal that it stands for."""
    name: str
    """What messages call the input."""
    files: tuple[InputFile, ...]
    saved: SavedDesignFile | None = None
    """The path and digest of a single file, to detect concurrent changes when saving."""
    is_folder: bool = False
    encoding: str = ""
    """The original encoding of a single file, if it is not UTF-8."""
    format: str = ""
    """The name of the format, if it is known without parsing."""
    cluster: str = ""
    """The selected cluster, if the files hold several."""
    unsplit_files: tuple[InputFile, ...] = ()
    """The files as they are on disk, if other clusters were blanked in ``files``. Edit these."""
    warnings: tuple[str, ...] = ()
    """Files that were ignored and choices that were made. Show them with every result."""
    parts: tuple[ResolvedInput, ...] = ()
    """The deployments of a folder that has several. ``files`` then holds the files of all."""
    deployment: Deployment | None = field(default=None, compare=False)
    """The deployment that this is, if the search of a folder found it."""
    repository: Repository | None = field(default=None, compare=False)
    """What the search found, if a folder was named."""
    manifests: FolderManifests | None = field(default=None, compare=False)
    """The Kubernetes manifests that were found around ``files``, whichever cluster they are for."""
    gaps: tuple[Gap, ...] = ()
    """The files that could matter and were not read. They become gaps of the design."""
    exported: ExportedFolder | None = None
    """The export that the files are part of."""
    install_script: InstallScript | None = None
    """What the script of that export installs, if its folder was named."""

    @property
    def label(self) -> str:
        """What tells this cluster from the others of its input; ``--cluster`` accepts it."""
        name = self.deployment.name if self.deployment else ""
        return "#".join(
            filter(None, (name if name != "." or not self.cluster else "", self.cluster))
        )

    @property
    def short_label(self) -> str:
        """``label`` without the path that all deployments of the searched folder share."""
        shared = self.repository.common_path if self.repository and self.deployment else ""
        return self.label[len(shared) + 1 :] if shared else self.label

    @property
    def title(self) -> str:
        """The reference with the environment and the address, if any: ``infra@prod#module.eks``."""
        place = self.reference
        if self.environment:
            place = f"{place.rstrip('/')}@{self.environment}".removeprefix(".@")
        return f"{place}#{self.cluster}" if self.cluster else place

    @property
    def environment(self) -> str:
        """The name of the variables file or workspace that the search chose; else empty."""
        return self.deployment.environment if self.deployment else ""

    def apply_to(self, options: InputOptions) -> InputOptions:
        """Return the options with which ``reference`` resolves to this deployment alone."""
        if self.deployment is None:
            return options
        return replace(
            options,
            var_files=self.deployment.var_files,
            workspace=self.deployment.workspace or options.workspace,
        )

    @property
    def data(self) -> bytes:
        """The content of a single file, or all files as one stream of YAML documents."""
        if len(self.files) == 1:
            return self.files[0].data
        return b"\n---\n".join(each.data.rstrip(b"\n") for each in self.files) + b"\n"

    @property
    def path(self) -> Path | None:
        """The file or folder; None for a preset and for standard input."""
        if self.is_folder:
            return Path(self.name)
        return self.saved.path if self.saved is not None else None

    @property
    def foreign(self) -> bool:
        """Whether the files belong to another tool and have to be imported."""
        return self.files[0].role is not Role.DESIGN

    @property
    def workspace(self) -> str:
        """The selected Terraform workspace; empty if none was selected."""
        return next((each.text for each in self.files if each.role is Role.WORKSPACE), "")

    def design(self) -> Design:
        """Parse the input as a design.

        Raises:
            DesignError, DocumentError: it is not a valid design.
        """
        if self.foreign:
            raise DocumentError(
                f"{self.name} is another tool's configuration, not a k8s-advisor design.",
                hint=f"Import it first: k8s-advisor import {self.reference}",
            )
        if self.kind is InputKind.PRESET:
            return presets.load(self.reference)
        from advisor.model.documents.document import read_design

        return read_design(self.data, self.name)

    def read(self, catalog: Catalog, release: str = "") -> ImportResult:
        """Import another tool's files, as ``release`` of that tool would interpret them.

        Raises:
            DocumentError: the files are invalid or describe no cluster.
        """
        from advisor.formats.importer import import_files

        if self.deployment and self.deployment.error:
            raise self.deployment.error
        if self.parts:
            raise DocumentError(
                f"{self.name} contains {len(self.parts)} deployments with a cluster.",
                hint=f"Select one with --cluster: {', '.join(part.label for part in self.parts)}.",
            )
        return import_files(
            self.files,
            self.name,
            catalog=catalog,
            source=self.format,
            release=release,
            cluster=self.cluster,
        )

    @property
    def is_split(self) -> bool:
        """Whether these are the files of a folder, or files that references have joined."""
        return self.is_folder or len(self.files) > 1

    def files_used(self) -> list[dict[str, str]]:
        """Return the path and role of each file, for JSON output. A preset has no files."""
        if self.kind is InputKind.PRESET:
            return []
        return [{"path": each.name, "role": each.role.value} for each in self.files]

    def describe_files(self) -> str:
        """Return one line that names the files by role; empty for one file or many deployments.

        It names fewer files to fit a terminal, but at least one of each role.
        """
        if self.parts or (len(self.files) == 1 and not self.is_folder):
            return ""
        by_role = {
            role: [printable(file.name, 300) for file in self.files if file.role is role]
            for role in Role
            if role is not Role.CONTEXT
        }
        lines = [
            "Files used: "
            + "; ".join(
                f"{join_first(names, limit)} ({role})" for role, names in by_role.items() if names
            )
            for limit in range(_MAX_NAMES_PER_ROLE, 0, -1)
        ]
        return next((line for line in lines if len(line) <= _MAX_LINE_LENGTH), lines[-1])

    def cache_key(self) -> tuple[str | bytes, ...]:
        """Return everything about the input that can affect a result."""
        parts: list[str | bytes] = [self.kind.value, self.reference, self.name, self.cluster]
        if self.format:
            from advisor.formats.registry import plugin_version

            # A configuration can depend on its own location, as with Terraform's path.cwd.
            parts += [str(Path.cwd()), self.format, plugin_version(self.format)]
        parts.append(self.manifests.digest if self.manifests else "")
        parts += self.exported.cache_key() if self.exported else ()
        parts += self.install_script.cache_key() if self.install_script else ()
        for file in self.files:
            parts += [file.name, file.role.value, file.data]
        return (*parts, *self.warnings, *map(repr, self.gaps), self.label)
