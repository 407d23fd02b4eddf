"""Hints for an ``ID=VALUE`` answer that was rejected. They suggest answers, and apply none."""

from __future__ import annotations

import ipaddress
import shlex
import textwrap
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Final

from advisor.catalog import Catalog
from advisor.decisions.decision import Decision, Input, Option
from advisor.decisions.lookup.question_names import index_questions_by_name, list_questions
from advisor.decisions.lookup.question_search import search_questions
from advisor.decisions.lookup.synonyms import is_switch_word, normalize_word
from advisor.decisions.lookup.typed_values import (
    find_option,
    format_answer,
    list_values,
)
from advisor.decisions.offers import (
    build_offered_answer_patch,
    is_offered,
    list_offered_options,
    list_wizard_decisions,
)
from advisor.errors import AdvisorError, find_misspelled_name
from advisor.model import paths
from advisor.model.amounts import names_unit
from advisor.model.design import Design
from advisor.model.text import printable

_MATCHES: Final = 5
_WIDTH: Final = 74
"""With "Hint: " in front, a line fills 80 columns."""
_FORMATS: Final = {
    Input.TEXT: "text",
    Input.RANGES: "CIDR,...",
    Input.LABELS: "key=value,...",
    Input.TAGS: "key=value,...",
    Input.TAINTS: "key=value:Effect,...",
    Input.SUBNETS: "AZ ROLE ID CIDR,...",
    Input.ROLES: "admin ARN; edit ARN NAMESPACES; view ARN",
}
_CATALOG_VALUES: Final = {
    "regions": "a name, such as eu-west-1",
    "zones": "names, such as eu-west-1a",
    "instance-types": "a name, such as m6i.large",
    "kubernetes-versions": "a minor version",
}


def wrap_hint(text: str, lead: str = "") -> str:
    """Wrap ``text`` in a column to the right of ``lead``. IDs and values stay whole."""
    return textwrap.fill(
        text.strip(),
        _WIDTH,
        initial_indent=lead,
        subsequent_indent=" " * len(lead),
        break_long_words=False,
        break_on_hyphens=False,
    )


def find_closest_questions(name: str, text: str, design: Design | None) -> list[Decision]:
    """Return Find's best matches for an unknown name, after those that more evidence points to."""
    by_name = index_questions_by_name()
    intended = find_misspelled_name(normalize_word(name), by_name)
    misspelled = by_name[intended] if intended else []
    found = search_questions(name, design)
    closest = (
        *(each for each in found if _has_distinctive_value(each, text)),
        *(each for each in found if _has_distinctive_value(each, name)),  # as in karpenter=true
        *misspelled,
        *found,
    )
    return list(dict.fromkeys(closest))[:_MATCHES]


def _has_distinctive_value(decision: Decision, text: str) -> bool:
    """Too many questions take a number, yes or no for those to point to one of them."""
    if text.isdecimal() or is_switch_word(text):
        return False
    return _takes_value(decision, [each for each in decision.options if not each.history], text)


def suggest_questions(name: str, text: str, design: Design) -> str:
    """List the closest questions to an unknown name with their values, or else every ID."""
    if closest := find_closest_questions(name, text, design):
        return f"The closest questions are:\n{format_questions(closest, design)}"
    return wrap_hint(f"Valid IDs: {', '.join(each.id for each in list_questions())}.")


def format_questions(questions: Sequence[Decision], design: Design | None) -> str:
    """Format a table of each question's ID, title and values."""
    width = max(len(decision.id) for decision in questions)
    rows = []
    for decision in questions:
        text = f"{decision.title}: {_describe_values(decision)}"
        if design is not None and not is_offered(decision, design):
            text += ". Does not apply to this design."
        rows.append(wrap_hint(text, lead=f"  {decision.id:<{width}}  "))
    return "\n".join(rows)


def _describe_values(decision: Decision) -> str:
    if decision.options_from:
        return _CATALOG_VALUES[decision.options_from]
    if decision.input is Input.NUMBER:
        return f"a number ({decision.unit})" if decision.unit else "a number"
    current = [o for o in decision.options if not (o.history or isinstance(o.value, dict))]
    return ", ".join(list_values(current)) or _FORMATS[decision.input]


def suggest_other_question(
    rejecting: Decision, name: str, text: str, design: Design, catalog: Catalog
) -> str:
    """Name a question on the same topic that takes the value which ``rejecting`` does not."""
    text = text.strip()
    if is_switch_word(text):
        return ""
    candidates = [each for each in list_questions() if each.path == rejecting.path]
    prefix = normalize_word(name)
    candidates += (each for each in list_questions() if normalize_word(each.id).startswith(prefix))
    if not text.isdecimal():  # too many questions take a number for a loose match to mean much
        candidates += search_questions(name, design)
    for decision in candidates:
        options: Sequence[Option] = decision.options
        if decision.options_from:
            with suppress(AdvisorError):  # an imported cluster may run in a Region without prices
                options = list_offered_options(decision, design, catalog)
        if decision is not rejecting and _takes_value(decision, options, text):
            answer = shlex.quote(f"{decision.id}={printable(text)}")
            return f"Did you mean {answer} ({decision.title})?"
    return ""


def _takes_value(decision: Decision, options: Sequence[Option], text: str) -> bool:
    """Return whether ``text`` is an option, a CIDR or an amount with the question's unit."""
    first = text.partition(",")[0]
    if decision.id.endswith(("-range", "-ranges")):
        return _is_cidr(first)
    if decision.input is Input.NUMBER:
        return names_unit(text, decision.unit)
    word = first if decision.input is Input.MANY else text
    return find_option(decision, options, word) is not None


def _is_cidr(text: str) -> bool:
    try:
        ipaddress.ip_network(text)
    except ValueError:
        return False
    return "/" in text


def suggest_prerequisite(decision: Decision, design: Design, group: str | None) -> str:
    """Name an answer that makes ``decision`` apply, or else list the IDs that do apply."""
    for earlier, option in _iter_earlier_options(decision, design, group):
        pool = group if earlier.pool else None
        with suppress(AdvisorError):  # the design does not allow this option
            patch = build_offered_answer_patch(earlier, option.value, design, pool)
            if is_offered(decision, paths.replace(design, patch), group):
                key = f"{earlier.id}:{printable(pool)}" if pool else earlier.id
                return f"Also answer {key}={format_answer(option.value)}."
    offered = ", ".join(each.id for each in list_wizard_decisions(design))
    return f"Valid IDs for this design: {offered}."


def _iter_earlier_options(
    decision: Decision, design: Design, group: str | None
) -> Iterator[tuple[Decision, Option]]:
    """Yield the options of the questions before ``decision``, nearest first."""
    questions = list_questions()
    for earlier in reversed(questions[: questions.index(decision)]):
        is_single_choice = earlier.input in (Input.CHOICE, Input.SWITCH)
        if is_single_choice and (group or not earlier.pool) and is_offered(earlier, design, group):
            yield from ((earlier, option) for option in earlier.options if not option.history)
