"""Say where the owner must make a change manually, and which other changes must wait for it."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Final

from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.errors import AdvisorError
from advisor.formats.base import FieldEdit
from advisor.formats.editing.manual_steps import (
    DEPENDENT_FIELDS,
    REPEAT,
    ZONES,
    AttemptedEdit,
    ManualStep,
    list_confirmation_steps,
)
from advisor.formats.yaml.documents import parse_documents
from advisor.formats.yaml.splice import NotMergedError
from advisor.model.changes import Changes
from advisor.model.design import Design
from advisor.model.text import printable
from advisor.model.vocabulary import Tool
from advisor.plan.network.added_subnets import list_added_zones

WAITS: Final = "it waits for a manual step"
_NO_PLACE: Final = "k8s-advisor cannot edit these resources"
_UNKNOWN_EFFECT: Final = "the effect on a running cluster is unknown"


class ManualChangeError(NotMergedError):
    """The files cannot take an edit, because the owner must make a part of it."""

    def __init__(self, manual: Collection[FieldEdit]) -> None:
        # The steps are in the message, because fix shows no hint.
        steps = (
            f"Cannot write {each.path}, because {each.obstacle}. "
            f"{describe_step(each.where, each.step)}"
            for each in manual
            if each.step
        )
        super().__init__(" ".join(steps), hint="Nothing was written.")
        self.paths = frozenset(each.path for each in manual)


def describe_step(where: str, step: str) -> str:
    """Say where and how the owner makes a change."""
    return f"Manual step{f' at {printable(where, 300)}' if where else ''}: {step}."


def locate_change(files: ClusterFiles, path: str) -> str:
    """Return the file and line of a field, or else of what is closest to it; empty if unknown."""
    assert files.imported is not None, "a design file is edited directly"
    nearby = (ZONES, "name") if path.startswith("network.") else ("name",)
    mark = next(filter(None, map(files.imported.locate_field, (path, *nearby))), None)
    return f"{mark.file or files.input.name}, {mark.spot}" if mark else ""


def describe_confirmations(files: ClusterFiles, before: Design, after: Design) -> list[str]:
    """Give the step for each answer that only confirms a guess about a VPC of other files."""
    return [
        f"The answer changes no file, because {each.obstacle}. "
        f"{describe_step(locate_change(files, each.path), each.step)}"
        for each in list_confirmation_steps(files.design, before, after)
    ]


def find_manual_edits(
    files: ClusterFiles,
    wanted: Design,
    changes: Changes,
    written: Design | None,
    field_edits: Sequence[FieldEdit] = (),
) -> dict[str, FieldEdit]:
    """Return the manual ones among ``changes`` and those that may depend on them, by path.

    ``written`` and ``field_edits`` are what an attempt to write all changes gave.
    """
    if files.imported is None or changes.keys().isdisjoint(DEPENDENT_FIELDS):
        return {}
    tool = files.imported.source
    try:
        documents = parse_documents(files.text, name="").documents if tool == Tool.KOPS else ()
    except AdvisorError:
        return {}
    attempt = AttemptedEdit(tool, documents, files.design, wanted, written)
    own = {place.path: place for place in field_edits}

    def place_step(manual: ManualStep) -> FieldEdit:
        path, where = manual.path, locate_change(files, manual.path) or files.input.name
        place = own.get(path) or FieldEdit(path, changes[path], where, _UNKNOWN_EFFECT, False)
        obstacle = manual.obstacle or place.obstacle or _NO_PLACE
        return place._replace(where=where, made=False, obstacle=obstacle, step=manual.step)

    manual = {s.path: place_step(s) for s in attempt.list_manual_steps() if s.path in changes}
    size = next((e for e in field_edits if e.path.endswith(".desired") and not e.made), None)
    if size and ZONES in changes and ZONES not in manual and list_added_zones(files.design, wanted):
        manual[ZONES] = own[ZONES]._replace(
            where=size.where,
            made=False,
            obstacle=f"the new AZ needs a node, and {size.obstacle or _NO_PLACE}",
            step=f"Give the node group {changes[size.path]} nodes. {REPEAT}",
        )
    waiting = {
        path: FieldEdit(path, new, cause.where, _UNKNOWN_EFFECT, made=False, obstacle=WAITS)
        for cause in manual.values()
        for path, new in changes.items()
        if DEPENDENT_FIELDS[cause.path].fullmatch(path)
    }
    return waiting | manual
