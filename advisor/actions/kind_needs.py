"""Find what the answer to what runs here leaves open in a design."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.model.design import Design
from advisor.model.needs.open_needs import OpenNeed, OpenNeedKind
from advisor.model.queries.workload_kinds import list_kinds, list_shapes_of_kind
from advisor.model.vocabulary import NODE_POOL_KINDS, WorkloadKind


def iter_kind_needs(design: Design) -> Iterator[OpenNeed]:
    """Yield what a kind of workload needs, and neither the answers nor the manifests size."""
    workload = design.workload
    kinds = list_kinds(workload)
    has_node_pools = any(pool.kind in NODE_POOL_KINDS for pool in design.nodes.pools)
    if WorkloadKind.GPU_INFERENCE in kinds and not any(s.accelerated for s in workload.shapes):
        yield OpenNeed(
            OpenNeedKind.NOT_MODELED,
            "GPU nodes for inference",
            cause="the number of GPUs is not set",
            remedy="Set their number and memory, or load the manifests.",
        )
    unsized = {kind for kind in kinds if not list_shapes_of_kind(workload, kind)}
    has_storage = workload.stateful_gib or any(shape.volumes for shape in workload.shapes)
    if WorkloadKind.DATABASES in unsized and not has_storage:
        yield OpenNeed(
            OpenNeedKind.NOT_MODELED,
            "the volumes and replicas of databases",
            cause="totals do not describe them",
            remedy="Load the manifests to price and place them.",
        )
    shares_nodes = not unsized.isdisjoint((WorkloadKind.JOBS, WorkloadKind.DATABASES))
    if has_node_pools and shares_nodes and WorkloadKind.SERVICES in kinds:
        yield OpenNeed(
            OpenNeedKind.NOT_MODELED,
            "the share of the pods that must not be evicted",
            cause="no manifest shows them",
            remedy="Load their manifests. Until then, shared nodes keep the policy for services.",
        )
    if workload.longest_run_hours is not None and not has_node_pools:
        yield OpenNeed(
            OpenNeedKind.NOT_MODELED,
            f"the longest run of {workload.longest_run_hours} h",
            cause="only Karpenter and Auto Mode wait for jobs when they replace a node",
            remedy="Update the node groups while no job runs.",
        )
