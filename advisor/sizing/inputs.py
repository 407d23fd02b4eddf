"""Identifies designs that get the same node groups, so that their results can be reused."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.plan.pods.pod_sets import ClusterPods, collect_cluster_pods

_SIZING_FIELDS: Final[dict[str, Any]] = {
    **dict.fromkeys(("goals", "workload", "placement", "provisioner", "kubernetes"), True),
    **dict.fromkeys(("network", "nodes", "autoscaling"), True),
    "control_plane": {"managed"},
    "origin": {"tool", "file", "assumed", "unknown"},
}
"""The other sections of a design matter only through the pods of their add-ons."""
_IGNORED_FIELDS: Final[dict[str, Any]] = {
    "goals": {"monthly_budget_usd", "availability_percent", "rpo_minutes", "rto_minutes"},
    "network": {"nat", "endpoints", "flow_logs", "peer_cidrs", "vpc_cidr", "service_cidr"},
    "workload": {"shapes"},  # compared as ClusterPods, which is faster
}


@dataclass(frozen=True, slots=True)
class SizingInputs:
    """A design that equals every other one which differs only in what sizing does not read."""

    design: Design = field(compare=False)
    catalog: Catalog
    pods: ClusterPods
    settings: str


def collect_sizing_inputs(design: Design, catalog: Catalog) -> SizingInputs:
    """Return ``design`` as a cache key."""
    settings = design.model_dump_json(include=_SIZING_FIELDS, exclude=_IGNORED_FIELDS)
    return SizingInputs(design, catalog, collect_cluster_pods(design, catalog), settings)
