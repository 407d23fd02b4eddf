"""``whatif --downtime`` and its hidden alias ``availability``: estimate yearly downtime."""

from __future__ import annotations

from functools import partial

import click

from advisor import api
from advisor.cli.common import CommonOptions, cluster_options, input_data
from advisor.cli.options import (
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
from advisor.errors import ExitCode
from advisor.report.layout.details import append_details


@click.command("availability", hidden=True)
@designs_argument
@format_option
@verbose_option
@color_option
@cache_option
@cluster_options("availability")
def availability(
    designs: tuple[str, ...],
    output_format: str,
    verbose: bool,
    no_cache: bool,
    common: CommonOptions,
) -> int:
    """Estimate yearly downtime and its causes. Use `whatif DESIGN --downtime` instead."""
    return print_downtime(designs, output_format, common, verbose=verbose, use_cache=not no_cache)


def print_downtime(
    designs: tuple[str, ...],
    output_format: str,
    common: CommonOptions,
    *,
    verbose: bool,
    use_cache: bool,
) -> int:
    """Print the estimate for each cluster of the inputs, and return the exit code."""
    from advisor.cli.cached_results import CachedCommand

    key, render = repr(("availability", verbose)), partial(_render, verbose=verbose)
    command = CachedCommand(key, render, common, use_cache=use_cache)
    command.print_results(designs, output_format)
    return ExitCode.USAGE if command.has_unreadable_input else ExitCode.OK


def _render(cluster: api.Cluster, *, verbose: bool) -> dict[str, str]:
    from advisor.report.failures.availability import (
        availability_data,
        format_downtime_details,
        summarize_availability,
    )

    evaluation = cluster.context.without_rules().evaluate(cluster.design)
    screen, deployment = detect_screen(), cluster.input.deployment
    summary = summarize_availability(
        evaluation, screen, deployment.environment if deployment else ""
    )
    details = format_downtime_details(evaluation, screen) if verbose else ()
    return {
        "text": append_details(summary, details, screen),
        "json": json_line(availability_data(evaluation, cluster.reference) | input_data(cluster)),
    }
