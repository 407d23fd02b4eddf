"""The part that one exported cluster has in the Route 53 routing between Regions."""

from __future__ import annotations

from typing import NamedTuple

from advisor.model.design import Design
from advisor.plan.regions.failover import Failover, TrafficSwitch, plan_failover


class Routing(NamedTuple):
    """The design of an additional Region describes one cluster, so its export also needs this."""

    primary: Design
    failover: Failover
    region: str
    """The Region of the exported cluster."""

    @property
    def is_primary(self) -> bool:
        """Whether this is the cluster in the design's own Region."""
        return self.region == self.primary.placement.region

    @property
    def checks_hosts(self) -> bool:
        """Whether each host has a health check in this cluster.

        A standby has none, so that Route 53 answers with it whenever the primary is unhealthy.
        """
        if self.failover.switch is TrafficSwitch.HEALTH_CHECKS:
            return self.is_primary
        return self.failover.switch is TrafficSwitch.LATENCY_RECORDS

    @property
    def creates_switch(self) -> bool:
        """Whether this cluster's records follow the switch that the failover script turns."""
        return self.failover.switch is TrafficSwitch.SCRIPT and self.is_primary

    @property
    def turns_switch(self) -> bool:
        """Whether this cluster takes over with the failover script."""
        return self.failover.switch is TrafficSwitch.SCRIPT and not self.is_primary


def plan_routing(design: Design, region: str = "") -> Routing | None:
    """Return the part of the cluster in ``region``, or None if Route 53 does not route to it.

    The default is the design's own Region. A failover record has only one secondary.
    """
    failover = plan_failover(design)
    if failover is None or failover.switch is TrafficSwitch.MANUAL:
        return None
    routing = Routing(design, failover, region or design.placement.region)
    is_paired = routing.is_primary or region == failover.region
    return routing if is_paired or failover.switch is TrafficSwitch.LATENCY_RECORDS else None
