"""``upgrade``: the way of a running cluster to a newer Kubernetes, step by step."""

from __future__ import annotations

import click

from advisor.cli.options import DESIGN, at_option, var_file_option


@click.command("upgrade", short_help="Plan the way to a newer Kubernetes, step by step.")
@click.argument("designs", nargs=-1, type=DESIGN, metavar="FILE|DESIGN...")
@click.option("--to", "target", metavar="VERSION", help="Plan as far as this Kubernetes minor.")
@click.option(
    "--new-cluster/--walk",
    default=None,
    help="Print the move to a new cluster, or the steps; by default what is less work.",
)
@click.option("--live", metavar="eks:NAME", help="Plan for a running EKS cluster, not a file.")
@click.option("--region", metavar="REGION", help="Of --live; else as the AWS command line has it.")
@click.option("--profile", metavar="PROFILE", help="Of --live: credentials of this profile.")
@click.option(
    "--manifests",
    metavar="DIR",
    type=click.Path(exists=True),
    help="Search these objects for APIs that go; render charts first.",
)
@click.option(
    "--step", "step", type=click.IntRange(min=1), help="Give the file of this step alone."
)
@click.option("--in-place", is_flag=True, help="Change FILE as --step says.")
@click.option(
    "-o", "--output", metavar="DIR", help="Write the file of each step there, and a README."
)
@click.option("--calendar", is_flag=True, help="List every deadline of all the clusters by day.")
@click.option(
    "--format",
    "output_format",
    type=click.Choice(["text", "json", "markdown", "icalendar"]),
    default="text",
    help="Plain text (the default), JSON, Markdown; with --calendar also iCalendar.",
)
@at_option
@var_file_option
def upgrade(
    designs: tuple[str, ...],
    target: str | None,
    new_cluster: bool | None,
    live: str | None,
    region: str | None,
    profile: str | None,
    manifests: str | None,
    step: int | None,
    in_place: bool,
    output: str | None,
    calendar: bool,
    output_format: str,
    at: str | None,
) -> int:
    """Plan the way of a running cluster to a newer Kubernetes; nothing is changed.

    FILE is a manifest of kops, a config of eksctl or kubeadm, or a template; DESIGN a saved design.
    The plan begins with what standing still costs, and whether a new cluster would be less work.
    Each step has the release of the tool, the change of this very file, the commands, and what
    breaks there.

    \b
    k8s-advisor upgrade cluster.yaml                      the plan
    k8s-advisor upgrade cluster.yaml --step 1 --in-place  make its first change
    k8s-advisor upgrade cluster.yaml                      the next one

    Exits with 1 when something must change by hand before the first step.
    """
    if output_format == "icalendar" and not calendar:
        raise click.UsageError("--format icalendar goes with --calendar.")
    if in_place and step is None:
        raise click.UsageError("--in-place makes one step's change: name it with --step.")
    if (region or profile) and not live:
        raise click.UsageError("--region and --profile belong to --live eks:NAME.")
    from advisor.cli import upgrading

    if calendar:
        if not designs:
            raise click.UsageError("--calendar needs a file, a design or a folder of them.")
        upgrading.list_deadlines(designs, output_format, at)
        return 0
    if len(designs) + bool(live) != 1:
        raise click.UsageError("Name one FILE or DESIGN, or --live eks:NAME.")
    return upgrading.carry_out(
        upgrading.Options(
            designs[0] if designs else "", target, new_cluster, live, region, profile, manifests,
            step, in_place, output, output_format, at,
        )
    )  # fmt: skip
