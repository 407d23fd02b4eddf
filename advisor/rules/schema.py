"""The field paths that rules may read, with their types and allowed values.

Besides the design fields, the schema declares derived facts, which are computed before rules are
evaluated (see ``advisor/plan/facts.py``). If a fact is absent, the rules that read it are reported
as not evaluated.
"""

from __future__ import annotations

import types
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import Enum, StrEnum
from typing import Annotated, Any, Literal, Union, get_args, get_origin

from pydantic import BaseModel

from advisor.model.vocabulary import PoolKind, SubnetRole
from advisor.rules.rule import Platform


class FieldKind(StrEnum):
    """The type of a field as seen by a rule condition."""

    BOOL = "bool"
    INT = "int"
    NUMBER = "number"
    STRING = "string"
    LIST = "list"
    MAP = "map"
    SECTION = "section"
    ANY = "any"


@dataclass(frozen=True, slots=True)
class FieldType:
    """A field's type. ``values`` holds the allowed values of an enum and is otherwise empty."""

    kind: FieldKind
    values: frozenset[str] = frozenset()
    doc: str = ""
    optional: bool = False
    """Whether a design may set the field to null."""


Schema = Mapping[str, FieldType]
"""Maps field paths to types. ``[]`` matches any list element and ``*`` any mapping key."""

_SCALARS: dict[object, FieldKind] = {
    bool: FieldKind.BOOL,
    int: FieldKind.INT,
    float: FieldKind.NUMBER,
    Decimal: FieldKind.NUMBER,
    str: FieldKind.STRING,
    date: FieldKind.STRING,
}


def collect_model_field_types(model: type[BaseModel], root: str) -> dict[str, FieldType]:
    """Return the type of every field path in ``model``, prefixed with ``root``."""
    return dict(_iter_model_field_types(model, root))


def _iter_model_field_types(model: type[BaseModel], path: str) -> Iterator[tuple[str, FieldType]]:
    yield path, FieldType(FieldKind.SECTION)
    for name, field in model.model_fields.items():
        yield from _iter_annotation_field_types(field.annotation, f"{path}.{name}")


def _iter_annotation_field_types(annotation: Any, path: str) -> Iterator[tuple[str, FieldType]]:
    optional = type(None) in get_args(annotation)
    annotation = _unwrap_optional_annotation(annotation)
    origin, arguments = get_origin(annotation), get_args(annotation)
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        yield from _iter_model_field_types(annotation, path)
    elif isinstance(annotation, type) and issubclass(annotation, Enum):
        values = frozenset(str(member.value) for member in annotation)
        yield path, FieldType(FieldKind.STRING, values, optional=optional)
    elif origin is Literal:
        yield path, _get_literal_field_type(arguments)
    elif origin in (tuple, list, frozenset, set):
        yield path, FieldType(FieldKind.LIST, optional=optional)
        yield from _iter_annotation_field_types(arguments[0] if arguments else Any, f"{path}[]")
    elif origin is dict or (isinstance(origin, type) and issubclass(origin, Mapping)):
        yield path, FieldType(FieldKind.MAP, optional=optional)
        yield from _iter_annotation_field_types(arguments[1], f"{path}.*")
    else:
        yield path, FieldType(_SCALARS.get(annotation, FieldKind.ANY), optional=optional)


def _unwrap_optional_annotation(annotation: Any) -> Any:
    """Strip ``Annotated`` and ``| None``, because rules see an unset field as absent, not null."""
    while True:
        if get_origin(annotation) is Annotated:
            annotation = get_args(annotation)[0]
        elif get_origin(annotation) in (Union, types.UnionType):
            stated = [each for each in get_args(annotation) if each is not type(None)]
            if len(stated) != 1:
                return Any
            annotation = stated[0]
        else:
            return annotation


def _get_literal_field_type(values: tuple[Any, ...]) -> FieldType:
    if all(isinstance(value, str) for value in values):
        return FieldType(FieldKind.STRING, frozenset(values))
    kinds = {type(value) for value in values}
    return FieldType(_SCALARS.get(kinds.pop(), FieldKind.ANY) if len(kinds) == 1 else FieldKind.ANY)


