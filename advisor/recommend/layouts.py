"""Describes the node groups of a design as a whole."""

from __future__ import annotations

import re
from collections import Counter
from typing import Final

from advisor.catalog import Catalog, bundled
from advisor.model.design import Design, is_imported
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.sections.infrastructure import NodePool
from advisor.model.values.labels import SYSTEM_LABEL, SYSTEM_TAINT
from advisor.model.vocabulary import Architecture, OperatingSystem, PoolKind
from advisor.plan.karpenter.node_claims import list_priced_types
from advisor.plan.nodes.node_groups import place_desired_nodes

SPOT_TOLERANCE: Final = 0.05
"""Rounding to whole nodes shifts the Spot share by about this much."""
_MAX_LISTED_TYPES: Final = 3
_PLANNED_NAMES: Final = frozenset({"workers", "system", "spot", "general-purpose"})
_GENERAL_TYPE: Final = re.compile(r"[cmrt]\d+[aig]?(-flex)?\..+")
"""An instance type without local disks, accelerators or extra bandwidth."""


def has_fixed_nodes(design: Design) -> bool:
    """Return whether the design's node groups have the instance types that it states."""
    return not (uses_karpenter(design) or uses_auto_mode(design))


def has_plain_node_groups(design: Design) -> bool:
    """Return whether planning the node groups again would lose nothing that the user set up."""
    if is_imported(design) or any(app.runs_on for app in design.workload.applications):
        return False
    pools = design.nodes.pools
    return bool(pools) and all(_is_plain(pool, design) for pool in pools)


def _is_plain(pool: NodePool, design: Design) -> bool:
    return (
        pool.name in _PLANNED_NAMES
        and pool.kind != PoolKind.FARGATE
        and pool.os == OperatingSystem.LINUX
        and (pool.architecture == Architecture.AMD64 or design.goals.allow_graviton)
        and all(taint.key == SYSTEM_TAINT and pool.name == "system" for taint in pool.taints)
        and not (pool.zones or pool.efa or pool.custom_image)
        and pool.labels.items() <= SYSTEM_LABEL.items()
        and _GENERAL_TYPE.fullmatch(pool.instance_types[0]) is not None
    )


def get_chosen_spot_share(design: Design, catalog: Catalog) -> float:
    """Return the share that the nodes were planned for. Their own would drift with each edit."""
    chosen = design.origin.spot_share
    return compute_spot_share(design, catalog) if chosen is None else chosen


def compute_spot_share(design: Design, catalog: Catalog) -> float:
    """Return the share of the worker vCPUs that Spot Instances provide at the desired size."""
    total = spot = 0
    for pool in design.nodes.pools:
        kind = catalog.instance_type(pool.instance_types[0])
        vcpus = kind.vcpus if kind else 0
        for nodes in place_desired_nodes(pool, design):
            total += vcpus * (nodes.on_demand + nodes.spot)
            spot += vcpus * nodes.spot
    return spot / total if total else 0.0


def uses_spot(design: Design) -> bool:
    """Return whether any node group may launch Spot Instances."""
    return any(pool.spot_percent for pool in design.nodes.pools)


def describe_nodes(design: Design, catalog: Catalog) -> str:
    """Return the worker nodes in a few words, such as ``6 x m6a.xlarge, 50% Spot``."""
    nodes, share = describe_instances(design, catalog), compute_spot_share(design, catalog)
    return f"{nodes}, {share:.0%} Spot" if share else nodes


def count_instances(design: Design, catalog: Catalog | None = None) -> Counter[str]:
    """Count the worker nodes that the estimate prices by instance type, largest group first."""
    counts = Counter[str]()
    for pool in sorted(design.nodes.pools, key=lambda pool: -pool.desired):
        launched = list_priced_types(pool, design, catalog or bundled())
        counts.update(launched or [pool.instance_types[0]] * pool.desired)
    return counts


def describe_instances(design: Design, catalog: Catalog | None = None) -> str:
    """Return the worker nodes that the estimate prices, such as ``6 x m6a.xlarge``."""
    pools, counts = design.nodes.pools, count_instances(design, catalog)
    if len(counts) > _MAX_LISTED_TYPES:
        kinds = f"of {len(counts)} types" if len(counts) > len(pools) else f"in {len(pools)} groups"
        return f"{counts.total():,} nodes {kinds}"
    return " + ".join(f"{count:,} x {name}" for name, count in counts.items()) or "no nodes"
