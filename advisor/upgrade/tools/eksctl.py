"""Upgrade with eksctl (0.230: pkg/ctl/upgrade, pkg/actions/nodegroup and pkg/actions/addon)."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any, Final

from advisor.formats.eksctl.node_group_files import adds_node_groups
from advisor.formats.eksctl.planner.node_groups import plan_replacement
from advisor.formats.eksctl.planner.running_cluster import ConfigFile, RunningCluster
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.calls import (
    Call,
    call_function,
    call_program,
)
from advisor.formats.steps.step import Prose, Step
from advisor.formats.yaml.merge import DocumentEdit, EditOperation
from advisor.upgrade.addons import choose_addon_build
from advisor.upgrade.charts import choose_karpenter_version, describe_karpenter
from advisor.upgrade.deployed_names import look_up_deployed_names
from advisor.upgrade.eks_commands import EKS_UPGRADE, EksCommands, describe_fargate_profile
from advisor.upgrade.evidence import Documents
from advisor.upgrade.inventory import CORE_ADDONS, Component, ComponentKind
from advisor.upgrade.planning import Step as PlanStep
from advisor.upgrade.stages import (
    CHECK_NODES,
    Variables,
    choose_timeout,
    explain_call,
    explain_step,
    review_output,
)
from advisor.upgrade.tools.base import (
    REPLACES_AL2,
    Deployment,
    StepChange,
    ToolUpgrade,
    describe_custom_ami,
    list_mappings,
    set_value,
)

_Config = Mapping[str, Any]

_MANAGED, _SELF_MANAGED = "managedNodeGroups", "nodeGroups"
_LATEST: Final = "latest"
_AL2: Final = "AmazonLinux2"
_UPGRADE_WAIT_MINUTES: Final = 45
"""``upgradeNodegroupTimeout`` in pkg/ctl/upgrade/nodegroup.go."""
_DRAIN_WAIT_MINUTES: Final = 25
"""``DefaultWaitTimeout`` in pkg/apis/eksctl.io/v1alpha5/types.go."""
_VERSION_SUFFIX: Final = re.compile(r"-1-\d\d$")
_SELF_MANAGED_ADDON_COMMANDS: Final = {
    "vpc-cni": ("update-aws-node", "resets a self-managed aws-node; save its env variables first"),
    "coredns": ("update-coredns", "resets a self-managed CoreDNS; save its Corefile first"),
    "kube-proxy": ("update-kube-proxy", ""),
}
"""The ``eksctl utils`` commands for clusters whose default add-ons are not EKS add-ons.

