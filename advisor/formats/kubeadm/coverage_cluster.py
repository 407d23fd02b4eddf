"""kubeadm coverage of the control plane, etcd, access and the CNI."""

from __future__ import annotations

from ipaddress import ip_network
from typing import Final

from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    Verdict,
    approximated,
    expressed,
    not_expressible,
    only_when,
    partly_manual,
)
from advisor.formats.exporting.common_coverage import NO_ADDON
from advisor.formats.exporting.draft import uses_irsa
from advisor.formats.kubeadm.cluster import get_etcd_image_tag
from advisor.formats.kubeadm.draft import (
    KubeadmDraft,
    choose_cluster_cidrs,
    has_dedicated_etcd,
)
from advisor.model.sections.infrastructure import ClusterDns, Etcd
from advisor.model.vocabulary import (
    ApiDns,
    Authorization,
    CiliumIdentity,
    Cni,
    ControlPlaneTier,
    Encryption,
    EtcdTopology,
    IpFamily,
    SecurityGroupMode,
    SupportType,
    UserAuthentication,
)

_CLUSTER: Final = "ClusterConfiguration"
_LOCAL: Final = f"{_CLUSTER}.etcd.local"
_REQUIRES_EKS: Final = not_expressible(
    "this setting requires EKS and is not exported, because kubeadm runs a self-managed control "
    "plane"
)
_CILIUM: Final = (Cni.CILIUM, Cni.CILIUM_ENI)


def build_cluster_coverage(draft: KubeadmDraft) -> CoverageTable:
    """Return the coverage of settings in kubeadm's files, however the instances are created."""
    return {
        **_build_control_plane_coverage(draft),
        **_build_etcd_coverage(draft),
        **_build_cluster_cidr_coverage(draft),
        **_build_cni_coverage(draft),
        **_build_identity_coverage(draft),
        **_build_security_coverage(draft),
    }


def _build_control_plane_coverage(draft: KubeadmDraft) -> CoverageTable:
    named = draft.design.control_plane.dns in (ApiDns.PUBLIC, ApiDns.PRIVATE)
    return {
        "control_plane.dedicated_apiservers": only_when(
            bool, not_expressible("kubeadm does not support nodes that run only the API server")
        ),
        "control_plane.max_surge": only_when(
            bool,
            not_expressible(
                "kubeadm cannot add extra control plane nodes during an upgrade; replace them "
                "one at a time"
            ),
        ),
        "control_plane.tier": only_when(
            lambda tier: tier != ControlPlaneTier.STANDARD, _REQUIRES_EKS
        ),
        "control_plane.subnet_zones": INFORMS,
        "control_plane.support_type": only_when(
            lambda kind: kind != SupportType.STANDARD, _REQUIRES_EKS
        ),
        "control_plane.zonal_shift": only_when(bool, _REQUIRES_EKS),
        "control_plane.deletion_protection": only_when(bool, _REQUIRES_EKS),
        "control_plane.logs": only_when(
            len,
            not_expressible(
                "control plane logging requires EKS; ship the logs from the control plane nodes "
                "instead"
            ),
        ),
        "control_plane.dns": expressed(f"{_CLUSTER}.controlPlaneEndpoint")
        if named
        else approximated(
            f"{_CLUSTER}.controlPlaneEndpoint",
            "the export uses a private DNS name for the API server; create the DNS record yourself",
        ),
        "control_plane.dns_zone": only_when(
            lambda zone: zone and named, expressed(f"{_CLUSTER}.controlPlaneEndpoint")
        ),
    }


def _build_etcd_coverage(draft: KubeadmDraft) -> CoverageTable:
    design = draft.design
    dedicated = has_dedicated_etcd(design)
    members = expressed(f"{_CLUSTER}.etcd.external.endpoints")
    where = draft.file("etcd-<zone>") if dedicated else _LOCAL
    standard = Etcd.model_fields
    return {
        "etcd.topology": only_when(
            lambda topology: topology != EtcdTopology.MANAGED,
            expressed(f"{_CLUSTER}.etcd"),
            not_expressible("kubeadm has no managed etcd; the export uses stacked etcd"),
        ),
        "etcd.members": members
        if dedicated
        else only_when(
            lambda count: count == design.control_plane.count,
            INFORMS,
            not_expressible(
                f"stacked etcd runs one member per control plane node "
                f"({design.control_plane.count} in total)"
            ),
        ),
        "etcd.zones": only_when(lambda zones: zones and dedicated, members),
        "etcd.version": only_when(
            lambda version: version is not None,
            expressed(f"{where}.imageTag")
            if get_etcd_image_tag(draft)
            else not_expressible(
                "set a full etcd version (x.y.z) of 3.5 or later; otherwise kubeadm uses its "
                "default version"
            ),
        ),
        "etcd.quota_gib": expressed(f"{where}.extraArgs[quota-backend-bytes]"),
        "etcd.election_timeout_ms": only_when(
            lambda timeout: timeout != standard["election_timeout_ms"].default,
            expressed(f"{where}.extraArgs[election-timeout]"),
        ),
        "etcd.clusters[].name": lambda field: _assess_etcd_cluster_name(field, draft),
        "etcd.clusters[].backup_store": only_when(
            bool, not_expressible("kubeadm does not back up etcd; schedule backups yourself")
        ),
    }


