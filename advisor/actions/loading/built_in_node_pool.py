"""The general-purpose NodePool of EKS Auto Mode, which no file of a cluster defines.

Source: https://docs.aws.amazon.com/eks/latest/userguide/set-builtin-node-pools.html (2026-12-26).
"""

from __future__ import annotations

from typing import Final

from advisor.formats.objects.inventory import KubernetesObject
from advisor.model.design import Design
from advisor.model.values.position import Position
from advisor.model.vocabulary import PoolKind

_NAME: Final = "general-purpose"
_REQUIREMENTS: Final = (
    ("karpenter.sh/capacity-type", "In", ["on-demand"]),
    ("kubernetes.io/arch", "In", ["amd64"]),
    ("eks.amazonaws.com/instance-category", "In", ["c", "m", "r"]),
    ("eks.amazonaws.com/instance-generation", "Gt", ["4"]),
)


def build_built_in_node_pool(design: Design) -> KubernetesObject | None:
    """Return the NodePool if an import found it enabled, and there are pods to size it for."""
    is_enabled = any(
        pool.name == _NAME and pool.kind == PoolKind.AUTO_MODE for pool in design.nodes.pools
    )
    is_unsized = f"nodes.pools[{_NAME}].desired" in design.origin.assumed
    if not (is_enabled and is_unsized and design.workload.shapes):
        return None
    template = {
        "nodeClassRef": {"group": "eks.amazonaws.com", "kind": "NodeClass", "name": "default"},
        "requirements": [
            {"key": key, "operator": operator, "values": values}
            for key, operator, values in _REQUIREMENTS
        ],
    }
    body = {"spec": {"template": {"spec": template}}}
    return KubernetesObject("karpenter.sh/v1", "NodePool", "", _NAME, body, Position("", 1))
