"""``designs``: list, show, rename, delete and restore saved designs."""

from __future__ import annotations

from datetime import datetime
from functools import cache
from typing import TYPE_CHECKING

import click

from advisor.cli.common import CommonOptions, report_input
from advisor.cli.creating.new import save_copy
from advisor.cli.options import (
    DESIGN,
    format_option,
)
from advisor.cli.output import (
    detect_screen,
    print_status,
    report_displaced_design,
    write_json,
)
from advisor.errors import NotFoundError

if TYPE_CHECKING:
    from advisor.store.designs import DesignListEntry


@click.group("designs", short_help="Manage saved designs.")
def designs() -> None:
    """List, show, rename, copy, delete and restore locally saved designs."""


@designs.command("list", short_help="List saved designs.")
@format_option
def list_designs(output_format: str) -> None:
    """List saved designs with their price and the answers that tell them apart.

    An invalid file is listed with its error.
    """
    from advisor.store.designs import DesignStore

    entries = DesignStore().entries()
    if output_format == "json":
        for entry in entries:
            write_json(_entry_data(entry))
        return
    if entries:
        from advisor.report.saved_designs import format_saved_designs

        # Broken settings then cost the list only its prices.
        get_context = cache(CommonOptions().open_context)
        lines = format_saved_designs(
            entries, lambda design: get_context().evaluate(design), detect_screen()
        )
        click.echo("\n".join(lines))
        print_status("To see what an estimate leaves out, run: k8s-advisor cost NAME")
    else:
        print_status("No saved designs. To create one, run: k8s-advisor ask ha-kops --name NAME")


def _entry_data(entry: DesignListEntry) -> dict[str, str | None]:
    return {
        "name": entry.name,
        "path": str(entry.path),
        "modified": entry.modified.isoformat(timespec="seconds"),
        "title": entry.design.title if entry.design else None,
        "problem": entry.problem.message if entry.problem else None,
    }


def _format_time(moment: datetime) -> str:
    """Format a time in the local time zone."""
    return f"{moment.astimezone():%Y-%m-%d %H:%M}"


@designs.command("presets", short_help="List the built-in presets.")
@format_option
def presets(output_format: str) -> None:
    """List the built-in presets. Use a preset as a starting point, or as any DESIGN argument."""
    from advisor import presets

    titles = {name: presets.summary(name)[0] for name in presets.names()}
    if output_format == "json":
        for name, title in titles.items():
            write_json({"name": name, "title": title})
        return
    for line in detect_screen().format_records((), list(titles.items())):
        click.echo(line)


@designs.command("show", short_help="Print the YAML of a design or preset.")
@click.argument("design", type=DESIGN)
def show(design: str) -> None:
    """Print the YAML of DESIGN, which is a saved design, a preset or a path."""
    from advisor.actions.designs import resolve_design
    from advisor.store.designs import DesignStore

    resolved = resolve_design(design, CommonOptions().input_options(), store=DesignStore())
    report_input(resolved)
    click.echo(resolved.data.decode(errors="replace"), nl=False)


@designs.command("rename", short_help="Rename a saved design.")
@click.argument("design", type=DESIGN)
@click.argument("new_name")
def rename(design: str, new_name: str) -> None:
    """Rename a saved design and keep its history and unsaved work.

    The cluster name inside the design does not change.
    """
    from advisor.actions.saved_designs import SavedDesigns
    from advisor.store.designs import DesignStore

    renamed = SavedDesigns(DesignStore()).rename(design, new_name)
    print_status(f"Renamed to {renamed.path}.")
    report_displaced_design(renamed)


@designs.command("duplicate", short_help="Copy a design or preset under a new name.")
@click.argument("design", type=DESIGN)
@click.argument("new_name")
def duplicate(design: str, new_name: str) -> None:
    """Copy DESIGN (a saved design, a preset or a path) and save it as NEW_NAME.

    The copy describes a second cluster named NEW_NAME, even if DESIGN was imported. To try changes
    to an imported cluster under its own name, duplicate it in the wizard.
    """
    save_copy(design, new_name)


@designs.command("delete", short_help="Delete a saved design.")
@click.argument("design", type=DESIGN)
def delete(design: str) -> None:
    """Delete a saved design. To undo, run `k8s-advisor designs restore`.

    If a new design takes its name, restore it as DESIGN-deleted.
    """
    from advisor.store.designs import DesignStore

    DesignStore().delete(design)
    print_status(f"Deleted {design}. To undo, run: k8s-advisor designs restore {design}")


@designs.command("history", short_help="List the earlier versions of a design.")
@click.argument("design", type=DESIGN)
@format_option
def history(design: str, output_format: str) -> None:
    """List the earlier versions of a saved design, newest first."""
    from advisor.inputs import classify_reference, resolve
    from advisor.inputs.resolver import find_abbreviated_proposal
    from advisor.store.designs import DesignStore

    store = DesignStore()
    versions = store.versions(design)  # a deleted design of this name has some
    if not versions and find_abbreviated_proposal(design, store):
        proposal = resolve(design, store=store)
        report_input(proposal)
        versions = store.versions(proposal.reference)
    if not versions:
        classify_reference(design, store)  # raises if the design does not exist
        print_status("This design has no earlier versions.")
    if output_format == "json":
        for each in versions:
            write_json({"version": each.number, "saved": each.saved_at.isoformat("T", "seconds")})
        return
    for line in detect_screen().format_records(
        (), [(str(v.number), _format_time(v.saved_at)) for v in versions], right=(0,)
    ):
        click.echo(line)


@designs.command("restore", short_help="Restore an earlier version or a deleted design.")
@click.argument("design", type=DESIGN)
@click.option(
    "--version",
    "number",
    type=int,
    help="Version number from `designs history` (default: most recent).",
)
def restore(design: str, number: int | None) -> None:
    """Restore an earlier version or a deleted design. The current version stays in the history."""
    from advisor.inputs import classify_reference
    from advisor.inputs.resolver import find_abbreviated_proposal
    from advisor.store.designs import DesignStore

    store = DesignStore()
    try:
        saved = store.restore(design, number)
    except NotFoundError:
        if not store.versions(design):
            if find_abbreviated_proposal(design, store):
                raise store.create_not_found_error(design) from None
            classify_reference(design, store)  # raises if the design does not exist
        raise
    print_status(f"Restored to {saved.path}.")
