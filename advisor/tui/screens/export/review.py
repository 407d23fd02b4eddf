"""What the Export page knows about the open design."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Final

from advisor.actions.export.addon_checklist import AddonChecklist
from advisor.tui.editing.placeholders import Placeholder
from advisor.tui.screens.export.comparisons import AddonEffects, Comparisons
from advisor.tui.screens.export.preview import ExportPreview
from advisor.tui.screens.files import export_writing
from advisor.tui.threads.background import BackgroundSearch

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.report.record.contents import DecisionRecord

PREPARING: Final = ExportPreview("Preparing the files…", "")


@dataclass
class Review:
    """What is known about one design. The files and the comparisons arrive from threads."""

    evaluation: Evaluation
    target: str
    addons: AddonChecklist
    export: ExportPreview = PREPARING
    placeholders: list[Placeholder] = field(default_factory=list)
    comparisons: Comparisons = field(default_factory=Comparisons)
    addon_effects: AddonEffects | None = None
    """None until the add-ons are shown."""
    failure: str = ""
    """Why the comparisons could not be completed."""
    record: DecisionRecord | None = None
    record_search: BackgroundSearch | None = None
    outcome: export_writing.WriteOutcome | None = None
