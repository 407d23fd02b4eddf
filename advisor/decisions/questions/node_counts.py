"""Questions about node group size, AZs and Auto Scaling group layout."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import (
    is_ec2_node_group,
)
from advisor.decisions.decision import Decision, DependentFieldsBuilder, Input, Option, Step, Value
from advisor.decisions.patches.dependent_changes import Patch, get_node_group_field_path
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    PoolKind,
)

_STEP: Final = Step.NODES
_KINDS_WITHOUT_ASG: Final = frozenset({PoolKind.KARPENTER, PoolKind.AUTO_MODE, PoolKind.FARGATE})


def _uses_auto_scaling_group(pool: NodePool) -> bool:
    return pool.kind not in _KINDS_WITHOUT_ASG


def _make_size_bounds_patcher(field: str) -> DependentFieldsBuilder:
    """Return a patch builder that keeps min <= desired <= max when ``field`` changes."""

    def patch_of(design: Design, value: Value, pool: NodePool | None) -> Patch:
        if pool is None:
            return {}
        low, desired, high = pool.min, pool.desired, pool.max
        if field == "min":
            low, desired, high = value, max(desired, value), max(high, desired, value)
        elif field == "max":
            low, desired, high = min(low, value), min(desired, value), value
        else:
            low, desired, high = min(low, value), value, max(high, value)
        sizes = {"min": low, "desired": desired, "max": high}
        base = {"on_demand_base": min(pool.on_demand_base, high)}
        return {
            get_node_group_field_path(design, pool, name): each
            for name, each in (sizes | base).items()
        }

    return patch_of


DECISIONS: Final = (
    Decision(
        id="pool-min",
        path="nodes.pools[].min",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Minimum node count",
        why=(
            "The minimum size of this node group, across all Availability Zones. Instance "
            "launches can fail for hours during an AZ outage, so the remaining nodes must handle "
            "peak load. With three AZs, provision 1.5 times the peak."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=5_000,
        unit="nodes",
        also=_make_size_bounds_patcher("min"),
        source="availability model (data/availability.json); AZ-006",
    ),
    Decision(
        id="pool-desired",
        path="nodes.pools[].desired",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        title="Desired node count",
        why=(
            "The initial size of this node group, which the cost estimate uses. An autoscaler "
            "adjusts it between the minimum and maximum."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=5_000,
        unit="nodes",
        also=_make_size_bounds_patcher("desired"),
        source="k8s-advisor recommendation",
    ),
    Decision(
        id="pool-max",
        path="nodes.pools[].max",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Maximum node count",
        why=(
            "The maximum size of this node group, across all Availability Zones. It caps the "
            "cost of a runaway deployment. Your vCPU quota must allow it, and new accounts start "
            "with 5 vCPUs."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=5_000,
        unit="nodes",
        also=_make_size_bounds_patcher("max"),
        source="EKS best practices scalability/quotas",
    ),
    Decision(
        id="pool-zones",
        path="nodes.pools[].zones",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        title="Node group AZs",
        why=(
            "Select none to use all cluster Availability Zones. Restrict the node group if it "
            "needs a zonal resource, such as a GPU instance type offered in only two AZs."
        ),
        input=Input.MANY,
        options_from="zones",
        one_way=(
            "A new AZ needs a subnet. That takes a new cluster if eksctl created the VPC, or if it "
            "would move the EKS control plane."
        ),
        source="AZ-003",
    ),
    Decision(
        id="pool-group-per-zone",
        path="nodes.pools[].group_per_zone",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Auto Scaling group layout",
        why=(
            "An EBS volume is tied to one Availability Zone, and Cluster Autoscaler cannot "
            "choose which AZ a multi-AZ Auto Scaling group (ASG) grows in. A multi-AZ ASG also "
            "terminates nodes to rebalance itself."
        ),
        input=Input.SWITCH,
        applies_to_pool=_uses_auto_scaling_group,
        source="2018 talk; autoscaler#501; EKS user guide nodes/managed-node-groups",
        options=(
            Option(
                True,
                "One ASG per AZ",
                "The autoscaler can add a node in the AZ of a pod's EBS volume, but you have more "
                "groups to update.",
            ),
            Option(
                False,
                "One multi-AZ ASG",
                "Simpler to manage.",
                detail="Suitable if no pod uses EBS volumes and AZ rebalancing is disabled.",
                also={"nodes.pools[].az_rebalance": False},
            ),
        ),
    ),
    Decision(
        id="pool-zonal-volumes",
        path="nodes.pools[].hosts_zonal_volumes",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        title="Pods with EBS volumes",
        why=(
            "Whether pods with EBS volumes run on this node group. A volume ties its pod to one "
            "Availability Zone, so each AZ needs spare capacity. When a node stops responding, "
            "its pods wait about 12 minutes for their volumes."
        ),
        input=Input.SWITCH,
        applies_to_pool=is_ec2_node_group,
        source="EBS CSI driver FAQ; availability model (data/availability.json)",
        options=(
            Option(
                True,
                "Run on this node group",
                "Each volume is tied to one AZ, so k8s-advisor checks that every AZ has spare "
                "capacity and its own Auto Scaling group.",
            ),
            Option(
                False,
                "Not on this node group",
                "No pod on these nodes uses an EBS volume, so the pods can move to any AZ.",
            ),
        ),
    ),
)
