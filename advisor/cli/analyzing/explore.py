"""``explore``: list savings, and cheaper or more resilient alternatives."""

from __future__ import annotations

from functools import partial
from time import monotonic
from typing import TYPE_CHECKING

import click

from advisor import api
from advisor.cli.common import CommonOptions, cluster_options, input_data, report_folder_design
from advisor.cli.options import (
    DESIGN,
    choose_design_destination,
    color_option,
    format_option,
    verbose_option,
)
from advisor.cli.output import (
    detect_screen,
    print_report,
    print_status,
    report_displaced_design,
    show_progress,
    write_json,
)
from advisor.cli.scheduling import describe_scheduling, has_pending_pods, scheduling_data
from advisor.errors import ExitCode, NotFoundError
from advisor.model.text import printable
from advisor.report.layout.details import append_details
from advisor.text import format_count

if TYPE_CHECKING:
    from advisor.actions.explore import ExplorationResult


@click.command("explore", short_help="List savings by dollars, and alternative designs.")
@click.argument("design", type=DESIGN)
@click.option(
    "--free",
    multiple=True,
    metavar="SETTING",
    help=(
        "Allow the alternatives to also change this setting. Use 'all' for the settings that "
        "can change on a running cluster. Repeatable."
    ),
)
@click.option(
    "--hold",
    multiple=True,
    metavar="SETTING",
    help="Keep this setting unchanged in all alternatives. Repeatable.",
)
@click.option(
    "--region",
    "regions",
    multiple=True,
    metavar="REGION",
    help="Search for alternatives in this Region. Repeatable.",
)
@click.option(
    "--take",
    type=click.IntRange(1),
    metavar="NUMBER",
    help="Save result NUMBER from the list of alternatives as a design. Name it with --name.",
)
@click.option(
    "--name", metavar="NAME", help="Save the alternative selected by --take under this name."
)
@click.option(
    "-o",
    "--output",
    metavar="FILE",
    help="Write the alternative selected by --take to FILE.",
)
@verbose_option
@color_option
@format_option
@cluster_options("explore")
def explore(
    design: str,
    free: tuple[str, ...],
    hold: tuple[str, ...],
    regions: tuple[str, ...],
    take: int | None,
    name: str | None,
    output: str | None,
    verbose: bool,
    output_format: str,
    common: CommonOptions,
) -> int:
    """List the savings of a cluster by dollars, then alternative designs.

    DESIGN is a saved design, a preset or another tool's file. Each saving is one change, with what
    to confirm first and its place in the files. A safe one loses nothing, replaces no running node,
    and needs no measurement. For a diff, run `fix DESIGN --saving N`. Add --load to check the
    node counts against your pods.

    The best trade-offs on each platform follow, with the scenarios that change. For an existing
    cluster, add -v to list them. No alternative adds an error or warning, except for findings that
    come with another platform. With --load, each alternative is also simulated and leaves no more
    pods Pending than DESIGN does. Exits with 1 if pods stay Pending on DESIGN at its largest size.

    The search varies settings such as instance types, Spot share, load balancers and volumes.
    Settings that need your judgment stay fixed unless you pass --free: commitments, external log
    storage and anything whose cost is not in the estimate. SETTING is a question ID such as `nat`,
    or `machines` for instance types and counts. An unknown SETTING lists the valid ones.
    """
    output = choose_design_destination(name, output)
    if output is not None and take is None:
        raise click.UsageError("--name and --output require --take NUMBER.")
    from advisor.actions.explore import explore as search
    from advisor.actions.explore import explore_savings
    from advisor.model.design import is_imported
    from advisor.report.search.progress import make_progress_reporter
    from advisor.report.search.results import explore_result_data, format_exploration_details
    from advisor.report.summary.search import summarize_exploration

    cluster = common.load(design, for_sizing=True, for_writing=take is not None and output is None)
    needs_designs = output_format == "json" or take or free or regions
    try:
        is_brief = is_imported(cluster.design) and not needs_designs
        result = brief = explore_savings(cluster, hold=hold) if is_brief else None
        if result is None or (verbose and result.complete):
            result = search(
                cluster,
                free=free,
                hold=hold,
                regions=regions,
                progress=make_progress_reporter(show_progress),
                on_region=partial(_announce_region, cluster, monotonic()),
            )
    finally:
        show_progress("")
    current = cluster.design_evaluation
    if output_format == "json":
        verdict = {f"current_{key}": value for key, value in scheduling_data(cluster).items()}
        write_json(explore_result_data(current, result, design) | verdict | input_data(cluster))
    else:
        screen = detect_screen()
        summary = summarize_exploration(
            cluster, brief or result, screen, is_filtered=bool(free or hold)
        )
        summary += _describe_shortfall(cluster) if cluster.manifests else ""
        details = format_exploration_details(current, result, summary, screen) if verbose else ()
        print_report(append_details(summary, details, screen))
    if take is not None and not result.complete:
        print_status(
            "Nothing was saved, because design numbers can change when the search completes."
        )
    elif take is not None:
        _save_design(cluster, result, take, output)
    if not result.complete:
        return ExitCode.INTERRUPTED
    return ExitCode.FINDINGS if has_pending_pods(cluster) else ExitCode.OK


def _save_design(
    cluster: api.Cluster, result: ExplorationResult, number: int, output: str | None
) -> None:
    from advisor.actions.explore import save_variant
    from advisor.store.designs import DesignStore

    variants = result.designs
    if number > len(variants):
        raise NotFoundError(
            f"No design has the number {number}.",
            hint=f"The search found {format_count(len(variants), 'design')}.",
        )
    taken = variants[number - 1]
    saved = save_variant(cluster, taken.evaluation.design, output, DesignStore())
    print_status(f"Saved {saved.path}.")
    report_displaced_design(saved)
    report_folder_design(cluster)
    for loss in taken.losses:
        if loss.needs_consent:
            print_status(f"Caution: {printable(loss.message, 500)}.")


def _describe_shortfall(cluster: api.Cluster) -> str:
    """Say if the design that the alternatives are compared with is too small for the pods."""
    from advisor.model.queries.node_platforms import uses_karpenter
    from advisor.plan.placement.simulation import simulate_design

    if has_pending_pods(cluster):
        return describe_scheduling(cluster)
    if uses_karpenter(cluster.design):
        return ""
    verdict = simulate_design(cluster.design, cluster.context.catalog, peak=False)
    if not (pending := sum(each.pending for each in verdict.pending)):
        return ""
    warning = (
        f"At its desired size, this design leaves {format_count(pending, 'pod')} Pending, and so "
        f"may the alternatives. To size a cluster for these pods, run propose --load."
    )
    return "\n".join(["", *detect_screen().wrap(warning), ""])


def _announce_region(
    cluster: api.Cluster, started: float, region: str, finished: int, total: int
) -> None:
    from advisor.decisions import describe_region_change

    show_progress("")
    if total > 1:
        status = "press Ctrl+C to see partial results"
        if finished:
            seconds_left = (monotonic() - started) / finished * (total - finished)
            status = f"about {max(1, seconds_left):.0f} s left"
        print_status(f"Searching {region} ({finished + 1} of {total}): {status}")
    for note in describe_region_change(cluster.design, region):
        print_status(note)
