"""Derives a whole design from the given answers.

The stages choose the architecture, and ``advisor.sizing`` adds the nodes. If the result misses a
goal, more resilient options are tried. Concessions that the design records are applied here, but
``budget`` chooses them. See docs/methods/recommendations.md.

To change a design, call ``advisor.recommend.edits.edit`` instead of this module.
"""

from __future__ import annotations

from advisor.recommend.answers.given import Given
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.draft_search import DraftSearch
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.layouts import get_chosen_spot_share


def derive_design(
    given: Given, context: DerivationContext, *, from_scratch: bool = True
) -> Derivation:
    """Return the design that follows from ``given``.

    Args:
        from_scratch: False to start from ``given.design``, and change only architecture and nodes.

    Raises:
        UnschedulableWorkloadError: No possible node platform can run one of the workloads.
    """
    held_spot_share = None
    if given.holds_spot_share:
        held_spot_share = get_chosen_spot_share(given.design, context.catalog)
    search = DraftSearch(
        given.hold_implied_settings(),
        context,
        from_scratch=from_scratch,
        spot_share=held_spot_share,
    )
    draft = search.find_best_draft()
    return Derivation(
        draft.design,
        draft.evaluation,
        draft.choices,
        concessions=(),
        without_budget=draft.evaluation,
        fixes=draft.fixes,
    )
