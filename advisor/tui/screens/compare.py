"""The screen that says which design to choose, and shows how the designs differ."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, ClassVar, Final

from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Container, Vertical
from textual.content import Content
from textual.widgets import Static

from advisor.compare import compare
from advisor.recommend import choose_design
from advisor.report.summary.comparison_rows import split_verdict
from advisor.report.summary.comparison_table import ComparisonTable
from advisor.tui.messages import DesignWanted
from advisor.tui.small_terminal import WizardScreen
from advisor.tui.theme import MUTED, SUCCESS
from advisor.tui.widgets.architecture import ArchitecturePicture
from advisor.tui.widgets.banner import build_banner
from advisor.tui.widgets.columns import wrap_lines
from advisor.tui.widgets.comparison import DifferenceTable

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.rules import RuleBook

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
        Binding("m", "more", "More rows", id="compare.more"),
        Binding("space", "pictures", "Architecture", id="compare.pictures"),
        Binding("c", "app.compare", "Select designs", id="compare.other"),
        Binding("question_mark", "app.keys", "Help", key_display="?", id="compare.help"),
        Binding("q", "app.leave", "Quit", id="compare.quit"),
    ]

    def __init__(
        self,
        names: Sequence[str],
        evaluations: Sequence[Evaluation],
        rules: RuleBook | None = None,
        references: Sequence[str] = (),
    ) -> None:
        """Create the screen. With ``rules``, changes from the first design are also checked.

        ``references`` contains the name that opens each design, or an empty string for the open
        one.
        """
        super().__init__()
        self._names, self._evaluations = tuple(names), tuple(evaluations)
        self._references = tuple(references)
        self._verdict = choose_design(evaluations, names)
        self._titles = [
            f"★ {name}" if index == self._verdict.winner else name
            for index, name in enumerate(names)
        ]
        comparison = compare(evaluations, rules)
        self._contents = ComparisonTable(comparison)
        self._table = DifferenceTable(comparison, self._contents, self._names, self._titles)
        self._wants_pictures: bool | None = None
        """None until the user shows or hides them."""

    def compose_body(self) -> ComposeResult:
        """Create the verdict, the table and the pictures."""
        today = self._evaluations[0].today
        yield build_banner("Compare", f"{len(self._names)} designs, as of {today}")
        with Container(id="compare-body"):
            with Vertical(id="compare-text"):
                verdict = Static(self._render_verdict(), id="verdict", classes="pane")
                verdict.border_title = "Verdict"
                yield verdict
                yield self._table
            with Container(id="architectures"):
                for title, evaluation in zip(self._titles, self._evaluations, strict=True):
                    picture = ArchitecturePicture(classes="pane")
                    picture.border_title = Content(title)
                    picture.show(evaluation)
                    yield picture

    def _render_verdict(self) -> Content:
        headline, reason = split_verdict(self._verdict, self._names)
        if self._verdict.winner is None:
            lead = Content.styled(headline, "bold")
        else:
            lead = Content.styled(f"★ {headline}", f"bold {SUCCESS}")
        steps = self._contents.describe_differences(self._verdict, self._names)
        notes = " ".join(steps or self._contents.similarities)
        return Content.assemble(lead, f" {reason}", (f"\n{notes}" if notes else "", MUTED))

    def on_resize(self) -> None:
        """Show the pictures if they fit."""
        self.call_after_refresh(self._place_pictures)

    def _place_pictures(self) -> None:
        """Unless the user wants them, the pictures take no room that the differences need."""
        is_wanted = self._wants_pictures
        if is_wanted is None:
            is_wanted = self.has_class("-vast") or self._count_spare_lines() >= _PICTURE_HEIGHT
        self.query_one("#architectures").display = is_wanted and self._can_show_pictures
        self.refresh_bindings()

    @property
    def _can_show_pictures(self) -> bool:
        width, height = self.app.size
        if self.has_class("-vast"):
            return height - _BARS_HEIGHT >= _PICTURE_MIN_HEIGHT * len(self._names)
        return width >= _PICTURE_MIN_WIDTH * len(self._names) and self.has_class("-high")

    def _count_spare_lines(self) -> int:
        width, height = self.app.size
        frame = self.query_one("#verdict").gutter
        verdict = len(wrap_lines(self._render_verdict(), width - frame.width)) + frame.height
        return height - _BARS_HEIGHT - verdict - self._table.measure_height(width)

    def take_focus(self) -> None:
        """Focus the table."""
        self._table.take_focus()

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Offer to open a design only if one wins, and the pictures only if they fit."""
        if action == "more":
            return self._table.has_minor_rows
        if action == "pictures":
            return self._can_show_pictures
        return action != "open" or (bool(self._references) and self._verdict.winner is not None)

    def action_open(self) -> None:
        """Open the design that the verdict names."""
        if self._verdict.winner is not None:
            self.post_message(DesignWanted(self._references[self._verdict.winner]))

    def action_pictures(self) -> None:
        """Show or hide the architecture of each design."""
        self._wants_pictures = not self.query_one("#architectures").display
        self._place_pictures()

    def action_more(self) -> None:
        """Show or hide the minor differences."""
        self._table.toggle_all_rows()
