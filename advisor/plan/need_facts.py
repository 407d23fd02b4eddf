"""Tells the rules which of its stated needs a design misses."""

from __future__ import annotations

from typing import Any, Final

from advisor.catalog import Catalog
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.vocabulary import NetworkAccess

UNSTATED_NEEDS: Final = {
    "goals.network_access": NetworkAccess.PUBLIC,
    "goals.largest_pod_vcpus": None,
    "goals.largest_pod_gib": None,
    "goals.gpus": None,
    "goals.gpu_memory_gib": None,
    "goals.gpus_per_pod": None,
    "goals.local_disk_gib": None,
    "goals.needs_control_plane_access": False,
    "goals.allow_spot": True,
    "workload.longest_run_hours": None,
}
"""The value of each tested need that requires nothing. A test holds it to their declarations."""


def build_need_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the missed needs for the rules, or nothing if an unknown result may hide one."""
    if all(paths.get(design, path) == value for path, value in UNSTATED_NEEDS.items()):
        return {"missed_needs": []}
    # The declarations load every question, which a check of someone's files rarely needs.
    from advisor.plan.needs import list_needs

    needs = list_needs(design, catalog)
    missed = [{"title": need.title, "cause": need.cause} for need in needs if need.met is False]
    return {"missed_needs": missed} if missed or all(need.met for need in needs) else {}
