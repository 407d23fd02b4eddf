"""Custom NodePools for EKS Auto Mode, for nodes that the built-in NodePools do not launch.

The built-in NodePools stay enabled: they provide the default NodeClass, and they run the add-ons
until the custom NodePools are applied. A weight makes pods prefer the custom ones.

With pod subnets, they are disabled, because their pods would fill the node subnets. A custom
NodePool then takes the pods that ``general-purpose`` would.

With tags, every node group gets a custom NodePool, because the default NodeClass takes none. The
built-in ones stay enabled, so that a running cluster can get tags without losing all its nodes.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.durations import parse_duration_seconds
from advisor.formats.aws.writing.features import BUILT_IN_POOLS
from advisor.formats.aws.writing.nodes.karpenter import (
    build_karpenter_node_pools,
    build_subnet_selector_terms,
)
from advisor.formats.aws.writing.nodes.node_class import (
    NODE_CLASS_NAME,
    TAGGED_NODE_CLASS_NAME,
    build_node_class,
    build_tagged_node_class,
)
from advisor.formats.exporting.comments import Documents
from advisor.formats.exporting.draft import ExportDraft, reserve_name
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import Architecture, ConsolidationPolicy, PoolKind
from advisor.plan.capacity.instance_ranges import uses_instance_categories
from advisor.plan.karpenter.node_pool_limits import FALLBACK_VCPUS
from advisor.plan.layout import list_default_zones, pool_zones
from advisor.plan.network.pod_subnets import list_pod_subnets, uses_pod_node_class

_DEFAULT_NODE_CLASS: Final = {"group": "eks.amazonaws.com", "kind": "NodeClass", "name": "default"}
_POD_NODE_CLASS: Final = {**_DEFAULT_NODE_CLASS, "name": NODE_CLASS_NAME}
_WEIGHT: Final = 10


def has_built_in_node_pools(design: Design) -> bool:
    """Return whether the export enables the built-in NodePools, which need a node role."""
    return uses_auto_mode(design) and not uses_pod_node_class(design)


def list_built_in_node_pools(draft: ExportDraft) -> Any:
    """Return the value of the cluster's setting for them."""
    if has_built_in_node_pools(draft.design):
        return list(BUILT_IN_POOLS)
    reason = "The built-in NodePools ignore pod subnets. addons/install.sh applies custom ones."
    return draft.with_comment([], "", reason)


def is_built_in(pool: NodePool, draft: ExportDraft) -> bool:
    """Whether the built-in NodePool of the same name launches the nodes that ``pool`` asks for.

    Built-in NodePools are On-Demand only, and ``general-purpose`` is amd64 only (Amazon EKS User
    Guide, "Enable or Disable Built-in NodePools").
    """
    if pool.name not in BUILT_IN_POOLS or pool.spot_percent or uses_pod_node_class(draft.design):
        return False
    if draft.design.account.tags:
        return False
    if pool.name == "general-purpose" and pool.architecture != Architecture.AMD64:
        return False
    if not _has_built_in_disruption(pool, draft.catalog):
        return False
    design = draft.design
    if uses_instance_categories(pool, design):  # a built-in NodePool has no size range
        return False
    # In a live import, the zones are where the nodes happened to run and not a constraint.
    has_own_zones = set(pool_zones(pool, design)) != set(list_default_zones(pool, design))
    if has_own_zones and not design.origin.running:
        return False
    return all(_is_built_in_type(name, draft.catalog) for name in pool.instance_types)


def build_custom_node_pools(draft: ExportDraft, pools: Iterable[NodePool]) -> Documents:
    """The NodePool manifests for those Auto Mode ``pools`` that are not built in."""
    manifests: list[dict[str, Any]] = []
    node_class = _DEFAULT_NODE_CLASS
    if uses_pod_node_class(draft.design):
        node_class = _POD_NODE_CLASS
    elif draft.design.account.tags:
        node_class = {**_DEFAULT_NODE_CLASS, "name": TAGGED_NODE_CLASS_NAME}
    for pool in pools:
        if not is_built_in(pool, draft):
            manifests += build_karpenter_node_pools(
                draft,
                pool,
                suffix="-custom" if pool.name in BUILT_IN_POOLS else "",
                weight=_choose_weight(pool, draft),
                node_class=node_class,
            )
    return tuple(manifests)


