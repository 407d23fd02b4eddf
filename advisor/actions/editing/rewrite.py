"""Export a design as a minimal edit of the file it was imported from."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import cached_property, lru_cache
from typing import TYPE_CHECKING, Any

from advisor.addons.stand_ins import (
    clear_stand_ins,
    list_uncleared_fields,
    mark_external_addons,
)
from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.formats.base import ExportChange
from advisor.formats.editing.user_edits import OutdatedValue, RebasedDesign, rebase_edits
from advisor.formats.import_result import ImportResult
from advisor.formats.importer import import_file
from advisor.formats.registry import get_reader
from advisor.formats.writing import Export, ExportFile, export
from advisor.formats.yaml.documents import parse_documents
from advisor.formats.yaml.merge import DocumentEdit
from advisor.formats.yaml.splice import NotMergedError, apply_edits_to_text
from advisor.model.derived_fields import update_origin
from advisor.model.design import Design
from advisor.model.imported.assumed_zones import (
    copy_assumed_zones,
)
from advisor.model.queries.ingress_traffic import copy_ingress_defaults
from advisor.store.files import compute_digest

if TYPE_CHECKING:
    from advisor.actions.loading.cluster import Cluster


class OriginalFile:
    """An imported file, parsed once so that it can be edited to match several designs.

    ``before`` is the design of the unedited file. By default it is imported from ``text``.
    """

    def __init__(
        self, text: str, target: str, catalog: Catalog, before: Design | None = None
    ) -> None:
        self.text = text
        self._source = get_reader(target)
        self._catalog = catalog
        self._foreign = parse_documents(text, name="the imported file")
        self._data = text.encode("utf-8", errors="surrogateescape")
        self._before = self.rebase(before).design if before else self._imported.design
        self._last_edit = self._before, text

    @cached_property
    def _imported(self) -> ImportResult:
        source = self._source.name
        return import_file(self._data, "the imported file", catalog=self._catalog, source=source)

    @property
    def design(self) -> Design:
        """The design of the unedited file."""
        return self._before

    def read_edited(self, design: Design, name: str) -> ImportResult:
        """Read the file as it would be with ``design``, or unedited if it cannot express that."""
        try:
            return _import_text(self.edit_to_match(design), name, self._source.name, self._catalog)
        except AdvisorError:
            return _import_text(self.text, name, self._source.name, self._catalog)

    def rebase(self, design: Design) -> RebasedDesign:
        """Return today's reading of this file with the user's edits in the stored ``design``.

        A design that was not saved from an import of this file is returned as it is.

        Raises:
            NotMergedError: An edit does not fit today's reading.
        """
        if design.origin.sha256 != compute_digest(self._data):
            return RebasedDesign(design)
        return rebase_edits(design, self._imported, self.text)

    def matches(self, design: Design, kept: Collection[str] = ()) -> bool:
        """Return whether the unedited file already describes ``design``.

        A confirmed stand-in outside ``kept`` is a change, because its add-on may need an IAM role.
        """
        before = self._align_original(design)
        if not _has_same_values(before, design):
            return False
        return _has_same_values(clear_stand_ins(before, kept), clear_stand_ins(design, kept))

    @property
    def is_exportable(self) -> bool:
        """Whether the unedited design can be exported, which every edit of the file requires."""
        try:
            return bool(self._original_export)
        except NotMergedError:
            return False

    def edit_to_match(self, design: Design) -> str:
        """Return the file's text, edited to match ``design``. A confirmed value is no edit.

        Raises:
            ExportError: The target cannot express the design.
            NotMergedError: See ``_merge``.
        """
        if self._last_edit[0] != design:
            wanted = self.rebase(design).design
            self._last_edit = design, self._merge(wanted, list_uncleared_fields(wanted))
        return self._last_edit[1]

    def _merge(self, design: Design, kept: Collection[str] = ()) -> str:
        """Return the file's text with the changes from the export of ``design``.

        A stored design must have been rebased. If the design is unchanged, the text is returned
        byte for byte.

        Raises:
            NotMergedError: The original design cannot be exported, or the file's YAML syntax
                prevents the edits.
        """
        if self.matches(design, kept):
            return self.text
        return apply_edits_to_text(self.text, self._compute_edits(design, kept))

    def list_edits(self, design: Design) -> Sequence[DocumentEdit]:
        """Return the edits that ``edit_to_match`` makes, and raise like it."""
        wanted = self.rebase(design).design
        kept = list_uncleared_fields(wanted)
        return () if self.matches(wanted, kept) else self._compute_edits(wanted, kept)

    def _compute_edits(self, design: Design, kept: Collection[str]) -> Sequence[DocumentEdit]:
        exported = self._export(design, kept)
        original = self._export_original_like(design, kept)
        change = ExportChange(
            self._align_original(design),
            design,
            _parse_export_documents(original),
            _parse_export_documents(exported),
        )
        return self._source.merge(self._foreign, change, self._catalog)

    def build_merged_export(self, design: Design, kept: Collection[str] = ()) -> Export:
        """Return the export of ``design``, with the edited file as its text.

        ``kept`` has the stand-ins and add-ons that a folder keeps. Raises like ``edit_to_match``.
        """
        selected = mark_external_addons(clear_stand_ins(design, kept), self._before, kept)
        selected = update_origin(selected, location=None)
        exported = export(self._source.name, selected, self._catalog)
        changed = replace(exported, text=self._merge(design, kept))
        if not self._source.splits_exports:
            return changed
        return self._source.split_export(changed, self._export_original_like(design, kept))

    def list_additional_files(self, design: Design) -> tuple[ExportFile, ...]:
        """Return the additional files that ``design`` needs but the original file did not."""
        if not self._source.splits_exports:
            return ()
        design = self.rebase(design).design
        return self.build_merged_export(design).files

    def _export(self, design: Design, kept: Collection[str]) -> Export:
        return export(self._source.name, clear_stand_ins(design, kept), self._catalog)

    def _align_original(self, design: Design) -> Design:
        """Return the unedited design. The earlier defaults that ``design`` keeps are no edits."""
        return copy_ingress_defaults(design, copy_assumed_zones(design, self._before))

    def _export_original_like(self, design: Design, kept: Collection[str]) -> Export:
        original = self._original_export
        before = self._align_original(design)
        is_same = clear_stand_ins(before, kept) == original.design
        return original if is_same else self._export(before, kept)

    @cached_property
    def _original_export(self) -> Export:
        try:
            return self._export(self._before, ())
        except AdvisorError as problem:
            raise NotMergedError(
                f"Cannot edit the imported file because its original design cannot be exported: "
                f"{problem.message}",
                hint="The export is generated from the design instead.",
            ) from None


@lru_cache(maxsize=1)
def _import_text(text: str, name: str, source: str, catalog: Catalog) -> ImportResult:
    """Few of the wizard's answers change the text."""
    data = text.encode("utf-8", errors="surrogateescape")
    return import_file(data, name, catalog=catalog, source=source)


