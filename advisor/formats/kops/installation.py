"""Which add-ons kops installs, and which of them it gives IAM permissions."""

from __future__ import annotations

from functools import partial
from typing import Final

from advisor.addons.addon import Installation
from advisor.addons.target import Credentials, Distribution, Target
from advisor.formats.exporting.bundle_model.description import resolve_installation
from advisor.formats.exporting.draft import uses_irsa
from advisor.formats.exporting.placeholder_pods import describe_placeholder_pods
from advisor.formats.kops.capabilities import uses_external_dns
from advisor.formats.kops.draft import KopsExportContext
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.plan.layout import pool_zones

_CNI_ADDONS: Final = ("aws-vpc-cni", "calico", "calico-crds", "cilium", "flannel")
_ALWAYS_NATIVE: Final = (
    *_CNI_ADDONS,
    "aws-cloud-controller-manager",
    "aws-ebs-csi-driver",
    "aws-load-balancer-controller",
    "aws-node-termination-handler",
    "cluster-autoscaler",
    "coredns",
    "karpenter",
    "kube-proxy",
    "metrics-server",
    "pod-identity-webhook",
    "snapshot-controller",
)
"""The add-ons that the cluster spec enables if the design uses them."""

_ALWAYS_GRANTED: Final = (
    "aws-cloud-controller-manager",
    "aws-ebs-csi-driver",
    "aws-load-balancer-controller",
    "aws-node-termination-handler",
    "aws-vpc-cni",
    "cilium",
    "cluster-autoscaler",
    "external-dns",
    "karpenter",
)
"""The add-ons for which kops writes IAM permissions whenever it installs them."""


def list_kops_addons(design: Design) -> frozenset[str]:
    """Return the catalog names of the add-ons that kops installs if the design uses them."""
    optional = {
        "cert-manager": design.addons.cert_manager,
        "external-dns": uses_external_dns(design),
    }
    return frozenset((*_ALWAYS_NATIVE, *(name for name, on in optional.items() if on)))


def resolve_kops_installation(draft: KopsExportContext) -> Installation:
    """Return the add-ons. Those that kops does not manage need its webhook to use IRSA."""
    design = draft.design
    has_roles = uses_irsa(design) and design.addons.pod_identity_webhook
    target = Target(
        Distribution.KOPS,
        Credentials.IRSA if has_roles else Credentials.NODE,
        native=list_kops_addons(design),
        interruption_queue=True,
        placeholder_pods=describe_placeholder_pods(draft, partial(_list_node_pool_names, design)),
    )
    return resolve_installation(draft, target)


def _list_node_pool_names(design: Design, pool: NodePool) -> list[str]:
    """kops names each NodePool after its instance group."""
    if not pool.group_per_zone:
        return [pool.name]
    return [f"{pool.name}-{zone}" for zone in pool_zones(pool, design)]


def list_granted_addons(draft: KopsExportContext) -> frozenset[str]:
    """Return the add-ons that need IAM permissions and get them from the cluster spec.

    kops has a role for cert-manager only with IRSA.
    """
    known = set(_ALWAYS_GRANTED)
    if uses_irsa(draft.design):
        known.add("cert-manager")
    return frozenset(
        addon.name
        for addon in resolve_kops_installation(draft).addons
        if addon.native and addon.credentials and addon.name in known
    )
