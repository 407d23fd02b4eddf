"""Export a design that has gained an Availability Zone since the folder's last export."""

from __future__ import annotations

from dataclasses import replace

from advisor.actions.export_history.record import ExportRecord
from advisor.catalog import Catalog
from advisor.changes.update_behavior import keep_control_plane_zones
from advisor.formats import writing
from advisor.formats.exporting.result import Export, copy_dated_notes


def keep_cluster_subnets(export: Export, earlier: ExportRecord, catalog: Catalog) -> Export:
    """Return ``export`` with the control plane kept in the AZs that it had in ``earlier``.

    EKS cannot change those, so an added AZ is only for the nodes.
    """
    design = export.design
    assert design is not None, "only the export of a design is compared with an earlier one"
    if design.origin.tool == export.target and not export.holds_design:
        return export  # it is an edit of the user's file, which a new export would lose
    adjusted_design = keep_control_plane_zones(earlier.design, design, export.target)
    if adjusted_design is design:
        return export
    adjusted_export = writing.export(export.target, adjusted_design, catalog)
    return replace(copy_dated_notes(export, adjusted_export), holds_design=export.holds_design)
