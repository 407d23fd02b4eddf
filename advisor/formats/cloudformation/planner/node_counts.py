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
from advisor.formats.aws.writing.stacks.steps import Stack
from advisor.formats.cloudformation.planner.libraries import UPDATES
from advisor.formats.cloudformation.stack_update import evaluate_resources, select_resources
from advisor.formats.exporting.cluster_steps.capacity import CAPACITY
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.calls import Call, Word, call_function, expand_variable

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
    values: Mapping[str, Word],
) -> tuple[list[Call], dict[str, Word]]:
    """Return the calls that read the sizes of ``groups``, and all overrides.

    ``values`` has the parameters that the update sets. The others may differ from their defaults.
    """
    overrides = dict(values)
    defaults = {k: get_nested(v, "Default") for k, v in (template.get("Parameters") or {}).items()}
    calls = []
    resources = json.dumps(template.get("Resources"), default=str)
    for number, group in enumerate(groups, 1):
        desired = _to_number(group.desired, defaults)
        has_own_parameter = group.parameter and resources.count(json.dumps(group.desired)) == 1
        if desired is None and not has_own_parameter:
            continue
        size = f"size_{number}"
        calls += _read_size(stack, group, desired or 0, values, into=size)
        if has_own_parameter:
            overrides[group.parameter] = expand_variable(size)
        else:
            words = group.logical_id, expand_variable(size), str(desired)
            calls.append(call_function(UPDATES, "prevent_scale_in", *words))
    return calls, overrides


def _read_size(
    stack: Stack, group: ScaledGroup, default: int, values: Mapping[str, Word], *, into: str
) -> list[Call]:
    function = "count_stack_nodes" if group.is_managed else "count_stack_instances"
    numbers = (_to_number(limit, values) for limit in (group.min, group.max))
    limits = ("" if number is None else str(number) for number in numbers)
    return [
        call_function(
            UPDATES, function, group.logical_id, str(default), *stack.selector, into="live"
        ),
        call_function(CAPACITY, "clamp_size", expand_variable("live"), *limits, into=into),
    ]


def _to_number(value: Any, parameters: Mapping[str, Any]) -> int | None:
    text = str(parameters.get(str(get_nested(value, "Ref")), value))
    return int(text) if text.isdecimal() else None
