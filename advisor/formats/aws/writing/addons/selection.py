"""Select the EKS add-ons for a design, with their configuration and IAM permissions."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any, Final

from advisor.formats.aws.resource_types import NODE_MONITORING
from advisor.formats.aws.writing.addons.configuration import (
    build_coredns_values,
    build_kube_proxy_values,
    build_vpc_cni_values,
)
from advisor.formats.aws.writing.addons.identities import (
    KARPENTER_NAME,
    ControllerIdentity,
    build_addon_identity,
    build_vpc_cni_identity,
    list_controller_identities,
)
from advisor.formats.aws.writing.addons.installation import (
    configure_eks_addon,
    list_native_addons,
    resolve_eks_installation,
)
from advisor.formats.aws.writing.features import (
    ComputeForm,
    list_node_group_pools,
    needs_network_addons,
    needs_node_monitoring_agent,
    uses_external_dns_addon,
)
from advisor.formats.aws.writing.resource_selection import get_compute_form, is_fargate_only
from advisor.formats.aws.writing.stacks.logical_ids import get_addon_logical_id
from advisor.formats.exporting.draft import ExportDraft, is_windows_pool
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import Metrics

_OPTIONAL_ADDONS: Final = {
    "metrics-server": (
        "addons.metrics_server",
        "Provides CPU and memory metrics for pod autoscaling.",
    ),
    NODE_MONITORING: (
        "nodes.pools[].auto_repair",
        "Detects unhealthy nodes for EKS node auto repair.",
    ),
    "aws-ebs-csi-driver": (
        "storage.ebs_csi",
        "Provides EBS volumes for pods. EKS does not install this by default.",
    ),
    "aws-efs-csi-driver": (
        "storage.efs",
        "Mounts EFS file systems in pods.",
    ),
    "snapshot-controller": (
        "addons.snapshot_controller",
        "Creates EBS snapshots from VolumeSnapshot objects.",
    ),
    "cert-manager": ("addons.cert_manager", "Issues certificates for webhooks."),
    "external-dns": ("load_balancing.dns", "Syncs Route 53 records for Services and Ingresses."),
    "amazon-cloudwatch-observability": (
        "observability.metrics",
        "Container Insights metrics and container logs, billed per metric and per GB.",
    ),
}
"""The design field and the comment of each optional add-on."""


@dataclass(frozen=True, slots=True)
class SelectedAddon:
    """An EKS add-on to install, and the design field that enables it."""

    name: str
    path: str
    why: str
    values: dict[str, Any] | None = None
    identity: ControllerIdentity | None = None

    @property
    def resource(self) -> str:
        """The add-on's logical ID."""
        return get_addon_logical_id(self.name)


def list_addons_before_nodes(draft: ExportDraft) -> tuple[SelectedAddon, ...]:
    """Return the add-ons that must exist before nodes can become Ready."""
    design = draft.design
    if not needs_network_addons(design):
        return ()
    found = [
        SelectedAddon(
            "vpc-cni",
            "network.cni",
            "Amazon VPC CNI: pods get IP addresses from the VPC.",
            _build_cni_configuration(design),
            build_vpc_cni_identity(draft),
        ),
        SelectedAddon(
            "kube-proxy",
            "network.kube_proxy",
            "Routes Service traffic on each node.",
            build_kube_proxy_values(design),
        ),
    ]
    if design.identity.pod_identity:
        reason = "Provides IAM credentials to pods."
        found.append(SelectedAddon("eks-pod-identity-agent", "identity.pod_identity", reason))
    return tuple(_configure(draft, each) for each in found)


def list_addons_after_nodes(draft: ExportDraft) -> tuple[SelectedAddon, ...]:
    """Return the add-ons that need running nodes to become active."""
    design = draft.design
    found = []
    if needs_network_addons(design):
        values = _build_coredns_configuration(draft)
        found.append(SelectedAddon("coredns", "network.dns.replicas", "Cluster DNS.", values))
    found += list_optional_addons(draft, get_compute_form)
    return tuple(_configure(draft, each) for each in found)


def list_optional_addons(
    draft: ExportDraft, form: Callable[[NodePool, Design], ComputeForm]
) -> list[SelectedAddon]:
    """Return the add-ons other than networking and DNS, without their configuration."""
    design = draft.design
    native, installation = list_native_addons(design), resolve_eks_installation(draft)
    wanted = {
        "metrics-server": design.addons.metrics_server,
        NODE_MONITORING: needs_node_monitoring_agent(design, form),
        "aws-ebs-csi-driver": design.storage.ebs_csi and not uses_auto_mode(design),
        "aws-efs-csi-driver": design.storage.efs,
        "snapshot-controller": design.addons.snapshot_controller,
        "cert-manager": design.addons.cert_manager,
        "external-dns": uses_external_dns_addon(design),
        "amazon-cloudwatch-observability": design.observability.metrics == Metrics.CLOUDWATCH,
    }
    return [
        SelectedAddon(name, path, why, identity=build_addon_identity(installation.get(name)))
        for name, (path, why) in _OPTIONAL_ADDONS.items()
        if (wanted[name] or installation.get(name)) and (name in native or name == NODE_MONITORING)
    ]


def list_workload_identities(draft: ExportDraft) -> list[ControllerIdentity]:
    """Return the identities of the pods that can run on the nodes that Karpenter launches."""
    addons = (*list_addons_before_nodes(draft), *list_addons_after_nodes(draft))
    identities = (*(each.identity for each in addons), *list_controller_identities(draft))
    return [each for each in identities if each and each.name != KARPENTER_NAME]


def _configure(draft: ExportDraft, addon: SelectedAddon) -> SelectedAddon:
    return replace(addon, values=configure_eks_addon(draft, addon.name, addon.values))


def _build_cni_configuration(design: Design) -> dict[str, Any]:
    found = build_vpc_cni_values(design)
    return found | (
        {"enableWindowsIpam": "true"}
        if any(map(is_windows_pool, list_node_group_pools(design)))
        else {}
    )


def _build_coredns_configuration(draft: ExportDraft) -> dict[str, Any]:
    found = build_coredns_values(draft.design.network.dns)
    return {"computeType": "Fargate", **found} if is_fargate_only(draft) else found
