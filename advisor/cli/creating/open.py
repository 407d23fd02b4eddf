"""``open``: run the wizard in a terminal. This is the default command."""

from __future__ import annotations

import shlex
import sys
from dataclasses import replace
from typing import TYPE_CHECKING

import click

from advisor import api
from advisor.cli import COMMAND_HINTS, RootOptions, reject_options_without_export, root
from advisor.cli.common import CommonOptions, cluster_options, report_gaps
from advisor.cli.options import (
    DESIGN,
    TARGET,
    force_option,
    list_design_names,
    output_option,
    overwrite_option,
    tool_version_option,
)
from advisor.cli.output import print_status
from advisor.errors import AdvisorError, NotFoundError

if TYPE_CHECKING:
    from advisor.tui import WizardContext, WizardResult


@click.command("open", short_help="Open a design in the wizard (the default command).")
@click.argument("design", required=False, type=DESIGN)
@click.option(
    "--export", "target", metavar="TARGET", type=TARGET, help="Export the design for TARGET."
)
@output_option
@force_option
@overwrite_option
@tool_version_option
@click.option("--read-only", is_flag=True, help="Disable saving designs and refreshing prices.")
@click.pass_obj
@cluster_options("open")
def open_design(
    options: RootOptions,
    design: str | None,
    target: str | None,
    output: str | None,
    force: bool,
    overwrite: bool,
    tool_version: str | None,
    read_only: bool,
    common: CommonOptions,
) -> int:
    """Open DESIGN in the interactive wizard.

    With --export and DESIGN, the design is exported without opening the wizard. With --export
    alone, the wizard recommends a design for TARGET, and exports it when you quit.
    """
    target, output = target or options.export, output or options.output
    tool_version = tool_version or options.tool_version
    require_design(design, common)
    if target is None:
        reject_options_without_export(
            (
                ("--output", output),
                ("--tool-version", tool_version),
                ("--force", force),
                ("--overwrite", overwrite),
            )
        )
        return _run_wizard(design, common, read_only=read_only).exit_code
    from advisor.cli.sharing.export import print_export
    from advisor.formats.writing import check_target

    check_target(target)
    if design is not None:
        cluster = common.load(design, prefers_design=True, export_to=output)
        report_gaps(cluster)
    elif not sys.stdin.isatty():
        raise _create_missing_design_error(target, output, tool_version)
    else:
        destination = None if output == "-" else output
        result = _run_wizard(None, common, target, destination, read_only=read_only)
        if result.design is None:
            return result.exit_code
        cluster = api.load(result.design, common.open_context(quiet=True))
        if result.reference:  # the command that a refusal prints needs the saved design's name
            cluster = replace(cluster, input=replace(cluster.input, reference=result.reference))
        if result.target != target:
            print_status(f"Exporting for {result.target}, which you chose instead of {target}.")
            target, tool_version = result.target, None
    return print_export(cluster, target, output, tool_version, force=force, overwrite=overwrite)


def _create_missing_design_error(
    target: str, output: str | None, tool_version: str | None
) -> AdvisorError:
    """Return the error for ``--export`` without the wizard, with commands that do its job."""
    from advisor.actions.propose import find_unused_prefix
    from advisor.model.vocabulary import Tool
    from advisor.store.designs import DesignStore

    name = find_unused_prefix("cluster", DesignStore())
    tool = f" --tool {target}" if target in list(Tool) else ""  # a plug-in adds other targets
    export = ["k8s-advisor", "export", target, f"{name}-recommended"]
    for option, value in (("-o", output), ("--tool-version", tool_version)):
        export += [option, value] if value else []
    return AdvisorError(
        "Cannot export: no design is named, and the wizard needs a terminal.",
        hint="Add the name of a design. Or propose one for your number of pods, and export it:\n"
        f"  k8s-advisor propose{tool} --pods 100 --name {name}\n  {shlex.join(export)}",
    )


def _run_wizard(
    design: str | None,
    common: CommonOptions,
    export_target: str | None = None,
    export_output: str | None = None,
    *,
    read_only: bool,
) -> WizardResult:
    from advisor.store.files import get_data_folder
    from advisor.tui import require_terminal, run
    from advisor.tui.early_start import plan_early_start

    def load() -> WizardContext:
        from advisor.tui.application.startup import prepare_wizard

        return prepare_wizard(
            common.open_context(quiet=True),  # the wizard shows the warnings itself
            design,
            common.input_options(),
            export_target=export_target,
            export_output=export_output,
            read_only=read_only,
        )

    require_terminal()
    if design is not None or export_target is not None:
        return run(load())
    return run(plan_early_start(get_data_folder(), load, read_only=read_only) or load())


def require_design(design: str | None, common: CommonOptions) -> None:
    """Reject a word that names neither a design nor a command, and suggest similar ones."""
    if design is None:
        if common.var_files or common.cluster:
            raise click.UsageError("--var-file and --cluster require DESIGN.")
        return
    from advisor.inputs import classify_reference
    from advisor.store.designs import DesignStore

    try:
        classify_reference(design, DesignStore())
    except NotFoundError as problem:
        from advisor.errors import did_you_mean
        from advisor.model.text import printable

        commands = root.get_visible_commands(click.get_current_context())
        candidates = list(dict.fromkeys((*commands, *list_design_names())))
        hint = COMMAND_HINTS.get(design) or did_you_mean(design, candidates, otherwise=problem.hint)
        if design in DesignStore().list_deleted_names():
            hint = problem.hint
        kinds = "command, file, saved design or preset"
        message = f'Cannot find a {kinds} named "{printable(design)}".'
        raise NotFoundError(message, hint=hint) from None
