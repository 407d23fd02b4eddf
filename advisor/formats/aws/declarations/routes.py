"""Declare the egress path of each subnet that runs pods."""

from __future__ import annotations

from collections.abc import Sequence

from advisor.formats.aws.declarations.recorder import DeclarationRecorder
from advisor.formats.aws.reading.addons import ClusterAddons
from advisor.formats.aws.reading.context import ImportedSubnet, ResourceImport
from advisor.formats.aws.reading.routes import SubnetRoutes
from advisor.formats.aws.reading.worker_subnets import find_worker_subnets
from advisor.formats.aws.resource_types import SUBNET
from advisor.formats.aws.resources import AwsResource
from advisor.formats.reader_context import get_nested
from advisor.model.sections.declarations import DeclaredSubnet, RouteState
from advisor.model.vocabulary import SubnetEgress


def declare_routes(context: ResourceImport, declared: DeclarationRecorder) -> None:
    """Record the worker subnets with their egress, if the source shows all of their routes."""
    workers = find_worker_subnets(context)
    if not workers.subnets:
        return
    routes = SubnetRoutes(context.resources)
    traced = _trace_subnets(context, routes, workers.subnets)
    unassociated = [r for r, subnet in traced.items() if subnet.state is RouteState.UNASSOCIATED]
    is_routed = any(subnet.state is RouteState.ROUTED for subnet in traced.values())
    has_egress = is_routed or routes.may_have_private_egress
    if unassociated and has_egress:
        names = [resource.name for resource in unassociated]
        declared.set("unassociated_node_subnets", names, unassociated[0].place)
    if not workers.is_complete or len(traced) < len(workers.subnets):
        declared.set("unread_routes", True)
        return
    first = min(traced, key=lambda resource: traced[resource].state is RouteState.ROUTED)
    described = [subnet.model_dump(mode="json") for subnet in traced.values()]
    declared.set("worker_subnets", described, first.place)
    declared.set("nat_mode", context.record.tree["network"]["nat"]["mode"])
    declared.set("nodes_without_egress", not has_egress)
    if is_routed and context.layout.pod_subnets:
        _declare_pod_subnets(context, routes, declared)


def _trace_subnets(
    context: ResourceImport, routes: SubnetRoutes, subnets: Sequence[ImportedSubnet]
) -> dict[AwsResource, DeclaredSubnet]:
    """Return the egress path of those subnets whose routes are known."""
    resources = {subnet.key: subnet for subnet in context.resources.find_by_type(SUBNET)}
    # Two unknown AZs can be the same one, although they have different placeholders.
    placed = (resource.get("AvailabilityZone") for resource in resources.values())
    are_zones_known = all(zone.is_set for zone in placed)
    zones = {subnet.key: subnet.zone for subnet in context.layout.subnets if are_zones_known}
    traced = {}
    for subnet in subnets:
        resource = resources.get(subnet.key)
        if resource is None or (route := routes.read_route(resource)) is None:
            continue
        state = routes.check_route(resource, route)
        egress = route.egress if state is RouteState.ROUTED else SubnetEgress.NONE
        home = routes.find_nat_subnet(resource)
        traced[resource] = DeclaredSubnet(
            resource=resource.physical_id or resource.name,
            zone=subnet.zone,
            egress=egress,
            state=state,
            gateway=route.target if egress is SubnetEgress.NAT_GATEWAY else None,
            gateway_zone=zones.get(home.key) if home else None,
        )
    return traced


def _declare_pod_subnets(
    context: ResourceImport, routes: SubnetRoutes, declared: DeclarationRecorder
) -> None:
    """With SNAT on the node, which is the default, pods leave through the node's subnet."""
    cni = ClusterAddons(context).get("vpc-cni")
    setting = get_nested(cni.values, "env", "AWS_VPC_K8S_CNI_EXTERNALSNAT") if cni else None
    if str(setting).lower() != "true":
        return
    traced = _trace_subnets(context, routes, context.layout.pod_subnets)
    if unrouted := [r for r, subnet in traced.items() if subnet.egress is SubnetEgress.NONE]:
        names = [traced[resource].resource for resource in unrouted]
        declared.set("unrouted_pod_subnets", names, unrouted[0].place)
