"""The ``.gitignore`` of an output folder, which k8s-advisor shares with the team."""

from __future__ import annotations

import codecs
import re
from collections.abc import Iterable
from itertools import pairwise
from typing import Final

GIT_IGNORE: Final = ".gitignore"
DEPLOYMENT_PATTERNS: Final = (
    "/admin.conf*",
    "/*.kubeconfig",
    "/*.pem",
    "/plan",
    "!/plan/",
    "/plan.json",
    "/network/plan",
    "!/network/plan/",
    ".terraform/",
    ".terraform.tfstate.lock.info",
    "*.tfstate*.backup",
)
"""What a deployment leaves behind. The state itself is absent, because it can be the only copy.

A saved plan is a file. A folder of that name, as from ``upgrade -o plan/``, belongs in Git.
"""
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
    ending = b"\r\n" if b"\r\n" in own else b"\n"
    lines, missing = own.splitlines(), []
    for before, line in pairwise([b"", *generated.splitlines()]):
        if line in lines:
            continue
        if line.startswith(b"!") and before in lines:
            # An exception only works after its pattern. If that is the team's, it gets none.
            ours = re.escape(_HEADING.encode()) + rb"\r?\n(?:[^\r\n]+\r?\n)*?" + re.escape(before)
            own = re.sub(ours + ending, rb"\g<0>" + line + ending, own, count=1)
        else:
            missing.append(line)
    if all(line.startswith(b"#") for line in missing):
        return existing if own.splitlines() == lines else own
    return ending.join([*missing, b"", own])