def find_field_type(schema: Schema, path: str) -> FieldType | None:
    """Return the type of ``path``, including paths under maps and untyped fields, or None."""
    found = schema.get(path)
    if found is not None:
        return found
    parent, key = _split_last_path_step(path)
    if not parent:
        return None
    above = find_field_type(schema, parent)
    if above is None:
        return None
    if above.kind is FieldKind.ANY:
        return above
    if above.kind is not FieldKind.MAP:
        return None
    return FieldType(FieldKind.STRING) if key == "[]" else schema.get(f"{parent}.*")


def locate_unknown_path_step(schema: Schema, path: str) -> tuple[str, str, tuple[str, ...]]:
    """Locate the first unknown step in ``path``.

    Returns the longest known prefix, the unknown step, and the valid names at that position.
    """
    known, step = _split_last_path_step(path)
    while known and find_field_type(schema, known) is None:
        known, step = _split_last_path_step(known)
    start = f"{known}." if known else ""
    rest = (each[len(start) :] for each in schema if each.startswith(start))
    return (
        known,
        step,
        tuple(sorted({name for name in rest if name and "." not in name and "[" not in name})),
    )


def _split_last_path_step(path: str) -> tuple[str, str]:
    if path.endswith("[]"):
        return path[:-2], "[]"
    parent, _, name = path.rpartition(".")
    return parent, name


def _declare_facts(
    root: str,
    *facts: tuple[str, FieldKind, str],
    vocabularies: Mapping[str, type[StrEnum]] | None = None,
) -> dict[str, FieldType]:
    words = {name: frozenset(map(str, each)) for name, each in (vocabularies or {}).items()}
    known = {root: FieldType(FieldKind.SECTION)}
    return known | {
        f"{root}.{name}": FieldType(kind, words.get(name, frozenset()), doc)
        for name, kind, doc in facts
    }


_INT, _NUMBER, _STRING = FieldKind.INT, FieldKind.NUMBER, FieldKind.STRING
_BOOL, _LIST, _SECTION = FieldKind.BOOL, FieldKind.LIST, FieldKind.SECTION

