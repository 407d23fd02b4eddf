"""The sentences and table cells of the Nodes screen."""

from __future__ import annotations

from decimal import Decimal
from typing import TYPE_CHECKING, Final

from advisor import decisions
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NODE_POOL_KINDS, OperatingSystem, PoolKind, Purchase
from advisor.plan.capacity.required_sizes import is_workload_assumed, must_keep_spare_nodes
from advisor.plan.nodes.node_groups import place_desired_nodes
from advisor.scheduling.cluster import RESOURCE_NAMES, Resources
from advisor.sizing.node_split import NodeSplit, PodBasis
from advisor.text import format_count, format_whole_dollars

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation

_LIMITS_IN_FULL: Final = {
    "addresses": "its ENI IP addresses",
    "placement": "anti-affinity or host ports",
}
_RESOURCES: Final = dict(zip(Resources._fields, RESOURCE_NAMES, strict=True))
_KINDS: Final = {
    PoolKind.KARPENTER: "Karpenter",
    PoolKind.AUTO_MODE: "Auto Mode",
    PoolKind.MANAGED_NODE_GROUP: "Managed",
    PoolKind.SELF_MANAGED: "Self-managed",
    PoolKind.KOPS: "kops",
}


def list_group_cells(group: NodePool, evaluation: Evaluation, *, is_wide: bool) -> list[str]:
    """Return a group's nodes, limits, kind, purchase option and monthly cost."""
    design = evaluation.design

    def show(field: str, text: object) -> str:
        return "?" if is_stand_in(design, f"nodes.pools[{group.name}].{field}") else str(text)

    count, most = show("desired", group.desired), show("max", group.max)
    types = show("instance_types", group.instance_types[0])
    if len(group.instance_types) > 1 and types != "?" and is_wide:
        types += " or similar"
    nodes, limits = f"{count} x {types}", f"{show('min', group.min)} to {most}"
    if group.kind == PoolKind.FARGATE:
        count = "?" if is_workload_assumed(design) else count  # a profile does not list its pods
        nodes, limits, types = f"{count} pod{'' if count == '1' else 's'}", "", ""
    elif group.kind in NODE_POOL_KINDS:
        limits = f"up to {most}"
    elif group.min == group.max and most != "?":
        limits = "fixed"
    kind = decisions.label("nodes.pools[].kind", group.kind.value)
    # As in the picture, the copy in another Region is no cost of the group.
    amounts = [
        line.amount
        for line in evaluation.bill.lines
        if line.group == group.name and not line.separate_service and not line.region
    ]
    is_priced = None not in amounts and "?" not in (count, types)
    return [
        nodes,
        limits,
        kind if is_wide else _KINDS.get(group.kind, kind),
        show("spot_percent", _describe_purchase(group, design)),
        f"{format_whole_dollars(sum(filter(None, amounts), Decimal(0)))}/mo" if is_priced else "?",
    ]


def _describe_purchase(group: NodePool, design: Design) -> str:
    if not group.spot_percent:
        return "On-Demand" if group.purchase == Purchase.ON_DEMAND else "Committed"
    if not group.desired or is_stand_in(design, f"nodes.pools[{group.name}].desired"):
        is_all_spot = group.spot_percent == 100 and not group.on_demand_base
        return "Spot" if is_all_spot else "Partly Spot"
    spot = sum(nodes.spot for nodes in place_desired_nodes(group, design))
    return "Spot" if spot == group.desired else f"{spot} on Spot"


def name_limit(node: NodeSplit) -> str:
    """Return what keeps a further pod off a full node."""
    if node.fill is None:
        return "-"
    if node.fill.scarcest == "pods":
        return "addresses" if node.is_limited_by_addresses else "maxPods"
    return _RESOURCES[node.fill.scarcest] if node.fill.scarcest else "placement"


def describe_node(node: NodeSplit, basis: PodBasis) -> str:
    """Return the heading of the bars."""
    name = node.instance.name
    if basis is PodBasis.UNKNOWN_WORKLOAD:
        return f"One {name}, without pods: the workload size is not set."
    if basis is PodBasis.UNKNOWN_SHARE:
        return f"One {name}, without pods: the workload names none for this group."
    if node.fill is None:
        return f"No pod of this group fits on one {name}."
    if basis is PodBasis.ADDONS:
        return f"One {name} with its share of the add-ons."
    pods = format_count(node.fill.requests.pods, "average pod")
    limit = _LIMITS_IN_FULL.get(name_limit(node), name_limit(node))
    return f"A full {name} holds {pods}, limited by {limit}."


def explain_missing_node(group: NodePool | None, design: Design) -> str:
    """Return why there is no node to draw."""
    if group is None:
        return "The design has no node groups. Press Space to add one."
    if group.kind == PoolKind.FARGATE:
        return (
            "Fargate gives each pod a dedicated VM, and bills its requests rounded up to the next "
            "size. There are no DaemonSets, and no instance type to choose."
        )
    if is_stand_in(design, f"nodes.pools[{group.name}].instance_types"):
        if group.kind in NODE_POOL_KINDS:
            return f'{_KINDS[group.kind]} picks the nodes of "{group.name}" for Pending pods.'
        return f'The files do not show the instance types of "{group.name}". Edit it to set them.'
    return f'The catalog lacks an instance type of "{group.name}", so its capacity is unknown.'


def list_caveats(group: NodePool, node: NodeSplit, basis: PodBasis, design: Design) -> list[str]:
    """Return what the figures of one node leave out for this group."""
    notes = []
    if group.kind in NODE_POOL_KINDS and (group.instance_categories or group.instance_types[1:]):
        notes.append(f"{_KINDS[group.kind]} may launch other types to fit the pending pods.")
    elif group.instance_types[1:]:
        notes.append(f"The bars show the smallest of {len(group.instance_types)} instance types.")
    omitted = {
        "the Spot discount": group.spot_percent > 0,
        "the commitment": group.purchase != Purchase.ON_DEMAND,
        "the Auto Mode fee": group.kind == PoolKind.AUTO_MODE,
        "the Windows license": group.os == OperatingSystem.WINDOWS,
    }
    if names := [name for name, applies in omitted.items() if applies]:
        unit = "pod" if basis is PodBasis.WORKLOAD else "node"
        notes.insert(0, f"The cost per {unit} excludes {' and '.join(names)}.")
    if basis is PodBasis.UNKNOWN_WORKLOAD:
        notes.append("Another type keeps the node count. The DaemonSets are assumed.")
    if basis is PodBasis.WORKLOAD and node.fill:
        cpu, memory, pods, *_ = node.fill.requests
        notes.append(f"The average pod requests {cpu // pods}m CPU and {memory // pods:,} MiB.")
        is_movable = not (group.zones or design.workload.shapes)
        if is_movable and must_keep_spare_nodes(design):
            notes.append("Surviving an AZ outage needs more nodes than the pods fill.")
    return notes


def format_node_count(name: str, design: Design) -> str:
    """Return the desired size of a node group, unless an import only assumed it."""
    if is_stand_in(design, f"nodes.pools[{name}].desired"):
        return "?"
    return f"{sum(pool.desired for pool in design.nodes.pools if pool.name == name):,}"
