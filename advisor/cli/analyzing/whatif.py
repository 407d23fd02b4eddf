"""``whatif``: show the impact of a failure."""

from __future__ import annotations

from typing import TYPE_CHECKING

import click

from advisor import api
from advisor.cli.common import CommonOptions, cluster_options, input_data
from advisor.cli.options import (
    DESIGN,
    color_option,
    format_option,
    verbose_option,
)
from advisor.cli.output import (
    detect_screen,
    json_line,
    print_report,
)
from advisor.cli.scheduling import describe_scheduling, has_pending_pods
from advisor.errors import ExitCode
from advisor.report.layout.details import append_details

if TYPE_CHECKING:
    from advisor.actions.whatif import FailureResult


@click.command("whatif", short_help="Show what happens when an AZ, a node or a service fails.")
@click.argument("design", type=DESIGN)
@click.option(
    "--fail",
    "fail",
    multiple=True,
    metavar="PART",
    help="Component to fail, such as zone:eu-central-1b, nat:a or region. Repeatable.",
)
@click.option(
    "--scenario",
    metavar="NAME",
    help="Show one scenario in detail: node, control-plane-node, zone, zone-degraded, nat-gateway, "
    "load-balancer-node, no-launches, sts, image-pulls, spot, dns or region.",
)
@click.option("--incident", metavar="NAME", help="Replay this past outage against the design.")
@click.option(
    "--drill",
    is_flag=True,
    help="Print a game day runbook for testing the failure. Nothing is run.",
)
@click.option(
    "--drain",
    is_flag=True,
    help="Drain each node in turn, as an upgrade does, and name the PDBs that block this.",
)
@click.option(
    "--downtime", is_flag=True, help="Estimate the yearly downtime and its causes instead."
)
@verbose_option
@color_option
@format_option
@cluster_options("whatif")
def whatif(
    design: str,
    fail: tuple[str, ...],
    scenario: str | None,
    incident: str | None,
    drill: bool,
    drain: bool,
    downtime: bool,
    verbose: bool,
    output_format: str,
    common: CommonOptions,
) -> int:
    """Show what a failure does to the workloads and the API, and the cheapest fix.

    DESIGN is a saved design, a preset or another tool's file. By default, the output is a table of
    all failure scenarios. --scenario, --fail and --incident show one failure in detail. With -v, it
    also lists recovery times, single points of failure and pairs of failures that cause an outage.

    With --load, the output names each workload that stays Pending after rescheduling. Exits with 1
    if pods stay Pending even without a failure.

    The estimate of --downtime rests on assumed failure rates, so it can rule an availability target
    out but not confirm it. To choose between designs, use the scenarios.
    """
    if downtime:
        from advisor.cli.analyzing.availability import print_downtime

        if fail or scenario or incident or drill or drain:
            raise click.UsageError(
                "Cannot combine --downtime with --fail, --scenario, --incident, --drill or --drain."
            )
        return print_downtime((design,), output_format, common, verbose=verbose, use_cache=False)
    from advisor.actions.whatif import simulate_failure, simulate_scenario

    if drain and (fail or incident or drill):
        raise click.UsageError("Cannot combine --drain with --fail, --incident or --drill.")
    if scenario is not None and (fail or incident or drain):
        raise click.UsageError("Cannot combine --scenario with --fail, --incident or --drain.")
    cluster = common.load(design)
    if drain:
        text = _render_drains(cluster, output_format)
    elif scenario is not None:
        result = simulate_scenario(cluster, scenario)
        text = _render_failure(result, output_format, drill=drill, verbose=verbose)
    elif fail or incident or drill:
        result = simulate_failure(cluster, fail, incident)
        text = _render_failure(result, output_format, drill=drill, verbose=verbose)
    else:
        text = _render_scenarios(cluster, output_format, verbose=verbose)
    is_unschedulable = has_pending_pods(cluster)
    if output_format == "text" and not drill:
        # Pods that never run explain most of the results, so they come first.
        pending = describe_scheduling(cluster).lstrip("\n") + "\n" if is_unschedulable else ""
        print_report(pending + text)
    else:
        click.echo(text, nl=False)
    return ExitCode.FINDINGS if is_unschedulable else ExitCode.OK


def _render_drains(cluster: api.Cluster, output_format: str) -> str:
    from advisor.actions.whatif import simulate_node_drains
    from advisor.report.failures.rescheduling import drains_data, format_drains
    from advisor.report.layout.screen import Style, join_blocks
    from advisor.report.wording.gaps import describe_design_gaps

    drains = simulate_node_drains(cluster)
    if output_format == "json":
        return json_line(
            {"design": cluster.name, "drain": drains_data(drains)} | input_data(cluster)
        )
    screen = detect_screen()
    gaps = screen.wrap_each(describe_design_gaps(cluster.design), Style.WARNING)
    return join_blocks(format_drains(drains, cluster.name, screen), gaps)


def _render_failure(
    result: FailureResult, output_format: str, *, drill: bool = False, verbose: bool = False
) -> str:
    from advisor.report.failures.whatif import whatif_data
    from advisor.report.summary.whatif import iter_failure_details, summarize_failure

    cluster, evaluation = result.cluster, result.cluster.design_evaluation
    if drill:
        from advisor.report.failures.game_day import runbook_text

        return runbook_text(result.impact, evaluation, result.impact.cluster.timings)
    if output_format == "json":
        data = whatif_data(result.impact, result.find_mitigations(), evaluation, cluster.reference)
        return json_line(data | input_data(cluster))
    screen = detect_screen()
    details = iter_failure_details(result, screen) if verbose else ()
    return append_details(summarize_failure(result, screen), details, screen)


def _render_scenarios(cluster: api.Cluster, output_format: str, *, verbose: bool) -> str:
    """Render the table of scenarios. JSON and -v have one full result per scenario."""
    from advisor.actions.whatif import list_scenario_fixes, simulate_scenario
    from advisor.report.summary.whatif import iter_scenario_details, summarize_scenarios
    from advisor.scenarios import ScenarioId

    results = (simulate_scenario(cluster, scenario) for scenario in ScenarioId)
    if output_format == "json":
        return "".join(_render_failure(result, output_format) for result in results)
    screen = detect_screen()
    summary = summarize_scenarios(cluster, list_scenario_fixes(cluster), screen)
    details = iter_scenario_details(list(results), screen) if verbose else ()
    return append_details(summary, details, screen)
