"""Compares the instance type of a node group with the nearest ones, and says why they lose."""

from __future__ import annotations

from typing import NamedTuple

from advisor.catalog import Catalog
from advisor.catalog.instance_types import LARGEST_VCPUS
from advisor.decisions.registry import find_node_group
from advisor.model.design import Design, cluster_exists
from advisor.model.sections.infrastructure import NodePool
from advisor.plan.addresses.address_plan import count_missing_addresses
from advisor.plan.capacity.required_sizes import must_keep_spare_nodes
from advisor.plan.nodes.node_groups import is_reserved_for_addons
from advisor.recommend.derivation.type_advice import choose_instance_types
from advisor.recommend.layouts import compute_spot_share
from advisor.recommend.options.option_rows import OptionRow
from advisor.sizing.allowances import add_memory_margin, leaves_little_memory
from advisor.sizing.counts import price_node_groups
from advisor.sizing.group_sizing import GroupSizer
from advisor.sizing.ladder import MAX_SMALL_NODES
from advisor.sizing.nearest_types import list_nearest_types, replace_instance_type
from advisor.sizing.node_split import NodeSplit, PodBasis, find_group_pods, split_node
from advisor.sizing.type_ranking import (
    RankedType,
    count_crowded_pods,
    has_small_share,
    uses_each_zone,
)
from advisor.text import format_whole_dollars, pluralize, subtract_rounded


class TypeOption(NamedTuple):
    """A node group with one of the compared instance types."""

    group: NodePool
    node: NodeSplit
    is_current: bool
    is_recommended: bool


class TypeComparison(NamedTuple):
    """The instance types for one node group, smallest first. Empty if its own is unknown."""

    basis: PodBasis
    options: tuple[TypeOption, ...]


class Drawback(NamedTuple):
    """Why an instance type loses against another."""

    summary: str
    sentence: str


def compare_instance_types(design: Design, group: NodePool, catalog: Catalog) -> TypeComparison:
    """Return the group's own type, the one that the sizer plans, and the nearest others."""
    pods = find_group_pods(design, group, catalog)
    if split_node(design, group, pods, catalog) is None:
        return TypeComparison(pods.basis, ())
    choice = None if cluster_exists(design) else choose_instance_types(design, group.name, catalog)
    planned = choice.value[:1] if choice else []
    groups = {group.instance_types[0]: group}
    for name in (*planned, *list_nearest_types(design, group, catalog)):
        if name not in groups and (typed := replace_instance_type(design, group, name, catalog)):
            groups[name] = typed
    options = [
        TypeOption(each, node, each is group, name in planned)
        for name, each in groups.items()
        if (node := split_node(design, each, pods, catalog))
        # A NodePool would pass over a type that is too small, for one of its fallbacks.
        and (node.instance.name == name or each is group)
    ]
    options.sort(key=lambda each: (each.node.instance.vcpus, each.node.monthly_usd or 0))
    return TypeComparison(pods.basis, tuple(options))


def find_drawback(
    option: TypeOption, row: OptionRow, best: TypeOption, best_row: OptionRow, catalog: Catalog
) -> Drawback | None:
    """Return the criterion of the sizer by which ``option`` loses against ``best``, if any.

    Each row has the design with that type and the nodes that it then needs.
    """
    if option.node.too_large:
        return Drawback("Too small", f"It cannot run {option.node.too_large[0]}.")
    if row.evaluation is None or best_row.evaluation is None:
        return None
    own, other = (
        RankedType(price_node_groups(d, catalog), d, find_node_group(d, option.group.name))
        for d in (row.evaluation.design, best_row.evaluation.design)
    )
    missing = count_missing_addresses(own.design, catalog)
    if missing and not count_missing_addresses(other.design, catalog):
        addresses = f"{missing:,} IP {pluralize('address', missing, 'addresses')}"
        return Drawback("Too few IPs", f"At maximum size, the subnets would lack {addresses}.")
    extra = subtract_rounded(row.evaluation.bill.total, best_row.evaluation.bill.total)
    if own.usd <= other.usd and (
        found := _find_size_drawback(own, other, catalog)
        or _find_hardware_drawback(own, other, catalog)
    ):
        return found
    if extra < 0:
        return _explain_saving(own, other, catalog) or _explain_steady_type(best, -extra)
    if extra == 0:
        return _explain_saving(own, other, catalog)
    if leaves_little_memory(option.node.instance, own.design):
        return _explain_little_memory(own, other, catalog)
    per_pod, best_per_pod = option.node.usd_per_pod, best.node.usd_per_pod
    if per_pod is None or best_per_pod is None or per_pod >= best_per_pod:
        return None
    needs = "With AZ outage headroom, it" if must_keep_spare_nodes(own.design) else "It"
    nodes = f"{own.pool.desired:,} whole {pluralize('node', own.pool.desired)}"
    more = f"{format_whole_dollars(extra)}/month more"
    return Drawback(
        "Higher total", f"{needs} needs {nodes}, and costs {more} than {best.node.instance.name}."
    )


