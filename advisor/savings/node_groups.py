"""Proposes other instance types, Graviton, Spot and scaling to zero for each node group."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final

from advisor import decisions
from advisor.catalog import Catalog
from advisor.catalog.instance_types import (
    add_spot_substitutes,
    confirm_nitro,
    find_cheaper_type,
    list_replacements,
)
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import list_purchase_shares
from advisor.model.vocabulary import (
    NODE_POOL_KINDS,
    Architecture,
    NodeAutoscaler,
    OperatingSystem,
    PoolKind,
    Purchase,
)
from advisor.savings.group_usage import GroupUsage
from advisor.savings.saving import INTERRUPTION_HANDLER, Candidate, SavingKind, SettingChange

_MIXED_SPOT_PERCENT: Final = 70
_ALL_SPOT: Final = 100
_JOB_WORDS: Final = frozenset(
    {"batch", "build", "builds", "ci", "job", "jobs", "runner", "runners"}
)
_IN_MANIFESTS: Final = "Change the requirements of the NodePool."


def propose_group_changes(
    design: Design, groups: Sequence[GroupUsage], catalog: Catalog
) -> Iterator[Candidate]:
    """Yield the candidates of each node group that keep its size or remove all its nodes."""
    for group in groups:
        candidates = (
            _propose_instance_type(design, group, catalog),
            _propose_graviton(design, group, catalog),
            _propose_spot(design, group, catalog),
            _propose_scale_to_zero(design, group, groups),
        )
        yield from filter(None, candidates)


def _propose_instance_type(design: Design, group: GroupUsage, catalog: Catalog) -> Candidate | None:
    pool, current = group.pool, group.instance
    if _is_imported_node_pool(design, group) or pool.efa or pool.spot_percent == _ALL_SPOT:
        return None
    region = design.placement.region
    name = find_cheaper_type(current, current.arch, region, group.zone_count, catalog)
    if name is None:
        return None
    # A group with several types keeps them as fallbacks.
    fallbacks = pool.instance_types if len(pool.instance_types) > 1 else ()
    confirm = [*_confirm_commitment(design, group)]
    confirm += confirm_nitro(current)
    if is_imported(design) and pool.max > pool.desired and pool.kind == PoolKind.MANAGED_NODE_GROUP:
        confirm.append(
            "The desired size is today's node count, because the new group starts at it."
        )
    return Candidate(
        f"{pool.name}: {current.name} -> {name}",
        {group.path("instance_types"): list(dict.fromkeys((name, *fallbacks)))},
        SavingKind.INSTANCE_TYPE,
        pool.name,
        (_describe_types(group, name),),
        tuple(confirm),
    )


def _propose_graviton(design: Design, group: GroupUsage, catalog: Catalog) -> Candidate | None:
    pool, current, region = group.pool, group.instance, design.placement.region
    if current.arch == "arm64" or current.accelerator_kind or pool.efa:
        return None
    if pool.os != OperatingSystem.LINUX or pool.kind == PoolKind.AUTO_MODE:
        return None
    name = find_cheaper_type(current, "arm64", region, group.zone_count, catalog)
    if name is None:
        return None
    others = list_replacements(current, "arm64", region, group.zone_count, catalog)
    types = list(dict.fromkeys((name, *others)))[: len(pool.instance_types)]
    reason = _IN_MANIFESTS if _is_imported_node_pool(design, group) else ""
    if pool.custom_image:
        reason = "The node group has a custom AMI. Replace it with an arm64 build."
    return Candidate(
        f"{pool.name}: Graviton, {current.name} -> {name}",
        {group.path("instance_types"): types, group.path("architecture"): Architecture.ARM64.value},
        SavingKind.GRAVITON,
        pool.name,
        (_describe_types(group, name),),
        tuple(_confirm_commitment(design, group)),
        no_diff_reason=reason,
    )


def _propose_spot(design: Design, group: GroupUsage, catalog: Catalog) -> Candidate | None:
    pool, current = group.pool, group.instance
    if pool.spot_percent or "spot_percent" in group.unknown_fields:
        return None
    if pool.warm_pool or pool.efa or not current.spot_supported:
        return None
    if (
        group.hosts_addons
        or group.holds_data
        or pool.desired == 1
        or _runs_karpenter(design, group)
    ):
        return None
    # Without the pods, local disks or a taint suggest a database or monitoring, except for jobs.
    is_reserved = bool(pool.taints) and _JOB_WORDS.isdisjoint(pool.name.split("-"))
    if group.shapes is None and (current.instance_store_gb or is_reserved):
        return None
    percent = _ALL_SPOT if pool.kind == PoolKind.MANAGED_NODE_GROUP else _MIXED_SPOT_PERCENT
    decision = decisions.find_decision_by_id("pool-spot")
    assert decision is not None, "the registry asks for the Spot share"
    types = add_spot_substitutes(pool.instance_types, design.placement.region, catalog)
    # The types come first, because the files of an On-Demand group have no line for Spot.
    changes: dict[str, Any] = {
        group.path("instance_types"): types,
        group.path("spot_percent"): percent,
    }
    changes |= decisions.build_answer_patch(decision, percent, design, pool.name)
    handler = "AWS Node Termination Handler is installed, to drain interrupted nodes."
    confirm = [handler] if INTERRUPTION_HANDLER in changes else []
    return Candidate(
        f"{pool.name}: {percent}% Spot",
        changes,
        SavingKind.SPOT,
        pool.name,
        (SettingChange("pool-spot", f"Spot in {pool.name}", "0%", f"{percent}%"),),
        tuple(confirm),
        no_diff_reason=_IN_MANIFESTS if _is_imported_node_pool(design, group) else "",
    )


def _propose_scale_to_zero(
    design: Design, group: GroupUsage, groups: Sequence[GroupUsage]
) -> Candidate | None:
    pool = group.pool
    if pool.kind in NODE_POOL_KINDS or group.hosts_addons or group.holds_data:
        return None
    if not any(other is not group and _takes_any_pod(other) for other in groups):
        return None  # the add-ons need a node
    if group.shapes is None:
        may_be_idle = bool(group.instance.accelerator_kind)
    elif group.instance.accelerator_kind:
        may_be_idle = not any(shape.gpus for shape in group.shapes)
    else:
        may_be_idle = not group.shapes
    if not may_be_idle:
        return None
    confirm = []
    engine_is_assumed = is_assumed(design.origin.assumed, "autoscaling.engine")
    if engine_is_assumed or design.autoscaling.engine != NodeAutoscaler.CLUSTER_AUTOSCALER:
        confirm.append("Cluster Autoscaler can scale the group from zero.")
    nodes = f"{pool.desired} x {group.instance.name}"
    return Candidate(
        f"{pool.name}: scale {nodes} to zero when idle",
        {group.path("desired"): 0, group.path("min"): 0},
        SavingKind.SCALE_TO_ZERO,
        pool.name,
        (SettingChange(group.machines_setting, f"Instances in {pool.name}", nodes, "0"),),
        tuple(confirm),
    )


def _takes_any_pod(group: GroupUsage) -> bool:
    return group.pool.os == OperatingSystem.LINUX and not group.pool.taints


def _describe_types(group: GroupUsage, name: str) -> SettingChange:
    count = group.pool.desired
    return SettingChange(
        group.machines_setting,
        f"Instances in {group.pool.name}",
        f"{count} x {group.instance.name}",
        f"{count} x {name}",
    )


def _confirm_commitment(design: Design, group: GroupUsage) -> Iterator[str]:
    """A Reserved Instance or an EC2 Instance Savings Plan is still billed after the change."""
    flexible = (
        Purchase.ON_DEMAND,
        Purchase.COMPUTE_SAVINGS_PLAN_1Y,
        Purchase.COMPUTE_SAVINGS_PLAN_3Y,
    )
    if any(way not in flexible for way, _ in list_purchase_shares(group.pool.purchase)):
        if not is_imported(design):  # for a running cluster, a guard reports it
            yield f"The commitment for {group.instance.family} is not bought yet, or has expired."
    elif is_assumed(design.origin.assumed, group.path("purchase")):
        yield "No Reserved Instance or Savings Plan is tied to the old family."


def _is_imported_node_pool(design: Design, group: GroupUsage) -> bool:
    return group.pool.kind in NODE_POOL_KINDS and is_imported(design)


def _runs_karpenter(design: Design, group: GroupUsage) -> bool:
    """Whether the group may host the controller that would replace its own interrupted nodes."""
    is_node_group = group.pool.kind not in NODE_POOL_KINDS and not group.pool.taints
    return is_node_group and uses_karpenter(design)
