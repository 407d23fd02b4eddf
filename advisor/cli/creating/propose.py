"""``propose``: find designs for a workload and a budget."""

from __future__ import annotations

import sys
from typing import Any

import click

from advisor import api
from advisor.cli.common import CommonOptions, common_options
from advisor.cli.creating.company_defaults import no_defaults_option
from advisor.cli.creating.need_options import CommandWithNeeds
from advisor.cli.creating.vpc_options import VpcOptions, vpc_options
from advisor.cli.options import (
    OptionWithHiddenAliases,
    at_option,
    color_option,
    format_option,
    rules_option,
    verbose_option,
)
from advisor.cli.output import (
    detect_screen,
    print_report,
    print_status,
    report_displaced_design,
    show_progress,
    write_json,
)
from advisor.errors import ExitCode
from advisor.report.layout.details import append_details


@click.command(
    "propose", cls=CommandWithNeeds, short_help="Propose designs for a workload and budget."
)
@click.option(
    "--load",
    "files",
    multiple=True,
    metavar="FILE|DIR",
    help="Read the workload from pod lists or manifests. Repeatable.",
)
@click.option(
    "--name",
    "-o",
    "--output",
    "--save",
    "save",
    cls=OptionWithHiddenAliases,
    metavar="NAME",
    help="Save the proposals as NAME-recommended, NAME-cheapest, NAME-safest and so on. "
    "Other commands then read NAME as NAME-recommended, if nothing else has that name.",
)
@no_defaults_option
@vpc_options
@verbose_option
@color_option
@format_option
@common_options(rules_option, at_option)
def propose(
    files: tuple[str, ...],
    save: str | None,
    no_defaults: bool,
    verbose: bool,
    output_format: str,
    vpc: VpcOptions,
    common: CommonOptions,
    **needs: Any,
) -> int:
    """Recommend a design for a workload, beside the cheapest, most resilient and simplest ones.

    Every proposal survives the required failure scenarios, apart from workloads that no choice of
    nodes can protect, which are named.

    Your needs choose kops, or EKS with node groups, Karpenter or Auto Mode. Pods that
    need GPUs, Windows, arm64 or labeled nodes get their own node groups. The command exits with 1
    if a workload cannot be scheduled, or if no design fits. It then shows what to change.

    --load accepts the output of `kubectl get pods,pvc -A -o json` and manifests such as the output
    of `helm template`. Use - for stdin.

    The options state your needs. To choose an answer yourself, such as the CNI or the number of
    AZs, save the proposals with --name and then run:

    \b
      k8s-advisor ask NAME --answer cni=cilium --recommended --keep-answers
    """
    from advisor.actions.propose import save_proposals
    from advisor.actions.requirements import list_needs_that_manifests_replace
    from advisor.inputs.resolver import describe_short_name
    from advisor.report.search.progress import make_progress_reporter
    from advisor.report.search.proposals import format_proposal_details, proposals_data
    from advisor.report.summary.proposals import summarize_proposals
    from advisor.store.designs import DesignStore

    if files and (stated := list_needs_that_manifests_replace(needs)):
        flags = " or ".join(need.flag for need in stated)
        raise click.UsageError(f"Cannot combine --load with {flags}.")
    context = common.open_context()
    selection = vpc.read(context, needs["region"])
    try:
        result = api.propose(
            context,
            manifests=files,
            vpc=selection,
            use_defaults=not no_defaults,
            stdin=sys.stdin.buffer,
            progress=make_progress_reporter(show_progress),
            **needs,
        )
    finally:
        show_progress("")
    store, saved = DesignStore(), []
    try:  # before anything is printed, because a closed pipe ends the command
        saved = save_proposals(result, save, store) if save is not None else []
    finally:  # the result is shown even if its name is taken
        note = describe_short_name(save, store) if save and saved else ""
        if output_format == "json":
            write_json(proposals_data(result, context.today, selection))
            for line in filter(None, (*(f"Saved {each.path}." for each in saved), note)):
                print_status(line)
        else:
            screen, name = detect_screen(), save if saved or not result.recommended else None
            summary = summarize_proposals(result, screen, name=name, note_on_name=note)
            details = format_proposal_details(result, saved, summary, screen)
            print_report(append_details(summary, details if verbose else (), screen))
    for each in saved:
        report_displaced_design(each)
    return ExitCode.OK if result.proposals.fitting else ExitCode.FINDINGS
