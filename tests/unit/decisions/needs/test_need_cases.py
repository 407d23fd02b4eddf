"""What follows from the declaration of a need."""

from __future__ import annotations

from dataclasses import replace
from enum import StrEnum

import pytest

from advisor import decisions, presets
from advisor.decisions.decision import Input, Option
from advisor.decisions.needs import declarations as declared
from advisor.decisions.needs.need import Need, Parts, Question
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.needs.need_form import AnyOf, Number, OneOf, Scenarios, Switch
from advisor.plan import needs as planned_needs
from advisor.recommend.answers.given import Given
from tests.unit.recommend.sessions import get_context


class Color(StrEnum):
    RED = "red"
    BLUE = "blue"


def declare(kind, **more):
    return Need("my_need", "--my-need", kind, "Help.", **more)


COUNT = Number(1, 8, "GPUs", whole=True)
SIZE = Number(0, 10, "GiB")
PAIR = Parts((declare(COUNT), declare(SIZE)), "1,2")
QUESTION = Question("mine", "My need", "Why.")
LOGS = {"network.flow_logs": True, "observability.log_retention_days": 365}


@pytest.mark.parametrize(
    ("kind", "value", "parsed"),
    [
        (COUNT, 1, 1),
        (COUNT, 8.0, 8),
        (SIZE, 0.5, 0.5),
        (Switch(), 1, True),
        (OneOf(Color), "red", Color.RED),
        (AnyOf(Color), ["blue", "red, blue"], (Color.RED, Color.BLUE)),
        (AnyOf(Color), "blue", (Color.BLUE,)),
        (AnyOf(Color), [], ()),
        (Scenarios(), "spot, zone", ("spot", "zone")),
        (PAIR, [2, 0], (2, 0)),
    ],
)
def test_a_value_gets_its_one_form(kind, value, parsed):
    assert repr(declare(kind).parse(value)) == repr(parsed)


@pytest.mark.parametrize(
    ("kind", "value", "message"),
    [
        (COUNT, 0, "Invalid my_need 0: expected 1 to 8."),
        (COUNT, 9, "Invalid my_need 9: expected 1 to 8."),
        (COUNT, "two", "Invalid my_need two: expected 1 to 8."),
        (COUNT, float("nan"), "Invalid my_need nan: expected 1 to 8."),
        (COUNT, 1.5, "Invalid my_need 1.5: expected a whole number."),
        (OneOf(Color), "green", 'Invalid my_need "green": expected red, blue.'),
        (AnyOf(Color), ["red,green"], 'Invalid my_need "green": expected red, blue.'),
        (PAIR, (2, None), "Enter both the GPUs and the GiB of the my need, or neither."),
        (PAIR, (2,), "Enter both the GPUs and the GiB of the my need, or neither."),
        (PAIR, 2, "Enter both the GPUs and the GiB of the my need, or neither."),
        (PAIR, (2, 11), "Invalid my_need 11: expected 0 to 10."),
    ],
)
def test_an_invalid_value_is_explained(kind, value, message):
    with pytest.raises(AdvisorError) as raised:
        declare(kind).parse(value)
    assert raised.value.message == message


@pytest.mark.parametrize(
    ("value", "settings"),
    [("red", {"a": 1}), (["red", "blue"], {"a": 1, "b": 2}), ([], {}), ({"red": 1}, {})],
)
def test_a_combination_implies_the_settings_of_each_value(value, settings):
    need = declare(AnyOf(Color), implies={"red": {"a": 1}, "blue": {"b": 2}})
    assert need.list_implied_settings(value) == settings


@pytest.mark.parametrize(
    ("more", "options", "sets_up"),
    [
        ({}, (Option(True, "Yes"),), False),
        ({}, (Option(True, "Yes", also=LOGS),), True),
        ({"implies": {True: LOGS}}, (), True),
        ({"settings": lambda *_: LOGS}, (), True),
        ({"implies": {True: LOGS}, "is_read_by_stages": True}, (), False),
    ],
)
def test_a_design_starts_from_the_settings_of_a_need_that_has_some(more, options, sets_up):
    need = declare(Switch(), path="goals.allow_graviton", **more)
    question = need.build_decision(QUESTION._replace(options=options))
    assert question.sets_up is sets_up
    patch = decisions.build_answer_patch(question, True, Design(name="blank"))
    assert ("network.flow_logs" in patch) is bool(sets_up or more)


