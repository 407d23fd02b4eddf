"""CAPA coverage of node groups and their rolling updates."""

from __future__ import annotations

from typing import Final

from advisor.formats.aws.writing.coverage.node_pools import build_karpenter_verdicts
from advisor.formats.aws.writing.nodes.pools import (
    get_allowed_node_labels,
    get_fargate_profile_name,
)
from advisor.formats.capa.coverage_instances import build_instance_coverage
from advisor.formats.capa.draft import (
    CapaDraft,
    NodeGroupExportKind,
    get_export_kind,
    has_multi_az_scaling_group,
    is_eks,
)
from advisor.formats.capa.workers import get_rollout_limits, suspends_az_rebalance
from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    PoolVerdictFunction,
    Verdict,
    VerdictFunction,
    approximated,
    expressed,
    not_expressible,
    only_when,
    pool_of,
)
from advisor.formats.exporting import common_coverage
from advisor.formats.exporting.draft import uses_cluster_autoscaler
from advisor.model.sections.infrastructure import NodePool, Taint
from advisor.model.values.labels import is_valid_label_key, is_valid_label_value
from advisor.model.vocabulary import (
    ContainerRuntime,
    PoolKind,
    Purchase,
)

_NO_WARM_POOL: Final = not_expressible(
    "CAPA does not support warm pools; the CloudFormation export does"
)


def build_node_replacement_coverage(draft: CapaDraft) -> dict[str, PoolVerdictFunction]:
    """Return the coverage of node replacement settings, keyed by field path within the group."""
    return {
        "rollout.max_unavailable": lambda pool, at: _assess_max_unavailable(pool, at, draft),
        "rollout.max_unavailable_percent": lambda pool, at: _assess_max_unavailable_percent(
            pool, at, draft
        ),
        "rollout.max_surge": lambda pool, at: _assess_max_surge(pool, at, draft),
        "auto_repair": lambda pool, _: _assess_auto_repair(pool, draft),
        "az_rebalance": lambda pool, at: _assess_az_rebalance(pool, at, draft),
        "warm_pool": lambda pool, _: _NO_WARM_POOL if pool.warm_pool else INFORMS,
    }


def _assess_auto_repair(pool: NodePool, draft: CapaDraft) -> Verdict:
    if not pool.auto_repair:
        return INFORMS
    if not is_eks(draft.design):
        return expressed("MachineHealthCheck")
    return approximated(
        "AWSManagedControlPlane.spec.addons[eks-node-monitoring-agent]",
        "CAPA cannot enable node auto repair; run aws eks update-nodegroup-config "
        "--node-repair-config enabled=true",
    )


