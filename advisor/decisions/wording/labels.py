"""Display labels for field values, used in the wizard, comparisons and reports."""

from __future__ import annotations

import re
from typing import Final

from advisor.decisions.company_notation import summarize_roles
from advisor.decisions.decision import Decision, Input, Value
from advisor.decisions.notation import STRUCTURED_INPUTS, format_structured_answer
from advisor.decisions.registry import are_values_equal, find_decision_by_path
from advisor.model.base import Section
from advisor.model.text import printable

_MAX_VALUE_LENGTH: Final = 80


def label(path: str, value: Value) -> str:
    """Return the display text for ``value`` of the field at ``path``.

    Options use their label and numbers get their unit. None is ``not set`` and an empty list is
    ``none``. Other values appear as they do in the design file.
    """
    decision = find_decision_by_path(path)
    if value is None:
        return "not set"
    if decision is not None and decision.input is Input.ROLES:
        return summarize_roles(value) or "none"
    if decision is not None and decision.input in STRUCTURED_INPUTS:
        return format_structured_answer(decision.input, value) or "none"
    if isinstance(value, tuple | list):
        is_zones = decision.options_from == "zones" if decision else path.endswith(".subnet_zones")
        if not value and is_zones:
            return "all cluster AZs"  # an empty list inherits the cluster's AZs
        return ", ".join(_format_single_value(decision, each) for each in value) or "none"
    return _format_single_value(decision, value)


def label_value(path: str, value: Value, limit: int = _MAX_VALUE_LENGTH) -> str:
    """Return a plain value of the field at ``path`` in the words of its question."""
    decision = find_decision_by_path(path)
    if value is None:
        options = decision.options if decision else ()
        return next((option.label for option in options if option.value is None), "not set")
    text = label(path, value) if decision else _spell_value(path, value)
    return printable(text, limit)


def _spell_value(path: str, value: Value) -> str:
    """Format the value of a field without a question, which can hold any lists and mappings."""
    if isinstance(value, list):
        return ", ".join(_spell_value(path, each) for each in value) or "none"
    if isinstance(value, dict) and "name" not in value:
        entries = (f"{key}={_spell_value(path, each)}" for key, each in value.items())
        return " ".join(entries) or "none"
    return label(path, value)


def _format_single_value(decision: Decision | None, value: Value) -> str:
    if decision is not None:
        for option in decision.options:
            if are_values_equal(option.value, value):
                return option.label
    if isinstance(value, dict) and "name" in value:  # a section, such as an etcd cluster
        return str(value["name"])
    if isinstance(value, dict):
        return ", ".join(
            f"{share}% {_format_single_value(decision, each)}" for each, share in value.items()
        )
    if isinstance(value, bool):
        return "yes" if value else "no"
    if type(value) in (int, float):
        return _format_number_with_unit(value, decision.unit if decision else "")
    if isinstance(value, Section):
        return str(getattr(value, "name", None) or value.model_dump(exclude_defaults=True))
    return str(value)


def _format_number_with_unit(value: Value, unit: str) -> str:
    """Format a number with its unit: ``6 nodes``, ``1 load balancer``, ``25%``, ``0.5 GiB``."""
    number = f"{value:,g}" if isinstance(value, float) else f"{value:,}"
    if value == 1:
        unit = re.sub(r"s\b", "", unit, count=1)  # only the first plural, as in "hours/week"
    return f"{number}{'' if unit == '%' else ' '}{unit}".strip()
