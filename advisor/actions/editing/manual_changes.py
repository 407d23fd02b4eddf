"""Say where the owner must make a change manually, and which other changes must wait for it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.errors import AdvisorError
from advisor.formats.base import FieldEdit
from advisor.formats.editing.manual_steps import DEPENDENT_FIELDS, AttemptedEdit, ManualStep
from advisor.formats.yaml.documents import parse_documents
from advisor.formats.yaml.splice import NotMergedError
from advisor.model.changes import Changes
from advisor.model.design import Design
from advisor.model.text import printable
from advisor.model.vocabulary import Tool

WAITS: Final = "it waits for a manual step"
_NO_PLACE: Final = "k8s-advisor cannot edit these resources"
_UNKNOWN_EFFECT: Final = "the effect on a running cluster is unknown"


class ManualChangeError(NotMergedError):
    """The files cannot take an edit, because the owner must make a part of it."""

    @classmethod
    def from_edits(cls, manual: Sequence[FieldEdit]) -> ManualChangeError:
        """Return the error with the steps in its message, because ``fix`` shows no hint."""
        steps = (
            f"Cannot write {each.path}, because {each.obstacle}. "
            f"{describe_step(each.where, each.step)}"
            for each in manual
        )
        return cls(" ".join(steps), hint="Nothing was written.")


def describe_step(where: str, step: str) -> str:
    """Say where and how the owner makes a change."""
    return f"Manual step{f' at {printable(where, 300)}' if where else ''}: {step}."


def locate_change(files: ClusterFiles, path: str) -> str:
    """Return the file and line of a field, or else of what is closest to it; empty if unknown."""
    assert files.imported is not None, "a design file is edited directly"
    nearby = ("placement.zones", "name") if path.startswith("network.") else ("name",)
    mark = next(filter(None, map(files.imported.locate_field, (path, *nearby))), None)
    return f"{mark.file or files.input.name}, {mark.spot}" if mark else ""


def list_manual_edits(
    files: ClusterFiles,
    wanted: Design,
    changes: Changes,
    written: Design | None,
    field_edits: Sequence[FieldEdit] = (),
) -> list[FieldEdit]:
    """Return the manual ones among ``changes``, given what an attempt to write them all gave."""
    if files.imported is None or changes.keys().isdisjoint(DEPENDENT_FIELDS):
        return []
    tool = files.imported.source
    try:
        documents = parse_documents(files.text, name="").documents if tool == Tool.KOPS else ()
    except AdvisorError:
        return []
    attempt = AttemptedEdit(tool, documents, files.design, wanted, written)
    own = {place.path: place for place in field_edits}

    def place_step(manual: ManualStep) -> FieldEdit:
        path, where = manual.path, locate_change(files, manual.path) or files.input.name
        place = own.get(path) or FieldEdit(path, changes[path], where, _UNKNOWN_EFFECT, False)
        obstacle = manual.obstacle or place.obstacle or _NO_PLACE
        return place._replace(where=where, made=False, obstacle=obstacle, step=manual.step)

    return [place_step(each) for each in attempt.list_manual_steps() if each.path in changes]


def list_waiting_fields(manual: Sequence[FieldEdit], changes: Changes) -> dict[str, FieldEdit]:
    """Return the ``manual`` changes and those that may depend on them, by path."""
    return {
        path: FieldEdit(path, new, step.where, _UNKNOWN_EFFECT, made=False, obstacle=WAITS)
        for step in manual
        for path, new in changes.items()
        if path == step.path or DEPENDENT_FIELDS[step.path].fullmatch(path)
    }
