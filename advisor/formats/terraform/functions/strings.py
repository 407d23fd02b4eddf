"""String functions, including ``format`` and regular expressions."""

from __future__ import annotations

import posixpath
import re
import unicodedata
from collections.abc import Iterator
from itertools import count
from typing import Any, Final

from advisor.formats.terraform.functions.encoding import encode_json
from advisor.formats.terraform.functions.signature import (
    STRING_LIST,
    Function,
    anything,
    boolean,
    integer,
    known,
    number,
    of_type,
    string,
)
from advisor.formats.terraform.hcl.type_system import collection_of
from advisor.formats.terraform.hcl.values import (
    CHARACTERS_PER_ELEMENT,
    EvaluationError,
    HclValue,
    NotEvaluatedError,
    require_size,
    unknown_from,
)

_VERB: Final = re.compile(
    r"%(?P<flags>[-+#0 ]*)(?P<width>\d*)(?:\.(?P<precision>\d*))?"
    r"(?:\[(?P<index>\d+)\])?(?P<verb>.?)"
)
_PATTERN_TOKEN: Final = re.compile(r"\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|\(\?<|.", re.DOTALL)
_NOT_PORTABLE: Final = re.compile(
    r"\[\[|\[:|\\[pPQCZ0-9]|\(\?(?:[=!#]|<[=!]|[a-zA-Z-]*[mU])|\{,|[*+?]\+"
)
"""Syntax that Go and Python read differently."""
_REPEATED_GROUP: Final = re.compile(r"[*+|}][^()]*\)+[*+{]")
_MAX_BACKTRACKING: Final = 10**8


