"""Describe a design's architecture from its plan and cost estimate."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from advisor import decisions
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import (
    is_stand_in,
    is_zone_name_assumed,
    knowledge,
    mark_assumed,
)
from advisor.plan import has_known_instances
from advisor.plan.layout import deduplicate, zones_in_use
from advisor.plan.resources import ResourceKind
from advisor.report.architecture import compute_parts, model, network_parts, regional_parts
from advisor.report.architecture.connections import build_clients, build_connections
from advisor.report.architecture.grouping import SERVICE_PREFIX, group_resources
from advisor.report.architecture.model import Architecture, Part, Zone

_SOFTWARE_FIELDS: Final = ("network.cni", "load_balancing.ingress", "autoscaling.engine")
_EGRESS_FIELDS: Final = ("network.ip_family", "network.node_subnets", "nodes.pools[].public_ip")
_FIELDS_BY_PART: Final[dict[str, tuple[str, ...]]] = {
    model.INTERNET: _EGRESS_FIELDS,
    model.INTERNET_GATEWAY: _EGRESS_FIELDS,
    model.NAT: ("network.nat.mode", "network.node_subnets"),
    model.INTERFACE_ENDPOINTS: ("network.endpoints",),
    model.GATEWAY_ENDPOINTS: ("network.endpoints",),
    model.BASTION: ("security.bastion",),
    model.VOLUMES: ("workload.stateful_gib",),
    model.ETCD: ("etcd.topology", "etcd.members"),
    model.API_CLIENTS: ("control_plane.endpoint.public",),
    f"{SERVICE_PREFIX}{ResourceKind.FILE_SYSTEM.value}": ("storage.efs",),
    f"{SERVICE_PREFIX}{ResourceKind.SNAPSHOT.value}": ("storage.snapshots",),
    f"{SERVICE_PREFIX}{ResourceKind.DATA_TRANSFER.value}": (
        "workload.east_west_gb_month",
        "workload.egress_gb_month",
    ),
    f"{SERVICE_PREFIX}{ResourceKind.QUEUE.value}": ("autoscaling.interruption",),
}
"""The fields that decide whether a part exists."""


def describe_architecture(
    evaluation: Evaluation, *, max_node_groups: int | None = None
) -> Architecture:
    """Build the diagram without its captions and failures.

    If there are more than ``max_node_groups`` node groups, the last ones share a box.
    """
    design, plan = evaluation.design, evaluation.plan
    names = [pool.name for pool in design.nodes.pools]
    merged = names[max_node_groups - 1 :] if max_node_groups and names[max_node_groups:] else []
    groups = group_resources(evaluation, merged)
    nodes = network_parts.get_node_subnet_role(design, plan)
    parts: list[Part] = [
        *network_parts.build_load_balancers(groups, design, plan),
        *compute_parts.build_bastion(groups, nodes),
        *compute_parts.build_control_plane(groups, design, nodes),
    ]
    if has_known_instances(design):
        parts += compute_parts.build_node_groups(groups, design, nodes, merged)
    parts += [
        *compute_parts.build_volumes(groups, design, nodes),
        *network_parts.build_endpoints(groups, design, nodes),
        # Last in its row, so that the arrows from the private subnets cross no other part.
        *network_parts.build_nat(groups, design),
        *regional_parts.build_services(groups, design),
        *regional_parts.build_other_regions(groups, design),
    ]
    connections = build_connections(design, plan, parts)
    used = any(model.INTERNET_GATEWAY in (each.source, each.target) for each in connections)
    parts += network_parts.build_internet_gateway(groups.get(model.INTERNET_GATEWAY), used=used)
    parts += build_clients(design, connections)
    zones = deduplicate([*zones_in_use(design), *(subnet.zone for subnet in plan.subnets)])
    region = f"Region {design.placement.region}"  # even a stand-in decides the prices
    return Architecture(
        title=design.name,
        subtitles=(),
        region=knowledge(design, "placement.region").qualify(region, mark_assumed(region)),
        vpc=network_parts.describe_vpc(design),
        zones=tuple(_describe_zone(zone, design) for zone in zones),
        subnets=tuple(network_parts.build_subnet_rows(design, plan, parts)),
        parts=tuple(
            _mark_part(part, design, has_ingress=model.INGRESS_BALANCER in groups) for part in parts
        ),
        connections=tuple(connections),
        software=_list_software(evaluation.design),
        is_lower_bound=evaluation.bill.is_lower_bound,
        unseen=evaluation.bill.unseen,
    )


def _describe_zone(name: str, design: Design) -> Zone:
    if is_zone_name_assumed(design, name):
        return Zone(name, mark_assumed(f"AZ {name}"), is_assumed=True)
    return Zone(name, f"AZ {name}")


def _mark_part(part: Part, design: Design, *, has_ingress: bool) -> Part:
    fields = _FIELDS_BY_PART.get(part.key, ())
    if has_ingress and part.key in (model.INTERNET, model.INTERNET_GATEWAY, model.PRIVATE_NETWORK):
        fields += ("load_balancing.scheme",)
    if is_stand_in(design, *fields) and not part.is_assumed:
        return replace(part, title=mark_assumed(part.title), is_assumed=True)
    return part


def _list_software(design: Design) -> tuple[str, ...]:
    values = {path: paths.get(design, path) for path in _SOFTWARE_FIELDS}
    return tuple(
        decisions.label(path, value)
        for path, value in values.items()
        if value not in (None, "none") and not is_stand_in(design, path)
    )
