"""Record the device plugins that a provisioning tool installs without being told to."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from advisor.model.derived_fields import update_origin
from advisor.model.vocabulary import ImageFamily, Tool
from advisor.plan.nodes.device_plugins import DevicePlugin, list_needed_plugins
from advisor.plan.presence import SOFTWARE_FIELD

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.import_result import ImportedField
    from advisor.model.design import Design

_AMAZON_LINUX = (ImageFamily.AL2, ImageFamily.AL2023)


def declare_software(
    design: Design, source: str, declarations: Sequence[ImportedField], catalog: Catalog
) -> Design:
    """Return ``design`` with ``origin.declared.software``, if a node group has a device."""
    if any(each.path == SOFTWARE_FIELD for each in declarations):  # a reader has assumed it
        design = update_origin(design, assumed=design.origin.assumed | {SOFTWARE_FIELD: None})
    needs = [(pool, p) for pool in design.nodes.pools for p in list_needed_plugins(pool, catalog)]
    if not needs:
        return design
    declared = design.origin.declared
    software = set(declared.software or ())
    if source == Tool.EKSCTL:  # ClusterTasksForNodeGroups in pkg/eks/tasks.go, eksctl 0.215
        software |= {
            plugin.value
            for pool, plugin in needs
            if plugin is not DevicePlugin.NVIDIA or pool.image_family in _AMAZON_LINUX
        }
    declared = declared.model_copy(update={"software": tuple(sorted(software))})
    return update_origin(design, declared=declared)
