"""``export -o DIR``: write or preview a folder, and print what that changes."""

from __future__ import annotations

from pathlib import Path

import click

from advisor import api
from advisor.actions.export.folder import (
    FolderUpdate,
    PlannedFolder,
    write_planned_folder,
)
from advisor.actions.export.request import ExportRequest
from advisor.cli.output import detect_screen, print_report
from advisor.formats.editing.diff import unified_diff
from advisor.formats.input_files import DESIGN_FILE
from advisor.report.changes.export_changes import format_apply_steps, format_changes
from advisor.report.changes.notice import build_folder_notice, format_notice
from advisor.report.export import ExportView, format_folder_export
from advisor.report.layout.screen import Screen, Style, join_blocks
from advisor.report.missing_values import format_fill_steps, format_missing_values
from advisor.store.files import format_path, read_destination
from advisor.text import format_count


def write_folder(
    cluster: api.Cluster,
    request: ExportRequest,
    planned: PlannedFolder,
    view: ExportView,
    *,
    dry_run: bool,
) -> None:
    """Write all files. With ``dry_run``, print their diff instead."""
    path, update, screen = planned.path, planned.update, view.screen
    notice, *details = _format_update(cluster, request, update, planned.place.is_in(path), screen)
    if dry_run:
        print_report(join_blocks(notice, *details), stderr=True)
        for name, data in update.new_contents:
            print_diff(path / name, data.decode(errors="replace"))
        for name in update.written.moved:
            print_diff(path / name, "")
        count = format_count(len(update.new_contents) + len(update.written.moved), "file")
        verdict = f"Nothing was written. The export would change {count} in {format_path(path)}."
        print_report(verdict + "\n", stderr=True)
        return
    summary = format_folder_export(update.export, path, update.written, screen)
    if not update.new_contents:
        summary[0] = screen.paint(f"{format_path(path)} is up to date.", Style.BOLD)
    text = join_blocks(
        notice,
        summary,
        *details,
        list(format_apply_steps(update, screen, path)),
        format_missing_values(update.export, screen, with_ids=True),
        format_fill_steps(update.export, path, screen),
    )
    write_planned_folder(planned)
    print_report(text, stderr=True)


def _format_update(
    cluster: api.Cluster,
    request: ExportRequest,
    update: FolderUpdate,
    is_own_design: bool,
    screen: Screen,
) -> tuple[list[str], list[str], list[str]]:
    """Return the notice, the changed fields and the offer about the nodes."""
    lead = build_folder_notice(update, request.evaluator)
    changes = list(format_changes(update, screen, lead.named_effects if lead else ()))
    offer = _format_offer(cluster, update, is_own_design, screen)
    return format_notice(lead, screen), changes, offer


def print_diff(path: Path, text: str) -> None:
    """Print how ``text`` differs from the file ``path``, which need not exist."""
    # Git may have converted the line endings, which is no change.
    before = read_destination(path).decode(errors="replace").replace("\r\n", "\n")
    diff = unified_diff(str(path), before, text.replace("\r\n", "\n"))
    click.echo(detect_screen().format_diff(diff), nl=False)


def _format_offer(
    cluster: api.Cluster, update: FolderUpdate, is_own_design: bool, screen: Screen
) -> list[str]:
    saved = cluster.input.saved
    if saved is None or cluster.imported is not None or update.earlier_design is None:
        return []
    from advisor.actions.export import node_offers  # slow to import
    from advisor.actions.recommend import start_session
    from advisor.report.changes.node_offers import format_derivation, format_kept_nodes

    start = start_session(cluster, cluster.design).start_variant
    if is_own_design:
        derivation = node_offers.offer_deriving_again(cluster.without_manifests.design, start)
        return format_derivation(derivation, saved.name, screen) if derivation else []
    if DESIGN_FILE in update.written.copied:
        return []  # the user has chosen to replace someone's edits
    kept = node_offers.offer_keeping_nodes(update, start)
    return format_kept_nodes(kept, saved.name, screen) if kept else []
