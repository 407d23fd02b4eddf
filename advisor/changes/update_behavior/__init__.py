"""Classifies how each tool applies a change to a running cluster. See docs/methods/changes.md.

Start with ``classification``, which reads ``data/update_behavior.yaml``.
"""

from advisor.changes.update_behavior.added_zones import keep_control_plane_zones
from advisor.changes.update_behavior.classification import (
    FIXED_AT_CREATION,
    classify_field,
    classify_node_replacement,
    get_update_behavior,
    is_irreversible,
    is_irreversible_change,
)
from advisor.changes.update_behavior.conditions import is_moved_by_zones
from advisor.changes.update_behavior.field_update import (
    FieldUpdate,
    UpdateBehavior,
    choose_most_disruptive,
)
from advisor.changes.update_behavior.restrictions import (
    AUTH_MODE,
    AUTH_MODE_MIGRATION_REASON,
    FOUNDATION_FIELDS,
    explain_missing_kops_setting,
    restrict_changes_for_running_cluster,
    skips_auth_mode_migration,
)

__all__ = [
    "AUTH_MODE",
    "AUTH_MODE_MIGRATION_REASON",
    "FIXED_AT_CREATION",
    "FOUNDATION_FIELDS",
    "FieldUpdate",
    "UpdateBehavior",
    "choose_most_disruptive",
    "classify_field",
    "classify_node_replacement",
    "explain_missing_kops_setting",
    "get_update_behavior",
    "is_irreversible",
    "is_irreversible_change",
    "is_moved_by_zones",
    "keep_control_plane_zones",
    "restrict_changes_for_running_cluster",
    "skips_auth_mode_migration",
]
