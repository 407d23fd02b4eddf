"""Questions about node group type, instance types and operating system."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import (
    build_tool_condition,
    is_ec2_node_group,
    is_eks,
    is_self_managed,
    uses_kops,
)
from advisor.decisions.decision import Decision, Input, Option, Step, Value
from advisor.decisions.patches.dependent_changes import Patch, get_node_group_field_path
from advisor.decisions.questions import keywords
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.queries.provisioners import is_self_managed_stack
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    Architecture,
    OperatingSystem,
    PoolKind,
    Tool,
)

# Instance type equivalents between x86 and Graviton.

# The closest family with the same memory per vCPU. Almost every region offers both.
_GRAVITON: Final = {"m": "m7g", "c": "c7g", "r": "r7g", "t": "t4g"}
_X86: Final = {"m": "m6i", "c": "c6i", "r": "r6i", "t": "t3"}


def convert_instance_type_architecture(instance_type: str, architecture: Architecture) -> str:
    """Return the same size in ``architecture``, or the type unchanged if it has no equivalent."""
    family, _, size = instance_type.partition(".")
    families = _GRAVITON if architecture == Architecture.ARM64 else _X86
    near = families.get(family[0])
    # Match only one letter followed by a digit: m6i, r5d or t3, but not mac1 or trn1.
    if near is None or not family[1:2].isdigit():
        return instance_type
    return f"{near}.{size}"


_STEP: Final = Step.NODES


def _has_multiple_node_groups(design: Design) -> bool:
    """Return whether another node group exists to run system pods, DaemonSets or Karpenter."""
    return len(design.nodes.pools) > 1


def _round_spot_for_managed_group(design: Design, kind: Value, pool: NodePool | None) -> Patch:
    """Round the Spot share to 0 or 100%, because a managed node group cannot mix the two."""
    if pool is None or kind != PoolKind.MANAGED_NODE_GROUP or not pool.spot_percent:
        return {}
    percent = 100 if pool.spot_percent >= 50 and not pool.on_demand_base else 0
    return {
        get_node_group_field_path(design, pool, "spot_percent"): percent,
        get_node_group_field_path(design, pool, "on_demand_base"): 0,
    }


def _build_architecture_patch(design: Design, value: Value, pool: NodePool | None) -> Patch:
    if pool is None or value == pool.architecture:
        return {}
    types = [convert_instance_type_architecture(name, value) for name in pool.instance_types]
    return {get_node_group_field_path(design, pool, "instance_types"): list(dict.fromkeys(types))}


def _build_instance_types_patch(design: Design, value: Value, pool: NodePool | None) -> Patch:
    """Restrict a NodePool to the named types. Confirming the current list changes nothing."""
    if pool is None or not pool.instance_categories:
        return {}
    if isinstance(value, list | tuple) and tuple(value) == pool.instance_types:
        return {}
    return {get_node_group_field_path(design, pool, "instance_categories"): []}


DECISIONS: Final = (
    Decision(
        id="pool-kind",
        path="nodes.pools[].kind",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        title="Node group type",
        why=(
            "The type determines who replaces and upgrades nodes. AWS does both for EKS Auto "
            "Mode. You start the upgrade of a managed node group, and replace self-managed nodes."
        ),
        input=Input.CHOICE,
        also=_round_spot_for_managed_group,
        one_way="eksctl sets up Karpenter only when it creates the cluster.",
        source="EKS user guide nodes; EKS best practices autoscaling",
        options=(
            Option(
                "kops",
                "kops instance group",
                "An Auto Scaling group that kops upgrades with a rolling update.",
                applies=lambda d: is_self_managed(d) and uses_kops(d),
            ),
            Option(
                "managed-node-group",
                "Managed node group",
                "EKS drains and replaces nodes and rebalances AZs.",
                detail="The group is either all Spot or all On-Demand.",
                also={"nodes.pools[].warm_pool": 0},
                applies=lambda d: (
                    is_eks(d) and not uses_auto_mode(d) and not build_tool_condition(Tool.CAPA)(d)
                ),
            ),
            Option(
                "self-managed",
                "Self-managed node group",
                "Can mix Spot and On-Demand and use any AMI.",
                detail="You handle draining and upgrades.",
                applies=lambda d: (
                    (is_eks(d) and not uses_auto_mode(d) and not build_tool_condition(Tool.CAPA)(d))
                    or build_tool_condition(Tool.KUBEADM, Tool.KUBE_AWS)(d)
                    or is_self_managed_stack(d)
                ),
            ),
            Option(
                "karpenter",
                "Karpenter NodePool",
                "Launches nodes in about a minute and picks the cheapest instance type for the "
                "pending pods.",
                detail="There are no node groups to size.",
                also={"nodes.pools[].group_per_zone": False, "nodes.pools[].az_rebalance": False},
                applies=lambda d: (
                    uses_karpenter(d) and (is_self_managed(d) or _has_multiple_node_groups(d))
                ),
            ),
            Option(
                "auto-mode",
                "Auto Mode NodePool",
                "AWS selects, patches and replaces nodes for a fee of about 12% of the instance "
                "price.",
                detail="Nodes run only Bottlerocket.",
                also={
                    "nodes.pools[].group_per_zone": False,
                    "nodes.pools[].az_rebalance": False,
                    "nodes.pools[].image_family": "bottlerocket",
                    "nodes.pools[].ssh": False,
                },
                applies=uses_auto_mode,
            ),
            Option(
                "fargate",
                "Fargate",
                "No nodes to manage, but more expensive per vCPU.",
                detail="DaemonSets, EBS and GPUs are not supported.",
                also={
                    "nodes.pools[].spot_percent": 0,
                    "nodes.pools[].on_demand_base": 0,
                    "nodes.pools[].ssh": False,
                    "nodes.pools[].public_ip": False,
                    "nodes.pools[].hosts_zonal_volumes": False,
                    "nodes.pools[].warm_pool": 0,
                },
                applies=lambda d: (
                    is_eks(d)
                    and not build_tool_condition(Tool.CAPA)(d)
                    and _has_multiple_node_groups(d)
                ),
            ),
            Option(
                "machine-deployment",
                "MachineDeployment",
                "Cluster API manages each Machine individually.",
                detail="All Machines in a MachineDeployment run in one AZ.",
                also={"nodes.pools[].group_per_zone": True},
                applies=lambda d: is_self_managed(d) and build_tool_condition(Tool.CAPA)(d),
            ),
            Option(
                "machine-pool",
                "MachinePool",
                "Cluster API manages an Auto Scaling group that can span AZs.",
                applies=build_tool_condition(Tool.CAPA),
            ),
        ),
    ),
    Decision(
        id="pool-architecture",
        path="nodes.pools[].architecture",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.SAVINGS,
        title="CPU architecture",
        why=(
            "Graviton usually costs less than x86 for the same size. All container images must be "
            "available for arm64."
        ),
        input=Input.CHOICE,
        applies_to_pool=is_ec2_node_group,
        also=_build_architecture_patch,
        source="AWS price list",
        options=(
            Option("amd64", "x86 (amd64)", "Compatible with all workloads."),
            Option(
                "arm64",
                "Graviton (arm64)",
                "Usually cheaper than x86.",
                detail="Requires arm64 container images.",
            ),
        ),
    ),
    Decision(
        id="pool-types",
        path="nodes.pools[].instance_types",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Instance types",
        why=(
            "Prefer several medium instances to a few large ones, because losing one of three "
            "nodes removes a third of the capacity. For Spot, use at least 4 instance types of "
            "the same size per node group, or 15 with Karpenter."
        ),
        input=Input.MANY,
        options_from="instance-types",
        also=_build_instance_types_patch,
        applies_to_pool=is_ec2_node_group,
        source="availability model (data/availability.json); NODE-009, NODE-011",
    ),
    Decision(
        id="pool-os",
        path="nodes.pools[].os",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        title="Node operating system",
        why=(
            "Windows nodes require a Linux node group for system pods. They do not support IPv6, "
            "custom networking, security groups for pods or EKS Pod Identity."
        ),
        input=Input.CHOICE,
        applies=lambda d: is_eks(d) and not uses_auto_mode(d),
        applies_to_pool=is_ec2_node_group,
        source="EKS user guide clusters/windows-support",
        options=(
            Option(
                "linux",
                "Linux",
                "Supports all features.",
                also={"nodes.pools[].image_family": "al2023"},
            ),
            Option(
                "windows",
                "Windows",
                "For applications that require Windows.",
                detail="Adds license costs, and nodes start slowly.",
                also={
                    "nodes.pools[].image_family": "windows",
                    "nodes.pools[].custom_image": None,
                },
                applies=_has_multiple_node_groups,
            ),
        ),
    ),
    Decision(
        id="pool-auto-repair",
        path="nodes.pools[].auto_repair",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        title="Node auto repair",
        why=(
            "A node with a failed network, disk or GPU often still passes EC2 health checks and "
            "keeps its pods. The EKS node monitoring agent detects the failure, and auto repair "
            "replaces the node. At most 20% of a large node group is replaced at once."
        ),
        input=Input.SWITCH,
        applies=is_eks,
        applies_to_pool=lambda pool: pool.kind == PoolKind.MANAGED_NODE_GROUP,
        source="EKS user guide node-repair, node-health",
        options=(
            Option(
                True, "Enabled", "Free.", detail="Pods on an unhealthy node move within 30 minutes."
            ),
            Option(
                False,
                "Disabled",
                "You investigate and replace unhealthy nodes manually, at any hour.",
            ),
        ),
    ),
    Decision(
        id="pool-image",
        path="nodes.pools[].image_family",
        pool=True,
        step=_STEP,
        in_dialogue=True,
        keywords=("OS",),
        title="AMI family",
        why=(
            "A minimal, immutable AMI needs fewer patches and has a smaller attack surface. "
            "Amazon Linux 2 reached end of life on 30 June 2026, and CoreOS in 2020."
        ),
        input=Input.CHOICE,
        applies_to_pool=is_ec2_node_group,
        source="AMI; kops docs; endoflife.date; 2018 talk",
        options=(
            Option(
                "ubuntu", "Ubuntu", "The kops default, and widely known.", applies=is_self_managed
            ),
            Option(
                "al2023",
                "Amazon Linux 2023",
                "The EKS default.",
                applies=lambda d: is_eks(d) and not uses_auto_mode(d),
            ),
            Option(
                "bottlerocket",
                "Bottlerocket",
                "Built for containers, with a read-only file system and no login shell.",
                applies=is_eks,
            ),
            Option(
                "flatcar",
                "Flatcar",
                "The successor to CoreOS.",
                detail="Immutable, with no package manager.",
                applies=is_self_managed,
            ),
            Option("debian", "Debian", "A simple, stable distribution.", applies=is_self_managed),
            Option(
                "windows",
                "Windows",
                "For Windows node groups.",
                applies=lambda d: any(p.os == OperatingSystem.WINDOWS for p in d.nodes.pools),
            ),
            Option("al2", "Amazon Linux 2", "Reached end of life on 30 June 2026.", history=True),
            Option(
                "coreos",
                "CoreOS",
                "Reached end of life in 2020.",
                detail="Flatcar is its successor.",
                history=True,
            ),
        ),
    ),
)
