"""Quote the source line of a finding without disclosing a secret.

Check results end up in CI logs, and no pattern recognizes every secret. So a value is quoted only
if it is known to be harmless, and is otherwise replaced by an ellipsis.
"""

from __future__ import annotations

import re
from typing import Final

from advisor.actions.check.cluster import CheckResult
from advisor.actions.check.source_lines import find_source_line
from advisor.inputs import InputKind
from advisor.model.text import printable
from advisor.rules import Finding

_HIDDEN: Final = "..."
_MAX_LINE_LENGTH: Final = 400
_BLOCK_HEADER: Final = re.compile(r'[a-z_]+(?: +"[\w-]+"){0,2} *\{')
_SETTING: Final = re.compile(
    r"""(?P<key>(?:- +)?["']?[A-Za-z_][\w./-]*["']?(?::(?= |$)| +=(?= ))|-(?= ))\s*(?P<value>.*)"""
)
_SAYS_NOTHING: Final = re.compile(r"(?:- +)?[\"']?(?:apiVersion|AWSTemplateFormatVersion)\b")
"""The first line of a document, which is where a finding about a missing setting points."""
_COMMENT: Final = re.compile(r"\s+(?:#|//|/\*).*")
_SECRET_NAME: Final = re.compile(
    r"secret|passw|token|credential|key|cert|auth|user_?data|command|script|env\b", re.IGNORECASE
)
_NESTED_KEY: Final = re.compile(r"""(?<=[{,])\s*["']?[A-Za-z_][\w-]*["']?\s*[:=](?=\s)""")
_WORD: Final = re.compile(r"""[^\s"'\[\]{}(),]+""")
_SWITCH: Final = re.compile(r"true|false|null|required|optional|[|>][-+]?", re.IGNORECASE)
_HARMLESS: Final = re.compile(
    r"v?\d{1,5}(?:\.\d{1,3}){0,3}(?:/\d+|[KMGT]i?|m|%)?"  # a count, size, version or CIDR
    r"|[a-z]+\d[a-z\d-]*\.(?:\d*x?large|nano|micro|small|medium|metal)"
    r"|[a-z]{2}(?:-[a-z]+)+-\d[a-z]?"  # a Region or an AZ
    r"|(?:var|local|module|data|each|aws_\w+)\.[\w.-]+|!Ref"
)
_SINGLE_NAME: Final = re.compile(r"""["']?[A-Za-z][\w./:-]{0,39}["']?,?""")


def quote_source(result: CheckResult, finding: Finding) -> str:
    """Return the line that a finding points at, as far as it is safe to show."""
    if result.cluster.input.kind is not InputKind.FILE:
        return ""
    return printable(
        quote_source_line(find_source_line(result, finding), finding), _MAX_LINE_LENGTH
    )


def quote_source_line(line: str, finding: Finding) -> str:
    """Return what may be shown of ``line``; empty if it is free text or would tell nothing."""
    text = _COMMENT.sub("", line.strip()[:_MAX_LINE_LENGTH]).removeprefix("\ufeff")
    if header := _BLOCK_HEADER.match(text):
        return header[0]
    setting = _SETTING.fullmatch(text)
    if setting is None or _SAYS_NOTHING.match(text):
        return ""
    key, value = " ".join(setting["key"].split()), " ".join(setting["value"].split())
    if _is_harmless(key, value, finding):
        return f"{key} {value}".rstrip()
    return "" if key == "-" else f"{key} {_HIDDEN}"


def _is_harmless(key: str, value: str, finding: Finding) -> bool:
    words = _WORD.findall(_NESTED_KEY.sub(" ", value))
    if _SECRET_NAME.search(f"{key} {value}"):
        return all(map(_SWITCH.fullmatch, words))
    # A rule points at a setting that was understood. A file check can point at anything.
    if not finding.about_file and _SINGLE_NAME.fullmatch(value):
        return True
    reported = {word.rstrip(".:;") for word in _WORD.findall(finding.message)}
    return all(
        word in reported or _SWITCH.fullmatch(word) or _HARMLESS.fullmatch(word) for word in words
    )
