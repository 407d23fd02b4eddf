"""Describe which fields of a design an export omits or approximates."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from advisor.formats.coverage import Coverage, State, merge_shared_steps
from advisor.formats.exporting.folder import (
    COVERAGE,
    INSTALL,
    README,
    list_approximations,
    list_manual_steps,
    summarize_files,
)
from advisor.formats.writing import Export, ExportFile
from advisor.model.git_ignore import GIT_IGNORE
from advisor.model.text import printable
from advisor.report.layout.lists import format_list
from advisor.report.layout.screen import Cell, Screen, Style, join_blocks
from advisor.report.missing_values import format_missing_values
from advisor.report.wording.fields import name_setting
from advisor.store.files import format_path
from advisor.store.output_folder import WrittenFolder
from advisor.text import format_count, join_sentences


class ExportView(NamedTuple):
    """How to describe an export."""

    screen: Screen
    has_design_fields: bool = True
    """False if the input is another tool's files, whose reader does not know the field names."""

    def name_field(self, path: str) -> str:
        """Return the path of a design field, or its title."""
        return path if self.has_design_fields else name_setting(path)


def format_file_export(exported: Export, verdict: str, view: ExportView) -> str:
    """Render what to do about an export of only the main file."""
    screen = view.screen
    lost = [each for each in exported.coverage if each.state is State.NOT_EXPRESSIBLE]
    approximated = [each for each in exported.coverage if each.state is State.APPROXIMATED]
    subject = f"The {exported.target} export"
    count = format_count(len(lost), "setting")
    in_file = tuple(each for each in exported.placeholders if each.text in exported.text)
    blocks = [
        [screen.paint(line, Style.BOLD) for line in verdict.splitlines()],
        format_missing_values(
            replace(exported, placeholders=in_file), screen, with_ids=view.has_design_fields
        ),
        _format_fields(f"{subject} does not cover {count}:", merge_shared_steps(lost), view),
    ]
    note = ""
    if approximated:
        count = format_count(len(approximated), "setting")
        note = f"{subject} approximates {count}. Add -v for the details."
    has_bundle = exported.render_deployment is not None
    others = describe_unwritten_files(exported.files, has_bundle=has_bundle)
    blocks.append(screen.format_notes([note, Cell(others)]))
    return join_blocks(*blocks) if any(blocks) else ""


def format_approximations(exported: Export, view: ExportView) -> list[str]:
    """List the settings that the summary of an export only counts."""
    fields = [each for each in exported.coverage if each.state is State.APPROXIMATED]
    return _format_fields(
        f"The {exported.target} export approximates these settings:", fields, view
    )


def describe_unwritten_files(files: Sequence[ExportFile], *, has_bundle: bool = False) -> str:
    """Name the files that only an export to a folder writes; empty if there are none."""
    names = list(summarize_files(files))
    if has_bundle:  # listing all its files would take rendering them
        names.append(f"the add-ons and scripts such as prepare.sh and {INSTALL}")
    if not names:
        return ""
    return (
        f"Only an export to a folder has {_join_names(names)}. Use "
        "-o DIR to write all files and a README with the deployment commands."
    )


def format_folder_export(
    exported: Export, folder: Path, written: WrittenFolder, screen: Screen
) -> list[str]:
    """Summarize a folder export. Its README and coverage report have the details."""
    steps = list_manual_steps(exported)
    approximated = list_approximations(exported)
    files = format_count(len(written.files) - len(written.kept), "file")
    sentences = []
    if steps:
        sentences.append(f"{README} lists {format_count(len(steps), 'manual step')}.")
    if approximated:
        fields = format_count(len(approximated), "setting")
        sentences.append(f"{COVERAGE} explains {fields} that the files do not match exactly.")
    contents = join_sentences(*sentences)
    return [
        screen.paint(f"Wrote {files} to {format_path(folder)}. Start with {README}.", Style.BOLD),
        *screen.wrap(contents),
        *screen.wrap(join_sentences(*exported.selection_notes)),
        *screen.format_notes(map(Cell, describe_existing_files(folder, written))),
    ]


def describe_existing_files(folder: Path, written: WrittenFolder) -> Iterator[str]:
    """Say what happened to the files that were already in an output folder."""
    if written.kept:
        yield f"Kept your {_join_names(written.kept)}."
    if GIT_IGNORE in written.kept:
        yield (
            f"{GIT_IGNORE} is a link or read-only, so Git may not ignore credentials. Make it a "
            "writable file, and repeat the command."
        )
    if written.backends:
        yield f"Moved your Terraform backend to {_join_names(written.backends)}."
    if written.copied:
        yield (
            f"Replaced {_join_names(written.copied)}. If you had edits there, take them from the "
            f"copies in {format_path(folder / written.copies_folder)}"
        )
    if written.moved:
        copies = format_path(folder / written.copies_folder)
        yield f"Moved {_join_names(written.moved)}, which this export does not have, to {copies}"
    if written.leftovers:
        yield f"In the folder, but not part of this output: {_join_names(written.leftovers)}."
    if edited := written.edited_leftovers:
        place = "there" if edited == written.leftovers else f"in {_join_names(edited)}"
        yield f"The new files lack any edits that you made {place}. Repeat those that you need."


def _join_names(names: Sequence[str]) -> str:
    return printable(", ".join(names), 2_000)


def _format_fields(title: str, fields: Sequence[Coverage], view: ExportView) -> list[str]:
    items = (f"{view.name_field(field.path)}: {field.note}" for field in fields)
    return format_list(title, items, view.screen)


def describe_outdated_values(outdated: Sequence[str]) -> str:
    """Name the stored values that an export did not treat as edits; empty if there are none."""
    if not outdated:
        return ""
    return (
        f"An earlier release of k8s-advisor read the imported file differently. Not treated as "
        f"your changes: {'; '.join(outdated)}. Import the file again to update the design, and "
        f"then set any of these values that you do want."
    )


def format_edit_risks(risks: Sequence[str], screen: Screen) -> Iterator[str]:
    """List what to know before an edited file is applied to a running cluster."""
    for risk in risks:
        yield from screen.wrap(f"On a running cluster: {risk}", Style.WARNING)
