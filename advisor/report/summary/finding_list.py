"""Fit the findings of a check on one screen.

Outages, errors and advice about the architecture are always shown in full. The other findings are,
in their order, shown in full, then without their remediation, then by their ID alone.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import accumulate
from typing import Final, NamedTuple

from advisor.actions.problem_order import GENERAL_ADVICE
from advisor.report.layout.screen import Cell, Screen, Style
from advisor.report.summary.findings import (
    DETAIL_INDENT,
    FIXABLE_MARK,
    describe_problem,
    format_finding,
    format_problem,
    format_remedy,
    label_severity,
)
from advisor.report.wording.outages import suggest_scenario
from advisor.rules import Finding, Severity

MEASURING_SCREEN: Final = Screen(120)
"""What is shown is decided at this width, so that every terminal shows the same findings."""

SCREEN_HEIGHT: Final = 37
"""40 lines, less those that name the files, the objects and the workload on stderr."""

_MAX_LISTED_IDS: Final = 30


@dataclass(frozen=True, slots=True)
class ListedFinding:
    """A finding with what a list says about it."""

    finding: Finding
    location: str = ""
    source: str = ""
    """The line at ``location``, as far as it is safe to show."""
    is_fixable: bool = False
    is_general: bool = False
    clusters: str = ""
    """The clusters that have it, if the input has several: ``both clusters``."""
    other_remedies: tuple[str, ...] = ()
    remark: str = ""
    variants: tuple[str, ...] = ()
    """What was found in the clusters where the message differs."""

    @property
    def is_error(self) -> bool:
        """Whether its severity is ``error``."""
        return self.finding.severity is Severity.ERROR

    @property
    def marked_id(self) -> str:
        """The rule ID, with the mark for an automatic fix."""
        return f"{self.finding.rule} {FIXABLE_MARK}" if self.is_fixable else self.finding.rule


class ListedOutage(NamedTuple):
    """A failure that stops the cluster, above the findings that report its cause."""

    text: str
    causes: tuple[ListedFinding, ...]
    scenario: str


ListedProblem = ListedFinding | ListedOutage


class FindingList(NamedTuple):
    """The problems of a screen, by how much is said about them."""

    full: list[ListedProblem]
    brief: list[ListedFinding]
    named: list[ListedFinding]
    general: list[ListedFinding]


def iter_listed_findings(problems: Iterable[ListedProblem]) -> Iterator[ListedFinding]:
    """Yield the findings of ``problems`` in their order."""
    for problem in problems:
        yield from problem.causes if isinstance(problem, ListedOutage) else (problem,)


def fit_finding_list(problems: Sequence[ListedProblem], height: int) -> FindingList:
    """Shorten ranked problems to ``height`` lines, apart from errors. The first stays in full."""
    general, others = [], []
    for position, entry in enumerate(problems):
        if isinstance(entry, ListedFinding) and entry.is_error:
            continue
        if isinstance(entry, ListedOutage) or entry.finding.assumes_production or not position:
            height -= _measure_full(entry)
        elif entry.is_general:
            general.append(entry)
        else:
            others.append(entry)
    height -= len(_format_general_advice(general, MEASURING_SCREEN))
    full, brief = _count_full_and_brief(others, height - 1)
    shortened = {id(entry) for entry in (*others[full:], *general)}
    return FindingList(
        [entry for entry in problems if id(entry) not in shortened],
        others[full : full + brief],
        others[full + brief :],
        general,
    )


def format_finding_list(listed: FindingList, screen: Screen) -> list[list[str]]:
    """Return a block for each problem that is shown in full, and one for all others."""
    lines = [line for entry in listed.brief for line in _format_brief(entry, screen)]
    lines += _format_ids(listed.named, screen) + _format_general_advice(listed.general, screen)
    return [*(format_in_full(entry, screen) for entry in listed.full), lines]


def _count_full_and_brief(entries: Sequence[ListedFinding], height: int) -> tuple[int, int]:
    """Return how many of the first entries are shown in full, and how many more briefly."""
    first = entries[: max(0, height) + 1]  # no more can fit
    full = [_measure_full(entry) for entry in first]
    brief = [len(_format_brief(entry, MEASURING_SCREEN)) for entry in first]
    # A list of problems alone does not say what to do, so the first half is kept for full findings.
    count = _count_fitting(full, height // 2)
    while count < len(first) and sum(full[: count + 1]) + sum(brief[count + 1 :]) <= height:
        count += 1
    left = height - sum(full[:count])
    if sum(brief[count:]) > left:
        left -= len(_format_ids(entries[count:], MEASURING_SCREEN))
    return count, _count_fitting(brief[count:], left)


def _count_fitting(heights: Sequence[int], limit: int) -> int:
    return sum(total <= limit for total in accumulate(heights))


def _measure_full(entry: ListedProblem) -> int:
    return len(format_in_full(entry, MEASURING_SCREEN)) + 1  # and the gap below


def _format_outage(outage: ListedOutage, screen: Screen) -> list[str]:
    lines = screen.wrap_after(
        Cell("RISK".ljust(len(DETAIL_INDENT)), Style.BAD), outage.text, Style.BOLD
    )
    if not outage.causes:
        lines += format_remedy(suggest_scenario(outage.scenario), screen)
    return lines + [line for cause in outage.causes for line in format_in_full(cause, screen)]


def format_in_full(entry: ListedProblem, screen: Screen) -> list[str]:
    """Format a problem with its location and its remediation."""
    if isinstance(entry, ListedOutage):
        return _format_outage(entry, screen)
    is_implied = entry.location.startswith(f"{entry.clusters}:")
    scope = f"In {entry.clusters}" if entry.clusters and not is_implied else ""
    location = ": ".join(filter(None, (scope, entry.location)))
    lines = format_finding(
        entry.finding, screen, location, source=entry.source, fixable=entry.is_fixable
    )
    lines += [line for remedy in entry.other_remedies for line in format_remedy(remedy, screen)]
    return lines + screen.wrap(entry.remark, Style.DIM, DETAIL_INDENT)


def _format_brief(entry: ListedFinding, screen: Screen) -> list[str]:
    place = f"in {entry.clusters}" if entry.clusters else entry.location
    text = describe_problem(entry.finding) + (f" ({place})" if place else "")
    return format_problem(entry.finding, text, screen, fixable=entry.is_fixable)


def _format_ids(entries: Sequence[ListedFinding], screen: Screen) -> list[str]:
    if not entries:
        return []
    ids = list(dict.fromkeys(entry.marked_id for entry in entries))
    listed = ", ".join(ids[:_MAX_LISTED_IDS]) + (", ..." if ids[_MAX_LISTED_IDS:] else "")
    label = label_severity(entries[0].finding.severity)
    return screen.wrap_after(label, f"{len(entries)} more: {listed}")


def _format_general_advice(entries: Sequence[ListedFinding], screen: Screen) -> list[str]:
    """Format one line with every ID, and with as much of the advice as fits."""
    if not entries:
        return []
    label = label_severity(entries[0].finding.severity)
    advice = {entry.marked_id: GENERAL_ADVICE[entry.finding.shared_rule] for entry in entries}
    described = [f"{action} ({name})" for name, action in advice.items()]
    parts = ((described[:count], list(advice)[count:]) for count in range(len(advice), -1, -1))
    texts = [f"General advice: {'; see '.join(map(', '.join, filter(None, p)))}" for p in parts]
    fitting = (text for text in texts if len(label.text + text) <= MEASURING_SCREEN.width)
    return screen.wrap_after(label, next(fitting, texts[-1]))
