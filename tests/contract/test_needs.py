"""Every front end takes the declared needs, within their bounds, and hands on the same values."""

from __future__ import annotations

import asyncio
import inspect
import random
from pathlib import Path

import click
import pytest
from textual.app import App

from advisor import api, decisions
from advisor.actions import new_design
from advisor.actions import propose as propose_action
from advisor.cli.creating.propose import propose as propose_command
from advisor.decisions.needs.declarations import NEEDS, parse_needs
from advisor.decisions.needs.need import Parts
from advisor.errors import AdvisorError
from advisor.mcp.server import create_server
from advisor.mcp.tools import AdvisorTools
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.needs.need_form import AnyOf, Number, OneOf, Region, Scenarios, Switch
from advisor.tui.widgets.form import ChoiceField, NumberField
from advisor.tui.widgets.requirements_form import RequirementsForm
from tests.unit.recommend.sessions import get_context
from tools.wizard_screen import wait_for_screen

REGIONS = ("us-east-1", "eu-central-1")
PARTS = [part for need in NEEDS for part in need.parts]
NUMBERS = [need for need in NEEDS if isinstance(need.kind, Number)]


def name(need):
    return need.name


class ReachedError(Exception):
    """Ends a front end at the requirements builder, with the needs that arrived there."""


@pytest.fixture(autouse=True)
def stop_at_the_builder(monkeypatch):
    def stop(needs, *_):
        raise ReachedError(dict(needs))

    monkeypatch.setattr(propose_action, "convert_needs", stop)
    monkeypatch.setattr(new_design, "convert_needs", stop)


def catch_needs(run):
    try:
        run()
    except Exception as error:
        while error is not None:  # the MCP library wraps it
            if isinstance(error, ReachedError):
                return error.args[0]
            error = error.__cause__
        raise
    pytest.fail("The requirements were not built.")


def draw_value(need, luck):
    match need.kind:
        case Number(low, high, whole=whole):
            inside = (
                luck.randint(int(low), int(high)) if whole else round(luck.uniform(low, high), 2)
            )
            return luck.choice([low, high, min(max(inside, low), high)])
        case Switch():
            return luck.random() < 0.5
        case OneOf() as choice:
            return luck.choice(choice.offered)
        case AnyOf(values):
            return tuple(value for value in values if luck.random() < 0.5)
        case Scenarios():
            return (luck.choice(["no-launches", "spot"]),)
        case Parts(parts):
            return tuple(draw_value(part, luck) for part in parts)
        case Region():
            return luck.choice(REGIONS)


def draw_needs(seed):
    """The form has no empty state for some needs, so those are always drawn."""
    luck = random.Random(seed)
    always = ("environment", "pods", "region", "peak_factor")
    drawn = {n.name: draw_value(n, luck) for n in NEEDS if n.name in always or luck.random() < 0.6}
    is_steady = (drawn["peak_factor"], drawn.get("hours_per_week", 168)) == (1, 168)
    return drawn | {"steady_demand": is_steady}  # the form keeps these three in step


def spell_option(need, value):
    on, _, off = need.flag.partition("/")
    if isinstance(need.kind, Switch):
        return [on] if value else [off] if off else []
    if isinstance(value, tuple):
        return [on, ",".join(map(str, value))] if value else []
    return [on, str(value)]


def call_command(values):
    words = [w for n in NEEDS if n.name in values for w in spell_option(n, values[n.name])]
    propose_command.main(words, standalone_mode=False)


def call_api(values):
    api.propose(get_context(), **values)


def call_tool(values):
    server = create_server(AdvisorTools(Path(), get_context()))
    arguments = {k: list(v) if isinstance(v, tuple) else v for k, v in values.items()}
    asyncio.run(server.call_tool("propose", arguments))


class Form(App):
    answers = None

    def compose(self):
        yield RequirementsForm()

    async def on_mount(self):
        form = self.query_one(RequirementsForm)
        form.connect({region: region for region in REGIONS}, REGIONS[0], None)
        await form.toggle_settings()

    def on_requirements_form_changed(self, event):
        self.answers = event.answers


