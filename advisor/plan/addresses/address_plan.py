"""The address plan: what each subnet holds, how far the cluster can grow, and what is missing."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from ipaddress import ip_network
from math import ceil, inf
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design, is_imported
from advisor.model.values.cidrs import count_addresses
from advisor.model.vocabulary import NodeSubnets, SubnetRole, Tool
from advisor.plan.addresses.demand import (
    Consumer,
    Demand,
    count_fixed_addresses,
    count_node_addresses,
)
from advisor.plan.addresses.reserved_enis import uses_eni_configs
from advisor.plan.layout import (
    SMALLEST_SUBNET,
    PlannedSubnet,
    subnets,
    zones_in_use,
)
from advisor.plan.network.pod_subnets import list_pod_subnets, uses_subnet_discovery
from advisor.plan.provisioning import has_chosen_layout, is_isolated_vpc, nat_zones, vpc_exists

POD_ROLE: Final = "pod"
_PRIVATE: Final = (SubnetRole.NODE, SubnetRole.PRIVATE)
_PUBLIC: Final = (SubnetRole.PUBLIC,)
_MOST_ZONES_IN_EKSCTL_EIGHTHS: Final = 4


class SubnetUse(NamedTuple):
    """One subnet, and the addresses that the cluster takes from it."""

    zone: str
    role: str
    """A ``SubnetRole``, or ``POD_ROLE``."""
    cidr: str
    id: str | None
    available: int
    """The free addresses before the cluster takes any."""
    used: int = 0
    used_at_max: int = 0


class ZoneAddresses(NamedTuple):
    """The node subnets or the pod subnets of one AZ, at maximum size."""

    zone: str
    consumer: Consumer
    subnets: tuple[SubnetUse, ...]
    fixed: int
    """The addresses whose number does not follow that of the nodes."""
    growing: int

    @property
    def free(self) -> int:
        """The free addresses before the cluster takes any."""
        return sum(subnet.available for subnet in self.subnets)

    @property
    def needed(self) -> int:
        """The addresses that the cluster takes."""
        return self.fixed + self.growing

    @property
    def missing(self) -> int:
        """The addresses that the cluster needs beyond the free ones."""
        return max(0, self.needed - self.free)


class AddressPlan(NamedTuple):
    """The subnets of a design with their use."""

    subnets: tuple[SubnetUse, ...]
    zones: tuple[ZoneAddresses, ...]
    growth_factor: float
    outage_factor: float
    """How much an AZ grows when it takes over the nodes of another one."""

    @property
    def reserve(self) -> float:
        """The recommended multiple of the growing addresses."""
        return self.growth_factor * self.outage_factor

    def count_recommended(self, zone: ZoneAddresses) -> int:
        """Return the addresses that one AZ should have."""
        return zone.fixed + ceil(zone.growing * self.reserve)

    @property
    def tightest(self) -> ZoneAddresses | None:
        """The subnets that run out first. None if the cluster has no nodes."""
        growing = [zone for zone in self.zones if zone.growing]
        return min(growing, key=_measure_headroom, default=None)

    @property
    def headroom(self) -> float:
        """How many times the cluster fits at its maximum size."""
        return _measure_headroom(self.tightest) if self.tightest else inf

    @property
    def spare_ratio(self) -> float:
        """How many times the cluster fits at its maximum size during an AZ outage."""
        return self.headroom / self.outage_factor

    @property
    def has_reserve(self) -> bool:
        """Whether every AZ has the recommended addresses."""
        return self.headroom >= self.reserve

    @property
    def missing(self) -> int:
        """The addresses that are missing at maximum size."""
        return sum(zone.missing for zone in self.zones)


def _measure_headroom(zone: ZoneAddresses) -> float:
    return max(0, zone.free - zone.fixed) / zone.growing


def plan_addresses(design: Design, catalog: Catalog) -> AddressPlan | None:
    """Return the address plan. None if an instance type is unknown, or no subnets fit the VPC."""
    selector = SubnetSelector(design, catalog)
    desired = count_node_addresses(design, catalog, at_max=False)
    at_max = count_node_addresses(design, catalog, at_max=True)
    if desired is None or at_max is None or not subnets(design):
        return None
    fixed = count_fixed_addresses(design, catalog)
    zones = tuple(_iter_zone_addresses(selector, fixed, at_max))
    fixed.update((zone, Consumer.PUBLIC) for zone in nat_zones(design) if zone)
    used, most = selector.distribute(fixed + desired), selector.distribute(fixed + at_max)
    rows = tuple(row._replace(used=used[row], used_at_max=most[row]) for row in selector.subnets)
    zone_count = len({zone.zone for zone in zones})
    remaining = zone_count - 1 if design.goals.survive_zone_loss else zone_count
    growth = float(catalog.limit("vpc.growth_factor").number)
    return AddressPlan(rows, zones, growth, zone_count / remaining if remaining > 0 else 1)


def list_zone_addresses(design: Design, catalog: Catalog) -> tuple[ZoneAddresses, ...] | None:
    """Return only ``AddressPlan.zones``, which reads fewer fields than the whole plan."""
    at_max = count_node_addresses(design, catalog, at_max=True)
    if at_max is None or not subnets(design):
        return None
    fixed = count_fixed_addresses(design, catalog)
    return tuple(_iter_zone_addresses(SubnetSelector(design, catalog), fixed, at_max))


def count_missing_addresses(design: Design, catalog: Catalog) -> int:
    """Return the addresses that are known to be missing at maximum size."""
    zones = list_zone_addresses(design, catalog) or ()
    return sum(zone.missing for zone in zones)


def _iter_zone_addresses(
    selector: SubnetSelector, fixed: Demand, growing: Demand
) -> Iterator[ZoneAddresses]:
    taken = selector.distribute(fixed)
    for (zone, consumer), addresses in growing.items():
        if consumer is Consumer.PODS and not selector.has_pod_subnets:
            continue  # custom networking in subnets that the design does not state
        rows = selector.select(zone, consumer)
        yield ZoneAddresses(zone, consumer, rows, sum(taken[row] for row in rows), addresses)


class SubnetSelector:
    """Finds the subnets from which a consumer takes its addresses."""

    def __init__(self, design: Design, catalog: Catalog) -> None:
        pod_subnets = list_pod_subnets(design)
        self.has_pod_subnets = bool(pod_subnets)
        self.subnets: list[SubnetUse] = []
        for subnet in list_deployed_subnets(design):
            free = count_free_addresses(subnet.cidr, subnet.free_ips, catalog)
            self.subnets.append(SubnetUse(subnet.zone, subnet.role, subnet.cidr, subnet.id, free))
        for pods in pod_subnets:
            free = count_free_addresses(pods.cidr, pods.free_ips, catalog)
            self.subnets.append(SubnetUse(pods.zone, POD_ROLE, pods.cidr, pods.id, free))
        self._by_zone: dict[str, list[SubnetUse]] = {}
        for row in self.subnets:
            self._by_zone.setdefault(row.zone, []).append(row)
        self._uses_discovery = uses_subnet_discovery(design)
        self._uses_eni_configs = (
            self.has_pod_subnets and uses_eni_configs(design) and not is_imported(design)
        )
        is_public = design.network.node_subnets == NodeSubnets.PUBLIC
        self._roles: Mapping[Consumer, Sequence[Sequence[str]]] = {
            Consumer.NODES: (_PUBLIC, _PRIVATE) if is_public else (_PRIVATE, _PUBLIC),
            Consumer.PODS: ((POD_ROLE,),),
            Consumer.CONTROL_PLANE: ((SubnetRole.CLUSTER,), (SubnetRole.PRIVATE,), _PUBLIC),
            Consumer.INTERNAL: ((SubnetRole.PRIVATE,), _PRIVATE, _PUBLIC),
            Consumer.PUBLIC: (_PUBLIC,),
        }

    def select(self, zone: str, consumer: Consumer) -> tuple[SubnetUse, ...]:
        """Return the subnets of the first of the consumer's roles that the AZ has."""
        for roles in self._roles[consumer]:
            rows = tuple(row for row in self._by_zone.get(zone, ()) if row.role in roles)
            if rows and consumer is Consumer.NODES and self._uses_discovery:
                return (*rows, *self.select(zone, Consumer.PODS))
            if rows and consumer is Consumer.PODS and self._uses_eni_configs:
                return rows[:1]  # the ENIConfig of an AZ names one subnet
            if rows:
                return rows
        return ()

    def distribute(self, demand: Demand) -> Counter[SubnetUse]:
        """Divide each demand among its subnets, in proportion to their free addresses."""
        used: Counter[SubnetUse] = Counter()
        for (zone, consumer), addresses in demand.items():
            rows = self.select(zone, consumer) if addresses else ()
            left, free = addresses, sum(row.available for row in rows)
            for row in rows:
                share = ceil(left * row.available / free) if free else left
                used[row] += share
                left, free = left - share, free - row.available
        return used


