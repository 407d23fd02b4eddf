"""Make a design name the tool that it is exported for."""

from __future__ import annotations

from advisor.decisions.patches.dependent_changes import (
    convert_node_group_kind,
    patch_all_node_groups,
)
from advisor.model import paths
from advisor.model.design import Design, is_imported
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import PoolKind, Tool


def convert_to_target(design: Design, target: str) -> Design:
    """Return ``design`` with ``target`` as its tool. A plug-in's target leaves it unchanged."""
    if target not in set(Tool) or design.provisioner.tool == target:
        return design
    changes: dict[str, object] = {"provisioner.tool": target, "provisioner.version": None}
    if target == Tool.EKSCTL and uses_karpenter(design):
        changes["identity.irsa"] = True  # eksctl installs Karpenter only with it
    return paths.replace(design, changes)


def convert_node_groups_to_tool(design: Design) -> Design:
    """Return ``design`` with the node groups that an export to or from kops creates instead.

    Use this to evaluate a folder. Do not store the result, because the next export would take the
    other kinds of node groups for an edit.
    """
    if design.control_plane.managed or is_imported(design):
        return design
    tool, engine = design.provisioner.tool, design.autoscaling.engine
    non_kops_kinds = (PoolKind.SELF_MANAGED, PoolKind.MACHINE_DEPLOYMENT, PoolKind.MACHINE_POOL)
    kinds_to_convert = non_kops_kinds if tool is Tool.KOPS else (PoolKind.KOPS,)

    def convert_group(pool: NodePool) -> dict[str, object]:
        kind = convert_node_group_kind(pool, tool, False, engine)
        return {"kind": kind} if pool.kind in kinds_to_convert else {}

    changes = patch_all_node_groups(design, convert_group)
    return paths.replace(design, changes) if changes else design
