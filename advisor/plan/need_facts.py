"""Tells the rules which of its stated needs a design misses."""

from __future__ import annotations

from typing import Any, Final

from advisor.catalog import Catalog
from advisor.model.design import Design, Goals

_GOALS_OF_SCENARIOS: Final = frozenset(
    {"environment", "availability_percent", "survive_zone_loss", "capacity_after_zone_loss"}
)
"""Imports and settings give these, and no need tests them."""


def build_need_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the missed needs for the rules, or nothing if an unknown result may hide one."""
    if not may_state_need(design):
        return {"missed_needs": []}
    # The declarations load every question, which a check of someone's files rarely needs.
    from advisor.plan.needs import list_needs

    needs = list_needs(design, catalog)
    missed = [{"title": need.title, "cause": need.cause} for need in needs if need.met is False]
    return {"missed_needs": missed} if missed or all(need.met for need in needs) else {}


def may_state_need(design: Design) -> bool:
    """Return False if every field that a tested need reads has its default."""
    if design.workload.longest_run_hours is not None:
        return True
    return any(
        getattr(design.goals, name) != field.default
        for name, field in Goals.model_fields.items()
        if name not in _GOALS_OF_SCENARIOS
    )
