"""Taints the system node group of a derived design, and sizes the services that run on it.

The system node group runs add-ons such as Karpenter and CoreDNS.
"""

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
    """Set the sizes of cluster services, which ``sizes`` lists by field, unless they are held.

    If the node groups are held, the system nodes cannot grow, so the services keep their earlier
    sizes.
    """
    changes = {}
    for path, derived_size in sizes.items():
        size = paths.get(given.design, path) if given.holds_groups else derived_size
        if path not in given.values and size != paths.get(design, path):
            changes[path] = size
    return paths.replace(design, changes) if changes else design


def taint_system_group(design: Design, given: Given) -> Design:
    """Taint the system nodes of a large production EKS cluster that uses Karpenter.

    This keeps the workload off the nodes that Karpenter itself runs on. A small cluster shares
    them, because separate workers would raise its cost too much.
    """
    is_large = design.workload.cpu_requests_vcpus >= SYSTEM_GROUP_FROM_VCPUS
    is_production = design.goals.environment is Environment.PRODUCTION
    is_wanted = is_production and design.control_plane.managed and uses_karpenter(design)
    if not (is_wanted and is_large) or given.holds_groups or HELD_TAINTS in given.held:
        return design
    return _set_system_taints(design, (_TAINT,))


def untaint_beside_node_groups(design: Design, given: Given) -> Design:
    """Remove the system taint if the design also has a node group without taints.

    Add-ons get no tolerations in such a design, so they could not run on tainted system nodes.
    """
    if given.holds_groups or all(pool.taints for pool in list_static_pools(design)):
        return design
    return _set_system_taints(design, ())


def _set_system_taints(design: Design, taints: tuple[Taint, ...]) -> Design:
    """Set the taints of the system node groups, except for groups with custom taints."""
    pools = list(design.nodes.pools)
    for index, pool in enumerate(design.nodes.pools):
        has_custom_taints = pool.taints and pool.taints != (_TAINT,)
        if not has_custom_taints and is_reserved_for_addons(pool, design):
            pools[index] = pool.model_copy(update={"taints": taints})
    if tuple(pools) == design.nodes.pools:
        return design
    return with_node_groups(design, tuple(pools))
