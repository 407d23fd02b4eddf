"""Export a design that has gained an Availability Zone since the folder's last export."""

from __future__ import annotations

from dataclasses import replace

from advisor.actions.export_history.record import ExportRecord
from advisor.catalog import Catalog
from advisor.changes.update_behavior import keep_control_plane_zones
from advisor.formats import writing
from advisor.formats.exporting.result import Export


def keep_cluster_subnets(export: Export, earlier: ExportRecord, catalog: Catalog) -> Export:
    """Return ``export``, or that of its design with the control plane's AZs of ``earlier``."""
    design = export.design
    assert design is not None, "only the export of a design is compared with an earlier one"
    if design.origin.tool == export.target and not export.holds_design:
        return export  # it is an edit of the user's file, which a new export would lose
    kept = keep_control_plane_zones(earlier.design, design, export.target)
    if kept is design:
        return export
    again = writing.export(export.target, kept, catalog)
    return replace(
        again,
        holds_design=export.holds_design,
        version_warning=export.version_warning,
        estimate=export.estimate,
    )
