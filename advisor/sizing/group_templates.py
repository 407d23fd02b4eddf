"""Derives the settings that new node groups start from, whatever groups a design has now."""

from __future__ import annotations

from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.cost.rates import COMMITMENT_YEARS
from advisor.decisions.patches.autoscaler_switch import get_default_node_group_kind
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool, Purchases, Taint
from advisor.model.sections.shapes import has_only_totals
from advisor.model.values.labels import SYSTEM_TAINT
from advisor.model.vocabulary import (
    NODE_POOL_KINDS,
    ImageFamily,
    InstanceStore,
    NodeAutoscaler,
    OperatingSystem,
    PoolKind,
    Purchase,
    TaintEffect,
)
from advisor.plan.nodes.node_groups import is_reserved_for_addons

_SYSTEM_ROOT_GIB: Final = 32
_SYSTEM_EXPECTED_ROOT_GIB: Final = 20
_KINDS_BY_ENGINE: Final = {
    NodeAutoscaler.KARPENTER: PoolKind.KARPENTER,
    NodeAutoscaler.AUTO_MODE: PoolKind.AUTO_MODE,
}
_PLANNED_FIELDS: Final = (
    "instance_types", "zones", "min", "desired", "max", "placeholder_pods", "always_on",
    "spot_percent", "on_demand_base", "max_pods", "efa", "taints", "labels", "instance_categories",
    "instance_store",
)  # fmt: skip
"""The fields that follow from the workload and the goals."""


class GroupTemplates(NamedTuple):
    """The settings for the node groups of one platform."""

    workers: NodePool
    system: NodePool
    """A group that runs whether or not the autoscaler does."""
    kept: tuple[NodePool, ...]
    """Fargate profiles, and the groups whose purpose the workload does not describe."""


def derive_group_templates(design: Design, catalog: Catalog) -> GroupTemplates:
    """Return the templates. They copy the settings of the design's general node group."""
    is_described = not has_only_totals(design.workload.shapes)
    pools = design.nodes.pools
    ec2 = [pool for pool in pools if pool.kind != PoolKind.FARGATE]
    special = [pool.name for pool in ec2 if _is_special(pool, catalog)]
    reserved = [pool.name for pool in ec2 if is_reserved_for_addons(pool, design)]
    kept = tuple(
        pool
        for pool in pools
        if pool.kind == PoolKind.FARGATE
        or (pool.name in special and not is_described and len(special) < len(ec2))
    )
    managed = design.control_plane.managed
    default_kind = get_default_node_group_kind(design.provisioner.tool, managed)
    source = min(
        (pool for pool in ec2 if pool.os == OperatingSystem.LINUX),
        key=lambda pool: (
            pool.name in special,
            pool.name in reserved,
            pool.kind not in NODE_POOL_KINDS,
        ),
        default=NodePool(name="workers", image_family=_choose_default_image(design)),
    )
    is_plain = source in ec2 and source.kind not in NODE_POOL_KINDS and not source.spot_percent
    static_kind = source.kind if is_plain else default_kind
    kind = _KINDS_BY_ENGINE.get(design.autoscaling.engine, static_kind)
    workers = _copy_settings(source, "workers", kind)
    if kind in NODE_POOL_KINDS:
        workers = workers.model_copy(update={"purchase": _cover_every_family(source.purchase)})
    if kind == PoolKind.AUTO_MODE:
        return GroupTemplates(workers, workers.model_copy(update={"name": "system"}), kept)
    # A group of one family can keep a narrower commitment of the same term.
    own = (p.purchase for p in ec2 if p.name in reserved and kind in NODE_POOL_KINDS)
    same_term = (each for each in own if _cover_every_family(each) == workers.purchase)
    system = _copy_settings(
        source,
        "system",
        default_kind if kind in NODE_POOL_KINDS else kind,
        purchase=next(same_term, source.purchase),
        root=source.root.model_copy(update={"size_gib": _SYSTEM_ROOT_GIB}),
        expected_root_gib=_SYSTEM_EXPECTED_ROOT_GIB,
        auto_repair=managed and (kind in NODE_POOL_KINDS or source.auto_repair),
        warm_pool=0,
        taints=_list_system_taints(design) if kind == PoolKind.KARPENTER else (),
    )
    return GroupTemplates(workers, system, kept)


def _list_system_taints(design: Design) -> tuple[Taint, ...]:
    taints = (taint for pool in design.nodes.pools for taint in pool.taints)
    return next(((taint,) for taint in taints if taint.key == SYSTEM_TAINT), ())


def _copy_settings(source: NodePool, name: str, kind: PoolKind, **more: Any) -> NodePool:
    blank = NodePool(name=name, kind=kind)
    fields = {field: getattr(blank, field) for field in ("name", "kind", *_PLANNED_FIELDS)}
    has_scaling_groups = kind not in NODE_POOL_KINDS
    fields |= {"group_per_zone": has_scaling_groups, "az_rebalance": has_scaling_groups}
    if not has_scaling_groups:
        fields["auto_repair"] = False  # a setting of node groups, which no NodePool has
    return source.model_copy(update=fields | more)


def _cover_every_family(purchase: Purchases) -> Purchases:
    """Return the Compute Savings Plans of the same terms, because a NodePool picks the family."""
    shares: dict[Purchase, int] = {}
    given_shares = purchase if isinstance(purchase, dict) else {purchase: 100}
    for option, percent in given_shares.items():
        plan = option
        if option != Purchase.ON_DEMAND:
            one_year = COMMITMENT_YEARS[option] == 1
            plan = (
                Purchase.COMPUTE_SAVINGS_PLAN_1Y if one_year else Purchase.COMPUTE_SAVINGS_PLAN_3Y
            )
        shares[plan] = shares.get(plan, 0) + percent
    return shares if len(shares) > 1 else next(iter(shares))


def _choose_default_image(design: Design) -> ImageFamily:
    return ImageFamily.AL2023 if design.control_plane.managed else ImageFamily.UBUNTU


def _is_special(pool: NodePool, catalog: Catalog) -> bool:
    kind = catalog.instance_type(pool.instance_types[0])
    return (
        any(
            taint.key != SYSTEM_TAINT and taint.effect != TaintEffect.PREFER_NO_SCHEDULE
            for taint in pool.taints
        )
        or pool.os != OperatingSystem.LINUX
        or pool.efa
        or pool.instance_store is InstanceStore.VOLUMES
        or bool(kind and kind.accelerator_kind)
    )
