"""Questions about node and pod autoscaling."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import (
    build_tool_condition,
    has_private_nodes,
    is_eks,
    is_self_managed,
)
from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.patches.autoscaler_switch import (
    make_autoscaler_patcher,
    place_karpenter_on_fargate,
    place_karpenter_on_node_group,
)
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.vocabulary import NodeAutoscaler, PoolKind, Tool

_STEP: Final = Step.NODES


def _has_ec2_node_groups(design: Design) -> bool:
    return any(
        pool.kind not in (PoolKind.FARGATE, PoolKind.AUTO_MODE) for pool in design.nodes.pools
    )


def _can_install_karpenter(design: Design) -> bool:
    """Without EKS, only kops has the user data with which Karpenter's nodes join."""
    return is_eks(design) or design.provisioner.tool == Tool.KOPS


DECISIONS: Final = (
    Decision(
        id="autoscaler",
        path="autoscaling.engine",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Node autoscaler",
        why=(
            "Adds and removes nodes as demand changes. A new node takes 2 to 5 minutes with "
            "Cluster Autoscaler and about 1 minute with Karpenter. Cluster Autoscaler resizes "
            "groups of identical instances, while Karpenter picks an instance type for the "
            "pending pods."
        ),
        input=Input.CHOICE,
        one_way="eksctl sets up Karpenter only when it creates the cluster.",
        source=(
            "availability model (data/availability.json); EKS best practices autoscaling; 2018 talk"
        ),
        options=(
            Option(
                "cluster-autoscaler",
                "Cluster Autoscaler",
                also=make_autoscaler_patcher(NodeAutoscaler.CLUSTER_AUTOSCALER),
            ),
            Option(
                "karpenter",
                "Karpenter",
                also=make_autoscaler_patcher(NodeAutoscaler.KARPENTER),
                applies=_can_install_karpenter,
            ),
            Option(
                "auto-mode",
                "EKS Auto Mode",
                also=make_autoscaler_patcher(NodeAutoscaler.AUTO_MODE),
                applies=lambda d: is_eks(d) and not build_tool_condition(Tool.CAPA)(d),
            ),
            Option("none", "None (fixed size)", also=make_autoscaler_patcher(NodeAutoscaler.NONE)),
        ),
    ),
    Decision(
        id="interruption",
        path="autoscaling.interruption",
        step=_STEP,
        in_dialogue=True,
        title="Spot interruption handling",
        why=(
            "Drains a Spot node before EC2 reclaims it. The two-minute notice is enough to move "
            "pods if a handler acts on it. Self-managed node groups need their own handler, and "
            "two handlers on one node conflict."
        ),
        input=Input.CHOICE,
        applies=_has_ec2_node_groups,
        one_way="eksctl creates Karpenter's interruption queue only together with the cluster.",
        source="aws-node-termination-handler README; kops v1.36.2 validation.go:2135",
        options=(
            Option(
                "node-termination-handler",
                "Node Termination Handler",
                "For self-managed Auto Scaling groups.",
                detail="Adds an SQS queue and a few EventBridge rules, which cost a few cents per "
                "month.",
                applies=lambda d: not uses_karpenter(d) and not uses_auto_mode(d),
            ),
            Option(
                "managed",
                "Managed by EKS",
                "EKS drains managed node groups and Auto Mode nodes automatically.",
                applies=lambda d: is_eks(d) and not uses_karpenter(d),
            ),
            Option(
                "karpenter",
                "Karpenter",
                "Uses Karpenter's interruption queue.",
                detail="Node Termination Handler must be disabled.",
                applies=uses_karpenter,
            ),
            Option(
                "none",
                "None",
                "Pods stop with the node and take about 5 minutes to restart elsewhere.",
            ),
        ),
    ),
    Decision(
        id="karpenter-host",
        path="autoscaling.karpenter.runs_on",
        step=_STEP,
        in_dialogue=True,
        title="Karpenter controller placement",
        why=(
            "Where the Karpenter controller runs. On a node that it manages, Karpenter can evict "
            "itself, and then no new nodes launch. Give it a small amount of separate capacity."
        ),
        input=Input.CHOICE,
        applies=uses_karpenter,
        source="EKS best practices autoscaling/karpenter; NODE-006",
        options=(
            Option(
                "node-group",
                "Dedicated node group",
                "Two always-on nodes, with spare capacity for other system pods.",
                also=place_karpenter_on_node_group,
            ),
            Option(
                "fargate",
                "Fargate",
                "Two small Fargate pods, with no nodes to maintain.",
                also=place_karpenter_on_fargate,
                applies=lambda d: (
                    is_eks(d) and has_private_nodes(d) and not build_tool_condition(Tool.CAPA)(d)
                ),
            ),
            Option(
                "control-plane",
                "Control plane nodes",
                "No extra cost.",
                detail="Karpenter shares the nodes with the API server.",
                applies=is_self_managed,
            ),
            Option(
                "karpenter",
                "Karpenter-managed nodes",
                "Risky: Karpenter can remove the node that it runs on, and then no new nodes "
                "launch.",
                history=True,
            ),
        ),
    ),
    Decision(
        id="karpenter-zonal-shift",
        path="autoscaling.karpenter.zonal_shift",
        step=_STEP,
        in_dialogue=True,
        title="Karpenter zonal shift",
        why=(
            "Stops Karpenter from launching nodes in an Availability Zone that a zonal shift "
            "took out of service. This setting is disabled by default."
        ),
        input=Input.SWITCH,
        applies=lambda d: is_eks(d) and uses_karpenter(d),
        source="Karpenter docs settings; AZ-007",
        options=(
            Option(True, "Enabled", "Karpenter avoids the impaired AZ, at no charge."),
            Option(False, "Disabled", "New nodes can launch in the impaired AZ."),
        ),
    ),
    Decision(
        id="karpenter-node-repair",
        path="autoscaling.karpenter.node_repair",
        step=_STEP,
        title="Karpenter node auto repair (alpha)",
        why=(
            "Karpenter can replace a node that is unhealthy for 30 minutes, or 10 for a failed "
            "GPU. The feature is alpha, and terminates the node without draining it. It pauses "
            "while over 20% of a NodePool is unhealthy."
        ),
        input=Input.SWITCH,
        applies=lambda d: is_eks(d) and uses_karpenter(d),
        in_dialogue=False,
        source="Karpenter 1.14 docs disruption, settings",
        options=(
            Option(
                True,
                "Enabled",
                "Alpha. Unhealthy nodes are terminated without draining.",
                detail="Their pods get no grace period, and PodDisruptionBudgets do not apply.",
            ),
            Option(False, "Disabled", "An unhealthy node stays until you delete it."),
        ),
    ),
    Decision(
        id="hpa",
        path="autoscaling.hpa",
        step=_STEP,
        in_dialogue=True,
        title="Horizontal Pod Autoscaler (HPA)",
        why=(
            "Adds pods when load rises, which in turn triggers the node autoscaler. HPA requires "
            "metrics-server, which is not built into EKS."
        ),
        input=Input.SWITCH,
        source="OBS-004; 2018 talk",
        options=(
            Option(
                True,
                "Enabled",
                "Replica counts follow load within about a minute.",
                also={"addons.metrics_server": True},
            ),
            Option(False, "Disabled", "Replica counts stay as you set them."),
        ),
    ),
    Decision(
        id="vpa",
        path="autoscaling.vpa",
        step=_STEP,
        in_dialogue=True,
        title="Vertical Pod Autoscaler (VPA)",
        why=(
            "Measures usage and adjusts resource requests. Guessed requests are a common source "
            "of waste, because nodes are fully reserved but mostly idle. VPA is useful even in "
            "recommendation-only mode."
        ),
        input=Input.SWITCH,
        source="EKS best practices cost; k8s-advisor recommendation",
        options=(
            Option(
                True,
                "Enabled",
                "Right-sizes requests.",
                detail="Restarts pods unless it runs in recommendation-only mode.",
            ),
            Option(False, "Disabled", "Requests stay as you set them, regardless of usage."),
        ),
    ),
    Decision(
        id="keda",
        path="autoscaling.keda",
        step=_STEP,
        in_dialogue=True,
        title="Event-driven autoscaling (KEDA)",
        why=(
            "Scales applications on queue length or a schedule, which signal demand earlier than "
            "CPU usage. KEDA can scale to and from zero."
        ),
        input=Input.SWITCH,
        source="k8s-advisor recommendation",
        options=(
            Option(
                True, "Enabled", "Adds one operator.", detail="Pods run only when there is work."
            ),
            Option(False, "Disabled", "Applications scale on CPU and memory only."),
        ),
    ),
)
