"""The optional add-ons that a design leaves to the team, so that an export installs none."""

from __future__ import annotations

from typing import Final

from advisor.model import paths
from advisor.model.design import Design
from advisor.model.vocabulary import BackupProvider

TEAM: Final = "team"
"""The value of a field whose add-on the team provides. Unlike ``none``, it is not a gap."""

TEAM_ADDON_PURPOSES: Final = {
    "observability.metrics": "monitoring",
    "observability.logging": "logging",
    "platform.gitops": "GitOps",
    "security.secrets_delivery": "external secrets",
    "platform.backup_provider": "application backups",
}
"""What the team provides, by each field that accepts ``TEAM``."""


def list_team_addons(design: Design) -> list[str]:
    """Return the purposes of the add-ons that the team provides."""
    return [
        purpose
        for path, purpose in TEAM_ADDON_PURPOSES.items()
        if paths.get(design, path) == TEAM
        and (path != "platform.backup_provider" or design.platform.backup_tool)
    ]


def installs_velero(design: Design) -> bool:
    """Return whether the design has application backups and the export sets them up."""
    return design.platform.backup_tool and design.platform.backup_provider != BackupProvider.TEAM
