"""Answers "what happens when this fails?" for every command, the diagram and the wizard.

``assess_failure`` gives the verdict on any set of failed components. A scenario names the failures
to try, and its result is the worst of them. See docs/methods/scenarios.md.
"""

from advisor.model.vocabulary import ScenarioId
from advisor.scenarios.changes import ScenarioChange, list_differences, list_regressions
from advisor.scenarios.definitions import (
    Observation,
    Scenario,
    get_scenario,
    list_required_scenarios,
    load_scenarios,
)
from advisor.scenarios.outcomes import Impact, Outcome
from advisor.scenarios.results import ScenarioResult, ScenarioResults, evaluate_scenarios
from advisor.scenarios.unprotected import UnprotectedWorkload

__all__ = [
    "Impact",
    "Observation",
    "Outcome",
    "Scenario",
    "ScenarioChange",
    "ScenarioId",
    "ScenarioResult",
    "ScenarioResults",
    "UnprotectedWorkload",
    "evaluate_scenarios",
    "get_scenario",
    "list_differences",
    "list_regressions",
    "list_required_scenarios",
    "load_scenarios",
]
