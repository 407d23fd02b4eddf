"""Questions about the CNI, kube-proxy, pod IP addresses and DNS caching."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import (
    is_eks,
    is_eks_with_vpc_cni,
    is_self_managed,
    uses_cilium,
    uses_ipv4,
    uses_kops,
)
from advisor.decisions.decision import Condition, Decision, Input, Option, Step
from advisor.decisions.patches.dependent_changes import Patch, make_cni_patcher
from advisor.decisions.questions import keywords
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.vocabulary import Cni

_STEP: Final = Step.NETWORK
_CAN_ENCRYPT: Final = frozenset({Cni.CILIUM, Cni.CILIUM_ENI, Cni.CALICO})


def _build_cni_option(cni: Cni, name: str, applies: Condition) -> Option:
    return Option(cni.value, name, also=make_cni_patcher(cni), applies=applies)


def _build_retired_cni_option(cni: Cni, name: str, tradeoff: str) -> Option:
    return Option(cni.value, name, tradeoff, make_cni_patcher(cni), history=True, summary="Retired")


def _is_self_managed_ipv4(design: Design) -> bool:
    return is_self_managed(design) and uses_ipv4(design)


def _has_configurable_vpc_cni_ips(design: Design) -> bool:
    return design.network.cni == Cni.AMAZON_VPC and uses_ipv4(design) and not uses_auto_mode(design)


def _enable_hubble_dependencies(design: Design) -> Patch:
    return {"addons.cert_manager": True} if uses_kops(design) else {}


_PLUGIN: Final = (
    Decision(
        id="cni",
        path="network.cni",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="CNI plugin",
        why=(
            "The CNI determines whether pods use VPC IP addresses, whether network policies are "
            "enforced, and whether the cluster can grow past 256 nodes. Older overlays such as "
            "Weave and Canal are no longer supported."
        ),
        input=Input.CHOICE,
        one_way=(
            "Changing the CNI disrupts a running cluster and leaves parts of the old one behind. "
            "Plan a new cluster instead (kops docs networking)."
        ),
        source="kops docs networking; EKS best practices networking/vpc-cni; ONE-004",
        options=(
            _build_cni_option(
                Cni.AMAZON_VPC, "Amazon VPC CNI", lambda d: uses_ipv4(d) or is_eks(d)
            ),
            _build_cni_option(
                Cni.CILIUM,
                "Cilium",
                lambda d: not uses_auto_mode(d) and (uses_ipv4(d) or is_self_managed(d)),
            ),
            _build_cni_option(Cni.CILIUM_ENI, "Cilium (ENI mode)", _is_self_managed_ipv4),
            _build_cni_option(
                Cni.CALICO,
                "Calico",
                lambda d: not uses_auto_mode(d) and (uses_ipv4(d) or is_self_managed(d)),
            ),
            _build_cni_option(
                Cni.KUBENET,
                "kubenet",
                lambda d: _is_self_managed_ipv4(d) and d.network.node_subnets == "public",
            ),
            _build_cni_option(Cni.FLANNEL, "Flannel", _is_self_managed_ipv4),
            _build_cni_option(Cni.KUBE_ROUTER, "kube-router", _is_self_managed_ipv4),
            _build_cni_option(Cni.KINDNET, "kindnet", _is_self_managed_ipv4),
            _build_cni_option(Cni.BYO, "Bring your own CNI", lambda d: not uses_auto_mode(d)),
            _build_retired_cni_option(Cni.KOPEIO, "kopeio", "Retired. kops 1.37 rejects it."),
            _build_retired_cni_option(Cni.WEAVE, "Weave", "No longer supported by kops."),
            _build_retired_cni_option(
                Cni.CANAL, "Canal", "Not supported by kops on Kubernetes 1.28 and later."
            ),
            _build_retired_cni_option(Cni.ROMANA, "Romana", "No longer supported by kops."),
            _build_retired_cni_option(Cni.LYFT, "Lyft VPC", "No longer supported by kops."),
            _build_retired_cni_option(Cni.CLASSIC, "Classic", "No longer supported by kops."),
            _build_retired_cni_option(
                Cni.EXTERNAL, "External", "Not supported by kops on Kubernetes 1.26 and later."
            ),
        ),
    ),
    Decision(
        id="kube-proxy",
        path="network.kube_proxy",
        step=_STEP,
        in_dialogue=True,
        title="kube-proxy mode",
        why=(
            "How Service traffic is routed to pods. iptables slows down above about 1,000 "
            "Services, and IPVS is deprecated as of Kubernetes 1.35. Cilium, kube-router and "
            "Calico in eBPF mode replace kube-proxy and require it to be disabled."
        ),
        input=Input.CHOICE,
        applies=lambda d: not uses_cilium(d) and d.network.cni != Cni.KUBE_ROUTER,
        source="EKS best practices networking/ipvs; kubernetes 1.35 notes",
        options=(
            Option(
                "iptables",
                "iptables",
                "The default.",
                detail="Suitable for up to about 1,000 Services.",
            ),
            Option(
                "nftables",
                "nftables",
                "Scales better than iptables and is stable as of Kubernetes 1.33.",
                detail="Requires a recent kernel.",
            ),
            Option("ipvs", "IPVS", "Deprecated since Kubernetes 1.35.", history=True),
            Option(
                "off",
                "No kube-proxy",
                "Use only if the CNI replaces kube-proxy.",
                applies=lambda d: d.network.cni in (Cni.CALICO, Cni.BYO),
            ),
        ),
    ),
    Decision(
        id="network-encryption",
        path="network.encryption",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.COMPLIANCE,
        title="Node-to-node encryption",
        why=(
            "Nitro instances encrypt traffic between each other in hardware, within a VPC. "
            "WireGuard adds encryption that you control, at the cost of some CPU and a smaller "
            "MTU."
        ),
        input=Input.CHOICE,
        applies=lambda d: d.network.cni in _CAN_ENCRYPT and uses_ipv4(d),
        source="kops docs networking/cilium",
        options=(
            Option(
                "none",
                "None",
                "No overhead.",
                detail="Nitro instances still encrypt traffic in transit.",
            ),
            Option("wireguard", "WireGuard", "Fast and simple, with automatic key rotation."),
            Option(
                "ipsec",
                "IPsec",
                "Use if you need IPsec ciphers.",
                detail="You rotate the keys.",
                applies=uses_cilium,
            ),
        ),
    ),
    Decision(
        id="hubble",
        path="network.hubble",
        step=_STEP,
        in_dialogue=True,
        title="Hubble flow visibility",
        why=(
            "Hubble records network flows and shows which connections were denied, which speeds "
            "up troubleshooting. On kops, it requires cert-manager."
        ),
        input=Input.SWITCH,
        applies=uses_cilium,
        source="kops v1.36.2 validation.go:1381",
        options=(
            Option(
                True, "Enabled", "Uses some memory on every node.", also=_enable_hubble_dependencies
            ),
            Option(False, "Disabled", "Nothing to operate, but no visibility into network flows."),
        ),
    ),
)

_POD_ADDRESSES: Final = (
    Decision(
        id="network-policy-agent",
        path="network.network_policy_agent",
        step=_STEP,
        in_dialogue=True,
        title="VPC CNI network policy enforcement",
        why=(
            "The Amazon VPC CNI ignores NetworkPolicy resources until its network policy agent "
            "is enabled. The agent supports Linux nodes, but not Fargate or Windows."
        ),
        input=Input.SWITCH,
        applies=is_eks_with_vpc_cni,
        source="EKS user guide networking; NET-019",
        options=(
            Option(True, "Enabled", "Uses a little memory on every node."),
            Option(False, "Disabled", "Network policies have no effect."),
        ),
    ),
    Decision(
        id="prefix-delegation",
        path="network.prefix_delegation",
        step=_STEP,
        in_dialogue=True,
        title="Prefix delegation",
        why=(
            "Assigns pod IP addresses in blocks of 16, which raises the limit on an m5.large "
            "from 29 to 110 pods. Blocks must be contiguous, so a fragmented subnet can have "
            "free IPs but no free blocks."
        ),
        input=Input.SWITCH,
        applies=lambda d: _has_configurable_vpc_cni_ips(d) or d.network.cni == Cni.CILIUM_ENI,
        source="EKS best practices networking/prefix-mode_linux",
        options=(
            Option(
                True,
                "Enabled",
                "Allows many more pods per node.",
                detail="Requires Nitro instances, and works best with dedicated subnets.",
            ),
            Option(
                False,
                "Disabled",
                "IP addresses are assigned individually.",
                detail="Network interfaces limit the pods per node.",
            ),
        ),
    ),
    Decision(
        id="custom-networking",
        path="network.custom_networking",
        step=_STEP,
        in_dialogue=True,
        title="VPC CNI custom networking",
        why=(
            "Places pods in separate subnets from a secondary CIDR, such as 100.64.0.0/16, to "
            "conserve primary VPC IP addresses. Pods can no longer use the node's primary "
            "network interface, which lowers the limit on an m5.large from 29 to 20 pods."
        ),
        input=Input.SWITCH,
        applies=lambda d: is_eks_with_vpc_cni(d) and _has_configurable_vpc_cni_ips(d),
        one_way="A change that deletes or moves a subnet in use needs a new cluster.",
        source="EKS best practices networking/vpc-cni",
        options=(
            Option(
                True,
                "Enabled",
                "Conserves routable IP addresses, but allows fewer pods per node and needs more "
                "setup.",
            ),
            Option(
                False,
                "Disabled",
                "Pods and nodes share subnets.",
                also={"network.pod_vpc_cidr": None},
            ),
        ),
    ),
    Decision(
        id="security-groups-for-pods",
        path="network.security_groups_for_pods",
        step=_STEP,
        in_dialogue=True,
        title="Security groups for pods",
        why=(
            "Assigns security groups to individual pods, for example so that a database accepts "
            "connections only from specific pods. Requires instance types with ENI trunking, "
            "which excludes the T family."
        ),
        input=Input.SWITCH,
        applies=lambda d: is_eks_with_vpc_cni(d) and not uses_auto_mode(d),
        source="EKS best practices networking/sgpp",
        options=(
            Option(
                True,
                "Enabled",
                "Security group rules apply to pods.",
                detail="Fewer pods fit on a node, and they start more slowly.",
            ),
            Option(
                False, "Disabled", "Use network policies to restrict traffic inside the cluster."
            ),
        ),
    ),
    Decision(
        id="node-local-dns",
        path="network.dns.node_local",
        step=_STEP,
        in_dialogue=True,
        title="NodeLocal DNSCache",
        why=(
            "Caches DNS on every node. The VPC resolver accepts only 1,024 packets per second "
            "from each network interface, and each dropped packet delays a lookup by 5 seconds. "
            "DNS failures can be severe: Zalando lost cluster DNS for over an hour in 2019."
        ),
        input=Input.SWITCH,
        source="EKS best practices networking/monitoring; k8s.af Zalando, Preply",
        options=(
            Option(
                True,
                "Enabled",
                "Runs one small pod per node.",
                detail="Incompatible with security groups for pods in strict mode.",
            ),
            Option(False, "Disabled", "Sufficient below about 500 queries per second per node."),
        ),
    ),
)

DECISIONS: Final = _PLUGIN + _POD_ADDRESSES
