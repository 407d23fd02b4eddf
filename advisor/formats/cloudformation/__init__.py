"""Export CloudFormation templates for EKS and self-managed clusters.

Designs with a managed control plane use the ``eks`` subpackage; all others use ``self_managed``.
Both share ``network``.

Start with ``export``. ``reading`` imports templates, and ``patch`` edits them.
"""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.coverage import Coverage
    from advisor.formats.exporting.result import Export
    from advisor.model.design import Design

__all__ = ["coverage", "export"]


def export(design: Design, catalog: Catalog) -> Export:
    """Export the template with deployment instructions, and its companion files.

    Raises:
        ExportError: CloudFormation or EKS does not support the design.
    """
    found: Export = _load_exporter(design).export(design, catalog)
    return found


def coverage(design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
    """Report how each design field is exported, even if ``export`` rejects the design."""
    found: tuple[Coverage, ...] = _load_exporter(design).coverage(design, catalog)
    return found


def _load_exporter(design: Design) -> Any:
    # Imported lazily, because an export needs only one of the two.
    name = "eks" if design.control_plane.managed else "self_managed"
    return import_module(f"{__name__}.{name}")
