"""Renders a unified diff for a narrow pane, and names what it changes."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Final

from textual.content import Content

from advisor.model.text import printable
from advisor.tui.rendering.theme import ERROR, FAINT, MUTED, SUCCESS

_HUNK: Final = re.compile(r"@@ -\d+(?:,\d+)? \+(\d+)")
_STYLES: Final = {"+": f"{SUCCESS} on $added-line", "-": f"{ERROR} on $removed-line"}
_MAX_LINE_LENGTH: Final = 400


def name_input(reference: str) -> str:
    """Return a path as the user gave it, but the name of the folder for "." and ".."."""
    path = Path(reference)
    return printable(f"{path.resolve().name}/" if path.name in ("", "..") else reference, 200)


def name_changed_files(diff: str) -> str:
    """Return the name of the file that ``diff`` changes, or the number of files."""
    paths = [line for line in diff.splitlines() if line.startswith("+++ b/")]
    return printable(paths[0].rpartition("/")[2]) if len(paths) == 1 else f"{len(paths)} files"


def render_diff(diff: str, context: int = 3) -> Content:
    """Render the changes with ``context`` lines around them, and a file and line for each hunk."""
    lines, name, rendered = diff.expandtabs().splitlines(), "", []
    is_change = [
        line[:1] in _STYLES and not line.startswith(("--- a/", "+++ b/")) for line in lines
    ]
    number, is_gap = 0, True
    for position, line in enumerate(lines):
        if line.startswith(("--- a/", "+++ b/")):
            name = line[len("+++ b/") :].rpartition("/")[2]
        elif hunk := _HUNK.match(line):
            number, is_gap = int(hunk[1]), True
        else:
            is_shown = any(is_change[max(0, position - context) : position + context + 1])
            if is_shown and is_gap:
                rendered.append(Content.styled(f"{printable(name)}:{number}", f"italic {FAINT}"))
            if is_shown:
                text = "".join(c if c.isprintable() else "?" for c in line[:_MAX_LINE_LENGTH])
                rendered.append(Content.styled(text, _STYLES.get(line[:1], MUTED)))
            number, is_gap = number + (line[:1] != "-"), not is_shown
    return Content("\n").join(rendered)
