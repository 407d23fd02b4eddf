"""``report``: a decision record to attach to a ticket or a pull request."""

from __future__ import annotations

import click

from advisor.cli.options import DESIGN, at_option, var_file_option


@click.command("report", short_help="Write what was decided, why and at which price, as a page.")
@click.argument("design", type=DESIGN)
@click.option("--against", metavar="OTHER", type=DESIGN, help="Compare with this design as well.")
@click.option(
    "--format",
    "output_format",
    type=click.Choice(["html", "markdown"]),
    default=None,
    help="One HTML page, or Markdown (default: by the name of FILE, else html).",
)
@click.option("-o", "--output", metavar="FILE", help="Write to FILE, not to stdout.")
@at_option
@var_file_option
def report(
    design: str, against: str | None, output_format: str | None, output: str | None, at: str | None
) -> None:
    """Write the decision record of DESIGN: decisions and what the other answers would change, the
    diagram, bill, minutes of outage, what a lost zone does, risks, one-way doors, work by hand.

    The HTML page stands for itself: it runs no script and loads nothing from anywhere.
    """
    from advisor.cli.context import AppContext
    from advisor.cli.output import say, write_text
    from advisor.report.record import Bench, decision_record, html, markdown

    context = AppContext.open(at)
    if context.warning:
        say(f"Warning: {context.warning}")
    source = context.load(design)
    evaluation = context.evaluate(source.design)
    if source.imported is not None:
        from advisor.formats.imported import with_file_findings  # a design pays for no importer

        evaluation = with_file_findings(evaluation, source.imported)
    other = context.evaluate(context.load(against).design) if against is not None else None
    tools = Bench(context.catalog, context.parameters, context.rules, context.evaluate)
    record = decision_record(evaluation, tools, other)
    named = output is not None and output.lower().endswith((".md", ".markdown"))
    chosen = output_format or ("markdown" if named else "html")
    write_text(markdown(record) if chosen == "markdown" else html(record), output)
