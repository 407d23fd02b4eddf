"""How the kops export covers the design's node group fields."""

from __future__ import annotations

from typing import Final

from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Verdict,
    VerdictFunction,
    approximated,
    expressed,
    for_pool,
    not_expressible,
    only_when,
)
from advisor.formats.exporting import common_coverage
from advisor.formats.exporting.common_coverage import only_for_exported_pools
from advisor.formats.exporting.draft import has_private_nodes, spans_zones
from advisor.formats.kops.capabilities import (
    is_managed_by_karpenter,
    is_rolling_update_blocked,
    starts_at_desired_size,
    suspends_az_rebalance,
)
from advisor.formats.kops.coverage_control_plane import (
    assess_purchase_option,
    build_root_volume_coverage,
)
from advisor.formats.kops.draft import KopsExportContext
from advisor.formats.kops.instances import choose_containerd_version, get_ami
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool, Taint
from advisor.model.vocabulary import ContainerRuntime, ImageFamily, OperatingSystem, PoolKind
from advisor.versions import minor_version

_SPEC: Final = "InstanceGroup[<pool>].spec"
_POLICY: Final = f"{_SPEC}.mixedInstancesPolicy"
_POOL: Final = "nodes.pools[]"


def build_node_coverage(draft: KopsExportContext) -> CoverageTable:
    """Build the coverage table for ``nodes``."""
    entries: dict[str, Verdict | VerdictFunction] = {
        **common_coverage.node_group_coverage(),
        **_build_basic_node_group_coverage(draft),
        **_build_size_and_spot_coverage(draft.design),
        **_build_instance_setting_coverage(draft),
        **build_root_volume_coverage(f"{_POOL}.root", _SPEC),
        **_build_node_replacement_coverage(draft.design),
    }
    guarded = {
        name: only_for_exported_pools(entry) if name.startswith(_POOL) else entry
        for name, entry in entries.items()
    }
    return {
        **guarded,
        "nodes.pools": not_expressible(
            "a kops cluster requires at least one worker instance group"
        ),
        f"{_POOL}.kind": for_pool(lambda pool: _assess_node_group_kind(pool, draft.design)),
        f"{_POOL}.os": only_when(
            lambda system: system != OperatingSystem.LINUX,
            not_expressible("kops does not support Windows nodes; the node group is not exported"),
        ),
    }


def _assess_node_group_kind(pool: NodePool, design: Design) -> Verdict:
    if is_managed_by_karpenter(pool, design):
        return expressed(f"{_SPEC}.manager")
    role = f"{_SPEC}.role"
    match pool.kind:
        case PoolKind.KOPS:
            return expressed(role)
        case PoolKind.FARGATE | PoolKind.AUTO_MODE:
            return not_expressible(
                f"the node group is not exported, because node groups of kind {pool.kind} require "
                f"EKS"
            )
        case PoolKind.KARPENTER:
            note = (
                "the node group is exported as an Auto Scaling group, because autoscaling.engine "
                "is not karpenter"
            )
            return approximated(role, note)
        case _:
            return approximated(
                role,
                f"the export creates a kops instance group in place of the design's node group "
                f"type ({pool.kind})",
            )


def _build_basic_node_group_coverage(draft: KopsExportContext) -> CoverageTable:
    taint = {
        f"{_POOL}.taints[].{name}": expressed(f"{_SPEC}.taints") for name in Taint.model_fields
    }
    private = has_private_nodes(draft.design)

    def architecture(pool: NodePool) -> Verdict:
        if get_ami(draft, pool) and not pool.custom_image:
            return expressed(f"{_SPEC}.image")
        return INFORMS

    return {
        f"{_POOL}.name": expressed("InstanceGroup.metadata.name"),
        f"{_POOL}.instance_types": only_when(
            lambda types: len(types) > 1,
            expressed(f"{_POLICY}.instances"),
            expressed(f"{_SPEC}.machineType"),
        ),
        f"{_POOL}.architecture": for_pool(architecture),
        f"{_POOL}.zones": expressed(f"{_SPEC}.subnets"),
        f"{_POOL}.group_per_zone": expressed("InstanceGroup"),
        **taint,
        f"{_POOL}.labels": only_when(len, expressed(f"{_SPEC}.nodeLabels")),
        f"{_POOL}.public_ip": only_when(
            bool, not_expressible("nodes in private subnets do not get public IP addresses")
        )
        if private
        else expressed(f"{_SPEC}.associatePublicIp"),
    }


def _build_size_and_spot_coverage(design: Design) -> CoverageTable:
    def share(pool: NodePool, key: str) -> Verdict:
        if len(pool.instance_types) == 1 and not pool.spot_percent:
            return INFORMS
        if is_managed_by_karpenter(pool, design):
            note = "Karpenter chooses between Spot and On-Demand and does not keep a fixed ratio"
            return approximated(f"{_POLICY}.{key}", note) if pool.spot_percent else INFORMS
        return expressed(
            f"{_POLICY}.{key}",
            "the Spot and On-Demand split is rounded to whole nodes in each instance group",
        )

    def least(pool: NodePool) -> Verdict:
        if starts_at_desired_size(pool, design):
            return not_expressible(
                "minSize is set to the desired size, because the cluster has no autoscaler"
            )
        if is_managed_by_karpenter(pool, design):
            return not_expressible(
                "the minimum size is not exported, because minSize would make Karpenter run a "
                "fixed number of nodes"
            )
        return expressed(f"{_SPEC}.minSize")

    def desired(pool: NodePool) -> Verdict:
        if starts_at_desired_size(pool, design):
            return approximated(
                f"{_SPEC}.minSize",
                "the desired size is exported as minSize, because the cluster has no autoscaler",
            )
        if is_managed_by_karpenter(pool, design) or pool.desired == pool.min:
            return INFORMS
        return approximated(
            f"{_SPEC}.minSize", "kops has no desired size and starts each instance group at minSize"
        )

    return {
        f"{_POOL}.min": for_pool(least),
        f"{_POOL}.desired": for_pool(desired),
        f"{_POOL}.max": expressed(f"{_SPEC}.maxSize"),
        f"{_POOL}.purchase": assess_purchase_option,
        f"{_POOL}.spot_percent": for_pool(lambda pool: share(pool, "onDemandAboveBase")),
        f"{_POOL}.on_demand_base": for_pool(lambda pool: share(pool, "onDemandBase")),
    }


