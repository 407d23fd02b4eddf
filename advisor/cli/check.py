"""``check``: what the rules find, for people and for pipelines."""

from __future__ import annotations

from typing import TYPE_CHECKING

import click

from advisor.cli.options import (
    Judging,
    at_option,
    cache_option,
    designs_argument,
    judging_options,
    release_option,
    var_file_option,
)

if TYPE_CHECKING:
    from advisor.cli.context import AppContext
    from advisor.evaluate import Evaluation
    from advisor.formats.imported import Imported

_SEVERITIES = ("error", "warning", "advice")
"""As in ``advisor.rules.Severity``, gravest first; a remembered answer does not load the rules."""

_FORMATS = ("text", "json", "sarif", "junit", "github", "markdown")


@click.command("check")
@designs_argument
@click.option(
    "--format",
    "output_format",
    type=click.Choice(_FORMATS),
    default="text",
    help="Plain text (the default), JSON (one object a design), or a report for a pipeline.",
)
@click.option(
    "--fail-on",
    type=click.Choice([*_SEVERITIES, "never"]),
    default=None,
    help="Exit with 1 when a finding of this severity or a graver one fires (default: error).",
)
@click.option(
    "-v", "--verbose", is_flag=True, help="Add reasons, sources and what was not evaluated."
)
@click.option("--baseline", metavar="FILE", help="Leave out the findings that FILE lists.")
@click.option(
    "--write-baseline", metavar="FILE", help="List the present findings in FILE, and pass."
)
@judging_options
@release_option
@at_option
@cache_option
@var_file_option
def check(
    designs: tuple[str, ...],
    output_format: str,
    fail_on: str | None,
    verbose: bool,
    baseline: str | None,
    write_baseline: str | None,
    packs: tuple[str, ...],
    profile: str | None,
    release: str | None,
    at: str | None,
    no_cache: bool,
) -> int:
    """Check designs against the rules.

    DESIGN is the name of a saved design or of a preset, a path, or - for standard input. A path
    may lead to a file of another tool (Terraform, kops, eksctl, CloudFormation, Cluster API,
    kube-aws), or to a folder of them: then findings name its lines.

    Exits with 0 when nothing at or above --fail-on is found, with 1 when something is, with 2
    when a design cannot be read.
    """
    judging = Judging(packs, profile, release)
    if output_format not in ("text", "json") or baseline or write_baseline:
        from advisor.cli.pipeline import Request, check_in_pipeline

        return check_in_pipeline(
            Request(designs, output_format, fail_on, at, verbose, baseline, write_baseline, judging)
        )
    from advisor.cli.cached_results import Question, print_answer
    from advisor.errors import ExitCode

    question = Question(
        "check",
        _render,
        at,
        remember=not no_cache,
        judging=judging,
        render_imported=_render,
    )
    shown = "verbose" if verbose and output_format == "text" else output_format
    failed = False
    for answer in question.answers(designs):
        print_answer(answer, shown)
        failed = failed or _reaches(answer["gravest"], fail_on or answer["fail_on"])
    if question.unanswered:
        return ExitCode.USAGE
    return ExitCode.FINDINGS if failed else ExitCode.OK


def _render(
    evaluation: Evaluation, reference: str, context: AppContext, imported: Imported | None = None
) -> dict[str, str]:
    """All that is remembered of a check."""
    from advisor.cli.output import json_line
    from advisor.report.outcome import outcome_of

    outcome = outcome_of(evaluation, reference, imported)
    fired = {finding.severity.value for finding in outcome.evaluation.findings.fired}
    return {
        "text": outcome.text(verbose=False),
        "verbose": outcome.text(verbose=True),
        "json": json_line(outcome.data()),
        "gravest": next((severity for severity in _SEVERITIES if severity in fired), ""),
        "fail_on": context.settings.fail_on,
    }


def _reaches(gravest: str, threshold: str) -> bool:
    """Whether the gravest finding is at or above the threshold."""
    if not gravest or threshold == "never":
        return False
    return _SEVERITIES.index(gravest) <= _SEVERITIES.index(threshold)
