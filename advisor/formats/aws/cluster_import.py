"""Read an EKS cluster from AWS resources into design fields and declarations."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Final

from advisor.formats.aws.declarations.resources import read_declarations
from advisor.formats.aws.network_record import (
    apply_network_record,
)
from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.account import read_account
from advisor.formats.aws.reading.addons import ClusterAddons, read_addons
from advisor.formats.aws.reading.cluster import read_cluster
from advisor.formats.aws.reading.context import ResourceImport
from advisor.formats.aws.reading.controllers import detect_controllers
from advisor.formats.aws.reading.instances import find_node_pool_instances
from advisor.formats.aws.reading.launch_settings import find_launch_settings
from advisor.formats.aws.reading.load_balancers import read_load_balancers
from advisor.formats.aws.reading.network import (
    read_connected_networks,
    read_network,
    read_ssh_cidrs,
)
from advisor.formats.aws.reading.node_groups import find_self_managed_groups, read_node_groups
from advisor.formats.aws.reading.nodes import read_nodes
from advisor.formats.aws.reading.pod_subnets import PodSubnetSelector, record_pod_subnets
from advisor.formats.aws.reading.routes import SubnetRoutes
from advisor.formats.aws.reading.subnets import (
    SubnetUse,
    read_control_plane_zones,
    read_network_layout,
    record_subnets,
)
from advisor.formats.aws.reading.unread import report_unread_resources
from advisor.formats.aws.reading.user_access import read_user_access
from advisor.formats.aws.resource_types import (
    AUTO_SCALING_GROUP,
    EKS_CLUSTER,
    FARGATE_PROFILE,
    LAUNCH_CONFIGURATION,
    LAUNCH_TEMPLATE,
    NAT_GATEWAY,
    NODEGROUP,
)
from advisor.formats.aws.resources import EKS_BOOTSTRAP_MARKERS, AwsResource, AwsResources
from advisor.formats.aws.values import ResolvedValue
from advisor.formats.import_result import DECLARED, LocatedDocumentError, ValueOrigin
from advisor.formats.importing.node_groups import ImportedNodeGroup
from advisor.formats.reader_context import DesignRecorder, get_nested
from advisor.model.imported.unseen_resources import LOAD_BALANCER_FIELDS

if TYPE_CHECKING:
    from advisor.catalog import Catalog

_AUTO: Final = ("ComputeConfig", "Enabled")
_NODE_GROUP_FIELD_PREFIXES: Final = (
    "name", "nodes.", "placement.", "provisioner.", "control_plane.managed", "etcd.topology",
)  # fmt: skip
"""Prefixes of the fields that a template with only node groups still determines."""


def read_resources(resources: AwsResources, catalog: Catalog) -> DesignRecorder:
    """Read the design fields and declarations, with locations in the source's own terms.

    Raises:
        LocatedDocumentError: there is no cluster, or more than one.
    """
    cluster = find_eks_cluster(resources)
    if cluster is None:
        raise LocatedDocumentError((0,), "no EKS cluster or worker nodes found", "")
    record, locate = read_eks_cluster(resources, cluster, catalog).record, resources.evidence.locate
    record.readings = [
        reading if reading.place is None else replace(reading, place=locate(reading.place))
        for reading in record.readings
    ]
    return record


def declare_resources(resources: AwsResources, record: DesignRecorder, catalog: Catalog) -> None:
    """Add ``origin.declared`` to the record of a source that has its own design reader."""
    shared = read_resources(resources, catalog)
    record.tree.setdefault("origin", {})["declared"] = shared.tree["origin"]["declared"]
    record.readings += [reading for reading in shared.readings if reading.path.startswith(DECLARED)]


def find_eks_cluster(resources: AwsResources) -> AwsResource | None:
    """Find the EKS cluster, or build a placeholder if there are only node groups.

    Raises:
        LocatedDocumentError: there is more than one cluster.
    """
    clusters = resources.find_by_type(EKS_CLUSTER)
    if len(clusters) > 1:
        raise LocatedDocumentError(
            resources.evidence.locate(clusters[1].place),
            f'found more than one cluster: "{clusters[0].name}" and "{clusters[1].name}"',
            "A design describes one cluster. Import a template that contains only one.",
        )
    return clusters[0] if clusters else _build_placeholder_cluster(resources)


def _build_placeholder_cluster(resources: AwsResources) -> AwsResource | None:
    """Build a placeholder cluster for node groups whose cluster is in another stack."""
    groups = resources.find_by_type(NODEGROUP)
    templates = resources.find_by_type(LAUNCH_TEMPLATE, LAUNCH_CONFIGURATION)
    if not groups and any(
        resources.mentions(template, marker)
        for template in templates
        for marker in EKS_BOOTSTRAP_MARKERS
    ):
        groups = resources.find_by_type(AUTO_SCALING_GROUP)
    if not groups:
        return None
    group = groups[0]
    place = (*group.place, "Properties")
    named = ResolvedValue({"Name": get_nested(group.tree, "Properties", "ClusterName")}, place)
    properties = PropertyValue(named, place, resources.resolver, resources.seen)
    return AwsResource(
        group.name, {"Type": EKS_CLUSTER}, group.document, properties, is_created=None
    )


def read_eks_cluster(
    resources: AwsResources, cluster: AwsResource, catalog: Catalog
) -> ResourceImport:
    """Read ``cluster``, and return the import state with locations among the resources."""
    context = ResourceImport(resources, catalog, DesignRecorder(), cluster)
    groups = _read_design_fields(context)
    if cluster not in resources.all:
        _mark_cluster_fields_assumed(context)
    report_unread_resources(context)
    read_declarations(context, groups)
    return context


def _read_design_fields(context: ResourceImport) -> list[ImportedNodeGroup]:
    """Read the design fields of an EKS cluster, and return its node groups."""
    routes = SubnetRoutes(context.resources)
    auto = context.cluster.get(*_AUTO).flag() is True
    addons = ClusterAddons(context)
    cni, name = addons.get("vpc-cni"), context.cluster.get("Name").nonempty_text()
    selector = PodSubnetSelector(cni.values if cni else {}, name, is_auto_mode=auto)
    read_network_layout(context, _collect_subnet_use(context), routes, selector)
    read_cluster(context)
    read_user_access(context)
    read_control_plane_zones(context)
    read_network(context, routes)
    read_connected_networks(context, routes)
    controllers = detect_controllers(context.resources)
    read_addons(context, addons, controllers, auto=auto)
    groups = read_node_groups(context)
    read_nodes(context, groups, controllers, auto=auto)
    read_load_balancers(context)
    _record_nat_beside_public_nodes(context)
    read_ssh_cidrs(context)
    read_account(context)
    record_subnets(context)
    record_pod_subnets(context, selector)
    apply_network_record(context.record, context.resources.evidence.network_record)
    return groups


def _record_nat_beside_public_nodes(context: ResourceImport) -> None:
    """Record declared NAT gateways that public nodes do not need, because AWS bills them anyway."""
    gateways = context.resources.find_by_type(NAT_GATEWAY)
    network = context.record.tree["network"]
    is_recorded = "imported_gateways" in network["nat"]
    if gateways and network.get("node_subnets") == "public" and not is_recorded:
        reason = "the NAT gateways are created although the nodes are public"
        context.record.infer(
            "network.nat.imported_gateways", len(gateways), gateways[0].place, reason
        )


def _mark_cluster_fields_assumed(context: ResourceImport) -> None:
    """Mark cluster-level fields as assumed when the cluster is defined in another stack."""
    for i, reading in enumerate(context.record.readings):
        silent = reading.how in (ValueOrigin.INFERRED, ValueOrigin.DEFAULTED)
        is_balancer = reading.is_indirect and reading.path in LOAD_BALANCER_FIELDS
        if silent and not is_balancer and not reading.path.startswith(_NODE_GROUP_FIELD_PREFIXES):
            reason = "the cluster is defined elsewhere"
            context.record.readings[i] = replace(
                reading, how=ValueOrigin.ASSUMED, place=None, reason=reason
            )


def _collect_subnet_use(context: ResourceImport) -> SubnetUse:
    """Collect the subnets of the cluster and its nodes, with group names as AZ hints."""
    nodes = [
        (group.get("Subnets"), _get_node_group_name(context, group).removesuffix("-spot"))
        for group in context.find_cluster_resources(NODEGROUP)
    ]
    nodes += [(group.get("VPCZoneIdentifier"), "") for group in find_self_managed_groups(context)]
    nodes += [(instance.get("SubnetId"), "") for instance in find_node_pool_instances(context)]
    profiles = [
        profile.get("Subnets") for profile in context.find_cluster_resources(FARGATE_PROFILE)
    ]
    cluster = [context.cluster.get("ResourcesVpcConfig", "SubnetIds"), *profiles]
    return SubnetUse(cluster, nodes)


def _get_node_group_name(context: ResourceImport, group: AwsResource) -> str:
    name = group.get("NodegroupName").nonempty_text()
    return name or find_launch_settings(context, group).name_tag()
