"""Small clusters for the scheduling tests."""

from __future__ import annotations

from typing import Any

from advisor.model.sections.shapes import PodShape
from advisor.scheduling import Node, NodeTemplate, Placement, PodSet, Resources

ZONES = ("a", "b", "c")


def pods(name: str, replicas: int, cpu: int = 100, memory: int = 128, **fields: Any) -> PodSet:
    shape = {"name": name, "replicas": replicas, "cpu_millicores": cpu, "memory_mib": memory}
    return PodSet.of(PodShape.model_validate(shape | fields))


def template(group: str = "workers", cpu: int = 3920, gpus: int = 0, **fields: Any) -> NodeTemplate:
    room = Resources(cpu=cpu, memory=14_000, pods=58, ephemeral=50_000, gpus=gpus, volumes=24)
    return NodeTemplate(group, "m6i.xlarge", room, room, **{"zones": ZONES, **fields})


def nodes(count: int, of: NodeTemplate | None = None) -> list[Node]:
    of = of or template()
    return [Node(of, of.zones[index % len(of.zones)]) for index in range(count)]


def pending(placement: Placement) -> dict[str, tuple[int, str]]:
    return {each.name: (each.pending, str(each.cause)) for each in placement.pending}
