"""``compare``: show designs side by side, or one design next to its version in git."""

from __future__ import annotations

from collections.abc import Sequence

import click

from advisor import api
from advisor.cli.common import CommonOptions, cluster_options, input_data
from advisor.cli.options import (
    DESIGN,
    SEVERITIES,
    color_option,
    report_output_option,
    verbose_option,
)
from advisor.cli.output import (
    detect_screen,
    print_report,
    redirect_output,
    write_json,
)
from advisor.cli.output_formats import choose_format
from advisor.errors import ExitCode
from advisor.report.layout.details import append_details

_FORMATS = ("text", "json", "markdown", "html")
_MAX_NAMES = 20


@click.command("compare", short_help="Compare designs, or a design with its version in git.")
@click.argument("designs", nargs=-1, metavar="A B [C...]", type=DESIGN)
@click.option(
    "--base",
    metavar="REF",
    help="Compare each given path with its version at this git revision. REF... "
    "is the merge base with HEAD.",
)
@click.option(
    "--fail-on",
    type=click.Choice([*SEVERITIES, "never"]),
    help="With --base, exit with 1 if a new finding has this severity or higher (default: error).",
)
@click.option(
    "--format",
    "output_format",
    type=click.Choice(_FORMATS),
    help="Output format. With --base, Markdown is one pull request comment. HTML is a page with "
    "the table and the diagrams (default: based on the FILE extension, or text).",
)
@click.option(
    "--line-items", is_flag=True, help="List the cost line items that B adds, removes or changes."
)
@verbose_option
@color_option
@report_output_option
@cluster_options("compare")
def compare(
    designs: tuple[str, ...],
    base: str | None,
    fail_on: str | None,
    output_format: str | None,
    line_items: bool,
    verbose: bool,
    output: str | None,
    common: CommonOptions,
) -> int:
    """Compare two or more designs, and say which one to choose.

    The verdict is followed by a table of the totals, the goals and the answers that differ, and by
    why each design costs more or less and what that gains or risks. -v adds all other rows. No
    design wins if the workloads or requirements differ. Decisions that are irreversible on a
    running cluster are marked with !.

    With --base REF, the arguments are one or more paths in a git repository. Each is compared with
    its version at REF, without changing the work tree. The output shows the change in cost and
    failure scenarios, new and resolved findings, and what is replaced or irreversible. Exits with 1
    if a new finding reaches the --fail-on severity.

    If an input defines several clusters, all of them are compared. Use --cluster to select some.
    """
    if not designs:
        raise click.UsageError(_ask_for_designs() if base is None else "--base requires a path.")
    if fail_on and base is None:
        raise click.UsageError("--fail-on requires --base REF.")
    output_format = choose_format(output_format, output, _FORMATS)
    if line_items and output_format not in ("text", "json"):
        raise click.UsageError("--line-items supports only --format text or json.")
    if line_items and (base is not None or len(designs) != 2):
        raise click.UsageError("--line-items requires exactly two designs, and no --base.")
    if output_format == "html" and base is not None:
        raise click.UsageError("--base supports only --format text, json or markdown.")
    common.protect_inputs(output, designs)
    with redirect_output(output):
        if base is not None:
            return _compare_with_base(
                designs, base, fail_on, output_format, common, verbose=verbose
            )
        if line_items:
            print_line_item_changes(designs, output_format, common)
        else:
            result = api.compare(common.load_several(designs))
            _print_comparison(result, output_format, verbose=verbose)
    return ExitCode.OK


def _ask_for_designs() -> str:
    """Say that designs are missing, and name those that are saved."""
    from advisor.store.designs import DesignStore
    from advisor.text import join_first

    lead = "Name two or more designs to compare."
    if names := DesignStore().names():
        listed = join_first(names, _MAX_NAMES)
        return f"{lead} Saved designs: {listed}. For their prices, run: k8s-advisor designs list"
    return f"{lead} None is saved yet. For the presets, run: k8s-advisor designs presets"


def print_line_item_changes(pair: Sequence[str], output_format: str, common: CommonOptions) -> None:
    """Print how the cost of the second design differs from that of the first."""
    from advisor.actions.compare.clusters import label_clusters
    from advisor.cost.change import compare_cost_estimates
    from advisor.report.cost.changes import bill_change_data, bill_change_text

    clusters = common.load_several(pair, one_each=True)
    old, new = (api.cost(cluster).evaluation for cluster in clusters)
    details = (compare_cost_estimates(old.bill, new.bill), (old, new), label_clusters(clusters))
    if output_format == "json":
        write_json(bill_change_data(*details) | input_data(*clusters))
    else:
        print_report(bill_change_text(*details, detect_screen()))


def _print_comparison(result: api.ComparisonResult, output_format: str, *, verbose: bool) -> None:
    from advisor.report.comparison import comparison_data, format_comparison_details
    from advisor.report.summary.comparison import (
        build_comparison_table,
        render_comparison_markdown,
        summarize_comparison,
    )

    if output_format == "json":
        data = comparison_data(result.comparison, result.names, result.resized)
        write_json(data | input_data(*result.clusters))
    elif output_format == "markdown":
        click.echo(render_comparison_markdown(result), nl=False)
    elif output_format == "html":
        from advisor.report.record.comparison_page import render_comparison_page

        table = build_comparison_table(result)
        warnings = [text for cluster in result.clusters for text in cluster.warnings]
        click.echo(render_comparison_page(table, warnings), nl=False)
    else:
        screen, table = detect_screen(), build_comparison_table(result)
        summary = summarize_comparison(result, table, screen)
        details = format_comparison_details(table, summary, screen)
        print_report(append_details(summary, details if verbose else (), screen))


def _compare_with_base(
    paths: Sequence[str],
    base: str,
    fail_on: str | None,
    output_format: str,
    common: CommonOptions,
    *,
    verbose: bool,
) -> int:
    from advisor.actions.compare.revision import compare_with_revision
    from advisor.report.summary.revision import (
        iter_change_details,
        render_change_comment,
        serialize_change,
        summarize_changes,
    )

    context, options = common.open_context(), common.input_options()
    manifests = common.read_manifests(paths)
    changes = [
        change
        for path in paths
        for change in compare_with_revision(
            path, base, context, options, common.clusters, manifests
        )
    ]
    if output_format == "json":
        for change in changes:
            write_json(serialize_change(change))
    elif output_format == "markdown":
        click.echo(render_change_comment(changes), nl=False)
    else:
        screen = detect_screen()
        summary = summarize_changes(changes, screen)
        details = iter_change_details(changes, screen) if verbose else ()
        print_report(append_details(summary, details, screen))
    if any(change.error and not change.base_error for change in changes):
        return ExitCode.USAGE
    fails = any(each.fails(fail_on or context.settings.fail_on) for each in changes)
    return ExitCode.FINDINGS if fails else ExitCode.OK
