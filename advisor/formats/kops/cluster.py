"""Exports the top-level kops Cluster."""

from __future__ import annotations

from typing import Any

from advisor.formats.exporting.draft import uses_ipv6
from advisor.formats.kops import access, endpoint, pod_network
from advisor.formats.kops.addons import build_addons
from advisor.formats.kops.draft import (
    KopsExportContext,
    drop_none_values,
    get_state_store_url,
    resolve_kubernetes_patch_version,
)
from advisor.formats.kops.etcd import build_etcd_clusters
from advisor.formats.kops.instances import build_cluster_containerd
from advisor.formats.kops.isolation import build_assets
from advisor.formats.kops.network import KopsSubnetLayout, build_egress_annotation, build_subnets
from advisor.formats.kops.pause_image import build_pause_image_files, build_pause_image_hooks


def build_cluster(draft: KopsExportContext, subnets: KopsSubnetLayout) -> dict[str, Any]:
    """Build the ``Cluster`` document."""
    spec = {
        "cloudProvider": "aws",
        "channel": "stable",
        "configBase": draft.with_comment(
            f"{get_state_store_url(draft.design)}/{draft.cluster}",
            "provisioner.state_store",
            "Stores the cluster spec and etcd backups: KOPS_STATE_STORE plus the cluster name.",
        ),
        "kubernetesVersion": draft.with_comment(
            resolve_kubernetes_patch_version(draft.design, draft.catalog),
            "kubernetes.version",
            "kops installs exactly this patch release.",
        ),
        "assets": build_assets(draft),
        **_build_network_fields(draft, subnets),
        **_build_api_and_ssh_access_fields(draft),
        "etcdClusters": build_etcd_clusters(draft),
        **_build_security_fields(draft),
        "fileAssets": [*access.build_audit_policy_files(draft), *build_pause_image_files(draft)]
        or None,
        "hooks": build_pause_image_hooks(draft),
        "kubelet": access.build_kubelet_settings(),
        "containerd": build_cluster_containerd(draft),
        "kubeControllerManager": _build_controller_manager(draft),
        **build_addons(draft),
    }
    return {
        "apiVersion": "kops.k8s.io/v1alpha2",
        "kind": "Cluster",
        "metadata": drop_none_values(
            {"name": draft.cluster, "annotations": build_egress_annotation(draft)}
        ),
        "spec": drop_none_values(spec),
    }


def _build_network_fields(draft: KopsExportContext, subnets: KopsSubnetLayout) -> dict[str, Any]:
    network = draft.design.network
    six = uses_ipv6(draft.design)
    return {
        "networkID": draft.with_comment(network.vpc_id, "network.vpc_id", "An existing VPC.")
        if network.vpc_id
        else None,
        "networkCIDR": draft.with_comment(
            network.vpc_cidr, "network.vpc_cidr", "VPC CIDR. Cannot be changed after creation."
        ),
        "additionalNetworkCIDRs": list(network.additional_vpc_cidrs) or None,
        "nonMasqueradeCIDR": draft.with_comment(
            "::/0" if six else network.non_masquerade_cidr,
            "network.ip_family" if six else "network.non_masquerade_cidr",
            "Pods and Services use IPv6."
            if six
            else "CIDR for pods and Services; must not overlap the VPC.",
        ),
        "podCIDR": None if six else pod_network.get_pod_cidr(draft),
        "serviceClusterIPRange": network.service_cidr,
        "networking": pod_network.build_networking(draft),
        "kubeProxy": pod_network.build_kube_proxy(draft),
        "cloudControllerManager": {} if six else None,
        "subnets": build_subnets(draft, subnets),
    }


def _build_api_and_ssh_access_fields(draft: KopsExportContext) -> dict[str, Any]:
    return {
        "topology": endpoint.build_topology(draft),
        "dnsZone": endpoint.build_dns_zone(draft),
        "api": endpoint.build_api(draft),
        "kubernetesApiAccess": endpoint.build_api_access(draft),
        "sshAccess": endpoint.build_ssh_access(draft),
    }


def _build_security_fields(draft: KopsExportContext) -> dict[str, Any]:
    return {
        "encryptionConfig": access.build_encryption_config(draft),
        "authentication": access.build_authentication(draft),
        "authorization": access.build_authorization(draft),
        "iam": access.build_iam(draft),
        "serviceAccountIssuerDiscovery": access.build_issuer_discovery(draft),
        "kubeAPIServer": access.build_api_server(draft),
    }


def _build_controller_manager(draft: KopsExportContext) -> dict[str, Any] | None:
    mask = None if uses_ipv6(draft.design) else pod_network.get_node_cidr_mask_size(draft)
    if mask is None:
        return None
    reason = "Size of each node's pod CIDR. A smaller block allows more nodes."
    return {"nodeCIDRMaskSize": draft.with_comment(mask, "network.node_mask", reason)}