def _assess_etcd_cluster_name(field: Field, draft: KubeadmDraft) -> Verdict:
    if field.value == draft.design.etcd.clusters[0].name:
        return INFORMS
    return not_expressible(
        "the export omits this additional etcd cluster, because kubeadm runs only one"
    )


def _build_cluster_cidr_coverage(draft: KubeadmDraft) -> CoverageTable:
    written = choose_cluster_cidrs(draft)
    networking = f"{_CLUSTER}.networking"
    return {
        "network.ip_family": only_when(
            lambda family: family == IpFamily.IPV6,
            approximated(
                networking,
                "the cluster is exported as dual-stack: nodes keep IPv4, and pods get both IPv4 "
                "and IPv6 addresses",
            ),
        ),
        "network.pod_cidr": only_when(
            bool,
            INFORMS
            if written.pods is None
            else _assess_cidr(
                written.pods, f"{networking}.podSubnet", draft.design.network.pod_cidr
            ),
        ),
        "network.service_cidr": only_when(
            bool,
            _assess_cidr(
                written.services, f"{networking}.serviceSubnet", draft.design.network.service_cidr
            ),
        ),
        "network.node_mask": lambda field: _assess_node_mask(field, written.node_mask, INFORMS),
        "network.kube_proxy": expressed("KubeProxyConfiguration.mode"),
    }


def _assess_cidr(written: str, target: str, stated: str | None) -> Verdict:
    first = written.partition(",")[0]
    if stated is None or first == stated:
        return expressed(target)
    inside = ip_network(stated).version == ip_network(first).version
    note = (
        "kubeadm does not accept a CIDR of the requested size"
        if inside
        else "kubeadm does not accept the requested CIDR here"
    )
    return approximated(target, f"the export uses {first}, because {note}")


def _assess_node_mask(field: Field, written: int | None, elsewhere: Verdict) -> Verdict:
    target = f"{_CLUSTER}.controllerManager.extraArgs[node-cidr-mask-size-ipv4]"
    if written is None:
        return elsewhere
    if written == field.value:
        return expressed(target)
    return approximated(
        target,
        f"the export sets the per-node CIDR mask size to {written}, the closest that kubeadm "
        f"accepts for this pod CIDR",
    )


