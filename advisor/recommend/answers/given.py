"""The answers that a derivation must hold, read from a design's record."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from enum import Enum, auto
from typing import Final

from advisor.changes.update_behavior import FOUNDATION_FIELDS
from advisor.decisions.decision import Value
from advisor.decisions.needs.declarations import list_implied_settings
from advisor.model import paths
from advisor.model.derived_fields import (
    COUNT_FIELDS,
    HELD_ADDON_REQUESTS,
    HELD_MINIMUMS,
    HELD_TRAFFIC_PATH,
    HELD_TYPES,
    NODE_GROUPS,
    SPOT_SHARE,
    format_group_path,
    has_derived_architecture,
    is_field,
    record_held_fields,
    update_origin,
)
from advisor.model.design import Design, cluster_exists, is_imported
from advisor.model.queries.existing_egress import list_node_subnet_roles
from advisor.model.queries.team_addons import TEAM
from advisor.model.queries.zone_goals import CAPACITY_FIELD

TOOL: Final = "provisioner.tool"
MANAGED: Final = "control_plane.managed"
AUTOSCALER: Final = "autoscaling.engine"

BUDGET: Final = "goals.monthly_budget_usd"
COMMITMENT: Final = "nodes.pools[].purchase"
"""A need, although it is stored with the instances that it covers."""
HELD_FOR_BUDGET: Final = (
    MANAGED, "placement.zones", "network.nat.mode", "network.node_subnets", "observability.metrics",
)  # fmt: skip
"""The architecture that earlier rules could give up for a budget, without recording why."""
EARLIER_CONCESSIONS: Final = "earlier-rules"
"""In ``origin.conceded``: a budget chose the held architecture and the held share of Spot."""
HELD_GOALS: Final = ("goals.survive_zone_loss", CAPACITY_FIELD)
"""Earlier rules gave a part-time cluster and one of only jobs other defaults."""
HELD_BEYOND_NODES: Final = (*HELD_TRAFFIC_PATH, *HELD_GOALS, HELD_MINIMUMS, HELD_ADDON_REQUESTS)
FIXED_BY_DEPLOYMENT: Final = (
    *FOUNDATION_FIELDS,
    "network.subnets",
    "network.subnet_layout",
    "network.additional_vpc_cidrs",
    "network.pod_vpc_cidr",
    "network.pod_subnets",
    "network.custom_networking",
    TOOL,
)
_CONTROL_PLANE_TYPES: Final = ("control_plane.instance_type", "etcd.instance_type")


class Holder(Enum):
    """Who keeps a field of a derived design from following the answers."""

    USER = auto()
    RULES = auto()
    """Earlier rules chose the value, and today's would choose another."""
    BUDGET = auto()
    """It holds through ``origin.conceded``, and only while each condition lasts."""
    CLUSTER = auto()


