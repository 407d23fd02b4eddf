"""Decides whether compared designs serve the same workload and goals."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from advisor.decisions.lookup.typed_values import format_answer
from advisor.decisions.wording.field_titles import name_setting
from advisor.decisions.wording.labels import label_value
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.design import Design, Workload, is_imported
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.imported.unknown_inputs import WORKLOAD_SIZE_FIELDS, is_workload_size_unknown
from advisor.model.vocabulary import Scheme
from advisor.plan.capacity.required_sizes import is_workload_assumed
from advisor.scenarios import ScenarioResults
from advisor.scenarios.definitions import list_required_scenarios, load_scenarios

_COMPLIANCE: Final = "goals.compliance"
_SCENARIO_GOALS: Final = ("goals.survive_zone_loss", "goals.required_scenarios")
_GOALS: Final = {
    "goals.environment": "environments",
    **dict.fromkeys(_SCENARIO_GOALS, "required scenarios"),
    "goals.availability_percent": "availability targets",
    "goals.monthly_budget_usd": "budgets",
    "goals.rpo_minutes": "recovery point objectives",
    "goals.rto_minutes": "recovery time objectives",
    "goals.network_access": "needs for network access",
    _COMPLIANCE: "regulated baselines",
}
"""The goals that designs must share. The verdict names the others as reasons for a rival."""
_WORKLOAD_FIELDS: Final = tuple(
    dict.fromkeys([*WORKLOAD_SIZE_FIELDS, *(f"workload.{name}" for name in Workload.model_fields)])
)
_RECORD_LISTS: Final = ("workload.applications", "workload.shapes")


def share_goals(evaluations: Sequence[Evaluation]) -> list[Evaluation]:
    """Give each import the goals that it leaves unset, from the first design that sets them.

    The findings stay as they are. Only rules test a regulated baseline, so that is never shared.
    """
    stated = {
        path: paths.get_plain(each.design, path)
        for each in reversed(evaluations)
        for path in _GOALS
        if path != _COMPLIANCE and not is_stand_in(each.design, path)
    }
    return [_fill_goals(each, stated) for each in evaluations]


def _fill_goals(evaluation: Evaluation, stated: Mapping[str, object]) -> Evaluation:
    unset = {path: value for path, value in stated.items() if is_stand_in(evaluation.design, path)}
    if not unset:
        return evaluation
    design, old = paths.replace(evaluation.design, unset), evaluation.scenarios
    results = ScenarioResults(design, old.catalog, old.parameters)
    return replace(evaluation, design=design, scenarios=results)


def explain_different_needs(designs: Sequence[Design], names: Sequence[str]) -> str:
    """Say what makes the designs answers to different questions; empty if nothing does."""
    path = next((path for path in _WORKLOAD_FIELDS if _differs(designs, path)), None)
    for test, subject in ((is_workload_size_unknown, "size"), (is_workload_assumed, "workload")):
        for design, name in zip(designs, names, strict=True):
            if path and test(design):
                return f"The {subject} of {name} is unknown"
    for goal, title in _GOALS.items():
        values = dict.fromkeys(_format_goal(design, goal) for design in designs)
        if len(values) > 1:
            return f"The designs have different {title} ({' vs '.join(values)})"
    if path is None:
        return ""
    if path in _RECORD_LISTS:
        return "The designs run different applications"
    values = dict.fromkeys(label_value(path, paths.get_plain(each, path)) for each in designs)
    return f"The designs have different workloads ({name_setting(path)}: {' vs '.join(values)})"


def has_assumed_load(design: Design, other: Design) -> bool:
    """Return whether ``design`` only assumes an amount, such as its traffic, that differs."""
    return any(
        _is_unset(design, path) and paths.get(design, path) != paths.get(other, path)
        for path in _WORKLOAD_FIELDS
        if type(paths.get(design, path)) in (int, float)
    )


def _is_unset(design: Design, path: str) -> bool:
    """Loading manifests into an import sets its peak factor to 1, which is no stated need."""
    if path == "workload.peak_factor" and is_imported(design) and design.workload.shapes:
        return design.workload.peak_factor == 1
    return is_stand_in(design, path)


def _differs(designs: Sequence[Design], path: str) -> bool:
    """If the size of an import's workload is known, what it leaves unset matches any value."""
    known = [each for each in designs if is_workload_assumed(each) or not _is_unset(each, path)]
    if all(paths.get(each, path) == paths.get(known[0], path) for each in known):
        return False
    return any(_fill_default(each, path) != _fill_default(known[0], path) for each in known)


def _fill_default(design: Design, path: str) -> object:
    value = paths.get_plain(design, path)
    match path:
        case "workload.clients":
            is_internal = design.load_balancing.scheme is Scheme.INTERNAL
            return value or ("internal" if is_internal else "internet")
        case "workload.protocols":
            return set(value or ["http"])
        case "workload.runs":
            return set(value or ["services"])
        case "workload.applications":  # their node groups are part of the answer, not of the need
            return [each | {"runs_on": None} for each in value]
    return value


def _format_goal(design: Design, path: str) -> str:
    if path in _SCENARIO_GOALS:
        required = list_required_scenarios(design)
        return ", ".join(load_scenarios()[each].short_title for each in required) or "none"
    value = paths.get_plain(design, path)
    if value in (None, []):
        return "not set"
    return label_value(path, sorted(value)) if path == _COMPLIANCE else format_answer(value)
