"""Assign every resource of the plan, and its cost lines, to exactly one part of the diagram."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from decimal import Decimal
from typing import Final, NamedTuple

from advisor.cost.lines import Line
from advisor.evaluate import Evaluation
from advisor.plan.resources import BalancerSize, EndpointSize, Resource, ResourceKind, ResourceRole
from advisor.report.architecture import model
from advisor.report.architecture.model import PartCost

NODE_GROUP_PREFIX: Final = "nodes:"
OTHER_NODE_GROUPS: Final = "other-node-groups"
CLUSTER_PREFIX: Final = "cluster:"
BACKUPS_PREFIX: Final = "backups:"
SERVICE_PREFIX: Final = "service:"
GUARDDUTY: Final = f"{SERVICE_PREFIX}guardduty"

_KEYS_BY_NETWORK_KIND: Final = {
    ResourceKind.INTERNET_GATEWAY: model.INTERNET_GATEWAY,
    ResourceKind.EGRESS_ONLY_GATEWAY: model.INTERNET_GATEWAY,
    ResourceKind.NAT_GATEWAY: model.NAT,
    ResourceKind.ELASTIC_IP: model.NAT,
    ResourceKind.DATA_TRANSFER: model.NAT,  # data processing by an existing gateway
}
_INSTANCE_KINDS: Final = (ResourceKind.INSTANCE, ResourceKind.VOLUME, ResourceKind.PUBLIC_IPV4)
_INGRESS_DNS: Final = (ResourceKind.HOSTED_ZONE, ResourceRole.INGRESS)
_KEYS_BY_ROLE: Final = {
    ResourceRole.CONTROL_PLANE: model.CONTROL_PLANE,
    ResourceRole.ETCD: model.ETCD,
    ResourceRole.API: model.API_BALANCER,
    ResourceRole.INGRESS: model.INGRESS_BALANCER,
    ResourceRole.STORAGE: model.VOLUMES,
    ResourceRole.OPERATIONS: model.BASTION,
}


class ResourceGroup(NamedTuple):
    """The resources of one part and their cost, which is None if they have no cost lines."""

    resources: tuple[Resource, ...] = ()
    cost: PartCost | None = None

    def select(self, kind: ResourceKind) -> list[Resource]:
        """Return the resources of one kind."""
        return [each for each in self.resources if each.kind is kind]

    def count(self, kind: ResourceKind) -> int:
        """Return the total quantity of one kind."""
        return sum(each.quantity for each in self.select(kind))


def group_resources(
    evaluation: Evaluation, merged: Collection[str] = ()
) -> Mapping[str, ResourceGroup]:
    """Group the resources by part key. The node groups named in ``merged`` share one part."""
    planned = evaluation.plan.resources
    resources: defaultdict[str, list[Resource]] = defaultdict(list)
    keys = {}
    balancers = planned.of(ResourceKind.LOAD_BALANCER, ResourceRole.INGRESS)
    internal = [b for b in balancers if isinstance(b.size, BalancerSize) and not b.size.public]
    has_both_schemes = len(internal) < len(balancers)
    for each in (*planned, *planned.elsewhere):
        key = _get_part_key(each, merged)
        if has_both_schemes and each in internal:  # they are in other subnets
            key = model.INTERNAL_BALANCER
        keys[each.name, each.kind, each.role] = key
        resources[key].append(each)
    lines: defaultdict[str, list[Line]] = defaultdict(list)
    for line in evaluation.bill.lines:
        identity = (line.resource, line.kind, line.role)
        if line.separate_service and not line.region:
            resources.setdefault(GUARDDUTY, [])
            lines[GUARDDUTY].append(line)
        # An estimate counts this hosted zone as load balancing, so both show one amount.
        elif identity[1:] == _INGRESS_DNS and model.INGRESS_BALANCER in resources:
            lines[model.INGRESS_BALANCER].append(line)
        # An unpriced line can stand for resources that may not exist, and are not drawn.
        elif line.amount is not None or identity in keys:
            lines[keys[identity]].append(line)
        elif line.kind is ResourceKind.EKS_CLUSTER:
            lines[model.EKS].append(line)
    return {key: ResourceGroup(tuple(found), _sum(lines[key])) for key, found in resources.items()}


def _get_part_key(resource: Resource, merged: Collection[str]) -> str:
    kind, role = resource.kind, resource.role
    if resource.region:
        backup = kind in (ResourceKind.BUCKET, ResourceKind.SNAPSHOT)
        return f"{BACKUPS_PREFIX if backup else CLUSTER_PREFIX}{resource.region}"
    if isinstance(resource.size, EndpointSize):
        return model.GATEWAY_ENDPOINTS if resource.size.gateway else model.INTERFACE_ENDPOINTS
    if kind is ResourceKind.EKS_CLUSTER:
        return model.EKS
    if role is ResourceRole.NETWORK and kind in _KEYS_BY_NETWORK_KIND:
        return _KEYS_BY_NETWORK_KIND[kind]
    if role is ResourceRole.WORKERS and resource.group:
        name = resource.group
        return OTHER_NODE_GROUPS if name in merged else f"{NODE_GROUP_PREFIX}{name}"
    if role in _KEYS_BY_ROLE and kind in (*_INSTANCE_KINDS, ResourceKind.LOAD_BALANCER):
        return _get_key_by_role(resource)
    return f"{SERVICE_PREFIX}{kind.value}"


def _get_key_by_role(resource: Resource) -> str:
    if resource.group == "etcd":  # root volumes of etcd instances have the control plane role
        return model.ETCD
    if resource.role is ResourceRole.API and resource.group:
        return model.API_SERVERS
    return _KEYS_BY_ROLE[resource.role]


def _sum(lines: Collection[Line]) -> PartCost | None:
    if not lines:
        return None
    amounts = [line.amount for line in lines if line.amount is not None]
    return PartCost(sum(amounts, Decimal(0)), len(amounts) == len(lines), tuple(lines))
