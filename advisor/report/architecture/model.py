"""The content of an architecture diagram, without coordinates."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from enum import Enum, StrEnum, auto
from typing import Final, NamedTuple

from advisor import scenarios
from advisor.cost.lines import Line
from advisor.model.vocabulary import SubnetRole
from advisor.text import format_usd

# The keys of the parts and frames that other modules refer to.
ASSUMED: Final = "~"
"""Marks what is assumed, where there is no room for the word."""

INTERNET: Final = "internet"
PRIVATE_NETWORK: Final = "private-network"
API_CLIENTS: Final = "api-clients"
INTERNET_GATEWAY: Final = "internet-gateway"
INGRESS_BALANCER: Final = "ingress-load-balancer"
INTERNAL_BALANCER: Final = "internal-load-balancer"
"""The internal load balancers of a design that also has internet-facing ones."""
API_BALANCER: Final = "api-load-balancer"
NAT: Final = "nat"
BASTION: Final = "bastion"
EKS: Final = "eks"
CONTROL_PLANE: Final = "control-plane"
API_SERVERS: Final = "api-servers"
ETCD: Final = "etcd"
VOLUMES: Final = "volumes"
INTERFACE_ENDPOINTS: Final = "interface-endpoints"
GATEWAY_ENDPOINTS: Final = "gateway-endpoints"
REGION: Final = "region"
SERVICES: Final = "services"


def mark_if_assumed(text: str, is_assumed: bool) -> str:
    """Return ``text``, after the mark for assumptions if it is assumed."""
    return ASSUMED + text if is_assumed else text


class Area(Enum):
    """A place in the diagram other than a row of subnets."""

    CLIENTS = auto()
    VPC_EDGE = auto()
    POD = auto()
    """The pod subnets, which hold no part."""
    VPC_EGRESS = auto()
    """Between the public and private subnets, for egress that is in no known subnet."""
    VPC = auto()
    MANAGED = auto()
    """In the Region, in a VPC that AWS owns."""
    SERVICES = auto()
    OTHER_CLUSTER = auto()
    OTHER_BACKUPS = auto()


class Symbol(Enum):
    """The kind of a part, which selects its icon and color."""

    INTERNET = auto()
    CLIENT = auto()
    GATEWAY = auto()
    BALANCER = auto()
    CONTROL_PLANE = auto()
    DATABASE = auto()
    INSTANCE = auto()
    STORAGE = auto()
    LOGS = auto()
    KEY = auto()
    SERVICE = auto()
    TRANSFER = auto()


class Flow(StrEnum):
    """A kind of traffic. The value is its name in the legend."""

    INGRESS = "Ingress"
    API = "Kubernetes API"
    EGRESS = "Egress"
    CROSS_REGION = "Cross-Region"


@dataclass(frozen=True, slots=True)
class Status:
    """What a failure does to an element. ``note`` says it in words, so color is not needed."""

    lost: bool = False
    critical: bool = False
    """Whether the element is or contains a single point of failure."""
    note: str = ""


NORMAL: Final = Status()


@dataclass(frozen=True, slots=True)
class PartCost:
    """The monthly cost of a part. It is not ``complete`` if one of its lines has no price."""

    usd: Decimal
    complete: bool = True
    lines: tuple[Line, ...] = field(default=(), compare=False, repr=False)

    @property
    def is_assumed(self) -> bool:
        """Whether some of the amount rests on a value that an import assumed."""
        return any(line.is_assumed for line in self.lines)

    def __str__(self) -> str:
        amount = mark_if_assumed(f"{format_usd(self.usd)}/mo", self.is_assumed)
        if self.complete:
            return amount
        return f"at least {amount}" if self.usd else "unpriced"


@dataclass(frozen=True, slots=True)
class Member:
    """The instances or gateways that a part has in one AZ."""

    zone: str
    count: int
    text: str
    status: Status = NORMAL
    spot: int = 0
    """How many of them are Spot Instances."""
    lost: int = 0
    """How many of them a simulated failure takes down."""


@dataclass(frozen=True, slots=True)
class Part:
    """A group of resources that is drawn as one box across its ``zones``."""

    key: str
    title: str
    detail: str
    symbol: Symbol
    place: Area | SubnetRole
    zones: tuple[str, ...] = ()
    members: tuple[Member, ...] = ()
    cost: PartCost | None = None
    """None if the part has no cost lines."""
    status: Status = NORMAL
    node_groups: tuple[str, ...] = ()
    """The names of the node groups that the part stands for."""
    region: str = ""
    """The Region of a part that is outside the primary one."""
    brief: str = ""
    """The main fact of ``detail``, for a picture that has no room for all of it."""
    is_assumed: bool = False
    """Whether an import only assumed that the part exists."""


class Zone(NamedTuple):
    """An Availability Zone, drawn as a column."""

    name: str
    title: str
    status: Status = NORMAL
    is_assumed: bool = False


class SubnetRow(NamedTuple):
    """The subnets of one role. ``addresses`` holds the CIDRs and IDs for each AZ that has any."""

    role: SubnetRole | Area
    title: str
    addresses: Mapping[str, str]


class Connection(NamedTuple):
    """An arrow between two keys, in the direction in which connections are opened."""

    source: str
    target: str
    flow: Flow
    source_zone: str = ""
    target_zone: str = ""
    broken: bool = False


@dataclass(frozen=True, slots=True)
class Outcome:
    """The state of one cluster function, such as the API, during a simulated failure."""

    title: str
    detail: str
    works: bool
    result: scenarios.Outcome = scenarios.Outcome.DOWN
    """Whether a function that does not work is down, degraded or unknown."""


class Architecture(NamedTuple):
    """Everything that a diagram shows. The costs of ``parts`` add up to the estimate's total."""

    title: str
    subtitles: tuple[str, ...]
    region: str
    vpc: str
    zones: tuple[Zone, ...]
    subnets: tuple[SubnetRow, ...]
    parts: tuple[Part, ...]
    connections: tuple[Connection, ...]
    notes: tuple[str, ...] = ()
    failure: str = ""
    """The heading of ``outcomes``; empty unless a failure is simulated."""
    outcomes: tuple[Outcome, ...] = ()
    software: tuple[str, ...] = ()
    """The CNI, ingress controller and node autoscaler, which have no AWS resources to draw."""
    is_lower_bound: bool = False
    """Whether the total lacks a cost, which may belong to no part."""
    unseen: tuple[str, ...] = ()
    """What is neither drawn nor priced, because the input shows no sign of it."""

    def list_parts(self, place: Area | SubnetRole) -> list[Part]:
        """Return the parts in one place, from top to bottom."""
        return [part for part in self.parts if part.place is place]

    def list_other_regions(self) -> list[str]:
        """Return the Regions besides the primary one that hold a part."""
        return list(dict.fromkeys(part.region for part in self.parts if part.region))


def region_key(region: str) -> str:
    """Return the key of the frame around another Region."""
    return f"region:{region}"


def subnet_key(role: SubnetRole | Area) -> str:
    """Return the key of a row of subnets."""
    return f"subnets:{role.name.lower()}"


def zonal_key(key: str, zone: str) -> str:
    """Return the key of the element that a part or subnet row has in ``zone``, if one is given."""
    return f"{key}@{zone}" if zone else key
