"""Keep the autoscaler settings of a folder's cluster whose defaults are only for a new one."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from advisor.actions.export_history.record import ExportRecord
from advisor.addons.autoscaler import (
    evicts_local_storage,
    has_autoscaler_labels,
    list_scaled_pools,
    runs_cluster_autoscaler,
)
from advisor.catalog import Catalog
from advisor.formats import writing
from advisor.formats.exporting.result import Export, copy_dated_notes
from advisor.model import paths
from advisor.model.derived_fields import (
    has_derived_architecture,
    is_derived,
    list_given_fields,
    record_given_fields,
)
from advisor.model.design import Design
from advisor.model.sections.infrastructure import LOCAL_STORAGE_EVICTION, UNLABELED_GROUPS
from advisor.model.vocabulary import LocalStorageEviction, Tool

_EKS_TOOLS: Final = (Tool.EKSCTL, Tool.CLOUDFORMATION, Tool.TERRAFORM)


def keep_autoscaler_settings(
    export: Export, earlier: ExportRecord | None, catalog: Catalog
) -> Export:
    """Return ``export`` with labels only on new nodes, and eviction only on request."""
    design = export.design
    if earlier is None or design is None:
        return export
    is_own_file = design.origin.tool == export.target and not export.holds_design
    if is_own_file or (earlier.target, earlier.design.name) != (export.target, design.name):
        return export
    changes = _keep_unlabeled_groups(earlier.design, design, export.target)
    if _starts_to_evict(earlier.design, design, export.target):
        changes[LOCAL_STORAGE_EVICTION] = LocalStorageEviction.NEVER
    if not changes:
        return export
    kept = paths.replace(design, changes)
    if has_derived_architecture(design):  # an edit back to the derived value must count as given
        kept = record_given_fields(kept, list_given_fields(design).union(changes))
    adjusted = writing.export(export.target, kept, catalog)
    return replace(copy_dated_notes(export, adjusted), holds_design=export.holds_design)


def _keep_unlabeled_groups(earlier: Design, design: Design, target: str) -> dict[str, object]:
    """Return the change after which only the groups that ran without labels lack them."""
    stated = paths.get(design, UNLABELED_GROUPS)
    if stated is not None and not is_derived(design, UNLABELED_GROUPS):
        return {}
    # A name stays listed after its group is gone, because an empty list balances by label.
    older = paths.get(earlier, UNLABELED_GROUPS)
    if older is None:
        older = tuple(pool.name for pool in list_scaled_pools(earlier))
    change: dict[str, object] = {UNLABELED_GROUPS: list(older)}
    adjusted = paths.replace(design, change)
    on_eks = design.control_plane.managed and target in _EKS_TOOLS
    changes_labels = any(
        has_autoscaler_labels(pool, adjusted, on_eks=on_eks)
        != has_autoscaler_labels(pool, design, on_eks=on_eks)
        for pool in list_scaled_pools(design)
    )
    changes_balancing = runs_cluster_autoscaler(design) and (stated == ()) != (older == ())
    return change if changes_labels or changes_balancing else {}


def _starts_to_evict(earlier: Design, design: Design, target: str) -> bool:
    on_kops = target == Tool.KOPS
    return (
        paths.get(design, LOCAL_STORAGE_EVICTION) is LocalStorageEviction.IF_NEEDED
        and evicts_local_storage(design, on_kops=on_kops)
        and not evicts_local_storage(earlier, on_kops=on_kops)
    )
