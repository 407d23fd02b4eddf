"""``availability``, ``whatif`` and ``compare``: how much designs fail, and what sets them apart."""

from __future__ import annotations

from typing import TYPE_CHECKING

import click

from advisor.cli.options import (
    DESIGN,
    at_option,
    cache_option,
    designs_argument,
    format_option,
    var_file_option,
)

if TYPE_CHECKING:
    from advisor.cli.context import AppContext
    from advisor.evaluate import Evaluation


@click.command("availability")
@designs_argument
@format_option
@at_option
@cache_option
@var_file_option
def availability(
    designs: tuple[str, ...], output_format: str, at: str | None, no_cache: bool
) -> int:
    """Estimate minutes of outage a year, with range and causes."""
    from advisor.cli.cached_results import Question

    question = Question("availability", _minutes, at, rules=False, remember=not no_cache)
    return question.print_answers(designs, output_format)


@click.command("compare", short_help="Set designs side by side: dollars, minutes, decisions.")
@click.argument("designs", nargs=-1, required=True, metavar="A B [C...]", type=DESIGN)
@format_option
@at_option
def compare(designs: tuple[str, ...], output_format: str, at: str | None) -> None:
    """Compare designs: dollars, minutes, findings, decisions, one-way doors.

    The designs stand in the order in which you name them. Two or three stand side by side; for
    more the answers are listed below each question, unless the terminal is wide.
    """
    if len(designs) < 2:
        raise click.UsageError("compare needs at least two designs.")
    from advisor.cli.context import AppContext
    from advisor.cli.output import terminal_width, write_json
    from advisor.compare import compare as compare_evaluations
    from advisor.report.comparison import comparison_data, comparison_text

    context = AppContext.open(at)
    evaluations = [context.evaluate(context.load(name).design) for name in designs]
    names = [evaluation.design.name for evaluation in evaluations]
    if len(set(names)) < len(names):
        names = list(designs)
    comparison = compare_evaluations(evaluations, context.rules)
    larger = [context.fitted(evaluation) for evaluation in evaluations]
    if output_format == "json":
        write_json(comparison_data(comparison, names, larger))
    else:
        said = comparison_text(comparison, names, larger, width=terminal_width())
        click.echo(said, nl=False)


def _minutes(evaluation: Evaluation, reference: str, _: AppContext) -> dict[str, str]:
    from advisor.cli.output import json_line
    from advisor.report.availability import availability_data, availability_text

    return {
        "text": availability_text(evaluation, reference),
        "json": json_line(availability_data(evaluation, reference)),
    }


@click.command("whatif", short_help="Lose a zone, a node, a gateway: what still serves?")
@click.argument("design", type=DESIGN)
@click.option(
    "--fail",
    "fail",
    multiple=True,
    metavar="PART",
    help="Lose this part, such as zone:eu-central-1b, nat:a or region; can be repeated.",
)
@click.option("--incident", metavar="NAME", help="Lose what a published incident took.")
@click.option("--drill", is_flag=True, help="Write the rehearsal of this loss; nothing is run.")
@format_option
@at_option
@var_file_option
def whatif(
    design: str,
    fail: tuple[str, ...],
    incident: str | None,
    drill: bool,
    output_format: str,
    at: str | None,
) -> None:
    """Say what still serves when parts of DESIGN are lost, for how long, and what heals it.

    DESIGN is a saved design, a preset, or a file of another tool. Its single points of failure, and
    the pairs that take an answer away, come with it.
    """
    from advisor.cli.context import AppContext
    from advisor.cli.output import write_json
    from advisor.report.availability import whatif_data, whatif_text
    from advisor.whatif import helps, what_if

    context = AppContext.open(at)
    evaluation = context.evaluate(context.load(design).design)
    found = what_if(evaluation, context.catalog, context.parameters, fail, incident)
    if drill:
        from advisor.report.drill import drill_text

        overrides = evaluation.design.assumptions.availability
        scenario = context.parameters.with_overrides(overrides).base
        click.echo(drill_text(found, evaluation, scenario), nl=False)
        return
    helping = helps(found, evaluation, context.catalog, context.evaluate)
    if output_format == "json":
        write_json(whatif_data(found, helping, evaluation, design))
    else:
        click.echo(whatif_text(found, helping, evaluation, design), nl=False)
