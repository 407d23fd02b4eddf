"""The reasons for which a part of the cost differs between two designs."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import ClassVar, Generic, Literal, NamedTuple, TypeVar

from advisor.cost.charges import Charge
from advisor.model.vocabulary import Purchase

_T = TypeVar("_T")


@dataclass(frozen=True, slots=True)
class Change(Generic[_T]):
    """A value in the baseline, and in the design that is compared with it."""

    before: _T
    after: _T

    @property
    def differs(self) -> bool:
        """Whether the values are not equal."""
        return self.before != self.after


class Instances(NamedTuple):
    """The number of instances of each type, and their vCPUs."""

    counts: Mapping[str, int]
    vcpus: int

    @property
    def total(self) -> int:
        """The number of instances."""
        return sum(self.counts.values())


class Reserve(NamedTuple):
    """The nodes that run only to take over in an AZ outage."""

    zones: int
    spare_nodes: int
    nodes: int


class PurchaseMix(NamedTuple):
    """The percentage of vCPUs on Spot, and under each commitment. The rest is On-Demand."""

    spot_percent: int
    commitments: tuple[tuple[Purchase, int], ...]


@dataclass(frozen=True, slots=True)
class SpareNodes:
    """The designs keep different shares of spare nodes. None stands for no spare nodes."""

    kind: ClassVar = "spare-nodes"
    reserve: Change[Reserve | None]


@dataclass(frozen=True, slots=True)
class PeakCapacity:
    """Only one design keeps nodes for the peak load running."""

    kind: ClassVar = "peak-capacity"
    holds_peak: bool


@dataclass(frozen=True, slots=True)
class WorkloadSize:
    """The designs are sized for different workloads."""

    kind: ClassVar = "workload"
    measure: Literal["pods", "cpu", "memory"]
    size: Change[float]


@dataclass(frozen=True, slots=True)
class AddonRequests:
    """The add-ons, apart from DaemonSets, request different numbers of vCPUs."""

    kind: ClassVar = "add-ons"
    vcpus: Change[float]


@dataclass(frozen=True, slots=True)
class NodeShortfall:
    """One design needs all of its nodes, and would lack a resource with the other's ``nodes``."""

    kind: ClassVar = "node-shortfall"
    is_baseline: bool
    nodes: int
    resource: str
    at_peak: bool
    after_zone_outage: bool


@dataclass(frozen=True, slots=True)
class InstanceCount:
    """The designs run different numbers or sizes of instances."""

    kind: ClassVar = "instances"
    instances: Change[Instances]


@dataclass(frozen=True, slots=True)
class InstancePrice:
    """The instance types differ in their On-Demand price per vCPU, in the baseline's Region."""

    kind: ClassVar = "instance-type"
    types: Change[tuple[str, ...]]
    ratio: float


@dataclass(frozen=True, slots=True)
class PurchaseOption:
    """The instances are paid for in different ways."""

    kind: ClassVar = "purchase-option"
    mix: Change[PurchaseMix]


@dataclass(frozen=True, slots=True)
class RunningHours:
    """The instances run for different numbers of hours per week."""

    kind: ClassVar = "running-hours"
    hours: Change[int]


@dataclass(frozen=True, slots=True)
class RegionPrices:
    """The same resources have other prices in the other Region."""

    kind: ClassVar = "region-prices"
    region: Change[str]
    ratio: float


class RegionCopies(NamedTuple):
    """What one design keeps outside its primary Region."""

    clusters: tuple[str, ...]
    backups: tuple[str, ...]
    is_standby: bool
    standby_percent: int | None
    """The share of the pods that a standby runs, if it is smaller than the primary cluster."""


@dataclass(frozen=True, slots=True)
class OtherRegions:
    """The designs have clusters or backups in additional Regions."""

    kind: ClassVar = "other-regions"
    copies: Change[RegionCopies]
    nodes: Change[int] | None = None
    """The nodes of standbys that are smaller than their primary, if the cost follows them."""


@dataclass(frozen=True, slots=True)
class ControlPlaneType:
    """One design pays the EKS fee, and the other runs these control plane nodes."""

    kind: ClassVar = "control-plane"
    is_managed: bool
    nodes: Instances


@dataclass(frozen=True, slots=True)
class EtcdPlacement:
    """etcd is part of EKS, stacked, or external on these instances."""

    kind: ClassVar = "etcd"
    place: Change[Literal["eks", "stacked"] | Instances]


@dataclass(frozen=True, slots=True)
class SystemNodes:
    """Only one design has a system node group."""

    kind: ClassVar = "system-nodes"
    is_added: bool
    nodes: Instances
    hosts_karpenter: bool


@dataclass(frozen=True, slots=True)
class ChargeQuantity:
    """The designs pay for different quantities, in resources or in the unit of the charge."""

    kind: ClassVar = "quantity"
    charge: Charge
    quantity: Change[Decimal]


@dataclass(frozen=True, slots=True)
class ChargeAmount:
    """A charge differs, and no more is known. An amount is 0 if the design has no such charge."""

    kind: ClassVar = "charge"
    charge: Charge
    usd: Change[Decimal]


CapacityCause = (
    SpareNodes
    | PeakCapacity
    | WorkloadSize
    | AddonRequests
    | NodeShortfall
    | InstanceCount
    | RunningHours
)
PriceCause = InstancePrice | PurchaseOption | RegionPrices | ChargeQuantity | ChargeAmount
ArchitectureCause = OtherRegions | ControlPlaneType | EtcdPlacement | SystemNodes
Cause = CapacityCause | PriceCause | ArchitectureCause