Each has a warning if it replaces the objects with eksctl's own manifests (pkg/addons/default).
"""


class EksctlUpgrade(ToolUpgrade):
    """Upgrades managed node groups in place, and replaces self-managed ones."""

    def __init__(self, deployment: Deployment) -> None:
        super().__init__(deployment)
        documents = deployment.documents
        self._parts = [d for d in documents if any(adds_node_groups(d, c) for c in documents)]
        kinds = [None if each in self._parts else each.get("kind") for each in documents]
        self._index = kinds.index("ClusterConfig") if "ClusterConfig" in kinds else 0
        self._config = deployment.documents[self._index]
        region = deployment.design.placement.region
        self._cluster = RunningCluster(deployment.name, region)
        self._eks = EksCommands(deployment.name, ("--region", region))

    @property
    def variables(self) -> Variables:
        return {"CLUSTER": self.deployment.name, "REGION": self.deployment.design.placement.region}

    def list_components(self) -> Iterator[Component]:
        for key in (_MANAGED, _SELF_MANAGED):
            for _, group in list_mappings(self._config.get(key)):
                yield self._describe_node_group(key, group)
            for group in (
                group for part in self._parts for _, group in list_mappings(part.get(key))
            ):
                how = "It is in a separate config file. Upgrade it after each step."
                yield replace(self._describe_node_group(key, group), how=how, manual=True)
        for _, profile in list_mappings(self._config.get("fargateProfiles")):
            yield describe_fargate_profile(str(profile.get("name")))
        how = "Each step updates it."
        for _, addon in list_mappings(self._config.get("addons")):
            yield Component(ComponentKind.ADDON, str(addon.get("name")), how, _get_version(addon))
        for name in _list_implicit_addons(self._config):
            yield Component(ComponentKind.ADDON, name, how)
        if karpenter := _get_version(self._config.get("karpenter")):
            last = choose_karpenter_version(karpenter, self.deployment.end, self.deployment.catalog)
            yield from describe_karpenter("karpenter", karpenter, last)

    def _describe_node_group(self, key: str, group: _Config) -> Component:
        name, managed = str(group.get("name")), key == _MANAGED
        kind = (
            ComponentKind.MANAGED_NODE_GROUP if managed else ComponentKind.SELF_MANAGED_NODE_GROUP
        )
        if _has_custom_ami(group):
            change = (
                "set ami and a new name. Then run eksctl create nodegroup for the new name, and "
                "eksctl delete nodegroup for the old one"
            )
            return describe_custom_ami(kind, name, change)
        if managed and self.deployment.outlives_default_ami and not group.get("amiFamily"):
            how = (
                "Older eksctl releases gave it Amazon Linux 2, which has no AMI after Kubernetes "
                "1.32. Set amiFamily to what its nodes run, then plan again."
            )
            return Component(kind, name, how, manual=True)
        if managed:
            is_replaced = self.deployment.edits_al2 and group.get("amiFamily") == _AL2
            how = REPLACES_AL2 if is_replaced else "Each step rolls its nodes."
            return Component(kind, name, how)
        if self.deployment.has_files:
            return Component(kind, name, "Each step replaces it with a group of a new name.")
        how = "eksctl replaces it from a config file. Run k8s-advisor upgrade on the exported file."
        return Component(kind, name, how, manual=True)

    def build_edits(
        self, documents: Documents, step: PlanStep, *, al2023: bool
    ) -> Iterator[DocumentEdit]:
        config, minor, catalog = documents[self._index], step.rung.end, self.deployment.catalog
        yield set_value((self._index, "metadata", "version"), minor)
        installed = _get_version(config.get("karpenter"))
        if installed != (wanted := choose_karpenter_version(installed, minor, catalog)):
            yield set_value((self._index, "karpenter", "version"), wanted)
        if not self.deployment.has_files:
            return
        yield from self._build_node_group_edits(config, minor, al2023=al2023)
        # `eksctl update addon` keeps the installed version of an add-on that has no `version`.
        for i, addon in list_mappings(config.get("addons")):
            pinned = _get_version(addon)
            build = pinned and choose_addon_build(str(addon.get("name")), pinned, minor, catalog)
            if pinned not in (_LATEST, build or _LATEST):
                yield set_value((self._index, "addons", i, "version"), build or _LATEST)

    def _build_node_group_edits(
        self, config: _Config, minor: str, *, al2023: bool
    ) -> Iterator[DocumentEdit]:
        groups = [
            (key, i, group)
            for key in (_MANAGED, _SELF_MANAGED)
            for i, group in list_mappings(config.get(key))
        ]
        taken = {group.get("name") for _, _, group in groups}
        for key, i, group in groups:
            if _has_custom_ami(group) or self.has_local_data(str(group.get("name"))):
                continue
            place = (self._index, key, i)
            if al2023 and group.get("amiFamily") == _AL2:
                yield set_value((*place, "amiFamily"), "AmazonLinux2023")
            if "releaseVersion" in group:  # it names an AMI of the old Kubernetes version
                yield DocumentEdit(EditOperation.REMOVE, (*place, "releaseVersion"))
            if key == _SELF_MANAGED:
                suffix, old = f"-{minor.replace('.', '-')}", str(group.get("name"))
                name = _VERSION_SUFFIX.sub("", old) + suffix
                while name in taken:
                    name += suffix
                taken.add(name)
                yield set_value((*place, "name"), name)

    def build_steps(self, change: StepChange) -> Iterator[Step]:
        before, after = change.before[self._index], change.after[self._index]
        minor, original = change.step.rung.end, next((f.name for f in self.deployment.files), "")
        file = ConfigFile(next(iter(change.files), ""), after, original)
        if (karpenter := _get_version(after.get("karpenter"))) != _get_version(
            before.get("karpenter")
        ):
            yield self._eks.upgrade_karpenter(karpenter, with_chart=True)
        yield from self._step_vpc_cni(before, change.step)
        names = {
            str(old.get("name")): str(new.get("name"))
            for key in (_MANAGED, _SELF_MANAGED)
            for (_, old), (_, new) in zip(
                list_mappings(before.get(key)), list_mappings(after.get(key)), strict=True
            )
        }
        renamed = {old: new for old, new in names.items() if old != new}
        rolled = {
            name: group
            for _, group in list_mappings(before.get(_MANAGED))
            if (name := str(group.get("name"))) not in renamed
            and not (_has_custom_ami(group) or self.has_local_data(name))
        }
        yield from self._upgrade_in_place(file, rolled, minor)
        if renamed:
            yield from self._replace_node_groups(file._replace(config=before), file, renamed)
        if addons := list(self._upgrade_addons(file, minor)):
            yield Step("Upgrade the add-ons", addons, "eksctl update addon")
        if after.get("fargateProfiles"):
            yield self._eks.restart_fargate_pods()
        yield CHECK_NODES

    def _upgrade_in_place(
        self, file: ConfigFile, groups: Mapping[str, _Config], minor: str
    ) -> Iterator[Step]:
        """Yield the steps for the control plane, and then for some managed node groups."""
        cluster, main = self._cluster, call_program("eksctl", "upgrade", "cluster")
        if file.path:
            upgrade = file.call_eksctl("upgrade cluster")
        else:
            upgrade = main.extend(
                "--name", self._eks.cluster, *self._eks.options, "--version", minor
            )
        listing = cluster.call_eks("list-nodegroups", query="nodegroups[].[@]")
        lookups, words = look_up_deployed_names(
            listing, () if self.deployment.has_files else groups
        )
        preview = Step("Preview the upgrade", [upgrade], main.format())
        yield review_output(preview, "preview the changes")
        yield from lookups
        approve = upgrade.extend("--approve")
        yield Step("Upgrade the control plane", [approve], main.extend("--approve").format())
        for name, group in groups.items():
            timeout = _list_timeout(self.estimate_rollout_minutes(name), _UPGRADE_WAIT_MINUTES)
            options = ("--name", words.get(name, name), "--kubernetes-version", minor, *timeout)
            roll = cluster.call_eksctl("upgrade nodegroup", *options)
            yield explain_step(
                Step(f"Upgrade node group {name}", [roll], "eksctl upgrade nodegroup"),
                "fails if its launch template sets an AMI" if "launchTemplate" in group else "",
            )

    def _replace_node_groups(
        self, before: ConfigFile, after: ConfigFile, renamed: Mapping[str, str]
    ) -> list[Step]:
        minutes = max(map(self.estimate_rollout_minutes, renamed))
        catalog, timeout = self.deployment.catalog, _list_timeout(minutes, _DRAIN_WAIT_MINUTES)
        return plan_replacement(self._cluster, before, after, renamed, catalog, options=timeout)

    def _step_vpc_cni(self, config: _Config, step: PlanStep) -> Iterator[Step]:
        minor = step.rung.start
        for _, addon in list_mappings(config.get("addons") if self.deployment.has_files else ()):
            pinned = _get_version(addon)
            newest = choose_addon_build("vpc-cni", pinned, minor, self.deployment.catalog)
            if addon.get("name") == "vpc-cni" and newest:
                yield from self._eks.step_vpc_cni(pinned, newest, minor, has_role=True)

    def _upgrade_addons(self, file: ConfigFile, minor: str) -> Iterator[Call | Prose]:
        config = file.config
        listed = [str(addon.get("name")) for _, addon in list_mappings(config.get("addons"))]
        if listed and file.path:
            yield file.call_eksctl("update addon")
        # Without a config file, eksctl rejects an add-on that has Pod Identity associations.
        has_identities = get_nested(config, "addonsConfig", "autoApplyPodIdentityAssociations")
        if not file.path:
            for name in listed:
                yield from self._eks.upgrade_addon(name, minor, has_role=True)
        for name in _list_implicit_addons(config):
            if has_identities and name == "vpc-cni":
                yield from self._eks.upgrade_addon(name, minor, has_role=True)
                continue
            update = call_function(EKS_UPGRADE, "upgrade_default_addon", name)
            if name in _SELF_MANAGED_ADDON_COMMANDS:
                command, warning = _SELF_MANAGED_ADDON_COMMANDS[name]
                subject = f"eksctl utils {command}"
                yield from explain_call(update.extend(command), subject, warning, is_warning=True)
            else:
                yield update


def _get_version(section: Any) -> str:
    return str(get_nested(section, "version") or "")


def _has_custom_ami(group: _Config) -> bool:
    return str(group.get("ami")).startswith("ami-")


def _list_implicit_addons(config: _Config) -> list[str]:
    """Return the default add-ons that eksctl installed although the config does not list them."""
    if get_nested(config, "addonsConfig", "disableDefaultAddons"):
        return []
    core = () if get_nested(config, "autoModeConfig", "enabled") else CORE_ADDONS
    listed = {str(addon.get("name")).lower() for _, addon in list_mappings(config.get("addons"))}
    return [name for name in (*core, "metrics-server") if name not in listed]


def _list_timeout(minutes: float, default_minutes: int) -> tuple[str, ...]:
    """Return the ``--timeout`` for an operation that outlasts eksctl's default, or nothing."""
    return ("--timeout", choose_timeout(minutes)) if minutes > default_minutes else ()
