"""Gives a derived design the taint of its system nodes, and the sizes of what runs on them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from advisor.addons.capacity import list_static_pools
from advisor.model import paths
from advisor.model.derived_fields import HELD_TAINTS
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import Taint
from advisor.model.values.labels import SYSTEM_TAINT
from advisor.model.vocabulary import Environment
from advisor.plan.nodes.node_groups import is_reserved_for_addons
from advisor.recommend.answers.given import Given
from advisor.sizing.counts import with_node_groups
from advisor.sizing.group_roles import SYSTEM_GROUP_FROM_VCPUS

_TAINT: Final = Taint(key=SYSTEM_TAINT, value="true")


def apply_service_sizes(design: Design, sizes: Mapping[str, int], given: Given) -> Design:
    """Return ``design`` with those of ``sizes`` that are neither given nor held.

    System nodes that the user set up do not grow, so what runs on them stays as it is.
    """
    changes = {}
    for path, derived in sizes.items():
        size = paths.get(given.design, path) if given.holds_groups else derived
        if path not in given.values and size != paths.get(design, path):
            changes[path] = size
    return paths.replace(design, changes) if changes else design


def taint_system_group(design: Design, given: Given) -> Design:
    """Keep the workload off the nodes that Karpenter needs to launch any others.

    A small cluster shares them, because it would pay much more for the workers that replace them.
    """
    is_large = design.workload.cpu_requests_vcpus >= SYSTEM_GROUP_FROM_VCPUS
    is_production = design.goals.environment is Environment.PRODUCTION
    is_wanted = is_production and design.control_plane.managed and uses_karpenter(design)
    if not (is_wanted and is_large) or given.holds_groups or HELD_TAINTS in given.held:
        return design
    return _set_system_taints(design, (_TAINT,))


def untaint_beside_node_groups(design: Design, given: Given) -> Design:
    """Add-ons get no tolerations if a node group has no taint, and would avoid the system nodes."""
    if given.holds_groups or all(pool.taints for pool in list_static_pools(design)):
        return design
    return _set_system_taints(design, ())


def _set_system_taints(design: Design, taints: tuple[Taint, ...]) -> Design:
    pools = tuple(
        pool.model_copy(update={"taints": taints})
        if pool.taints in ((), (_TAINT,)) and is_reserved_for_addons(pool, design)
        else pool
        for pool in design.nodes.pools
    )
    return design if pools == design.nodes.pools else with_node_groups(design, pools)
