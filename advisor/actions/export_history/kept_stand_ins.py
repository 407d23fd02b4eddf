"""Keep the add-ons and AZ names that an earlier export took from an import's assumed values.

A new export installs nothing for an assumed value. Earlier releases did, and the next export to
their folder must not uninstall it.
"""

from __future__ import annotations

from typing import Final

from advisor.actions.export_history.earlier_export import EarlierExport
from advisor.formats.exporting.result import Export

_ADDON_FILES: Final = ("addons/values/fluent-bit.yaml", "addons/values/kube-prometheus-stack.yaml")
"""In a folder without a record, these show that its export installed assumed add-ons."""


def keep_stand_ins(export: Export, earlier: EarlierExport) -> Export:
    """Return ``export`` with the assumed add-ons and AZ names that its folder already has."""
    if export.export_after is None or export.design is None:
        return export
    record = earlier.record
    if record is None:
        has_addons = any((earlier.folder / name).is_file() for name in _ADDON_FILES)
        return export.export_after(None) if has_addons else export
    if (record.target, record.design.name) != (export.target, export.design.name):
        return export
    adjusted_export = export.export_after(record.design)
    return export if adjusted_export.design == export.design else adjusted_export
