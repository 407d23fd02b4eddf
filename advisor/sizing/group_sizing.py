"""Lists the instance types for the pods of one node group, and sizes the group on its own.

A closed-form bound orders the instance types by cost. The cheapest candidate is simulated and, if
pods stay Pending, returns to the queue with more nodes.
"""

from __future__ import annotations

import heapq
import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from itertools import islice
from typing import Any, Final

from advisor.catalog import Catalog, InstanceType
from advisor.catalog.instance_types import (
    GENERAL_SERIES,
    OLDEST_GENERATION,
    TYPES_FOR_SPOT,
    InstanceFilter,
    is_offered,
    list_instance_types_by_size,
    list_node_pool_substitutes,
    list_spot_substitutes,
    prefer_newest,
)
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    NODE_POOL_KINDS,
    Environment,
    ImageFamily,
    InstanceStore,
    OperatingSystem,
    PoolKind,
    Tool,
)
from advisor.plan.capacity.instance_ranges import uses_instance_categories
from advisor.plan.capacity.node_templates import build_node_template
from advisor.plan.capacity.required_sizes import must_keep_spare_nodes, must_run_peak_capacity
from advisor.plan.facts import max_pods_of_type, uses_prefix_delegation
from advisor.plan.nodes.gpu_labels import declare_gpu_labels
from advisor.plan.nodes.node_groups import follows_pods
from advisor.plan.nodes.type_labels import get_instance_attribute
from advisor.plan.placement.simulation import SchedulingModel, simulate_model
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.scheduling import NodeTemplate, PodSet, count_nodes_at_least, count_pods_per_node
from advisor.scheduling.bounds import count_fitting
from advisor.sizing.allowances import SAMPLE_PODS, leaves_little_memory
from advisor.sizing.counts import MAX_CLUSTER_NODES, SCREENING_ORDERS, estimate_node_overhead_usd
from advisor.sizing.group_roles import count_zones_for_quorum, is_bound_to_zones
from advisor.sizing.hardware_types import (
    has_hardware,
    rank_matching_types,
    suits_settings,
)
from advisor.sizing.ladder import MAX_SMALL_NODES
from advisor.sizing.missing_hardware import explain_missing_hardware, explain_unsuitable_group
from advisor.sizing.pod_groups import NodeNeeds, PodGroup, is_positive
from advisor.sizing.unschedulable import (
    UnschedulableWorkloadError,
    UnsuitablePlatformError,
    explain_missing_node,
    explain_pending_pods,
)

_OLDEST_FALLBACK_GENERATION: Final = 5
_TYPES_FOR_NODE_POOL: Final = 16
_MAX_BURSTABLE_VCPUS: Final = 4
"""A larger workload is unlikely to stay below the baseline CPU of burstable instances."""
_MAX_SIMULATIONS: Final = 300
GPU_ROOT_GIB: Final = 128
_IMAGE_GIB: Final = 20
"""The root volume space kept for the operating system and container images."""
_MAX_ROOT_GIB: Final = 16_000
_TOOLS_WITH_EFA: Final = (Tool.CLOUDFORMATION, Tool.TERRAFORM, Tool.EKSCTL)


@dataclass(frozen=True, slots=True, order=True)
class SizedGroup:
    """A node group with a size, ordered by its approximate hourly cost."""

    usd: Decimal
    count: int
    pool: NodePool = field(compare=False)
    template: NodeTemplate = field(compare=False)

    def resize(self, count: int) -> SizedGroup:
        """Return the group with ``count`` nodes."""
        return replace(self, usd=self.usd / self.count * count, count=count)


