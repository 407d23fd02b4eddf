"""Read managed node groups and self-managed Auto Scaling groups as design node groups."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any, Final

from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import (
    ImportedSubnet,
    ResourceImport,
    list_subnet_keys,
    logical_id_to_slug,
)
from advisor.formats.aws.reading.launch_settings import (
    LaunchSettings,
    find_launch_settings,
    read_launch_settings,
    set_field_or_default,
)
from advisor.formats.aws.reading.user_data import build_taint, read_kubelet_settings
from advisor.formats.aws.resource_types import AUTO_SCALING_GROUP, NODEGROUP
from advisor.formats.aws.resources import EKS_BOOTSTRAP_MARKERS, AwsResource
from advisor.formats.import_result import ValueOrigin
from advisor.formats.importing.node_groups import (
    ImportedNodeGroup,
)
from advisor.formats.reader_context import SourcedValue
from advisor.model.gaps import Gap, GapKind
from advisor.model.vocabulary import (
    PoolKind,
    SubnetRole,
    TaintEffect,
)

_EFFECTS: Final = {each.name: each for each in TaintEffect}
_EKSCTL_NAME_SUFFIX: Final = "-Node"
"""The suffix that eksctl appends to instance names."""
_EKSCTL_LABEL_PREFIX: Final = "alpha.eksctl.io/"
_NOISE: Final = re.compile(r"(?:^|-)(?:eks|managed|self-managed|asg|auto-scaling)(?=-|$)")


def read_node_groups(context: ResourceImport) -> list[ImportedNodeGroup]:
    """Read each managed node group, then each self-managed one, in template order."""
    managed = [
        _read_managed_node_group(context, group)
        for group in context.find_cluster_resources(NODEGROUP)
    ]
    return managed + [
        read_self_managed_group(context, group) for group in find_self_managed_groups(context)
    ]


def find_self_managed_groups(context: ResourceImport) -> Iterator[AwsResource]:
    """Yield the Auto Scaling groups whose tags or user data show that they join the cluster."""
    for group in context.resources.find_by_type(AUTO_SCALING_GROUP):
        launch = find_launch_settings(context, group)
        user_data = launch.data.get("UserData").placeholder_text()
        tags = [tag.get("Key").placeholder_text() for tag in group.get("Tags").items()]
        joins = any(mark in user_data for mark in EKS_BOOTSTRAP_MARKERS)
        if joins or any(key.startswith("kubernetes.io/cluster/") for key in tags):
            yield group


def _create_node_group(
    context: ResourceImport,
    group: AwsResource,
    kind: PoolKind,
    sizes: dict[str, SourcedValue],
    *,
    subnets: PropertyValue,
    spot: bool,
) -> tuple[ImportedNodeGroup, LaunchSettings]:
    launch = find_launch_settings(context, group)
    imported_subnets = context.layout.find_subnets(list_subnet_keys(subnets))
    zones = list(dict.fromkeys(subnet.zone for subnet in imported_subnets))
    zones = [zone for zone in zones if zone[:-1] == context.layout.region]
    if not imported_subnets:
        zones = list(context.layout.zones)
    pool = ImportedNodeGroup(
        derive_node_group_name(context, group, launch),
        kind,
        group.place,
        zones,
        (sizes["min"].value, sizes["desired"].value, sizes["max"].value),
        spot,
    )
    pool.fields["kind"] = SourcedValue(kind.value, ValueOrigin.READ, group.place)
    pool.fields |= sizes
    if zones:
        pool.fields["zones"] = SourcedValue(
            zones, ValueOrigin.INFERRED, subnets.stated, "from the node group's subnets"
        )
    pool.public_subnets = bool(imported_subnets) and all(
        subnet.role is SubnetRole.PUBLIC for subnet in imported_subnets
    )
    pool.fields["public_ip"] = _read_public_ip(
        imported_subnets, subnets, public=pool.public_subnets
    )
    subnets.mark_all_read()
    return pool, launch


def _read_public_ip(
    imported_subnets: list[ImportedSubnet], subnets: PropertyValue, *, public: bool
) -> SourcedValue:
    """Return whether the group's subnets give its nodes public IP addresses."""
    if not imported_subnets:
        reason = "the node group's subnets are defined elsewhere; assuming private subnets"
        return SourcedValue(False, ValueOrigin.ASSUMED, subnets.stated, reason)
    assigned = {subnet.assigns_public_ip for subnet in imported_subnets}
    if public and False in assigned:
        reason = "a public subnet of the node group does not assign public IP addresses"
        return SourcedValue(False, ValueOrigin.INFERRED, subnets.stated, reason)
    if public and None in assigned:
        reason = "assuming that the node group's public subnets assign public IP addresses"
        return SourcedValue(True, ValueOrigin.ASSUMED, subnets.stated, reason)
    reason = "from the node group's subnets"
    return SourcedValue(public, ValueOrigin.INFERRED, subnets.stated, reason)


