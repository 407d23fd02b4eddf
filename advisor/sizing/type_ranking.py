"""Orders the instance types of one node group by what the whole cluster costs with each.

A count is refined only while its type could still be the cheapest: from a closed-form bound, to the
bounds of the whole cluster, to simulations.
"""

from __future__ import annotations

import heapq
import math
from collections.abc import Callable, Collection, Iterator, Sequence
from decimal import Decimal
from functools import partial
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import PoolKind
from advisor.plan.capacity.node_templates import build_node_template, build_node_templates
from advisor.plan.pods.pod_sets import collect_cluster_pods, compute_peak_requests
from advisor.scheduling import NodeTemplate
from advisor.sizing.allowances import is_sampled
from advisor.sizing.counts import (
    SCREENING_ORDERS,
    Effort,
    count_nodes,
    price_node_groups,
    with_node_groups,
)
from advisor.sizing.group_sizing import SizedGroup
from advisor.sizing.node_fill import fill_node

SIZABLE_VCPUS: Final = 16
"""From this peak, nodes run in each AZ, and a node has at most a quarter of them in production
or in a NodePool."""

_MOST_NODE_SHARE: Final = Decimal("0.25")
"""The EKS Best Practices Guide weighs node size against availability. The figure is our own."""


class RankedType(NamedTuple):
    """A design with one instance type in the ranked node group, and the nodes that it needs."""

    usd: Decimal
    """The hourly On-Demand price of all node groups."""
    design: Design
    pool: NodePool


def has_small_nodes(ranked: RankedType, catalog: Catalog) -> bool:
    """Return whether a node of the ranked group has neither too many vCPUs nor too many pods."""
    return has_small_share(ranked, catalog) and not count_crowded_pods(ranked, catalog)


def count_crowded_pods(ranked: RankedType, catalog: Catalog) -> int:
    """Return the pods on a full node if Kubernetes is not designed for so many, or else 0.

    Nodes fill up at the peak and in an AZ outage, before an autoscaler adds any.
    """
    most = catalog.limit("kubernetes.max_pods_per_node").integer
    pods = collect_cluster_pods(ranked.design, catalog)
    template = build_node_template(ranked.pool, ranked.design, catalog, pods)
    if template is None or template.allocatable.pods <= most:
        return 0
    workload = pods.peak[pods.addon_count :]
    fill = fill_node(workload, template)
    held = min(fill.requests.pods, sum(each.replicas for each in workload)) if fill else 0
    count = held + template.allocatable.pods - template.free.pods
    return count if count > most else 0


def has_small_share(ranked: RankedType, catalog: Catalog) -> bool:
    """Return whether a node of the ranked group has at most a quarter of the general vCPUs."""
    total = 0
    for pool in ranked.design.nodes.pools:
        kind = catalog.instance_type(pool.instance_types[0])
        if kind is None or pool.kind == PoolKind.FARGATE:
            continue
        if pool.name == ranked.pool.name or not (kind.accelerator_kind or pool.taints):
            total += kind.vcpus * pool.desired
    own = catalog.require_instance_type(ranked.pool.instance_types[0])
    return own.vcpus <= total * _MOST_NODE_SHARE


def uses_each_zone(ranked: RankedType) -> bool:
    """Return whether the group has a node in each AZ, or has no reason to.

    One huge node would save the cross-AZ traffic, but is no layout for a sizable workload.
    """
    design, pool = ranked.design, ranked.pool
    is_exempt = pool.taints or pool.zones or compute_peak_requests(design)[0] < SIZABLE_VCPUS
    return bool(is_exempt) or pool.desired >= len(design.placement.zones)


