"""Finds the Pareto-optimal variants of an existing design on each platform."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cached_property

from advisor.availability import Parameters, budget_minutes
from advisor.catalog import Catalog, SupportState
from advisor.changes import Assessor, EditInspector, LossKind, list_losses
from advisor.changes.assessment import FollowEdit
from advisor.changes.guards.billing import has_reservations
from advisor.changes.scheduling_check import SchedulingCheck
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.explore.derived_savings import find_edit_follower
from advisor.explore.platforms import PLATFORMS, convert_within_goals
from advisor.explore.saving_search import SavingSearch
from advisor.explore.search import (
    DesignSearch,
    SearchResult,
    is_safe_saving,
    list_error_and_warning_rules,
)
from advisor.explore.variable_settings import VariableSetting, list_variable_settings
from advisor.model.changes import Changes, apply_changes
from advisor.model.design import Design
from advisor.plan import has_known_instances
from advisor.recommend.context import DerivationContext
from advisor.recommend.ranking.platform_names import get_platform_name
from advisor.rules import RuleBook
from advisor.savings import SavingsList
from advisor.scenarios import list_regressions

Progress = Callable[[int, int], None]
"""A callback for (platforms searched, total). Raising an exception cancels the search."""


@dataclass(frozen=True, slots=True)
class SearchContext:
    """The catalog, rules, parameters and evaluator that a search uses."""

    catalog: Catalog
    rules: RuleBook
    parameters: Parameters
    evaluate: Callable[[Design], Evaluation]
    progress: Progress = lambda *_: None

    def search(
        self,
        now: Evaluation,
        free: Collection[str] = (),
        hold: Collection[str] = (),
        most_minutes: float = math.inf,
        original: Design | None = None,
    ) -> DesignSearch:
        """Create a search over the variants of ``now``. Raises for invalid ``free`` or ``hold``.

        No variant leaves more pods Pending than ``original``, by default the design of ``now``.
        """
        check = SchedulingCheck(original or now.design, self.catalog)
        knobs = self._list_settings(now, free, hold)
        return DesignSearch(
            now,
            self.evaluate,
            self.catalog,
            self.rules,
            self.parameters,
            knobs,
            most_minutes,
            check,
            SavingSearch(Assessor(now, self.catalog, self.evaluate), knobs, free, hold),
        )

    def search_savings(
        self,
        now: Evaluation,
        free: Collection[str] = (),
        hold: Collection[str] = (),
        inspector: EditInspector | None = None,
        follow: FollowEdit | None = None,
    ) -> SavingSearch:
        """Create a search for the savings of ``now``. Raises for invalid ``free`` or ``hold``.

        ``follow`` gives each saving its nodes. By default, those of a derived design follow.
        """
        settings = self._list_settings(now, free, hold, with_instances=False)
        if follow is None and not (free or hold):
            derivation = DerivationContext(self.evaluate, self.catalog, self.rules)
            follow = find_edit_follower(now.design, derivation)
        assessor = Assessor(now, self.catalog, self.evaluate, inspector, follow)
        return SavingSearch(assessor, settings, free, hold)

    def _list_settings(
        self,
        now: Evaluation,
        free: Collection[str],
        hold: Collection[str],
        *,
        with_instances: bool = True,
    ) -> tuple[VariableSetting, ...]:
        settings = list_variable_settings(
            now.design, self.catalog, free, hold, with_instances=with_instances
        )
        if has_reservations(now.design):
            kept = (self._keep_reservations(now.design, setting) for setting in settings)
            settings = tuple(setting for setting in kept if len(setting.options) > 1)
        support = self.catalog.calendar.support_state(now.design.kubernetes.version, now.today)
        if support is SupportState.STANDARD:
            return settings
        # EKS rejects a change of the upgrade policy once a cluster is in extended support.
        return tuple(setting for setting in settings if setting.id != "support-type")

    def _keep_reservations(self, design: Design, setting: VariableSetting) -> VariableSetting:
        """Drop the options that only seem cheaper, because a reservation is billed anyway."""

        def wastes_reservation(changes: Changes) -> bool:
            try:
                losses = list_losses(design, apply_changes(design, changes), self.catalog)
            except AdvisorError:  # the option may be valid together with another setting
                return False
            return any(loss.kind is LossKind.RESERVATION for loss in losses)

        current, *others = setting.options
        kept = (option for option in others if not wastes_reservation(option.changes))
        return replace(setting, options=(current, *kept))


@dataclass(frozen=True, slots=True)
class PlatformFront:
    """The search results for one platform."""

    platform: str
    region: str
    now: Evaluation
    """The design that the variants are derived from."""
    points: tuple[SearchResult, ...]
    """The Pareto-optimal designs, cheapest first."""
    savings: tuple[SearchResult, ...]
    """The safe savings. Only ``Exploration.fronts`` sets them, for the current platform."""
    knobs: tuple[str, ...]
    """The IDs of the settings that were varied."""
    designs: int
    exact: bool
    """False if the search stopped early, so better designs may exist."""
    untabled: tuple[str, ...] = ()
    """Rules that read too many settings to tabulate, and were checked per design instead."""
    brings: tuple[str, ...] = ()
    """Rules with errors or warnings on this platform that the original design does not have."""
    is_derived: bool = False
    """Whether ``points`` were derived from other answers, and not found by a search."""


class Exploration:
    """The searches around one design, one per platform.

    Searches are cached, so locking more settings later reuses their tables.
    """

    def __init__(
        self,
        now: Evaluation,
        by: SearchContext,
        free: Collection[str] = (),
        hold: Collection[str] = (),
    ) -> None:
        """Prepare the searches. If the design meets its availability target, all results do too."""
        self._now, self._by, self._free, self._hold = now, by, free, hold
        self._found: list[tuple[str, DesignSearch]] = []
        self._others = self._searches()

    def fronts(self, hold: Collection[str] = ()) -> Iterator[PlatformFront]:
        """Yield each platform's results, current platform first, with ``hold`` locked for this
        call.

        Raises:
            NotFoundError: The exploration's ``free`` or ``hold`` names an unknown setting.
            AdvisorError: The design has no known instance types.
        """
        for place, front in enumerate(self.trade_offs(hold)):
            rows = () if place else self.list_savings(hold).rows
            safe = (SearchResult.from_saving(row) for row in rows if row.is_safe)
            yield replace(front, savings=tuple(safe))

    def list_savings(self, hold: Collection[str] = ()) -> SavingsList:
        """Return the savings on the current platform that change no setting in ``hold``."""
        return self._saving_search.find(hold)

    @cached_property
    def _saving_search(self) -> SavingSearch:
        return self._by.search_savings(self._now, self._free, self._hold)

    def trade_offs(self, hold: Collection[str] = ()) -> Iterator[PlatformFront]:
        """Yield the results of ``fronts`` without their savings."""
        for place in range(len(PLATFORMS)):
            self._by.progress(place, len(PLATFORMS))
            if place == len(self._found):
                more = next(self._others, None)
                if more is None:
                    return
                self._found.append(more)
            platform, search = self._found[place]
            front = _build_platform_front(platform, search.holding(hold))
            if search.now is not self._now:  # the move to this platform has losses too
                original, catalog = self._now.design, self._by.catalog
                points = tuple(point.compared_with(original, catalog) for point in front.points)
                front = replace(front, points=points)
            yield replace(front, brings=list_new_problem_rules(self._now, search.now))

    @property
    def knobs(self) -> tuple[VariableSetting, ...]:
        """The settings of all platforms searched so far, any of which can be locked."""
        return tuple({k.id: k for _, search in self._found for k in search.knobs}.values())

    def _searches(self) -> Iterator[tuple[str, DesignSearch]]:
        _require_known_instances(self._now.design)
        target = budget_minutes(self._now.design.goals.availability_percent / 100)
        kept = self._now.availability.serving.estimate.base <= target
        most = target if kept else math.inf
        yield get_platform_name(self._now.design), self._search(self._now, most)
        for platform, moved in convert_within_goals(self._now, self._by.evaluate, self._by.rules):
            yield platform, self._search(moved, most)

    def _search(self, now: Evaluation, most: float) -> DesignSearch:
        return self._by.search(now, self._free, self._hold, most, self._now.design)


def price_other_platforms(now: Evaluation, by: SearchContext) -> list[tuple[str, SearchResult]]:
    """Return the design on each other platform, without a search for better settings."""
    _require_known_instances(now.design)
    return [
        (platform, SearchResult({}, (), moved).compared_with(now.design, by.catalog))
        for platform, moved in convert_within_goals(now, by.evaluate, by.rules)
    ]


def _require_known_instances(design: Design) -> None:
    """Raise ``AdvisorError`` if the design has no instance types that could be compared."""
    if not has_known_instances(design):
        raise AdvisorError(
            f'Cannot search for alternatives to "{design.name}": no instance types are set.',
            hint="Set control_plane.instance_type and the sizes in nodes.pools first.",
        )


def list_new_problem_rules(before: Evaluation, after: Evaluation) -> tuple[str, ...]:
    """Return the rules that definitely report an error or warning only for ``after``."""
    fired = {finding.rule for finding in after.findings.fired}
    new = list_error_and_warning_rules(after) - list_error_and_warning_rules(before)
    return tuple(sorted(new & fired))


def find_platform_fronts(
    now: Evaluation, by: SearchContext, free: Collection[str] = (), hold: Collection[str] = ()
) -> Iterator[PlatformFront]:
    """Yield each platform's best designs. Raises the same errors as ``Exploration.fronts``."""
    return Exploration(now, by, free, hold).fronts()


