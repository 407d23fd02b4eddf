"""Guards against nodes and volumes that provide less than they do now."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import Final

from advisor.catalog import Catalog, InstanceType
from advisor.catalog.instance_losses import list_instance_losses
from advisor.changes.losses import Loss, LossKind
from advisor.changes.transition import GroupChange, Transition
from advisor.changes.volume_performance import list_volume_losses
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool, Volume
from advisor.model.vocabulary import (
    NODE_POOL_KINDS,
    Architecture,
    ControlPlaneTier,
    OperatingSystem,
    PoolKind,
)
from advisor.plan.layout import pool_zones
from advisor.plan.nodes.node_groups import hosts_addons

_ALL_SPOT: Final = 100
_SAME_SIZE: Final = Decimal("0.95")
"""Older families have slightly less memory for the same size, such as 15.25 instead of 16 GiB."""


def find_more_spot(transition: Transition) -> Iterator[Loss]:
    """No input shows that the pods tolerate interruptions."""
    before, after = transition.before, transition.after
    moved = [
        (group.name, group.new)
        for group in transition.groups
        if group.new and group.new.spot_percent > group.old.spot_percent
    ]
    catalog = transition.catalog
    if moved and _has_on_demand_host(before, catalog) and not _has_on_demand_host(after, catalog):
        message = "CoreDNS and the controllers lose their last On-Demand node"
        yield Loss(LossKind.INTERRUPTION, "add-ons on Spot", message)
    volumes = "" if before.workload.shapes else " and have no volumes"
    for name, pool in moved:
        message = f"EC2 can reclaim {pool.spot_percent}% of the nodes of {name}"
        if len(pool.instance_types) == 1 and pool.kind not in NODE_POOL_KINDS:
            message += ", all at once because they have one instance type"
        confirm = f"The pods tolerate interruption at two minutes' notice{volumes}."
        # Imported here, because it loads every question.
        from advisor.decisions.wording.eviction_wording import describe_spot_interruption

        confirm = f"{confirm} {describe_spot_interruption(after)}".rstrip()
        yield Loss(LossKind.INTERRUPTION, "interruptions", message, confirm, (name,))
    if after.control_plane.spot and not (before.control_plane.spot or after.control_plane.managed):
        yield Loss(LossKind.INTERRUPTION, "interruptions", "EC2 can reclaim control plane nodes")


def _has_on_demand_host(design: Design, catalog: Catalog) -> bool:
    return any(
        (pool.spot_percent < _ALL_SPOT or pool.on_demand_base)
        and pool.desired
        and _can_host_addons(pool, catalog.instance_type(pool.instance_types[0]))
        for pool in design.nodes.pools
    )


def _can_host_addons(pool: NodePool, instance: InstanceType | None) -> bool:
    is_reserved = bool(pool.taints or (instance and instance.accelerator_kind))
    return pool.os == OperatingSystem.LINUX and (hosts_addons(pool) or not is_reserved)


def find_other_architecture(transition: Transition) -> Iterator[Loss]:
    """No input shows for which CPUs the container images are built."""
    for group in transition.groups:
        if group.new and "architecture" in group.fields:
            name = "arm64" if group.new.architecture == Architecture.ARM64 else "amd64"
            yield Loss(
                LossKind.ARCHITECTURE,
                f"{name} images",
                f'node group "{group.name}" can run only {name} container images',
                f"Every container image, also of DaemonSets, is built for {name} and is fast "
                "enough on it.",
                (group.name,),
            )


def find_slower_instances(transition: Transition) -> Iterator[Loss]:
    """Requests cover CPU and memory, and say nothing of bandwidth, disks or CPU credits."""
    for group in transition.groups:
        if group.old_type and group.new_type and group.old_type is not group.new_type:
            yield from _compare_instances(group.old_type, group.new_type, group.name)
    if types := _find_control_plane_types(transition):
        yield from _compare_instances(*types, "")


def _compare_instances(old: InstanceType, new: InstanceType, group: str) -> Iterator[Loss]:
    subject = f"the nodes of {group}" if group else "the control plane nodes"
    groups = (group,) if group else ()
    if losses := list_instance_losses(old, new):
        message = f"{subject} have {', '.join(losses)}"
        confirm = f"The load needs no more than {new.name} provides."
        yield Loss(LossKind.PERFORMANCE, "slower nodes", message, confirm, groups)
    # T2 is throttled by default, and later generations bill the surplus.
    if new.burstable and not (old.burstable and old.nitro == new.nitro):
        message = f"{subject} are billed for CPU use above their baseline"
        confirm = "The average CPU load is below the baseline."
        yield Loss(LossKind.PERFORMANCE, "CPU credits", message, confirm, groups)


def find_slower_volumes(transition: Transition) -> Iterator[Loss]:
    """A cheaper volume type can have fewer IOPS, less throughput or a lower durability."""
    for subject, group, old, new in _iter_changed_volumes(transition):
        if losses := list_volume_losses(old, new):
            message = f"{subject} have {', '.join(losses)}"
            confirm = "The disk load needs no more than the new volumes provide."
            groups = (group,) if group else ()
            yield Loss(LossKind.PERFORMANCE, "slower volumes", message, confirm, groups)


def _iter_changed_volumes(transition: Transition) -> Iterator[tuple[str, str, Volume, Volume]]:
    before, after = transition.before, transition.after
    places = [
        (f"the root volumes of {g.name}", g.name, f"nodes.pools[{g.name}].root.type", g.old.root,
         _get_root_volume(g.new))
        for g in transition.groups
        if g.new and g.new.kind != PoolKind.FARGATE
    ]  # fmt: skip
    if not (before.control_plane.managed or after.control_plane.managed):
        roots = before.control_plane.root, after.control_plane.root
        places += [
            ("the control plane's root volumes", "", "control_plane.root.type", *roots),
            ("the etcd volumes", "", "etcd.volume.type", before.etcd.volume, after.etcd.volume),
        ]
    if before.workload.stateful_gib:
        claims = build_average_claim(before), build_average_claim(after)
        places.append(("the persistent volumes", "", "storage.volume_type", *claims))
    for subject, group, path, old, new in places:
        if old != new and not old.unknown_type and transition.is_known(path):
            yield subject, group, old, new


def _get_root_volume(pool: NodePool) -> Volume:
    """Auto Mode manages the root volumes, and uses gp3."""
    if pool.kind != PoolKind.AUTO_MODE:
        return pool.root
    return pool.root.model_copy(update={"type": Volume.model_fields["type"].default})


def build_average_claim(design: Design) -> Volume:
    """Return a volume with the average size and the settings of the persistent volumes."""
    storage, workload = design.storage, design.workload
    return Volume.model_construct(
        type=storage.volume_type,
        size_gib=workload.stateful_gib // max(1, workload.stateful_volumes),
        iops=storage.iops_per_volume,
        throughput_mibps=storage.throughput_mibps_per_volume,
    )


def find_smaller_groups(transition: Transition) -> Iterator[Loss]:
    """Requests are not usage, so only a measurement shows that less capacity is enough."""
    for group in transition.groups:
        old, new = group.old, group.new
        is_derived = new is not None and {old.kind, new.kind} <= set(NODE_POOL_KINDS)
        if not old.desired or is_derived:
            continue
        if not transition.is_known(f"nodes.pools[{old.name}].desired"):
            continue
        if new is not None and not new.desired and new.max:
            message = f"the first pod of {old.name} waits minutes for a node"
            confirm = "Its nodes are idle. They cost as much as now while pods run on them."
            yield Loss(LossKind.CAPACITY, "nodes are idle", message, confirm, (old.name,))
        elif facts := _describe_lost_capacity(group, transition):
            message = f"{old.name} {', and '.join(facts)}"
            confirm = "Requests match real usage."
            yield Loss(LossKind.CAPACITY, "less capacity", message, confirm, (old.name,))


def _describe_lost_capacity(group: GroupChange, transition: Transition) -> list[str]:
    old, new, old_type, new_type = group.old, group.new, group.old_type, group.new_type
    if new is None:
        return ["is removed"]
    if old_type is None or new_type is None:
        if new.desired < old.desired:
            return [f"has {new.desired} nodes instead of {old.desired}"]
        return []
    facts = []
    old_vcpus, vcpus = old.desired * old_type.vcpus, new.desired * new_type.vcpus
    old_gib, gib = old.desired * old_type.memory_gib, new.desired * new_type.memory_gib
    if vcpus < old_vcpus or gib < old_gib * _SAME_SIZE:
        facts.append(
            f"has {vcpus:,} vCPUs and {gib:,.0f} GiB instead of {old_vcpus:,} and {old_gib:,.0f}"
        )
    is_smaller = (
        new_type.vcpus < old_type.vcpus or new_type.memory_gib < old_type.memory_gib * _SAME_SIZE
    )
    if is_smaller and not transition.before.workload.shapes:
        facts.append(
            f"fits no pod that needs {new_type.vcpus} vCPUs or {new_type.memory_gib:g} GiB"
        )
    zones = len(pool_zones(new, transition.after))
    if facts and new.desired < zones <= old.desired:
        facts.append(f"has nodes in only {new.desired} of {zones} AZs")
    elif facts and 1 < zones == new.desired < old.desired:
        facts.append("has one node in each AZ")
    return facts


def find_smaller_control_plane(transition: Transition) -> Iterator[Loss]:
    """The API server's memory follows its objects and clients, which no file shows."""
    if types := _find_control_plane_types(transition):
        old, new = types
        if new.vcpus < old.vcpus or new.memory_gib < old.memory_gib * _SAME_SIZE:
            yield Loss(
                LossKind.CAPACITY,
                "less capacity",
                f"each control plane node has {new.vcpus} vCPUs and {new.memory_gib:g} GiB "
                f"instead of {old.vcpus} and {old.memory_gib:g}",
                f"The API servers and etcd use well under {new.memory_gib:g} GiB at peak.",
            )
    before, after = transition.before.control_plane, transition.after.control_plane
    tiers = list(ControlPlaneTier)
    if before.managed and after.managed and tiers.index(after.tier) < tiers.index(before.tier):
        is_standard = after.tier == ControlPlaneTier.STANDARD
        yield Loss(
            LossKind.CAPACITY,
            "less capacity",
            f"the control plane has {'no' if is_standard else 'less'} provisioned API capacity",
            "The etcd database is under 8 GB, and API load has no sudden peaks."
            if is_standard
            else "The API load fits the lower tier.",
        )


def _find_control_plane_types(transition: Transition) -> tuple[InstanceType, InstanceType] | None:
    """Return the old and new instance type of a self-managed control plane, if they differ."""
    path = "control_plane.instance_type"
    before, after = transition.before.control_plane, transition.after.control_plane
    if path not in transition.fields or before.managed or after.managed:
        return None
    old, new = map(transition.catalog.instance_type, (before.instance_type, after.instance_type))
    return (old, new) if old and new and transition.is_known(path) else None
