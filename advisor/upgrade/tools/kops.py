"""Upgrade with kops (1.37: cmd/kops)."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any, Final

from advisor.formats.kops.ami_pins import has_floating_amis, pins_amis
from advisor.formats.kops.planner.api_migration import find_api_migration
from advisor.formats.kops.planner.commands import (
    FIRST_WITH_PRUNE,
    KopsCluster,
    pin_amis_if_exported,
)
from advisor.formats.kops.specs import find_state_store, index_instance_groups
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.calls import (
    Call,
    Expansion,
    Word,
    call_program,
)
from advisor.formats.steps.step import Consent, Prose, Step
from advisor.formats.yaml.merge import DocumentEdit
from advisor.model.imported.assumed_fields import is_assumed
from advisor.upgrade.evidence import Documents, find_path_in_documents
from advisor.upgrade.inventory import Component, ComponentKind, list_design_addons
from advisor.upgrade.planning import Step as PlanStep
from advisor.upgrade.stages import (
    explain_call,
    explain_step,
    review_output,
)
from advisor.upgrade.tools.base import Deployment, StepChange, ToolUpgrade, set_value
from advisor.versions import parse_major_minor

_FIRST_WITH_EDIT_SET: Final = (1, 26)
"""A release in which ``kops edit cluster --set`` no longer needs a feature flag."""
_NOT_INSTALLED_BY_KOPS: Final = frozenset({"ingress-nginx"})
_PINS: Final = {
    "aws-cloud-controller-manager": "cloudControllerManager.image",
    "aws-ebs-csi-driver": "cloudConfig.awsEBSCSIDriver.version",
    "aws-load-balancer-controller": "awsLoadBalancerController.version",
    "calico": "networking.calico.version",
    "cert-manager": "certManager.image",
    "cilium": "networking.cilium.version",
    "coredns": "kubeDNS.coreDNSImage",
    "karpenter": "karpenter.image",
    "kube-scheduler": "kubeScheduler.image",
    "metrics-server": "metricsServer.image",
    "vpc-cni": "networking.amazonvpc.imageName",
}
"""The settings with which a cluster spec overrides the version that kops would install.

The image of Cluster Autoscaler is not among them, because the first step removes it.
"""
_CHECK_RELEASE: Final = Step(
    "Check the kops release", [call_program("kops", "version")], "kops version"
)


class KopsUpgrade(ToolUpgrade):
    """Rolls the control plane and every instance group in each step."""

    def __init__(self, deployment: Deployment) -> None:
        super().__init__(deployment)
        self._cluster = KopsCluster(deployment.name, _find_state_store(deployment))

    def list_components(self) -> Iterator[Component]:
        deployment = self.deployment
        groups = find_path_in_documents(deployment.documents, "InstanceGroup.metadata.name")
        for name in [str(name) for _, name in groups] or ["all instance groups"]:
            yield Component(ComponentKind.NODE_GROUP, name, "Each step replaces its nodes.")
        pinned = {
            name: str(value)
            for name, path in _PINS.items()
            if (value := _get_setting(deployment.documents, *path.split(".")))
        }
        for name, version in pinned.items():
            how = f"Remove spec.{_PINS[name]} so that kops selects the version, or raise it."
            yield Component(ComponentKind.ADDON, name, how, version, manual=True)
        for name in list_design_addons(deployment.design):
            if name not in _NOT_INSTALLED_BY_KOPS and name not in pinned:
                yield Component(ComponentKind.ADDON, name, "kops installs a matching version.")

    def build_edits(
        self, documents: Documents, step: PlanStep, *, al2023: bool
    ) -> Iterator[DocumentEdit]:
        if not step.rung.stop:
            for place, _ in find_path_in_documents(documents, "Cluster.spec.kubernetesVersion"):
                yield set_value(place, step.version)

    def build_steps(self, change: StepChange) -> Iterator[Step]:
        step, cluster = change.step, self._cluster
        assert step.rung.release is not None, "every kops step has a release"
        release = parse_major_minor(step.rung.release.kops)
        yield review_output(_CHECK_RELEASE, f"must be {step.rung.release.patch}")
        migration = find_api_migration(cluster.name, change.before, change.after)
        yield from migration.prepare(cluster, self._select_groups_without_data())
        yield from self._store_version(change, release)
        yield from self._refresh_amis(change)
        yield review_output(cluster.preview(), "preview the changes")
        yield from migration.switch_load_balancer(cluster, release)
        yield self._apply(release)
        why = "must pass before the next step"
        if release >= FIRST_WITH_PRUNE and self.disk_losses:
            (prune,) = cluster.prune().calls
            why += f"; once the groups with local disks are replaced, run {prune.format()}"
        elif release >= FIRST_WITH_PRUNE:
            yield cluster.prune()
        if has_leftover := migration.leaves_classic and release < FIRST_WITH_PRUNE:
            why += "; then delete the Classic Load Balancer"
        yield explain_step(cluster.validate(10), why, is_warning=has_leftover)

    def _store_version(self, change: StepChange, release: tuple[int, int]) -> Iterator[Step]:
        step, cluster = change.step, self._cluster
        if change.files and (change.before != change.after or not step.rung.stop):
            yield cluster.replace(change.files)
        elif not change.files and not step.rung.stop:
            setting, main = f"spec.kubernetesVersion={step.version}", "kops edit cluster"
            if release >= _FIRST_WITH_EDIT_SET:
                parts: list[Call | Prose] = [cluster.call("edit cluster", "--set", setting)]
            else:
                parts = explain_call(cluster.call("edit cluster"), main, f"set {setting}")
            yield Step("Set the version", parts, main)

    def _refresh_amis(self, change: StepChange) -> Iterator[Step]:
        if change.files and has_floating_amis(change.after):
            yield pin_amis_if_exported(next(iter(change.files)), refresh=True)
        elif not change.files and pins_amis(self.deployment.design):
            why = "If the cluster is from an exported folder, continue there, to refresh its AMIs:"
            step = pin_amis_if_exported(".", refresh=True)
            yield replace(step, parts=[Prose(why, Consent.PERSON), *step.parts])

    def _apply(self, release: tuple[int, int]) -> Step:
        why = "rolls the nodes, after the control plane"
        groups = self._select_groups_without_data()
        if groups:
            why += ", but leaves out the groups with local disks"
        return explain_step(self._cluster.apply(release, groups), why)

    def list_erased_groups(self) -> list[str]:
        return []  # without their names, the commands ask for the other groups

    def _select_groups_without_data(self) -> Word:
        """Return the instance groups to replace, with commas; empty for all."""
        if not self.disk_losses:
            return ""
        names = list(index_instance_groups(self.deployment.documents))
        others = ",".join(name for name in names if not self.has_local_data(name))
        if others and any(map(self.has_local_data, names)):
            return others
        return Expansion(
            '"${INSTANCE_GROUPS:?set it to the groups without local data, with commas}"'
        )


def _find_state_store(deployment: Deployment) -> str:
    """Return the state store, or nothing if it is unknown and KOPS_STATE_STORE must supply it."""
    design = deployment.design
    if deployment.documents:
        return find_state_store(deployment.documents, deployment.name)
    known = not is_assumed(design.origin.assumed, "provisioner.state_store")
    return design.provisioner.state_store or "" if known else ""


def _get_setting(documents: Documents, *keys: str) -> Any:
    cluster = next((each for each in documents if each.get("kind") == "Cluster"), None)
    return get_nested(cluster, "spec", *keys)
