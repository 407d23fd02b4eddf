"""Selects a design for a budget from one list that does not depend on the budget.

The list has every combination of the concessions. A later concession is made only if no
combination of the earlier ones fits, so a design gives up as little as it can.
"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import Final, NamedTuple

from advisor.model.dollars import format_whole_dollars
from advisor.recommend.concessions import (
    Concessions,
    iter_node_concessions,
    list_architecture_concessions,
)
from advisor.recommend.deriver import Deriver, is_as_sound
from advisor.recommend.draft import Draft

_MOST_EXTRA_SHARE: Final = Decimal("0.05")
_MOST_EXTRA_USD: Final = 300
"""Other nodes can make up for an architecture that costs this much more, such as two AZs with
their spare nodes: the share, and about two nodes of a small cluster."""


class Entry(NamedTuple):
    """A design of the list."""

    draft: Draft
    concessions: Concessions


def select_for_budget(deriver: Deriver, ideal: Draft) -> Entry:
    """Return the first design that fits the budget, or else the cheapest. It is confirmed."""
    too_dear = []
    for entry in iter_entries(deriver, ideal):
        # Confirming a design can only add nodes, so one that is too dear stays so.
        if not entry.draft.candidate.exceeds_budget:
            confirmed = entry._replace(draft=deriver.confirm(entry.draft))
            if not confirmed.draft.candidate.exceeds_budget:
                return confirmed
        too_dear.append(entry)
    cheapest = None
    for entry in sorted(too_dear, key=lambda entry: entry.draft.total):
        if cheapest is not None and entry.draft.total >= cheapest.draft.total:
            break
        confirmed = entry._replace(draft=deriver.confirm(entry.draft))
        if cheapest is None or confirmed.draft.total < cheapest.draft.total:
            cheapest = confirmed
    assert cheapest is not None, "the list starts with the ideal design"
    return cheapest


def iter_entries(deriver: Deriver, ideal: Draft) -> Iterator[Entry]:
    """Yield the designs that meet the same goals as ``ideal``, from the best to the worst."""
    reason = explain_concession(ideal)
    for base, architecture in _iter_architectures(deriver, ideal):
        for nodes in iter_node_concessions(base.design):
            draft = deriver.adjust(base, nodes, reason)
            if draft is not None and is_as_sound(draft, ideal):
                yield Entry(draft, (*nodes, *architecture))


def explain_concession(ideal: Draft) -> str:
    """Return the reason for an answer that the budget decided."""
    budget = format_whole_dollars(ideal.design.goals.monthly_budget_usd or 0)
    return f"This option lowers the cost, which would otherwise exceed your budget of {budget}."


def _iter_architectures(deriver: Deriver, ideal: Draft) -> Iterator[Entry]:
    """Yield ``ideal``, and then each further concession with every combination of earlier ones."""
    entries = [Entry(ideal, ())]
    yield entries[0]
    for concession in list_architecture_concessions(ideal.design):
        for base, made in list(entries):
            draft = deriver.adjust(base, [concession], explain_concession(ideal))
            if draft is None or draft.design == base.design or not is_as_sound(draft, ideal):
                continue
            if deriver.gives_up_needed_eks(base, draft):
                continue
            if draft.total - base.total < base.total * _MOST_EXTRA_SHARE + _MOST_EXTRA_USD:
                entries.append(Entry(draft, (*made, concession)))
                yield entries[-1]
