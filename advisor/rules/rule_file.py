"""Parses, validates and compiles rule files, reporting each problem with its file and key.

``build_rule_json_schema`` describes the same format as a JSON Schema for editors. ``rules lint``
covers the checks that a schema cannot express.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from enum import StrEnum
from pathlib import Path
from typing import Any, TypeVar

from advisor.errors import DocumentError, RuleError, did_you_mean
from advisor.model.parse import ParsedDocument, parse_yaml
from advisor.resources import find_bundled_directory
from advisor.rules import message
from advisor.rules.environment import CompiledExpression, RuleEnvironment
from advisor.rules.fix_compilation import compile_fix
from advisor.rules.packs import (
    MAX_EXPRESSIONS,
    CompiledRule,
    CompiledRuleBundle,
    FindingCode,
    RuleFileProblem,
    RulePack,
    list_rule_files,
)
from advisor.rules.rule import (
    ANY,
    BROKEN_RULE,
    Example,
    Platform,
    Question,
    Refusal,
    Rule,
    Severity,
    Source,
    Status,
)
from advisor.rules.schema import find_field_type

ID = re.compile(r"[A-Z][A-Z0-9]{0,11}-\d{3}")
WORD = re.compile(r"[a-z][a-z0-9-]{0,30}")
DATE = re.compile(r"\d{4}-\d{2}(-\d{2})?")
URL = re.compile(r"https?://[^\s<>()\"]+")
MAX_TEXT = 4_000
MAX_TITLE = 80
MAX_ITEMS = 50
REMEDY_KEYS = frozenset(
    {ANY, "kops", "eks", "capa", "eksctl", "cloudformation", "terraform", "kubeadm", "karpenter",
     "eks-module", "managed-node-group", "existing-subnets", "kops-existing-subnets"}
)  # fmt: skip
APPLIES_TO = (ANY, *Platform)
REQUIRED = ("id", "title", "severity", "area", "applies_to", "since", "when", "message", "why",
             "remedy", "sources", "examples")  # fmt: skip
OPTIONAL = ("refused_by", "status", "fix", "fix_where", "decision", "incident", "question",
            "aliases", "blocks_startup")  # fmt: skip

E = TypeVar("E", bound=StrEnum)


def parse_rule(document: object, file: str) -> tuple[Rule, tuple[Example, ...]]:
    """Parse a rule from a YAML document. Raises ``RuleError`` naming the invalid key."""
    keys = _parse_mapping(document, "the rule file")
    _validate_rule_keys(keys)
    rule_id = _parse_string(keys["id"], "id")
    if not ID.fullmatch(rule_id):
        raise RuleError(f"id: invalid rule ID {rule_id!r}; expected an ID such as ETCD-001")
    area = _parse_string(keys["area"], "area")
    if not WORD.fullmatch(area):
        raise RuleError(f"area: {area!r} must be a single lowercase word")
    rule = Rule(
        id=rule_id,
        title=_parse_single_line(keys["title"], "title"),
        severity=_parse_enum(keys["severity"], "severity", Severity),
        area=area,
        applies_to=_parse_applies_to(keys["applies_to"]),
        refused_by=tuple(
            _parse_list(keys.get("refused_by", []), "refused_by", _parse_refused_by_entry)
        ),
        status=_parse_enum(keys.get("status", "stable"), "status", Status),
        since=_parse_string(keys["since"], "since"),
        when=_parse_string(keys["when"], "when"),
        message=_parse_string(keys["message"], "message"),
        why=_parse_string(keys["why"], "why"),
        remedy=_parse_remedy(keys["remedy"]),
        fix=_parse_field_overrides(keys.get("fix", {}), "fix"),
        decision=_parse_string(keys.get("decision", ""), "decision", empty=True),
        sources=tuple(_parse_list(keys["sources"], "sources", _parse_source)),
        incident=_parse_string(keys.get("incident", ""), "incident", empty=True),
        question=_parse_question(keys["question"]) if "question" in keys else None,
        file=file,
        fix_where=_parse_fix_conditions(keys.get("fix_where", {}), "fix_where"),
        aliases=tuple(_parse_list(keys.get("aliases", []), "aliases", _parse_alias)),
        blocks_startup=_parse_boolean(keys.get("blocks_startup", False), "blocks_startup"),
    )
    if rule.blocks_startup and rule.severity is Severity.ADVICE:
        raise RuleError("blocks_startup: the severity must be error or warning")
    if not rule.sources:
        raise RuleError("sources: at least one source is required")
    return rule, _parse_examples(keys["examples"])


def _validate_rule_keys(keys: Mapping[str, Any]) -> None:
    known = (*REQUIRED, *OPTIONAL)
    for key in keys:
        if key not in known:
            raise RuleError(
                f"unknown key {key!r}",
                hint=did_you_mean(key, known, otherwise=f"Valid keys: {', '.join(known)}."),
            )
    missing = [key for key in REQUIRED if key not in keys]
    if missing:
        raise RuleError(f"the rule is missing required keys: {', '.join(missing)}")


def _parse_boolean(value: object, place: str) -> bool:
    if not isinstance(value, bool):
        raise RuleError(f"{place}: expected true or false")
    return value


def _parse_alias(value: object, place: str) -> str:
    alias = _parse_string(value, place)
    if not ID.fullmatch(alias):
        raise RuleError(f"{place}: invalid check ID {alias!r}; expected an ID such as EKSCTL-152")
    return alias


def _parse_applies_to(value: object) -> tuple[str, ...]:
    names = _parse_list(value, "applies_to", _parse_string)
    for name in names:
        if name not in APPLIES_TO:
            raise RuleError(
                f"applies_to: invalid value {name!r}; expected one of {', '.join(APPLIES_TO)}"
            )
    if not names:
        raise RuleError("applies_to: list at least one platform, or 'any'")
    return tuple(names)


def _parse_refused_by_entry(value: object, place: str) -> Refusal:
    keys = _parse_mapping(value, place, known=("tool", "from", "note"))
    if "tool" not in keys:
        raise RuleError(f"{place}: the key 'tool' is required")
    return Refusal(
        _parse_string(keys["tool"], f"{place}.tool"),
        _parse_string(keys.get("from", ""), f"{place}.from", empty=True),
        _parse_string(keys.get("note", ""), f"{place}.note", empty=True),
    )


def _parse_question(value: object) -> Question:
    keys = _parse_mapping(value, "question", known=("ask", "when"))
    if not {"ask", "when"} <= keys.keys():
        raise RuleError(
            "question: the keys 'ask' (the question) and 'when' (the answer that triggers the "
            "rule) are required"
        )
    words = " ".join(_parse_string(keys["ask"], "question.ask").split())
    return Question(words, _parse_field_overrides(keys["when"], "question.when"))


def _parse_source(value: object, place: str) -> Source:
    keys = _parse_mapping(value, place, known=("ref", "seen", "url"))
    if not {"ref", "seen"} <= keys.keys():
        raise RuleError(f"{place}: the keys 'ref' and 'seen' are required")
    seen = str(keys["seen"])
    if not DATE.fullmatch(seen):
        raise RuleError(f"{place}.seen: invalid date {seen!r}; expected YYYY-MM or YYYY-MM-DD")
    ref = _parse_string(keys["ref"], f"{place}.ref")
    url = _parse_string(
        keys.get("url", ref if URL.fullmatch(ref) else ""), f"{place}.url", empty=True
    )
    if url and not URL.fullmatch(url):
        raise RuleError(f"{place}.url: {url!r} is not an http(s) URL")
    return Source(ref, seen, url)


def _parse_remedy(value: object) -> Mapping[str, str]:
    if isinstance(value, str):
        return {ANY: _parse_string(value, "remedy")}
    remedies = _parse_mapping(value, "remedy")
    for key in remedies:
        if key not in REMEDY_KEYS:
            raise RuleError(
                f"remedy: unknown key {key!r}; expected one of {', '.join(sorted(REMEDY_KEYS))}"
            )
    if not remedies:
        raise RuleError("remedy: at least one remedy is required")
    return {key: _parse_string(text, f"remedy.{key}") for key, text in remedies.items()}


def _parse_examples(value: object) -> tuple[Example, ...]:
    keys = _parse_mapping(value, "examples", known=("fires", "quiet"))
    examples: list[Example] = []
    for name in ("fires", "quiet"):
        found = _parse_list(keys.get(name, []), f"examples.{name}", _parse_example)
        if not found:
            raise RuleError(f"examples.{name}: at least one example is required to test the rule")
        examples += [replace(example, fires=name == "fires") for example in found]
    return tuple(examples)


def _parse_example(value: object, place: str) -> Example:
    keys = _parse_mapping(value, place, known=("preset", "set", "before", "at"))
    if "preset" not in keys:
        raise RuleError(f"{place}: the key 'preset' is required")
    return Example(
        _parse_string(keys["preset"], f"{place}.preset"),
        _parse_field_overrides(keys.get("set", {}), f"{place}.set"),
        fires=True,
        before=_parse_field_overrides(keys.get("before", {}), f"{place}.before"),
        at=_parse_iso_date(keys["at"], f"{place}.at") if "at" in keys else "",
    )


def _parse_iso_date(value: object, place: str) -> str:
    text = _parse_string(value, place)
    try:
        return date.fromisoformat(text).isoformat()
    except ValueError:
        raise RuleError(f"{place}: invalid date {text!r}; expected YYYY-MM-DD") from None


def _parse_field_overrides(value: object, place: str) -> Mapping[str, Any]:
    changes = _parse_mapping(value, place)
    for path, each in changes.items():
        _validate_plain_value(each, f"{place}.{path}", depth=0)
    return changes


def _parse_fix_conditions(value: object, place: str) -> Mapping[str, str]:
    conditions = _parse_mapping(value, place)
    return {path: _parse_string(each, f"{place}.{path}") for path, each in conditions.items()}


def _validate_plain_value(value: object, place: str, depth: int) -> None:
    if depth > 6:
        raise RuleError(f"{place}: nested too deeply")
    if isinstance(value, Mapping):
        for key, each in _parse_mapping(value, place).items():
            _validate_plain_value(each, f"{place}.{key}", depth + 1)
    elif isinstance(value, list):
        for position, each in enumerate(value):
            _validate_plain_value(each, f"{place}[{position}]", depth + 1)
    elif value is not None and not isinstance(value, bool | int | float | str):
        raise RuleError(f"{place}: unsupported value {value!r}; put it in quotes")


def _parse_mapping(value: object, place: str, known: Sequence[str] = ()) -> Mapping[str, Any]:
    if not isinstance(value, Mapping) or not all(isinstance(key, str) for key in value):
        raise RuleError(f"{place}: expected a mapping, found {_truncated_repr(value)}")
    strangers = [key for key in value if known and key not in known]
    if strangers:
        raise RuleError(
            f"{place}: unknown key {strangers[0]!r}; expected one of {', '.join(known)}"
        )
    if len(value) > MAX_ITEMS:
        raise RuleError(f"{place}: at most {MAX_ITEMS} entries are allowed")
    return value


T = TypeVar("T")


def _parse_list(value: object, place: str, parse: Callable[[object, str], T]) -> list[T]:
    if not isinstance(value, list):
        raise RuleError(f"{place}: expected a list, found {_truncated_repr(value)}")
    if len(value) > MAX_ITEMS:
        raise RuleError(f"{place}: at most {MAX_ITEMS} entries are allowed")
    return [parse(each, f"{place}[{position}]") for position, each in enumerate(value)]


def _parse_string(value: object, place: str, *, empty: bool = False) -> str:
    if not isinstance(value, str):
        raise RuleError(
            f"{place}: expected a string, found {_truncated_repr(value)}",
            hint="Put the value in quotes.",
        )
    text = value.strip()
    if not text and not empty:
        raise RuleError(f"{place}: must not be empty")
    if len(text) > MAX_TEXT:
        raise RuleError(f"{place}: must be at most {MAX_TEXT:,} characters")
    return text


def _parse_single_line(value: object, place: str) -> str:
    text = _parse_string(value, place)
    if "\n" in text or len(text) > MAX_TITLE:
        raise RuleError(f"{place}: must be one line of at most {MAX_TITLE} characters")
    return text


def _parse_enum(value: object, place: str, choices: type[E]) -> E:
    try:
        return choices(str(value))
    except ValueError:
        words = [str(each) for each in choices]
        raise RuleError(
            f"{place}: invalid value {value!r}; expected one of {', '.join(words)}"
        ) from None


def _truncated_repr(value: object) -> str:
    text = repr(value)
    return text if len(text) <= 60 else f"{text[:57]}..."


MAX_FILE_BYTES = 64 * 1024

_FIRST_WORD = re.compile(r"[a-z_]+")
_POSITION = re.compile(r"\[[^\]]*\]")


def compile_rules(pack: RulePack, environment: RuleEnvironment) -> CompiledRuleBundle:
    """Compile every rule file in ``pack``. An invalid file becomes a ``RuleFileProblem``."""
    compiled: dict[str, CompiledRule] = {}
    problems: list[RuleFileProblem] = []
    try:
        files = list_rule_files(pack)
    except RuleError as error:
        return CompiledRuleBundle((), (RuleFileProblem(str(pack.path), error.message, error.hint),))
    characters = 0
    is_limited = pack.path != find_bundled_directory("rules")  # those ship compiled
    for path, name in files:
        try:
            rule, _ = read_rule(path, name, pack)
            characters += len(rule.when) + len(rule.message)
            if is_limited and characters > MAX_EXPRESSIONS:
                return CompiledRuleBundle((), (_build_pack_too_large_problem(pack),))
            if rule.id in compiled:
                raise RuleError(
                    f"{name}: rule ID {rule.id} is already used by {compiled[rule.id].rule.file}"
                )
            compiled[rule.id] = _compile_with_error_location(rule, path, environment)
        except RuleError as error:
            problems.append(RuleFileProblem(name, error.message, error.hint))
    rules = tuple(compiled[each] for each in sorted(compiled))
    return CompiledRuleBundle(rules, tuple(problems))


def _build_pack_too_large_problem(pack: RulePack) -> RuleFileProblem:
    text = (
        f"{pack.path}: conditions and messages exceed the limit of {MAX_EXPRESSIONS:,} characters "
        f"per pack"
    )
    return RuleFileProblem(str(pack.path), text, "Split the pack into smaller packs.")


def _compile_with_error_location(
    rule: Rule, path: Path, environment: RuleEnvironment
) -> CompiledRule:
    try:
        return compile_rule(rule, environment)
    except RuleError as error:
        raise _add_error_location(error, _read_yaml_file(path, rule.file)) from None


def read_rule(
    path: Path, name: str, pack: RulePack | None = None
) -> tuple[Rule, tuple[Example, ...]]:
    """Read a rule and its examples from a file, validating but not compiling them."""
    parsed = _read_yaml_file(path, name)
    try:
        rule, examples = parse_rule(parsed.tree, name)
        if not path.stem.startswith(f"{rule.id}-"):
            raise RuleError(f"id: the file for {rule.id} must be named {rule.id}-<problem>.yaml")
        if rule.id == BROKEN_RULE:
            raise RuleError(f"id: {BROKEN_RULE} is reserved for reporting invalid rules")
    except RuleError as error:
        raise _add_error_location(error, parsed) from None
    if pack and pack.name:
        if rule.aliases:  # a pack must not hide or rename the bundled checks
            problem = RuleError("aliases: only bundled rules can have aliases")
            raise _add_error_location(problem, parsed)
        rule = replace(rule, id=pack.qualify_rule_id(rule.id), pack=pack.name)
    return rule, examples


def _read_yaml_file(path: Path, name: str) -> ParsedDocument:
    try:
        with path.open("rb") as file:
            data = file.read(MAX_FILE_BYTES + 1)
    except OSError as error:
        raise RuleError(f"{name}: cannot read the file: {error.strerror}") from error
    if len(data) > MAX_FILE_BYTES:
        raise RuleError(f"{name}: the file exceeds the limit of {MAX_FILE_BYTES // 1024} KiB")
    try:
        return parse_yaml(data, name=name)
    except DocumentError as error:
        raise RuleError(error.message, hint=error.hint) from error


def _add_error_location(error: RuleError, parsed: ParsedDocument) -> RuleError:
    """Add the file name and line to ``error``, whose message must start with the invalid key."""
    key = _FIRST_WORD.match(error.message)
    line = parsed.where([key[0]]).line if key else 1
    return RuleError(f"{parsed.name}, line {line}: {error.message}", hint=error.hint)


def compile_rule(rule: Rule, environment: RuleEnvironment) -> CompiledRule:
    """Type-check the condition, message and fix, and infer ``decision`` if it is not set."""
    condition = _compile_expression_for_key("when", environment, rule.when, condition=True)
    texts, expressions = message.parse_template(rule.message)
    shown = [
        _compile_expression_for_key("message", environment, expression)
        for expression in expressions
    ]
    values = [each.code for each in shown]
    finding_code = FindingCode(texts, expressions, values, compile_fix(rule, environment))
    decision = rule.decision or _infer_decision_field(rule, condition.reads)
    if decision:
        _check_design_field_exists(environment, decision, "decision")
    if rule.question:
        for path in rule.question.when:
            _check_design_field_exists(environment, path, "question.when")
    return CompiledRule(
        rule=replace(rule, decision=decision),
        reads=condition.reads,
        condition=condition.code,
        finding_code=finding_code.encode(),
    )


def _compile_expression_for_key(
    key: str, environment: RuleEnvironment, source: str, *, condition: bool = False
) -> CompiledExpression:
    try:
        return environment.compile(source, condition=condition)
    except RuleError as error:
        raise RuleError(f"{key}: {error.message}", hint=error.hint) from error


def _infer_decision_field(rule: Rule, reads: Sequence[str]) -> str:
    """Return the first field that the fix changes, or the last design field in the condition.

    By convention, a condition starts with guards such as the environment and ends with the field
    that causes the finding.
    """
    if rule.fix:
        return _POSITION.sub("[]", next(iter(rule.fix)))
    fields = [path.removeprefix("design.") for path in reads if path.startswith("design.")]
    return fields[-1].removesuffix("[]") if fields else ""


def _check_design_field_exists(environment: RuleEnvironment, path: str, key: str) -> None:
    generic = f"design.{_POSITION.sub('[]', path)}"
    if find_field_type(environment.schema, generic) is None:
        raise RuleError(f"{key}: unknown design field {path!r}")


_PLAIN = ["string", "number", "boolean", "array", "object", "null"]


def build_rule_json_schema() -> dict[str, Any]:
    """Return the JSON Schema (draft 2020-12) for rule files."""
    text = {"type": "string", "minLength": 1, "maxLength": MAX_TEXT}
    return {
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "title": "k8s-advisor rule",
        "type": "object",
        "additionalProperties": False,
        "required": list(REQUIRED),
        "properties": {
            "id": {"type": "string", "pattern": f"^{ID.pattern}$"},
            "title": {"type": "string", "minLength": 1, "maxLength": MAX_TITLE},
            "severity": {"enum": [each.value for each in Severity]},
            "blocks_startup": {
                "type": "boolean",
                "description": "The cluster cannot be created or started, or nodes do not join.",
            },
            "area": {"type": "string", "pattern": f"^{WORD.pattern}$"},
            "applies_to": _array_schema({"enum": [str(each) for each in APPLIES_TO]}, least=1),
            "refused_by": _array_schema(_refused_by_schema()),
            "status": {"enum": [each.value for each in Status]},
            "since": text,
            "when": text
            | {"description": "CEL condition. The rule reports a finding when it is true."},
            "message": text
            | {"description": "Finding message. Each {placeholder} is a CEL expression."},
            "why": text,
            "remedy": {"anyOf": [text, _remedy_schema(text)]},
            "fix": _field_overrides_schema(
                "Maps field paths to new values. [] selects every list element, and {= CEL} "
                "computes a value."
            ),
            "fix_where": {"type": "object", "additionalProperties": text},
            "decision": {"type": "string"},
            "sources": _array_schema(_source_schema(), least=1),
            "incident": {"type": "string"},
            "aliases": _array_schema({"type": "string", "pattern": f"^{ID.pattern}$"}),
            "question": _strict_object_schema(
                {
                    "ask": text,
                    "when": _field_overrides_schema("The field values that trigger the rule."),
                },
                "ask",
                "when",
            ),
            "examples": _examples_schema(),
        },
    }


def _array_schema(item: dict[str, Any], least: int = 0) -> dict[str, Any]:
    return {"type": "array", "items": item, "minItems": least, "maxItems": MAX_ITEMS}


def _strict_object_schema(properties: dict[str, Any], *required: str) -> dict[str, Any]:
    return {
        "type": "object",
        "properties": properties,
        "required": list(required),
        "additionalProperties": False,
    }


def _refused_by_schema() -> dict[str, Any]:
    text = {"type": "string"}
    return _strict_object_schema({"tool": text, "from": text, "note": text}, "tool")


def _source_schema() -> dict[str, Any]:
    seen = {"type": "string", "pattern": f"^{DATE.pattern}$"}
    url = {"type": "string", "pattern": f"^{URL.pattern}$"}
    ref = {"type": "string", "minLength": 1}
    return _strict_object_schema({"ref": ref, "url": url, "seen": seen}, "ref", "seen")


def _remedy_schema(text: dict[str, Any]) -> dict[str, Any]:
    keys = dict.fromkeys(sorted(REMEDY_KEYS), text)
    return {"type": "object", "properties": keys, "additionalProperties": False, "minProperties": 1}


def _field_overrides_schema(description: str) -> dict[str, Any]:
    return {
        "type": "object",
        "description": description,
        "additionalProperties": {"type": _PLAIN},
        "maxProperties": MAX_ITEMS,
    }


def _examples_schema() -> dict[str, Any]:
    example = _strict_object_schema(
        {
            "preset": {"type": "string"},
            "set": _field_overrides_schema("Fields to override in the preset."),
            "before": _field_overrides_schema(
                "For change rules: fields to override in the previous design."
            ),
            "at": {
                "type": "string",
                "format": "date",
                "description": "Evaluation date, for rules that depend on support dates.",
            },
        },
        "preset",
    )
    listed = _array_schema(example, least=1)
    return _strict_object_schema({"fires": listed, "quiet": listed}, "fires", "quiet")
