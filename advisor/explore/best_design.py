"""Finds the design to choose among the results of ``explore``, by the order of recommendations."""

from __future__ import annotations

from collections.abc import Mapping

from advisor.evaluate import Evaluation
from advisor.explore.search import SearchResult
from advisor.recommend.ranking.ordering import (
    Candidate,
    Objection,
    build_scope,
    choose,
    find_runner_up,
)
from advisor.recommend.ranking.reasons import explain_choice


def choose_result(
    now: Evaluation, results: Mapping[str, SearchResult]
) -> tuple[SearchResult, str] | None:
    """Return the best of ``results`` with the reason, or None if ``now`` is as good.

    The keys of ``results`` are the names that the reason uses.
    """
    scope = build_scope(now)
    current = Candidate("the current design", now, scope=scope, is_unnamed=True)
    candidates = {
        Candidate(name, result.evaluation, _find_objection(result), scope): result
        for name, result in results.items()
    }
    best = choose([current, *candidates]).best
    if current in best:
        return None
    winner = min(best, key=lambda candidate: candidate.total)
    rivals = [current, *(candidate for candidate in candidates if candidate is not winner)]
    return candidates[winner], explain_choice(winner, *find_runner_up(winner, rivals), "It")


def _find_objection(result: SearchResult) -> Objection | None:
    loss = next((loss for loss in result.losses if loss.needs_consent), None)
    return Objection(f"{{name}} would {{cost}}, but {loss.message}.") if loss else None
