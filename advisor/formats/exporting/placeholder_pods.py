"""Describes the placeholder pods that keep a NodePool's spare nodes running."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace

from advisor.addons.capacity import list_blocking_taints
from advisor.addons.target import PlaceholderPods
from advisor.formats.exporting.draft import ExportDraft
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.plan.capacity.node_templates import list_full_size_types
from advisor.plan.karpenter.node_pools import apply_launched_counts
from advisor.plan.karpenter.spare_capacity import SpareCapacity, plan_spare_capacity
from advisor.plan.layout import deduplicate, pool_zones
from advisor.plan.nodes.node_groups import has_placeholder_pods


def exports_placeholder_pods(pool: NodePool, design: Design) -> bool:
    """Whether the export keeps the minimum of ``pool`` running.

    The owner of a design without a capacity level has been told to deploy such pods.
    """
    return design.goals.capacity_after_zone_loss is not None and has_placeholder_pods(pool, design)


def describe_placeholder_pods(
    draft: ExportDraft, name_node_pools: Callable[[NodePool], Iterable[str]]
) -> tuple[PlaceholderPods, ...]:
    """Return the Deployments that keep each node group at the size that is priced."""
    design, catalog = draft.design, draft.catalog
    pools = [pool for pool in design.nodes.pools if exports_placeholder_pods(pool, design)]
    if not pools:
        return ()
    sizes = {pool.name: pool.min for pool in apply_launched_counts(design, catalog).nodes.pools}
    spares = plan_spare_capacity(design, catalog)
    deployments: list[PlaceholderPods] = []
    for pool in pools:
        if not sizes[pool.name] or not pool.max:
            continue
        pods = PlaceholderPods(
            group=pool.name,
            replicas=sizes[pool.name],
            node_pools=tuple(name_node_pools(pool)),
            instance_types=list_full_size_types(pool, design, catalog),
            zones=pool_zones(pool, design),
            taint_keys=deduplicate([t.key for t in list_blocking_taints(pool)]),
        )
        if pool.name in spares:
            deployments += _request_spare_capacity(pods, spares[pool.name])
        else:
            deployments.append(pods)
    return tuple(deployments)


def _request_spare_capacity(pods: PlaceholderPods, spare: SpareCapacity) -> list[PlaceholderPods]:
    return [
        replace(
            pods,
            replicas=replicas,
            zones=(zone,),
            one_per_node=False,
            cpu_millicores=spare.requests.cpu,
            memory_mib=spare.requests.memory,
        )
        for zone, replicas in spare.replicas.items()
    ]
