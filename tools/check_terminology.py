"""Reject phrases that the writing guide replaces with standard terms.

    python -m tools.check_terminology [PATH ...]

Without paths, checks the source, rules, data, documentation and the names of tests. A line that
must keep a phrase, such as a JSON value that scripts match on, ends with ``# stable value``.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
CHECKED = (
    "advisor",
    "rules",
    "data",
    "docs",
    "tools",
    "tests",
    *(path.name for path in ROOT.glob("*.md")),
)
SUFFIXES = {".py", ".yaml", ".json", ".md", ".html", ".tcss"}
EXEMPT_FILES = {ROOT / "docs" / "writing.md", Path(__file__).resolve()}
"""These files quote the rejected phrases."""
EXEMPT_LINE = "# stable value"

REPLACEMENTS = {
    r"ways? out": "egress",
    r"(?:a|the|no|its|their) way in": "ingress",
    r"API away": "API downtime",
    r"pods away": "workload downtime",
    r"own work": "operational overhead",
    r"self-run": "self-managed",
    r"of (?:one's|its|their|your) own": "dedicated, custom or customer-managed",
    r"machine types?": "instance type",
    r"(?<!Auto )scaling groups?": "Auto Scaling group",
    r"dearer|dearest": "more expensive",
    r"graver|gravest": "higher severity",
    r"anew": "again",
    r"judge[ds]?|judging": "check or evaluate",
    r"small letters": "lowercase",
    r"by hand": "manually",
    r"this program": "k8s-advisor",
    r"nobody|somebody": "the name of the missing component or setting",
}
_PATTERNS = {
    re.compile(rf"(?<![\w/.-])(?:{phrase})(?![\w/-])", re.IGNORECASE): term
    for phrase, term in REPLACEMENTS.items()
}
# For lowercase text: with IGNORECASE, the search cannot skip a phrase by its first letter.
_ANY_PHRASE = re.compile(rf"\b(?=[a-z])(?:{'|'.join(REPLACEMENTS).lower()})\b")
_TEST_NAME = re.compile(r"\s*(?:async )?def test_(\w+)")
_LINE_BREAK_AFTER_AUTO = re.compile(r'Auto "?\n\s*(?:# |f?")?Scaling')


def find_problems(text: str) -> Iterator[tuple[int, str]]:
    """Yield the line number and a message for each rejected phrase in ``text``."""
    lines = _LINE_BREAK_AFTER_AUTO.sub("\nAuto Scaling", text).split("\n")
    for number, line in enumerate(lines, start=1):
        if _ANY_PHRASE.search(line.lower()) and not line.endswith(EXEMPT_LINE):
            for pattern, term in _PATTERNS.items():
                if match := pattern.search(line):
                    yield number, f'replace "{match[0]}" with {term}'


def read_checked_text(file: Path) -> str:
    """Return a file's text. Of tests, whose inputs quote anything, only the names are checked."""
    text = file.read_text(encoding="utf-8")
    if ROOT / "tests" not in file.resolve().parents:
        return text
    names = (_TEST_NAME.match(line) for line in text.split("\n"))
    return "\n".join(name[1].replace("_", " ") if name else "" for name in names)


def list_files(paths: Sequence[Path]) -> Iterator[Path]:
    for path in paths:
        for file in sorted(path.rglob("*")) if path.is_dir() else [path]:
            if file.suffix in SUFFIXES and file.resolve() not in EXEMPT_FILES:
                yield file


def main(arguments: Sequence[str]) -> int:
    paths = [Path(each) for each in arguments] or [ROOT / name for name in CHECKED]
    problems = [
        f"{file}:{number}: {message}"
        for file in list_files(paths)
        for number, message in find_problems(read_checked_text(file))
    ]
    if problems:
        print(*problems, "See docs/writing.md.", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
