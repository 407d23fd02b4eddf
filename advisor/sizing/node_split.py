"""Splits one node of a group into pods, DaemonSets, reserve and what stays unused."""

from __future__ import annotations

import math
from collections.abc import Sequence
from decimal import Decimal
from enum import Enum, auto
from typing import NamedTuple

from advisor.catalog import Catalog
from advisor.catalog.limits import InstanceType
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NODE_POOL_KINDS, PoolKind
from advisor.plan.capacity.comparison import compute_cluster_capacity
from advisor.plan.capacity.node_templates import build_node_template
from advisor.plan.capacity.required_sizes import is_workload_assumed
from advisor.plan.facts import is_limited_by_addresses
from advisor.plan.nodes.node_groups import is_reserved_for_addons
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.scheduling import NodeTemplate, PodSet, Resources, count_pods_per_node, is_eligible
from advisor.sizing.group_roles import list_dedicated_groups
from advisor.sizing.node_fill import NodeFill, fill_node, sum_requests


class PodBasis(Enum):
    """What is known about the pods of a node group."""

    WORKLOAD = auto()
    ADDONS = auto()
    UNKNOWN_WORKLOAD = auto()
    UNKNOWN_SHARE = auto()
    """The workload does not show which of its pods are meant for these nodes."""


class GroupPods(NamedTuple):
    """The pods that a node group is for."""

    basis: PodBasis
    pod_sets: Sequence[PodSet] = ()


class Shares(NamedTuple):
    """One resource of a node. The parts add up to what the instance has."""

    pods: int
    daemonsets: int
    reserve: int
    unused: int


class NodeSplit(NamedTuple):
    """One node, full of the workload's pods or with its share of the add-ons."""

    instance: InstanceType
    template: NodeTemplate
    whole: Resources
    fill: NodeFill | None
    """None if the pods are unknown, or none of them fits."""
    too_large: tuple[str, ...]
    """The workloads of the group that this node cannot run."""
    is_limited_by_addresses: bool
    """Whether the pod limit is the number of IP addresses, rather than a lower maxPods."""
    monthly_usd: Decimal | None
    """The On-Demand price of the instance with Linux."""

    @property
    def usd_per_pod(self) -> Decimal | None:
        """``monthly_usd`` divided among the pods."""
        if self.monthly_usd is None or self.fill is None or self.too_large:
            return None
        return round(self.monthly_usd / self.fill.requests.pods, 2)

    def split_resource(self, resource: str) -> Shares:
        """Return the shares of a field of ``Resources``."""
        amounts = (self.whole, self.template.allocatable, self.template.free)
        whole, allocatable, free = (getattr(each, resource) for each in amounts)
        pods = min(free, getattr(self.fill.requests, resource)) if self.fill else 0
        return Shares(pods, allocatable - free, whole - allocatable, free - pods)


def find_group_pods(design: Design, group: NodePool, catalog: Catalog) -> GroupPods:
    """Return the pods that ``group`` is sized for."""
    if is_workload_assumed(design):
        return GroupPods(PodBasis.UNKNOWN_WORKLOAD)
    pods, unknown = collect_cluster_pods(design, catalog), GroupPods(PodBasis.UNKNOWN_SHARE)
    if is_reserved_for_addons(group, design):
        addons = () if is_imported(design) else pods.now[: pods.addon_count]
        return GroupPods(PodBasis.ADDONS, addons) if addons else unknown
    template = build_node_template(group, design, catalog, pods)
    capacity = compute_cluster_capacity(design, catalog)
    dedicated = list_dedicated_groups(design, capacity) if capacity else {}
    if group.name in dedicated:
        return GroupPods(PodBasis.WORKLOAD, dedicated[group.name])
    if template is None:
        return unknown
    has_others = len(design.nodes.pools) > 1
    if has_others and (template.free.accelerated or (group.taints and not pods.has_shapes)):
        return unknown
    elsewhere = {each for held in dedicated.values() for each in held}
    own = [
        each
        for each in pods.peak[pods.addon_count :]
        if each.replicas and each not in elsewhere and is_eligible(each.shape, template)
    ]
    return GroupPods(PodBasis.WORKLOAD, own) if own else unknown


def split_node(
    design: Design, group: NodePool, pods: GroupPods, catalog: Catalog
) -> NodeSplit | None:
    """Return a node of ``group``; None for Fargate, or if an instance type is unknown."""
    is_assumed = is_stand_in(design, f"nodes.pools[{group.name}].instance_types")
    if group.kind == PoolKind.FARGATE or is_assumed:
        return None
    template = build_node_template(group, design, catalog)
    if template is None:
        return None
    instance = catalog.require_instance_type(template.instance_type)
    # The template of an Auto Scaling group has the least of each resource among its types.
    names = (instance.name,) if group.kind in NODE_POOL_KINDS else group.instance_types
    kinds = [catalog.require_instance_type(name) for name in names]
    instance = min(kinds, key=lambda kind: (kind.vcpus, kind.memory_gib))
    memory = int(min(kind.memory_gib for kind in kinds) * 1024)
    price = catalog.book(design.placement.region).on_demand(instance.name)
    limit = template.allocatable.pods
    return NodeSplit(
        instance=instance,
        template=template,
        whole=template.allocatable._replace(cpu=instance.vcpus * 1000, memory=memory),
        fill=_fill_with_group_pods(pods, template, group.desired),
        too_large=tuple(
            p.shape.name for p in pods.pod_sets if not count_pods_per_node(p, template)
        ),
        is_limited_by_addresses=any(
            is_limited_by_addresses(group, k, limit, design) for k in kinds
        ),
        monthly_usd=price.usd * catalog.limit("time.hours_per_month").number if price else None,
    )


def _fill_with_group_pods(pods: GroupPods, template: NodeTemplate, nodes: int) -> NodeFill | None:
    if pods.basis is not PodBasis.ADDONS:
        return fill_node(pods.pod_sets, template)
    shares = (math.ceil(total / max(1, nodes)) for total in sum_requests(pods.pod_sets))
    return NodeFill(Resources(*shares), None)
