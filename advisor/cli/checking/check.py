"""``check``: report findings, for terminals and for CI."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

import click

from advisor import api
from advisor.cli.common import (
    CommonOptions,
    cluster_options,
    format_cluster_sources,
    input_data,
    report_input,
    report_loading,
)
from advisor.cli.options import (
    SEVERITIES,
    cache_option,
    color_option,
    designs_argument,
    report_output_option,
)
from advisor.cli.output import (
    detect_screen,
    json_line,
    json_text,
    print_error,
    print_report,
    print_status,
    redirect_output,
    write_json,
)
from advisor.cli.output_formats import choose_format
from advisor.cli.scheduling import scheduling_data
from advisor.errors import AdvisorError, ExitCode
from advisor.report.layout.details import append_details
from advisor.text import format_count

if TYPE_CHECKING:
    from advisor.actions.loading.cluster import UnreadableCluster
    from advisor.inputs import ResolvedInput
    from advisor.report.check.ci_results import UnreadableDesign

_FORMATS = ("text", "json", "sarif", "junit", "github", "markdown")

_PER_CLUSTER_VARIANTS = ("text", "verbose", "json")
"""The outputs that are printed for each cluster in turn, instead of as one report."""


class _CheckedInput(NamedTuple):
    """The results for the clusters of one argument."""

    whole: ResolvedInput
    results: list[api.CheckResult]
    failures: Sequence[UnreadableCluster]


@click.command("check", short_help="Check designs or cluster files against the rules.")
@designs_argument
@click.option(
    "--format",
    "output_format",
    type=click.Choice(_FORMATS),
    help="Output format. JSON prints one object per design (default: based on the FILE extension, "
    "or text).",
)
@click.option(
    "--fail-on",
    type=click.Choice([*SEVERITIES, "never"]),
    default=None,
    help="Exit with 1 if a finding has this severity or higher (default: error).",
)
@click.option(
    "-v",
    "--verbose",
    is_flag=True,
    help="Add the reasons, the sources and the rules that were not evaluated.",
)
@click.option("--baseline", metavar="FILE", help="Ignore the findings listed in FILE.")
@click.option(
    "--write-baseline",
    metavar="FILE",
    help="Record the current findings in FILE as a baseline, and exit with 0.",
)
@report_output_option
@color_option
@cache_option
@cluster_options("check")
def check(
    designs: tuple[str, ...],
    output_format: str | None,
    fail_on: str | None,
    verbose: bool,
    baseline: str | None,
    write_baseline: str | None,
    output: str | None,
    no_cache: bool,
    common: CommonOptions,
) -> int:
    """Check designs or cluster files against the rules.

    DESIGN is a saved design, a preset, a path, or - for stdin. A path can be a Terraform, kops,
    eksctl, CloudFormation, Cluster API or kube-aws file, or a directory of such files. Findings for
    these files include line numbers. Findings that have an automatic fix are marked with [*].

    A directory is searched for clusters, with one result for each variables file, workspace or
    Terragrunt unit. Select one with --cluster.

    With --load, the design is checked against the pods in your manifests. Pods that stay Pending in
    the scheduling simulation are an error.

    Exits with 0 if no finding reaches the --fail-on severity, 1 if one does, and 2 if a design
    cannot be read.
    """
    if baseline and write_baseline:
        raise click.UsageError(
            "Cannot combine --baseline with --write-baseline. Use --write-baseline to record "
            "findings, then --baseline in later runs to ignore them."
        )
    output_format = choose_format(output_format, output, _FORMATS)
    baseline_file = baseline or write_baseline
    variant = "verbose" if verbose and output_format == "text" else output_format
    common.protect_inputs(output, designs, *filter(None, [baseline_file]))
    with redirect_output(output):
        if variant in _PER_CLUSTER_VARIANTS and not baseline_file:
            return _check_cached(designs, variant, fail_on, common, use_cache=not no_cache)
        return _check_uncached(
            designs, variant, fail_on, baseline_file, common, update=bool(write_baseline)
        )


def _check_uncached(
    designs: Sequence[str],
    variant: str,
    fail_on: str | None,
    baseline_file: str | None,
    common: CommonOptions,
    *,
    update: bool,
) -> int:
    # Baselines and CI reports depend on the working directory, so they are not cached.
    context = common.open_context()
    per_cluster = variant in _PER_CLUSTER_VARIANTS
    keep_going = not per_cluster or len(designs) > 1
    inputs = list(_check_each(designs, context, common, keep_going=keep_going))
    checked = [outcome for outcome in inputs if isinstance(outcome, _CheckedInput)]
    if baseline_file:
        _use_baseline(checked, baseline_file, update=update)
    if baseline_file and per_cluster:
        _print_with_baseline(checked, variant, baseline_file, common)
    else:
        if warnings := _format_addon_warnings([r for each in checked for r in each.results]):
            print_status(warnings.strip())
        _print_ci_report(inputs, variant, fail_on or context.settings.fail_on, context)
    if len(checked) < len(inputs) or any(outcome.failures for outcome in checked):
        return ExitCode.USAGE
    fails = any(result.fails(fail_on) for outcome in checked for result in outcome.results)
    return ExitCode.FINDINGS if fails else ExitCode.OK


def _check_cached(
    designs: Sequence[str],
    variant: str,
    fail_on: str | None,
    common: CommonOptions,
    *,
    use_cache: bool,
) -> int:
    from advisor.cli.cached_results import CachedCommand

    summarize = None if variant == "json" else partial(_summarize, common=common)
    render = partial(_render, common=common)
    command = CachedCommand("check", render, common, use_cache=use_cache, summarize=summarize)
    results = command.print_results(designs, variant)
    if command.has_unreadable_input:
        return ExitCode.USAGE
    fails = any((fail_on or each["fail_on"]) in each["fails_at"].split() for each in results)
    return ExitCode.FINDINGS if fails else ExitCode.OK


def _render(cluster: api.Cluster, common: CommonOptions) -> dict[str, str]:
    """Render every variant, so that one cache entry serves any --format, -v and --fail-on."""
    from advisor.report.check.result import check_data

    result = api.check(cluster)
    data = check_data(result) | scheduling_data(cluster) | input_data(cluster)
    if result.addon_warning:
        data["input_warnings"].append(result.addon_warning)
    return {
        **_render_result(result, common),
        "json": json_line(data),
        "fails_at": " ".join(filter(result.fails, SEVERITIES)),
        "fail_on": cluster.context.settings.fail_on,
    }


def _summarize(
    whole: ResolvedInput,
    clusters: Sequence[api.Cluster],
    failures: Sequence[UnreadableCluster],
    common: CommonOptions,
) -> dict[str, str]:
    """Like ``_render``, for all clusters of an input."""
    checked = _CheckedInput(whole, [api.check(cluster) for cluster in clusters], failures)
    failing = (level for level in SEVERITIES if any(r.fails(level) for r in checked.results))
    return {
        **_render_several(checked, common),
        "fails_at": " ".join(failing),
        "fail_on": clusters[0].context.settings.fail_on,
    }


def _render_several(
    checked: _CheckedInput, common: CommonOptions, note: str = ""
) -> dict[str, str]:
    from advisor.report.summary.check_details import format_coverage_details, format_finding_details
    from advisor.report.summary.many_clusters import summarize_checks
    from advisor.report.summary.overview import format_unread_details

    screen, options = detect_screen(), [*common.list_value_options(), *common.list_rule_options()]
    text, listed = summarize_checks(*checked, screen, options)
    text += _format_addon_warnings(checked.results)
    details = list(format_finding_details(listed, screen))
    details.append(
        format_unread_details(checked.whole, [r.cluster for r in checked.results], screen)
    )
    for result in checked.results:
        details.append(format_cluster_sources(result.cluster))
        details += format_coverage_details(result.cluster, screen)
        details += _format_control_details(result.cluster, with_table=True)
    return {"text": text + note, "verbose": append_details(text + note, details, screen)}


def _render_result(
    result: api.CheckResult, common: CommonOptions, note: str = ""
) -> dict[str, str]:
    from advisor.report.summary.check import summarize_check
    from advisor.report.summary.check_details import format_coverage_details, format_finding_details
    from advisor.report.wording.gaps import format_minor_gaps

    cluster, screen = result.cluster, detect_screen()
    text, listed = summarize_check(result, screen, common.list_rule_options())
    text += _format_addon_warnings([result])
    details = (
        *format_finding_details(listed, screen),
        format_minor_gaps(cluster.design, screen),
        *format_coverage_details(cluster, screen),
        *_format_control_details(cluster, with_table=False),
    )
    return {"text": text + note, "verbose": append_details(text + note, details, screen)}


def _format_addon_warnings(results: Sequence[api.CheckResult]) -> str:
    warnings = dict.fromkeys(result.addon_warning for result in results if result.addon_warning)
    lines = list(detect_screen().wrap_each(f"Warning: {warning}" for warning in warnings))
    return "\n".join(["", *lines, ""]) if lines else ""


def _format_control_details(cluster: api.Cluster, *, with_table: bool) -> list[list[str]]:
    if not cluster.evaluation.frameworks:
        return []
    from advisor.report.summary.controls import format_control_details, format_controls

    screen = detect_screen()
    table = [format_controls(cluster.evaluation, screen)] if with_table else []
    return [*table, format_control_details(cluster.evaluation, screen)]


def _check_each(
    designs: Sequence[str], context: api.Context, common: CommonOptions, *, keep_going: bool
) -> Iterator[_CheckedInput | UnreadableDesign]:
    from advisor.inputs import split_clusters
    from advisor.inputs.resolver import resolve_together
    from advisor.report.check.ci_results import describe_failure

    options, manifests = common.input_options(), common.read_manifests(designs)
    for reference, resolved in resolve_together(designs, options, store=context.store):
        try:
            if isinstance(resolved, AdvisorError):
                raise resolved
            report_input(resolved)
            clusters, failures = common.read_all(split_clusters(resolved), context, manifests)
            report_loading(*clusters)
            for failure in failures:
                print_error(failure.error)
            yield _CheckedInput(resolved, [api.check(cluster) for cluster in clusters], failures)
        except AdvisorError as error:
            if not keep_going:
                raise
            print_error(error)
            yield describe_failure(reference, error)


def _use_baseline(inputs: Sequence[_CheckedInput], name: str, *, update: bool) -> None:
    """Move the findings that the baseline lists out of each input's results."""
    from advisor.actions.check.baseline import (
        apply_baseline,
        find_stale_entries,
        read_baseline,
        update_baseline,
    )
    from advisor.store.files import format_path

    file = Path(name)
    results = [result for checked in inputs for result in checked.results]
    baseline = read_baseline(file, missing_ok=update)
    if update:
        baseline = update_baseline(baseline, file, results)
        print_status(
            f"Wrote {format_path(file)} with "
            f"{format_count(len(baseline.entries), 'known finding')}."
        )
    elif stale := find_stale_entries(baseline, file, results):
        print_status(
            f"{format_path(file)} lists findings that no longer occur. Use --write-baseline to "
            f"remove "
            f"them:"
        )
        for entry in stale:
            where = f" at {entry.path}" if entry.path else ""
            print_status(f"  {format_path(Path(entry.design))}: {entry.rule}{where}")
    for checked in inputs:
        checked.results[:] = [apply_baseline(baseline, file, result) for result in checked.results]


