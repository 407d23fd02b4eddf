"""``report``: write a decision record to attach to a ticket or a pull request."""

from __future__ import annotations

import click

from advisor import api
from advisor.cli.common import CommonOptions, cluster_options
from advisor.cli.options import DESIGN
from advisor.cli.output import (
    write_text,
)
from advisor.cli.output_formats import choose_format

_FORMATS = ("html", "markdown")


@click.command("report", short_help="Write an architecture decision record in HTML or Markdown.")
@click.argument("design", type=DESIGN)
@click.option("--against", type=DESIGN, hidden=True)  # kept for scripts; `compare` replaces it
@click.option(
    "--format",
    "output_format",
    type=click.Choice(_FORMATS),
    default=None,
    help="Output format (default: based on the FILE extension, or html).",
)
@click.option("-o", "--output", metavar="FILE", help="Write to FILE (default: stdout).")
@cluster_options("report")
def report(
    design: str,
    against: str | None,
    output_format: str | None,
    output: str | None,
    common: CommonOptions,
) -> None:
    """Write a decision record for DESIGN.

    The record opens with the worst problems, followed by the architecture diagram, all findings,
    cost, availability and decisions. An appendix holds alternatives, line items and manual steps.

    The HTML page is self-contained: it has no scripts and loads no external resources.
    For a page that compares designs, run `compare A B -o review.html`.
    """
    output_format = choose_format(output_format, output, _FORMATS)
    references = [design] if against is None else [design, against]
    common.protect_inputs(output, references)
    clusters = common.load_several(references, one_each=True)
    write_text(render_record(output_format, *clusters), output)


def render_record(
    output_format: str, cluster: api.Cluster, against: api.Cluster | None = None
) -> str:
    """Return the decision record of ``cluster`` as HTML or Markdown."""
    from advisor.report.record import RecordContext, build_decision_record, html, markdown
    from advisor.report.summary.cluster_heading import summarize_scheduling

    context = cluster.context
    warnings = tuple(cluster.warnings)
    if against:
        warnings += tuple(against.warnings)
    bench = RecordContext(
        context.catalog,
        context.parameters,
        context.rules,
        context.evaluate,
        warnings,
        summarize_scheduling(cluster),
    )
    record = build_decision_record(
        cluster.evaluation, bench, against.evaluation if against else None
    )
    return markdown(record) if output_format == "markdown" else html(record)
