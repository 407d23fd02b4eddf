"""Counts the nodes that a design's node groups need for its workload and its goals."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from decimal import Decimal
from enum import IntEnum
from functools import lru_cache, partial
from typing import Final

from advisor.catalog import Catalog, Price
from advisor.cost.rates import get_region_rates
from advisor.model import paths
from advisor.model.derived_fields import may_shrink_below_load
from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.shapes import PodShape
from advisor.model.vocabulary import NODE_POOL_KINDS, InstanceStore
from advisor.plan.capacity.comparison import ClusterCapacity, compute_cluster_capacity
from advisor.plan.capacity.required_sizes import (
    PoolSize,
    add_placeholder_pods,
    compute_required_sizes,
    compute_size_increases,
    is_workload_assumed,
    must_keep_spare_nodes,
    must_survive_without_launches,
    must_survive_zone_outage,
)
from advisor.plan.karpenter.node_pools import apply_launched_counts
from advisor.plan.layout import pool_zones
from advisor.plan.node_facts import lacks_karpenter_node_pools
from advisor.plan.nodes.node_groups import follows_pods, place_desired_nodes
from advisor.plan.nodes.zone_capacity import needs_spare_nodes
from advisor.plan.placement.simulation import (
    grow_until_scheduled,
    list_size_checks,
    simulate_design,
)
from advisor.scheduling import PodSet
from advisor.scheduling.bounds import needs_own_node
from advisor.sizing.allowances import (
    SAMPLE_PODS,
    add_memory_margin,
    add_packing_overhead,
    add_places_of_addons,
    is_sampled,
)
from advisor.sizing.group_roles import FEWEST_NODES, choose_smallest_sizes, list_dedicated_groups
from advisor.sizing.inputs import SizingInputs, collect_sizing_inputs
from advisor.sizing.minimums import choose_minimum_sizes
from advisor.sizing.unschedulable import explain_pending_pods

MAX_CLUSTER_NODES: Final = 5_000
SCREENING_ORDERS: Final = 30
"""Enough random arrival orders to let a larger type win over one that passes only by luck."""

_COUNT_FIELDS: Final = ("min", "desired", "max", "placeholder_pods")


class Effort(IntEnum):
    """How closely pod shapes are checked. A higher effort is slower and can only add nodes."""

    BOUNDS = 0
    FIXED_ORDERS = 1
    RANDOM_ORDERS = 2


def resize_node_groups(
    design: Design, catalog: Catalog, *, keep: Collection[str] = (), orders: int = SCREENING_ORDERS
) -> Design:
    """Return ``design`` with the counts of ``compute_resize_changes``; itself if none changes."""
    changes = compute_resize_changes(design, catalog, keep=keep, orders=orders)
    return paths.replace(design, changes) if changes else design


def compute_resize_changes(
    design: Design, catalog: Catalog, *, keep: Collection[str] = (), orders: int = SCREENING_ORDERS
) -> dict[str, int]:
    """Return the node counts, by field path, that fit the workload and the required scenarios.

    Args:
        keep: The node groups whose counts the user set.
        orders: The most random arrival orders that pod shapes must pass.

    Returns:
        No changes if the counts are right, if the workload or an instance type is unknown, or if
        no number of these instances fits the workload.
    """
    counted = count_nodes(design, catalog, keep=keep, orders=orders)
    resized = set_minimum_sizes(counted, catalog, keep) if counted else design
    pairs = zip(design.nodes.pools, resized.nodes.pools, strict=True)
    return {
        f"nodes.pools[{index}].{field}": getattr(new, field)
        for index, (old, new) in enumerate(pairs)
        for field in _COUNT_FIELDS
        if old.name not in keep and getattr(new, field) != getattr(old, field)
    }


def set_minimum_sizes(design: Design, catalog: Catalog, keep: Collection[str] = ()) -> Design:
    """Return ``design`` with the sizes of ``choose_minimum_sizes``, unless it predates them."""
    sizes = choose_minimum_sizes(design, catalog, keep) if may_shrink_below_load(design) else {}
    pools = (p.model_copy(update={"min": sizes.get(p.name, p.min)}) for p in design.nodes.pools)
    return with_node_groups(design, pools) if sizes else design


def add_missing_nodes(design: Design, catalog: Catalog, *, simulate: bool = True) -> Design:
    """Return ``design`` with the nodes that its workload lacks, or itself if it lacks none.

    Unlike ``count_nodes``, this lowers no count and adds no margin. Pod shapes that stay Pending
    on any number of nodes get only what their bounds need.
    """
    changes = compute_size_increases(design, catalog)
    grown = paths.replace(design, changes) if changes else design
    if simulate and design.workload.shapes:
        grown = grow_until_scheduled(grown, catalog) or grown
    return design if grown.nodes == design.nodes else grown


def raise_to_simulated_sizes(
    design: Design, counts: Mapping[str, int], catalog: Catalog
) -> dict[str, int]:
    """Return ``counts``, by field path, with the further nodes that placing each pod needs.

    A rule computes its counts from bounds, which assume that the pods pack perfectly.
    """
    raised, bounded = dict(counts), paths.replace(design, counts)
    grown = grow_until_scheduled(bounded, catalog) if design.workload.shapes else None
    for path in counts:
        if grown is None or not path.endswith(".min"):
            continue
        needed, group = paths.get(grown, path), path.removesuffix(".min")
        for field in ("min", "desired", "max"):
            if paths.get(bounded, f"{group}.{field}") < needed:
                raised[f"{group}.{field}"] = needed
    return raised


def grow_node_groups(design: Design, catalog: Catalog) -> Design:
    """Return the result of ``add_missing_nodes``, which must run every pod shape.

    Raises:
        UnschedulableWorkloadError: Pods stay Pending however large the node groups are.
    """
    bounded = add_missing_nodes(design, catalog, simulate=False)
    grown = grow_until_scheduled(bounded, catalog) if design.workload.shapes else bounded
    if grown is not None:
        return grown
    verdicts = (
        simulate_design(bounded, catalog, size=size, peak=peak, lose_zone=lose_zone)
        for size, peak, lose_zone in list_size_checks(bounded)
    )
    failed = [verdict for verdict in verdicts if verdict.failures]
    raise explain_pending_pods(
        min(failed, key=lambda verdict: all(each.cause.needs_nodes for each in verdict.failures))
    )


def count_nodes(
    design: Design,
    catalog: Catalog,
    *,
    keep: Collection[str] = (),
    effort: Effort = Effort.RANDOM_ORDERS,
    orders: int = SCREENING_ORDERS,
) -> Design | None:
    """Return ``design`` with the fewest nodes that it needs, or None if that cannot be told.

    With one resizable node group, the result does not depend on the current counts. Several groups
    keep their split, such as that between On-Demand and Spot, unless an even one costs less.
    """
    if is_workload_assumed(design) or lacks_karpenter_node_pools(design):
        return None
    pools = _count_pools(collect_sizing_inputs(design, catalog), frozenset(keep), effort, orders)
    return None if pools is None else with_node_groups(design, pools)


@lru_cache(maxsize=1_024)
def _count_pools(
    inputs: SizingInputs, keep: frozenset[str], effort: Effort, orders: int
) -> tuple[NodePool, ...] | None:
    count = partial(
        _count_from_floors, catalog=inputs.catalog, keep=keep, effort=effort, orders=orders
    )
    counted = count(add_placeholder_pods(inputs.design))
    if counted and (spread := _spread_lone_nodes(counted, keep)):
        counted = count(spread)
    return counted.nodes.pools if counted else None


def _count_from_floors(
    design: Design, *, catalog: Catalog, keep: Collection[str], effort: Effort, orders: int
) -> Design | None:
    floors = choose_smallest_sizes(design, catalog, keep)

    def grow(start: Mapping[str, int]) -> Design | None:
        sizes = {name: PoolSize(count, count, count) for name, count in start.items()}
        return grow_from_sizes(design, catalog, sizes, keep, effort=effort, orders=orders)

    def list_counts(counted: Design) -> dict[str, int]:
        return {pool.name: pool.desired for pool in counted.nodes.pools if pool.name in floors}

    even = grow(floors) if floors else None
    if even is None or len(floors) == 1:
        return even
    pools = [pool for pool in design.nodes.pools if pool.name in floors]
    if any(pool.spot_percent and pool.kind not in NODE_POOL_KINDS for pool in pools):
        # An On-Demand and a Spot group cover the AZs together, and both start in the first one.
        fewest = FEWEST_NODES if must_survive_zone_outage(design) else 1
        floors = {p.name: 1 if p.spot_percent else min(fewest, floors[p.name]) for p in pools}
    current = {pool.name: max(pool.desired, floors[pool.name]) for pool in pools}
    split = None if current == list_counts(even) else grow(current)
    if split is None or price_node_groups(split, catalog) > price_node_groups(even, catalog):
        return even
    if list_counts(split) == list_counts(even):
        return even
    # The limits depend on where the counts start, so they are set again from the final counts.
    return split if list_counts(split) == current else grow(list_counts(split))


def _spread_lone_nodes(design: Design, keep: Collection[str]) -> Design | None:
    """Give placeholder pods to each NodePool whose only node would take all of its pods down."""
    pools = design.nodes.pools
    has_other_nodes = sum(pool.desired for pool in pools) > 1 and not design.workload.shapes
    lone = [
        pool.name
        for pool in pools
        if pool.desired == 1 and pool.name not in keep and follows_pods(pool, design)
        if len(pool_zones(pool, design)) > 1
    ]
    if not lone or has_other_nodes or is_imported(design) or not must_survive_zone_outage(design):
        return None
    spread = {"placeholder_pods": True}
    return with_node_groups(
        design, (p.model_copy(update=spread) if p.name in lone else p for p in pools)
    )


def grow_from_sizes(
    design: Design,
    catalog: Catalog,
    start: Mapping[str, PoolSize],
    keep: Collection[str] = (),
    *,
    effort: Effort = Effort.RANDOM_ORDERS,
    orders: int = SCREENING_ORDERS,
) -> Design | None:
    """Set the node groups in ``start`` to those sizes, and grow them until the workload fits.

    They grow in proportion to the gaps between their desired and maximum sizes, and then evenly.
    Each can then scale to at least twice its size. Another group, unless it is in ``keep``, grows
    only for pods that can run nowhere else. Returns None if no number of nodes is enough.
    """
    smallest = _set_sizes(design, start)
    padded = add_memory_margin(smallest, catalog, start)
    if effort > Effort.BOUNDS:
        padded = add_packing_overhead(padded, catalog, start)
    sizes = _compute_bounds(padded, catalog, frozenset(start), keep)
    if sizes and padded is not smallest and not design.workload.shapes:
        # Padded pods leave other gaps for the add-ons, and so can need fewer nodes.
        sizes = _compute_bounds(_set_sizes(smallest, sizes), catalog, frozenset(start), keep)
    if sizes is None:
        return None
    grown: Design | None = _set_limits(_set_sizes(smallest, sizes), start)
    if grown and design.workload.shapes and effort > Effort.BOUNDS and not is_sampled(design):
        shuffles = orders if effort is Effort.RANDOM_ORDERS else 0
        grown = grow_until_scheduled(grown, catalog, orders=shuffles, with_margin=True)
        if grown and any(map(_limits_pods_per_node, design.workload.shapes)):
            # Without the margin, other pods can fill a node that such a workload needs.
            grown = grow_until_scheduled(grown, catalog)
    elif grown and effort > Effort.BOUNDS and _keeps_spare_for_totals(design):
        grown = _make_room_for_addons(grown, catalog)
    if grown is None:
        return None
    launched = apply_launched_counts(grown, catalog)
    pairs = zip(design.nodes.pools, _set_limits(launched, start).nodes.pools, strict=True)
    return with_node_groups(design, [_settle_counts(old, new, design, start) for old, new in pairs])


def _limits_pods_per_node(shape: PodShape) -> bool:
    return bool(shape.node_max_skew) or needs_own_node(PodSet.of(shape))


def _make_room_for_addons(design: Design, catalog: Catalog) -> Design:
    """Simulate a tight fit. A small add-on can take a whole pod's place, unseen by the bounds."""
    if not compute_size_increases(add_places_of_addons(design, catalog), catalog):
        return design
    return grow_until_scheduled(design, catalog, running_only=True) or design


