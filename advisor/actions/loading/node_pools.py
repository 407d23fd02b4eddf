"""Add Karpenter NodePools to a design, as the node groups that they would launch for its pods.

Karpenter chooses an instance type for each node. The pods are packed as it packs them, and each
instance size that a NodePool launches becomes one node group.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from decimal import Decimal
from math import inf
from typing import Any, Final, NamedTuple

from pydantic import ValidationError

from advisor.actions.loading.built_in_node_pool import build_built_in_node_pool
from advisor.catalog import Catalog
from advisor.catalog.limits import InstanceType
from advisor.errors import DocumentError
from advisor.formats.objects.fields import MAX_REPLICAS, is_unknown
from advisor.formats.objects.inventory import KubernetesObject
from advisor.formats.reader_context import reserve_unique_name
from advisor.formats.workloads.node_pools import (
    CAPACITY_TYPE_LABEL,
    NODE_CLASS_NAME,
    NodePoolSpec,
    measure_node,
    read_node_pool,
)
from advisor.in_cluster.cluster import JoinedCluster
from advisor.model import paths
from advisor.model.design import Design, is_imported
from advisor.model.gaps import Gap, GapKind
from advisor.model.sections.infrastructure import MAX_POOLS, NodePool
from advisor.model.values.position import Position
from advisor.model.vocabulary import Architecture, NodeAutoscaler, NodeSubnets, PoolKind
from advisor.plan.capacity.node_templates import build_node_template
from advisor.plan.karpenter.node_claims import (
    NODE_POOL_LABEL,
    launch_node_claims,
    list_spread_workloads,
)
from advisor.plan.layout import pool_zones
from advisor.plan.nodes.zone_capacity import needs_spare_nodes
from advisor.plan.placement.autoscaling import launch_nodes
from advisor.plan.placement.simulation import build_scheduling_model
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.scheduling import NodeTemplate, PodSet, count_pods_per_node
from advisor.scheduling.eligibility import iter_label_requirements, value_meets
from advisor.scheduling.node_claims import (
    ClaimSource,
    LaunchedNode,
    Offer,
    WaitingPods,
    pack_node_claims,
)

_MAX_NODE_POOLS: Final = 50
_MAX_LABEL_VARIANTS: Final = 6
_MAX_SIMILAR_TYPES: Final = 20
_NODE_CLASS_FIELDS: Final = ("image_family", "imds", "max_pods", "root")
_DISRUPTION_FIELDS: Final = ("consolidation_policy", "termination_grace_period")
_CONTROLLER_FIELDS: Final = ("autoscaling.interruption", "identity.irsa")
"""What Karpenter needs, and cluster files that do not install it cannot show."""


class _Group(NamedTuple):
    pool: NodePool
    spec: NodePoolSpec
    kind: InstanceType
    """The instance type that is priced."""


class _Variant(NamedTuple):
    """A NodePool with one value for each label that it leaves open."""

    spec: NodePoolSpec
    wanted: list[PodSet]
    """The pods whose selectors chose the values."""
    offers: list[list[tuple[Decimal, InstanceType]]]
    templates: tuple[NodeTemplate, ...]
    """One for each entry of ``offers``."""


class DesignWithNodePools(NamedTuple):
    """A design with the node groups that stand for NodePools."""

    design: Design
    gaps: list[Gap]
    """The NodePools that could not be used."""
    positions: dict[str, Position]
    """The object behind each new node group, and behind the fields that a node class sets."""


def add_node_pools(cluster: JoinedCluster) -> DesignWithNodePools:
    """Return the cluster's design with the NodePools of its inventory.

    They replace the design's Karpenter node groups. Without pod shapes, they have no nodes.
    """
    pools = _list_node_pools(cluster)
    if not pools:
        return DesignWithNodePools(cluster.design, [], {})
    gaps: list[Gap] = []
    if (hidden := len(pools) - _MAX_NODE_POOLS) > 0:
        reason = f"only the first {_MAX_NODE_POOLS} are used"
        gaps.append(
            Gap(GapKind.OBJECT, f"{hidden} of {len(pools)} NodePools", reason, omits_cost=True)
        )
    planner = _GroupPlanner(cluster.design, cluster.catalog)
    sources: dict[int, tuple[KubernetesObject, KubernetesObject | None]] = {}
    specs = []
    for pool in pools[:_MAX_NODE_POOLS]:
        with _record_unusable(pool, gaps):
            if not pool.is_exact:
                cause = "a Kustomize patch" if pool.is_patched else "an unknown value"
                raise DocumentError(f"{cause} may change it")
            if (
                not pool.is_applied
                and not is_unknown(pool.name)
                and cluster.find("NodePool", pool.name) is None
            ):
                raise DocumentError("several files define it differently")
            node_class = cluster.find("EC2NodeClass", pool.get_text(*NODE_CLASS_NAME))
            specs.append(read_node_pool(pool, node_class))
            sources[id(specs[-1])] = pool, node_class
    for spec in sorted(specs, key=lambda each: -each.weight):
        with _record_unusable(sources[id(spec)][0], gaps):
            planner.add(spec)
    planner.pack()
    positions = {}
    for group in planner.groups:
        (pool, node_class), path = sources[id(group.spec)], f"nodes.pools[{group.pool.name}]"
        if pool.start.file:
            positions[path] = pool.start
        if node_class is not None:
            positions |= {f"{path}.{field}": node_class.start for field in _NODE_CLASS_FIELDS}
    return DesignWithNodePools(
        planner.build_design() if planner.groups else cluster.design, gaps, positions
    )


def _list_node_pools(cluster: JoinedCluster) -> list[KubernetesObject]:
    """Return one NodePool for each name. Those whose name is unknown are all kept."""
    pools = {
        (pool.name, is_unknown(pool.name) and id(pool)): pool
        for pool in cluster.list_all("NodePool")
    }
    if built_in := build_built_in_node_pool(cluster.design):
        pools.setdefault((built_in.name, False), built_in)
    return list(pools.values())


@contextmanager
def _record_unusable(pool: KubernetesObject, gaps: list[Gap]) -> Iterator[None]:
    try:
        yield
    except DocumentError as error:
        reason = error.message
    except ValidationError as error:
        reason = f"its value for {'.'.join(map(str, error.errors()[0]['loc']))} is invalid"
    else:
        return
    file, line, within = pool.start
    gaps.append(
        Gap(
            GapKind.OBJECT,
            pool.label,
            reason,
            file=file,
            line=None if within else line,
            omits_cost=True,
        )
    )


class _GroupPlanner:
    """Packs the pods into the NodePools, which must be added in order of weight."""

    def __init__(self, design: Design, catalog: Catalog) -> None:
        self._design, self._catalog = design, catalog
        self._kept = [pool for pool in design.nodes.pools if pool.kind != PoolKind.KARPENTER]
        self._pods = collect_cluster_pods(design, catalog)
        has_shapes = bool(design.workload.shapes)
        self._workloads = list(self._pods.peak[self._pods.addon_count :]) if has_shapes else []
        self._variants: list[_Variant] = []
        self._now: dict[str, int] = {}
        self.groups: list[_Group] = []

    def add(self, spec: NodePoolSpec) -> None:
        offers = self._list_offers(spec)
        if not offers:
            raise DocumentError("its requirements match no instance type with a known price")
        if not any(map(spec.allows_zone, self._design.placement.zones)):
            raise DocumentError("its requirements match none of the cluster's AZs")
        wanted, before = self._workloads, len(self._variants)
        for _ in range(_MAX_LABEL_VARIANTS):
            variant = self._build_variant(spec, offers, wanted)
            if len(self._variants) > before and not any(_holds(variant, p) for p in wanted):
                break
            self._variants.append(variant)
            wanted = [pods for pods in wanted if not _holds(variant, pods)]
            if not wanted or not any(spec.iter_custom_requirements()):
                break

    def _list_offers(self, spec: NodePoolSpec) -> list[list[tuple[Decimal, InstanceType]]]:
        """Return the allowed types with their prices, in lists of equal size, cheapest first."""
        book = self._catalog.book(self._design.placement.region)
        selects_types = any("instance-" in key for key in self._pods.label_keys)
        by_size: dict[object, list[tuple[Decimal, InstanceType]]] = {}
        for name in book.priced_instance_types():
            kind, price = self._catalog.instance_type(name), book.on_demand(name)
            if kind and price and not kind.bare_metal and spec.allows_type(kind):
                size = kind.arch, kind.vcpus, kind.memory_gib, kind.accelerator_name, kind.burstable
                addresses = kind.max_enis * kind.ipv4_per_eni
                key = name if selects_types else (*size, kind.accelerator_count, addresses)
                by_size.setdefault(key, []).append((price.usd, kind))
        return sorted(sorted(each) for each in by_size.values())

    def _build_variant(
        self,
        spec: NodePoolSpec,
        offers: list[list[tuple[Decimal, InstanceType]]],
        wanted: list[PodSet],
    ) -> _Variant:
        base = self._build_pool(spec, [offers[0][0][1]], wanted)
        if not self._workloads:
            return _Variant(spec, wanted, offers, ())
        templates = []
        for (_, kind), *_ in offers:
            # Both capacity types stay possible until the pods are known.
            fields = {"instance_types": (kind.name,), "on_demand_base": 1}
            pool = base.model_copy(update={**fields, "architecture": _get_architecture(kind)})
            template = build_node_template(pool, self._design, self._catalog, self._pods)
            assert template is not None, "the instance type is in the catalog"
            templates.append(replace(template, group=str(len(self._variants))))
        return _Variant(spec, wanted, offers, tuple(templates))

    def pack(self) -> None:
        """Create a node group for each instance size that the pods launch."""
        now, unused = self._launch_nodes()
        zones = _assign_zones(now)
        for number, variant in enumerate(self._variants):
            by_type: dict[str, list[int]] = {}
            for position, node in enumerate(now):
                if node.template.group == str(number):
                    by_type.setdefault(node.template.instance_type, []).append(position)
            for node in unused:
                if node.template.group == str(number):
                    by_type.setdefault(node.template.instance_type, [])
            # An autoscaler is assumed to grow the first group that helps.
            for name, positions in sorted(by_type.items(), key=lambda pair: -len(pair[1])):
                nodes = [now[position] for position in positions]
                self._add_group(variant, name, nodes, Counter(zones[p] for p in positions))
            if all(group.spec is not variant.spec for group in self.groups):
                kinds = [similar[0][1] for similar in variant.offers]
                plain = [kind for kind in kinds if kind.vcpus > 1 and not kind.burstable]
                self._add_group(variant, (plain or kinds)[0].name, [], Counter())

    def _launch_nodes(self) -> tuple[Sequence[LaunchedNode], Sequence[LaunchedNode]]:
        """Return the nodes at normal load, and a node for each other workload that may need one."""
        if not self._workloads or not self._variants:
            return (), ()
        first = self._variants[0]
        stand_in = self._build_pool(first.spec, [first.offers[0][0][1]], [])
        design = self._replace_node_pools([stand_in])
        sources = [self._build_source(variant) for variant in self._variants]
        model = build_scheduling_model(design, self._catalog, peak=False)
        now: Sequence[LaunchedNode] = ()
        if not isinstance(model, str):
            # The model omits the pods that are too large for the stand-in.
            model = model._replace(workloads=self._pods.now[self._pods.addon_count :])
            running = {pool.name: pool.desired for pool in design.nodes.pools}
            spread = set(list_spread_workloads(design))
            if needs_spare_nodes(stand_in, design) and not is_imported(design):
                # Every AZ needs nodes anyway, so a few huge ones would multiply the spare.
                spread.update(pods.shape.name for pods in model.workloads)
            now = launch_node_claims(model, running, sources, spread)
        launched = {node.template for node in now}
        others = [
            WaitingPods(pods._replace(replicas=max(1, pods.replicas)))
            for pods in self._workloads
            if not any(count_pods_per_node(pods, template) for template in launched)
        ]
        unlimited = [source._replace(limits=(inf,) * len(source.limits)) for source in sources]
        return now, pack_node_claims(others, unlimited)

    def _build_source(self, variant: _Variant) -> ClaimSource:
        spec = variant.spec
        offers = (
            Offer(template, measure_node(similar[0][1]))
            for template, similar in zip(variant.templates, variant.offers, strict=True)
        )
        first = next(number for number, other in enumerate(self._variants) if other.spec is spec)
        return ClaimSource(str(first), tuple(offers), spec.list_limits())

    def _add_group(
        self,
        variant: _Variant,
        instance_type: str,
        nodes: Sequence[LaunchedNode],
        per_zone: Counter[str],
    ) -> None:
        spec = variant.spec
        similar = next(each for each in variant.offers if each[0][1].name == instance_type)
        pool = self._build_pool(spec, [kind for _, kind in similar], variant.wanted)
        # A node group fills its AZs in order.
        allowed = pool_zones(pool, self._design)
        zones = tuple(sorted(allowed, key=lambda zone: -per_zone[zone]))
        if zones != allowed:
            pool = pool.model_copy(update={"zones": zones})
        if pool.spot_percent and spec.allows_value(CAPACITY_TYPE_LABEL, "on-demand"):
            names = {pods.shape.name for pods in self._workloads if _rejects_spot(pods)}
            base = sum(not names.isdisjoint(node.workloads) for node in nodes)
            pool = pool.model_copy(update={"on_demand_base": base if nodes else len(names)})
        self.groups.append(_Group(self._add_spot_types(pool, variant.offers), spec, similar[0][1]))
        self._now[pool.name] = len(nodes)

    def _add_spot_types(
        self, pool: NodePool, offers: list[list[tuple[Decimal, InstanceType]]]
    ) -> NodePool:
        """Add the larger types that Karpenter falls back to if Spot capacity is short."""
        kinds = [kind for similar in offers for _, kind in similar]
        own = next(kind for kind in kinds if kind.name == pool.instance_types[0])
        larger = (
            kind.name
            for kind in kinds
            if (kind.arch, kind.accelerator_name) == (own.arch, own.accelerator_name)
            and kind.vcpus >= own.vcpus
            and kind.memory_gib >= own.memory_gib
        )
        names = tuple(dict.fromkeys((*pool.instance_types, *larger)))[:_MAX_SIMILAR_TYPES]
        wider = pool.model_copy(update={"instance_types": names})
        template = build_node_template(wider, self._design, self._catalog, self._pods)
        same_nodes = template is not None and template.instance_type == own.name
        return wider if pool.spot_percent and same_nodes else pool

    def _build_pool(
        self, spec: NodePoolSpec, kinds: list[InstanceType], wanted: list[PodSet]
    ) -> NodePool:
        name = self._choose_name(spec.name)
        labels = {**dict(_iter_custom_labels(spec, wanted)), **spec.fields["labels"]}
        if name != spec.name:
            labels[NODE_POOL_LABEL] = spec.name
        zones = self._design.placement.zones
        allowed = tuple(filter(spec.allows_zone, zones))
        return NodePool.model_validate(
            spec.fields
            | {
                "name": name,
                "instance_types": [kind.name for kind in kinds[:_MAX_SIMILAR_TYPES]],
                "architecture": _get_architecture(kinds[0]),
                "zones": () if allowed == zones else allowed,
                "labels": labels,
                "public_ip": self._design.network.node_subnets == NodeSubnets.PUBLIC,
                "spot_percent": 100 if spec.allows_value(CAPACITY_TYPE_LABEL, "spot") else 0,
                "min": 0,
                "desired": 0,
            }
        )

    def _choose_name(self, wanted: str) -> str:
        stem = re.sub("[^a-z0-9-]+", "-", wanted.lower())[:59].strip("-") or "nodepool"
        others = (pool for pool in self._kept if pool.kind != PoolKind.AUTO_MODE)
        taken = {pool.name for pool in (*others, *(group.pool for group in self.groups))}
        return reserve_unique_name(stem, taken)

    def _replace_node_pools(self, added: Sequence[NodePool]) -> Design:
        names = {pool.name for pool in added}
        pools = [*(pool for pool in self._kept if pool.name not in names), *added][-MAX_POOLS:]
        changes: dict[str, Any] = {"nodes.pools": [pool.model_dump(mode="json") for pool in pools]}
        if self._design.autoscaling.engine != NodeAutoscaler.AUTO_MODE:
            auto_mode = any(pool.kind == PoolKind.AUTO_MODE for pool in pools)
            changes["autoscaling.engine"] = "auto-mode" if auto_mode else "karpenter"
        return paths.replace(self._design, changes)

    def build_design(self) -> Design:
        """Return the design with the new groups at the sizes that the pods need."""
        names = {group.pool.name for group in self.groups}
        design = self._replace_node_pools([group.pool for group in self.groups])
        now, peak = self._now, self._count_nodes_at_peak(design)
        sizes: dict[str, Any] = {}
        unknown: dict[str, int | None] = {}
        if (
            self._design.origin.assumed
            and design.autoscaling.engine != self._design.autoscaling.engine
        ):
            unknown |= dict.fromkeys(_CONTROLLER_FIELDS)
        limits = self._share_limits(now, peak)
        for pool, spec, _ in self.groups:
            where = f"nodes.pools[{pool.name}]"
            if (limit := limits.get(pool.name)) is None:  # no rule may depend on this placeholder
                limit = min(MAX_REPLICAS, 2 * peak.get(pool.name, 0) + len(design.placement.zones))
                unknown[f"{where}.max"] = None
            elif not design.workload.shapes:  # the node size, and so the count, depends on the pods
                unknown[f"{where}.max"] = limit
            count = min(limit, now.get(pool.name, 0))
            sizes |= {f"{where}.min": count, f"{where}.desired": count, f"{where}.max": limit}
            sizes[f"{where}.on_demand_base"] = min(pool.on_demand_base, limit)
            unknown |= {f"{where}.{e}": None for e in _DISRUPTION_FIELDS if e not in spec.fields}
            if not spec.has_node_class:
                unknown |= {f"{where}.{field}": None for field in _NODE_CLASS_FIELDS}
        design = paths.replace(design, sizes)
        replaced = tuple(f"nodes.pools[{name}]." for name in names)
        inherited = self._design.origin.assumed.items()
        assumed = {
            path: value for path, value in inherited if not path.startswith(replaced)
        } | unknown
        assumed.pop("autoscaling.engine", None)
        origin = design.origin.model_copy(update={"assumed": assumed})
        return design.model_copy(update={"origin": origin})

    def _share_limits(self, now: Mapping[str, int], peak: Mapping[str, int]) -> dict[str, int]:
        """Divide each NodePool's limits among its groups: for now, for the peak, then the rest."""
        limited = [g for g in self.groups if g.spec.count_max_nodes(g.kind) is not None]
        shares = {group.pool.name: 0 for group in limited}
        for wanted in (now, peak, dict.fromkeys(shares, MAX_REPLICAS)):
            for pool, spec, kind in limited:
                others = [
                    (g.kind, shares.get(g.pool.name, peak.get(g.pool.name, 0)))
                    for g in self.groups
                    if g.spec is spec and g.pool is not pool
                ]
                allowed = min(wanted.get(pool.name, 0), spec.count_max_nodes(kind, others) or 0)
                shares[pool.name] = max(shares[pool.name], allowed)
        return shares

    def _count_nodes_at_peak(self, design: Design) -> dict[str, int]:
        model = build_scheduling_model(design, self._catalog, peak=True)
        if isinstance(model, str) or not design.workload.shapes:
            return {}
        sizes = {pool.name: pool.desired for pool in design.nodes.pools} | self._now
        allowed = {g.pool.name: g.spec.count_max_nodes(g.kind) for g in self.groups}
        limits = {name: MAX_REPLICAS if most is None else most for name, most in allowed.items()}
        placement = model.place(model.list_nodes(sizes))
        added = launch_nodes(placement, model.templates, limits)
        return {name: sizes[name] + count for name, count in added.items()}


