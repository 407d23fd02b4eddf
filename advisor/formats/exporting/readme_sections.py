"""The parts of a folder's README that follow from its design and its steps."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import takewhile
from typing import Final

from advisor.catalog import bundled
from advisor.formats.exporting.folder_scripts import CHANGE_SCRIPT, get_folder_plan
from advisor.formats.exporting.result import Export
from advisor.formats.input_files import DESIGN_FILE
from advisor.formats.steps.lines import Command, Detail, Heading
from advisor.formats.steps.scripts import APPLY_SCRIPT
from advisor.formats.steps.step import Phase, Procedure
from advisor.formats.steps.summary import list_notice_texts, list_numbered_steps, summarize_steps
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in, mark_assumed

NEW_CLUSTER_HEADING: Final = Heading("New cluster needed")
CREATE_HEADING: Final = Heading("Create the cluster")
DETAILS_HEADING: Final = Heading(f"What {APPLY_SCRIPT} does")


def list_readme_lines(export: Export) -> list[str]:
    """Return the instructions below the title, with the cluster first."""
    lines = list(export.header[1:])
    plan = get_folder_plan(export)
    if DETAILS_HEADING in lines:
        position = lines.index(DETAILS_HEADING)
        lines[position : position + 1] = (
            *_describe_change(export),
            DETAILS_HEADING,
            *_describe_steps(plan.procedure),
        )
    else:
        lines += _describe_change(export)
    opening = list(takewhile(_precedes_cluster, lines))
    summary = (*_describe_cluster(export.design), export.estimate, *export.selection_notes)
    return [*opening, *summary, *lines[len(opening) :]]


def _precedes_cluster(line: str) -> bool:
    return line == NEW_CLUSTER_HEADING or not isinstance(line, Heading | Command)


def _describe_cluster(design: Design | None) -> Iterator[str]:
    from advisor.recommend.main_answers import list_main_answers  # only a folder needs this

    if design is None:
        return
    # Karpenter's instance types follow the prices, and a price refresh must not change the folder.
    for answer in list_main_answers(design, bundled()):
        yield Detail(f"{answer.title}: {answer.text}")
    version = design.kubernetes.version
    if is_stand_in(design, "kubernetes.version"):  # the files have it all the same
        version = mark_assumed(version)
    yield Detail(f"Kubernetes: {version}")


def _describe_change(export: Export) -> Iterator[str]:
    if not export.change_steps:
        return
    plan, design = get_folder_plan(export), DESIGN_FILE if export.holds_design else "the design"
    yield Heading("Change the cluster")
    yield (
        f"Edit {design} and export it to this folder again. The export prints what changes. The "
        "script also works if you skipped an earlier export. For a new Kubernetes version, follow "
        "k8s-advisor upgrade first."
    )
    if export.change_warnings:
        yield "Warning: on a cluster that runs the previous export,"
        yield from map(Detail, export.change_warnings)
    if plan.lifecycle:
        yield "This lists the pending steps and changes nothing. To run them, omit --plan."
        yield Command(f"./{APPLY_SCRIPT} --plan")
    else:
        yield from list_notice_texts(plan.procedure)
        yield from summarize_steps(plan.procedure, f"./{CHANGE_SCRIPT}")


def _describe_steps(procedure: Procedure) -> Iterator[str]:
    """Only the cluster knows which of the edits are pending, so their steps are left out."""
    yield "A creation has these steps. If you want only the configuration, use their main commands:"
    creation = procedure.select_steps(Phase.CREATION)
    yield from list_numbered_steps(creation)
    change = procedure.select_steps(Phase.CHANGE)
    yield "A change has these steps, and any others that its edits need:"
    yield from list_numbered_steps([step for step in change if not (step.once or step.deletes)])
