"""Finds the changes that would have prevented an outage, priced by evaluating each one."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Any

from advisor.catalog import Catalog
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.layout import deduplicate, pool_zones
from advisor.scenarios.rescheduling import Rescheduling
from advisor.topology import (
    failure_graph,
)
from advisor.topology.build import OUTCOME_GATES
from advisor.whatif.pending_fixes import (
    PendingFix,
    find_efs_fix,
    iter_manifest_fixes,
    iter_node_fixes,
)
from advisor.whatif.simulation import FailureSimulation

Evaluator = Callable[[Design], Evaluation]


@dataclass(frozen=True, slots=True)
class OutageMitigation:
    """A design change that would have prevented an outage, and its monthly cost."""

    title: str
    changes: Mapping[str, Any]
    keeps: tuple[str, ...]
    usd: Decimal
    usd_known: bool = True
    """False if the change also affects lines that have no price."""
    workloads: tuple[str, ...] = ()
    """The workloads whose Pending pods the change lets run."""


def find_mitigations(
    found: FailureSimulation, evaluation: Evaluation, catalog: Catalog, evaluator: Evaluator
) -> tuple[OutageMitigation, ...]:
    """Return the changes that would have prevented an outage, most effective and cheapest first."""
    names = [part.name for part in found.lost]
    works = found.graph.works([names])
    gone = [answer for answer in OUTCOME_GATES if not works[answer]]
    tight = found.spare_nodes == 0
    kept: list[OutageMitigation] = []
    for title, changes in (
        _iter_candidate_mitigations(evaluation, tight=tight) if gone or tight else ()
    ):
        try:
            design = paths.replace(evaluation.design, changes)
        except ValueError:
            continue  # the change does not fit this design
        if (
            found.rescheduling
            and found.rescheduling.cluster
            and "nodes.pools" in next(iter(changes))
        ):
            continue  # the simulation sizes the node groups
        graph = failure_graph(design, catalog)
        if not all(name in graph.parts for name in names):
            continue
        then = graph.works([names])
        keeps = tuple(answer for answer in gone if then[answer])
        more = "nodes.pools" in next(iter(changes)) and tight
        if keeps or more:
            before, after = evaluation.bill, evaluator(design).bill
            usd = after.total - before.total
            kept.append(
                OutageMitigation(title, changes, keeps, usd, after.unpriced == before.unpriced)
            )
    kept.sort(key=lambda each: (-len(each.keeps), not each.usd_known, each.usd))
    if found.rescheduling is not None:
        kept += _price_pending_fixes(found.rescheduling, evaluation, catalog, evaluator)
    return tuple(kept)


def _price_pending_fixes(
    found: Rescheduling, evaluation: Evaluation, catalog: Catalog, evaluator: Evaluator
) -> Iterator[OutageMitigation]:
    """Yield the fixes in the manifests, then the cheapest way to add the missing nodes."""

    def price(fix: PendingFix) -> OutageMitigation:
        before = evaluation.bill
        after = evaluator(paths.replace(evaluation.design, fix.changes)).bill
        usd, known = after.total - before.total, after.unpriced == before.unpriced
        return OutageMitigation(fix.title, fix.changes, (), usd, known, fix.workloads)

    if efs := find_efs_fix(found, evaluation.design):
        # Only the manifests can move a claim, so there is no design change to apply.
        with suppress(ValueError):  # the size exceeds what a design can hold
            yield replace(price(efs), changes={})
    for fix in iter_manifest_fixes(found):
        yield OutageMitigation(fix.title, {}, (), Decimal(0), fix.free, fix.workloads)
    priced = map(price, iter_node_fixes(found, evaluation.design, catalog))
    yield from sorted(priced, key=lambda each: (not each.usd_known, each.usd))[:1]


def _iter_candidate_mitigations(
    evaluation: Evaluation, *, tight: bool
) -> Iterator[tuple[str, dict[str, Any]]]:
    design = evaluation.design
    zones = deduplicate(design.placement.zones)
    if not design.control_plane.managed and len(zones) >= 3:
        three = {
            "control_plane.count": 3,
            "control_plane.zones": list(zones[:3]),
            "etcd.members": 3,
        }
        yield "three control plane nodes in three AZs", three
    unshare = {"network.nat.gateway_id": None} if design.network.nat.gateway_id else {}
    yield "a NAT gateway in each AZ", {"network.nat.mode": "per-zone", **unshare}
    for row in evaluation.plan.facts.get("sizes_to_lose_a_zone") or ():
        yield _build_scale_up_mitigation(design, row["pool"], row["size"])
    sized = {row["pool"] for row in evaluation.plan.facts.get("sizes_to_lose_a_zone") or ()}
    for pool in design.nodes.pools:
        one_per_az = len(pool_zones(pool, design))
        if not (tight or pool.taints or pool.name in sized) and 0 < pool.min < one_per_az:
            yield _build_scale_up_mitigation(design, pool.name, one_per_az)
    if tight and design.nodes.pools:
        pool = design.nodes.pools[0]
        yield _build_scale_up_mitigation(design, pool.name, pool.min + len(zones))
    if design.network.dns.replicas < 2:
        yield "a second CoreDNS replica", {"network.dns.replicas": 2}
    for application in design.workload.applications:
        if application.critical and (application.replicas < 2 or not application.zone_spread):
            where = f"workload.applications[{application.name}]"
            replicas = max(2, application.replicas)
            yield (
                f"{replicas} replicas of {application.name}, spread across AZs",
                {f"{where}.replicas": replicas, f"{where}.zone_spread": True},
            )


def _build_scale_up_mitigation(design: Design, name: str, size: int) -> tuple[str, dict[str, Any]]:
    pool = next(pool for pool in design.nodes.pools if pool.name == name)
    where = f"nodes.pools[{name}]"
    more = size - pool.min
    return f"{more} more node{'' if more == 1 else 's'} in {name}", {
        f"{where}.min": size,
        f"{where}.desired": max(size, pool.desired),
        f"{where}.max": max(size, pool.max),
    }
