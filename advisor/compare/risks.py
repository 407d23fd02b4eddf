"""Finds what one design risks that another does not."""

from __future__ import annotations

from decimal import Decimal
from typing import NamedTuple

from advisor.cost.charges import Category
from advisor.cost.rates import COMMITMENT_YEARS
from advisor.cost_causes.causes import Change
from advisor.cost_causes.instance_causes import PricedInstances
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.plan.provisioning import takes_etcd_backups
from advisor.plan.traffic.replication import backup_regions
from advisor.recommend.ranking.capabilities import describe_removed_capabilities
from advisor.rules import Severity
from advisor.rules.rule import PLACEHOLDER_RULES
from advisor.scenarios import Outcome, ScenarioChange, ScenarioResult


class Risks(NamedTuple):
    """What a design accepts that its rival does not."""

    worse: tuple[ScenarioResult, ...]
    """Its results in the failure scenarios in which it does worse."""
    undecided: tuple[ScenarioResult, ...]
    """Its results in those in which it may, because the outcome of one design is unknown."""
    unknown: tuple[ScenarioResult, ...]
    """Its results in those whose outcome is unknown in both designs."""
    has_more_spot: bool
    commitment_years: int | None
    """Its longest Savings Plan or reservation, if it commits more money than the rival."""
    lost_backups: tuple[str, ...]
    """What only the rival backs up."""
    lacks_backup_copies: bool
    """Whether only the rival copies its backups to another Region."""
    lost_capabilities: tuple[str, ...]
    """Clauses that say what it lacks, or what it exposes to the internet."""
    problems: tuple[str, ...]
    """The rules that report an error or a warning only for this design."""
    own_components: tuple[str, ...]
    """The self-managed components that only it has, if it has more of them."""


def find_risks(design: Evaluation, rival: Evaluation) -> Risks:
    """Return the risks of choosing ``design`` instead of ``rival``."""
    changes = list(map(ScenarioChange, rival.scenarios, design.scenarios))
    open_changes = [change for change in changes if _may_be_worse(change) and not _is_worse(change)]
    return Risks(
        worse=tuple(change.after for change in changes if _is_worse(change)),
        undecided=tuple(change.after for change in open_changes if change.differs),
        unknown=tuple(change.after for change in open_changes if not change.differs),
        has_more_spot=_get_spot_percent(design) > _get_spot_percent(rival),
        commitment_years=_find_larger_commitment(design, rival),
        lost_backups=_list_lost_backups(design.design, rival.design),
        lacks_backup_copies=_lacks_backup_copies(design.design, rival.design),
        lost_capabilities=describe_removed_capabilities(rival.design, design.design),
        problems=tuple(sorted(_list_problems(design) - {f.rule for f in rival.findings.fired})),
        own_components=_list_own_components(design, rival),
    )


def list_own_outages(design: Evaluation, rival: Evaluation) -> tuple[ScenarioResult, ...]:
    """Return the results in which ``design`` is down, and ``rival`` is known not to be."""
    return tuple(
        own
        for own, other in zip(design.scenarios, rival.scenarios, strict=True)
        if own.outcome is Outcome.DOWN and other.outcome not in (Outcome.DOWN, Outcome.UNKNOWN)
    )


def _list_own_components(design: Evaluation, rival: Evaluation) -> tuple[str, ...]:
    if len(design.own_work) <= len(rival.own_work):
        return ()
    shared = {component.name for component in rival.own_work}
    return tuple(each.label for each in design.own_work if each.name not in shared)


def _list_outcomes(change: ScenarioChange) -> list[Change[Outcome]]:
    before, after = change.deciding
    return [
        Change(before.workloads.outcome, after.workloads.outcome),
        Change(before.protectable.outcome, after.protectable.outcome),
        Change(before.api.outcome, after.api.outcome),
    ]


def _is_worse(change: ScenarioChange) -> bool:
    if not change.differs:
        return change.worse  # it serves less of the load
    return any(
        each.after.rank > each.before.rank and Outcome.UNKNOWN not in (each.before, each.after)
        for each in _list_outcomes(change)
    )


def _may_be_worse(change: ScenarioChange) -> bool:
    return any(
        Outcome.UNKNOWN in (each.before, each.after)
        and each.before is not Outcome.DOWN
        and each.after is not Outcome.UNAFFECTED
        for each in _list_outcomes(change)
    )


def _find_larger_commitment(design: Evaluation, rival: Evaluation) -> int | None:
    if _sum_committed_usd(design) <= _sum_committed_usd(rival):
        return None
    return max(COMMITMENT_YEARS[purchase] for purchase in design.bill.commitments)


def _sum_committed_usd(evaluation: Evaluation) -> Decimal:
    """Return what the commitments cost over their whole terms."""
    usd = Decimal(0)
    for line in evaluation.bill.lines:
        if line.commitment and line.amount:
            usd += line.amount * 12 * COMMITMENT_YEARS[line.commitment]
    return usd


def _list_lost_backups(design: Design, rival: Design) -> tuple[str, ...]:
    """No failure scenario deletes data, so none of them shows that a backup is missing."""
    lost = []
    # A backup tool covers the volumes too.
    may_have_tool = design.platform.backup_tool or is_stand_in(design, "platform.backup_tool")
    needs_snapshots = bool(design.workload.stateful_gib) and not may_have_tool
    if needs_snapshots and _has_only_rival_enabled("storage.snapshots", design, rival):
        lost.append("volumes")
    if _has_only_rival_enabled("platform.backup_tool", design, rival):
        lost.append("Kubernetes objects")
    lacks_etcd_backups = not (design.control_plane.managed or takes_etcd_backups(design))
    is_known = not is_stand_in(design, "etcd.backup.enabled")
    if lacks_etcd_backups and is_known and takes_etcd_backups(rival):
        lost.append("etcd")
    return tuple(lost)


def _has_only_rival_enabled(path: str, design: Design, rival: Design) -> bool:
    if is_stand_in(design, path) or is_stand_in(rival, path):
        return False
    return bool(paths.get_plain(rival, path)) and not paths.get_plain(design, path)


def _lacks_backup_copies(design: Design, rival: Design) -> bool:
    if is_stand_in(design, "regions.mode"):
        return False
    return bool(backup_regions(rival)) and not backup_regions(design)


def _get_spot_percent(evaluation: Evaluation) -> int:
    lines = [line for line in evaluation.bill.lines if line.category is Category.NODES]
    return PricedInstances(evaluation, lines).purchase_mix.spot_percent


def _list_problems(evaluation: Evaluation) -> set[str]:
    fired = evaluation.findings.fired
    return {f.rule for f in fired if f.severity is not Severity.ADVICE} - set(PLACEHOLDER_RULES)
