"""The screen that says which design to choose and why, and shows how the designs differ."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, ClassVar, Final

from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Container, Vertical, VerticalScroll
from textual.content import Content
from textual.widgets import Static

from advisor.compare import compare
from advisor.recommend import choose_design
from advisor.report.summary.comparison_explanation import describe_explanations
from advisor.report.summary.comparison_rows import split_verdict
from advisor.report.summary.comparison_table import ComparisonTable
from advisor.tui.messages import DesignWanted
from advisor.tui.screens.compare_page import ComparedDesign, write_comparison_page
from advisor.tui.small_terminal import WizardScreen
from advisor.tui.theme import MUTED, SUCCESS, WARNING
from advisor.tui.widgets.architecture import ArchitecturePicture
from advisor.tui.widgets.banner import build_banner
from advisor.tui.widgets.comparison import DifferenceTable

if TYPE_CHECKING:
    from advisor.tui import WizardContext

_PICTURE_MIN_WIDTH: Final = 44
_PICTURE_HEIGHT: Final = 13
_PICTURE_MIN_HEIGHT: Final = 10
_BARS_HEIGHT: Final = 2
"""The banner and the footer."""


class CompareScreen(WizardScreen[None]):
    """The verdict, the differences and, where there is room, the architecture of each design."""

    CSS_PATH: ClassVar = ["design.tcss", "compare.tcss"]

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("escape", "app.pop_screen", "Back", key_display="Esc", id="compare.back"),
        Binding("o", "open", "Open ★", id="compare.open"),
        Binding("w", "write", "Write page", id="compare.write"),
        Binding("m", "more", "More rows", id="compare.more"),
        Binding("space", "pictures", "Architecture", id="compare.pictures"),
        Binding("c", "app.compare", "Select designs", id="compare.other"),
        Binding("question_mark", "app.keys", "Help", key_display="?", id="compare.help"),
        Binding("q", "app.leave", "Quit", id="compare.quit"),
    ]

    def __init__(
        self, designs: Sequence[ComparedDesign], opening: WizardContext, variants_of: str = ""
    ) -> None:
        """Create the screen. With rules, changes from the first design are also checked.

        ``variants_of`` is the name of the design that all of them are variants of, if they are.
        """
        super().__init__()
        self._variants_of = variants_of
        self._designs, self._opening = tuple(designs), opening
        self._names = names = tuple(design.name for design in designs)
        self._evaluations = evaluations = tuple(design.evaluation for design in designs)
        self._verdict = choose_design(evaluations, names)
        self._titles = [
            f"★ {name}" if index == self._verdict.winner else name
            for index, name in enumerate(names)
        ]
        comparison = compare(evaluations, opening.rules)
        self._contents = ComparisonTable(comparison)
        self._table = DifferenceTable(comparison, self._contents, self._names, self._titles)
        self._explanation = self._render_explanation()
        self._wants_pictures: bool | None = None
        """None until the user shows or hides them."""

    def compose_body(self) -> ComposeResult:
        """Create the verdict, the table and the pictures."""
        today = self._evaluations[0].today
        subject = f"variants of {self._variants_of}" if self._variants_of else "designs"
        yield build_banner("Compare", f"{len(self._names)} {subject}, as of {today}")
        with Container(id="compare-body"):
            with Vertical(id="compare-text"):
                with VerticalScroll(id="verdict", classes="pane") as verdict:
                    verdict.border_title = "Verdict"
                    for text, classes in self._explanation:
                        yield Static(text, classes=classes)
                yield self._table
            with Container(id="architectures"):
                for title, evaluation in zip(self._titles, self._evaluations, strict=True):
                    picture = ArchitecturePicture(classes="pane")
                    picture.border_title = Content(title)
                    picture.show(evaluation)
                    yield picture

    def _render_explanation(self) -> list[tuple[Content, str]]:
        """Return each paragraph with its CSS class."""
        headline, reason = split_verdict(self._verdict, self._names)
        if self._verdict.winner is None:
            lead = Content.styled(headline, "bold")
        else:
            lead = Content.styled(f"★ {headline}", f"bold {SUCCESS}")
        paragraphs = [(Content.assemble(lead, f" {reason}"), "choice")]
        for design in self._designs:
            paragraphs += ((Content.styled(text, WARNING), "") for text in design.warnings)
        explanations = describe_explanations(self._evaluations, self._names, self._verdict)
        for text in explanations:
            paragraphs.append((Content(text.lead), "lead"))
            paragraphs += (
                (Content.assemble((f"{cause.heading}:", "bold"), f" {cause.reason}"), "cause")
                for cause in text.causes
            )
            if text.risks:
                paragraphs.append((Content(text.risks), ""))
        notes = [self._contents.combined_cost, *self._contents.list_similarities(explanations)]
        if note := " ".join(filter(None, notes)):
            paragraphs.append((Content.styled(note, MUTED), ""))
        return paragraphs

    def on_resize(self) -> None:
        """Show the pictures if they fit."""
        self.call_after_refresh(self._place_pictures)

    def _place_pictures(self) -> None:
        """Unless the user wants them, the pictures take no room from the main differences."""
        is_wanted, is_beside = self._wants_pictures, self.has_class("-vast")
        height = _PICTURE_HEIGHT
        if is_wanted is None:
            height = min(height, self._count_spare_lines())
            is_wanted = is_beside or height >= _PICTURE_MIN_HEIGHT
        pictures = self.query_one("#architectures")
        pictures.display = is_wanted and self._can_show_pictures
        pictures.styles.height = None if is_beside else max(height, _PICTURE_MIN_HEIGHT)
        self.refresh_bindings()

    @property
    def _can_show_pictures(self) -> bool:
        width, height = self.app.size
        if self.has_class("-vast"):
            return height - _BARS_HEIGHT >= _PICTURE_MIN_HEIGHT * len(self._names)
        return width >= _PICTURE_MIN_WIDTH * len(self._names) and self.has_class("-high")

    def _count_spare_lines(self) -> int:
        width, height = self.app.size
        verdict = self.query_one("#verdict").outer_size.height
        return height - _BARS_HEIGHT - verdict - self._table.measure_min_height(width)

    def take_focus(self) -> None:
        """Focus the table."""
        self._table.take_focus()

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Offer to open a design only if one wins, and the pictures only if they fit."""
        if action == "write":
            return self._opening.rules is not None
        if action == "more":
            return self._table.has_minor_rows or not self.has_class("-high")
        if action == "pictures":
            return self._can_show_pictures
        return action != "open" or self._winner_reference is not None

    @property
    def _winner_reference(self) -> str | None:
        winner = self._verdict.winner
        return None if winner is None else self._designs[winner].reference

    def action_open(self) -> None:
        """Open the design that the verdict names."""
        if self._winner_reference is not None:
            self.post_message(DesignWanted(self._winner_reference))

    def action_write(self) -> None:
        """Write the comparison as the page of ``compare -o FILE.html``."""
        write = write_comparison_page(self.app, self._designs, self._opening, self._variants_of)
        # A worker of this screen would end unfinished if the user left the screen.
        self.app.run_worker(write, group="page", exclusive=True)

    def action_pictures(self) -> None:
        """Show or hide the architecture of each design."""
        self._wants_pictures = not self.query_one("#architectures").display
        self._place_pictures()

    def action_more(self) -> None:
        """Show or hide the minor differences. In a low terminal, they replace the explanation."""
        self.toggle_class("-more-rows")
        self._table.toggle_all_rows()
