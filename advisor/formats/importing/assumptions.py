"""Assumed values for fields that checks need but imported files do not contain.

Design defaults suit a new cluster. Applied to an imported one, they would cause false findings:
capacity sized for the wrong workload, instance targets for IPv6 pods, or an unreachable private
API.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any, Final

from pydantic import ValidationError
from pydantic_core import to_jsonable_python

from advisor.formats.import_result import DECLARED, ImportedField, ValueOrigin
from advisor.model.imported.assumed_fields import remove_answered_fields
from advisor.model.imported.unread_declarations import list_unread_declarations
from advisor.model.sections.ingress_defaults import NEW_INGRESS_DEFAULTS
from advisor.model.vocabulary import (
    ApiLoadBalancer,
    IpFamily,
    PoolKind,
    PrivatePath,
    Scheme,
    SubnetRole,
    TargetType,
)
from advisor.plan.provisioning import is_isolated_vpc

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.model.imported.unread_declarations import list_unread_declarations
from advisor.model.design import Design
from advisor.model.design_gaps import get_placeholder

_ASSUMED_REQUEST_SHARE: Final = 1 / 4
"""The assumed share of initial capacity that pods request. At 1.5 times this share, the peak still
fits in one of two AZs after system reservations.
"""
_ASSUMED_PODS_PER_NODE: Final = 10
_REASON: Final = (
    "the input does not describe the workload, so requests are assumed to be 25% of node "
    "capacity; set the workload fields to use your own figures"
)
_NO_FLEET: Final = "the input defines no nodes, so the workload is assumed to be empty"


_ASSUMED_FIELDS: Final = (
    "goals",
    "workload",
    "regions",
    "load_balancing",
    "nodes.pools[].hosts_zonal_volumes",
    "nodes.pools[].volumes_per_node",
    "nodes.pools[].expected_root_gib",
    "nodes.pools[].pods_need_imds",
    "nodes.pools[].auto_repair",
    "nodes.pools[].purchase",
    "autoscaling.engine",
    "autoscaling.karpenter.node_repair",
    "autoscaling.karpenter.cpu_millicores",
    "autoscaling.karpenter.memory_mib",
    "autoscaling.hpa",
    "autoscaling.vpa",
    "autoscaling.keda",
    "etcd.expected_db_gib",
    "etcd.backup.bucket_versioned",
    "etcd.backup.restore_drill_days",
    "control_plane.private_path",
    "identity.creator_admin",
    "identity.roles",
    "network.flow_logs",
    "network.peer_cidrs",
    "network.zone_aware_routing",
    "storage",
    "security.pod_security",
    "security.policy_engine",
    "security.secrets_delivery",
    "security.image_scanning",
    "security.runtime_monitoring",
    "security.image_mirror",
    "observability",
    "addons.webhooks",
    "upgrades",
    "quotas",
    "mesh",
    "platform",
)
"""Operational settings and software installed after provisioning. These are assumed unless the
reader finds them in the file.
"""


_SEPARATELY_INSTALLED_FIELDS: Final = frozenset(
    {
        "addons.cert_manager",
        "addons.metrics_server",
        "autoscaling.engine",
        "autoscaling.hpa",
        "load_balancing.controller",
        "load_balancing.dns",
        "load_balancing.ingress",
        "storage.ebs_csi",
        "storage.efs",
    }
)
"""Software that is often installed separately from the provisioning tool."""
_NOT_INSTALLED_VALUES: Final = (False, "none", "in-tree", "manual")


def collect_assumed_fields(
    design: Design, readings: Iterable[ImportedField], untold: Iterable[str] = ()
) -> dict[str, Any]:
    """Return the design fields that the file does not determine, for ``Origin.assumed``.

    ``untold`` lists further fields that this format never specifies.
    """
    tree = design.model_dump(mode="json")
    known, guessed = [], {}
    for each in readings:
        if each.how is ValueOrigin.ASSUMED or _may_be_installed_separately(each):
            guessed[each.path] = get_placeholder(design, each.path)
        elif each.path:
            known.append(each.path)
    if design.origin.declared.imported and not design.origin.declared.complete:
        guessed[f"{DECLARED}.complete"] = None  # a resource that seems missing may be elsewhere
    guessed |= dict.fromkeys(list_unread_declarations(design.origin.declared))
    return (
        remove_answered_fields(dict.fromkeys((*_ASSUMED_FIELDS, *untold)), (*known, *guessed), tree)
        | guessed
    )


def _may_be_installed_separately(reading: ImportedField) -> bool:
    """Return whether software that the tool does not install may have been installed separately."""
    silent = (
        reading.how in (ValueOrigin.DEFAULTED, ValueOrigin.INFERRED)
        and reading.path in _SEPARATELY_INSTALLED_FIELDS
    )
    return silent and reading.value in _NOT_INSTALLED_VALUES


def assume_workload_size(design: Design, catalog: Catalog) -> tuple[Design, list[ImportedField]]:
    """Return ``design`` with a workload that fits its nodes, and the readings that explain it."""
    cpus = memory = nodes = 0.0
    machines = [pool for pool in design.nodes.pools if pool.kind is not PoolKind.FARGATE]
    # The assumed pods have no tolerations, so tainted nodes cannot run them.
    untainted = [pool for pool in machines if pool.desired and not pool.taints]
    for pool in untainted or machines or design.nodes.pools:
        kind = catalog.instance_type(pool.instance_types[0])
        if kind is not None:
            cpus += pool.desired * kind.vcpus
            memory += pool.desired * float(kind.memory_gib)
            nodes += pool.desired
    values = {
        "pods": int(nodes * _ASSUMED_PODS_PER_NODE),
        "cpu_requests_vcpus": round(cpus * _ASSUMED_REQUEST_SHARE, 1),
        "memory_requests_gib": round(memory * _ASSUMED_REQUEST_SHARE, 1),
    }
    try:
        load = type(design.workload).model_validate(design.workload.model_dump() | values)
    except ValidationError:
        return design, []  # the nodes exceed the largest workload that a design allows
    reason = _REASON if nodes else _NO_FLEET
    readings = [
        ImportedField(f"workload.{name}", ValueOrigin.ASSUMED, value, None, reason)
        for name, value in values.items()
    ]
    return design.model_copy(update={"workload": load}), readings


def infer_load_balancer_target_type(design: Design) -> tuple[Design, list[ImportedField]]:
    """Return ``design`` with IP targets if it is an IPv6 EKS cluster, and the reading for that."""
    if not design.control_plane.managed or design.network.ip_family is not IpFamily.IPV6:
        return design, []
    word = TargetType.IP
    targets = design.load_balancing.model_copy(update={"target_type": word})
    reason = "IPv6 pods need IP targets, because IPv6 target groups do not support instance targets"
    reading = ImportedField(
        "load_balancing.target_type", ValueOrigin.INFERRED, word.value, None, reason
    )
    return design.model_copy(update={"load_balancing": targets}), [reading]


def infer_load_balancer_scheme(design: Design) -> tuple[Design, list[ImportedField]]:
    """Return ``design`` with internal load balancers if all its subnets are private."""
    subnets = design.network.subnets
    may_be_public = not subnets or any(subnet.role is SubnetRole.PUBLIC for subnet in subnets)
    if may_be_public and not is_isolated_vpc(design):
        return design, []
    word = Scheme.INTERNAL
    inside = design.load_balancing.model_copy(update={"scheme": word})
    reason = "all subnets are private, and internet-facing load balancers need public subnets"
    reading = ImportedField("load_balancing.scheme", ValueOrigin.INFERRED, word.value, None, reason)
    return design.model_copy(update={"load_balancing": inside}), [reading]


def assume_ingress_defaults(design: Design) -> tuple[Design, list[ImportedField]]:
    """Return ``design`` with the ingress settings that an export gives a new cluster."""
    reason = "the input does not show it, so the value of a new design is assumed"
    readings = [
        ImportedField(path, ValueOrigin.ASSUMED, to_jsonable_python(value), None, reason)
        for path, value in NEW_INGRESS_DEFAULTS.items()
    ]
    values = {path.rpartition(".")[2]: value for path, value in NEW_INGRESS_DEFAULTS.items()}
    balancing = design.load_balancing.model_copy(update=values)
    return design.model_copy(update={"load_balancing": balancing}), readings


def assume_private_api_access(design: Design) -> tuple[Design, list[ImportedField]]:
    """Return ``design`` with assumed VPN access if its API is private and it has no bastion."""
    plane = design.control_plane
    if design.security.bastion or not _has_private_api_only(design):
        return design, []
    word = PrivatePath.VPN
    reason = "the input does not show how users reach the private API endpoint, so a VPN is assumed"
    reading = ImportedField(
        "control_plane.private_path", ValueOrigin.ASSUMED, word.value, None, reason
    )
    reached = plane.model_copy(update={"private_path": word})
    return design.model_copy(update={"control_plane": reached}), [reading]


def _has_private_api_only(design: Design) -> bool:
    plane = design.control_plane
    if plane.managed:
        return plane.endpoint.private and not plane.endpoint.public
    balanced = plane.api_load_balancer != ApiLoadBalancer.NONE
    return balanced and plane.api_scheme == Scheme.INTERNAL
