"""Break a one-line shell command into lines, without changing what it does."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final, NamedTuple

WIDTH: Final = 100

_OPENERS: Final = frozenset({"if", "for", "while", "until", "case", "{", "[["})
_CLOSERS: Final = frozenset({"fi", "done", "esac", "}"})
_BEFORE_BODY: Final = frozenset({"then", "else", "do", "{"})
_BEFORE_COMMAND: Final = _BEFORE_BODY | {"&&", "||", "|", "!", "if", "elif", "while", "until"}


class _Word(NamedTuple):
    text: str
    depth: int
    """The number of compound commands around it. Their own keywords are outside."""
    starts_command: bool


def split_and_list(command: str) -> list[str]:
    """Return parts that do the same as ``command`` when they are joined with ``&&`` to others."""
    words = list(_parse_words(command))
    if any(not w.depth and (w.text == "||" or w.text.endswith(";")) for w in words):
        return [f"{{ {command}; }}"]
    parts: list[list[str]] = [[]]
    for word in words:
        if word.text == "&&" and not word.depth:
            parts.append([])
        else:
            parts[-1].append(word.text)
    return [" ".join(part) for part in parts]


def lay_out_compound(command: str) -> list[str]:
    """Return a long ``if``, loop or group with each of its commands on an indented line."""
    if len(command) <= WIDTH:
        return [command]
    lines: list[str] = []
    previous = None
    for word in _parse_words(command):
        if previous is None or _starts_line(word, previous):
            if lines and not lines[-1].endswith((";;", "\\;")):
                lines[-1] = lines[-1].removesuffix(";")
            lines.append("  " * word.depth + word.text)
        else:
            lines[-1] += f" {word.text}"
        previous = word
    return lines


def wrap_command(line: str) -> list[str]:
    """Return a long command as continued lines. An option stays next to its value."""
    if len(line) <= WIDTH:
        return [line]
    indent = line[: len(line) - len(line.lstrip())]
    pieces: list[str] = []
    for word in _split_words_and_lookups(line):
        is_value = pieces and pieces[-1].startswith("-") and not {" ", "="} & set(pieces[-1])
        if word in ("&&", "||", "|") or (is_value and not word.startswith("-")):
            pieces[-1] += f" {word}"
        else:
            pieces.append(word)
    lines = [indent + pieces[0]]
    for piece in pieces[1:]:
        if len(f"{lines[-1]} {piece} \\") <= WIDTH:
            lines[-1] += f" {piece}"
        else:
            lines[-1] += " \\"
            lines.append(f"{indent}  {piece}")
    return lines


def _split_words_and_lookups(line: str) -> Iterator[str]:
    for word in _split_words(line):
        if lookup := re.fullmatch(r"(\w+=\$\()(.+)", word):
            first, *rest = _split_words(lookup[2])
            yield from (lookup[1] + first, *rest)
        else:
            yield word


def _starts_line(word: _Word, previous: _Word) -> bool:
    if not word.starts_command or word.text in ("then", "do"):
        return False
    if previous.text in ("&&", "||"):
        return word.text != "{"
    return previous.text.endswith(";") or previous.text in _BEFORE_BODY


def _parse_words(command: str) -> Iterator[_Word]:
    depth, starts_command = 0, True
    for text in _split_words(command):
        bare = text.rstrip(";")
        keyword = bare if starts_command else ""
        if keyword in _CLOSERS or bare == "]]":
            depth -= 1
        yield _Word(text, depth - (keyword in ("then", "elif", "else", "do")), starts_command)
        depth += keyword in _OPENERS
        starts_command = text != bare or text in ("&&", "||", "|") or keyword in _BEFORE_COMMAND


def _split_words(command: str) -> Iterator[str]:
    """Split at the spaces outside quotes, parentheses and substitutions."""
    closers: list[str] = []
    word, is_escaped = "", False
    for char in command:
        inside, follows_dollar = closers[-1] if closers else "", word.endswith("$")
        if is_escaped:
            is_escaped = False
        elif char == " " and not inside:
            yield from filter(None, [word])
            word = ""
            continue
        elif char == "\\" and inside != "'":
            is_escaped = True
        elif char == inside[-1:]:
            closers.pop()
        elif closer := _find_closer(char, inside, follows_dollar=follows_dollar):
            closers.append(closer)
        word += char
    yield from filter(None, [word])


def _find_closer(char: str, inside: str, *, follows_dollar: bool) -> str:
    """Return what ends the quote or substitution that ``char`` opens, if it opens one."""
    if inside.endswith("'"):
        return ""
    if follows_dollar and char in "({":
        return ")" if char == "(" else "}"
    if inside == '"':
        return ""
    return {"'": "$'" if follows_dollar else "'", '"': '"', "(": ")"}.get(char, "")
