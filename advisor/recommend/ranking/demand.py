"""Classifies a design's demand, which decides between node groups and Karpenter."""

from __future__ import annotations

from enum import Enum, auto

from advisor.model.design import Design, Workload
from advisor.model.queries.workload_kinds import list_kinds
from advisor.model.sections.shapes import PodShape, has_only_totals
from advisor.model.vocabulary import NodeAutoscaler, WorkloadKind
from advisor.plan.pods.pod_sets import compute_peak_requests
from advisor.plan.resources import HOURS_PER_WEEK


class Demand(Enum):
    """The first case that applies to a design."""

    WITHOUT_EKS = auto()
    LONG_JOBS = auto()
    STEADY = auto()
    ONLY_DATABASES = auto()
    PART_TIME = auto()
    VARYING_ACCELERATORS = auto()
    VARYING = auto()
    SPIKY = auto()
    MOSTLY_STATEFUL = auto()
    SMALL = auto()

    @property
    def autoscaler(self) -> NodeAutoscaler:
        """The autoscaler for a team that operates its own nodes."""
        fixed = (Demand.STEADY, Demand.ONLY_DATABASES, Demand.MOSTLY_STATEFUL)
        if self in (Demand.WITHOUT_EKS, Demand.SMALL, *fixed):
            return NodeAutoscaler.CLUSTER_AUTOSCALER
        return NodeAutoscaler.KARPENTER


def classify_demand(design: Design, karpenter_from_vcpus: float) -> Demand:
    """Return the case of a design."""
    workload = design.workload
    vcpus, (peak_vcpus, _) = workload.cpu_requests_vcpus, compute_peak_requests(design)
    cases = {
        Demand.WITHOUT_EKS: not design.control_plane.managed,
        Demand.LONG_JOBS: workload.longest_run_hours is not None,
        Demand.STEADY: _is_steady(workload),
        Demand.ONLY_DATABASES: _has_only_databases(workload),
        Demand.PART_TIME: workload.hours_per_week < HOURS_PER_WEEK,
        Demand.VARYING_ACCELERATORS: any(s.accelerated and _has_hpa(s) for s in workload.shapes),
        Demand.VARYING: vcpus - sum_fixed_stateful_vcpus(workload) >= karpenter_from_vcpus,
        Demand.SPIKY: peak_vcpus - vcpus >= karpenter_from_vcpus,
        Demand.MOSTLY_STATEFUL: vcpus >= karpenter_from_vcpus,
    }
    return next((demand for demand, applies in cases.items() if applies), Demand.SMALL)


def sum_fixed_stateful_vcpus(workload: Workload) -> float:
    """Return the CPU requests of pods such as brokers, which neither scale nor move freely."""
    millicores = 0
    for shape in workload.shapes:
        if shape.kind == "StatefulSet" and not _has_hpa(shape):
            millicores += shape.replicas * shape.cpu_millicores
    return millicores / 1000


def _has_only_databases(workload: Workload) -> bool:
    """With manifests, their StatefulSets and autoscalers decide."""
    return list_kinds(workload) == {WorkloadKind.DATABASES} and has_only_totals(workload.shapes)


def _has_hpa(shape: PodShape) -> bool:
    return (shape.peak_replicas or 0) > shape.replicas


def _is_steady(workload: Workload) -> bool:
    has_hpa = any(map(_has_hpa, workload.shapes))
    return workload.peak_factor == 1 and workload.hours_per_week == HOURS_PER_WEEK and not has_hpa