def find_cheapest_without_regression(
    now: Evaluation, fronts: Iterable[PlatformFront]
) -> SearchResult | None:
    """Return the cheapest design that is a safe saving, or None. See ``is_safe_saving``."""
    fronts = tuple(fronts)
    variants = [*(p for f in fronts for p in f.points), *(s for f in fronts for s in f.savings)]
    variants.sort(key=lambda variant: variant.figures)
    return next((variant for variant in variants if is_safe_saving(now, variant)), None)


def list_distinct_points(front: PlatformFront) -> list[SearchResult]:
    """Return the points that beat every cheaper one in a scenario or in self-managed components.

    The others differ only in estimated downtime.
    """
    distinct: list[SearchResult] = []
    for point in front.points:
        if all(_has_advantage(point, cheaper) for cheaper in distinct):
            distinct.append(point)
    return distinct


def _has_advantage(point: SearchResult, other: SearchResult) -> bool:
    fewer_components = point.figures[2] < other.figures[2]
    return fewer_components or bool(
        list_regressions(point.evaluation.scenarios, other.evaluation.scenarios)
    )


def _build_platform_front(platform: str, search: DesignSearch) -> PlatformFront:
    points = search.front()
    return PlatformFront(
        platform,
        search.now.design.placement.region,
        search.now,
        points,
        (),
        tuple(knob.id for knob in search.free),
        search.designs,
        search.exact,
        search.untabled,
    )
