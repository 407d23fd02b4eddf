"""Record what a kops spec says about device plugins, other add-ons and unscaled groups."""

from __future__ import annotations

from typing import Any

from advisor.formats.kops.import_context import KopsImportContext, KopsInstanceGroup
from advisor.formats.reader_context import get_nested
from advisor.plan.nodes.device_plugins import DevicePlugin
from advisor.plan.presence import SOFTWARE_FIELD

# These settings have no design field, so they are looked at without being marked as read.


def declare_installed_software(case: KopsImportContext) -> None:
    """kops installs the NVIDIA device plugin if the cluster or any group enables ``nvidiaGPU``."""
    specs = (case.spec.value, *(group.spec.value for group in case.manifest.groups))
    if any(get_nested(spec, "containerd", "nvidiaGPU", "enabled") is True for spec in specs):
        _get_declarations(case)["software"] = [DevicePlugin.NVIDIA.value]
    if get_nested(case.spec.value, "addons"):
        case.record.assume_all(SOFTWARE_FIELD, "the manifests of spec.addons are not read")


def declare_autoscaling(case: KopsImportContext, name: str, group: KopsInstanceGroup) -> None:
    """Record the node group ``name`` if kops leaves it out of its Cluster Autoscaler."""
    is_enabled = get_nested(case.spec.value, "clusterAutoscaler", "enabled") is True
    if is_enabled and get_nested(group.spec.value, "autoscale") is False:
        _get_declarations(case).setdefault("groups_without_autoscaling", []).append(name)


def _get_declarations(case: KopsImportContext) -> dict[str, Any]:
    declared: dict[str, Any] = case.record.tree.setdefault("origin", {}).setdefault("declared", {})
    return declared
