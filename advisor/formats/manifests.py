"""Documents of YAML as an export: the main file below its header, and the files beside it."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from advisor.formats.coverage import Coverage
from advisor.formats.drafting import Draft
from advisor.formats.heading import losses, other_notes
from advisor.formats.writing import Export, ExportFile
from advisor.formats.yaml.comments import Documents, noted_paths, stream


class Companion(NamedTuple):
    """A further file of an export."""

    part: str
    """What its name has after that of the design."""
    about: str
    title: Sequence[str]
    documents: Documents


def companion_files(draft: Draft, companions: Iterable[Companion]) -> tuple[ExportFile, ...]:
    """The further files as text."""
    return tuple(
        ExportFile(draft.file(each.part), stream(each.documents, each.title), each.about)
        for each in companions
    )


def as_export(
    target: str,
    draft: Draft,
    documents: Documents,
    *,
    header: Sequence[str],
    coverage: tuple[Coverage, ...],
    companions: Sequence[Companion] = (),
) -> Export:
    """``documents`` below ``header``, what is lost, and the notes that found no line."""
    notes = other_notes(draft.notes, noted_paths([documents, companions]))
    return Export(
        target,
        stream(documents, [*header, *losses(coverage), *notes]),
        coverage,
        companion_files(draft, companions),
        file=draft.file(),
        header=(*header, *notes),
    )
