"""Create, update and remove the node groups of a running eksctl cluster, in that order."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import Final

from advisor.catalog import Catalog
from advisor.formats.aws.writing.eks_updates import KUBECTL
from advisor.formats.eksctl.configured_groups import (
    ConfiguredGroup,
    get_family_name,
    strip_revision,
)
from advisor.formats.eksctl.node_group_updates import GroupUpdate, define_update_function
from advisor.formats.eksctl.running_cluster import RunningCluster
from advisor.formats.exporting.conditional_commands import run_if_present
from advisor.formats.exporting.history import NODE_GROUP, History
from advisor.formats.exporting.local_volumes import (
    WITH_VOLUMES,
    ask_around_erasing,
    select_exported_groups,
)
from advisor.formats.exporting.node_capacity import (
    Successor,
    define_capacity_functions,
    select_nodes,
    select_other_workers,
    wait_for_capacity,
)
from advisor.formats.exporting.shell import format_command
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import as_setup, as_step, name_command
from advisor.formats.steps.lines import Command

_NAME_LABEL: Final = "alpha.eksctl.io/nodegroup-name"
_TAINTS, _RENAMED = "node group taints", "renamed node group"
_SCALE_IN_NOTE: Final = (
    "Scaling in ignores PodDisruptionBudgets. If a node group has more nodes than it is scaled to, "
    "drain and terminate the extra nodes first."
)
_REQUIRE_FUNCTION: Final = r"""require_node_group() {{
  {wait}"$1" && return
  echo "Cannot confirm that node group $1 was created. If its stack was rolled back, fix the" \
    "cause in its events, remove the group with eksctl, and run these commands again." >&2
  return 1
}}"""
"""eksctl skips a group whose stack was rolled back, and exits with 0 (nodegroup_filter.go)."""
_UPDATE_GROUPS: Final = Step("Update the node groups in place", "aws eks update-nodegroup-config")


def _join_names(groups: Iterable[ConfiguredGroup]) -> str:
    return ",".join(group.name for group in groups)


class NodeGroupPlanner:
    """Compares ``groups`` with the ``history``, and records them in it."""

    def __init__(
        self,
        cluster: RunningCluster,
        groups: Sequence[ConfiguredGroup],
        history: History,
        catalog: Catalog,
        *,
        is_autoscaled: bool = True,
        with_new_zones: Collection[str] = (),
    ) -> None:
        """``with_new_zones`` names the design's node groups whose AZs have changed."""
        self._cluster, self._history, self._catalog = cluster, history, catalog
        self._groups = groups
        self._added = [g for g in groups if history.track(NODE_GROUP, g.name, g.fixed_settings)]
        self.retired = history.list_retired(NODE_GROUP)
        self._updates = {group.name: GroupUpdate(cluster, group, history) for group in groups}
        updates = self._updates.values()
        self._update_commands = as_step(
            _UPDATE_GROUPS, (command for each in updates for command in each.list_eks_updates())
        )
        if self._update_commands:
            self._update_commands.insert(0, define_update_function(cluster))
        for group in groups:
            history.track(_TAINTS, group.name, group.settings.get("taints"))
            update = self._updates[group.name]
            self._update_commands += update.list_other_updates(
                is_autoscaled=is_autoscaled,
                has_new_zones=get_family_name(group.name) in with_new_zones,
            )
        self.notes = [_SCALE_IN_NOTE] if any(each.may_scale_in for each in updates) else []

    def create_and_update(self, renamed: Mapping[str, str]) -> Iterator[str]:
        """Yield the commands that remove no group. ``remove`` creates those in ``renamed``."""
        if self._added:
            stack = ("--stack-name", self._cluster.name_node_group_stack(""))
            wait = self._cluster.format_aws("cloudformation wait stack-create-complete", *stack)
            yield as_setup(_REQUIRE_FUNCTION.format(wait=wait))
        yield from self._create([g for g in self._added if g.name not in renamed.values()])
        yield from self._update_commands

    def _create(self, groups: Sequence[ConfiguredGroup]) -> Iterator[Command]:
        title = f"Create node group{'s' * (len(groups) > 1)} {', '.join(g.name for g in groups)}"
        main = format_command("eksctl", "create", "nodegroup", "--include", _join_names(groups))
        for file, own in groupby(groups, lambda group: group.file):
            create = file.format_eksctl("create nodegroup", "--include", _join_names(own))
            yield name_command(title, main, create)
        for group in groups:
            yield name_command(title, main, format_command("require_node_group", group.name))

    def remove(
        self,
        renamed: Mapping[str, str],
        *,
        kept: Collection[str] = (),
        options: Sequence[str] = (),
        has_auto_mode: bool = False,
    ) -> Iterator[str]:
        """Yield the commands that move the pods off each retired group, and delete it.

        ``renamed`` has new names by old name. Those groups are created one at a time, which needs
        fewer addresses and less quota. ``kept`` are not deleted. ``options`` are for the deletion.
        """
        if set(self.retired).difference(kept):
            yield self._cluster.write_kubeconfig()
            yield from define_capacity_functions(KUBECTL)
        others = select_other_workers(_NAME_LABEL, self.retired)
        for retired, groups in self._pair_groups(renamed):
            yield from self._create([group for group in groups if group.name in renamed.values()])
            names = [name for name in retired if name not in kept]
            # Auto Mode may have no node until the drain leaves pods pending.
            if names and (groups or not has_auto_mode):
                old, successors = select_nodes(_NAME_LABEL, names), map(self._describe, groups)
                yield from wait_for_capacity(old, list(successors), self._catalog, others=others)
            for name in names:
                yield from self._delete(name, options)

    def _describe(self, group: ConfiguredGroup) -> Successor:
        selector, update = select_nodes(_NAME_LABEL, [group.name]), self._updates[group.name]
        return Successor(selector, group.sizes.max, group.instance_types, update.format_scale_up())

    def _delete(self, name: str, options: Sequence[str]) -> list[str]:
        """eksctl drains the group first. One that was rolled back has only its stack."""
        stack = ("--stack-name", self._cluster.name_node_group_stack(name))
        delete = run_if_present(
            self._cluster.format_aws("cloudformation describe-stacks", *stack),
            self._cluster.format_eksctl("delete nodegroup", "--name", name, "--wait", *options),
        )
        main = format_command("eksctl", "delete", "nodegroup", "--name", name)
        step = Step(f"Drain and delete node group {name}", main)
        if select_exported_groups([name], self._history.list_current(WITH_VOLUMES)):
            return ask_around_erasing(name, step, [Command(delete)])
        return as_step(step, [Command(delete)])

    def _pair_groups(
        self, renamed: Mapping[str, str]
    ) -> Iterator[tuple[list[str], list[ConfiguredGroup]]]:
        """Yield the retired groups that have the same successors, with those successors."""
        by_successors: dict[tuple[str, ...], list[str]] = {}
        for old in self.retired:
            names = [renamed[old]] if old in renamed else self._find_successors(old)
            by_successors.setdefault(tuple(names), []).append(old)
        for successors, retired in by_successors.items():
            yield retired, [group for group in self._groups if group.name in successors]

    def _find_successors(self, old: str) -> list[str]:
        """Return its next revision, or else the groups into which it was split or merged."""
        names = [group.name for group in self._groups]
        for shorten in (strip_revision, get_family_name):
            if found := [name for name in names if shorten(name) == shorten(old)]:
                return found
        return [group.name for group in self._groups if self._track_renaming(old, group)]

    def _track_renaming(self, old: str, group: ConfiguredGroup) -> bool:
        """Return whether ``group`` came when ``old`` went, and admits the same pods."""
        history, family = self._history, get_family_name(group.name)
        link = f"{get_family_name(old)} {family}"
        earlier = (get_family_name(entry.name) for entry in history.list_latest(NODE_GROUP))
        has_same_taints = history.is_as_latest(_TAINTS, old, group.settings.get("taints"))
        if (has_same_taints and family not in earlier) or history.was_exported(_RENAMED, link):
            history.track(_RENAMED, link)
            return True
        return False