def _keeps_spare_for_totals(design: Design) -> bool:
    """Return whether a NodePool that chooses its instances keeps spare nodes for average pods."""
    if design.workload.shapes or design.workload.pods > SAMPLE_PODS:
        return False
    pools = design.nodes.pools
    return any(pool.instance_categories and needs_spare_nodes(pool, design) for pool in pools)


def price_node_groups(design: Design, catalog: Catalog) -> Decimal:
    """Return the hourly On-Demand price of the nodes with their root volumes and agent fees."""
    book = catalog.book(design.placement.region)
    overhead = estimate_node_overhead_usd(design, catalog)
    prices = ((book.on_demand(pool.instance_types[0]), pool.desired) for pool in design.nodes.pools)
    return sum(((price.usd + overhead) * count for price, count in prices if price), Decimal(0))


def price_purchased_nodes(design: Design, catalog: Catalog) -> float:
    """Like ``price_node_groups``, with each Spot node at its own price."""
    usd = 0.0
    for pool in design.nodes.pools:
        name = pool.instance_types[0]
        for nodes in place_desired_nodes(pool, design):
            usd += nodes.on_demand * price_node(name, design, catalog, spot=False)
            usd += nodes.spot * price_node(name, design, catalog, spot=True)
    return usd


def price_node(instance_type: str, design: Design, catalog: Catalog, *, spot: bool) -> float:
    """Return the hourly price of a node with its root volume and fees; 0 for one without a price.

    Without a Spot price, the On-Demand price counts.
    """
    book = catalog.book(design.placement.region)
    price = book.on_demand(instance_type)
    if price is None:
        return 0
    quote = get_region_rates(book, catalog).machine(instance_type, spot=True) if spot else price
    usd = quote.usd if isinstance(quote, Price) else price.usd
    return float(usd + estimate_node_overhead_usd(design, catalog))


