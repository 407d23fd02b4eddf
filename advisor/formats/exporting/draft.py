"""Shared export state, design predicates and node group naming for all exporters."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.formats.exporting.comments import CommentedValue
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    ApiDns,
    ApiLoadBalancer,
    ImageFamily,
    IpFamily,
    KubeProxy,
    LoadBalancerController,
    NodeAutoscaler,
    NodeSubnets,
    OperatingSystem,
    PoolKind,
)
from advisor.plan.facts import choose_max_pods
from advisor.plan.layout import count_per_zone, pool_zones
from advisor.plan.nodes.node_groups import NodeGroup, expand_pool

_POOL = re.compile(r"^nodes\.pools\[(\d+)\]")


@dataclass(frozen=True, slots=True)
class ExportDraft:
    """The inputs of an export: the design, the catalog and the user's notes by field path."""

    design: Design
    catalog: Catalog
    notes: Mapping[str, str] = field(init=False)

    def __post_init__(self) -> None:
        notes = {
            _replace_pool_index_with_name(path, self.design): text
            for path, text in self.design.notes.items()
        }
        object.__setattr__(self, "notes", notes)

    def with_comment(self, value: Any, path: str, why: str) -> CommentedValue:
        """Attach a comment to ``value``: the user's note at ``path``, or else ``why``."""
        return CommentedValue(value, self.notes.get(path) or why, path)

    def with_pool_comment(self, pool: NodePool, name: str, value: Any, why: str) -> CommentedValue:
        """Attach a comment to ``value`` for the field ``name`` of a node group."""
        return self.with_comment(value, f"nodes.pools[{pool.name}].{name}", why)

    def get_max_pods(self, pool: NodePool) -> int | None:
        """Return the maxPods to set on the nodes of ``pool``, or None to keep their default."""
        kinds = [kind for name in pool.instance_types if (kind := self.catalog.instance_type(name))]
        known = len(kinds) == len(pool.instance_types)
        return choose_max_pods(pool, kinds, self.design) if known else pool.max_pods

    def file(self, part: str = "") -> str:
        """Return the name of the main export file, or of the companion file ``part``."""
        return f"{self.design.name}-{part}.yaml" if part else f"{self.design.name}.yaml"


def drop_none_values(tree: Mapping[str, Any]) -> dict[str, Any]:
    """Return ``tree`` without the entries whose value is None."""
    return {key: value for key, value in tree.items() if value is not None}


def _replace_pool_index_with_name(path: str, design: Design) -> str:
    """Replace a node group index in ``path`` with the node group's name."""
    match = _POOL.match(path)
    if match is None or int(match[1]) >= len(design.nodes.pools):
        return path
    return f"nodes.pools[{design.nodes.pools[int(match[1])].name}]{path[match.end() :]}"


# Design predicates shared by all exporters.

_AWS_OPERATED_POOL_KINDS: Final = (PoolKind.FARGATE, PoolKind.AUTO_MODE)


def has_private_nodes(design: Design) -> bool:
    """Return whether the nodes run in private subnets."""
    return design.network.node_subnets == NodeSubnets.PRIVATE


def uses_ipv6(design: Design) -> bool:
    """Return whether pods and Services use IPv6."""
    return design.network.ip_family == IpFamily.IPV6


def is_kube_proxy_disabled(design: Design) -> bool:
    """Return whether kube-proxy is disabled."""
    return design.network.kube_proxy == KubeProxy.OFF


def has_api_load_balancer(design: Design) -> bool:
    """Return whether the API server is behind a load balancer."""
    return design.control_plane.api_load_balancer != ApiLoadBalancer.NONE


def uses_irsa(design: Design) -> bool:
    """Return whether IRSA is enabled and has the public bucket that OIDC discovery needs."""
    return design.identity.irsa and bool(design.identity.discovery_store)


def uses_load_balancer_controller(design: Design) -> bool:
    """Return whether the design uses the AWS Load Balancer Controller."""
    return design.load_balancing.controller == LoadBalancerController.AWS_LBC


def uses_cluster_autoscaler(design: Design) -> bool:
    """Return whether the design uses Cluster Autoscaler."""
    return design.autoscaling.engine == NodeAutoscaler.CLUSTER_AUTOSCALER


