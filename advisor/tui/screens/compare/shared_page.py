"""Writes the designs of the Compare screen as a page to share."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from advisor.store.files import slugify_design_name
from advisor.tui.screens.files.export_writing import write_page

if TYPE_CHECKING:
    from textual.app import App

    from advisor.evaluate import Evaluation
    from advisor.recommend.answers.applying import Answer
    from advisor.report.summary.comparison_table import ComparisonTable
    from advisor.tui import WizardContext
    from advisor.tui.start_items import StartItem

_MAX_NAMES_IN_FILE: Final = 3


class ComparedDesign(NamedTuple):
    """A design on the Compare screen."""

    name: str
    evaluation: Evaluation
    item: StartItem | None = None
    """None for the open design and its variants."""
    answer: Answer | None = None
    """The answer that turns the open design into this variant."""
    files: tuple[Path | str, ...] = ()
    """The files that it was read from, which a page must not replace."""
    warnings: tuple[str, ...] = ()

    def list_fix_arguments(self) -> tuple[str, ...]:
        """Return what loads a saved design or a folder in ``fix``; nothing for any other."""
        item = self.item
        is_stored = item is not None and not item.recovery and (item.entry or item.folder)
        return (item.reference,) if item and is_stored else ()


async def write_comparison_page(
    app: App[Any],
    table: ComparisonTable,
    designs: Sequence[ComparedDesign],
    opening: WizardContext,
    variants_of: str,
) -> None:
    """Ask where to write the page with all designs, and say where it is."""
    from advisor.report.record.comparison_page import render_comparison_page

    warnings = [text for design in designs for text in design.warnings]
    render_page = partial(render_comparison_page, table, warnings)
    names = [slugify_design_name(design.name) for design in designs]
    if len(names) > _MAX_NAMES_IN_FILE:
        names[1:] = [f"{len(names) - 1}-others"]
    suggested = "-vs-".join(names) + ".html"
    if variants_of:
        suggested = f"{slugify_design_name(Path(variants_of).stem)}-{suggested}"
    inputs = [file for design in designs for file in design.files]
    outcome = await write_page(app, "comparison", render_page, suggested, opening.store, inputs)
    if outcome is not None and not app.is_web:  # a download announces itself
        app.notify("\n".join((outcome.status, *outcome.notes)), timeout=10, markup=False)
