"""``import`` and ``export``: designs from the files of other tools, and for them."""

from __future__ import annotations

import click

from advisor.cli.options import (
    DESIGN,
    TARGET,
    force_option,
    output_option,
    tool_version_option,
    var_file_option,
)

_SOURCES = ("terraform", "kops", "eksctl", "cloudformation", "capa", "kubeadm", "kube-aws")
"""Those of ``advisor.formats.sources.SOURCES`` that are read, which ``--help`` need not load."""


@click.command("import", short_help="Make a design of a manifest of kops, eksctl and others.")
@click.argument("file", type=DESIGN, metavar="[FILE|DIR]", required=False)
@click.option(
    "--from", "source", type=click.Choice(_SOURCES), help="Whose file it is, if it does not show."
)
@click.option("--cluster", metavar="ADDRESS", help="Which one, of a plan with several clusters.")
@click.option("--live", metavar="eks:NAME", help="Read a running EKS cluster from AWS, not a file.")
@click.option("--region", metavar="R", help="Where it runs; else the region of the profile.")
@click.option("--profile", metavar="P", help="Whose AWS credentials to take.")
@click.option("--policy", is_flag=True, help="Print the IAM policy that --live needs, and end.")
@click.option("--name", metavar="NAME", help="What to save the design as; else the cluster's name.")
@click.option(
    "-o", "--output", metavar="FILE", help="Write the design there (- for stdout), not to NAME."
)
@click.option("--overwrite", is_flag=True, help="Replace a design of that name.")
@click.option("-v", "--verbose", is_flag=True, help="List also what was read as it stands.")
@click.option(
    "--format",
    "output_format",
    type=click.Choice(["text", "json"]),
    default="text",
    help="The report as plain text (the default) or JSON.",
)
@var_file_option
def import_file(
    file: str | None,
    source: str | None,
    cluster: str | None,
    live: str | None,
    region: str | None,
    profile: str | None,
    policy: bool,
    name: str | None,
    output: str | None,
    overwrite: bool,
    verbose: bool,
    output_format: str,
) -> int:
    """Make a design of FILE, or of the files in DIR, or of a running cluster (--live).

    - is standard input.

    The report says what was read, what was inferred and why, what the tool does where the file is
    silent, and what a design has no field for. All of it is kept: an export to the same tool
    changes the file where the design has changed, and nothing else.

    With --live, AWS is asked about the cluster of that name with your credentials; all that is
    asked reads. What they do not allow is said, and left out. Exits with 3 when AWS cannot be
    asked about the cluster at all.
    """
    if policy:
        from advisor.formats.live.policy import policy_text

        click.echo(policy_text())
        return 0
    if live is not None:
        from advisor.cli.importing import Options, carry_out_live

        if file is not None or source is not None:
            raise click.UsageError("--live reads a cluster, FILE and --from a file: take one.")
        options = Options(live, None, name, output, overwrite, verbose, output_format)
        return carry_out_live(options, region, profile)
    if region is not None or profile is not None:
        raise click.UsageError("--region and --profile belong to --live eks:NAME.")
    if file is None:
        raise click.UsageError("Missing argument 'FILE|DIR', or --live eks:NAME.")
    from advisor.cli.importing import Options, carry_out

    return carry_out(
        Options(file, source, name, output, overwrite, verbose, output_format, cluster or "")
    )


@click.command("export", short_help="Write DESIGN for another tool, such as kops.")
@click.argument("target", type=TARGET)
@click.argument("design", type=DESIGN)
@output_option
@force_option
@tool_version_option
@var_file_option
def export(
    target: str, design: str, output: str | None, force: bool, tool_version: str | None
) -> int:
    """Write DESIGN for TARGET: kops, eksctl, cloudformation, terraform, capa or kubeadm.

    The file says beside each setting why it is there, and in its header what TARGET cannot
    express. A folder gets every file of the export, and a README with the commands in order.

    Exits with 1, and writes nothing, when TARGET would refuse the design.
    """
    from advisor.formats.writing import check_target

    check_target(target)
    from advisor.cli.exporting import Options, write_export

    return write_export(Options(design, target, output, force, tool_version))
