"""Suggests how much capacity should remain after an AZ outage.

The level is a goal, so cost cannot decide it: the lowest level would always win.
"""

from __future__ import annotations

from collections.abc import Sequence

from advisor.decisions import Decision
from advisor.model.queries.workload_kinds import has_only_jobs
from advisor.model.vocabulary import Environment, ZoneLossCapacity
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.recommend.concessions import NO_SPARE_NODES, list_allowed_concessions
from advisor.recommend.options.advice import Advice, Recommendation
from advisor.recommend.options.option_rows import OptionRow
from advisor.recommend.ranking.ordering import Candidate, Criterion
from advisor.recommend.ranking.reasons import describe_cost


def get_default_capacity_level(
    environment: Environment, hours_per_week: int, *, only_jobs: bool
) -> ZoneLossCapacity:
    """Return the level that a new design stores.

    Spare nodes would prevent a scale to zero, and cannot save a job whose AZ fails.
    """
    serves_all_week = hours_per_week == HOURS_PER_WEEK and not only_jobs
    keeps_spare = environment is Environment.PRODUCTION and serves_all_week
    return ZoneLossCapacity.NORMAL if keeps_spare else ZoneLossCapacity.WAIT


def advise_on_capacity_level(decision: Decision, rows: Sequence[OptionRow]) -> Advice:
    """Recommend the level of the design's environment, and price the next one."""
    possible = {row.option.value: row for row in rows if row.evaluation}
    design = rows[0].baseline.design
    hours = design.workload.hours_per_week
    only_jobs = has_only_jobs(design.workload.runs, design.workload.shapes)
    level = get_default_capacity_level(design.goals.environment, hours, only_jobs=only_jobs)
    conceded = [each.id for each in list_allowed_concessions(design)]
    is_fitted = design.goals.monthly_budget_usd == design.origin.fitted_usd
    is_conceded = is_fitted and NO_SPARE_NODES in conceded
    if level is ZoneLossCapacity.NORMAL and not is_conceded:
        rival = possible.get(ZoneLossCapacity.WAIT)
        reason = "EC2 launches can fail in an AZ outage, so production keeps spare nodes running"
        other = 'Choose "Peak load" if users must not notice an outage even at the busiest time.'
    elif design.goals.environment is Environment.PRODUCTION:
        level, rival = ZoneLossCapacity.WAIT, possible.get(ZoneLossCapacity.NORMAL)
        if is_conceded:
            reason = "Spare nodes would exceed your budget"
        elif only_jobs:
            reason = "Spare nodes do not save a job whose AZ fails, and only restart it sooner"
        else:
            reason = "Spare nodes would keep the cluster from scaling to zero"
        other = 'Choose "Normal load" if no pod may wait for new nodes in an AZ outage.'
    else:
        rival = possible.get(ZoneLossCapacity.NORMAL)
        reason = "Outside production, a few minutes of Pending pods do little harm"
        other = 'Choose "Normal load" to test how production would handle an AZ outage.'
    row = possible.get(level)
    if row is None or rival is None or row.evaluation is None or rival.evaluation is None:
        return Advice(decision, None, tuple(rows), None)
    cost = describe_cost(Candidate("", row.evaluation), Candidate("", rival.evaluation))
    recommendation = Recommendation(
        row.option.value,
        row.option.label,
        f'{reason}. "{rival.option.label}" would {cost}.',
        other,
        Criterion.PREFERENCE,
        source=decision.source,
        is_current=row.is_current,
        runner_up_value=rival.option.value,
    )
    return Advice(decision, None, tuple(rows), recommendation)
