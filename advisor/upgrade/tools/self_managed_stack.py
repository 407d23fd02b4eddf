"""Upgrade a cluster that the self-managed CloudFormation export created."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import Any, Final

from advisor.changes import Loss
from advisor.changes.guards import find_disk_losses
from advisor.errors import ExportError
from advisor.formats.aws.writing.stacks.steps import Stack
from advisor.formats.aws.writing.stacks.template import to_stack_name
from advisor.formats.cloudformation.planner.outdated_instances import (
    REPLACE_SCRIPT,
    list_etcd_risks,
    require_current_stack,
)
from advisor.formats.cloudformation.planner.template_update import plan_exported_update
from advisor.formats.cloudformation.self_managed import build_template
from advisor.formats.exporting.cluster_steps.older_nodes import NODE
from advisor.formats.exporting.comments import strip_comments
from advisor.formats.steps.calls import Call, Expansion, Word, call_program
from advisor.formats.steps.step import Consent, Mode, Prose, Step
from advisor.model.shell import quote_shell_word
from advisor.model.text import printable
from advisor.model.vocabulary import EtcdTopology
from advisor.upgrade.inventory import Component, ComponentKind
from advisor.upgrade.stages import CHECK_NODES, Host, Stage, explain_step
from advisor.upgrade.tools.base import StepChange
from advisor.upgrade.tools.kubeadm import KubeadmUpgrade

_SCRIPT: Final = Expansion(f'"${{FOLDER:?set FOLDER to the exported folder}}"/{REPLACE_SCRIPT}')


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
        yield require_current_stack(stack)
        yield from self.upgrade_control_plane(change)
        yield from self._update_stack(stack, change.step.rung.end)
        yield self._list_outdated_instances()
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

    def _call_script(self, *arguments: Word) -> Call:
        """The folder's script checks the cluster's health, and waits for each replacement."""
        profile = self.deployment.aws_profile
        selection = ("env", f"CLI_PROFILE={profile}") if profile else ()
        return call_program(*selection, _SCRIPT, *arguments)

    def _list_outdated_instances(self) -> Step:
        kinds = ("etcd", "workers") if self._has_external_etcd() else ("workers",)
        calls = [self._call_script("--list", kind) for kind in kinds]
        return Step("List the outdated instances", calls, REPLACE_SCRIPT)

    def _replace_etcd(self) -> Step:
        instance = Expansion('"${INSTANCE:?set INSTANCE to the instance ID}"')
        risks = list_etcd_risks(self.deployment.design)
        call = self._call_script(instance, "--upgrade", *(risk.option for risk in risks))
        return Step(
            "Replace the etcd instances",
            [*(Prose(risk.warning, Consent.PERSON) for risk in risks), call],
            REPLACE_SCRIPT,
            mode=Mode.FOR_EACH,
            variables=("INSTANCE",),
        )

    def _replace_workers(self) -> Step:
        step = Step(
            "Drain and replace the older nodes",
            [self._call_script(NODE, "--upgrade")],
            REPLACE_SCRIPT,
            mode=Mode.FOR_EACH,
            variables=("NODE",),
        )
        groups = printable(", ".join(self.disk_losses), 200)
        return explain_step(step, groups and f"skip the nodes of {groups}; see the manual steps")
