"""Upgrade with kops (1.37: cmd/kops, docs/gossip.md and permalinks/acm_nlb.md)."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Final

from advisor.formats.reader_context import get_nested
from advisor.formats.yaml.merge import DocumentEdit
from advisor.model.assumed_fields import is_assumed
from advisor.model.shell import quote_shell_word
from advisor.model.vocabulary import ApiDns
from advisor.upgrade.commands import UpgradeCommand, format_option
from advisor.upgrade.evidence import Documents, find_path_in_documents
from advisor.upgrade.inventory import Component, ComponentKind, list_design_addons
from advisor.upgrade.planning import Step
from advisor.upgrade.tools.base import Deployment, StepChange, ToolUpgrade, set_value
from advisor.versions import parse_major_minor

_FIRST_WITH_EXPORT_KUBECONFIG: Final = (1, 22)
_FIRST_WITH_EDIT_SET: Final = (1, 26)
"""A release in which ``kops edit cluster --set`` no longer needs a feature flag."""
_FIRST_WITH_CONTROL_PLANE_ROLE: Final = (1, 26)
_FIRST_WITH_PRUNE: Final = (1, 29)
_FIRST_WITH_RECONCILE: Final = (1, 31)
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


class KopsUpgrade(ToolUpgrade):
    """Rolls the control plane and every instance group in each step."""

    def __init__(self, deployment: Deployment) -> None:
        super().__init__(deployment)
        self._state = format_option("state", _find_state_store(deployment))
        self._target = f"--name {quote_shell_word(deployment.name)}{self._state}"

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
        self, documents: Documents, step: Step, *, al2023: bool
    ) -> Iterator[DocumentEdit]:
        if not step.rung.stop:
            for place, _ in find_path_in_documents(documents, "Cluster.spec.kubernetesVersion"):
                yield set_value(place, step.version)

    def build_commands(self, change: StepChange) -> Iterator[UpgradeCommand]:
        step, target = change.step, self._target
        assert step.rung.release is not None, "every kops step has a release"
        release = parse_major_minor(step.rung.release.kops)
        yield UpgradeCommand("kops version", f"must be {step.rung.release.patch}", ends_block=True)
        new_load_balancer = _is_changed(change, "api", "loadBalancer", "class")
        if _is_changed(change, "topology", "dns", "type"):
            yield from self._reconcile("first moves the workers off gossip DNS")
        if change.files and (change.before != change.after or not step.rung.stop):
            files = " ".join(f"-f {quote_shell_word(name)}" for name in change.files)
            yield UpgradeCommand(f"kops replace {files}{self._state}")
        elif not change.files and not step.rung.stop:
            setting = f"spec.kubernetesVersion={step.version}"
            if release >= _FIRST_WITH_EDIT_SET:
                yield UpgradeCommand(f"kops edit cluster {target} --set {setting}")
            else:
                yield UpgradeCommand(f"kops edit cluster {target}", f"set {setting}")
        yield UpgradeCommand(
            f"kops update cluster {target}", "preview the changes", ends_block=True
        )
        if new_load_balancer:
            yield from self._build_load_balancer_commands(release)
        if release >= _FIRST_WITH_RECONCILE:
            # Otherwise, autoscaled nodes could start with a kubelet newer than the API server.
            yield from self._reconcile("rolls the control plane, then the nodes")
        else:
            yield UpgradeCommand(f"kops update cluster {target} --yes")
            yield self._roll_instance_groups()
            if release >= _FIRST_WITH_PRUNE:
                yield UpgradeCommand(f"kops update cluster {target} --yes --prune")
        leftover = "; then delete the Classic Load Balancer" * (
            new_load_balancer and release < _FIRST_WITH_PRUNE
        )
        yield UpgradeCommand(
            f"kops validate cluster {target} --wait 10m",
            f"must pass before the next step{leftover}",
        )

    def _reconcile(self, why: str) -> Iterator[UpgradeCommand]:
        target = self._target
        if not self.disk_losses:
            yield UpgradeCommand(f"kops reconcile cluster {target} --yes", why)
            return
        # kops reconcile cannot leave out a group. These are its stages (reconcile_cluster.go).
        roles = "--instance-group-roles control-plane,apiserver"
        yield UpgradeCommand(f"kops update cluster {target} {roles} --yes", why)
        yield UpgradeCommand(f"kops rolling-update cluster {target} {roles} --yes")
        yield UpgradeCommand(f"kops update cluster {target} --yes")
        yield self._roll_instance_groups()

    def _roll_instance_groups(self) -> UpgradeCommand:
        roll = f"kops rolling-update cluster {self._target}"
        if not self.disk_losses:
            return UpgradeCommand(f"{roll} --yes")
        found = find_path_in_documents(self.deployment.documents, "InstanceGroup.metadata.name")
        names = [str(name) for _, name in found]
        others = ",".join(name for name in names if not self.has_local_data(name))
        groups = quote_shell_word(others)
        if not others or not any(map(self.has_local_data, names)):
            groups = '"${INSTANCE_GROUPS:?set it to the groups without local data, with commas}"'
        return UpgradeCommand(
            f"{roll} --instance-group {groups} --yes", "leaves out the groups with local disks"
        )

    def _build_load_balancer_commands(self, release: tuple[int, int]) -> Iterator[UpgradeCommand]:
        target = self._target
        yield UpgradeCommand(f"kops update cluster {target} --yes", "creates the NLB")
        if self.deployment.design.control_plane.dns in (ApiDns.GOSSIP, ApiDns.NONE):
            role = "control-plane" if release >= _FIRST_WITH_CONTROL_PLANE_ROLE else "Master"
            yield UpgradeCommand(
                f"kops rolling-update cluster {target} --instance-group-roles {role} --cloudonly "
                "--yes",
                "adds the NLB to the API certificate; the API is down meanwhile",
            )
        export = "kubeconfig" if release >= _FIRST_WITH_EXPORT_KUBECONFIG else "kubecfg"
        yield UpgradeCommand(f"kops export {export} {target} --admin", "repeat on every client")


def _find_state_store(deployment: Deployment) -> str:
    """Return the state store, or nothing if it is unknown and KOPS_STATE_STORE must supply it."""
    design = deployment.design
    if deployment.documents:
        base, _, name = str(_get_setting(deployment.documents, "configBase")).rpartition("/")
        return base if name == deployment.name else ""
    known = not is_assumed(design.origin.assumed, "provisioner.state_store")
    return design.provisioner.state_store or "" if known else ""


def _get_setting(documents: Documents, *keys: str) -> Any:
    cluster = next((each for each in documents if each.get("kind") == "Cluster"), None)
    return get_nested(cluster, "spec", *keys)


def _is_changed(change: StepChange, *keys: str) -> bool:
    return bool(_get_setting(change.before, *keys) != _get_setting(change.after, *keys))
