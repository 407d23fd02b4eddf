"""A shell command of an upgrade step, and the place where it runs."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from enum import StrEnum
from typing import Final

from advisor.formats.exporting.step_kinds import Mode, Step
from advisor.formats.exporting.steps import as_step, name_command
from advisor.formats.steps.lines import Command


class Host(StrEnum):
    """Where a command runs. Commands for several nodes are repeated for one node at a time."""

    WORKSTATION = "workstation"
    MANAGEMENT_CLUSTER = "management-cluster"
    FIRST_CONTROL_PLANE_NODE = "first-control-plane-node"
    OTHER_CONTROL_PLANE_NODES = "other-control-plane-nodes"
    CONTROL_PLANE_NODES = "control-plane-nodes"
    WORKER_NODES = "worker-nodes"
    EACH_ETCD_INSTANCE = "workstation-for-each-etcd-instance"
    EACH_WORKER = "workstation-for-each-worker-node"


@dataclass(frozen=True, slots=True)
class UpgradeCommand:
    """A shell command with an optional comment."""

    line: str
    """As a ``Command``, it can name its step in a script."""
    why: str = ""
    where: Host = Host.WORKSTATION
    ends_block: bool = False
    """Whether the user must check its result, such as a preview, before the next command runs."""
    introduction: str = ""
    """The prose above the block that it starts."""
    is_warning: bool = False
    """Whether the user must act on ``why``, so that a script asks before the command."""


_CHECK_NODES: Final = Step("Check the nodes", "kubectl get nodes", Mode.UNTIL_CONFIRMED)
CHECK_NODES: Final = UpgradeCommand(
    as_step(_CHECK_NODES, [Command(_CHECK_NODES.command)])[0],
    "wait until every node is Ready and runs the new version",
    ends_block=True,
)


def assign_step(step: Step, commands: Iterable[UpgradeCommand]) -> Iterator[UpgradeCommand]:
    """Yield ``commands`` as parts of ``step``, apart from those that already have a step."""
    for command in commands:
        line = command.line if isinstance(command.line, Command) else Command(command.line)
        yield replace(command, line=as_step(step, [line])[0])


def convert_steps(steps: Iterable[str]) -> list[UpgradeCommand]:
    """Return the commands of a planner's steps. Prose between them starts a new block."""
    commands: list[UpgradeCommand] = []
    prose: list[str] = []
    for line in steps:
        if isinstance(line, Command):
            commands.append(UpgradeCommand(line, introduction=" ".join(prose)))
            prose = []
        else:
            prose.append(line)
            commands[-1:] = [replace(last, ends_block=True) for last in commands[-1:]]
    return commands


def chain_commands(title: str, main: str, *lines: str, why: str = "") -> UpgradeCommand:
    """Return one command that stops at the first failure, even if it is pasted with others."""
    return UpgradeCommand(name_command(title, main, " && ".join(lines)), why)


def choose_timeout(minutes: float) -> str:
    """Return twice the estimated duration, in whole hours. PDBs and slow pods prolong a roll."""
    return f"{math.ceil(2 * minutes / 60)}h"
