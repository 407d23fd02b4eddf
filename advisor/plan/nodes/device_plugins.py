"""Says whether a device plugin advertises the GPUs, Neuron devices and EFA of a node group."""

from __future__ import annotations

from collections.abc import Iterable
from enum import StrEnum
from typing import Any

from advisor.catalog import Catalog
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NODE_POOL_KINDS, ImageFamily, OperatingSystem, PoolKind
from advisor.plan.presence import Presence, classify_missing_software
from advisor.scheduling import Resources


class DevicePlugin(StrEnum):
    """A device plugin, by the name of its add-on."""

    NVIDIA = "nvidia-device-plugin"
    NEURON = "neuron-device-plugin"
    EFA = "aws-efa-k8s-device-plugin"

    @property
    def label(self) -> str:
        """The name in messages."""
        return f"{'Neuron' if self is DevicePlugin.NEURON else self.name} device plugin"


PLUGINS_BY_ACCELERATOR = {"gpu": DevicePlugin.NVIDIA, "neuron": DevicePlugin.NEURON}
_PLUGINS_BY_CHART = {
    "gpu-operator": DevicePlugin.NVIDIA,
    "neuron-helm-chart": DevicePlugin.NEURON,
    "neuron": DevicePlugin.NEURON,
}
"""The charts that include a plugin without saying so in their name."""


def identify_plugins(software: Iterable[str]) -> list[DevicePlugin]:
    """Return the plugins among these charts and add-ons, including forks and wrappers."""
    found = set()
    for name in software:
        words = name.upper().split("-")
        if "PLUGIN" in words:
            found |= {plugin for plugin in DevicePlugin if plugin.name in words}
        if name in _PLUGINS_BY_CHART:
            found.add(_PLUGINS_BY_CHART[name])
    return sorted(found)


def list_needed_plugins(pool: NodePool, catalog: Catalog) -> list[DevicePlugin]:
    """Return the plugins without which pods cannot request the devices of a Linux node group."""
    if pool.kind == PoolKind.FARGATE or pool.os != OperatingSystem.LINUX:
        return []
    accelerators = {k.ami_accelerator for k in map(catalog.instance_type, pool.instance_types) if k}
    needed = [plugin for name, plugin in PLUGINS_BY_ACCELERATOR.items() if name in accelerators]
    return [*needed, DevicePlugin.EFA] if pool.efa else needed


def list_requested_plugins(requests: Resources) -> list[DevicePlugin]:
    """Return the plugins that advertise what a pod requests."""
    amounts = {
        DevicePlugin.NVIDIA: requests.gpus,
        DevicePlugin.NEURON: requests.neuron_devices + requests.neuron_cores,
        DevicePlugin.EFA: requests.efa_interfaces,
    }
    return [plugin for plugin, amount in amounts.items() if amount]


def is_plugin_declared(plugin: DevicePlugin, design: Design) -> bool:
    """Return whether a chart, a DaemonSet or the provisioning tool installs ``plugin``."""
    declared = design.origin.declared
    names = (*(declared.software or ()), *(addon.name for addon in declared.addons))
    return plugin in identify_plugins(names)


def find_plugin(plugin: DevicePlugin, pool: NodePool, design: Design) -> Presence:
    """Return whether ``plugin`` runs on the nodes of ``pool``."""
    if _is_built_in(plugin, pool, design) or is_plugin_declared(plugin, design):
        return Presence.INSTALLED
    if not is_imported(design):
        is_exported = design.control_plane.managed or plugin is DevicePlugin.NVIDIA
        return Presence.INSTALLED if is_exported else Presence.NOT_INSTALLED
    if design.origin.declared.software is None:  # imported by an earlier release
        return Presence.UNKNOWN
    return classify_missing_software(design)


def _is_built_in(plugin: DevicePlugin, pool: NodePool, design: Design) -> bool:
    """See "Install Kubernetes device plugin for GPUs" in the Amazon EKS user guide (2026-12)."""
    if pool.kind == PoolKind.AUTO_MODE:
        return plugin is not DevicePlugin.EFA
    return (
        plugin is DevicePlugin.NVIDIA
        and pool.image_family == ImageFamily.BOTTLEROCKET
        and not is_stand_in(design, f"nodes.pools[{pool.name}].image_family")
    )


def build_device_plugin_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the rule facts about imported node groups. K8S-086 checks the NodePools."""
    if not is_imported(design):
        return {"missing_device_plugins": [], "shows_device_plugins": True}
    groups = [pool for pool in design.nodes.pools if pool.kind not in NODE_POOL_KINDS]
    missing = [
        (pool.name, plugin.label, presence)
        for pool in groups
        for plugin in list_needed_plugins(pool, catalog)
        if (presence := find_plugin(plugin, pool, design)) is not Presence.INSTALLED
    ]
    is_unknown = any(presence is Presence.UNKNOWN for _, _, presence in missing)
    return {
        "missing_device_plugins": [{"name": name, "plugin": label} for name, label, _ in missing],
        "shows_device_plugins": None if is_unknown else True,
    }
