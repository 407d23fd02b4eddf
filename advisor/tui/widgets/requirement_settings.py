"""The part of the form for a new design that needs the engine: its settings and its answers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from advisor import decisions
from advisor.actions.new_design import (
    DEFAULT_NAME,
    NewDesignAnswers,
    parse_allowlist,
    parse_name,
    parse_vpc,
)
from advisor.catalog import Catalog
from advisor.decisions.needs.declarations import NEEDS
from advisor.decisions.needs.need import Need, Parts
from advisor.model.design import Design
from advisor.model.needs import first_needs
from advisor.model.needs.need_form import AnyOf, FormNeed, OneOf, Scenarios
from advisor.model.vocabulary import ScenarioId, Tool
from advisor.scenarios import load_scenarios
from advisor.tui.widgets.form import FormRow, TextField
from advisor.tui.widgets.requirement_rows import build_rows, name_box


def build_setting_rows(tool: Tool | None) -> list[FormRow]:
    """Return the rows behind the key for more settings. ``tool`` is the initial answer."""
    return [_build_name_row(), *build_rows(_iter_settings(tool)), *_build_address_rows()]


def convert_to_answers(fields: Mapping[str, Any]) -> NewDesignAnswers:
    """Return the answers for the values of all fields, which are by name."""
    values = dict(fields)
    needs: dict[str, Any] = {}
    for need in NEEDS:
        if isinstance(need.kind, AnyOf):
            ticked = (each for each in need.kind.values if values.pop(name_box(need.name, each)))
            needs[need.name] = tuple(ticked)
        elif isinstance(need.kind, Parts):
            numbers = tuple(values.pop(part.name) for part in need.parts)
            needs[need.name] = None if set(numbers) == {None} else numbers
        else:
            needs[need.name] = values.pop(need.name, need.default)
    values["vpc_id"], values["vpc_cidr"] = values["vpc_id"]
    return NewDesignAnswers(needs, **values)


def label_regions(catalog: Catalog) -> dict[str, str]:
    """Return the Regions with prices, by a label that includes the city."""
    decision = decisions.find_decision_by_id("region")
    assert decision is not None
    options = decisions.options(decision, Design(name="new"), catalog)
    return {option.label: str(option.value) for option in options}


def label_values(need: Need) -> dict[str, Any]:
    """Return the values of a choice by the labels that its question has. Empty for a number."""
    if isinstance(need.kind, Scenarios):
        others = (each for each in load_scenarios().values() if each.id is not ScenarioId.ZONE)
        return {scenario.title: (scenario.id,) for scenario in others}
    question = decisions.find_decision_by_path(need.path)
    labels = {option.value: option.label for option in question.options} if question else {}
    match need.kind:
        case OneOf() as choice:
            return {label: choice.values(v) for v, label in labels.items() if v in choice.offered}
        case _:
            return {label: value for value, label in labels.items()}


def _iter_settings(tool: Tool | None) -> Iterator[FormNeed]:
    shown = {need.name for need in (*first_needs.QUESTIONS, *first_needs.OPTIONAL)}
    for need in (part for each in NEEDS for part in each.parts):
        if need.form and need.name not in shown:
            assert not isinstance(need.kind, Parts)
            form = need.form._replace(labels=need.form.labels or label_values(need))
            yield FormNeed(
                need.name, need.kind, form, tool if need.name == "tool" else need.default
            )


def _build_name_row() -> FormRow:
    return FormRow(
        "Name",
        "The name of the design and of its cluster.",
        _NameField("name", parse_name, DEFAULT_NAME),
    )


def _build_address_rows() -> Iterator[FormRow]:
    yield FormRow(
        "API allowlist",
        "The CIDRs that may reach a public API endpoint, separated by commas.",
        TextField("api_allowlist", parse_allowlist, placeholder="office and CI CIDRs"),
    )
    yield FormRow(
        "VPC",
        "Type a CIDR, the ID of an existing VPC, or both. Press b to choose a VPC from "
        "your account, or to paste AWS CLI output.",
        _VpcField("vpc_id", parse_vpc, placeholder="CIDR or VPC ID (default: a new VPC)"),
    )


class _NameField(TextField):
    def is_command(self, character: str | None) -> bool:
        return character == "?"


class _VpcField(TextField):
    def is_command(self, character: str | None) -> bool:
        is_browsing = character == "b" and "v" not in self.value  # a VPC ID is hexadecimal
        return is_browsing or character == "?"