def _holds(variant: _Variant, pods: PodSet) -> bool:
    return any(count_pods_per_node(pods, template) for template in variant.templates)


def _get_architecture(kind: InstanceType) -> Architecture:
    return Architecture.ARM64 if kind.arch == "arm64" else Architecture.AMD64


def _assign_zones(nodes: Sequence[LaunchedNode]) -> dict[int, str]:
    """Return the AZ of each node. One with a choice is assumed to take the emptiest."""
    totals: Counter[str] = Counter()
    zones = {}
    for position in sorted(range(len(nodes)), key=lambda at: len(nodes[at].zones)):
        zones[position] = min(sorted(nodes[position].zones), key=totals.__getitem__)
        totals[zones[position]] += 1
    return zones


def _iter_custom_labels(spec: NodePoolSpec, wanted: Sequence[PodSet]) -> Iterator[tuple[str, str]]:
    """Yield a value for each label that the NodePool leaves open, preferring what pods select."""
    for own in spec.iter_custom_requirements():
        selected = [
            value
            for pods in wanted
            for each in iter_label_requirements(pods.shape)
            if each.key == own.key and each.operator == "In"
            for value in each.values
        ]
        allowed = [value for value in (*selected, *own.values) if value_meets(own, value)]
        if allowed:
            yield own.key, allowed[0]


def _rejects_spot(pods: PodSet) -> bool:
    selector = pods.shape.node_selector
    return any(e.key == CAPACITY_TYPE_LABEL and not value_meets(e, "spot") for e in selector)