@dataclass(frozen=True, slots=True)
class Given:
    """What the user gave. A derivation chooses everything else."""

    design: Design
    """Supplies the description, the commitment and, if they are held, the node groups."""
    fields: frozenset[str]
    """The paths to record as given."""
    values: Mapping[str, Value] = field(default_factory=dict)
    """The values to hold outside the node groups: ``fields``, and those that they imply."""
    holds_groups: bool = False
    """Whether the node groups keep their instance types and settings."""
    sized_groups: frozenset[str] = frozenset()
    """The node groups that keep their counts too."""
    held: frozenset[str] = frozenset()
    """The derived fields that keep the values of earlier rules."""

    @property
    def holds_spot_share(self) -> bool:
        """Whether planned node groups get about the Spot share that ``design`` has."""
        return SPOT_SHARE in self.fields or SPOT_SHARE in self.held

    @property
    def holds_types(self) -> bool:
        """Whether planned node groups get the instance types that ``design`` has."""
        return HELD_TYPES in self.held

    def release(self) -> Given:
        """Return these answers without the nodes that are held from earlier rules."""
        return self._hold_only(self.held.intersection(HELD_BEYOND_NODES))

    def release_for_budget(self) -> Given:
        """Return these answers without what earlier rules gave up for a budget."""
        if EARLIER_CONCESSIONS not in self.design.origin.conceded:
            return self
        return self._hold_only(self.held.difference((*HELD_FOR_BUDGET, SPOT_SHARE)))

    def _hold_only(self, staying: frozenset[str]) -> Given:
        kept = read_given(record_held_fields(self.design, sorted(staying)), self.fields)
        released = self.held - self.fields - kept.values.keys()
        values = {path: value for path, value in self.values.items() if path not in released}
        return replace(self, design=kept.design, values=values, held=staying)

    @property
    def holds_earlier_nodes(self) -> bool:
        """Whether anything is held that ``release`` gives up."""
        return not self.held.issubset(HELD_BEYOND_NODES)

    def record(self, **origin: Value) -> Given:
        """Return these answers with other values in the ``origin`` of their design."""
        return replace(self, design=update_origin(self.design, **origin))

    def add(self, values: Mapping[str, Value]) -> Given:
        """Return these answers with further or changed ones, which may include the Spot share."""
        given = self.record(spot_share=float(values[SPOT_SHARE])) if SPOT_SHARE in values else self
        plain = {path: value for path, value in values.items() if path != SPOT_SHARE}
        return replace(given, fields=self.fields.union(values), values={**self.values, **plain})

    def hold_implied_settings(self) -> Given:
        """Return these answers with what their needs imply, which no stage may then change."""
        return replace(self, values={**list_implied_settings(self.values), **self.values})

    def remove(self, fields: Collection[str]) -> Given:
        """Return these answers without ``fields``."""
        values = {path: value for path, value in self.values.items() if path not in fields}
        remaining, held = self.fields.difference(fields), self.held.difference(fields)
        return replace(self, fields=remaining, values=values, held=held)


def map_holders(design: Design, fields: Collection[str]) -> dict[str, Holder]:
    """Return who holds each field that no derivation may change, if the user gave ``fields``."""
    holders = dict.fromkeys(design.origin.held, Holder.RULES) | dict.fromkeys(fields, Holder.USER)
    if any(path.startswith(NODE_GROUPS) and path != SPOT_SHARE for path in fields):
        holders[NODE_GROUPS] = Holder.USER
    if "mesh.kind" in holders:  # answering it again must not install a mesh that was a manual step
        holders["mesh.install"] = holders["mesh.kind"]
    if cluster_exists(design):
        holders |= dict.fromkeys((*FIXED_BY_DEPLOYMENT, NODE_GROUPS), Holder.CLUSTER)
        for path in (CAPACITY_FIELD, HELD_ADDON_REQUESTS):  # it would lose running nodes
            if holders.get(path) is Holder.RULES:
                holders[path] = Holder.CLUSTER
        if not design.control_plane.managed:  # CP-005 offers a larger type
            holders |= dict.fromkeys(_CONTROL_PLANE_TYPES, Holder.CLUSTER)
        if design.goals.needs_monitoring and design.observability.metrics != TEAM:
            holders["observability.metrics"] = Holder.CLUSTER  # another would lose the history
    # Cluster Autoscaler can be added to an imported cluster without replacing a node.
    if NODE_GROUPS in holders and not is_imported(design):
        holders.setdefault(AUTOSCALER, holders[NODE_GROUPS])
    return holders


def read_given(design: Design, fields: Collection[str]) -> Given:
    """Return ``fields`` with the values that ``design`` has, and what else must stay with them."""
    holders = map_holders(design, fields)
    held, holds_groups = filter(is_field, holders), NODE_GROUPS in holders
    sized = frozenset(
        pool.name
        for pool in design.nodes.pools
        if any(format_group_path(pool.name, count) in fields for count in COUNT_FIELDS)
    )
    values = {path: paths.get_plain(design, path) for path in sorted(held)}
    if "network.subnets" in values and (zones := _list_zones_of_node_subnets(design)):
        values.setdefault("placement.zones", zones)
    return Given(
        design, frozenset(fields), values, holds_groups, sized, frozenset(design.origin.held)
    )


def _list_zones_of_node_subnets(design: Design) -> list[str]:
    """Listed subnets decide the AZs, because no derivation can add one."""
    roles = list_node_subnet_roles(design)
    zones = {subnet.zone for subnet in design.network.subnets if subnet.role in roles}
    return sorted(zone for zone in zones if zone[:-1] == design.placement.region)


def follows_from_answers(design: Design) -> bool:
    """Return whether the design was derived, and no running cluster holds any of it in place."""
    return has_derived_architecture(design) and not cluster_exists(design)
