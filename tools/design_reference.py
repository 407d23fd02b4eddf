"""Render the reference pages of the wizard questions and the design fields."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, Final

from advisor.catalog import bundled
from advisor.decisions import (
    NOT_ASKED,
    STEPS,
    Decision,
    Input,
    registry,
)
from advisor.decisions.lookup.synonyms import QUESTION_SYNONYMS
from advisor.decisions.options import describe_on_all_platforms
from advisor.decisions.wording.figures import fill_prices
from advisor.model.base import PATTERN_DESCRIPTIONS
from advisor.model.markdown import (
    escape_markdown,
)
from advisor.report.design_schema import (
    Schema,
    build_schema_with_descriptions,
    get_array_suffix,
    get_nested_section_name,
)
from advisor.rules import Rule
from advisor.rules.schema import AVAILABILITY_FACTS, BILL_FACTS, PLAN_FACTS, FieldType
from advisor.text import format_count

_PRICE_REGION: Final = "us-east-1"
_INPUTS: Final[Mapping[Input, str]] = {
    Input.CHOICE: "one of the options",
    Input.MANY: "any number of the options",
    Input.NUMBER: "a number",
    Input.TEXT: "text",
    Input.SWITCH: "yes or no",
    Input.RANGES: "a list of CIDR blocks",
    Input.LABELS: "a list of key=value labels",
    Input.TAINTS: "a list of key=value:Effect taints",
    Input.SUBNETS: "a list of subnets, each with AZ, role, ID and CIDR",
    Input.TAGS: "a list of key=value tags",
    Input.ROLES: "a list of roles, each with admin, edit or view, the ARN and any namespaces",
}
_FROM_CATALOG: Final[Mapping[str, str]] = {
    "regions": "the Regions that have prices",
    "zones": "the Availability Zones in the Region",
    "instance-types": "the instance types available in the Region",
    "kubernetes-versions": "the supported Kubernetes versions",
}
_INTRODUCTION: Final = """\
A design is a YAML file that records your decisions. Omitted fields use the defaults listed here.
k8s-advisor derives instances, subnets, cost and downtime from the design.

To get validation and completion in your editor, save the output of `k8s-advisor schema` as
`design.schema.json` next to the design. Then add this first line to the design:
`# yaml-language-server: $schema=design.schema.json`.

