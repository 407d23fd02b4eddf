"""The ``.gitignore`` of an output folder, which k8s-advisor shares with the team."""

from __future__ import annotations

import codecs
import re
from collections.abc import Iterable
from typing import Final

GIT_IGNORE: Final = ".gitignore"
DEPLOYMENT_PATTERNS: Final = (
    "/admin.conf*",
    "/*.kubeconfig",
    "/*.pem",
    "/plan",
    "/plan.json",
    "/network/plan",
    ".terraform/",
    ".terraform.tfstate.lock.info",
    "*.tfstate*.backup",
)
"""What a deployment leaves behind. The state itself is absent, because it can be the only copy."""
_HEADING: Final = "# Credentials and working files. k8s-advisor adds these lines, and keeps yours."


def format_ignore_file(patterns: Iterable[str]) -> str:
    """Return the text of a new file."""
    return "".join(f"{line}\n" for line in (_HEADING, *patterns))


def build_file_pattern(name: str) -> str:
    """Return the pattern for one file, whose name is relative to the folder."""
    return "/" + re.sub(r"[][*?\\ ]", r"\\\g<0>", name).replace("\n", "?")


def add_missing_lines(existing: bytes, generated: bytes) -> bytes:
    """Return the team's file with the patterns of ``generated`` that it lacks.

    They go first. Git obeys the last matching line, so the team's exceptions still hold.
    """
    own = existing.removeprefix(codecs.BOM_UTF8)
    lines = own.splitlines()
    missing = [line for line in generated.splitlines() if line not in lines]
    if all(line.startswith(b"#") for line in missing):
        return existing
    ending = b"\r\n" if b"\r\n" in own else b"\n"
    return ending.join([*missing, b"", own])
