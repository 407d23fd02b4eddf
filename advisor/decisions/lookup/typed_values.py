"""Converts typed text to the value of a field, for ``ask`` and for ``ID=VALUE`` answers."""

from __future__ import annotations

import json
import math
import re
from collections.abc import Sequence
from typing import Final

from advisor.catalog import Catalog
from advisor.decisions.decision import Decision, Input, Option, Value
from advisor.decisions.lookup.synonyms import UNIT_SYNONYMS, list_value_synonyms, normalize_word
from advisor.decisions.notation import STRUCTURED_INPUTS, parse_structured_answer
from advisor.decisions.offers import list_offered_options
from advisor.decisions.registry import are_values_equal, find_node_group
from advisor.errors import AdvisorError, find_misspelled_name
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.text import printable

_NOT_SET: Final = ("", "null", "~")
_ARCHITECTURES: Final = {"x86_64": "amd64", "arm64": "arm64"}
_NUMBER: Final = re.compile(r"\d+(\.\d+)?")
_AMOUNT: Final = re.compile(r"(?P<number>(\d{1,3}(,\d{3})+|\d+)(\.\d+)?) ?(?P<unit>\D*)")


class InvalidValueError(AdvisorError):
    """The text is no answer to the question, whatever the design."""


def format_answer(value: Value) -> str:
    """Format a value as the design file and ``ask --answer`` write it."""
    if isinstance(value, list):
        return ",".join(map(format_answer, value))
    return value if isinstance(value, str) else json.dumps(value)


def parse_number(decision: Decision, text: str) -> int | float:
    """Parse the answer to a number question. Raises ``AdvisorError`` if it is out of bounds."""
    try:
        number = float(text)
    except ValueError:
        number = math.nan
    low, high = decision.minimum, decision.maximum
    is_in_bounds = (low is None or number >= low) and (high is None or number <= high)
    if not (math.isfinite(number) and is_in_bounds):
        bounds = f" from {low:,g} to {high:,.0f}" if low is not None and high is not None else ""
        raise InvalidValueError(
            f'"{printable(text)}" is not a valid answer. Type a number{bounds}.',
            hint=f"The unit is {decision.unit}." if decision.unit and math.isnan(number) else "",
        )
    return int(number) if number.is_integer() else number


def parse_file_value(
    decision: Decision, text: str, design: Design, catalog: Catalog, pool: str | None
) -> Value:
    """Parse a value as the design file writes it or the wizard shows it. A list needs no brackets.

    Raises ``AdvisorError``, whose hint lists the valid values of a choice.
    """
    text = text.strip()
    # An empty list of CIDRs admits no network, so only "null" unsets one.
    if (decision.optional and text in _NOT_SET) or (decision.input, text) == (Input.RANGES, "null"):
        return None
    if decision.input is Input.NUMBER:
        is_unset = decision.optional and text.lower() in ("none", "not set")
        return None if is_unset else parse_number(decision, remove_unit(decision, text))
    if decision.input is Input.TEXT:
        return text
    if decision.input in STRUCTURED_INPUTS:
        return _parse_either_notation(decision.input, text, design)
    options = list_offered_options(decision, design, catalog, pool)
    options += tuple(o for o in decision.options if o.history and o.applies(design))
    if decision.input in (Input.MANY, Input.RANGES):
        # As at the prompt, "none" empties a list of options.
        is_empty = options and text.lower() == "none"
        listed = "" if is_empty else text.removeprefix("[").removesuffix("]")
        words = _split_list(decision, options, listed)
        if decision.id == "pool-types" and pool is not None:
            _check_architecture(words, find_node_group(design, pool), catalog)
        if not options:
            return [_unquote(word) for word in words]
        return [_match_option(decision, options, word) for word in words]
    if text.startswith("{") and any(isinstance(option.value, dict) for option in options):
        return parse_flow_yaml(text)
    return _match_option(decision, options, text)


def remove_unit(decision: Decision, text: str) -> str:
    """Reduce an amount as the wizard shows it, such as "$1,500" or "64 GiB", to its number."""
    is_money = decision.unit.startswith("USD")
    amount = _AMOUNT.fullmatch(text.removeprefix("$") if is_money else text)
    if amount is None:
        return text
    unit = decision.unit.lower()
    spellings = ("", unit, unit.partition("/")[0], unit.removesuffix("s"))
    if amount["unit"].lower() not in (*spellings, *UNIT_SYNONYMS.get(decision.unit, ())):
        return text
    return amount["number"].replace(",", "")


def _split_list(decision: Decision, options: Sequence[Option], text: str) -> list[str]:
    """Split at commas, and at the spaces that are not part of a label."""
    words = []
    for part in text.split(","):
        is_label = find_option(decision, options, _unquote(part.strip())) is not None
        words += [part.strip()] if is_label else part.split()
    return words


