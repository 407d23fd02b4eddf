"""``advise``: a hidden alias of ``fix`` for cluster files, which by default fixes only errors."""

from __future__ import annotations

import click

from advisor import api
from advisor.cli.checking.file_fixes import (
    FileFixOptions,
    run_file_fixes,
    saving_option,
    successor_option,
)
from advisor.cli.common import CommonOptions, cluster_options
from advisor.cli.options import DESIGN, color_option, format_option, verbose_option
from advisor.cli.output import detect_screen, print_status
from advisor.errors import ExitCode


@click.command("advise", hidden=True)
@click.argument("file", type=DESIGN, metavar="FILE")
@click.option(
    "--rule",
    "rules",
    multiple=True,
    metavar="ID",
    help="Fix only this rule. Repeatable (default: all errors).",
)
@click.option("--warnings", is_flag=True, help="Also fix warnings.")
@saving_option
@successor_option
@click.option("--in-place", is_flag=True, help="Print the diff and apply it to FILE.")
@click.option("-o", "--output", metavar="FILE", help="Write the fixed file to this path.")
@format_option
@verbose_option
@color_option
@cluster_options("advise")
def advise(
    file: str,
    rules: tuple[str, ...],
    warnings: bool,
    savings: tuple[str, ...],
    target: str | None,
    in_place: bool,
    output: str | None,
    output_format: str,
    verbose: bool,
    common: CommonOptions,
) -> int:
    """Generate the smallest diff that fixes the errors in FILE. Use `fix` instead.

    Unlike `fix`, this command leaves out warnings by default and has no cost limit. For an imported
    design, it prints a diff of the original file.

    Exits with 1 if errors remain that have no automatic fix.
    """
    options = FileFixOptions(
        savings, target, bool(rules or warnings), in_place, output, output_format, verbose, rules
    )
    options.reject_conflicts()
    cluster = common.load(file, for_sizing=bool(savings), for_writing=in_place)
    result = run_file_fixes(
        cluster, options, lambda: api.advise(cluster, rule_ids=rules, warnings=warnings)
    )
    if result is None:
        return ExitCode.OK
    if not (warnings or rules or savings) and output_format == "text":
        _suggest_warnings(result, common)
    return ExitCode.OK if result.complete else ExitCode.FINDINGS


def _suggest_warnings(result: api.AdviceResult, common: CommonOptions) -> None:
    from advisor.report.changes.advice import describe_fixable_warnings

    label, cluster = describe_fixable_warnings(result), result.cluster
    if label and (cluster.reference == "-" or cluster.imported is None):
        print_status(f"{label}. Add --warnings.")
    elif label:
        arguments = ("fix", *cluster.arguments, *common.list_rule_options())
        print_status("\n".join(detect_screen(stderr=True).format_command(label, *arguments)))
