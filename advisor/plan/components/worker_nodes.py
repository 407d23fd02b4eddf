"""Plans worker node resources: instances per AZ, Auto Scaling groups and root volumes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from decimal import ROUND_CEILING, Decimal
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design, Workload
from advisor.model.sections.infrastructure import NodePool, list_purchase_shares
from advisor.model.vocabulary import IpFamily, OperatingSystem, PoolKind, Tool
from advisor.plan.karpenter.node_claims import list_priced_types
from advisor.plan.nodes.node_groups import expand_pool, place_desired_nodes
from advisor.plan.nodes.volumes import resolve_node_volume
from advisor.plan.provisioning import (
    uses_auto_scaling_groups,
    uses_guardduty_agent,
    uses_interruption_queue,
)
from advisor.plan.resources import (
    HOURS_PER_WEEK,
    InstanceSize,
    PodSize,
    Resource,
    ResourceKind,
    ResourceRole,
    Size,
)

# The billable Fargate sizes: vCPUs, and the memory sizes in GB that go with them (Amazon EKS User
# Guide, "Understand Fargate Pod configuration details").
_FARGATE_SIZES: Final = tuple(
    PodSize(Decimal(vcpus), Decimal(memory))
    for vcpus, memory_sizes in (
        ("0.25", ("0.5", "1", "2")),
        ("0.5", range(1, 5)),
        ("1", range(2, 9)),
        ("2", range(4, 17)),
        ("4", range(8, 31)),
        ("8", range(16, 61, 4)),
        ("16", range(32, 121, 8)),
    )
    for memory in memory_sizes
)


def _plan_all_pools(design: Design, catalog: Catalog) -> list[Resource]:
    return [each for pool in design.nodes.pools for each in _plan_pool(pool, design, catalog)]


def _plan_pool(pool: NodePool, design: Design, catalog: Catalog) -> Iterator[Resource]:
    if pool.kind == PoolKind.FARGATE:
        yield _plan_fargate_pods(pool, design.workload)
        return
    if uses_auto_scaling_groups(pool, design):
        yield from _plan_auto_scaling_groups(pool, design)
    for stand in _iter_zone_instances(pool, design, catalog):
        yield _plan_instances(stand, pool, design)
        yield _plan_root_volumes(stand, pool, design, catalog)
        yield from _plan_public_ips(stand, pool, design)


def _plan_auto_scaling_groups(pool: NodePool, design: Design) -> list[Resource]:
    found = []
    for group in expand_pool(pool, design):
        zone = group.zones[0] if pool.group_per_zone else None
        name = f"{pool.name}/{zone}" if zone else pool.name
        template, scaling = f"{name}/template", f"{name}/group"
        found += [
            Resource(
                ResourceKind.LAUNCH_TEMPLATE,
                ResourceRole.WORKERS,
                template,
                zone=zone,
                group=pool.name,
            ),
            Resource(
                ResourceKind.SCALING_GROUP,
                ResourceRole.WORKERS,
                scaling,
                zone=zone,
                depends_on=(template,),
                group=pool.name,
            ),
        ]
        if pool.kind == PoolKind.MANAGED_NODE_GROUP:
            found.append(
                Resource(
                    ResourceKind.NODE_GROUP,
                    ResourceRole.WORKERS,
                    f"{name}/node-group",
                    zone=zone,
                    depends_on=(scaling,),
                    group=pool.name,
                )
            )
    return found


class _ZoneInstances(NamedTuple):
    """The instances of one node group that share an AZ and a capacity type."""

    name: str
    zone: str
    machines: int
    spot: bool
    instance_type: str = ""
    """The type that a NodePool launches; empty for the first type of the node group."""


def _iter_zone_instances(
    pool: NodePool, design: Design, catalog: Catalog
) -> Iterator[_ZoneInstances]:
    stands = []
    for zone, on_demand, spot in place_desired_nodes(pool, design):
        if on_demand:
            stands.append(_ZoneInstances(f"{pool.name}/{zone}", zone, on_demand, spot=False))
        if spot:
            stands.append(_ZoneInstances(f"{pool.name}/{zone}/spot", zone, spot, spot=True))
    types = list_priced_types(pool, design, catalog)
    has_other_types = any(name != pool.instance_types[0] for name in types)
    yield from _divide_by_type(stands, types) if has_other_types else stands


def _divide_by_type(
    stands: Sequence[_ZoneInstances], types: Sequence[str]
) -> Iterator[_ZoneInstances]:
    """Deal the nodes out to the AZs in launch order, which starts with the On-Demand nodes."""
    slots = sorted((s.spot, turn, at) for at, s in enumerate(stands) for turn in range(s.machines))
    counts = Counter((at, name) for (*_, at), name in zip(slots, types, strict=True))
    is_mixed = len(set(types)) > 1
    for (at, instance_type), count in sorted(counts.items()):
        stand = stands[at]
        name = f"{stand.name}/{instance_type}" if is_mixed else stand.name
        yield stand._replace(name=name, machines=count, instance_type=instance_type)


def _plan_instances(stand: _ZoneInstances, pool: NodePool, design: Design) -> Resource:
    first, *others = (stand.instance_type,) if stand.instance_type else pool.instance_types
    auto, windows = pool.kind == PoolKind.AUTO_MODE, pool.os == OperatingSystem.WINDOWS
    size = InstanceSize(
        first,
        tuple(others),
        list_purchase_shares(pool.purchase),
        stand.spot,
        auto,
        windows,
        node_fee_usd=design.workload.node_fee_usd,
        guardduty=uses_guardduty_agent(design) and not windows,
    )
    return _build_per_node_resource(stand, ResourceKind.INSTANCE, "", pool, design, size)


def _plan_root_volumes(
    stand: _ZoneInstances, pool: NodePool, design: Design, catalog: Catalog
) -> Resource:
    return _build_per_node_resource(
        stand,
        ResourceKind.VOLUME,
        "/root",
        pool,
        design,
        resolve_node_volume(pool, design, catalog),
    )


def _plan_public_ips(stand: _ZoneInstances, pool: NodePool, design: Design) -> Iterator[Resource]:
    if pool.public_ip and design.network.ip_family == IpFamily.IPV4:
        yield _build_per_node_resource(stand, ResourceKind.PUBLIC_IPV4, "/ip", pool, design)


def _build_per_node_resource(
    stand: _ZoneInstances,
    kind: ResourceKind,
    part: str,
    pool: NodePool,
    design: Design,
    size: Size = None,
) -> Resource:
    return Resource(
        kind,
        ResourceRole.WORKERS,
        f"{stand.name}{part}",
        stand.machines,
        stand.zone,
        size,
        depends_on=(stand.name,) if part else (),
        group=pool.name,
        hours_per_week=_get_running_hours(pool, design.workload),
    )


def _get_running_hours(pool: NodePool, workload: Workload) -> int:
    return HOURS_PER_WEEK if pool.always_on else workload.hours_per_week


def _plan_fargate_pods(pool: NodePool, workload: Workload) -> Resource:
    size = select_fargate_pod_size(workload)
    return Resource(
        ResourceKind.FARGATE_POD,
        ResourceRole.WORKERS,
        f"{pool.name}/pods",
        pool.desired,
        size=size,
        group=pool.name,
        hours_per_week=_get_running_hours(pool, workload),
    )


def select_fargate_pod_size(workload: Workload) -> PodSize:
    """Return the smallest Fargate size that fits the workload's average pod."""
    pods = max(1, workload.pods)
    vcpus = Decimal(str(workload.cpu_requests_vcpus)) / pods
    memory = Decimal(str(workload.memory_requests_gib)) / pods + Decimal("0.25")
    for size in _FARGATE_SIZES:
        if size.vcpus >= vcpus and size.memory_gib >= memory:
            return size
    # No size fits. The pods still count with all their memory, so that totals are not understated.
    whole_memory = memory.to_integral_value(ROUND_CEILING)
    largest = _FARGATE_SIZES[-1]
    return PodSize(largest.vcpus, max(whole_memory, 2 * largest.vcpus))


