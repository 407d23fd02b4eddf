"""List the charts and NodePools of a cluster's inventory that an upgrade has to consider."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from advisor.actions.loading.cluster import Cluster
from advisor.model.text import printable
from advisor.model.vocabulary import PoolKind
from advisor.text import pluralize
from advisor.upgrade.evidence import BreakingChangeEvidence, BreakWithEvidence
from advisor.upgrade.inventory import (
    VERSION_DEPENDENT_CHARTS,
    Component,
    ComponentKind,
    describe_chart_upgrade,
    list_node_pools,
)


def list_separate_components(cluster: Cluster, end: str) -> Iterator[Component]:
    """Yield what runs in the cluster, but what the steps do not edit with its own files."""
    if cluster.objects is None:
        return
    own_files = {file.name for file in cluster.input.files}
    for name, installation in cluster.objects.joined.installations.items():
        file = installation.position.file
        is_own_release = installation.release is not None and file in own_files
        if name in VERSION_DEPENDENT_CHARTS and not is_own_release:
            how = describe_chart_upgrade(name, end, cluster.context.catalog)
            how += f" It is defined in {printable(file, 300)}."
            yield Component(ComponentKind.CHART, name, how, installation.version, manual=True)
    own_pools = {each.name for each in list_node_pools(cluster.without_manifests.design)}
    yield from (each for each in list_node_pools(cluster.design) if each.name not in own_pools)


def detect_node_pool_breaks(cluster: Cluster) -> list[BreakWithEvidence]:
    """Return the breaking changes in NodePool manifests, which only the user can edit."""
    own_pools = {pool.name for pool in cluster.without_manifests.design.nodes.pools}
    names = [
        pool.name
        for pool in cluster.design.nodes.pools
        if pool.kind == PoolKind.KARPENTER
        and pool.image_family == "al2"
        and pool.name not in own_pools
    ]
    if not names or not cluster.design.control_plane.managed:
        return []
    (no_al2,) = (row for row in cluster.context.catalog.upgrades.breaks if row.id == "no-al2")
    change = replace(
        no_al2,
        id="no-al2-node-pool",
        order="before",
        do="Select AL2023 or Bottlerocket in the EC2NodeClass, and convert any user data",
        fix=None,
    )
    noun = pluralize("NodePool", len(names))
    subject = f"{noun} {printable(', '.join(names), 200)}"
    return [(change, (BreakingChangeEvidence(subject, None),))]
