"""Render the scripts that replace outdated instances and restore etcd from a backup."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from advisor.formats.aws.writing.stacks.template import to_stack_name
from advisor.formats.cloudformation.planner.libraries import REPLACEMENT, RUN_COMMAND
from advisor.formats.cloudformation.planner.outdated_instances import REPLACE_SCRIPT
from advisor.formats.cloudformation.self_managed.resource_selection import has_etcd_backups
from advisor.formats.exporting.result import ExportFile
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.kubeadm.draft import list_control_plane_nodes, list_etcd_nodes
from advisor.formats.steps.library import Library, merge_functions, select_functions
from advisor.model.design import Design

RESTORE_SCRIPT: Final = "restore-etcd.sh"


def render_operator_scripts(design: Design) -> list[ExportFile]:
    """Render the scripts. They need no other exported script, and a restore needs no API."""
    about = "Replaces outdated instances one at a time, for apply.sh and upgrades"
    scripts = [_render_script(design, REPLACE_SCRIPT, about, REPLACEMENT)]
    if has_etcd_backups(design):
        about = "Lists the etcd backups, or restores one through Systems Manager"
        count = len(list_control_plane_nodes(design)) + len(list_etcd_nodes(design))
        setting = f"MEMBER_COUNT={count}"
        scripts.append(_render_script(design, RESTORE_SCRIPT, about, RUN_COMMAND, setting))
    return scripts


def _render_script(
    design: Design, name: str, about: str, library: Library, *settings: str
) -> ExportFile:
    body = (Path(__file__).parent / "scripts" / name).read_text("utf-8")
    usage, _, commands = body.partition("\n\n")
    header = [
        "#!/usr/bin/env bash",
        f"# {about}.",
        usage,
        "# Queries are in single quotes, and lists of names are split on purpose.",
        "# shellcheck disable=SC2016,SC2046,SC2116",
        "set -euo pipefail",
        "",
        f"export AWS_REGION={quote_shell_word(design.placement.region)} AWS_PAGER=''",
        "REGION=$AWS_REGION",
        f"CLUSTER={quote_shell_word(design.name)}",
        f"STACK={quote_shell_word(to_stack_name(design.name))}",
        *settings,
    ]
    functions = select_functions(merge_functions([library]), commands).values()
    return ExportFile(name, "\n\n".join(("\n".join(header), *functions, commands)), about)
