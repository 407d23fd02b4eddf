"""Read design fields from the configuration values of EKS add-ons, which every format shares."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final, NamedTuple

from advisor.formats.aws.resource_types import NODE_MONITORING
from advisor.formats.import_result import Place
from advisor.formats.reader_context import DesignRecorder, get_nested
from advisor.formats.yaml.documents import Tree
from advisor.model.vocabulary import (
    KubeProxy,
    SecurityGroupMode,
)

ADDON_BY_FIELD: Final[Mapping[str, str]] = {
    "storage.ebs_csi": "aws-ebs-csi-driver",
    "storage.efs": "aws-efs-csi-driver",
    "addons.snapshot_controller": "snapshot-controller",
    "addons.cert_manager": "cert-manager",
}
"""Boolean design fields, each with the add-on whose presence enables it."""
GUARDDUTY_AGENT: Final = "aws-guardduty-agent"
"""The runtime monitoring add-on. GuardDuty can install it even if no file lists it."""
CONFIGURABLE_ADDONS: Final = ("vpc-cni", "kube-proxy", "coredns", NODE_MONITORING, GUARDDUTY_AGENT)
"""The add-ons that ``read_addon_settings`` handles."""

_MEMORY: Final = re.compile(r"([0-9]+)Mi")
_MODES: Final = (KubeProxy.IPVS, KubeProxy.IPTABLES, KubeProxy.NFTABLES)


class AddonConfiguration(NamedTuple):
    """An add-on's location in the source file and its configuration values."""

    place: Place
    values: Tree


def read_addon_settings(
    record: DesignRecorder, addons: Mapping[str, AddonConfiguration], section: Place | None
) -> None:
    """Record the design fields set by ``addons``; defaults are attributed to ``section``."""
    _read_vpc_cni_settings(record, addons.get("vpc-cni"), section)
    _read_kube_proxy_mode(record, addons.get("kube-proxy"), section)
    _read_coredns_settings(record, addons.get("coredns"))
    if agent := addons.get(GUARDDUTY_AGENT):
        record.read("security.runtime_monitoring", True, agent.place)


def _read_vpc_cni_settings(
    record: DesignRecorder, addon: AddonConfiguration | None, section: Place | None
) -> None:
    told = addon.values if addon else {}
    place = addon.place if addon else section or (0,)
    env = get_nested(told, "env") or {}
    switches = {
        "network.prefix_delegation": get_nested(env, "ENABLE_PREFIX_DELEGATION"),
        "network.security_groups_for_pods": get_nested(env, "ENABLE_POD_ENI"),
        "network.network_policy_agent": get_nested(told, "enableNetworkPolicy"),
    }
    for path, stated in switches.items():
        if _is_true(stated):
            record.read(path, True, place)
        else:
            record.default(
                path, False, "disabled unless set in the vpc-cni add-on configuration", section
            )
    enforced = _is_true(switches["network.network_policy_agent"])
    reason = (
        "the VPC CNI enforces network policies"
        if enforced
        else "network policy enforcement is not enabled in the VPC CNI"
    )
    record.infer("security.network_policy", enforced, place, reason)
    mode = get_nested(env, "POD_SECURITY_GROUP_ENFORCING_MODE")
    if mode in ("strict", "standard"):
        record.read("network.security_group_mode", SecurityGroupMode(mode).value, place)
    if _is_true(get_nested(env, "AWS_VPC_K8S_CNI_CUSTOM_NETWORK_CFG")):
        record.read("network.custom_networking", True, place)


def _is_true(stated: Any) -> bool:
    return str(stated).lower() == "true"


def _read_kube_proxy_mode(
    record: DesignRecorder, addon: AddonConfiguration | None, section: Place | None
) -> None:
    path, mode = "network.kube_proxy", get_nested(addon.values, "mode") if addon else None
    if addon is not None and mode in _MODES:
        record.read(path, KubeProxy(mode).value, addon.place)
    else:
        record.default(path, KubeProxy.IPTABLES.value, "kube-proxy defaults to iptables", section)


def _read_coredns_settings(record: DesignRecorder, addon: AddonConfiguration | None) -> None:
    if addon is None or not addon.values:
        reason = "EKS does not autoscale CoreDNS by default; an autoscaler may be installed later"
        record.assume("network.dns.autoscale", False, reason)
        return
    scaling = get_nested(addon.values, "autoScaling") or {}
    scaled = get_nested(scaling, "enabled") is True
    replicas = get_nested(scaling, "minReplicas") if scaled else None
    if not isinstance(replicas, int):
        replicas = addon.values.get("replicaCount")
    if isinstance(replicas, int):
        record.read("network.dns.replicas", replicas, addon.place)
    most = get_nested(scaling, "maxReplicas")
    if scaled and isinstance(most, int) and most != replicas:  # an export raises it to the minimum
        record.read("network.dns.max_replicas", most, addon.place)
    record.read("network.dns.autoscale", scaled, addon.place)
    memory = _MEMORY.fullmatch(str(get_nested(addon.values, "resources", "limits", "memory")))
    if memory:
        record.read("network.dns.memory_mib", int(memory[1]), addon.place)
