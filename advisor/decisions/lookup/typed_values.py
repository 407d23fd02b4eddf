"""Converts typed text to the value of a field, for the wizard and for every command."""

from __future__ import annotations

import json
import math
import re
from collections.abc import Callable, Sequence
from ipaddress import ip_interface
from typing import Final

from advisor.catalog import Catalog
from advisor.decisions.decision import Decision, Input, Option, Value
from advisor.decisions.lookup.synonyms import list_value_synonyms, normalize_word
from advisor.decisions.notation import STRUCTURED_INPUTS, parse_structured_answer
from advisor.decisions.offers import list_offered_options
from advisor.decisions.options import list_known_regions
from advisor.decisions.registry import are_values_equal, find_node_group
from advisor.decisions.text_answers import normalize_text_answer
from advisor.errors import AdvisorError, find_misspelled_name
from advisor.model import paths
from advisor.model.amounts import NOT_SET_WORDS, InvalidValueError, parse_amount
from advisor.model.design import Design
from advisor.model.documents.validation_errors import list_field_types
from advisor.model.needs.need_form import Number
from advisor.model.sections.infrastructure import NodePool
from advisor.model.text import printable

_NONE: Final = "none"
"""Unlike the words for "not set", this is an empty list if there are options."""
_ARCHITECTURES: Final = {"x86_64": "amd64", "arm64": "arm64"}
_NUMBER: Final = re.compile(r"\d+(\.\d+)?")
_SHARE: Final = re.compile(r"(\d{1,3})\s*%?\s+(\S.*)")
_SHARE_SEPARATOR: Final = re.compile(r",(?!\s*\d+ years?\b)")
"""A comma between shares, but not the one in a label such as "Reserved Instances, 1 year"."""


def format_answer(value: Value) -> str:
    """Format a value as the design file and ``ask --answer`` write it."""
    if isinstance(value, list):
        return ",".join(map(format_answer, value))
    return value if isinstance(value, str) else json.dumps(value)


def parse_typed_value(
    decision: Decision,
    text: str,
    design: Design,
    catalog: Catalog,
    pool: str | None = None,
    *,
    numbered: Sequence[Option] = (),
    is_interactive: bool = False,
) -> Value:
    """Parse a value as the design file writes it or the wizard shows it. A list needs no brackets.

    ``numbered`` are the options that a prompt has listed with numbers, which then select them.
    ``is_interactive`` says that a person types, who can correct an ambiguous number.

    Raises ``AdvisorError``, whose hint lists the valid values of a choice.
    """
    text = text.strip()
    if _unsets_answer(decision, text):
        return None
    if decision.input is Input.NUMBER:
        return parse_amount(text, _get_number_kind(decision), is_interactive=is_interactive)
    if decision.input is Input.TEXT:
        return normalize_text_answer(decision.path, text)
    if decision.input is Input.RANGES:
        return parse_cidrs(text)
    if decision.input in STRUCTURED_INPUTS:
        return _parse_either_notation(decision.input, text, design)
    options = list_offered_options(decision, design, catalog, pool)
    options += tuple(o for o in decision.options if o.history and o.applies(design))
    if decision.input is Input.MANY:
        words = split_list(text, lambda part: find_option(decision, options, part) is not None)
        if decision.id == "pool-types" and pool is not None:
            _check_architecture(words, find_node_group(design, pool), catalog)
        if not options:
            return words
        return [_match_option(decision, options, word, numbered) for word in words]
    return _parse_mix(decision, options, text, numbered) or _match_option(
        decision, options, text, numbered
    )


def _unsets_answer(decision: Decision, text: str) -> bool:
    """Return whether ``text`` leaves the question without an answer."""
    if not decision.optional:
        # An empty list of CIDRs admits no network, so only "null" unsets one.
        return decision.input is Input.RANGES and text == "null"
    if text.lower() == _NONE:
        return decision.input is not Input.MANY and not find_option(
            decision, decision.options, text
        )
    return text.lower() in NOT_SET_WORDS