def derive_node_group_name(
    context: ResourceImport, group: AwsResource, launch: LaunchSettings
) -> str:
    """Derive a node group's name from ``NodegroupName``, the ``Name`` tag or the logical ID."""
    name = group.get("NodegroupName").nonempty_text() or ""
    tag = launch.name_tag()
    cluster = str(context.record.tree.get("name", ""))
    if not name and tag and "${" not in tag:
        name = tag.removeprefix(f"{cluster}-").removesuffix(_EKSCTL_NAME_SUFFIX) or tag
    if not name:
        plain = logical_id_to_slug(group.name)
        short = re.sub(r"-{2,}", "-", _NOISE.sub("", plain)).strip("-")
        name = short if short and short not in ("group", "node-group", "nodegroup") else plain
    return name


def _read_managed_node_group(context: ResourceImport, group: AwsResource) -> ImportedNodeGroup:
    capacity = group.get("CapacityType")
    spot = capacity.nonempty_text() == "SPOT"
    pool, launch = _create_node_group(
        context,
        group,
        PoolKind.MANAGED_NODE_GROUP,
        _read_scaling_config(context, group),
        subnets=group.get("Subnets"),
        spot=spot,
    )
    read_launch_settings(context, pool, group, launch)
    version = group.get("Version")
    if (
        version.nonempty_text() not in (None, context.cluster.get("Version").nonempty_text())
        and context.cluster.is_created
    ):
        pool.fields["kubernetes_version"] = SourcedValue(
            version.nonempty_text(), ValueOrigin.READ, version.place, version.note
        )
    spot_percent = None
    if capacity.nonempty_text() is not None:
        spot_percent = 100 if spot else 0
    set_field_or_default(
        pool, "spot_percent", capacity, spot_percent, 0, "the capacity type defaults to On-Demand"
    )
    if capacity.nonempty_text() == "CAPACITY_BLOCK":
        subject = f'the Capacity Block of node group "{pool.name}"'
        reason = "its price is set at purchase, so On-Demand prices stand in"
        context.record.add_gap(Gap(GapKind.CHARGE, subject, reason), capacity.place)
    _read_az_rebalance(pool, group)
    _read_labels(pool, group.get("Labels"))
    _read_taints(pool, group.get("Taints"))
    for path, key in (
        ("rollout.max_unavailable", "MaxUnavailable"),
        ("rollout.max_unavailable_percent", "MaxUnavailablePercentage"),
    ):
        part = group.get("UpdateConfig", key)
        if part.integer() is not None:
            pool.fields[path] = SourcedValue(
                part.integer(), ValueOrigin.READ, part.place, part.note
            )
    repair = group.get("NodeRepairConfig", "Enabled")
    if repair.flag() is not None:
        pool.fields["auto_repair"] = SourcedValue(
            repair.flag(), ValueOrigin.READ, repair.place, repair.note
        )
    warm = group.get("WarmPoolConfig")
    if warm.get("Enabled").flag() is not False and warm.get("MinSize").integer():
        minimum = warm.get("MinSize")
        pool.fields["warm_pool"] = SourcedValue(
            minimum.integer(), ValueOrigin.READ, minimum.place, minimum.note
        )
    warm.mark_all_read()
    for name in ("NodeRole", "ClusterName", "Tags", "NodegroupName"):
        group.get(name).mark_all_read()
    return pool


def _read_scaling_config(context: ResourceImport, group: AwsResource) -> dict[str, SourcedValue]:
    config = group.get("ScalingConfig")
    minimum, maximum = config.get("MinSize"), config.get("MaxSize")
    desired = config.get("DesiredSize")
    values = {
        "min": (minimum, context.fact("nodegroup_min")),
        "desired": (desired, minimum.integer()),
        "max": (maximum, context.fact("nodegroup_max")),
    }
    if values["desired"][1] is None:
        values["desired"] = (desired, context.fact("nodegroup_desired"))
    return {key: _read_size(node, absent, "EKS") for key, (node, absent) in values.items()}


def _read_size(node: PropertyValue, absent: int | None, service: str) -> SourcedValue:
    value = node.integer()
    if value is not None:
        return SourcedValue(max(0, value), ValueOrigin.READ, node.place, node.note)
    number = 0 if absent is None else absent
    if node:
        reason = node.unknown.reason if node.unknown else "the value cannot be read"
        return SourcedValue(
            number, ValueOrigin.ASSUMED, node.stated, f"{reason}; assuming {number}"
        )
    return SourcedValue(
        number, ValueOrigin.DEFAULTED, node.place, f"not set; {service} defaults to {number}"
    )