def _assess_az_rebalance(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    if not has_multi_az_scaling_group(pool, draft.design):
        return INFORMS
    if get_export_kind(pool, draft.design) == NodeGroupExportKind.MANAGED:
        kept = not_expressible(
            "EKS always rebalances managed node groups across AZs; set group_per_zone: true to "
            "avoid this"
        )
        return INFORMS if pool.az_rebalance else kept
    target = f"{at}.spec.suspendProcesses"
    if pool.az_rebalance and suspends_az_rebalance(draft, pool):
        return approximated(
            target, "AZ rebalancing is suspended because it conflicts with Cluster Autoscaler"
        )
    return expressed(target)


def _assess_max_unavailable(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    if pool.rollout.max_unavailable is None:
        return INFORMS
    if get_export_kind(pool, draft.design) == NodeGroupExportKind.POOL:
        return not_expressible(
            "Auto Scaling groups accept only a minimum healthy percentage; set "
            "rollout.max_unavailable_percent"
        )
    return _assess_rollout_limit(pool, at, pool.rollout.max_unavailable, draft)


def _assess_max_unavailable_percent(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    if pool.rollout.max_unavailable_percent is None:
        return INFORMS
    if get_export_kind(pool, draft.design) == NodeGroupExportKind.POOL:
        return expressed(f"{at}.spec.refreshPreferences.minHealthyPercentage")
    if pool.rollout.max_unavailable is not None:
        return not_expressible(
            "the export ignores this percentage and uses rollout.max_unavailable, because only "
            "one limit can be set"
        )
    return _assess_rollout_limit(pool, at, pool.rollout.max_unavailable_percent, draft)


def _assess_rollout_limit(pool: NodePool, at: str, asked: int, draft: CapaDraft) -> Verdict:
    match get_export_kind(pool, draft.design):
        case NodeGroupExportKind.MANAGED if not asked:
            return not_expressible(
                "EKS must replace at least one node at a time during an update, so its default "
                "of 1 node applies"
            )
        case NodeGroupExportKind.MANAGED:
            return expressed(
                f"{at}.spec.updateConfig",
                "this rolling update limit applies separately to each exported node group",
            )
        case _:
            return expressed(
                f"{at}.spec.rollout",
                "this rolling update limit applies separately to each exported node group",
            )


def _assess_max_surge(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    asked = pool.rollout.max_surge
    if asked is None:
        return INFORMS
    match get_export_kind(pool, draft.design):
        case NodeGroupExportKind.KARPENTER:
            return not_expressible(
                "the export sets no surge limit, because Karpenter always launches the "
                "replacement node first"
            )
        case NodeGroupExportKind.MANAGED:
            return not_expressible(
                "the export sets no surge limit, because EKS decides how many extra nodes to "
                "launch during an update"
            )
        case NodeGroupExportKind.POOL:
            return not_expressible(
                "Auto Scaling groups accept only a minimum healthy percentage; set "
                "rollout.max_unavailable_percent"
            )
        case _ if get_rollout_limits(pool)[1] != asked:
            return approximated(
                f"{at}.spec.rollout",
                "the export sets maxSurge to 1, because a rollout cannot progress when maxSurge "
                "and maxUnavailable are both 0",
            )
        case _:
            return expressed(
                f"{at}.spec.rollout",
                "this rolling update limit applies separately to each exported node group",
            )


_POOL: Final = "nodes.pools[]"
_OBJECT_KINDS: Final = {
    NodeGroupExportKind.DEPLOYMENT: "MachineDeployment",
    NodeGroupExportKind.POOL: "AWSMachinePool",
    NodeGroupExportKind.MANAGED: "AWSManagedMachinePool",
    NodeGroupExportKind.FARGATE: "AWSFargateProfile",
}
_NATIVE_POOL_KINDS: Final = {
    NodeGroupExportKind.DEPLOYMENT: (PoolKind.MACHINE_DEPLOYMENT,),
    NodeGroupExportKind.POOL: (PoolKind.MACHINE_POOL,),
    NodeGroupExportKind.MANAGED: (PoolKind.MANAGED_NODE_GROUP,),
}
_LEFT_OUT: Final = not_expressible(
    "the node group is omitted, because this type of node group requires EKS"
)
_BUY_SAVINGS_PLAN: Final = not_expressible(
    "buy the Savings Plan in your AWS account; it does not affect the manifests"
)


def get_node_group_export_target(pool: NodePool, draft: CapaDraft) -> str:
    """Return the Kubernetes kind, or the file, that a node group is exported to."""
    kind = get_export_kind(pool, draft.design)
    return (
        draft.file("karpenter")
        if kind == NodeGroupExportKind.KARPENTER
        else _OBJECT_KINDS.get(kind, "")
    )


def build_node_coverage(draft: CapaDraft) -> CoverageTable:
    """Return the coverage of ``nodes``."""
    assessors: dict[str, PoolVerdictFunction] = {
        **_build_capacity_coverage(draft),
        **_build_az_and_instance_type_coverage(draft),
        **build_node_replacement_coverage(draft),
        **build_instance_coverage(draft),
        **dict.fromkeys(("consolidation_policy", "termination_grace_period"), lambda *_: INFORMS),
    }
    scaled = build_karpenter_verdicts(draft.design)
    return {
        **common_coverage.node_group_coverage(),
        **_build_node_group_metadata_coverage(draft),
        **{
            f"{_POOL}.{name}": _make_instance_field_assessor(
                draft, assessor, scaled.get(name, assessor)
            )
            for name, assessor in assessors.items()
        },
        f"{_POOL}.runtime": only_when(
            lambda runtime: runtime != ContainerRuntime.CONTAINERD,
            not_expressible(
                "the export ignores this setting, because the node AMIs use containerd"
            ),
        ),
    }


def _make_node_group_assessor(draft: CapaDraft, assessor: PoolVerdictFunction) -> VerdictFunction:
    def verdict(field: Field) -> Verdict:
        pool = pool_of(field)
        left_out = get_export_kind(pool, draft.design) == NodeGroupExportKind.NONE
        return _LEFT_OUT if left_out else assessor(pool, get_node_group_export_target(pool, draft))

    return verdict


def _make_instance_field_assessor(
    draft: CapaDraft, assessor: PoolVerdictFunction, scaled: PoolVerdictFunction
) -> VerdictFunction:
    """Assess an instance field: skip it for Fargate, and use ``scaled`` for Karpenter."""

    def verdict(pool: NodePool, at: str) -> Verdict:
        match get_export_kind(pool, draft.design):
            case NodeGroupExportKind.FARGATE:
                return INFORMS
            case NodeGroupExportKind.KARPENTER:
                return scaled(pool, at)
            case _:
                return assessor(pool, at)

    return _make_node_group_assessor(draft, verdict)


def _build_node_group_metadata_coverage(draft: CapaDraft) -> CoverageTable:
    """Return the coverage of the fields that every kind of node group has."""

    def name(pool: NodePool, at: str) -> Verdict:
        if (
            get_export_kind(pool, draft.design) == NodeGroupExportKind.FARGATE
            and get_fargate_profile_name(pool) != pool.name
        ):
            return approximated(
                f"{at}.spec.profileName",
                "the node group is renamed, because EKS reserves names that start with eks-",
            )
        return expressed(f"{at}.metadata.name")

    return {
        f"{_POOL}.name": _make_node_group_assessor(draft, name),
        f"{_POOL}.kind": _make_node_group_assessor(
            draft, lambda pool, at: _assess_node_group_kind(pool, at, draft)
        ),
        f"{_POOL}.labels": _make_node_group_assessor(
            draft, lambda pool, at: _assess_node_labels(pool, at, draft)
        ),
        **{f"{_POOL}.taints[].{key}": _make_taint_assessor(draft) for key in Taint.model_fields},
    }


def _assess_node_group_kind(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    kind = get_export_kind(pool, draft.design)
    if kind == NodeGroupExportKind.FARGATE:
        note = (
            f"the Fargate profile selects pods in the namespace {pool.name}; add your namespaces "
            f"to spec.selectors"
        )
        return approximated(at, note)
    if kind == NodeGroupExportKind.KARPENTER or pool.kind in _NATIVE_POOL_KINDS[kind]:
        return expressed(at)
    return approximated(
        at,
        f"the export uses {at} for this node group, because the design's node group type "
        f"({pool.kind}) is not available for this cluster",
    )


def _assess_node_labels(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    kept = get_allowed_node_labels(pool)
    if not pool.labels:
        return INFORMS
    if len(kept) < len(pool.labels):
        lost = ", ".join(sorted(repr(key) for key in pool.labels.keys() - kept.keys()))
        return approximated(
            at, f"the export omits these labels, because Kubernetes rejects them: {lost}"
        )
    if get_export_kind(pool, draft.design) == NodeGroupExportKind.FARGATE:
        return approximated(
            f"{at}.spec.selectors[].labels",
            "the labels select the pods that run on Fargate; they are not applied as node labels",
        )
    return expressed(f"{at}: labels of the kubelet")


def _make_taint_assessor(draft: CapaDraft) -> VerdictFunction:
    def assessor(field: Field) -> Verdict:
        pool, taint = pool_of(field), field.owners[-1]
        assert isinstance(taint, Taint)
        kind = get_export_kind(pool, draft.design)
        if kind == NodeGroupExportKind.NONE:
            return _LEFT_OUT
        if kind == NodeGroupExportKind.FARGATE:
            return not_expressible("Fargate does not support custom taints")
        if is_valid_label_key(taint.key) and is_valid_label_value(taint.value):
            return expressed(f"{get_node_group_export_target(pool, draft)}: taints of the kubelet")
        return not_expressible("the taint is omitted because Kubernetes rejects its key or value")

    return assessor


def _build_capacity_coverage(draft: CapaDraft) -> dict[str, PoolVerdictFunction]:
    return {
        "min": lambda pool, at: _assess_size_limit(pool, at, "min", draft),
        "desired": lambda pool, _: _assess_desired_size(pool, draft),
        "max": lambda pool, at: _assess_size_limit(pool, at, "max", draft),
        "purchase": lambda pool, _: (
            INFORMS if pool.purchase == Purchase.ON_DEMAND else _BUY_SAVINGS_PLAN
        ),
        "spot_percent": lambda pool, at: _assess_spot_percent(pool, at, draft),
        "on_demand_base": lambda pool, at: _assess_on_demand_base(pool, at, draft),
    }


def _assess_size_limit(pool: NodePool, at: str, name: str, draft: CapaDraft) -> Verdict:
    match get_export_kind(pool, draft.design):
        case NodeGroupExportKind.DEPLOYMENT if uses_cluster_autoscaler(draft.design):
            return expressed(f"{at}.metadata.annotations")
        case NodeGroupExportKind.DEPLOYMENT:
            return INFORMS
        case NodeGroupExportKind.MANAGED:
            return expressed(f"{at}.spec.scaling.{name}Size")
        case _:
            return expressed(f"{at}.spec.{name}Size")


def _assess_desired_size(pool: NodePool, draft: CapaDraft) -> Verdict:
    match get_export_kind(pool, draft.design):
        case NodeGroupExportKind.DEPLOYMENT:
            return expressed("MachineDeployment.spec.replicas")
        case _:
            return expressed("MachinePool.spec.replicas")


def _assess_spot_percent(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    kind = get_export_kind(pool, draft.design)
    if not pool.spot_percent and (
        kind != NodeGroupExportKind.POOL or len(set(pool.instance_types)) == 1
    ):
        return INFORMS
    match kind:
        case NodeGroupExportKind.POOL:
            return expressed(f"{at}.spec.mixedInstancesPolicy.instancesDistribution")
        case _ if pool.spot_percent < 100 or pool.on_demand_base:
            return approximated(
                at,
                "the node group is split into separate On-Demand and Spot groups, distributed "
                "across the AZs",
            )
        case NodeGroupExportKind.MANAGED:
            return expressed(f"{at}.spec.capacityType")
        case _:
            return expressed("AWSMachineTemplate.spec.template.spec.spotMarketOptions")


def _assess_on_demand_base(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    if not pool.on_demand_base or not pool.spot_percent:
        return INFORMS
    match get_export_kind(pool, draft.design):
        case NodeGroupExportKind.POOL:
            return expressed(
                f"{at}.spec.mixedInstancesPolicy",
                "the minimum number of On-Demand nodes is distributed across the AZs",
            )
        case _:
            return approximated(
                at,
                "the minimum number of On-Demand nodes is included in the size of the On-Demand "
                "node groups",
            )


def _build_az_and_instance_type_coverage(draft: CapaDraft) -> dict[str, PoolVerdictFunction]:
    return {
        "zones": lambda pool, at: _assess_node_group_zones(pool, at, draft),
        "group_per_zone": lambda pool, at: _assess_group_per_zone(pool, at, draft),
        "instance_types": lambda pool, at: _assess_instance_types(pool, at, draft),
    }


def _assess_node_group_zones(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    match get_export_kind(pool, draft.design):
        case NodeGroupExportKind.DEPLOYMENT:
            return expressed(f"{at}.spec.template.spec.failureDomain")
        case _:
            return expressed(f"{at}.spec.availabilityZones")


def _assess_group_per_zone(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    match get_export_kind(pool, draft.design):
        case NodeGroupExportKind.DEPLOYMENT if not pool.group_per_zone:
            return approximated(
                at,
                "the node group is exported as one MachineDeployment per AZ, because a "
                "MachineDeployment cannot span AZs",
            )
        case _:
            return expressed(
                at,
                "the export creates one node group per AZ"
                if pool.group_per_zone
                else "the export creates a single node group for all of its AZs",
            )


def _assess_instance_types(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    several = len(set(pool.instance_types)) > 1
    match get_export_kind(pool, draft.design):
        case NodeGroupExportKind.POOL if several:
            return expressed(f"{at}.spec.mixedInstancesPolicy.overrides")
        case _ if several:
            return approximated(
                f"{at}: instanceType",
                "the export uses only the first instance type; set kind: machine-pool on the "
                "node group to use several",
            )
        case _:
            return expressed(f"{at}: instanceType")
