"""Names the workload and the constraint that no cluster can satisfy."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.errors import AdvisorError, ExitCode
from advisor.model.sections.shapes import STATED_PODS, PodShape
from advisor.model.text import printable
from advisor.plan.nodes.gpu_labels import DECLARABLE_GPU_LABELS, GPU_LABEL_PREFIXES
from advisor.plan.placement.pending_reasons import explain_pending, explain_unplaceable
from advisor.plan.placement.simulation import Verdict
from advisor.plan.pods.pod_sets import AVERAGE_PODS
from advisor.scheduling import NodeTemplate, PendingCause, PodSet, is_eligible
from advisor.scheduling.cluster import ZONE_LABELS
from advisor.scheduling.eligibility import iter_label_requirements

MAX_REASON: Final = 600
_HINTS: Final = {
    PendingCause.ZONE_ANTI_AFFINITY: (
        "Reduce the replicas to the number of AZs, or use a topology spread constraint."
    ),
    PendingCause.SPREAD: "Lower minDomains, raise maxSkew or use ScheduleAnyway.",
    PendingCause.NODE_ANTI_AFFINITY: "Make the anti-affinity preferred, or remove the host port.",
}
_DEFAULT_HINT: Final = "Give the workload a node selector and a toleration for dedicated nodes."


class UnschedulableWorkloadError(AdvisorError):
    """No node group can run a workload."""

    exit_code = ExitCode.FINDINGS

    def __init__(self, shape: PodShape, reason: str, hint: str) -> None:
        self.workload = name_workload(shape)
        self.reason = f"{self.workload}: {reason}"
        """The workload and its constraint, without the final period."""
        super().__init__(f"Cannot schedule {self.reason}.", hint=hint)


class UnsuitablePlatformError(UnschedulableWorkloadError):
    """This node platform cannot run a workload, but another one may."""


def name_workload(shape: PodShape) -> str:
    """Return the kind and the quoted name of a workload."""
    if shape.name in (*STATED_PODS, AVERAGE_PODS):
        return f"the {shape.name}"
    return f'{printable(shape.kind)} "{printable(shape.name)}"'


def explain_pending_pods(verdict: Verdict) -> UnschedulableWorkloadError:
    """Return the error for a simulation whose pods stay Pending however many nodes are added."""
    pods, running, _, cause = min(verdict.failures, key=lambda each: each.cause.needs_nodes)[:4]
    constraint = printable(explain_pending(pods, cause, verdict.templates), MAX_REASON)
    reason = f"only {running:,} of {pods.replicas:,} pods can run, because {constraint}"
    return UnschedulableWorkloadError(pods.shape, reason, _HINTS.get(cause, _DEFAULT_HINT))


def explain_missing_node(
    pods: PodSet, templates: Sequence[NodeTemplate], region: str
) -> UnschedulableWorkloadError:
    """Return the error for pods that fit on none of ``templates``, one for each instance type."""
    shape = pods.shape
    if not templates:
        reason = f"no instance type of the required kind has a price in {region}"
        hint = (
            f"The bundled prices may lack it. Run `k8s-advisor prices refresh --region {region}`, "
            f"and choose another Region if AWS offers none there."
        )
        return UnschedulableWorkloadError(shape, reason, hint)
    if shape.other_resources:
        hint = (
            "k8s-advisor provides NVIDIA GPUs, Neuron devices and EFA. Leave out this workload, "
            "and add a node group with the device plugin or node setting that it needs."
        )
    elif any(is_eligible(shape, template) for template in templates):
        hint = "Lower the pod's requests, or choose a Region with larger instances."
    elif any(each.key in ZONE_LABELS for each in iter_label_requirements(shape)):
        hint = f"The AZs are {', '.join(templates[0].zones)}. Select one, or change the Region."
    elif any(each.key.startswith(GPU_LABEL_PREFIXES) for each in iter_label_requirements(shape)):
        hint = (
            "No export installs GPU Feature Discovery. Select by a label that a node group can "
            f"declare: {', '.join(DECLARABLE_GPU_LABELS)}."
        )
    else:
        hint = "Change the node selector or node affinity. A node group cannot set reserved labels."
    reason = printable(explain_unplaceable(pods, templates), MAX_REASON)
    return UnschedulableWorkloadError(shape, reason, hint)
