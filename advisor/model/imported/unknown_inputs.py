"""The fields of an imported design that its input sets, but to a value that could not be read."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import collect_unknown_fields, is_assumed, knowledge
from advisor.model.imported.unseen_resources import (
    are_workload_logs_unseen,
    is_load_balancer_unseen,
)

WORKLOAD_SIZE_FIELDS: Final = (
    "workload.pods",
    "workload.cpu_requests_vcpus",
    "workload.memory_requests_gib",
)
"""The fields that an import derives from the nodes."""


def list_unknown_fields(design: Design) -> Mapping[str, tuple[str, ...]]:
    """Return the unknown fields that the user has not set since the import, with their causes."""
    return collect_unknown_fields(design.origin)


def is_workload_size_unknown(design: Design) -> bool:
    """Return whether the workload's size is derived from nodes that could not be read."""
    assumed = design.origin.assumed
    if not is_assumed(assumed, "workload.pods"):
        return False
    if not design.nodes.pools:
        return is_assumed(assumed, "nodes.pools")
    unknown = list_unknown_fields(design)
    return any(
        is_assumed(unknown, f"nodes.pools[].{field}") for field in ("desired", "instance_types")
    )


def qualify_name(design: Design, unknown: str) -> str:
    """Return the name of the cluster, or ``unknown`` if the design only has a stand-in."""
    return unknown if knowledge(design, "name").is_stand_in else design.name


def qualify_answer(design: Design, path: str, answer: str) -> str:
    """Return the answer to a question as it is shown. A stand-in is marked or withheld."""
    known = knowledge(design, path)
    if not known.is_stand_in:
        return answer
    if path.startswith("goals."):
        return "not set"
    is_unseen = (path.startswith("load_balancing.") and is_load_balancer_unseen(design)) or (
        path == "observability.logging" and are_workload_logs_unseen(design)
    )
    # An import only guesses the size of the workload from its nodes.
    return "unknown" if is_unseen or path in WORKLOAD_SIZE_FIELDS else known.qualify(answer)
