"""Decide which add-ons EKS installs, and resolve the others from the add-on catalog."""

from __future__ import annotations

import json
from collections.abc import Mapping
from functools import partial
from typing import Any, Final

from advisor.addons.addon import Installation
from advisor.addons.capacity import list_static_pools
from advisor.addons.target import Credentials, Distribution, Target
from advisor.catalog import Catalog
from advisor.formats.aws.writing.features import get_kubernetes_minor, uses_external_dns_addon
from advisor.formats.aws.writing.nodes.auto_mode import list_node_pool_names
from advisor.formats.aws.writing.resource_selection import needs_interruption_queue
from advisor.formats.exporting.bundle_model.description import (
    ContextGuard,
    resolve_installation,
)
from advisor.formats.exporting.bundle_model.placeholders import mark_missing_answers
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.placeholder_pods import describe_placeholder_pods
from advisor.formats.exporting.shell import format_command
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.vocabulary import Cni
from advisor.plan.addresses.reserved_enis import count_reserved_enis
from advisor.plan.layout import cache_per_design
from advisor.plan.network.pod_subnets import uses_pod_node_class

_CORE: Final = frozenset({"aws-vpc-cni", "kube-proxy", "coredns", "eks-pod-identity-agent"})
_OPTIONAL: Final = frozenset(
    {
        "amazon-cloudwatch-observability",
        "aws-ebs-csi-driver",
        "aws-efs-csi-driver",
        "cert-manager",
        "external-dns",
        "metrics-server",
        "snapshot-controller",
    }
)
_CALLED_BY_API_SERVER: Final = frozenset({"cert-manager", "metrics-server"})
"""The EKS control plane cannot reach overlay addresses, so these need the host network."""
_OVERLAYS: Final = (Cni.CILIUM, Cni.CALICO)


def waits_for_karpenter(design: Design) -> bool:
    """Return whether the cluster has no nodes until Karpenter is installed."""
    return uses_karpenter(design) and not list_static_pools(design)


def list_native_addons(design: Design) -> frozenset[str]:
    """Return the catalog names of the add-ons that become EKS add-ons if the design uses them."""
    native = _CORE | _OPTIONAL
    if not uses_external_dns_addon(design):
        native -= {"external-dns"}
    if design.origin.running:
        return native
    # The files of an imported cluster keep their add-ons.
    waits_for_node_class = uses_pod_node_class(design) and design.origin.tool is None
    if waits_for_karpenter(design) or waits_for_node_class:
        return _CORE  # creating the others would wait for nodes, and so for the install script
    if design.network.cni in _OVERLAYS and not uses_auto_mode(design):
        native -= _CALLED_BY_API_SERVER
    return native


def build_eks_target(draft: ExportDraft) -> Target:
    """Describe the EKS cluster that the CloudFormation and Terraform exports create."""
    return _build_eks_target(draft.design, draft.catalog)


@cache_per_design
def _build_eks_target(design: Design, catalog: Catalog) -> Target:
    """One export asks for every add-on and role, and the placeholder pods are slow to size."""
    draft = ExportDraft(design, catalog)
    credentials = Credentials.IRSA if design.identity.irsa else Credentials.NODE
    return Target(
        Distribution.EKS,
        Credentials.POD_IDENTITY if design.identity.pod_identity else credentials,
        native=list_native_addons(design),
        interruption_queue=needs_interruption_queue(design),
        kubernetes_version=get_kubernetes_minor(design),
        placeholder_pods=describe_placeholder_pods(draft, partial(list_node_pool_names, draft)),
        reserved_enis=count_reserved_enis(design),
    )


def resolve_eks_installation(draft: ExportDraft) -> Installation:
    """Return the add-ons of the cluster that ``build_eks_target`` describes."""
    return resolve_installation(draft, build_eks_target(draft))


def configure_eks_addon(
    draft: ExportDraft, name: str, values: Mapping[str, Any] | None = None
) -> dict[str, Any]:
    """Return an EKS add-on's configuration: ``values`` and what the catalog adds to them."""
    addon = resolve_eks_installation(draft).get("aws-vpc-cni" if name == "vpc-cni" else name)
    return _merge(values or {}, _mark_answers(addon.eks_configuration) if addon else {})


def _mark_answers(configuration: Mapping[str, Any]) -> dict[str, Any]:
    marked: dict[str, Any] = json.loads(mark_missing_answers(json.dumps(configuration)))
    return marked


def _merge(base: Mapping[str, Any], added: Mapping[str, Any]) -> dict[str, Any]:
    merged = dict(base)
    for key, value in added.items():
        nested = isinstance(value, Mapping) and isinstance(merged.get(key), Mapping)
        merged[key] = _merge(merged[key], value) if nested else value
    return merged


def format_kubeconfig_command(design: Design) -> str:
    """Return the command that adds the cluster to the kubeconfig and selects it."""
    region = design.placement.region
    return format_command(
        "aws", "eks", "update-kubeconfig", "--region", region, "--name", design.name
    )


def build_eks_guard(design: Design) -> ContextGuard:
    """Recognize the cluster by its endpoint, which is unique across accounts and Regions."""
    connect = f"Run: {format_kubeconfig_command(design)}"
    return ContextGuard("cluster.server", '"https://$API_HOST"', connect)


EKS_LOOKUPS: Final = {
    "API_HOST": "get_eks_api_host",
    "VPC_ID": "describe_eks_cluster resourcesVpcConfig.vpcId",
    "CLUSTER_ROLE": "get_cluster_role",
    "QUEUE_URL": 'aws sqs get-queue-url --queue-name "$CLUSTER" --query QueueUrl --output text',
}
"""Lookups that work for an EKS cluster whichever tool created it."""
