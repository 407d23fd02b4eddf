"""``upgrade``: plan a Kubernetes upgrade step by step."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

import click

from advisor import api
from advisor.cli.common import (
    CommonOptions,
    cluster_options,
    input_data,
    report_details,
    report_folder_design,
    report_gaps,
    report_input,
    report_outdated_values,
)
from advisor.cli.options import (
    DESIGN,
    OptionWithHiddenAliases,
    aws_profile_option,
    color_option,
    overwrite_option,
    verbose_option,
)
from advisor.cli.output import (
    detect_screen,
    print_error,
    print_report,
    print_status,
    report_displaced_design,
    write_json,
)
from advisor.errors import ExitCode
from advisor.text import format_count


@click.command("upgrade", short_help="Plan a Kubernetes version upgrade.")
@click.argument("designs", nargs=-1, type=DESIGN, metavar="FILE|DESIGN...")
@click.option(
    "--from",
    "start",
    metavar="VERSION",
    help="Kubernetes version that the cluster runs. Required if the input does not state it.",
)
@click.option("--to", "target", metavar="VERSION", help="Target Kubernetes minor version.")
@click.option(
    "--new-cluster/--walk",
    default=None,
    help=(
        "Plan a migration to a new cluster, or an in-place upgrade (default: chosen by the "
        "number of versions and the effort)."
    ),
)
@click.option(
    "--name",
    "--save",
    "saved_name",
    cls=OptionWithHiddenAliases,
    metavar="NAME",
    help="Save a design for the new cluster: this cluster's, at the target version.",
)
@click.option(
    "--live", metavar="eks:NAME", help="Plan for a running EKS cluster instead of a file."
)
@click.option(
    "--region",
    metavar="REGION",
    help="AWS Region for --live (default: from your AWS CLI configuration).",
)
@aws_profile_option
@click.option("--manifests", "former_load", multiple=True, hidden=True)
@click.option(
    "--step",
    "step",
    type=click.IntRange(min=1),
    help="Print only the file changes for this step of the upgrade plan, as a diff.",
)
@click.option("--in-place", is_flag=True, help="Apply the diff for --step to FILE.")
@click.option(
    "-o",
    "--output",
    metavar="DIR",
    help="Write the updated cluster file for each upgrade step, and a README, to DIR.",
)
@overwrite_option
@click.option(
    "--calendar",
    is_flag=True,
    help="List deadlines such as end of support for the given clusters, earliest first.",
)
@click.option(
    "--format",
    "output_format",
    type=click.Choice(["text", "json", "markdown", "icalendar"]),
    default="text",
    help="Output format; icalendar requires --calendar (default: text).",
)
@verbose_option
@color_option
@cluster_options("upgrade")
def upgrade(
    designs: tuple[str, ...],
    start: str | None,
    target: str | None,
    new_cluster: bool | None,
    saved_name: str | None,
    live: str | None,
    region: str | None,
    profile: str | None,
    former_load: tuple[str, ...],
    step: int | None,
    in_place: bool,
    output: str | None,
    overwrite: bool,
    calendar: bool,
    output_format: str,
    verbose: bool,
    common: CommonOptions,
) -> int:
    """Plan a Kubernetes version upgrade. The cluster itself is never changed.

    FILE is a kops manifest, an eksctl or kubeadm config, a template or a Terraform root module.
    DESIGN is a saved design. The summary has the cost of not upgrading, whether a new cluster
    would take less effort, what blocks the upgrade, and the steps. With -v or --format markdown,
    each step lists its file changes, commands and breaking changes.

    With --load, your manifests are scanned for removed APIs and for PDBs that block a drain. Render
    Helm charts first.

    Exits with 1 if manual changes are required before the first step, if a step cannot be written,
    or if part of a running cluster could not be read.
    """
    common = replace(common, manifests=(*common.manifests, *former_load))
    _reject_option_conflicts(output_format, calendar=calendar, step=step, in_place=in_place)
    if saved_name is not None and (not new_cluster or step or output or calendar):
        raise click.UsageError(
            "--name requires --new-cluster, and cannot be combined with --step, -o or --calendar."
        )
    if (region or profile) and not live:
        raise click.UsageError("--region and --aws-profile require --live eks:NAME.")
    if calendar:
        return _print_calendar(designs, output_format, common)
    if len(designs) + bool(live) != 1:
        raise click.UsageError("Specify exactly one FILE or DESIGN, or --live eks:NAME.")
    cluster = (
        common.load_live(live, region, profile)
        if live
        else common.load(designs[0], for_writing=in_place, needs_objects=False)
    )
    result = api.plan_upgrade(
        cluster,
        to=target,
        new_cluster=new_cluster,
        start=start,
        aws_profile=profile,
    )
    if step is not None or output is not None or saved_name is not None:
        report_gaps(cluster, in_full=False)
    report_outdated_values(cluster)
    if saved_name is not None:
        code = _save_replacement(cluster, result, saved_name, overwrite=overwrite)
    elif step is not None:
        code = _print_step(cluster, result, step, in_place=in_place)
    elif output is not None:
        code = _write_steps(result, Path(output), overwrite=overwrite)
    else:
        return _print_plan(cluster, result, output_format, verbose=verbose)
    if verbose:
        report_details(cluster)
    return code


def _reject_option_conflicts(
    output_format: str, *, calendar: bool, step: int | None, in_place: bool
) -> None:
    if output_format == "icalendar" and not calendar:
        raise click.UsageError("--format icalendar requires --calendar.")
    if in_place and step is None:
        raise click.UsageError("--in-place requires --step NUMBER.")


def _print_plan(
    cluster: api.Cluster, result: api.UpgradeResult, output_format: str, *, verbose: bool
) -> int:
    from advisor.report import upgrade as report
    from advisor.store.designs import DesignStore

    if output_format == "json":
        write_json(report.upgrade_data(result) | input_data(cluster))
    elif output_format == "markdown":
        click.echo(report.upgrade_markdown(result), nl=False)
    elif verbose:
        print_report(report.upgrade_text(result, detect_screen(), DesignStore()))
    else:
        print_report(report.summarize_upgrade(result, detect_screen()))
    if result.edit_error:
        print_status(f"Cannot generate files for the upgrade steps: {result.edit_error}")
    return ExitCode.FINDINGS if result.blocked else ExitCode.OK


def _save_replacement(
    cluster: api.Cluster, result: api.UpgradeResult, name: str, *, overwrite: bool
) -> int:
    from advisor.actions.designs import validate_new_name
    from advisor.actions.replacement_design import build_replacement_design
    from advisor.report.wording.repairs import RepairView, format_repairs
    from advisor.store.designs import DesignStore

    validate_new_name(name)
    cluster.require_known_pods()
    plan = result.plan
    version = plan.steps[-1].version if plan.steps else plan.design.kubernetes.version
    replacement = build_replacement_design(cluster.design, name, version, cluster.context)
    saved = DesignStore().save(name, replacement.design, overwrite=overwrite)
    report_displaced_design(saved)
    for block in format_repairs(replacement.repairs, RepairView(detect_screen())):
        click.echo("\n".join(block))
    if replacement.dropped:
        print_status(
            f"Left out, because tied to the old version: {', '.join(replacement.dropped)}."
        )
    if cluster.design.origin.tool is not None:
        print_status(
            "The design has only the settings that k8s-advisor models, and defaults where the "
            "input does not state a value. Review it before you export it."
        )
    print_status(f"Saved {saved.path} with Kubernetes {version}.")
    return ExitCode.OK


def _print_step(
    cluster: api.Cluster, result: api.UpgradeResult, number: int, *, in_place: bool
) -> int:
    from advisor.actions.upgrade.steps import apply_step, select_step
    from advisor.formats.steps.command_blocks import format_steps
    from advisor.report.changes.notice import format_notice
    from advisor.report.changes.upgrade_notice import build_step_notice
    from advisor.report.export import format_edit_risks
    from advisor.report.upgrade.commands import list_shown_steps
    from advisor.report.upgrade.steps import describe_step_prerequisites
    from advisor.store.designs import DesignStore

    step = select_step(result, number)
    saved = apply_step(cluster, result, number, DesignStore()) if in_place else ()
    screen = detect_screen(stderr=True)
    if saved:
        planned = result.plan.steps[number - 1]
        notice = build_step_notice(result.plan, planned, cluster.context.evaluate)
        print_status("\n".join(format_notice(notice, screen)))
    click.echo(detect_screen().format_diff(result.diff(number - 1) or ""), nl=False)
    prerequisites = screen.wrap_each(describe_step_prerequisites(result.plan, step))
    for line in (*format_edit_risks(step.risks, screen), *prerequisites):
        print_status(line)
    if in_place:
        done = "This step does not change any file"
        if saved:
            done = f"Saved {', '.join(str(each.path) for each in saved)}"
        commands = format_steps(list_shown_steps(result, number - 1, DesignStore()), screen.wrap)
        # The next plan starts after this step, so it no longer shows these commands.
        print_status("\n".join([f"{done}. Roll out the step:", *commands]))
        if not saved:
            return ExitCode.OK
        print_status(f"After that, run: {replace(result, start=None).upgrade_command()}")
        report_folder_design(cluster)
    return ExitCode.FINDINGS if result.plan.blocked or step.needs_manual_change else ExitCode.OK


def _write_steps(result: api.UpgradeResult, folder: Path, *, overwrite: bool) -> int:
    from advisor.actions.upgrade.steps import write_step_files
    from advisor.report.export import describe_existing_files
    from advisor.report.upgrade.text import render_step_folder
    from advisor.store.files import format_path

    written = write_step_files(result, folder, render_step_folder, overwrite=overwrite)
    print_status(
        f"Wrote {format_count(len(written.files) - 1, 'file')} and a README to "
        f"{format_path(folder)}. Start with README.md."
    )
    for line in describe_existing_files(folder, written):
        print_status(line)
    return ExitCode.FINDINGS if result.plan.blocked else ExitCode.OK


def _print_calendar(references: Sequence[str], output_format: str, common: CommonOptions) -> int:
    if not references:
        raise click.UsageError("--calendar requires at least one file, design or directory.")
    from advisor.actions.upgrade.plan import load_fleet
    from advisor.report.upgrade import deadlines_data, deadlines_icalendar, deadlines_text
    from advisor.report.wording.gaps import describe_compared_gaps
    from advisor.upgrade import deadlines

    context = common.open_context()
    clusters, errors = load_fleet(references, context, common.input_options())
    report_input(*(cluster.input for cluster in clusters))
    for error in errors:
        print_error(error)
    found = deadlines(
        [(each.qualified_reference, each.design) for each in clusters], context.catalog
    )
    gaps = describe_compared_gaps(
        [cluster.qualified_reference for cluster in clusters],
        [cluster.design for cluster in clusters],
    )
    if output_format == "json":
        write_json(deadlines_data(found, context.today) | input_data(*clusters))
    elif output_format == "icalendar":
        click.echo(deadlines_icalendar(found, context.today, gaps), nl=False)
    elif output_format == "markdown":
        click.echo(
            deadlines_text(found, context.today, gaps, detect_screen(), markdown=True), nl=False
        )
    else:
        print_report(deadlines_text(found, context.today, gaps, detect_screen()))
    return ExitCode.OK
