"""Print and save the edits of another tool's files, for ``fix`` and its alias ``advise``."""

from __future__ import annotations

import shlex
from collections.abc import Callable, Iterable
from itertools import chain
from typing import Any, Final, NamedTuple

import click

from advisor import api
from advisor.cli.common import (
    describe_undo,
    input_data,
    report_details,
    report_folder_design,
    report_gaps,
    report_outdated_values,
)
from advisor.cli.output import (
    detect_screen,
    print_report,
    print_status,
    report_displaced_design,
    write_json,
)

SUCCESSORS: Final = ("kops", "eksctl", "terraform")
"""Repeats ``kube_aws.migration.TARGETS``, so that ``--help`` need not import it."""

saving_option = click.option(
    "--saving",
    "savings",
    multiple=True,
    metavar="N|ID|safe",
    help="Make this saving from the list of explore instead of fixing findings. Repeatable.",
)

successor_option = click.option(
    "--to",
    "target",
    type=click.Choice(SUCCESSORS),
    help="Provisioning tool to migrate a kube-aws cluster to.",
)


class FileFixOptions(NamedTuple):
    """What to change in the files, and where the result goes."""

    savings: tuple[str, ...]
    target: str | None
    selects_findings: bool
    """Whether --rule or --warnings was given."""
    in_place: bool
    output: str | None
    output_format: str
    verbose: bool
    rule_ids: tuple[str, ...]

    def reject_conflicts(self) -> None:
        """Raise a usage error for options that exclude each other."""
        if self.in_place and self.output:
            raise click.UsageError("Cannot combine --in-place with --output.")
        if self.savings and (self.selects_findings or self.target):
            raise click.UsageError("Cannot combine --saving with --rule, --warnings or --to.")


def run_file_fixes(
    cluster: api.Cluster, options: FileFixOptions, fix_findings: Callable[[], api.AdviceResult]
) -> api.AdviceResult | None:
    """Print the diff and save it if asked to. A kube-aws file gets a migration plan, and None."""
    from advisor.actions.fix.advise import needs_migration

    savings, target, selects_findings, in_place, output, output_format, *_ = options
    if output_format == "text":
        report_gaps(cluster, in_full=False)
        report_outdated_values(cluster)
    if needs_migration(cluster):
        if in_place or selects_findings or savings:
            raise click.UsageError(
                "Cannot edit kube-aws files, because kube-aws is retired. To save a design for a "
                "replacement cluster, use --to TOOL -o FILE."
            )
        _print_migration(cluster, target, output, output_format)
        return None
    if target is not None:
        raise click.UsageError(
            "--to applies only to kube-aws files. To convert other files, use `k8s-advisor export`."
        )
    if savings:
        result = _print_savings(cluster, options)
    else:
        result = fix_findings()
        _print_new_warnings(cluster, result.cluster)
        _print_advice(result, options)
    if result.edits and (encoding := cluster.input.encoding) and not in_place:
        print_status(
            f"{cluster.input.name} is encoded as {encoding}. Convert it to UTF-8 before you apply "
            f"the diff."
        )
    if in_place or output is not None:
        _save_advice(result, output)
    elif result.edits and cluster.imported is not None and cluster.input.path is not None:
        print_status("Your files are unchanged. To apply the diff, add --in-place.")
    if options.verbose and output_format == "text":
        from advisor.report.wording.repairs import format_changed_settings

        report_details(cluster, format_changed_settings(result.repairs, detect_screen(stderr=True)))
    return result


def _print_new_warnings(loaded: api.Cluster, edited: api.Cluster) -> None:
    for warning in edited.warnings:
        if warning not in loaded.warnings:
            print_status(f"Warning: {warning}")


def _print_advice(result: api.AdviceResult, options: FileFixOptions) -> None:
    from advisor.report.changes.advice import format_edit_reasons

    screen = detect_screen(stderr=True)
    reasons = format_edit_reasons(result, screen, rule_ids=options.rule_ids)
    _print_edits(result, reasons, {}, options)


def _print_savings(cluster: api.Cluster, options: FileFixOptions) -> api.AdviceResult:
    from advisor.actions.savings import advise_savings
    from advisor.report.changes.advice import format_side_effects
    from advisor.report.search.savings import format_savings_advice, savings_advice_data

    result, screen = advise_savings(cluster, options.savings), detect_screen(stderr=True)
    reasons = chain(
        format_savings_advice(result, screen), format_side_effects(result.advice, screen)
    )
    _print_edits(result.advice, reasons, savings_advice_data(result), options)
    return result.advice


def _print_edits(
    result: api.AdviceResult,
    reasons: Iterable[list[str]],
    more_data: dict[str, Any],
    options: FileFixOptions,
) -> None:
    """Print the diff or the JSON to stdout, and the explanations to stderr."""
    from advisor.report.changes.advice import advice_data, format_manual_steps
    from advisor.report.changes.notice import build_edit_notice, format_notice
    from advisor.report.layout.screen import join_blocks
    from advisor.store.designs import DesignStore

    if options.output is not None:
        result = result.plan_for_copy(options.output)
    if options.output_format == "json":
        write_json(advice_data(result) | more_data | input_data(result.cluster))
        reasons = ()
    else:
        if options.in_place and result.verified_edit:
            notice = build_edit_notice(result.verified_edit)
            print_status("\n".join(format_notice(notice, detect_screen(stderr=True))) + "\n")
        click.echo(detect_screen().format_diff(result.diff), nl=False)
    screen = detect_screen(stderr=True)
    steps = list(format_manual_steps(result, screen, DesignStore(), in_place=options.in_place))
    if any(blocks := [*reasons, steps]):
        print_report(join_blocks(*blocks), stderr=True)


def _save_advice(result: api.AdviceResult, output: str | None) -> None:
    """Write the edited file to ``output``, or else all edits in place."""
    from advisor.actions.fix.advise import save_copy, save_in_place
    from advisor.store.designs import DesignStore
    from advisor.store.files import format_path

    saved = None
    if output is None:
        for saved in save_in_place(result, DesignStore()):
            print_status(f"Saved {saved.path}. {describe_undo(saved.name)}")
        if saved is not None:
            report_folder_design(result.cluster)
    elif saved := save_copy(result, output, DesignStore()):
        print_status(f"Wrote {format_path(saved.path)}.")
        report_displaced_design(saved)
    if saved is None:
        print_status("No changes to save.")


def _print_migration(
    cluster: api.Cluster, target: str | None, output: str | None, output_format: str
) -> None:
    from advisor.actions.fix.migrate import plan_migration
    from advisor.report.changes.advice import migration_result_data, migration_result_text
    from advisor.store.designs import DesignStore

    if output is not None and target is None:
        raise click.UsageError(
            f"Saving a design requires a target tool, such as --to {SUCCESSORS[0]}."
        )
    result = plan_migration(cluster, target)
    if output_format == "json":
        write_json(migration_result_data(result) | input_data(cluster))
    else:
        print_report(migration_result_text(result, detect_screen()))
    if output is not None and target is not None:
        saved = DesignStore().save(output, result.successors[target])
        print_status(
            f"\nSaved {saved.path}. To check it, run: k8s-advisor check {shlex.quote(output)}"
        )
        report_displaced_design(saved)
