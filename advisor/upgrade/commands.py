"""Turn the stages of an upgrade step into self-contained commands, for pasting and for JSON."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from advisor.formats.steps.blocks import list_definitions, list_step_lines
from advisor.formats.steps.calls import Call
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Mode, Procedure, Prose, Step, list_calls
from advisor.upgrade.stages import Chain, Host, Remark, Stage, Variables


@dataclass(frozen=True, slots=True)
class UpgradeCommand:
    """A shell command with an optional comment."""

    line: str
    why: str = ""
    where: Host = Host.WORKSTATION
    ends_block: bool = False
    """Whether the user must check its result, such as a preview, before the next command runs."""
    introduction: str = ""
    """The prose above the block that it starts."""
    is_warning: bool = False
    """Whether the user must act on ``why``, so that a script asks before the command."""
    subject: str = field(default="", kw_only=True)
    """The program and subcommand that ``why`` is about."""


def list_commands(stage: Stage, variables: Variables) -> list[UpgradeCommand]:
    """Return the commands of a stage. Each function is defined before the first step to call it."""
    commands: list[UpgradeCommand] = []
    blank = UpgradeCommand("", where=stage.where)
    pending = replace(blank, introduction=" ".join(stage.warnings))
    for part in _list_parts(stage.steps, Procedure(variables=variables)):
        if isinstance(part, Command):
            commands.append(replace(pending, line=part))
            pending = blank
        elif isinstance(part, Remark) and part.is_review:
            commands[-1] = replace(_add_remark(commands[-1], part), ends_block=True)
        elif isinstance(part, Remark):
            pending = _add_remark(pending, part)
        else:
            commands[-1:] = [replace(last, ends_block=True) for last in commands[-1:]]
            pending = replace(pending, introduction=f"{pending.introduction} {part.text}".strip())
    return commands


def list_standalone_commands(stage: Stage, variables: Variables) -> Iterator[UpgradeCommand]:
    """Yield commands that each define what they call, for a program that runs them one by one."""
    procedure = Procedure(variables=variables)
    for step in stage.steps:
        is_whole = step.check or isinstance(step, Chain)
        parts = [step] if is_whole else [Step("", [call]) for call in step.calls]
        for each in parts:
            definitions = list_definitions(procedure, list(list_calls([each])))
            lines = [line for line in list_step_lines(each) if isinstance(line, Command)]
            yield UpgradeCommand(" && ".join((*definitions, *lines)), where=stage.where)


def _add_remark(command: UpgradeCommand, remark: Remark) -> UpgradeCommand:
    return replace(command, why=remark.why, subject=remark.subject, is_warning=remark.is_warning)


def _list_parts(steps: Sequence[Step], procedure: Procedure) -> Iterator[Command | Prose]:
    defined: set[Command] = set()
    for step in steps:
        definitions = list_definitions(procedure, list(list_calls([step])))
        for part in _format_calls(step):
            if isinstance(part, Command | Remark):
                yield from (each for each in definitions if each not in defined)
                defined.update(definitions)
            yield part
        if step.mode is Mode.UNTIL_CONFIRMED:
            yield Prose("")  # ends the block


def _format_calls(step: Step) -> list[Command | Prose]:
    if step.check:
        return [
            each if isinstance(each, Command) else Prose(each) for each in list_step_lines(step)
        ]
    return [Command(part.format()) if isinstance(part, Call) else part for part in step.parts]
