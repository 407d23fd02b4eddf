"""The design and its derived facts as plain CEL values, with unset fields omitted.

An imported design records which fields its source file did not set (``Origin.assumed``). Rules must
not rely on these guesses, so the fields and all facts derived from them are removed. CEL's
short-circuit logic then determines which rules can still be evaluated.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from enum import Enum
from functools import cache, lru_cache
from itertools import takewhile
from typing import Any, Final, NamedTuple

from pydantic import BaseModel

from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import (
    ANY_LIST_ITEM,
    Steps,
    find_covering_path,
    is_path_prefix,
    is_zone_name_assumed,
    iter_matching_fields,
    join_field_path,
    split_field_path,
)
from advisor.model.sections.shapes import PodShape

_FAILOVER = "regions.mode load_balancing.kind load_balancing.dns"
_FLEET = "nodes.pools[].kind nodes.pools[].instance_types"
_TOTAL_COST: Final = (
    "workload nodes network load_balancing storage observability "
    "control_plane etcd placement.zones regions.mode security"
)
_TRAFFIC = "workload.outbound_gb_month workload.image_pull_gb_month workload.log_gb_month"
_LOAD = "workload.pods workload.cpu_requests_vcpus workload.memory_requests_gib"
_PEAK = "workload.peak_factor workload.daemonsets"
_ZONES = "placement.zones nodes.pools[].zones"
_SIZES = "nodes.pools[].min nodes.pools[].max"
_PODS_ON_SPOT: Final = (
    "workload.runs nodes.pools[].spot_percent nodes.pools[].on_demand_base nodes.pools[].taints "
    "nodes.pools[].labels"
)
_SERVING = f"{_LOAD} {_PEAK} {_FLEET} {_SIZES} {_ZONES} network.nat.mode autoscaling.engine"
_PLANE = "control_plane.managed control_plane.count"
_ADDRESSES = "network.cni network.prefix_delegation network.custom_networking"
_POD_PLACES = f"{_ADDRESSES} {_FLEET} nodes.pools[].max_pods nodes.pools[].os"
_PEAK_ON_NODES = (
    f"{_LOAD} {_PEAK} {_POD_PLACES} {_SIZES} nodes.pools[].desired nodes.pools[].taints "
    "workload.stateful_volumes"
)
_AT_PEAK = f"{_PEAK_ON_NODES} autoscaling.engine"
_ALL_SOFTWARE = "origin.declared.complete origin.declared.software"
_GROWTH = "nodes.pools[].kind nodes.pools[].desired nodes.pools[].max"
_PUBLIC = (
    f"{_ZONES} control_plane.managed control_plane.api_load_balancer control_plane.api_scheme "
    "network.node_subnets network.nat.mode load_balancing.kind load_balancing.count "
    "load_balancing.scheme nodes.pools[].public_ip security.bastion"
)

FACT_DEPENDENCIES: Final[Mapping[str, str]] = {
    "plan.zones": _ZONES,
    "plan.zone_count": "placement.zones",
    "plan.worker_zones": _ZONES,
    "plan.control_plane_zones": f"placement.zones {_PLANE} control_plane.zones",
    "plan.etcd_zones": f"placement.zones {_PLANE} control_plane.zones etcd.topology etcd.members "
    "etcd.zones",
    "plan.etcd_instance_type": "control_plane.managed control_plane.instance_type "
    "etcd.instance_type",
    "plan.etcd_needed_quota_gib": "control_plane.managed etcd.expected_db_gib",
    "plan.etcd_needed_instance_type": "control_plane.managed control_plane.instance_type "
    "etcd.instance_type etcd.expected_db_gib",
    "plan.etcd_always_backed_up": "control_plane.managed kubernetes.version",
    "plan.etcd_bucket_replicated": "control_plane.managed",
    "plan.etcd_version": "etcd.version kubernetes.version",
    "plan.etcd_iops": "etcd.volume.type etcd.volume.iops",
    "plan.etcd_throughput_mibps": "etcd.volume.type etcd.volume.throughput_mibps",
    "plan.work_on_fargate": "nodes.pools[].kind",
    "plan.nodes_min": "nodes.pools[].kind nodes.pools[].min",
    "plan.nodes_desired": "nodes.pools[].kind nodes.pools[].desired",
    "plan.nodes_max": "nodes.pools[].kind nodes.pools[].max",
    "plan.vcpus_min": f"{_FLEET} nodes.pools[].min",
    "plan.vcpus_desired": f"{_FLEET} nodes.pools[].desired",
    "plan.vcpus_max": f"{_FLEET} nodes.pools[].max",
    "plan.memory_gib_desired": f"{_FLEET} nodes.pools[].desired",
    "plan.memory_gib_max": f"{_FLEET} nodes.pools[].max",
    "plan.vcpus_min_without_largest_zone": f"workload.daemonsets {_FLEET} {_ZONES} "
    "nodes.pools[].min control_plane.managed",
    "plan.sizes_to_lose_a_zone": f"{_AT_PEAK} {_ZONES}",
    "plan.peak_share_without_a_zone": f"{_AT_PEAK} {_ZONES}",
    "plan.limit_without_a_zone": f"{_AT_PEAK} {_ZONES}",
    "plan.zone_loss_capacity": "autoscaling.engine nodes.pools[].kind",
    "plan.zone_loss_share": f"{_AT_PEAK} {_ZONES}",
    "plan.zone_loss_limit": f"{_AT_PEAK} {_ZONES}",
    "plan.zone_loss_sizes": f"{_AT_PEAK} {_ZONES}",
    "plan.peak_fits_without_a_zone": f"{_AT_PEAK} {_ZONES}",
    "plan.peak_fits": _AT_PEAK,
    "plan.peak_limit": _AT_PEAK,
    "plan.sizes_for_the_peak": _AT_PEAK,
    "plan.peak_vcpus_on_machines": "workload.pods workload.cpu_requests_vcpus "
    "workload.peak_factor nodes.pools[].kind nodes.pools[].desired",
    "plan.peak_vcpus": "workload.cpu_requests_vcpus workload.peak_factor",
    "plan.requested_peak_vcpus": "workload.cpu_requests_vcpus workload.peak_factor",
    "plan.peak_memory_gib": "workload.memory_requests_gib workload.peak_factor",
    "plan.largest_node_share": f"{_FLEET} nodes.pools[].min",
    "plan.on_demand_vcpus_max": f"{_PLANE} control_plane.instance_type control_plane.spot "
    f"etcd.topology {_FLEET} nodes.pools[].max",
    "plan.pod_slots_max": f"workload.daemonsets {_POD_PLACES} nodes.pools[].max",
    "plan.nodes_needed": f"{_LOAD} workload.daemonsets {_POD_PLACES}",
    "plan.nodes_needed_at_peak": f"{_LOAD} {_PEAK} {_POD_PLACES}",
    "plan.nodes_needed_less_zone": f"{_LOAD} {_PEAK} {_POD_PLACES} {_ZONES}",
    "plan.unplaceable_workloads": f"workload.shapes {_FLEET} nodes.pools[].taints "
    "nodes.pools[].labels",
    "plan.overconstrained_workloads": f"workload.shapes {_FLEET} {_ZONES} nodes.pools[].taints "
    "nodes.pools[].labels nodes.pools[].max",
    "plan.workloads_with_several_pdbs": "workload.shapes",
    "plan.workloads_spread_over_failed_nodes": "workload.shapes",
    "plan.spot_groups_with_databases": _PODS_ON_SPOT,
    "plan.spot_groups_with_jobs": f"{_PODS_ON_SPOT} goals.environment",
    "plan.local_volume_hosts": "nodes.pools[].instance_store",
    "plan.pools_over_zones": f"{_ZONES} nodes.pools[].group_per_zone",
    "plan.groups_that_strand_volumes": f"{_ZONES} nodes.pools[].group_per_zone "
    "nodes.pools[].desired nodes.pools[].hosts_zonal_volumes",
    "plan.pools_blocking_karpenter": "autoscaling.engine autoscaling.karpenter.runs_on "
    "nodes.pools[].kind nodes.pools[].os nodes.pools[].image_family nodes.pools[].min "
    "nodes.pools[].desired nodes.pools[].taints",
    "plan.groups_without_autoscaler": _GROWTH,
    "plan.groups_that_must_grow": _PEAK_ON_NODES,
    "plan.shows_autoscalers": _ALL_SOFTWARE,
    "plan.undiscovered_groups": _GROWTH,
    "plan.shows_group_discovery": "origin.declared.addons[].values",
    "plan.missing_device_plugins": _FLEET,
    "plan.shows_device_plugins": _ALL_SOFTWARE,
    "plan.blocked_ports": "origin.declared.node_ports origin.declared.addons[].api_server_port",
    "plan.pools_with_unused_spot_share": f"{_ZONES} nodes.pools[].group_per_zone "
    "nodes.pools[].kind nodes.pools[].desired nodes.pools[].spot_percent "
    "nodes.pools[].on_demand_base",
    "plan.pools[].kind": "nodes.pools[].kind",
    "plan.pools[].zones": _ZONES,
    "plan.pools[].zone_ids": _ZONES,
    "plan.pools[].zone_count": _ZONES,
    "plan.pools[].groups": f"{_ZONES} nodes.pools[].group_per_zone",
    "plan.pools[].spans_zones": f"{_ZONES} nodes.pools[].group_per_zone",
    "plan.pools[].instance_types": "nodes.pools[].instance_types",
    "plan.pools[].min": "nodes.pools[].min",
    "plan.pools[].max": "nodes.pools[].max",
    "plan.pools[].max_pods": _POD_PLACES,
    "plan.pools[].kubelet_max_pods": _POD_PLACES,
    "plan.pools[].memory_gib": _FLEET,
    "plan.pools[].reserved_memory_gib": _POD_PLACES,
    "plan.pools[].max_pods_by_eni": f"{_ADDRESSES} nodes.pools[].instance_types",
    "plan.pools[].kubernetes_version": "kubernetes.version nodes.pools[].kubernetes_version",
    "plan.pools[].root_iops": "nodes.pools[].root.type nodes.pools[].root.iops",
    "plan.pools[].root_throughput_mibps": "nodes.pools[].root.type "
    "nodes.pools[].root.throughput_mibps",
    "plan.service_cidr": "network.service_cidr network.non_masquerade_cidr",
    "plan.pod_cidr": "network.pod_cidr network.cni network.non_masquerade_cidr",
    "plan.pod_node_blocks": "network.pod_cidr network.cni network.non_masquerade_cidr "
    "network.node_mask",
    "plan.vpc_cidrs": "network.vpc_cidr network.additional_vpc_cidrs",
    "plan.restricted_vpc_cidrs": "network.vpc_cidr network.additional_vpc_cidrs",
    "plan.summary_routes": "network.peer_cidrs",
    "plan.smallest_vpc_ips": f"{_ZONES} network.node_subnets",
    "plan.smallest_vpc_prefix": f"{_ZONES} network.node_subnets",
    "plan.pod_subnets": "network.pod_subnets network.pod_vpc_cidr",
    "plan.subnets": "placement.zones network.vpc_cidr network.node_subnets network.subnets",
    "plan.zone_addresses": f"workload.pods workload.daemonsets {_ZONES} {_FLEET} "
    f"nodes.pools[].max {_ADDRESSES} network.vpc_cidr network.node_subnets network.subnets "
    f"load_balancing.kind load_balancing.count network.pod_subnets {_PLANE} "
    "load_balancing.scheme network.endpoints workload.peak_factor",
    "plan.zone_prefixes": f"{_ZONES} nodes.pools[].kind nodes.pools[].max network.ip_family "
    "network.prefix_delegation network.vpc_cidr network.node_subnets network.subnets",
    "plan.worker_subnets": "network.nat.mode",
    "plan.cut_off_subnets": "network.nat.mode",
    "plan.shared_nat_gateways": "placement.zones network.nat.mode",
    "plan.unreached_zones": f"{_ZONES} network.subnets[].zone",
    "plan.nat_gateways": "placement.zones network.node_subnets network.nat.mode",
    "plan.nat_gb": f"{_TRAFFIC} network.node_subnets network.nat.mode network.endpoints "
    "observability.logging",
    "plan.unserved_ingress_classes": "workload.ingress_classes load_balancing.ingress "
    "load_balancing.controller",
    "plan.accepts_old_tls": "load_balancing.tls load_balancing.tls_policy",
    "plan.has_both_schemes": "workload.clients load_balancing.scheme",
    "plan.ingress_class": "load_balancing.ingress",
    "plan.proxy_in_place_of_alb": "network.cni load_balancing.ingress",
    "plan.public_by_default": "load_balancing.public_by_default",
    "plan.failover_switch": _FAILOVER,
    "plan.failover_obstacle": _FAILOVER,
    "plan.failover_data": "regions.mode",
    "plan.regions_without_snapshots": "regions.mode regions.backup_regions",
    "plan.load_balancers": "load_balancing.kind load_balancing.count",
    "plan.public_ipv4_addresses": _PUBLIC,
    "plan.control_plane_machines": f"{_PLANE} etcd.topology",
    "bill.monthly_usd": _TOTAL_COST,
    "bill.priced_usd": _TOTAL_COST,
    "bill.complete_usd": _TOTAL_COST,
    "bill.without_commitment_usd": _TOTAL_COST,
    "bill.control_plane_usd": f"{_PLANE} placement.zones control_plane.instance_type "
    "control_plane.purchase control_plane.spot control_plane.root control_plane.tier "
    "control_plane.api_load_balancer etcd.topology etcd.members etcd.instance_type etcd.volume",
    "bill.eks_fee_usd": "kubernetes.version",
    "bill.commitment_saves_usd": f"workload.hours_per_week {_FLEET} nodes.pools[].desired "
    "nodes.pools[].purchase nodes.pools[].spot_percent nodes.pools[].on_demand_base "
    f"{_PLANE} etcd.topology control_plane.instance_type control_plane.purchase control_plane.spot",
    "bill.nodes_usd": f"workload.hours_per_week {_ZONES} {_FLEET} nodes.pools[].desired "
    "nodes.pools[].os nodes.pools[].root nodes.pools[].public_ip",
    "bill.nat_usd": f"{_TRAFFIC} placement.zones network.node_subnets network.nat.mode "
    "network.endpoints observability.logging",
    "bill.cross_zone_usd": "workload.ingress_gb_month workload.egress_gb_month "
    f"workload.east_west_gb_month {_ZONES} {_PLANE} etcd.topology etcd.members network.nat.mode "
    "network.zone_aware_routing load_balancing.kind load_balancing.target_type "
    "load_balancing.cross_zone nodes.pools[].kind nodes.pools[].desired",
    "bill.endpoints_usd": "network.endpoints placement.zones",
    "bill.load_balancers_usd": "workload.ingress_gb_month workload.egress_gb_month "
    "workload.new_connections_per_second load_balancing.kind load_balancing.count",
    "bill.public_ipv4_usd": _PUBLIC,
    "bill.logs_usd": "workload.log_gb_month control_plane.managed observability.logging "
    "observability.log_retention_days workload.pods",
    "availability.api_minutes_per_year": f"{_PLANE} placement.zones etcd.members "
    "upgrades.rolls_per_year",
    "availability.api_planned_minutes_per_year": f"{_PLANE} etcd.members upgrades.rolls_per_year",
    "availability.serving_minutes_per_year": _SERVING,
    "availability.serving_optimistic_minutes_per_year": _SERVING,
    "availability.serving_pessimistic_minutes_per_year": _SERVING,
    "availability.failover_minutes": _FAILOVER,
    "availability.target_minutes_per_year": "goals.availability_percent",
}
"""Maps each derived fact to the design fields that it depends on.

