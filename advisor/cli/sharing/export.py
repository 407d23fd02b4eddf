"""``export``: write a design in another tool's format."""

from __future__ import annotations

from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING

import click

from advisor import api
from advisor.cli.common import (
    CommonOptions,
    cluster_options,
    describe_undo,
    report_details,
    report_gaps,
)
from advisor.cli.options import (
    DESIGN,
    TARGET,
    color_option,
    force_option,
    output_option,
    overwrite_option,
    tool_version_option,
    verbose_option,
)
from advisor.cli.output import detect_screen, print_report, print_status
from advisor.errors import ExitCode

if TYPE_CHECKING:
    from advisor.actions.editing.write_back import WriteBack
    from advisor.actions.export.plan import ExportPlan, FileExport
    from advisor.actions.export.request import ExportRequest
    from advisor.report.export import ExportView


@click.command("export", short_help="Export a design for Terraform, eksctl, kops or other tools.")
@click.argument("target", type=TARGET)
@click.argument("design", type=DESIGN)
@output_option
@force_option
@overwrite_option
@click.option(
    "--dry-run", is_flag=True, help="With -o, print what would change and the diff. Write nothing."
)
@tool_version_option
@verbose_option
@color_option
@cluster_options("export")
def export(
    target: str,
    design: str,
    output: str | None,
    force: bool,
    overwrite: bool,
    dry_run: bool,
    tool_version: str | None,
    verbose: bool,
    common: CommonOptions,
) -> int:
    """Export DESIGN for TARGET: kops, eksctl, cloudformation, terraform, capa or kubeadm.

    Comments in the output explain each setting, and the header lists what TARGET does not support.
    With -o DIR, the export also has the design, the add-ons, the scripts and a README with the
    commands. Edit the design there, and export with DIR as DESIGN. That prints what changes, what
    it disrupts and what it costs.

    If DESIGN is an import and -o names files of the same cluster, only your changes are made in
    them, and what was edited there since is kept. Only errors that your changes add can stop that.
    Any other file that is replaced is copied first.

    Exits with 1 and writes nothing if TARGET would reject the design, or the cluster could not
    start. Exits with 2 and writes nothing if that would replace a file in DIR that you wrote or
    edited, or if an import would replace or join the files of another cluster.
    """
    from advisor.formats.writing import check_target

    check_target(target)
    if dry_run and output in (None, "-"):
        raise click.UsageError("--dry-run needs -o, the file or folder to compare with.")
    cluster = common.load(design, prefers_design=True, export_to=output)
    cluster.require_known_pods()
    report_gaps(cluster, in_full=False)
    flags = {"force": force, "overwrite": overwrite, "verbose": verbose, "dry_run": dry_run}
    return print_export(cluster, target, output, tool_version, **flags)


def print_export(
    cluster: api.Cluster,
    target: str,
    output: str | None,
    tool_version: str | None,
    *,
    force: bool,
    overwrite: bool,
    verbose: bool = False,
    dry_run: bool = False,
) -> int:
    """Write an export to stdout, a file or a directory, and return the exit code."""
    from advisor.actions.export.design import prepare_export
    from advisor.actions.export.plan import OVERWRITE, Override, RejectedExport, plan_export
    from advisor.actions.export.request import ExportRequest
    from advisor.store.designs import DesignStore

    request = ExportRequest.from_cluster(cluster, DesignStore())
    overrides = OVERWRITE if overwrite else Override.NOTHING
    path = None if output == "-" else output
    try:
        plan = plan_export(
            request,
            target,
            path,
            partial(
                api.export if path is None else prepare_export,
                cluster,
                target,
                tool_version=tool_version,
            ),
            tool_version=tool_version or "",
            overrides=overrides | Override.ERRORS if force else overrides,
            is_preview=dry_run,
        )
    except api.AdvisorError as error:
        raise _offer_overwriting(error) from None
    if plan.result is not None:
        _report_problems(plan.result, is_rejected=isinstance(plan, RejectedExport))
    return _carry_out(cluster, request, plan, verbose=verbose, dry_run=dry_run)


def _offer_overwriting(error: api.AdvisorError) -> api.AdvisorError:
    from advisor.actions.editing.write_back import ConflictingEditsError

    if not isinstance(error, ConflictingEditsError):
        return error
    hint = f"{error.hint} Or add --overwrite to write the values of the design."
    return ConflictingEditsError(error.message, hint=hint)


