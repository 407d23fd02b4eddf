"""Short names for the AZs of a simulation, so that clusters in different Regions share a result."""

from __future__ import annotations

from collections.abc import Iterable

from advisor.scheduling.placement import PendingPods


class ZoneAliases:
    """Names AZs by their rank, which keeps the order that breaks ties. Others keep their name."""

    def __init__(self, zones: Iterable[str] = ()) -> None:
        self._aliases = {zone: f"{rank:02}" for rank, zone in enumerate(sorted(set(zones)))}
        self._names = {alias: zone for zone, alias in self._aliases.items()}

    def get_alias(self, zone: str) -> str:
        """Return what the simulation calls an AZ."""
        return self._aliases.get(zone, zone)

    def get_name(self, alias: str) -> str:
        """Return what the design calls an AZ."""
        return self._names.get(alias, alias)

    def restore_names(self, pods: PendingPods) -> PendingPods:
        """Return ``pods`` with the design's names of their AZs."""
        return pods._replace(zones=frozenset(map(self.get_name, pods.zones)))
