"""Describe the instances in a diagram: control plane, etcd, node groups, volumes and bastion."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import Certainty, Knowledge, combine_knowledge, knowledge
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import PoolKind, SubnetRole, Tool
from advisor.plan.layout import deduplicate, etcd_zones, pool_zones, zones_in_use
from advisor.plan.provisioning import uses_auto_scaling_groups
from advisor.plan.resources import DiskSize, InstanceSize, Resource, ResourceKind, ResourceRole
from advisor.plan.traffic.data_transfer import worker_zones
from advisor.report.architecture import model
from advisor.report.architecture.grouping import (
    NODE_GROUP_PREFIX,
    OTHER_NODE_GROUPS,
    ResourceGroup,
)
from advisor.report.architecture.model import Area, Member, Part, Symbol
from advisor.text import format_count

_UNKNOWN_INSTANCES: Final = "instances unknown"
_NODE_GROUP_KINDS: Final = {
    PoolKind.KOPS: "instance group",
    PoolKind.MANAGED_NODE_GROUP: "managed node group",
    PoolKind.SELF_MANAGED: "self-managed node group",
    PoolKind.FARGATE: "Fargate profile",
    PoolKind.AUTO_MODE: "Auto Mode NodePool",
    PoolKind.KARPENTER: "Karpenter NodePool",
    PoolKind.MACHINE_DEPLOYMENT: "MachineDeployment",
    PoolKind.MACHINE_POOL: "MachinePool",
}


def build_control_plane(
    groups: Mapping[str, ResourceGroup], design: Design, nodes: SubnetRole
) -> Iterator[Part]:
    """Yield the EKS control plane, or the self-managed API servers and etcd."""
    if group := groups.get(model.EKS):
        detail = "API servers and etcd, managed by AWS across three AZs"
        yield Part(
            key=model.EKS,
            title="EKS control plane",
            detail=detail,
            symbol=Symbol.CONTROL_PLANE,
            place=Area.MANAGED,
            brief="EKS, managed by AWS",
            cost=group.cost,
        )
    known = combine_knowledge(design, "control_plane.count", "control_plane.instance_type")
    for key, title in ((model.API_SERVERS, "API servers"), (model.CONTROL_PLANE, "Control plane")):
        if group := groups.get(key):
            members = count_instances(group)
            yield Part(
                key=key,
                title=title,
                detail=known.qualify(_describe_instances(group), _UNKNOWN_INSTANCES)
                if members
                else _UNKNOWN_INSTANCES,
                symbol=Symbol.CONTROL_PLANE,
                place=nodes,
                zones=tuple(member.zone for member in members) or zones_in_use(design),
                members=members,
                brief=_qualify_briefly(known, _list_instance_types(group)),
                cost=group.cost,
            )
    if group := groups.get(model.ETCD):
        yield _build_etcd(group, design, nodes)


def _build_etcd(group: ResourceGroup, design: Design, nodes: SubnetRole) -> Part:
    counts = Counter(etcd_zones(design))
    external = group.count(ResourceKind.INSTANCE)
    hosts = f"external, {_describe_instances(group)}" if external else "stacked on control plane"
    volumes = _describe_volumes(r for r in group.resources if r.role is ResourceRole.ETCD)
    volumes = combine_knowledge(design, "etcd.volume.size_gib", "etcd.volume.type").qualify(volumes)
    return Part(
        key=model.ETCD,
        title="etcd",
        detail=f"{hosts}, volumes: {volumes}",
        symbol=Symbol.DATABASE,
        brief="external" if external else "stacked",
        place=nodes,
        zones=tuple(counts),
        members=tuple(Member(zone, n, format_count(n, "member")) for zone, n in counts.items()),
        cost=group.cost,
    )


def build_node_groups(
    groups: Mapping[str, ResourceGroup], design: Design, nodes: SubnetRole, merged: Sequence[str]
) -> Iterator[Part]:
    """Yield a part for each node group, and a single one for all those named in ``merged``."""
    for pool in design.nodes.pools:
        if pool.name in merged:
            continue
        key = f"{NODE_GROUP_PREFIX}{pool.name}"
        group = groups.get(key, ResourceGroup())  # a NodePool without nodes has no resources
        is_counted = not _is_size_unknown(pool, design)
        brief = _qualify_briefly(
            _get_pool_knowledge(design, pool, "instance_types"), _list_instance_types(group)
        )
        brief = brief if is_counted else f"size unknown, {brief}".removesuffix(", ")
        yield Part(
            key=key,
            title=pool.name,
            detail=_describe_node_group(pool, group, design),
            symbol=Symbol.INSTANCE,
            place=SubnetRole.PUBLIC if _overrides_private_subnets(pool, design) else nodes,
            zones=pool_zones(pool, design),
            members=_count_nodes(pool, group, design) if is_counted else (),
            cost=group.cost,
            node_groups=(pool.name,),
            brief="Fargate" if pool.kind == PoolKind.FARGATE else brief,
        )
    if merged:
        group = groups.get(OTHER_NODE_GROUPS, ResourceGroup())
        pools = [pool for pool in design.nodes.pools if pool.name in merged]
        yield Part(
            key=OTHER_NODE_GROUPS,
            title=format_count(len(merged), "more node group"),
            detail="k8s-advisor diagram shows each of them",
            symbol=Symbol.INSTANCE,
            place=nodes,
            zones=deduplicate([zone for pool in pools for zone in pool_zones(pool, design)]),
            members=count_instances(group),
            cost=group.cost,
            node_groups=tuple(merged),
        )


def _overrides_private_subnets(pool: NodePool, design: Design) -> bool:
    """Return whether the design's tool moves this node group to public subnets for its IPs."""
    if not pool.public_ip:
        return False
    if design.provisioner.tool == Tool.EKSCTL:
        from advisor.formats.eksctl.capabilities import uses_private_subnets  # slow to import

        return not uses_private_subnets(pool, design)
    return design.provisioner.tool == Tool.CAPA and not uses_auto_scaling_groups(pool, design)