def _build_instance_setting_coverage(draft: KopsExportContext) -> CoverageTable:
    return {
        f"{_POOL}.image_family": for_pool(lambda pool: _assess_ami_family(pool, draft)),
        f"{_POOL}.custom_image": only_when(bool, expressed(f"{_SPEC}.image")),
        f"{_POOL}.ssh": only_when(
            bool,
            approximated(
                "Cluster.spec.sshAccess", "kops uses one SSH rule and one key for all nodes"
            ),
        ),
        f"{_POOL}.kubernetes_version": only_when(
            lambda version: (
                version is not None
                and minor_version(version) != minor_version(draft.design.kubernetes.version)
            ),
            not_expressible(
                "kops uses one Kubernetes version per cluster; instance groups adopt it at the "
                "next rolling update"
            ),
        ),
        f"{_POOL}.runtime": only_when(
            lambda runtime: runtime == ContainerRuntime.CONTAINERD,
            expressed("Cluster.spec.containerd"),
            not_expressible("kops does not support Docker; nodes run containerd"),
        ),
        f"{_POOL}.runtime_version": for_pool(lambda pool: _assess_containerd_version(pool, draft)),
        f"{_POOL}.max_pods": only_when(
            lambda count: count is not None, expressed(f"{_SPEC}.kubelet.maxPods")
        ),
        f"{_POOL}.imds.tokens": expressed(f"{_SPEC}.instanceMetadata.httpTokens"),
        f"{_POOL}.imds.hops": expressed(f"{_SPEC}.instanceMetadata.httpPutResponseHopLimit"),
        f"{_POOL}.efa": only_when(
            bool,
            not_expressible("kops does not attach EFA interfaces; use an EKS managed node group"),
        ),
    }


def _assess_ami_family(pool: NodePool, draft: KopsExportContext) -> Verdict:
    if pool.custom_image:
        return INFORMS
    if get_ami(draft, pool):
        return expressed(f"{_SPEC}.image")
    if pool.image_family == ImageFamily.UBUNTU:
        return expressed(
            "Cluster.spec.channel", "kops uses the Ubuntu AMI from its release channel"
        )
    if pool.image_family == ImageFamily.FLATCAR:
        return not_expressible(
            "set custom_image to the full name of a Flatcar AMI; otherwise the nodes run Ubuntu"
        )
    return not_expressible(f"kops does not support {pool.image_family}; the nodes run Ubuntu")


def _assess_containerd_version(pool: NodePool, draft: KopsExportContext) -> Verdict:
    if pool.runtime_version is None:
        return INFORMS
    if choose_containerd_version(draft):
        return expressed("Cluster.spec.containerd.version")
    default = draft.catalog.limit("kops.default_containerd", draft.kops).text
    return not_expressible(
        f"kops installs its default, containerd {default}. To pin another release, give all node "
        "groups the same full version: 2.1.0 or later, except 2.3.0 to 2.3.3"
    )


def _build_node_replacement_coverage(design: Design) -> CoverageTable:
    def rolling(key: str, value: int | None, pool: NodePool) -> Verdict:
        if value is None:
            return INFORMS
        if is_managed_by_karpenter(pool, design):
            return not_expressible(
                "this rolling update setting is not used, because Karpenter manages node "
                "replacement"
            )
        if key == "maxSurge" and is_rolling_update_blocked(pool):
            return not_expressible(
                "kops rejects a rolling update in which maxSurge and maxUnavailable are both 0"
            )
        return expressed(f"{_SPEC}.rollingUpdate.{key}")

    rollout = f"{_POOL}.rollout"
    return {
        f"{rollout}.max_unavailable": for_pool(
            lambda pool: rolling("maxUnavailable", pool.rollout.max_unavailable, pool)
        ),
        f"{rollout}.max_unavailable_percent": for_pool(
            lambda pool: rolling("maxUnavailable", pool.rollout.max_unavailable_percent, pool)
        ),
        f"{rollout}.max_surge": for_pool(
            lambda pool: rolling("maxSurge", pool.rollout.max_surge, pool)
        ),
        f"{_POOL}.az_rebalance": for_pool(lambda pool: _assess_az_rebalance(pool, design)),
        f"{_POOL}.warm_pool": for_pool(lambda pool: _assess_warm_pool(pool, design)),
    }


def _assess_az_rebalance(pool: NodePool, design: Design) -> Verdict:
    target = f"{_SPEC}.suspendProcesses"
    if not spans_zones(pool, design) or is_managed_by_karpenter(pool, design):
        return INFORMS
    if pool.az_rebalance and suspends_az_rebalance(pool, design):
        return approximated(
            target, "AZRebalance is suspended, because it conflicts with Cluster Autoscaler"
        )
    return expressed(target)


def _assess_warm_pool(pool: NodePool, design: Design) -> Verdict:
    if not pool.warm_pool:
        return INFORMS
    if is_managed_by_karpenter(pool, design):
        return not_expressible("Karpenter does not support warm pools")
    return expressed(f"{_SPEC}.warmPool")
