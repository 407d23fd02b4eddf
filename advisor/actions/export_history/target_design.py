"""Make a design name the tool that it is exported for."""

from __future__ import annotations

from advisor.model import paths
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.vocabulary import Tool


def convert_to_target(design: Design, target: str) -> Design:
    """Return ``design`` with ``target`` as its tool. A plug-in's target leaves it unchanged."""
    if target not in set(Tool) or design.provisioner.tool == target:
        return design
    changes: dict[str, object] = {"provisioner.tool": target, "provisioner.version": None}
    if target == Tool.EKSCTL and uses_karpenter(design):
        changes["identity.irsa"] = True  # eksctl installs Karpenter only with it
    return paths.replace(design, changes)