@lru_cache(maxsize=1)
def open_original_file(text: str, target: str, catalog: Catalog) -> OriginalFile:
    """Read an imported file for editing. The wizard asks for the same file after every answer.

    Raises:
        NotMergedError: Exports for ``target`` cannot edit files.
    """
    if not get_reader(target).merges_exports:
        raise NotMergedError(
            f"Cannot merge an export into existing {target} files. Export to a new directory "
            f"instead."
        )
    return OriginalFile(text, target, catalog)


def list_outdated_values(cluster: Cluster) -> tuple[str, ...]:
    """Describe the values of a saved import that edits of its file leave out; see ``rebase``."""
    return tuple(value.describe() for value in find_outdated_values(cluster))


def find_outdated_values(cluster: Cluster) -> tuple[OutdatedValue, ...]:
    """Return the values of a saved import that differ from today's reading of its file."""
    design = cluster.without_manifests.design
    if design.origin.tool is None or (text := cluster.original_text().text) is None:
        return ()
    try:
        file = open_original_file(text, design.origin.tool, cluster.context.catalog)
        return file.rebase(design).outdated
    except AdvisorError:  # the edit itself reports why it is not possible
        return ()


def _has_same_values(one: Design, other: Design) -> bool:
    return one.model_copy(update={"origin": other.origin}) == other


def _parse_export_documents(exported: Export) -> list[dict[str, Any]]:
    return list(parse_documents(exported.text, name="the export").documents)
