"""Keep a stack update from resetting the size of an autoscaled group.

CloudFormation sends the template's desired size along with other changes of a group, and EKS then
terminates the surplus nodes (EKS API Reference, NodegroupScalingConfig). A replacement starts at
that size too. EKS requires the value at creation, so the update passes the current one.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from typing import Any, Final, NamedTuple

from advisor.formats.aws.resource_types import AUTO_SCALING_GROUP, NODEGROUP
from advisor.formats.aws.writing.change_sets import Stack, select_resources
from advisor.formats.cloudformation.stack_update import evaluate_resources
from advisor.formats.exporting.live_counts import format_clamp, format_count_lookup
from advisor.formats.exporting.shell import format_command, quote_shell_word
from advisor.formats.exporting.steps import as_setup, name_command
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.lines import Command

VERSION_PROPERTIES: Final = ("Version", "ReleaseVersion", "LaunchTemplate")
"""These go to UpdateNodegroupVersion, which takes no size."""


class ScaledGroup(NamedTuple):
    """A managed node group or an Auto Scaling group, with its sizes as the template has them."""

    logical_id: str
    is_managed: bool
    min: Any
    desired: Any
    max: Any
    settings: Mapping[str, Any]
    """The properties that are sent together with the desired size."""

    @property
    def parameter(self) -> str:
        """The parameter that holds the desired size; empty if there is none."""
        return str(get_nested(self.desired, "Ref") or "")


def list_scaled_groups(template: Mapping[str, Any]) -> dict[str, ScaledGroup]:
    """Return the groups that set a desired size and can have another, by logical ID."""
    groups = {}
    for name, resource in select_resources(template, NODEGROUP, AUTO_SCALING_GROUP).items():
        properties, is_managed = resource.get("Properties"), resource["Type"] == NODEGROUP
        sizes = get_nested(properties, "ScalingConfig") if is_managed else properties
        keys = ("MinSize", "DesiredSize" if is_managed else "DesiredCapacity", "MaxSize")
        low, desired, high = (get_nested(sizes, key) for key in keys)
        if properties and desired is not None and low != high:
            settings = {k: v for k, v in properties.items() if k not in VERSION_PROPERTIES}
            groups[name] = ScaledGroup(name, is_managed, low, desired, high, settings)
    return groups


def list_reset_groups(before: Mapping[str, Any], after: Mapping[str, Any]) -> list[ScaledGroup]:
    """Return the groups that an edit would reset, although it does not change their count."""
    old, new = (
        list_scaled_groups({"Resources": evaluate_resources(dict(each))})
        for each in (before, after)
    )
    return [
        group
        for name, group in list_scaled_groups(after).items()
        if name in old and name in new and _is_reset(old[name], new[name])
    ]


def _is_reset(old: ScaledGroup, new: ScaledGroup) -> bool:
    was, low, now, high = (
        _to_number(each, {}) for each in (old.desired, new.min, new.desired, new.max)
    )
    if was is not None and min(max(was, low or 0), was if high is None else high) != now:
        return False
    # Any update can give the launch template of an Auto Scaling group the latest AMI.
    return not new.is_managed or old.settings != new.settings


def keep_live_counts(
    stack: Stack,
    template: Mapping[str, Any],
    groups: Iterable[ScaledGroup],
    values: Mapping[str, str],
) -> tuple[list[Command], dict[str, str]]:
    """Return the commands that read the sizes of ``groups``, and all overrides as shell words.

    ``values`` has the parameters that the update sets. The others may differ from their defaults.
    """
    overrides = {name: quote_shell_word(value) for name, value in values.items()}
    defaults = {k: get_nested(v, "Default") for k, v in (template.get("Parameters") or {}).items()}
    functions: dict[str, Command] = {}
    commands = []
    resources = json.dumps(template.get("Resources"), default=str)
    for number, group in enumerate(groups, 1):
        desired = _to_number(group.desired, defaults)
        has_own_parameter = group.parameter and resources.count(json.dumps(group.desired)) == 1
        if desired is None and not has_own_parameter:
            continue
        function = "count_nodes" if group.is_managed else "count_instances"
        functions[function] = _define_count_function(function, stack, is_managed=group.is_managed)
        commands.append(f"live=$({format_command(function, group.logical_id, str(desired or 0))})")
        size = format_clamp("live", _to_number(group.min, values), _to_number(group.max, values))
        if has_own_parameter:
            commands.append(f"size_{number}={size}")
            overrides[group.parameter] = f'"$size_{number}"'
        else:
            commands.append(_format_guard(group, size, desired or 0))
    reads = (name_command("Read the current node counts", "", each) for each in commands)
    return [*functions.values(), *reads], overrides


def _format_guard(group: ScaledGroup, size: str, desired: int) -> str:
    problem = (
        f"The update would scale in {group.logical_id}. Run this again with SIZES_UPDATED=yes "
        "once you have set its desired size to"
    )
    return (
        f'if [ {size} -gt {desired} ] && [ "${{SIZES_UPDATED-}}" != yes ]; '
        f'then echo {quote_shell_word(problem)} "$live" >&2; false; fi'
    )


def _define_count_function(name: str, stack: Stack, *, is_managed: bool) -> Command:
    """Define ``NAME LOGICAL_ID SIZE``. It prints SIZE for a group that the stack lacks."""
    if is_managed:  # its physical ID is CLUSTER/NAME
        lookup = format_count_lookup('"${id#*/}"', stack.options, cluster='"${id%/*}"')
    else:
        lookup = format_count_lookup('"$id"', stack.options)
    return as_setup(rf"""{name}() {{
  id=$({stack.run("list-stack-resources", "--output text")} \
    --query "StackResourceSummaries[?LogicalResourceId=='$1'].PhysicalResourceId") || return
  [ -z "$id" ] && echo "$2" && return
  {lookup}
}}""")


def _to_number(value: Any, parameters: Mapping[str, Any]) -> int | None:
    text = str(parameters.get(str(get_nested(value, "Ref")), value))
    return int(text) if text.isdecimal() else None
