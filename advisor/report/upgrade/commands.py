"""Lay out the commands of an upgrade step."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby
from typing import TYPE_CHECKING

from advisor.actions.step_scripts import ScriptSource, move_steps_to_script
from advisor.formats.steps.lines import Command
from advisor.formats.steps.summary import list_notice_texts
from advisor.upgrade.commands import UpgradeCommand
from advisor.upgrade.stages import HOST_HEADINGS, Host, format_remark

if TYPE_CHECKING:
    from advisor.actions.upgrade.plan import UpgradeResult
    from advisor.store.designs import DesignStore


def group_by_host(commands: Sequence[UpgradeCommand]) -> list[tuple[Host, list[UpgradeCommand]]]:
    """Split commands into consecutive stages that run in the same place."""
    return [(where, list(stage)) for where, stage in groupby(commands, lambda each: each.where)]


def list_steps(commands: Sequence[UpgradeCommand]) -> Iterator[str]:
    """Yield prose and ``Command``: a block for each place and review, below its notes."""
    has_headings = any(each.where != Host.WORKSTATION for each in commands)
    for where, stage in group_by_host(commands):
        for number, block in enumerate(_split_at_reviews(stage)):
            if has_headings and not number:
                yield HOST_HEADINGS[where]
            notes = list(dict.fromkeys(format_remark(c.subject, c.why) for c in block if c.why))
            notes += [block[0].introduction] if block[0].introduction else []
            if notes:
                yield from notes
            elif number:
                yield "Then run:"
            yield from (Command(each.line) for each in block)


def list_shown_steps(
    result: UpgradeResult, position: int, store: DesignStore, texts: Mapping[str, str] | None = None
) -> list[str]:
    """Save any script that a step of the plan needs, and return the prose and commands to show.

    ``texts`` has the edited files, if they have further edits than those of the step.
    """
    if texts is None:
        files = result.files[position] if result.files else None
        texts = {name: files.after[name] for name in files.changed} if files else {}
    design, procedure = result.plan.design, result.build_procedure(position)
    source = ScriptSource(
        design.name, procedure, texts, reads_files=bool(result.files), design=design
    )
    blocks = list(list_steps(result.commands(position)))
    shown = move_steps_to_script(source, store, blocks)
    return blocks if shown == blocks else [*list_notice_texts(procedure), *shown]


def _split_at_reviews(commands: Sequence[UpgradeCommand]) -> list[list[UpgradeCommand]]:
    blocks: list[list[UpgradeCommand]] = []
    for command in commands:
        if not blocks or blocks[-1][-1].ends_block or command.introduction:
            blocks.append([])
        blocks[-1].append(command)
    return blocks