class TypeRanking:
    """The candidates for one node group of a design. Each count is computed at most once."""

    def __init__(
        self,
        design: Design,
        candidates: Sequence[SizedGroup],
        catalog: Catalog,
        *,
        keep: Collection[str] = (),
        orders: int = SCREENING_ORDERS,
    ) -> None:
        """Each candidate has a lower bound on its nodes if the design had no other node group."""
        self.design, self.candidates, self._catalog = design, candidates, catalog
        self._keep, self._orders = keep, orders
        self._name = candidates[0].pool.name
        self._counted: dict[tuple[int, Effort], RankedType | None] = {}
        others = with_node_groups(design, (p for p in design.nodes.pools if p.name != self._name))
        self._others_usd = price_node_groups(others, catalog)
        sizes = {pool.name: pool.desired for pool in others.nodes.pools}
        templates = build_node_templates(design, catalog) if sizes else None
        self._other_nodes = [
            (template, sizes[template.group])
            for template in templates or ()
            if template.group in sizes
        ]

    def iter_cheapest(
        self,
        *,
        below: Decimal | None = None,
        among: Callable[[SizedGroup], bool] = lambda _: True,
        accepts: Callable[[RankedType], bool] = lambda _: True,
        effort: Effort = Effort.RANDOM_ORDERS,
    ) -> Iterator[RankedType]:
        """Yield the types that run the workload, cheapest first, and with fewer nodes on a tie."""
        if not self.design.workload.shapes:
            effort = Effort.BOUNDS
        elif is_sampled(self.design):
            effort = min(effort, Effort.FIXED_ORDERS)
        queue = [
            (self._bound_price(candidate), 0, index, Effort.BOUNDS - 1)
            for index, candidate in enumerate(self.candidates)
            if among(candidate)
        ]
        heapq.heapify(queue)
        while queue and (below is None or queue[0][0] < below):
            *_, index, done = heapq.heappop(queue)
            ranked = self._count(index, Effort(min(done + 1, effort)))
            if ranked is None or not accepts(ranked):
                continue
            if done == effort:
                yield ranked
            else:
                heapq.heappush(queue, (ranked.usd, ranked.pool.desired, index, done + 1))

    def find_smaller_type(self, ranked: RankedType, *, below: Decimal) -> RankedType | None:
        """Return the cheapest type with fewer vCPUs that passes ``has_small_nodes``."""
        vcpus = self._get_vcpus(ranked.pool)

        def is_smaller(candidate: SizedGroup) -> bool:
            return self._get_vcpus(candidate.pool) < vcpus

        accepts = partial(has_small_nodes, catalog=self._catalog)
        return next(self.iter_cheapest(below=below, among=is_smaller, accepts=accepts), None)

    def _get_vcpus(self, pool: NodePool) -> int:
        return self._catalog.require_instance_type(pool.instance_types[0]).vcpus

    def _bound_price(self, candidate: SizedGroup) -> Decimal:
        count = max(1, candidate.count - self._count_equivalent_nodes(candidate.template))
        return self._others_usd + candidate.resize(count).usd

    def _count_equivalent_nodes(self, template: NodeTemplate) -> int:
        """Return the most nodes of ``template`` that the other node groups can stand in for."""
        if not self._other_nodes:
            return 0
        return max(
            math.ceil(sum(other.free[index] * n for other, n in self._other_nodes) / max(1, free))
            for index, free in enumerate(template.free[:3])
        )

    def _count(self, index: int, effort: Effort) -> RankedType | None:
        if (index, effort) not in self._counted:
            pools = (
                self.candidates[index].pool if pool.name == self._name else pool
                for pool in self.design.nodes.pools
            )
            counted = count_nodes(
                with_node_groups(self.design, pools),
                self._catalog,
                keep=self._keep,
                effort=effort,
                orders=self._orders,
            )
            self._counted[index, effort] = self._price(counted) if counted else None
        return self._counted[index, effort]

    def _price(self, design: Design) -> RankedType:
        pool = next(pool for pool in design.nodes.pools if pool.name == self._name)
        return RankedType(price_node_groups(design, self._catalog), design, pool)
