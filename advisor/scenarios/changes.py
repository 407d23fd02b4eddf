"""Compares the scenario results of two designs."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final, NamedTuple

from advisor.scenarios.definitions import Scenario
from advisor.scenarios.outcomes import Outcome
from advisor.scenarios.results import ScenarioResult

_NOTICEABLE_SHARE: Final = 0.01


class ScenarioChange(NamedTuple):
    """The results of one scenario in two designs."""

    before: ScenarioResult
    after: ScenarioResult

    @property
    def scenario(self) -> Scenario:
        """The scenario that is compared."""
        return self.before.scenario

    @property
    def differs(self) -> bool:
        """Whether the outcome or its verdict changes for the workloads or the API."""
        return any(self._steps)

    @property
    def worse(self) -> bool:
        """Whether an outcome gets worse, or less of the peak is served with the same outcomes."""
        return max(self._steps) > 0 or (not self.differs and self._served_change < 0)

    @property
    def better(self) -> bool:
        """Whether an outcome or the served share improves, and nothing gets worse."""
        return not self.worse and (self.differs or self._served_change > 0)

    @property
    def is_api_only(self) -> bool:
        """Whether the outcome changes for the API, and stays for the workloads."""
        *workloads, api = self._steps
        return bool(api) and not any(workloads)

    @property
    def cause(self) -> str:
        """The cause of the new outcome, for the part that changes."""
        return self.after.api.cause if self.is_api_only else self.after.cause

    @property
    def for_goal(self) -> ScenarioChange:
        """The change as it counts for each design's capacity level."""
        return ScenarioChange(self.before.for_goal, self.after.for_goal)

    @property
    def deciding(self) -> ScenarioChange:
        """This change or, if the outcomes and the levels are equal, ``for_goal``.

        A wait for new nodes and a lasting shortage are both "degraded", but are not as good.
        """
        is_one_level = self.before.capacity_level is self.after.capacity_level
        return self.for_goal if is_one_level and not any(self._outcome_steps) else self

    @property
    def _steps(self) -> tuple[int, ...]:
        return self.deciding._outcome_steps

    @property
    def _outcome_steps(self) -> tuple[int, ...]:
        before, after = self.before, self.after
        return (
            after.workloads.outcome.rank - before.workloads.outcome.rank,
            after.protectable.outcome.rank - before.protectable.outcome.rank,
            after.api.outcome.rank - before.api.outcome.rank,
        )

    @property
    def _served_change(self) -> float:
        before, after = (result.protectable for result in self.deciding)
        if before.outcome is not Outcome.DEGRADED or before.served is None or after.served is None:
            return 0.0
        change = after.served - before.served
        return change if abs(change) >= _NOTICEABLE_SHARE else 0.0


def list_differences(
    before: Iterable[ScenarioResult], after: Iterable[ScenarioResult]
) -> tuple[ScenarioChange, ...]:
    """Return the scenarios in which an outcome changes."""
    return tuple(change for change in map(ScenarioChange, before, after) if change.differs)


def list_regressions(
    before: Iterable[ScenarioResult], after: Iterable[ScenarioResult]
) -> tuple[ScenarioChange, ...]:
    """Return the scenarios that get worse for the goal. A safe change has none."""
    return tuple(change for change in map(ScenarioChange, before, after) if change.for_goal.worse)


def list_unconfirmed_fixes(
    before: Iterable[ScenarioResult], after: Iterable[ScenarioResult]
) -> tuple[ScenarioResult, ...]:
    """Return the new results of the outages that a change turns into an unknown outcome."""
    return tuple(
        new
        for old, new in zip(before, after, strict=True)
        if old.outcome is Outcome.DOWN and new.outcome is Outcome.UNKNOWN
    )
