"""Collect what the workload needs and the recommended design does not meet or model."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from typing import Final, NamedTuple

from advisor.actions.kind_needs import iter_kind_needs
from advisor.actions.loading.workload_gaps import list_workload_gaps
from advisor.actions.regulated_needs import iter_regulated_needs
from advisor.durations import format_duration
from advisor.evaluate import Evaluation
from advisor.formats.workloads import WorkloadTotals
from advisor.model.needs.open_needs import OpenNeed, OpenNeedKind
from advisor.model.sections.shapes import HARDWARE_PODS, PodShape, find_disk_of_all_pods
from advisor.plan.placement.simulation import iter_unsimulated_needs
from advisor.recommend.context import DerivationContext
from advisor.recommend.proposals.proposing import Proposals
from advisor.scenarios.unprotected import UnprotectedWorkload
from advisor.text import capitalize_first


class ProposedCluster(NamedTuple):
    """The design that leads the proposals, with the workload that it was derived for."""

    evaluation: Evaluation
    workload: WorkloadTotals
    context: DerivationContext


def list_open_needs(
    proposals: Proposals, workload: WorkloadTotals, context: DerivationContext
) -> tuple[OpenNeed, ...]:
    """Return the open needs of the recommended design or, if none fits, of the closest one."""
    shown = proposals.recommended or proposals.closest
    if shown is None and proposals.compromises:
        shown = proposals.compromises[0].proposal
    if shown is None:
        return ()
    cluster = ProposedCluster(shown.evaluation, workload, context)
    return merge_open_needs(need for source in _SOURCES for need in source(cluster))


def merge_open_needs(needs: Iterable[OpenNeed]) -> tuple[OpenNeed, ...]:
    """Join the needs that differ only in their workloads, and put the unmet ones first."""
    workloads: dict[OpenNeed, dict[str, None]] = {}
    for need in needs:
        names = workloads.setdefault(replace(need, workloads=()), {})
        names.update(dict.fromkeys(need.workloads))
    merged = [replace(need, workloads=tuple(names)) for need, names in workloads.items()]
    return tuple(sorted(merged, key=lambda need: list(OpenNeedKind).index(need.kind)))


def _iter_unprotected_workloads(cluster: ProposedCluster) -> Iterator[OpenNeed]:
    """Yield the workloads that no choice of nodes protects, if an AZ outage must be survived."""
    if not cluster.evaluation.design.goals.survive_zone_loss:
        return
    by_flaw: dict[tuple[str, str], list[UnprotectedWorkload]] = {}
    for workload in cluster.evaluation.scenarios.unprotected:
        by_flaw.setdefault((workload.reason, workload.fix), []).append(workload)
    for (reason, fix), workloads in by_flaw.items():
        names = tuple(each.name for each in workloads)
        cause = f"{'each' if names[1:] else 'it'} {reason}"
        if seconds := max(each.restart_seconds or 0 for each in workloads):
            cause += f" and is down for about {format_duration(seconds)} while it restarts"
        remedy = f"{capitalize_first(fix)}."
        yield OpenNeed(OpenNeedKind.UNMET, "AZ failure tolerance", names, cause, remedy)


def _iter_unread_parts(cluster: ProposedCluster) -> Iterator[OpenNeed]:
    for gap in list_workload_gaps(cluster.workload):
        yield OpenNeed(OpenNeedKind.NOT_READ, gap.subject, cause=gap.reason, remedy=gap.remedy)


def _iter_unused_node_pools(cluster: ProposedCluster) -> Iterator[OpenNeed]:
    if cluster.workload.has_node_pools:
        yield OpenNeed(
            OpenNeedKind.NOT_MODELED,
            "the NodePools in the manifests",
            remedy="To price the nodes that they launch, run cost with the same --load options.",
        )


def _iter_unsimulated_needs(cluster: ProposedCluster) -> Iterator[OpenNeed]:
    return iter_unsimulated_needs(cluster.evaluation.design, cluster.context.catalog)


def _iter_kind_needs(cluster: ProposedCluster) -> Iterator[OpenNeed]:
    return iter_kind_needs(cluster.evaluation.design)


def _iter_regulated_needs(cluster: ProposedCluster) -> Iterator[OpenNeed]:
    return iter_regulated_needs(cluster.evaluation)


def _iter_manifest_findings(cluster: ProposedCluster) -> Iterator[OpenNeed]:
    if cluster.workload.read:
        from advisor.actions.manifest_needs import iter_manifest_needs  # slow to import

        yield from iter_manifest_needs(*cluster)


def _iter_hardware_needs(cluster: ProposedCluster) -> Iterator[OpenNeed]:
    workload = cluster.evaluation.design.workload
    in_totals = find_disk_of_all_pods(workload.shapes, workload.pods)
    for shape in workload.shapes:
        if shape.name in HARDWARE_PODS and shape is not in_totals:
            yield OpenNeed(
                OpenNeedKind.NOT_MODELED,
                f"the CPU and memory of the {shape.name}",
                cause=_describe_stated_hardware(shape),
                remedy="Load the manifests to size them.",
            )


def _describe_stated_hardware(shape: PodShape) -> str:
    if shape.gpus == 1:
        return "only their hardware is set, at one GPU each (--gpus-per-pod)"
    return "only their hardware is set"


_SOURCES: Final[tuple[Callable[[ProposedCluster], Iterable[OpenNeed]], ...]] = (
    _iter_manifest_findings,
    _iter_kind_needs,
    _iter_regulated_needs,
    _iter_unprotected_workloads,
    _iter_unread_parts,
    _iter_unused_node_pools,
    _iter_unsimulated_needs,
    _iter_hardware_needs,
)
