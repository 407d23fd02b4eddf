"""The dialog that selects the designs to compare."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Final

from textual.app import App

from advisor import presets
from advisor.errors import AdvisorError
from advisor.tui.screens.compare import CompareScreen
from advisor.tui.screens.dialogs import show_error_dialog
from advisor.tui.screens.picker import Picker, PickerItem

if TYPE_CHECKING:
    from advisor.tui import WizardContext
    from advisor.tui.open_design import OpenDesign

_MAX_DESIGNS: Final = 4


async def choose_designs(
    app: App[Any], opening: WizardContext, work: OpenDesign | None
) -> CompareScreen | None:
    """Ask which designs to compare with the open one; None when it is cancelled."""
    least, most = (1, _MAX_DESIGNS - 1) if work else (2, _MAX_DESIGNS)
    title = f"Compare {work.design.name} with" if work else "Select designs to compare"
    items = [
        item
        for item in _list_comparable_designs(opening)
        if not _is_unchanged_open_design(item, work)
    ]
    chosen = await app.push_screen_wait(Picker(title, items, several=True, least=least))
    if chosen is None:
        return None
    if len(chosen) > most:
        app.notify(f"Choose at most {most} designs.", severity="warning")
        return None
    names, evaluated = [], []
    if work is not None:
        name = work.origin or work.design.name
        names.append(name if work.is_saved else f"{name} (unsaved)")
        evaluated.append(work.evaluation)
    for name in chosen:
        try:
            evaluated.append(opening.evaluator(opening.load_listed(name).design))
        except AdvisorError as problem:
            await show_error_dialog(app, f"Cannot read {name}", problem)
            return None
        names.append(name)
    references = [*([""] if work is not None else []), *chosen]
    return CompareScreen(names, evaluated, opening.rules, references)


def _list_comparable_designs(opening: WizardContext) -> list[PickerItem]:
    saved = [PickerItem(name, name, "saved") for name in opening.store.names()]
    return saved + [PickerItem(name, name, presets.summary(name)[0]) for name in presets.names()]


def _is_unchanged_open_design(item: PickerItem, work: OpenDesign | None) -> bool:
    """Return whether ``item`` is the open design and has no unsaved changes."""
    if work is None or not work.is_saved:
        return False
    if work.origin:
        return bool(item.value == work.origin)
    return item.value == work.design.name and presets.load(item.value) == work.design
