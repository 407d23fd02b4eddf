"""What the EKS exports share for ``control_plane.subnet_zones``."""

from __future__ import annotations

from typing import Final

from advisor.errors import ExportError
from advisor.formats.coverage import INFORMS, Verdict, approximated, expressed
from advisor.model.design import Design
from advisor.plan.network.eks_subnets import (
    has_pods_bound_to_eks_subnets,
    list_eligible_zones,
    list_node_only_zones,
)

SUBNET_ZONES: Final = "control_plane.subnet_zones"


def limit_cluster_zones(design: Design) -> tuple[str, ...]:
    """Return the AZs to which the cluster's subnets are limited; empty if it takes all.

    Raises:
        ExportError: One of those AZs has no subnet for the control plane.
    """
    zones = design.control_plane.subnet_zones
    if missing := ", ".join(zone for zone in zones if zone not in list_eligible_zones(design)):
        raise ExportError(
            f"{SUBNET_ZONES} names {missing}, where the design has no subnet for the control "
            "plane.",
            hint=f"A running cluster needs its subnets in {missing}, so restore them. For a new "
            f"cluster, remove {SUBNET_ZONES}.",
        )
    return zones if list_node_only_zones(design) else ()


def assess_subnet_zones(design: Design, target: str) -> Verdict:
    """Return the verdict for the field, whose subnets are exported at ``target``."""
    if not (others := ", ".join(list_node_only_zones(design))):
        return INFORMS
    if not has_pods_bound_to_eks_subnets(design):
        return expressed(target)
    return approximated(
        target,
        f"Fargate and the default NodeClass of Auto Mode run no pods in {others}; add a Fargate "
        "profile or a NodeClass with the subnets there",
    )
