"""A shell command of an upgrade step, and the place where it runs."""

from __future__ import annotations

import math
from collections.abc import Iterable
from dataclasses import dataclass, replace
from enum import StrEnum
from typing import Final

from advisor.formats.exporting.result import Command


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
    why: str = ""
    where: Host = Host.WORKSTATION
    ends_block: bool = False
    """Whether the user must check its result, such as a preview, before the next command runs."""
    introduction: str = ""
    """The prose above the block that it starts."""


CHECK_NODES: Final = UpgradeCommand(
    "kubectl get nodes", "wait until every node is Ready and runs the new version", ends_block=True
)


def convert_steps(steps: Iterable[str]) -> list[UpgradeCommand]:
    """Return the commands of a planner's steps. Prose between them starts a new block."""
    commands: list[UpgradeCommand] = []
    prose: list[str] = []
    for line in steps:
        if isinstance(line, Command):
            commands.append(UpgradeCommand(str(line), introduction=" ".join(prose)))
            prose = []
        else:
            prose.append(line)
            commands[-1:] = [replace(last, ends_block=True) for last in commands[-1:]]
    return commands


def chain_commands(*lines: str, why: str = "") -> UpgradeCommand:
    """Return one command that stops at the first failure, even if it is pasted with others."""
    return UpgradeCommand(" && ".join(lines), why)


def choose_timeout(minutes: float) -> str:
    """Return twice the estimated duration, in whole hours. PDBs and slow pods prolong a roll."""
    return f"{math.ceil(2 * minutes / 60)}h"