def estimate_node_overhead_usd(design: Design, catalog: Catalog) -> Decimal:
    """Return roughly what a node costs per hour beyond its instance: a root volume and the fees."""
    fee = Decimal(str(design.workload.node_fee_usd or 0))
    return Decimal("0.008") + fee / catalog.limit("time.hours_per_month").number


def with_node_groups(design: Design, pools: Iterable[NodePool]) -> Design:
    """Return ``design`` with other node groups."""
    nodes = design.nodes.model_copy(update={"pools": tuple(pools)})
    return design.model_copy(update={"nodes": nodes})


def _compute_bounds(
    design: Design, catalog: Catalog, names: frozenset[str], keep: Collection[str]
) -> Mapping[str, PoolSize] | None:
    capacity = compute_cluster_capacity(design, catalog)
    if capacity is None:
        return None
    if capacity.bounds is not None:
        return _compute_shape_bounds(design, catalog, capacity, names, keep)
    required = compute_required_sizes(design, catalog, growing=names)
    return required.sizes if required and required.enough else None


def _compute_shape_bounds(
    design: Design,
    catalog: Catalog,
    capacity: ClusterCapacity,
    names: frozenset[str],
    keep: Collection[str],
) -> Mapping[str, PoolSize] | None:
    """Size the dedicated groups first, and only for the pods that the general ones cannot run."""
    dedicated = names.intersection(list_dedicated_groups(design, capacity))
    if dedicated and (general := names - dedicated):
        ample = PoolSize(MAX_CLUSTER_NODES, MAX_CLUSTER_NODES, MAX_CLUSTER_NODES)
        roomy = _set_sizes(design, dict.fromkeys(general, ample))
        if required := compute_required_sizes(roomy, catalog, growing=dedicated):
            design = _set_sizes(design, {name: required.sizes[name] for name in dedicated})
    others = frozenset(pool.name for pool in capacity.pools if pool.name not in keep)
    for growing in dict.fromkeys((names - dedicated or names, names, names | others)):
        required = compute_required_sizes(design, catalog, growing=growing)
        if required is None or required.enough:
            return required.sizes if required else None
        design = _set_sizes(design, required.sizes)
    return None