A field without a default is unset until you set it. A rule that needs an unset field is reported
as *not evaluated*."""
_FACTS: Final = """\
Facts are values derived from a design. Use them in rule conditions (see
[how to write a rule](rulebook.md)). If a fact cannot be determined, a rule that needs it is
reported as *not evaluated*."""


def render_decision_reference(rules: Sequence[Rule]) -> str:
    """Render all decisions by wizard step, each with links to the ``rules`` about its field."""
    decisions = registry()
    one_way = sum(1 for decision in decisions if decision.one_way)
    introduction = (
        f"The wizard and `k8s-advisor ask` present {len(decisions)} questions in {len(STEPS)} "
        f"steps. Each question sets one field in the design file. {one_way} decisions are "
        f"irreversible: some or all changes need a new cluster. Pass a question's ID, title or "
        f"other name to "
        f"[`ask --answer`](ask.md). Prices are those of {_PRICE_REGION}."
    )
    parts = [
        "<!-- Generated from advisor/decisions by `make docs`. -->",
        "# Decisions",
        introduction,
    ]
    for info in STEPS:
        own = [decision for decision in decisions if decision.step is info.step]
        parts += [f"## {info.title}", info.intro]
        for decision in own:
            parts += _render_decision(decision, _find_rules_for_decision(decision, rules))
    parts += ["## Fields without a question", *_render_fields_without_question()]
    return "\n\n".join(parts) + "\n"


def _find_rules_for_decision(decision: Decision, rules: Iterable[Rule]) -> list[str]:
    return [rule.id for rule in rules if rule.decision == decision.path]


def _render_decision(decision: Decision, rules: Sequence[str]) -> Iterator[str]:
    yield f'<a id="{decision.id}"></a>\n### {escape_markdown(decision.title)}'
    yield f"ID `{decision.id}`, field `{decision.path}`: {_describe_accepted_input(decision)}."
    if synonyms := QUESTION_SYNONYMS.get(decision.id):
        yield f"Also called: {', '.join(synonyms)}."
    yield _render_explanation(" ".join((decision.why, *decision.platform_notes.values())))
    if decision.one_way:
        yield f"**Irreversible.** {escape_markdown(decision.one_way)}"
    if decision.options:
        yield _render_options_table(decision)
    if rules:
        links = ", ".join(f"[{rule}](rules/{rule}.md)" for rule in rules)
        yield f"{'Rule' if len(rules) == 1 else 'Rules'}: {links}."
    yield f"Source: {escape_markdown(decision.source)}."


def _render_explanation(text: str) -> str:
    return escape_markdown(fill_prices(text, _PRICE_REGION, bundled()))


def _describe_accepted_input(decision: Decision) -> str:
    parts = [_INPUTS[decision.input]]
    if decision.options_from:
        parts.append(f"chosen from {_FROM_CATALOG[decision.options_from]}")
    if decision.input is Input.NUMBER:
        parts[0] = " ".join(
            filter(None, (parts[0], _format_numeric_bounds(decision), _format_unit(decision)))
        )
    if decision.optional:
        parts.append("optional")
    if decision.pool:
        parts.append("set per node group")
    if not decision.essential:
        parts.append("advanced question")
    return ", ".join(parts)


def _format_numeric_bounds(decision: Decision) -> str:
    low, high = decision.minimum, decision.maximum
    if low is not None and high is not None:
        return f"from {low:,g} to {high:,}"
    if low is not None:
        return f"of at least {low:,g}"
    return f"of at most {high:,}" if high is not None else ""


def _format_unit(decision: Decision) -> str:
    if not decision.unit:
        return ""
    return decision.unit if decision.minimum is not None else f"in {decision.unit}"


def _render_options_table(decision: Decision) -> str:
    rows = [
        f"| {escape_markdown(option.label)}{' (legacy)' if option.history else ''} "
        f"| `{format_inline_yaml(option.value)}` "
        f"| {_render_explanation(describe_on_all_platforms(decision, option))} |"
        for option in decision.options
    ]
    return "\n".join(("| Option | YAML value | Description |", "|---|---|---|", *rows))


def format_inline_yaml(value: Any) -> str:
    """Format a value as inline YAML."""
    if value is None:
        return "null"
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, list | tuple):
        return f"[{', '.join(format_inline_yaml(each) for each in value)}]"
    if isinstance(value, dict):
        return (
            f"{{{', '.join(f'{key}: {format_inline_yaml(each)}' for key, each in value.items())}}}"
        )
    return str(value)


def _render_fields_without_question() -> Iterator[str]:
    yield (
        f"The wizard does not ask about {format_count(len(NOT_ASKED), 'field')}. Set them in the "
        f"design "
        f"file; `k8s-advisor schema` describes each one."
    )
    rows = [f"| `{path}` | {escape_markdown(reason)} |" for path, reason in NOT_ASKED.items()]
    yield "\n".join(("| Field | Reason |", "|---|---|", *rows))


def render_field_reference() -> str:
    """Render all design fields by section, then the facts available to rules."""
    schema = build_schema_with_descriptions()
    parts = [
        "<!-- Generated from advisor/model by `make docs`. -->",
        "# Design file reference",
        _INTRODUCTION,
        _render_fields_table(
            row for row in _list_field_rows(schema, schema, "") if "." not in row[0]
        ),
    ]
    for name, field in schema["properties"].items():
        if inner := get_nested_section_name(schema, field):
            section = schema["$defs"][inner]
            about = escape_markdown(" ".join(section.get("description", "").split()))
            rows = _list_field_rows(schema, section, f"{name}.")
            parts += filter(None, (f"## `{name}`", about, _render_fields_table(rows)))
    parts += ["## Facts available to rules", _FACTS]
    parts += map(_render_facts_table, (PLAN_FACTS, BILL_FACTS, AVAILABILITY_FACTS))
    return "\n\n".join(parts) + "\n"


def _list_field_rows(
    schema: Schema, section: Schema, path: str
) -> Iterator[tuple[str, str, str, str]]:
    """Yield each field's path, allowed values, default and description, including nested fields."""
    for name, field in section["properties"].items():
        if inner := get_nested_section_name(schema, field):
            yield from _list_field_rows(
                schema, schema["$defs"][inner], f"{path}{name}{get_array_suffix(field)}."
            )
        else:
            meaning = escape_markdown(field.get("description", ""))
            yield (
                f"{path}{name}",
                _describe_allowed_values(schema, field),
                _format_default_value(field),
                meaning,
            )


def _describe_allowed_values(schema: Schema, field: Schema) -> str:
    """Describe the values that a field accepts."""
    match field:
        case {"$ref": str(name)}:
            return _describe_allowed_values(schema, schema["$defs"][name.rpartition("/")[2]])
        case {"anyOf": list(kinds)}:
            found = (
                _describe_allowed_values(schema, each)
                for each in kinds
                if each.get("type") != "null"
            )
            return " or ".join(dict.fromkeys(found))
        case {"enum": list(words)}:
            return ", ".join(f"`{each}`" for each in words)
        case {"const": word}:
            return f"`{word}`"
        case {"type": "boolean"}:
            return "`true`, `false`"
        case {"type": "integer" | "number"}:
            low, high = field.get("minimum"), field.get("maximum")
            bounds = (f"from {low:,}" if low else "", f"to {high:,g}" if high else "")
            return " ".join(filter(None, ("number", *bounds)))
        case {"type": "array"}:
            return f"list: {_describe_allowed_values(schema, field.get('items', {}))}"
        case {"type": "object"}:
            return "map"
        case _:
            return PATTERN_DESCRIPTIONS.get(field.get("pattern", ""), "text")


def _format_default_value(field: Schema) -> str:
    value = field.get("default")
    if value is None or value in ("", [], {}):
        return ""
    return f"`{format_inline_yaml(value)}`"


def _render_fields_table(rows: Iterator[tuple[str, str, str, str]]) -> str:
    lines = (f"| `{path}` | {' | '.join(cells)} |" for path, *cells in rows)
    return "\n".join(("| Field | Values | Default | Description |", "|---|---|---|---|", *lines))


def _render_facts_table(facts: Mapping[str, FieldType]) -> str:
    rows = (
        f"| `{path}` | {fact.kind} | {escape_markdown(fact.doc)} |"
        for path, fact in facts.items()
        if "." in path and not path.endswith("[]")
    )
    return "\n".join(("| Fact | Type | Description |", "|---|---|---|", *rows))
