"""Extracts the inputs of the availability model from a design.

Each input has a separate function, so that it reads only the design fields that it depends on.
"""

from __future__ import annotations

from dataclasses import replace

from advisor.availability import failover_time
from advisor.availability.control_plane import ControlPlane
from advisor.availability.data_plane import (
    ApplicationReplicas,
    DataPlane,
    Demand,
    Nat,
    NetworkPaths,
)
from advisor.availability.failover_time import FailoverStep
from advisor.availability.peak_capacity import CpuAndMemory, NodeScaling, WorkerGroup
from advisor.availability.persistent_data import VolumeClass, Volumes
from advisor.catalog import Catalog
from advisor.model.design import Design, Upgrades
from advisor.model.queries.existing_egress import resolve_nat_mode
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.shapes import PodShape
from advisor.model.vocabulary import (
    ControlPlaneTier,
    LoadBalancerKind,
    NatMode,
    NodeAutoscaler,
    NodeSubnets,
    PoolKind,
    TaintEffect,
    Tool,
    UpgradeStrategy,
    VolumeType,
)
from advisor.plan.capacity.allocatable import compute_node_capacity
from advisor.plan.components.worker_nodes import select_fargate_pod_size
from advisor.plan.facts import max_pods
from advisor.plan.layout import control_plane_zones, count_per_zone, etcd_zones, pool_zones
from advisor.plan.network.endpoints import can_join_without_nat
from advisor.plan.network.worker_subnets import list_load_balancer_zones
from advisor.plan.nodes.node_groups import expand_pool
from advisor.plan.nodes.zone_capacity import loses_autoscaler
from advisor.plan.pods.applications import ApplicationModel, list_applications
from advisor.plan.pods.pod_sets import compute_peak_requests, count_peak_replicas
from advisor.plan.provisioning import (
    get_effective_nat_mode,
    nat_zones,
    uses_existing_nat_gateway,
    uses_single_nat_gateway,
)
from advisor.plan.regions.failover import DataCopy, TrafficSwitch, plan_failover
from advisor.plan.regions.standby import is_standby_smaller
from advisor.plan.traffic.data_transfer import worker_zones
from advisor.scheduling import tolerates

_NAT = {
    NatMode.NONE: Nat.NONE,
    NatMode.EXTERNAL: Nat.NONE,
    NatMode.SINGLE: Nat.SINGLE,
    NatMode.PER_ZONE: Nat.PER_ZONE,
    NatMode.REGIONAL: Nat.REGIONAL,
}
_SCALING = {
    NodeAutoscaler.NONE: NodeScaling.NONE,
    NodeAutoscaler.CLUSTER_AUTOSCALER: NodeScaling.CLUSTER_AUTOSCALER,
    NodeAutoscaler.KARPENTER: NodeScaling.KARPENTER,
    NodeAutoscaler.AUTO_MODE: NodeScaling.AUTO,
}
_IN_ANY_ZONE = (PoolKind.KARPENTER, PoolKind.AUTO_MODE, PoolKind.FARGATE)
"""Node group kinds that have no fixed size and launch in any AZ with capacity."""

_ALWAYS_SURGING_KINDS = (PoolKind.MANAGED_NODE_GROUP, *_IN_ANY_ZONE)
"""Node group kinds that always launch a replacement before draining a node."""


def build_control_plane_model(design: Design) -> ControlPlane:
    """Return the control plane model. etcd is stacked if its AZs match those of the API servers."""
    api, etcd = control_plane_zones(design), etcd_zones(design)
    # Dedicated API servers add capacity and an endpoint that survives a member failure.
    return ControlPlane(
        managed=design.control_plane.managed,
        provisioned=design.control_plane.tier != ControlPlaneTier.STANDARD,
        api_zones=api,
        etcd_zones=etcd or api,
        stacked=sorted(api) == sorted(etcd or api),
        warm_standby=_uses_surge_replacement(design),
        planned_rolls_per_year=_get_custom_rolls_per_year(design.upgrades),
        staged=design.upgrades.strategy == UpgradeStrategy.BLUE_GREEN,
        rehearsed=bool(etcd) and design.etcd.backup.restore_drill_days is not None,
    )


def _uses_surge_replacement(design: Design) -> bool:
    """Return whether a rolling update adds a member before it removes one.

    Cluster API does so unless surge is disabled. kops members each own a volume and CloudFormation
    members each own an IP address, so both are replaced in place.
    """
    return design.provisioner.tool == Tool.CAPA and design.control_plane.max_surge != 0


def _get_custom_rolls_per_year(upgrades: Upgrades) -> float | None:
    """Return the design's rolling updates per year, or None to use the parameter's range."""
    usual = Upgrades.model_fields["rolls_per_year"].default
    return None if upgrades.rolls_per_year == usual else float(upgrades.rolls_per_year)


def build_data_plane_model(design: Design, catalog: Catalog) -> DataPlane | None:
    """Return the data plane model, or None if no node group can run nodes of a known type.

    A node group with a minimum of zero still counts, because it scales up on demand.
    """
    return build_data_plane_for_demand(
        build_peak_demand(design), build_network_paths(design), design, catalog
    )


