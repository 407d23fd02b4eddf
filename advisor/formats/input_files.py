"""Input files and the role that each one has in describing a cluster."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from pathlib import Path
from typing import Final, NamedTuple, Protocol

from advisor.model.gaps import Gap

DESIGN_FILE: Final = "cluster.design.yaml"
"""The design in an exported folder. No file that is named after a cluster has two dots."""


class Role(StrEnum):
    """What a file contributes. It is assigned once, when the input is resolved."""

    DESIGN = "design"
    """A k8s-advisor design."""
    CONFIGURATION = "configuration"
    """A manifest, a template or a ``.tf`` file."""
    TERRAGRUNT = "terragrunt"
    """A Terragrunt file. If the first input file has this role, it is the unit to evaluate."""
    VARIABLES = "variables"
    """Values for input variables. Later files override earlier ones."""
    ENVIRONMENT = "environment"
    """An environment variable such as ``TF_VAR_nodes``, rendered as a variables file."""
    WORKSPACE = "workspace"
    """The name of the selected Terraform workspace."""
    CONTEXT = "context"
    """Recorded facts that Terragrunt functions ask for, such as the repository's location."""
    PLAN = "plan"
    """Output of the tool: a plan or a state."""
    INCLUDED = "included"
    """Text that the configuration refers to, such as the target of ``file()``."""


@dataclass(frozen=True, slots=True)
class InputFile:
    """One input file: its name in messages, its content as UTF-8, and its role."""

    name: str
    data: bytes = field(repr=False)  # Variables files can hold secrets.
    role: Role = Role.CONFIGURATION
    is_stream: bool = False
    """Whether it came from a pipe, which can be neither read again nor written."""

    @property
    def text(self) -> str:
        """The content, decoded so that invalid bytes survive a round trip."""
        return self.data.decode("utf-8", errors="surrogateescape")

    @property
    def editable(self) -> bool:
        """Whether a fix or an upgrade step may be written to this file."""
        roles = (Role.CONFIGURATION, Role.TERRAGRUNT, Role.VARIABLES)
        return self.role in roles and not self.is_stream


class FileSet(NamedTuple):
    """The files that describe a cluster, and warnings about files that were left out."""

    files: tuple[InputFile, ...]
    warnings: tuple[str, ...] = ()
    gaps: tuple[Gap, ...] = ()
    """The files that could matter and were not read."""


@dataclass(frozen=True, slots=True)
class Variables:
    """Values that the user supplies for a configuration's input variables."""

    files: tuple[str, ...] = ()
    """Paths given with ``--var-file``, in order."""
    environment: Mapping[str, str] = field(default_factory=dict, repr=False)
    workspace: str = ""
    """The value of ``--workspace``."""
    streams: dict[str, InputFile] = field(default_factory=dict, repr=False, compare=False)
    """The pipes among ``files`` that have been read, by name."""


class FileAccess(Protocol):
    """The only way in which a format opens files, so that ``mcp --root`` confines every format.

    Methods that touch the disk raise ``AdvisorError`` for a path outside the root.
    """

    def locate(self, name: str) -> Path:
        """Return the path for a name that the user typed."""

    def allows(self, path: Path) -> bool:
        """Return whether ``path`` may be opened, without revealing whether it exists."""

    def is_file(self, path: Path) -> bool:
        """Return whether ``path`` is a regular file."""

    def is_stream(self, path: Path) -> bool:
        """Return whether ``path`` is a pipe that may be read."""

    def list_files(self, folder: Path) -> list[Path]:
        """Return the files directly in ``folder``, sorted; none if it is not a folder."""

    def list_folders(self, folder: Path) -> list[Path]:
        """Return the folders directly in ``folder`` that are not hidden, sorted."""

    def find_repository_top(self, folder: Path) -> Path | None:
        """Return the top of the git repository that holds ``folder``, if there is one."""

    def read(self, path: Path, role: Role = Role.CONFIGURATION) -> InputFile:
        """Read a file and convert it to UTF-8."""