def _carry_out(
    cluster: api.Cluster, request: ExportRequest, plan: ExportPlan, *, verbose: bool, dry_run: bool
) -> int:
    from advisor.actions.export import plan as plans
    from advisor.report import export as report

    view = report.ExportView(detect_screen(stderr=True), cluster.imported is None)
    match plan:
        case plans.RejectedExport():
            return ExitCode.FINDINGS
        case plans.WriteBackExport(is_refused=True):
            _report_refusal(plan.write_back)
            return ExitCode.FINDINGS
        case plans.WriteBackExport():
            files = plan.result.export.files if plan.result else ()
            for line in view.screen.wrap(report.describe_unwritten_files(files)):
                print_status(line)
            return _save_write_back(cluster, plan.write_back, dry_run=dry_run)
        case plans.StreamExport():
            click.echo(plan.result.text, nl=False)
            print_report(report.format_file_export(plan.result.export, "", view), stderr=True)
        case plans.FileExport():
            _write_main_file(cluster, request, plan, view, dry_run=dry_run)
        case plans.FolderExport():
            from advisor.cli.sharing.export_folder import write_folder

            write_folder(cluster, request, plan.folder, view, dry_run=dry_run)
    if verbose:
        report_details(cluster, report.format_approximations(plan.result.export, view))
    return ExitCode.OK


def _report_refusal(write_back: WriteBack) -> None:
    from advisor.report.changes import write_back as wording
    from advisor.report.wording.findings import finding_lines

    screen = detect_screen(stderr=True)
    print_status(f"{wording.describe_refusal(write_back)}.")
    for finding in wording.list_own_rejections(write_back):
        print_status("\n".join(["", *finding_lines(finding, screen=screen)]))
    steps = screen.wrap_each(wording.describe_unwritten_changes(write_back.unwritten))
    print_status("\n".join(["", *steps, "Nothing was written. To write anyway, add --force."]))


def _save_write_back(cluster: api.Cluster, write_back: WriteBack, *, dry_run: bool) -> int:
    from advisor.actions.editing.saving import save_export_write_back
    from advisor.formats.steps.command_blocks import format_steps
    from advisor.report.changes.design_update import describe_design_update, describe_no_edits
    from advisor.report.changes.edit_effects import list_rollout_steps
    from advisor.report.changes.notice import build_edit_notice, format_notice
    from advisor.report.changes.write_back import describe_write_back, list_write_warnings
    from advisor.store.designs import DesignStore
    from advisor.store.files import format_path

    notes = list(describe_write_back(write_back))  # before the files change
    if write_back.edits:
        notice = format_notice(build_edit_notice(write_back.edit), detect_screen(stderr=True))
        print_status("\n".join(notice) + "\n")
    if dry_run:
        for warning in list_write_warnings(write_back):
            print_status("\n".join(detect_screen(stderr=True).wrap(warning)))
        click.echo(detect_screen().format_diff(write_back.diff), nl=False)
        print_status("Nothing was written." if write_back.edits else describe_no_edits(write_back))
        return ExitCode.OK
    saved = save_export_write_back(cluster, write_back, DesignStore())
    notes += list_rollout_steps(write_back.effects, DesignStore())
    if notes:
        print_status("\n".join(format_steps(notes, detect_screen(stderr=True).wrap)) + "\n")
    for file in saved.files:
        print_status(f"Wrote your changes to {format_path(file.path)}. {describe_undo(file.name)}")
    if not saved.files:
        print_status(describe_no_edits(write_back))
    for line in describe_design_update(write_back, saved):
        print_status(line)
    return ExitCode.OK


def _report_problems(result: api.ExportResult, *, is_rejected: bool) -> None:
    from advisor.report.export import describe_outdated_values, format_edit_risks
    from advisor.report.wording.findings import finding_lines

    screen = detect_screen(stderr=True)
    if result.warning:
        print_status(result.warning)
    if result.outdated:
        print_status(describe_outdated_values(result.outdated))
    for line in format_edit_risks(result.risks, screen):
        print_status(line)
    if result.refused:
        print_status(f"{result.refusal}:")
    for finding in result.refused:
        print_status("\n".join(["", *finding_lines(finding, screen=screen)]))
    if is_rejected:
        print_status(
            "\nNothing was exported. Fix the findings above, or use --force to export anyway."
        )
        return
    for warning in result.version_warnings:
        print_status("\n".join(screen.wrap(f"Warning: {warning}")))
    if result.guessed_capacity:
        print_status("\n".join(screen.wrap(f"Note: {result.guessed_capacity}")))
    for finding in result.other_errors:
        warning = f"Warning: the design has the error {finding.rule}. {finding.title}."
        print_status("\n".join(screen.wrap(warning)))


def _write_main_file(
    cluster: api.Cluster,
    request: ExportRequest,
    plan: FileExport,
    view: ExportView,
    *,
    dry_run: bool,
) -> None:
    from advisor.actions.export.file import render_file, write_export_file
    from advisor.actions.export.plan import plan_new_base
    from advisor.cli.sharing.export_folder import print_diff
    from advisor.report.export import format_file_export
    from advisor.store.files import format_path

    exported, path = plan.result.export, plan.path
    if dry_run:
        print_diff(path, render_file(exported, path))
        print_status("Nothing was written.")
        return
    notes = write_export_file(request, exported, path)
    verdict = "\n".join((f"Wrote {format_path(path)}.", *notes))
    print_report(format_file_export(exported, verdict, view), stderr=True)
    if base := plan_new_base(request, plan):
        from advisor.actions.editing.saving import save_export_write_back

        with suppress(api.AdvisorError):  # the next export tries again, and reports the reason
            save_export_write_back(cluster, base, request.store)