def build_data_plane_for_demand(
    demand: Demand, ways: NetworkPaths, design: Design, catalog: Catalog
) -> DataPlane | None:
    """Return the data plane model of ``design`` with the given demand and network paths."""
    groups = build_worker_groups(design, catalog)
    if not any(group.max_nodes for group in groups):
        return None
    return DataPlane(
        workers=groups,
        demand=demand,
        ways=ways,
        node_scaling=_SCALING[design.autoscaling.engine],
        groups_span_zones=any(_spans_zones(p) for p in design.nodes.pools),
        rolls_per_year=_get_custom_rolls_per_year(design.upgrades),
        launch_zones=_list_launch_zones(design, ways),
    )


def _list_launch_zones(design: Design, ways: NetworkPaths) -> tuple[str, ...]:
    zones = [zone for zone in worker_zones(design) if loses_autoscaler(design, (zone,))]
    # Pods that need egress are down without the gateway anyway.
    if ways.nat is Nat.SINGLE and not ways.needs_egress and not can_join_without_nat(design):
        zones += [ways.nat_zone] if ways.nat_zone else worker_zones(design)[:1]
    return tuple(zones)


def build_peak_demand(design: Design) -> Demand:
    """Return the peak demand and the critical applications."""
    # Hundreds of loaded workloads have only a few layouts, and one of each decides the estimate.
    by_layout: dict[ApplicationReplicas, ApplicationReplicas] = {}
    for application in list_applications(design):
        if application.critical:
            replicas = _build_application_replicas(application)
            by_layout.setdefault(replace(replicas, name=""), replicas)
    return Demand(
        peak=_compute_shared_peak(design),
        applications=tuple(by_layout.values()),
        normal_share=_compute_normal_share(design),
    )


def _compute_normal_share(design: Design) -> float:
    workload = design.workload
    normal = workload.cpu_requests_vcpus, workload.memory_requests_gib
    pairs = zip(normal, compute_peak_requests(design), strict=True)
    return min([1.0, *(round(now / peak, 6) for now, peak in pairs if peak)])


def _compute_shared_peak(design: Design) -> CpuAndMemory:
    """Return the peak requests without the pods of tainted node groups, which serve none of it."""
    workload = design.workload
    vcpus, memory_gib = compute_peak_requests(design)
    if not workload.shapes or all(pool.taints for pool in design.nodes.pools):
        return CpuAndMemory(vcpus, memory_gib)
    tainted = [pool for pool in design.nodes.pools if pool.taints]
    for shape in workload.shapes:
        if shape.kind != "DaemonSet" and any(_is_dedicated_to(shape, pool) for pool in tainted):
            replicas = count_peak_replicas(shape, workload.peak_factor)
            vcpus -= replicas * shape.cpu_millicores / 1000
            memory_gib -= replicas * shape.memory_mib / 1024
    return CpuAndMemory(max(0.0, round(vcpus, 6)), max(0.0, round(memory_gib, 6)))


def _is_dedicated_to(shape: PodShape, pool: NodePool) -> bool:
    labels = {**pool.labels, "kubernetes.io/os": pool.os, "kubernetes.io/arch": pool.architecture}
    selected = {labels.get(r.key) for r in shape.node_selector if labels.get(r.key) in r.values}
    special = bool(shape.accelerated or selected - {"linux", "amd64"})
    return special and tolerates(shape, pool.taints)


def _build_application_replicas(application: ApplicationModel) -> ApplicationReplicas:
    return ApplicationReplicas(
        application.label,
        application.replicas,
        application.zone_spread,
        application.runs_on,
        budget=application.has_budget,
        zonal_volume=application.zonal_volume,
        quorum=application.certain_quorum,
    )


def build_network_paths(design: Design) -> NetworkPaths:
    """Return the design's ingress and egress paths."""
    lb, zones = design.load_balancing, nat_zones(design)
    balanced = lb.kind != LoadBalancerKind.NONE and lb.count > 0
    failover = list_failover_steps(design)
    return NetworkPaths(
        nat=_get_nat_topology(design),
        nat_zone=zones[0] if zones else None,
        needs_egress=design.workload.outbound_gb_month > 0,
        load_balancer_zones=list_load_balancer_zones(design) if balanced else (),
        # ALBs and CLBs are modeled as always cross-zone; only an NLB can disable it.
        cross_zone=lb.cross_zone or lb.kind != LoadBalancerKind.NLB,
        elsewhere=bool(failover),
        failover=failover,
    )


def list_failover_steps(design: Design) -> tuple[FailoverStep, ...]:
    """Return the steps until another Region serves; empty if none can."""
    failover = plan_failover(design)
    if failover is None or failover.data is DataCopy.MISSING:
        return ()
    steps = []
    if not failover.switch.is_automatic:
        steps.append(failover_time.DECIDE)
    if failover.switch is TrafficSwitch.MANUAL:
        steps.append(failover_time.FOLLOW_MANUAL_STEPS)
    if failover.data is DataCopy.SNAPSHOTS:
        steps.append(failover_time.RESTORE_VOLUMES)
    scale_up = [_build_scale_up_step(design)] if is_standby_smaller(design) else []
    if failover.switch.is_automatic:  # the new load is what makes the standby grow
        return (failover_time.MOVE_TRAFFIC, *scale_up)
    return (*steps, *scale_up, failover_time.MOVE_TRAFFIC)


