"""Record the node groups, Fargate profiles, Auto Mode NodePools and the autoscaler."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from advisor.formats.aws.reading.context import ResourceImport
from advisor.formats.aws.reading.controllers import (
    CLUSTER_AUTOSCALER,
    KARPENTER,
    TERMINATION_HANDLER,
    DetectedController,
    find_karpenter_discovery_tag,
    list_allowed_actions,
)
from advisor.formats.aws.reading.instances import read_node_pools
from advisor.formats.aws.reading.worker_subnets import find_worker_subnets
from advisor.formats.aws.resource_types import (
    FARGATE_PROFILE,
    HELM_RELEASES,
    INSTANCE,
    NODES,
)
from advisor.formats.aws.resources import get_chart_name
from advisor.formats.import_result import Place, ValueOrigin
from advisor.formats.importing.node_group_merging import merge_node_groups
from advisor.formats.importing.node_groups import ImportedFargateProfile, ImportedNodeGroup
from advisor.formats.reader_context import SourcedValue, reserve_unique_name, slugify_name
from advisor.model.vocabulary import (
    ImageFamily,
    Interruption,
    LoadBalancerKind,
    NodeAutoscaler,
    NodeSubnets,
    PoolKind,
    SubnetRole,
)
from advisor.plan.layout import count_per_zone

_CHART_VERSION: Final = re.compile(r"v?(\d+\.\d+\.\d+)")
_ZONAL_SHIFT_ACTION: Final = "arc-zonal-shift:GetManagedResource"
_BUILT_IN: Final = ("general-purpose", "system")


def read_nodes(
    context: ResourceImport,
    groups: Sequence[ImportedNodeGroup],
    controllers: dict[str, DetectedController],
    *,
    auto: bool,
) -> None:
    """Record all node groups and the autoscaler."""
    taken: set[str] = set()
    context.record.infer(
        "nodes.pools", [], context.cluster.place, "from the node groups that are defined"
    )
    evidence = context.resources.evidence
    node_pools = read_node_pools(context, auto=auto)
    _infer_node_subnet_type(context, [*groups, *node_pools])
    merged_pools = (
        _merge_running_groups(groups) if evidence.is_running else merge_node_groups(groups)
    )
    for pool in merged_pools:
        record_node_group(context, pool, taken)
    _read_fargate_profiles(context, taken)
    for pool in node_pools:
        record_node_group(context, pool, taken)
    if auto:
        context.cluster.get("ComputeConfig").mark_all_read()
    if auto and not node_pools:
        _read_auto_mode_node_pools(context, taken)
    if not taken and not (evidence.is_running and evidence.is_complete(*NODES)):
        _assume_no_nodes(context)
    _infer_autoscaler(context, groups, controllers, auto=auto)


def _merge_running_groups(groups: Sequence[ImportedNodeGroup]) -> list[ImportedNodeGroup]:
    """Merge the per-AZ groups that form one node group, whatever their current sizes.

    Their limits were split evenly across AZs, but the autoscaler changes their current sizes. The
    current nodes are therefore redistributed before the groups are compared.
    """
    evened = [replace(group) for group in groups]
    families: dict[tuple[str, PoolKind, bool], list[ImportedNodeGroup]] = {}
    for group in evened:
        if len(group.zones) == 1 and group.name.endswith(f"-{group.zones[0]}"):
            stem = group.name.removesuffix(f"-{group.zones[0]}")
            families.setdefault((stem, group.kind, group.spot), []).append(group)
    for members in families.values():
        total = sum(member.sizes[1] for member in members)
        shares = count_per_zone(total, [member.zones[0] for member in members])
        for member in members:
            member.sizes = (member.sizes[0], shares[member.zones[0]], member.sizes[2])
    originals = {id(copy): group for copy, group in zip(evened, groups, strict=True)}
    return [originals.get(id(group), group) for group in merge_node_groups(evened)]


def _assume_no_nodes(context: ResourceImport) -> None:
    """Assume no nodes and no workload for a template that defines only the cluster."""
    reason = "no nodes are defined; any nodes defined elsewhere and their workload size are unknown"
    context.record.assume("nodes.pools", [], reason, context.cluster.place)
    for name in ("pods", "cpu_requests_vcpus", "memory_requests_gib"):
        context.record.assume(f"workload.{name}", 0, reason)
    context.record.assume("load_balancing.kind", LoadBalancerKind.NONE.value, reason)


def _is_public_ip_assumed(group: ImportedNodeGroup) -> bool:
    public_ip = group.fields.get("public_ip")
    return public_ip is not None and public_ip.how is ValueOrigin.ASSUMED


def _infer_node_subnet_type(context: ResourceImport, groups: Sequence[ImportedNodeGroup]) -> None:
    """Record whether nodes use public subnets, which requires that all node groups do."""
    path = "network.node_subnets"
    if groups:
        flags = [pool.public_subnets for pool in groups]
        subnet_type = NodeSubnets.PUBLIC if all(flags) else NodeSubnets.PRIVATE
        mixed = any(flags) and not all(flags)
        public_ip = groups[0].fields.get("public_ip")
        place = public_ip.place if public_ip else groups[0].place
        if mixed:
            context.record.assume(
                path,
                subnet_type.value,
                "the node groups use a mix of public and private subnets",
                place,
            )
        elif not any(flags) and all(map(_is_public_ip_assumed, groups)):
            reason = "the node groups' subnets are defined elsewhere; assuming private subnets"
            context.record.assume(path, subnet_type.value, reason, place)
        else:
            context.record.infer(path, subnet_type.value, place, "from the node groups' subnets")
        return
    workers = find_worker_subnets(context)
    roles = {subnet.role for subnet in workers.subnets}
    is_shown = workers.is_complete and all(subnet.cidr for subnet in workers.subnets)
    if roles and is_shown and SubnetRole.PUBLIC not in roles:
        reason = "from the subnets of Fargate, Auto Mode or Karpenter"
        context.record.infer(path, NodeSubnets.PRIVATE.value, workers.subnets[0].place, reason)
        return
    private = [subnet for subnet in context.layout.subnets if subnet.role is not SubnetRole.PUBLIC]
    subnet_type = (
        NodeSubnets.PRIVATE if private or not context.layout.subnets else NodeSubnets.PUBLIC
    )
    reason = (
        "no node groups are defined, but private subnets are"
        if private
        else "no node groups or private subnets are defined"
    )
    context.record.assume(path, subnet_type.value, reason)


def record_node_group(context: ResourceImport, pool: ImportedNodeGroup, taken: set[str]) -> None:
    """Record ``pool`` under a unique name."""
    rebalanced = SourcedValue(
        True, ValueOrigin.DEFAULTED, pool.place, "Auto Scaling rebalances AZs by default"
    )
    pool.fields.setdefault("az_rebalance", rebalanced)
    pool.write(context.record, taken, context.layout.zones)


def _read_fargate_profiles(context: ResourceImport, taken: set[str]) -> None:
    for resource in context.find_cluster_resources(FARGATE_PROFILE):
        for key in ("PodExecutionRoleArn", "Subnets", "ClusterName", "Tags"):
            resource.get(key).mark_all_read()
        name = resource.get("FargateProfileName").nonempty_text() or slugify_name(resource.name)
        selectors = list(resource.get("Selectors").items())
        namespaces = [selector.get("Namespace").nonempty_text() for selector in selectors]
        labels = selectors[0].get("Labels") if selectors else resource.get("Selectors")
        label_values = {
            label_key: label.get("Value").text() or ""
            for label in labels.items()
            if (label_key := label.get("Key").nonempty_text())
        }
        profile = ImportedFargateProfile(
            name, resource.place, namespaces, label_values, labels.place
        )
        profile.write(context.record, taken, "not part of the imported files")


def _read_auto_mode_node_pools(context: ResourceImport, taken: set[str]) -> None:
    compute = context.cluster.get("ComputeConfig")
    names = [name for name in compute.get("NodePools").texts() if name in _BUILT_IN]
    if not names:
        return
    # The system NodePool launches nodes only for pods that explicitly target it.
    path = f"nodes.pools[{reserve_unique_name(names[0], taken)}]"
    where = compute.get("NodePools").place
    context.record.infer(
        f"{path}.kind", PoolKind.AUTO_MODE.value, where, "built-in Auto Mode NodePool"
    )
    evidence = context.resources.evidence
    if evidence.is_running and evidence.is_complete(INSTANCE):
        for key in ("min", "desired"):
            context.record.infer(
                f"{path}.{key}", 0, where, "this NodePool has no running instances"
            )
    else:
        _record_auto_mode_placeholder(context, path, where)
    image = ImageFamily.BOTTLEROCKET.value
    context.record.infer(f"{path}.image_family", image, where, "Auto Mode runs Bottlerocket")
    context.record.infer(f"{path}.group_per_zone", False, where, "one NodePool spans all AZs")
    context.record.infer(
        f"{path}.az_rebalance", False, where, "Auto Mode does not use Auto Scaling groups"
    )


def _record_auto_mode_placeholder(context: ResourceImport, path: str, where: Place) -> None:
    reason = "Auto Mode selects the instance types and node count; this value is a placeholder"
    context.record.assume(f"{path}.instance_types", ["m6i.large"], reason, where)
    for key, count in (("min", 0), ("desired", 0), ("max", context.fact("nodegroup_desired"))):
        context.record.assume(f"{path}.{key}", count, reason, where)


def _infer_autoscaler(
    context: ResourceImport,
    groups: Sequence[ImportedNodeGroup],
    controllers: dict[str, DetectedController],
    *,
    auto: bool,
) -> None:
    path = "autoscaling.engine"
    if auto:
        place = context.cluster.get("ComputeConfig").place
        context.record.infer(path, NodeAutoscaler.AUTO_MODE.value, place, "Auto Mode scales nodes")
    elif KARPENTER in controllers:
        place = controllers[KARPENTER].place
        reason = controllers[KARPENTER].describe("Karpenter")
        controllers[KARPENTER].record(context, path, NodeAutoscaler.KARPENTER.value, reason)
        _read_karpenter_version(context)
        if _ZONAL_SHIFT_ACTION in list_allowed_actions(
            controllers[KARPENTER].role.tree.get("Properties")
        ):
            reason = f"Karpenter's IAM policy allows {_ZONAL_SHIFT_ACTION}"
            context.record.infer("autoscaling.karpenter.zonal_shift", True, place, reason)
    elif CLUSTER_AUTOSCALER in controllers:
        engine = NodeAutoscaler.CLUSTER_AUTOSCALER.value
        reason = controllers[CLUSTER_AUTOSCALER].describe("Cluster Autoscaler")
        controllers[CLUSTER_AUTOSCALER].record(context, path, engine, reason)
    elif (tag := find_karpenter_discovery_tag(context.resources)) is not None:
        reason = (
            "subnets have the karpenter.sh/discovery tag, but no IAM role for Karpenter is defined"
        )
        context.record.suspect(path, NodeAutoscaler.KARPENTER.value, tag, reason)
    else:
        reason = "no IAM permissions for an autoscaler are defined"
        context.record.default(path, NodeAutoscaler.NONE.value, reason, context.cluster.place)
    _infer_interruption_handling(context, groups, controllers, auto=auto)


def _read_karpenter_version(context: ResourceImport) -> None:
    for release in context.resources.find_by_type(*HELM_RELEASES):
        version = release.get("Version")
        number = _CHART_VERSION.fullmatch(version.nonempty_text() or "")
        if number and get_chart_name(release) == KARPENTER:
            context.read("autoscaling.karpenter.version", number[1], version)
            return


def _infer_interruption_handling(
    context: ResourceImport,
    groups: Sequence[ImportedNodeGroup],
    controllers: dict[str, DetectedController],
    *,
    auto: bool,
) -> None:
    path = "autoscaling.interruption"
    queues = context.resources.find_by_type("AWS::SQS::Queue")
    managed = any(pool.kind is PoolKind.MANAGED_NODE_GROUP for pool in groups)
    if TERMINATION_HANDLER in controllers:
        handler = Interruption.NODE_TERMINATION_HANDLER.value
        reason = controllers[TERMINATION_HANDLER].describe("the Node Termination Handler")
        context.record.infer(path, handler, controllers[TERMINATION_HANDLER].place, reason)
    elif KARPENTER in controllers and queues and not auto:
        handler = Interruption.KARPENTER.value
        context.record.infer(
            path, handler, queues[0].place, "an SQS queue for Karpenter is defined"
        )
    elif KARPENTER in controllers and context.resources.evidence.is_running and not auto:
        reason = "SQS queues are not read; assuming that Karpenter has an interruption queue"
        context.record.assume(path, Interruption.KARPENTER.value, reason)
    elif managed or auto:
        reason = "EKS drains managed node group and Auto Mode nodes"
        context.record.infer(path, Interruption.MANAGED.value, None, reason)
        return
    else:
        reason = "no interruption handler is defined"
        context.record.default(path, Interruption.NONE.value, reason, context.cluster.place)
        return
    for kind in ("AWS::SQS::Queue", "AWS::SQS::QueuePolicy", "AWS::Events::Rule"):
        for resource in context.resources.find_by_type(kind):
            if context.resources.mentions(resource, "EC2 ") or kind != "AWS::Events::Rule":
                context.resources.mark_resource_read(resource)