def _plan_iam_roles(design: Design, _: Catalog) -> list[Resource]:
    if design.control_plane.managed:
        return [Resource(ResourceKind.ROLE, ResourceRole.WORKERS, "role-nodes")]
    roles = [
        Resource(ResourceKind.ROLE, ResourceRole.CONTROL_PLANE, "role-masters"),
        Resource(ResourceKind.ROLE, ResourceRole.WORKERS, "role-nodes"),
    ]
    if design.identity.irsa and design.provisioner.tool == Tool.KOPS:
        # kops creates a role for each of its add-ons: DNS, cloud controller and EBS CSI.
        roles.append(Resource(ResourceKind.ROLE, ResourceRole.SECURITY, "roles-addons", 3))
        roles.append(Resource(ResourceKind.OIDC_PROVIDER, ResourceRole.SECURITY, "oidc"))
    return roles


def _plan_interruption_queue(design: Design, _: Catalog) -> list[Resource]:
    """Return the SQS queue and event rules for Node Termination Handler or Karpenter."""
    if not uses_interruption_queue(design):
        return []
    return [
        Resource(ResourceKind.QUEUE, ResourceRole.OPERATIONS, "interruptions"),
        Resource(
            ResourceKind.EVENT_RULE,
            ResourceRole.OPERATIONS,
            "events",
            4,
            depends_on=("interruptions",),
        ),
    ]


PARTS: Final = (_plan_all_pools, _plan_iam_roles, _plan_interruption_queue)
"""The builders of all node groups and their shared resources.

A node group's resources are named under it: ``workers/eu-central-1a/root``.
"""


def _apply_to_each_pool(
    part: Callable[[NodePool, Design, Catalog], Iterable[Resource]],
) -> Callable[[Design, Catalog], list[Resource]]:
    return lambda design, catalog: [
        each for pool in design.nodes.pools for each in part(pool, design, catalog)
    ]


def _apply_to_each_zone_instances(
    part: Callable[[_ZoneInstances, NodePool, Design, Catalog], Iterable[Resource]],
) -> Callable[[Design, Catalog], list[Resource]]:
    def plan_pool(pool: NodePool, design: Design, catalog: Catalog) -> list[Resource]:
        if pool.kind == PoolKind.FARGATE:
            return []
        return [
            each
            for stand in _iter_zone_instances(pool, design, catalog)
            for each in part(stand, pool, design, catalog)
        ]

    return _apply_to_each_pool(plan_pool)


PAID_PARTS: Final = (
    _apply_to_each_pool(
        lambda pool, design, _: (
            [_plan_fargate_pods(pool, design.workload)] if pool.kind == PoolKind.FARGATE else []
        )
    ),
    _apply_to_each_zone_instances(
        lambda stand, pool, design, _: [_plan_instances(stand, pool, design)]
    ),
    _apply_to_each_zone_instances(
        lambda stand, pool, design, catalog: [_plan_root_volumes(stand, pool, design, catalog)]
    ),
    _apply_to_each_zone_instances(
        lambda stand, pool, design, _: _plan_public_ips(stand, pool, design)
    ),
)
"""The builders of billable node group resources, one per resource kind."""
