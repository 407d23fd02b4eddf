"""Files of other tools and running clusters: imported as designs, or taken where a design is."""

from __future__ import annotations

import re
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Final

import click

from advisor import presets
from advisor.catalog import Catalog
from advisor.cli.output import json_line, refuse_two_on_stdout, say
from advisor.errors import AdvisorError, ExitCode
from advisor.formats.imported import How, Imported
from advisor.formats.reading import read_files
from advisor.formats.sources import SOURCES, InputFile
from advisor.formats.terraform_files import is_terraform, most_bytes
from advisor.model.design import Design
from advisor.model.text import MAX_PLAN_BYTES, in_utf8
from advisor.store.designs import Store
from advisor.store.files import check_name, is_path, read_file
from advisor.store.folders import files_of_cluster, joined, with_values
from advisor.store.origins import Kept, keep, kept
from advisor.store.prices import price_catalog
from advisor.store.references import STDIN, Document, Source

_STDOUT: Final = "-"


@dataclass(frozen=True, slots=True)
class Options:
    """What to import and where to put the design, as the command line asks for it."""

    file: str
    source: str | None
    name: str | None
    output: str | None
    overwrite: bool
    verbose: bool
    output_format: str
    cluster: str = ""
    """The address of the one meant, where a plan has several."""


def carry_out(options: Options) -> int:
    """Import, report, save, and give the exit code."""
    check_order(options)
    files = _files(options.file)
    name = "standard input" if options.file == STDIN else options.file
    catalog = price_catalog()
    imported = read_files(
        files, name, catalog=catalog, source=options.source, cluster=options.cluster
    )
    deliver(imported, name, files, options)
    return ExitCode.OK


def check_order(options: Options) -> None:
    """Refuse an order that asks for two things in one place, or one that no design can have."""
    if options.name is not None:
        check_name(options.name)
        if options.output is not None:
            raise click.UsageError("--name saves a design, --output writes a file: take one.")
    if options.output == _STDOUT:
        refuse_two_on_stdout(options.output_format)


def deliver(imported: Imported, name: str, files: list[InputFile], options: Options) -> None:
    """Report on ``imported``, which ``name`` tells, and save its design; with its files, if any."""
    from advisor.report.imported import imported_data, imported_text  # to judge takes no report

    _refuse_taken_name(imported, options)
    to_stderr = options.output == _STDOUT
    if options.output_format == "json":
        click.echo(json_line(imported_data(imported)), nl=False, err=to_stderr)
    else:
        text = imported_text(imported, name, verbose=options.verbose)
        click.echo(text, nl=False, err=to_stderr)
    _save(imported, files, options)


def _refuse_taken_name(imported: Imported, options: Options) -> None:
    """Before the report, which is long: the name that the design would get must be free."""
    name = options.name or imported.design.name
    if (options.output or name) in presets.names():
        raise AdvisorError(
            f"{options.output or name} is a preset.", hint="Choose another name with --name."
        )
    if options.output is None and not options.overwrite and name in Store().names():
        raise AdvisorError(
            f"A design named {name} exists already.",
            hint="Take another name (--name NAME), or replace it (--overwrite).",
        )


def _save(imported: Imported, files: list[InputFile], options: Options) -> None:
    from advisor.model.document import write_design  # nor is anything saved
    from advisor.session import changed

    store = Store()
    target = options.output or options.name or imported.design.name
    folder = Path(target).parent if is_path(target) else store.folder
    if target == _STDOUT:
        folder = store.folder
    design = imported.design
    if files and SOURCES[imported.source].keeps:
        origin = keep(joined(tuple(files)), options.file, folder, store.folder)
        origin["tool"] = imported.design.provisioner.tool.value
        design = changed(design, {f"origin.{key}": value for key, value in origin.items()})
    if target == _STDOUT:
        click.echo(write_design(design), nl=False)
        return
    saved = store.save(target, design, overwrite=options.overwrite)
    say(f"\nSaved {saved.path}. Judge it: k8s-advisor check {target}")


# What to read


def _files(reference: str) -> list[InputFile]:
    if reference == STDIN:
        data = sys.stdin.buffer.read(MAX_PLAN_BYTES + 1)
        return [InputFile("standard input", in_utf8(data))]
    path = Path(reference)
    if path.is_dir():
        return list(files_of_cluster(path))
    data = in_utf8(read_file(path, most_bytes(reference)))
    return (
        list(with_values(path, data))
        if is_terraform(data, reference)
        else [InputFile(str(path), data)]
    )


def imported_source(document: Document, catalog: Catalog, release: str | None = None) -> Source:
    """The design read from ``document``, of another tool's file or folder.

    It is read as one for ``release`` of the tool, or for the one it shows.

    Raises:
        DocumentError: it is not readable, or of a tool whose files are not read.
        ExportError: that release is not known.
    """
    files = document.files or (InputFile(document.name, document.data),)
    imported = read_files(
        files, document.name, catalog=catalog, release=release or "", cluster=document.cluster
    )
    if release is not None:
        from advisor.actions.export import known_release  # only who asks pays for exporters

        known_release(imported.source, release)
    text = ""
    if SOURCES[imported.source].keeps:
        text = document.data.decode("utf-8", errors="surrogateescape")
    return Source(document.kind, imported.design, None, imported, document.name, text)


# What to write again


def origin_of(design: Design, document: Document, store: Store) -> Kept:
    """The text to which an export of ``design``, read from ``document``, may be an edit."""
    if document.foreign:
        return Kept(document.data.decode("utf-8", errors="surrogateescape"))
    folder = document.saved.path.parent if document.saved is not None else None
    return kept(design, folder, store.folder)


_LIVE: Final = re.compile(r"eks:([0-9A-Za-z][0-9A-Za-z_-]{0,99})")
_LINE: Final = 78


def carry_out_live(options: Options, region: str | None, profile: str | None) -> int:
    """Ask AWS, report, save, and give the exit code."""
    check_order(options)
    imported = read_running(options.file, region, profile)
    name = f"{options.file} in {imported.design.placement.region}"
    deliver(imported, name, [], options)
    missing = [str(each.value) for each in imported.of(How.UNREADABLE)]
    if missing:
        say(
            f"Not readable, and not in the design: {', '.join(missing)}. "
            "All it takes: k8s-advisor import --policy"
        )
    return ExitCode.OK


def read_running(reference: str, region: str | None, profile: str | None) -> Imported:
    """The cluster that ``eks:NAME`` means, as AWS tells it."""
    named = _LIVE.fullmatch(reference)
    if named is None:
        raise click.UsageError("--live takes eks:NAME, the name of an EKS cluster.")
    from advisor.formats.live import LiveCluster, read_live  # files pay for no boto3

    cluster = LiveCluster(named[1], region, profile)
    narrator = _Narrator()
    try:
        return read_live(cluster, catalog=price_catalog(), tell=narrator.asks)
    except KeyboardInterrupt:
        narrator.clear()
        say("Nothing was saved.")
        raise
    finally:
        narrator.clear()


class _Narrator:
    """Says on a terminal what AWS is asked about."""

    def __init__(self) -> None:
        self._moving = sys.stderr.isatty()

    def asks(self, about: str) -> None:
        if self._moving:
            click.echo(f"\r{f'Asking AWS about {about}':<{_LINE}}", err=True, nl=False)

    def clear(self) -> None:
        if self._moving:
            click.echo(f"\r{'':<{_LINE}}\r", err=True, nl=False)
