"""Reads the CNI settings of kops manifests."""

from __future__ import annotations

from typing import Final

from advisor.formats.kops.import_context import KopsImportContext
from advisor.formats.reader_context import DocumentView
from advisor.model.vocabulary import CiliumIdentity, Cni, Encryption, IngressController, KubeProxy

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
