"""Say how the nodes of an export get a newer AMI: what to run, or who does it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from enum import StrEnum
from typing import Final

from advisor.formats.aws.writing.features import ComputeForm
from advisor.formats.aws.writing.nodes.amis import get_custom_ami
from advisor.formats.aws.writing.nodes.karpenter import get_karpenter_custom_ami
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.draft import is_windows_pool
from advisor.formats.exporting.folder import INSTALL
from advisor.formats.exporting.folder_scripts import CHANGE_SCRIPT
from advisor.formats.exporting.shell import format_command
from advisor.formats.steps.lines import Heading
from advisor.formats.steps.scripts import APPLY_SCRIPT
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import AMI_UPDATE_INTERVAL

_EXPORT_AGAIN: Final = f"export again and run ./{CHANGE_SCRIPT}"


class AmiUpdate(StrEnum):
    """How nodes get a newer AMI. The value is its description."""

    MANAGED_GROUP = (
        "For each managed node group, run aws eks update-nodegroup-version {cluster_name} "
        "--nodegroup-name NAME. EKS then drains and replaces its nodes. For the names, run aws eks "
        "list-nodegroups {cluster_name}."
    )
    EKSCTL_MANAGED_GROUP = (
        "For each managed node group, run eksctl upgrade nodegroup {cluster} --name NAME. EKS then "
        "drains and replaces its nodes. For the names, run eksctl get nodegroup {cluster}."
    )
    EKSCTL_GROUP = (
        f"Give each self-managed node group a new name in the design, {_EXPORT_AGAIN}. The new "
        "group starts with the latest AMI, and the script drains and deletes the old one."
    )
    TERRAFORM_GROUP = (
        "In each self-managed node group, drain one node at a time and terminate its instance. "
        "Its replacement starts with the latest AMI."
    )
    # A change set ignores a new value behind a dynamic reference
    # (aws-cloudformation/cloudformation-coverage-roadmap#844).
    CLOUDFORMATION_GROUP = (
        "A self-managed node group takes the latest AMI only when something else in the stack "
        "changes. To update it at any other time, set its custom_image to the ID of the latest "
        f"EKS-optimized AMI, {_EXPORT_AGAIN}."
    )
    SELF_MANAGED_STACK = (
        f"Run ./{APPLY_SCRIPT}, which gives the launch templates the latest Ubuntu AMI. It then "
        "asks, takes an etcd backup and replaces one instance at a time: etcd, the control plane, "
        "and each worker after draining it. If it stops, fix the cause and run it again."
    )
    KARPENTER = (
        f"For Karpenter's nodes, run UPDATE_AMI=yes ./{INSTALL} karpenter, also right after each "
        "Kubernetes upgrade. Karpenter then replaces them within its disruption budgets."
    )
    KOPS = (
        f"Run UPDATE_AMI=yes ./{APPLY_SCRIPT}, which takes the latest AMIs and replaces all "
        "instances. A Kubernetes upgrade does that too."
    )
    IMPORTED_KOPS = (
        "Run kops update cluster --yes, and then kops rolling-update cluster --yes. Instance "
        "groups that name no fixed AMI get the latest."
    )
    CAPA_EKS_DEPLOYMENT = (
        "For each MachineDeployment, run clusterctl alpha rollout restart machinedeployment/NAME "
        "in the management cluster. Its new instances start with the latest AMI."
    )
    CAPA_PUBLIC_AMI = (
        "CAPA's public AMIs follow the Kubernetes patch version. Set kubernetes.version to a newer "
        "one from clusterawsadm ami list, export again and follow the change steps."
    )
    KUBEADM = (
        "The export does not create the instances, so patch their operating system yourself. "
        "Drain one node at a time before you restart or replace it."
    )
    CUSTOM = (
        "For a node group with a custom AMI, build a patched one, set custom_image to its ID, "
        f"{_EXPORT_AGAIN}."
    )
    AUTO_MODE = "AWS replaces Auto Mode nodes with patched ones, after at most 21 days."
    FARGATE = "AWS patches Fargate nodes, and evicts their pods to do so."
    KARPENTER_WINDOWS = "Karpenter replaces its Windows nodes whenever AWS publishes an AMI."
    # CAPA 2.13.0: ReconcileLaunchTemplate looks up the AMI in each reconciliation.
    CAPA_LAUNCH_TEMPLATE = (
        "CAPA replaces the nodes of a MachinePool with a launch template whenever AWS publishes "
        "an AMI. To choose the time yourself, set the node group's custom_image."
    )


_AUTOMATIC: Final = (
    AmiUpdate.AUTO_MODE,
    AmiUpdate.FARGATE,
    AmiUpdate.KARPENTER_WINDOWS,
    AmiUpdate.CAPA_LAUNCH_TEMPLATE,
)


def choose_karpenter_update(pool: NodePool) -> AmiUpdate:
    """Return how the nodes of a NodePool on EKS get a newer AMI."""
    if get_karpenter_custom_ami(pool):
        return AmiUpdate.CUSTOM
    return AmiUpdate.KARPENTER_WINDOWS if is_windows_pool(pool) else AmiUpdate.KARPENTER


def list_eks_updates(
    design: Design,
    get_form: Callable[[NodePool, Design], ComputeForm],
    *,
    self_managed: AmiUpdate,
    managed: AmiUpdate = AmiUpdate.MANAGED_GROUP,
) -> Iterator[AmiUpdate]:
    """Yield the updates of an EKS cluster, given the target's own for its node groups."""
    by_form = {
        ComputeForm.MANAGED: managed,
        ComputeForm.SELF_MANAGED: self_managed,
        ComputeForm.FARGATE: AmiUpdate.FARGATE,
        ComputeForm.AUTO: AmiUpdate.AUTO_MODE,
    }
    if uses_auto_mode(design):  # its built-in NodePools need no node group in the design
        yield AmiUpdate.AUTO_MODE
    for pool in design.nodes.pools:
        form = get_form(pool, design)
        if form is ComputeForm.KARPENTER:
            yield choose_karpenter_update(pool)
        elif form in (ComputeForm.MANAGED, ComputeForm.SELF_MANAGED) and get_custom_ami(pool):
            yield AmiUpdate.CUSTOM
        else:
            yield by_form[form]


def list_custom_updates(design: Design) -> list[AmiUpdate]:
    """Return the update for custom AMIs, if a node group has one."""
    return [AmiUpdate.CUSTOM] if any(pool.custom_image for pool in design.nodes.pools) else []


def describe_ami_updates(deployment: Deployment, updates: Iterable[AmiUpdate]) -> Iterator[str]:
    """Yield the README's section about AMI updates, with the user's own steps first."""
    chosen = set(updates)
    if not chosen:
        return
    region = ("--region", deployment.design.placement.region)
    options = {
        "cluster": format_command("--cluster", deployment.cluster, *region),
        "cluster_name": format_command("--cluster-name", deployment.cluster, *region),
    }
    yield Heading("Patch the nodes")
    if manual := [each for each in AmiUpdate if each in chosen and each not in _AUTOMATIC]:
        yield (
            "Running nodes keep their AMI until you act. Do the following "
            f"{AMI_UPDATE_INTERVAL}, and whenever a security bulletin affects them."
        )
        yield from (each.format_map(options) for each in manual)
    yield from (each.value for each in _AUTOMATIC if each in chosen)
