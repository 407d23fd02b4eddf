"""Chooses the metrics and logging backends, if the team has none."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.decisions.needs.monitoring import (
    Backend,
    choose_logging_backend,
    choose_metrics_backend,
)
from advisor.model.design import Design
from advisor.model.queries.team_addons import TEAM
from advisor.recommend.stages.choice import Choice, keep


def choose_metrics(design: Design) -> Iterator[Choice]:
    """Choose the metrics backend for the platform and size."""
    return _choose(design, design.observability.metrics, choose_metrics_backend(design))


def choose_logging(design: Design) -> Iterator[Choice]:
    """Choose the logging backend."""
    return _choose(design, design.observability.logging, choose_logging_backend(design))


def _choose(design: Design, current: str, backend: Backend) -> Iterator[Choice]:
    if design.goals.needs_monitoring:
        yield Choice(backend.value, backend.reason, rival=backend.rival)
    elif current == TEAM:
        reason = 'Your team has it already. If not, change "Monitoring and logs".'
        yield keep(TEAM, reason, rival=backend.value)