def _require_length(characters: int) -> None:
    require_size(characters // CHARACTERS_PER_ELEMENT)


def list_characters(text: str) -> str:
    """Return ``text`` if each code point is one character, as Terraform counts them."""
    if "\r\n" in text or (not text.isascii() and any(map(_joins_neighbor, text))):
        raise NotEvaluatedError
    return text


def _joins_neighbor(character: str) -> bool:
    return unicodedata.category(character) in ("Mn", "Mc", "Me", "Cf", "Sk", "So")


def _substring(text: str, offset: int, length: int) -> str:
    rest = list_characters(text)[offset:]
    if offset < 0 and not length:
        raise NotEvaluatedError  # Terraform ignores the length in this case
    return rest if length < 0 else rest[:length]


def _change_case(text: str, changed: str) -> str:
    if len(changed) != len(text):
        raise NotEvaluatedError  # Go maps one character at a time
    return changed


def _title(text: str) -> str:
    return _change_case(text, re.sub(r"(?<!\w)\w", lambda match: match[0].upper(), text))


def _split(separator: str, text: str) -> list[str]:
    require_size(text.count(separator))
    return text.split(separator) if separator else list(text)


def _join(separator: str, *lists: HclValue) -> HclValue | str:
    elements: list[HclValue] = [element for each in lists for element in each.value]
    if len(elements) == 1 and not elements[0].known:
        return elements[0]  # join("", aws_vpc.this[*].id) is the ID
    _require_length(len(separator) * len(elements))
    if separator == "\n" and not all(each.known for each in elements):
        # The known lines of user data stay readable.
        lines = (string(each) if each.known else each.placeholder for each in elements)
        return unknown_from(elements, partial=separator.join(lines))
    return separator.join(map(string, elements))


def _indent(spaces: int, text: str) -> str:
    if spaces < 0:
        raise EvaluationError("indent needs a positive number")
    _require_length(spaces * (text.count("\n") + 1))
    return text.replace("\n", "\n" + " " * spaces)


def _basename(path: str) -> str:
    return posixpath.basename(path.rstrip("/")) or ("/" if path else ".")


def _dirname(path: str) -> str:
    return re.sub("^//", "/", posixpath.normpath(posixpath.dirname(path)))


# format


def _format(template: str, *values: HclValue) -> HclValue | str:
    position = highest = 0

    def substitute(match: re.Match[str]) -> str:
        nonlocal position, highest
        if match[0] == "%%":
            return "%"
        position = int(match["index"] or position + 1)
        highest = max(highest, position)
        if not 0 < position <= len(values):
            raise EvaluationError("format has too few arguments")
        value = values[position - 1]
        _require_length(value.size * CHARACTERS_PER_ELEMENT * template.count("%"))
        return _format_value(match, value) if value.is_fully_known() else value.placeholder

    text = _VERB.sub(substitute, template)
    if highest < len(values):
        raise EvaluationError("format has too many arguments")
    is_known = all(each.is_fully_known() for each in values)
    return text if is_known else unknown_from(values, partial=text)


def _format_value(match: re.Match[str], value: HclValue) -> str:
    flags, width, precision, verb = match.group("flags", "width", "precision", "verb")
    _require_length(int(width or 0) + int(precision or 0))
    if verb in ("d", "x", "X", "o") and precision is None and "#" not in flags:
        return f"%{flags}{width}{verb}" % integer(value)
    if verb == "f" and precision != "":
        digits = int(precision or 6)
        scaled = abs(number(value)) * 10 ** min(digits, 20)
        if scaled > 10**12 or abs(scaled % 1 - 0.5) < 0.001:
            raise NotEvaluatedError  # a float may round the other way
        return str(f"%{flags}{width}.{digits}f" % number(value))
    if precision is not None or set(flags) - {"-"} or verb not in ("s", "v", "q", "t"):
        raise NotEvaluatedError
    if verb == "t":
        return str(boolean(value)).lower()
    if verb == "q":
        text = encode_json(HclValue(string(value)))
    elif verb == "s" or isinstance(value.value, str):
        text = string(value)
    else:
        text = encode_json(value)
        if re.fullmatch(r"-?(?:\d{7,}.*|0\.0000.*)", text):
            raise NotEvaluatedError  # Go switches to an exponent
    return f"%{flags}{width}s" % (list_characters(text) if width else text)


def _format_list(template: str, *values: HclValue) -> list[HclValue | str]:
    lengths = {len(each.value) for each in values if isinstance(each.value, list)}
    if len(lengths) > 1:
        raise EvaluationError("formatlist needs lists of equal length")
    rows = range(lengths.pop() if lengths else 1)
    _require_length(len(rows) * (len(template) + 1))
    return [
        _format(template, *(e.value[i] if isinstance(e.value, list) else e for e in values))
        for i in rows
    ]


# Regular expressions


def _compile(pattern: str, text: str) -> re.Pattern[str]:
    """Translate a Go pattern. Python backtracks, so patterns that could take long are unknown."""
    wildcards = len(re.findall(r"(?<!\\)[*+]", pattern))
    loose = len(re.findall(r"(?:(?<!\\)\.|\\[SWD])[*+]", pattern))
    if (
        _NOT_PORTABLE.search(pattern)
        or (_REPEATED_GROUP.search(pattern) and len(text) > 20)
        or len(text) ** (max(loose, wildcards // 2) + 1) > _MAX_BACKTRACKING
    ):
        raise NotEvaluatedError
    spelling = {"$": r"\Z", r"\z": r"\Z", "(?<": "(?P<"}
    translated = _PATTERN_TOKEN.sub(lambda match: spelling.get(match[0], match[0]), pattern)
    try:
        return re.compile(translated, re.ASCII)
    except (re.error, OverflowError):
        raise NotEvaluatedError from None


def _find_matches(pattern: str, text: str) -> Iterator[re.Match[str]]:
    """Yield matches as Go does, which skips an empty match right after another match."""
    compiled, position, previous_end = _compile(pattern, text), 0, -1
    while position <= len(text) and (match := compiled.search(text, position)):
        if match[0] or match.start() != previous_end:
            yield match
        previous_end = match.end()
        position = match.end() + (not match[0])


def _list_captures(match: re.Match[str]) -> Any:
    named, unnamed = match.groupdict(), match.groups()
    if named and len(named) != len(unnamed):
        raise EvaluationError("a pattern must not mix named and unnamed groups")
    return named or list(unnamed) or match[0]


def _regex(pattern: str, text: str) -> Any:
    match = next(_find_matches(pattern, text), None)
    if match is None:
        raise EvaluationError("the pattern does not match")
    return _list_captures(match)


def _regex_all(pattern: str, text: str) -> Any:
    matches = [_list_captures(match) for match in _find_matches(pattern, text)]
    if not matches and not _compile(pattern, text).groups:
        return HclValue([], type=STRING_LIST)  # concat and conditionals convert to this type
    return matches


def _replace(text: str, old: str, new: str) -> str:
    if len(old) < 2 or not (old.startswith("/") and old.endswith("/")):
        _require_length(text.count(old) * len(new))
        return text.replace(old, new)
    pieces, end, length = [], 0, 0
    for match in _find_matches(old[1:-1], text):
        pieces += [text[end : match.start()], _expand_replacement(new, match)]
        end, length = match.end(), length + len(pieces[-1])
        _require_length(length)
    return "".join(pieces) + text[end:]


def _expand_replacement(replacement: str, match: re.Match[str]) -> str:
    """Substitute ``$1`` and ``${name}``. Go substitutes nothing for an undefined group."""
    groups = {str(i): each for i, each in zip(count(), (match[0], *match.groups()))}
    groups |= {**match.groupdict(), "$": "$"}
    return re.sub(
        r"\$(?:\{(\w+)\}|(\w+|\$))",
        lambda name: groups.get(name[1] or name[2]) or "",
        replacement,
    )


_strings: Final = of_type(STRING_LIST)

FUNCTIONS: Final = {
    "basename": Function(_basename, (string,)),
    "chomp": Function(lambda text: text.rstrip("\r\n"), (string,)),
    "dirname": Function(_dirname, (string,)),
    "endswith": Function(str.endswith, (string, string)),
    "format": Function(_format, (string,), anything),
    "formatlist": Function(_format_list, (string,), known, STRING_LIST),
    "indent": Function(_indent, (integer, string)),
    "join": Function(_join, (string, _strings), _strings),
    "lower": Function(lambda text: _change_case(text, text.lower()), (string,)),
    "regex": Function(_regex, (string, string)),
    "regexall": Function(_regex_all, (string, string), returns=collection_of("list")),
    "replace": Function(_replace, (string, string, string)),
    "split": Function(_split, (string, string), returns=STRING_LIST),
    "startswith": Function(str.startswith, (string, string)),
    "strcontains": Function(str.__contains__, (string, string)),
    "strrev": Function(lambda text: list_characters(text)[::-1], (string,)),
    "substr": Function(_substring, (string, integer, integer)),
    "title": Function(_title, (string,)),
    "trim": Function(str.strip, (string, string)),
    "trimprefix": Function(str.removeprefix, (string, string)),
    "trimspace": Function(str.strip, (string,)),
    "trimsuffix": Function(str.removesuffix, (string, string)),
    "upper": Function(lambda text: _change_case(text, text.upper()), (string,)),
}
