"""Say what turns a cluster off, and how to check it."""

from __future__ import annotations

import json
from typing import Any

from advisor.formats.terraform.evaluation.disabled_clusters import (
    WORKSPACE,
    DisabledCluster,
    Switch,
)
from advisor.model.gaps import Gap, GapKind
from advisor.model.shell import quote_shell_word
from advisor.text import pluralize


def describe_disabled_cluster(cluster: DisabledCluster, *, is_unit: bool) -> Gap:
    """Return the gap for a cluster that is off. ``is_unit`` says that Terragrunt runs it."""
    switches = cluster.switches
    causes = [_name_switch(switch) for switch in switches] or [f"its {cluster.argument}"]
    verb = pluralize("turns", len(causes), "turn")
    steps = [_describe_step(*setting, is_unit=is_unit) for setting in switches.items()]
    return Gap(
        GapKind.DISABLED,
        cluster.address,
        f"{' and '.join(causes)} {verb} off the cluster {cluster.address}",
        f"To check it, {', and '.join(steps) or f'change its {cluster.argument}'}.",
        cluster.spot.file,
        cluster.spot.line,
    )


def _name_switch(switch: Switch) -> str:
    if switch == WORKSPACE:
        return "the workspace"
    return f"the input {switch.name}" if switch.call else f"var.{switch.name}"


def _describe_step(switch: Switch, value: Any, *, is_unit: bool) -> str:
    if switch == WORKSPACE:
        return f"add --workspace {quote_shell_word(value or 'NAME')}"
    setting = switch.name if value is None else f"{switch.name} = {json.dumps(value)}"
    if is_unit:
        return f"set {setting} in the unit's inputs"
    return f"set {setting} in {switch.call or 'terraform.tfvars or a --var-file'}"
