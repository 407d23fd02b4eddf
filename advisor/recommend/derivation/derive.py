"""Derives a design from its needs and its given answers. Other modules call ``edit`` instead.

The stages choose the architecture, and the sizer adds the nodes. A goal that is still missed tries
the repairs. The amount of a budget decides nothing here. See docs/methods/recommendations.md.
"""

from __future__ import annotations

from advisor.recommend.answers.given import Given
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.deriver import Deriver
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.layouts import get_chosen_spot_share


def derive_design(given: Given, context: DerivationContext, *, is_new: bool = True) -> Derivation:
    """Return the design that follows from ``given``.

    Args:
        is_new: False to change ``given.design`` in place, and only in its architecture and nodes.

    Raises:
        UnschedulableWorkloadError: No possible node platform can run one of the workloads.
    """
    share = get_chosen_spot_share(given.design, context.catalog) if given.holds_spot_share else None
    deriver = Deriver(given.hold_implied_settings(), context, is_new=is_new, spot_share=share)
    draft = deriver.build_ideal()
    return Derivation(draft.design, draft.evaluation, draft.choices, (), draft.evaluation)
