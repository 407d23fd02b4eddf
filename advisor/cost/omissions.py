"""The gaps of a design: what its input left unread, and what its cost estimate cannot include."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from advisor.cost.unknown_costs import affects_cost
from advisor.model.design import Design
from advisor.model.design_gaps import list_input_gaps, list_recorded_gaps
from advisor.model.gaps import Gap, GapKind
from advisor.model.imported.assumed_fields import Certainty, knowledge
from advisor.model.vocabulary import NodeAutoscaler, PoolKind
from advisor.plan.capacity.required_sizes import is_workload_assumed
from advisor.plan.provisioning import (
    count_imported_nat_gateways,
    uses_existing_nat_gateway,
    uses_single_nat_gateway,
)

_ENGINE_PATH: Final = "autoscaling.engine"
_DISCOVERY_TAG: Final = "karpenter.sh/discovery"
_FOLLOW_PODS: Final = "their number depends on the pods"
_LOAD_PODS: Final = "Add --load with the workload manifests."
_LOAD_NODE_POOLS: Final = (
    "Add --load with the NodePool and workload manifests, or import the running cluster with "
    "--live."
)
_LAUNCHERS: Final = {
    NodeAutoscaler.KARPENTER: (PoolKind.KARPENTER, "nodes launched by Karpenter"),
    NodeAutoscaler.AUTO_MODE: (PoolKind.AUTO_MODE, "nodes launched by EKS Auto Mode"),
}


def list_gaps(design: Design) -> tuple[Gap, ...]:
    """Return everything that a result about ``design`` does not cover, by kind."""
    unread = (
        replace(gap, omits_cost=True)
        if any(affects_cost(design, path) for path in gap.fields)
        else gap
        for gap in list_input_gaps(design)
    )
    gaps, order = [*unread, *_iter_unpriced(design)], list(GapKind)
    return tuple(sorted(gaps, key=lambda gap: order.index(gap.kind)))


def list_omitted_costs(design: Design) -> tuple[Gap, ...]:
    """Return the gaps whose cost is missing from the estimate, and has no unpriced line in it."""
    return (*(gap for gap in list_recorded_gaps(design) if gap.omits_cost), *_iter_unpriced(design))


def _iter_unpriced(design: Design) -> Iterator[Gap]:
    """Yield the gaps that follow from the design itself, so that an edit opens or closes them."""
    if design.origin.assumed:
        yield from _iter_missing_nodes(design)
    if _is_unspecified(design, "network.nat.mode"):
        yield Gap(
            GapKind.CHARGE,
            "NAT gateways and endpoints of the existing VPC",
            "the input does not define them",
            "Import the running cluster with --live, or set network.nat.mode in a saved design.",
            omits_cost=True,
        )
    elif uses_existing_nat_gateway(design) and not count_imported_nat_gateways(design):
        # Totals are compared only if they omit the same subjects, and one gateway costs less.
        subject, verb = "existing NAT gateways", "they are"
        if uses_single_nat_gateway(design):
            subject, verb = "the existing NAT gateway", "it is"
        reason = f"{verb} defined outside the cluster and may be shared"
        yield Gap(GapKind.CHARGE, subject, reason, omits_cost=True)


def _iter_missing_nodes(design: Design) -> Iterator[Gap]:
    def describe(subject: str, reason: str, remedy: str) -> Gap:
        return Gap(GapKind.NODES, subject, reason, remedy, omits_cost=True)

    pools, engine = design.nodes.pools, design.autoscaling.engine
    # A DaemonSet only follows nodes, so it does not say how many there are.
    has_pods = any(shape.kind != "DaemonSet" for shape in design.workload.shapes)
    if engine in _LAUNCHERS and _is_autoscaler_known(design):
        kind, subject = _LAUNCHERS[engine]
        launched = [pool for pool in pools if pool.kind == kind]
        if not launched:
            yield describe(subject, "the input has no NodePool", _LOAD_NODE_POOLS)
        elif any(pool.desired for pool in launched):
            pass
        elif not has_pods:
            yield describe(subject, _FOLLOW_PODS, _LOAD_PODS)
        elif any(f"nodes.pools[{pool.name}].desired" in design.origin.assumed for pool in launched):
            yield describe(subject, "the input has no NodePool", _LOAD_NODE_POOLS)
    elif not pools and _is_unspecified(design, "nodes.pools"):
        reason = "the input defines none"
        remedy = (
            "Specify a folder that also has their files, or import the running cluster with --live."
        )
        if design.origin.running or any(gap.omits_cost for gap in list_recorded_gaps(design)):
            reason, remedy = "none are among what was read", ""
        yield describe("worker nodes", reason, remedy)
    if any(pool.kind == PoolKind.FARGATE for pool in pools) and is_workload_assumed(design):
        subject = "pods on Fargate beyond the assumed workload"
        yield describe(subject, "a Fargate profile does not define its pods", _LOAD_PODS)


def _is_autoscaler_known(design: Design) -> bool:
    """Whether more than a subnet tag says so. Many VPCs have Karpenter's tag without Karpenter."""
    engine = knowledge(design, _ENGINE_PATH)
    is_only_tagged = engine.certainty is Certainty.INFERRED and _DISCOVERY_TAG in engine.causes[0]
    has_node_pool = any(pool.kind == PoolKind.KARPENTER for pool in design.nodes.pools)
    return has_node_pool or not (is_only_tagged or engine.is_stand_in)


def _is_unspecified(design: Design, path: str) -> bool:
    """Whether the input is silent about a field. If it could not be read, another gap says so."""
    return knowledge(design, path).certainty is Certainty.ASSUMED
