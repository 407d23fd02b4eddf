"""Export a design to a format that is chosen by name."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from advisor.formats.exporting.result import Export, ExportFile
from advisor.formats.registry import check_target, get_writer, writer_names
from advisor.formats.steps.lines import Command, Detail

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.coverage import Coverage
    from advisor.model.design import Design

__all__ = [
    "Command",
    "Detail",
    "Export",
    "ExportFile",
    "check_target",
    "coverage_of",
    "export",
    "targets",
    "versions",
]


def targets() -> tuple[str, ...]:
    """Return the names of all export targets, the bundled ones first."""
    return writer_names()


def export(target: str, design: Design, catalog: Catalog) -> Export:
    """Export ``design`` to ``target``. The same input always gives the same text.

    Raises:
        NotFoundError: the target does not exist.
        ExportError: the target cannot represent the design, or the catalog is too old for it.
    """
    from advisor.formats.exporting.versions import check_versions_are_known

    writer = get_writer(target)
    check_versions_are_known(design, catalog)
    return replace(writer.write(design, catalog), design=design)


def coverage_of(target: str, design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
    """Return how ``target`` handles each field of ``design``, without exporting it.

    Raises:
        NotFoundError: the target does not exist.
    """
    return get_writer(target).coverage(design, catalog)


def versions(target: str) -> tuple[str, ...]:
    """Return the supported releases of ``target``, the default first; empty if it has none.

    Raises:
        NotFoundError: the target does not exist.
    """
    return get_writer(target).versions()
