"""Build the content of a design's architecture diagram from its plan and cost estimate."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from advisor import decisions
from advisor.catalog import Catalog
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.assumed_fields import is_assumed
from advisor.model.design import Design
from advisor.plan import has_known_instances
from advisor.plan.layout import deduplicate, zones_in_use
from advisor.report import downtime
from advisor.report.architecture import compute_parts, model, network_parts, regional_parts
from advisor.report.architecture.connections import build_clients, build_connections
from advisor.report.architecture.grouping import group_resources
from advisor.report.architecture.model import Architecture, Part, Zone
from advisor.report.architecture.network_parts import mark_if_assumed
from advisor.report.findings import describe_platform
from advisor.report.import_report import format_assumed_values
from advisor.report.totals import describe_total, format_monthly_total, format_total

if TYPE_CHECKING:
    from advisor.whatif import FailureSimulation

_SOFTWARE_FIELDS: Final = ("network.cni", "load_balancing.ingress", "autoscaling.engine")


def build_architecture(
    evaluation: Evaluation,
    catalog: Catalog,
    failure: FailureSimulation | None = None,
    *,
    max_node_groups: int | None = None,
) -> Architecture:
    """Build the diagram with the impact of ``failure``, or else the single points of failure."""
    # Both import networkx, which the wizard does not wait for.
    from advisor.report.architecture.failures import mark_failure, mark_single_points_of_failure
    from advisor.topology import failure_graph

    architecture = describe_architecture(evaluation, max_node_groups=max_node_groups)
    if failure is not None:
        return mark_failure(architecture, failure)
    if not has_known_instances(evaluation.design):
        return architecture
    return mark_single_points_of_failure(architecture, failure_graph(evaluation.design, catalog))


def describe_architecture(
    evaluation: Evaluation, *, max_node_groups: int | None = None
) -> Architecture:
    """Build the diagram without failures.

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
    cost = format_monthly_total(evaluation.bill)
    headline = downtime.format_labelled_headline(evaluation.availability)
    return Architecture(
        title=design.name,
        subtitles=(describe_platform(design), f"Cost: {cost}. {headline}."),
        region=mark_if_assumed(f"Region {design.placement.region}", design, "placement.region"),
        vpc=network_parts.describe_vpc(design),
        zones=tuple(Zone(z, mark_if_assumed(f"AZ {z}", design, "placement.zones")) for z in zones),
        subnets=tuple(network_parts.build_subnet_rows(design, plan, parts)),
        parts=tuple(parts),
        connections=tuple(connections),
        notes=_list_notes(evaluation),
        software=_list_software(evaluation.design),
    )


def _list_software(design: Design) -> tuple[str, ...]:
    values = {path: paths.get(design, path) for path in _SOFTWARE_FIELDS}
    return tuple(
        decisions.label(path, value)
        for path, value in values.items()
        if value not in (None, "none") and not is_assumed(design.origin.assumed, path)
    )


def _list_notes(evaluation: Evaluation) -> tuple[str, ...]:
    bill = evaluation.bill
    total = (
        f"Costs are estimates in USD per month before tax, as of {evaluation.today.isoformat()}. "
        f"The parts add up to {format_total(bill)}."
    )
    assumed = " ".join(format_assumed_values(evaluation.design, bill=True)).strip()
    return tuple(filter(None, (" ".join([total, *describe_total(bill)]), assumed)))