class GroupSizer:
    """Sizes node groups for the goals, Region and network of one design."""

    def __init__(self, design: Design, catalog: Catalog, orders: int = SCREENING_ORDERS) -> None:
        """A size must pass up to ``orders`` random arrival orders."""
        self._design, self._catalog, self._orders = design, catalog, orders
        self._prefixes = uses_prefix_delegation(design.network)
        self._region = design.placement.region
        self._pods = collect_cluster_pods(design, catalog)
        self._node_overhead_usd = estimate_node_overhead_usd(design, catalog)
        self._keeps_spare_nodes = must_keep_spare_nodes(design)
        self._holds_peak = must_run_peak_capacity(design)

    def size_group(
        self, group: PodGroup, base: NodePool, *, least: int = 1, prefer: str | None = None
    ) -> SizedGroup:
        """Return the cheapest variant of ``base`` with at least ``least`` nodes that runs the pods.

        Args:
            prefer: The instance type to take, unless it cannot run them.

        Raises:
            UnschedulableWorkloadError: No instance type or node count runs one of the workloads.
        """
        pool = self.adapt_pool(base, group)
        preferred = self.size_on_type(group, pool, prefer, least) if prefer else None
        queue = [preferred] if preferred else self.list_candidates(group, pool, least)
        pod_count = sum(pods.replicas for pods in self._get_sized_pods(group))
        if not self._design.workload.shapes or pod_count > SAMPLE_PODS:
            return queue[0]
        return self._simulate_cheapest(group, queue)

    def _simulate_cheapest(self, group: PodGroup, queue: list[SizedGroup]) -> SizedGroup:
        pod_sets = self._get_sized_pods(group)
        for _ in range(_MAX_SIMULATIONS):
            cheapest = heapq.heappop(queue)
            model = SchedulingModel((), pod_sets, (cheapest.template,), ())
            sizes = ((group.name, cheapest.count),)
            orders = 0 if cheapest.pool.kind in NODE_POOL_KINDS else self._orders
            verdict = simulate_model(model, sizes, self._survives_zone(group), orders)
            if not (failures := verdict.failures):
                return cheapest
            if not all(each.cause.needs_nodes for each in failures):
                raise explain_pending_pods(verdict)
            missing = max(
                f.pending / count_pods_per_node(f.pods, cheapest.template) for f in failures
            )
            step = max(1, int(missing / 2), cheapest.count // 50)
            heapq.heappush(queue, cheapest.resize(cheapest.count + step))
        return queue[0]  # the simulation of the whole cluster adds what is still missing

    def count_nodes(self, group: PodGroup, template: NodeTemplate) -> int | None:
        """Return a lower bound on the nodes that the pods need, or None if one does not fit."""
        pod_sets = self._get_sized_pods(group.merged)
        count = count_nodes_at_least(pod_sets, template)
        if count is None or not self._survives_zone(group):
            return count
        zones = len(template.zones)
        movable = [pods for pods in pod_sets if not is_bound_to_zones(pods, zones)]
        remaining = count_nodes_at_least(movable, template) or 1
        spread = count_zones_for_quorum(pod_sets, zones)
        return max(count, spread, math.ceil(remaining * zones / (zones - 1)))

    def diversify(self, pool: NodePool, group: PodGroup) -> tuple[str, ...]:
        """Return the group's instance type, followed by others that can take its place.

        Cluster Autoscaler needs types of one size. Karpenter and Auto Mode also take larger ones.
        """
        first = self._catalog.require_instance_type(pool.instance_types[0])
        if pool.kind in NODE_POOL_KINDS and group.needs.selects_hardware:
            names, count = self._list_hardware_substitutes(first, group), _TYPES_FOR_NODE_POOL
        elif pool.kind in NODE_POOL_KINDS:
            wanted, count = self._build_filter(group, pool), _TYPES_FOR_NODE_POOL
            if not wanted.accelerator:
                # Karpenter launches the cheapest type, which an older generation often is.
                oldest = _OLDEST_FALLBACK_GENERATION
                if self.choose_categories(pool, group):
                    oldest = first.generation
                wanted = wanted._replace(oldest_generation=oldest)
            names = list_node_pool_substitutes(first, self._region, wanted, self._catalog)
        else:
            names, count = list_spot_substitutes(first, self._region, self._catalog), TYPES_FOR_SPOT
        suitable = (name for name in names if self._can_stand_in(name, pool, group))
        return first.name, *islice(suitable, count - 1)

    def _list_hardware_substitutes(self, first: InstanceType, group: PodGroup) -> tuple[str, ...]:
        """Return the equally suitable types that are no smaller than ``first``, by price."""
        peers = next((kinds for kinds in self._rank_types(group.needs) if first in kinds), ())
        return tuple(
            kind.name
            for kind in peers
            if kind != first
            and kind.vcpus >= first.vcpus
            and kind.memory_gib >= first.memory_gib
            and kind.accelerator_count >= first.accelerator_count
        )

    def choose_categories(self, pool: NodePool, group: PodGroup) -> tuple[str, ...]:
        """Return the instance categories for a NodePool whose pods need no particular hardware."""
        needs = group.needs
        if needs.selects_hardware or needs.efa or needs.os == OperatingSystem.WINDOWS:
            return ()
        general = pool.model_copy(update={"instance_categories": GENERAL_SERIES})
        return GENERAL_SERIES if uses_instance_categories(general, self._design) else ()

    def _can_stand_in(self, name: str, pool: NodePool, group: PodGroup) -> bool:
        first = self._catalog.require_instance_type(pool.instance_types[0])
        if not self.has_addresses(pool, name, max_pods_of_type(pool, first, self._design)):
            return False
        kind = self._catalog.require_instance_type(name)
        if not (suits_settings(kind, pool) and has_hardware(kind, _get_required(group.needs))):
            return False
        if group.needs.selects_hardware or group.needs.accelerator or group.needs.efa:
            template = self.build_template(_with_type(pool, name))
            return all(count_pods_per_node(pods, template) for pods in group.peak)
        return True

    def has_addresses(self, pool: NodePool, name: str, pods: int = 0) -> bool:
        """Return whether a type has IP addresses for the limit of ``pool``, or else ``pods``."""
        if self._prefixes:
            return True
        unlimited = pool.model_copy(update={"max_pods": None}) if pool.max_pods else pool
        kind = self._catalog.require_instance_type(name)
        return max_pods_of_type(unlimited, kind, self._design) >= (pool.max_pods or pods)

    def build_template(self, pool: NodePool) -> NodeTemplate:
        """Return the nodes of ``pool`` as the scheduler sees them."""
        template = build_node_template(pool, self._design, self._catalog, self._pods)
        assert template is not None, "the instance types come from the catalog"
        return template

    def _survives_zone(self, group: PodGroup) -> bool:
        zones = group.needs.zones or self._design.placement.zones
        return self._keeps_spare_nodes and len(zones) > 1

    def _get_sized_pods(self, group: PodGroup) -> tuple[PodSet, ...]:
        """Return the pods that the desired size must hold. Otherwise, the autoscaler adds nodes."""
        return group.peak if self._holds_peak else group.now

    def adapt_pool(self, base: NodePool, group: PodGroup) -> NodePool:
        """Return ``base`` with the name, labels, taints and hardware settings for the pods.

        Raises:
            UnschedulableWorkloadError: The platform has no such nodes.
        """
        needs = group.needs
        self._reject_unsupported_needs(group, base)
        fields: dict[str, Any] = {
            "name": group.name,
            "architecture": needs.architecture,
            "zones": needs.zones,
            "labels": dict(needs.labels),
            "taints": group.taints,
            "efa": needs.efa,
            "instance_store": needs.instance_store,
            "max_pods": None,
            "instance_categories": (),
            "spot_percent": 100 if needs.spot else 0,
            "on_demand_base": 0,
            "hosts_zonal_volumes": any(pods.shape.ebs_volumes for pods in group.peak),
        }
        if needs.instance_store is InstanceStore.VOLUMES:  # nothing may replace a healthy node
            fields |= {"always_on": True, "az_rebalance": False}
        if needs.os == OperatingSystem.WINDOWS:
            fields |= {"os": needs.os, "image_family": ImageFamily.WINDOWS, "auto_repair": False}
        if needs.accelerator or (needs.architecture, needs.os) != (base.architecture, base.os):
            fields["custom_image"] = None
        pool = base.model_copy(update=fields)
        return enlarge_root(pool, GPU_ROOT_GIB) if needs.accelerator else pool

    def _reject_unsupported_needs(self, group: PodGroup, base: NodePool) -> None:
        needs, design = group.needs, self._design
        is_eks = design.control_plane.managed
        has_node_groups = is_eks and base.kind != PoolKind.AUTO_MODE
        hint = "Use EKS with managed node groups or Karpenter."
        if needs.os == OperatingSystem.WINDOWS and not has_node_groups:
            reason = "it needs Windows nodes"
        elif needs.efa and not (has_node_groups and design.provisioner.tool in _TOOLS_WITH_EFA):
            reason = "it needs EFA interfaces and a placement group"
            hint = "Use EKS node groups, created with eksctl, CloudFormation or Terraform."
        elif needs.efa and base.public_ip:
            reason = "it needs EFA, and EC2 gives no public IP to a node with several interfaces"
            hint = "Put the nodes in private subnets."
        elif needs.accelerator == "neuron" and not is_eks:
            reason, hint = "it needs an AMI with the Neuron driver", "Use EKS, which has one."
        elif found := explain_unsuitable_group(needs, base.kind):
            reason, hint = found
        else:
            return
        # No platform helps if the Region lacks the hardware.
        raise self._explain_missing_hardware(group) or UnsuitablePlatformError(
            group.peak[0].shape, reason, hint
        )

    def can_provide(self, needs: NodeNeeds, kind: PoolKind) -> bool:
        """Return whether a node group of this kind can have the hardware and its labels."""
        if explain_unsuitable_group(needs, kind):
            return False
        return not needs.instance_requirements or bool(self._rank_types(_get_required(needs)))

    def choose_type(self, pool: NodePool, name: str) -> NodePool:
        """Return ``pool`` with one instance type and the pod limit that EKS recommends for it.

        Left alone, the AMI and Karpenter ignore prefix delegation and Karpenter applies no cap.
        """
        pool, kind = _with_type(pool, name), self._catalog.require_instance_type(name)
        if pool.kind == PoolKind.AUTO_MODE or pool.os == OperatingSystem.WINDOWS:
            return pool
        if self._prefixes or max_pods_of_type(pool, kind, self._design) > kind.pod_cap:
            return pool.model_copy(update={"max_pods": kind.pod_cap})
        return pool

    def list_candidates(
        self, group: PodGroup, pool: NodePool, least: int, *, compact: bool = True
    ) -> list[SizedGroup]:
        """Return the instance types that hold every pod, at their lower bound, cheapest first.

        Args:
            compact: Whether to leave out the smallest types if the pods need too many of them.

        Raises:
            UnschedulableWorkloadError: There is none.
        """
        tried: list[NodeTemplate] = []
        too_many = False
        for variant, names in self._iter_choices(group, pool):
            candidates = []
            for name in names:
                typed = self._equip_pool(group, variant, name)
                tried.append(self._build_template_with_disk(group, typed))
                if candidate := self._bound_size(group, typed, tried[-1], least):
                    candidates.append(candidate)
            if supported := [each for each in candidates if each.count <= MAX_CLUSTER_NODES]:
                if group.one_pod_per_node:
                    supported = [s for s in supported if _holds_one_pod(group, s)] or supported
                fewer = [each for each in supported if compact and _is_compact(each)]
                return sorted(fewer or supported)
            too_many |= bool(candidates)
        if too_many:
            raise UnschedulableWorkloadError(
                max(group.peak, key=lambda pods: pods.replicas).shape,
                f"it needs more than the {MAX_CLUSTER_NODES:,} nodes that Kubernetes supports",
                "Split the workload across several clusters.",
            )
        raise self._explain_no_candidate(group, tried)

    def size_on_type(
        self, group: PodGroup, pool: NodePool, name: str, least: int = 1
    ) -> SizedGroup | None:
        """Return one type at its lower bound; None if the Region lacks it or a pod does not fit."""
        for variant, names in self._iter_choices(group, pool):
            if name in names:
                typed = self._equip_pool(group, variant, name)
                template = self._build_template_with_disk(group, typed)
                if sized := self._bound_size(group, typed, template, least):
                    return sized if sized.count <= MAX_CLUSTER_NODES else None
        return None

    def _equip_pool(self, group: PodGroup, pool: NodePool, name: str) -> NodePool:
        """Return ``pool`` with one type, its architecture and the GPU labels that pods select."""
        typed = self.choose_type(pool, name)
        if not group.needs.selects_hardware:
            return typed
        kind = self._catalog.require_instance_type(name)
        labels = declare_gpu_labels(group.needs.instance_requirements, kind)
        fields: dict[str, Any] = {"labels": pool.labels | labels}
        if kind.architecture != pool.architecture:
            fields |= {"architecture": kind.architecture, "custom_image": None}
        return typed.model_copy(update=fields)

    def _build_template_with_disk(self, group: PodGroup, pool: NodePool) -> NodeTemplate:
        """The root volume is sized after the nodes are counted, so it must not limit them."""
        return self.build_template(enlarge_root(pool, _MAX_ROOT_GIB) if _uses_disk(group) else pool)

    def _bound_size(
        self, group: PodGroup, pool: NodePool, template: NodeTemplate, least: int
    ) -> SizedGroup | None:
        count = self.count_nodes(group, template)
        price = self._catalog.book(self._region).on_demand(pool.instance_types[0])
        if count is None or price is None or not _holds_every_pod(group.merged, template):
            return None
        count = max(count, least)
        if _uses_disk(group) and pool.instance_store is not InstanceStore.RAID0:
            pool = enlarge_root(pool, self.size_root(group, count))
            template = self.build_template(pool)
        return SizedGroup((price.usd + self._node_overhead_usd) * count, count, pool, template)

    def _explain_no_candidate(
        self, group: PodGroup, tried: Sequence[NodeTemplate]
    ) -> UnschedulableWorkloadError:
        def count_types(pods: PodSet) -> int:
            return sum(count_pods_per_node(pods, template) > 0 for template in tried)

        pods = min(group.peak, key=count_types)
        if error := self._explain_missing_hardware(group):
            return error
        if not tried and (ranked := self._rank_types(group.needs)) and group.needs.selects_hardware:
            reason = f"too few AZs of {self._region} offer its types, such as {ranked[0][0].name}"
            hint = "Select one AZ that offers the type, or use Karpenter."
            return UnsuitablePlatformError(pods.shape, reason, hint)
        return explain_missing_node(pods, tried, self._region)

    def _explain_missing_hardware(self, group: PodGroup) -> UnschedulableWorkloadError | None:
        errors = (
            explain_missing_hardware(pods.shape, group.needs, self._region, self._catalog)
            for pods in group.peak
        )
        return next(filter(None, errors), None) if group.needs.selects_hardware else None

    def _rank_types(self, needs: NodeNeeds) -> tuple[tuple[InstanceType, ...], ...]:
        return rank_matching_types(needs, self._region, self._count_zones(needs), self._catalog)

    def _count_zones(self, needs: NodeNeeds) -> int:
        return 1 if len(needs.zones) == 1 else len(self._design.placement.zones)

    def _iter_choices(
        self, group: PodGroup, pool: NodePool
    ) -> Iterator[tuple[NodePool, list[str]]]:
        """Yield lists of types, best first, each with the settings that its types need."""
        needs, book = group.needs, self._catalog.book(self._region)
        if not needs.selects_hardware:
            yield from ((pool, names) for names in self._iter_type_lists(group, pool))
            return
        # An Auto Scaling group fails in an AZ that lacks its type, and a NodePool avoids that AZ.
        zone_count = 1 if pool.kind in NODE_POOL_KINDS else self._count_zones(needs)
        for each in dict.fromkeys((needs, _get_required(needs))):
            variant = pool.model_copy(update={"instance_store": each.instance_store})
            for kinds in self._rank_types(each):
                names = [kind.name for kind in kinds if is_offered(kind.name, book, zone_count)]
                yield variant, [name for name in names if self.has_enough_memory(name, pool)]
                yield variant, names

    def _iter_type_lists(self, group: PodGroup, pool: NodePool) -> Iterator[list[str]]:
        """Yield the usual instance types, then those for pods that fit on none of them."""
        usual = self._build_filter(group, pool)
        sizes = list_instance_types_by_size(self._catalog, self._region, usual)
        book = self._catalog.book(self._region)
        # Accelerators of different generations are different hardware.
        preferred = (
            names[0] if usual.accelerator else prefer_newest(names, self._catalog, book)[0]
            for names in sizes
        )
        yield [name for name in preferred if self.has_enough_memory(name, pool)]
        every = usual._replace(oldest_generation=0, burstable=True, specialized=True)
        yield _flatten(list_instance_types_by_size(self._catalog, self._region, every))
        if len(group.needs.zones) == 1:
            every = every._replace(zone_count=1)
            yield _flatten(list_instance_types_by_size(self._catalog, self._region, every))

    def _build_filter(self, group: PodGroup, pool: NodePool) -> InstanceFilter:
        development = self._design.goals.environment == Environment.DEVELOPMENT
        is_tiny = self._design.workload.cpu_requests_vcpus <= _MAX_BURSTABLE_VCPUS
        return InstanceFilter(
            architecture=group.needs.architecture,
            # Offerings are by AZ ID, so a type for some AZs must be offered in as many as any.
            zone_count=len(self._design.placement.zones),
            oldest_generation=0 if group.needs.accelerator else OLDEST_GENERATION,
            burstable=development and is_tiny and pool.kind != PoolKind.AUTO_MODE,
            accelerator=group.needs.accelerator,
            efa_interfaces=max((pods.requests.efa_interfaces for pods in group.peak), default=0),
        )

    def has_enough_memory(self, name: str, pool: NodePool) -> bool:
        kind = self._catalog.require_instance_type(name)
        # The count of any other group includes the margin, so its cost has no step at a ratio.
        if follows_pods(pool, self._design) and leaves_little_memory(kind, self._design):
            return False
        crowded = self._prefixes or pool.os == OperatingSystem.WINDOWS
        return kind.memory_gib >= (8 if crowded else 4)

    def size_root(self, group: PodGroup, count: int) -> int:
        """Return a root volume size at which ephemeral storage does not limit the pods per node."""
        if self._survives_zone(group):
            count -= math.ceil(count / len(group.needs.zones or self._design.placement.zones))
        total = sum(pods.requests.ephemeral * pods.replicas for pods in group.peak)
        largest = max(pods.requests.ephemeral for pods in group.peak)
        gib = min(total, total / max(1, count) + largest) / 1024 + _IMAGE_GIB
        return min(_MAX_ROOT_GIB, math.ceil(gib / 0.9 / 10) * 10)  # the kubelet keeps 10% free


def _get_required(needs: NodeNeeds) -> NodeNeeds:
    """Scratch space that no suitable type has the disks for goes on the root volume."""
    selects_disks = any(
        get_instance_attribute(each.key) == "local-nvme" and is_positive(each)
        for each in needs.instance_requirements
    )
    is_optional = needs.instance_store is InstanceStore.RAID0 and not selects_disks
    return needs._replace(instance_store=InstanceStore.UNUSED) if is_optional else needs


def _uses_disk(group: PodGroup) -> bool:
    return any(pods.requests.ephemeral for pods in group.merged.peak)


def _holds_one_pod(group: PodGroup, sized: SizedGroup) -> bool:
    return all(count_fitting(pods.requests, sized.template.free) == 1 for pods in group.peak)


def _holds_every_pod(group: PodGroup, template: NodeTemplate) -> bool:
    """Also check the workloads that have no pods until the peak."""
    return all(
        now.replicas or count_pods_per_node(peak, template)
        for now, peak in zip(group.now, group.peak, strict=True)
    )


def _is_compact(sized: SizedGroup) -> bool:
    return sized.template.allocatable.cpu > 2_000 or sized.count <= MAX_SMALL_NODES


def _with_type(pool: NodePool, name: str) -> NodePool:
    return pool.model_copy(update={"instance_types": (name,)})


def enlarge_root(pool: NodePool, gib: int) -> NodePool:
    """Return ``pool`` with a root volume of at least ``gib``. Auto Mode's size is fixed."""
    if pool.kind == PoolKind.AUTO_MODE or pool.root.size_gib >= gib:
        return pool
    root = pool.root.model_copy(update={"size_gib": gib})
    # The expected usage was that of ordinary pods.
    return pool.model_copy(update={"root": root, "expected_root_gib": None})


def _flatten(sizes: Sequence[Sequence[str]]) -> list[str]:
    return [name for names in sizes for name in names]
