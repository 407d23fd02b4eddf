"""Chooses who launches the nodes: Auto Mode, Karpenter, or Cluster Autoscaler with node groups."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.catalog import bundled
from advisor.model.design import Design
from advisor.model.vocabulary import NodeAutoscaler
from advisor.plan.pods.pod_sets import compute_peak_requests
from advisor.recommend.answers.estimates import has_estimated_vcpus
from advisor.recommend.ranking.demand import Demand, classify_demand, sum_fixed_stateful_vcpus
from advisor.recommend.ranking.preferences import get_threshold
from advisor.recommend.stages.choice import Choice, fall_back, keep, prefer
from advisor.text import lower_first_word, pluralize

_NODE_GROUPS: Final = NodeAutoscaler.CLUSTER_AUTOSCALER.value
_KARPENTER: Final = NodeAutoscaler.KARPENTER.value
_AUTO_MODE: Final = NodeAutoscaler.AUTO_MODE.value


def choose_autoscaler(design: Design) -> Iterator[Choice]:
    """Keep Auto Mode, which says that AWS should operate the nodes, or else choose by demand."""
    if design.autoscaling.engine is NodeAutoscaler.AUTO_MODE:
        reason = "You want AWS to operate the nodes, which Auto Mode does for a fee per instance."
        yield keep(_AUTO_MODE, reason, rival=choose_by_demand(design).value)
    yield choose_by_demand(design)
    reason = "This tool cannot set up Karpenter. Node groups work with any tool."
    yield fall_back(_NODE_GROUPS, "provisioner.tool", reason)


def choose_by_demand(design: Design) -> Choice:
    """Choose between node groups and Karpenter, for a team that operates its nodes."""
    vcpus, threshold = design.workload.cpu_requests_vcpus, get_threshold("karpenter_from_vcpus")
    demand = classify_demand(design, threshold)
    if demand is Demand.LONG_JOBS:
        reason = (
            f"Your jobs run for up to {design.workload.longest_run_hours} h. Karpenter can wait "
            "for them before it replaces a node, and node groups cannot."
        )
        return Choice(_KARPENTER, reason, rival=_AUTO_MODE)
    estimated = "an estimated " if has_estimated_vcpus(design, bundled()) else ""
    requests = f"The pods request {estimated}{vcpus:,g} {pluralize('vCPU', vcpus)}"
    if any(shape.lacks_requests for shape in design.workload.shapes):
        requests = f"With assumed values for missing requests, {lower_first_word(requests)}"
    reasons = {
        Demand.WITHOUT_EKS: "Without EKS, Cluster Autoscaler is the proven way to scale nodes.",
        Demand.STEADY: "Demand is steady, so Karpenter would have little to launch or remove.",
        Demand.ONLY_DATABASES: (
            "Databases keep their size and their nodes, so Karpenter would have little to launch "
            "or remove."
        ),
        Demand.SMALL: (
            f"{requests}. Below {threshold:g} vCPUs, there are too few nodes for Karpenter to save "
            "much. Node groups are simpler to operate."
        ),
        Demand.MOSTLY_STATEFUL: (
            f"{requests}, but {sum_fixed_stateful_vcpus(design.workload):,g} are for StatefulSets "
            "of a fixed size. Karpenter would have little to launch or remove."
        ),
        Demand.PART_TIME: (
            "The workers scale to zero for part of the week, so system nodes run either way. "
            "Karpenter launches what the returning pods need."
        ),
        Demand.VARYING_ACCELERATORS: (
            "The number of pods on accelerators varies. Karpenter launches their expensive nodes "
            "from several instance types, and removes idle ones."
        ),
        Demand.SPIKY: (
            f"{requests}, and {compute_peak_requests(design)[0]:,g} at peak. Karpenter launches "
            "nodes that suit such a spike, and removes them afterwards."
        ),
        Demand.VARYING: (
            f"{requests}. From {threshold:g} vCPUs, Karpenter saves you work: it picks instance "
            "types for the pods, and takes others when EC2 runs out of one."
        ),
    }
    rival = _NODE_GROUPS if demand.autoscaler is NodeAutoscaler.KARPENTER else _KARPENTER
    return prefer(demand.autoscaler.value, "node-platform", reasons[demand], rival)
