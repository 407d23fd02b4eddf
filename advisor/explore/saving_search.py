"""Limits the list of savings to the settings that may change, and adds those that were freed."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from functools import cached_property
from typing import Final

from advisor.changes import Assessor
from advisor.explore.derived_savings import derive_graviton_saving
from advisor.explore.variable_settings import ALL_SETTINGS, VariableSetting
from advisor.model.imported.assumed_fields import is_assumed
from advisor.recommend.answers.given import follows_from_answers
from advisor.savings import (
    Candidate,
    SavingKind,
    SavingsList,
    find_savings,
    list_candidates,
)
from advisor.savings.saving import MACHINES, SettingChange

_SETTINGS_WITH_PROPOSALS: Final = frozenset(
    {
        MACHINES,
        "control-plane-logs",
        "control-plane-machine",
        "control-plane-tier",
        "endpoints",
        "etcd-volume-type",
        "log-retention",
        "nat",
        "pool-purchase",
        "pool-spot",
        "volume-type",
    }
)
"""``advisor.savings`` proposes changes to these itself, with what each change risks."""


class SavingSearch:
    """The savings of one design. Repeating the search with more settings locked is fast."""

    def __init__(
        self,
        assessor: Assessor,
        settings: Sequence[VariableSetting],
        free: Collection[str] = (),
        hold: Collection[str] = (),
    ) -> None:
        """``settings`` come from ``list_variable_settings``, for ``free`` and ``hold``."""
        self.assessor = assessor
        self._settings, self._free, self._hold = settings, free, hold

    @cached_property
    def candidates(self) -> tuple[Candidate, ...]:
        """The changes that ``free`` and ``hold`` allow."""
        proposed = list_candidates(self.assessor.now, self.assessor.catalog)
        design, follow = self.assessor.now.design, self.assessor.follow
        if follow and follows_from_answers(design):
            proposed = derive_graviton_saving(design, proposed, follow, self.assessor.catalog)
        if ALL_SETTINGS in self._hold:
            proposed = [each for each in proposed if _changes_any(each, self._free)]
        allowed = (each for each in proposed if not _changes_any(each, self._hold))
        return (*allowed, *self._propose_options())

    def find(
        self,
        hold: Collection[str] = (),
        report_progress: Callable[[int, int], None] = lambda *_: None,
    ) -> SavingsList:
        """Return the savings that change none of the settings in ``hold``."""
        allowed = [each for each in self.candidates if not _changes_any(each, hold)]
        return find_savings(self.assessor, allowed, report_progress)

    def _propose_options(self) -> Iterator[Candidate]:
        design = self.assessor.now.design
        assumed = design.origin.assumed
        for setting in self._settings:
            if setting.id.partition(":")[0] in _SETTINGS_WITH_PROPOSALS:
                continue
            current, *others = setting.options
            for option in others:
                changes = {p: v for p, v in option.changes.items() if v != current.changes[p]}
                if changes and not any(is_assumed(assumed, path) for path in changes):
                    yield Candidate(
                        f"{setting.title}: {current.label} -> {option.label}",
                        changes,
                        SavingKind.SETTING,
                        setting.id,
                        (SettingChange(setting.id, setting.title, current.label, option.label),),
                    )


def _changes_any(candidate: Candidate, names: Collection[str]) -> bool:
    return any(
        setting.knob in names or setting.knob.partition(":")[0] in names
        for setting in candidate.settings
    )
