"""Describe the values that an export still lacks, and the command that fills them in."""

from __future__ import annotations

from pathlib import Path
from shlex import quote
from typing import Final

from advisor.formats.exporting.result import Export
from advisor.formats.steps.command_blocks import format_steps
from advisor.formats.steps.lines import Command
from advisor.report.layout.lists import format_list
from advisor.report.layout.screen import Screen

_HOW_TO_FILL: Final = (
    "In a script, set them with ask --in-place --answer ID=VALUE and export again. To also rename "
    "a cluster that was not created, or to choose its nodes again, add --answer "
    "cluster-exists=false. To fill them in with the wizard, run:"
)


def format_missing_values(exported: Export, screen: Screen, *, with_ids: bool) -> list[str]:
    """List the values to fill in. Someone who has no design has no use for the questions' IDs."""
    items = (
        f"{value.title_with_id if with_ids else value.title}: {value.advice}"
        for value in exported.missing_values
    )
    return format_list("Fill in before you deploy:", items, screen)


def format_fill_steps(exported: Export, folder: Path, screen: Screen) -> list[str]:
    """Return the lines that end an export to ``folder``; none if no value is missing."""
    if not (exported.missing_values and exported.holds_design):
        return []
    return list(format_steps((_HOW_TO_FILL, _format_fill_command(folder)), screen.wrap))


def list_fill_steps(exported: Export, folder: Path) -> tuple[str, ...]:
    """Return one sentence and the command, for someone who has seen the wizard's form."""
    titles = ", ".join(value.title for value in exported.missing_values)
    return f"Still missing: {titles}. To continue, run:", _format_fill_command(folder)


def _format_fill_command(folder: Path) -> Command:
    """Open ``folder`` in the wizard. The slashes tell it from a saved design and an option."""
    path = f"./{folder}/" if str(folder).startswith("-") else f"{folder}/"
    return Command(f"k8s-advisor {quote(path)}")
