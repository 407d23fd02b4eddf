"""Estimates data downtime from failures of volumes, their AZs and their nodes.

All figures are for one given volume, not for the failure of any volume in the cluster.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from enum import StrEnum
from functools import lru_cache

from advisor.availability import cause
from advisor.availability.cause import DowntimeCauseModel, EventFrequency
from advisor.availability.common_causes import build_region_outage_cause
from advisor.availability.estimate import MINUTES_PER_YEAR, DowntimeBreakdown
from advisor.availability.parameters import Parameters
from advisor.availability.scenario import Scenario
from advisor.text import pluralize


class VolumeClass(StrEnum):
    """Storage types, grouped by failure behavior."""

    GENERAL = "general"
    """EBS gp2, gp3 or io1: one zone, AFR 0.1-0.2 %."""
    DURABLE = "durable"
    """EBS io2: one zone, AFR 0.001 %."""
    REGIONAL = "regional"
    """EFS in regional mode: every zone of the region."""


@dataclass(frozen=True, slots=True)
class Volumes:
    """The storage properties that determine data downtime.

    ``count`` is the number of volumes. ``zone_copies`` is the number of AZs that the application
    replicates its data to, or 1 for a plain EBS volume. ``snapshots``: a volume can be restored.
    """

    count: int = 0
    volume_class: VolumeClass = VolumeClass.GENERAL
    zone_copies: int = 1
    snapshots: bool = True


@lru_cache(maxsize=512)
def estimate_data_downtime(volumes: Volumes, parameters: Parameters) -> DowntimeBreakdown:
    """Estimate the minutes per year in which a given piece of data is unavailable.

    If the design stores no data, the result has no terms and ``applies`` is false.
    """
    return cause.build_downtime_breakdown(iter_data_downtime_causes(volumes), parameters)


def iter_data_downtime_causes(volumes: Volumes) -> Iterator[DowntimeCauseModel]:
    """Yield the causes of data downtime, if the design stores data."""
    if volumes.count <= 0:
        return
    if volumes.volume_class is not VolumeClass.REGIONAL:
        yield _build_zone_outage_cause(volumes)
        yield _build_node_failure_cause(volumes)
        yield _build_volume_failure_cause(volumes)
    yield build_region_outage_cause()


def _build_zone_outage_cause(volumes: Volumes) -> DowntimeCauseModel:
    copies = max(1, volumes.zone_copies)

    def explanation(base: Scenario) -> str:
        event = f"{base.zone_rate_per_year:g} AZ outages per year x {base.zone_mttr_hours:g} h"
        if copies == 1:
            return f"An EBS volume exists in only one AZ: {event}."
        return (
            f"All {copies} AZs with a replica must fail at once: ({event}) to the power of "
            f"{copies}."
        )

    return DowntimeCauseModel(
        "zone_loss",
        "Outage of the volume's AZ",
        ("zone.rate_per_year", "zone.mttr_hours"),
        lambda s: s.zone_down**copies * MINUTES_PER_YEAR,
        explanation,
        (lambda s: EventFrequency(s.zone_rate_per_year)) if copies == 1 else None,
    )


def _build_node_failure_cause(volumes: Volumes) -> DowntimeCauseModel:
    lone = volumes.zone_copies <= 1

    def away(scenario: Scenario) -> float:
        return scenario.reschedule_minutes + scenario.node_detach_seconds / 60

    def explanation(base: Scenario) -> str:
        if not lone:
            return "Another replica serves the data while one node is down."
        return (
            f"{base.instance_rate_per_year:g} node failures per year x {away(base):.1f} min to "
            "attach the volume to another node (detection, eviction, forced detach and pod start)."
        )

    return DowntimeCauseModel(
        "node_loss",
        "Failure of the volume's node",
        (
            "instance.rate_per_year",
            "node.detect_seconds",
            "node.evict_seconds",
            "node.detach_seconds",
            "pod.start_seconds",
        ),
        lambda s: s.instance_rate_per_year * away(s) if lone else 0.0,
        explanation,
        lambda s: EventFrequency(s.instance_rate_per_year),
    )


def _build_volume_failure_cause(volumes: Volumes) -> DowntimeCauseModel:
    durable = volumes.volume_class is VolumeClass.DURABLE
    lone = volumes.zone_copies <= 1

    def rate(scenario: Scenario) -> float:
        return scenario.volume_afr_io2 if durable else scenario.volume_afr_gp3

    def explanation(base: Scenario) -> str:
        expected = (
            f"{volumes.count * rate(base):.2g} expected failures per year for {volumes.count} "
            f"{pluralize('volume', volumes.count)}"
        )
        if not lone:
            return f"{expected}. Another replica serves the data."
        if volumes.snapshots:
            return (
                f"{expected}. A restore from a snapshot takes {base.volume_restore_minutes:g} min."
            )
        return (
            f"{expected}. Without snapshots, the data is lost permanently. The estimate counts "
            f"only the "
            f"{base.volume_restore_minutes:g} min to replace the volume."
        )

    return DowntimeCauseModel(
        "volume_loss",
        "Volume failure",
        ("volume.afr_io2" if durable else "volume.afr_gp3", "volume.restore_minutes"),
        lambda s: rate(s) * s.volume_restore_minutes * lone,
        explanation,
        lambda s: EventFrequency(rate(s)),
    )