def read_self_managed_group(
    context: ResourceImport, group: AwsResource, name: str = ""
) -> ImportedNodeGroup:
    """Read an Auto Scaling group as a self-managed node group, optionally named ``name``."""
    minimum, maximum = group.get("MinSize"), group.get("MaxSize")
    desired = group.get("DesiredCapacity")
    sizes = {
        "min": _read_size(minimum, 0, "Auto Scaling"),
        "max": _read_size(maximum, 0, "Auto Scaling"),
        "desired": _read_size(desired, minimum.integer(), "Auto Scaling"),
    }
    pool, launch = _create_node_group(
        context,
        group,
        PoolKind.SELF_MANAGED,
        sizes,
        subnets=group.get("VPCZoneIdentifier"),
        spot=False,
    )
    pool.name = name or pool.name
    read_launch_settings(context, pool, group, launch)
    _read_instances_distribution(pool, group)
    _read_az_rebalance(pool, group)
    _read_spot_request(pool, group, launch)
    read_kubelet_settings(context.record, pool, launch.data.get("UserData"))
    for name in (
        "Tags",
        "CapacityRebalance",
        "LifecycleHookSpecificationList",
        "HealthCheckType",
        "HealthCheckGracePeriod",
        "AutoScalingGroupName",
    ):
        group.get(name).mark_all_read()
    batch = group.tree.get("UpdatePolicy")
    rolling = batch.get("AutoScalingRollingUpdate") if isinstance(batch, dict) else None
    size = rolling.get("MaxBatchSize") if isinstance(rolling, dict) else None
    if isinstance(size, int) and not isinstance(size, bool) and size > 0:
        at = (*group.place, "UpdatePolicy", "AutoScalingRollingUpdate", "MaxBatchSize")
        pool.fields["rollout.max_unavailable"] = SourcedValue(size, ValueOrigin.READ, at)
    _read_warm_pool(context, pool, group)
    return pool


def _read_az_rebalance(pool: ImportedNodeGroup, group: AwsResource) -> None:
    if suspended := group.get("SuspendedProcesses"):  # CloudFormation has no such property
        is_active = None if suspended.unknown else "AZRebalance" not in suspended.texts()
        set_field_or_default(pool, "az_rebalance", suspended, is_active, True, "")


def _read_spot_request(pool: ImportedNodeGroup, group: AwsResource, launch: LaunchSettings) -> None:
    """Read a request for Spot Instances in a launch template or launch configuration."""
    market = launch.data.get("InstanceMarketOptions", "MarketType")
    price = launch.data.get("SpotPrice")
    if market.text() == "spot" or price.nonempty_text():
        request = market or price
        pool.fields["spot_percent"] = SourcedValue(
            100, ValueOrigin.READ, request.place, request.note
        )
    elif launch.elsewhere and not group.get("MixedInstancesPolicy"):
        reason = "the launch settings were not read; assuming On-Demand Instances"
        pool.fields["spot_percent"] = SourcedValue(0, ValueOrigin.ASSUMED, group.place, reason)


def _read_instances_distribution(pool: ImportedNodeGroup, group: AwsResource) -> None:
    distribution = group.get("MixedInstancesPolicy", "InstancesDistribution")
    part = distribution.get("OnDemandPercentageAboveBaseCapacity")
    percent = part.integer()
    spot = None if percent is None else 100 - min(max(percent, 0), 100)
    set_field_or_default(pool, "spot_percent", part, spot, 0, "not set; defaults to 100% On-Demand")
    base = distribution.get("OnDemandBaseCapacity")
    if base.integer():
        pool.fields["on_demand_base"] = SourcedValue(
            base.integer(), ValueOrigin.READ, base.place, base.note
        )
    distribution.get("SpotAllocationStrategy")


def _read_warm_pool(context: ResourceImport, pool: ImportedNodeGroup, group: AwsResource) -> None:
    for warm_pool in context.resources.find_by_type("AWS::AutoScaling::WarmPool"):
        if (
            context.resources.find_by_reference(warm_pool.get("AutoScalingGroupName").reference)
            is group
        ):
            minimum = warm_pool.get("MinSize")
            if minimum.integer():
                pool.fields["warm_pool"] = SourcedValue(
                    minimum.integer(), ValueOrigin.READ, minimum.place, minimum.note
                )
            context.resources.mark_resource_read(warm_pool)


def _read_labels(pool: ImportedNodeGroup, node: PropertyValue) -> None:
    labels = {
        key: text
        for key, value in node.entries()
        if (text := value.text()) is not None and not key.startswith(_EKSCTL_LABEL_PREFIX)
    }
    if labels:
        pool.fields["labels"] = SourcedValue(labels, ValueOrigin.READ, node.place, node.note)


def _read_taints(pool: ImportedNodeGroup, node: PropertyValue) -> None:
    taints: list[dict[str, Any]] = []
    for taint in node.items():
        key, value = taint.get("Key").nonempty_text(), taint.get("Value").text()
        effect = _EFFECTS.get(taint.get("Effect").nonempty_text() or "")
        if key and effect:
            taints.append(build_taint(key, value or "", effect))
    if taints:
        pool.fields["taints"] = SourcedValue(taints, ValueOrigin.READ, node.place, node.note)