def _print_with_baseline(
    inputs: Sequence[_CheckedInput], variant: str, baseline: str, common: CommonOptions
) -> None:
    from advisor.report.check.result import check_data
    from advisor.store.files import format_path

    if variant == "json":
        for result in (result for checked in inputs for result in checked.results):
            known = [{"rule": finding.rule, "path": finding.path} for finding in result.baselined]
            write_json(
                check_data(result)
                | scheduling_data(result.cluster)
                | input_data(result.cluster)
                | {"known": known}
            )
        return
    texts = []
    for checked in inputs:
        note = ""
        if count := sum(len(result.baselined) for result in checked.results):
            ignored = format_count(count, "known finding")
            lines = detect_screen().wrap(
                f"Ignored {ignored} listed in {format_path(Path(baseline))}."
            )
            note = "\n".join(["", *lines, ""])
        if checked.results[1:] or checked.failures:
            texts.append(_render_several(checked, common, note)[variant])
        else:
            texts.append(_render_result(checked.results[0], common, note)[variant])
    print_report("\n".join(texts))


def _print_ci_report(
    inputs: Sequence[_CheckedInput | UnreadableDesign],
    output_format: str,
    fail_on: str,
    context: api.Context,
) -> None:
    from advisor.report.check.ci_formats import (
        build_sarif_log,
        render_github_annotations,
        render_junit,
        render_markdown_comment,
    )
    from advisor.report.check.ci_results import CheckOutcome, describe_failure, describe_result

    checked: list[CheckOutcome] = []
    for outcome in inputs:
        if not isinstance(outcome, _CheckedInput):
            checked.append(outcome)
            continue
        is_one_of_many = len(outcome.results) + len(outcome.failures) > 1
        checked += (describe_result(r, is_one_of_many=is_one_of_many) for r in outcome.results)
        checked += (
            describe_failure(failure.input.reference, failure.error) for failure in outcome.failures
        )
    match output_format:
        case "sarif":
            report = json_text(
                build_sarif_log(checked, {rule.id: rule for rule in context.rules.rules})
            )
        case "junit":
            report = render_junit(checked, fail_on)
        case "github":
            report = render_github_annotations(checked)
        case _:
            report = render_markdown_comment(checked, _format_overview(inputs))
    click.echo(report, nl=False)


def _format_overview(inputs: Sequence[_CheckedInput | UnreadableDesign]) -> str:
    """Return the Markdown table of the clusters, if an input has several."""
    from advisor.report.summary.many_clusters import format_markdown_overview

    checked = [outcome for outcome in inputs if isinstance(outcome, _CheckedInput)]
    if not any(outcome.results[1:] or outcome.failures for outcome in checked):
        return ""
    return format_markdown_overview(
        [result for outcome in checked for result in outcome.results],
        [failure for outcome in checked for failure in outcome.failures],
    )
