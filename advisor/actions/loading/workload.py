"""Describe a workload from totals or from Kubernetes manifests."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.formats import workloads
from advisor.formats.objects.fields import MAX_REPLICAS, as_mapping
from advisor.formats.workloads import WorkloadTotals
from advisor.formats.workloads.merging import merge_shapes
from advisor.model import paths
from advisor.model.design import UNREAD_SWITCHES, Application, Design, is_imported
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.workload_kinds import read_kinds
from advisor.model.sections.shapes import PodShape
from advisor.model.vocabulary import ApplicationVolume, LoadBalancerController, Scheme
from advisor.plan.pods.applications import derive_application_name
from advisor.plan.pods.workloads import get_default_pod_requests
from advisor.scheduling import PodSet
from advisor.scheduling.drain import find_permanent_block

_UNANSWERED: Final = (None, False, (), "none")
_GATEWAY_LABELS: Final = frozenset(
    {"gateway.networking.k8s.io/gateway-name", "gateway.envoyproxy.io/owning-gateway-name"}
)
_FIELDS_BY_SCHEME: Final = {
    "internet-facing": "public",
    "internal": "internal",
    "": "without_scheme",
}
_MAX_APPLICATIONS: Final = 50
"""A design lists only the largest applications; the totals include all of them."""
_MAX_VOLUMES_GIB: Final = 100_000_000
_MAX_SIZING_SHAPES: Final = 150
"""The shapes of a design that is searched or saved."""
_MAX_CHECKED_SHAPES: Final = 1_000
_MAX_SAVED_VALUES: Final = 30_000
"""Leaves space for the rest of the design within the size limit of a design file."""


def workload_from_totals(pods: int, vcpus: float | None, memory: float | None) -> WorkloadTotals:
    """Build a workload from totals. Missing totals are estimated as for pods without requests."""
    return WorkloadTotals(
        pods=pods,
        vcpus=Decimal(str(vcpus or 0)),
        memory_gib=Decimal(str(memory or 0)),
        without_cpu=pods if vcpus is None else 0,
        without_memory=pods if memory is None else 0,
    )


def apply_workload(
    design: Design, load: WorkloadTotals, catalog: Catalog, *, for_sizing: bool = True
) -> Design:
    """Return ``design`` with this workload and unchanged node groups."""
    return paths.replace(design, workload_changes(design, load, catalog, for_sizing=for_sizing))


def workload_changes(
    design: Design, load: WorkloadTotals, catalog: Catalog, *, for_sizing: bool = True
) -> dict[str, Any]:
    """Return the field changes that give ``design`` this workload.

    For sizing, pods without requests get assumed ones. Otherwise they count as kube-scheduler
    counts them, so that no verdict on an existing cluster rests on a guess.
    """
    shapes = list_shapes(load, catalog, for_sizing=for_sizing)
    vcpus, memory_gib = _sum_requests(load, catalog, for_sizing=for_sizing)
    applications = _design_applications(load.applications)
    changes = {
        "pods": min(load.pods, MAX_REPLICAS),
        "cpu_requests_vcpus": vcpus,
        "memory_requests_gib": memory_gib,
        "runs": _list_kinds(load),
        "daemonsets": load.daemonsets,
        "stateful_volumes": min(load.volumes, MAX_REPLICAS),
        "stateful_gib": min(math.ceil(load.volumes_gib), _MAX_VOLUMES_GIB),
        "applications": [each.model_dump(mode="json") for each in applications],
        "shapes": [each.model_dump(mode="json", exclude_defaults=True) for each in shapes],
    }
    if is_assumed(design.origin.assumed, "workload.peak_factor"):
        changes["peak_factor"] = 1  # only the autoscalers in the manifests define the peak
    if not is_imported(design):  # a cluster's files need not show all of its controllers
        for name in ("ingress_classes", "exposed_namespaces"):
            changes[name] = load.traffic.get(f"workload.{name}", [])
        changes["load_balancer_services"] = _count_load_balancer_services(load, design)
    return {f"workload.{name}": value for name, value in changes.items()}


def list_manifest_answers(design: Design, load: WorkloadTotals) -> dict[str, Any]:
    """Return the answers about traffic and add-ons that manifests give a design, by path.

    They replace no answer, change no running cluster, and open no internal load balancer.
    """
    if is_imported(design) or design.origin.exists:
        return {}
    answers = {
        path: value
        for path, value in _read_answers(load, design).items()
        if paths.get(design, path) in _UNANSWERED and path not in design.origin.given
    }
    is_internal = design.load_balancing.scheme is Scheme.INTERNAL
    if is_internal or "load_balancing.scheme" in design.origin.given:
        answers.pop("workload.clients", None)
    return answers


def _count_load_balancer_services(load: WorkloadTotals, design: Design | None) -> dict[str, int]:
    """Count them by field. A Service that a proxy generates is counted with its Gateway."""
    if not load.read:
        return {}
    # Totals need no checks.
    from advisor.formats.objects.load_balancer_scheme import decide_scheme
    from advisor.in_cluster.load_balancers import CONTROLLERS

    controller = design.load_balancing.controller if design else None  # none proposed is in-tree
    is_legacy = controller is LoadBalancerController.IN_TREE
    schemes = {
        (service.get_text("metadata", "namespace"), service.name): decide_scheme(
            service, {}, default="", is_legacy=is_legacy
        )
        for service in load.inventory.of_kind("Service")
        if service.get("spec", "type") == "LoadBalancer"
        and service.get_text("spec", "loadBalancerClass") in ("", *CONTROLLERS)
        and _GATEWAY_LABELS.isdisjoint(as_mapping(service.get("metadata", "labels")))
    }
    return dict(Counter(_FIELDS_BY_SCHEME[scheme.value] for scheme in schemes.values()))


def _list_kinds(load: WorkloadTotals) -> list[str]:
    return [kind.value for kind in read_kinds(each.shape for each in load.workloads)]


def _read_answers(load: WorkloadTotals, design: Design | None = None) -> dict[str, Any]:
    if not load.read:
        return {}
    from advisor.in_cluster.operators import list_operator_answers  # totals need no checks

    answers = {**load.traffic, **list_operator_answers(load.inventory)}
    for name, count in _count_load_balancer_services(load, design).items():
        answers[f"workload.load_balancer_services.{name}"] = count
    return answers


def workload_requirements(load: WorkloadTotals, catalog: Catalog) -> dict[str, Any]:
    """Convert a workload to arguments of ``DesignRequirements``, with assumed missing requests."""
    vcpus, memory_gib = _sum_requests(load, catalog, for_sizing=True)
    kinds = _list_kinds(load)
    return {
        "pods": min(load.pods, MAX_REPLICAS),
        "vcpus": vcpus,
        "memory_gib": memory_gib,
        "daemonsets": load.daemonsets if load.read else None,
        "volumes": min(load.volumes, MAX_REPLICAS),
        "volumes_gib": min(math.ceil(load.volumes_gib), _MAX_VOLUMES_GIB),
        "shapes": list_shapes(load, catalog),
        "traffic": _read_answers(load) | ({"workload.runs": kinds} if kinds else {}),
        "applications": tuple(_design_applications(load.applications)),
    }


def list_shapes(
    load: WorkloadTotals, catalog: Catalog, *, for_sizing: bool = True
) -> tuple[PodShape, ...]:
    """Return the pod shapes of a workload, merged to as many as a design can hold."""
    if not for_sizing:
        return merge_shapes(list(map(_mark_missing_requests, load.workloads)), _MAX_CHECKED_SHAPES)
    shapes = [_assume_missing_requests(each, catalog) for each in load.workloads]
    limit = _MAX_SIZING_SHAPES
    while _count_values(merged := merge_shapes(shapes, limit)) > _MAX_SAVED_VALUES:
        limit //= 2
    return merged


def _count_values(value: Any) -> int:
    """Return how many keys and values a design file needs for ``value``."""
    if isinstance(value, PodShape):
        return _count_values(value.model_dump(exclude_defaults=True))
    if isinstance(value, dict):
        return 1 + len(value) + sum(map(_count_values, value.values()))
    return 1 + sum(map(_count_values, value)) if isinstance(value, tuple) else 1


def _mark_missing_requests(workload: workloads.Application) -> PodShape:
    if not workload.silent or workload.kind == "DaemonSet":
        return workload.shape
    return workload.shape.model_copy(update={"lacks_requests": True})


def _assume_missing_requests(workload: workloads.Application, catalog: Catalog) -> PodShape:
    """Return the shape with at least the default request wherever a container sets none."""
    shape, requests = _mark_missing_requests(workload), workload.requests
    if not shape.lacks_requests:
        return shape
    vcpus, memory_gib = get_default_pod_requests(catalog)
    cpu = round(vcpus * 1000) if requests.without_cpu else 0
    memory = round(memory_gib * 1024) if requests.without_memory else 0
    return shape.model_copy(
        update={
            "cpu_millicores": max(shape.cpu_millicores, cpu),
            "memory_mib": max(shape.memory_mib, memory),
        }
    )


def _sum_requests(
    load: WorkloadTotals, catalog: Catalog, *, for_sizing: bool
) -> tuple[float, float]:
    """Return the total vCPUs and GiB of memory."""
    if not load.read:
        vcpus, memory_gib = get_default_pod_requests(catalog)
        return (
            round(float(load.vcpus) + load.without_cpu * vcpus, 3),
            round(float(load.memory_gib) + load.without_memory * memory_gib, 3),
        )
    shapes = [
        _assume_missing_requests(each, catalog) if for_sizing else each.shape
        for each in load.workloads
        if each.kind != "DaemonSet"
    ]
    return (
        sum(each.replicas * each.cpu_millicores for each in shapes) / 1000,
        math.floor(sum(each.replicas * each.memory_mib for each in shapes) / 1.024) / 1000,
    )


def _replicates_data(workload: workloads.Application) -> bool:
    """Assume that stateful pods replicate their data if they are kept apart or one may be down."""
    shape = workload.shape
    may_be_down = bool(shape.budgets) and find_permanent_block(PodSet.of(shape)) is None
    apart = workload.zone_spread or shape.one_per_node
    return workload.volume and shape.replicas > 1 and (may_be_down or apart)


def _design_applications(found: Sequence[workloads.Application]) -> Iterator[Application]:
    names: set[str] = set()
    for each in found:
        name = derive_application_name(each.name)
        if not name or name in names:
            continue
        names.add(name)
        application = Application(
            name=name,
            replicas=each.replicas,
            zone_spread=each.zone_spread,
            pdb_min_available=each.min_available,
            pdb_max_unavailable=each.max_unavailable,
            requests=not each.silent,
            autoscaled=each.most is not None,
            volume=ApplicationVolume.EBS if each.shape.ebs_volumes else ApplicationVolume.NONE,
            replicated=_replicates_data(each),
            gpu=bool(each.shape.gpus),
        )
        yield application.model_copy(update=dict.fromkeys(UNREAD_SWITCHES))
        if len(names) == _MAX_APPLICATIONS:
            return