def _parse_either_notation(kind: Input, text: str, design: Design) -> Value:
    """Accept the design file's form too. In tags and roles, 007 and true are text."""
    if kind not in (Input.TAGS, Input.ROLES):
        is_yaml = text.startswith(("[", "{"))
        return parse_flow_yaml(text) if is_yaml else parse_structured_answer(kind, text, design)
    if text.startswith("{" if kind is Input.TAGS else "["):
        return parse_flow_yaml(text, keeps_text=True)
    return parse_structured_answer(kind, "" if text in (*_NOT_SET, "none") else text, design)


def _check_architecture(words: Sequence[str], group: NodePool, catalog: Catalog) -> None:
    """Reject an instance type that is not offered because it has another CPU architecture."""
    for name in map(_unquote, words):
        facts = catalog.instance_type(name)
        architecture = _ARCHITECTURES.get(facts.arch) if facts else None
        if architecture is not None and architecture != group.architecture:
            group_name = printable(group.name)
            raise AdvisorError(
                f'{name} is an {architecture} instance type, but node group "{group_name}" has '
                f"the CPU architecture {group.architecture}.",
                hint=f"Also answer pool-architecture:{group_name}={architecture} if your container "
                f"images support it, or choose an {group.architecture} instance type.",
            )


def find_option(decision: Decision, options: Sequence[Option], word: str) -> Option | None:
    """Return the one of ``options`` that has ``word`` as its value, label or synonym."""
    if exact := next((option for option in options if _is_value_of(option, word)), None):
        return exact
    # A word keeps its meaning if its option is not on offer, and so never selects a similar one.
    known = (*options, *decision.options)
    wanted = normalize_word(word)
    for list_names in (_list_full_names, _list_short_names):
        for option in known:
            if wanted in map(normalize_word, list_names(decision, option)):
                return next((o for o in options if are_values_equal(o.value, option.value)), None)
    return None


def normalize_value(decision: Decision, text: str) -> str:
    """Replace the label or synonym of a declared option by its value, and keep any other text."""
    option = find_option(decision, decision.options, _unquote(text.strip()))
    return format_answer(option.value) if option else text


def _is_value_of(option: Option, word: str) -> bool:
    value = option.value
    if isinstance(value, int | float) and not isinstance(value, bool):
        return bool(_NUMBER.fullmatch(word)) and float(word) == value
    return word == format_answer(value)


def _list_full_names(decision: Decision, option: Option) -> tuple[str, ...]:
    value = format_answer(option.value)
    names = (value, option.label, option.full_label, *list_value_synonyms(decision.id, value))
    return (*names, f"v{value}") if decision.options_from == "kubernetes-versions" else names


def _list_short_names(decision: Decision, option: Option) -> tuple[str, ...]:
    """Return the label without its remark in parentheses, which for a Region is its location."""
    name, _, remark = option.label.removesuffix(")").partition(" (")
    return (name, remark) if remark and decision.options_from == "regions" else (name,)


def list_values(options: Sequence[Option]) -> list[str]:
    """Return the values to type. True and false come with their labels, which say what they do."""
    values = (
        f"{format_answer(option.value)} ({option.label.partition(' (')[0]})"
        if isinstance(option.value, bool)
        else format_answer(option.value)
        for option in options
    )
    return list(dict.fromkeys(values))


def _match_option(decision: Decision, options: Sequence[Option], text: str) -> Value:
    word = _unquote(text)
    if option := find_option(decision, options, word):
        return option.value
    valid = list_values(options)
    hint = f"Valid values: {', '.join(valid)}."
    if excluded := find_option(decision, decision.options, word):
        raise AdvisorError(f'"{excluded.label}" is not available for this design.', hint=hint)
    if intended := find_misspelled_name(word, valid):
        hint = f"Did you mean {intended}? {hint}"
    raise InvalidValueError(f'"{printable(word)}" is not a valid value.', hint=hint)


def _unquote(word: str) -> str:
    return word.strip("\"'")


def parse_flow_yaml(text: str, *, keeps_text: bool = False) -> Value:
    """Parse a value as YAML; with ``keeps_text``, every scalar is text. Raises ``AdvisorError``."""
    import yaml  # slow to import, and few answers need it

    loader = yaml.BaseLoader if keeps_text else yaml.SafeLoader
    try:
        return json.loads(json.dumps(yaml.load(text, loader)))
    except (yaml.YAMLError, TypeError, ValueError, RecursionError):
        raise AdvisorError(f'"{printable(text)}" is not a valid YAML value.') from None
