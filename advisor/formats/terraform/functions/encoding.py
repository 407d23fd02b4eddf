"""Encoding and hash functions."""

from __future__ import annotations

import base64
import hashlib
import json
import re
from dataclasses import replace
from typing import Any, Final
from urllib.parse import quote_plus

from advisor.formats.terraform.functions.signature import Function, anything, string
from advisor.formats.terraform.hcl.type_system import STRING, to_number, to_string
from advisor.formats.terraform.hcl.values import (
    MAX_VALUE_SIZE,
    HclValue,
    NotEvaluatedError,
    SourceRange,
    UnknownKeyEntry,
    require_size,
    unknown_from,
)

_ESCAPED_BY_GO: Final = re.compile("[<>&\u2028\u2029]")
_PLAIN_TEXT: Final = re.compile(r"[ -~]*")
_YAML_WIDTH: Final = 60
"""Terraform folds long strings at spaces, which is not reproduced."""
_YAML_KEYWORDS: Final = {
    **dict.fromkeys(("", "~", "null", "Null", "NULL")),
    **dict.fromkeys(
        ["y", "Y", "yes", "Yes", "YES", "on", "On", "ON", "true", "True", "TRUE"], True
    ),
    **dict.fromkeys(
        ["n", "N", "no", "No", "NO", "off", "Off", "OFF", "false", "False", "FALSE"], False
    ),
}
_YAML_DECIMAL: Final = re.compile(r"-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?")
_YAML_OTHER_SCALAR: Final = re.compile(
    r"[-+]?(?:0[xob]\w+|[0-9_]*\.?[0-9_]+\.?(?:[eE][-+]?[0-9]+)?|\.(?i:inf|nan))|\d{4}-\d\d?-\d.*"
)
"""Other numbers and timestamps, which YAML libraries read differently."""


def encode_json(value: HclValue) -> str:
    """Return JSON as Go writes it. An unknown part becomes a ``${...}`` string."""
    if isinstance(value.partial, UnknownKeyEntry):
        return encode_json(value.partial.value)
    entries = value.partial if isinstance(value.partial, dict) else {}
    # The conditions of an IRSA trust policy have the cluster's unknown issuer in their keys.
    if entries and all(isinstance(each.partial, UnknownKeyEntry) for each in entries.values()):
        return encode_json(HclValue(entries))
    content = value.value if value.known and not value.resource else value.placeholder
    if isinstance(content, dict):
        pairs = (f"{encode_json(key)}:{encode_json(each)}" for key, each in value.pairs())
        return "{" + ",".join(pairs) + "}"
    if isinstance(content, list):
        return "[" + ",".join(map(encode_json, content)) + "]"
    if isinstance(content, str):
        text = json.dumps(content, ensure_ascii=False)
        return _ESCAPED_BY_GO.sub(lambda match: f"\\u{ord(match[0]):04x}", text)
    return "null" if content is None else to_string(content)


def _to_unknown_text(value: HclValue, text: str) -> HclValue:
    return replace(unknown_from([value], value.spot, text), type=STRING)


def _json_encode(value: HclValue) -> HclValue | str:
    text = encode_json(value)
    return text if value.is_fully_known() else _to_unknown_text(value, text)


def _json_decode(text: str) -> Any:
    return json.loads(text, parse_int=to_number, parse_float=to_number, parse_constant=int)


def _yaml_encode(value: HclValue) -> HclValue | str:
    if not value.is_fully_known():
        return _to_unknown_text(value, encode_json(value))  # JSON is valid YAML
    lines = _write_yaml(value)
    is_plain_scalar = not isinstance(value.value, str | list | dict)
    return "\n".join(lines) + ("\n...\n" if is_plain_scalar else "\n")


