"""The dialogs that duplicate and rename a design. Each returns the new name, or None if cancelled.

The change is made while the dialog is open, so that an error appears below the name.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from advisor.store.files import is_path
from advisor.tui.screens.dialogs import AskLine

if TYPE_CHECKING:
    from textual.app import App

    from advisor.actions.saved_designs import SavedDesigns
    from advisor.store.designs import DesignListEntry
    from advisor.tui import WizardContext
    from advisor.tui.editing.open_design import OpenDesign


async def rename_saved(app: App[Any], designs: SavedDesigns, entry: DesignListEntry) -> str | None:
    """Ask for a new name, and rename a saved design."""
    cluster = f'the name "{entry.design.name}"' if entry.design else "its name"
    text = f"This renames the saved design. Its cluster keeps {cluster}."
    if entry.design and entry.design.origin.tool is None:
        text += " For a cluster with another name, duplicate the design."

    def rename(name: str) -> None:
        if name != entry.name:
            designs.rename(entry.name, name)

    return await app.push_screen_wait(AskLine(f"Rename {entry.name}", text, entry.name, rename))


async def duplicate_saved(
    app: App[Any], designs: SavedDesigns, entry: DesignListEntry
) -> str | None:
    """Ask for a name, and copy a saved design."""
    text = _describe_copy(is_imported=bool(entry.design and entry.design.origin.tool))
    suggestion = designs.suggest_name(entry.name, "copy")
    duplicate = partial(designs.duplicate, entry.name)
    name = await app.push_screen_wait(
        AskLine(f"Duplicate {entry.name}", text, suggestion, duplicate)
    )
    return _announce_copy(app, name)


async def duplicate_open(
    app: App[Any], designs: SavedDesigns, opening: WizardContext, work: OpenDesign
) -> str | None:
    """Save the open design under another name with any unsaved changes, or add an environment."""
    # The start screen needs neither module.
    from advisor.tui.screens.files.design_files import ensure_original
    from advisor.tui.screens.files.sibling_form import CopyOrSiblingForm, derive_sibling

    if not await ensure_original(app, work):
        return None
    await work.confirm_nodes()
    original = work.origin or (work.design.name if work.made_from == "preset" else "")
    if not original and work.loaded and is_path(work.loaded.name):
        original = work.loaded.name
    text = _describe_copy(is_imported=not work.storage.is_named_after_file)
    if not work.is_saved:
        text += " Your unsaved changes go into the copy only."

    def save_copy(name: str) -> None:
        designs.require_free_name(name)
        designs.register_copy(original or None, work.storage.save(name))

    suggestion = work.storage.suggest_copy_name()
    form = CopyOrSiblingForm(f"Duplicate {work.storage.label}", text, suggestion, save_copy)
    name = await app.push_screen_wait(form)
    if form.environment is not None:
        return await derive_sibling(app, designs, opening, work, form.environment)
    return _announce_copy(app, name)


def _describe_copy(*, is_imported: bool) -> str:
    if is_imported:
        return "Name the copy. It describes the same imported cluster, which keeps its name."
    return "Name the copy. Its cluster gets this name too, so that it deploys separately."


def _announce_copy(app: App[Any], name: str | None) -> str | None:
    if name is not None:
        app.clear_notifications()
        app.notify("This is the copy. Press / to find an answer to change, then c to compare.")
    return name
