"""Lay out the commands of an upgrade step."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import Final

from advisor.formats.exporting.command_blocks import format_steps
from advisor.formats.exporting.result import Command
from advisor.report.layout.screen import Screen
from advisor.upgrade.commands import Host, UpgradeCommand

_PROGRAMS: Final = (
    "aws|clusterctl|cp|eksctl|helm|k8s-advisor|kops|kubeadm|kubectl|sed|terraform|terragrunt|tofu"
)
_CALL: Final = re.compile(
    rf"(?<![^ (])(?:{_PROGRAMS})(?: [a-z][a-z0-9-]*(?![^ )])){{0,2}}(?![^ )])"
)
_EACH_NODE: Final = "one at a time. Set NODE to its name"
_HOST_HEADINGS: Final = {
    Host.WORKSTATION: "On your workstation",
    Host.MANAGEMENT_CLUSTER: "With the kubeconfig of the management cluster",
    Host.FIRST_CONTROL_PLANE_NODE: "On the first control plane node",
    Host.OTHER_CONTROL_PLANE_NODES: "On each other control plane node, one at a time",
    Host.CONTROL_PLANE_NODES: f"On each control plane node, {_EACH_NODE}",
    Host.WORKER_NODES: f"On each worker node, {_EACH_NODE}; kubectl needs an admin kubeconfig",
    Host.EACH_ETCD_INSTANCE: "On your workstation, for each etcd instance, one at a time",
    Host.EACH_WORKER: f"On your workstation, for each worker node, {_EACH_NODE}",
}


def group_by_host(commands: Sequence[UpgradeCommand]) -> list[tuple[Host, list[UpgradeCommand]]]:
    """Split commands into consecutive stages that run in the same place."""
    return [(where, list(stage)) for where, stage in groupby(commands, lambda each: each.where)]


def list_steps(commands: Sequence[UpgradeCommand]) -> Iterator[str]:
    """Yield prose and ``Command``: a block for each place and review, below its notes."""
    has_headings = any(each.where != Host.WORKSTATION for each in commands)
    for where, stage in group_by_host(commands):
        for number, block in enumerate(_split_at_reviews(stage)):
            if has_headings and not number:
                yield f"{_HOST_HEADINGS[where]}:"
            notes = list(dict.fromkeys(_format_note(each) for each in block if each.why))
            notes += [block[0].introduction] if block[0].introduction else []
            yield from notes or ["Then run:"] * bool(number)
            yield from (Command(each.line) for each in block)


def format_commands(commands: Sequence[UpgradeCommand], screen: Screen) -> list[str]:
    """Return ``list_steps`` for a terminal."""
    return format_steps(list_steps(commands), screen.wrap)


def _split_at_reviews(commands: Sequence[UpgradeCommand]) -> list[list[UpgradeCommand]]:
    blocks: list[list[UpgradeCommand]] = []
    for command in commands:
        if not blocks or blocks[-1][-1].ends_block or command.introduction:
            blocks.append([])
        blocks[-1].append(command)
    return blocks


def _format_note(command: UpgradeCommand) -> str:
    """Name the command by its last call, which follows any lookups."""
    calls = _CALL.findall(command.line) or command.line.split()[:1]
    return f"`{calls[-1]}`: {command.why}."
