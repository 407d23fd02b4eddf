"""Derives the recommended design, and those to show beside it. Each of these is one edit of it."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from functools import cached_property

from advisor.decisions.decision import Value
from advisor.decisions.offers import is_option_possible
from advisor.model.derived_fields import SPOT_SHARE
from advisor.model.design import Design
from advisor.model.vocabulary import NodeAutoscaler
from advisor.recommend.answers.applying import get_question
from advisor.recommend.answers.given import AUTOSCALER, MANAGED, Given, Holder
from advisor.recommend.answers.provisioners import CONTROL_PLANE_FIELDS
from advisor.recommend.concessions import MOST_SPOT, SOME_SPOT
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.arrival_orders import describe_missing_nodes
from advisor.recommend.derivation.budget import fit_budget
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.edits.edit import edit
from advisor.recommend.layouts import uses_spot
from advisor.recommend.proposals.lean import is_worth_offering, list_lean_answers
from advisor.sizing.unschedulable import UnschedulableWorkloadError

_ENGINES = (NodeAutoscaler.CLUSTER_AUTOSCALER, NodeAutoscaler.KARPENTER, NodeAutoscaler.AUTO_MODE)


class Alternatives:
    """The recommended design and its neighbors. Each is derived on first use."""

    def __init__(
        self,
        given: Given,
        context: DerivationContext,
        *,
        recommended: Derivation | None = None,
        stop_if_cancelled: Callable[[], object] = lambda: None,
    ) -> None:
        """Derive the recommended design, unless the caller has it.

        ``stop_if_cancelled`` is called before each further design, and may raise.

        Raises:
            UnschedulableWorkloadError: No platform can run one of the workloads.
        """
        self.given, self._context = given, context
        self._stop_if_cancelled = stop_if_cancelled
        self.recommended = recommended or _recommend(given, context)
        self.unschedulable: dict[str, UnschedulableWorkloadError] = {}
        """Why a node platform has no design, by autoscaler."""

    @cached_property
    def node_platforms(self) -> dict[NodeAutoscaler, Derivation]:
        """The design with each other autoscaler, unless the user gave one."""
        design, question = self.recommended.design, get_question("autoscaler")
        if AUTOSCALER in self.given.values:
            return {}
        derivations = {}
        for engine in _ENGINES:
            is_other = engine is not design.autoscaling.engine
            if is_other and is_option_possible(question, engine.value, design):
                derivations[engine] = self.derive({AUTOSCALER: engine.value})
        return {engine: other for engine, other in derivations.items() if other is not None}

    @cached_property
    def self_managed(self) -> Derivation | None:
        """The design on a self-managed control plane, if the answers leave that open."""
        values = self.given.values
        is_open = not any(values.get(path) for path in (*CONTROL_PLANE_FIELDS, AUTOSCALER))
        is_eks = self.recommended.design.control_plane.managed
        return self.derive({MANAGED: False}) if is_open and is_eks else None

    @cached_property
    def managed(self) -> Derivation | None:
        """The design on EKS, if only the budget made the recommended one self-managed."""
        was_eks = self.recommended.without_budget.design.control_plane.managed
        is_eks = self.recommended.design.control_plane.managed
        return self.derive({MANAGED: True}) if was_eks and not is_eks else None

    @cached_property
    def lean(self) -> Derivation | None:
        """The lean production design, if the workload is small and it saves enough."""
        ideal = self.recommended.without_budget
        answers = list_lean_answers(ideal.design, self.given)
        lean = self.derive(answers, release=[Holder.BUDGET]) if answers else None
        if lean and is_worth_offering(lean.total, ideal.bill.total):
            return lean
        return None

    @cached_property
    def spot_shares(self) -> list[Derivation]:
        """The recommended platform with other shares of Spot."""
        design = self.recommended.design
        if not design.goals.allow_spot:
            return []
        shares = (0,) if uses_spot(design) else (SOME_SPOT, MOST_SPOT)
        variants = [self.derive({SPOT_SHARE: share}) for share in shares]
        return [*_iter_worthwhile(variants, [self.recommended])]

    @cached_property
    def spot_variants(self) -> list[Derivation]:
        """The designs of ``spot_shares``, and the other platforms with the most Spot."""
        platforms = list(self.node_platforms.values())
        on_demand = [other.design for other in platforms if not uses_spot(other.design)]
        variants = [self.derive_with_spot(design) for design in on_demand]
        return [*self.spot_shares, *_iter_worthwhile(variants, platforms)]

    def derive_with_spot(self, design: Design) -> Derivation | None:
        """Return the platform of ``design`` with as much Spot as its workload allows."""
        own = self.recommended.design
        answers: dict[str, Value] = {SPOT_SHARE: MOST_SPOT}
        if design.control_plane.managed != own.control_plane.managed:
            answers[MANAGED] = design.control_plane.managed
        elif design.autoscaling.engine is not own.autoscaling.engine:
            answers[AUTOSCALER] = design.autoscaling.engine.value
        return self.derive(answers) if design.goals.allow_spot else None

    def derive(
        self, answers: Mapping[str, Value], release: Collection[Holder] = ()
    ) -> Derivation | None:
        """Return the design with further given answers; None if it cannot run a workload."""
        self._stop_if_cancelled()
        design = self.recommended.design
        if AUTOSCALER in answers:
            # Whoever picks a node platform has picked its control plane too.
            answers = {**answers, MANAGED: design.control_plane.managed}
        try:
            return edit(design, [answers], self._context, release=release).require_derivation()
        except UnschedulableWorkloadError as error:
            if AUTOSCALER in answers:
                self.unschedulable[answers[AUTOSCALER]] = error
            return None


def _recommend(given: Given, context: DerivationContext) -> Derivation:
    """Only this design passes the full number of arrival orders."""
    best = fit_budget(given, context)
    if describe_missing_nodes(best.design, context.catalog):
        return fit_budget(given.record(needs_all_orders=True), context)
    return best


def _iter_worthwhile(
    variants: list[Derivation | None], shown: list[Derivation]
) -> Iterator[Derivation]:
    """Leave out repetitions, and Spot that costs no less than its platform does without."""
    known = list(shown)
    for variant in filter(None, variants):
        engine, total = variant.design.autoscaling.engine, variant.evaluation.bill.total
        same = [other for other in known if other.design.autoscaling.engine is engine]
        is_repetition = any(other.design.nodes == variant.design.nodes for other in same)
        is_needless = uses_spot(variant.design) and any(
            not uses_spot(other.design) and other.evaluation.bill.total <= total for other in same
        )
        if not (is_repetition or is_needless):
            known.append(variant)
            yield variant
