"""Describe a design's architecture from its plan and cost estimate."""

from __future__ import annotations

from typing import Final

from advisor import decisions
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.assumed_fields import is_assumed
from advisor.model.design import Design
from advisor.plan import has_known_instances
from advisor.plan.layout import deduplicate, zones_in_use
from advisor.report.architecture import compute_parts, model, network_parts, regional_parts
from advisor.report.architecture.connections import build_clients, build_connections
from advisor.report.architecture.grouping import group_resources
from advisor.report.architecture.model import Architecture, Part, Zone
from advisor.report.architecture.network_parts import mark_if_assumed

_SOFTWARE_FIELDS: Final = ("network.cni", "load_balancing.ingress", "autoscaling.engine")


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
    known = has_known_instances(design)
    parts: list[Part] = [
        *network_parts.build_load_balancers(groups, design, plan),
        *compute_parts.build_bastion(groups, nodes),
        *compute_parts.build_control_plane(groups, design, nodes),
        *(compute_parts.build_node_groups(groups, design, nodes, merged) if known else ()),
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
    return Architecture(
        title=design.name,
        subtitles=(),
        region=mark_if_assumed(f"Region {design.placement.region}", design, "placement.region"),
        vpc=network_parts.describe_vpc(design),
        zones=tuple(Zone(z, mark_if_assumed(f"AZ {z}", design, "placement.zones")) for z in zones),
        subnets=tuple(network_parts.build_subnet_rows(design, plan, parts)),
        parts=tuple(parts),
        connections=tuple(connections),
        software=_list_software(evaluation.design),
    )


def _list_software(design: Design) -> tuple[str, ...]:
    values = {path: paths.get(design, path) for path in _SOFTWARE_FIELDS}
    return tuple(
        decisions.label(path, value)
        for path, value in values.items()
        if value not in (None, "none") and not is_assumed(design.origin.assumed, path)
    )