def _get_pool_knowledge(design: Design, pool: NodePool, *fields: str) -> Knowledge:
    return combine_knowledge(design, *(f"nodes.pools[{pool.name}].{field}" for field in fields))


def _is_size_unknown(pool: NodePool, design: Design) -> bool:
    size = _get_pool_knowledge(design, pool, "desired")
    return size.certainty is Certainty.UNKNOWN or (size.is_stand_in and not pool.desired)


def _count_nodes(pool: NodePool, group: ResourceGroup, design: Design) -> tuple[Member, ...]:
    known = _get_pool_knowledge(design, pool, "desired", "zones", "spot_percent")
    members = count_instances(group)
    if not known.is_stand_in:
        return members
    return tuple(replace(member, text=model.ASSUMED + member.text) for member in members)


def _qualify_briefly(known: Knowledge, instance_types: str) -> str:
    if known.certainty is Certainty.UNKNOWN:
        return "type unknown"
    return instance_types and model.mark_if_assumed(instance_types, known.is_stand_in)


def _describe_node_group(pool: NodePool, group: ResourceGroup, design: Design) -> str:
    known = partial(_get_pool_knowledge, design, pool)
    kind = known("kind").qualify(_NODE_GROUP_KINDS[pool.kind], "kind unknown")
    if pool.kind == PoolKind.FARGATE:
        pods = format_count(group.count(ResourceKind.FARGATE_POD), "pod")
        return f"{kind}, {knowledge(design, 'workload.pods').qualify(pods)}"
    first, *others = pool.instance_types
    similar = f" or {format_count(len(others), 'other type')}" if others else ""
    types = known("instance_types").qualify(first + similar, "unknown type")
    nodes = f"{group.count(ResourceKind.INSTANCE)} x {types}"
    if _is_size_unknown(pool, design):
        nodes = f"{types}, size unknown"
    elif not known("instance_types").is_stand_in:  # one mark is enough
        nodes = known("desired").qualify(nodes)
    facts = [kind, nodes]
    if pool.min != pool.max and not known("min", "max").is_stand_in:
        facts.append(f"scales {pool.min} to {pool.max}")
    if pool.public_ip and not known("public_ip").is_stand_in:
        facts.append("public IPs")
    if pool.taints:
        facts.append("tainted")
    return ", ".join(facts)


def build_volumes(
    groups: Mapping[str, ResourceGroup], design: Design, nodes: SubnetRole
) -> Iterator[Part]:
    """Yield the persistent volumes, whose AZs depend on where their pods are scheduled."""
    if group := groups.get(model.VOLUMES):
        yield Part(
            key=model.VOLUMES,
            title="Persistent volumes",
            detail=f"EBS, {_describe_volumes(group.resources)}, each in the AZ of its pod",
            symbol=Symbol.STORAGE,
            place=nodes,
            zones=worker_zones(design) or zones_in_use(design),
            cost=group.cost,
        )


def build_bastion(groups: Mapping[str, ResourceGroup], nodes: SubnetRole) -> Iterator[Part]:
    """Yield the bastion host. kops runs it beside the nodes, behind a load balancer."""
    if group := groups.get(model.BASTION):
        balancer = " behind a public NLB" if group.count(ResourceKind.LOAD_BALANCER) else ""
        yield Part(
            key=model.BASTION,
            title="Bastion",
            detail=f"{_describe_instances(group)}{balancer}",
            symbol=Symbol.INSTANCE,
            place=nodes if balancer else SubnetRole.PUBLIC,
            zones=tuple(member.zone for member in count_instances(group)),
            cost=group.cost,
        )


def count_instances(group: ResourceGroup) -> tuple[Member, ...]:
    """Return the number of instances in each AZ that has any."""
    total: Counter[str] = Counter()
    spot: Counter[str] = Counter()
    for each in group.resources:
        if isinstance(each.size, InstanceSize) and each.zone:
            total[each.zone] += each.quantity
            spot[each.zone] += each.quantity if each.size.spot else 0
    return tuple(
        Member(
            zone,
            n,
            format_count(n, "node") + (f" ({spot[zone]} Spot)" if spot[zone] else ""),
            spot=spot[zone],
        )
        for zone, n in total.items()
    )


def _list_instance_types(group: ResourceGroup) -> str:
    sizes = (each.size for each in group.resources if isinstance(each.size, InstanceSize))
    return ", ".join(deduplicate([size.instance_type for size in sizes if size.instance_type]))


def _describe_instances(group: ResourceGroup) -> str:
    counts: Counter[str] = Counter()
    for each in group.resources:
        if isinstance(each.size, InstanceSize):
            counts[each.size.instance_type] += each.quantity
    return ", ".join(f"{n} x {name}" if name else _UNKNOWN_INSTANCES for name, n in counts.items())


def _describe_volumes(resources: Iterable[Resource]) -> str:
    counts: Counter[str] = Counter()
    for each in resources:
        if isinstance(size := each.size, DiskSize):
            kind = size.unknown_type or size.type.value
            counts[f"{size.size_gib.normalize():f} GiB {kind}"] += each.quantity
    return ", ".join(f"{n} x {name}" for name, n in counts.items())
