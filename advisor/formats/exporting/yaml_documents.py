"""Assemble a YAML export from its header, main documents and companion files."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from advisor.formats.coverage import Coverage
from advisor.formats.exporting.comments import (
    Documents,
    list_commented_paths,
    render_comment,
    render_yaml_stream,
)
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.file_header import Instructions, build_file_header
from advisor.formats.exporting.header import list_remaining_notes
from advisor.formats.exporting.result import Export, ExportFile


class CompanionFile(NamedTuple):
    """An additional YAML file in an export."""

    part: str
    """The file name suffix that follows the design's name."""
    about: str
    title: Sequence[str]
    documents: Documents


def render_companion_files(
    draft: ExportDraft, companions: Iterable[CompanionFile]
) -> tuple[ExportFile, ...]:
    """Render the companion files as YAML text."""
    return tuple(
        ExportFile(
            draft.file(each.part), render_yaml_stream(each.documents, each.title), each.about
        )
        for each in companions
    )


def build_yaml_export(
    target: str,
    draft: ExportDraft,
    documents: Documents,
    *,
    header: Instructions,
    coverage: tuple[Coverage, ...],
    companions: Sequence[CompanionFile] = (),
) -> Export:
    """Build an export whose main file ends with the notes that belong to none of its lines."""
    notes = list_remaining_notes(draft.notes, list_commented_paths([documents, companions]))
    body = render_yaml_stream(documents, ())
    comment = render_comment(build_file_header(header, body, coverage))
    return Export(
        target,
        comment + body + render_comment(notes),
        coverage,
        render_companion_files(draft, companions),
        file=draft.file(),
        header=(*header.readme, *notes),
        file_steps=tuple(header.file_steps),
        header_comment=comment,
    )
