"""The rows of the form that starts a new design, generated from the declared needs."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final

from textual.suggester import Suggester

from advisor import decisions
from advisor.actions.new_design import (
    DEFAULT_NAME,
    parse_cidrs,
    parse_manifest_path,
    parse_name,
    parse_vpc,
)
from advisor.decisions.need import (
    AnyOf,
    FormField,
    Need,
    Number,
    OneOf,
    Parts,
    Place,
    Region,
    Row,
    Scenarios,
    Switch,
)
from advisor.decisions.needs import NEEDS
from advisor.model.vocabulary import ScenarioId
from advisor.scenarios import load_scenarios
from advisor.tui.path_completion import complete_common_prefix, list_path_completions
from advisor.tui.widgets.form import (
    CheckField,
    ChoiceField,
    Field,
    FormRow,
    ListField,
    NumberField,
    TextField,
)

_MOST_CHOICES_IN_A_LINE: Final = 4


def build_rows(
    place: Place, regions: Mapping[str, str], initial: Mapping[str, Any]
) -> list[FormRow]:
    """Return the rows of one place. ``initial`` has the first values of lists, by need."""
    parts_by_row: dict[Row, list[Field | str]] = {}
    for need in (part for each in NEEDS for part in each.parts):
        if need.form and need.form.row.place is place:
            parts = parts_by_row.setdefault(need.form.row, [])
            parts += _build_fields(need, need.form, regions, initial.get(need.name, need.default))
            if need.name == "pods":
                parts.append(_build_manifests_field())
    rows = [FormRow(row.label, row.explanation, *parts) for row, parts in parts_by_row.items()]
    if place is Place.SETTING:
        return [_build_name_row(), *rows, *_build_address_rows()]
    return rows


def pop_needs(values: dict[str, Any]) -> dict[str, Any]:
    """Take the needs out of the fields' values."""
    needs: dict[str, Any] = {}
    for need in NEEDS:
        if isinstance(need.kind, AnyOf):
            needs[need.name] = tuple(v for v in need.kind.values if values.pop(_name_box(need, v)))
        elif isinstance(need.kind, Parts):
            numbers = tuple(values.pop(part.name) for part in need.parts)
            needs[need.name] = None if set(numbers) == {None} else numbers
        else:
            needs[need.name] = values.pop(need.name)
    return needs


def _name_box(need: Need, value: str) -> str:
    return f"{need.name}-{value}"


def _build_fields(
    need: Need, form: FormField, regions: Mapping[str, str], initial: Any
) -> Iterator[Field | str]:
    """Yield the fields of a need, which are named after it, and the words after them."""
    match need.kind:
        case Number(low, high, unit, whole):
            start = form.initial if initial is None else initial
            text = "" if start is None else str(start)
            placeholder = "" if text else form.placeholder or "none"
            yield NumberField(
                need.name, low, high, value=text, placeholder=placeholder, whole=whole
            )
            yield form.suffix or unit
        case Region():
            yield ListField(need.name, regions, initial)
        case Scenarios():
            others = (s for s in load_scenarios().values() if s.id is not ScenarioId.ZONE)
            titles = {scenario.title: (scenario.id,) for scenario in others}
            yield ListField(need.name, {form.placeholder: (), **titles}, ())
        case AnyOf():
            for label, value in _label_values(need, form).items():
                yield CheckField(_name_box(need, value), label)
        case OneOf() | Switch():
            yield _build_choice_field(need, form, initial)


def _build_choice_field(need: Need, form: FormField, initial: Any) -> Field:
    labels = _label_values(need, form)
    if len(labels) == 1:
        return CheckField(need.name, *labels)
    if form.placeholder:
        return ListField(need.name, {form.placeholder: None, **labels}, initial)
    if len(labels) > _MOST_CHOICES_IN_A_LINE:
        return ListField(need.name, labels, initial)
    default_first = sorted(labels.items(), key=lambda choice: choice[1] != need.default)
    return ChoiceField(need.name, dict(default_first))


def _label_values(need: Need, form: FormField) -> Mapping[str, Any]:
    if form.labels:
        return form.labels
    question = decisions.find_decision_by_path(need.path)
    assert question is not None, f"{need.name} needs labels or a question"
    labels = {option.value: option.label for option in question.options}
    match need.kind:
        case OneOf() as choice:
            return {label: choice.values(v) for v, label in labels.items() if v in choice.offered}
        case _:
            return {label: value for value, label in labels.items()}


def _build_manifests_field() -> TextField:
    manifests = TextField("manifests", parse_manifest_path, placeholder="path to manifests")
    manifests.suggester = PathSuggester(use_cache=False, case_sensitive=True)
    return manifests


def _build_name_row() -> FormRow:
    return FormRow(
        "Name",
        "The name of the design and of its cluster.",
        TextField("name", parse_name, DEFAULT_NAME),
    )


def _build_address_rows() -> Iterator[FormRow]:
    yield FormRow(
        "API allowlist",
        "The CIDRs that may reach a public API endpoint, separated by commas.",
        TextField("api_allowlist", parse_cidrs, placeholder="office and CI CIDRs"),
    )
    yield FormRow(
        "VPC",
        "Type a CIDR, the ID of an existing VPC, or both. Press b to browse the VPCs and "
        "subnets in AWS CLI output or your account.",
        _VpcField("vpc_id", parse_vpc, placeholder="CIDR or VPC ID (default: a new VPC)"),
    )


class _VpcField(TextField):
    def is_command(self, character: str | None) -> bool:
        return character == "b"


class PathSuggester(Suggester):
    """Completes a path as far as it is unambiguous."""

    async def get_suggestion(self, value: str) -> str | None:
        """Return the completion of ``value``."""
        return complete_common_prefix(value, list_path_completions(value))
