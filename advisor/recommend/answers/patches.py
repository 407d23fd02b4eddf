"""Sets one answer, with the changes that depend on it and the settings that it starts with."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from advisor import decisions
from advisor.addons.cluster import lacks_internet_egress
from advisor.decisions.decision import Value
from advisor.decisions.recommended_settings import build_recommended_settings
from advisor.model.changes import apply_changes
from advisor.model.design import Design
from advisor.plan.network.endpoints import add_required_endpoints, list_required_endpoints
from advisor.recommend.answers.added_zones import equip_added_zones
from advisor.recommend.answers.needed_resources import build_existing_vpc_settings


def build_patch(design: Design, path: str, value: Value) -> dict[str, Value]:
    """Return the changes that set a field on the design's own tool and control plane."""
    decision = decisions.find_decision_by_path(path)
    if decision is None:
        return {path: value}
    return decisions.build_answer_patch(decision, value, design)


def apply_patch(design: Design, patch: Mapping[str, Value], *, keep: Collection[str]) -> Design:
    """Apply ``patch`` and the recommended settings of what it adds, except to ``keep``."""
    return complete_settings(design, apply_changes(design, patch), keep)


def complete_settings(before: Design, after: Design, keep: Collection[str]) -> Design:
    """Give whatever ``after`` adds its recommended settings and its VPC endpoints."""
    after = equip_added_zones(before, after)
    settings = build_recommended_settings(before, after)
    settings |= build_existing_vpc_settings(before, after)
    if settings := {path: value for path, value in settings.items() if path not in keep}:
        after = apply_changes(after, settings)
    # An endpoint that was already missing stays missing, and a rule reports it.
    missing = list_required_endpoints(before) if lacks_internet_egress(before) else ()
    return add_required_endpoints(after, apart_from=missing)
