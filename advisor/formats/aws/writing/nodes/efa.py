"""Lays out the Elastic Fabric Adapter (EFA) interfaces of a launch template."""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool

_FIRST_CARD_WITHOUT_EFA: Final = frozenset({"p6-b300.48xlarge"})
"""These types have one more network card than EFA interfaces."""


class NetworkInterface(NamedTuple):
    """One entry of a launch template's network interfaces."""

    card_index: int | None
    """None for the default network card."""
    device_index: int
    type: str = "efa"


def list_efa_interfaces(pool: NodePool, design: Design, catalog: Catalog) -> list[NetworkInterface]:
    """Return an interface for each network card if pods request EFA, and otherwise only one.

    The indexes are those that terraform-aws-modules/eks uses for ``enable_efa_support``.
    """
    kinds = map(catalog.instance_type, pool.instance_types)
    count = min(kind.efa_interfaces if kind else 1 for kind in kinds)
    if count < 2 or not any(shape.efa_interfaces for shape in design.workload.shapes):
        return [NetworkInterface(None, 0)]
    if _FIRST_CARD_WITHOUT_EFA.issuperset(pool.instance_types):
        first, cards = NetworkInterface(0, 0, "interface"), count + 1
    else:
        first, cards = NetworkInterface(0, 0), count
    return [first, *(NetworkInterface(card, 1) for card in range(1, cards))]