def _set_sizes(design: Design, sizes: Mapping[str, PoolSize]) -> Design:
    def resize(pool: NodePool) -> NodePool:
        size = sizes.get(pool.name)
        if size is None or (size.minimum, size.desired, size.maximum) == _get_counts(pool):
            return pool
        counts = {"min": size.minimum, "desired": size.desired, "max": size.maximum}
        return pool.model_copy(update=counts)

    pools = tuple(map(resize, design.nodes.pools))
    is_same = all(new is old for new, old in zip(pools, design.nodes.pools, strict=True))
    return design if is_same else with_node_groups(design, pools)


def _set_limits(design: Design, names: Collection[str]) -> Design:
    """Keep the desired nodes running, and allow twice as many and one in each AZ."""
    sizes = {}
    for pool in design.nodes.pools:
        if pool.name in names:
            doubled = min(2 * pool.desired, MAX_CLUSTER_NODES)
            base = pool.on_demand_base if pool.spot_percent else 0  # no effect without Spot
            most = max(pool.max, doubled, len(pool_zones(pool, design)), base)
            sizes[pool.name] = PoolSize(pool.desired, pool.desired, most)
    return _set_sizes(design, sizes)


def _settle_counts(
    old: NodePool, new: NodePool, design: Design, resized: Collection[str]
) -> NodePool:
    """Let a group still scale to zero if the goals allow it, and a fixed group stay fixed."""
    least, desired, most = _get_counts(new)
    if old.instance_store is InstanceStore.VOLUMES:  # scaling in would erase local volumes
        most = least = desired
    elif old.name not in resized:
        if old.min == old.max:
            least = desired = most
    elif not old.min and not _must_keep_running(old, design):
        least = 0
    if (least, desired, most) == _get_counts(old):
        return old
    return old.model_copy(update={"min": least, "desired": desired, "max": most})


def _must_keep_running(pool: NodePool, design: Design) -> bool:
    is_spare = must_keep_spare_nodes(design) and len(pool_zones(pool, design)) > 1
    return is_spare or pool.placeholder_pods or must_survive_without_launches(design)


def _get_counts(pool: NodePool) -> tuple[int, int, int]:
    return pool.min, pool.desired, pool.max
