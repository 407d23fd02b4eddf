"""Data types for rules, findings and waivers."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import Any, Final, NamedTuple

from advisor.model.values.position import Position

PLACEHOLDER_RULES: Final = frozenset({"CP-033", "CP-035", "STO-016"})
"""Rules that ask for the user's own CIDRs or bucket, and say nothing about the architecture."""
FILL_IN_RULES: Final = PLACEHOLDER_RULES | {"IAM-072"}
"""Rules that only ask for a value of the user's, which is no argument against an option."""


class Severity(StrEnum):
    """Severity of a finding. Members are listed in report order."""

    ERROR = "error"
    """The configuration is rejected, the cluster does not start, or it cannot meet its goals."""
    WARNING = "warning"
    """The cluster has a known failure mode, or a likely fault that the input does not prove."""
    ADVICE = "advice"
    """A trade-off between cost, availability and simplicity. Never blocks."""


class Status(StrEnum):
    """Maturity of a rule. The condition of a preview rule may still change."""

    STABLE = "stable"
    PREVIEW = "preview"


class Platform(StrEnum):
    """The kinds of control plane that rules distinguish."""

    KOPS = "kops"
    EKS = "eks"
    """An EKS control plane, regardless of the tool that creates it."""
    CAPA = "capa"
    """Any self-managed control plane other than kops: Cluster API, kubeadm or kube-aws."""


ANY = "any"
EXISTING_SUBNETS = "existing-subnets"


def determine_platform(tool: str, managed: bool) -> Platform:
    """Return the platform for a provisioning tool and a managed or self-managed control plane."""
    if managed:
        return Platform.EKS
    return Platform.KOPS if tool == Platform.KOPS else Platform.CAPA


class Refusal(NamedTuple):
    """A tool that rejects the configuration that a rule detects, from version ``since``."""

    tool: str
    since: str = ""
    note: str = ""


class Source(NamedTuple):
    """A reference that supports a rule. ``seen`` is the ISO date or month it was checked.

    ``seen`` is empty for a tool's source file, which ``ref`` identifies instead.
    """

    ref: str
    seen: str
    url: str = ""
    """Link to the source; empty if there is none, as for k8s-advisor's own data."""


@dataclass(frozen=True, slots=True)
class Example:
    """A rule test case: a preset with field overrides, and whether the rule should fire.

    ``changes`` maps field paths (``etcd.members``, ``nodes.pools[0].min``) to plain values for
    ``advisor.model.paths.replace``. For a change rule, the previous design is the preset with the
    ``before`` overrides. ``at`` is the ISO evaluation date, or empty if the date does not matter.
    """

    preset: str
    changes: Mapping[str, Any]
    fires: bool
    before: Mapping[str, Any] = field(default_factory=dict)
    at: str = ""


class Question(NamedTuple):
    """A question to ask when an imported file lacks the information that a rule needs.

    It is asked only if the rule would fire with the field values in ``when``.
    """

    ask: str
    when: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Rule:
    """A parsed rule file. ``decision`` and the keys of ``fix`` are design field paths.

    See ``docs/rulebook.md`` for the syntax of ``fix``.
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
    """Remediation text by provisioning tool or platform, with ``any`` as the fallback."""
    fix: Mapping[str, Any]
    decision: str
    sources: tuple[Source, ...]
    incident: str
    file: str
    question: Question | None = None
    fix_where: Mapping[str, str] = field(default_factory=dict)
    """Maps a list path to a CEL condition that selects the elements for ``fix`` to change."""
    pack: str = ""
    """Name of the rule's pack, which also prefixes its ID; empty for bundled rules."""
    aliases: tuple[str, ...] = ()
    """IDs of the file checks that report the same problem in one format."""
    blocks_startup: bool = False
    """Whether the cluster cannot be created, its control plane does not start or its nodes do not
    join. Such a rule is an error if the input proves this, and otherwise a warning."""

    @property
    def has_condition(self) -> bool:
        """False for the catalog entry of a file check or object check, which is no rule file."""
        return bool(self.when)

    def applies(self, platform: Platform) -> bool:
        """Return whether the rule applies to ``platform``."""
        return ANY in self.applies_to or platform in self.applies_to

    def remedy_for(self, tool: str, platform: Platform, *, routes_are_fixed: bool = False) -> str:
        """Return the most specific remediation for this tool and platform.

        ``routes_are_fixed`` says that the cluster's files do not manage the nodes' subnets.
        """
        for key in (f"{tool}-{EXISTING_SUBNETS}", EXISTING_SUBNETS) if routes_are_fixed else ():
            if key in self.remedy:
                return self.remedy[key]
        # kubeadm and kube-aws share a platform with Cluster API, but none of its resources.
        is_other_tool = platform is Platform.CAPA and tool != Platform.CAPA
        # The remedies for CloudFormation name EKS resources, which a self-managed stack lacks.
        if is_other_tool and tool == "cloudformation" and ANY in self.remedy:
            return self.remedy[ANY]
        keys_by_priority = (tool, ANY, platform) if is_other_tool else (tool, platform, ANY)
        for key in keys_by_priority:
            if key in self.remedy:
                return self.remedy[key]
        return next(iter(self.remedy.values()))


