"""The dialogs that duplicate and rename a design. Each returns the new name, or None if cancelled.

The change is made while the dialog is open, so that an error appears below the name.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from advisor.store.files import slugify_design_name
from advisor.tui.screens.dialogs import AskLine

if TYPE_CHECKING:
    from textual.app import App

    from advisor.actions.saved_designs import SavedDesigns
    from advisor.store.designs import DesignListEntry
    from advisor.tui.open_design import OpenDesign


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
    return await _ask_for_copy(
        app, designs, entry.name, text, partial(designs.duplicate, entry.name)
    )


async def ensure_original(app: App[Any], work: OpenDesign) -> bool:
    """Save a design that exists only in the wizard, before it is copied. False if cancelled."""
    from advisor.tui.screens.files import save_as  # not needed for the start screen

    has_original = work.origin or work.made_from
    return bool(has_original or await save_as(app, work, "Save the original first"))


async def duplicate_open(app: App[Any], designs: SavedDesigns, work: OpenDesign) -> str | None:
    """Ask for a name, and save the open design under it, with any unsaved changes."""
    if not await ensure_original(app, work):
        return None
    await work.confirm_nodes()
    original = work.origin or work.design.name
    text = _describe_copy(is_imported=not work.storage.is_named_after_file)
    if not work.is_saved:
        text += " Your unsaved changes go into the copy only."
    text += " For a smaller staging or development cluster, cancel and search for staging with /."

    def save_copy(name: str) -> None:
        designs.require_free_name(name)
        is_listed = bool(work.origin) or work.made_from == "preset"
        designs.register_copy(original if is_listed else None, work.storage.save(name))

    return await _ask_for_copy(app, designs, original, text, save_copy)


def _describe_copy(*, is_imported: bool) -> str:
    if is_imported:
        return "Name the copy. It describes the same imported cluster, which keeps its name."
    return "Name the copy. Its cluster gets this name too, so that it deploys separately."


async def _ask_for_copy(
    app: App[Any], designs: SavedDesigns, original: str, text: str, save: Callable[[str], None]
) -> str | None:
    suggestion = designs.suggest_name(slugify_design_name(Path(original).stem), "copy")
    name = await app.push_screen_wait(AskLine(f"Duplicate {original}", text, suggestion, save))
    if name is not None:
        app.clear_notifications()
        app.notify("This is the copy. Press / to find an answer to change, then c to compare.")
    return name
