"""The edits that ``advise`` proposes, with their reasons and effects."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from advisor.actions.editing.edit_effects import find_edit_effects
from advisor.actions.editing.file_edits import FileEdit, format_file_edits
from advisor.actions.editing.shared_edits import SharedEdit
from advisor.actions.editing.verified_edit import VerifiedEdit
from advisor.actions.fix.repair import (
    RepairOutcome,
)
from advisor.actions.loading.cluster import Cluster
from advisor.changes import Loss
from advisor.changes.transition import Transition
from advisor.errors import (
    AdvisorError,
)
from advisor.formats.base import FieldEdit
from advisor.formats.editing.node_group_replacement import NodeGroupReplacement
from advisor.formats.editing.rollout import Rollout
from advisor.formats.import_result import FileFinding, ImportResult
from advisor.formats.writing import ExportFile
from advisor.model.gaps import Gap
from advisor.rules import Finding

if TYPE_CHECKING:
    from advisor.actions.upgrade.plan import UpgradeResult


@dataclass(frozen=True, slots=True)
class AdviceResult:
    """Proposed edits of a cluster's files, with the reasons and the remaining manual work."""

    cluster: Cluster
    imported: ImportResult = field(repr=False)
    repairs: RepairOutcome
    """``made`` lists the fixes that the edited files confirm; ``left`` the unfixed findings."""
    complete: bool
    """False if the edits leave errors or changes that must be made manually."""
    edits: tuple[FileEdit, ...] = ()
    editable: bool = True
    """False for generated input, such as a Terraform plan."""
    field_edits: tuple[FieldEdit, ...] = ()
    """For formats that are patched field by field: where each change was or must be made."""
    renamed_keys: tuple[FileFinding, ...] = ()
    remaining_file_findings: tuple[FileFinding, ...] = ()
    transition_findings: tuple[Finding, ...] = ()
    """Risks of applying the edits to a running cluster."""
    replaced_groups: tuple[NodeGroupReplacement, ...] = ()
    extra_files: tuple[ExportFile, ...] = ()
    """New files that the edited file refers to."""
    lost_settings: tuple[str, ...] = ()
    """Docker settings that have no containerd equivalent."""
    edit_error: AdvisorError | None = None
    """Why the fixes could not be expressed in the file."""
    risks: tuple[str, ...] = ()
    """Effects on a running cluster that the diff does not show."""
    added_findings: tuple[Finding, ...] = ()
    """The findings that ``check`` reports only after the edits."""
    shared_edits: tuple[SharedEdit, ...] = ()
    """What the edits do to the other clusters and root modules that read the same files."""
    losses: tuple[Loss, ...] = ()
    """What is lost while the edits are applied, such as the data on local disks."""
    upgrade: UpgradeResult | None = field(default=None, repr=False)
    """The plan whose first step the edits make, if an upgrade was selected."""
    remaining: tuple[Finding, ...] = ()
    """The findings that ``check`` reports after the edits."""
    rollout: Rollout = field(default_factory=Rollout)
    """The commands that apply the edits."""
    _edit: VerifiedEdit | None = field(default=None, repr=False, compare=False)

    @property
    def transition(self) -> Transition | None:
        """How each edited field reaches a running cluster; None for an upgrade or no edit."""
        return self._edit.transition if self._edit else None

    @property
    def verified_edit(self) -> VerifiedEdit | None:
        """The files before and after the fixes; None for an upgrade or no edit."""
        return self._edit if self.edits else None

    def plan_for_copy(self, path: str) -> AdviceResult:
        """Return the advice with commands that read the edited file from ``path``."""
        if self._edit is None:
            return self
        return replace(self, rollout=find_edit_effects(self._edit, path).rollout)

    @property
    def gaps(self) -> tuple[Gap, ...]:
        """What could not be read or priced, and so has no fixes."""
        return self.cluster.gaps

    @property
    def files(self) -> dict[str, str]:
        """The new text of each changed file, by path."""
        return {edit.file.name: edit.text for edit in self.edits}

    @property
    def diff(self) -> str:
        """All edits as a unified diff for ``patch -p1``."""
        return self.format_diff()

    def format_diff(self, *, hide_free_text: bool = False) -> str:
        """Return ``diff``, optionally without the context lines that may hold secrets."""
        return format_file_edits(self.edits, hide_free_text=hide_free_text)
