"""A sentence about a failure says what happens, to what, and when."""

from advisor.report.wording.scenario_outcomes import explain_changes, list_outcomes, name_times
from advisor.scenarios import ScenarioChange, ScenarioId
from tests.support.tables import named_cases
from tests.unit.recommend.records import sketch


@named_cases(
    "before, after, effect",
    {
        "both": (
            ("unaffected", "unaffected"),
            ("down", "down"),
            "workloads and Kubernetes API are down",
        ),
        "the worse": (("unaffected", "unaffected"), ("degraded", "down"), "Kubernetes API is down"),
        "only what changes": (
            ("down", "unaffected"),
            ("down", "degraded"),
            "Kubernetes API is degraded",
        ),
        "only the loss": (
            ("down", "unaffected"),
            ("degraded", "degraded"),
            "Kubernetes API is degraded",
        ),
        "not what is unknown": (
            ("unknown", "unaffected"),
            ("down", "down"),
            "Kubernetes API is down",
        ),
        "a gain": (("down", "degraded"), ("down", "unaffected"), "Kubernetes API keeps working"),
        "a partial gain": (
            ("down", "down"),
            ("degraded", "down"),
            "workloads are degraded, but not down,",
        ),
    },
)
def test_the_effect_that_differs(before, after, effect):
    results = (sketch(zone=each).scenarios[ScenarioId.ZONE] for each in (before, after))
    assert explain_changes([ScenarioChange(*results)], "Its") == [
        f"Its {effect} when an AZ is down."
    ]


def test_a_summary_keeps_the_workloads_and_the_api_apart():
    assert list_outcomes(sketch(zone=("unknown", "degraded"), node="down").scenarios) == [
        "The workloads are down when a worker node fails.",
        "The effect on the workloads is unknown when an AZ is down.",
        "The Kubernetes API is degraded when an AZ is down.",
    ]
    assert list_outcomes(sketch().scenarios)[0].startswith("No failure scenario affects")


def test_more_than_three_scenarios_are_counted():
    zone = sketch().scenarios[ScenarioId.ZONE].scenario
    assert name_times([zone] * 3) == "when an AZ is down, an AZ is down or an AZ is down"
    assert name_times([zone] * 4).endswith("when an AZ is down, and in 2 other scenarios")