def can_join_self_managed_cluster(pool: NodePool) -> bool:
    """Return whether the node group has Linux instances that can join a self-managed cluster."""
    return pool.kind not in _AWS_OPERATED_POOL_KINDS and pool.os == OperatingSystem.LINUX


def is_windows_pool(pool: NodePool) -> bool:
    """Return whether the node group runs Windows."""
    return pool.os == OperatingSystem.WINDOWS or pool.image_family == ImageFamily.WINDOWS


def spans_zones(pool: NodePool, design: Design) -> bool:
    """Return whether a single Auto Scaling group spans several AZs."""
    return not pool.group_per_zone and len(pool_zones(pool, design)) > 1


def has_dns_zone(design: Design) -> bool:
    """Return whether the API has a DNS name in a hosted zone."""
    return design.control_plane.dns in (ApiDns.PUBLIC, ApiDns.PRIVATE)


# Splitting a design's node group into exported groups, such as one per AZ.

LONGEST_NAME: Final = 63


@dataclass(frozen=True, slots=True)
class ExportedNodeGroup:
    """One exported group: the AZs and sizes that it gets from a design's node group."""

    name: str
    zones: tuple[str, ...]
    min: int
    desired: int
    max: int
    on_demand_base: int = 0
    spot: bool = False
    """Whether all instances are Spot. A managed node group has only one capacity type."""
    first: bool = True
    """Whether this is the first group of its pool. Only the first one gets comments."""


def split_pool_into_groups(
    pool: NodePool, design: Design, taken: set[str], *, halves: bool
) -> Iterator[ExportedNodeGroup]:
    """Yield the exported groups of ``pool``, skipping those with a maximum size of zero.

    ``halves`` puts Spot and On-Demand instances in separate groups. The new names are added to
    ``taken``.
    """
    first = True
    for group in expand_pool(pool, design):
        stem = f"{pool.name}-{group.zones[0]}" if pool.group_per_zone else pool.name
        parts = group.split_by_capacity_type() if halves else (group,)
        for part in parts:
            if part.max:
                name = f"{stem}-spot" if halves and part.spot_percent else stem
                yield to_exported_group(part, reserve_name(name, taken), first=first)
                first = False


def to_exported_group(group: NodeGroup, name: str, *, first: bool) -> ExportedNodeGroup:
    """Convert a planned node group to an exported group called ``name``."""
    return ExportedNodeGroup(
        name=name,
        zones=group.zones,
        min=group.min,
        desired=group.desired,
        max=group.max,
        on_demand_base=group.on_demand_base,
        spot=group.spot_percent == 100,
        first=first,
    )


def mixes_spot_and_on_demand(pool: NodePool) -> bool:
    """Return whether a pool mixes Spot and On-Demand, which needs two managed node groups."""
    return 0 < pool.spot_percent < 100 or (pool.spot_percent == 100 and pool.on_demand_base > 0)


def get_max_unavailable(pool: NodePool, share: ExportedNodeGroup) -> tuple[int | None, int | None]:
    """Return the rolling update's maximum unavailable nodes as (count, percent); at most one is
    set.
    """
    rollout = pool.rollout
    if rollout.max_unavailable:
        return min(rollout.max_unavailable, share.max), None
    if rollout.max_unavailable is None and rollout.max_unavailable_percent:
        return None, rollout.max_unavailable_percent
    return None, None


def reserve_name(wanted: str, taken: set[str]) -> str:
    """Return a unique name within the length limit and add it to ``taken``."""
    name, number = wanted[:LONGEST_NAME].rstrip("-"), 1
    while name in taken:
        number += 1
        suffix = f"-{number}"
        name = wanted[: LONGEST_NAME - len(suffix)].rstrip("-") + suffix
    taken.add(name)
    return name


def count_warm_instances(
    pool: NodePool, group: NodeGroup | ExportedNodeGroup, design: Design
) -> int:
    """Return the group's share of the pool's stopped instances. The shares add up to the total."""
    per_zone = count_per_zone(pool.warm_pool, pool_zones(pool, design))
    return sum(per_zone[zone] for zone in group.zones)