Missing endpoints are not listed, because ``advisor/plan/network/endpoints.py`` uses only explicitly
set fields. Backups, Regions and similar settings change the control plane cost by cents and are
omitted from its entry. ``tests/unit/formats/test_import_assumed.py`` verifies this table.
"""

_FIELDS: Final = {
    fact: tuple(map(split_field_path, names.split())) for fact, names in FACT_DEPENDENCIES.items()
}


def remove_assumed_facts(variables: dict[str, Any], assumed: Iterable[str]) -> Mapping[str, str]:
    """Remove the ``assumed`` fields and the facts derived from them from ``variables``.

    Returns a mapping from each removed path to the assumed design field that caused its removal.
    """
    gone = _find_paths_depending_on_assumed(tuple(assumed))
    for path in gone:
        steps = split_field_path(path)
        # The design search passes only the few fields that one rule reads, thousands of times.
        if steps[1] in variables[steps[0]]:
            for section, name in [*iter_matching_fields(variables, steps)]:
                section.pop(name, None)
    return gone


@lru_cache(maxsize=16)
def _find_paths_depending_on_assumed(assumed: tuple[str, ...]) -> Mapping[str, str]:
    """Map each path that depends on an assumed field to that field."""
    by_section: dict[str, list[Steps]] = {}
    for path in map(split_field_path, assumed):
        by_section.setdefault(path[0], []).append(path)
    gone = {f"design.{path}": path for path in assumed}

    @cache  # most deciding fields are shared by many facts
    def list_overlapping(decider: Steps) -> list[Steps]:
        candidates = by_section.get(decider[0], ())
        return [p for p in candidates if is_path_prefix(p, decider) or is_path_prefix(decider, p)]

    for fact, deciding in _FIELDS.items():
        steps = split_field_path(fact)
        for decider in deciding:
            for path in list_overlapping(decider):
                own = join_field_path(_narrow_fact_to_node_group(steps, path, decider))
                if own not in gone:
                    gone[own] = join_field_path(decider if len(decider) > len(path) else path)
    return gone


def _narrow_fact_to_node_group(fact: Steps, path: Steps, decider: Steps) -> Steps:
    """Narrow ``fact`` to the node group in ``path``, or to the list if all of it is assumed."""
    if ANY_LIST_ITEM in decider[len(path) :] and ANY_LIST_ITEM in fact:
        return fact[: fact.index(ANY_LIST_ITEM)]
    element = next((each for each in path if each[0] == "["), ANY_LIST_ITEM)
    return tuple(element if each == ANY_LIST_ITEM else each for each in fact)


Plain = Any  # bool, int, float, str, and lists and string-keyed dicts of those
_PLAIN: Final = frozenset({bool, int, float, str})


class _WithheldValue:
    """A value that is set, but unknown. Any use of it is an error, which CEL passes on."""

    def __eq__(self, _: object) -> bool:
        raise TypeError("the value is unknown")

    def __hash__(self) -> int:
        raise TypeError("the value is unknown")


class StatedFacts(NamedTuple):
    """The variables of a design in which the assumed fields are present."""

    variables: dict[str, Plain]
    removed_paths: Mapping[str, str]
    """Each path that the real facts lack, by its spelling in a rule, which names no element."""
    unknown_paths: frozenset[str]
    """Those that the input does set, but to a value that is unknown."""


@lru_cache(maxsize=16)
def _index_by_read_path(paths: tuple[str, ...]) -> Mapping[str, str]:
    spellings = ((re.sub(r"\[[^\]]+\]", ANY_LIST_ITEM, path), path) for path in reversed(paths))
    return {read + end: path for read, path in spellings for end in ("", ANY_LIST_ITEM)}


@dataclass(frozen=True, slots=True)
class Facts:
    """The input to rule evaluation for one design, as plain values without null."""

    design: Mapping[str, Plain]
    plan: Mapping[str, Plain]
    bill: Mapping[str, Plain]
    availability: Mapping[str, Plain]
    today: str
    before: Mapping[str, Plain] | None = None
    """The previous design when a change is evaluated, otherwise None."""
    assumed: Mapping[str, str] = field(default_factory=dict)
    """Maps each removed path to the assumed design field that it depends on."""
    choose_version: Callable[[], str] | None = field(default=None, compare=False, repr=False)
    """Returns the Kubernetes version for a fix. Conditions never need it, and it is slow."""
    assumed_zones: frozenset[str] = frozenset()
    """The AZ names that are stand-ins, which messages mark."""

    @classmethod
    def of(
        cls,
        design: BaseModel | Mapping[str, Any],
        today: date,
        *,
        plan: Mapping[str, Any] | None = None,
        bill: Mapping[str, Any] | None = None,
        availability: Mapping[str, Any] | None = None,
        assumed: Iterable[str] = (),
        unread: Mapping[str, str] | None = None,
        choose_version: Callable[[], str] | None = None,
    ) -> Facts:
        """Build facts from models and mappings that may contain None, enums, decimals and dates.

        The ``assumed`` design fields and the facts derived from them are omitted. ``unread`` maps
        further facts that are missing for lack of input to the fields that would give them.
        """
        found = {
            "design": to_cel_value(design),
            "plan": to_cel_value(plan or {}),
            "bill": to_cel_value(bill or {}),
            "availability": to_cel_value(availability or {}),
        }
        removed = remove_assumed_facts(found, assumed)
        return cls(
            **found,
            today=today.isoformat(),
            assumed={**unread, **removed} if unread else removed,
            choose_version=choose_version,
            assumed_zones=_list_assumed_zones(design),
        )

    def variables(self) -> dict[str, Plain]:
        """Return the CEL variables for rule evaluation."""
        found = {
            "design": self.design,
            "plan": self.plan,
            "bill": self.bill,
            "availability": self.availability,
            "today": self.today,
        }
        return found if self.before is None else {**found, "before": self.before}

    def state_assumed_fields(self) -> StatedFacts:
        """Return the variables with every assumed field set to a value that cannot be used.

        If a rule gives the same result with and without these, its result depends neither on
        whether those fields are set nor on their values.
        """
        origin = self.design.get("origin", {})
        unread = (path for gap in origin.get("gaps", ()) for path in gap.fields)
        return StatedFacts(
            self._fill_assumed_fields(_WithheldValue, "design", "plan", "bill", "availability"),
            _index_by_read_path(tuple(self.assumed)),
            frozenset(f"design.{path}" for path in (*origin.get("unknown", ()), *unread)),
        )

    def variables_if_stated(self) -> dict[str, Plain]:
        """Return the variables with every assumed field set to an empty mapping."""
        return self._fill_assumed_fields(dict, "design")

    def _fill_assumed_fields(
        self, create_value: Callable[[], object], *roots: str
    ) -> dict[str, Plain]:
        fields = [steps for steps in map(split_field_path, self.assumed) if steps[0] in roots]
        variables: dict[str, Plain] = _copy_parents(self.variables(), fields)
        for steps in fields:
            for section, name in [*iter_matching_fields(variables, steps)]:
                section[name] = create_value()
        return variables

    def variables_if(self, answers: Mapping[str, Plain]) -> dict[str, Plain]:
        """Return the variables with ``answers`` filled in for fields that were only assumed."""
        given = {path: value for path, value in answers.items() if self.assumption(path)}
        design = _copy_parents(self.design, [*map(split_field_path, given)])
        for path, value in given.items():
            *above, _ = steps = split_field_path(path)
            section: Any = design
            for step in takewhile(lambda each: each != ANY_LIST_ITEM, above):
                section = section.setdefault(step, {})
            for holder, name in [*iter_matching_fields(design, steps)]:
                holder[name] = value
        return self.variables() | {"design": design}

    def assumption(self, missing: str) -> str:
        """Return the assumed design field that ``missing`` depends on, or "" if there is none."""
        for path in (missing, f"design.{missing}"):
            if (gone := find_covering_path(self.assumed, path)) is not None:
                return missing if path != missing else self.assumed[gone]
        return ""

    def after(self, before: BaseModel | Mapping[str, Any]) -> Facts:
        """Return a copy of these facts with ``before`` as the previous design."""
        return replace(self, before=to_cel_value(before))


def _list_assumed_zones(design: BaseModel | Mapping[str, Any]) -> frozenset[str]:
    if not isinstance(design, Design) or not is_imported(design):
        return frozenset()
    return frozenset(zone for zone in design.placement.zones if is_zone_name_assumed(design, zone))


def _copy_parents(value: Any, paths: Collection[Steps]) -> Any:
    """Copy only what holds the fields at ``paths``, because a design can have many node groups."""
    if isinstance(value, list):
        inner = {path[1:] for path in paths}
        return [_copy_parents(each, inner) for each in value]
    if not isinstance(value, Mapping):
        return value
    below: dict[str, list[Steps]] = {}
    for path in paths:
        if len(path) > 1 and path[0] in value:
            below.setdefault(path[0], []).append(path[1:])
    return {**value, **{key: _copy_parents(value[key], inner) for key, inner in below.items()}}


@lru_cache(maxsize=4)
def _convert_shapes(shapes: tuple[PodShape, ...]) -> Plain:
    """Convert pod shapes once for all variants of a design. Nothing changes the shared result."""
    return [to_cel_value(shape) for shape in shapes]


def to_cel_value(value: object) -> Plain:
    """Convert ``value`` to plain CEL values, omitting fields that are None."""
    # Exact type checks come first for speed: each evaluation converts about 500 values.
    if type(value) in _PLAIN:
        return value
    if type(value) is tuple or type(value) is list:
        if value and type(value[0]) is PodShape:
            return _convert_shapes(tuple(value))
        return [each if type(each) in _PLAIN else to_cel_value(each) for each in value]
    if isinstance(value, Enum):
        return value._value_
    if type(value) is not dict and isinstance(value, BaseModel):
        value = value.__dict__
    if type(value) is dict or isinstance(value, Mapping):
        return {
            str(key): each if type(each) in _PLAIN else to_cel_value(each)
            for key, each in value.items()
            if each is not None
        }
    if isinstance(value, tuple | list | set | frozenset):
        each_is_ordered = isinstance(value, tuple | list)
        items = value if each_is_ordered else sorted(value)
        return [to_cel_value(each) for each in items]
    if isinstance(value, Decimal):
        return float(value)
    if isinstance(value, date):
        return value.isoformat()
    return value
