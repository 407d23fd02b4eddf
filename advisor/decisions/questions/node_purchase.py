"""Questions about Spot, purchase options, root volumes and IMDS for a node group."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import is_ec2_node_group
from advisor.decisions.decision import Decision, Input, Option, Step, Value
from advisor.decisions.patches.dependent_changes import (
    Patch,
    convert_node_group_kind,
    get_node_group_field_path,
)
from advisor.decisions.questions import keywords
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    Interruption,
    NodeUpgrade,
    PoolKind,
)

_STEP: Final = Step.NODES
_KINDS_UPGRADED_BY_AWS: Final = {PoolKind.MANAGED_NODE_GROUP, PoolKind.AUTO_MODE, PoolKind.FARGATE}
_HALF_COMMITTED: Final = {"on-demand": 50, "savings-plan-1y": 50}
_BASE_COMMITTED: Final = {"on-demand": 25, "savings-plan-1y": 25, "committed-3y": 50}


def _uses_spot(pool: NodePool) -> bool:
    return is_ec2_node_group(pool) and pool.spot_percent > 0


def _build_spot_percent_patch(design: Design, percent: Value, pool: NodePool | None) -> Patch:
    if pool is None:
        return {}
    base = pool.on_demand_base if percent else 0
    after = pool.model_copy(update={"spot_percent": percent, "on_demand_base": base})
    changes = {"on_demand_base": base}
    if percent:
        changes["warm_pool"] = 0
    return _adapt_to_spot_mix(design, after, changes)


def _build_on_demand_base_patch(design: Design, base: Value, pool: NodePool | None) -> Patch:
    if pool is None:
        return {}
    return _adapt_to_spot_mix(design, pool.model_copy(update={"on_demand_base": base}), {})


def _adapt_to_spot_mix(design: Design, after: NodePool, fields: Patch) -> Patch:
    """Adjust the node group type, interruption handler and upgrade method to a new Spot mix."""
    kind = after.kind
    if (
        kind in (PoolKind.MANAGED_NODE_GROUP, PoolKind.SELF_MANAGED)
        and design.control_plane.managed
    ):
        engine = design.autoscaling.engine
        kind = convert_node_group_kind(after, design.provisioner.tool, True, engine)
    patch: Patch = {
        get_node_group_field_path(design, after, k): v for k, v in {**fields, "kind": kind}.items()
    }
    notices = kind in (PoolKind.KOPS, PoolKind.SELF_MANAGED)
    unheard = design.autoscaling.interruption in (Interruption.NONE, Interruption.MANAGED)
    if after.spot_percent and notices and unheard:
        handler = "karpenter" if uses_karpenter(design) else "node-termination-handler"
        patch["autoscaling.interruption"] = handler
    others = (pool.kind for pool in design.nodes.pools if pool.name != after.name)
    if (
        design.upgrades.nodes == NodeUpgrade.MANAGED
        and not {kind, *others} & _KINDS_UPGRADED_BY_AWS
    ):
        patch["upgrades.nodes"] = "rolling-update"
    return patch


DECISIONS: Final = (
    Decision(
        id="pool-spot",
        path="nodes.pools[].spot_percent",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.SAVINGS,
        essential=True,
        title="Spot percentage",
        why=(
            "The share of nodes above the On-Demand base that run on Spot. Spot saves about half "
            "to two thirds. EC2 reclaims Spot Instances with two minutes' notice, often many of "
            "the same type and AZ at once."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=100,
        unit="%",
        applies_to_pool=is_ec2_node_group,
        also=_build_spot_percent_patch,
        source=(
            "availability model (data/availability.json); EKS best practices cost/cost_opt_compute"
        ),
    ),
    Decision(
        id="pool-on-demand-base",
        path="nodes.pools[].on_demand_base",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        title="On-Demand base capacity",
        why=(
            "The number of nodes that never run on Spot. Keep enough for system pods and for "
            "workloads that cannot be interrupted."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=5_000,
        unit="nodes",
        applies_to_pool=_uses_spot,
        also=_build_on_demand_base_patch,
        source="NODE-009",
    ),
    Decision(
        id="pool-purchase",
        path="nodes.pools[].purchase",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.SAVINGS,
        title="Node purchase option",
        why=(
            "How you pay for the nodes that are not Spot. The nodes up to the minimum count run "
            "all year, so committing to them is low risk. Do not commit to capacity that scales "
            "down at night."
        ),
        input=Input.CHOICE,
        applies_to_pool=is_ec2_node_group,
        source="AWS price list",
        options=(
            Option("on-demand", "On-Demand", "Full price, with no commitment."),
            Option(
                "savings-plan-1y",
                "EC2 Instance Savings Plan, 1 year",
                "Saves about a third on any size in the instance family.",
                detail="The cost estimate uses Reserved Instance rates.",
            ),
            Option(
                "savings-plan-3y",
                "EC2 Instance Savings Plan, 3 years",
                "Saves more than half on any size in the instance family.",
                detail="The cost estimate uses Reserved Instance rates.",
            ),
            Option(
                "committed-1y",
                "Reserved Instances, 1 year",
                "Saves about a third.",
                detail="Charged even if unused, but can be resold.",
            ),
            Option(
                "committed-3y",
                "Reserved Instances, 3 years",
                "Saves more than half.",
                detail="Charged even if unused, but can be resold.",
            ),
            Option(
                _HALF_COMMITTED,
                "50% Savings Plan, 50% On-Demand",
                "A 1-year plan covers the nodes that always run.",
                detail="Set other percentages in the design file or with `k8s-advisor ask`.",
            ),
            Option(
                _BASE_COMMITTED,
                "50% RI, 25% Savings Plan, 25% On-Demand",
                "3-year Reserved Instances and a 1-year Savings Plan cover the base load.",
                detail="The On-Demand nodes can be removed at any time.",
            ),
            Option(
                "compute-savings-plan-1y",
                "Compute Savings Plan, 1 year",
                "Costs about 25% less than On-Demand, in any instance family and region.",
            ),
            Option(
                "compute-savings-plan-3y",
                "Compute Savings Plan, 3 years",
                "Costs about 50% less than On-Demand, in any instance family and region.",
            ),
        ),
    ),
    Decision(
        id="pool-root",
        path="nodes.pools[].root.size_gib",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        title="Root volume size",
        why=(
            "The root volume stores container images, logs and emptyDir volumes. kops defaults to "
            "128 GiB per node ({gp3_128_gib_month}/month), but few nodes need more than 60 GiB."
        ),
        input=Input.NUMBER,
        minimum=10,
        maximum=65_536,
        unit="GiB",
        applies_to_pool=lambda pool: is_ec2_node_group(pool) and pool.kind != PoolKind.AUTO_MODE,
        source="kops v1.36.2 defaults; NODE-012",
    ),
    Decision(
        id="pool-imds-hops",
        path="nodes.pools[].imds.hops",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        title="IMDS hop limit",
        why=(
            "With a hop limit of 2, any pod can get the node's IAM credentials from the instance "
            "metadata service (IMDS). A limit of 1 blocks this, but you must then configure the "
            "region and VPC ID for add-ons such as the AWS Load Balancer Controller."
        ),
        input=Input.CHOICE,
        applies_to_pool=is_ec2_node_group,
        source="kops v1.36.2 defaults; checkov CKV_AWS_341; EKS best practices security/iam",
        options=(
            Option(1, "1 hop (pods blocked)", "Pods use their own IAM roles."),
            Option(
                2,
                "2 hops (pods allowed)",
                "Software that relies on IMDS keeps working in pods, but a compromised pod gets "
                "the node's IAM role.",
            ),
        ),
    ),
)
