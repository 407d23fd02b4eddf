"""The commands that change an eksctl node group without replacing its nodes.

eksctl applies only the sizes. The others repeat the API calls with which it creates a group
(0.215: pkg/cfn/builder/managed_nodegroup.go, pkg/cfn/manager/nodegroup.go, pkg/eks/nodegroup.go).
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any, Final

from advisor.formats.aws.writing.pools import EKS_TAINT_EFFECTS
from advisor.formats.eksctl.configured_groups import ConfiguredGroup, Sizes, format_scalar
from advisor.formats.eksctl.running_cluster import RunningCluster
from advisor.formats.exporting.history import NODE_GROUP, History
from advisor.formats.exporting.node_capacity import NEEDED_NODES
from advisor.formats.exporting.shell import format_command
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import as_setup, as_step
from advisor.formats.reader_context import get_nested_list, list_nested_mappings
from advisor.formats.steps.lines import Command

SIZES: Final = "node group sizes"
_NEW_COUNT: Final = "new node count"
_EFFECTS: Final = {str(effect): name for effect, name in EKS_TAINT_EFFECTS.items()}
_NODE_TEMPLATE: Final = "k8s.io/cluster-autoscaler/node-template"
_GROUP_OPTION: Final = '--auto-scaling-group-name "$asg"'
_UPDATE_FUNCTION: Final = r"""update_node_group() {{
  update=$({update} \
    --nodegroup-name "$@" --query update.id --output text) || return
  while state=$({describe} \
    --nodegroup-name "$1" --update-id "$update" --query update.status --output text); do
    echo "Update $update of node group $1: $state"
    [ "$state" = InProgress ] || break
    sleep 10
  done
  [ "$state" = Successful ]
}}"""
"""A waiter on the group's status would return before an update starts, and after it fails."""


def define_update_function(cluster: RunningCluster) -> Command:
    """Return the shell function that ``GroupUpdate.list_eks_updates`` calls."""
    update = cluster.format_eks("update-nodegroup-config")
    describe = cluster.format_aws("eks describe-update", "--name", cluster.name)
    return as_setup(_UPDATE_FUNCTION.format(update=update, describe=describe))


