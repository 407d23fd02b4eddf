"""Export and import of the CNI plugin and kube-proxy.

In kops 1.36.2, ``networking`` allows only one key, an empty ``networking`` installs no
CNI, and a CNI that replaces kube-proxy requires it to be disabled explicitly.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from advisor.addons.mesh import installs_ambient_mesh
from advisor.formats.exporting.draft import is_kube_proxy_disabled
from advisor.formats.kops.capabilities import (
    RETIRED_CNI,
    get_exported_cni,
    is_cilium,
    mirrors_assets,
    pods_use_vpc_addresses,
    uses_cilium_gateway,
)
from advisor.formats.kops.draft import KopsExportContext, drop_none_values
from advisor.formats.kops.reader import KopsImportContext
from advisor.formats.reader_context import DocumentView
from advisor.model.vocabulary import CiliumIdentity, Cni, Encryption, IngressController, KubeProxy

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
    return "cilium", {
        "enableNodePort": True if is_kube_proxy_disabled(draft.design) else None,
        "ipam": "eni" if eni else None,
        "extraConfig": {"aws-enable-prefix-delegation": "true"}
        if eni and network.prefix_delegation
        else None,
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
        **(_CILIUM_FOR_AMBIENT_MESH if installs_ambient_mesh(draft.design) else {}),
    }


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


# Import

_NETWORKS: Final = {
    "amazonvpc": Cni.AMAZON_VPC,
    "calico": Cni.CALICO,
    "canal": Cni.CANAL,
    "cilium": Cni.CILIUM,
    "classic": Cni.CLASSIC,
    "cni": Cni.BYO,
    "external": Cni.EXTERNAL,
    "flannel": Cni.FLANNEL,
    "kindnet": Cni.KINDNET,
    "kopeio": Cni.KOPEIO,
    "kubenet": Cni.KUBENET,
    "kuberouter": Cni.KUBE_ROUTER,
    "lyftvpc": Cni.LYFT,
    "romana": Cni.ROMANA,
    "weave": Cni.WEAVE,
}
_ENFORCES_POLICY: Final = (Cni.CILIUM, Cni.CILIUM_ENI, Cni.CALICO, Cni.CANAL, Cni.WEAVE,
                           Cni.KUBE_ROUTER, Cni.ROMANA)  # fmt: skip
_PREFIXES: Final = "ENABLE_PREFIX_DELEGATION"


def read_pod_network(case: KopsImportContext) -> None:
    """Import the CNI plugin, its options and kube-proxy."""
    networking = case.spec.get("networking")
    chosen = [key for key in networking.non_null_keys() if key in _NETWORKS]
    if not chosen:
        reason = "spec.networking has no CNI plugin, so kops installs none and nodes stay NotReady"
        case.record.infer("network.cni", Cni.BYO.value, networking.place, reason)
        cni = Cni.BYO
        options = networking
    else:
        options = networking.get(chosen[0])
        eni = chosen[0] == "cilium" and options.get("ipam").text() == "eni"
        cni = Cni.CILIUM_ENI if eni else _NETWORKS[chosen[0]]
        case.record.read("network.cni", cni.value, options.place)
        for key in chosen[1:]:
            other = networking.get(key)
            case.record.record_unsupported(
                other.place, other.value, "a second CNI plugin; kops accepts only one"
            )
    _read_cni_options(case, cni, options)
    _read_kube_proxy(case)
    _infer_network_policy_support(case, cni, options)


def _read_cni_options(case: KopsImportContext, cni: Cni, options: DocumentView) -> None:
    if cni in (Cni.CILIUM, Cni.CILIUM_ENI):
        _read_cilium(case, options, eni=cni is Cni.CILIUM_ENI)
    elif cni is Cni.CALICO:
        case.flag(
            "network.calico_bpf",
            options.get("bpfEnabled"),
            False,
            "Calico uses iptables by default",
        )
        _read_encryption(case, options.get("wireguardEnabled"), Encryption.WIREGUARD)
    elif cni is Cni.AMAZON_VPC:
        _record_prefix_delegation(case, _find_prefix_delegation_env(options), options)


def _read_cilium(case: KopsImportContext, options: DocumentView, *, eni: bool) -> None:
    kind = options.get("encryptionType")
    wanted = Encryption.WIREGUARD if kind.text() == "wireguard" else Encryption.IPSEC
    _read_encryption(case, options.get("enableEncryption"), wanted)
    mode = options.get("identityAllocationMode")
    identity = CiliumIdentity.KVSTORE if mode.text() == "kvstore" else CiliumIdentity.CRD
    case.choose(
        "network.cilium_identity",
        mode,
        identity.value if mode else None,
        identity.value,
        "Cilium stores identities as CRDs by default",
        mode,
    )
    options.get("etcdManaged")
    hubble = options.get("hubble")
    if hubble and not hubble.has("enabled"):
        case.record.infer(
            "network.hubble",
            True,
            hubble.place,
            "a hubble section enables Hubble unless enabled is false",
        )
    else:
        case.flag("network.hubble", hubble.get("enabled"), False, "Hubble is disabled by default")
    gateway = options.get("gatewayAPI")
    if gateway and gateway.get("enabled").flag() is not False:
        value = IngressController.GATEWAY_API_CILIUM.value
        case.record.infer(
            "load_balancing.ingress",
            value,
            gateway.place,
            "Cilium's Gateway API support is enabled",
        )
    if eni:
        extra = options.get("extraConfig", "aws-enable-prefix-delegation")
        _record_prefix_delegation(case, extra if extra.text() == "true" else None, options)


def _read_encryption(case: KopsImportContext, switch: DocumentView, kind: Encryption) -> None:
    if switch.flag():
        case.record.read("network.encryption", kind.value, switch.place)
    else:
        reason = "traffic between nodes is not encrypted by default"
        case.record.default("network.encryption", Encryption.NONE.value, reason, switch.place)


def _find_prefix_delegation_env(options: DocumentView) -> DocumentView | None:
    for each in options.get("env").items():
        if each.get("name").text() == _PREFIXES:
            value = each.get("value")
            return value if value.text() == "true" or value.flag() else None
    return None


def _record_prefix_delegation(
    case: KopsImportContext, switch: DocumentView | None, options: DocumentView
) -> None:
    if switch is not None:
        case.record.read("network.prefix_delegation", True, switch.place)
    else:
        reason = "prefix delegation is disabled by default"
        case.record.default("network.prefix_delegation", False, reason, options.place)


def _read_kube_proxy(case: KopsImportContext) -> None:
    proxy = case.spec.get("kubeProxy")
    enabled, mode = proxy.get("enabled"), proxy.get("proxyMode")
    known = {each.value for each in KubeProxy}
    if enabled.flag() is False:
        case.record.read("network.kube_proxy", KubeProxy.OFF.value, enabled.place)
    else:
        stated = mode.text() if mode.text() in known else None
        usual = KubeProxy.IPTABLES.value
        case.choose(
            "network.kube_proxy",
            mode,
            stated,
            usual,
            "kops runs kube-proxy in iptables mode by default",
            proxy,
        )


def _infer_network_policy_support(case: KopsImportContext, cni: Cni, options: DocumentView) -> None:
    """Record whether the CNI enforces NetworkPolicy. The manifest does not show if any exist."""
    enforced = cni in _ENFORCES_POLICY
    place = options.place
    if cni is Cni.KINDNET:
        switch = options.get("networkPolicies")
        enforced = switch.flag() is True
        place = switch.place
    if cni is Cni.BYO:
        return
    verb = "enforces" if enforced else "does not enforce"
    case.record.infer(
        "security.network_policy", enforced, place, f"{cni.value} {verb} NetworkPolicy"
    )
