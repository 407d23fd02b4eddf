"""Search for cheaper or more available variants of a design."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from advisor.actions.designs import copy_design, move_to_region
from advisor.actions.loading.cluster import Cluster
from advisor.actions.savings import ClusterSavings, list_savings
from advisor.errors import (
    AdvisorError,
)
from advisor.evaluate import Evaluation
from advisor.explore import Exploration, PlatformFront, SearchResult
from advisor.explore.by_platform import price_other_platforms
from advisor.explore.derived_designs import derive_platform_fronts
from advisor.explore.platforms import derive_with_answer
from advisor.explore.variable_settings import ALL_SETTINGS
from advisor.model.design import Design, is_imported
from advisor.recommend.answers.given import follows_from_answers
from advisor.savings import SavingsList
from advisor.savings.saving import MACHINES
from advisor.store.designs import DesignStore, SavedDesignFile
from advisor.store.files import is_path


@dataclass(frozen=True, slots=True)
class ExplorationResult:
    """The savings of a cluster, and the best trade-offs for each region and platform."""

    savings: ClusterSavings
    fronts: tuple[PlatformFront, ...]
    unpriced_regions: tuple[str, ...]
    complete: bool
    """False if the search was interrupted; ``fronts`` then holds what was found so far."""
    platforms: tuple[tuple[str, SearchResult], ...] | None = None
    """The cluster on each other platform, if that takes the place of ``fronts``."""

    @property
    def designs(self) -> list[SearchResult]:
        """Every design that was found, in the order of the numbers that ``--take`` accepts."""
        savings = map(SearchResult.from_saving, self.savings.ranked.numbered)
        return [*savings, *(point for front in self.fronts for point in front.points)]


def explore(
    cluster: Cluster,
    *,
    free: Sequence[str] = (),
    hold: Sequence[str] = (),
    regions: Sequence[str] = (),
    progress: Callable[[int, int], None] | None = None,
    on_region: Callable[[str, int, int], None] | None = None,
) -> ExplorationResult:
    """List the savings, then search for variants in ``regions``, by default the design's own.

    ``free`` and ``hold`` name decisions that may and may not change. ``on_region`` is called before
    each region with its name, the number of finished regions and the total.

    Without ``free`` or held nodes, the variants of a derived design are derived too.
    """
    # Only the search can keep the same nodes on another platform.
    derives = not free and {MACHINES, ALL_SETTINGS}.isdisjoint(n.partition(":")[0] for n in hold)
    starts, unpriced = _evaluate_in_regions(cluster, regions, derives=derives)
    judgement = cluster.context.judgement
    if progress is not None:
        judgement = replace(judgement, progress=progress)
    found: list[PlatformFront] = []
    savings = ClusterSavings(SavingsList(), {})
    try:
        savings = list_savings(cluster, free=free, hold=hold)
        for finished, start in enumerate(starts):
            if on_region is not None:
                on_region(start.design.placement.region, finished, len(starts))
            if follows_from_answers(start.design) and derives:
                found.extend(derive_platform_fronts(start, judgement, hold))
            else:
                found.extend(Exploration(start, judgement, free, hold).trade_offs())
    except KeyboardInterrupt:
        return ExplorationResult(savings, tuple(found), unpriced, complete=False)
    return ExplorationResult(savings, tuple(found), unpriced, complete=True)


def explore_savings(cluster: Cluster, *, hold: Sequence[str] = ()) -> ExplorationResult:
    """List the savings, and price the other platforms without searching their variants."""
    savings = ClusterSavings(SavingsList(), {})
    try:
        savings = list_savings(cluster, hold=hold)
        platforms = price_other_platforms(cluster.design_evaluation, cluster.context.judgement)
    except KeyboardInterrupt:
        return ExplorationResult(savings, (), (), complete=False, platforms=())
    return ExplorationResult(savings, (), (), complete=True, platforms=tuple(platforms))


def save_variant(
    cluster: Cluster, design: Design, output: str | None, store: DesignStore
) -> SavedDesignFile:
    """Save a variant to ``output`` (a name or a path), or over the design it was derived from."""
    if output is not None:
        if folder := cluster.folder_design:
            # It knows which values were derived, which the files do not show.
            design = design.model_copy(update={"origin": folder.current.origin})
        # The name of an imported design is that of a running cluster, which exports must keep.
        if not is_path(output) and not is_imported(design):
            design = copy_design(design, output, keep_description=False)
        return store.save(output, design)
    if cluster.input.saved is None or cluster.imported is not None:
        raise AdvisorError(
            f"Cannot edit {cluster.reference} in place.",
            hint="Save the result as a new design with --name NAME.",
        )
    return store.save(cluster.reference, design, expected=cluster.input.saved.digest)


def _evaluate_in_regions(
    cluster: Cluster, regions: Sequence[str], *, derives: bool
) -> tuple[list[Evaluation], tuple[str, ...]]:
    """Evaluate the design in each region that has instance prices, and list the other regions."""
    if not regions:
        return [cluster.design_evaluation], ()
    evaluations, unpriced, context = [], [], cluster.context
    for region in dict.fromkeys(regions):
        design = move_to_region(cluster.design, region, context.catalog)
        if not context.catalog.book(region).priced_instance_types():
            unpriced.append(region)
        elif derives and follows_from_answers(design) and design != cluster.design:
            now = cluster.design_evaluation
            moved = derive_with_answer(now, "region", region, context.evaluate, context.rules)
            evaluations.append(moved)
        else:
            evaluations.append(context.evaluate(design))
    if not evaluations:
        raise AdvisorError(
            f"No instance prices are available for {' and '.join(unpriced)}.",
            hint="Download them from AWS: k8s-advisor prices refresh",
        )
    return evaluations, tuple(unpriced)
