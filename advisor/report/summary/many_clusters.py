"""Summarize the findings of all clusters in a folder or file."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from advisor.actions.check.cluster import CheckResult, list_open_problems
from advisor.actions.loading.cluster import Cluster, UnreadableCluster
from advisor.actions.problem_order import RankedProblem
from advisor.inputs import ResolvedInput
from advisor.report.layout.screen import Cell, Screen, Style, join_blocks
from advisor.report.summary.check import CheckSummary, list_finding, suggest_details
from advisor.report.summary.finding_list import (
    MEASURING_SCREEN,
    SCREEN_HEIGHT,
    ListedFinding,
    ListedOutage,
    ListedProblem,
    fit_finding_list,
    format_finding_list,
    iter_listed_findings,
)
from advisor.report.summary.findings import (
    describe_problem,
    describe_severity_counts,
    format_location,
)
from advisor.report.summary.markdown import format_markdown_table
from advisor.report.summary.overview import (
    CHECK_COLUMNS,
    NUMBER_COLUMNS,
    build_check_row,
    build_failure_row,
    build_selection,
    choose_cluster_names,
    describe_possible_duplicates,
    label_input,
    name_clusters,
    name_input,
    summarize_unread,
)
from advisor.report.wording.outages import describe_outage
from advisor.rules import Finding, Severity
from advisor.text import format_count, join_first

_MAX_LOCATIONS: Final = 2
_MAX_ROWS_ABOVE_FINDINGS: Final = 3
"""A longer table would push the first finding down, so it follows the findings."""


class _Occurrence(NamedTuple):
    result: CheckResult
    finding: Finding

    @property
    def tool(self) -> str:
        return self.result.cluster.design.provisioner.tool.value


def summarize_checks(
    whole: ResolvedInput,
    results: Sequence[CheckResult],
    failures: Sequence[UnreadableCluster],
    screen: Screen,
    options: Sequence[str],
) -> CheckSummary:
    """Render the clusters, and each finding once with the clusters that have it.

    ``options`` are the command-line options that a suggested command must repeat.
    """
    names = choose_cluster_names([result.cluster for result in results])
    problems = list(_iter_problems(results, names))
    headline = _format_headline(whole, problems, len(results) + len(failures), screen)
    table = _format_table(results, failures, names, screen)
    end = _format_end(whole, results, failures, options, MEASURING_SCREEN)
    # The rows of the table are extra, so that many clusters do not crowd out their findings.
    height = SCREEN_HEIGHT - join_blocks(["headline", "names"], *end).count("\n")
    listed = fit_finding_list(problems, height)
    findings = format_finding_list(listed, screen)
    end = [_count_controls(results, names, screen)]
    end += _format_end(whole, results, failures, options, screen)
    if len(results) + len(failures) <= _MAX_ROWS_ABOVE_FINDINGS or not problems:
        return CheckSummary(join_blocks(headline + table, *findings, *end), listed)
    headline += screen.wrap(name_clusters(list(names.values()), 0), Style.DIM)
    return CheckSummary(join_blocks(headline, *findings, table, *end), listed)


def _count_controls(
    results: Sequence[CheckResult], names: Mapping[Cluster, str], screen: Screen
) -> list[str]:
    """Count the controls of each regulated cluster. The details have their tables."""
    regulated = [result.cluster for result in results if result.cluster.evaluation.frameworks]
    if not regulated:
        return []
    from advisor.report.wording.controls import summarize_controls  # few designs need it

    lines = (f"{names[each]}: {summarize_controls(each.evaluation)}." for each in regulated)
    return screen.format_notes(map(Cell, lines))


def format_markdown_overview(
    results: Sequence[CheckResult], failures: Sequence[UnreadableCluster]
) -> str:
    """Return the table of clusters as Markdown."""
    # A comment has room for whole paths, which its sections use too.
    rows = [build_check_row(r, r.cluster.input.label or r.cluster.reference) for r in results]
    rows += [build_failure_row(f.input.label or f.input.reference) for f in failures]
    return "\n".join(format_markdown_table(CHECK_COLUMNS, rows))


def _format_headline(
    whole: ResolvedInput, problems: Sequence[ListedProblem], count: int, screen: Screen
) -> list[str]:
    outages = sum(isinstance(problem, ListedOutage) for problem in problems)
    findings = describe_severity_counts(
        [entry.finding for entry in iter_listed_findings(problems)], outages
    )
    clusters = format_count(count, "cluster")
    return screen.wrap(f"{clusters} in {name_input(whole)}: {findings}", Style.BOLD)


def _format_table(
    results: Sequence[CheckResult],
    failures: Sequence[UnreadableCluster],
    names: Mapping[Cluster, str],
    screen: Screen,
) -> list[str]:
    rows = [build_check_row(result, names[result.cluster]) for result in results]
    rows += [build_failure_row(label_input(failure.input)) for failure in failures]
    return screen.format_table(CHECK_COLUMNS, rows, NUMBER_COLUMNS)


def _format_end(
    whole: ResolvedInput,
    results: Sequence[CheckResult],
    failures: Sequence[UnreadableCluster],
    options: Sequence[str],
    screen: Screen,
) -> list[list[str]]:
    """Return the blocks about what was not read or evaluated, and what to run next."""
    clusters = [result.cluster for result in results]
    names = choose_cluster_names(clusters)
    gaps = summarize_unread(whole, names, failures, screen.width)
    unevaluated = [finding for result in results for finding in result.not_evaluated]
    count = len({finding.rule for finding in unevaluated})
    rules = format_count(count, "rule")
    coverage = f"{rules} not evaluated for at least one cluster. " if count else ""
    notes = screen.format_notes(
        [*describe_possible_duplicates(names), gaps.minor, coverage + suggest_details(unevaluated)]
    )
    if selection := build_selection(whole, max(results, key=_rank_result).cluster, clusters):
        notes += screen.format_command(
            "See one cluster and its fixes", "check", *selection, *options
        )
    return [screen.format_notes(Cell(text, Style.WARNING) for text in gaps.major), notes]


def _rank_result(result: CheckResult) -> list[int]:
    return [sum(finding.severity is level for finding in result.findings) for level in Severity]


def _iter_problems(
    results: Sequence[CheckResult], names: Mapping[Cluster, str]
) -> Iterator[ListedProblem]:
    """Yield each problem once: by rank, and then the most widespread first."""
    groups: dict[object, list[tuple[CheckResult, RankedProblem]]] = {}
    occurrences: dict[object, list[_Occurrence]] = {}
    for result in results:
        for problem in list_open_problems(result):
            keys = [_identify_finding(finding) for finding in problem.findings]
            for key, finding in zip(keys, problem.findings, strict=True):
                occurrences.setdefault(key, []).append(_Occurrence(result, finding))
            name = describe_outage(problem.failures[0]) if problem.failures else keys[0]
            groups.setdefault(name, []).append((result, problem))
    for group in sorted(groups.values(), key=lambda group: (group[0][1].rank, -len(group))):
        first = group[0][1]
        keys = [_identify_finding(finding) for _, problem in group for finding in problem.findings]
        entries = tuple(
            replace(_list_group(occurrences.pop(key), names), is_general=first.is_general)
            for key in keys
            if key in occurrences
        )
        if first.failures:
            owners = name_clusters([names[result.cluster] for result, _ in group], len(names))
            worst = first.failures[0]
            yield ListedOutage(
                f"{describe_outage(worst)} (in {owners})", entries, worst.scenario.id
            )
        else:
            yield from entries


def _identify_finding(finding: Finding) -> tuple[str, ...]:
    # An error is worth its exact remediation, and a file check reports unrelated keys.
    if finding.severity is Severity.ERROR or finding.about_file:
        message = finding.message if finding.about_file else ""
        return (finding.rule, finding.severity, message, finding.remedy)
    return (finding.rule, finding.severity)


def _list_group(group: Sequence[_Occurrence], names: Mapping[Cluster, str]) -> ListedFinding:
    first, entry = group[0], list_finding(*group[0])
    owners = list(dict.fromkeys(names[occurrence.result.cluster] for occurrence in group))
    remarks = []
    locations = dict.fromkeys(format_location(*occurrence) for occurrence in group)
    if others := [location for location in locations if location not in ("", entry.location)]:
        remarks.append(f"Also at {join_first(others, _MAX_LOCATIONS)}.")
    alike = (occurrence for occurrence in group if occurrence.tool == first.tool)
    if any(occurrence.finding.remedy != first.finding.remedy for occurrence in alike):
        remarks.append(f"The steps are for {owners[0]}.")
    remedies = {occurrence.tool: occurrence.finding.remedy for occurrence in reversed(group)}
    variants: dict[str, list[str]] = {}
    for occurrence in group:
        if occurrence.finding.message != first.finding.message:
            variants.setdefault(describe_problem(occurrence.finding), []).append(
                names[occurrence.result.cluster]
            )
    if variants:  # the names and figures of the message hold for only some of the clusters
        message = f"For example, in {owners[0]}: {first.finding.message}"
        entry = replace(entry, finding=replace(first.finding, message=message))
    return replace(
        entry,
        variants=tuple(f"In {', '.join(same)}: {text}" for text, same in variants.items()),
        clusters=name_clusters(owners, len(names)),
        other_remedies=tuple(
            f"With {tool}: {remedy}"
            for tool, remedy in remedies.items()
            if tool != first.tool and remedy != first.finding.remedy
        ),
        remark=" ".join(remarks),
    )
