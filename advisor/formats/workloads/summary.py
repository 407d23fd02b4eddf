"""What reading a workload gives. A workload without manifests needs no reader, only this."""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from advisor.errors import DocumentError
from advisor.formats.objects.fields import GIB
from advisor.formats.objects.inventory import Inventory
from advisor.formats.workloads.pod_requests import PodRequests
from advisor.model.gaps import Gap
from advisor.model.sections.shapes import JOB_KINDS, PodShape


@dataclass(frozen=True, slots=True)
class Application:
    """The pods of one controller."""

    kind: str
    name: str
    namespace: str
    shape: PodShape
    requests: PodRequests
    zone_spread: bool
    """Whether a topology spread constraint or anti-affinity spreads the pods across AZs."""

    @property
    def replicas(self) -> int:
        """The number of pods."""
        return self.shape.replicas

    @property
    def silent(self) -> bool:
        """Whether any container lacks a CPU or memory request."""
        return bool(self.requests.without_cpu or self.requests.without_memory)

    @property
    def one_a_node(self) -> bool:
        """Whether anti-affinity allows only one pod per node."""
        return self.shape.one_per_node

    @property
    def bound(self) -> bool:
        """Whether a node selector or required node affinity restricts the nodes."""
        return bool(self.shape.node_selector or self.shape.node_affinity)

    @property
    def volume(self) -> bool:
        """Whether the pods use persistent volumes that are tied to one AZ."""
        return bool(self.shape.volumes)

    @property
    def most(self) -> int | None:
        """The HPA's ``maxReplicas``."""
        return self.shape.peak_replicas

    @property
    def min_available(self) -> int | None:
        """The ``minAvailable`` of the first PDB, in pods."""
        return self._count_budget_pods("min_available")

    @property
    def max_unavailable(self) -> int | None:
        """The ``maxUnavailable`` of the first PDB, in pods."""
        return self._count_budget_pods("max_unavailable")

    def _count_budget_pods(self, field: str) -> int | None:
        for budget in self.shape.budgets[:1]:
            value: int | None = getattr(budget, field)
            return -(-value * self.replicas // 100) if value and budget.percent else value
        return None


@dataclass(frozen=True, slots=True)
class WorkloadTotals:
    """Total pods, requests and volumes. DaemonSet pods are excluded because they run per node."""

    pods: int = 0
    vcpus: Decimal = Decimal(0)
    memory_gib: Decimal = Decimal(0)
    daemonsets: int = 0
    volumes: int = 0
    volumes_gib: Decimal = Decimal(0)
    without_cpu: int = 0
    """The number of pods in which a container has no CPU request."""
    without_memory: int = 0
    read: bool = False
    """Whether the totals come from files, in which case ``daemonsets`` is complete."""
    workloads: tuple[Application, ...] = ()
    """All workloads in the order of the input, including Jobs and DaemonSets."""
    unread: tuple[str, ...] = ()
    """The custom resources that probably create pods and are not counted."""
    gaps: tuple[Gap, ...] = ()
    """The parts of the input that could not be read."""
    doubts: tuple[Gap, ...] = ()
    """Why other pods may run than these: a kustomization, or definitions that conflict."""
    has_node_pools: bool = False
    traffic: Mapping[str, Any] = dataclasses.field(default_factory=dict, hash=False)
    """The design fields about clients that the objects state, by path."""
    inventory: Inventory = dataclasses.field(default_factory=Inventory, compare=False, repr=False)
    """The objects that the checks read."""

    @property
    def applications(self) -> tuple[Application, ...]:
        """The long-running workloads other than DaemonSets, most replicas first."""
        kept = [a for a in self.workloads if a.kind not in (*JOB_KINDS, "DaemonSet")]
        return tuple(sorted(kept, key=lambda a: (-a.replicas, a.namespace, a.name)))

    @property
    def problems(self) -> tuple[str, ...]:
        """Why parts of the input could not be read, or may not be what runs."""
        return tuple(f"{each.subject}: {each.reason}." for each in (*self.doubts, *self.gaps))

    @property
    def partial(self) -> bool:
        """Whether the input has pods that are missing from the totals."""
        return bool(self.doubts or self.gaps or self.unread)

    def require_known_pods(self) -> None:
        """Raise ``DocumentError`` if other pods may run. Whatever sizes or stores them calls it."""
        reject_gaps(self.doubts)

    @property
    def peak_factor(self) -> float | None:
        """The ratio of requests at the HPA maximums to current requests; None without HPAs."""
        growing = [(a.requests, a.most - a.replicas) for a in self.workloads if a.most is not None]
        if not growing:
            return None
        cpu = sum(requests.cpu * more for requests, more in growing) / Decimal(1000)
        memory = sum(requests.memory * more for requests, more in growing) / Decimal(GIB)
        pairs = ((cpu, self.vcpus), (memory, self.memory_gib))
        return round(1 + float(max((more / now for more, now in pairs if now), default=0)), 2)


def reject_gaps(gaps: Sequence[Gap]) -> None:
    """Raise ``DocumentError`` for the first of the gaps that leave the workload unknown."""
    if gaps:
        first = gaps[0]
        raise DocumentError(f"Cannot read {first.subject}: {first.reason}.", hint=first.remedy)