def count_free_addresses(cidr: str, stated: int | None, catalog: Catalog) -> int:
    """Return a subnet's free addresses: as stated, or its size minus those that AWS reserves."""
    if stated is not None:
        return stated
    return max(0, count_addresses(cidr) - catalog.limit("vpc.reserved_ips_per_subnet").integer)


def list_deployed_subnets(design: Design) -> tuple[PlannedSubnet, ...]:
    """Return the planned subnets, or those of eksctl if it divides the VPC CIDR itself."""
    if not _is_divided_by_eksctl(design):
        return subnets(design)
    # eksctl v0.215.0, pkg/vpc/vpc.go, SetSubnets: equal blocks, of which the public ones are first.
    zones, vpc = zones_in_use(design), ip_network(design.network.vpc_cidr)
    bits = 3 if len(zones) <= _MOST_ZONES_IN_EKSCTL_EIGHTHS else 4
    if vpc.prefixlen + bits > SMALLEST_SUBNET:
        return ()
    places = [(zone, role) for role in (SubnetRole.PUBLIC, SubnetRole.PRIVATE) for zone in zones]
    blocks = zip(places, vpc.subnets(prefixlen_diff=bits), strict=False)
    planned = [PlannedSubnet(zone, role, str(block)) for (zone, role), block in blocks]
    public, private = planned[: len(zones)], planned[len(zones) :]
    return tuple(private) if is_isolated_vpc(design) else (*private, *public)


def _is_divided_by_eksctl(design: Design) -> bool:
    if design.provisioner.tool != Tool.EKSCTL or vpc_exists(design):
        return False
    if is_imported(design) and design.network.subnets:
        return False
    return bool(subnets(design)) and not (has_chosen_layout(design) or list_pod_subnets(design))
