"""Plan an export after an earlier one that had further resources."""

from advisor.catalog import bundled
from advisor.formats.exporting.change_steps import get_own_files
from advisor.formats.exporting.history import History
from advisor.formats.writing import export
from tests.support.tables import build_design


def plan_after(target, changes, *retired):
    """Return the plan for a design, after the same export with more kinds and names in it."""
    exported, first = export(target, build_design(changes), bundled()), History()
    exported.plan_change(get_own_files(exported), first)
    for kind, name in retired:
        first.track(kind, name, "earlier")
    return exported.plan_change(get_own_files(exported), History(first.entries))


def format_calls(steps):
    """Return the commands of ``steps``, without their checks."""
    return [call.format() for step in steps for call in step.calls]
