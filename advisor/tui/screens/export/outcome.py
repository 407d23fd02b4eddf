"""The status line of the Export page, and the steps that it lists after a write."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from textual.content import Content

from advisor.formats.steps.lines import Command
from advisor.text import format_count
from advisor.tui.rendering.theme import DONE, MUTED, SUCCESS, WARNING
from advisor.tui.screens.export import rows
from advisor.tui.screens.export.review import Review
from advisor.tui.screens.export.steps import find_apply_command, iter_step_rows
from advisor.tui.screens.files.export_writing import WriteOutcome
from advisor.tui.widgets.row_page import PageRow


def render_status(review: Review) -> Content:
    """Say what was written, what is left to fill in, and which command comes next."""
    outcome, reminder = review.outcome, _render_reminder(review)
    if outcome is None:
        return reminder or Content.styled("Writing deploys nothing.", MUTED)
    done = f"{DONE} Wrote {outcome.output}" if outcome.output else outcome.status
    lead = Content.assemble((done, f"bold {SUCCESS}"), ("  Nothing was deployed.", MUTED))
    command = Content()
    if text := find_apply_command(outcome.steps):
        case = "Then run" if reminder else "Next, run"
        if outcome.cases:
            case = f"For {outcome.cases[0][0]}, run"
        command = Content.assemble(f"  {case} ", (text, "bold $text-primary"))
    return rows.join_lines(lead, reminder, command)


def _render_reminder(review: Review) -> Content:
    left = sum(bool(placeholder.path) for placeholder in review.placeholders)
    when = "and write again before you deploy" if review.outcome else "before you deploy"
    text = f"✎ Fill in {format_count(left, 'placeholder')} {when}."
    return Content.styled(text if left else "", WARNING)


def find_only_command(outcome: WriteOutcome | None) -> str:
    """Return the command that applies a write, if its steps have no other."""
    if outcome is None or outcome.cases[1:]:
        return ""
    commands = [line for line in outcome.steps if isinstance(line, Command)]
    return "" if commands[1:] else find_apply_command(commands)


def list_step_rows(
    outcome: WriteOutcome | None,
    rollouts: Sequence[Sequence[str]],
    copy: Callable[[str, str], object],
) -> list[PageRow]:
    """The steps of an edit stay, because those of the next edit start from their result."""
    writes = {}
    for number, steps in enumerate(rollouts, 1):
        writes[f" of write {number}" if len(rollouts) > 1 else ""] = steps
    if outcome is not None and outcome.cases:
        writes |= {f" for {name}": steps for name, steps in outcome.cases}
    elif outcome is not None and outcome.steps not in rollouts:
        writes[" of the export" if rollouts else ""] = outcome.steps
    listed = []
    for suffix, steps in writes.items():
        listed += rows.add_heading(f"Next steps{suffix}", iter_step_rows(steps, suffix, copy))
    return listed
