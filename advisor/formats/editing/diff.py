"""Unified diffs that ``patch -p1`` accepts."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from io import StringIO
from typing import Any, Final

from advisor.formats.input_files import InputFile, Role

_CONTEXT_LINES: Final = 3
_MAX_PAIRS_OF_LINES: Final = 10_000
"""An exact comparison of a changed block takes at least quadratic time."""
_FREE_TEXT_KEY: Final = re.compile(
    r"\b(configuration_?values|configuration|user_?data|additionalUserData|fileAssets|files|hooks"
    r"|env|(pre|post|override)\w*Commands?)[\"']?\s*[:=]",
    re.IGNORECASE,
)
"""Settings that hold scripts, files or another program's configuration, and so may hold secrets."""

_Change = tuple[str, int, int, int, int]
"""A ``difflib`` opcode: the tag, then the start and end in the old and in the new lines."""


class _LineMatcher(SequenceMatcher[str]):
    """In a long file, ``difflib`` ignores frequent lines, and shows them as removed and added."""

    def __init__(self, old: list[str], new: list[str]) -> None:
        super().__init__(None, old, new)
        self._old, self._new = old, new

    def get_opcodes(self) -> list[Any]:
        """Return the changes, with each replaced block compared again, line by line."""
        changes: list[_Change] = []
        for tag, old_start, old_end, new_start, new_end in super().get_opcodes():
            old, new = self._old[old_start:old_end], self._new[new_start:new_end]
            if tag != "replace" or len(old) * len(new) > _MAX_PAIRS_OF_LINES:
                changes.append((tag, old_start, old_end, new_start, new_end))
                continue
            inner = SequenceMatcher(None, old, new, autojunk=False).get_opcodes()
            changes += (
                (kind, old_start + i1, old_start + i2, new_start + j1, new_start + j2)
                for kind, i1, i2, j1, j2 in inner
            )
        return changes


def diff_file(file: InputFile, text: str, *, hide_free_text: bool = False) -> str:
    """Diff an input file against ``text``. Variable files get no context, which may be secret."""
    context_lines = 0 if file.role is Role.VARIABLES else _CONTEXT_LINES
    return unified_diff(
        file.name, file.text, text, context_lines=context_lines, hide_free_text=hide_free_text
    )


def unified_diff(
    name: str,
    before: str,
    after: str,
    *,
    context_lines: int = _CONTEXT_LINES,
    hide_free_text: bool = False,
) -> str:
    """Diff two versions of the file ``name``.

    With ``hide_free_text``, a hunk has no context if that would show a script or an add-on's
    configuration. Use it for output that is likely to be logged.
    """
    # Unlike Python and YAML, patch ends a line only at a line feed.
    old, new = (StringIO(text, newline="\n").readlines() for text in (before, after))
    hidden = set(_find_free_text_lines(old)) if hide_free_text else set()
    lines: list[str] = []
    for hunk in _LineMatcher(old, new).get_grouped_opcodes(context_lines):
        context = (range(start, end) for tag, start, end, _, _ in hunk if tag == "equal")
        if all(map(hidden.isdisjoint, context)):
            lines += _format_hunk(hunk, old, new)
        else:
            changes = (change for change in hunk if change[0] != "equal")
            lines += (line for change in changes for line in _format_hunk([change], old, new))
    if not lines:
        return ""
    name = name.removeprefix("/")
    return "".join(
        line if line.endswith("\n") else f"{line}\n\\ No newline at end of file\n"
        for line in (f"--- a/{name}\n", f"+++ b/{name}\n", *lines)
    )


def _find_free_text_lines(lines: Sequence[str]) -> Iterator[int]:
    """Yield the index of each line that has a free-text key, or is nested below one."""
    key_indent = None
    for index, line in enumerate(lines):
        content = line.lstrip()
        indent = len(line) - len(content) + content.startswith("- ")
        if key_indent is not None and (not content or indent > key_indent):
            yield index
        elif _FREE_TEXT_KEY.search(line):
            key_indent = len(line) - len(line.lstrip("- \t"))
            yield index
        else:
            key_indent = None


def _format_hunk(hunk: Sequence[_Change], old: list[str], new: list[str]) -> Iterator[str]:
    first, last = hunk[0], hunk[-1]
    yield f"@@ -{_format_range(first[1], last[2])} +{_format_range(first[3], last[4])} @@\n"
    for tag, old_start, old_end, new_start, new_end in hunk:
        yield from (f"{' ' if tag == 'equal' else '-'}{line}" for line in old[old_start:old_end])
        if tag != "equal":
            yield from (f"+{line}" for line in new[new_start:new_end])


def _format_range(start: int, end: int) -> str:
    length = end - start
    return str(end) if length == 1 else f"{start + bool(length)},{length}"
