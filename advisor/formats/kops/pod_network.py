"""Exports the CNI plugin and kube-proxy.

In kops 1.36.2, ``networking`` allows only one key, an empty ``networking`` installs no
CNI, and a CNI that replaces kube-proxy requires it to be disabled explicitly.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from advisor.addons.mesh import installs_ambient_mesh
from advisor.formats.exporting.draft import has_private_nodes, is_kube_proxy_disabled
from advisor.formats.kops.capabilities import (
    RETIRED_CNI,
    get_exported_cni,
    is_cilium,
    mirrors_assets,
    pods_use_vpc_addresses,
    uses_cilium_gateway,
)
from advisor.formats.kops.draft import KopsExportContext, drop_none_values
from advisor.model.sections.infrastructure import Network
from advisor.model.vocabulary import CiliumIdentity, Cni, Encryption

_REASONS = {
    Cni.CILIUM: "Cilium: eBPF-based Services and network policy. The kops default.",
    Cni.CILIUM_ENI: "Cilium in ENI mode: pods get IP addresses from the VPC.",
    Cni.CALICO: "Calico with network policy. Uses VXLAN, because IP-in-IP is blocked more often.",
    Cni.AMAZON_VPC: "Amazon VPC CNI: pods get VPC IP addresses. ENI limits cap pods per node.",
    Cni.KUBENET: "kubenet: one VPC route per node, and no network policy.",
    Cni.FLANNEL: "Flannel overlay. Uses VXLAN, because the default udp backend is slow.",
    Cni.KUBE_ROUTER: "kube-router handles routing, Services and policy, replacing kube-proxy.",
    Cni.KOPEIO: "The kopeio overlay network.",
    Cni.KINDNET: "kindnet, the CNI from the kind project. Experimental in kops.",
    Cni.BYO: "Install a CNI plugin separately. Nodes stay NotReady until you do.",
}


def build_networking(draft: KopsExportContext) -> Any:
    """Build the Cluster's ``networking``, which has exactly one key."""
    chosen = get_exported_cni(draft.design)
    key, options = _WRITERS[chosen](draft)
    reason = _REASONS[chosen]
    if draft.design.network.cni in RETIRED_CNI:
        reason = (
            f"kops does not support {draft.design.network.cni}; this is the closest alternative. "
            f"{reason}"
        )
    return draft.with_comment({key: drop_none_values(options)}, "network.cni", reason)


def build_kube_proxy(draft: KopsExportContext) -> Any:
    """Build ``kubeProxy`` with its mode, or explicitly disabled."""
    if is_kube_proxy_disabled(draft.design):
        reason = "Must be disabled explicitly, because the CNI replaces kube-proxy."
        return draft.with_comment({"enabled": False}, "network.kube_proxy", reason)
    mode = str(draft.design.network.kube_proxy)
    return draft.with_comment(
        {"enabled": True, "proxyMode": mode},
        "network.kube_proxy",
        f"kube-proxy runs in {mode} mode.",
    )


def get_node_cidr_mask_size(draft: KopsExportContext) -> int | None:
    """Return the prefix length of each node's pod CIDR, or None for the kops default."""
    network = draft.design.network
    standard = type(network).model_fields["node_mask"].default
    if pods_use_vpc_addresses(draft.design) or network.node_mask == standard:
        return None
    return network.node_mask


def get_pod_cidr(draft: KopsExportContext) -> str | None:
    """Return the overlay's pod CIDR, or None to use the upper half of nonMasqueradeCIDR."""
    if pods_use_vpc_addresses(draft.design):
        return None
    return draft.design.network.pod_cidr


_CILIUM_FOR_AMBIENT_MESH: Final = {
    "cniExclusive": False,
    "bpfLBSock": True,  # kops rejects the next setting without it
    "bpfLBSockHostNSOnly": True,
    "enableBPFMasquerade": False,  # kops enables it in ENI mode, and it breaks health probes
}


def _build_cilium(draft: KopsExportContext) -> tuple[str, dict[str, Any]]:
    network = draft.design.network
    kvstore = network.cilium_identity == CiliumIdentity.KVSTORE
    encrypted = network.encryption != Encryption.NONE
    eni = get_exported_cni(draft.design) == Cni.CILIUM_ENI
    settings: dict[str, Any] = {
        "enableNodePort": True if is_kube_proxy_disabled(draft.design) else None,
        "ipam": "eni" if eni else None,
        "extraConfig": _build_eni_settings(network) if eni else None,
        "identityAllocationMode": "kvstore" if kvstore else None,
        "etcdManaged": True if kvstore else None,
        "enableEncryption": True if encrypted else None,
        "encryptionType": str(network.encryption) if encrypted else None,
        "hubble": draft.with_comment(
            {"enabled": True},
            "network.hubble",
            "Network flow observability. Requires cert-manager.",
        )
        if network.hubble
        else None,
        "gatewayAPI": {"enabled": True} if uses_cilium_gateway(draft.design) else None,
    }
    if installs_ambient_mesh(draft.design):
        settings |= _CILIUM_FOR_AMBIENT_MESH
    if eni:
        settings |= _build_eni_masquerading(draft)
    return "cilium", settings


