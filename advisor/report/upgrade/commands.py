"""Lay out the commands of an upgrade step."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby
from typing import Final

from advisor.upgrade.commands import Host, UpgradeCommand

_COMMENT_COLUMN: Final = 60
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


def format_commands(commands: Sequence[UpgradeCommand]) -> list[str]:
    """Return the lines of a script, with aligned comments and a heading for each place."""
    width = min(_COMMENT_COLUMN, max((len(each.line) for each in commands if each.why), default=0))
    has_headings = any(each.where != Host.WORKSTATION for each in commands)
    lines: list[str] = []
    for where, stage in group_by_host(commands):
        if has_headings:
            lines += [""] * bool(lines) + [f"# {_HOST_HEADINGS[where]}:"]
        lines += [f"{c.line:<{width}}  # {c.why}" if c.why else c.line for c in stage]
    return lines
