"""Keep the ingress settings of a folder that a design only has from today's defaults."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from advisor.actions.export_history.record import ExportRecord
from advisor.catalog import Catalog
from advisor.formats import writing
from advisor.formats.exporting.result import Export
from advisor.model import paths
from advisor.model.assumed_fields import is_stand_in
from advisor.model.derived_fields import has_derived_architecture, is_derived
from advisor.model.design import Design
from advisor.model.ingress_defaults import NEW_INGRESS_DEFAULTS


def keep_ingress_settings(
    export: Export, earlier: ExportRecord | None, catalog: Catalog, *, is_saved: bool
) -> tuple[Export, tuple[str, ...]]:
    """Return ``export`` with the values of ``earlier`` that carry its traffic, and their fields.

    Args:
        is_saved: Whether the design has a file. Otherwise it is a preset, or was never saved.
    """
    design = export.design
    if earlier is None or design is None or not export.holds_design:
        return export, ()
    if (earlier.target, earlier.design.name) != (export.target, design.name):
        return export, ()
    kept = _list_kept_values(earlier.design, design, is_saved=is_saved)
    if not kept:
        return export, ()
    again = writing.export(export.target, paths.replace(design, kept), catalog)
    return replace(again, holds_design=True), tuple(kept)


def _list_kept_values(earlier: Design, design: Design, *, is_saved: bool) -> dict[str, Any]:
    is_preset = not is_saved and not has_derived_architecture(design)
    kept = {}
    for path, default in NEW_INGRESS_DEFAULTS.items():
        is_only_default = is_preset or is_derived(design, path) or is_stand_in(design, path)
        if is_only_default and paths.get(design, path) == default != paths.get(earlier, path):
            kept[path] = paths.get_plain(earlier, path)
    return kept
