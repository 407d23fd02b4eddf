"""Upgrade a cluster that the self-managed CloudFormation export created."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import cached_property
from typing import Any, Final

from advisor.changes import Loss
from advisor.errors import ExportError
from advisor.formats.aws.writing.stacks.steps import Stack
from advisor.formats.aws.writing.stacks.template import to_stack_name
from advisor.formats.cloudformation.planner.template_update import plan_exported_update
from advisor.formats.cloudformation.self_managed import build_template
from advisor.formats.cloudformation.tags import ALARM_TOPIC
from advisor.formats.exporting.cluster_steps.older_nodes import (
    replace_each_node,
    terminate_instance,
)
from advisor.formats.exporting.comments import strip_comments
from advisor.formats.steps.calls import (
    Call,
    Expansion,
    call_program,
)
from advisor.formats.steps.step import Mode, Prose, Step
from advisor.model.shell import quote_shell_word
from advisor.model.text import printable
from advisor.model.vocabulary import EtcdTopology
from advisor.upgrade.inventory import Component, ComponentKind
from advisor.upgrade.local_disks import find_disk_losses
from advisor.upgrade.stages import (
    CHECK_NODES,
    Host,
    Stage,
    explain_call,
    explain_step,
)
from advisor.upgrade.tools.base import StepChange
from advisor.upgrade.tools.kubeadm import KubeadmUpgrade

_TERMINATE: Final = "aws autoscaling terminate-instance-in-auto-scaling-group"


class SelfManagedStackUpgrade(KubeadmUpgrade):
    """Upgrades the control plane in place, updates the stack, and replaces the other instances.

    New instances install the version in their launch template. Without the stack update, the next
    replacement would bring back the old version.
    """

    @cached_property
    def disk_losses(self) -> Mapping[str, Loss]:
        return find_disk_losses(self.deployment.design, self.deployment.catalog)

    def list_components(self) -> Iterator[Component]:
        how = "Each step updates their launch templates and replaces them one at a time."
        yield Component(ComponentKind.NODE_GROUP, "worker nodes", how)
        yield from self.list_bundled_addons()
        if self._has_external_etcd():
            how = "Each step replaces its instances one at a time. They keep their volumes."
        else:
            how = "kubeadm upgrades it with the control plane."
        yield Component(ComponentKind.CONTROL_PLANE, "etcd", how)

    def _has_external_etcd(self) -> bool:
        return self.deployment.design.etcd.topology == EtcdTopology.DEDICATED

    def build_steps(self, change: StepChange) -> Iterator[Step | Stage]:
        stack = Stack(to_stack_name(self.deployment.design.name), self.deployment.aws_options)
        # Older stacks keep their CAs elsewhere, so replaced instances would never start.
        check = Step(
            "Check that the stack can be updated",
            [stack.call("describe-stack-resource", "--logical-resource-id", ALARM_TOPIC)],
            "aws cloudformation describe-stack-resource",
        )
        yield explain_step(check, "fails for a stack from an older export, which cannot be updated")
        yield from self.upgrade_control_plane(change)
        yield from self._update_stack(stack, change.step.rung.end)
        if self._has_external_etcd():
            yield Stage([self._replace_etcd()], Host.EACH_ETCD_INSTANCE)
        yield Stage([self._replace_workers()], Host.EACH_WORKER)
        yield CHECK_NODES

    def _update_stack(self, stack: Stack, minor: str) -> Iterator[Step]:
        folder = Expansion('"${FOLDER:?set FOLDER to the exported folder}"')
        design = Expansion(f'"${{DESIGN:?set DESIGN to the design, at Kubernetes {minor}}}"')
        export = call_program("k8s-advisor", "export", "cloudformation")
        yield Step("Export the design", [export.extend(design, "-o", folder)], export.format())
        file = Expansion(f'"$FOLDER"/{quote_shell_word(self.deployment.design.name)}.yaml')
        yield from plan_exported_update(stack, self._build_template(), file)

    def _build_template(self) -> Mapping[str, Any]:
        """Return the deployed template, or else the one that the design exports."""
        deployment = self.deployment
        if deployment.documents:
            return deployment.documents[0]
        try:
            return dict(
                strip_comments(build_template(deployment.design, deployment.catalog).tree())
            )
        except ExportError:
            return {}  # the step's export reports it

    def _replace_etcd(self) -> Step:
        instance = Expansion('"${INSTANCE:?set INSTANCE to the instance ID}"')
        step = Step(
            "Replace the etcd instances",
            [terminate_instance(instance, self.deployment.aws_options)],
            _TERMINATE,
            mode=Mode.FOR_EACH,
            variables=("INSTANCE",),
        )
        return explain_step(
            step, "continue when sudo k8s-machine wait-until-ready succeeds on its replacement"
        )

    def _replace_workers(self) -> Step:
        groups = printable(", ".join(self.disk_losses), 200)
        exception = f"skip the nodes of {groups}; see the manual steps" if groups else ""
        step = replace_each_node("", self.deployment.aws_options)
        lookup, drain, terminate = step.calls
        parts: list[Call | Prose] = [
            lookup,
            *explain_call(drain, "kubectl drain", exception),
            *explain_call(terminate, _TERMINATE, "continue when its replacement is Ready"),
        ]
        return replace(step, parts=parts)
