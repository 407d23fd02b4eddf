"""Writes the designs of the Compare screen as a page to share."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from advisor.store.files import slugify_design_name
from advisor.tui.screens.export_writing import write_page
from advisor.tui.screens.picker import Picker, PickerItem

if TYPE_CHECKING:
    from textual.app import App

    from advisor.evaluate import Evaluation
    from advisor.tui import WizardContext


class ComparedDesign(NamedTuple):
    """A design on the Compare screen."""

    name: str
    evaluation: Evaluation
    reference: str | None = None
    """The name that opens it. Empty for the open design, and None for a variant of that."""
    files: tuple[Path | str, ...] = ()
    """The files that it was read from, which a page must not replace."""
    warnings: tuple[str, ...] = ()


async def write_comparison_page(
    app: App[Any], designs: Sequence[ComparedDesign], opening: WizardContext, variants_of: str
) -> None:
    """Ask where to write the page that compares the first design with another, and say where."""
    from advisor.report.record import RecordContext, build_comparison_record, html

    first, other = designs[0], await _choose_other(app, designs)
    search = opening.build_search_context()
    if other is None or search is None:
        return
    own, others = (
        RecordContext(search.catalog, search.parameters, search.rules, search.evaluate, warnings)
        for warnings in (first.warnings, other.warnings)
    )
    names = (first.name, other.name)
    pair = (first.evaluation, other.evaluation)

    def render_page() -> str:
        return html(build_comparison_record(pair, (own, others), names))

    suggested = "-vs-".join(slugify_design_name(Path(name).stem) for name in names) + ".html"
    if variants_of:
        suggested = f"{slugify_design_name(Path(variants_of).stem)}-{suggested}"
    inputs = [file for design in designs for file in design.files]
    outcome = await write_page(app, "comparison", render_page, suggested, opening.store, inputs)
    if outcome is not None and not app.is_web:  # a download announces itself
        app.notify("\n".join((outcome.status, *outcome.notes)), timeout=10, markup=False)


async def _choose_other(app: App[Any], designs: Sequence[ComparedDesign]) -> ComparedDesign | None:
    first, *others = designs
    if len(others) == 1:
        return others[0]
    items = [PickerItem(design, design.name) for design in others]
    chosen = await app.push_screen_wait(
        Picker(f"Write a page that compares {first.name} with", items)
    )
    return chosen[0] if chosen else None
