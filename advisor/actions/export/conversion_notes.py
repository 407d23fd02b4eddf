"""Say what files that are generated from an import lack, or may get wrong."""

from __future__ import annotations

from typing import Final

from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.formats.import_result import ImportResult, ValueOrigin, name_imported_field
from advisor.model.design import Design
from advisor.model.imported.assumed_zones import list_unusable_zones
from advisor.model.text import printable
from advisor.store.origins import OriginalFileText
from advisor.text import join_first, join_words

_MAX_SETTINGS: Final = 8


def read_imported_text(original: OriginalFileText, catalog: Catalog) -> ImportResult | None:
    """Read the copy of an imported file again; None if it is missing or no longer valid."""
    if original.text is None:
        return None
    from advisor.formats.importer import import_file  # slow to import

    data = original.text.encode("utf-8", errors="surrogateescape")
    try:
        return import_file(data, "the imported file", catalog=catalog)
    except AdvisorError:
        return None


def describe_unmodeled_settings(imported: ImportResult | None) -> str:
    """Name the imported settings that no design field holds; empty if there are none."""
    if imported is None:
        return ""
    readings = imported.of(ValueOrigin.NOT_UNDERSTOOD)
    names = list(dict.fromkeys(printable(name_imported_field(each), 120) for each in readings))
    if not names:
        return ""
    rest = " k8s-advisor import -v lists them all." if len(names) > _MAX_SETTINGS else ""
    return f"Not modeled, and so left out: {join_first(names, _MAX_SETTINGS)}.{rest}"


def describe_unusable_zones(design: Design) -> str:
    """Warn of the AZs that an earlier release assumed and most accounts lack; else empty."""
    zones = list_unusable_zones(design)
    if not zones:
        return ""
    return (
        f"The import assumed {join_words(zones)}, which most accounts cannot use. For a new "
        "cluster, set placement.zones or import the files again."
    )
