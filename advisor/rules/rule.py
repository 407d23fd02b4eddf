"""A rule and its parts, what it finds in a design, and waivers of that."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import Any, NamedTuple


class Severity(StrEnum):
    """How bad a finding is; the order of the members is the order of a report."""

    ERROR = "error"
    """AWS or the tool refuses, or the design cannot do what it claims."""
    WARNING = "warning"
    """Runs, with a known failure path."""
    ADVICE = "advice"
    """A trade-off of cost, availability and simplicity; never blocks."""


class Status(StrEnum):
    """Whether a rule has settled; a preview rule may still change its condition."""

    STABLE = "stable"
    PREVIEW = "preview"


class Platform(StrEnum):
    """What runs the control plane, as far as rules tell designs apart."""

    KOPS = "kops"
    EKS = "eks"
    """Managed by AWS, whatever tool creates it."""
    CAPA = "capa"
    """Any other control plane that you run: Cluster API, kubeadm, kube-aws."""


ANY = "any"


def platform_of(tool: str, managed: bool) -> Platform:
    """The platform of a design from its provisioner and whether AWS runs the control plane."""
    if managed:
        return Platform.EKS
    return Platform.KOPS if tool == Platform.KOPS else Platform.CAPA


class Refusal(NamedTuple):
    """A tool that rejects what the rule finds; ``since`` is the tool's version."""

    tool: str
    since: str = ""
    note: str = ""


class Source(NamedTuple):
    """Where a rule's facts stand; ``seen`` is the ISO date or month of reading."""

    ref: str
    seen: str
    url: str = ""
    """The page to open; empty for what has none, such as data of this program."""


@dataclass(frozen=True, slots=True)
class Example:
    """A design that makes the rule fire or leaves it quiet: a preset with some fields replaced.

    ``changes`` maps field paths (``etcd.members``, ``nodes.pools[0].min``) to plain values, for
    ``advisor.model.paths.replace``. Of a rule about changes the design before is the preset with
    the fields of ``before`` replaced. ``at`` is the ISO date on which it is judged, where the day
    matters; empty for any day.
    """

    preset: str
    changes: Mapping[str, Any]
    fires: bool
    before: Mapping[str, Any] = field(default_factory=dict)
    at: str = ""


class Question(NamedTuple):
    """What to ask the owner of an imported design where the file cannot answer a rule.

    It is asked where the rule fires as soon as the fields of ``when`` have these values.
    """

    ask: str
    when: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Rule:
    """One rule as written. ``decision`` and the keys of ``fix`` are field paths of the design.

    The notation of ``fix`` is explained in ``docs/rulebook.md``.
    """

    id: str
    title: str
    severity: Severity
    area: str
    applies_to: tuple[str, ...]
    refused_by: tuple[Refusal, ...]
    status: Status
    since: str
    when: str
    message: str
    why: str
    remedy: Mapping[str, str]
    """By provisioning tool or platform; ``any`` for the others."""
    fix: Mapping[str, Any]
    decision: str
    sources: tuple[Source, ...]
    incident: str
    file: str
    question: Question | None = None
    fix_where: Mapping[str, str] = field(default_factory=dict)
    """Path of a list to the condition (CEL) under which ``fix`` changes its element ``each``."""
    pack: str = ""
    """The pack that brought the rule, and the first part of its id; empty for bundled rules."""

    def applies(self, platform: Platform) -> bool:
        """Whether the rule is about clusters of this kind."""
        return ANY in self.applies_to or platform in self.applies_to

    def remedy_for(self, tool: str, platform: Platform) -> str:
        """What to do, in terms of the tool where the rule knows it."""
        for key in (tool, platform, ANY):
            if key in self.remedy:
                return self.remedy[key]
        return next(iter(self.remedy.values()))


BROKEN_RULE = "ADV-000"
"""The finding that names a rule which cannot be used or has failed."""

FILE = "file"
"""The area of findings about a file, which no rule has."""

