"""``cost`` and ``cost diff``: estimate monthly cost line by line."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

import click

from advisor import api
from advisor.cli.common import (
    CommonOptions,
    cluster_options,
    format_cluster_sources,
    input_data,
)
from advisor.cli.options import (
    DESIGN,
    cache_option,
    color_option,
    designs_argument,
    format_option,
    verbose_option,
)
from advisor.cli.output import (
    detect_screen,
    json_line,
)
from advisor.cli.scheduling import describe_scheduling, has_pending_pods, scheduling_data
from advisor.errors import ExitCode
from advisor.report.layout.details import append_details, omit_repeats

if TYPE_CHECKING:
    from advisor.actions.loading.cluster import UnreadableCluster
    from advisor.inputs import ResolvedInput

_DIFF = "diff"


class _CostCommand(click.Command):
    """The ``cost`` command, which dispatches to ``cost diff`` if its first argument is ``diff``."""

    def make_context(
        self,
        info_name: str | None,
        args: list[str],
        parent: click.Context | None = None,
        **extra: object,
    ) -> click.Context:
        """Create the click context for ``cost`` or ``cost diff``."""
        if args[:1] == [_DIFF]:
            return diff.make_context(f"{info_name} {_DIFF}", args[1:], parent)
        return super().make_context(info_name, args, parent, **extra)


@click.command("cost", cls=_CostCommand, short_help="Estimate monthly cost.")
@designs_argument
@click.option(
    "--format",
    "output_format",
    type=click.Choice(["text", "json", "csv", "markdown"]),
    default="text",
    help=(
        "Output format. JSON prints one object per design; Markdown shows every calculation "
        "(default: text)."
    ),
)
@click.option(
    "--by",
    type=click.Choice(["category", "zone", "component", "line"]),
    help="List the line items, grouped by this attribute (default with -v: category).",
)
@click.option(
    "--per",
    type=click.Choice(["hour", "month", "year"]),
    default="month",
    help="Show cost per hour, month or year (default: month).",
)
@click.option(
    "--workload",
    type=click.Choice(["small", "medium", "large"]),
    default=None,
    help=(
        "Estimate for a predefined small, medium or large workload instead of the design's "
        "workload."
    ),
)
@click.option("--sources", is_flag=True, help="List the source and date of every price.")
@click.option(
    "--fit", is_flag=True, help="Size the node groups to fit the workload before estimating."
)
@click.option(
    "--assume",
    "assumed",
    multiple=True,
    metavar="NAME=VALUE",
    help="Override a cost assumption listed by --assumptions. Repeatable.",
)
@click.option(
    "--assumptions",
    "about",
    flag_value="assumptions",
    help="List the assumptions behind the estimate.",
)
@click.option(
    "--sensitivity",
    "about",
    flag_value="sensitivity",
    help="Show which assumptions affect the total most.",
)
@click.option(
    "--control-planes",
    "about",
    flag_value="control-planes",
    help="Compare the cost of control plane options.",
)
@click.option(
    "--bill",
    "bills",
    multiple=True,
    metavar="FILE",
    type=click.Path(),
    help="Compare each charge with an AWS bill: Cost Explorer JSON or CSV, grouped by usage type. "
    "Repeatable.",
)
@click.option("--save", is_flag=True, help="Store the usage that --bill shows in the design.")
@verbose_option
@color_option
@cache_option
@cluster_options("cost")
def cost(
    designs: tuple[str, ...],
    output_format: str,
    by: str | None,
    per: str,
    workload: str | None,
    sources: bool,
    fit: bool,
    assumed: tuple[str, ...],
    about: str | None,
    bills: tuple[str, ...],
    save: bool,
    verbose: bool,
    no_cache: bool,
    common: CommonOptions,
) -> int:
    """Estimate the monthly cost of designs.

    The summary shows each category. With -v, each line item shows its calculation and flags any
    price that is not an AWS list price. Use --sources, or JSON, CSV or Markdown output, to see the
    source and date of each price.

    With --load, exits with 1 if pods stay Pending. Add --fit to price enough nodes for them.

    To compare the line items of two designs, run `k8s-advisor compare A B --line-items`.
    """
    from advisor.cli.cached_results import CachedCommand

    _check_options(output_format, per, about, has_two_workloads=bool(workload and common.manifests))
    assumptions = dict(map(_parse_assumption, assumed))

    def estimate(cluster: api.Cluster) -> api.CostResult:
        return api.cost(cluster, workload=workload, fit=fit, assumptions=assumptions)

    if bills or save:
        from advisor.cli.analyzing.bill import check_bill_options, print_bill

        has_view = bool(by or about or sources or per != "month")
        check_bill_options(designs, bills, output_format, has_view=has_view)
        cluster = common.load(designs[0], for_writing=save)
        print_bill(estimate(cluster), bills, output_format, save=save, verbose=verbose)
        return ExitCode.OK
    wants_summary = output_format == "text" and not (by or sources)
    has_table = wants_summary and not about

    unschedulable: list[bool] = []

    def render(cluster: api.Cluster) -> dict[str, str]:
        return {output_format: render_result(estimate(cluster))}

    def render_result(result: api.CostResult) -> str:
        priced = replace(result.cluster, design=result.evaluation.design)
        unschedulable.append(has_pending_pods(priced))
        if about is not None:
            return _render_analysis(result, about, output_format)
        if wants_summary:
            return _render_summary(result, per, verbose=verbose)
        text = _render_estimate(result, output_format, by or "category", per, sources=sources)
        return text + describe_scheduling(priced) if output_format == "text" else text

    def summarize(
        whole: ResolvedInput, clusters: Sequence[api.Cluster], failures: Sequence[UnreadableCluster]
    ) -> dict[str, str]:
        from advisor.cost.views import Period
        from advisor.report.summary.many_costs import summarize_costs

        results = list(map(estimate, clusters))
        priced = (replace(result.cluster, design=result.evaluation.design) for result in results)
        unschedulable.extend(map(has_pending_pods, priced))
        options = common.list_value_options()
        screen = detect_screen()
        table = summarize_costs(whole, results, failures, Period(per), screen, options)
        details = _iter_cluster_details(whole, results, per, table) if verbose else ()
        return {"text": append_details(table, details, screen)}

    view = (output_format, verbose, by, per, sources, about)
    key = repr(("cost", *view, workload, fit, sorted(assumptions.items())))
    command = CachedCommand(
        key,
        render,
        common,
        use_cache=not no_cache,
        summarize=summarize if has_table else None,
    )
    if output_format == "csv":
        _print_csv(result["csv"] for result in command.results(designs))
    else:
        command.print_results(designs, output_format)
    if command.has_unreadable_input:
        return ExitCode.USAGE
    return ExitCode.FINDINGS if any(unschedulable) else ExitCode.OK


@click.command(_DIFF, short_help="Compare the cost of two designs by line item.")
@click.argument("before", metavar="A", type=DESIGN)
@click.argument("after", metavar="B", type=DESIGN)
@format_option
@color_option
@cluster_options("cost diff")
def diff(before: str, after: str, output_format: str, common: CommonOptions) -> None:
    """Show the line items that design B adds (+), removes (-) or changes (~) compared with A."""
    from advisor.cli.analyzing.compare import print_line_item_changes

    print_line_item_changes((before, after), output_format, common)


def _check_options(
    output_format: str, per: str, about: str | None, *, has_two_workloads: bool
) -> None:
    if output_format == "markdown" and per != "month":
        raise click.UsageError("--format markdown shows monthly cost only. Remove --per.")
    if about is not None and output_format not in ("text", "json"):
        raise click.UsageError(f"--{about} supports only --format text or json.")
    if has_two_workloads:
        raise click.UsageError("Cannot combine --workload with --load.")


def _parse_assumption(text: str) -> tuple[str, float]:
    """Split NAME=VALUE, where VALUE is a non-negative number."""
    name, _, stated = text.partition("=")
    try:
        value = float(stated)
    except ValueError:
        value = -1.0
    if not 0 <= value < float("inf"):
        raise click.UsageError(
            f'Invalid --assume "{text}": expected NAME=VALUE, where VALUE is a number of 0 or more.'
        )
    return name.strip(), value


def _iter_cluster_details(
    whole: ResolvedInput, results: Sequence[api.CostResult], per: str, summary: str
) -> Iterator[list[str]]:
    from advisor.cost.views import Period
    from advisor.report.summary.cost import format_line_items, list_total_notes
    from advisor.report.summary.overview import format_unread_details

    screen = detect_screen()
    yield format_unread_details(whole, [result.cluster for result in results], screen)
    for result in results:
        yield format_cluster_sources(result.cluster)
        yield screen.wrap_each(omit_repeats(list_total_notes(result), summary))
        yield format_line_items(result, Period(per), screen)
        priced = replace(result.cluster, design=result.evaluation.design)
        yield describe_scheduling(priced).strip().splitlines()


def _render_summary(result: api.CostResult, per: str, *, verbose: bool) -> str:
    from advisor.cost.views import Period
    from advisor.report.summary.cost import format_line_items, summarize_cost
    from advisor.report.wording.gaps import format_minor_gaps

    screen = detect_screen()
    summary = summarize_cost(result, Period(per), screen)
    if not verbose:
        return summary
    gaps = format_minor_gaps(result.evaluation.design, screen)
    return append_details(summary, (gaps, format_line_items(result, Period(per), screen)), screen)


def _render_estimate(
    result: api.CostResult, output_format: str, by: str, per: str, *, sources: bool
) -> str:
    from advisor.cost.views import CostGrouping, Period
    from advisor.report.cost.estimate import (
        CostViewOptions,
        bill_csv,
        bill_data,
        bill_markdown,
        bill_text,
    )
    from advisor.report.cost.outlook import (
        describe_ip_shortage,
        describe_undersizing,
        list_outlook_notes,
        outlook_data,
    )
    from advisor.report.wording.totals import describe_assumed_usage, serialize_assumed_usage

    evaluation, reference = result.evaluation, result.cluster.reference
    if result.cluster.input.environment and output_format != "json":  # JSON has a key for it
        reference = result.cluster.qualified_reference
    view = CostViewOptions(CostGrouping(by), Period(per), sources)
    match output_format:
        case "json":
            data = bill_data(evaluation, reference, view)
            data |= serialize_assumed_usage(result.usage, result.idle_usage_usd)
            data["outlook"] = outlook_data(result.forecast())
            if result.resized is not None:
                data["fitting_monthly_usd"] = str(result.resized.bill.total)
            priced = replace(result.cluster, design=evaluation.design)
            return json_line(data | scheduling_data(priced) | input_data(result.cluster))
        case "csv":
            return bill_csv(evaluation, reference, view)
        case "markdown":
            return bill_markdown(evaluation, reference, result.usage, result.idle_usage_usd)
    notes = (
        describe_assumed_usage(result.usage, idle_usd=result.idle_usage_usd),
        *list_outlook_notes(evaluation, result.forecast()),
    )
    remarks = list(filter(None, notes))
    if result.resized is not None:
        remarks = [describe_undersizing(evaluation, result.resized), *remarks]
    if shortage := describe_ip_shortage(evaluation.design, result.cluster.context.catalog):
        remarks = [shortage, *remarks]
    return bill_text(evaluation, reference, view, remarks, detect_screen())


def _render_analysis(result: api.CostResult, analysis: str, output_format: str) -> str:
    """Render --control-planes, --assumptions or --sensitivity."""
    from advisor.report.cost.changes import (
        assumptions_data,
        assumptions_text,
        sensitivity_chart_text,
    )
    from advisor.report.cost.outlook import control_planes_data, control_planes_text

    evaluation, reference = result.evaluation, result.cluster.reference
    if analysis == "control-planes":
        on_aws, elsewhere = result.price_control_planes()
        if output_format != "json":
            return control_planes_text(evaluation, on_aws, reference, elsewhere, detect_screen())
        data = control_planes_data(evaluation, on_aws, reference, elsewhere)
    else:
        assumptions = result.analyze_assumptions()
        if output_format != "json":
            render = sensitivity_chart_text if analysis == "sensitivity" else assumptions_text
            return render(evaluation, assumptions, reference, detect_screen())
        data = assumptions_data(evaluation, assumptions, reference)
    return json_line(data | input_data(result.cluster))


def _print_csv(tables: Iterable[str]) -> None:
    """Print the rows of all designs under one header."""
    from advisor.report.cost.estimate import CSV_COLUMNS

    for index, rows in enumerate(tables):
        if index == 0:
            click.echo(",".join(CSV_COLUMNS))
        click.echo(rows, nl=False)
