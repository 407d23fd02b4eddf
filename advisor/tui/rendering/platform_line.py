"""Describes a design's platform in one line."""

from __future__ import annotations

from advisor.model.derived_fields import is_derived
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import knowledge


def name_platform(design: Design, *, has_preset_tool: bool = False) -> str:
    """Return the tool if the user chose it, or else the type of the control plane."""
    if has_preset_tool or is_derived(design, "provisioner.tool"):
        return "EKS" if design.control_plane.managed else "self-managed"
    return design.provisioner.tool.value


def format_platform_line(design: Design, *, has_preset_tool: bool = False) -> str:
    """Return ``eu-central-1 · EKS · Kubernetes 1.36``, or say which of these are unknown."""
    paths = ("placement.region", "kubernetes.version")
    if any(knowledge(design, path).is_stand_in for path in paths):
        from advisor.report.wording.findings import describe_platform  # only imports need it

        return describe_platform(design)
    platform = name_platform(design, has_preset_tool=has_preset_tool)
    return f"{design.placement.region} · {platform} · Kubernetes {design.kubernetes.version}"
