"""Read what a folder holds before an export: one earlier export, or two that git has merged."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

from advisor.actions.export_history.changes import ExportUpdate, plan_export_update
from advisor.actions.export_history.merged_folder import join_export_records, join_folder_records
from advisor.actions.export_history.record import ExportRecord, parse_record
from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.formats import writing
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.exporting.result import Export
from advisor.formats.exporting.standbys import REGIONS_FOLDER
from advisor.inputs.exported_folder import KIND
from advisor.model.design import Design
from advisor.store.content_digests import FORMATTED_SUFFIXES, compute_content_digest
from advisor.store.folder_transaction import is_inside_folder
from advisor.store.output_folder import (
    MAX_RECORD_BYTES,
    RECORD,
    DamagedRecordError,
    FolderRecord,
    parse_merged_records,
    read_content,
    read_record,
)


@dataclass(frozen=True, slots=True)
class EarlierExport:
    """The state from which an export to a folder starts."""

    folder: Path
    files: FolderRecord | None
    record: ExportRecord | None
    merged_sides: Sequence[Mapping[str, str]] = ()
    """After a merge, the text of the files as each side generated them."""

    @property
    def digests(self) -> Mapping[str, str]:
        """Of the generated files, by name."""
        return self.files.digests.get(KIND, {}) if self.files else {}

    @property
    def retired_files(self) -> Sequence[str]:
        """The files that only exports before the last one had."""
        return self.record.retired_files if self.record else ()

    def list_files(self) -> list[str]:
        """Return the recorded files, and the templates that an export without a record left."""
        digests = self.files.digests.values() if self.files else ()
        templates = (
            file.relative_to(self.folder).as_posix()
            for cluster in ("", f"{REGIONS_FOLDER}*/")
            for pattern in ("aws/*.yaml", "*-endpoints.yaml")
            for file in self.folder.glob(cluster + pattern)
        )
        return [*(name for names in digests for name in names), *self.retired_files, *templates]


def read_earlier_state(
    folder: Path, design: Design | None, catalog: Catalog, *, overwrite: bool
) -> EarlierExport:
    """Return what ``folder`` holds before ``design`` is exported to it.

    Raises:
        DamagedRecordError: Its record cannot be read, and ``overwrite`` is not set.
    """
    try:
        if design is not None and (sides := _read_merged_records(folder)):
            return _join_sides(folder, sides, design, catalog)
        files = read_record(folder)
        record = parse_record(files.export, folder) if files and files.export else None
        if files and record and design and KIND not in files.contents:
            found = read_folder_files(folder, list(files.digests.get(KIND, {})))
            files = recover_content_digests(files, found, record, design, catalog)
        return EarlierExport(folder, files, record)
    except DamagedRecordError:
        if not overwrite:
            raise
    return EarlierExport(folder, read_record(folder, overwrite=True), None)


def recover_content_digests(
    files: FolderRecord,
    found: Mapping[str, bytes],
    record: ExportRecord,
    design: Design,
    catalog: Catalog,
) -> FolderRecord:
    """Return the record of an earlier release, completed for the changed files among ``found``.

    Its design is exported again. A file that this release writes otherwise still counts as edited.
    """
    changed = [
        name
        for name, data in found.items()
        if name.endswith(FORMATTED_SUFFIXES) and not files.has_bytes(KIND, name, data)
    ]
    if not changed or KIND in files.contents:
        return files
    contents = {}
    # The export before the last one had most of the files that are left over.
    for export in filter(None, (record.before, record)):
        with suppress(AdvisorError):
            texts = generate_again(export, design, catalog, list(files.digests[KIND]))
            for name in texts.keys() & changed:
                data = texts[name].encode()
                digest = compute_content_digest(name, data)
                is_same = export is record and digest == compute_content_digest(name, found[name])
                if digest and (is_same or files.has_bytes(KIND, name, data)):
                    contents[name] = digest
    return files._replace(contents={**files.contents, KIND: contents})


def read_earlier_export(folder: Path) -> ExportRecord | None:
    """Return the record of the export in ``folder``; None if it has no readable one."""
    files = next(iter(_read_merged_records(folder)), None) or read_record(folder, overwrite=True)
    with suppress(DamagedRecordError):
        return parse_record(files.export, folder) if files and files.export else None
    return None


def repeat_export(
    export: Export, record: ExportRecord, catalog: Catalog, earlier_files: Sequence[str]
) -> ExportUpdate:
    """Adapt ``export`` to the folder as it was before the export of ``record``."""
    before = record.before
    export = replace(export, change_warnings=record.warnings)
    return plan_export_update(
        export, before, catalog, is_first=before is None, earlier_files=earlier_files
    )


def read_folder_files(folder: Path, names: Sequence[str]) -> dict[str, bytes]:
    """Return the content of those ``names`` that are files in ``folder``."""
    inside = (name for name in names if is_inside_folder(folder, name))
    return {name: data for name in inside if (data := read_content(folder / name)) is not None}


def _read_merged_records(folder: Path) -> list[FolderRecord]:
    path = folder / RECORD
    if not path.is_file() or path.stat().st_size > MAX_RECORD_BYTES:
        return []
    return parse_merged_records(read_content(path) or b"")


def _join_sides(
    folder: Path, sides: Sequence[FolderRecord], design: Design, catalog: Catalog
) -> EarlierExport:
    ours, theirs = (parse_record(side.export, folder) for side in sides)
    if (ours.target, ours.design.name) != (theirs.target, theirs.design.name):
        raise DamagedRecordError(folder, "a merge has left the exports of two clusters in it")
    names = [name for side in sides for name in side.digests.get(KIND, {})]
    files = join_folder_records(sides, KIND, read_folder_files(folder, names))
    try:
        texts = [generate_again(side, design, catalog, names) for side in (ours, theirs)]
    except AdvisorError:
        raise DamagedRecordError(folder, "one side of its merge cannot be exported") from None
    return EarlierExport(folder, files, join_export_records(ours, theirs, design), texts)


def generate_again(
    record: ExportRecord, design: Design, catalog: Catalog, names: Sequence[str]
) -> dict[str, str]:
    """Return the text of the files of ``record``. ``design`` is the present one."""
    export = writing.export(record.target, record.restore_design(design), catalog)
    export = replace(
        export,
        holds_design=record.holds_design,
        version_warning=record.version_warning,
        estimate=record.estimate,
    )
    repeated = repeat_export(export, record, catalog, names).export
    return {file.name: file.text for file in list_files_with_readme(repeated)}
