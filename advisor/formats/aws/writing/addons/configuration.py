"""Build the configuration values of EKS add-ons.

The values are the same in every format. Each format decides which add-ons it lists and how the
others are installed.
"""

from __future__ import annotations

from typing import Any

from advisor.model.design import Design
from advisor.model.sections.infrastructure import ClusterDns
from advisor.model.vocabulary import (
    IpFamily,
    KubeProxy,
    SecurityGroupMode,
)


def build_vpc_cni_values(design: Design) -> dict[str, Any]:
    """Build the configuration values of the ``vpc-cni`` add-on."""
    network = design.network
    env: dict[str, str] = {}
    if network.prefix_delegation and network.ip_family != IpFamily.IPV6:
        env |= {"ENABLE_PREFIX_DELEGATION": "true", "WARM_PREFIX_TARGET": "1"}
    if network.security_groups_for_pods:
        strict = network.security_group_mode == SecurityGroupMode.STRICT
        env |= {
            "ENABLE_POD_ENI": "true",
            "POD_SECURITY_GROUP_ENFORCING_MODE": "strict" if strict else "standard",
        }
    found: dict[str, Any] = {"env": env} if env else {}
    return found | ({"enableNetworkPolicy": "true"} if network.network_policy_agent else {})


def build_coredns_values(dns: ClusterDns) -> dict[str, Any]:
    """Build the configuration values of the ``coredns`` add-on."""
    found: dict[str, Any] = {"resources": {"limits": {"memory": f"{dns.memory_mib}Mi"}}}
    if not dns.autoscale:
        return found | {"replicaCount": dns.replicas}
    most = max(dns.replicas, dns.max_replicas)
    return found | {
        "autoScaling": {"enabled": True, "minReplicas": dns.replicas, "maxReplicas": most}
    }


def build_kube_proxy_values(design: Design) -> dict[str, Any]:
    """Build the configuration values of the ``kube-proxy`` add-on; iptables needs none."""
    if design.network.kube_proxy != KubeProxy.IPVS:
        return {}
    return {"mode": "ipvs", "ipvs": {"scheduler": "rr"}}
