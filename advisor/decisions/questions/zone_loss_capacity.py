"""The question of how much spare capacity must already run when an AZ fails."""

from __future__ import annotations

from typing import Final

from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.questions import keywords
from advisor.model.design import Design
from advisor.model.queries.zone_goals import CAPACITY_FIELD, lists_zone_scenario


def _must_outlast_a_zone(design: Design) -> bool:
    is_required = design.goals.survive_zone_loss or lists_zone_scenario(design)
    return is_required and len(set(design.placement.zones)) > 1


ZONE_LOSS_CAPACITY: Final = Decision(
    id="zone-loss-capacity",
    path=CAPACITY_FIELD,
    step=Step.WHERE,
    keywords=(*keywords.HEADROOM, *keywords.HIGH_AVAILABILITY),
    optional=True,
    title="Capacity after an AZ outage",
    why=(
        "What the nodes in the other AZs must hold before any new node launches. Launches can "
        "fail during an outage, and they need an autoscaler. Node groups keep the spare nodes "
        "through their minimum size. Karpenter and Auto Mode keep them with placeholder pods."
    ),
    input=Input.CHOICE,
    applies=_must_outlast_a_zone,
    source="EKS user guide clusters/zone-shift; AWS static stability paper",
    options=(
        Option("peak", "Peak load"),
        Option("normal", "Normal load"),
        Option("wait", "Wait for new nodes"),
    ),
)
