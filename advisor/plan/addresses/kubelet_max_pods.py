"""The maxPods of nodes that none of our exports configures.

Exports lower maxPods for the ENIs that give no addresses to pods. Other files have to do that
themselves, because nodeadm, Bottlerocket and Karpenter count every ENI by default.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.catalog import InstanceType
from advisor.catalog.limits import eni_max_pods
from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import Cni, IpFamily, OperatingSystem, PoolKind
from advisor.plan.addresses.reserved_enis import has_trunk_eni

_HIDING_VALUES: Final = ("settings", "controller", "controller.env", "controller.envFrom")
"""Values of Karpenter's chart whose contents were not kept, and can set RESERVED_ENIS."""


def may_overcount_enis(pool: NodePool, kinds: Sequence[InstanceType], design: Design) -> bool:
    """Return whether an imported group's default maxPods can count an ENI that pods cannot use."""
    network = design.network
    # EKS calculates the maxPods of a managed node group, unless it has a custom AMI.
    uses_default = pool.kind in (PoolKind.KARPENTER, PoolKind.SELF_MANAGED) or (
        pool.kind == PoolKind.MANAGED_NODE_GROUP and pool.custom_image is not None
    )
    if pool.max_pods is not None or not uses_default or pool.os == OperatingSystem.WINDOWS:
        return False
    if not is_imported(design) or not design.control_plane.managed:
        return False
    if network.cni != Cni.AMAZON_VPC or network.prefix_delegation:
        return False
    # The T family gets no trunk ENI.
    has_trunk = has_trunk_eni(design) and not any(kind.burstable for kind in kinds)
    return network.ip_family == IpFamily.IPV4 and (network.custom_networking or has_trunk)


def compute_default_max_pods(
    pool: NodePool, kinds: Sequence[InstanceType], design: Design
) -> int | None:
    """Return the maxPods that the smallest type gets by default; None if that was not read."""
    if (reserved := _count_ignored_enis(pool, design)) is None:
        return None
    return min(
        eni_max_pods(kind, prefix_delegation=False, custom_networking=False, reserved=reserved)
        for kind in kinds
    )


def _count_ignored_enis(pool: NodePool, design: Design) -> int | None:
    """Return how many ENIs the default maxPods leaves out; None if that was not read."""
    if pool.kind != PoolKind.KARPENTER:
        return 0
    addons = design.origin.declared.addons
    karpenter = next((addon for addon in addons if addon.name == "karpenter"), None)
    if karpenter is None or karpenter.values is None:
        return None
    if karpenter.reserved_enis is not None:
        return karpenter.reserved_enis
    may_set = any(key.endswith("reservedENIs") or key in _HIDING_VALUES for key in karpenter.values)
    return None if may_set else 0


def has_unread_user_data(pool: NodePool, design: Design) -> bool:
    """Return whether user data that was not read can set the group's maxPods."""
    # The groups of several AZs are merged under the start of their names.
    start, unread = f"node_groups[{pool.name}", design.origin.declared.unread
    names = {f"node_groups[{other.name}].user_data" for other in design.nodes.pools}
    own = f"{start}].user_data"
    return any(
        path == own
        or (path.startswith(start) and path.endswith(".user_data") and path not in names)
        for path in unread
    )
