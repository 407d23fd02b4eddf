"""What every summary of one cluster says about it: its name, and whether its pods run."""

from __future__ import annotations

from pathlib import PurePath

from advisor.actions.loading.cluster import Cluster
from advisor.inputs import STDIN
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.text import printable
from advisor.model.vocabulary import Tool
from advisor.report.layout.screen import Screen


def get_known_name(cluster: Cluster) -> str:
    """Return the name that the input gives the cluster; empty if it is only a stand-in."""
    origin, source = cluster.design.origin, cluster.imported and cluster.imported.source
    # These formats fall back to the address of the resource if its name cannot be evaluated.
    is_unresolved = (
        source in (Tool.TERRAFORM, Tool.CLOUDFORMATION) and origin.declared.cluster_name is None
    )
    return "" if is_unresolved or is_assumed(origin.assumed, "name") else printable(cluster.name)


def title_cluster(cluster: Cluster) -> str:
    """Return the subject of a headline: ``orders in cluster.yaml``, or a design's reference."""
    if cluster.reference == STDIN:
        return printable(cluster.name)
    name = get_known_name(cluster) if cluster.imported else ""
    title = cluster.qualified_reference
    place = printable(title.removesuffix(f"#{cluster.address}") if name else title, 300)
    if place == ".":
        return name or "This folder"
    return f"{name} in {place}" if name and name != PurePath(place).stem else place


def format_scheduling(cluster: Cluster, screen: Screen) -> list[str]:
    """Format the scheduling verdict, if the design has pod shapes."""
    if (verdict := cluster.scheduling) is None:
        return []
    from advisor.report.wording.scheduling import format_verdict  # loads the simulation

    return format_verdict(verdict, screen, partial=_has_partial_workload(cluster))


def summarize_scheduling(cluster: Cluster) -> str:
    """Return the scheduling verdict without its details; empty if the design has no pod shapes."""
    if (verdict := cluster.scheduling) is None:
        return ""
    from advisor.report.wording.scheduling import describe_verdict  # loads the simulation

    return describe_verdict(verdict, partial=_has_partial_workload(cluster))


def _has_partial_workload(cluster: Cluster) -> bool:
    return bool(cluster.manifests and cluster.manifests.workload.partial)