def _write_yaml(value: HclValue) -> list[str]:
    content, lines = value.value, []
    if isinstance(content, list) and content:
        for each in content:
            first, *rest = _write_yaml(each)
            lines += [f"- {first}", *(f"  {line}" for line in rest)]
    elif isinstance(content, dict) and content:
        for key, each in value.pairs():
            name, inner = _write_yaml(key)[0], _write_yaml(each)
            if isinstance(each.value, list | dict) and each.value:
                indent = "  " if isinstance(each.value, dict) else ""
                lines += [f"{name}:", *(indent + line for line in inner)]
            else:
                lines.append(f"{name}: {inner[0]}")
    elif isinstance(content, str):
        if not _PLAIN_TEXT.fullmatch(content) or (" " in content and len(content) > _YAML_WIDTH):
            raise NotEvaluatedError
        lines.append(json.dumps(content))
    else:
        lines.append(encode_json(value))
    return lines


def _yaml_decode(text: str) -> Any:
    import yaml

    try:
        root = yaml.compose(text, Loader=yaml.BaseLoader)
    except yaml.YAMLError:
        raise NotEvaluatedError from None  # Terraform's parser may accept it
    visited = 0

    def build(node: yaml.Node) -> Any:
        nonlocal visited
        visited += 1  # aliases can multiply a small document
        require_size(visited)
        if isinstance(node, yaml.ScalarNode):
            return node.value if node.style else _resolve_yaml_scalar(node.value)
        if isinstance(node, yaml.SequenceNode):
            return [build(each) for each in node.value]
        entries: dict[str, Any] = {}
        for key, each in node.value:
            if key.value != "<<":
                entries[to_string(build(key))] = build(each)
            elif isinstance(each, yaml.MappingNode):
                entries |= build(each)  # Unlike in YAML, this also overrides earlier keys.
            else:
                raise NotEvaluatedError
        return entries

    if root is None or "!!" in text or len(text) > MAX_VALUE_SIZE:
        raise NotEvaluatedError
    return build(root)


def locate_in_document(name: str, text: str, value: HclValue) -> HclValue:
    """Return a decoded YAML or JSON file with the line of each part."""
    import yaml

    def locate(part: HclValue, node: yaml.Node) -> HclValue:
        content = part.value
        if isinstance(content, dict) and isinstance(node, yaml.MappingNode):
            nodes = {str(key.value): child for key, child in node.value}
            content = {key: locate(entry, nodes.get(key, node)) for key, entry in content.items()}
        elif isinstance(content, list) and isinstance(node, yaml.SequenceNode):
            content = list(map(locate, content, node.value))
        spot = SourceRange(name, node.start_mark.line + 1, node.start_mark.column + 1, 0, 0)
        return replace(part, value=content, spot=spot)

    try:
        root = yaml.compose(text, Loader=yaml.BaseLoader) if len(text) <= MAX_VALUE_SIZE else None
    except yaml.YAMLError:  # JSON that is indented with tabs
        root = None
    return locate(value, root) if root else value.move_to(SourceRange(name, 1, 1, 0, 0))


def _resolve_yaml_scalar(text: str) -> Any:
    if text in _YAML_KEYWORDS:
        return _YAML_KEYWORDS[text]
    if _YAML_DECIMAL.fullmatch(text):
        return to_number(text)
    if _YAML_OTHER_SCALAR.fullmatch(text):
        raise NotEvaluatedError
    return text


def _base64_encode(value: HclValue) -> HclValue | str:
    if not value.known:
        return value  # the known part of user data stays readable
    return base64.b64encode(string(value).encode()).decode()


def _base64_decode(text: str) -> str:
    return base64.b64decode(re.sub("[\r\n]", "", text), validate=True).decode()


def _hash(algorithm: str) -> Function:
    return Function(
        lambda text: hashlib.new(algorithm, text.encode(), usedforsecurity=False).hexdigest(),
        (string,),
    )


FUNCTIONS: Final = {
    "base64decode": Function(_base64_decode, (string,)),
    "base64encode": Function(_base64_encode, (anything,)),
    "jsondecode": Function(_json_decode, (string,)),
    "jsonencode": Function(_json_encode, (anything,)),
    "urlencode": Function(quote_plus, (string,)),
    "yamldecode": Function(_yaml_decode, (string,)),
    "yamlencode": Function(_yaml_encode, (anything,)),
    **{name: _hash(name) for name in ("md5", "sha1", "sha256", "sha512")},
}
