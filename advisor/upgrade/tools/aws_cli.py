"""Upgrade a running EKS cluster with the AWS CLI, from the resources that an import recorded."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any, Final

from advisor.formats.aws.default_ami import LAST_AL2_VERSION
from advisor.formats.exporting.cluster_steps.common import COMMON
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.calls import (
    Call,
    Expansion,
    call_function,
    expand_variable,
)
from advisor.formats.steps.step import Step
from advisor.upgrade.addons import choose_addon_build
from advisor.upgrade.eks_commands import EksCommands, describe_fargate_profile
from advisor.upgrade.inventory import Component, ComponentKind
from advisor.upgrade.planning import Step as PlanStep
from advisor.upgrade.stages import (
    CHECK_NODES,
    Variables,
)
from advisor.upgrade.tools.base import (
    AL2023_AMI_TYPES,
    REPLACES_AL2_AND_LIMITS_IMDS,
    Deployment,
    StepChange,
    ToolUpgrade,
)
from advisor.versions import parse_major_minor

_Arguments = Mapping[str, Any]

_STACK_TAG: Final = "aws:cloudformation:stack-name"
_LATEST: Final = "$Latest"
_NEW_VERSION: Final = "TEMPLATE_VERSION"
_SET_POLICY_VERSION: Final = (
    ".AutoScalingGroups[0].MixedInstancesPolicy | "
    ".LaunchTemplate.LaunchTemplateSpecification |= {LaunchTemplateId, Version: $version}"
)
_AL2023_SUFFIX: Final = "-al2023"
_MAX_NAME_LENGTH: Final = 63
_ASK_FOR_AMI: Final = (
    "Get an AMI for each step's version. The commands read its ID from a variable."
)


class AwsCliUpgrade(ToolUpgrade):
    """Calls the EKS, EC2 and Auto Scaling APIs directly."""

    def __init__(self, deployment: Deployment) -> None:
        super().__init__(deployment)
        self._cluster = next(iter(self._list("aws_eks_cluster")), {})
        name = self._cluster.get("name", deployment.name)
        self._eks = EksCommands(name, deployment.aws_options)

    @property
    def variables(self) -> Variables:
        return {"CLUSTER": self._eks.cluster, **super().variables}

    def _list(self, resource_type: str) -> list[_Arguments]:
        resources = self.deployment.design.origin.resources
        return [each.arguments for each in resources if each.type == resource_type]

    @property
    def replaces_al2(self) -> bool:
        groups = self._list("aws_eks_node_group")
        al2 = [each for each in groups if each.get("ami_type") in AL2023_AMI_TYPES]
        has_data = any(self.has_local_data(group["node_group_name"]) for group in al2)
        return bool(al2) and all(map(_is_replaceable, al2)) and not has_data

    def list_components(self) -> Iterator[Component]:
        if not self._cluster:
            how = (
                "The input does not give their names in AWS. Run k8s-advisor upgrade with --live, "
                "or on the files that created the cluster."
            )
            yield Component(
                ComponentKind.CONFIGURATION, "node groups and add-ons", how, manual=True
            )
        if stack := get_nested(self._cluster, "tags", _STACK_TAG):
            how = (
                "This CloudFormation stack owns the cluster and will not know the new versions. "
                "Prefer to run k8s-advisor upgrade on its template or eksctl config."
            )
            yield Component(ComponentKind.CONFIGURATION, stack, how, manual=True)
        for group in self._list("aws_eks_node_group"):
            yield _describe_managed_group(group, self.deployment.end)
        for group in self._list("aws_autoscaling_group"):
            how = _ASK_FOR_AMI
            if not group.get("launch_template"):
                how = "Move it from its launch configuration to a launch template, then plan again."
            yield Component(ComponentKind.SELF_MANAGED_NODE_GROUP, group["name"], how, manual=True)
        for profile in self._list("aws_eks_fargate_profile"):
            yield describe_fargate_profile(profile["fargate_profile_name"])
        for addon in self._list("aws_eks_addon"):
            name, version = addon["addon_name"], addon.get("addon_version", "")
            yield Component(ComponentKind.ADDON, name, "Each step updates it.", version)

    def build_steps(self, change: StepChange) -> Iterator[Step]:
        step, eks = change.step, self._eks
        minor = step.rung.end
        if step.number == 1:
            yield from self._step_vpc_cni(step)
        if not step.rung.stop:
            yield eks.upgrade_control_plane(minor)
        for group in self._list("aws_eks_node_group"):
            if not self.has_local_data(group["node_group_name"]):
                yield from self._upgrade_managed_group(group, step)
        for group in self._list("aws_autoscaling_group"):
            is_manual = not group.get("launch_template") or self.has_local_data(group["name"])
            if not (is_manual or step.rung.stop):
                yield from self._upgrade_auto_scaling_group(group, step)
        addons = () if step.rung.stop else self._list("aws_eks_addon")
        roles = {each["addon_name"]: "service_account_role_arn" in each for each in addons}
        yield from eks.upgrade_addons(roles, minor)
        if self._list("aws_eks_fargate_profile"):
            yield eks.restart_fargate_pods()
        yield CHECK_NODES

    def _step_vpc_cni(self, step: PlanStep) -> Iterator[Step]:
        minor = step.rung.start
        for addon in self._list("aws_eks_addon"):
            name, installed = addon["addon_name"], addon.get("addon_version", "")
            newest = choose_addon_build(name, installed, minor, self.deployment.catalog)
            if name == "vpc-cni" and newest:
                has_role = "service_account_role_arn" in addon
                yield from self._eks.step_vpc_cni(installed, newest, minor, has_role=has_role)

    def _upgrade_managed_group(self, group: _Arguments, step: PlanStep) -> Iterator[Step]:
        name, minor = group["node_group_name"], step.rung.end
        if _is_replaceable(group) and self.deployment.is_al2_replaced_by(step.rung):
            yield from self._upgrade_al2_group(group, step)
        elif group.get("ami_type") == "CUSTOM" and group.get("launch_template"):
            if not step.rung.stop:
                yield self._create_template_version(name, group["launch_template"], step)
                prefix = f"id={group['launch_template']['id']},version="
                template = expand_variable(_NEW_VERSION, prefix)
                yield self._eks.upgrade_node_group(name, "--launch-template", template)
        elif group.get("version") != minor and _has_ami(group, minor):
            yield self._eks.upgrade_node_group(name, "--kubernetes-version", minor)

    def _upgrade_al2_group(self, group: _Arguments, step: PlanStep) -> Iterator[Step]:
        old = group["node_group_name"]
        new = old[: _MAX_NAME_LENGTH - len(_AL2023_SUFFIX)] + _AL2023_SUFFIX
        # If the control plane is already past Amazon Linux 2, the group is replaced in the stop.
        first = 1 if _has_ami(group, self.deployment.start) else 0
        if step.number == first:
            ami_type, size = (
                AL2023_AMI_TYPES[group["ami_type"]],
                group["scaling_config"]["max_size"],
            )
            yield self._eks.replace_node_group(old, new, ami_type, size, self.deployment.catalog)
        else:
            yield self._eks.upgrade_node_group(new, "--kubernetes-version", step.rung.end)

    def _upgrade_auto_scaling_group(self, group: _Arguments, step: PlanStep) -> Iterator[Step]:
        name, template = group["name"], group["launch_template"]
        yield self._create_template_version(name, template, step)
        if template.get("version") != _LATEST:
            main = "aws autoscaling update-auto-scaling-group"
            yield Step(f"Use that version for {name}", self._use_new_version(group), main)
        yield self._eks.refresh_instances(name)

    def _use_new_version(self, group: _Arguments) -> list[Call]:
        name, call_aws = group["name"], self._eks.call_aws
        update = ("autoscaling update-auto-scaling-group", "--auto-scaling-group-name", name)
        if not group.get("mixed_instances_policy"):
            prefix = f"LaunchTemplateId={group['launch_template']['id']},Version="
            return [call_aws(*update, "--launch-template", expand_variable(_NEW_VERSION, prefix))]
        # The whole policy is sent back, so that its instance types stay as they are.
        describe = ("autoscaling describe-auto-scaling-groups", "--auto-scaling-group-names", name)
        edit = ("jq", "--arg", "version", expand_variable(_NEW_VERSION), _SET_POLICY_VERSION)
        return [
            call_aws(*describe, "--output", "json", into="GROUP"),
            call_function(COMMON, "pipe_text", expand_variable("GROUP"), *edit, into="POLICY"),
            call_aws(*update, "--mixed-instances-policy", expand_variable("POLICY")),
        ]

    def _create_template_version(self, group: str, template: _Arguments, step: PlanStep) -> Step:
        # Every step copies the version that is in use today, because only its AMI changes.
        source = str(template.get("version", "$Default"))
        # The name includes the version, so that the AMI of the previous step is not used again.
        ami = re.sub(r"[^A-Z0-9]", "_", f"AMI_{group}_{step.rung.end}".upper())
        command = "ec2 create-launch-template-version"
        create = self._eks.call_aws(
            *(command, "--launch-template-id", template["id"], "--source-version", source),
            "--launch-template-data",
            Expansion(f'ImageId="${{{ami}:?set it to the new AMI ID}}"'),
            query="LaunchTemplateVersion.VersionNumber",
            into=_NEW_VERSION,
        )
        return Step(f"Create a launch template version for {group}", [create], f"aws {command}")


def _is_replaceable(group: _Arguments) -> bool:
    """Return whether a group runs Amazon Linux 2 and cannot have user data that depends on it."""
    return group.get("ami_type") in AL2023_AMI_TYPES and not group.get("launch_template")


def _has_ami(group: _Arguments, minor: str) -> bool:
    return (
        group.get("ami_type") not in AL2023_AMI_TYPES
        or parse_major_minor(minor) <= LAST_AL2_VERSION
    )


def _describe_managed_group(group: _Arguments, end: str) -> Component:
    kind, name = ComponentKind.MANAGED_NODE_GROUP, group["node_group_name"]
    version = group.get("version", "")
    if group.get("ami_type") == "CUSTOM":
        return Component(kind, name, _ASK_FOR_AMI, version, manual=True)
    if not _has_ami(group, end):
        if _is_replaceable(group):
            return Component(kind, name, REPLACES_AL2_AND_LIMITS_IMDS, version)
        how = (
            "Convert any user data in its launch template to a nodeadm NodeConfig. Replace it with "
            f"a node group of AMI type {AL2023_AMI_TYPES[group['ami_type']]}, then plan again."
        )
        return Component(kind, name, how, version, manual=True)
    return Component(kind, name, "Each step rolls its nodes.", version)