def _build_cni_coverage(draft: KubeadmDraft) -> CoverageTable:
    network = draft.design.network
    chosen = network.cni
    cilium = chosen in _CILIUM
    standard = ClusterDns.model_fields
    return {
        "network.vpc_id": only_when(bool, expressed("preflight.sh")),
        "network.cni": not_expressible(
            f"install {chosen} manually; the nodes stay NotReady until you do"
        ),
        "network.prefix_delegation": only_when(
            bool, NO_ADDON if chosen in (Cni.AMAZON_VPC, Cni.CILIUM_ENI) else INFORMS
        ),
        "network.network_policy_agent": only_when(
            bool, NO_ADDON if chosen == Cni.AMAZON_VPC else INFORMS
        ),
        "network.custom_networking": only_when(
            bool,
            not_expressible(
                "apply ENIConfig objects and enable custom networking in the VPC CNI Helm chart"
            ),
        ),
        "network.security_groups_for_pods": only_when(
            bool,
            not_expressible(
                "security groups for pods require the VPC resource controller, which runs only "
                "on EKS"
            ),
        ),
        "network.security_group_mode": only_when(
            lambda mode: mode != SecurityGroupMode.STANDARD,
            not_expressible("this setting applies to security groups for pods, which require EKS"),
        ),
        "network.cilium_identity": only_when(
            lambda mode: mode == CiliumIdentity.KVSTORE,
            not_expressible(
                "run a dedicated etcd cluster for Cilium and configure it in the Cilium Helm chart"
            )
            if cilium
            else INFORMS,
        ),
        "network.hubble": only_when(
            bool,
            NO_ADDON
            if cilium
            else not_expressible(
                "the export does not enable Hubble, because Hubble requires the Cilium CNI"
            ),
        ),
        "network.calico_bpf": only_when(bool, NO_ADDON if chosen == Cni.CALICO else INFORMS),
        "network.encryption": only_when(
            lambda kind: kind != Encryption.NONE,
            NO_ADDON
            if cilium
            else not_expressible(f"enable pod traffic encryption in the {chosen} CNI manually"),
        ),
        "network.dns.replicas": only_when(
            lambda count: count != standard["replicas"].default,
            NO_ADDON,
        ),
        "network.dns.autoscale": only_when(
            bool,
            not_expressible(
                "install the cluster-proportional-autoscaler to scale CoreDNS with the cluster"
            ),
        ),
        "network.dns.max_replicas": INFORMS,
        "network.dns.memory_mib": only_when(
            lambda size: size != standard["memory_mib"].default,
            not_expressible(
                "set the CoreDNS memory in the coredns Deployment after kubeadm creates it"
            ),
        ),
        "network.dns.node_local": only_when(
            bool, not_expressible("apply the NodeLocal DNSCache manifest manually")
        ),
        "network.zone_aware_routing": only_when(
            bool,
            not_expressible(
                "set spec.trafficDistribution on each Service to keep traffic within an AZ"
            ),
        ),
        "network.remote_networks": only_when(len, not_expressible("hybrid nodes require EKS")),
        "security.network_policy": only_when(
            bool,
            INFORMS
            if cilium
            or chosen == Cni.CALICO
            or (chosen == Cni.AMAZON_VPC and network.network_policy_agent)
            else not_expressible(
                f"{chosen}, as installed here, does not enforce network policies; use Cilium, "
                f"Calico, or the Amazon VPC CNI with network.network_policy_agent"
            ),
        ),
    }


def _build_identity_coverage(draft: KubeadmDraft) -> CoverageTable:
    return {
        "identity.authentication": _assess_user_authentication,
        "identity.authorization": only_when(
            lambda way: way == Authorization.ALWAYS_ALLOW,
            not_expressible(
                "the export keeps RBAC, because kubeadm's health probes and node joins need "
                "anonymous requests, which the API server rejects in AlwaysAllow mode"
            ),
        ),
        "identity.irsa": only_when(
            bool,
            expressed(f"{_CLUSTER}.apiServer.extraArgs[service-account-issuer]")
            if uses_irsa(draft.design)
            else not_expressible(
                "IRSA needs an S3 bucket for the OIDC signing keys; set identity.discovery_store"
            ),
        ),
        "identity.pod_identity": only_when(
            bool,
            not_expressible(
                "Pod Identity requires EKS; use IAM roles for service accounts (IRSA) instead"
            ),
        ),
        "identity.discovery_store": only_when(
            lambda store: store and uses_irsa(draft.design),
            expressed(f"{_CLUSTER}.apiServer.extraArgs[service-account-issuer]"),
        ),
    }


def _assess_user_authentication(field: Field) -> Verdict:
    match field.value:
        case UserAuthentication.OIDC:
            return partly_manual(
                f"{_CLUSTER}.apiServer.extraArgs[oidc-issuer-url]",
                "the export has no OIDC issuer URL, so the instructions ask for it; register the "
                "client ID kubernetes with your provider",
            )
        case UserAuthentication.IAM:
            return not_expressible(
                "install aws-iam-authenticator and configure its webhook; until then, users "
                "authenticate with client certificates"
            )
        case _:
            return INFORMS


def _build_security_coverage(draft: KubeadmDraft) -> CoverageTable:
    flags = f"{_CLUSTER}.apiServer.extraArgs"
    encrypts = draft.design.security.secrets_encryption
    return {
        "security.secrets_encryption": only_when(
            bool, expressed(f"{flags}[encryption-provider-config]")
        ),
        "security.kms_key": only_when(
            lambda key: key and encrypts,
            not_expressible(
                "the export encrypts Secrets with a local key; to use KMS, run "
                "aws-encryption-provider on every control plane node"
            ),
        ),
        "security.audit_log": only_when(bool, expressed(f"{flags}[audit-policy-file]")),
    }