def _get_number_kind(decision: Decision) -> Number:
    """Return the bounds and the unit of a question, and whether its field holds whole numbers."""
    types = list_field_types(Design, paths.parse(decision.path.replace("[]", "[0]")))
    return Number(
        low=decision.minimum or 0,
        high=math.inf if decision.maximum is None else decision.maximum,
        unit=decision.unit,
        whole=int in types,
    )


def parse_cidrs(text: str) -> list[str]:
    """Parse a list of CIDRs, in which an address stands for itself. Raises ``AdvisorError``."""
    cidrs = []
    for word in split_list(text):
        try:
            address = ip_interface(word)
        except ValueError:
            raise InvalidValueError(
                f'"{printable(word)}" is not a valid answer. Type an IP address or a CIDR, '
                "such as 203.0.113.0/24."
            ) from None
        if address.ip != address.network.network_address:  # dropping the host bits would widen it
            raise InvalidValueError(
                f'"{printable(word)}" is not a valid answer. Type {address.ip} for that address, '
                f"or {address.network} for its network."
            )
        cidrs.append(str(address.network))
    return cidrs


def _parse_mix(
    decision: Decision, options: Sequence[Option], text: str, numbered: Sequence[Option]
) -> Value:
    """Parse shares such as ``40 on-demand, 60 committed-1y``; None if ``text`` has none."""
    single = [option for option in options if not isinstance(option.value, dict)]
    if len(single) == len(options) or find_option(decision, options, text):
        return None
    if text.startswith("{"):
        return parse_flow_yaml(text)
    numbered = [option for option in numbered if option in single]
    shares = {}
    for part in _SHARE_SEPARATOR.split(text):
        if (share := _SHARE.fullmatch(part.strip())) is None:
            return None
        shares[_match_option(decision, single, share[2], numbered)] = int(share[1])
    return shares


def split_list(text: str, is_label: Callable[[str], bool] = lambda _: False) -> list[str]:
    """Split at commas, and at the spaces that are not part of a label."""
    words = []
    for part in text.removeprefix("[").removesuffix("]").split(","):
        words += [part.strip()] if is_label(_unquote(part.strip())) else part.split()
    return [_unquote(word) for word in words if word.lower() not in ("-", _NONE)]


def _parse_either_notation(kind: Input, text: str, design: Design) -> Value:
    """Accept the design file's form too. In tags and roles, 007 and true are text."""
    if text.lower() in (*NOT_SET_WORDS, _NONE):
        text = ""
    if kind not in (Input.TAGS, Input.ROLES):
        is_yaml = text.startswith(("[", "{"))
        return parse_flow_yaml(text) if is_yaml else parse_structured_answer(kind, text, design)
    if text.startswith("{" if kind is Input.TAGS else "["):
        return parse_flow_yaml(text, keeps_text=True)
    return parse_structured_answer(kind, text, design)


def _check_architecture(words: Sequence[str], group: NodePool, catalog: Catalog) -> None:
    """Reject an instance type that is not offered because it has another CPU architecture."""
    for name in words:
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
    """Replace the label or synonym of an option by its value. This needs no design or prices."""
    options = list_known_regions() if decision.options_from == "regions" else decision.options
    option = find_option(decision, options, _unquote(text.strip()))
    return format_answer(option.value) if option else text


def is_number(option: Option) -> bool:
    """Return whether the value of ``option`` could be taken for its position in a list."""
    return bool(_NUMBER.fullmatch(format_answer(option.value)))


def _is_value_of(option: Option, word: str) -> bool:
    value = option.value
    if isinstance(value, int | float) and not isinstance(value, bool):
        return bool(_NUMBER.fullmatch(word)) and float(word) == value
    return word == format_answer(value)


def _list_full_names(decision: Decision, option: Option) -> tuple[str, ...]:
    value = format_answer(option.value)
    question = "region" if decision.options_from == "regions" else decision.id
    names = (value, option.label, option.full_label, *list_value_synonyms(question, value))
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


def _match_option(
    decision: Decision, options: Sequence[Option], text: str, numbered: Sequence[Option]
) -> Value:
    word = _unquote(text)
    if word.isdecimal() and 1 <= float(word) <= len(numbered):
        return numbered[int(float(word)) - 1].value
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
