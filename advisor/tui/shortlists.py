"""Replaces the hundreds of instance types with the few that suit a design."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from advisor import decisions
from advisor.decisions.registry import are_values_equal
from advisor.tui.questions import QuestionChoice, QuestionKind, WizardQuestion

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.session import Session


def shorten_option_list(
    question: WizardQuestion, session: Session, catalog: Catalog
) -> WizardQuestion:
    """Return ``question`` with the session's candidates as its options, and their sizes."""
    decision = question.decision
    if decision is None or decision.options_from != "instance-types":
        return question
    if question.kind is not QuestionKind.LIST:
        return question
    answer = decisions.get_answer(decision, session.design, question.pool)
    region = session.design.placement.region
    choices = tuple(
        QuestionChoice(
            option.value,
            option.label,
            option.tradeoff,
            chosen=are_values_equal(option.value, answer),
            facts=_list_instance_facts(option.value, region, catalog),
        )
        for option in session.list_options(decision, question.pool)
    )
    return replace(question, choices=choices)


def _list_instance_facts(
    value: str | list[str], region: str, catalog: Catalog
) -> tuple[tuple[str, str], ...]:
    """Return the size and On-Demand price of an instance type, or of the first of several."""
    name = value if isinstance(value, str) else value[0]
    instance, price = catalog.instance_type(name), catalog.book(region).on_demand(name)
    if instance is None:
        return ()
    return (
        ("vCPU", str(instance.vcpus)),
        ("GiB", f"{instance.memory_gib.normalize():f}"),
        ("Hourly", "?" if price is None else f"${price.usd:.3f}"),
    )