class GroupUpdate:
    """Records the settings of one group, and lists the commands for those that have changed."""

    def __init__(self, cluster: RunningCluster, group: ConfiguredGroup, history: History) -> None:
        self._cluster, self._group, self._history = cluster, group, history
        # Such a group is created with its settings.
        self._is_new = history.is_known and not history.was_exported(NODE_GROUP, group.name)
        self.may_scale_in = False

    def _track(self, kind: str, items: Mapping[str, Any]) -> tuple[dict[str, Any], list[str]]:
        """Return the changed items, and the keys of the removed ones."""
        name, history = self._group.name, self._history
        changed = {
            key: value
            for key, value in items.items()
            if history.track(kind, json.dumps([name, key]), value, is_initial=self._is_new)
        }
        retired = map(json.loads, history.list_retired(kind))
        return changed, [key for group, key in retired if group == name]

    def list_eks_updates(self) -> Iterator[Command]:
        """Yield the UpdateNodegroupConfig calls of a managed group."""
        group = self._group
        if not group.is_managed:
            return
        taints = {f"{each['key']}:{each['effect']}": each for each in self._list_taints()}
        new_labels, old_labels = self._track("node label", group.read_mapping("labels"))
        new_taints, old_taints = self._track("node taint", taints)
        settings = {
            "--update-config": group.settings.get("updateConfig") or {"maxUnavailable": 1},
            "--node-repair-config": group.settings.get("nodeRepairConfig") or {"enabled": False},
        }
        options, _ = self._track("node group setting", settings)
        if new_labels:
            options["--labels"] = {"addOrUpdateLabels": new_labels}
        if new_taints:
            options["--taints"] = {"addOrUpdateTaints": list(new_taints.values())}
        # The nodes keep a taint throughout, unless its key gets another effect.
        kept_keys = {each["key"] for each in taints.values()}
        first = [taint for taint in old_taints if taint.rpartition(":")[0] in kept_keys]
        yield from map(self._remove_taint, first)
        yield from (self._format_update(option, value) for option, value in options.items())
        yield from (self._remove_taint(taint) for taint in old_taints if taint not in first)
        yield from map(self._remove_label, old_labels)

    def _list_taints(self) -> Iterator[dict[str, str]]:
        for taint in list_nested_mappings(self._group.settings, "taints"):
            key, value, effect = (format_scalar(taint.get(k)) for k in ("key", "value", "effect"))
            yield {"key": key, "value": value, "effect": _EFFECTS.get(effect, effect)}

    def _format_update(self, option: str, value: Any) -> Command:
        words = (self._group.name, option, json.dumps(value, default=str))
        return Command(format_command("update_node_group", *words))

    def _describe(self, *options: str, query: str = "") -> str:
        name = ("--nodegroup-name", self._group.name)
        return self._cluster.format_eks("describe-nodegroup", *name, *options, query=query)

    def _remove_label(self, key: str) -> Command:
        lookup = self._describe(query=f"type(nodegroup.labels.{json.dumps(key)})")
        remove = self._format_update("--labels", {"removeLabels": [key]})
        return Command(f'found=$({lookup}) && if [ "$found" != null ]; then {remove}; fi')

    def _remove_taint(self, taint: str) -> Command:
        """The record has no values, so the taint is sent back as EKS reports it."""
        key, _, effect = taint.rpartition(":")
        condition = f"key==`{json.dumps(key)}` && effect==`{json.dumps(effect)}`"
        query = f"nodegroup.taints[?{condition}] | [0].{{removeTaints: [@]}}"
        lookup = self._describe("--query", query, "--output", "json")
        remove = format_command("update_node_group", self._group.name, "--taints")
        return Command(f'found=$({lookup}) && if [ "$found" != null ]; then {remove} "$found"; fi')

    def list_other_updates(self, *, is_autoscaled: bool, has_new_zones: bool = False) -> list[str]:
        """Return the commands for the Auto Scaling group, the sizes and the AMI release."""
        commands = [*self._update_processes(), *self._update_tags()]
        if commands:
            commands.insert(0, self._look_up_scaling_group())
        resize = self._resize(is_autoscaled=is_autoscaled, has_new_zones=has_new_zones)
        return [
            *as_step(Step("Update the Auto Scaling groups", "aws autoscaling"), commands),
            *as_step(Step("Resize the node groups", "eksctl scale nodegroup"), resize),
            *as_step(Step("Update the AMI", "eksctl upgrade nodegroup"), self._update_release()),
        ]

    def _update_processes(self) -> Iterator[Command]:
        wanted = map(str, get_nested_list(self._group.settings, "asgSuspendProcesses"))
        suspended, resumed = self._track("suspended process", dict.fromkeys(wanted))
        for verb, names in (("suspend", list(suspended)), ("resume", resumed)):
            if names:
                call = (f"autoscaling {verb}-processes", "--scaling-processes", *names)
                yield Command(f"{self._cluster.format_aws(*call)} {_GROUP_OPTION}")

    def _update_tags(self) -> Iterator[Command]:
        """Cluster Autoscaler finds a group by its tags, and reads them to scale it from zero."""
        group = self._group
        propagates = bool(group.settings.get("propagateASGTags"))
        tags = group.read_mapping("tags") if propagates or not group.is_managed else {}
        if propagates:
            labels = group.read_mapping("labels")
            node = {f"{_NODE_TEMPLATE}/label/{key}": value for key, value in labels.items()}
            node |= {f"{_NODE_TEMPLATE}/taint/{t['key']}": t["value"] for t in self._list_taints()}
            # eksctl writes a managed group's tags last. Those of a self-managed one are stack tags.
            tags = node | tags if group.is_managed else tags | node
        changed, removed = self._track("Auto Scaling group tag", tags)
        for key, value in changed.items():
            fields = f"Value={_quote_shorthand(value)},PropagateAtLaunch={not group.is_managed}"
            yield self._format_tag_call("create-or-update-tags", key, fields)
        yield from (self._format_tag_call("delete-tags", key) for key in removed)

    def _format_tag_call(self, operation: str, key: str, *fields: str) -> Command:
        tag = ",".join((f"Key={_quote_shorthand(key)}", *fields, "ResourceType=auto-scaling-group"))
        call = self._cluster.format_aws(f"autoscaling {operation}", "--tags", tag)
        return Command(f'{call},ResourceId="$asg"')

    def _update_release(self) -> Iterator[Command]:
        release = self._group.settings.get("releaseVersion")
        changed, _ = self._track("AMI release", {str(release): None} if release else {})
        if changed:
            options = ("--name", self._group.name, "--release-version", str(release))
            yield self._cluster.format_eksctl("upgrade nodegroup", *options)

    def _resize(self, *, is_autoscaled: bool, has_new_zones: bool) -> Iterator[Command]:
        """Keep the live node count within the new bounds, unless the user has changed the count."""
        sizes = self._group.sizes
        changed, retired = self._track(SIZES, {_format_sizes(sizes): None})
        if not changed:
            return
        earlier = list(map(_parse_sizes, retired))
        if is_autoscaled:
            sets_count = not has_new_zones and self._track_new_count()
        else:
            sets_count = any(old.desired != sizes.desired for old in earlier)
        self.may_scale_in = sets_count or not earlier or any(o.max > sizes.max for o in earlier)
        scale = self._format_scaling("--nodes-min", str(sizes.min), "--nodes-max", str(sizes.max))
        if sets_count or sizes.min == sizes.max:
            yield Command(f"{scale} {sizes.desired}")
            return
        clamped = f"count < {sizes.min} ? {sizes.min} : count > {sizes.max} ? {sizes.max} : count"
        yield Command(f'{self._look_up_count()} && {scale} "$(({clamped}))"')

    def _track_new_count(self) -> bool:
        """Return whether the latest edit of the config set the count, beyond following a bound.

        A count from an earlier edit is not set again, because the autoscaler has moved it since.
        """
        group, history = self._group, self._history
        latest = (json.loads(entry.name) for entry in history.list_latest(SIZES))
        counts = [_parse_sizes(sizes).desired for name, sizes in latest if name == group.name]
        is_new = any(group.sizes.clamp(count) != group.sizes.desired for count in counts)
        if is_new or history.is_as_latest(_NEW_COUNT, group.name, group.file.config):
            history.track(_NEW_COUNT, group.name, group.file.config)
            return True
        return False

    def format_scale_up(self) -> str:
        """Return the command for ``Successor.scale_up``. A group of a fixed size needs none."""
        if self._group.sizes.min == self._group.sizes.max:
            return ""
        scale = f"{self._format_scaling()} {NEEDED_NODES}"
        return f'{self._look_up_count()} && if [ "$count" -lt {NEEDED_NODES} ]; then {scale}; fi'

    def _format_scaling(self, *bounds: str) -> str:
        """EKS rejects an update while another runs. The caller appends the count."""
        wait = ("--wait",) if self._group.is_managed else ()
        options = ("--name", self._group.name, *wait, *bounds, "--nodes")
        return self._cluster.format_eksctl("scale nodegroup", *options)

    def _look_up_count(self) -> str:
        """Cluster Autoscaler sets the count on the Auto Scaling group, and EKS follows later."""
        lookup = self._cluster.format_aws(
            "autoscaling describe-auto-scaling-groups", query="AutoScalingGroups[0].DesiredCapacity"
        )
        count = f'count=$({lookup} --auto-scaling-group-names "$asg")'
        return f"{self._look_up_scaling_group()} && {count}"

    def _look_up_scaling_group(self) -> Command:
        if self._group.is_managed:
            lookup = self._describe(query="nodegroup.resources.autoScalingGroups[0].name")
        else:
            lookup = self._cluster.format_aws(
                "cloudformation describe-stack-resource",
                *("--stack-name", self._cluster.name_node_group_stack(self._group.name)),
                *("--logical-resource-id", "NodeGroup"),
                query="StackResourceDetail.PhysicalResourceId",
            )
        return Command(f"asg=$({lookup})")


def _quote_shorthand(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)


def _format_sizes(sizes: Sizes) -> str:
    return " ".join(map(str, sizes))


def _parse_sizes(text: str) -> Sizes:
    return Sizes(*map(int, text.split()))
