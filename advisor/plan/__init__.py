"""Expands a design into the AWS resources that it creates and the facts that rules read.

Start with ``build``, which returns a ``Plan``. ``resources`` defines its entries and ``facts`` its
facts. ``layout`` assigns AZs and subnets, and ``provisioning`` says where the tools differ. Each
subpackage holds one subject.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.plan.addresses.address_plan import list_deployed_subnets
from advisor.plan.capacity.comparison import build_capacity_facts
from advisor.plan.capacity.group_scaling_facts import build_group_scaling_facts
from advisor.plan.components import control_plane, operations, worker_nodes
from advisor.plan.components.ingress import build_ingress_facts, plan_ingress_resources
from advisor.plan.components.protections import build_protection_facts
from advisor.plan.facts import FACT_BUILDERS, build_resource_count_facts
from advisor.plan.layout import PlannedSubnet
from advisor.plan.need_facts import build_need_facts
from advisor.plan.network import vpc_resources
from advisor.plan.network.endpoint_connections import build_endpoint_connection_facts
from advisor.plan.network.worker_subnets import (
    build_egress_path_facts,
    build_load_balancer_subnet_facts,
)
from advisor.plan.placement.shape_facts import build_manifest_facts, build_placement_facts
from advisor.plan.placement.spot_exposure import build_spot_exposure_facts
from advisor.plan.placement.storage_needs import build_local_volume_facts
from advisor.plan.placement.volume_zones import build_volume_zone_facts
from advisor.plan.regions.failover import build_failover_facts
from advisor.plan.regions.other_regions import plan_all_regions, plan_backup_copies
from advisor.plan.resources import InstanceSize, Resource, ResourceKind, ResourceRole, Resources
from advisor.plan.traffic import data_transfer
from advisor.plan.unread_facts import build_evidence_facts
from advisor.plan.vcpu_facts import build_vcpu_facts

__all__ = [
    "FACTS",
    "PARTS",
    "Part",
    "Plan",
    "ResourceBuilder",
    "build",
    "has_known_instances",
    "machines_known",
]

ResourceBuilder = Callable[[Design, Catalog], Sequence[Resource]]

_RESOURCE_BUILDERS: Final[tuple[ResourceBuilder, ...]] = (
    *vpc_resources.PARTS,
    *control_plane.PARTS,
    *worker_nodes.PARTS,
    plan_ingress_resources,
    *operations.PARTS,
)


def _with_backup_copies(part: ResourceBuilder) -> ResourceBuilder:
    def found(design: Design, catalog: Catalog) -> Sequence[Resource]:
        here = part(design, catalog)
        return (*here, *plan_backup_copies(design, here))

    return found


def has_known_instances(design: Design) -> bool:
    """Return whether the control plane is managed or has a set or inferred instance type.

    Some imported files, such as kubeadm configs, name no instances. Until an instance type is set,
    the plan has one unsized instance and none of the usual supporting resources.
    """
    assumed = design.origin.assumed
    return (
        design.control_plane.managed or assumed.get("control_plane.instance_type", "") is not None
    )


def _only_if_instances_known(part: ResourceBuilder) -> ResourceBuilder:
    return lambda design, catalog: part(design, catalog) if has_known_instances(design) else ()


def _plan_placeholder_instance(design: Design, _: Catalog) -> Sequence[Resource]:
    if has_known_instances(design):
        return ()
    return (
        Resource(
            ResourceKind.INSTANCE, ResourceRole.CONTROL_PLANE, "machines", size=InstanceSize("")
        ),
    )


PARTS: Final[tuple[ResourceBuilder, ...]] = (
    *map(
        _only_if_instances_known,
        map(
            _with_backup_copies,
            (each for each in _RESOURCE_BUILDERS if each not in worker_nodes.PARTS),
        ),
    ),
    *map(_only_if_instances_known, (*worker_nodes.PAID_PARTS, *data_transfer.PARTS)),
    _plan_placeholder_instance,
)
"""Independent builders of billable resources, each of which reads few design fields.

Resources that share a price tier or free allowance come from the same builder, so the builders'
costs add up to the cost of the whole plan.
"""


def _build_nat_facts(design: Design, _: Catalog) -> Mapping[str, Any]:
    count = vpc_resources.count_nat_gateways(design) if has_known_instances(design) else 0
    return {"nat_gateways": count}


FACTS: Final[tuple[Callable[[Design, Catalog], Mapping[str, Any]], ...]] = (
    *FACT_BUILDERS,
    build_capacity_facts,
    build_group_scaling_facts,
    build_evidence_facts,
    build_vcpu_facts,
    build_need_facts,
    build_protection_facts,
    build_placement_facts,
    build_manifest_facts,
    build_spot_exposure_facts,
    build_local_volume_facts,
    build_volume_zone_facts,
    build_ingress_facts,
    build_failover_facts,
    _build_nat_facts,
    build_egress_path_facts,
    build_endpoint_connection_facts,
    build_load_balancer_subnet_facts,
)
"""Builders of the rule facts that do not need the whole plan. Each reads few design fields."""


class Plan(NamedTuple):
    """Every AWS resource of a design, its subnets, and the facts rules read."""

    resources: Resources
    subnets: tuple[PlannedSubnet, ...]
    facts: Mapping[str, Any]


def build(design: Design, catalog: Catalog) -> Plan:
    """Build the plan of ``design``. The result depends only on the arguments."""
    parts = (
        (_RESOURCE_BUILDERS, data_transfer.PARTS)
        if has_known_instances(design)
        else ((_plan_placeholder_instance,), ())
    )

    def plan_cluster(cluster: Design) -> tuple[Resource, ...]:
        here, sent = ([each for part in some for each in part(cluster, catalog)] for some in parts)
        return (*here, *plan_backup_copies(cluster, here), *sent)

    resources = plan_all_regions(design, catalog, plan_cluster)
    found = {name: each for group in FACTS for name, each in group(design, catalog).items()}
    facts = found | build_resource_count_facts(resources)
    return Plan(resources, list_deployed_subnets(design), facts)


# Former names, kept for compatibility.
Part = ResourceBuilder
machines_known = has_known_instances
