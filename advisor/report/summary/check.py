"""Summarize the check of one cluster: the verdict, the findings, and what to run next."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from advisor.actions.check.cluster import CheckResult, list_open_problems
from advisor.actions.fix.fixable import build_fix_arguments, list_fixable_findings
from advisor.inputs import STDIN
from advisor.model.text import printable
from advisor.report.layout.screen import Cell, Screen, Style, join_blocks
from advisor.report.summary.cluster_heading import format_scheduling, title_cluster
from advisor.report.summary.finding_list import (
    MEASURING_SCREEN,
    SCREEN_HEIGHT,
    FindingList,
    ListedFinding,
    ListedOutage,
    ListedProblem,
    fit_finding_list,
    format_finding_list,
    iter_listed_findings,
)
from advisor.report.summary.findings import (
    FIXABLE_MARK,
    describe_severity_counts,
    format_location,
)
from advisor.report.wording.findings import describe_platform
from advisor.report.wording.gaps import summarize_design_gaps
from advisor.report.wording.outages import describe_outage
from advisor.report.wording.scenarios import describe_required_capacity
from advisor.report.wording.source_lines import quote_source
from advisor.rules import Finding
from advisor.rules.architecture import ENVIRONMENT_PATH
from advisor.text import format_count

_MAX_WAIVER_LIST_LENGTH: Final = 300


class CheckSummary(NamedTuple):
    """The first screen of a check, and how much it says about each problem."""

    text: str
    listed: FindingList


def summarize_check(
    result: CheckResult, screen: Screen, rule_options: Sequence[str] = ()
) -> CheckSummary:
    """Render the first screen of ``check``.

    ``rule_options`` are the command-line options that suggested commands must repeat to get the
    same findings.
    """
    fixable = list_fixable_findings(result)
    problems = list(_iter_problems(result, fixable))
    commands = _list_next_commands(result, problems, fixable, rule_options)
    frame = [
        _format_verdict(result, problems, MEASURING_SCREEN),
        *_format_end(result, commands, MEASURING_SCREEN),
    ]
    listed = fit_finding_list(problems, SCREEN_HEIGHT - join_blocks(*frame).count("\n"))
    text = join_blocks(
        _format_verdict(result, problems, screen),
        *format_finding_list(listed, screen),
        _format_controls(result, screen),
        *_format_end(result, commands, screen),
    )
    return CheckSummary(text, listed)


def _format_controls(result: CheckResult, screen: Screen) -> list[str]:
    """The table comes on top of the first screen, so that it never displaces a finding."""
    if not result.cluster.evaluation.frameworks:
        return []
    from advisor.report.summary.controls import format_controls  # few designs need it

    return format_controls(result.cluster.evaluation, screen)


def _iter_problems(result: CheckResult, fixable: Sequence[Finding]) -> Iterator[ListedProblem]:
    for problem in list_open_problems(result):
        entries = tuple(
            list_finding(
                result, finding, is_fixable=finding in fixable, is_general=problem.is_general
            )
            for finding in problem.findings
        )
        if problem.failures:
            worst = problem.failures[0]
            yield ListedOutage(describe_outage(worst), entries, worst.scenario.id)
        else:
            yield from entries


def list_finding(
    result: CheckResult, finding: Finding, *, is_fixable: bool = False, is_general: bool = False
) -> ListedFinding:
    """Return a finding of ``result`` with its location and its source line."""
    location, source = format_location(result, finding), quote_source(result, finding)
    return ListedFinding(finding, location, source, is_fixable, is_general)


def suggest_details(not_evaluated: Sequence[Finding]) -> str:
    """Name the options that check more rules and that show more of the result."""
    waiting = {finding.rule for finding in not_evaluated if ENVIRONMENT_PATH in finding.missing}
    more = f"--environment production to check {len(waiting)} of them, or " if waiting else ""
    return f"Add {more}-v for details."


def _format_verdict(
    result: CheckResult, problems: Sequence[ListedProblem], screen: Screen
) -> list[str]:
    outages = sum(isinstance(problem, ListedOutage) for problem in problems)
    counts = describe_severity_counts(result.findings, outages)
    return [
        *screen.wrap(f"{title_cluster(result.cluster)}: {counts}", Style.BOLD),
        *screen.wrap(describe_platform(result.cluster.design), Style.DIM),
    ]


def _format_end(
    result: CheckResult, commands: Sequence[Sequence[str]], screen: Screen
) -> list[list[str]]:
    """Return the blocks below the findings. A command is its label and then its arguments."""
    cluster = result.cluster
    gaps = summarize_design_gaps(cluster.design, screen.width, _list_unknown_values(result))
    capacity = describe_required_capacity(cluster.evaluation.scenarios)
    conditions = " ".join((capacity, *_describe_waivers(result)))
    notes = screen.format_notes([gaps.minor, conditions, _describe_coverage(result)])
    for label, *arguments in commands:
        notes += (
            screen.format_command(label, *arguments) if arguments else screen.format_notes([label])
        )
    major = screen.format_notes(Cell(text, Style.WARNING) for text in gaps.major)
    return [format_scheduling(cluster, screen), major, notes]


def _list_unknown_values(result: CheckResult) -> list[str]:
    if result.cluster.imported is None:
        return []
    from advisor.report.import_report import list_unresolved_settings  # loads the importers

    return list_unresolved_settings(result.cluster.imported, with_resources=False)


def _describe_coverage(result: CheckResult) -> str:
    findings = result.cluster.evaluation.findings
    counts = {
        "excluded": findings.left_out,
        "waived": result.waived,
        "not evaluated": result.not_evaluated,
    }
    parts = [f"{format_count(len(findings.passed), 'rule')} passed"]
    parts += [f"{len(items)} {label}" for label, items in counts.items() if items]
    return f"{', '.join(parts)}. {suggest_details(result.not_evaluated)}"


def _describe_waivers(result: CheckResult) -> list[str]:
    waivers = {
        "Expired": [finding.rule for finding in result.findings if finding.waiver],
        "Unused": result.cluster.evaluation.findings.idle_waivers,
    }
    return [
        f"{state} waivers: {printable(', '.join(rules), _MAX_WAIVER_LIST_LENGTH)}."
        for state, rules in waivers.items()
        if rules
    ]


def _list_next_commands(
    result: CheckResult,
    problems: Sequence[ListedProblem],
    fixable: Sequence[Finding],
    rule_options: Sequence[str],
) -> list[list[str]]:
    cluster, commands = result.cluster, []
    if cluster.reference == STDIN:  # a pasted command could not read the same input again
        return [[f"{FIXABLE_MARK} has an automatic fix."]] if fixable else []
    if fixable:
        label = f"{FIXABLE_MARK} Preview automatic fixes"
        commands.append([label, *build_fix_arguments(cluster), *rule_options])
    if first := next(iter_listed_findings(problems), None):
        commands.append(
            ["Explain a finding", *_build_explain_arguments(result, first.finding, rule_options)]
        )
    if cluster.address and cluster.options.cluster == cluster.name:  # shorter, and known to work
        return [[cluster.name if w == cluster.address else w for w in c] for c in commands]
    return commands


def _build_explain_arguments(
    result: CheckResult, first: Finding, rule_options: Sequence[str]
) -> list[str]:
    cluster = result.cluster
    if any(first.rule in rule.aliases for rule in cluster.context.rules.rules):
        # With an input, `explain` evaluates the rule, which may not see what the file check found.
        return ["explain", first.rule]
    environment = ("--environment", "production") if first.assumes_production else ()
    inputs = (*cluster.arguments, *cluster.load_arguments)
    return ["explain", first.rule, *inputs, *rule_options, *environment]
