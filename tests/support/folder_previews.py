"""What an export to a folder would do."""

from advisor.actions.export.folder import plan_export_directory


def preview_export_directory(export, path, catalog, **options):
    """Return what ``update_export_directory`` would. Nothing is written."""
    return plan_export_directory(export, path, catalog, is_preview=True, **options).update
