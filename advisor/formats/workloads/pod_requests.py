"""Calculates the resource requests of a pod (k8s.io/component-helpers, ``PodRequests``)."""

from __future__ import annotations

import math
from collections import Counter
from typing import Final, NamedTuple

from advisor.formats.objects.fields import (
    MIB,
    InvalidFieldError,
    Object,
    as_mapping,
    as_text,
    get_mappings,
    parse_quantity,
)
from advisor.model.sections.shapes import MAX_REQUEST

_MODELED: Final = ("cpu", "memory", "ephemeral-storage", "nvidia.com/gpu")
_EFA: Final = "vpc.amazonaws.com/efa"
_NEURON_DEVICES: Final = ("aws.amazon.com/neuron", "aws.amazon.com/neurondevice")
_NEURON_CORES: Final = "aws.amazon.com/neuroncore"
_ALWAYS_AVAILABLE: Final = ("vpc.amazonaws.com/",)
"""Resources that the VPC resource controller adds to pods and nodes alike."""


class PodRequests(NamedTuple):
    """The requests of one pod. CPU is in millicores, memory and storage in bytes."""

    cpu: int = 0
    memory: int = 0
    ephemeral: int = 0
    gpus: int = 0
    without_cpu: int = 0
    """The number of containers that request no CPU."""
    without_memory: int = 0
    others: tuple[str, ...] = ()
    """The names of other requested resources."""
    efa_interfaces: int = 0
    neuron_devices: int = 0
    neuron_cores: int = 0

    def at_least(self, other: PodRequests) -> PodRequests:
        """Return the larger of each request."""
        return self if self == other else PodRequests._make(map(max, self, other))


def calculate_pod_requests(spec: Object) -> PodRequests:
    """Return the requests of a pod spec.

    An init container runs beside the sidecars that are declared before it. Pod-level requests
    replace those of the containers, and the overhead of the runtime is added.
    """
    running: Counter[str] = Counter()
    starting: Counter[str] = Counter()
    for container in get_mappings(spec, "initContainers"):
        together = running + Counter(_read_container(container))
        starting |= together
        if container.get("restartPolicy") == "Always":
            running = together
    missing: Counter[str] = Counter()
    for container in get_mappings(spec, "containers"):
        own = _read_container(container)
        running.update(own)
        missing.update(name for name in ("cpu", "memory") if name not in own)
    total = running | starting
    resources = as_mapping(spec.get("resources"))
    # A pod-level limit is the default request only if no container requests that resource.
    limits = {k: v for k, v in read_amounts(resources.get("limits")).items() if k not in total}
    for name, amount in (limits | read_amounts(resources.get("requests"))).items():
        total[name], missing[name] = amount, 0
    total.update(read_amounts(spec.get("overhead")))
    cpu, memory, ephemeral, gpus = (total.pop(name, 0) for name in _MODELED)
    efa, cores = total.pop(_EFA, 0), total.pop(_NEURON_CORES, 0)
    devices = sum(total.pop(name, 0) for name in _NEURON_DEVICES)
    if max(cpu, memory // MIB, ephemeral // MIB, gpus, efa, devices, cores) >= MAX_REQUEST // 2:
        raise InvalidFieldError("the resource requests are too large", hint="Check their units.")
    others = (as_text(name) for name in +total if not name.startswith(_ALWAYS_AVAILABLE))
    return PodRequests(
        cpu,
        memory,
        ephemeral,
        gpus,
        missing["cpu"],
        missing["memory"],
        tuple(sorted(others)),
        efa,
        devices,
        cores,
    )


def read_amounts(value: object) -> dict[str, int]:
    """Return a mapping of quantities as whole numbers, with CPU in millicores."""
    return {
        name: math.ceil(parse_quantity(amount) * (1000 if name == "cpu" else 1))
        for name, amount in as_mapping(value).items()
        if amount is not None
    }


def _read_container(container: Object) -> dict[str, int]:
    """Return a container's requests. A missing request defaults to the limit."""
    resources = as_mapping(container.get("resources"))
    return read_amounts(resources.get("limits")) | read_amounts(resources.get("requests"))
