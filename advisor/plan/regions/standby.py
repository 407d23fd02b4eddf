"""Sizes the cluster of an additional Region, which the plan prices and the export writes."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from functools import partial
from math import ceil
from typing import Final, TypeVar, cast

from pydantic import BaseModel

from advisor.catalog import Catalog
from advisor.model.design import Design, Workload
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.shapes import PodShape
from advisor.model.vocabulary import RegionMode, ZoneLossCapacity
from advisor.plan.karpenter.node_pools import apply_launched_counts
from advisor.plan.layout import pool_zones
from advisor.plan.nodes.node_groups import is_reserved_for_addons
from advisor.plan.nodes.zone_capacity import is_autoscaled
from advisor.plan.provisioning import vpc_exists
from advisor.plan.traffic.replication import list_additional_cluster_regions

_Section = TypeVar("_Section")

_WAIT: Final = ZoneLossCapacity.WAIT
_LARGEST_PEAK_FACTOR: Final = 100
_CLIENT_TRAFFIC: Final = (
    "ingress_gb_month",
    "egress_gb_month",
    "new_connections_per_second",
    "active_connections",
    "million_requests_month",
)
_PROPORTIONAL_TO_PODS: Final = (
    "pods",
    "outbound_gb_month",
    "image_pull_gb_month",
    "east_west_gb_month",
    "log_gb_month",
)


def size_additional_cluster(design: Design) -> Design:
    """Return ``design`` with the nodes and the workload that each additional Region runs.

    A warm standby runs a share of the pods, without clients or volumes. Its maximum sizes are the
    primary's. An active cluster is as large as the primary, so that either holds the whole load.
    The two divide the clients, whose traffic is therefore priced in the primary Region only.
    """
    regions = design.regions
    if not list_additional_cluster_regions(design):
        return design
    design = _move_to_new_vpc(design)
    if regions.mode == RegionMode.INDEPENDENT and regions.dns_routing:
        return _override(design, workload=lambda: _clear(design.workload, _CLIENT_TRAFFIC))
    if regions.mode != RegionMode.WARM_STANDBY or regions.standby_percent is None:
        return design
    idle = _clear(design.workload, (*_CLIENT_TRAFFIC, "stateful_gib", "stateful_volumes"))
    if not is_standby_smaller(design):
        return _override(design, workload=lambda: idle)
    share = regions.standby_percent / 100

    def shrink_pools() -> tuple[NodePool, ...]:
        return tuple(_shrink_pool(pool, share, design) for pool in design.nodes.pools)

    return _override(
        design,
        workload=lambda: _shrink_workload(idle, share),
        nodes=lambda: _override(design.nodes, pools=shrink_pools),
        # Spare nodes for an AZ outage would keep it large.
        goals=lambda: _override(design.goals, capacity_after_zone_loss=lambda: _WAIT),
    )


def is_standby_smaller(design: Design) -> bool:
    """Return whether the other cluster must scale up before it can take the whole load."""
    percent = design.regions.standby_percent
    return design.regions.mode == RegionMode.WARM_STANDBY and percent is not None and percent < 100


def build_additional_cluster(design: Design, catalog: Catalog) -> Design:
    """Return the additional cluster with the nodes that its NodePools launch for its pods."""
    other = size_additional_cluster(design)
    if not is_standby_smaller(design) or type(design) is not Design:  # a search traces it
        return other
    launched = apply_launched_counts(other, catalog)
    # A caller can ask for fewer nodes than the pods need, such as those of an idle cluster.
    pools = tuple(
        pool.model_copy(update={"desired": min(pool.desired, primary.desired)})
        for pool, primary in zip(launched.nodes.pools, design.nodes.pools, strict=True)
    )
    return launched.model_copy(update={"nodes": other.nodes.model_copy(update={"pools": pools})})


def count_standby_nodes(design: Design, catalog: Catalog) -> tuple[int, int]:
    """Return the number of worker nodes in an additional Region, and in the primary one."""
    clusters = (build_additional_cluster(design, catalog), design)
    running, needed = (sum(pool.desired for pool in each.nodes.pools) for each in clusters)
    return running, needed


def _move_to_new_vpc(design: Design) -> Design:
    """An existing VPC is in the primary Region, so the export creates one, with NAT gateways."""
    network = design.network
    if not vpc_exists(design):
        return design
    new_network = _override(
        network,
        vpc_id=lambda: None,
        vpc_has_public_subnets=lambda: None,
        subnets=tuple,
        pod_subnets=tuple,
        nat=lambda: _override(network.nat, gateway_id=lambda: None),
    )
    return _override(design, network=lambda: new_network)


def _shrink_pool(pool: NodePool, share: float, design: Design) -> NodePool:
    def shrink(count: int) -> int:
        if not _can_grow_again(pool, design):
            return count
        # The add-ons spread over the AZs. They avoid tainted nodes, such as those with GPUs.
        fewest = 1 if pool.taints else len(pool_zones(pool, design))
        return min(count, max(fewest, ceil(count * share)))

    return _override(
        pool,
        min=lambda: shrink(pool.min),
        desired=lambda: shrink(pool.desired),
        on_demand_base=lambda: shrink(pool.on_demand_base),
    )


def _can_grow_again(pool: NodePool, design: Design) -> bool:
    is_fixed = pool.min == pool.max
    return is_autoscaled(pool, design) and not is_fixed and not is_reserved_for_addons(pool, design)


def _shrink_workload(workload: Workload, share: float) -> Workload:
    def scale(name: str) -> int:
        return ceil(float(getattr(workload, name)) * share)

    return _override(
        workload,
        **{name: partial(scale, name) for name in _PROPORTIONAL_TO_PODS},
        cpu_requests_vcpus=lambda: workload.cpu_requests_vcpus * share,
        memory_requests_gib=lambda: workload.memory_requests_gib * share,
        peak_factor=lambda: min(_LARGEST_PEAK_FACTOR, workload.peak_factor / share),
        shapes=lambda: tuple(_shrink_shape(shape, share) for shape in workload.shapes),
    )


def _shrink_shape(shape: PodShape, share: float) -> PodShape:
    return _override(shape, replicas=lambda: ceil(shape.replicas * share))


def _clear(workload: Workload, fields: Iterable[str]) -> Workload:
    return _override(workload, **dict.fromkeys(fields, lambda: 0))


def _override(section: _Section, **fields: Callable[[], object]) -> _Section:
    """Return ``section`` with other values for some of its fields."""
    if isinstance(section, BaseModel):
        return section.model_copy(update={name: read() for name, read in fields.items()})
    return cast(_Section, _OverriddenSection(section, fields))


class _OverriddenSection:
    """Reads each value on use, so that a search that traces a design sees only what is needed."""

    def __init__(self, section: object, fields: Mapping[str, Callable[[], object]]) -> None:
        self._section, self._fields = section, fields

    def __getattr__(self, name: str) -> object:
        read = self._fields.get(name)
        return read() if read else getattr(self._section, name)