@pytest.mark.parametrize(
    ("kind", "default", "expected"),
    [
        (COUNT, None, (Input.NUMBER, "GPUs", True)),
        (AnyOf(Color), (), (Input.MANY, "", False)),
        (OneOf(Color), Color.RED, (Input.CHOICE, "", False)),
    ],
)
def test_the_question_follows_the_kind(kind, default, expected):
    question = declare(kind, default=default).build_decision(QUESTION)
    assert (question.input, question.unit, question.optional) == expected


STATED = {"goals.allow_graviton": True}


@pytest.mark.parametrize(
    ("changes", "results"),
    [
        pytest.param({}, [], id="not stated"),
        pytest.param(STATED | LOGS, [(True, "")], id="met"),
        pytest.param(
            STATED | LOGS | {"observability.log_retention_days": 7},
            [(False, "observability.log_retention_days is 7 days")],
            id="missed",
        ),
        pytest.param(
            STATED
            | LOGS
            | {"network.flow_logs": False, "origin.assumed": {"network.flow_logs": None}},
            [(None, "")],
            id="a setting is unknown",
        ),
        pytest.param(
            STATED | {"origin.assumed": dict.fromkeys(STATED)}, [], id="the need is unknown"
        ),
    ],
)
def test_a_need_is_met_by_the_settings_that_it_implies(monkeypatch, changes, results):
    need = declare(Switch(), default=False, path="goals.allow_graviton", implies={True: LOGS})
    monkeypatch.setattr(planned_needs, "TESTED_NEEDS", (replace(need, question=QUESTION),))
    assumed = {"origin.assumed": changes.get("origin.assumed", {})}
    design = paths.replace(paths.replace(Design(name="blank"), changes), assumed)
    found = planned_needs.list_needs(design, get_context().catalog)
    assert list(found) == [("mine", "My need", *result) for result in results]


@pytest.mark.parametrize(
    ("answers", "held"),
    [
        ({}, {}),
        ({"goals.allow_graviton": False}, {}),
        (STATED, LOGS),
        (STATED | {"network.flow_logs": False}, LOGS),
    ],
)
def test_a_derivation_holds_implied_settings_unless_an_answer_differs(monkeypatch, answers, held):
    need = declare(Switch(), path="goals.allow_graviton", implies={True: LOGS})
    monkeypatch.setattr(declared, "NEEDS", (need,))
    given = Given(Design(name="blank"), frozenset(answers), answers).hold_implied_settings()
    assert (given.values, given.fields) == (held | answers, set(answers))


PRIVATE_API = {"goals.network_access": "private-api", "control_plane.endpoint.public": False}
NO_SPOT = {"goals.allow_spot": False, "goals.needs_control_plane_access": False}


@pytest.mark.parametrize(
    ("preset", "changes", "expected"),
    [
        ("eks-standard", PRIVATE_API, ("Private API", True, "")),
        (
            "eks-standard",
            PRIVATE_API | {"goals.network_access": "private"},
            ("Private network", False, "the ingress load balancer faces the internet"),
        ),
        ("eks-standard", {"goals.needs_control_plane_access": True}, (False, "EKS offers neither")),
        ("ha-kops", {"goals.needs_control_plane_access": True}, (True, "")),
        ("eks-standard", NO_SPOT | {"control_plane.spot": True}, (True, "")),
        (
            "eks-standard",
            NO_SPOT | {"nodes.pools[workers].spot_percent": 50},
            (False, 'node group "workers" uses Spot Instances'),
        ),
        (
            "ha-kops",
            NO_SPOT | {"control_plane.spot": True},
            (False, "the control plane uses Spot Instances"),
        ),
        ("eks-standard", {"goals.largest_pod_gib": 16}, (True, "")),
        (
            "eks-standard",
            {"goals.largest_pod_gib": 64},
            (False, "no node has 0 vCPUs and 64 GiB for one pod"),
        ),
        (
            "eks-standard",
            {"goals.largest_pod_vcpus": 64},
            (False, "no node has 64 vCPUs and 0 GiB for one pod"),
        ),
    ],
)
def test_a_need_with_its_own_test(preset, changes, expected):
    design = paths.replace(presets.load(preset), changes)
    (result,) = planned_needs.list_needs(design, get_context().catalog)
    assert result[-len(expected) :] == expected


def test_other_goals_replace_those_of_the_design():
    design = presets.load("eks-standard")
    goals = design.goals.model_copy(update={"largest_pod_gib": 64})
    (result,) = planned_needs.list_needs(design, get_context().catalog, goals)
    assert (result.id, result.met) == ("largest-pod", False)
