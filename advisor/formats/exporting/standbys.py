"""The steps of ``apply.sh`` that create the clusters in other Regions."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Final

from advisor.formats.exporting.history import History
from advisor.formats.steps.calls import call_function
from advisor.formats.steps.library import Library
from advisor.formats.steps.scripts import LIFECYCLE
from advisor.formats.steps.step import Once, Phase, Step
from advisor.plan.traffic.replication import list_additional_cluster_regions

REGIONS_FOLDER: Final = "regions/"
STANDBY: Final = "standby"
_LIBRARY: Final = Library("advisor.formats.exporting", "standbys.sh", (LIFECYCLE,))


def create_standbys(regions: Iterable[str], history: History) -> Iterator[Step]:
    """Yield the steps for a new primary, and for the Regions that an edit added.

    A team may have chosen not to create a standby that the folder of an earlier release had.
    """
    if history.previous is not None:
        history.add_latest(STANDBY, list_additional_cluster_regions(history.previous))
    for region in regions:
        call = call_function(_LIBRARY, "create_standby", f"{REGIONS_FOLDER}{region}")
        step = Step(f"Create the cluster in {region}", [call], phase=Phase.CREATION)
        yield step
        if history.track(STANDBY, region, is_initial=not history.is_known):
            yield replace(step, phase=Phase.CHANGE, once=Once(STANDBY, region))