MOST_QUESTIONS = 5
"""Of one report: more are not read."""


class State(StrEnum):
    """A rule that passes makes no finding; it is counted in ``Findings.passed``."""

    FIRES = "fires"
    WAIVED = "waived"
    NOT_EVALUATED = "not-evaluated"


class Acceptance(NamedTuple):
    """A waiver of the design: who accepts a finding, why, and until which day (ISO date)."""

    reason: str
    who: str
    until: str


@dataclass(frozen=True, slots=True)
class Finding:
    """One rule's word on one design.

    ``path`` is the field that decides, written as in a design (``nodes.pools[].min``), or empty.
    ``missing`` names what nobody stated; only then was the rule not evaluated.
    """

    rule: str
    severity: Severity
    area: str
    title: str
    message: str
    why: str
    remedy: str
    path: str
    refused_by: tuple[Refusal, ...]
    sources: tuple[Source, ...]
    state: State
    missing: str = ""
    waiver: Acceptance | None = None
    """Of a finding that fires: a waiver that has ended."""
    assumed: bool = False
    """Of a rule that was not evaluated: an import put something in the place of ``missing``."""
    question: str = ""
    """What to ask the owner then; empty where the rule has no question."""
    elements: tuple[str, ...] = ()
    """Names of the elements that it is about, where ``path`` leads into a list."""

    @property
    def about_file(self) -> bool:
        """Whether it is about the text of a file: no question settles it, and no rule has a fix."""
        return self.area == FILE

    @property
    def place(self) -> str:
        """``path`` through the first element that it is about (``nodes.pools[web].min``)."""
        return self.path.replace("[]", f"[{self.elements[0]}]", 1) if self.elements else self.path


@dataclass(frozen=True, slots=True)
class Findings:
    """The findings of one design: the worst first, by severity and by what is at stake."""

    fired: tuple[Finding, ...]
    not_evaluated: tuple[Finding, ...]
    passed: tuple[str, ...]
    """Ids of the rules that were evaluated and found nothing."""
    waived: tuple[Finding, ...] = ()
    """Findings that the design's own people have accepted for now."""
    idle_waivers: tuple[str, ...] = ()
    """Ids of rules that are waived and find nothing, or do not exist."""
    left_out: tuple[str, ...] = ()
    """Ids of rules that profile or settings leave out."""
    refused: tuple[Finding, ...] = ()
    """Errors that a tool is known to refuse, whatever waivers, profile and settings say."""

    def count(self, severity: Severity) -> int:
        """How many findings of this severity fire."""
        return sum(1 for finding in self.fired if finding.severity is severity)


def questions(not_evaluated: Iterable[Finding]) -> tuple[Finding, ...]:
    """The rules that only the owner of an imported design can answer: the first few of them."""
    return tuple(each for each in not_evaluated if each.question)[:MOST_QUESTIONS]


def settle(
    fired: Iterable[Finding], waivers: Sequence[Mapping[str, Any]], today: str
) -> tuple[list[Finding], list[Finding], list[str]]:
    """Findings that fire, findings that are waived, and rules whose waiver meets no finding.

    A waiver holds through its last day. After that its finding fires again and carries the
    waiver, so that a report can say so. ``today`` is an ISO date.
    """
    accepted = {each["rule"]: _acceptance(each) for each in waivers}
    firing: list[Finding] = []
    waived: list[Finding] = []
    for finding in fired:
        waiver = accepted.pop(finding.rule, None)
        # Nobody knows what a broken rule would say, so nobody can accept it.
        if waiver is None or finding.rule == BROKEN_RULE:
            firing.append(finding)
        elif waiver.until < today:
            firing.append(replace(finding, waiver=waiver))
        else:
            waived.append(replace(finding, waiver=waiver, state=State.WAIVED))
    return firing, waived, sorted(accepted)


def _acceptance(waiver: Mapping[str, Any]) -> Acceptance:
    return Acceptance(waiver["reason"], waiver["who"], waiver["until"])
