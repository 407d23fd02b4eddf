"""``fix`` and ``advise``: repairs of a design, and of the file of another tool."""

from __future__ import annotations

import click

from advisor.cli.options import (
    DESIGN,
    Judging,
    at_option,
    format_option,
    judging_options,
    var_file_option,
)


@click.command("fix", short_help="Make the changes that clear findings, each with its effect.")
@click.argument("design", type=DESIGN)
@click.option(
    "--rule", "rules", multiple=True, metavar="ID", help="Fix this finding; may be repeated."
)
@click.option("--dry-run", is_flag=True, help="Show the fixes; change nothing.")
@click.option("-o", "--output", metavar="FILE", help="Write to FILE, a new name, or - for stdout.")
@format_option
@judging_options
@at_option
def fix(
    design: str,
    rules: tuple[str, ...],
    dry_run: bool,
    output: str | None,
    output_format: str,
    packs: tuple[str, ...],
    profile: str | None,
    at: str | None,
) -> int:
    """Repair DESIGN: each finding with a fix is fixed, gravest first, until none is left.

    Every change is shown with what it does to dollars, minutes and findings. A fix that would
    bring a new error, or bring back a finding that another one cleared, is not made. Three things
    are left alone unless --rule asks for them: advice, what adds more than a tenth to the bill, and
    one-way doors, which a live cluster cannot take back.

    A saved design or a file is changed in place; its earlier version is kept (`designs history`).
    A preset needs -o. A design from standard input goes to standard output.

    Exits with 0 when no finding at or above the severity of your settings (error, unless you
    changed it) is left, with 1 when one is. With --dry-run, as if the fixes had been made.
    """
    from advisor.cli.repairing import Options, carry_out

    return carry_out(
        Options(design, rules, dry_run, output, output_format, at, Judging(packs, profile))
    )


_SUCCESSORS = ("kops", "eksctl", "terraform")
"""Those of ``kube_aws.successor.TARGETS``, which ``--help`` need not load."""


@click.command("advise", short_help="Show what to change in a manifest, as a diff of it.")
@click.argument("file", type=DESIGN, metavar="FILE")
@click.option(
    "--rule", "rules", multiple=True, metavar="ID", help="Clear this finding, not all errors."
)
@click.option("--warnings", is_flag=True, help="Clear warnings, too.")
@click.option(
    "--to",
    "target",
    type=click.Choice(_SUCCESSORS),
    help="Of a file of kube-aws: the tool to move to.",
)
@click.option("--in-place", is_flag=True, help="Change FILE, after showing how.")
@click.option("-o", "--output", metavar="FILE", help="Write the changed file there.")
@click.option(
    "--format",
    "output_format",
    type=click.Choice(["text", "json"]),
    default="text",
    help="The diff (the default), or JSON with the diff, the changes and what is left.",
)
@judging_options
@at_option
@var_file_option
def advise(
    file: str,
    rules: tuple[str, ...],
    warnings: bool,
    target: str | None,
    in_place: bool,
    output: str | None,
    output_format: str,
    packs: tuple[str, ...],
    profile: str | None,
    at: str | None,
) -> int:
    """Show the smallest set of changes that clears all errors of FILE, as a diff of it.

    FILE is a manifest of kops, a config of eksctl, a folder of Terraform, or an imported design.
    The diff goes to standard output, ready for `patch`; why each change, and what it does to cost,
    outage and other findings, goes to standard error. Comments and order of the file stay.

    Of a file of kube-aws, which is retired, it shows the way to kops or to EKS in place of a diff;
    with --to and -o it writes the design to go there with.

    Exits with 1 when errors are left that need a decision of yours.
    """
    if in_place and output:
        raise click.UsageError("--in-place changes FILE, --output writes another: take one.")
    from advisor.cli.advising import Options, carry_out
    from advisor.cli.options import Judging

    judging = Judging(packs, profile)
    return carry_out(
        Options(file, rules, warnings, in_place, output, output_format, at, judging, target)
    )
