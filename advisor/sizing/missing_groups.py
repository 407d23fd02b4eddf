"""Adds node groups to an existing design for the pods that none of its nodes can run."""

from __future__ import annotations

from dataclasses import replace

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NODE_POOL_KINDS, InstanceStore, PoolKind, Purchase
from advisor.plan.capacity.node_templates import build_node_templates
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.scheduling import count_pods_per_node
from advisor.sizing.counts import with_node_groups
from advisor.sizing.group_sizing import GroupSizer, enlarge_root
from advisor.sizing.pod_groups import NodeNeeds, PodGroup, find_unused_name, group_pods


def add_missing_node_groups(design: Design, catalog: Catalog) -> Design:
    """Return ``design`` with a node for every pod: a larger root volume, or a new node group.

    New groups copy the settings of the largest existing one.

    Raises:
        UnschedulableWorkloadError: No node group on the design's platform can run a workload.
    """
    ec2 = [pool for pool in design.nodes.pools if pool.kind != PoolKind.FARGATE]
    if len(ec2) < len(design.nodes.pools) or not build_node_templates(design, catalog):
        return design  # it is unknown which pods the nodes can run
    sizer = GroupSizer(design, catalog)
    base = max(ec2, key=lambda pool: pool.max)
    pods = collect_cluster_pods(design, catalog)
    pools = list(design.nodes.pools)
    if any(each.requests.ephemeral for each in pods.peak):
        everything = PodGroup(base.name, NodeNeeds(base.architecture), pods.now, pods.peak)
        gib = sizer.size_root(everything, base.desired)
        pools = [enlarge_root(pool, gib) if pool is base else pool for pool in pools]
    templates = [sizer.build_template(pool) for pool in pools]
    homeless = [
        (now, peak)
        for now, peak in zip(pods.now, pods.peak, strict=True)
        if not any(count_pods_per_node(peak, template) for template in templates)
    ]
    names = {pool.name for pool in pools}
    general, *special = group_pods(homeless, design.placement.zones, base.architecture, names)
    for group in (replace(general, name="large-pods"), *special):
        if group.peak:
            name = find_unused_name(group.name, {pool.name for pool in pools})
            pools.append(_build_node_group(replace(group, name=name), base, sizer))
    return with_node_groups(design, pools)


def _build_node_group(group: PodGroup, base: NodePool, sizer: GroupSizer) -> NodePool:
    has_volumes = group.needs.instance_store is InstanceStore.VOLUMES
    if has_volumes and base.kind == PoolKind.KARPENTER:
        base = base.model_copy(update={"kind": PoolKind.MANAGED_NODE_GROUP, "group_per_zone": True})
    sized = sizer.size_group(group, base.model_copy(update={"purchase": Purchase.ON_DEMAND}))
    most = sized.count if has_volumes else 2 * sized.count
    fields: dict[str, object] = {"min": sized.count, "desired": sized.count, "max": most}
    if base.kind in NODE_POOL_KINDS or group.needs.spot:
        fields["instance_types"] = sizer.diversify(sized.pool, group)
    return sized.pool.model_copy(update=fields)