def build_auto_mode_manifests(
    draft: ExportDraft,
    pools: Collection[NodePool],
    select_subnets: Callable[
        [Design, Collection[str]], list[dict[str, Any]]
    ] = build_subnet_selector_terms,
) -> Documents:
    """Build the custom NodePools with any NodeClass, and with pod subnets their fallback."""
    design, node_pools = draft.design, build_custom_node_pools(draft, pools)
    if not uses_pod_node_class(design):
        if not (node_pools and design.account.tags):
            return node_pools
        zones = {zone for pool in pools for zone in pool_zones(pool, design)}
        return (build_tagged_node_class(draft, select_subnets(design, zones)), *node_pools)
    name = reserve_name("fallback", {manifest["metadata"]["name"] for manifest in node_pools})
    return (build_node_class(draft), *node_pools, _build_fallback_node_pool(draft, name))


def _build_fallback_node_pool(draft: ExportDraft, name: str) -> dict[str, Any]:
    categories = draft.catalog.limit("eks.auto_mode_built_in_categories").text.split()
    oldest = draft.catalog.limit("eks.auto_mode_built_in_min_generation").integer
    zones = sorted({subnet.zone for subnet in list_pod_subnets(draft.design)})
    rows = (
        ("kubernetes.io/arch", "In", ["amd64"]),
        ("karpenter.sh/capacity-type", "In", ["on-demand"]),
        ("topology.kubernetes.io/zone", "In", zones),
        ("eks.amazonaws.com/instance-category", "In", categories),
        ("eks.amazonaws.com/instance-generation", "Gt", [str(oldest - 1)]),
    )
    requirements = [{"key": key, "operator": how, "values": values} for key, how, values in rows]
    reason = "Replaces the built-in general-purpose NodePool, for pods that fit no other."
    return {
        "apiVersion": "karpenter.sh/v1",
        "kind": "NodePool",
        "metadata": {"name": name},
        "spec": {
            "template": {"spec": {"nodeClassRef": _POD_NODE_CLASS, "requirements": requirements}},
            "disruption": {
                "consolidationPolicy": "WhenEmptyOrUnderutilized",
                "consolidateAfter": "1m",
            },
            "limits": {"cpu": draft.with_comment(str(FALLBACK_VCPUS), "", reason)},
        },
    }


def list_node_pool_names(draft: ExportDraft, pool: NodePool) -> list[str]:
    """Return the NodePools that launch the nodes of ``pool``, with Karpenter or Auto Mode."""
    manifests = (
        build_custom_node_pools(draft, [pool])
        if pool.kind == PoolKind.AUTO_MODE
        else build_karpenter_node_pools(draft, pool)
    )
    return [manifest["metadata"]["name"] for manifest in manifests] or [pool.name]


def _has_built_in_disruption(pool: NodePool, catalog: Catalog) -> bool:
    if pool.consolidation_policy == ConsolidationPolicy.WHEN_EMPTY:
        return False
    period = pool.termination_grace_period
    default_seconds = catalog.limit("eks.auto_mode_grace_period_hours").integer * 3600
    return period is None or parse_duration_seconds(period) == default_seconds


def _is_built_in_type(name: str, catalog: Catalog) -> bool:
    instance_type = catalog.instance_type(name)
    if instance_type is None:
        return False
    categories = catalog.limit("eks.auto_mode_built_in_categories").text.split()
    oldest = catalog.limit("eks.auto_mode_built_in_min_generation").integer
    return name[0] in categories and name[1].isdigit() and instance_type.generation >= oldest


def _choose_weight(pool: NodePool, draft: ExportDraft) -> Any:
    """No weight for accelerators: their pods request them, and other pods must not prefer them."""
    instance_type = draft.catalog.instance_type(pool.instance_types[0])
    if instance_type is not None and instance_type.accelerator_kind:
        return None
    other = "fallback" if uses_pod_node_class(draft.design) else "built-in general-purpose"
    reason = f"Preferred over the {other} NodePool (amd64, On-Demand)."
    return draft.with_pool_comment(pool, "kind", _WEIGHT, reason)
