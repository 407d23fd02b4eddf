"""Plan the steps of CloudFormation and Terraform, and run some of them as a pasted block."""

from __future__ import annotations

from advisor.catalog import bundled
from advisor.formats.exporting.change_steps import get_own_files
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.history import History
from advisor.formats.steps.blocks import list_pasted_lines
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Phase, Procedure, Step
from advisor.formats.writing import export
from tests.support.tables import build_design
from tests.support.tool_models.bash import run_in_shell


def build_draft(changes):
    return ExportDraft(build_design(changes), bundled())


def plan_exports(target, *edits, retired=()):
    """Return the plan of the last export. The earlier ones also had the ``retired`` entries."""
    history = History()
    for changes in edits:
        exported = export(target, build_design(changes), bundled())
        plan = exported.plan_change(get_own_files(exported), history)
        for kind, name in retired:
            history.track(kind, name, "earlier")
        history = History(history.entries, exported.design)
    return plan


def list_titles(steps, phase=Phase.CHANGE):
    return [step.title for step in Procedure(steps).select_steps(phase) if step.title]


def format_calls(step):
    return [call.format() for call in step.calls]


def run_calls(answer, *calls, **options):
    """Run ``calls`` for the cluster "shop". See ``run_in_shell``."""
    procedure = Procedure([Step("", calls)], (), {"CLUSTER": "shop", "REGION": "eu-west-1"})
    commands = [line for line in list_pasted_lines(procedure) if isinstance(line, Command)]
    return run_in_shell(answer, commands, **options)