def _build_eni_masquerading(draft: KopsExportContext) -> dict[str, Any]:
    """Turn masquerading off where eBPF cannot do it, because iptables misses the ENIs' addresses.

    Beside kube-proxy, the agent rejects eBPF masquerading (Cilium 1.18: daemon/cmd/daemon.go).
    """
    design = draft.design
    if is_kube_proxy_disabled(design) and not installs_ambient_mesh(design):
        return {}
    settings: dict[str, Any] = {"enableBPFMasquerade": False}
    if has_private_nodes(design):  # NET-096 reports the others
        reason = "Pods keep their VPC addresses, and use the routes of the private subnets."
        settings["disableMasquerade"] = draft.with_comment(True, "network.cni", reason)
    return settings


def _build_eni_settings(network: Network) -> dict[str, str] | None:
    settings = {}
    if network.prefix_delegation:
        settings["aws-enable-prefix-delegation"] = "true"
    if network.dns.node_local:
        # ENI mode turns on eBPF host routing, which bypasses the cache's link-local address
        # (cilium/cilium issue 36761).
        settings["enable-host-legacy-routing"] = "true"
    return settings or None


def _build_calico(draft: KopsExportContext) -> tuple[str, dict[str, Any]]:
    network = draft.design.network
    ipv6 = network.ip_family == "ipv6"
    # Unless it is false, Ubuntu nodes install a package (nodeup/pkg/model/networking/calico.go).
    unencrypted = False if mirrors_assets(draft.design) else None
    return "calico", {
        "encapsulationMode": "none" if ipv6 else "vxlan",
        "bpfEnabled": network.calico_bpf or None,
        "wireguardEnabled": True if network.encryption == Encryption.WIREGUARD else unencrypted,
    }


def _build_amazon_vpc_cni(draft: KopsExportContext) -> tuple[str, dict[str, Any]]:
    if not draft.design.network.prefix_delegation:
        return "amazonvpc", {}
    env = [{"name": "ENABLE_PREFIX_DELEGATION", "value": "true"}]
    reason = "Prefix delegation: each ENI slot holds 16 IP addresses."
    return "amazonvpc", {"env": draft.with_comment(env, "network.prefix_delegation", reason)}


def _build_kindnet(draft: KopsExportContext) -> tuple[str, dict[str, Any]]:
    wanted = draft.design.security.network_policy
    return "kindnet", {"networkPolicies": True if wanted else None}


def _make_optionless_cni_builder(
    key: str,
) -> Callable[[KopsExportContext], tuple[str, dict[str, Any]]]:
    return lambda _: (key, {})


_WRITERS: dict[Cni, Callable[[KopsExportContext], tuple[str, dict[str, Any]]]] = {
    Cni.CILIUM: _build_cilium,
    Cni.CILIUM_ENI: _build_cilium,
    Cni.CALICO: _build_calico,
    Cni.AMAZON_VPC: _build_amazon_vpc_cni,
    Cni.FLANNEL: lambda _: ("flannel", {"backend": "vxlan"}),
    Cni.KINDNET: _build_kindnet,
    Cni.KUBENET: _make_optionless_cni_builder("kubenet"),
    Cni.KUBE_ROUTER: _make_optionless_cni_builder("kuberouter"),
    Cni.KOPEIO: _make_optionless_cni_builder("kopeio"),
    Cni.BYO: _make_optionless_cni_builder("cni"),
}


def enforces_network_policy(draft_cni: Cni) -> bool:
    """Return whether this CNI enforces NetworkPolicy on kops."""
    return draft_cni in (
        Cni.CILIUM,
        Cni.CILIUM_ENI,
        Cni.CALICO,
        Cni.KUBE_ROUTER,
        Cni.KINDNET,
        Cni.BYO,
    )


def supports_encryption(draft_cni: Cni, encryption: Encryption) -> bool:
    """Return whether this CNI supports the given encryption of node-to-node traffic."""
    if draft_cni == Cni.CALICO:
        return encryption == Encryption.WIREGUARD
    return draft_cni in (Cni.CILIUM, Cni.CILIUM_ENI)


def needs_cilium_ipsec_secret(draft: KopsExportContext) -> bool:
    """Return whether the state store needs an IPsec key before the first update."""
    return is_cilium(draft.design) and draft.design.network.encryption == Encryption.IPSEC
