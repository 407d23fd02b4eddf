"""Render rules without reference to a design: help text, sources, lists and statistics."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import TYPE_CHECKING, Any, Final

from advisor.model.markdown import (
    escape_markdown,
)
from advisor.report.layout.screen import DEFAULT_SCREEN, Screen, Style
from advisor.rules import Refusal, Rule, RuleBook, Severity, Source, Status
from advisor.text import format_count, join_words

if TYPE_CHECKING:
    from advisor.actions.rules.examples import RuleTestResult

ANY_TOOL: Final = "any"

PLATFORM_LABELS: Final[dict[str, str]] = {
    "kops": "kops",
    "eks": "EKS",
    "capa": "other self-managed control planes (Cluster API, kubeadm)",
    "any": "any cluster",
}
"""Display names for the values of a rule's ``applies_to``."""

TOOL_LABELS: Final[dict[str, str]] = {
    "aws": "AWS",
    "capa": "Cluster API",
    "cloudformation": "CloudFormation",
    "eks": "EKS",
    "eks-module": "Terraform EKS module",
    "existing-subnets": "Existing subnets",
    "karpenter": "Karpenter",
    "kops-existing-subnets": "kops with existing subnets",
    "managed-node-group": "Managed node groups",
    "terraform": "Terraform",
}
"""Display names for the tools and platforms whose IDs are spelled differently."""


def get_documentation_path(rule: Rule) -> str:
    """Return the repository path of a built-in rule's page; empty for a rule from a pack."""
    return "" if "/" in rule.id else f"docs/rules/{rule.id}.md"


def describe_applicable_platforms(rule: Rule) -> str:
    """Name the platforms that a rule applies to, such as ``kops and EKS``."""
    names = [PLATFORM_LABELS.get(each, each) for each in rule.applies_to]
    return join_words(names)


def list_remediations(rule: Rule) -> Iterator[tuple[str, str]]:
    """Yield each remediation as (tool, text). The tool is empty if one text covers all tools."""
    for key, text in rule.remedy.items():
        tool = TOOL_LABELS.get(key, key)
        if key == ANY_TOOL:
            tool = "other tools" if len(rule.remedy) > 1 else ""
        yield tool, " ".join(text.split())


def describe_rejection(each: Refusal) -> str:
    """Describe which tool rejects a configuration: ``kops 1.37 and later: <reason>``."""
    tool = TOOL_LABELS.get(each.tool, each.tool)
    since = f" {each.since} and later" if each.since else ""
    note = f": {' '.join(each.note.split())}" if each.note else ""
    return f"{tool}{since}{note}"


def format_source(each: Source) -> str:
    """Format a source as ``<title> (accessed 2026-08) <URL>``."""
    link = f" {each.url}" if each.url not in ("", each.ref) else ""
    accessed = f" (accessed {each.seen})" if each.seen else ""
    return f"{' '.join(each.ref.split())}{accessed}{link}"


def source_markdown(each: Source) -> str:
    """Format a source as a Markdown link with its access date."""
    text = escape_markdown(each.ref)
    return f"{f'[{text}]({each.url})' if each.url else text} (accessed {each.seen})"


def source_data(each: Source) -> dict[str, str]:
    """Return a source for JSON."""
    return {"ref": each.ref, "url": each.url, "seen": each.seen}


def condition_lines(rule: Rule, width: int) -> list[str]:
    """Format a condition with one clause per line, wrapped at ``width``."""
    from advisor.rules.explain import split_and_clauses  # `check` does not load the CEL parser

    lines: list[str] = []
    for at, clause in enumerate(split_and_clauses(rule.when)):
        lines += Screen(width).wrap(f"&& {clause}" if at else clause, hanging="   ")
    return lines


def help_text(rule: Rule) -> str:
    """Render a rule's rationale, remediation and sources as plain text."""
    lines = [" ".join(rule.why.split())]
    lines += [f"{tool}: {text}" if tool else text for tool, text in list_remediations(rule)]
    if rule.incident:
        lines.append(f"Related incident: {' '.join(rule.incident.split())}")
    lines += [f"Rejected by {describe_rejection(each)}" for each in rule.refused_by]
    lines += [f"Source: {format_source(each)}" for each in rule.sources]
    return "\n".join(lines)


