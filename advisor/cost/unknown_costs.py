"""Mark the costs that rest on an assumed value, and leave those of an unknown one unpriced."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from decimal import Decimal
from functools import cache, partial
from typing import Final

from advisor.cost.assumed_usage import is_line_assumed
from advisor.cost.charges import Category, Charge
from advisor.cost.estimate import Bill
from advisor.cost.lines import Line
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import Certainty, Knowledge, knowledge
from advisor.model.imported.unknown_inputs import WORKLOAD_SIZE_FIELDS, list_unknown_fields
from advisor.model.imported.unseen_resources import (
    LOAD_BALANCERS,
    WORKLOAD_LOGS,
    list_unseen_resources,
)
from advisor.model.vocabulary import PoolKind
from advisor.plan.components.protections import LOG_KEY
from advisor.plan.resources import ResourceKind, ResourceRole

_VERSION: Final = "kubernetes.version"
_FIELDS_BY_CHARGE: Final = {
    Charge.EKS_EXTENDED_HOURS: (_VERSION, "control_plane.support_type"),
    Charge.EKS_TIER_HOURS: ("control_plane.tier",),
}
_FIELDS_BY_NODE_RESOURCE: Final = {
    ResourceKind.INSTANCE: ("desired", "instance_types", "spot_percent", "on_demand_base"),
    ResourceKind.VOLUME: ("desired", "root", "root.size_gib", "root.type"),
    ResourceKind.PUBLIC_IPV4: ("desired", "public_ip"),
}
_FIELDS_BY_RESOURCE: Final = {
    (Category.CONTROL_PLANE, ResourceKind.INSTANCE): (
        "control_plane.count", "control_plane.instance_type",
    ),
    (Category.CONTROL_PLANE, ResourceKind.VOLUME): (
        "control_plane.count", "control_plane.root.size_gib", "control_plane.root.type",
    ),
    (Category.ETCD, ResourceKind.INSTANCE): ("etcd.members", "etcd.instance_type"),
    (Category.ETCD, ResourceKind.VOLUME): (
        "etcd.members", "etcd.volume.size_gib", "etcd.volume.type",
    ),
}  # fmt: skip
_BALANCER_FIELDS: Final = ("load_balancing.kind", "load_balancing.count")
_SHAPING_FIELDS: Final[Mapping[tuple[ResourceRole, ResourceKind], tuple[str, ...]]] = {
    (ResourceRole.INGRESS, ResourceKind.LOAD_BALANCER): _BALANCER_FIELDS,
    (ResourceRole.INGRESS, ResourceKind.PUBLIC_IPV4): (
        "load_balancing.count", "load_balancing.scheme", "placement.zones",
    ),
    (ResourceRole.INGRESS, ResourceKind.HOSTED_ZONE): ("load_balancing.dns",),
    (ResourceRole.NETWORK, ResourceKind.NAT_GATEWAY): ("network.node_subnets",),
    (ResourceRole.NETWORK, ResourceKind.ELASTIC_IP): ("network.node_subnets",),
    (ResourceRole.WORKERS, ResourceKind.PUBLIC_IPV4): ("network.ip_family",),
    (ResourceRole.API, ResourceKind.LOAD_BALANCER): ("control_plane.api_load_balancer",),
    (ResourceRole.STORAGE, ResourceKind.VOLUME): ("workload.stateful_gib", "storage.volume_type"),
    (ResourceRole.STORAGE, ResourceKind.SNAPSHOT): ("workload.stateful_gib", "storage.snapshots"),
    (ResourceRole.STORAGE, ResourceKind.FILE_SYSTEM): ("storage.efs", "storage.efs_gib"),
    (ResourceRole.WORKERS, ResourceKind.FARGATE_POD): WORKLOAD_SIZE_FIELDS,
    (ResourceRole.ETCD, ResourceKind.BUCKET): ("etcd.backup.enabled", "etcd.expected_db_gib"),
    (ResourceRole.SECURITY, ResourceKind.KMS_KEY): ("security.secrets_encryption",),
}  # fmt: skip
_UNSEEN_BY_CATEGORY: Final = {
    Category.LOAD_BALANCING: LOAD_BALANCERS,
    Category.OBSERVABILITY: WORKLOAD_LOGS,
}
_COUNTS: Final = (".desired", ".count", ".members")
_ITEM_NAMES: Final = {
    ResourceKind.INSTANCE: "instances (type or purchase option unknown)",
    ResourceKind.VOLUME: "volumes (type or size unknown)",
}
"""What replaces a description that would name a stand-in."""
_FIELD_NAMES: Final = {
    _VERSION: "the Kubernetes version",
    "control_plane.support_type": "the EKS support type",
    "control_plane.tier": "the control plane tier",
    "control_plane.count": "the number of control plane nodes",
    "control_plane.instance_type": "the instance type of the control plane",
    "control_plane.root.size_gib": "the root volume size of the control plane",
    "control_plane.root.type": "the root volume type of the control plane",
    "etcd.members": "the number of etcd members",
    "etcd.instance_type": "the instance type of etcd",
    "etcd.volume.size_gib": "the volume size of etcd",
    "etcd.volume.type": "the volume type of etcd",
}
_NODE_FIELD_NAMES: Final = {
    "desired": "the size",
    "instance_types": "the instance type",
    "spot_percent": "the Spot share",
    "on_demand_base": "the On-Demand base capacity",
    "root": "the root volume",
    "root.size_gib": "the root volume size",
    "root.type": "the root volume type",
    "public_ip": "the public IP setting",
}
_SIZED_BY_PODS: Final = frozenset({PoolKind.KARPENTER, PoolKind.AUTO_MODE, PoolKind.FARGATE})
_EKS_FIELDS: Final = frozenset(path for paths in _FIELDS_BY_CHARGE.values() for path in paths)
_NODE_FIELD: Final = re.compile(r"nodes\.pools\[([^\]]*)\]\.(.+)")
_MISSING_RESOURCES: Final = {
    "nodes.pools": (ResourceKind.INSTANCE, Category.NODES, Charge.INSTANCE_HOURS, "node groups"),
    "network.nat.mode": (ResourceKind.NAT_GATEWAY, Category.NAT, Charge.NAT_HOURS, "NAT gateways"),
    "network.endpoints": (
        ResourceKind.VPC_ENDPOINT,
        Category.ENDPOINTS,
        Charge.ENDPOINT_HOURS,
        "VPC endpoints",
    ),
    _VERSION: (
        ResourceKind.EKS_CLUSTER,
        Category.CONTROL_PLANE,
        Charge.EKS_EXTENDED_HOURS,
        "extended support",
    ),
}
"""What may be missing from the plan altogether if a field is unknown."""


def affects_cost(design: Design, path: str) -> bool:
    """Return whether the estimate omits an amount while the field at ``path`` is unknown."""
    is_resource = path in _MISSING_RESOURCES and path != _VERSION
    return is_resource or bool(describe_priced_field(design, path))


def describe_priced_field(design: Design, path: str) -> str:
    """Return the name of a field that decides the amount of a cost line, or "" for any other."""
    if match := _NODE_FIELD.fullmatch(path):
        # The pods decide the nodes of a NodePool, and another gap says if they are missing.
        kinds = {pool.kind for pool in design.nodes.pools if match[1] in ("", pool.name)}
        name = _NODE_FIELD_NAMES.get(match[2]) if kinds - _SIZED_BY_PODS else None
        owner = f'node group "{match[1]}"' if match[1] else "the node groups"
        return f"{name} of {owner}" if name else ""
    return (
        _FIELD_NAMES.get(path, "") if (path in _EKS_FIELDS) == design.control_plane.managed else ""
    )


def qualify_costs(bill: Bill, design: Design) -> Bill:
    """Return ``bill`` with no stand-in as a fact, and with the names of the unseen resources."""
    if not design.origin.assumed:
        return bill
    get_knowledge = cache(partial(knowledge, design))
    lines = [_qualify_line(line, design, get_knowledge) for line in bill.lines]
    unknown = list_unknown_fields(design)
    missing = {path: causes for path, causes in unknown.items() if affects_cost(design, path)}
    return bill._replace(
        lines=(*lines, *_list_missing_resources(missing)), unseen=list_unseen_resources(design)
    )


def is_category_unseen(bill: Bill, category: Category) -> bool:
    """Return whether the estimate excludes resources of a category for lack of any sign of them."""
    return _UNSEEN_BY_CATEGORY.get(category) in bill.unseen


def _qualify_line(line: Line, design: Design, get_knowledge: Callable[[str], Knowledge]) -> Line:
    if line.kind is ResourceKind.EKS_CLUSTER and get_knowledge(_VERSION).is_stand_in:
        line = line._replace(description=str(line.charge))
    deciding = {path: get_knowledge(path) for path in _list_deciding_fields(line)}
    if unknown := [p for p, known in deciding.items() if known.certainty is Certainty.UNKNOWN]:
        return _omit_amount(line, unknown, deciding[unknown[0]].causes)
    fields = (*deciding, *_list_shaping_fields(line))
    if is_line_assumed(line, design) or any(get_knowledge(path).is_stand_in for path in fields):
        return line._replace(is_assumed=True)
    return line


def _list_shaping_fields(line: Line) -> tuple[str, ...]:
    """Return the fields whose stand-ins still give a useful estimate of the line."""
    if line.resource.startswith(LOG_KEY):
        return ("observability.log_encryption",)
    fields = _SHAPING_FIELDS.get((line.role, line.kind), ())
    return (*fields, "observability.logging") if line.resource == "logs-workload" else fields


def _list_deciding_fields(line: Line) -> tuple[str, ...]:
    if line.category is Category.NODES:
        fields = _FIELDS_BY_NODE_RESOURCE.get(line.kind, ())
        return tuple(f"nodes.pools[{line.group}].{field}" for field in fields)
    if line.category is Category.NAT:
        return ("network.nat.mode",)
    by_resource = _FIELDS_BY_RESOURCE.get((line.category, line.kind), ())
    return _FIELDS_BY_CHARGE.get(line.charge, by_resource)


def _omit_amount(line: Line, unknown: Sequence[str], causes: tuple[str, ...]) -> Line:
    if line.kind is ResourceKind.VOLUME and line.amount is None:
        return line  # it names a volume type that has no price
    description = line.description
    if line.kind in _ITEM_NAMES and not all(path.endswith(_COUNTS) for path in unknown):
        description = _ITEM_NAMES[line.kind]
        line = line._replace(instance_type="", is_spot=False)
    return line._replace(
        description=description,
        factors=(),
        note="",
        command="",
        unit_price=None,
        amount=None,
        reason=_explain(causes),
        commitment=None,
        on_demand_amount=None,
        spot_range=None,
    )


def _list_missing_resources(unknown: Mapping[str, tuple[str, ...]]) -> Iterator[Line]:
    for path, (kind, category, charge, subject) in _MISSING_RESOURCES.items():
        if path in unknown:
            yield Line(
                resource=subject,
                kind=kind,
                role=ResourceRole.WORKERS if category is Category.NODES else ResourceRole.NETWORK,
                category=category,
                group="",
                zone=None,
                charge=charge,
                description=f"{subject} (unknown)",
                factors=(),
                quantity=Decimal(0),
                unit="hours",
                unit_price=None,
                amount=None,
                reason=_explain(unknown[path]),
            )


def _explain(causes: tuple[str, ...]) -> str:
    return f"the amount depends on {causes[0]}"
