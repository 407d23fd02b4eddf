"""Counts the On-Demand vCPUs of a cluster at its maximum size, for the rules about quotas."""

from __future__ import annotations

from typing import Any

from advisor.catalog import Catalog
from advisor.catalog.quotas import get_instance_series
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import PoolKind
from advisor.plan.karpenter.node_pool_limits import count_fallback_vcpus, list_node_pool_limits
from advisor.plan.layout import has_external_etcd
from advisor.plan.nodes.node_groups import expand_pool, uses_node_pools
from advisor.plan.provisioning import count_dedicated_api_servers


def build_vcpu_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Count only the Standard quota. GPU and other special families have separate ones."""
    pools = [pool for pool in design.nodes.pools if pool.kind != PoolKind.FARGATE]
    if not all(catalog.instance_type(name) for pool in pools for name in pool.instance_types):
        return {}
    workers = sum(_count_worker_vcpus(pool, design, catalog) for pool in pools)
    others = _count_control_plane_vcpus(design, catalog) + count_fallback_vcpus(design)
    return {"on_demand_vcpus_max": workers + others}


def _count_worker_vcpus(pool: NodePool, design: Design, catalog: Catalog) -> int:
    standard = catalog.limit("ec2.standard_quota_classes").text.split()
    names = [name for name in pool.instance_types if get_instance_series(name) in standard]
    if not names:
        return 0
    if uses_node_pools(pool, design):
        limits = list_node_pool_limits(pool, design, catalog)
        return sum(limit.vcpus or 0 for limit in limits if not limit.prefers_spot)
    nodes = sum(group.max - group.count_spot(group.max) for group in expand_pool(pool, design))
    return nodes * max(catalog.require_instance_type(name).vcpus for name in names)


def _count_control_plane_vcpus(design: Design, catalog: Catalog) -> int:
    plane, etcd = design.control_plane, design.etcd
    if plane.managed:
        return 0
    instances = [(plane.instance_type, plane.count + count_dedicated_api_servers(design))]
    if plane.spot:
        instances = []
    if has_external_etcd(design):
        instances.append((etcd.instance_type, etcd.members))
    kinds = ((catalog.instance_type(name), count) for name, count in instances)
    return sum(count * kind.vcpus for kind, count in kinds if kind)
