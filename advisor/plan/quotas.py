"""Counts what a design takes from the Service Quotas of its account and Region."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import NamedTuple

from advisor import plan
from advisor.catalog import Catalog
from advisor.catalog.quotas import QuotaSubject, ServiceQuota, get_instance_series
from advisor.model.design import Design
from advisor.model.vocabulary import PoolKind
from advisor.plan.karpenter.node_pool_limits import (
    FALLBACK_TYPE,
    count_fallback_vcpus,
    list_node_pool_limits,
)
from advisor.plan.nodes.node_groups import expand_pool, uses_node_pools
from advisor.plan.provisioning import nat_zones
from advisor.plan.resources import InstanceSize, Resource, ResourceKind, ResourceRole


class QuotaDemand(NamedTuple):
    """How much of one quota the cluster takes, at its desired and its maximum size."""

    quota: ServiceQuota
    needed: int
    needed_at_max: int


class QuotaPlan(NamedTuple):
    """The quotas that a design uses."""

    demands: tuple[QuotaDemand, ...]
    uncounted_types: tuple[str, ...]
    """The instance types whose vCPUs or quota are unknown."""


class _Instances(NamedTuple):
    instance_type: str
    is_spot: bool
    quantity: int
    vcpus: int | None = None
    """The vCPUs of all of them, if a NodePool limits those. Otherwise they follow the type."""


def plan_quotas(design: Design, catalog: Catalog) -> QuotaPlan:
    """Count the resources that the design creates, with the instance types of the estimate."""
    resources = plan.build(design, catalog).resources
    desired = _list_instances(resources)
    at_max = _list_instances(r for r in resources if r.role is not ResourceRole.WORKERS)
    at_max += _list_workers_at_max(design, catalog)
    needed, needed_at_max = _count_vcpus(desired, catalog), _count_vcpus(at_max, catalog)
    fixed = {
        QuotaSubject.VPCS: resources.count(ResourceKind.VPC),
        # AWS allocates and manages the addresses of a regional NAT gateway, which has no AZ.
        QuotaSubject.ELASTIC_IPS: sum(zone is not None for zone in nat_zones(design)),
    }
    demands = []
    for quota in catalog.service_quotas:
        amount = fixed.get(quota.counts, needed[quota])
        if most := max(amount, needed_at_max[quota]):
            demands.append(QuotaDemand(quota, amount, most))
    uncounted = {
        instances.instance_type
        for instances in (*desired, *at_max)
        if instances.quantity and not _count_vcpus([instances], catalog)
    }
    return QuotaPlan(tuple(demands), tuple(sorted(uncounted)))


def _list_instances(resources: Iterable[Resource]) -> list[_Instances]:
    return [
        _Instances(resource.size.instance_type, resource.size.spot, resource.quantity)
        for resource in resources
        if isinstance(resource.size, InstanceSize)
    ]


def _list_workers_at_max(design: Design, catalog: Catalog) -> list[_Instances]:
    workers: list[_Instances] = []
    for pool in design.nodes.pools:
        if uses_node_pools(pool, design):
            workers += (
                _Instances(pool.instance_types[0], limit.prefers_spot, limit.nodes, limit.vcpus)
                for limit in list_node_pool_limits(pool, design, catalog)
            )
        elif pool.kind is not PoolKind.FARGATE:
            spot = sum(group.count_spot(group.max) for group in expand_pool(pool, design))
            name = pool.instance_types[0]
            workers.append(_Instances(name, is_spot=True, quantity=spot))
            workers.append(_Instances(name, is_spot=False, quantity=pool.max - spot))
    if vcpus := count_fallback_vcpus(design):
        workers.append(_Instances(FALLBACK_TYPE, is_spot=False, quantity=1, vcpus=vcpus))
    return workers


def _count_vcpus(instances: Iterable[_Instances], catalog: Catalog) -> Counter[ServiceQuota]:
    vcpus: Counter[ServiceQuota] = Counter()
    for name, is_spot, quantity, limit in instances:
        subject = QuotaSubject.SPOT_VCPUS if is_spot else QuotaSubject.ON_DEMAND_VCPUS
        kind, series = catalog.instance_type(name), get_instance_series(name)
        for quota in catalog.service_quotas:
            if kind and quota.counts is subject and series in quota.series:
                vcpus[quota] += limit or quantity * kind.vcpus
    return vcpus
