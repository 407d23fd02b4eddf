"""Design to resources: what AWS gets to see of the decisions."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.plan import control_plane, network, nodes, operations, traffic
from advisor.plan.capacity import capacity_facts
from advisor.plan.copies import clusters, copies
from advisor.plan.facts import GROUPS, counts
from advisor.plan.ingress import ingress
from advisor.plan.layout import PlannedSubnet, subnets
from advisor.plan.resources import InstanceSize, Resource, ResourceKind, Resources, Role

__all__ = ["FACTS", "PARTS", "Part", "Plan", "build", "machines_known"]

Part = Callable[[Design, Catalog], Sequence[Resource]]

_THINGS: Final[tuple[Part, ...]] = (
    *network.PARTS,
    *control_plane.PARTS,
    *nodes.PARTS,
    ingress,
    *operations.PARTS,
)


def _with_copies(part: Part) -> Part:
    def found(design: Design, catalog: Catalog) -> Sequence[Resource]:
        here = part(design, catalog)
        return (*here, *copies(design, here))

    return found


def machines_known(design: Design) -> bool:
    """Whether anything says, or stands for, what runs the control plane.

    Files such as those of kubeadm name no machines. A plan then has machines of no size, and
    nothing of what a new design has around them, until somebody states one.
    """
    assumed = design.origin.assumed
    return (
        design.control_plane.managed or assumed.get("control_plane.instance_type", "") is not None
    )


def _once_known(part: Part) -> Part:
    return lambda design, catalog: part(design, catalog) if machines_known(design) else ()


def _unknown(design: Design, _: Catalog) -> Sequence[Resource]:
    if machines_known(design):
        return ()
    return (Resource(ResourceKind.INSTANCE, Role.CONTROL_PLANE, "machines", size=InstanceSize("")),)


PARTS: Final[tuple[Part, ...]] = (
    *map(_once_known, map(_with_copies, (each for each in _THINGS if each not in nodes.PARTS))),
    *map(_once_known, (*nodes.PAID_PARTS, *traffic.PARTS)),
    _unknown,
)
"""What a plan pays for in pieces that know nothing of one another: each reads few decisions.

What shares a tier of a price or a
free allowance is in one piece, so that the bills of all of them add up to that of the plan.
"""


FACTS: Final[tuple[Callable[[Design, Catalog], Mapping[str, Any]], ...]] = (
    *GROUPS,
    capacity_facts,
)
"""What the rules read, but for what only the whole plan tells; each reads few decisions."""


class Plan(NamedTuple):
    """Every AWS resource of a design, its subnets, and the facts rules read."""

    resources: Resources
    subnets: tuple[PlannedSubnet, ...]
    facts: Mapping[str, Any]


def build(design: Design, catalog: Catalog) -> Plan:
    """The plan of ``design``: a pure function of the two arguments."""
    parts = (_THINGS, traffic.PARTS) if machines_known(design) else ((_unknown,), ())
    here, sent = (tuple(each for part in some for each in part(design, catalog)) for some in parts)
    own = (*here, *copies(design, here), *sent)
    resources = Resources(own, clusters(design, own))
    found = {name: each for group in FACTS for name, each in group(design, catalog).items()}
    return Plan(resources, subnets(design), found | counts(resources))
