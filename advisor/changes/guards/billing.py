"""Guards against paying for reservations and commitments that a change leaves unused or adds."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.changes.losses import Loss, LossKind
from advisor.changes.transition import GroupChange, Transition
from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import NodePool, list_purchase_shares
from advisor.model.vocabulary import Purchase

_FAMILY_COMMITMENTS: Final = frozenset(
    {Purchase.SAVINGS_PLAN_1Y, Purchase.SAVINGS_PLAN_3Y, Purchase.COMMITTED_1Y,
     Purchase.COMMITTED_3Y}
)  # fmt: skip
"""These cover one instance family. A Compute Savings Plan follows the nodes to another."""


def has_capacity_reservation(pool: NodePool, design: Design) -> bool:
    """Return whether the nodes of ``pool`` launch into a Capacity Reservation or Block."""
    declared = design.origin.declared.node_groups
    # A group that was merged from several has another name, but their instance types.
    sources = [group for group in declared if group.name == pool.name] or [
        group for group in declared if group.instance_types == pool.instance_types
    ]
    return any(group.capacity_reservation for group in sources)


def has_reservations(design: Design) -> bool:
    """Return whether a running cluster pays for instances of particular types in any case."""
    return is_imported(design) and any(
        has_capacity_reservation(pool, design) or _has_family_commitment(pool)
        for pool in design.nodes.pools
    )


def find_unused_reservations(transition: Transition) -> Iterator[Loss]:
    """A reservation is for one instance type or family, and is billed whether or not it is used."""
    for group in transition.groups:
        old = group.old
        if _uses_fewer_reserved_nodes(group) and has_capacity_reservation(old, transition.before):
            yield Loss(
                LossKind.RESERVATION,
                "unused reservation",
                f"the Capacity Reservation of {old.name} for {old.instance_types[0]} is still "
                "billed",
                "The Capacity Reservation is cancelled, or other instances use it.",
                (old.name,),
            )
        elif group.old_type and _leaves_family(group) and _has_family_commitment(old):
            family = group.old_type.family
            yield Loss(
                LossKind.RESERVATION,
                "unused commitment",
                f"the commitment of {old.name} for {family} instances is still billed",
                f"The commitment for {family} has expired, or other instances use it.",
                (old.name,),
            )


def _uses_fewer_reserved_nodes(group: GroupChange) -> bool:
    old, new = group.old, group.new
    return (
        new is None
        or new.instance_types[0] != old.instance_types[0]
        or new.kind != old.kind
        or new.desired < old.desired
        or new.spot_percent > old.spot_percent
    )


def _leaves_family(group: GroupChange) -> bool:
    if group.new is None or group.old_type is None or group.new_type is None:
        return True
    is_other_family = group.new_type.family != group.old_type.family
    return is_other_family or group.new.spot_percent > group.old.spot_percent


def _has_family_commitment(pool: NodePool) -> bool:
    return any(way in _FAMILY_COMMITMENTS for way, _ in list_purchase_shares(pool.purchase))


def find_new_commitments(transition: Transition) -> Iterator[Loss]:
    """A Savings Plan or Reserved Instance cannot be cancelled."""
    pairs = [(group.old.purchase, group.new.purchase) for group in transition.groups if group.new]
    if not transition.after.control_plane.managed:
        pairs.append(
            (transition.before.control_plane.purchase, transition.after.control_plane.purchase)
        )
    added = {
        way
        for old, new in pairs
        for way, percent in list_purchase_shares(new)
        if way != Purchase.ON_DEMAND and percent > dict(list_purchase_shares(old)).get(way, 0)
    }
    if added:
        years = 3 if any(way.endswith("3y") for way in added) else 1
        yield Loss(
            LossKind.COMMITMENT,
            f"{years}-year term",
            f"billed for {12 * years} months, whether or not the nodes run",
            f"These nodes are needed for {12 * years} months, and have no Savings Plan or RI yet.",
        )
