"""Render the script that restores etcd from the backups of etcd-manager.

It follows etcd-manager v3.0.20260707: cmd/etcd-manager-ctl, pkg/commands and pkg/controller.
"""

from __future__ import annotations

from pathlib import Path
from typing import Final

from advisor.formats.exporting.result import ExportFile
from advisor.formats.exporting.shell import format_command, quote_shell_word
from advisor.formats.kops.capabilities import list_control_plane_members
from advisor.formats.kops.draft import KopsExportContext, get_state_store_url
from advisor.formats.kops.planner.commands import KopsCluster
from advisor.model.sections.infrastructure import EtcdCluster
from advisor.plan.provisioning import kops_etcd_clusters

RESTORE_SCRIPT: Final = "restore-etcd.sh"
RESTORE_NOTE: Final = (
    f"If etcd has lost its quorum or its data, run ./{RESTORE_SCRIPT} to list the backups and "
    "restore one. It asks first, reboots the control plane nodes, and needs etcd-manager-ctl "
    "(github.com/kubernetes-sigs/etcd-manager) but not the Kubernetes API."
)
_ABOUT: Final = "Lists the etcd backups, or restores one through etcd-manager"


def render_restore_script(draft: KopsExportContext) -> ExportFile:
    """Render the script. It needs neither the Kubernetes API nor the other exported scripts."""
    design = draft.design
    clusters = kops_etcd_clusters(design.etcd)
    others = "".join(f" [{each.name.upper()}_BACKUP]" for each in clusters[1:])
    usage = f"./{RESTORE_SCRIPT} [MAIN_BACKUP{others}]"
    replace_workers = KopsCluster.from_export(draft).call(
        "rolling-update cluster", "--instance-group-roles", "node", "--force", "--yes"
    )
    lines = [
        "#!/usr/bin/env bash",
        f"# {_ABOUT}.",
        f"# Usage: {usage}",
        "set -euo pipefail",
        "",
        f"export AWS_REGION={quote_shell_word(design.placement.region)} AWS_PAGER=''",
        f"CLUSTER={quote_shell_word(draft.cluster)}",
        f"MEMBER_COUNT={len(list_control_plane_members(design))}",
        f"NAMES=({format_command(*(each.name for each in clusters))})",
        "STORES=(",
        *(f"  {quote_shell_word(_get_backup_store(draft, each))}" for each in clusters),
        ")",
        f"USAGE={quote_shell_word(usage)}",
        f"REPLACE_WORKERS={quote_shell_word(replace_workers.format())}",
        Path(__file__).with_name(RESTORE_SCRIPT).read_text("utf-8"),
    ]
    return ExportFile(RESTORE_SCRIPT, "\n".join(lines), _ABOUT)


def _get_backup_store(draft: KopsExportContext, cluster: EtcdCluster) -> str:
    """The default is that of kops 1.37 (pkg/model/components/etcdmanager/options.go)."""
    if cluster.backup_store:
        return cluster.backup_store.rstrip("/")
    return f"{get_state_store_url(draft.design)}/{draft.cluster}/backups/etcd/{cluster.name}"