PLAN_FACTS = _declare_facts(
    "plan",
    ("platform", _STRING, "kops, eks or capa (any other self-managed control plane)"),
    ("provisioner_version", _STRING, "provisioning tool version; for kops, the default if not set"),
    ("newest_kops_version", _STRING, "latest known kops release"),
    ("pinned_istio_version", _STRING, "the export's Istio; only if not imported"),
    ("pinned_karpenter_version", _STRING, "the export's Karpenter; only if not set or imported"),
    ("pinned_kops_version", _STRING, "the export's kops; likewise"),
    ("pinned_releases", _LIST, "add-on releases that the export pins, if their end is announced"),
    ("pinned_releases[]", _SECTION, ""),
    ("pinned_releases[].component", _STRING, "calico, cilium, istio or karpenter"),
    ("pinned_releases[].title", _STRING, "name, version and end of life, for messages"),
    ("pinned_releases[].end_of_life", _STRING, "ISO date"),
    ("unknown_instance_types", _LIST, "instance types in use that are not in the catalog"),
    ("unknown_instance_types[]", _STRING, ""),
    ("scarce_instance_types", _LIST, "old instance types in use that some AZs do not offer"),
    ("scarce_instance_types[]", _STRING, ""),
    ("zones", _LIST, "every AZ used by nodes, the control plane or load balancers"),
    ("zones[]", _STRING, ""),
    ("zone_count", _INT, "number of distinct AZs in placement.zones"),
    ("worker_zones", _LIST, "distinct AZs with worker nodes"),
    ("worker_zones[]", _STRING, ""),
    ("control_plane_zones", _LIST, "AZ of each self-managed control plane node"),
    ("control_plane_zones[]", _STRING, ""),
    ("etcd_zones", _LIST, "AZ of each etcd member; empty on EKS"),
    ("etcd_zones[]", _STRING, ""),
    ("etcd_instance_type", _STRING, "instance type that etcd runs on"),
    ("etcd_needed_quota_gib", _NUMBER, "quota for the expected database, at most 8 GiB"),
    ("etcd_needed_instance_type", _STRING, "etcd's instance type, with memory for twice that"),
    ("etcd_always_backed_up", _BOOL, "whether the tool ignores etcd.backup.enabled, as kops does"),
    ("etcd_bucket_replicated", _BOOL, "whether the export replicates and versions the backups"),
    ("etcd_version", _STRING, "etcd version; the tool's default if not set"),
    ("etcd_iops", _INT, "IOPS of an etcd volume; the volume type's baseline if not set"),
    ("etcd_throughput_mibps", _INT, "throughput of an etcd volume; the baseline if not set"),
    ("work_on_fargate", _BOOL, "whether application pods, not just Karpenter, run on Fargate"),
    ("nodes_min", _INT, "worker nodes at minimum size"),
    ("nodes_desired", _INT, "worker nodes at desired size"),
    ("nodes_max", _INT, "worker nodes at maximum size"),
    ("vcpus_min", _INT, "worker vCPUs at minimum size"),
    ("vcpus_desired", _INT, "worker vCPUs at desired size"),
    ("vcpus_max", _INT, "worker vCPUs at maximum size"),
    ("memory_gib_desired", _NUMBER, "worker memory at desired size"),
    ("vcpus_min_without_largest_zone", _NUMBER, "vCPUs at minimum size without the largest AZ"),
    ("peak_share_without_a_zone", _NUMBER, "share of the peak that an AZ outage leaves, up to 1"),
    ("limit_without_a_zone", _STRING, "the resource that limits that share"),
    (
        "zone_loss_capacity",
        _STRING,
        "what running nodes must hold without an AZ: peak, normal, wait",
    ),
    ("zone_loss_share", _NUMBER, "share of that load that an AZ outage leaves, up to 1"),
    ("zone_loss_limit", _STRING, "the resource that limits that share"),
    ("zone_loss_sizes", _LIST, "node group sizes that hold that load without any one AZ"),
    ("zone_loss_sizes[]", _SECTION, ""),
    ("zone_loss_sizes[].pool", _STRING, ""),
    ("zone_loss_sizes[].size", _INT, "smallest sufficient minimum size"),
    ("peak_fits_without_a_zone", _BOOL, "whether the maximum sizes hold the peak without one AZ"),
    ("sizes_to_lose_a_zone", _LIST, "node group sizes that handle peak load without any one AZ"),
    ("sizes_to_lose_a_zone[]", _SECTION, ""),
    ("sizes_to_lose_a_zone[].pool", _STRING, ""),
    ("sizes_to_lose_a_zone[].size", _INT, "smallest sufficient minimum size"),
    ("peak_vcpus", _NUMBER, "CPU requests of the workload times its peak factor"),
    ("requested_peak_vcpus", _NUMBER, "peak_vcpus; absent if over 10% of pods lack requests"),
    ("peak_vcpus_on_machines", _NUMBER, "peak_vcpus excluding Fargate pods"),
    ("largest_node_share", _NUMBER, "capacity share of the largest non-GPU node at minimum size"),
    ("memory_gib_max", _NUMBER, "worker memory at maximum size; absent with Fargate"),
    ("peak_memory_gib", _NUMBER, "memory requests of the workload times its peak factor"),
    ("on_demand_vcpus_max", _INT, "On-Demand vCPUs at maximum size, including the control plane"),
    ("pod_slots_max", _INT, "pod capacity at maximum size, excluding DaemonSet pods"),
    ("nodes_needed", _INT, "nodes needed for the workload after system reservations"),
    ("nodes_needed_at_peak", _INT, "nodes needed at peak load"),
    ("nodes_needed_less_zone", _INT, "nodes needed to handle peak load with one AZ down"),
    ("peak_fits", _BOOL, "whether peak load fits the allocatable capacity at maximum size"),
    ("peak_limit", _STRING, "limiting resource at peak load: CPU, memory, pods or volumes"),
    ("sizes_for_the_peak", _LIST, "node groups that must grow for peak load, with their sizes"),
    ("sizes_for_the_peak[]", _SECTION, ""),
    ("sizes_for_the_peak[].pool", _STRING, ""),
    ("sizes_for_the_peak[].size", _INT, ""),
    ("unplaceable_workloads", _LIST, "up to 10 workloads that no node can hold, with the reason"),
    ("unplaceable_workloads[]", _STRING, ""),
    ("overconstrained_workloads", _LIST, "up to 10 workloads that need more nodes or AZs, and why"),
    ("overconstrained_workloads[]", _STRING, ""),
    ("unserved_ingress_classes", _LIST, "ingress classes in use that no controller serves"),
    ("unserved_ingress_classes[]", _STRING, ""),
    ("accepts_old_tls", _BOOL, "whether the load balancers accept TLS 1.0 and 1.1"),
    ("has_both_schemes", _BOOL, "whether clients need a public and an internal load balancer"),
    ("ingress_class", _STRING, "the IngressClass that the export installs; empty without one"),
    ("proxy_in_place_of_alb", _STRING, "the ingress option for an overlay network without a WAF"),
    ("public_by_default", _LIST, "the defaults that are internet-facing: scheme, class"),
    ("public_by_default[]", _STRING, ""),
    ("workloads_with_several_pdbs", _LIST, "up to 10 workloads with several PDBs, with the PDBs"),
    ("workloads_with_several_pdbs[]", _STRING, ""),
    ("workloads_spread_over_failed_nodes", _LIST, "up to 10 workloads whose spread ignores taints"),
    ("workloads_spread_over_failed_nodes[]", _STRING, ""),
    (
        "local_volume_hosts",
        _LIST,
        "sets of node groups, one of which holds local volumes",
    ),
    ("local_volume_hosts[]", _LIST, ""),
    ("local_volume_hosts[][]", _STRING, ""),
    ("pools_over_zones", _LIST, "names of node groups with a multi-AZ Auto Scaling group"),
    ("pools_over_zones[]", _STRING, ""),
    ("groups_that_strand_volumes", _LIST, "node groups with EBS volumes and fewer nodes than AZs"),
    ("groups_that_strand_volumes[]", _STRING, ""),
    ("spot_groups_with_databases", _LIST, "node groups whose Spot nodes can run databases"),
    ("spot_groups_with_databases[]", _STRING, ""),
    ("spot_groups_with_jobs", _LIST, "node groups whose Spot nodes can run jobs that must finish"),
    ("spot_groups_with_jobs[]", _STRING, ""),
    ("pools_with_unused_spot_share", _LIST, "names of node groups whose Spot share rounds to zero"),
    ("pools_with_unused_spot_share[]", _STRING, ""),
    ("pools", _LIST, "node groups with defaults filled in"),
    ("pools[]", _SECTION, ""),
    ("pools[].name", _STRING, ""),
    ("pools[].kind", _STRING, ""),
    ("pools[].zones", _LIST, "distinct AZs; placement.zones if the node group sets none"),
    ("pools[].zones[]", _STRING, ""),
    ("pools[].zone_ids", _LIST, "AZ IDs; the AZ name if its ID is unknown"),
    ("pools[].zone_ids[]", _STRING, ""),
    ("pools[].zone_count", _INT, ""),
    ("pools[].groups", _INT, "number of Auto Scaling groups: one, or one per AZ"),
    ("pools[].spans_zones", _BOOL, "whether one Auto Scaling group spans multiple AZs"),
    ("pools[].instance_types", _LIST, ""),
    ("pools[].instance_types[]", _STRING, ""),
    ("pools[].min", _INT, ""),
    ("pools[].max", _INT, ""),
    ("pools[].max_pods", _INT, "maximum pods per node"),
    ("pools[].kubelet_max_pods", _INT, "maxPods of the kubelet, even if it lacks IP addresses"),
    ("pools[].memory_gib", _NUMBER, "memory of the smallest instance type"),
    ("pools[].reserved_memory_gib", _NUMBER, "memory that EKS AMIs reserve for the system"),
    ("pools[].max_pods_by_eni", _INT, "ENI-based pod limit of the smallest instance type"),
    ("pools[].kubernetes_version", _STRING, ""),
    ("pools[].root_iops", _INT, ""),
    ("pools[].root_throughput_mibps", _INT, ""),
    ("pools[].malformed", _LIST, "invalid labels and taints"),
    ("pools[].malformed[]", _STRING, ""),
    ("service_cidr", _STRING, "Service CIDR; the tool's default if not set"),
    ("pod_cidr", _STRING, "overlay pod CIDR or its default; absent if pods use VPC addresses"),
    ("pod_node_blocks", _INT, "number of nodes that the pod CIDR supports; absent without one"),
    ("vpc_cidrs", _LIST, "all CIDRs of the VPC"),
    ("vpc_cidrs[]", _STRING, ""),
    ("restricted_vpc_cidrs", _LIST, "secondary CIDRs that EC2 does not add to this VPC"),
    ("restricted_vpc_cidrs[]", _STRING, ""),
    ("summary_routes", _LIST, "connected CIDRs that stand for a whole company network"),
    ("summary_routes[]", _STRING, ""),
    ("smallest_vpc_ips", _INT, "addresses that the smallest possible subnets take together"),
    ("smallest_vpc_prefix", _INT, "prefix length of a VPC with that many addresses"),
    ("pod_subnets", _LIST, "listed or planned subnets that hold only pod addresses"),
    ("pod_subnets[]", _SECTION, ""),
    ("pod_subnets[].zone", _STRING, ""),
    ("pod_subnets[].cidr", _STRING, ""),
    ("subnets", _LIST, "subnets listed in the design, or else the planned subnets"),
    ("subnets[]", _SECTION, ""),
    ("subnets[].zone", _STRING, ""),
    ("subnets[].role", _STRING, ""),
    ("subnets[].cidr", _STRING, ""),
    ("subnets[].free_ips", _INT, "free IP addresses, excluding those reserved by AWS"),
    ("zone_addresses", _LIST, "VPC IP addresses needed by nodes and pods, per AZ"),
    ("zone_addresses[]", _SECTION, ""),
    ("zone_addresses[].zone", _STRING, ""),
    ("zone_addresses[].needed", _INT, "IPs at maximum size, including surge and load balancers"),
    ("zone_addresses[].subnets", _STRING, "node, or pod for an AZ's separate pod subnets"),
    ("zone_addresses[].prefix", _INT, "prefix length of a subnet with the needed IPs"),
    ("zone_addresses[].free", _INT, ""),
    ("zone_prefixes", _LIST, "/28 prefixes needed per AZ; empty without prefix delegation"),
    ("zone_prefixes[]", _SECTION, ""),
    ("zone_prefixes[].zone", _STRING, ""),
    ("zone_prefixes[].needed", _INT, "two per node at maximum size: one in use, one warm"),
    ("zone_prefixes[].free", _INT, "prefixes in the node subnets, if nothing else uses them"),
    ("worker_subnets", _LIST, "subnets that run nodes or Fargate pods"),
    ("worker_subnets[]", _SECTION, ""),
    ("worker_subnets[].name", _STRING, "ID or resource name, or the AZ if no route was read"),
    ("worker_subnets[].zone", _STRING, ""),
    ("worker_subnets[].crosses_zones", _BOOL, "its NAT gateway is known to be in another AZ"),
    ("worker_subnets[].egress", _STRING, "none, internet-gateway, nat-gateway or external"),
    ("worker_subnets[].state", _STRING, "planned, routed, or why the default route does not work"),
    (
        "cut_off_subnets",
        _LIST,
        "worker subnets without egress, unless the VPC is meant to have none",
    ),
    ("cut_off_subnets[]", _SECTION, ""),
    ("cut_off_subnets[].name", _STRING, ""),
    ("cut_off_subnets[].state", _STRING, "unassociated, no-default-route or gateway-not-public"),
    ("cut_off_subnets[].cause", _STRING, "the state in words"),
    ("cut_off_subnets[].has_volumes", _BOOL, "its AZ is known to run pods with EBS volumes"),
    ("shared_nat_gateways", _LIST, "NAT gateways that serve worker subnets in several AZs"),
    ("shared_nat_gateways[]", _SECTION, ""),
    ("shared_nat_gateways[].name", _STRING, "ID or resource name; empty if it has neither"),
    ("shared_nat_gateways[].zone", _STRING, "empty if it is not known"),
    ("shared_nat_gateways[].zone_count", _INT, "AZs that it serves"),
    ("egress_is_fixed", _BOOL, "the nodes' subnets and routes are defined outside the files"),
    ("unreached_zones", _LIST, "worker AZs where an internet-facing load balancer has no subnet"),
    ("unreached_zones[]", _STRING, ""),
    ("nat_gateways", _INT, ""),
    ("isolated_vpc", _BOOL, "the VPC is created without an internet gateway or NAT gateway"),
    ("idle_nat_gateways", _INT, "NAT gateways that eksctl creates and no node uses"),
    ("no_way_out", _BOOL, "private IPv4 nodes without NAT or another route to the internet"),
    (
        "missing_endpoints",
        _LIST,
        "AWS services that a cluster without egress needs but has no VPC endpoint for",
    ),
    ("missing_endpoints[]", _STRING, ""),
    ("disconnected_endpoints", _STRING, "the VPC endpoints that nodes cannot use, with causes"),
    ("endpoints_stop_nodes", _BOOL, "such an endpoint is known to keep nodes from joining"),
    ("endpoints_admit_nodes", _BOOL, "no endpoint does; not set if a connection is unknown"),
    ("frameworks", _LIST, "the frameworks of goals.compliance or --compliance"),
    ("frameworks[]", _STRING, ""),
    ("regulated", _BOOL, "there is a framework; false if an imported file does not say"),
    ("wants_waf", _BOOL, "load_balancing.waf is set; false if an imported file does not say"),
    (
        "failover_switch",
        _STRING,
        "what moves traffic between Regions: health-checks, latency-records, script or manual",
    ),
    ("routes_between_regions", _BOOL, "regions.dns_routing is true; false for an imported file"),
    ("nodes_known_private", _BOOL, "the input shows that all nodes are in private subnets"),
    ("failover_obstacle", _STRING, "why that is not automatic"),
    (
        "failover_data",
        _STRING,
        "what that Region has of the volumes: no-volumes, snapshots, missing or own-volumes",
    ),
    ("regions_without_snapshots", _LIST, "Regions with a cluster but no copy of the EBS volumes"),
    ("regions_without_snapshots[]", _STRING, ""),
    ("missed_needs", _LIST, "goals that the design's settings miss (see GOAL-009)"),
    ("missed_needs[]", _SECTION, ""),
    ("missed_needs[].title", _STRING, ""),
    ("missed_needs[].cause", _STRING, ""),
    (
        "pools_blocking_karpenter",
        _LIST,
        "the Linux node groups that start with nodes, if Karpenter tolerates none by default",
    ),
    ("pools_blocking_karpenter[]", _STRING, ""),
    ("groups_without_autoscaler", _LIST, "imported node groups that no autoscaler scales out"),
    ("groups_without_autoscaler[]", _STRING, ""),
    ("groups_that_must_grow", _LIST, "those of them whose desired size is too small at peak"),
    ("groups_that_must_grow[]", _STRING, ""),
    ("shows_autoscalers", _BOOL, "true, or not set if unread input may install an autoscaler"),
    ("shows_kops_release", _BOOL, "true, or not set if an imported spec names no kops release"),
    ("shows_node_roles", _BOOL, "true, or not set if some nodes have a role that was not found"),
    ("undiscovered_groups", _LIST, "node groups that Cluster Autoscaler is not known to manage"),
    ("undiscovered_groups[]", _STRING, ""),
    ("shows_group_discovery", _BOOL, "true, or not set if it may manage one of them"),
    ("missing_device_plugins", _LIST, "device plugins that imported node groups need and lack"),
    ("missing_device_plugins[]", _SECTION, ""),
    ("missing_device_plugins[].name", _STRING, "the node group"),
    ("missing_device_plugins[].plugin", _STRING, ""),
    ("shows_device_plugins", _BOOL, "true, or not set if unread input may install one of them"),
    ("blocked_ports", _LIST, "ports that the API server calls and the node security groups block"),
    ("blocked_ports[]", _SECTION, ""),
    ("blocked_ports[].name", _STRING, '"the kubelet", which is listed first, or an EKS add-on'),
    ("blocked_ports[].port", _INT, ""),
    ("nat_gb", _NUMBER, "GB per month processed by NAT gateways"),
    ("load_balancers", _INT, "number of load balancers, excluding the API load balancer"),
    ("public_ipv4_addresses", _INT, ""),
    ("control_plane_machines", _INT, "instances that run the API server or etcd; 0 on EKS"),
    vocabularies={
        "platform": Platform,
        "pools[].kind": PoolKind,
        "subnets[].role": SubnetRole,
    },
)

