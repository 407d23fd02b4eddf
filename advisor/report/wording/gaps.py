"""Render what a result does not cover. Every output takes these words, so that all agree."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, Final, NamedTuple

from advisor.cost.omissions import list_gaps
from advisor.model.design import Design
from advisor.model.design_gaps import UNSET_REGION
from advisor.model.documents.damaged_entries import is_damaged_entry
from advisor.model.gaps import Gap, GapKind
from advisor.model.imported.unknown_inputs import list_unknown_fields
from advisor.model.text import printable
from advisor.report.layout.screen import Screen, Style, clip_text
from advisor.text import join_first

_MAX_SUBJECTS: Final = 5
_MIN_SUMMARY_WIDTH: Final = 120
"""A narrower terminal wraps the line about minor gaps, instead of naming fewer of them."""
_CLIP_STEP: Final = 8
_PARENT_MODULES: Final = re.compile(r"^(?:module\.[^. ]+\.)+(?=[^. ]+\.)")
_DECISIVE_FIELDS: Final = frozenset({"kubernetes.version", "placement.region"})
_LARGE_COST_KINDS: Final = (GapKind.AWS, GapKind.FILE, GapKind.NODES)
"""A cost that one of these omits can be that of the worker nodes, which is most of any total."""


class GapSummary(NamedTuple):
    """What a first screen says about gaps."""

    major: list[str]
    """A paragraph for each gap that can change the version, the Region or much of the total."""
    minor: str
    """One line that names or counts all other gaps; empty if there are none."""


def is_major_gap(gap: Gap) -> bool:
    """Return whether a gap can change the version, the Region or much of the total."""
    if gap.subject == UNSET_REGION or not _DECISIVE_FIELDS.isdisjoint(gap.fields):
        return True
    if gap.kind is GapKind.DISABLED:  # it may be the cluster that the user means
        return True
    if is_damaged_entry(gap):  # the field that it recorded may no longer follow the answers
        return True
    hides_nodes = any(path.startswith("nodes") for path in gap.fields)
    return gap.omits_cost and (hides_nodes or gap.kind in _LARGE_COST_KINDS)


def summarize_design_gaps(
    design: Design, width: int = _MIN_SUMMARY_WIDTH, unknown_values: Sequence[str] = ()
) -> GapSummary:
    """Split a design's gaps for a first screen. ``unknown_values`` count as minor ones."""
    major, minor = summarize_gaps(list_gaps(design), width, unknown_values)
    return GapSummary([*major, *_describe_workspace(design)], minor)


def summarize_gaps(
    gaps: Sequence[Gap], width: int = _MIN_SUMMARY_WIDTH, unknown_values: Sequence[str] = ()
) -> GapSummary:
    """Split any gaps for a first screen."""
    minor = [gap for gap in gaps if not is_major_gap(gap)]
    return GapSummary(
        describe_gaps(filter(is_major_gap, gaps)), _name_minor_gaps(minor, width, unknown_values)
    )


def _name_minor_gaps(gaps: Iterable[Gap], width: int, unknown_values: Sequence[str]) -> str:
    """Name as many gaps as fit on a line, those with an effect first, and count the others."""
    subjects: dict[str, list[str]] = {}
    for gap in sorted(gaps, key=lambda gap: (not gap.omits_cost, not gap.fields, not gap.remedy)):
        subjects.setdefault(gap.label, []).append(printable(gap.subject, 1_000))
    subjects["Unknown values"] = list(unknown_values)
    subjects = {label: list(dict.fromkeys(names)) for label, names in subjects.items() if names}
    width, named = max(width, _MIN_SUMMARY_WIDTH), dict.fromkeys(subjects, 1)
    while (excess := len(_join_minor_gaps(subjects, named)) - width) > 0:
        longest = max(subjects.values(), key=lambda names: len(names[0]))
        longest[0] = _shorten_subject(longest[0], min(excess, _CLIP_STEP))
    for count in range(2, _MAX_SUBJECTS + 1):
        for label in subjects:
            longer = named | {label: count}
            if len(_join_minor_gaps(subjects, longer)) <= width:
                named = longer
    return _join_minor_gaps(subjects, named)


