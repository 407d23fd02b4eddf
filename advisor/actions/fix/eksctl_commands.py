"""List the commands that apply an edited eksctl config, which no single eksctl command does.

Cluster settings are passed as flags. With the file, eksctl would also revert every endpoint or log
type that was changed outside it (eksctl 0.230: pkg/ctl/utils).
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from advisor.actions.editing.verified_edit import VerifiedEdit
from advisor.changes import LossKind
from advisor.formats.editing.rollout import Rollout
from advisor.formats.exporting.shell import format_command, quote_shell_word
from advisor.formats.import_result import ImportResult
from advisor.formats.importing.placeholders import find_placeholders, iter_scalars
from advisor.formats.reader_context import get_nested, list_nested_mappings, slugify_name
from advisor.formats.yaml.documents import parse_documents
from advisor.model import paths
from advisor.model.text import printable
from advisor.model.vocabulary import Tool
from advisor.upgrade.commands import create_node_group_command, node_group_replacement_commands

_SIZE_FLAGS: Final = {
    "minSize": "--nodes-min",
    "desiredCapacity": "--nodes",
    "maxSize": "--nodes-max",
}
_SUSPENDED: Final = "asgSuspendProcesses"
_EKS_API_FIELDS: Final = ("labels", "taints", "updateConfig", "nodeRepairConfig")
_LOGGING: Final = ("cloudWatch", "clusterLogging")
_OPEN_TO_ALL: Final = ("0.0.0.0/0",)


def plan_eksctl_rollout(edit: VerifiedEdit, file: str) -> Rollout:
    """Return the commands for an edit that is saved as ``file``; none for another format."""
    imported, with_data = edit.after.imported, _find_groups_with_data(edit)
    if imported is None or imported.source != Tool.EKSCTL or not edit.texts:
        return Rollout(groups_with_data=with_data)
    config = _ConfigEdit.from_edit(edit, file)
    commands = tuple(config.list_commands())
    obstacle = _find_obstacle(config.new, imported) if commands else ""
    return Rollout(() if obstacle else commands, obstacle, with_data)


def _find_obstacle(config: Mapping[str, Any], imported: ImportResult) -> str:
    """eksctl validates the whole file for every command that reads it."""
    findings = (check.finding for check in imported.findings)
    if rejections := sorted({finding.rule for finding in findings if finding.refused_by}):
        return f"eksctl rejects the file until you fix {', '.join(rejections)}"
    if any(map(find_placeholders, iter_scalars([config]))):
        return "eksctl cannot read the file until its placeholders are filled in"
    if not all(get_nested(config, "metadata", key) for key in ("name", "region")):
        return "the file does not set the cluster's name and Region"
    return ""


@dataclass(frozen=True)
class _ConfigEdit:
    edit: VerifiedEdit
    old: Mapping[str, Any]
    new: Mapping[str, Any]
    file: str

    @classmethod
    def from_edit(cls, edit: VerifiedEdit, file: str) -> _ConfigEdit:
        old, new = (
            parse_documents(files.text, name="the file").documents[0]
            for files in (edit.before, edit.after)
        )
        return cls(edit, old, new, file)

    @property
    def _name(self) -> str:
        """The design's name is normalized, and can be that of another cluster."""
        return str(get_nested(self.new, "metadata", "name"))

    @property
    def _region(self) -> str:
        return self.edit.after.design.placement.region

    def list_commands(self) -> Iterator[str]:
        """New nodes depend on the endpoints and add-ons, so node groups come last."""
        yield from self._update_endpoints()
        yield from self._update_logging()
        yield from self._update_cluster_settings()
        yield from self._update_addons()
        if self._has_changed("iam", "serviceAccounts"):
            yield self._format_with_file("create iamserviceaccount", "--approve")
        if self._has_changed("fargateProfiles"):
            yield self._format_with_file("create fargateprofile")
        for key in ("managedNodeGroups", "nodeGroups"):
            yield from self._update_node_groups(key)
        yield from self._replace_node_groups()

    def _has_changed(self, *keys: str) -> bool:
        return bool(get_nested(self.old, *keys) != get_nested(self.new, *keys))

    def _read_change(self, path: str) -> tuple[Any, Any]:
        """The design has eksctl's defaults for the keys that the file omits."""
        before, after = self.edit.before.design, self.edit.after.design
        return paths.get_plain(before, path), paths.get_plain(after, path)

    def _format_eksctl(self, command: str, *options: str) -> str:
        cluster = ("--cluster", self._name, "--region", self._region)
        return format_command("eksctl", *command.split(), *cluster, *options)

    def _format_with_file(self, command: str, *options: str) -> str:
        return format_command("eksctl", *command.split(), "-f", self.file, *options)

    def _update_endpoints(self) -> Iterator[str]:
        options = []
        for side in ("private", "public"):
            old, new = self._read_change(f"control_plane.endpoint.{side}")
            options += [f"--{side}-access={new}".lower()] if old != new else []
        old, new = self._read_change("control_plane.endpoint.public_cidrs")
        if old != new:
            options.append(f"--public-access-cidrs={','.join(new or _OPEN_TO_ALL)}")
        if options:
            yield self._format_eksctl("utils update-cluster-vpc-config", *options, "--approve")

    def _update_logging(self) -> Iterator[str]:
        old, new = map(set, self._read_change("control_plane.logs"))
        options = [
            f"--{verb}-types={','.join(sorted(types))}"
            for verb, types in (("enable", new - old), ("disable", old - new))
            if types
        ]
        if options:
            yield self._format_eksctl("utils update-cluster-logging", *options, "--approve")
        # eksctl sets the retention only together with a change of the log types.
        days = get_nested(self.new, *_LOGGING, "logRetentionInDays")
        if days and new and self._has_changed(*_LOGGING, "logRetentionInDays"):
            yield format_command(
                *("aws", "logs", "put-retention-policy", "--region", self._region),
                *("--log-group-name", f"/aws/eks/{self._name}/cluster"),
                *("--retention-in-days", str(days)),
            )

    def _update_cluster_settings(self) -> Iterator[str]:
        from advisor.formats.aws.writing.eks_updates import list_cluster_settings

        before, after = map(
            list_cluster_settings, (self.edit.before.design, self.edit.after.design)
        )
        cluster = ("--name", self._name, "--region", self._region)
        for path, setting in after.items():
            if setting != before[path]:
                update = ("update-cluster-config", *cluster, *setting.options)
                wait = format_command("aws", "eks", "wait", "cluster-active", *cluster)
                yield f"{format_command('aws', 'eks', *update)} && {wait}"
        key = get_nested(self.new, "secretsEncryption", "keyARN")
        if key and self._has_changed("secretsEncryption"):
            yield self._format_eksctl("utils enable-secrets-encryption", "--key-arn", str(key))
        if get_nested(self.new, "iam", "withOIDC") and self._has_changed("iam", "withOIDC"):
            yield self._format_eksctl("utils associate-iam-oidc-provider", "--approve")

    def _update_addons(self) -> Iterator[str]:
        old, new = (_index_by_name(config, "addons") for config in (self.old, self.new))
        if new.keys() - old.keys():
            yield self._format_with_file("create addon")
        if any(addon != old.get(name, addon) for name, addon in new.items()):
            yield self._format_with_file("update addon")

    def _update_node_groups(self, key: str) -> Iterator[str]:
        old, new = (_index_by_name(config, key) for config in (self.old, self.new))
        replacements = {group.new for group in self.edit.replaced_groups}
        for name, group in new.items():
            if name not in old and name not in replacements:
                yield create_node_group_command(shlex.quote(self.file), name).line
            elif name in old:
                yield from self._update_node_group(key, name, old[name], group)

    def _update_node_group(
        self, key: str, name: str, old: Mapping[str, Any], new: Mapping[str, Any]
    ) -> Iterator[str]:
        if sizes := _list_size_options(old, new):
            yield self._format_eksctl("scale nodegroup", "--name", name, *sizes)
        # eksctl makes the same call after it has created a group (pkg/eks/nodegroup.go).
        before, after = (set(map(str, group.get(_SUSPENDED) or ())) for group in (old, new))
        for verb, processes in (("suspend", after - before), ("resume", before - after)):
            if processes:
                command = ("aws", "autoscaling", f"{verb}-processes", "--region", self._region)
                yield (
                    format_command(*command, "--scaling-processes", *sorted(processes))
                    + f' --auto-scaling-group-name "$({self._look_up_scaling_group(key, name)})"'
                )
        if others := [field for field in _EKS_API_FIELDS if old.get(field) != new.get(field)]:
            yield (
                f"# Apply {', '.join(others)} of node group {printable(name)!r} with aws eks "
                "update-nodegroup-config."
            )

    def _look_up_scaling_group(self, key: str, name: str) -> str:
        if key == "managedNodeGroups":
            lookup = ["eks", "describe-nodegroup", "--cluster-name", self._name]
            lookup += ["--nodegroup-name", name]
            query = "nodegroup.resources.autoScalingGroups[0].name"
        else:
            lookup = ["cloudformation", "describe-stack-resource"]
            lookup += ["--stack-name", f"eksctl-{self._name}-nodegroup-{name}"]
            lookup += ["--logical-resource-id", "NodeGroup"]
            query = "StackResourceDetail.PhysicalResourceId"
        options = ("--region", self._region, "--query", query, "--output", "text")
        return format_command("aws", *lookup, *options)

    def _replace_node_groups(self) -> Iterator[str]:
        file, cluster = shlex.quote(self.file), quote_shell_word(self._name)
        with_data = _find_groups_with_data(self.edit)
        for group in self.edit.replaced_groups:
            commands = node_group_replacement_commands(
                cluster, self._region, file, group.old, group.new
            )
            if group.old in with_data:
                commands = (create_node_group_command(file, group.new),)
            yield from (command.line for command in commands)


def _find_groups_with_data(edit: VerifiedEdit) -> tuple[str, ...]:
    names = {slugify_name(group.old): group.old for group in edit.replaced_groups}
    erased = {n for loss in edit.losses if loss.kind is LossKind.DATA for n in loss.node_groups}
    # A group with local disks that has another name in the file may be any of them.
    return tuple(names[name] for name in names if name in erased or erased - names.keys())


def _index_by_name(config: Mapping[str, Any], key: str) -> dict[str, Mapping[str, Any]]:
    return {str(item.get("name")): item for item in list_nested_mappings(config, key)}


def _list_size_options(old: Mapping[str, Any], new: Mapping[str, Any]) -> Sequence[str]:
    """An unchanged node count is left out, because an autoscaler may have moved it since."""
    return [
        f"{flag}={new[key]}"
        for key, flag in _SIZE_FLAGS.items()
        if new.get(key) is not None and new[key] != old.get(key)
    ]
