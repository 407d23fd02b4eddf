"""A design written for a tool: on stdout, or into a file or folder, after saying what gets lost."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from advisor.actions.export import in_its_file, means_folder, named, prepare, write_folder
from advisor.cli.context import AppContext
from advisor.cli.output import say, write_text
from advisor.errors import ExitCode
from advisor.formats.coverage import Coverage, State
from advisor.formats.folder import README
from advisor.formats.writing import Export
from advisor.model.design import Design
from advisor.model.text import printable
from advisor.report.findings import finding_lines
from advisor.report.text import count, wrapped
from advisor.store.files import shown
from advisor.store.references import Document, find


@dataclass(frozen=True, slots=True)
class Options:
    """What to export and where to put it, as the command line asks for it."""

    design: str
    target: str
    output: str | None = None
    force: bool = False
    tool_version: str | None = None


def write_export(options: Options) -> int:
    """Write a design for a target; refuse what the target's own code is known to refuse."""
    context = AppContext.open()
    if context.warning:
        say(f"Warning: {context.warning}")
    document = find(options.design, context.store)
    source = context.read(document)
    imported, design = source.imported, source.design
    tool = imported.source if imported is not None else design.origin.tool
    return hand_over(design, options, context, document if tool == options.target else None)


def hand_over(
    design: Design, options: Options, context: AppContext, origin: Document | None = None
) -> int:
    """Write ``design`` as ``options`` say, after telling what gets lost.

    ``origin`` is what it was read from, where that is or comes from a file of the same tool: that
    file is then changed where the design has changed, and not written anew.
    """
    ready = prepare(options.target, design, context.catalog, context.evaluate, options.tool_version)
    if origin is not None:
        from advisor.cli.importing import origin_of  # an own design pays for no importer

        ready, remark = in_its_file(
            ready, origin_of(design, origin, context.store), context.catalog
        )
        if remark:
            say(remark)
    if ready.refused:
        say(f"{options.target} or AWS would refuse this design:")
    for line in (line for finding in ready.refused for line in ["", *finding_lines(finding)]):
        say(line)
    if ready.refused and not options.force:
        say("\nNothing was exported. Change the design, or write it all the same with --force.")
        return ExitCode.FINDINGS
    for line in not_expressed(ready.export):
        say(line)
    if options.output is not None and means_folder(options.output):
        files = write_folder(ready.export, Path(options.output))
        names = printable(", ".join(files), 2_000)
        say(f"Written to {shown(Path(options.output))}: {names}. Start with {README}.")
        return ExitCode.OK
    exported = ready.export
    if options.output not in (None, "-"):
        exported = named(exported, Path(options.output).name)
    write_text(exported.text, options.output)
    _tell_of_further_files(ready.export)
    return ExitCode.OK


def _tell_of_further_files(export: Export) -> None:
    if export.files:
        names = ", ".join(file.name for file in export.files)
        say(f"More files belong to this export: {printable(names, 2_000)}.")
        say("All of them, with the commands in order: -o DIR")


def not_expressed(exported: Export) -> list[str]:
    """What the target cannot take as it is, as lines to read; the file's header says it, too."""
    lost = [each for each in exported.coverage if each.state is State.NOT_EXPRESSIBLE]
    other = [each for each in exported.coverage if each.state is State.APPROXIMATED]
    fields = count(len(lost), "field")
    return [
        *_notes(f"{exported.target} cannot express {fields} of this design:", lost),
        *_notes(f"{exported.target} says in its own way:", other),
    ]


def _notes(heading: str, fields: Sequence[Coverage]) -> list[str]:
    if not fields:
        return []
    lines = [heading]
    for field in fields:
        lines += wrapped(f"{field.path}: {field.note}", "  ", hanging="  ")
    return lines
