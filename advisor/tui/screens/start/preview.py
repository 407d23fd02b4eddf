"""The panes of the start screen that describe the highlighted item."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from textual.app import ComposeResult
from textual.containers import Vertical, VerticalScroll
from textual.content import Content
from textual.widgets import Static

from advisor.errors import AdvisorError
from advisor.inputs import LoadedDesign
from advisor.model.design import is_imported
from advisor.model.imported.unknown_inputs import qualify_name
from advisor.model.text import printable
from advisor.report.wording.gaps import describe_design_gaps
from advisor.report.wording.scenarios import describe_requirement
from advisor.report.wording.totals import format_exclusions, format_total, format_without_commitment
from advisor.text import format_dollars
from advisor.tui.rendering.platform_line import format_platform_line
from advisor.tui.rendering.theme import ERROR, MUTED
from advisor.tui.start_items import Fold, StartItem, StartItemKind
from advisor.tui.widgets.architecture import ArchitecturePicture

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.tui import WizardContext
    from advisor.tui.widgets.summary import SummaryPane

_LABEL_WIDTH: Final = 16
_FILES_ALONE: Final = (
    "These figures come from the files alone, which lack answers such as the workload and its "
    "traffic."
)
_EXPLANATIONS: Final[dict[str, str]] = {
    StartItemKind.PROPOSE: (
        "Say what you need: environment, size, budget, Region and network. You get a recommended "
        "design on Amazon EKS or kops, with its cost and the failures that it survives.\n\n"
        "Then go through each decision, or export at once. Nothing is deployed."
    ),
    Fold.COPIES: (
        "These saved designs describe the same clusters as the folders above. Editing a folder's "
        "design does not change its saved copy."
    ),
    Fold.CLUSTERS: "The other clusters that the files in and below this folder define.",
    Fold.SAMPLES: "These clusters are defined in folders such as tests, fixtures and examples.",
    Fold.DELETED: "A deleted design can be restored, with its history.",
    Fold.OLD_PRESETS: (
        "These show how clusters were built in 2016 and 2018. Compare with them, but do not deploy "
        "them."
    ),
    StartItemKind.DELETED: "This design was deleted. Restoring it also restores its history.",
    StartItemKind.FILE: (
        "Check and edit a design file, or the Terraform, eksctl, kops or CloudFormation files of "
        "an existing cluster."
    ),
    StartItemKind.COMPARE: "See which of two to four designs to choose, and how they differ.",
}


class StartPreview(Vertical):
    """A design's key figures, architecture and description, or what an action does."""

    def __init__(self, opening: WizardContext) -> None:
        super().__init__(id="preview")
        self._opening = opening
        self._text = Static()
        self._about = VerticalScroll(self._text, id="about", classes="pane", can_focus=False)
        self._picture = ArchitecturePicture(classes="pane")
        self._picture.border_title = "Architecture"
        self._summary: SummaryPane | None = None

    def compose(self) -> ComposeResult:
        """Create the description and the picture."""
        yield from (self._about, self._picture)

    def show(self, item: StartItem) -> None:
        """Describe ``item``."""
        evaluation, story = None, ""
        try:
            design = item.design()
            if design is None:
                text = Content(_EXPLANATIONS[item.key or item.origin])
            else:
                evaluation, story = self._opening.evaluator(design), _describe_origin(item)
                text = _render_key_figures(item, evaluation)
        except AdvisorError as problem:
            evaluation = None
            text = Content.assemble(
                (f"✖ {problem.message}", ERROR),
                f"\n\n{problem.hint}",
                ("\n\nThe file was not changed.", MUTED),
            )
        self._about.border_title = Content(item.name)
        parts = [text, Content(story)]
        if evaluation is not None and not is_imported(evaluation.design):  # it has stand-ins
            parts.append(_render_main_answers(evaluation))
        self._text.update(Content("\n\n").join(part for part in parts if part))
        self._about.scroll_home(animate=False)
        self.set_class(evaluation is not None, "-design")
        if evaluation is not None:
            self._picture.show(evaluation)
            if self._summary is None:
                from advisor.tui.widgets import summary  # not for the first paint

                self._summary = summary.SummaryPane(evaluation)
                self.mount(self._summary, after=self._about)
            self._summary.show(evaluation)


def _describe_export(exported_name: str) -> str:
    return f"An export of the design {exported_name}. {_FILES_ALONE}" if exported_name else ""


def _describe_origin(item: StartItem) -> str:
    """Return the changes of unsaved work, a cluster's gaps, or the design's own description."""
    if isinstance(item.source, LoadedDesign):
        place = item.source.saved.name if item.source.saved else item.source.name
        return "\n\n".join(
            (
                f"Read from {printable(place, 300)}",
                *describe_design_gaps(item.source.design),
            )
        )
    if item.recovery is None:
        design = item.design()
        return design.story.strip() if design else ""
    return "\n".join(
        f"{change.title}\n  {change.answers[0] or '-'} → {change.answers[1] or '-'}"
        for change in item.changes()
    )


def _render_main_answers(evaluation: Evaluation) -> Content:
    from advisor.recommend.main_answers import list_main_answers  # not for the first paint

    return Content("\n").join(
        Content.assemble((answer.title.ljust(_LABEL_WIDTH), MUTED), answer.text)
        for answer in list_main_answers(evaluation.design, evaluation.scenarios.catalog)
    )


def _render_key_figures(item: StartItem, evaluation: Evaluation) -> Content:
    from advisor.tui.rendering import problem_marks  # not for the first paint

    marks = problem_marks.list_problem_marks(evaluation)
    design, bill = evaluation.design, evaluation.bill
    without = format_without_commitment(bill, format_dollars)
    exclusions = format_exclusions(bill)
    required = ", ".join(map(describe_requirement, evaluation.scenarios.required))
    figures: dict[str, Content | str] = {
        "Monthly cost": Content.assemble(
            (format_total(bill, format_dollars), "bold"),
            (f"* {without}" if without else "", MUTED),
            (f", {exclusions}" if exclusions else "", MUTED),
        ),
        "Must survive": required or "no failure scenario",
        "Problems": problem_marks.render_problem_counts(marks) or "none",
    }
    if item.origin is StartItemKind.SAVED and design.name != item.name:
        figures = {"Cluster name": qualify_name(design, "unknown"), **figures}
    platform = format_platform_line(design, has_preset_tool=item.origin is StartItemKind.PRESET)
    lines = (
        Content.styled(design.title, "bold"),
        Content.styled(platform, MUTED),
        Content(_describe_export(item.export_of)),
        *(
            Content.assemble((label.ljust(_LABEL_WIDTH), MUTED), text)
            for label, text in figures.items()
        ),
    )
    return Content("\n").join(line for line in lines if line)
