"""``fix``: fix the findings in a design or in cluster files, or make a saving."""

from __future__ import annotations

from typing import TYPE_CHECKING

import click

from advisor.cli.checking.file_fixes import (
    FileFixOptions,
    run_file_fixes,
    saving_option,
    successor_option,
)
from advisor.cli.common import (
    CommonOptions,
    cluster_options,
    describe_undo,
    input_data,
    report_details,
    report_gaps,
)
from advisor.cli.options import (
    DESIGN,
    choose_design_destination,
    color_option,
    format_option,
    verbose_option,
)
from advisor.cli.output import (
    detect_screen,
    print_status,
    reject_json_with_stdout_design,
    report_displaced_design,
    write_json,
)
from advisor.errors import ExitCode
from advisor.text import capitalize_first

if TYPE_CHECKING:
    from advisor.actions.fix.design import FixResult
    from advisor.actions.loading.cluster import Cluster


@click.command("fix", short_help="Fix findings or make savings in cluster files or a design.")
@click.argument("design", type=DESIGN)
@click.option(
    "--rule",
    "rules",
    multiple=True,
    metavar="ID",
    help="Fix the findings of this rule. Repeatable.",
)
@click.option(
    "--warnings/--no-warnings",
    default=None,
    help="Fix warnings as well as errors, or only errors (default: both).",
)
@saving_option
@successor_option
@click.option("--dry-run", is_flag=True, help="Show the fixes without applying them.")
@click.option("--in-place", is_flag=True, help="Apply the diff to cluster files.")
@click.option("--name", metavar="NAME", help="Save the fixed design under this name.")
@click.option(
    "-o",
    "--output",
    metavar="FILE",
    help="Write the fixed design or cluster file to FILE. Use - for stdout.",
)
@format_option
@verbose_option
@color_option
@cluster_options("fix")
def fix(
    design: str,
    rules: tuple[str, ...],
    warnings: bool | None,
    savings: tuple[str, ...],
    target: str | None,
    dry_run: bool,
    in_place: bool,
    name: str | None,
    output: str | None,
    output_format: str,
    verbose: bool,
    common: CommonOptions,
) -> int:
    """Apply the automatic fixes for the findings in DESIGN, highest severity first.

    For cluster files, such as an eksctl config or a Terraform directory, the fixes go to stdout as
    a diff for `patch`, and the reasons to stderr. The files are changed only with --in-place. With
    --saving, the diff makes savings from the list of `explore`. Pass the same --load options.

    A saved design or design file is updated in place, and its previous version is kept (see
    `designs history`). A preset requires --name or -o. A design from stdin is written to stdout.

    A fix is skipped if it would add an error or reintroduce a resolved finding. These fixes are
    applied only if you select them with --rule: fixes for advice, fixes that add a warning or raise
    the cost by more than 10%, and changes that lose data or cannot be undone on a running cluster.
    So are fixes of warnings that worsen a failure scenario of a running cluster, or that its tool
    never applies.

    For a file from the retired kube-aws tool, the output is a migration plan to kops or EKS. Use
    --to with --name or -o to save the design of the new cluster.

    Exits with 1 if a finding at or above the fail_on severity in your settings (default: error)
    remains, and 0 otherwise. With --dry-run, the exit code assumes that the fixes were applied.
    """
    from advisor.actions.fix.design import STDOUT, choose_destination, fix_design
    from advisor.report.wording.repairs import repairs_data

    output = choose_design_destination(name, output)
    if in_place and (dry_run or output is not None):
        raise click.UsageError("Cannot combine --in-place with --dry-run, --name or --output.")
    options = FileFixOptions(
        savings,
        target,
        bool(rules) or warnings is not None,
        in_place,
        None if dry_run else output,
        output_format,
        verbose,
        rules,
    )
    options.reject_conflicts()
    writes_input = in_place if savings or target else not dry_run and output in (None, design)
    cluster = common.load(design, for_sizing=bool(savings), for_writing=writes_input)
    if cluster.imported is not None or savings or target:
        if name is not None and target is None:
            raise click.UsageError(
                "--name applies only to designs. For cluster files, use --in-place or -o FILE."
            )
        return _fix_files(cluster, rules, options, warnings=warnings is not False)
    destination = None if dry_run else choose_destination(cluster, output)
    if destination == STDOUT:
        reject_json_with_stdout_design(output_format)
    result = fix_design(cluster, rules, warnings=warnings is not False)
    if output_format == "json":
        write_json(repairs_data(result.repairs, design) | input_data(cluster))
    else:
        report_gaps(cluster, in_full=False)
        _print_fixes(result, to_stderr=destination == STDOUT)
        _print_environment_hint(result, rules)
    if destination == STDOUT:
        click.echo(result.design_text(STDOUT), nl=False)
    elif destination is not None:
        _save(result, destination)
    if verbose and output_format == "text":
        report_details(cluster)
    return ExitCode.FINDINGS if result.fails() else ExitCode.OK


def _fix_files(
    cluster: Cluster, rules: tuple[str, ...], options: FileFixOptions, *, warnings: bool
) -> int:
    from advisor.actions.fix.design import STDOUT, fix_files

    if options.output == STDOUT:
        raise click.UsageError("The diff of cluster files always goes to stdout. Omit -o -.")
    result = run_file_fixes(cluster, options, lambda: fix_files(cluster, rules, warnings=warnings))
    return ExitCode.OK if result is None or result.complete else ExitCode.FINDINGS


def _print_fixes(result: FixResult, *, to_stderr: bool) -> None:
    """Print the verdict to stderr, and then the fixes."""
    from advisor.report.layout.screen import Style, join_blocks
    from advisor.report.wording import findings, repairs, scenarios
    from advisor.report.wording.totals import format_monthly_total, format_total

    counts = capitalize_first(repairs.summarize_fix_counts(result.repairs))
    remaining = findings.summarize_finding_counts(result.evaluation.findings)
    screen = detect_screen(stderr=True)
    lines = screen.wrap(f"{counts}. Result: {remaining}.", Style.BOLD)
    if result.repairs.applied:
        total = format_monthly_total(result.evaluation.bill)
        maximum = format_total(result.bill_at_maximum())
        lines += screen.wrap(f"Cost: {total}; {maximum} with all node groups at maximum size.")
        for required in result.evaluation.scenarios.required:
            lines += screen.wrap(f"Required scenario {scenarios.describe_requirement(required)}.")
    view = repairs.RepairView(detect_screen(stderr=to_stderr))
    blocks = list(repairs.format_repairs(result.repairs, view))
    if blocks:
        lines.append("")
    print_status("\n".join(lines))
    if blocks:
        click.echo(join_blocks(*blocks), nl=False, err=to_stderr)


def _print_environment_hint(result: FixResult, rules: tuple[str, ...]) -> None:
    from advisor.report.changes.advice import suggest_environment

    if hint := suggest_environment(result.cluster, result.repairs, rules):
        print_status("\n".join(detect_screen(stderr=True).wrap(hint)))


def _save(result: FixResult, destination: str) -> None:
    from advisor.actions.fix.design import save_fixed_design
    from advisor.store.designs import DesignStore

    saved = save_fixed_design(result, destination, DesignStore())
    if saved is None:
        print_status("No changes to save.")
    elif destination == result.cluster.reference:
        print_status(f"Saved {saved.path}. {describe_undo(destination)}")
    else:
        print_status(f"Saved {saved.path}.")
        report_displaced_design(saved)
