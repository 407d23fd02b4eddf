"""Render the script that restores etcd from a backup."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from advisor.formats.aws.writing.stacks.template import to_stack_name
from advisor.formats.exporting.result import ExportFile
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.kubeadm.draft import list_control_plane_nodes, list_etcd_nodes
from advisor.model.design import Design

RESTORE_SCRIPT: Final = "restore-etcd.sh"
_ABOUT: Final = "Lists the etcd backups, or restores one through Systems Manager"


def render_restore_script(design: Design) -> ExportFile:
    """Render the script. It needs neither the Kubernetes API nor the other exported scripts."""
    members = (*list_control_plane_nodes(design), *list_etcd_nodes(design))
    lines = [
        "#!/usr/bin/env bash",
        f"# {_ABOUT}.",
        f"# Usage: ./{RESTORE_SCRIPT} [KEY]",
        "set -euo pipefail",
        "",
        f"export AWS_REGION={quote_shell_word(design.placement.region)} AWS_PAGER=''",
        f"CLUSTER={quote_shell_word(design.name)}",
        f"STACK={quote_shell_word(to_stack_name(design.name))}",
        f"MEMBER_COUNT={len(members)}",
        (Path(__file__).parent / "scripts" / RESTORE_SCRIPT).read_text("utf-8"),
    ]
    return ExportFile(RESTORE_SCRIPT, "\n".join(lines), _ABOUT)