def help_markdown(rule: Rule) -> str:
    """Render a rule's rationale, remediation and sources as Markdown."""
    parts = [
        escape_markdown(rule.why),
        "**Remediation**",
        _format_bullets(_remedy_items(rule)),
    ]
    if rule.refused_by:
        parts += [
            "**Rejected by**",
            _format_bullets(escape_markdown(describe_rejection(each)) for each in rule.refused_by),
        ]
    if rule.incident:
        parts += ["**Related incident**", escape_markdown(rule.incident)]
    parts += ["**Sources**", _format_bullets(source_markdown(each) for each in rule.sources)]
    return "\n\n".join(parts)


def _remedy_items(rule: Rule) -> Iterator[str]:
    for tool, text in list_remediations(rule):
        yield f"{escape_markdown(tool)}: {escape_markdown(text)}" if tool else escape_markdown(text)


def _format_bullets(items: Iterator[str]) -> str:
    return "\n".join(f"- {item}" for item in items)


def rule_lines(rules: Iterable[Rule], screen: Screen = DEFAULT_SCREEN) -> list[str]:
    """Format one line per rule: ID, severity, whether it has a fix, and title."""
    return screen.format_records(
        (),
        [(rule.id, rule.severity.value, "fix" if rule.fix else "", rule.title) for rule in rules],
    )


def rule_data(rule: Rule) -> dict[str, Any]:
    """Return a rule's summary for JSON."""
    return {
        "id": rule.id,
        "title": rule.title,
        "severity": rule.severity.value,
        "area": rule.area,
        "pack": rule.pack,
        "status": rule.status.value,
        "applies_to": list(rule.applies_to),
        "refused_by": [each.tool for each in rule.refused_by],
        "decision": rule.decision,
        "fix": bool(rule.fix),
        "sources": [source_data(each) for each in rule.sources],
        "file": rule.file,
        "aliases": list(rule.aliases),
    }


def stats_data(book: RuleBook, trials: Sequence[RuleTestResult]) -> dict[str, Any]:
    """Return rule statistics for JSON. ``trials`` must cover every rule."""
    rules = book.rules
    return {
        "rules": len(rules),
        "severity": {
            each.value: _count_true(r.severity is each for r in rules) for each in Severity
        },
        "area": dict(sorted(Counter(rule.area for rule in rules).items())),
        "pack": dict(Counter(rule.pack or "bundled" for rule in rules)),
        "preview": _count_true(rule.status is Status.PREVIEW for rule in rules),
        "with_source_and_date": _count_true(bool(rule.sources) for rule in rules),
        "with_fix": _count_true(bool(rule.fix) for rule in rules),
        "with_incident": _count_true(bool(rule.incident) for rule in rules),
        "refused_by_a_tool": _count_true(bool(rule.refused_by) for rule in rules),
        "examples": sum(trial.examples for trial in trials),
        "passing": _count_true(not trial.problems for trial in trials),
        "unusable_files": len(book.problems),
    }


def stats_lines(stats: dict[str, Any], screen: Screen = DEFAULT_SCREEN) -> list[str]:
    """Render rule statistics as text."""
    total = stats["rules"]
    severities = ", ".join(f"{number} {name}" for name, number in stats["severity"].items())
    packs = ", ".join(f"{number} {name}" for name, number in stats["pack"].items())
    refused = stats["refused_by_a_tool"]
    rows = [
        ("Rules", str(total), f"{severities}; {packs}"),
        ("With a dated source", str(stats["with_source_and_date"]), ""),
        (
            "With all examples passing",
            str(stats["passing"]),
            format_count(stats["examples"], "example"),
        ),
        ("With an automatic fix", str(stats["with_fix"]), ""),
        ("With a related incident", str(stats["with_incident"]), ""),
        ("Also enforced by a tool", str(refused), f"{total - refused} not enforced by any tool"),
        ("In preview", str(stats["preview"]), ""),
        ("Invalid rule files", str(stats["unusable_files"]), ""),
    ]
    areas = [(area, str(number)) for area, number in stats["area"].items()]
    return [
        *screen.format_records((), rows, (1,)),
        "",
        screen.paint("By area", Style.BOLD),
        *screen.format_records((), areas, (1,)),
    ]


def _count_true(truths: Iterable[bool]) -> int:
    return sum(truths)