async def enter(pilot, need, value):
    if isinstance(need.kind, Parts):
        for part, each in zip(need.parts, value, strict=True):
            await enter(pilot, part, each)
    elif isinstance(need.kind, AnyOf):
        for each in value:
            pilot.app.query_one(f"#field-{need.name}-{each}").value = True
    elif isinstance(field := pilot.app.query_one(f"#field-{need.name}"), ChoiceField):
        for _ in field.children:
            if field.read() != value:
                field.action_choose(1)
                await wait_for_screen(pilot)
    else:
        field.value = str(value) if isinstance(field, NumberField) else value


async def fill_form(values):
    async with Form().run_test() as pilot:
        for need in NEEDS:
            if need.name in values and need.name != "steady_demand":
                await enter(pilot, need, values[need.name])
        await wait_for_screen(pilot)
        return pilot.app.answers


def call_form(values):
    answers = asyncio.run(fill_form(values))
    if answers is None:
        raise AdvisorError("The form marks an answer.")
    new_design.suggest_designs(answers, get_context().judgement)


@pytest.mark.slow(except_first=True)
@pytest.mark.long(except_for={"seed": range(3)})
@pytest.mark.parametrize("seed", range(8))
@pytest.mark.parametrize("call", [call_api, call_command, call_tool, call_form])
def test_every_front_end_hands_on_the_same_needs(call, seed):
    values = draw_needs(seed)
    expected = {need.name: need.default for need in NEEDS} | values
    assert catch_needs(lambda: call(values)) == expected


@pytest.mark.parametrize("need", NUMBERS, ids=name)
@pytest.mark.parametrize("side", [-1, 1], ids=["below", "above"])
def test_the_command_and_the_api_reject_a_number_out_of_bounds(need, side):
    values = {need.name: (need.kind.low if side < 0 else need.kind.high) + side}
    with pytest.raises(click.BadParameter):
        call_command(values)
    with pytest.raises(AdvisorError, match=f"Invalid {need.name} "):
        call_api(values)


@pytest.mark.long
def test_the_tool_and_the_form_have_the_declared_bounds():
    tools = asyncio.run(create_server(AdvisorTools(Path(), get_context())).list_tools())
    schema = next(tool for tool in tools if tool.name == "propose").input_schema
    assert schema["required"] == ["pods"]
    for need in NUMBERS:
        declared = schema["properties"][need.name]
        number = declared.get("anyOf", [declared])[0]
        assert (number["minimum"], number["maximum"]) == need.kind[:2]
        assert number["type"] == ("integer" if need.kind.whole else "number")
        assert asyncio.run(fill_form({need.name: need.kind.high + 1})) is None


@pytest.mark.parametrize("need", NEEDS, ids=name)
def test_the_api_documents_each_need_with_its_default(need):
    assert inspect.signature(api.propose).parameters[need.name].default == need.default
    line = next(each for each in api.propose.__doc__.splitlines() if f" {need.name}: " in each)
    assert "--" not in line


def test_the_api_rejects_a_misspelled_need():
    with pytest.raises(TypeError, match="gravitron"):
        api.propose(get_context(), gravitron=True)


@pytest.mark.parametrize("need", [part for part in PARTS if part.question], ids=name)
def test_ask_has_the_question_of_a_need_but_does_not_prompt_for_it(need):
    question = decisions.find_decision_by_id(need.question.id)
    assert (question.path, question.in_dialogue) == (need.path, False)
    assert paths.get(Design(name="blank"), need.path) == need.default
    if isinstance(need.kind, Number):
        assert (question.minimum, question.maximum) == need.kind[:2]


def test_no_need_is_stated_by_default():
    assert parse_needs({}) == {need.name: need.default for need in NEEDS}


def test_the_command_states_no_need_by_default():
    options = propose_command.make_context("propose", []).params
    assert {need.name: options[need.name] for need in NEEDS} == parse_needs({})