BILL_FACTS = _declare_facts(
    "bill",
    ("monthly_usd", _NUMBER, "total monthly cost; unknown if it omits nodes or a fixed charge"),
    ("priced_usd", _NUMBER, "sum of the priced lines; a lower bound if anything is omitted"),
    ("complete_usd", _NUMBER, "the total; unknown if anything is omitted"),
    ("without_commitment_usd", _NUMBER, "priced_usd without Savings Plans and Reserved Instances"),
    ("control_plane_usd", _NUMBER, "control plane and etcd instances, volumes, fee, load balancer"),
    ("eks_fee_usd", _NUMBER, "EKS cluster fee for this Kubernetes version"),
    (
        "commitment_saves_usd",
        _NUMBER,
        "savings from a one-year commitment for all On-Demand instances; 0 if any has one",
    ),
    ("nodes_usd", _NUMBER, ""),
    ("nat_usd", _NUMBER, "NAT hours and processed data"),
    ("cross_zone_usd", _NUMBER, "cross-AZ data transfer"),
    ("endpoints_usd", _NUMBER, "interface endpoints"),
    ("load_balancers_usd", _NUMBER, ""),
    ("public_ipv4_usd", _NUMBER, ""),
    ("logs_usd", _NUMBER, "workload and EKS logs, excluding flow logs"),
    ("unpriced_lines", _INT, "lines without a known price"),
)

AVAILABILITY_FACTS = _declare_facts(
    "availability",
    ("api_minutes_per_year", _NUMBER, "expected API downtime, base case"),
    ("api_own_minutes_per_year", _NUMBER, "API downtime caused by the design"),
    ("api_planned_minutes_per_year", _NUMBER, "planned API downtime"),
    ("serving_minutes_per_year", _NUMBER, "expected workload downtime, base case"),
    ("serving_own_minutes_per_year", _NUMBER, "workload downtime caused by the design"),
    ("serving_optimistic_minutes_per_year", _NUMBER, ""),
    ("serving_pessimistic_minutes_per_year", _NUMBER, ""),
    ("target_minutes_per_year", _NUMBER, "downtime allowed by the availability target"),
    ("failover_minutes", _NUMBER, "time until another Region serves, if one can"),
    ("missed_scenarios", _LIST, "required scenarios that are degraded or down (see GOAL-008)"),
    ("missed_scenarios[]", _SECTION, ""),
    ("missed_scenarios[].id", _STRING, ""),
    ("missed_scenarios[].outcome", _STRING, "degraded or down"),
    ("missed_scenarios[].cause", _STRING, ""),
)
