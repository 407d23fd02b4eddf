"""Builds the rows of the form that starts a new design. This needs no engine."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Final

from textual.suggester import Suggester

from advisor.errors import AdvisorError
from advisor.model.needs.need_form import (
    AnyOf,
    FormNeed,
    Number,
    OneOf,
    Region,
    Row,
    Scenarios,
    Switch,
)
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


def build_rows(needs: Iterable[FormNeed]) -> list[FormRow]:
    """Return the rows that ask for ``needs``."""
    parts_by_row: dict[Row, list[Field | str]] = {}
    for need in needs:
        parts = parts_by_row.setdefault(need.form.row, [])
        parts += _build_fields(need)
        if need.name == "pods":
            parts.append(_build_manifests_field())
    return [FormRow(row.label, row.explanation, *parts) for row, parts in parts_by_row.items()]


def name_box(need: str, value: str) -> str:
    """Return the name of the box for one value of a need."""
    return f"{need}-{value}"


def _build_fields(need: FormNeed) -> Iterator[Field | str]:
    """Yield the fields of a need, which are named after it, and the words after them."""
    form = need.form
    match need.kind:
        case Number() as number:
            start = form.initial if need.default is None else need.default
            text = "" if start is None else str(start)
            placeholder = "" if text else form.placeholder or "none"
            yield NumberField(need.name, number, text, placeholder)
            yield form.suffix or number.unit
        case Region():
            yield ListField(need.name, {"…": ""}, "")  # the Regions arrive with the prices
        case Scenarios():
            yield ListField(need.name, {form.placeholder: (), **(form.labels or {})}, ())
        case AnyOf():
            for label, value in (form.labels or {}).items():
                yield CheckField(name_box(need.name, value), label)
        case OneOf() | Switch():
            yield _build_choice_field(need)


def _build_choice_field(need: FormNeed) -> Field:
    labels = need.form.labels or {}
    if len(labels) == 1:
        return CheckField(need.name, *labels)
    if need.form.placeholder:
        return ListField(need.name, {need.form.placeholder: None, **labels}, need.default)
    if len(labels) > _MOST_CHOICES_IN_A_LINE:
        return ListField(need.name, labels, need.default)
    default_first = sorted(labels.items(), key=lambda choice: choice[1] != need.default)
    return ChoiceField(need.name, dict(default_first))


def _build_manifests_field() -> TextField:
    manifests = TextField("manifests", _parse_manifest_path, placeholder="path to manifests")
    manifests.suggester = PathSuggester(use_cache=False, case_sensitive=True)
    return manifests


def _parse_manifest_path(text: str) -> str:
    """Return an existing file or folder, or an empty string. Raises ``AdvisorError``."""
    if not text:
        return ""
    try:
        path = Path(text).expanduser()
        path.stat()
    except (OSError, RuntimeError, ValueError):
        raise AdvisorError(f"Cannot find {text}. Enter a file or a folder.") from None
    return str(path)


class PathSuggester(Suggester):
    """Completes a path as far as it is unambiguous."""

    async def get_suggestion(self, value: str) -> str | None:
        """Return the completion of ``value``."""
        return complete_common_prefix(value, list_path_completions(value))