def _build_scale_up_step(design: Design) -> FailoverStep:
    match design.autoscaling.engine:
        case NodeAutoscaler.NONE:  # the standby keeps all its nodes
            return failover_time.START_PODS
        case NodeAutoscaler.CLUSTER_AUTOSCALER:
            return failover_time.build_scale_up_step("provision.cluster_autoscaler_seconds")
    return failover_time.build_scale_up_step("provision.karpenter_seconds")


def _get_nat_topology(design: Design) -> Nat:
    if design.network.node_subnets == NodeSubnets.PUBLIC:
        return Nat.NONE
    if uses_single_nat_gateway(design):
        return Nat.SINGLE
    return _NAT[
        resolve_nat_mode(design)
        if uses_existing_nat_gateway(design)
        else get_effective_nat_mode(design)
    ]


def build_worker_groups(design: Design, catalog: Catalog) -> tuple[WorkerGroup, ...]:
    """Return each node group's nodes per AZ at minimum size, skipping unknown instance types."""
    return tuple(
        g for pool in design.nodes.pools for g in _build_pool_worker_groups(pool, design, catalog)
    )


def _build_pool_worker_groups(
    pool: NodePool, design: Design, catalog: Catalog
) -> list[WorkerGroup]:
    node = _get_smallest_node_allocatable(pool, design, catalog)
    if node is None or not min(node):  # unknown type, or no capacity left for pods
        return []
    most = count_per_zone(max(pool.min, pool.max), pool_zones(pool, design))
    anywhere = max(pool.min, pool.max) if _spans_zones(pool) else 0
    rollout = pool.rollout
    share = (rollout.max_unavailable_percent or 0) * pool.min // 100
    return [
        WorkerGroup(
            zone,
            least,
            node,
            most[zone],
            on_demand=group.on_demand_base / len(group.zones),
            spot_share=group.spot_percent / 100,
            node_group=group if group.spot_percent else None,
            spot_types=len(set(pool.instance_types)),
            from_other_zones=max(0, anywhere - most[zone]),
            pool=pool.name,
            refilled=pool.kind not in _IN_ANY_ZONE,
            dedicated=any(t.effect != TaintEffect.PREFER_NO_SCHEDULE for t in pool.taints),
            drained_together=max(1, rollout.max_unavailable or share),
            replaced_first=rollout.max_surge != 0 or pool.kind in _ALWAYS_SURGING_KINDS,
        )
        for group in expand_pool(pool, design)
        for zone, least in count_per_zone(group.min, group.zones).items()
    ]


def _get_smallest_node_allocatable(
    pool: NodePool, design: Design, catalog: Catalog
) -> CpuAndMemory | None:
    """Return the allocatable resources of the node group's smallest instance type."""
    if pool.kind == PoolKind.FARGATE:
        size = select_fargate_pod_size(design.workload)
        return CpuAndMemory(float(size.vcpus), float(size.memory_gib))
    kinds = {name: catalog.instance_type(name) for name in pool.instance_types}
    known = {name: kind for name, kind in kinds.items() if kind is not None}
    pods = max_pods(pool, design, known)
    if len(known) < len(kinds) or pods is None:
        return None
    smallest = {
        min(known.values(), key=lambda kind: kind.vcpus),
        min(known.values(), key=lambda kind: kind.memory_gib),
    }
    left = [compute_node_capacity(pool, kind, pods, design, catalog).available for kind in smallest]
    return CpuAndMemory(
        float(min(each.vcpus for each in left)), float(min(each.memory_gib for each in left))
    )


def _spans_zones(pool: NodePool) -> bool:
    """Return whether the node group can launch replacement nodes in any of its AZs."""
    return not pool.group_per_zone or pool.kind in _IN_ANY_ZONE


def build_storage_model(design: Design) -> Volumes:
    """Return the model of the design's persistent storage."""
    workload, storage = design.workload, design.storage
    durable = bool(workload.stateful_gib) and storage.volume_type == VolumeType.IO2
    stateful = [app for app in list_applications(design) if app.zonal_volume]
    zones = min(3, len(worker_zones(design)))
    replicated = bool(stateful) and all(
        app.zone_spread and app.count_pods_left(zones, 1) >= app.quorum for app in stateful
    )
    count = workload.stateful_volumes if workload.stateful_gib else 0
    if not count and storage.efs:
        return Volumes(1, VolumeClass.REGIONAL, snapshots=storage.snapshots)
    return Volumes(
        count=max(count, 1) if workload.stateful_gib else 0,
        volume_class=VolumeClass.DURABLE if durable else VolumeClass.GENERAL,
        zone_copies=zones if replicated else 1,
        snapshots=storage.snapshots,
    )
