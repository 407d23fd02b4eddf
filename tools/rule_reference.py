"""Render the page of each rule, and their index."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from advisor.decisions import (
    find_decision_by_path,
)
from advisor.model.markdown import (
    escape_markdown,
)
from advisor.report.wording.rules import (
    condition_lines,
    describe_applicable_platforms,
    describe_rejection,
    list_remediations,
    source_markdown,
)
from advisor.rules import Example, Rule, Severity
from advisor.text import capitalize_first, format_count

AREAS: Final[Mapping[str, str]] = {
    "goal": "Goals",
    "az": "Availability Zones and Regions",
    "cp": "Control plane",
    "etcd": "etcd",
    "net": "Network",
    "lb": "Load balancing and ingress",
    "node": "Nodes",
    "wl": "Workload",
    "sto": "Storage",
    "iam": "Identity",
    "sec": "Security",
    "obs": "Observability",
    "upg": "Upgrades",
    "mesh": "Service mesh",
    "one": "Changes to a running cluster",
}
"""Rule area titles, in index order. An unlisted area uses its capitalized ID."""

_CONDITION_WIDTH: Final = 96
_SEVERITIES: Final[Mapping[Severity, str]] = {
    Severity.ERROR: "AWS or the tool rejects the design, or the design cannot meet its goals",
    Severity.WARNING: "the design works, but has a known failure mode",
    Severity.ADVICE: "a trade-off between cost, availability and simplicity",
}


@dataclass(frozen=True, slots=True)
class RulePageContent:
    """A rule and the other content of its page. ``message`` is rendered for its first example."""

    rule: Rule
    reads: tuple[str, ...]
    examples: tuple[Example, ...]
    message: str


def _get_area_title(area: str) -> str:
    """Return the title of a rule area, such as ``Control plane`` for ``cp``."""
    return AREAS.get(area, capitalize_first(area))


def render_rule_page(documented: RulePageContent) -> str:
    """Render a rule's documentation page, including the generated-file marker."""
    rule = documented.rule
    parts = [
        f"<!-- Generated from {rule.file} by `make docs`. Edit that file instead. -->",
        f"# {rule.id}: {escape_markdown(rule.title)}",
        _render_rule_metadata(rule),
    ]
    if documented.message:
        parts.append(f"> {escape_markdown(documented.message)}")
    parts += _render_section("Why it matters", escape_markdown(rule.why))
    parts += _render_section("Remediation", _render_remediation(rule))
    parts += _render_section("Automatic fix", _render_automatic_fix(rule))
    parts += _render_section("Rejected by", _render_rejected_by(rule))
    parts += _render_section("Related incident", escape_markdown(rule.incident))
    if rule.question:
        parts += _render_section(
            "Manual check for imported files", escape_markdown(rule.question.ask)
        )
    parts += _render_section("Condition", _render_condition(documented))
    parts += _render_section("Examples", _render_examples(documented.examples))
    parts += _render_section(
        "Sources", render_bullets(source_markdown(each) for each in rule.sources)
    )
    return "\n\n".join(parts) + "\n"


def render_rule_index(rules: Sequence[RulePageContent]) -> str:
    """Render the index of all rules by area."""
    every = [each.rule for each in rules]
    severities = [rule.severity for rule in every]
    numbers = ", ".join(
        (
            format_count(severities.count(Severity.ERROR), "error"),
            format_count(severities.count(Severity.WARNING), "warning"),
            format_count(severities.count(Severity.ADVICE), "advice item"),
        )
    )
    unenforced = sum(1 for rule in every if not rule.refused_by)
    fixable = sum(1 for rule in every if rule.fix)
    with_incident = sum(1 for rule in every if rule.incident)
    introduction = (
        f"k8s-advisor has {len(every)} rules: {numbers}. {unenforced} rules catch problems that "
        f"neither AWS nor a provisioning tool rejects. {fixable} have an automatic fix, and "
        f"{with_incident} cite a public incident. Every rule lists its sources and when they were "
        f"accessed."
    )
    parts = [
        "<!-- Generated from rules/ by `make docs`. -->",
        "# Rules",
        introduction,
        "To see how a rule evaluates your design, run `k8s-advisor explain RULE DESIGN`.",
        render_bullets(f"**{severity.value}**: {text}" for severity, text in _SEVERITIES.items()),
    ]
    for area in _list_areas_in_order(every):
        own = [rule for rule in every if rule.area == area]
        parts += _render_section(_get_area_title(area), _render_rules_table(own))
    return "\n\n".join(parts) + "\n"


