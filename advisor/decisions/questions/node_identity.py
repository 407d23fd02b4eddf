"""Questions about a node group's name, labels and taints."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import is_ec2_node_group
from advisor.decisions.decision import Decision, Input, Step, Value
from advisor.decisions.patches.dependent_changes import Patch
from advisor.errors import DesignError
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool


def _rename_references(design: Design, name: Value, pool: NodePool | None) -> Patch:
    """Update the applications, notes and import assumptions that refer to a renamed node group."""
    if pool is None or name == pool.name:
        return {}
    if str(name).isdecimal():  # a field path would read the name as a list index
        raise DesignError(f'Invalid node group name "{name}": expected at least one letter.')
    old, new = f"nodes.pools[{pool.name}]", f"nodes.pools[{name}]"
    patch: Patch = {
        f"workload.applications[{position}].runs_on": name
        for position, application in enumerate(design.workload.applications)
        if application.runs_on == pool.name
    }
    for path, by_field in (("notes", design.notes), ("origin.assumed", design.origin.assumed)):
        patch[path] = {field.replace(old, new): each for field, each in by_field.items()}
    return patch


NAME: Final = Decision(
    id="pool-name",
    path="nodes.pools[].name",
    pool=True,
    step=Step.NODES,
    in_dialogue=True,
    compared=False,
    title="Node group name",
    why=(
        "Names the node group in every export. Use lowercase letters, digits and hyphens. On a "
        "running cluster, a new name replaces the node group."
    ),
    input=Input.TEXT,
    also=_rename_references,
    source="EKS user guide nodes/managed-node-groups",
)

SCHEDULING: Final = (
    Decision(
        id="pool-labels",
        path="nodes.pools[].labels",
        pool=True,
        step=Step.NODES,
        in_dialogue=True,
        compared=False,
        title="Node labels",
        why=(
            "Pods select these nodes by label, with a nodeSelector or node affinity. Separate "
            "labels with commas. Example: workload=gpu, team=ml."
        ),
        input=Input.LABELS,
        applies_to_pool=is_ec2_node_group,
        source="Kubernetes docs labels",
    ),
    Decision(
        id="pool-taints",
        path="nodes.pools[].taints",
        pool=True,
        step=Step.NODES,
        in_dialogue=True,
        compared=False,
        title="Node taints",
        why=(
            "Only pods that tolerate a taint run on these nodes. Separate taints with commas. "
            "Example: nvidia.com/gpu=true:NoSchedule."
        ),
        input=Input.TAINTS,
        applies_to_pool=is_ec2_node_group,
        source="Kubernetes docs taint-and-toleration; NODE-058",
    ),
)
