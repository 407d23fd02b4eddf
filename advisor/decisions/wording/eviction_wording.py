"""Words what a design does for pods that must not be evicted, and what Spot costs them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.model.design import Design, Workload
from advisor.model.queries.workload_kinds import (
    EVICTION_ANNOTATIONS,
    are_jobs_annotated,
    list_kinds,
    list_shapes_of_kind,
    selects_spot_nodes,
)
from advisor.model.sections.shapes import JOB_KINDS, PodShape
from advisor.model.shell import quote_shell_word
from advisor.model.text import printable
from advisor.model.vocabulary import (
    ConsolidationPolicy,
    EvictionEffect,
    WorkloadKind,
)
from advisor.text import format_remainder, join_words, pluralize

_NAMES: Final = {
    WorkloadKind.JOBS: "jobs that must finish",
    WorkloadKind.DATABASES: "databases",
    WorkloadKind.GPU_INFERENCE: "GPU inference",
}


def explain_eviction_settings(design: Design) -> str:
    """Return the sentences that name the need behind the settings; empty if there is none."""
    kinds = list_kinds(design.workload)
    names, engine = _name_kinds(design.workload), design.autoscaling.engine
    annotation = EVICTION_ANNOTATIONS.get(engine)
    if not names or annotation is None:
        return ""
    pools = [
        f'"{pool.name}"'
        for pool in design.nodes.pools
        if pool.consolidation_policy == ConsolidationPolicy.WHEN_EMPTY
    ]
    is_annotated = are_jobs_annotated(design.workload, engine)
    if len(pools) > 1:
        lead = f"You run {names}, so NodePools {join_words(pools)} consolidate only empty nodes."
    elif pools:
        lead = f"You run {names}, so NodePool {pools[0]} consolidates only empty nodes."
    elif is_annotated and kinds <= {WorkloadKind.SERVICES, WorkloadKind.JOBS}:
        lead = f"You run {names}, and their annotation protects them from scaling in."
    else:
        lead = f"You run {names}. Removing a node evicts its pods."
    sentences = [lead]
    if WorkloadKind.JOBS in kinds and not is_annotated:
        subject = "those pods" if _has_only_protected_pods(design.workload) else "the jobs"
        sentences.append(f"Protect {subject} with the annotation {annotation}.")
    if not pools and kinds - {WorkloadKind.SERVICES, WorkloadKind.JOBS}:
        sentences.append("A PDB limits how many replicas move at once.")
    periods = (pool.termination_grace_period for pool in design.nodes.pools)
    if kinds != {WorkloadKind.JOBS} and (period := next(filter(None, periods), None)):
        sentences.append(
            f"After a node has drained for {period}, all its pods are deleted regardless of PDBs."
        )
    return " ".join(sentences)


def describe_kept_disruption(workload: Workload, pools: Sequence[str], reference: str) -> str:
    """Offer the settings that manifests call for to a stored design, which keeps its own."""
    names = join_words([f'"{name}"' for name in pools])
    answer = ",".join(workload.runs) or WorkloadKind.SERVICES
    return (
        f"The manifests have {_name_kinds(workload) or 'only services'}, but the design keeps the "
        f"disruption settings of {pluralize('NodePool', len(pools))} {names}. To change them, run: "
        f"k8s-advisor ask {quote_shell_word(reference)} --answer runs={answer} --no-input"
    )


def _name_kinds(workload: Workload) -> str:
    names = dict(_NAMES)
    if _has_only_protected_pods(workload):
        names[WorkloadKind.JOBS] = "pods that must not be evicted"
    kinds = list_kinds(workload)
    return join_words([name for kind, name in names.items() if kind in kinds])


def _has_only_protected_pods(workload: Workload) -> bool:
    """An annotation makes any workload count as a job, although it may never finish."""
    jobs = list_shapes_of_kind(workload, WorkloadKind.JOBS)
    return bool(jobs) and not any(job.kind in JOB_KINDS for job in jobs)


def describe_spot_selection(workload: Workload) -> str:
    """Return which workloads select Spot nodes; empty if none does."""
    shapes = [s for s in workload.shapes if s.kind != "DaemonSet" and selects_spot_nodes(s)]
    if not shapes:
        return ""
    return f"{_name_shapes(shapes)} {pluralize('selects', len(shapes), 'select')} Spot."


def describe_spot_interruption(design: Design) -> str:
    """Return what it costs when EC2 reclaims a node; empty if only services would run on it."""
    workload = design.workload
    kinds = list_kinds(workload)
    losses = list(_list_job_losses(workload)) if WorkloadKind.JOBS in kinds else []
    # The sizer keeps stateful and GPU pods of manifests off Spot nodes, unless they select them.
    databases = list_shapes_of_kind(workload, WorkloadKind.DATABASES)
    is_unplaced = WorkloadKind.DATABASES in kinds and not databases
    if is_unplaced or any(map(selects_spot_nodes, databases)):
        losses.append("a database replica is down until its volume moves to another node")
    if any(map(selects_spot_nodes, list_shapes_of_kind(workload, WorkloadKind.GPU_INFERENCE))):
        losses.append("an inference replica is down until another GPU node has loaded its model")
    if not losses:
        return ""
    return f"When EC2 reclaims a Spot node, at 2 minutes' notice, {join_words(losses)}."


def _list_job_losses(workload: Workload) -> Iterator[str]:
    shapes = list_shapes_of_kind(workload, WorkloadKind.JOBS)
    if not _has_only_protected_pods(workload):
        hours = workload.longest_run_hours
        loss = f"a job loses {f'up to {hours} h of' if hours else 'its'} work"
        failing = [s for s in shapes if s.kind in JOB_KINDS and s.eviction is EvictionEffect.FAILS]
        yield f"{loss} (no retry is known for {_name_shapes(failing)})" if failing else loss
    if others := [shape for shape in shapes if shape.kind not in JOB_KINDS]:
        yield f"the pods of {_name_shapes(others)} end despite their annotation"


def _name_shapes(shapes: Sequence[PodShape]) -> str:
    more = format_remainder(len(shapes) - 1)
    return f"{printable(shapes[0].name, 200)}{more}"
