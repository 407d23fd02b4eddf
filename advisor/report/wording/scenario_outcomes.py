"""Say in sentences what failures do to a design's workloads and to its Kubernetes API."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final, NamedTuple

from advisor.model.text import printable
from advisor.scenarios import Impact, Outcome, Scenario, ScenarioChange, ScenarioResult
from advisor.text import format_count, join_words, lower_first_word

_WORKLOADS: Final = "workloads"
_API: Final = "Kubernetes API"
_MAX_NAMED: Final = 3
_MAX_CAUSE_LENGTH: Final = 200
_STATES: Final = {
    Outcome.DOWN: ("is down", "are down"),
    Outcome.DEGRADED: ("is degraded", "are degraded"),
    Outcome.UNAFFECTED: ("keeps working", "keep working"),
}
"""For the API alone, and for the workloads."""


class _Effect(NamedTuple):
    """What a failure does in one design, where it does something else in another."""

    statement: str
    """A clause without its owner, such as "workloads are down"."""
    cause: str


def list_outcomes(results: Iterable[ScenarioResult]) -> list[str]:
    """Say when the workloads, and then the API, are down, degraded or not known to work."""
    results, sentences = tuple(results), []
    for target in (_WORKLOADS, _API):
        for outcome in (Outcome.DOWN, Outcome.DEGRADED, Outcome.UNKNOWN):
            scenarios = [r.scenario for r in results if _get_impact(r, target).outcome is outcome]
            if scenarios and outcome is Outcome.UNKNOWN:
                sentences.append(f"The effect on the {target} is unknown {name_times(scenarios)}.")
            elif scenarios:
                sentences.append(f"The {_state([target], outcome)} {name_times(scenarios)}.")
    return sentences or ["No failure scenario affects the workloads or the Kubernetes API."]


def explain_changes(changes: Iterable[ScenarioChange], owner: str) -> list[str]:
    """Return a sentence for each kind of effect, such as "Its workloads are down when ..."."""
    groups: dict[str, list[Scenario]] = {}
    for change in changes:
        groups.setdefault(_find_effect(change).statement, []).append(change.scenario)
    return [f"{owner} {statement} {name_times(each)}." for statement, each in groups.items()]


def explain_change_with_cause(change: ScenarioChange, owner: str) -> str:
    """Return the effect of one failure, and its cause."""
    when = name_times([change.scenario])
    old, new = change.before.protectable.served, change.after.protectable.served
    if not change.differs and old is not None and new is not None:
        # Both designs are degraded, usually for the same cause, so it explains no difference.
        return f"{owner} {_WORKLOADS} serve {new:.0%} of the peak load instead of {old:.0%} {when}."
    statement, cause = _find_effect(change)
    return f"{owner} {statement} {when}, because {printable(cause, _MAX_CAUSE_LENGTH)}."


def name_times(scenarios: Sequence[Scenario]) -> str:
    """Return "when an AZ is down or a NAT gateway fails", and count those that are too many."""
    events = [lower_first_word(scenario.title) for scenario in scenarios]
    if len(events) > _MAX_NAMED:
        others = format_count(len(events) - 2, "other scenario")
        return f"when {events[0]}, when {events[1]}, and in {others}"
    return f"when {join_words(events, 'or')}"


def _find_effect(change: ScenarioChange) -> _Effect:
    """Name only what changes in the direction of the whole, and of that the worst."""
    before, after = change.before, change.after
    pairs = (
        (_WORKLOADS, before.workloads, after.workloads),
        (_API, before.api, after.api),
        (f"other {_WORKLOADS}", before.protectable, after.protectable),
    )
    changed = [
        (target, new)
        for target, old, new in pairs
        if old.outcome is not new.outcome
        and Outcome.UNKNOWN not in (old.outcome, new.outcome)
        and (new.outcome.rank > old.outcome.rank) is change.worse
    ]
    if not changed and after.protectable.outcome is Outcome.UNAFFECTED:
        spare = "less" if change.worse else "more"
        return _Effect(f"{_WORKLOADS} have {spare} spare capacity", after.avoidable.cause)
    if not changed:
        share = "less" if change.worse else "more"
        return _Effect(f"{_WORKLOADS} serve {share} of their load", after.protectable.cause)
    if changed[0][0] == _WORKLOADS:  # they include the other workloads
        changed = [each for each in changed if each[0] in (_WORKLOADS, _API)]
    worst = max((impact for _, impact in changed), key=lambda impact: impact.outcome.rank)
    targets = [target for target, impact in changed if impact.outcome is worst.outcome]
    statement = _state(targets, worst.outcome)
    if worst.outcome is Outcome.DEGRADED and not change.worse:
        statement += ", but not down,"
    return _Effect(statement, worst.cause)


def _state(targets: Sequence[str], outcome: Outcome) -> str:
    return f"{' and '.join(targets)} {_STATES[outcome][list(targets) != [_API]]}"


def _get_impact(result: ScenarioResult, target: str) -> Impact:
    return result.api if target == _API else result.workloads
