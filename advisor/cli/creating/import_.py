"""``import``: create a design from another tool's files or from a running cluster."""

from __future__ import annotations

import shlex
from pathlib import Path
from typing import Any

import click

from advisor import api
from advisor.cli.common import CommonOptions, cluster_options, input_data, report_input
from advisor.cli.options import (
    DESIGN,
    aws_profile_option,
    color_option,
)
from advisor.cli.output import (
    detect_screen,
    print_report,
    print_status,
    reject_json_with_stdout_design,
    report_displaced_design,
    write_json,
)
from advisor.errors import ExitCode
from advisor.report.layout.details import append_details

_SOURCES = ("terraform", "kops", "eksctl", "cloudformation", "capa", "kubeadm", "kube-aws")
"""The built-in readers, repeated so that ``--help`` need not look for plug-ins."""

_STDOUT = "-"


class _ReaderChoice(click.Choice[str]):
    """A built-in reader, or one that a plug-in provides."""

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> str:
        """Accept the name of any installed reader."""
        from advisor.formats.registry import get_reader

        return get_reader(str(value)).name


@click.command("import", short_help="Create a design from cluster files or a running cluster.")
@click.argument("file", type=DESIGN, metavar="[FILE|DIR]", required=False)
@click.option(
    "--from",
    "source",
    type=_ReaderChoice(_SOURCES),
    help="Input format (default: detected automatically).",
)
@click.option(
    "--live", metavar="eks:NAME", help="Read a running EKS cluster from AWS instead of a file."
)
@click.option(
    "--region", metavar="R", help="AWS Region for --live (default: the AWS profile's Region)."
)
@aws_profile_option
@click.option("--policy", is_flag=True, help="Print the IAM policy that --live needs, and exit.")
@click.option(
    "--name", metavar="NAME", help="Name of the saved design (default: the cluster name)."
)
@click.option(
    "-o",
    "--output",
    metavar="FILE",
    help="Write the design to FILE (- for stdout) instead of saving it by name.",
)
@click.option("--overwrite", is_flag=True, help="Replace an existing design with the same name.")
@click.option("-v", "--verbose", is_flag=True, help="List every imported value and its source.")
@click.option(
    "--format",
    "output_format",
    type=click.Choice(["text", "json"]),
    default="text",
    help="Format of the import report (default: text).",
)
@color_option
@cluster_options("import")
def import_file(
    file: str | None,
    source: str | None,
    live: str | None,
    region: str | None,
    profile: str | None,
    policy: bool,
    name: str | None,
    output: str | None,
    overwrite: bool,
    verbose: bool,
    output_format: str,
    common: CommonOptions,
) -> int:
    """Create a design from FILE, the files in DIR, stdin (-) or a running EKS cluster (--live).

    The summary counts the values that were read, inferred or taken from the tool's defaults, and
    names those that are assumed or not modeled. The original content is preserved: an export to
    the same tool changes only what you changed in the design.

    --live makes read-only AWS API calls with your credentials. Anything that your permissions do
    not allow is skipped and reported. Exits with 3 if the cluster cannot be read at all.
    """
    if policy:
        from advisor.formats.live.policy import policy_text

        click.echo(policy_text())
        return ExitCode.OK
    from advisor.actions.import_ import import_files, validate_destination
    from advisor.actions.loading.load import add_manifests
    from advisor.store.designs import DesignStore

    _validate_output_options(name, output, output_format)
    if live is not None:
        if file is not None or source is not None:
            raise click.UsageError("Cannot combine --live with FILE or --from.")
        cluster = common.load_live(live, region, profile, for_sizing=True)
    elif region is not None or profile is not None:
        raise click.UsageError("--region and --aws-profile require --live eks:NAME.")
    elif file is None:
        raise click.UsageError("Missing argument 'FILE|DIR', or --live eks:NAME.")
    else:
        common.protect_inputs(output, [file])
        manifests = common.read_manifests([file], for_sizing=True)
        cluster = import_files(file, common.open_context(), common.input_options(source))
        report_input(cluster.input)
        cluster = add_manifests(cluster, manifests, for_sizing=True)
    destination = output or name or cluster.name
    validate_destination(destination, DesignStore(), overwrite=overwrite)  # before the long report
    _print_report(cluster, output_format, verbose=verbose, to_stderr=destination == _STDOUT)
    _save(cluster, destination, overwrite=overwrite)
    return ExitCode.OK


def _validate_output_options(name: str | None, output: str | None, output_format: str) -> None:
    from advisor.store.files import validate_design_name

    if name is not None:
        validate_design_name(name)
        if output is not None:
            raise click.UsageError("Cannot combine --name with --output.")
    if output == _STDOUT:
        reject_json_with_stdout_design(output_format)


def _print_report(
    cluster: api.Cluster, output_format: str, *, verbose: bool, to_stderr: bool
) -> None:
    from advisor.actions.import_ import add_rule_errors
    from advisor.report.import_report import format_import_details, import_report_data
    from advisor.report.summary.imports import summarize_import
    from advisor.report.wording.gaps import format_minor_gaps

    imported = add_rule_errors(cluster)
    if output_format == "json":
        write_json(import_report_data(imported) | input_data(cluster))
        return
    screen, name = detect_screen(stderr=to_stderr), cluster.input.name
    text = summarize_import(imported, name, screen, cluster.design)
    if verbose:
        gaps = format_minor_gaps(cluster.design, screen)
        text = append_details(text, (*format_import_details(imported, screen), gaps), screen)
    print_report(text, stderr=to_stderr)


def _save(cluster: api.Cluster, destination: str, *, overwrite: bool) -> None:
    from advisor.actions.import_ import archive_original
    from advisor.model.documents.document import write_design
    from advisor.store.designs import DesignStore
    from advisor.store.files import is_path
    from advisor.store.user_files import describe_copy, keep_copy

    store = DesignStore()
    design = archive_original(cluster, destination, store)
    if destination == _STDOUT:
        click.echo(write_design(design), nl=False)
    else:
        copy = keep_copy(Path(destination), store) if overwrite and is_path(destination) else None
        saved = store.save(destination, design, overwrite=overwrite)
        print_status(
            f"\nSaved {saved.path}. To check it, run: k8s-advisor check {shlex.quote(destination)}"
        )
        report_displaced_design(saved)
        if copy is not None:
            print_status(describe_copy(copy))
