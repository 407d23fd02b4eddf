"""Lay out the commands of an upgrade step."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby
from typing import TYPE_CHECKING, Final

from advisor.actions.step_scripts import ScriptSource, move_steps_to_script
from advisor.formats.exporting.marked_lines import adapt_steps
from advisor.formats.exporting.node_replacement import REPLACE_NODES, TERMINATE_INSTANCE
from advisor.formats.exporting.step_kinds import Mode, Step
from advisor.formats.exporting.steps import UNTITLED, Note, as_step
from advisor.formats.steps.lines import Command
from advisor.upgrade.commands import Host, UpgradeCommand

if TYPE_CHECKING:
    from advisor.actions.upgrade.plan import UpgradeResult
    from advisor.store.designs import DesignStore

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
_HOST_STEPS: Final = {
    Host.FIRST_CONTROL_PLANE_NODE: Step(
        "Upgrade the first control plane node", "kubeadm upgrade apply", Mode.MANUAL
    ),
    Host.OTHER_CONTROL_PLANE_NODES: Step(
        "Upgrade the other control plane nodes", "kubeadm upgrade node", Mode.MANUAL
    ),
    Host.CONTROL_PLANE_NODES: Step(
        "Upgrade the kubelets of the control plane", "systemctl restart kubelet", Mode.MANUAL
    ),
    Host.WORKER_NODES: Step("Upgrade the worker nodes", "kubeadm upgrade node", Mode.MANUAL),
    Host.EACH_ETCD_INSTANCE: Step(
        "Replace the etcd instances", TERMINATE_INSTANCE, Mode.FOR_EACH, ("INSTANCE",)
    ),
    Host.EACH_WORKER: REPLACE_NODES,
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


def list_shown_steps(
    result: UpgradeResult, position: int, store: DesignStore, texts: Mapping[str, str] | None = None
) -> list[str]:
    """Save any script that a step of the plan needs, and return the prose and commands to show.

    ``texts`` has the edited files, if they have further edits than those of the step.
    """
    commands = result.commands(position)
    if texts is None:
        files = result.files[position] if result.files else None
        texts = {name: files.after[name] for name in files.changed} if files else {}
    lines = list(list_script_lines(commands))
    design = result.plan.design
    source = ScriptSource(
        design.name, adapt_steps(lines), texts, reads_files=bool(result.files), design=design
    )
    return move_steps_to_script(source, store, list(list_steps(commands)))


def list_script_lines(commands: Sequence[UpgradeCommand]) -> Iterator[str]:
    """Yield prose and ``Command`` for a script, which runs on the workstation."""
    yield from dict.fromkeys(Note(_format_note(each)) for each in commands if each.is_warning)
    for where, stage in group_by_host(commands):
        if step := _HOST_STEPS.get(where):
            yield from as_step(step, list_steps(stage))
            continue
        if where == Host.MANAGEMENT_CLUSTER:
            yield "The management cluster must be the current kubectl context."
        for command in stage:
            yield from _explain_command(command)


def _explain_command(command: UpgradeCommand) -> Iterator[str]:
    """A note comes first, unless it says what to look for in the command's output."""
    line = command.line if isinstance(command.line, Command) else Command(command.line)
    step = line.step or UNTITLED
    if command.introduction:
        yield command.introduction
    is_review = command.ends_block and step.mode is not Mode.UNTIL_CONFIRMED
    if command.why and not is_review:
        note = _format_note(command)
        yield from as_step(step, [note if command.is_warning else Note(note)])
    yield line
    if command.why and is_review:
        yield f"Check the output of {_format_note(command)}"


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