def _explain_steady_type(best: TypeOption, saving: int) -> Drawback:
    return Drawback(
        "Size-dependent",
        f"It saves {format_whole_dollars(saving)}/month only at this pod count. "
        f"{best.node.instance.name} stays a good fit as the count changes.",
    )


def _explain_little_memory(own: RankedType, other: RankedType, catalog: Catalog) -> Drawback:
    has_margin = add_memory_margin(own.design, catalog, [own.pool.name]) is not own.design
    if not has_margin or own.pool.desired <= other.pool.desired:
        sentence = "It has little memory to spare if the pods need more than estimated."
        return Drawback("Little memory", sentence)
    nodes = f"{own.pool.desired:,} {pluralize('node', own.pool.desired)}"
    sentence = (
        "It has little memory per vCPU, and the nodes must hold 133% of the estimated memory. "
        f"That takes {nodes} instead of {other.pool.desired:,}."
    )
    return Drawback("Needs more nodes", sentence)


def _explain_saving(own: RankedType, other: RankedType, catalog: Catalog) -> Drawback | None:
    """Name a discount or a share of Spot that makes the other type cheaper."""
    share, before = (compute_spot_share(each.design, catalog) for each in (own, other))
    if round(share, 2) > round(before, 2):
        return Drawback(
            "More Spot", f"It puts {share:.0%} of the vCPUs on Spot instead of {before:.0%}."
        )
    if own.usd > other.usd and share:
        return Drawback("Spot price", "It saves only at the current Spot prices, which change.")
    workers = (
        pool for pool in own.design.nodes.pools if not is_reserved_for_addons(pool, own.design)
    )
    if share and len({pool.instance_types[0] for pool in workers if not pool.taints}) > 1:
        return Drawback(
            "Mixed types",
            "The On-Demand and Spot groups are planned with one type. You can still mix types.",
        )
    return None


def _find_size_drawback(own: RankedType, other: RankedType, catalog: Catalog) -> Drawback | None:
    kind, best = (catalog.require_instance_type(r.pool.instance_types[0]) for r in (own, other))
    nodes = own.pool.desired
    if pods := count_crowded_pods(own, catalog):
        most = catalog.limit("kubernetes.max_pods_per_node").integer
        return Drawback(
            f"Over {most} pods",
            f"A full node runs {pods} pods with DaemonSets, and Kubernetes is designed for {most}.",
        )
    if not uses_each_zone(own) and uses_each_zone(other):
        return Drawback("Too few nodes", "The group would not have a node in each AZ.")
    if kind.vcpus > best.vcpus and nodes and not has_small_share(own, catalog):
        return Drawback(
            "Too few nodes", f"One node failure would take {1 / nodes:.0%} of the group's capacity."
        )
    if kind.vcpus <= 2 and nodes > MAX_SMALL_NODES:
        return Drawback("Many nodes", f"Each further DaemonSet would run on {nodes:,} small nodes.")
    if kind.vcpus > LARGEST_VCPUS and not kind.accelerator_kind:
        return Drawback("Very large", f"Over {LARGEST_VCPUS} vCPUs are for pods that need them.")
    return None


def _find_hardware_drawback(
    own: RankedType, other: RankedType, catalog: Catalog
) -> Drawback | None:
    kind, best = (catalog.require_instance_type(r.pool.instance_types[0]) for r in (own, other))
    if leaves_little_memory(kind, own.design):
        return _explain_little_memory(own, other, catalog)
    if not GroupSizer(own.design, catalog).has_enough_memory(kind.name, own.pool):
        return Drawback("Little memory", "The reserve and DaemonSets leave too little memory.")
    if kind.burstable and not best.burstable:
        return Drawback("Burstable", "A burstable instance does not sustain its full CPU.")
    if kind.generation < best.generation and not kind.accelerator_kind:
        return Drawback("Older", f"{best.name} is a newer generation, with faster vCPUs.")
    return None
