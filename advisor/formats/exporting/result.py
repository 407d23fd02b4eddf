"""The result of an export: its files, its instructions and its coverage report."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Final

from advisor.decisions.registry import find_decision_by_path
from advisor.decisions.wording.field_titles import name_field
from advisor.formats.steps.lines import Command

if TYPE_CHECKING:
    from advisor.formats.coverage import Coverage
    from advisor.formats.exporting.change_plan import ChangePlanner, FolderPlan
    from advisor.model.design import Design
    from advisor.plan.addresses.table import AddressTable

CREATE_COMMAND: Final = Command("./apply.sh --create")


@dataclass(frozen=True, slots=True)
class Placeholder:
    """A value in the exported files that the user must replace."""

    field: str
    """The design field to set, or empty if the value can only be replaced in the files."""
    text: str
    """What stands for the value, or empty if the files leave it out."""
    advice: str
    stops_scripts: bool = True
    """False if the assumed value can be right, so that the scripts only warn of it."""

    @property
    def title(self) -> str:
        """The name that the wizard has for the value."""
        return name_field(self.field) if self.field else self.text

    @property
    def title_with_id(self) -> str:
        """The title, and the ID with which ``ask --answer`` sets the value."""
        question = find_decision_by_path(self.field)
        return f"{self.title} ({question.id})" if question else self.title


def list_missing_values(placeholders: Iterable[Placeholder]) -> tuple[Placeholder, ...]:
    """Return one placeholder for each value. An allowlist can have several examples."""
    return tuple({each.title: each for each in placeholders}.values())


@dataclass(frozen=True, slots=True)
class ExportFile:
    """One file of an export."""

    name: str
    text: str
    about: str = ""
    """A short description of the content."""
    is_user_owned: bool = False
    """Whether the file is for the user to edit. It is written once and never replaced."""

    @property
    def is_executable(self) -> bool:
        """Whether the file is a script."""
        return self.text.startswith("#!")


@dataclass(frozen=True, slots=True)
class Export:
    """A design exported to one target, with the coverage of each field."""

    target: str
    text: str
    """The main file, which is written to stdout if no folder is given."""
    coverage: tuple[Coverage, ...]
    files: tuple[ExportFile, ...] = ()
    """Companion files. The header explains when to apply each one."""
    file: str = ""
    """The main file's name, as used in the header's commands."""
    apart: tuple[ExportFile, ...] = ()
    """The files that replace ``text`` in a folder; empty if it stays a single file."""
    header: tuple[str, ...] = ()
    """The instructions, as lines of prose, ``Heading``, ``Command`` and ``Detail``."""
    teardown: tuple[str, ...] = ()
    """The instructions that delete the cluster. They are not part of ``commands``."""
    placeholders: tuple[Placeholder, ...] = ()
    partly_manual: frozenset[str] = frozenset()
    """Paths of the approximated fields whose note is a step that is left to the user."""
    render_deployment: Callable[[], tuple[ExportFile, ...]] | None = field(
        default=None, compare=False, repr=False
    )
    """Renders ``deployment_files``. It is deferred, because edits of user files do not need it."""
    design: Design | None = field(default=None, compare=False, repr=False)
    """The design, which a folder records in order to compare the next export with it."""
    regions: Mapping[str, Export] = field(default_factory=dict, compare=False, repr=False)
    """The exports of the additional Regions, whose files are among ``deployment_files``."""
    plan_change: ChangePlanner | None = field(default=None, compare=False, repr=False)
    change_steps: tuple[str, ...] | None = None
    """The steps that apply it to a running cluster, if they follow from a folder's history."""
    header_comment: str = ""
    """The comment with which ``text`` starts. A folder has the README instead."""
    dns_steps: tuple[str, ...] = ()
    """The steps that follow the replacement of the ingress load balancer, if there is one."""
    addresses: AddressTable | None = field(default=None, compare=False, repr=False)
    file_steps: tuple[str, ...] | None = None
    """The instructions for ``text`` without the other files, if they differ from ``header``."""
    change_warnings: tuple[str, ...] = ()
    """What it does to the nodes and data of a cluster that runs the folder's previous export."""
    holds_design: bool = field(default=False, compare=False)
    """Whether a folder gets the design as a file. An edit of imported files has no need of one."""
    version_warning: str = field(default="", compare=False)
    """Set if the Kubernetes version is past standard support on the day of the export."""
    estimate: str = field(default="", compare=False)
    """What the README says about the monthly cost."""
    folder_plan: FolderPlan | None = field(default=None, compare=False, repr=False)
    """The typed steps, of which ``change_steps`` is the form for pasting."""
    render_creation: Callable[[], Sequence[str]] | None = field(
        default=None, compare=False, repr=False
    )
    """Returns the lines that create the cluster, if ``header`` leaves that to ``apply.sh``."""
    unsupported_addons: tuple[str, ...] = field(default=(), compare=False)
    """The titles of the add-ons that have no known release for the Kubernetes version."""
    export_after: Callable[[Design | None], Export] | None = field(
        default=None, compare=False, repr=False
    )
    """Exports an import again, and keeps what its stand-ins selected in a folder's earlier design.
    Without that design, it keeps all that they select."""

    @property
    def selection_notes(self) -> tuple[str, ...]:
        """What the folder of an import sets up and leaves out where its files were silent."""
        if not (self.design and self.render_deployment and self.design.origin.assumed):
            return ()
        from advisor.addons.stand_ins import describe_selections  # only imports need this

        return tuple(describe_selections(self.design))

    @property
    def missing_values(self) -> tuple[Placeholder, ...]:
        """What the user has yet to fill in. An export with any is a draft."""
        return list_missing_values(self.placeholders)

    @property
    def deployment_files(self) -> tuple[ExportFile, ...]:
        """The scripts, add-on files and additional Regions, which only a folder export has."""
        return self.render_deployment() if self.render_deployment else ()

    @property
    def is_single_file(self) -> bool:
        """Whether the main file is the whole export."""
        return not self.files and self.render_deployment is None

    @property
    def commands(self) -> list[Command]:
        """The commands to run, in order, with those that ``CREATE_COMMAND`` stands for."""
        lines = list(self.header)
        if self.render_creation and CREATE_COMMAND in lines:
            position = lines.index(CREATE_COMMAND)
            lines[position : position + 1] = self.render_creation()
        return [line for line in lines if isinstance(line, Command)]


def copy_dated_notes(source: Export, export: Export) -> Export:
    """Return ``export`` with the cost estimate and the version warning of ``source``."""
    return replace(export, version_warning=source.version_warning, estimate=source.estimate)
