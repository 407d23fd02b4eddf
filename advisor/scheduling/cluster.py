"""The inputs of scheduling: sets of identical pods, and nodes that are built from templates."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from advisor.model.sections.infrastructure import Taint
from advisor.model.sections.shapes import PodShape

ZONE_LABELS: Final = frozenset(
    {
        "topology.kubernetes.io/zone",
        "failure-domain.beta.kubernetes.io/zone",
        "topology.ebs.csi.aws.com/zone",
    }
)


class Resources(NamedTuple):
    """What a node offers or a pod requests. CPU is in millicores, memory and storage in MiB."""

    cpu: int = 0
    memory: int = 0
    pods: int = 0
    ephemeral: int = 0
    gpus: int = 0
    volumes: int = 0
    efa_interfaces: int = 0
    neuron_devices: int = 0
    neuron_cores: int = 0
    local_disks: int = 0
    others: int = 0
    """The number of pods that request resources of any other kind."""

    @property
    def accelerated(self) -> bool:
        """Whether any GPU or Neuron device is included."""
        return bool(self.gpus or self.neuron_devices or self.neuron_cores)

    def times(self, count: int) -> Resources:
        """Multiply each amount."""
        return Resources(*[amount * count for amount in self])

    def minus(self, other: Resources) -> Resources:
        """Subtract each amount, with a floor of zero."""
        return Resources(*[a - b if a > b else 0 for a, b in zip(self, other, strict=True)])


OTHER_RESOURCES: Final = "other resources"
RESOURCE_NAMES: Final = (
    "CPU",
    "memory",
    "pods",
    "ephemeral storage",
    "GPUs",
    "volumes",
    "EFA interfaces",
    "Neuron devices",
    "NeuronCores",
    "local volumes",
    OTHER_RESOURCES,
)
"""The fields of ``Resources`` as they are named in messages."""


class PodSet(NamedTuple):
    """A number of pods of one shape."""

    shape: PodShape
    replicas: int
    requests: Resources

    @classmethod
    def of(cls, shape: PodShape, replicas: int | None = None) -> PodSet:
        """Return ``replicas`` pods of ``shape``, by default as many as it has now."""
        requests = Resources(
            cpu=shape.cpu_millicores,
            memory=shape.memory_mib,
            pods=1,
            ephemeral=shape.ephemeral_mib,
            gpus=shape.gpus,
            volumes=shape.ebs_volumes,
            local_disks=shape.local_volumes,
            efa_interfaces=shape.efa_interfaces,
            neuron_devices=shape.neuron_devices,
            neuron_cores=shape.neuron_cores,
            others=int(bool(shape.other_resources)),
        )
        return cls(shape, shape.replicas if replicas is None else replicas, requests)


@dataclass(frozen=True, slots=True)
class NodeTemplate:
    """What all nodes of a node group have in common."""

    group: str
    instance_type: str
    allocatable: Resources
    free: Resources
    """The allocatable resources that remain after the DaemonSet pods."""
    zones: tuple[str, ...]
    labels: Mapping[str, tuple[str, ...]] = field(default_factory=dict, hash=False)
    """The possible values of each label. No values means that the value is unknown."""
    taints: tuple[Taint, ...] = ()
    host_ports: frozenset[str] = frozenset()
    """The host ports that DaemonSet pods bind."""
    gpu_memory_mib: int = 0
    """The memory of each GPU."""
    local_disk_gib: int = 0
    """The capacity of each local PersistentVolume."""
    hosts_local_volumes: bool = False


class Node(NamedTuple):
    """One node."""

    template: NodeTemplate
    zone: str