def _list_areas_in_order(rules: Iterable[Rule]) -> list[str]:
    found = {rule.area for rule in rules}
    return [area for area in AREAS if area in found] + sorted(found - set(AREAS))


def _render_rules_table(rules: Iterable[Rule]) -> str:
    rows = [
        f"| [{rule.id}]({rule.id}.md) | {rule.severity.value} | {escape_markdown(rule.title)} "
        f"| {_list_rejecting_tools(rule)} | {'yes' if rule.fix else ''} |"
        for rule in rules
    ]
    return "\n".join(
        (
            "| Rule | Severity | Problem | Rejected by | Automatic fix |",
            "|---|---|---|---|---|",
            *rows,
        )
    )


def _list_rejecting_tools(rule: Rule) -> str:
    return (
        ", ".join(dict.fromkeys(escape_markdown(each.tool) for each in rule.refused_by)) or "none"
    )


def _render_rule_metadata(rule: Rule) -> str:
    preview = (
        " This rule is in preview, so its condition may change." if rule.status == "preview" else ""
    )
    aliases = f" Also reported as {', '.join(rule.aliases)}." if rule.aliases else ""
    decides = ""
    if rule.decision:
        decision = find_decision_by_path(rule.decision)
        field = f"`{rule.decision}`"
        decides = f" Field: {f'[{field}](../decisions.md#{decision.id})' if decision else field}."
    return (
        f"**{capitalize_first(rule.severity.value)}** ({_SEVERITIES[rule.severity]}). "
        f"Area: {_get_area_title(rule.area)}. Applies to "
        f"{describe_applicable_platforms(rule)}.{decides} "
        f"Added in {rule.since}.{preview}{aliases}"
    )


def _render_remediation(rule: Rule) -> str:
    texts = [
        f"**{escape_markdown(tool)}**: {escape_markdown(text)}" if tool else escape_markdown(text)
        for tool, text in list_remediations(rule)
    ]
    return texts[0] if len(texts) == 1 else render_bullets(texts)


def _render_automatic_fix(rule: Rule) -> str:
    if not rule.fix:
        return ""
    parts = [_render_yaml_block(dict(rule.fix))]
    if rule.fix_where:
        parts += [
            "The fix changes only the list items that match:",
            _render_yaml_block(dict(rule.fix_where)),
        ]
    return "\n\n".join(parts)


def _render_rejected_by(rule: Rule) -> str:
    if not rule.refused_by:
        return "Neither AWS nor any provisioning tool rejects this configuration."
    return render_bullets(escape_markdown(describe_rejection(each)) for each in rule.refused_by)


def _render_condition(documented: RulePageContent) -> str:
    lines = condition_lines(documented.rule, _CONDITION_WIDTH)
    code = "\n".join(("```", *lines, "```"))
    fields = ", ".join(f"`{path}`" for path in documented.reads)
    return f"{code}\n\nInputs: {fields}." if fields else code


def _render_examples(examples: Sequence[Example]) -> str:
    parts: list[str] = []
    for fires, title in ((True, "Designs that trigger the rule"), (False, "Designs that pass")):
        designs = [_serialize_example(each) for each in examples if each.fires is fires]
        if designs:
            parts += [f"{title}:", _render_yaml_block(designs)]
    return "\n\n".join(parts)


def _serialize_example(example: Example) -> dict[str, Any]:
    design: dict[str, Any] = {"preset": example.preset}
    if example.before:
        design["before"] = dict(example.before)
    if example.at:
        design["at"] = example.at
    return design | {"set": dict(example.changes)} if example.changes else design


def _render_yaml_block(value: object) -> str:
    import yaml

    text = yaml.safe_dump(
        value, sort_keys=False, width=_CONDITION_WIDTH, allow_unicode=True, default_flow_style=None
    )
    return f"```yaml\n{text.rstrip()}\n```"


def _render_section(title: str, text: str) -> Iterator[str]:
    if text:
        yield f"## {title}"
        yield text


def render_bullets(items: Iterable[str]) -> str:
    return "\n".join(f"- {item}" for item in items)