BROKEN_RULE = "ADV-000"
"""ID of the finding that reports an invalid or failing rule."""

FILE = "file"
"""The area of findings about an input file. No rule uses it."""

MAX_QUESTIONS = 5
"""Maximum number of questions in one report, because readers skip longer lists."""


class State(StrEnum):
    """Status of a finding. Passing rules have no finding and appear in ``Findings.passed``."""

    FIRES = "fires"
    WAIVED = "waived"
    NOT_EVALUATED = "not-evaluated"


class Acceptance(NamedTuple):
    """A waiver: why a finding is accepted, by whom, and until when (ISO date)."""

    reason: str
    who: str
    until: str


@dataclass(frozen=True, slots=True)
class Finding:
    """The result of a rule that fired, was waived or could not be evaluated.

    ``path`` is the design field responsible (``nodes.pools[].min``), or empty. ``missing`` names
    the missing fact and is set only if the rule was not evaluated.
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
    """The matching waiver. If the finding still fires, the waiver has expired."""
    assumed: bool = False
    """Whether the rule was not evaluated because an import only assumed ``missing``."""
    question: str = ""
    """The question to ask about the assumed value; empty if the rule has none."""
    elements: tuple[str, ...] = ()
    """Names of the affected list elements, if ``path`` refers to a list."""
    aliases: tuple[str, ...] = ()
    """Other IDs of the same problem. For a file check, the first one is the shared rule."""
    blocks_startup: bool = False
    """Whether the cluster cannot be created or started, or nodes cannot join."""
    inference: str = ""
    """What the finding takes from indirect evidence, such as ``the cluster runs Karpenter``."""
    position: Position | None = None
    """Where the Kubernetes object is defined, if the finding is about one."""
    assumes_production: bool = False
    """Whether this is advice that holds only in production. It never changes an exit code."""

    @property
    def ids(self) -> tuple[str, ...]:
        """Every ID by which waivers, baselines and settings can refer to this finding."""
        return (self.rule, *self.aliases)

    @property
    def shared_rule(self) -> str:
        """The ID that this problem has in every format."""
        return self.aliases[0] if self.about_file and self.aliases else self.rule

    @property
    def about_file(self) -> bool:
        """Whether the finding concerns an input file, so that no question or rule fix applies."""
        return self.area == FILE

    @property
    def place(self) -> str:
        """``path`` with the first affected element filled in, such as ``nodes.pools[web].min``."""
        return self.path.replace("[]", f"[{self.elements[0]}]", 1) if self.elements else self.path


@dataclass(frozen=True, slots=True)
class Findings:
    """The findings for one design, sorted by severity and then by impact."""

    fired: tuple[Finding, ...]
    not_evaluated: tuple[Finding, ...]
    passed: tuple[str, ...]
    """IDs of the rules that passed."""
    waived: tuple[Finding, ...] = ()
    """Findings that are suppressed by an active waiver."""
    idle_waivers: tuple[str, ...] = ()
    """IDs in waivers that match no finding, because the rule does not fire or exist."""
    left_out: tuple[str, ...] = ()
    """IDs of the rules that the profile or settings exclude."""
    refused: tuple[Finding, ...] = ()
    """Errors that AWS or a tool rejects, regardless of waivers, profile and settings."""
    overrides: Mapping[str, str] = field(default_factory=dict, compare=False)
    """The user's severity or ``off`` by ID, including aliases, to apply to file findings."""

    def count(self, severity: Severity) -> int:
        """Return the number of fired findings with this severity."""
        return sum(1 for finding in self.fired if finding.severity is severity)


def select_findings_with_questions(not_evaluated: Iterable[Finding]) -> tuple[Finding, ...]:
    """Return the first few not-evaluated findings that have a question for the user."""
    return tuple(each for each in not_evaluated if each.question)[:MAX_QUESTIONS]


def apply_waivers(
    fired: Iterable[Finding], waivers: Sequence[Mapping[str, Any]], today: str
) -> tuple[list[Finding], list[Finding], list[str]]:
    """Apply waivers and return the active findings, waived findings and unused waiver IDs.

    A waiver is valid through its last day. After that, the finding fires again with the expired
    waiver attached so that reports can mention it. ``today`` is an ISO date.
    """
    accepted = {each["rule"]: _parse_waiver(each) for each in waivers}
    firing: list[Finding] = []
    waived: list[Finding] = []
    for finding in fired:
        matching = [accepted.pop(each) for each in finding.ids if each in accepted]
        waiver = max(matching, key=lambda each: each.until, default=None)
        # A broken rule cannot be waived, because its real result is unknown.
        if waiver is None or finding.rule == BROKEN_RULE:
            firing.append(finding)
        elif waiver.until < today:
            firing.append(replace(finding, waiver=waiver))
        else:
            waived.append(replace(finding, waiver=waiver, state=State.WAIVED))
    return firing, waived, sorted(accepted)


def _parse_waiver(waiver: Mapping[str, Any]) -> Acceptance:
    return Acceptance(waiver["reason"], waiver["who"], waiver["until"])