def _shorten_subject(subject: str, columns: int) -> str:
    """Drop the parent modules of a Terraform address, or else the last ``columns`` characters."""
    relative = _PARENT_MODULES.sub("", subject)
    return relative if relative != subject else clip_text(subject, len(subject) - columns)


def _join_minor_gaps(subjects: Mapping[str, Sequence[str]], named: Mapping[str, int]) -> str:
    sentences = []
    for label, names in subjects.items():
        listed = join_first(names, named[label])
        sentences.append(f"{label}: {listed}".removesuffix(".") + ".")
    return " ".join(sentences)


def describe_gaps(gaps: Iterable[Gap]) -> list[str]:
    """Return one paragraph for each cause. Gaps with the same reason and remedy share one."""
    by_cause: dict[tuple[str, ...], list[Gap]] = {}
    for gap in dict.fromkeys(gaps):
        by_cause.setdefault((gap.kind, gap.reason, gap.remedy), []).append(gap)
    return [_merge(similar).describe() for similar in by_cause.values()]


def _merge(similar: Sequence[Gap]) -> Gap:
    if len(similar) == 1:
        return similar[0]
    return replace(similar[0], subject=join_subjects(similar), file="", line=None)


def join_subjects(gaps: Iterable[Gap]) -> str:
    """Name the first few gaps: ``module.vpc, var.nodes and 3 more``."""
    subjects = list(dict.fromkeys(printable(gap.subject, 150) for gap in gaps))
    return join_first(subjects, _MAX_SUBJECTS)


def describe_design_gaps(design: Design) -> list[str]:
    """Return the paragraphs about a design's gaps, and its workspace if that matters."""
    return [*describe_gaps(list_gaps(design)), *_describe_workspace(design)]


def describe_minor_gaps(gaps: Iterable[Gap]) -> list[str]:
    """Return the reasons and remedies of the gaps that a first screen only names."""
    return describe_gaps(gap for gap in gaps if not is_major_gap(gap))


def format_minor_gaps(design: Design, screen: Screen) -> list[str]:
    """Format the paragraphs that ``-v`` adds about a design's gaps."""
    return screen.wrap_each(describe_minor_gaps(list_gaps(design)), Style.WARNING)


def _describe_workspace(design: Design) -> list[str]:
    workspace = printable(design.origin.workspace, 200)
    return [f"Workspace: {workspace}. Select another with --workspace NAME."] if workspace else []


def describe_compared_gaps(names: Iterable[str], designs: Iterable[Design]) -> list[str]:
    """Return the gaps of several designs, each after the names of the designs that have it."""
    owners: dict[str, list[str]] = {}
    for name, design in zip(names, designs, strict=True):
        # Without their locations, the same gap of two versions of a file is listed once.
        gaps = (replace(gap, file="", line=None) for gap in list_gaps(design))
        for paragraph in describe_gaps(gaps):
            owners.setdefault(paragraph, []).append(printable(name, 200))
    return [f"{', '.join(owners[paragraph])}: {paragraph}" for paragraph in owners]


def serialize_gap(gap: Gap) -> dict[str, Any]:
    """Return the JSON form of a gap."""
    return {
        "kind": gap.kind.value,
        "subject": gap.subject,
        "reason": gap.reason,
        "remedy": gap.remedy,
        "file": gap.file or None,
        "line": gap.line,
        "fields": list(gap.fields),
        "omits_cost": gap.omits_cost,
    }


def serialize_terraform_gaps(design: Design) -> dict[str, Any]:
    """Return the JSON keys that list a Terraform configuration's gaps by name."""
    gaps = list_gaps(design)
    variables = (gap.subject for gap in gaps if gap.kind is GapKind.VARIABLE)
    return {
        "unread_modules": [gap.subject for gap in gaps if gap.kind is GapKind.MODULE],
        "unset_variables": [name.removeprefix("var.") for name in variables],
        "unknown_fields": {path: list(each) for path, each in list_unknown_fields(design).items()},
        "workspace": design.origin.workspace or None,
    }
